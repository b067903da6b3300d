//! The setup dialog for narrow screens. It also holds the menu items that do not fit in the header.

use super::nav::PageNav;
use super::playback::SpeedSelect;
use super::setup_panel::{AlgorithmPicker, NodeCountSelect, ScenarioSelect, SeedControls, TimingSelect};
use crate::ui::app::overlays::Overlays;
use crate::ui::learn::scenes::storage;
use crate::ui::loading::languages;
use crate::ui::search::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::session::Session;
use crate::ui::store::workload_picker::WorkloadSelect;
use crate::ui::widgets::dialog::Dialog;
use conclave_formats::Setup;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn SetupDialog(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    let switch_to = move |overlay: RwSignal<bool>| {
        move |_| {
            overlays.setup.set(false);
            overlay.set(true);
        }
    };
    let add_scene = move |_| {
        overlays.setup.set(false);
        storage::add_current_moment(session);
    };
    view! {
        <Dialog open=overlays.setup title=t!("menu-settings") class="narrow">
            <div class="setup-stack">
                <PageNav/>
                <AlgorithmPicker session/>
                <NodeCountSelect session/>
                <p class="hint">{move || session.setup.with(Setup::fault_tolerance_note)}</p>
                <TimingSelect session/>
                <WorkloadSelect session/>
                <ScenarioSelect session/>
                <SeedControls session/>
                <SpeedSelect session/>
                <button class="btn" on:click=switch_to(overlays.rules)>{t!("settings-advanced")}</button>
                {RulesDialogState::from_context().map(|state| view! {
                    <button class="btn" data-act="TakeOutNarrow" on:click=switch_to(state.0)>
                        {t!("search-disable-rule")}
                    </button>
                })}
                {SearchDialogState::from_context().map(|state| view! {
                    <button class="btn" data-act="FindNarrow" on:click=switch_to(state.open)>
                        {t!("search-title")}
                    </button>
                })}
                <button class="btn" on:click=switch_to(overlays.partition)>{t!("faults-partition")}</button>
                <button class="btn" on:click=switch_to(overlays.network)>{t!("menu-links-and-messages")}</button>
                <button class="btn" on:click=switch_to(overlays.event_log)>{t!("menu-event-log")}</button>
                <button class="btn" on:click=switch_to(overlays.node_table)>{t!("menu-node-table")}</button>
                <button class="btn" data-act="FilesNarrow" on:click=switch_to(overlays.files)>{t!("menu-import-export")}</button>
                <button class="btn" data-act="TextNarrow" on:click=switch_to(overlays.editor)>{t!("menu-edit-as-text")}</button>
                <button class="btn" data-act="AddSceneNarrow" on:click=add_scene>{t!("scenes-add-moment")}</button>
                <button class="btn" on:click=switch_to(overlays.shortcuts)>{t!("menu-keyboard-shortcuts")}</button>
                {languages::alternatives().into_iter().map(|language| {
                    let (code, name) = (language.code.clone(), language.name.clone());
                    view! { <button class="btn" lang=code on:click=move |_| languages::switch_to(&language, session)>{name}</button> }
                }).collect_view()}
            </div>
        </Dialog>
    }
}

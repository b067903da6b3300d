//! Lazy loaders for dialogs and menus, none of which is in the initial download.

use crate::ui::browser::dom;
use crate::ui::browser::listeners::add_capturing_listener;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::loading::lazy_view::{Lazy, ViewLoader};
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::reactive::render_effect;
use crate::ui::features::cluster_setup::advanced_settings::AdvancedSettingsDialog;
use crate::ui::features::cluster_setup::picker_menus::SetupMenus;
use crate::ui::features::cluster_setup::{ClusterDialog, ElectionDialog, ExamDialog};
use crate::ui::features::counterexamples::dialog_state::{RulesDialogState, SearchDialogState};
use crate::ui::features::counterexamples::rules_dialog::RulesDialog;
use crate::ui::features::counterexamples::search_dialog::SearchDialog;
use crate::ui::features::event_log::list::EventLogDialog;
use crate::ui::features::faults::links_dialog::LinksDialog;
use crate::ui::features::faults::proposal_dialog::{DuelDialog, ProposalDialog};
use crate::ui::features::faults::stage_menus::StageMenus;
use crate::ui::features::import_export::{EditorDialog, FilesDialog, Importer};
use crate::ui::features::keyboard::shortcuts_dialog::ShortcutsDialog;
use crate::ui::features::more_menu::MoreMenu;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::playback::work_progress::WorkProgress;
use crate::ui::features::presentation::{PresentationOverlay, Subtitle};
use crate::ui::features::share::dialog::ShareDialog;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::close_on_navigation;
use crate::ui::widgets::menu_button::Menu;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

chunk! { dialogs:
    fn load_shortcuts(is_compare_page: bool) -> ViewFn {
        ViewFn::from(move || view! { <ShortcutsDialog is_compare_page/> })
    }
}
chunk! { dialogs: fn load_presentation_overlay() -> ViewFn { ViewFn::from(PresentationOverlay) } }
chunk! { dialogs:
    fn load_advanced_settings(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <AdvancedSettingsDialog session/> })
    }
}
chunk! { dialogs:
    fn load_network(session: Session) -> ViewFn { ViewFn::from(move || view! { <LinksDialog session/> }) }
}
chunk! { dialogs:
    fn load_event_log(session: Session) -> ViewFn { ViewFn::from(move || view! { <EventLogDialog session/> }) }
}
chunk! { dialogs:
    fn load_files(importer: Importer) -> ViewFn { ViewFn::from(move || view! { <FilesDialog importer/> }) }
}
chunk! { dialogs:
    fn load_subtitle(session: Session) -> ViewFn { ViewFn::from(move || view! { <Subtitle session/> }) }
}
chunk! { gestures:
    fn load_stage_menus() -> ViewFn { ViewFn::from(StageMenus) }
}
chunk! { menus:
    fn load_run_menus(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <MoreMenu session/><SetupMenus session/> })
    }
}
chunk! { cluster:
    fn load_cluster_setup(session: Session) -> ViewFn { ViewFn::from(move || view! { <ClusterDialog session/> }) }
}
chunk! { cluster:
    fn load_exam(session: Session) -> ViewFn { ViewFn::from(move || view! { <ExamDialog session/> }) }
}
chunk! { cluster:
    fn load_election(session: Session) -> ViewFn { ViewFn::from(move || view! { <ElectionDialog session/> }) }
}
chunk! { proposal:
    fn load_proposal(session: Session, open: RwSignal<bool>) -> ViewFn {
        ViewFn::from(move || view! { <ProposalDialog session open/> })
    }
}
chunk! { proposal:
    fn load_duel(session: Session, open: RwSignal<bool>) -> ViewFn { ViewFn::from(move || view! { <DuelDialog session open/> }) }
}
chunk! { share:
    fn load_share(session: Session, shows_answers: Signal<bool>) -> ViewFn {
        conclave_render::picture::register_values();
        ViewFn::from(move || view! { <ShareDialog session shows_answers/> })
    }
}
chunk! { text:
    fn load_editor(importer: Importer) -> ViewFn { ViewFn::from(move || view! { <EditorDialog importer/> }) }
}
chunk! { search:
    fn load_rules(session: Session, dialog: RulesDialogState) -> ViewFn {
        ViewFn::from(move || view! { <RulesDialog session dialog/> })
    }
}
chunk! { search:
    fn load_search(session: Session, dialog: SearchDialogState) -> ViewFn {
        ViewFn::from(move || view! { <SearchDialog session dialog/> })
    }
}

/// Loads an overlay when it first opens, and closes it again if loading fails or the user moves on meanwhile.
#[component]
fn LazyOverlay(open: RwSignal<bool>, #[prop(into)] load: ViewLoader) -> impl IntoView {
    render_effect(move || {
        if !open.get() {
            return;
        }
        close_on_navigation(open);
        add_capturing_listener(&window(), "keydown", move |event: KeyboardEvent| {
            if event.key() == "Escape" && dom::query("dialog[open]").is_none() {
                event.prevent_default();
                open.set(false);
            }
        });
    });
    view! { <Lazy when=open load on_error=Callback::new(move |()| open.set(false))/> }
}

/// All dialogs and menus of the Play and Learn pages, each loaded when it first opens.
#[component]
pub fn LazyDialogs(
    session: Session,
    importer: Importer,
    /// Whether the stage says who can be elected, which shared images then do too.
    #[prop(optional, into)]
    shows_answers: Signal<bool>,
) -> impl IntoView {
    let overlays = Overlays::from_context();
    let has_menu = Signal::derive(move || {
        matches!(overlays.menu.get(), Some(Menu::Algorithm | Menu::Cluster | Menu::Timeout | Menu::More | Menu::Legend))
    });
    view! {
        <div class="held">
            <WorkProgress session/>
            <LazyStageMenus session/>
            <Lazy when=has_menu on_error=Callback::new(move |()| overlays.menu.set(None)) load=move || load_run_menus(session)/>
            <LazyShortcuts/>
            <LazyOverlay open=overlays.rules load=move || load_advanced_settings(session)/>
            <LazyOverlay open=overlays.cluster load=move || load_cluster_setup(session)/>
            <LazyOverlay open=overlays.exam load=move || load_exam(session)/>
            <LazyOverlay open=overlays.election load=move || load_election(session)/>
            <LazyOverlay open=overlays.duel load=move || load_duel(session, overlays.duel)/>
            <LazyOverlay open=overlays.network load=move || load_network(session)/>
            <LazyOverlay open=overlays.files load=move || load_files(importer)/>
            <LazyOverlay open=overlays.editor load=move || load_editor(importer)/>
            <LazyOverlay open=overlays.share load=move || load_share(session, shows_answers)/>
            <LazyOverlay open=overlays.event_log load=move || load_event_log(session)/>
            <Lazy when=Preferences::from_context().presentation load=load_presentation_overlay/>
            {RulesDialogState::from_context().map(|dialog| view! {
                <LazyOverlay open=dialog.0 load=move || load_rules(session, dialog)/>
            })}
            {SearchDialogState::from_context().map(|dialog| view! {
                <LazyOverlay open=dialog.open load=move || load_search(session, dialog)/>
            })}
        </div>
    }
}

#[component]
pub fn LazyShortcuts(#[prop(optional)] is_compare_page: bool) -> impl IntoView {
    view! { <LazyOverlay open=Overlays::from_context().shortcuts load=move || load_shortcuts(is_compare_page)/> }
}

/// The menus on the stage, and the dialog that a node's Propose item opens.
#[component]
pub fn LazyStageMenus(session: Session) -> impl IntoView {
    let Overlays { stage_menu: menu, proposal, .. } = Overlays::from_context();
    let when = Signal::derive(move || menu.with(Option::is_some));
    let on_error = Callback::new(move |()| menu.set(None));
    view! {
        <Lazy when on_error load=load_stage_menus/>
        <LazyOverlay open=proposal load=move || load_proposal(session, proposal)/>
    }
}

/// The latest event in large type, for presentation mode.
#[component]
pub fn LazySubtitle(session: Session) -> impl IntoView {
    view! { <Lazy when=Preferences::from_context().presentation load=move || load_subtitle(session)/> }
}

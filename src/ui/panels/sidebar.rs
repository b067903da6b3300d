//! The sidebar of panels beside the stage. On narrow screens, it is a tabbed sheet below the stage.

use super::inspector::Inspector;
use super::recent_events::RecentEventsPanel;
use super::safety_properties::SessionSafetyProperties;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::{MobileTab, Overlays};
use crate::ui::controls::setup_panel::SetupPanel;
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::loading::lazy_view::Lazy;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use crate::ui::widgets::roving_focus::move_roving_focus;
use conclave_text::t;
use leptos::prelude::*;

/// The sidebar. Its code loads when the user first opens a panel.
#[component]
pub fn LazySidebar(session: Session) -> impl IntoView {
    let panels = Overlays::from_context().panels;
    view! {
        <aside class="rail" aria-label=t!("panel-sidebar")>
            <Lazy session when=Signal::derive(move || panels.any_open()) load=move || load_panels(session)/>
        </aside>
    }
}

chunk! { panels:
    fn load_panels(session: Session) -> ViewFn {
        ViewFn::from(move || view! {
            <div class="held">
                <Tabs/>
                <SidePanel panel=Panel::Events class="panel events" labelled_by="events-title">
                    <RecentEventsPanel session/>
                </SidePanel>
                <SidePanel
                    panel=Panel::NodeState
                    class="panel selected"
                    label=t!("panel-selection")
                    hide_close=Signal::derive(move || session.selected.get().is_some())
                >
                    <Inspector session/>
                </SidePanel>
                <SidePanel panel=Panel::Invariants class="panel promises" labelled_by="promises-title">
                    <SessionSafetyProperties session/>
                </SidePanel>
                <SidePanel panel=Panel::Settings class="panel set-up" label=t!("menu-settings")>
                    <SetupPanel session/>
                </SidePanel>
            </div>
        })
    }
}

/// A section with a close button, hidden while `panel` is closed.
#[component]
fn SidePanel(
    panel: Panel,
    class: &'static str,
    #[prop(optional)] label: Option<&'static str>,
    #[prop(optional)] labelled_by: Option<&'static str>,
    /// Hides the close button, for when the panel's contents have their own button in that corner.
    #[prop(optional)]
    hide_close: Signal<bool>,
    children: Children,
) -> impl IntoView {
    let panels = Overlays::from_context().panels;
    let close_label = t!("panel-close", panel = panel.label());
    view! {
        <section
            class=class
            class:closed=move || !panels.is_open(panel)
            data-panel=panel.id()
            aria-label=label
            aria-labelledby=labelled_by
        >
            {children()}
            <button
                class="btn icon quiet put-away"
                data-act="PutAway"
                aria-label=close_label.clone()
                title=close_label
                hidden=move || hide_close.get()
                on:click=move |_| panels.set_open(panel, false)
            >
                <Icon glyph=Glyph::Close/>
            </button>
        </section>
    }
}

/// The tab bar, which is visible only on narrow screens.
#[component]
fn Tabs() -> impl IntoView {
    let overlays = Overlays::from_context();
    let tab = |tab: MobileTab| {
        let is_selected = move || overlays.tab.get() == tab;
        view! {
            <button
                role="tab"
                data-tab=tab.id()
                aria-selected=move || is_selected().to_string()
                tabindex=move || if is_selected() { "0" } else { "-1" }
                on:click=move |_| overlays.tab.set(tab)
            >
                {tab.label()}
            </button>
        }
    };
    view! {
        <div
            class="tabs"
            role="tablist"
            aria-label=t!("panel-tabs")
            on:keydown=|event| move_roving_focus(&event, "[role=tab]", true)
        >
            {MobileTab::ALL.map(tab).collect_view()}
        </div>
    }
}

//! The sidebar of panels beside the stage. On narrow screens, it is a tabbed sheet below the stage.

use super::inspector::inspector;
use super::recent_events::recent_events_panel;
use super::safety_properties::session_safety_panel;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::{MobileTab, Overlays};
use crate::ui::controls::setup_panel::setup_panel;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy_in};
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::widgets::button::button;
use crate::ui::widgets::roving_focus::move_roving_focus;
use conclave_text::t;
use web_sys::KeyboardEvent;

/// The sidebar. Its code loads when the user first opens a panel.
pub fn lazy_sidebar(session: Session) -> Piece {
    let panels = Overlays::from_context().panels;
    let container = html("aside", "rail").with("aria-label", t!("panel-sidebar"));
    let make = |session| -> ElementFuture { Box::pin(sidebar(session)) };
    lazy_in(container, session, Box::new(move || panels.any_open()), Box::new(|| ()), Box::new(make))
}

part! { panels:
    fn sidebar(session: Session) -> Piece {
        html("div", "held")
            .put(tabs())
            .put(closable_panel(Panel::Events, recent_events_panel(session)))
            .put(closable_panel(Panel::NodeState, inspector(session)))
            .put(closable_panel(Panel::Invariants, session_safety_panel(session)))
            .put(closable_panel(Panel::Settings, setup_panel(session)))
    }
}

/// Adds a close button to `content` and hides it while `panel` is closed.
fn closable_panel(panel: Panel, content: Piece) -> Piece {
    let panels = Overlays::from_context().panels;
    let close = button("linkish put-away", "PutAway", move || panels.set_open(panel, false))
        .named(&t!("panel-close", panel = panel.label()))
        .text(t!("controls-close"));
    content.class_while("closed", move || !panels.is_open(panel)).put(close)
}

/// The tab bar, which is visible only on narrow screens.
fn tabs() -> Piece {
    let overlays = Overlays::from_context();
    let tab = |tab: MobileTab| {
        let is_selected = move || overlays.tab.get() == tab;
        html("button", "")
            .with("role", "tab")
            .with("data-tab", tab.id())
            .flag("aria-selected", is_selected)
            .tab_stop(is_selected)
            .text(tab.label())
            .on_click(move || overlays.tab.set(tab))
    };
    html("div", "tabs")
        .with("role", "tablist")
        .with("aria-label", t!("panel-tabs"))
        .put_all(MobileTab::ALL.map(tab))
        .on("keydown", |event: KeyboardEvent| move_roving_focus(&event, "[role=tab]", true))
}

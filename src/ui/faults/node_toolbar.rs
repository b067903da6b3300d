//! A floating toolbar beside the selected node, or else the leader. Without space, it docks in the network toolbar.

use super::action_bar::{ActionButton, LabelStyle};
use super::node_actions::ButtonAction;
use super::suggestion::next_suggestion;
use crate::ui::app::open_panels::Panel;
use crate::ui::app::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::stage::{StageSignals, position_style};
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::{ProcessId, Status};
use conclave_learn::suggestion::Suggestion;
use conclave_render::stage::Rect;
use conclave_render::stage::layout::{Layout, Side};
use conclave_text::t;
use leptos::prelude::*;

/// The toolbar's (width, height) in pixels with one row and with two rows of buttons, large enough for any label.
const SIZES: [(f64, f64); 2] = [(400.0, 44.0), (292.0, 96.0)];
/// Extra toolbar width, in pixels, when a button's label names a node other than the one the toolbar is attached to.
const NODE_NAME_WIDTH: f64 = 36.0;
/// Gap in pixels between a node's outer edge and the toolbar beside it.
const NODE_GAP: f64 = 18.0;
/// Width of the side panels in pixels. They open on the right, or on the left if the store's list of writes is shown.
const PANEL_WIDTH: f64 = 304.0;

/// The process that the toolbar is attached to: the selected one (unless it is the store), or else the leader.
fn toolbar_node(session: Session) -> Option<ProcessId> {
    session.panel_tick.track();
    match session.selected.get() {
        Some(Selection::Process(process)) if process != ProcessId::Store => Some(process),
        _ => session.leader(),
    }
}

/// Finds a free area for the toolbar outside the ring of nodes, beside the node at index `slot` and level with it or
/// slightly lower.
fn find_toolbar_rect(layout: &Layout, slot: usize, overlays: Overlays, extra_width: f64) -> Option<Rect> {
    let spot = layout.spots.get(slot).filter(|_| layout.config.has_margins())?;
    let legend = layout.legend.filter(|_| overlays.panels.is_open(Panel::Legend));
    let is_why_open = overlays.question.with(Option::is_some);
    let is_open = is_why_open || overlays.panels.any_side_panel();
    let panels_x = if layout.store.is_some() && !is_why_open { 0.0 } else { layout.config.width - PANEL_WIDTH };
    let panels = is_open.then(|| Rect::new(panels_x, 0.0, PANEL_WIDTH, layout.config.height));
    let occupied = [layout.headline, layout.store, legend, panels];
    let is_right = spot.center.x >= layout.center.x - 1.0;
    // Stay below the node's label if it is on the same side.
    let label = spot.block.filter(|(_, side)| matches!(side, Side::Left | Side::Right));
    let top = label.map_or(0.0, |(label, _)| label.bottom() + 2.0).max(spot.center.y - 22.0);
    let rect_for_size = |(width, height)| {
        let width = width + extra_width;
        let (center_x, radius) = (spot.center.x, spot.outer_radius());
        let x = if is_right { center_x + radius + NODE_GAP } else { center_x - radius - NODE_GAP - width };
        Rect::new(x, top, width, height)
    };
    let is_free = |rect: &Rect| {
        rect.x >= 8.0
            && rect.right() <= layout.config.width - 8.0
            && !occupied.iter().flatten().any(|other| other.intersects(*rect))
            && !layout.spots.iter().any(|other| rect.intersects_circle(other.center, other.outer_radius()))
    };
    SIZES.map(rect_for_size).into_iter().find(is_free)
}

#[component]
pub fn NodeToolbar(session: Session, signals: StageSignals) -> impl IntoView {
    let overlays = Overlays::from_context();
    let toolbar_rect = move || {
        let node = toolbar_node(session)?;
        let slot = session.with_sim(|sim| sim.kernel().topology.slot(node));
        // When a stale leader is paused, the resume button names that node instead.
        let extra_width = if ButtonAction::PauseOrResume.target(session) == Some(node) { 0.0 } else { NODE_NAME_WIDTH };
        signals.layout.with(|layout| find_toolbar_rect(layout, slot, overlays, extra_width))
    };
    let is_left =
        move || signals.layout.with(|layout| toolbar_rect().is_some_and(|rect| rect.right() < layout.center.x));
    let name = move || toolbar_node(session).map_or_else(|| t!("faults-no-leader").into(), |node| node.to_string());
    let open_menu = move |_| {
        if let Some(process) = toolbar_node(session) {
            overlays.open_context_menu(Selection::Process(process));
        }
    };
    // If the toolbar would float, hide it until there is a node to attach it to.
    let is_waiting = move || {
        let has_margins = signals.layout.with(|layout| layout.config.has_margins());
        has_margins && toolbar_node(session).is_none() && !overlays.panels.any_side_panel()
    };
    let is_leader = move || toolbar_node(session) == session.leader();
    let is_down = move || {
        let status = |process| session.with_sim(|sim| sim.kernel().statuses[sim.kernel().topology.slot(process)]);
        toolbar_node(session).map(status) == Some(Status::Down)
    };
    let suggests_crash_or_restart = move || match next_suggestion(session) {
        Suggestion::Crash => is_leader(),
        Suggestion::Restart => is_down(),
        _ => false,
    };
    let suggests_pause = move || next_suggestion(session) == Suggestion::Pause && is_leader();
    view! {
        <div
            class="hand"
            class:beside=move || toolbar_rect().is_some()
            class:left=is_left
            class:waits=is_waiting
            style=move || position_style(toolbar_rect())
            role="group"
            aria-label=name
        >
            <b class="hand-of">{name}</b>
            <ActionButton
                session
                action=ButtonAction::CrashOrRestart
                label_style=LabelStyle::Verb
                shortcut="K"
                suggested=Signal::derive(suggests_crash_or_restart)
            />
            <ActionButton
                session
                action=ButtonAction::PauseOrResume
                label_style=LabelStyle::Verb
                shortcut="P"
                suggested=Signal::derive(suggests_pause)
            />
            <button
                class="btn"
                data-act="More"
                aria-haspopup="true"
                aria-disabled=move || toolbar_node(session).is_none().to_string()
                on:click=open_menu
            >
                {t!("controls-more")}
                <Icon glyph=Glyph::ChevronDown/>
            </button>
        </div>
    }
}

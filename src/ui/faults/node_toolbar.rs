//! A floating toolbar beside the selected node, or else the leader. Without space, it docks in the network toolbar.

use super::action_bar::{ActionButton, LabelStyle};
use super::membership::main_membership_change;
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
const LEADER_SIZES: &[(f64, f64)] = &[(440.0, 44.0), (330.0, 96.0)];
/// The toolbar's possible (width, height) in pixels for a selected node, which also has a membership button. The last
/// size is a single column.
const SELECTED_SIZES: &[(f64, f64)] = &[(590.0, 44.0), (330.0, 96.0), (190.0, 200.0)];
/// Extra toolbar width, in pixels, when a button acts on the old leader instead of the toolbar's node.
const OLD_LEADER_WIDTH: f64 = 64.0;
/// How far the hint extends below the headline's bounds, in pixels.
const HINT_HEIGHT: f64 = 24.0;
/// Gap in pixels between a node's outer edge and the toolbar beside it.
const NODE_GAP: f64 = 18.0;
/// Width of the side panels in pixels. They lie over the right margin, unless the store is shown there.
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
fn find_toolbar_rect(
    layout: &Layout,
    slot: usize,
    overlays: Overlays,
    sizes: &[(f64, f64)],
    extra_width: f64,
) -> Option<Rect> {
    let spot = layout.spots.get(slot).filter(|_| layout.config.has_margins())?;
    let legend = layout.legend.filter(|_| overlays.panels.is_open(Panel::Legend));
    let covers_margin = overlays.has_side_panel() && layout.store.is_none();
    let panels =
        covers_margin.then(|| Rect::new(layout.config.width - PANEL_WIDTH, 0.0, PANEL_WIDTH, layout.config.height));
    let headline = layout.headline.map(|rect| Rect { h: rect.h + HINT_HEIGHT, ..rect });
    let occupied = [headline, layout.store, legend, panels, layout.service_box];
    let is_right = spot.center.x >= layout.center.x - 1.0;
    // Stay below the node's label if it is on the same side.
    let label = spot.block.filter(|(_, side)| matches!(side, Side::Left | Side::Right));
    let top = label.map_or(0.0, |(label, _)| label.bottom() + 2.0).max(spot.center.y - 22.0);
    let rect_for_size = |&(width, height): &(f64, f64)| {
        let width = width + extra_width;
        let (center_x, radius) = (spot.center.x, spot.outer_radius());
        let x = if is_right { center_x + radius + NODE_GAP } else { center_x - radius - NODE_GAP - width };
        Rect::new(x, top, width, height)
    };
    let is_free = |rect: &Rect| {
        rect.x >= 8.0
            && rect.right() <= layout.config.width - 8.0
            && rect.bottom() <= layout.config.height
            && !occupied.iter().flatten().any(|other| other.intersects(*rect))
            && !layout.spots.iter().any(|other| rect.intersects_circle(other.center, other.outer_radius()))
    };
    sizes.iter().map(rect_for_size).find(is_free)
}

#[component]
pub fn NodeToolbar(session: Session, signals: StageSignals) -> impl IntoView {
    let overlays = Overlays::from_context();
    let selected_node =
        move || toolbar_node(session).filter(|&node| session.selected.get() == Some(Selection::Process(node)));
    let toolbar_rect = move || {
        let node = toolbar_node(session)?;
        let slot = session.with_sim(|sim| sim.kernel().topology.slot(node));
        // When a stale leader is paused, the resume button acts on that node instead.
        let extra_width =
            if ButtonAction::PauseOrResume.target(session) == Some(node) { 0.0 } else { OLD_LEADER_WIDTH };
        let sizes = if selected_node().is_some() { SELECTED_SIZES } else { LEADER_SIZES };
        signals.layout.with(|layout| find_toolbar_rect(layout, slot, overlays, sizes, extra_width))
    };
    let is_left =
        move || signals.layout.with(|layout| toolbar_rect().is_some_and(|rect| rect.right() < layout.center.x));
    let name = move || toolbar_node(session).map_or_else(|| t!("faults-no-leader").into(), |node| node.to_string());
    let open_menu = move |_| {
        if let Some(process) = toolbar_node(session) {
            overlays.context_menu.set(Some((Selection::Process(process), None)));
        }
    };
    // If the toolbar would float, hide it until there is a node to attach it to.
    let is_waiting = move || {
        let has_margins = signals.layout.with(|layout| layout.config.has_margins());
        has_margins && toolbar_node(session).is_none() && !overlays.panels.any_side_panel()
    };
    // A menu that opens elsewhere could cover the toolbar, and the node's own menu repeats its buttons.
    let gives_way = move || {
        let has_other_menu = overlays.context_menu.get().is_some_and(|(_, position)| position.is_some());
        has_other_menu || toolbar_rect().is_some() && (overlays.inspect_menu.get() || overlays.main_menu.get())
    };
    let membership = move || main_membership_change(session, selected_node()?);
    let change_membership = move |_| {
        if let Some((_, change)) = membership() {
            session.apply_action(change);
        }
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
            class:gives-way=gives_way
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
            <button class="btn" data-act="Membership" hidden=move || membership().is_none() on:click=change_membership>
                {move || membership().map(|(label, _)| label)}
            </button>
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

//! The menu that opens beside a node, a line, a message or a region. It has at most four items, including More.

use super::link_actions::LinkAction;
use super::message_actions::{MessageAction, find_message, message_fields, step_by_step_item};
use super::node_actions::{ButtonAction, is_isolated, status_of};
use super::node_items::{action_item, node_items};
use super::region_actions::region_items;
use crate::ui::browser::dom::target_element;
use crate::ui::browser::listeners::{add_listener, add_window_listener};
use crate::ui::browser::media::is_play_on_phone;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::overlays::Overlays;
use crate::ui::features::overlays::stage_menu::{MenuSubject, StageMenu, Trigger};
use crate::ui::session::Session;
use crate::ui::widgets::menu::{Anchor, Popup, item, section, submenu};
use conclave_engine::sim::{Fault, FlightState, MessageId, ProcessId, Simulation, Status, Target};
use conclave_render::picture::{Gesture, LineKind, LineTarget, connected_groups};
use conclave_text::t;
use leptos::prelude::*;
use web_sys::Event;

/// The items that a menu shows first, and those under More.
type Items = (Vec<AnyView>, Vec<AnyView>);

#[component]
pub fn StageMenus() -> impl IntoView {
    let overlays = Overlays::from_context();
    move || overlays.stage_menu.get().and_then(|menu| untrack(|| render(overlays, menu)))
}

fn render(overlays: Overlays, menu: StageMenu) -> Option<AnyView> {
    let session = menu.session;
    // The line between two sides has no other action.
    if let MenuSubject::Line(line @ LineTarget { kind: LineKind::Wall, cuts: 2, .. }) = &menu.subject
        && menu.trigger == Trigger::Click
    {
        let gesture = line.heal();
        on_next_frame(move || {
            session.apply_gesture(&gesture);
            overlays.stage_menu.set(None);
        });
        return None;
    }
    let tip = match &menu.subject {
        MenuSubject::Line(line) if line.cuts == 0 => Some(t!("gesture-swipe-tip")),
        MenuSubject::Message(..) if session.with_twin().count() > 1 => Some(t!("gesture-one-run")),
        _ => None,
    };
    let (title, (mut items, more)) = match menu.subject {
        MenuSubject::Process(process) => {
            session.with_sim(|sim| status_of(sim, process))?;
            (session.with_names(process.to_string()), process_items(session, process))
        }
        MenuSubject::Line(line) => (line_title(session, &line), line_items(session, &line)),
        MenuSubject::Message(id, name) => (name.clone(), message_items(session, id, &name)?),
        MenuSubject::Region(nodes) => {
            let region = session.with_sim(|sim| sim.labels().region_with(nodes).cloned())?;
            (region.name.clone(), (region_items(session, &region, Session::apply_stage_action), Vec::new()))
        }
    };
    // Only Play has its card below the picture, which a sheet can cover.
    let is_sheet = is_play_on_phone();
    let beside = Anchor::Beside { area: menu.anchor, prefers_left: menu.prefers_left };
    if is_sheet || menu.trigger == Trigger::RightClick {
        items.extend(more);
    } else {
        items.extend(submenu(t!("controls-more"), more));
    }
    session.wait();
    close_when_outdated(overlays, session);
    let name = title.clone();
    let popup = view! {
        <Popup
            anchor=if is_sheet { Anchor::Sheet } else { beside }
            opener=document().active_element()
            label=t!("faults-menu", target = title)
            class="stage-menu"
            has_backdrop=false
            focuses_item=menu.trigger != Trigger::Click
            on_close=Callback::new(move |()| overlays.close_stage_menu())
        >
            {section(title, items)}
            {tip.map(|tip| view! { <p class="menu-note">{tip}</p> })}
        </Popup>
    };
    Some(view! { <aside class="held" aria-label=name>{popup}</aside> }.into_any())
}

/// Closes the menu when the user turns to something else. The selection stays, because the side panel may show it.
fn close_when_outdated(overlays: Overlays, session: Session) {
    let close = move || overlays.stage_menu.set(None);
    add_listener(&window(), "pointerdown", move |event: Event| {
        if target_element(&event).is_some_and(|target| matches!(target.closest(".menu"), Ok(None))) {
            close();
        }
    });
    add_window_listener("resize", close);
    let state = move || {
        session.panel_tick().track();
        (session.generation().get(), session.selected().get(), session.playing().get(), session.moment())
    };
    let initial = state();
    Effect::new(move |_| {
        // An item's own action changes the run too. The menu then closes itself first, and returns the focus.
        if state() != initial {
            on_next_frame(close);
        }
    });
}

fn gesture_item(session: Session, label: impl Into<String>, gesture: Gesture) -> AnyView {
    item(label, None, move || session.apply_gesture(&gesture))
}

/// The selection would hide the messages of the other nodes, so it ends with the action unless a panel shows it.
fn act_and_deselect(session: Session, fault: Fault) {
    session.apply_stage_action(fault);
    if Overlays::from_context().panels.tab.get_untracked().is_none() {
        session.select(None);
    }
}

fn process_items(session: Session, process: ProcessId) -> Items {
    let mut common = vec![ButtonAction::CrashOrRestart];
    if session.with_sim(|sim| status_of(sim, process)) != Some(Status::Down) {
        common.extend([ButtonAction::PauseOrResume, session.with_sim(|sim| third_action(sim, process))]);
    }
    let other_sides = session.with_sim(connected_groups).into_iter().filter(|group| !group.contains(&process));
    let join = |side: Vec<ProcessId>| {
        let label = session.with_names(t!("gesture-move-to-side", node = side[0]));
        gesture_item(session, label, Gesture::Join { process, host: side[0] })
    };
    let more = other_sides.map(join).chain(node_items(session, process, &common, act_and_deselect)).collect();
    (common.into_iter().map(|action| action_item(session, action, process, false, act_and_deselect)).collect(), more)
}

/// The most useful action on a live process after Crash and Pause.
fn third_action(sim: &dyn Simulation, process: ProcessId) -> ButtonAction {
    let is_up = status_of(sim, process) == Some(Status::Up);
    let is_leader = sim.node(process).is_leader();
    if !is_up || is_leader || sim.has_service() || is_isolated(sim, process) {
        ButtonAction::IsolateOrRejoin
    } else if sim.elects_leader() {
        ButtonAction::TimeOutNow
    } else {
        ButtonAction::Write
    }
}

fn line_title(session: Session, line: &LineTarget) -> String {
    match line.kind {
        LineKind::Link => session.with_names(t!("faults-link-name", from = line.ends.0, to = line.ends.1)),
        LineKind::Trunk => line.description.clone(),
        LineKind::Wall => t!("gesture-partition").into(),
    }
}

fn line_items(session: Session, line: &LineTarget) -> Items {
    let (a, b) = line.ends;
    let mut items = Vec::new();
    if line.cuts > 0 {
        items.push(gesture_item(session, session.words().name("button", "heal"), line.heal()));
    }
    if line.cuts < 2 {
        items.push(gesture_item(session, LinkAction::CutBoth.label(a, b), Gesture::cut(&line.links)));
    }
    let link_item = |action: LinkAction| {
        let faults = line.links.iter().flat_map(|&(_, to)| match to {
            Target::Process(to) => action.faults(session, a, to),
            _ => Vec::new(),
        });
        gesture_item(session, session.with_names(action.label(a, b)), Gesture::Apply(faults.collect()))
    };
    let has_more = line.kind == LineKind::Link && line.cuts < 2;
    let more = LinkAction::ALL.into_iter().filter(|&action| has_more && action != LinkAction::CutBoth);
    (items, more.map(link_item).collect())
}

/// A message's contents and its actions. In a comparison, a message exists in only one of the runs.
fn message_items(session: Session, id: MessageId, name: &str) -> Option<Items> {
    let flight = session.with_sim(|sim| find_message(sim, id))?;
    let fields = session.with_sim(|sim| message_fields(&session.words(), sim, &flight));
    let field = |(name, value): (String, String)| view! { <dt>{name}</dt><dd>{value}</dd> };
    let mut items =
        vec![view! { <dl class="message-fields">{fields.into_iter().map(field).collect_view()}</dl> }.into_any()];
    let is_stepping = session.stepping().get_untracked();
    let must_wait = is_stepping && !session.with_sim(|sim| sim.can_arrive_next(&flight));
    if flight.state != FlightState::InFlight || must_wait {
        return Some((items, Vec::new()));
    }
    let message_item = |action: MessageAction| {
        let notice = (action == MessageAction::Drop && !is_stepping).then(|| t!("gesture-dropped", message = name));
        item(action.label(), None, move || {
            let has_effect = session.apply_own_gesture(&Gesture::Apply(vec![action.fault(id)]));
            if let Some(notice) = notice.clone().filter(|_| has_effect) {
                session.show_notice(notice);
            }
        })
    };
    items.extend([MessageAction::Deliver, MessageAction::Drop].map(message_item));
    items.extend(step_by_step_item(session));
    Some((items, [MessageAction::Delay, MessageAction::Duplicate].map(message_item).into()))
}

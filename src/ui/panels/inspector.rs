//! The inspector: the state of the selected node, link or message, and the actions available for it.

use super::why_buttons::{why_event_button, why_leader_button};
use crate::ui::app::overlays::Overlays;
use crate::ui::faults::action_bar::{ButtonTarget, LabelStyle, action_button, undo_redo_buttons};
use crate::ui::faults::link_actions::{LinkAction, describe_link};
use crate::ui::faults::message_actions::{find_message, message_buttons};
use crate::ui::faults::node_actions::ButtonAction;
use crate::ui::loading::chunk_macro::part;
use crate::ui::loading::lazy_chunks::{ElementFuture, lazy};
use crate::ui::piece::{Piece, html};
use crate::ui::session::Session;
use crate::ui::session::selection::Selection;
use crate::ui::widgets::button::icon_button;
use crate::ui::widgets::icon::Glyph;
use crate::ui::widgets::roving_focus::move_roving_focus;
use crate::ui::widgets::term_color::term_class;
use conclave_engine::sim::checks::leadership_metrics::Status;
use conclave_engine::sim::cluster::process_id::ProcessId;
use conclave_engine::sim::faults::MessageId;
use conclave_engine::sim::faults::slow_disk::DiskConfig;
use conclave_engine::sim::network::in_flight::{Flight, FlightState};
use conclave_engine::sim::network::message::ABSENT;
use conclave_engine::sim::simulation::Simulation;
use conclave_text::action_text::{format_disk, format_drift};
use conclave_text::event_text::{loss_id, message_kind, role_title};
use conclave_text::formatting::{format_duration, format_instant, format_number};
use conclave_text::inspector::format_value;
use conclave_text::lookup::{Words, sentence_case};
use conclave_text::messages::panels;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::KeyboardEvent;

/// One row of details: its name, its value, and whether it survives a crash.
type DetailRow = (String, String, bool);

pub fn inspector(session: Session) -> Piece {
    let content = move || match session.selected.get() {
        None => empty_state(session),
        Some(selection) => {
            let make_card = move |session| -> ElementFuture { Box::pin(selection_card(session, selection)) };
            vec![lazy(session, Box::new(|| true), Box::new(|| ()), Box::new(make_card))]
        }
    };
    html("section", "panel selected")
        .with("data-panel", "node")
        .with("aria-label", t!("panel-selection"))
        .holds(content)
}

part! { cards:
    fn selection_card(session: Session, selection: Selection) -> Piece {
        html("div", "held").put_all(match selection {
            Selection::Process(process) => node_card(session, process),
            Selection::Link(a, b) => link_card(session, a, b),
            Selection::Message(name) => message_card(session, name),
        })
    }
}

fn card_header(title: &str) -> Piece {
    html("header", "").put(html("h2", "").text(title))
}

fn deselect_button(session: Session) -> Piece {
    html("button", "linkish push").text(t!("panel-deselect")).on_click(move || session.select(None))
}

/// Shown when nothing is selected: the scenario's description, if any, and a node picker.
fn empty_state(session: Session) -> Vec<Piece> {
    let (title, description) =
        session.setup.with(|setup| (setup.scenario.title.clone(), setup.scenario.description.clone()));
    let intro = match title.is_empty() {
        true => [card_header(t!("panel-nothing-selected")), html("p", "hint").text(t!("panel-select-hint"))],
        false => [card_header(&title), html("p", "about").text(&description)],
    };
    intro.into_iter().chain([node_picker(session), leader_actions(session)]).collect()
}

/// Action buttons for narrow screens, which have no space for the toolbar.
fn leader_actions(session: Session) -> Piece {
    let overlays = Overlays::from_context();
    let make_button =
        |make_button| action_button(session, make_button, ButtonTarget::SelectedOrLeader, LabelStyle::Full);
    html("div", "acts narrow-acts")
        .with("role", "group")
        .with("aria-label", t!("panel-leader-actions"))
        .put_all(
            [ButtonAction::CrashOrRestart, ButtonAction::PauseOrResume, ButtonAction::Heal, ButtonAction::Write]
                .map(make_button),
        )
        .put(html("button", "btn").text(t!("faults-partition")).on_click(move || overlays.partition.set(true)))
        .put_all(undo_redo_buttons(session))
}

/// A row of buttons that each select a node.
fn node_picker(session: Session) -> Piece {
    let nodes = move || {
        session.generation.track();
        session.with_sim(|sim| sim.kernel().topology.nodes().collect::<Vec<ProcessId>>())
    };
    let button = move |(index, process): (usize, ProcessId)| {
        html("button", "btn")
            .with("data-pick", &process.to_string())
            .with("tabindex", if index == 0 { "0" } else { "-1" })
            .text(&process.to_string())
            .on_click(move || session.select(Some(Selection::Process(process))))
    };
    html("div", "acts picker")
        .with("role", "group")
        .with("aria-label", t!("panel-select-node"))
        .on("keydown", |event: KeyboardEvent| move_roving_focus(&event, "button", false))
        .holds(move || nodes().into_iter().enumerate().map(button).collect())
}

fn detail_list(details: impl Fn() -> Vec<DetailRow> + Send + Sync + 'static) -> Piece {
    let details = Memo::new(move |_| details());
    let row = move |index: usize| {
        let text_of = move |get: fn(&DetailRow) -> &String| {
            move || details.with(|details| details.get(index).map(get).cloned().unwrap_or_default())
        };
        let is_durable = move || details.with(|details| details.get(index).is_some_and(|(.., durable)| *durable));
        let disk = html("span", "disk").text(t!("panel-on-disk")).only_while("hidden", move || !is_durable());
        html("div", "kv-row")
            .put(html("dt", "").says(text_of(|(name, ..)| name)))
            .put(html("dd", "").put(html("span", "").says(text_of(|(_, value, _)| value))).put(disk))
    };
    html("dl", "kv")
        .with("tabindex", "0")
        .with("aria-label", t!("panel-details"))
        .rows(move || details.with(Vec::len), row)
}

fn node_card(session: Session, process: ProcessId) -> Vec<Piece> {
    let overlays = Overlays::from_context();
    let badge = move || session.with_sim_tracked(|sim| status_badge(&session.words(), sim, process));
    let chip = html("span", "chip").keep("class", move || format!("chip {}", badge().0)).says(move || badge().1);
    let open_menu = move || overlays.open_context_menu(Selection::Process(process));
    let make_button =
        |make_button| action_button(session, make_button, ButtonTarget::Process(process), LabelStyle::Verb);
    let actions = html("div", "acts")
        .put_all(
            [ButtonAction::CrashOrRestart, ButtonAction::PauseOrResume, ButtonAction::IsolateOrRejoin].map(make_button),
        )
        .put(
            icon_button("btn icon", "More", &t!("panel-more-actions", node = process), Glyph::More, open_menu)
                .with("title", t!("controls-more")),
        );
    let details = move || session.with_sim_tracked(|sim| node_details(&session.words(), sim, process));
    let header = card_header(&process.to_string())
        .put(chip)
        .put_all(why_leader_button(session, process))
        .put(deselect_button(session));
    vec![header, actions, detail_list(details)]
}

fn status_badge(words: &Words, sim: &dyn Simulation, process: ProcessId) -> (&'static str, String) {
    let kernel = sim.kernel();
    let slot = kernel.topology.slot(process);
    let role_state = kernel.role_states[slot];
    let term = role_state.term.map_or_else(String::new, |term| format!(", {}", words.term(term)));
    match kernel.statuses[slot] {
        Status::Down => ("rn", t!("panel-crashed").into()),
        Status::Paused => (
            term_class(role_state.term),
            format!("{}{term}", t!("panel-paused", role = role_title(words, &role_state))),
        ),
        Status::Up => (term_class(role_state.term), format!("{}{term}", role_title(words, &role_state))),
    }
}

fn node_details(words: &Words, sim: &dyn Simulation, process: ProcessId) -> Vec<DetailRow> {
    let inspection = sim.inspect(process);
    let kernel = sim.kernel();
    let slot = kernel.topology.slot(process);
    let mut details = Vec::new();
    if let Some(ring) = inspection.timer_progress {
        let timer = sim.timer_names().get(usize::from(ring.timer)).copied().unwrap_or("timer");
        let remaining = format_duration(ring.due_at.saturating_sub(kernel.now));
        details.push((
            sentence_case(&words.name("timer", timer)),
            t!("panel-time-left-of", time = remaining, total = format_duration(ring.due_at - ring.set_at)),
            false,
        ));
    }
    let rows = inspection.rows.iter().chain(&inspection.card);
    details.extend(
        rows.map(|row| (words.name("row", row.id), format_value(words, &row.value), row.durable))
            .map(|(name, value, durable)| (sentence_case(&name), value, durable)),
    );
    if kernel.drift(slot) != 0 {
        details.push((t!("panel-clock").into(), format_drift(kernel.drift(slot)), false));
    }
    if kernel.runtimes[slot].disk != DiskConfig::default() {
        details.push((t!("panel-disk").into(), format_disk(words, kernel.runtimes[slot].disk), false));
    }
    if kernel.runtimes[slot].wiped {
        details.push((t!("panel-disk").into(), t!("panel-disk-wiped").into(), false));
    }
    details
}

fn link_card(session: Session, a: ProcessId, b: ProcessId) -> Vec<Piece> {
    let state = move || session.with_sim_tracked(|sim| describe_link(sim, a, b));
    let button = |action: LinkAction| {
        let on_click = move || action.faults(a, b).into_iter().for_each(|fault| session.apply_action(fault));
        let label = action.label(a, b);
        html("button", "btn").with("data-link-act", &format!("{action:?}")).text(&label).on_click(on_click)
    };
    let header = card_header(&format!("{a} \u{2013} {b}"))
        .put(html("span", "chip rn").says(state))
        .put(deselect_button(session));
    vec![header, html("div", "acts").put_all(LinkAction::ALL.map(button))]
}

fn message_card(session: Session, name: MessageId) -> Vec<Piece> {
    let flight = move || session.with_sim_tracked(|sim| find_message(sim, name));
    let details = move || {
        let flight = flight();
        session.with_sim(|sim| flight.map_or_else(Vec::new, |flight| message_details(&session.words(), sim, &flight)))
    };
    let kind = move || {
        let kind = flight().and_then(|flight| session.with_sim(|sim| message_kind(sim, flight.message.kind)));
        kind.map_or_else(
            || t!("panel-message-delivered").into(),
            |kind| sentence_case(&session.words().name("message", kind.id)),
        )
    };
    let is_over = move || flight().is_none_or(|flight| matches!(flight.state, FlightState::Lost(_)));
    let sent_event = move || flight().map(|flight| flight.sent_event);
    let header = html("header", "")
        .put(html("h2", "").says(kind))
        .put(html("span", "chip rn").text(&t!("panel-message-route", from = name.from, to = name.to)))
        .put(why_event_button(sent_event).with("aria-label", t!("panel-why-sent")))
        .put(deselect_button(session));
    vec![header, message_buttons(session, name).only_while("hidden", is_over), detail_list(details)]
}

fn message_details(words: &Words, sim: &dyn Simulation, flight: &Flight) -> Vec<DetailRow> {
    let mut details = vec![(t!("panel-message-sent").into(), format!("{} ms", format_instant(flight.sent_at)), false)];
    details.push(match flight.state {
        FlightState::InFlight => {
            let remaining = format_duration(flight.arrives_at.saturating_sub(sim.now()));
            (t!("panel-message-arrives").into(), panels::arrival_time(flight.arrives_at, &remaining), false)
        }
        FlightState::Stalled => {
            (t!("panel-message-arrives").into(), t!("panel-message-arrives-after-heal").into(), false)
        }
        FlightState::InInbox => {
            (t!("panel-message-arrives").into(), t!("panel-message-arrives-after-resume").into(), false)
        }
        FlightState::Lost(reason) => (t!("panel-message-lost").into(), words.name("loss", loss_id(reason)), false),
        FlightState::Free => (t!("panel-message-arrived").into(), String::new(), false),
    });
    if let Some(kind) = message_kind(sim, flight.message.kind) {
        let fields = kind.fields.iter().zip(flight.message.values).filter(|(_, number)| *number != ABSENT);
        details.extend(
            fields.map(|(field, number)| (sentence_case(&words.name("field", field)), format_number(number), false)),
        );
    }
    details
}

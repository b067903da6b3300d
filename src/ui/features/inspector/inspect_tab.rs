//! The side panel's Inspect tab: the selection, all nodes, recent events, links and safety properties.

use super::node_table::NodeTable;
use super::recent_events::RecentEventsPanel;
use super::region_facts::region_facts;
use super::safety_properties::SessionSafetyProperties;
use super::state_rows::state_rows;
use crate::ui::features::faults::link_actions::{all_links, describe_faults, describe_link};
use crate::ui::features::faults::message_actions::{MessageButtons, find_message, message_fields};
use crate::ui::features::overlays::Overlays;
use crate::ui::features::why::buttons::{WhyEventButton, WhyLeaderButton};
use crate::ui::session::Session;
use crate::ui::widgets::term_color::term_class;
use conclave_engine::sim::{DiskConfig, Flight, FlightState, MessageId, ProcessId, Simulation, Status};
use conclave_state::selection::Selection;
use conclave_text::inspector::format_value;
use conclave_text::messages::panels;
use conclave_text::{
    Words, format_disk, format_drift, format_duration, format_instant, loss_id, message_kind, role_title,
    sentence_case, t, with_names,
};
use leptos::prelude::*;

/// One row of details: its name, its value, and whether it survives a crash.
pub type DetailRow = (String, String, bool);

#[component]
pub fn InspectTab(session: Session) -> impl IntoView {
    let card = move || match session.selected().get() {
        Some(Selection::Region(_)) | None => view! { <p class="hint">{t!("panel-select-hint")}</p> }.into_any(),
        Some(Selection::Process(process)) => view! { <NodeCard session process/> }.into_any(),
        Some(Selection::Link(a, b)) => view! { <LinkCard session a b/> }.into_any(),
        Some(Selection::Message(id)) => view! { <MessageCard session id/> }.into_any(),
    };
    let regions = Memo::new(move |_| session.with_sim_tracked(region_facts));
    view! {
        <section class="inspect-section" aria-label=t!("panel-selection")>{card}</section>
        <Show when=move || !regions.with(Vec::is_empty)>
            <section class="inspect-section" aria-label=t!("cluster-regions")>
                <header><h2>{t!("cluster-regions")}</h2></header>
                <DetailList details=regions/>
            </section>
        </Show>
        <NodeTable session/>
        <section class="inspect-section" aria-labelledby="events-title"><RecentEventsPanel session/></section>
        <section class="inspect-section" aria-label=t!("panel-links")><LinkSummary session/></section>
        <section class="inspect-section" aria-labelledby="promises-title"><SessionSafetyProperties session/></section>
    }
}

/// Lists the links that are cut or have their own latency or loss. The stage shows the latencies of regions.
#[component]
fn LinkSummary(session: Session) -> impl IntoView {
    let dialog = Overlays::from_context().network;
    let faulty = Memo::new(move |_| {
        session.with_sim_tracked(|sim| {
            let network = sim.network();
            let has_regions = !sim.labels().regions.is_empty();
            let is_as_set_up = |from, to| {
                let initial = session.setup().with_untracked(|setup| setup.scenario.link(from, to));
                !network.is_cut(from, to) && network.link(from, to).overrides == initial && initial.loss.is_none()
            };
            all_links(sim)
                .into_iter()
                .filter(|&(a, b)| !(has_regions && is_as_set_up(a, b) && is_as_set_up(b, a)))
                .filter_map(|(a, b)| {
                    Some((with_names(sim, format!("{a} \u{2013} {b}")), describe_faults(sim, a, b)?, false))
                })
                .collect::<Vec<_>>()
        })
    });
    view! {
        <header>
            <h2>{t!("panel-links")}</h2>
            <button class="linkish push" aria-keyshortcuts="L" on:click=move |_| dialog.set(true)>{t!("menu-links")}</button>
        </header>
        <Show when=move || !faulty.with(Vec::is_empty) fallback=|| view! { <p class="hint">{t!("panel-links-healthy")}</p> }>
            <DetailList details=faulty/>
        </Show>
    }
}

#[component]
fn DeselectButton(session: Session) -> impl IntoView {
    view! { <button class="linkish push" on:click=move |_| session.select(None)>{t!("panel-deselect")}</button> }
}

#[component]
fn DetailList(details: Memo<Vec<DetailRow>>) -> impl IntoView {
    let row = move |index: usize| {
        let text_of = move |get: fn(&DetailRow) -> &String| {
            move || details.with(|details| details.get(index).map(get).cloned().unwrap_or_default())
        };
        let is_durable = move || details.with(|details| details.get(index).is_some_and(|(.., durable)| *durable));
        view! {
            <div>
                <dt>{text_of(|(name, ..)| name)}</dt>
                <dd>
                    <span>{text_of(|(_, value, _)| value)}</span>
                    <span class="on-disk" hidden=move || !is_durable()>{t!("panel-on-disk")}</span>
                </dd>
            </div>
        }
        .into_any()
    };
    view! {
        <dl class="detail-list">
            <For each=move || 0..details.with(Vec::len) key=|index| *index children=row/>
        </dl>
    }
}

#[component]
fn NodeCard(session: Session, process: ProcessId) -> impl IntoView {
    let badge = move || session.with_sim_tracked(|sim| status_badge(&session.words(), sim, process));
    let details = Memo::new(move |_| session.with_sim_tracked(|sim| node_details(&session.words(), sim, process)));
    view! {
        <header>
            <h2>{move || session.with_sim_tracked(|sim| with_names(sim, process.to_string()))}</h2>
            <span class=move || format!("chip {}", badge().0)>{move || badge().1}</span>
            {(process.is_node() && session.elects_leader()).then(|| view! { <WhyLeaderButton session process/> })}
            <DeselectButton session/>
        </header>
        <DetailList details/>
    }
}

fn status_badge(words: &Words, sim: &dyn Simulation, process: ProcessId) -> (&'static str, String) {
    let role_state = sim.node(process).role_state();
    let term = role_state.term.map_or_else(String::new, |term| format!(", {}", words.term(term)));
    let (class, role) = (term_class(role_state.term), role_title(words, &role_state));
    match sim.node(process).status() {
        Status::Down => ("rn", t!("panel-crashed").into()),
        Status::Paused => (class, format!("{}{term}", t!("panel-paused", role))),
        Status::Up => (class, format!("{role}{term}")),
    }
}

fn node_details(words: &Words, sim: &dyn Simulation, process: ProcessId) -> Vec<DetailRow> {
    let inspection = sim.inspect_in_full(process);
    let mut details = Vec::new();
    if let Some(ring) = inspection.timer_progress {
        let timer = sim.timer_names().get(usize::from(ring.timer)).copied().unwrap_or("timer");
        let remaining = format_duration(ring.due_at.saturating_sub(sim.now()));
        let time_left = t!("panel-time-left-of", time = remaining, total = format_duration(ring.due_at - ring.set_at));
        details.push((sentence_case(&words.name("timer", timer)), time_left, false));
    }
    let rows = state_rows(&inspection);
    // The card repeats a row unless its value has yet to reach the disk.
    let card = inspection.card.iter().filter(|row| !rows.contains(row));
    for row in rows.iter().chain(card) {
        // Custom code's rows are named after its variables, such as `disk.term`.
        let name = if row.id.contains('.') { row.id.to_owned() } else { sentence_case(&words.name("row", row.id)) };
        details.push((name, with_names(sim, format_value(words, &row.value)), row.durable));
    }
    let node = sim.node(process);
    if node.clock_drift_ppm() != 0 {
        details.push((t!("panel-clock").into(), format_drift(node.clock_drift_ppm()), false));
    }
    if node.disk().config != DiskConfig::default() {
        details.push((t!("panel-disk").into(), format_disk(words, node.disk().config), false));
    }
    if node.disk().was_wiped {
        details.push((t!("panel-disk").into(), t!("panel-disk-wiped").into(), false));
    }
    details
}

#[component]
fn LinkCard(session: Session, a: ProcessId, b: ProcessId) -> impl IntoView {
    let state = move || session.with_sim_tracked(|sim| describe_link(sim, a, b));
    view! {
        <header>
            <h2>{session.with_names(format!("{a} \u{2013} {b}"))}</h2>
            <span class="chip rn">{state}</span>
            <DeselectButton session/>
        </header>
    }
}

#[component]
fn MessageCard(session: Session, id: MessageId) -> impl IntoView {
    let flight = move || session.with_sim_tracked(|sim| find_message(sim, id));
    let details = Memo::new(move |_| {
        let flight = flight();
        session.with_sim(|sim| flight.map_or_else(Vec::new, |flight| message_details(&session.words(), sim, &flight)))
    });
    let kind = move || {
        let kind = flight().and_then(|flight| session.with_sim(|sim| message_kind(sim, flight.message.kind)));
        let name = kind.map(|kind| sentence_case(&session.words().name("message", kind.id)));
        name.unwrap_or_else(|| t!("panel-message-delivered").into())
    };
    let is_over = move || flight().is_none_or(|flight| matches!(flight.state, FlightState::Lost(_)));
    let sent_event = move || flight().map(|flight| flight.sent_event);
    view! {
        <header>
            <h2>{kind}</h2>
            <span class="chip rn">{session.with_names(t!("panel-message-route", from = id.from, to = id.to))}</span>
            <WhyEventButton event=Signal::derive(sent_event) text=t!("panel-explain-message") label=t!("panel-why-sent")/>
            <DeselectButton session/>
        </header>
        <MessageButtons session id hidden=Signal::derive(is_over)/>
        <DetailList details/>
    }
}

fn message_details(words: &Words, sim: &dyn Simulation, flight: &Flight) -> Vec<DetailRow> {
    let mut details = vec![(t!("panel-message-sent").into(), format!("{} ms", format_instant(flight.sent_at)), false)];
    let (name, value) = match flight.state {
        FlightState::InFlight => {
            let remaining = format_duration(flight.arrives_at.saturating_sub(sim.now()));
            (t!("panel-message-arrives"), panels::arrival_time(flight.arrives_at, &remaining))
        }
        FlightState::Stalled
            if let Some(at) = sim.network().next_retransmission(flight.message.from, flight.message.to) =>
        {
            (t!("panel-message-arrives"), t!("panel-message-arrives-after-retransmission", time = format_instant(at)))
        }
        FlightState::Stalled => (t!("panel-message-arrives"), t!("panel-message-arrives-after-heal").into()),
        FlightState::InInbox => (t!("panel-message-arrives"), t!("panel-message-arrives-after-resume").into()),
        FlightState::Lost(reason) => (t!("panel-message-lost"), words.name("loss", loss_id(reason))),
        FlightState::Free => (t!("panel-message-arrived"), String::new()),
    };
    details.push((name.into(), value, false));
    details.extend(message_fields(words, sim, flight).into_iter().map(|(name, value)| (name, value, false)));
    details
}

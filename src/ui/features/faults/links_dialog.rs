//! A dialog that lists links and in-flight messages, for touch, keyboard and screen reader users.

use super::link_actions::{LinkAction, all_links, describe_link};
use super::message_actions::{MessageAction, message_id, pending_messages};
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use conclave_engine::sim::{Flight, FlightState, MessageId, ProcessId, Simulation};
use conclave_state::selection::Selection;
use conclave_text::{Words, format_duration, message_kind, sentence_case, t, with_names};
use leptos::prelude::*;

const MAX_MESSAGE_ROWS: usize = 40;

#[component]
pub fn LinksDialog(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    view! {
        <Dialog open=overlays.network title=t!("menu-links-and-messages") class="wide">
            <section aria-labelledby="messages-title">
                <h3 id="messages-title">{t!("faults-messages-title")}</h3>
                <MessageRows session/>
            </section>
            <section aria-labelledby="links-title">
                <h3 id="links-title">{move || t!("faults-link-count", count = sorted_links(session).len())}</h3>
                <ul class="rows">{sorted_links(session).into_iter().map(|(a, b)| view! { <LinkRow session a b/> }).collect_view()}</ul>
            </section>
        </Dialog>
    }
}

/// All links, starting with those of the selected node.
fn sorted_links(session: Session) -> Vec<(ProcessId, ProcessId)> {
    let mut links = session.with_sim(all_links);
    if let Some(Selection::Process(selected)) = session.selected().get_untracked() {
        links.sort_by_key(|&(a, b)| a != selected && b != selected);
    }
    links
}

#[component]
fn LinkRow(session: Session, a: ProcessId, b: ProcessId) -> impl IntoView {
    let state = move || session.with_sim_tracked(|sim| describe_link(sim, a, b));
    let button = move |action: LinkAction| {
        let on_click = move |_| action.faults(session, a, b).into_iter().for_each(|fault| session.apply_action(fault));
        let label = session.with_names(action.label(a, b));
        let name = session.with_names(t!("faults-link-action", action = label, from = a, to = b));
        view! { <button class="btn" data-link-act=format!("{action:?}") aria-label=name on:click=on_click>{label}</button> }
    };
    view! {
        <li class="row" data-link-row=format!("{a}-{b}")>
            <span class="row-name">{session.with_names(format!("{a} \u{2013} {b}"))}</span>
            <span class="row-state">{state}</span>
            <span class="row-acts">{LinkAction::ALL.map(button).collect_view()}</span>
        </li>
    }
}

/// One row in the network dialog's list of messages: the message's title, route and arrival.
#[derive(Clone, PartialEq, Eq)]
struct MessageRow {
    id: MessageId,
    title: String,
    route: String,
    arrival: String,
}

fn message_rows(words: &Words, sim: &dyn Simulation) -> Vec<MessageRow> {
    let now = sim.now();
    let row = |flight: &Flight| {
        let kind =
            message_kind(sim, flight.message.kind).map_or_else(String::new, |kind| words.name("message", kind.id));
        let arrival = match flight.state {
            FlightState::InFlight => {
                t!("faults-message-arrives-in", time = format_duration(flight.arrives_at.saturating_sub(now)))
            }
            FlightState::Stalled => t!("faults-message-stalled").into(),
            _ => t!("faults-message-queued").into(),
        };
        MessageRow {
            id: message_id(flight),
            title: sentence_case(&kind),
            route: with_names(sim, t!("panel-message-route", from = flight.message.from, to = flight.message.to)),
            arrival,
        }
    };
    pending_messages(sim).iter().take(MAX_MESSAGE_ROWS).map(row).collect()
}

/// A live list of in-flight messages, each with its action buttons.
#[component]
pub fn MessageRows(session: Session) -> impl IntoView {
    let list = Memo::new(move |_| session.with_sim_tracked(|sim| message_rows(&session.words(), sim)));
    let row = move |row: MessageRow| {
        let id = row.id;
        let button = move |action: MessageAction| {
            let accessible_name =
                session.with_names(t!("faults-message-action", action = action.label(), from = id.from, to = id.to));
            let on_click = move |_| session.apply_action(action.fault(id));
            view! { <button class="btn" data-message-act=format!("{action:?}") aria-label=accessible_name on:click=on_click>{action.label()}</button> }
        };
        view! {
            <li class="row">
                <span class="row-name">{row.route}</span>
                <span class="row-state">{row.title}", "{row.arrival}</span>
                <span class="row-acts">{MessageAction::ALL.map(button).collect_view()}</span>
            </li>
        }
    };
    let is_empty = move || list.with(Vec::is_empty);
    view! {
        <p class="hint" hidden=move || !is_empty()>{t!("faults-messages-none")}</p>
        <p class="hint" hidden=move || is_empty() || !session.playing().get()>
            <button class="btn" on:click=move |_| session.pause()>{t!("playback-pause-tooltip")}</button>
            {t!("faults-messages-pause-hint")}
        </p>
        <ul class="rows"><For each=move || list.get() key=|row| (row.id, row.arrival.clone()) children=row/></ul>
    }
}

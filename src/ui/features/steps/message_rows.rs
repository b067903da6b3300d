//! The messages in flight, each with Deliver and Drop. Heartbeats share one row.

use crate::ui::features::faults::message_actions::MessageAction;
use crate::ui::features::stage::StageSignals;
use crate::ui::session::Session;
use conclave_engine::sim::{MessageId, ProcessId};
use conclave_render::export::TermColors;
use conclave_render::picture::render_symbol;
use conclave_state::step_choices::{MessageChoice, StepChoices};
use conclave_text::t;
use leptos::prelude::*;

const MAX_ROWS: usize = 40;
/// A list with more rows than this offers the filter.
const SHORT_LIST_ROWS: usize = 4;

#[component]
pub fn MessageRows(
    session: Session,
    stage: StageSignals,
    choices: Memo<StepChoices>,
    colors: Signal<TermColors>,
) -> impl IntoView {
    let (filter, is_unfolded) = (RwSignal::new(None::<ProcessId>), RwSignal::new(false));
    let processes = Memo::new(move |_| session.with_sim_tracked(|sim| sim.topology().processes().collect::<Vec<_>>()));
    let filtered = move |is_folded: bool| -> Vec<MessageChoice> {
        let process = filter.get().filter(|process| processes.get().contains(process));
        let involves = |id: MessageId| process.is_none_or(|process| id.from == process || id.to == process);
        let messages = choices.get().messages.into_iter();
        messages.filter(|message| message.is_folded == is_folded && involves(message.id)).collect()
    };
    let (notable, routine) = (Memo::new(move |_| filtered(false)), Memo::new(move |_| filtered(true)));
    let rows = move |messages: Memo<Vec<MessageChoice>>| {
        move || {
            let (messages, mut colors) = (messages.get(), colors.get());
            let count = messages.len().saturating_sub(MAX_ROWS);
            let row = |(index, message): (usize, MessageChoice)| {
                let is_next = index == 0 && (!message.is_folded || notable.with(Vec::is_empty));
                message_row(session, stage, colors.class(message.term), message, is_next)
            };
            let rows = messages.into_iter().take(MAX_ROWS).enumerate().map(row).collect_view();
            (rows, (count > 0).then(|| view! { <li class="step-note">{t!("steps-more", count)}</li> }))
        }
    };
    let deliver_routine = move |_| session.deliver_all(&routine.get().iter().map(|it| it.id).collect::<Vec<_>>());
    let is_short = move || {
        let count = notable.with(Vec::len) + if is_unfolded.get() { routine.with(Vec::len) } else { 0 };
        filter.get().is_none() && count <= SHORT_LIST_ROWS
    };
    let option = move |(index, process): (usize, ProcessId)| {
        let name = session.with_names(process.to_string());
        view! { <option value=index.to_string() prop:selected=move || filter.get() == Some(process)>{name}</option> }
    };
    let on_filter = move |event| {
        let index = event_target_value(&event).parse::<usize>().ok();
        filter.set(index.and_then(|index| processes.get().get(index).copied()));
    };
    view! {
        <header class="step-list-head">
            <h2 id="step-list-title">{t!("steps-list-title")}</h2>
            <span class="step-note" hidden=is_short>{move || t!("steps-count", count = notable.with(Vec::len))}</span>
            <select class="pick" aria-label=t!("steps-filter") hidden=is_short on:change=on_filter>
                <option value="all">{t!("steps-filter-all")}</option>
                {move || processes.get().into_iter().enumerate().map(option).collect_view()}
            </select>
        </header>
        <ul class="step-rows">
            {rows(notable)}
            <li class="step-row" hidden=move || routine.with(Vec::is_empty)>
                <button class="linkish step-fold" aria-expanded=move || is_unfolded.get().to_string() on:click=move |_| is_unfolded.update(|it| *it = !*it)>
                    {move || t!("steps-routine", count = routine.with(Vec::len))}
                </button>
                <button class="btn" data-step hidden=move || routine.with(|all| all.iter().all(|it| it.obstacle.is_some())) on:click=deliver_routine>
                    {t!("steps-deliver-all")}
                </button>
            </li>
            <Show when=move || is_unfolded.get()>{rows(routine)}</Show>
            <li class="step-note" hidden=move || !notable.with(Vec::is_empty) || !routine.with(Vec::is_empty)>{t!("steps-no-messages")}</li>
        </ul>
    }
}

fn message_row(
    session: Session,
    stage: StageSignals,
    color: &'static str,
    message: MessageChoice,
    is_next: bool,
) -> AnyView {
    let MessageChoice { id, label, shape, is_receiver_down, obstacle, .. } = message;
    let [from, to] = [id.from, id.to].map(|process| session.with_names(process.to_string()));
    let button = |action: MessageAction| {
        let name = t!("steps-row-action", action = action.label(), message = label, from, to);
        let class = if is_next && action == MessageAction::Deliver { "btn primary" } else { "btn" };
        view! { <button class=class data-step aria-label=name on:click=move |_| session.take_step(action.fault(id))>{action.label()}</button> }
    };
    let actions = match obstacle {
        Some(obstacle) => view! { <span class="step-obstacle">{obstacle}</span> }.into_any(),
        None => [MessageAction::Deliver, MessageAction::Drop].map(button).into_any(),
    };
    view! {
        <li
            class=format!("step-row {color}")
            on:pointermove=move |_| stage.mark_message(Some(id))
            on:pointerleave=move |_| stage.mark_message(None)
            on:keyup=move |_| stage.mark_message(Some(id))
            on:focusout=move |_| stage.mark_message(None)
        >
            <svg class="step-symbol" aria-hidden="true" viewBox="-14 -14 28 28" inner_html=render_symbol(shape)></svg>
            <span class="step-message">
                <b>{format!("{from} \u{2192} {to}")}</b>
                <span>{label.to_string()}</span>
                {is_receiver_down.then(|| view! { <span class="step-note">{t!("steps-receiver-down", node = to)}</span> })}
            </span>
            {actions}
        </li>
    }
    .into_any()
}

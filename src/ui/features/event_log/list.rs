//! The event log: a filterable list of all retained events. Each row seeks to its event and can explain its cause.

use super::event_provider::{EventFilter, EventProvider, PAGE_SIZE};
use super::simulated_run::SimulatedRun;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::dialog::Dialog;
use conclave_text::why::Question;
use conclave_text::{EventLine, Topic, t};
use leptos::html;
use leptos::prelude::*;

#[component]
pub fn EventLogDialog(session: Session) -> impl IntoView {
    let overlays = Overlays::from_context();
    let run = SimulatedRun::new(session);
    view! {
        <Dialog open=overlays.event_log title=t!("panel-event-log") class="wide">
            <EventLog run filter=RwSignal::new(EventFilter::default())/>
        </Dialog>
    }
}

#[component]
pub fn EventLog<A: EventProvider>(run: A, filter: RwSignal<EventFilter>) -> impl IntoView {
    let page = run.filtered_events(filter);
    let topic_toggle = move |&(topic, name): &(Topic, &'static str)| {
        let is_enabled = move || filter.with(|filter| !filter.hidden_topics.contains(&topic));
        let toggle = move |_| {
            filter.update(|EventFilter { hidden_topics, .. }| {
                match hidden_topics.iter().position(|other| *other == topic) {
                    Some(index) => drop(hidden_topics.remove(index)),
                    None => hidden_topics.push(topic),
                }
            });
        };
        view! { <button class="chip-button" aria-pressed=move || is_enabled().to_string() on:click=toggle>{name}</button> }
    };
    let lines = Memo::new(move |_| page.with(|page| page.lines.clone()));
    let current = Memo::new(move |_| page.with(|page| page.current));
    let row = move |line: EventLine| {
        let event = line.event;
        let is_current = move || current.get() == Some(event);
        let why_label = t!("panel-why-label", subject = line.text);
        view! {
            <li class="log-row">
                <button class="ev" class:now=is_current class:to-come=move || run.event_count() <= event aria-current=move || is_current().then_some("true") on:click=move |_| run.go_to_event(event)>
                    <span class="ev-at">{run.format_time(Some(line.at))}</span>
                    <span class="ev-text">{line.text}</span>
                </button>
                <button class="linkish" aria-label=why_label on:click=move |_| run.set_question(Some(Question::Event(event)))>{t!("panel-why")}</button>
            </li>
        }
    };
    let list: NodeRef<html::Ol> = NodeRef::new();
    Effect::new(move |_| {
        if current.get().is_some() {
            // Wait one frame, until the row has its `now` class.
            on_next_frame(move || scroll_to_current(list));
        }
    });
    view! {
        <div class="log-filters" role="group" aria-label=t!("panel-filter")>
            {run.topics().iter().map(topic_toggle).collect_view()}
            <button class="chip-button" aria-pressed=move || filter.with(|filter| filter.show_routine).to_string() on:click=move |_| filter.update(|filter| filter.show_routine = !filter.show_routine)>
                {A::routine_label()}
            </button>
            <input class="pick log-search" type="search" prop:value=filter.with_untracked(|filter| filter.text.clone()) placeholder=t!("panel-log-search-placeholder") aria-label=t!("panel-log-search") on:input=move |event| filter.update(|filter| filter.text = event_target_value(&event))/>
        </div>
        <p class="hint" role="status">{move || page.with(|page| page.caption.clone())}</p>
        <ol class="log-list" node_ref=list>
            <For each=move || lines.get() key=|line| (line.event, line.text.len()) children=row/>
        </ol>
        <button class="btn" hidden=move || !page.with(|page| page.has_older) on:click=move |_| filter.update(|filter| filter.limit += PAGE_SIZE)>{t!("panel-log-show-older")}</button>
    }
}

/// Scrolls the current event into view without scrolling the page.
fn scroll_to_current(list: NodeRef<html::Ol>) {
    let Some(list) = list.get_untracked() else { return };
    let Some(row) = list.query_selector(".now").ok().flatten() else { return };
    let (row, viewport) = (row.get_bounding_client_rect(), list.get_bounding_client_rect());
    if row.top() < viewport.top() || row.bottom() > viewport.bottom() {
        list.set_scroll_top(list.scroll_top() + (row.top() - viewport.top() - viewport.height() / 2.0) as i32);
    }
}

//! Controls for the position at which a shared run opens.

use super::choices::Choices;
use super::run_links::time_parameter;
use crate::ui::browser::scope::scoped;
use crate::ui::session::Session;
use conclave_engine::sim::Micros;
use conclave_text::t;
use leptos::prelude::*;

const NOW: &str = "here";
const BEGINNING: &str = "beginning";
const EVENT: &str = "event";

/// The ID and the name of each place to start at.
pub fn start_options() -> Vec<(&'static str, &'static str)> {
    vec![(NOW, t!("share-start-now")), (BEGINNING, t!("share-start-beginning")), (EVENT, t!("share-start-event"))]
}

#[derive(Clone, Copy)]
pub struct StartPosition {
    session: Session,
    /// An ID from `start_options`.
    pub mode: RwSignal<String>,
    /// The number of the event to start at. Defaults to the latest event.
    event: RwSignal<u64>,
    now: StoredValue<String>,
}

impl StartPosition {
    /// The mode and the event number are kept under these names.
    pub fn new(session: Session, mode_field: &'static str, event_field: &'static str) -> StartPosition {
        let choices = Choices::from_context();
        let last = session.with_sim(|sim| sim.event_count().saturating_sub(1));
        StartPosition {
            session,
            mode: choices.for_this_run(mode_field, NOW.to_owned()),
            event: choices.for_this_run(event_field, last),
            now: StoredValue::new(time_parameter(session)),
        }
    }

    /// The value of the `t` (start position) URL parameter to add to a shared link's `query`, if one is needed. An
    /// encoded run (`s=...`) already includes its exact position.
    pub fn parameter(&self, query: &str) -> Option<String> {
        match self.mode.get().as_str() {
            BEGINNING => Some("0".into()),
            EVENT => Some(format!("e{}", self.event.get())),
            _ => (!query.starts_with("s=")).then(|| self.now.get_value()),
        }
    }

    /// The time of the start. For an event outside the run's history, it is the earliest possible time.
    pub fn time(&self) -> Micros {
        let event = self.event.get();
        let mode = self.mode.get();
        self.session.with_sim(|sim| match mode.as_str() {
            BEGINNING => 0,
            EVENT if event < sim.event_count() => sim.history().event(event).map_or(0, |event| event.at),
            _ => sim.now(),
        })
    }
}

/// The event number input, shown only while the run starts at an event.
#[component]
pub fn EventField(start: StartPosition) -> impl IntoView {
    let on_change = move |event| {
        if let Ok(number) = event_target_value(&event).trim().parse() {
            start.event.set(number);
        }
        // Invalid text gives way to the number that the link uses.
        start.event.notify();
    };
    view! {
        <input
            class="pick seed-field"
            class:gone=move || *start.mode.read() != EVENT
            inputmode="numeric"
            data-act="Event"
            aria-label=t!("share-event-number")
            prop:value=move || start.event.get().to_string()
            on:change=scoped(on_change)
        />
    }
}

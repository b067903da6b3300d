//! Controls for the position at which a shared run opens.

use super::run_links::time_parameter;
use crate::ui::browser::scope::scoped;
use crate::ui::session::Session;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum StartMode {
    Now,
    Beginning,
    Event,
}

#[derive(Clone, Copy)]
pub struct StartPosition {
    pub mode: RwSignal<StartMode>,
    /// The event number for `StartMode::Event`. Defaults to the latest event.
    pub event: RwSignal<u64>,
    now: StoredValue<String>,
}

impl StartPosition {
    pub fn new(session: Session) -> StartPosition {
        let last = session.with_sim(|sim| sim.event_count().saturating_sub(1));
        StartPosition {
            mode: RwSignal::new(StartMode::Now),
            event: RwSignal::new(last),
            now: StoredValue::new(time_parameter(session)),
        }
    }

    /// The value of the `t` (start position) URL parameter to add to a shared link's `query`, if one is needed. An
    /// encoded run (`s=...`) already includes its exact position.
    pub fn parameter(&self, query: &str) -> Option<String> {
        match self.mode.get() {
            StartMode::Now => (!query.starts_with("s=")).then(|| self.now.get_value()),
            StartMode::Beginning => Some("0".into()),
            StartMode::Event => Some(format!("e{}", self.event.get())),
        }
    }
}

/// The event number input, shown only for `StartMode::Event`.
#[component]
pub fn EventField(start: StartPosition) -> impl IntoView {
    let on_change = move |event| {
        if let Ok(number) = event_target_value(&event).trim().parse() {
            start.event.set(number);
        }
    };
    view! {
        <input
            class="pick seed-field"
            class:gone=move || start.mode.get() != StartMode::Event
            inputmode="numeric"
            data-act="Event"
            aria-label=t!("share-event-number")
            prop:value=move || start.event.get().to_string()
            on:change=scoped(on_change)
        />
    }
}

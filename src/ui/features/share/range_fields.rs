//! The two inputs for the time range of an export.

use crate::ui::browser::scope::scoped;
use conclave_engine::sim::MILLISECOND;
use conclave_render::export::TimeSpan;
use conclave_text::t;
use leptos::prelude::*;

/// An editable range of simulated time, in whole milliseconds.
#[derive(Clone, Copy)]
pub struct TimeRange {
    pub from: RwSignal<u64>,
    pub to: RwSignal<u64>,
    /// Whether the latest input was not a number, and was therefore ignored.
    is_invalid: RwSignal<bool>,
}

impl TimeRange {
    pub fn new(from_ms: u64, to_ms: u64) -> TimeRange {
        TimeRange { from: RwSignal::new(from_ms), to: RwSignal::new(to_ms), is_invalid: RwSignal::new(false) }
    }

    pub fn span(self) -> TimeSpan {
        TimeSpan { from: self.from.get() * MILLISECOND, to: self.to.get() * MILLISECOND }
    }

    /// The message to show below the fields. Empty if the input is valid.
    pub fn error(self) -> &'static str {
        if self.is_invalid.get() { t!("share-range-invalid") } else { "" }
    }
}

#[component]
pub fn RangeFields(
    range: TimeRange,
    #[prop(into, default = Signal::stored(false))] hidden: Signal<bool>,
) -> impl IntoView {
    let field = |name: &'static str, value: RwSignal<u64>| {
        let on_change = move |event| {
            let typed = event_target_value(&event).trim().parse::<u64>();
            range.is_invalid.set(typed.is_err());
            if let Ok(ms) = typed {
                value.set(ms.min(3_600_000));
            }
        };
        view! { <input class="pick seed-field" inputmode="numeric" aria-label=name prop:value=move || value.get().to_string() on:change=scoped(on_change)/> }
    };
    view! {
        <div class="field" class:gone=hidden role="group" aria-label=t!("share-range")>
            {t!("share-range")} {field(t!("share-range-start"), range.from)} {field(t!("share-range-end"), range.to)}
        </div>
    }
}

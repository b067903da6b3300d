//! The two inputs for the time range of an export.

use super::choices::Choices;
use crate::ui::browser::scope::scoped;
use conclave_engine::sim::MILLISECOND;
use conclave_render::export::TimeSpan;
use conclave_text::t;
use leptos::prelude::*;

const MAX_TIME_MS: u64 = 3_600_000;

/// A range of simulated time that the user may have typed.
#[derive(Clone, Copy)]
pub struct TypedRange {
    /// The start and the end in whole milliseconds, such as `100 400`. Empty while the default range applies.
    text: RwSignal<String>,
    /// Whether the latest input was not a number, and was therefore ignored.
    is_invalid: RwSignal<bool>,
}

impl TypedRange {
    /// `field` is the name under which the range is kept.
    pub fn new(field: &'static str) -> TypedRange {
        TypedRange {
            text: Choices::from_context().for_this_run(field, String::new()),
            is_invalid: RwSignal::new(false),
        }
    }

    pub fn span(self) -> Option<TimeSpan> {
        let text = self.text.get();
        let (from, to) = text.split_once(' ')?;
        Some(TimeSpan { from: parse_ms(from)? * MILLISECOND, to: parse_ms(to)? * MILLISECOND })
    }

    /// Goes back to the default range.
    pub fn clear(self) {
        self.is_invalid.set(false);
        self.text.set(String::new());
    }

    /// The message to show below the fields. Empty if the input is valid.
    pub fn error(self) -> &'static str {
        if self.is_invalid.get() { t!("share-range-invalid") } else { "" }
    }
}

fn parse_ms(text: &str) -> Option<u64> {
    text.trim().parse().ok().map(|ms: u64| ms.min(MAX_TIME_MS))
}

/// `shown` is the range in use, whether typed or not. Emptying a field brings back the default.
#[component]
pub fn RangeFields(
    range: TypedRange,
    shown: Signal<TimeSpan>,
    #[prop(into, default = Signal::stored(false))] hidden: Signal<bool>,
) -> impl IntoView {
    let bounds_ms = move || shown.with(|span| [span.from / MILLISECOND, span.to / MILLISECOND]);
    let field = |name: &'static str, index: usize| {
        let on_change = move |event| {
            let text = event_target_value(&event);
            if text.trim().is_empty() {
                return range.clear();
            }
            let typed = parse_ms(&text);
            range.is_invalid.set(typed.is_none());
            let mut bounds = untrack(bounds_ms);
            if let Some(ms) = typed.filter(|&ms| ms != bounds[index]) {
                bounds[index] = ms;
                range.text.set(format!("{} {}", bounds[0], bounds[1]));
            }
        };
        let value = move || {
            range.text.track();
            bounds_ms()[index].to_string()
        };
        view! { <input class="pick seed-field" inputmode="numeric" aria-label=name prop:value=value on:change=scoped(on_change)/> }
    };
    view! {
        <div class="field" class:gone=hidden role="group" aria-label=t!("share-range")>
            {t!("share-range")} {field(t!("share-range-start"), 0)} {field(t!("share-range-end"), 1)}
        </div>
    }
}

//! The input for a whole number. Any other text is an error that keeps the experiment from running.

use super::state::LabState;
use crate::ui::browser::scope::scoped;
use conclave_state::lab::setting_values::parse_count;
use conclave_text::{format_number, t};
use leptos::prelude::*;

#[component]
pub fn CountField(
    lab: LabState,
    label: &'static str,
    /// The input's `data-act`.
    act: &'static str,
    min: u64,
    max: u64,
    value: Memo<Option<u64>>,
    /// Receives each valid number as it is typed.
    on_input: Callback<u64>,
    /// Receives the number when the user leaves the field or presses Enter.
    #[prop(optional)]
    on_commit: Option<Callback<u64>>,
) -> impl IntoView {
    let parse = move |event| parse_count(&event_target_value(&event), min, max);
    let on_change = move |event| {
        let count = parse(event);
        if let Some((on_commit, count)) = on_commit.zip(count) {
            on_commit.run(count);
        }
        let error = || t!("lab-error-count", field = label, min = format_number(min), max = format_number(max));
        lab.set_field_error(label, count.is_none().then(error));
    };
    view! {
        <label class="lab-field">
            <span>{label}</span>
            <input type="number" class="pick" data-act=act min=min.to_string() max=max.to_string()
                prop:value=move || value.get().map(|count| count.to_string()).unwrap_or_default()
                on:input=move |event| parse(event).into_iter().for_each(|count| on_input.run(count))
                on:change=scoped(on_change)/>
        </label>
    }
}

//! The switches of a design, with the notes on their positions.

use super::bench::Bench;
use super::saved_design::DetachedNote;
use conclave_learn::design::scorecard::{Switch, SwitchValue};
use leptos::prelude::*;

#[component]
pub fn Switches(bench: Bench) -> impl IntoView {
    let design = bench.open.design;
    let group = move |(index, switch): (usize, &Switch)| {
        let button = |(value, SwitchValue { label, .. }): (usize, &SwitchValue)| {
            let changed = move || bench.choices.read().with(index, value);
            let rejection = Memo::new(move |_| design.read_value().scorecard.rejection(&changed()).map(String::from));
            view! {
                <label title=rejection>
                    <input
                        type="radio"
                        name=switch.id.clone()
                        prop:checked=move || bench.choices.read().value(index) == value
                        disabled=move || rejection.read().is_some()
                        on:change=move |_| bench.choose(changed())
                    />
                    <span>{label.clone()}</span>
                </label>
            }
        };
        view! {
            <fieldset>
                <legend>{switch.label.clone()}</legend>
                <div>{switch.values.iter().enumerate().map(button).collect_view()}</div>
            </fieldset>
        }
    };
    // The notes come last, so that a new one doesn't move the switches.
    let notes = move || {
        let design = design.read_value();
        let remarks = design.scorecard.remarks(&bench.choices.read());
        remarks.into_iter().map(|text| view! { <li>{text}</li> }).collect_view()
    };
    view! {
        <DetachedNote bench/>
        <div class="design-switches">{design.read_value().scorecard.switches.iter().enumerate().map(group).collect_view()}</div>
        <ul class="design-switch-notes">{notes}</ul>
    }
}

/// Says which of the linked or saved choices couldn't be used.
#[component]
pub fn Problems(bench: Bench) -> impl IntoView {
    move || {
        bench
            .problems
            .get()
            .into_iter()
            .map(|text| view! { <p class="design-problem" role="alert">{text}</p> })
            .collect_view()
    }
}

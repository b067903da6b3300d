//! The fields of the setup form.

use super::draft::Draft;
use conclave_formats::FormInput;
use leptos::prelude::*;
use web_sys::{FocusEvent, HtmlInputElement};

/// A text field and its error. The label is hidden inside a table, whose headings say the same.
pub fn text_field(draft: Draft, input: FormInput, label: Signal<String>) -> AnyView {
    let problem = Memo::new(move |_| draft.problem(input));
    let select_all = |event: FocusEvent| event_target::<HtmlInputElement>(&event).select();
    let problem_id = format!("{input:?}").replace(|c: char| !c.is_alphanumeric(), "-");
    view! {
        <div class="cluster-field">
            <label>
                <span>{label}</span>
                <input
                    class="pick"
                    autocomplete="off"
                    autocapitalize="none"
                    spellcheck="false"
                    placeholder=move || draft.form.with(|form| form.placeholder(input))
                    aria-invalid=move || problem.with(Option::is_some).to_string()
                    aria-describedby=problem_id.clone()
                    prop:value=move || draft.form.with(|form| form.text(input).to_owned())
                    on:input=move |event| draft.form.update(|form| form.set(input, &event_target_value(&event)))
                    on:focus=select_all
                />
            </label>
            <p class="cluster-problem" id=problem_id>{move || problem.get()}</p>
        </div>
    }
    .into_any()
}

/// A drop-down list of (value, text) pairs.
pub fn select_field(
    label: Signal<String>,
    choices: Signal<Vec<(String, String)>>,
    selected: Signal<String>,
    on_select: impl Fn(String) + 'static,
) -> AnyView {
    let options = move || {
        let option = |(value, text): (String, String)| {
            let is_selected = value == selected.get();
            view! { <option value=value prop:selected=is_selected>{text}</option> }
        };
        choices.get().into_iter().map(option).collect_view()
    };
    view! {
        <div class="cluster-field">
            <label>
                <span>{label}</span>
                <select class="pick" on:change=move |event| on_select(event_target_value(&event))>{options}</select>
            </label>
        </div>
    }
    .into_any()
}

/// A checkbox. The label is hidden inside a table.
pub fn check_field(draft: Draft, input: FormInput, label: Signal<String>) -> AnyView {
    view! {
        <label class="cluster-check">
            <input
                type="checkbox"
                prop:checked=move || draft.form.with(|form| form.is_checked(input))
                on:change=move |event| draft.form.update(|form| form.set_checked(input, event_target_checked(&event)))
            />
            <span>{label}</span>
        </label>
    }
    .into_any()
}

//! The page's form controls: a labeled drop-down list and a button that picks a file.

use crate::ui::browser::scope::spawn;
use conclave_text::t;
use leptos::prelude::*;
use web_sys::{File, HtmlInputElement};

/// An option of a `Select`.
#[derive(Clone, PartialEq)]
pub struct Choice {
    /// The heading under which this option and its neighbors are listed, or an empty string.
    pub group: &'static str,
    /// The index or number of the item that this option selects, such as a column, row or exercise. `None` for a
    /// special option, such as "None".
    pub value: Option<usize>,
    pub label: String,
}

impl Choice {
    pub fn new(value: Option<usize>, label: impl Into<String>) -> Choice {
        Choice { group: "", value, label: label.into() }
    }
}

#[component]
pub fn Select(
    label: &'static str,
    /// The name by which tests find the control.
    act: &'static str,
    choices: Signal<Vec<Choice>>,
    /// The value of the selected choice, or `None` while the teacher has yet to choose.
    selected: Signal<Option<Option<usize>>>,
    on_change: Callback<Option<usize>>,
) -> impl IntoView {
    let choices = Memo::new(move |_| choices.get());
    let is_open = Memo::new(move |_| selected.get().is_none());
    let value_text = |value: Option<usize>| value.map(|value| value.to_string()).unwrap_or_default();
    let option =
        move |choice: &Choice| view! { <option value=value_text(choice.value)>{choice.label.clone()}</option> };
    let render_group = move |group: &[Choice]| match (group[0].group, group.iter().map(option).collect_view()) {
        ("", options) => options.into_any(),
        (label, options) => view! { <optgroup label=label>{options}</optgroup> }.into_any(),
    };
    let options =
        move || choices.get().chunk_by(|one, other| one.group == other.group).map(render_group).collect_view();
    // The value can be set only after the options have been rendered.
    let element = NodeRef::<leptos::html::Select>::new();
    Effect::new(move |_| {
        choices.track();
        let value = selected.get().map_or_else(|| "?".into(), value_text);
        if let Some(element) = element.get() {
            spawn(async move { element.set_value(&value) });
        }
    });
    view! {
        <label class="grade-field">
            <span>{label}</span>
            <select node_ref=element class="pick" class:unanswered=is_open data-act=act on:change=move |event| on_change.run(event_target_value(&event).parse().ok())>
                <option value="?" disabled hidden=move || !is_open.get()>{t!("gradebook-choose")}</option>
                {options}
            </select>
        </label>
    }
}

#[component]
pub fn FileButton(
    label: &'static str,
    act: &'static str,
    /// The file extensions that the browser's dialog offers.
    accept: &'static str,
    #[prop(default = false)] primary: bool,
    on_pick: Callback<File>,
) -> impl IntoView {
    let on_change = move |event: web_sys::Event| {
        let input: HtmlInputElement = event_target(&event);
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            on_pick.run(file);
        }
        // Clear the input so that picking the same file again fires a change event.
        input.set_value("");
    };
    view! { <label class="btn file-pick" class:primary=primary>{label}<input type="file" data-act=act accept=accept on:change=on_change/></label> }
}

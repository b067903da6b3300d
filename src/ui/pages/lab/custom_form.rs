//! The form for a custom experiment: up to two algorithms, a fault, a parameter to vary and a metric.

use super::count_field::CountField;
use super::state::LabState;
use crate::ui::browser::scope::scoped;
use conclave_engine::lab::Metric;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{FieldKind, MAX_NODES};
use conclave_formats::document::{AlgorithmPreset, CustomExperiment, series_name};
use conclave_text::messages::{lab_page, metric_name};
use conclave_text::{Words, t};
use leptos::prelude::*;

#[component]
pub fn CustomExperimentForm(lab: LabState) -> impl IntoView {
    let custom = Memo::new(move |_| lab.with_route(|route| route.custom.clone()));
    let on_change = move |key: &'static str| move |event| apply(lab, key, &event_target_value(&event));
    let on_parameter_change = move |event| {
        lab.change_settings(|route| {
            route.custom.vary = event_target_value(&event);
            route.custom.reset_range();
        });
    };
    let nodes = Memo::new(move |_| Some(custom.read().nodes.into()));
    let has_sweep = Memo::new(move |_| custom.read().varied_kind().is_some_and(is_numeric));
    Effect::new(move |_| {
        if !has_sweep.get() {
            untrack(|| lab.set_field_error(t!("lab-custom-steps"), None));
        }
    });
    let parameter_options = move || {
        let mut options = vec![("nothing".to_owned(), t!("lab-custom-none").to_owned())];
        options.extend(custom.get().variable_parameters().into_iter().map(|(path, name, _)| (path, name)));
        let current = custom.get().vary;
        let render_option = move |(path, name): (String, String)| {
            let selected = path == current;
            view! { <option value=path selected=selected>{name}</option> }
        };
        options.into_iter().map(render_option).collect_view()
    };
    let fault_options = move || {
        let current = custom.get().fault;
        let render_option = move |&(id, name)| view! { <option value=id selected=id == current>{name}</option> };
        lab_page::fault_options().iter().map(render_option).collect_view()
    };
    let metric_options = move || {
        let current = custom.get().metric;
        let render_option = move |metric: Metric| {
            view! { <option value=metric.id() selected=metric == current>{metric_name(metric)}</option> }
        };
        // A custom experiment sends no reads, but a link can still ask for that metric.
        Metric::ALL
            .into_iter()
            .filter(|&metric| metric != Metric::StaleReads || metric == current)
            .map(render_option)
            .collect_view()
    };
    view! {
        <label class="lab-field"><span>{t!("lab-custom-algorithm")}</span>
            <select class="pick" data-act="OwnA" on:change=on_change("a")>{move || preset_options(Some(&custom.get().a))}</select>
        </label>
        <label class="lab-field"><span>{t!("lab-custom-compare")}</span>
            <select class="pick" data-act="OwnB" on:change=on_change("b")>
                <option value="" selected=move || custom.get().b.is_none()>{t!("lab-custom-none")}</option>
                {move || preset_options(custom.get().b.as_ref())}
            </select>
        </label>
        <div class="lab-field-pair lab-nodes">
            {count_field(lab, "n", t!("lab-custom-nodes"), MAX_NODES.into(), nodes)}
            <label class="lab-field"><span>{t!("lab-custom-fault")}</span><select class="pick" data-act="OwnFault" on:change=on_change("fault")>{fault_options}</select></label>
        </div>
        <label class="lab-field"><span>{t!("lab-custom-parameter")}</span><select class="pick" data-act="OwnVary" on:change=on_parameter_change>{parameter_options}</select></label>
        <Show when=move || has_sweep.get()><SweepInputs lab custom/></Show>
        <label class="lab-field"><span>{t!("lab-custom-metric")}</span><select class="pick" data-act="OwnMetric" on:change=on_change("metric")>{metric_options}</select></label>
    }
}

/// Sets the URL parameter `key`, and runs the experiment.
fn apply(lab: LabState, key: &str, value: &str) {
    lab.change_settings(|route| {
        route.custom.apply_parameter(key, value.trim());
        route.custom.drop_unknown_parameter();
    });
}

fn save_draft(lab: LabState, key: &str, value: &str) {
    lab.save_draft(|route| _ = route.custom.apply_parameter(key, value.trim()));
}

fn count_field(
    lab: LabState,
    key: &'static str,
    label: &'static str,
    max: u64,
    value: Memo<Option<u64>>,
) -> impl IntoView {
    let on_input = Callback::new(move |count: u64| save_draft(lab, key, &count.to_string()));
    let on_commit = Callback::new(move |count: u64| apply(lab, key, &count.to_string()));
    view! { <CountField lab label act=key min=1 max value on_input on_commit/> }
}

fn is_numeric(kind: FieldKind) -> bool {
    !matches!(kind, FieldKind::Bool | FieldKind::Choice(_))
}

/// Inputs for the varied parameter's start value, end value and number of steps.
#[component]
fn SweepInputs(lab: LabState, custom: Memo<CustomExperiment>) -> impl IntoView {
    let field = move |key: &'static str, name: &'static str, value: fn(&CustomExperiment) -> String| {
        let value = Memo::new(move |_| custom.with(value));
        let on_input = move |event| save_draft(lab, key, &event_target_value(&event));
        let on_change = move |event| apply(lab, key, &event_target_value(&event));
        view! {
            <label class="lab-field"><span>{name}</span>
                <input type="text" class="pick" prop:value=value on:input=on_input on:change=scoped(on_change) spellcheck="false" autocomplete="off"/>
            </label>
        }
    };
    let steps = Memo::new(move |_| Some(custom.read().steps));
    let is_range = move || matches!(custom.get().varied_kind(), Some(FieldKind::Range { .. }));
    view! {
        <div class="lab-sweep">
            {field("from", t!("lab-custom-from"), |custom| custom.from.clone())}
            {field("to", t!("lab-custom-to"), |custom| custom.to.clone())}
            {count_field(lab, "steps", t!("lab-custom-steps"), CustomExperiment::MAX_STEPS, steps)}
        </div>
        {move || is_range().then(|| view! { <p class="lab-hint">{t!("lab-custom-range-hint")}</p> })}
    }
}

/// Renders an `<option>` for each preset (settings that approximate a real system), grouped by algorithm.
fn preset_options(current: Option<&AlgorithmPreset>) -> impl IntoView + use<> {
    let current = current.cloned();
    let render_group = move |algorithm: Algorithm| {
        let current = current.clone();
        let id = algorithm.id();
        let render_option = move |preset: &'static str| {
            let selected = current.as_ref().is_some_and(|(a, b)| a == id && b == preset);
            view! { <option value=format!("{id}.{preset}") selected=selected>{series_name(id, preset)}</option> }
        };
        let name = Words::for_algorithm(id).algorithm_name(id);
        view! { <optgroup label=name>{algorithm.presets().into_iter().map(render_option).collect_view()}</optgroup> }
    };
    Algorithm::all().map(render_group).collect_view()
}

//! The form for a custom experiment: up to two algorithms, a fault, a parameter to vary and a metric.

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
    let on_change = move |key: &'static str| {
        move |event| lab.navigate(|route| route.custom.apply_parameter(key, &event_target_value(&event)))
    };
    let on_parameter_change = move |event| {
        lab.navigate(|route| {
            route.custom.vary = event_target_value(&event);
            route.custom.reset_range();
        });
    };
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
            <label class="lab-field"><span>{t!("lab-custom-nodes")}</span>
                <input type="number" class="pick" min="1" max=MAX_NODES prop:value=move || custom.get().nodes.to_string() on:change=scoped(on_change("n"))/>
            </label>
            <label class="lab-field"><span>{t!("lab-custom-fault")}</span><select class="pick" data-act="OwnFault" on:change=on_change("fault")>{fault_options}</select></label>
        </div>
        <label class="lab-field"><span>{t!("lab-custom-parameter")}</span><select class="pick" data-act="OwnVary" on:change=on_parameter_change>{parameter_options}</select></label>
        {move || custom.get().varied_kind().filter(|kind| is_numeric(*kind)).map(|_| view! { <SweepInputs lab custom/> })}
        <label class="lab-field"><span>{t!("lab-custom-metric")}</span><select class="pick" data-act="OwnMetric" on:change=on_change("metric")>{metric_options}</select></label>
    }
}

fn is_numeric(kind: FieldKind) -> bool {
    !matches!(kind, FieldKind::Bool | FieldKind::Choice(_))
}

/// Inputs for the varied parameter's start value, end value and number of steps.
#[component]
fn SweepInputs(lab: LabState, custom: Memo<CustomExperiment>) -> impl IntoView {
    let field = move |key: &'static str, name: &'static str, value: fn(&CustomExperiment) -> String| {
        let on_change = move |event| {
            let text = event_target_value(&event);
            lab.navigate(|route| route.custom.apply_parameter(key, text.trim()));
        };
        view! {
            <label class="lab-field"><span>{name}</span>
                <input type="text" class="pick" prop:value=move || custom.with(value) on:change=scoped(on_change) spellcheck="false" autocomplete="off"/>
            </label>
        }
    };
    let is_range = move || matches!(custom.get().varied_kind(), Some(FieldKind::Range { .. }));
    view! {
        <div class="lab-sweep">
            {field("from", t!("lab-custom-from"), |custom| custom.from.clone())}
            {field("to", t!("lab-custom-to"), |custom| custom.to.clone())}
            {field("steps", t!("lab-custom-steps"), |custom| custom.steps.to_string())}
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

//! The Lab's "Which timeout?" for any cluster. The URL describes the cluster, and the Timeout menu's stops are compared.

use crate::timeout_costs::{METRICS, trial_cases};
use crate::timeout_tuning::Timeout;
use conclave_engine::lab::Case;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::document::{duration_to_string, field_path, scenario_from_json, scenario_to_json};
use conclave_formats::syntax::parser::{Json, Member, Value};
use conclave_formats::syntax::to_json_line;
use conclave_formats::url::{AppRoute, LabRoute, Page};
use conclave_text::{Words, format_exact_range, t};

pub const ID: &str = "timeouts";
/// The built-in experiment that supplies the title, the plot and the adjustable settings. It covers only Raft.
pub const TEMPLATE_ID: &str = "trade-off";

/// The URL fragment of the experiment for `cluster`.
pub fn url(cluster: &Scenario) -> String {
    let mut overrides = Vec::new();
    if let Value::Map(members) = to_json(cluster).value {
        let fields = members.into_iter().filter(|member| member.name != "seed");
        overrides.extend(fields.map(|member| (member.name, to_json_line(&member.json))));
    }
    let route = LabRoute { overrides, ..LabRoute::new(ID) };
    AppRoute::new(Page::Lab(route)).to_string()
}

/// The overrides that a reset keeps: those that describe the cluster. Adjustable settings have paths with a period.
pub fn original_overrides(route: &LabRoute) -> Vec<(String, String)> {
    route.overrides.iter().filter(|(path, _)| route.experiment == ID && !path.contains('.')).cloned().collect()
}

/// Removes the template's own cluster, before the URL's overrides describe another.
pub fn clear_cluster(template: &mut Json) {
    let script = field_path::find(template, "base.script").cloned().unwrap_or_default();
    set(template, "base", vec![Member::new("algorithm", Algorithm::first().id()), Member::new("script", script)]);
}

/// Fits the rest of the template to the cluster in its `base`. An invalid cluster is left for the parser to report.
pub fn fit_to_cluster(json: &mut Json) {
    let base = field_path::find(json, "base").and_then(|base| scenario_from_json(base).ok());
    let Some(cluster) = base.map(|base| base.scenario).filter(|cluster| cluster.algorithm.code().is_none()) else {
        return;
    };
    let Some(current) = cluster.open().ok().and_then(|sim| Timeout::of(sim.as_ref())) else { return };
    set(json, "points", Json::list(current.choices(&cluster).iter().map(|timeout| point(&cluster, timeout))));
    let [_, quiet] = trial_cases(&cluster, &current);
    set(json, "series[1].set", vec![Member::new("script[1]", field(&quiet, "script[1]")), Member::new("until", "end")]);
    set(json, "metrics", Json::list(METRICS.map(|metric| metric.id())));
    let id = cluster.algorithm.id();
    let algorithm = Words::for_algorithm(id).preset_algorithm_name(id, cluster.preset);
    set(json, "about", t!("lab-cluster-timeouts-about", algorithm, nodes = cluster.nodes));
    set(json, "show.notes", Json::list([t!("lab-cluster-timeouts-note")]));
    if let Some(Value::List(knobs)) = field_path::find(json, "show.knobs").map(|knobs| knobs.value.clone()) {
        set(json, "show.knobs", Json::list(knobs.into_iter().filter(|knob| applies_to(&cluster, knob))));
    }
}

fn point(cluster: &Scenario, timeout: &Timeout) -> Vec<Member> {
    let [crash, _] = trial_cases(cluster, timeout);
    let overrides = vec![
        Member::new("settings", field(&crash, "settings")),
        Member::new("script", field(&crash, "script")),
        Member::new("limit", duration_to_string(crash.plan.limit)),
    ];
    vec![
        Member::new("name", format_exact_range(timeout.range)),
        Member::new("x", duration_to_string(timeout.range.0)),
        Member::new("set", overrides),
    ]
}

/// False for a protocol setting that the cluster's algorithm lacks.
fn applies_to(cluster: &Scenario, knob: &Json) -> bool {
    let Some(Value::String(path)) = field_path::find(knob, "path").map(|path| &path.value) else { return false };
    path.strip_prefix("settings.").is_none_or(|id| cluster.algorithm.fields().iter().any(|field| field.id == id))
}

fn to_json(scenario: &Scenario) -> Json {
    scenario_to_json(&Recording::new(scenario.clone()))
}

fn field(case: &Case, path: &str) -> Json {
    field_path::find(&to_json(&case.scenario), path).cloned().unwrap_or_default()
}

fn set(json: &mut Json, path: &str, value: impl Into<Json>) {
    // Only a damaged template lacks one of these paths, and the parser reports that.
    let _ = field_path::set(json, path, &value.into());
}

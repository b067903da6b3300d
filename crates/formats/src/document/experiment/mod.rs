//! Experiment files: a base scenario, the parameters to vary and the metrics to measure. See `docs/lab.md`.

pub mod custom;
pub mod plot_options;

use super::did_you_mean::synonyms;
use super::error::{DocumentError, ErrorList, Located};
use super::fields::{BoundedInt, expect_integer, expect_list, expect_str, strip_zero_fraction, unknown_name_message};
use super::from_json::field_names;
use super::kind::DocumentKind;
use super::parse::parse_document_with;
use super::scenario::{line_at_path, parse_recording};
use super::schema::{ExperimentDocument, ScenarioDocument, VariantDocument};
use super::setting_values::expect_duration;
use super::value_error::ValueError;
use super::{aliases, field_path};
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::lab::experiment::{
    Case, Experiment, MAX_CASES, MeasureFrom, MeasureUntil, MeasurementPlan, Point, Series,
};
use conclave_engine::lab::metric::Metric;
use conclave_engine::scenarios::scenario::Scenario;
use conclave_engine::scenarios::target_names::normalize_name;
use conclave_engine::sim::time::Micros;
use conclave_text::messages::validation_errors::describe_validation_error;
use conclave_text::t;
use plot_options::parse_plot_options;
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Deserialize, Serialize)]
#[serde(try_from = "Json")]
pub struct AxisValue(u64);

impl TryFrom<Json> for AxisValue {
    type Error = ValueError;

    fn try_from(json: Json) -> Result<AxisValue, ValueError> {
        axis_value(&json).map(AxisValue).ok_or(ValueError::InvalidAxisValue)
    }
}

/// Pairs of a field path and the value to set there.
#[derive(Clone, PartialEq, Default, Deserialize, Serialize)]
#[serde(try_from = "Json", into = "Json")]
pub struct Overrides(pub Vec<Member>);

impl TryFrom<Json> for Overrides {
    type Error = ValueError;

    fn try_from(json: Json) -> Result<Overrides, ValueError> {
        match json.value {
            Value::Map(members) => Ok(Overrides(members)),
            _ => Err(ValueError::InvalidOverrides),
        }
    }
}

impl From<Overrides> for Json {
    fn from(Overrides(members): Overrides) -> Json {
        members.into()
    }
}

/// The paths in `set` and `vary` that refer to the experiment itself. All other paths refer to the base scenario.
const PLAN_FIELDS: &[&str] = &["since", "until", "settle", "limit", "messages"];

const STOP_CONDITIONS: [(&str, MeasureUntil); 4] = [
    ("elected", MeasureUntil::Elected),
    ("followed", MeasureUntil::QuorumFollows),
    ("written", MeasureUntil::Written),
    ("end", MeasureUntil::End),
];

/// Parses an experiment file and checks that every case is a valid scenario.
///
/// # Errors
/// Returns at least one error, in line order.
pub fn parse_experiment(source: &str) -> Result<Experiment, Vec<DocumentError>> {
    parse_document_with(source, experiment_from_json)
}

/// Builds an experiment from a parsed document, which the caller may have patched.
///
/// # Errors
/// Returns at least one error, in line order.
pub fn experiment_from_json(json: &Json) -> Result<Experiment, Vec<DocumentError>> {
    let mut errors = ErrorList::default();
    match build_experiment(json, &mut errors) {
        Some(experiment) if errors.is_empty() => Ok(experiment),
        _ => Err(errors.into_sorted()),
    }
}

fn build_experiment(json: &Json, errors: &mut ErrorList) -> Option<Experiment> {
    let document = Located { json, path: String::new() };
    if let Some(message) = DocumentKind::Experiment.mismatch_message(json) {
        return errors.report(&document, message);
    }
    let hint = |name: &str| match name {
        "seeds" | "runs" | "samples" | "repetitions" => Some(t!("error-field-renamed", name, field = "trials")),
        _ => aliases::is_among(name, field_names::<ScenarioDocument>())
            .then(|| t!("error-field-renamed", name, field = format!("base.{name}"))),
    };
    let raw: ExperimentDocument = document.deserialize_with_hint(&hint, errors)?;
    let metrics = match document.with_child("metrics", &raw.metrics) {
        Some(input) => parse_metrics(&input, errors),
        None => vec![Metric::NewLeader],
    };
    let show =
        document.with_child("show", &raw.show).map(|input| parse_plot_options(&input, errors)).unwrap_or_default();
    if document.with_child("base", &raw.base).is_none() {
        return errors.report(&document.child_or_self("base"), t!("error-missing-base"));
    }
    let series = resolve_variants(raw.series, "series", &document, errors);
    let points = match document.with_child("vary", &raw.vary) {
        Some(vary) => expand_vary(&vary, &document, errors),
        None => resolve_variants(raw.points, "points", &document, errors),
    };
    if series.len() * points.len() > MAX_CASES {
        return errors.report(&document, t!("error-too-many-cases", limit = MAX_CASES));
    }
    let mut cases = Vec::new();
    for (series_index, variant) in series.iter().enumerate() {
        for (point_index, point) in points.iter().enumerate() {
            // An error in one case usually repeats in all of them, so stop at the first.
            if !errors.is_empty() {
                return None;
            }
            // A series overrides a point.
            let patched = apply_overrides(json, point.set.0.iter().chain(&variant.set.0), errors)?;
            let (scenario, plan) = parse_case(&patched, errors)?;
            cases.push(Case { series: series_index, point: point_index, scenario, plan });
        }
    }
    Some(Experiment {
        title: raw.title,
        description: raw.about,
        metrics,
        trials: raw.trials.map_or(1_000, |BoundedInt(trials)| trials),
        first_seed: raw.first_seed.map_or(1, |BoundedInt(seed)| seed),
        series: series.into_iter().map(|variant| Series { name: variant.name, alias: variant.formerly }).collect(),
        points: points
            .into_iter()
            .map(|point| Point { name: point.name, alias: point.formerly, x: point.x.map(|AxisValue(x)| x) })
            .collect(),
        cases,
        display: show,
    })
}

fn parse_metrics(input: &Located<'_>, errors: &mut ErrorList) -> Vec<Metric> {
    let mut metrics = Vec::new();
    let entries = expect_list(input, errors).unwrap_or_default();
    for input in &entries {
        let Some(name) = expect_str(input, errors) else { continue };
        match Metric::by_id(&normalize_name(name).replace(' ', "_")) {
            Some(metric) if metrics.contains(&metric) => {
                errors.report::<()>(input, t!("error-listed-twice"));
            }
            Some(metric) => metrics.push(metric),
            None => {
                let known = Metric::ALL.iter().map(|metric| metric.id());
                errors.report::<()>(input, unknown_name_message(t!("error-kind-metric"), name, known));
            }
        }
    }
    if entries.is_empty() {
        errors.report::<()>(input, t!("error-no-metrics"));
    }
    metrics
}

/// Checks a list of series or points. An absent list becomes a single variant without overrides.
fn resolve_variants(
    raw: Option<Vec<VariantDocument>>,
    name: &str,
    document: &Located<'_>,
    errors: &mut ErrorList,
) -> Vec<VariantDocument> {
    let Some(raw) = raw else { return vec![VariantDocument::default()] };
    if let Some(input) = document.child(name).filter(|input| input.json.value == Value::List(Vec::new())) {
        errors.report::<()>(&input, t!("error-empty"));
    }
    for (index, variant) in raw.iter().enumerate() {
        let set = Located { json: document.json, path: format!("{name}[{index}].set") };
        aliases::report_conflicts(&set, &variant.set.0, errors);
    }
    raw
}

/// Turns `"vary": { "nodes": [3, 5, 7] }` into one point per value.
fn expand_vary(vary: &Located<'_>, document: &Located<'_>, errors: &mut ErrorList) -> Vec<VariantDocument> {
    if let Some(points) = document.child("points") {
        errors.report::<()>(&points, t!("error-points-and-vary"));
        return Vec::new();
    }
    let Value::Map(members) = &vary.json.value else {
        errors.report::<()>(vary, t!("error-expected-vary"));
        return Vec::new();
    };
    let [member] = members.as_slice() else {
        errors.report::<()>(vary, t!("error-vary-single-parameter"));
        return Vec::new();
    };
    let values = Located { json: &member.json, path: vary.path_to(&member.name) };
    let entries = expect_list(&values, errors).unwrap_or_default();
    if entries.is_empty() {
        errors.report::<()>(&values, t!("error-empty"));
    }
    let point = |input: &Located<'_>| {
        let set = Overrides(vec![Member { json: input.json.clone(), ..member.clone() }]);
        VariantDocument { name: value_label(input.json), formerly: None, x: axis_value(input.json).map(AxisValue), set }
    };
    entries.iter().map(point).collect()
}

/// The x-axis position of a value: microseconds, parts per million or a plain number. A range uses its lower bound.
fn axis_value(json: &Json) -> Option<u64> {
    match &json.value {
        Value::Number(digits) => strip_zero_fraction(digits).parse().ok(),
        Value::String(text) => match (super::parse_duration(text), super::parse_probability(text)) {
            (Ok(duration), _) => Some(duration),
            (_, Ok(probability)) => Some(u64::from(probability)),
            // Spreadsheets may export a number as a string.
            _ => strip_zero_fraction(text.trim()).parse().ok(),
        },
        Value::List(items) => items.first().and_then(axis_value),
        Value::Bool(flag) => Some(u64::from(*flag)),
        _ => None,
    }
}

/// The label of a value in a legend, such as `150ms to 300ms`.
fn value_label(json: &Json) -> String {
    match &json.value {
        Value::Number(text) | Value::String(text) => text.clone(),
        Value::Bool(flag) => (if *flag { "on" } else { "off" }).into(),
        Value::List(items) => items.iter().map(value_label).collect::<Vec<_>>().join(" to "),
        Value::Null => "none".into(),
        Value::Map(_) => String::new(),
    }
}

/// A copy of the experiment document with the overrides applied.
fn apply_overrides<'a>(
    json: &Json,
    overrides: impl Iterator<Item = &'a Member>,
    errors: &mut ErrorList,
) -> Option<Json> {
    let mut patched = json.clone();
    for Member { name: path, json: value, .. } in overrides {
        let first = path.split(['.', '[']).next().unwrap_or("");
        let full = if PLAN_FIELDS.contains(&first) { path.clone() } else { format!("base.{path}") };
        if let Err(error) = field_path::set(&mut patched, &full, value) {
            return errors.report_at_line(value.line, path.clone(), error);
        }
    }
    Some(patched)
}

fn parse_case(json: &Json, errors: &mut ErrorList) -> Option<(Scenario, MeasurementPlan)> {
    let document = Located { json, path: String::new() };
    let base = document.child("base")?;
    let recording = parse_recording(&base, errors)?;
    if !recording.actions.is_empty() {
        return errors.report(&base, t!("error-base-has-interventions"));
    }
    let scenario = recording.scenario;
    if errors.is_empty()
        && let Err(error) = scenario.open()
    {
        return errors.report_at_line(
            line_at_path(base.json, &error.path),
            base.path_to(&error.path),
            describe_validation_error(&error.cause),
        );
    }
    let plan = parse_plan(&document, &scenario, errors)?;
    Some((scenario, plan))
}

fn parse_plan(document: &Located<'_>, scenario: &Scenario, errors: &mut ErrorList) -> Option<MeasurementPlan> {
    let mut plan = MeasurementPlan { since: default_since(scenario), ..MeasurementPlan::default() };
    if let Some(input) = document.child("since") {
        plan.since = match &input.json.value {
            Value::String(text) if normalize_name(text) == "start" => MeasureFrom::Start,
            _ if scenario.script.is_empty() => {
                return errors.report(&input, t!("error-since-without-script"));
            }
            _ => MeasureFrom::Entry(expect_integer(&input, 0, scenario.script.len() as u64 - 1, errors)? as usize),
        };
    }
    if let Some(input) = document.child("until") {
        let name = normalize_name(expect_str(&input, errors)?);
        plan.until = match STOP_CONDITIONS.iter().find(|&&(known, _)| known == name) {
            Some(&(_, until)) => until,
            None => {
                return errors.report(
                    &input,
                    unknown_name_message(
                        t!("error-kind-stop-condition"),
                        &name,
                        STOP_CONDITIONS.iter().map(|&(known, _)| known),
                    ),
                );
            }
        };
    }
    let duration_or = |name: &str, default: Micros, errors: &mut ErrorList| match document.child(name) {
        Some(input) => expect_duration(&input, errors),
        None => Some(default),
    };
    plan.settle = duration_or("settle", plan.settle, errors)?;
    plan.limit = duration_or("limit", plan.limit, errors)?;
    if let Some(input) = document.child("messages") {
        plan.kind_mask = parse_message_mask(&input, scenario, errors)?;
    }
    Some(plan)
}

/// By default, measurement starts at the last script entry, or at time zero if there is no script.
fn default_since(scenario: &Scenario) -> MeasureFrom {
    scenario.script.len().checked_sub(1).map_or(MeasureFrom::Start, MeasureFrom::Entry)
}

/// Parses the message types to count into a bit mask.
fn parse_message_mask(input: &Located<'_>, scenario: &Scenario, errors: &mut ErrorList) -> Option<u64> {
    let known = scenario.algorithm.message_kinds();
    let mut mask = 0;
    for input in expect_list(input, errors)? {
        let name = expect_str(&input, errors)?;
        let exact = known.iter().position(|kind| kind.id == name);
        match exact.or_else(|| known.iter().position(|kind| synonyms::names_message_type(name, kind.id))) {
            Some(kind) => mask |= 1 << kind.min(63),
            None => {
                return errors.report(
                    &input,
                    unknown_name_message(t!("error-kind-message-type"), name, known.iter().map(|kind| kind.id)),
                );
            }
        }
    }
    Some(mask)
}

//! Experiment files: a base scenario, the parameters to vary and the metrics to measure.
//! See `docs/lab-reference.md`.

pub(crate) mod custom;
mod plot_options;

use super::did_you_mean::synonyms;
use super::did_you_mean::unknown_name_message;
use super::error::{DocumentError, ErrorList, Located};
use super::fields::{BoundedInt, expect_integer, expect_list, expect_str, strip_zero_fraction};
use super::from_json::field_names;
use super::kind::DocumentKind;
use super::parse::parse_document_with;
use super::scenario::script::{dropped_entries, line_entries};
use super::scenario::standard_name;
use super::scenario::triggers::WAIT_FIELD;
use super::scenario::{parse_recording, report_scenario_error};
use super::schema::{ExperimentDocument, ScenarioDocument, VariantDocument};
use super::setting_values::expect_duration;
use super::value_error::ValueError;
use super::{aliases, field_path};
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::lab::{
    Case, Experiment, MAX_CASES, MeasureFrom, MeasureUntil, MeasurementPlan, Metric, Point, Series,
};
use conclave_engine::scenarios::{Scenario, normalize_name};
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

/// Changes that an experiment makes to a scenario, as pairs of a field path and the value to set there.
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

/// The top-level keys of an experiment file that a case can override. Any other key is a path in the scenario.
const CASE_FIELDS: &[&str] = &["since", "until", "settle", "limit", "messages", "detection_timeout"];

const STOP_CONDITIONS: [(&str, MeasureUntil); 4] = [
    ("elected", MeasureUntil::Elected),
    ("followed", MeasureUntil::QuorumFollows),
    ("written", MeasureUntil::Written),
    ("end", MeasureUntil::End),
];

/// Parses an experiment file and checks that every combination of series (curve) and point (x value) gives a valid
/// scenario.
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
    build_experiment(json, &mut errors).filter(|_| errors.is_empty()).ok_or_else(|| errors.into_sorted())
}

fn build_experiment(json: &Json, errors: &mut ErrorList) -> Option<Experiment> {
    let document = Located::root(json);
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
    let display = document.with_child("show", &raw.show).map(|input| parse_plot_options(&input, errors));
    if document.with_child("base", &raw.base).is_none() {
        return errors.report(&document.child_or_self("base"), t!("error-missing-base"));
    }
    let series = resolve_variants(raw.series, "series", &document, errors);
    let points = match document.with_child("vary", &raw.vary) {
        Some(vary) => expand_vary(&vary, &document, errors).unwrap_or_default(),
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
    let to_point = |raw: VariantDocument| Point { name: raw.name, alias: raw.formerly, x: raw.x.map(|AxisValue(x)| x) };
    Some(Experiment {
        title: raw.title,
        description: raw.about,
        metrics,
        trials: raw.trials.map_or(1_000, |BoundedInt(trials)| trials),
        first_seed: raw.first_seed.map_or(1, |BoundedInt(seed)| seed),
        series: series.into_iter().map(|variant| Series { name: variant.name, alias: variant.formerly }).collect(),
        points: points.into_iter().map(to_point).collect(),
        cases,
        display: display.unwrap_or_default(),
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
                let known = Metric::ALL.iter().map(|metric| aliases::standard_metric(metric.id()));
                errors.report::<()>(input, unknown_name_message(t!("error-kind-metric"), name, known));
            }
        }
    }
    if entries.is_empty() {
        errors.report::<()>(input, t!("error-no-metrics"));
    }
    metrics
}

/// Validates an experiment's `series` (curves) or `points` (x values). An absent list becomes one entry that overrides
/// nothing.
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

/// Expands an experiment's `vary` shorthand, such as `"vary": { "nodes": [3, 5, 7] }`, into one x-axis point per value.
/// Each point overrides that one parameter.
fn expand_vary(vary: &Located<'_>, document: &Located<'_>, errors: &mut ErrorList) -> Option<Vec<VariantDocument>> {
    if let Some(points) = document.child("points") {
        return errors.report(&points, t!("error-points-and-vary"));
    }
    let Value::Map(members) = &vary.json.value else { return errors.report(vary, t!("error-expected-vary")) };
    let [member] = members.as_slice() else { return errors.report(vary, t!("error-vary-single-parameter")) };
    let values = vary.member(member);
    let entries = expect_list(&values, errors).unwrap_or_default();
    if entries.is_empty() {
        errors.report::<()>(&values, t!("error-empty"));
    }
    let point = |input: &Located<'_>| {
        let set = Overrides(vec![Member { json: input.json.clone(), ..member.clone() }]);
        VariantDocument { name: value_label(input.json), formerly: None, x: axis_value(input.json).map(AxisValue), set }
    };
    Some(entries.iter().map(point).collect())
}

/// The x-axis position of a value: microseconds, parts per million or a plain number. A range uses its lower bound.
fn axis_value(json: &Json) -> Option<u64> {
    match &json.value {
        Value::Number(digits) => strip_zero_fraction(digits).parse().ok(),
        Value::String(text) => match (super::units::parse_duration(text), super::units::parse_probability(text)) {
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

/// A copy of the experiment document with each override (a field path and its new value) applied.
fn apply_overrides<'a>(
    json: &Json,
    overrides: impl Iterator<Item = &'a Member>,
    errors: &mut ErrorList,
) -> Option<Json> {
    let mut patched = json.clone();
    for Member { name: path, json: value, .. } in overrides {
        let first = path.split(['.', '[']).next().unwrap_or("");
        let full = if CASE_FIELDS.contains(&first) { path.clone() } else { format!("base.{path}") };
        if let Err(error) = field_path::set(&mut patched, &full, value) {
            return errors.report_at_line(value.line, path.clone(), error);
        }
    }
    Some(patched)
}

fn parse_case(json: &Json, errors: &mut ErrorList) -> Option<(Scenario, MeasurementPlan)> {
    let document = Located::root(json);
    let base = document.child("base")?;
    if let Some(first_leader) = base.non_null_child("first_leader") {
        return errors.report(&first_leader, t!("error-first-leader-in-experiment"));
    }
    let recording = parse_recording(&base, errors)?;
    // With captions, the time of a `wait` holds for only one seed.
    if !recording.scenario.captions.is_empty()
        && let Some(wait) = line_entries(&base, &recording.scenario).iter().find_map(|entry| entry.child(WAIT_FIELD))
    {
        return errors.report(&wait, t!("error-wait-in-experiment"));
    }
    if !recording.actions.is_empty() {
        return errors.report(&base, t!("error-base-has-interventions"));
    }
    let mut scenario = recording.scenario;
    if let Some(input) = document.non_null_child("detection_timeout") {
        let timeout = expect_duration(&input, errors)?;
        let was_valid = scenario.open().is_ok();
        scenario.set_detection_timeout(timeout);
        if was_valid && scenario.open().is_err() {
            return errors
                .report(&input, t!("error-detection-timeout-range", algorithm = standard_name(scenario.algorithm)));
        }
        if scenario.detection_timeout() != Some(timeout) {
            return errors
                .report(&input, t!("error-detection-timeout-conflict", algorithm = standard_name(scenario.algorithm)));
        }
    }
    if errors.is_empty()
        && let Err(error) = scenario.open()
    {
        return report_scenario_error(&base, &error, errors);
    }
    let plan = parse_plan(&document, &scenario, errors)?;
    Some((scenario, plan))
}

fn parse_plan(document: &Located<'_>, scenario: &Scenario, errors: &mut ErrorList) -> Option<MeasurementPlan> {
    // By default, measurement starts at the last script entry, or at time zero if there is no script.
    let since = scenario.script.len().checked_sub(1).map_or(MeasureFrom::Start, MeasureFrom::Entry);
    let mut plan = MeasurementPlan { since, ..MeasurementPlan::default() };
    if let Some(input) = document.child("since") {
        plan.since = match &input.json.value {
            Value::String(text) if normalize_name(text) == "start" => MeasureFrom::Start,
            _ => parse_since(&input, &dropped_entries(&document.child("base")?, scenario), scenario, errors)?,
        };
    }
    if let Some(input) = document.child("until") {
        let name = normalize_name(expect_str(&input, errors)?);
        let Some(&(_, until)) = STOP_CONDITIONS.iter().find(|&&(known, _)| known == name) else {
            let known = STOP_CONDITIONS.iter().map(|&(known, _)| known);
            return errors.report(&input, unknown_name_message(t!("error-kind-stop-condition"), &name, known));
        };
        plan.until = until;
    }
    for (name, duration) in [("settle", &mut plan.settle), ("limit", &mut plan.limit)] {
        *duration = document.parse_optional(name, |input| expect_duration(input, errors))?.unwrap_or(*duration);
    }
    if let Some(input) = document.child("messages") {
        plan.kind_mask = parse_message_mask(&input, scenario, errors)?;
    }
    Some(plan)
}

/// Parses the position of a script entry as the file counts it, which includes the `dropped` entries.
fn parse_since(
    input: &Located<'_>,
    dropped: &[usize],
    scenario: &Scenario,
    errors: &mut ErrorList,
) -> Option<MeasureFrom> {
    let Some(last) = (scenario.script.len() + dropped.len()).checked_sub(1) else {
        return errors.report(input, t!("error-since-without-script"));
    };
    let written = expect_integer(input, 0, last as u64, errors)? as usize;
    let index = written - dropped.partition_point(|&index| index < written);
    let last_kept = scenario.script.len().checked_sub(1);
    Some(last_kept.map_or(MeasureFrom::Start, |last| MeasureFrom::Entry(index.min(last))))
}

/// Parses the list of message types that the experiment counts. Bit `i` of the result stands for message kind `i`.
fn parse_message_mask(input: &Located<'_>, scenario: &Scenario, errors: &mut ErrorList) -> Option<u64> {
    let known = scenario.algorithm.message_kinds().iter().map(|kind| kind.id);
    let mut mask = 0;
    for input in expect_list(input, errors)? {
        let name = expect_str(&input, errors)?;
        let exact = known.clone().position(|id| id == name);
        match exact.or_else(|| known.clone().position(|id| synonyms::names_message_type(name, id))) {
            Some(kind) => mask |= 1 << kind.min(63),
            None => return errors.report(&input, unknown_name_message(t!("error-kind-message-type"), name, known)),
        }
    }
    Some(mask)
}

//! Scenario files: the algorithm, settings, network, initial state and script of a run.

pub(crate) mod action_parser;
pub(crate) mod action_writer;
mod app;
pub(super) mod choices;
mod choices_writer;
pub(super) mod code;
pub(crate) mod disabled_rules;
pub(super) mod disk_timing;
pub(super) mod figure;
pub(super) mod first_leader;
pub(super) mod initial_state;
pub(super) mod labels;
pub(super) mod message_selector;
pub(super) mod network_links;
pub(crate) mod script;
pub(super) mod targets;
pub(super) mod triggers;
pub(crate) mod tune_action;
pub(super) mod waits;
pub(crate) mod writer;

use super::aliases;
use super::did_you_mean::misplaced_names;
use super::did_you_mean::unknown_name_message;
use super::error::{DocumentError, ErrorList, Located, MAX_ERRORS, first_message};
use super::fields::{expect_fields, expect_fields_with_hint, expect_str};
use super::kind::DocumentKind;
use super::parse::parse_document_with;
use super::schema::ScenarioDocument;
use super::search_goal::{FAULTS_KEY, parse_fault_list};
use super::setting_values::{expect_setting_value, parse_setting_group};
use super::units::DurationValue;
use crate::document::retired_settings::{RetiredNames, retired_key};
use crate::syntax::parser::{Json, Value};
use action_parser::ActionContext;
use conclave_engine::playback::Recording;
use conclave_engine::protocols::{ALGORITHM_ALIASES, STANDBY_ALGORITHM, STANDBY_PRESET};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::CUSTOM_ID;
use conclave_engine::scenarios::{
    FigureChoices, FigureOption, InitialState, MAX_NODES, Scenario, ScenarioError, normalize_name, process_key,
};
use conclave_engine::sim::{NetworkConfig, Settings};
use conclave_text::messages::describe_validation_error;
use conclave_text::t;
use disabled_rules::{DISABLED_RULES_FIELD, parse_disabled_rules};
use first_leader::{FIRST_LEADER_FIELD, Run, expect_first_leader, resolve_first_leader};
use serde::de::Error;
use serde::{Deserialize, Deserializer};
use std::cell::LazyCell;

pub(super) const MAX_SCRIPT_ENTRIES: usize = 10_000;
const STANDBY_NODES: u8 = 2;

/// Parses a scenario file and checks that a simulation can start from it.
///
/// # Errors
/// Returns at least one error, in line order.
pub fn parse_scenario(text: &str) -> Result<Recording, Vec<DocumentError>> {
    parse_document_with(text, scenario_from_json)
}

/// Builds a scenario from a parsed document, such as one embedded in a lesson.
///
/// # Errors
/// Returns at least one error, in line order.
pub fn scenario_from_json(json: &Json) -> Result<Recording, Vec<DocumentError>> {
    let mut errors = ErrorList::default();
    let document = Located::root(json);
    let recording = parse_recording(&document, &mut errors);
    if let Some(recording) = &recording
        && let Err(error) = recording.scenario.open()
    {
        report_scenario_errors(recording.scenario.clone(), error, &document, &mut errors);
    }
    recording.filter(|_| errors.is_empty()).ok_or_else(|| errors.into_sorted())
}

/// Reports why the scenario can't start, beginning with the error `first`. Each attempt to start finds only one error,
/// so if an initial disk field is at fault, this removes that field and retries.
fn report_scenario_errors(mut scenario: Scenario, first: ScenarioError, input: &Located<'_>, errors: &mut ErrorList) {
    let mut next = Some(first);
    for _ in 0..MAX_ERRORS {
        let Some(mut error) = next else { break };
        next = if remove_disk_field(&mut scenario, &error.path) { scenario.open().err() } else { None };
        if let Some(path) = initial_state::path_as_written(&error.path, input, ActionContext::of(&scenario)) {
            error.path = path;
        }
        report_scenario_error::<()>(input, &error, errors);
    }
}

/// Reports a validation error at the field of the scenario `input` that caused it.
pub fn report_scenario_error<T>(input: &Located<'_>, error: &ScenarioError, errors: &mut ErrorList) -> Option<T> {
    let message = describe_validation_error(&error.cause);
    errors.report_at_line(line_at_path(input.json, &error.path), input.path_to(&error.path), message)
}

/// Removes the disk field at a path such as `initial.1.vote`. Returns false if there is no such field.
fn remove_disk_field(scenario: &mut Scenario, path: &str) -> bool {
    let Some((node, field)) = path.strip_prefix("initial.").and_then(|path| path.split_once('.')) else { return false };
    let is_node = |initial: &&mut InitialState| process_key(initial.process) == node;
    let Some(initial) = scenario.initial.iter_mut().find(is_node) else { return false };
    let before = initial.disk.len();
    initial.disk.retain(|(name, _)| name != field);
    initial.disk.len() < before
}

pub fn parse_recording(document: &Located<'_>, errors: &mut ErrorList) -> Option<Recording> {
    if let Some(input) = choices::find_choices(document) {
        return parse_with_choices(document, &input, errors);
    }
    let recording = parse_single_run(document, errors)?;
    let is_complete = document.child(FIRST_LEADER_FIELD).is_none() && recording.scenario.captions.is_empty();
    // The caller reports why a scenario doesn't open.
    if is_complete || !errors.is_empty() || recording.scenario.open().is_err() {
        return Some(recording);
    }
    let mut runs = [Run { document: document.clone(), recording, label: None }];
    complete_by_simulation(&mut runs, errors)?;
    let [Run { recording, .. }] = runs;
    Some(recording)
}

/// Turns `first_leader` into a seed, and then each `wait` into a time.
fn complete_by_simulation(runs: &mut [Run<'_>], errors: &mut ErrorList) -> Option<()> {
    resolve_first_leader(runs, errors)?;
    runs.iter_mut().try_for_each(|run| waits::resolve_waits(&run.document, &mut run.recording, errors))
}

/// Parses every option of the section `input`, and returns the default one with the others in its figure.
fn parse_with_choices(document: &Located<'_>, input: &Located<'_>, errors: &mut ErrorList) -> Option<Recording> {
    let choices = choices::expand_choices(document, input, errors)?;
    let (mut runs, mut problems) = (Vec::new(), Vec::new());
    for (label, json) in &choices.options {
        let document = Located { json, path: document.path.clone() };
        let (recording, own_errors) = parse_option(&document);
        runs.extend(recording.map(|recording| Run { document, recording, label: Some(label) }));
        problems.push(own_errors);
    }
    // Even if every option has an error, the options are its cause unless the file also has it without them.
    let shared_errors = LazyCell::new(|| {
        parse_option(&Located { json: &choices::without_choices(document.json), path: document.path.clone() }).1
    });
    for problem in choices.join_problems(&problems, |problem| shared_errors.contains(problem)) {
        errors.push::<()>(problem);
    }
    if !errors.is_empty() {
        return None;
    }
    complete_by_simulation(&mut runs, errors)?;
    let Run { mut recording, label: default_label, .. } = runs.remove(choices.default_index);
    let option =
        |run: Run<'_>| FigureOption { label: run.label.unwrap_or_default().into(), scenario: run.recording.scenario };
    recording.scenario.figure.get_or_insert_default().choices = Some(FigureChoices {
        label: choices.label.clone(),
        default_label: default_label.unwrap_or_default().into(),
        default_index: choices.default_index,
        others: runs.into_iter().map(option).collect(),
    });
    Some(recording)
}

/// Parses the complete scenario file of one option, and checks that it can start.
fn parse_option(document: &Located<'_>) -> (Option<Recording>, Vec<DocumentError>) {
    let mut errors = ErrorList::default();
    let recording = parse_single_run(document, &mut errors);
    if let Some(Recording { scenario, .. }) = &recording {
        if let Err(error) = scenario.open() {
            report_scenario_errors(scenario.clone(), error, document, &mut errors);
        }
        if let Some(input) = document.non_null_child(FIRST_LEADER_FIELD) {
            expect_first_leader(&input, scenario, &mut errors);
        }
    }
    (recording, errors.into_sorted())
}

fn parse_single_run(document: &Located<'_>, errors: &mut ErrorList) -> Option<Recording> {
    if let Some(message) = DocumentKind::Scenario.mismatch_message(document.json) {
        return errors.report(document, message);
    }
    let named = document.json.member("algorithm").and_then(|named| named.json.as_str().ok());
    let hint_algorithm = named.and_then(algorithm_by_name);
    let raw: ScenarioDocument =
        document.deserialize_with_hint(&|name| misplaced_names::top_level_field_hint(name, hint_algorithm), errors)?;
    // If the count is invalid, assume the maximum so that references to nodes don't cause more errors.
    let nodes = document.with_child("nodes", &raw.nodes);
    let nodes = nodes.map(|nodes| labels::parse_node_count(&nodes, errors).unwrap_or(MAX_NODES));
    let nodes = nodes.or_else(|| labels::id_count(&raw.ids));
    let Some(algorithm) = parse_algorithm(document, &raw.algorithm, errors) else {
        // Still check the fields that don't depend on the algorithm.
        parse_environment(document, &raw, &mut Scenario::new(Algorithm::first()), errors);
        return None;
    };
    let mut scenario = Scenario::new(algorithm);
    (scenario.title, scenario.description) = (raw.title.clone(), raw.about.clone());
    if raw.algorithm.as_str().is_ok_and(|name| name.trim().eq_ignore_ascii_case(STANDBY_PRESET)) {
        scenario.preset = STANDBY_PRESET;
    }
    scenario.seed = raw.seed.unwrap_or(scenario.seed);
    scenario.until = raw.until.map(|until| until.0);
    match (raw.until, document.child_or_self("until")) {
        (Some(_), until) if !document.path.is_empty() => errors.report(&until, t!("error-until-nested")),
        (Some(DurationValue(0)), until) => errors.report(&until, t!("error-until-zero")),
        _ => Some(()),
    };
    if let Some(settings) = document.with_child("settings", &raw.settings) {
        parse_settings(&settings, &mut scenario, errors);
    }
    scenario.nodes = nodes.unwrap_or(if scenario.preset == STANDBY_PRESET { STANDBY_NODES } else { scenario.nodes });
    let disabled = document.with_child(DISABLED_RULES_FIELD, &raw.without);
    if let Some(bits) = disabled.and_then(|disabled| parse_disabled_rules(&disabled, algorithm, errors)) {
        scenario.set_disabled_rules(bits);
    }
    parse_environment(document, &raw, &mut scenario, errors);
    let labels = labels::parse_labels(document, &raw, &scenario, errors);
    let context = ActionContext { algorithm, topology: scenario.topology(), labels: &labels };
    if let Some(links) = document.with_child("links", &raw.links) {
        scenario.links = network_links::parse_links(&links, context, errors);
    }
    if let Some(initial) = document.with_child("initial", &raw.initial) {
        scenario.initial = initial_state::parse_initial_states(&initial, context, errors);
    }
    if let Some(script) = document.with_child("script", &raw.script) {
        let is_too_long = matches!(&script.json.value, Value::List(entries) if entries.len() > MAX_SCRIPT_ENTRIES);
        if !is_too_long {
            (scenario.script, scenario.captions) = script::parse_script(&script, context, errors);
        }
        // One `tune` entry can expand to several entries.
        if is_too_long || scenario.script.len() > MAX_SCRIPT_ENTRIES {
            errors.report::<()>(&script, t!("error-script-too-long", limit = MAX_SCRIPT_ENTRIES));
        }
    }
    if let Some(figure) = document.child("figure") {
        scenario.figure = figure::parse_figure(&figure, context, errors);
    }
    if let Some(allowed) = document.with_child(FAULTS_KEY, &raw.faults) {
        // A run ignores this field, but its errors are still reported.
        parse_fault_list(&allowed, errors);
    }
    let actions = document.with_child("interventions", &raw.interventions);
    let actions = actions.map(|list| script::parse_user_actions(&list, context, errors)).unwrap_or_default();
    scenario.labels = labels;
    RetiredNames::default().take_from(&mut scenario);
    triggers::check_transitions(document, &scenario, errors);
    Some(Recording { scenario, actions })
}

fn parse_algorithm(document: &Located<'_>, raw: &Json, errors: &mut ErrorList) -> Option<Algorithm> {
    let known = Algorithm::all().map(standard_name).chain([STANDBY_PRESET, CUSTOM_ID]);
    let Some(named) = document.with_child("algorithm", raw) else {
        let algorithms = known.collect::<Vec<_>>().join(", ");
        return errors.report(&document.child_or_self("algorithm"), t!("error-missing-algorithm", algorithms));
    };
    let name = expect_str(&named, errors)?;
    if code::is_custom(name) {
        return code::parse_code(document, errors);
    }
    let default_message = || unknown_name_message(t!("error-kind-algorithm"), name, known);
    algorithm_by_name(name)
        .inspect(|_| code::reject_code(document, errors))
        .or_else(|| errors.report(&named, misplaced_names::system_hint(name).unwrap_or_else(default_message)))
}

pub(super) fn standard_name(algorithm: Algorithm) -> &'static str {
    aliases::standard_algorithm(algorithm.id())
}

/// The built-in algorithm that a scenario file names. Unlike parsing the scenario, this works before the algorithm's
/// code has loaded.
pub fn named_algorithm(text: &str) -> Option<Algorithm> {
    let read = |json: &Json| match json.member("algorithm").map(|member| &member.json.value) {
        Some(Value::String(name)) => Ok(algorithm_by_name(name)),
        _ => Ok(None),
    };
    parse_document_with(text, read).ok().flatten()
}

pub(super) fn algorithm_by_name(name: &str) -> Option<Algorithm> {
    let name = name.trim().to_ascii_lowercase();
    let mut aliases = ALGORITHM_ALIASES.iter().chain(&[(STANDBY_PRESET, STANDBY_ALGORITHM)]);
    let original = aliases.find(|(standard, _)| *standard == name).map(|&(_, original)| original);
    Algorithm::by_id(original.unwrap_or(&name))
}

fn parse_settings(input: &Located<'_>, scenario: &mut Scenario, errors: &mut ErrorList) {
    if let Value::String(name) = &input.json.value {
        errors.report::<()>(input, t!("error-preset-needs-object", preset = name));
        return;
    }
    let fields = scenario.algorithm.fields();
    if scenario.algorithm.code().is_some() {
        errors.report::<()>(input, t!("error-code-settings"));
        return;
    }
    let known: Vec<&str> = ["preset"].into_iter().chain(fields.iter().map(|field| field.id)).collect();
    let hint = |name: &str| misplaced_names::setting_hint(name, scenario.algorithm);
    let mut current = input.json.clone();
    if let Value::Map(members) = &mut current.value {
        members.retain(|member| retired_key(scenario.algorithm, &member.name).is_none());
    }
    if !expect_fields_with_hint(&Located { json: &current, path: input.path.clone() }, &known, hint, errors) {
        return;
    }
    if let Some(preset) = input.child("preset")
        && let Some(name) = expect_str(&preset, errors)
    {
        let presets = scenario.algorithm.presets();
        match presets.iter().find(|&&known| normalize_name(known) == normalize_name(name)) {
            Some(&known) => scenario.preset = known,
            None => {
                let default_message = || unknown_name_message(t!("error-kind-preset"), name, presets.iter().copied());
                errors.report::<()>(&preset, misplaced_names::system_hint(name).unwrap_or_else(default_message));
            }
        }
    }
    for field in fields {
        if let Some(value) = input.child(field.id).and_then(|input| expect_setting_value(field, &input, errors)) {
            scenario.settings.push((field.key, value));
        }
    }
}

/// Parses the fields that don't depend on the algorithm: network, pauses, workload, store and app.
fn parse_environment(document: &Located<'_>, raw: &ScenarioDocument, scenario: &mut Scenario, errors: &mut ErrorList) {
    if let Some(network) = document.non_null_child("wires") {
        parse_setting_group(&mut scenario.network, &network, &["tail"], errors);
        if let Some(tail) = network.child("tail") {
            parse_tail_latency(&tail, &mut scenario.network, errors);
        }
    }
    if let Some(pauses) = document.with_child("pauses", &raw.pauses) {
        parse_setting_group(&mut scenario.pauses, &pauses, &[], errors);
    }
    if let Some(work) = document.with_child("work", &raw.work) {
        parse_setting_group(&mut scenario.workload, &work, &[], errors);
    }
    if let Some(store) = document.with_child("store", &raw.store) {
        parse_setting_group(&mut scenario.store, &store, &[], errors);
    }
    if let Some(app) = document.with_child("app", &raw.app) {
        app::parse_app(&app, scenario, errors);
    }
}

/// The fields of `network.tail`, each with the network setting that it stands for.
pub(super) const TAIL_FIELDS: [(&str, &str); 2] = [("chance", "tail_chance"), ("latency", "tail_latency")];

/// Parses `"tail": { "chance": "0.1%", "latency": ["200ms", "400ms"] }`.
fn parse_tail_latency(input: &Located<'_>, network: &mut NetworkConfig, errors: &mut ErrorList) {
    if !expect_fields(input, &TAIL_FIELDS.map(|(name, _)| name), errors) {
        return;
    }
    for (name, id) in TAIL_FIELDS {
        let field = NetworkConfig::FIELDS.iter().find(|field| field.id == id);
        if let (Some(field), Some(input)) = (field, input.child(name))
            && let Some(value) = expect_setting_value(field, &input, errors)
        {
            network.set(field.key, value);
        }
    }
}

/// Deserializes a scenario embedded in a content file, and reports only its first error.
pub fn deserialize_recording<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Recording, D::Error> {
    let json = Json::deserialize(deserializer)?;
    scenario_from_json(&json).map_err(|errors| D::Error::custom(first_message(&errors)))
}

/// The line of the value at a path such as `initial.1.vote`, or of its nearest existing ancestor.
pub fn line_at_path(json: &Json, path: &str) -> u32 {
    let mut current = json;
    for name in path.split('.') {
        let Some(member) = aliases::member(current, name) else { break };
        current = &member.json;
    }
    current.line
}

//! Warns about valid scenarios that are probably mistakes, such as a cluster that never elects a leader.

use super::error::{DocumentError, ErrorList, Located};
use super::experiment::experiment_from_json;
use super::kind::DocumentKind;
use super::parse::parse_document_with;
use super::retired_notice;
use super::scenario::action_parser::ActionContext;
use super::scenario::choices::{ChoiceDocuments, expand_choices, find_choices};
use super::scenario::initial_state::path_as_written;
use super::scenario::targets::{find_target, processes_of};
use super::scenario::{line_at_path, scenario_from_json};
use super::story_warnings::{StoryPlanner, button_warnings, label_warnings, outcome_warnings, script_warnings};
use super::units::duration_to_string;
use crate::id_rules::{ids_suggested_by_names, join_numbers};
use crate::initial_logs::log_matching_warnings;
use crate::syntax::parser::{Json, Value};
use conclave_engine::playback::headless::run;
use conclave_engine::playback::{Recording, Scheduler};
use conclave_engine::scenarios::{Scenario, StageLayer, parse_target, process_key};
use conclave_engine::sim::{MINUTE, Micros, SECOND, Target};
use conclave_text::{Words, printable, t};

/// Parses a scenario file, and returns it with any warnings.
///
/// # Errors
/// Fails if the document is invalid or isn't a scenario.
pub fn validate_scenario(text: &str) -> Result<(Recording, Vec<DocumentError>), Vec<DocumentError>> {
    let mut file = parse_document_with(text, scenario_file_from_json)?;
    super::remove_dismissed(&mut file.warnings, text);
    Ok((file.recording, file.warnings))
}

/// Parses a scenario file without looking for warnings, which keeps that code out of an embed's download.
///
/// # Errors
/// Fails if the document is invalid or isn't a scenario.
pub fn parse_scenario_file(text: &str) -> Result<Recording, Vec<DocumentError>> {
    parse_document_with(text, file_without_warnings)
}

/// The contents of a valid scenario file.
pub(crate) struct ScenarioFile {
    pub recording: Recording,
    pub warnings: Vec<DocumentError>,
}

pub(crate) fn scenario_file_from_json(json: &Json) -> Result<ScenarioFile, Vec<DocumentError>> {
    if DocumentKind::detect(json) == Some(DocumentKind::Experiment) {
        experiment_from_json(json)?;
    }
    let recording = file_without_warnings(json)?;
    Ok(ScenarioFile { warnings: collect_warnings(&recording, json), recording })
}

fn file_without_warnings(json: &Json) -> Result<Recording, Vec<DocumentError>> {
    if let Some(kind) = DocumentKind::detect(json).filter(|&kind| kind != DocumentKind::Scenario) {
        return Err(vec![DocumentError::at_line(1, kind.explanation())]);
    }
    scenario_from_json(json)
}

fn option_documents(json: &Json) -> Option<ChoiceDocuments> {
    let document = Located::root(json);
    expand_choices(&document, &find_choices(&document)?, &mut ErrorList::default())
}

/// The warnings for a scenario that was parsed from `json`, in all of its options.
pub fn collect_warnings(recording: &Recording, json: &Json) -> Vec<DocumentError> {
    retired_notice(json).into_iter().chain(in_every_option(recording, json, &warnings_for_run)).collect()
}

fn in_every_option(
    recording: &Recording,
    json: &Json,
    check: &dyn Fn(&Recording, &Json) -> Vec<DocumentError>,
) -> Vec<DocumentError> {
    let Some(choices) = option_documents(json) else { return check(recording, json) };
    let others = recording.scenario.other_options().iter();
    let mut runs: Vec<Recording> = others.map(|option| Recording::new(option.scenario.clone())).collect();
    runs.insert(choices.default_index, recording.clone());
    let warnings = runs.iter().zip(&choices.options).map(|(run, (_, json))| check(run, json));
    choices.join_problems(&warnings.collect::<Vec<_>>(), |_| true)
}

/// Further warnings for `check` and site builds about the scenario file `text`, from which `recording` was parsed. They
/// need the text itself or the figure's schedule, which `plan` supplies.
pub fn authoring_warnings_with(recording: &Recording, text: &str, plan: StoryPlanner) -> Vec<DocumentError> {
    let check = |json: &Json| {
        let outcomes = in_every_option(recording, json, &|run, json| outcome_warnings(run, json, plan));
        Ok([outcomes, button_warnings(recording, json, plan), label_warnings(json)].concat())
    };
    let mut warnings = parse_document_with(text, check).unwrap_or_default();
    for (line, number) in text.lines().zip(1..) {
        warnings.extend(
            text_cut_at_hash(line).map(|kept| DocumentError::at_line(number, t!("error-text-ends-at-hash", kept))),
        );
    }
    warnings
}

/// What YAML keeps of an unquoted text such as `caption: Job #42 runs twice`. A space after the `#` marks a real comment.
fn text_cut_at_hash(line: &str) -> Option<String> {
    let (key, value) = line.trim_start_matches([' ', '-']).split_once(": ")?;
    let (kept, rest) = value.split_once(" #")?;
    let is_plain_text =
        ["caption", "label", "title", "about"].contains(&key) && !kept.trim().starts_with(['"', '\'', '|', '>']);
    (is_plain_text && rest.starts_with(char::is_alphanumeric)).then(|| printable(kept.trim()))
}

fn warnings_for_run(recording: &Recording, json: &Json) -> Vec<DocumentError> {
    let scenario = &recording.scenario;
    let settings_warning = |message: String| {
        let line = json.member("settings").map_or_else(|| line_at_path(json, "initial"), |settings| settings.line);
        DocumentError::at_line(line, message)
    };
    let known = scenario.config_warning().map(|warning| Words::for_algorithm(scenario.algorithm.id()).warning(warning));
    let no_leader = |duration| t!("error-no-leader-elected", time = duration_to_string(duration));
    let warning = known.or_else(|| leaderless_duration(recording).map(no_leader));
    let warnings = warning.map(settings_warning).into_iter();
    warnings
        .chain(misleading_names(json, scenario))
        .chain(impossible_logs(json, scenario))
        .chain(misleading_partitions(json, scenario))
        .chain(script_warnings(recording, json))
        .chain(unused_values_layer(json, scenario))
        .chain(unused_app_name(json, scenario))
        .collect()
}

fn unused_values_layer(json: &Json, scenario: &Scenario) -> Option<DocumentError> {
    let is_unused = scenario.figure_layers().contains(&StageLayer::Values) && !scenario.has_values();
    let message = if scenario.app.is_some() { t!("error-values-with-app") } else { t!("error-values-without-writes") };
    is_unused.then(|| DocumentError::at_line(line_at_path(json, "figure.show"), message))
}

fn unused_app_name(json: &Json, scenario: &Scenario) -> Option<DocumentError> {
    let name = json.member("names")?.json.member("app").filter(|name| name.json.value != Value::Null)?;
    let is_unused = scenario.app.is_none() && !scenario.shows_values();
    is_unused.then(|| DocumentError::at_line(name.line, t!("error-name-needs-app")))
}

/// Warns if the numbers in the nodes' names look like IDs, but don't decide the election.
fn misleading_names(json: &Json, scenario: &Scenario) -> Option<DocumentError> {
    let ids = join_numbers(&ids_suggested_by_names(scenario)?, ", ");
    Some(DocumentError::at_line(line_at_path(json, "nodes"), t!("error-names-are-not-ids", ids)))
}

/// Warns about initial logs that break Log Matching.
fn impossible_logs(json: &Json, scenario: &Scenario) -> Vec<DocumentError> {
    let warning = |(node, message)| {
        let path = format!("initial.{}.log", process_key(node));
        let path = path_as_written(&path, &Located::root(json), ActionContext::of(scenario)).unwrap_or(path);
        DocumentError { line: line_at_path(json, &path), path, message, code: None }
    };
    log_matching_warnings(scenario).into_iter().map(warning).collect()
}

/// Simulates the scenario and returns how long it ran if it hit the time or step limit without ever electing a leader.
fn leaderless_duration(recording: &Recording) -> Option<Micros> {
    const TIME_LIMIT: Micros = 10 * MINUTE;
    // A step of custom code takes far longer than a step of a built-in algorithm.
    let max_steps = if recording.scenario.algorithm.code().is_some() { 3_000 } else { 100_000 };
    let mut sim = recording.scenario.open().ok().filter(|sim| sim.elects_leader())?;
    sim.set_invariant_checks(false);
    run(sim.as_mut(), &mut Scheduler::new(recording), &recording.actions, TIME_LIMIT, |sim| {
        !sim.facts().has_had_leader() && sim.step_count() < max_steps
    });
    let is_stuck = !sim.facts().has_had_leader() && sim.next_event_at().is_some();
    let waited = sim.now() / SECOND * SECOND;
    (is_stuck && waited > 0).then_some(waited)
}

/// Warns about partitions that overlook that unlisted nodes join the first group: those that separate no nodes, and
/// those that appear to isolate the leader but don't.
fn misleading_partitions(json: &Json, scenario: &Scenario) -> Vec<DocumentError> {
    let Some(Value::List(entries)) = json.member("script").map(|script| &script.json.value) else { return Vec::new() };
    let is_leader =
        |member: &Json| matches!(&member.value, Value::String(name) if parse_target(name) == Some(Target::Leader));
    let size = |member: &Json| {
        let target = member.as_str().ok().and_then(|name| find_target(name, ActionContext::of(scenario)));
        target.and_then(processes_of).map_or(1, |processes| processes.len())
    };
    let warning = |(index, entry): (usize, &Json)| {
        let partition = entry.member("partition")?;
        let Value::List(groups) = &partition.json.value else { return None };
        let first = group_members(groups.first()?);
        let others: usize = groups.iter().skip(1).flat_map(group_members).map(size).sum();
        let message = match first {
            _ if others == 0 => t!("error-partition-no-effect"),
            [only] if is_leader(only) && 1 + others < usize::from(scenario.nodes) => {
                t!("error-partition-leader-not-alone")
            }
            _ => return None,
        };
        Some(DocumentError {
            line: partition.line,
            path: format!("script[{index}].partition"),
            message: message.into(),
            code: None,
        })
    };
    entries.iter().enumerate().filter_map(warning).collect()
}

fn group_members(group: &Json) -> &[Json] {
    match &group.value {
        Value::List(members) => members,
        // The name of a region.
        _ => std::slice::from_ref(group),
    }
}

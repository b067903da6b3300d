//! Parses exercise files (see `docs/teaching-reference.md`).

use super::allowance::{Allowance, allowance_names, is_fault, resolve_allowance_name};
use super::deadline::MAX_DURATION;
use super::goal::{Criterion, Goal};
use super::grading::Exercise;
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::SECOND;
use conclave_formats::document::{
    ActionContext, BoundedInt, DocumentError, DocumentKind, DurationValue, ErrorList, ExerciseDocument, Located,
    aliases, expect_integer, expect_list, expect_str, parse_document_with, parse_user_actions, retired_key,
    unknown_name_message,
};
use conclave_formats::parse_embedded_run;
use conclave_formats::syntax::parser::{Json, Value};
use conclave_text::t;

/// Minimum simulated duration of a graded run if the exercise file has no `until` field.
const DEFAULT_DURATION: u64 = 10 * SECOND;

/// Parses an exercise file and validates its base scenario.
///
/// # Errors
/// Returns at least one error, in file order.
pub fn parse_exercise(source: &str) -> Result<Exercise, Vec<DocumentError>> {
    parse_document_with(source, exercise_from_json)
}

/// Builds an exercise from JSON that has already been parsed.
///
/// # Errors
/// See `parse_exercise`.
pub fn exercise_from_json(json: &Json) -> Result<Exercise, Vec<DocumentError>> {
    let mut errors = ErrorList::default();
    let exercise = parse_root(&Located { json, path: String::new() }, &mut errors);
    exercise.filter(|_| errors.is_empty()).ok_or_else(|| errors.into_sorted())
}

fn parse_root(document: &Located<'_>, errors: &mut ErrorList) -> Option<Exercise> {
    if let Some(message) = DocumentKind::Exercise.mismatch_message(document.json) {
        return errors.report(document, message);
    }
    let fields: ExerciseDocument = document.deserialize(errors)?;
    let hints = document.with_child("hints", &fields.hints).and_then(|node| parse_strings(&node, errors));
    let Some(base) = document.with_child("base", &fields.base) else {
        return errors.report(&document.child_or_self("base"), t!("error-missing-base"));
    };
    let Recording { scenario: base, actions: user_actions } = parse_run(&base, errors)?;
    let goal_node = document.with_child("goal", &fields.goal);
    let goal = match &goal_node {
        Some(node) => parse_goal(node, errors),
        None => errors.report(&document.child_or_self("goal"), t!("grade-file-missing-goal")),
    };
    let allow = document.with_child("allow", &fields.allow).map(|node| parse_allow(&node, base.algorithm, errors));
    // Without an explicit solution, the user actions in the base run are the solution.
    let solution = match document.with_child("solution", &fields.solution) {
        Some(node) => parse_solution(&node, ActionContext::of(&base), errors),
        None => (!user_actions.is_empty()).then_some(user_actions),
    };
    let goal = goal?;
    if let (Some(node), Ok(simulation)) = (&goal_node, base.open()) {
        for criterion in goal.0.iter().flatten() {
            if let Criterion::Metric(metric) = criterion
                && !metric.exists(simulation.as_ref(), base.algorithm)
            {
                errors.report::<()>(node, t!("grade-file-unknown-field", field = metric.to_string()));
            }
        }
    }
    let count_faults =
        |actions: &Vec<UserAction>| actions.iter().filter(|action| is_fault(&action.fault)).count() as u32;
    let par = fields.par.map(|BoundedInt(par)| par as u32).or_else(|| solution.as_ref().map(count_faults));
    let until = fields.until.map_or(DEFAULT_DURATION, |DurationValue(until)| until);
    if until > MAX_DURATION {
        return errors.report(&document.child_or_self("until"), t!("grade-file-until-too-long"));
    }
    Some(Exercise {
        title: fields.title,
        about: fields.about,
        level: fields.level.map_or(1, |BoundedInt(level)| level),
        base,
        allow,
        goal,
        par,
        until,
        hints: hints.unwrap_or_default(),
        solution,
    })
}

/// Parses a string or a list of strings into a list.
fn parse_strings(node: &Located<'_>, errors: &mut ErrorList) -> Option<Vec<String>> {
    match &node.json.value {
        Value::String(text) => Some(vec![text.clone()]),
        _ => expect_list(node, errors)?.iter().map(|node| expect_str(node, errors).map(str::to_owned)).collect(),
    }
}

/// Parses a run given as an inline scenario or a link.
fn parse_run(node: &Located<'_>, errors: &mut ErrorList) -> Option<Recording> {
    parse_embedded_run(node, t!("grade-two-runs"), errors)?.recordings.pop()
}

/// Parses a goal given as a string, a list, or an object such as `{ "lost_writes": ">= 1" }`. All items must be met.
fn parse_goal(node: &Located<'_>, errors: &mut ErrorList) -> Option<Goal> {
    let mut clauses = Vec::new();
    let mut add = |node: &Located<'_>, text: &str, errors: &mut ErrorList| match Goal::parse(text) {
        Ok(parsed) => clauses.extend(parsed),
        Err(error) => drop(errors.report::<()>(node, error)),
    };
    match &node.json.value {
        Value::String(text) => add(node, text, errors),
        Value::Map(members) => {
            for member in members {
                let child = Located { json: &member.json, path: node.path_to(&member.name) };
                add(&child, &criterion_text(&member.name, &member.json.value), errors);
            }
        }
        _ => {
            for node in expect_list(node, errors)? {
                match &node.json.value {
                    Value::Map(members) if members.len() == 1 => {
                        add(&node, &criterion_text(&members[0].name, &members[0].json.value), errors);
                    }
                    _ => add(&node, expect_str(&node, errors)?, errors),
                }
            }
        }
    }
    if clauses.is_empty() && errors.is_empty() {
        return errors.report(node, t!("error-empty"));
    }
    Some(Goal(clauses))
}

/// Converts an object member, such as `"two leaders": true` or `"store.corrupted": 1`, to goal syntax.
fn criterion_text(name: &str, value: &Value) -> String {
    match value {
        Value::Bool(true) => name.to_owned(),
        Value::Bool(false) => format!("never {name}"),
        Value::String(text) | Value::Number(text) => {
            let phrase = format!("{name} {text}");
            if text.starts_with(['<', '>', '=', '!']) || Goal::parse(&phrase).is_ok() {
                phrase
            } else {
                format!("{name} = {text}")
            }
        }
        _ => name.to_owned(),
    }
}

/// Parses an exercise's allowed actions: `crash`, `[crash, partition]`, or `{ "crash": 2 }` to limit the number of
/// uses.
fn parse_allow(node: &Located<'_>, algorithm: Algorithm, errors: &mut ErrorList) -> Vec<Allowance> {
    let mut allowances = Vec::new();
    let mut add = |node: &Located<'_>, name: &str, max: Option<u32>, errors: &mut ErrorList| {
        if let Some(name) = resolve_allowance_name(name, algorithm) {
            return allowances.push(Allowance { name, max });
        }
        if retired_key(algorithm, name.trim()).is_some() {
            return;
        }
        let known: Vec<String> = allowance_names(algorithm).iter().map(|name| aliases::standard_path(name)).collect();
        let message = unknown_name_message(t!("grade-file-fault-or-setting"), name, known.iter().map(String::as_str));
        errors.report::<()>(node, message);
    };
    let nodes = match &node.json.value {
        Value::List(_) => expect_list(node, errors).unwrap_or_default(),
        _ => vec![node.clone()],
    };
    for node in &nodes {
        match &node.json.value {
            Value::Map(members) => {
                aliases::report_conflicts(node, members, errors);
                for member in members {
                    let child = Located { json: &member.json, path: node.path_to(&member.name) };
                    let max = match &member.json.value {
                        Value::Bool(true) | Value::Null => None,
                        _ => expect_integer(&child, 0, 10_000, errors).map(|max| max as u32),
                    };
                    add(&child, &member.name, max, errors);
                }
            }
            _ => {
                let names = expect_str(node, errors).unwrap_or_default().split(',');
                for name in names.filter(|name| !name.trim().is_empty()) {
                    add(node, name, None, errors);
                }
            }
        }
    }
    allowances
}

/// Parses an exercise's solution: a list of actions in the `interventions` format, or a link to a run that has them.
fn parse_solution(node: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Option<Vec<UserAction>> {
    match &node.json.value {
        Value::String(_) => parse_run(node, errors).map(|run| run.actions),
        _ => Some(parse_user_actions(node, context, errors)),
    }
}

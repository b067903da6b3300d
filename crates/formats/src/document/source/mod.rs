//! Keeps a scenario file as its author wrote it, while the run that came from it changes.
//!
//! A `Recording` lacks a file's comments and spelling, and the fields that only the parser reads, such as `first_leader`.
//! So a changed run is written by applying its changes to the file. Each result is parsed again, and is used only if it
//! gives that run.

mod rewrite;
mod script;

use super::parse::remove_extension_fields;
use super::scenario::first_leader::{FIRST_LEADER_FIELD, first_leader_of};
use super::scenario::targets::process_to_json;
use super::scenario::waits::{Wait, find_waits, retime_waits};
use super::scenario::writer::file_to_json;
use super::{Located, aliases, parse_scenario, scenario_from_json};
use crate::syntax::parser::{self, Json, Member, Value, first_significant_char};
use crate::syntax::{
    extract_fenced_block, json_pretty, keep_comments, to_json_line, to_yaml, unwrap_pasted_text, update_text,
};
use conclave_engine::playback::{Recording, ScriptTrace, step_budget};
use conclave_engine::scenarios::{Scenario, ScriptLine, Trigger};
use conclave_engine::sim::ProcessId;
use std::cell::OnceCell;

pub use rewrite::{Rewrite, ScenarioText};

/// A scenario file as its author wrote it.
pub struct Source {
    text: String,
    /// The run that the text gives. Parsing can take long, because it simulates each `wait`.
    original: OnceCell<Recording>,
    /// The waits that the parser turned into fixed times.
    waits: Vec<Wait>,
    /// Every run can start over. The pointer keeps this code out of the first load.
    retime: fn(&[Wait], &mut Recording),
}

impl Source {
    /// The file in a text that was imported or applied, and parsed to `original`.
    pub fn new(text: &str, original: Recording) -> Source {
        let text = document_in(text);
        let waits = waits_in(&parser::parse(&text).unwrap_or_default(), &original);
        Source { original: original.into(), ..Source::restore(text, waits) }
    }

    /// Takes back the results of `text` and `waits`.
    pub fn restore(text: String, waits: Vec<Wait>) -> Source {
        Source { text, original: OnceCell::new(), waits, retime: retime_waits }
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn waits(&self) -> &[Wait] {
        &self.waits
    }

    /// Gives the file's waits their times in `variant`, which has the file's script.
    pub fn retime_waits(&self, variant: &mut Recording) {
        (self.retime)(&self.waits, variant);
    }

    fn original(&self) -> Option<&Recording> {
        if self.original.get().is_none() {
            let _ = self.original.set(parse_scenario(&self.text).ok()?);
        }
        self.original.get()
    }
}

/// The waits of `document`, which has the script of `run`.
fn waits_in(document: &Json, run: &Recording) -> Vec<Wait> {
    let mut document = document.clone();
    remove_extension_fields(&mut document);
    find_waits(&Located::root(&document), run).into_iter().map(|(wait, _)| wait).collect()
}

/// The positions of the actions whose `wait` in `document` would give another time than they have in `run`.
fn moved_waits(document: &Json, run: &Recording) -> Vec<usize> {
    let has_moved = |&wait: &Wait| {
        let mut retimed = run.clone();
        retime_waits(&[wait], &mut retimed);
        retimed != *run
    };
    waits_in(document, run).into_iter().filter(has_moved).map(|wait| wait.action).collect()
}

/// Clears the line numbers of a generated document, so that its parts aren't taken for the author's.
fn clear_lines(json: &mut Json) {
    json.line = 0;
    match &mut json.value {
        Value::List(items) => items.iter_mut().for_each(clear_lines),
        Value::Map(fields) => fields.iter_mut().for_each(|field| {
            field.line = 0;
            clear_lines(&mut field.json);
        }),
        _ => {}
    }
}

/// Removes a Markdown fence or an email's quoting, and nothing else.
fn document_in(text: &str) -> String {
    let unwrapped = unwrap_pasted_text(text);
    let is_map = parser::parse(text).is_ok_and(|json| matches!(json.value, Value::Map(_)));
    if !is_map && let Some(inside) = extract_fenced_block(&unwrapped) {
        return inside.trim_start_matches('\n').into();
    }
    if unwrapped == text.replace("\r\n", "\n") { text.into() } else { unwrapped.trim_start_matches('\n').into() }
}

/// Whether a document is written in braces, rather than as indented YAML.
pub fn is_json(text: &str) -> bool {
    first_significant_char(text) == Some('{')
}

/// The scenario file for `run`, which came from the file `source`. It is `source` itself if the run hasn't changed.
pub fn scenario_text(run: &Recording, source: &Source) -> ScenarioText {
    let original = source.original();
    let source = source.text();
    let format = |json: &Json| if is_json(source) { json_pretty::format_document(json) } else { to_yaml(json) };
    let regenerated = |json: &Json| ScenarioText { text: format(json), rewrites: vec![Rewrite::Regenerated] };
    let (Some(original), Ok(written)) = (original, parser::parse(source)) else {
        return regenerated(&file_to_json(run));
    };
    let (before, mut after) = (file_to_json(original), file_to_json(run));
    if before == after {
        return source.to_owned().into();
    }
    clear_lines(&mut after);
    // The parser puts settings in an order of its own.
    let run = &scenario_from_json(&after).unwrap_or_else(|_| run.clone());
    let mut changed = written.clone();
    apply_changes(&mut changed, &before, &after);
    rename_first_leader(&mut changed, &original.scenario, &run.scenario);
    let with_script = |pinned: &[usize]| {
        let mut document = changed.clone();
        let rewrite = script::update(&mut document, &written, original, [&before, &after], pinned);
        (document, rewrite)
    };
    let text_of = |document: &Json| {
        let texts = [update_text(source, &written, document), Some(format(document))].into_iter().flatten();
        let mut texts = texts.filter_map(|text| keep_comments(source, document, &text));
        texts.find(|text| parse_scenario(text).is_ok_and(|parsed| is_same_run(parsed, run)))
    };
    // The user's actions can make another node win the first election, or move the moment that a `wait` counts from.
    // If another node wins now, skip the slow search for a seed that satisfies `first_leader`.
    let keeps_winner =
        written.member(FIRST_LEADER_FIELD).is_none() || first_leader_of(original) == first_leader_of(run);
    let attempts: [&dyn Fn() -> (Json, Option<Rewrite>); 4] = [
        &|| with_script(&[]),
        &|| with_script(&moved_waits(&with_script(&[]).0, run)),
        &|| with_script(&Vec::from_iter(0..run.scenario.script.len())),
        &|| (with_other_fields(after.clone(), &written), Some(Rewrite::Regenerated)),
    ];
    for (document, rewrite) in attempts.iter().map(|attempt| attempt()) {
        let mut rewrites = Vec::from_iter(rewrite);
        if keeps_winner && let Some(text) = text_of(&document) {
            return ScenarioText { text, rewrites };
        }
        if let Some(text) = text_of(&with_fixed_seed(document, run)) {
            if written.member(FIRST_LEADER_FIELD).is_some() {
                rewrites.push(Rewrite::FixedSeed);
            }
            return ScenarioText { text, rewrites };
        }
    }
    regenerated(&after)
}

/// Changes the fields of `written` in which the generated documents `before` and `after` differ.
fn apply_changes(written: &mut Json, before: &Json, after: &Json) {
    let (Value::Map(fields), Value::Map(old), Value::Map(new)) = (&mut written.value, &before.value, &after.value)
    else {
        written.value = after.value.clone();
        return;
    };
    for removed in old.iter().filter(|old| after.member(&old.name).is_none()) {
        if let Some(index) = aliases::position(fields, &removed.name) {
            fields.remove(index);
        }
    }
    for member in new {
        let old = before.member(&member.name).map(|old| &old.json);
        if old.map(to_json_line) == Some(to_json_line(&member.json)) {
            continue;
        }
        match aliases::position(fields, &member.name) {
            Some(index) => apply_changes(&mut fields[index].json, old.unwrap_or(&Json::default()), &member.json),
            None => fields.push(Member::new(&member.name, member.json.clone())),
        }
    }
}

/// No generated document has `first_leader`, so `apply_changes` misses a new name for that node.
fn rename_first_leader(document: &mut Json, before: &Scenario, after: &Scenario) {
    let Value::Map(fields) = &mut document.value else { return };
    let Some(field) = fields.iter_mut().find(|field| field.name == FIRST_LEADER_FIELD) else { return };
    let name = |node, scenario: &Scenario| process_to_json(ProcessId::Node(node), &scenario.labels).value;
    if let Some(node) = (1..=before.nodes).find(|&node| name(node, before) == field.json.value) {
        field.json.value = name(node, after);
    }
}

/// A generated document, with the fields of `written` that no recording holds.
fn with_other_fields(generated: Json, written: &Json) -> Json {
    let (Value::Map(generated), Value::Map(written)) = (generated.value, &written.value) else {
        return Json::default();
    };
    let is_other = |member: &&Member| {
        ["$schema", FIRST_LEADER_FIELD, "faults"].contains(&member.name.as_str()) || member.name.starts_with("x-")
    };
    written.iter().filter(is_other).cloned().chain(generated).collect()
}

/// Sets the run's seed, and turns `first_leader` into a field that the parser ignores.
fn with_fixed_seed(mut document: Json, run: &Recording) -> Json {
    if let Value::Map(fields) = &mut document.value {
        disable_field(fields, FIRST_LEADER_FIELD);
        if !fields.iter().any(|field| field.name == "seed") {
            fields.push(Member::new("seed", run.scenario.seed));
        }
    }
    document
}

/// Renames a field to start with `x-`, so that the parser ignores it and the author still has it.
fn disable_field(fields: &mut Vec<Member>, name: &str) {
    let Some(index) = fields.iter().position(|field| field.name == name) else { return };
    let disabled = Member { name: format!("x-{name}"), ..fields.remove(index) };
    fields.retain(|field| field.name != disabled.name);
    fields.push(disabled);
}

/// A `wait` is parsed as a delay in a script without captions, and as a fixed time in a script with them. Either is
/// the same run if the action comes at the same time.
fn is_same_run(mut parsed: Recording, run: &Recording) -> bool {
    if parsed == *run {
        return true;
    }
    let times = |recording: &Recording| {
        let trace = ScriptTrace::of_script(recording, step_budget(recording))?;
        let lines = recording.scenario.script_lines().into_iter().zip(trace.lines);
        let actions = lines.filter(|(line, _)| matches!(line, ScriptLine::Action(_)));
        Some(actions.map(|(_, outcome)| outcome.at).collect::<Vec<_>>())
    };
    let as_parsed = parsed.clone();
    for (entry, wanted) in parsed.scenario.script.iter_mut().zip(&run.scenario.script) {
        if let (Trigger::At(..), Trigger::After(..)) | (Trigger::After(..), Trigger::At(..)) =
            (entry.trigger, wanted.trigger)
        {
            entry.trigger = wanted.trigger;
        }
    }
    parsed == *run && times(&as_parsed) == times(run)
}

//! Applies the changes in a run's script to the entries that the author wrote, so that the others stay as they are.

use super::{Rewrite, apply_changes, disable_field};
use crate::document::Located;
use crate::document::parse::remove_extension_fields;
use crate::document::scenario::figure::{CAPTION_FIELD, WITH_ACTION};
use crate::document::scenario::script::line_entries;
use crate::document::scenario::triggers::{KIND_FIELD, NODE_FIELD, TRIGGERS, WAIT_FIELD};
use crate::syntax::parser::{Json, Member, Value};
use crate::syntax::to_json_line;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::ScriptLine;

const SCRIPT_FIELD: &str = "script";
/// The fields that a generated entry uses in place of `wait`.
const TIME_FIELDS: [&str; 2] = ["at", "after"];

/// An entry as the author wrote it, and as Conclave writes it. An entry that changes several settings becomes several.
struct WrittenEntry<'a> {
    written: &'a Json,
    generated: &'a [Json],
    /// The next written entry, if it is a caption at the same instant, which Conclave writes as part of this one.
    caption: Option<&'a Json>,
}

/// Sets the script of `document`. `written` is the author's file, which gave the run `original`. `before` and `after`
/// are the generated files of that run and of the changed one. The `wait` of each action in `pinned`, by its position in
/// the script, gets a fixed time.
pub fn update(
    document: &mut Json,
    written: &Json,
    original: &Recording,
    [before, after]: [&Json; 2],
    pinned: &[usize],
) -> Option<Rewrite> {
    let Value::Map(fields) = &mut document.value else { return None };
    let script = fields.iter_mut().find(|field| field.name == SCRIPT_FIELD)?;
    // In a figure with choices, each option may have a script of its own.
    let Some(old) = written_entries(written, original, entries(before)) else {
        let is_replaced = !entries(written).is_empty() && entries(before) != entries(after);
        return is_replaced.then_some(Rewrite::Regenerated);
    };
    let mut old = old.as_slice();
    let mut new = entries(after);
    let mut updated = Vec::new();
    let mut action = 0;
    while !new.is_empty() {
        let found = find_entry(old, new);
        let (taken, rest) = new.split_at(found.map_or(1, |index| old[index].generated.len()));
        updated
            .push(found.map_or_else(|| taken[0].clone(), |index| old[index].updated(taken, pinned.contains(&action))));
        updated.extend(found.and_then(|index| old[index].unchanged_caption(taken)).cloned());
        action += taken.iter().filter(|entry| has_action(entry)).count();
        old = &old[found.map_or(0, |index| index + 1)..];
        new = rest;
    }
    script.json.value = Value::List(updated);
    (!pinned.is_empty()).then_some(Rewrite::FixedWaits)
}

fn entries(document: &Json) -> &[Json] {
    match document.member(SCRIPT_FIELD).map(|script| &script.json.value) {
        Some(Value::List(entries)) => entries,
        _ => &[],
    }
}

fn written_entries<'a>(written: &'a Json, run: &Recording, generated: &'a [Json]) -> Option<Vec<WrittenEntry<'a>>> {
    let mut cleaned = written.clone();
    remove_extension_fields(&mut cleaned);
    let sources = line_entries(&Located::root(&cleaned), &run.scenario);
    let lines = run.scenario.script_lines();
    // A caption that appears with an action is written in that action's entry.
    let is_entry = |index: &usize| match (lines[..*index].last(), lines[*index]) {
        (Some(ScriptLine::Action(_)), ScriptLine::Caption(caption)) => caption.trigger != WITH_ACTION,
        _ => true,
    };
    let paths = (0..lines.len()).map(|index| Some((sources.get(index)?.path.as_str(), is_entry(&index))));
    let paths: Vec<(&str, bool)> = paths.collect::<Option<_>>()?;
    let counts: Vec<usize> =
        paths.chunk_by(|a, b| a.0 == b.0).map(|group| group.iter().filter(|it| it.1).count()).collect();
    if counts.iter().sum::<usize>() != generated.len() || counts.len() != entries(written).len() {
        return None;
    }
    let mut rest = generated;
    let mut paired: Vec<WrittenEntry<'a>> = Vec::new();
    for (count, written) in counts.into_iter().zip(entries(written)) {
        match count {
            0 => paired.last_mut()?.caption = Some(written),
            _ => paired.push(WrittenEntry { written, generated: rest.split_off(..count)?, caption: None }),
        }
    }
    Some(paired)
}

/// How much a generated entry may have changed since it was written.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    Nothing,
    Caption,
    /// Any value but its trigger, as when a node is renamed.
    Values,
}

/// The old entry that `new` starts with. Failing that, the closest one that is no longer there unchanged.
fn find_entry(old: &[WrittenEntry<'_>], new: &[Json]) -> Option<usize> {
    let is_gone = |entry: &WrittenEntry<'_>| !(0..new.len()).any(|at| entry.starts(&new[at..], Change::Nothing));
    let find = |change| old.iter().position(|it| it.starts(new, change) && (change == Change::Nothing || is_gone(it)));
    [Change::Nothing, Change::Caption, Change::Values].into_iter().find_map(find)
}

fn fields(entry: &Json) -> &[Member] {
    if let Value::Map(fields) = &entry.value { fields } else { &[] }
}

impl WrittenEntry<'_> {
    /// A generated entry without the time of its `wait`, which depends on the run.
    fn without_wait(&self, entry: &Json) -> Json {
        let has_wait = self.written.member(WAIT_FIELD).is_some();
        fields(entry).iter().filter(|field| !has_wait || field.name != "at").cloned().collect()
    }

    /// Whether the generated entries `new` start with this one, apart from `change`.
    fn starts(&self, new: &[Json], change: Change) -> bool {
        let compared = |field: &Member| match field.name.as_str() {
            CAPTION_FIELD if change != Change::Nothing => None,
            name if change == Change::Values && !TRIGGERS.contains(&name) => Some(Member::new(name, "")),
            _ => Some(field.clone()),
        };
        let key =
            |entry| to_json_line(&fields(&self.without_wait(entry)).iter().filter_map(compared).collect::<Json>());
        new.len() >= self.generated.len() && self.generated.iter().zip(new).all(|(old, new)| key(old) == key(new))
    }

    /// Its separate caption, unless that has another text in the generated entries `new`.
    fn unchanged_caption(&self, new: &[Json]) -> Option<&Json> {
        self.caption.filter(|_| caption_of(new) == caption_of(self.generated))
    }

    /// The written entry with the changes in the generated entries `new`.
    fn updated(&self, new: &[Json], pins_wait: bool) -> Json {
        let mut changed = self.written.clone();
        for (old, new) in self.generated.iter().zip(new) {
            apply_changes(&mut changed, &self.without_wait(old), &self.without_wait(new));
        }
        let mut updated = fields(&changed).to_vec();
        if pins_wait && has_action(&new[0]) && self.written.member(WAIT_FIELD).is_some() {
            disable_field(&mut updated, WAIT_FIELD);
            updated.splice(..0, fields(&new[0]).iter().filter(|field| is_time(field)).cloned());
        }
        Json { line: self.written.line, value: Value::Map(updated) }
    }
}

fn caption_of(entries: &[Json]) -> Option<&Value> {
    Some(&entries.last()?.member(CAPTION_FIELD)?.json.value)
}

fn has_action(entry: &Json) -> bool {
    let is_trigger = |name| TRIGGERS.contains(&name) || [NODE_FIELD, KIND_FIELD].contains(&name);
    fields(entry).iter().any(|field| field.name != CAPTION_FIELD && !is_trigger(field.name.as_str()))
}

fn is_time(field: &Member) -> bool {
    TIME_FIELDS.contains(&field.name.as_str())
}

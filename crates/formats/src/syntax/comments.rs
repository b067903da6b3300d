//! Carries a document's comments over to a text in which some or all of its lines were rewritten.

use super::json_compact::to_json_line;
use super::json_parser;
use super::parser::{self, Json, Value};
use std::collections::BTreeMap;
use std::ops::Range;

/// Adds each comment of `source` that `rewritten` lacks, on a line of its own above the field or list item that it was
/// about. `rewritten` is the text of `document`, whose parts from `source` still have their line numbers. `None` if the
/// comments would change the text's meaning.
pub fn keep_comments(source: &str, document: &Json, rewritten: &str) -> Option<String> {
    let comments = lost_comments(source, rewritten);
    if comments.is_empty() {
        return Some(rewritten.into());
    }
    let parsed = parser::parse(rewritten).ok()?;
    let mut moved_lines = BTreeMap::new();
    match_lines(document, &parsed, &mut moved_lines);
    let mut above: BTreeMap<u32, Vec<&str>> = BTreeMap::new();
    for comment in comments {
        let subject = moved_lines.range(1..=subject_line(source, &comment)).next_back();
        above.entry(subject.map_or(1, |(_, &line)| line)).or_default().push(source[comment].trim_end());
    }
    let mut text = String::new();
    for (line, number) in rewritten.lines().zip(1..) {
        let indent = &line[..line.len() - line.trim_start().len()];
        for comment in above.get(&number).into_iter().flatten() {
            text += &format!("{indent}{comment}\n");
        }
        text += &format!("{line}\n");
    }
    means(&text, &parsed).then_some(text)
}

fn means(text: &str, json: &Json) -> bool {
    parser::parse(text).is_ok_and(|parsed| to_json_line(&parsed) == to_json_line(json))
}

/// The byte ranges of the comments that start on a line of `source` that `rewritten` doesn't have.
fn lost_comments(source: &str, rewritten: &str) -> Vec<Range<usize>> {
    let Ok(parsed) = parser::parse(source) else { return Vec::new() };
    let json_comments = json_parser::comments(source);
    let mut unmatched: Vec<&str> = rewritten.lines().map(str::trim_end).collect();
    let mut lost = Vec::new();
    let mut start = 0;
    for line in source.split_inclusive('\n') {
        let range = start..start + line.trim_end().len();
        start += line.len();
        if let Some(index) = unmatched.iter().position(|other| *other == line.trim_end()) {
            unmatched.remove(index);
        } else if let Some(comments) = &json_comments {
            lost.extend(comments.iter().filter(|comment| range.contains(&comment.start)).cloned());
        } else {
            lost.extend(yaml_comment(source, &parsed, range));
        }
    }
    lost
}

/// The YAML parser reports no comments, so a `#` counts as one if the document means the same without it.
fn yaml_comment(source: &str, parsed: &Json, line: Range<usize>) -> Option<Range<usize>> {
    let mut candidates = source[line.clone()].match_indices('#').map(|(offset, _)| line.start + offset..line.end);
    candidates.find(|comment| means(&[&source[..comment.start], &source[comment.end..]].concat(), parsed))
}

/// The number of the line that a comment is about: its own if it follows a value, and otherwise the next one that is
/// neither blank nor a comment.
fn subject_line(source: &str, comment: &Range<usize>) -> u32 {
    let line_at = |offset: usize| source[..offset].matches('\n').count() as u32 + 1;
    let is_content = |line: &str| !matches!(line.trim_start().chars().next(), None | Some('#' | '/' | '*'));
    if source[..comment.start].rsplit('\n').next().is_some_and(is_content) {
        return line_at(comment.start);
    }
    line_at(comment.end) + source[comment.end..].lines().position(is_content).unwrap_or(0) as u32
}

/// Records the line in `new` of each field and list item, under its line in `old`. The two trees have the same shape.
fn match_lines(old: &Json, new: &Json, lines: &mut BTreeMap<u32, u32>) {
    match (&old.value, &new.value) {
        (Value::Map(fields), Value::Map(_)) => {
            for field in fields {
                let Some(new) = new.member(&field.name) else { continue };
                lines.entry(field.line).or_insert(new.line);
                match_lines(&field.json, &new.json, lines);
            }
        }
        (Value::List(old), Value::List(new)) => {
            for (old, new) in old.iter().zip(new) {
                lines.entry(old.line).or_insert(new.line);
                match_lines(old, new, lines);
            }
        }
        _ => {}
    }
}

//! Changes a document's text to match an edited tree, and keeps the lines and comments of the parts that are the same.
//!
//! It works on whole lines, so an unusual layout can give a wrong text. The caller must parse the result to check it.

use super::json_compact::to_json_line;
use super::parser::{Json, Member, Value, first_significant_char};
use super::yaml_writer::{format_inline, format_top_level_field};
use std::ops::Range;

/// `text` parses to `before`. In `after`, fields and list items that come from `before` have their line numbers, and
/// new ones have line 0. `None` if the text can't be updated in place.
pub fn update_text(text: &str, before: &Json, after: &Json) -> Option<String> {
    let (Value::Map(before), Value::Map(after)) = (&before.value, &after.value) else { return None };
    let mut lines: Vec<String> = text.lines().map(|line| format!("{line}\n")).collect();
    if first_significant_char(text) == Some('{') {
        add_json_fields(&mut lines, before, after)?;
        return Some(lines.concat());
    }
    let fields = Parts::new(&lines, before.iter().map(|member| member.line), 0..lines.len())?;
    let mut updated = String::new();
    for (index, old) in before.iter().enumerate() {
        updated += &fields.lead(index);
        match after.iter().find(|new| new.name == old.name) {
            Some(new) if new == old => updated += &fields.body(index),
            Some(new) => {
                let list = update_list(&lines, fields.bodies[index].clone(), &old.json, &new.json);
                updated += &list.unwrap_or_else(|| format_top_level_field(new));
            }
            None => {}
        }
    }
    updated += &fields.tail();
    let added = after.iter().filter(|new| before.iter().all(|old| old.name != new.name));
    updated.extend(added.map(format_top_level_field));
    Some(updated)
}

/// Inserts new fields above the last one, where each can end with a comma.
fn add_json_fields(lines: &mut Vec<String>, before: &[Member], after: &[Member]) -> Option<()> {
    let added = after.strip_prefix(before)?;
    let index = (before.last()?.line as usize).checked_sub(1)?;
    let line = lines.get(index)?;
    let indent = &line[..line.len() - line.trim_start().len()];
    let format = |member: &Member| format!("{indent}{}: {},\n", to_json_line(&member.name), to_json_line(&member.json));
    let added: String = added.iter().map(format).collect();
    lines.insert(index, added);
    Some(())
}

/// Updates the field in `range` item by item, if it is a list whose items each start with a dash.
fn update_list(lines: &[String], range: Range<usize>, before: &Json, after: &Json) -> Option<String> {
    let (Value::List(before), Value::List(after)) = (&before.value, &after.value) else { return None };
    let items = Parts::new(lines, before.iter().map(|item| item.line), range.start + 1..range.end)?;
    let (indent, _) = lines[items.bodies.first()?.start].split_once("- ")?;
    let format = |item: &Json| format!("{indent}- {}\n", format_inline(item));
    let mut updated = lines[range.start].clone();
    let mut next = 0;
    for item in after {
        let Some(offset) = before[next..].iter().position(|old| old.line == item.line) else {
            updated += &format(item);
            continue;
        };
        let index = next + offset;
        updated.extend((next..=index).map(|passed| items.lead(passed)));
        updated += &if before[index] == *item { items.body(index) } else { format(item) };
        next = index + 1;
    }
    updated.extend((next..before.len()).map(|removed| items.lead(removed)));
    Some(updated)
}

/// A range of lines, divided among the fields of a map or the items of a list.
struct Parts<'a> {
    lines: &'a [String],
    range: Range<usize>,
    /// The lines of each part, without the comments and blank lines that follow it.
    bodies: Vec<Range<usize>>,
}

impl Parts<'_> {
    /// `None` unless each part starts on a line of its own within `range`.
    fn new(lines: &[String], line_numbers: impl Iterator<Item = u32>, range: Range<usize>) -> Option<Parts<'_>> {
        let mut starts: Vec<usize> = line_numbers.map(|number| (number as usize).saturating_sub(1)).collect();
        starts.push(range.end);
        if starts[0] < range.start || !starts.is_sorted_by(|earlier, later| earlier < later) {
            return None;
        }
        let has_content = |line: &String| !matches!(line.trim_start().chars().next(), None | Some('#'));
        let body = |pair: &[usize]| {
            let last = lines[pair[0]..pair[1]].iter().rposition(has_content).unwrap_or(0);
            pair[0]..pair[0] + last + 1
        };
        Some(Parts { lines, range, bodies: starts.windows(2).map(body).collect() })
    }

    /// The comments and blank lines above a part.
    fn lead(&self, index: usize) -> String {
        self.lines[self.end_before(index)..self.bodies[index].start].concat()
    }

    fn body(&self, index: usize) -> String {
        self.lines[self.bodies[index].clone()].concat()
    }

    /// The comments and blank lines below the last part.
    fn tail(&self) -> String {
        self.lines[self.end_before(self.bodies.len())..self.range.end].concat()
    }

    fn end_before(&self, index: usize) -> usize {
        self.bodies[..index].last().map_or(self.range.start, |body| body.end)
    }
}

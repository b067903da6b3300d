//! Parses YAML 1.2 into a `Json` tree, with specific messages for common mistakes.

use super::parser::{Json, MAX_DEPTH, MAX_INPUT_BYTES, Member, SyntaxError, Value};
use super::yaml_scalar::resolve_scalar;
use conclave_text::t;
use saphyr_parser::{Event, Parser, ScalarStyle, ScanError, Span, StrInput};
use std::collections::{BTreeMap, BTreeSet};

/// Parsing fails if YAML aliases expand to more values than this. A few nested aliases can produce billions.
const MAX_EXPANDED_VALUES: usize = 100_000;

pub fn parse(text: &str) -> Result<Json, SyntaxError> {
    let parser = Parser::new_from_str(text);
    TreeBuilder { text, parser, anchors: BTreeMap::new(), expanded: 0, expanded_bytes: 0 }.parse_document()
}

fn start_line(span: Span) -> u32 {
    span.start.line() as u32
}

/// A value with a YAML anchor (`&name`), and the number of values that an alias to it expands to.
type Anchored = (Json, usize);

struct TreeBuilder<'a> {
    text: &'a str,
    parser: Parser<'a, StrInput<'a>>,
    anchors: BTreeMap<usize, Anchored>,
    expanded: usize,
    /// The length of all strings, numbers and keys that aliases have copied so far.
    expanded_bytes: usize,
}

impl<'a> TreeBuilder<'a> {
    fn parse_document(&mut self) -> Result<Json, SyntaxError> {
        let json = loop {
            match self.next_event()? {
                (Event::StreamStart | Event::DocumentStart(_), _) => {}
                (Event::StreamEnd, _) => return Err(SyntaxError::new(1, t!("error-input-empty"))),
                (event, span) => break self.parse_value(event, span, 0)?,
            }
        };
        let mut document_line = None;
        loop {
            match self.next_event()? {
                (Event::DocumentEnd, _) => {}
                (Event::DocumentStart(_), span) => document_line = Some(start_line(span)),
                // Ignore a trailing `---` with no content.
                (Event::Scalar(text, ScalarStyle::Plain, ..), _) if text.is_empty() => {}
                (Event::StreamEnd, _) => return Ok(json),
                (_, span) => {
                    let line = document_line.unwrap_or(start_line(span));
                    return Err(SyntaxError::new(line, t!("error-trailing-content")));
                }
            }
        }
    }

    fn next_event(&mut self) -> Result<(Event<'a>, Span), SyntaxError> {
        match self.parser.next_event() {
            Some(Ok(event)) => Ok(event),
            Some(Err(error)) => Err(explain_error(self.text, &error)),
            None => Err(SyntaxError::new(1, t!("error-input-empty"))),
        }
    }

    fn parse_value(&mut self, event: Event<'a>, span: Span, depth: usize) -> Result<Json, SyntaxError> {
        // The text of a literal block starts on the line after its `|`.
        let is_block = matches!(&event, Event::Scalar(text, ScalarStyle::Literal, ..) if !text.is_empty());
        let line = start_line(span) + u32::from(is_block);
        let fail = |message: String| Err(SyntaxError::new(line, message));
        let (anchor, value) = match event {
            Event::SequenceStart(..) | Event::MappingStart(..) if depth == MAX_DEPTH => {
                return fail(t!("error-nested-too-deep", limit = MAX_DEPTH));
            }
            Event::Alias(anchor) => return self.resolve_alias(anchor, line),
            Event::Scalar(text, style, anchor, tag) => {
                let is_string = style != ScalarStyle::Plain || tag.is_some_and(|tag| tag.suffix == "str");
                let value = if is_string { Value::String(text.into_owned()) } else { parse_plain_scalar(&text, line)? };
                (anchor, value)
            }
            Event::SequenceStart(anchor, _) => {
                let mut items = Vec::new();
                loop {
                    match self.next_event()? {
                        (Event::SequenceEnd, _) => break,
                        (event, span) => items.push(self.parse_value(event, span, depth + 1)?),
                    }
                }
                (anchor, Value::List(items))
            }
            // A flow mapping starts with a one-character span, its `{`.
            Event::MappingStart(anchor, _) => (anchor, self.parse_map(span.len() == 1, depth)?),
            _ => return fail(t!("error-yaml-invalid").into()),
        };
        let json = Json { line, value };
        if anchor > 0 {
            let size = count_values(&json);
            self.count_expanded(size, line)?;
            self.anchors.insert(anchor, (json.clone(), size));
        }
        Ok(json)
    }

    fn parse_map(&mut self, is_flow_style: bool, depth: usize) -> Result<Value, SyntaxError> {
        let mut names = BTreeSet::new();
        let mut members = Vec::new();
        // The position of the merge key among the members, and the fields that it brings in.
        let mut merge: Option<(usize, Vec<Member>)> = None;
        loop {
            let (event, span) = self.next_event()?;
            let is_merge_key = matches!(&event, Event::Scalar(name, ScalarStyle::Plain, ..) if name == "<<");
            let name = match event {
                Event::MappingEnd => break,
                Event::Scalar(name, ..) => name.trim().to_owned(),
                _ => return Err(SyntaxError::new(start_line(span), t!("error-yaml-field-name"))),
            };
            let key_line = start_line(span);
            if name.starts_with("//") {
                return Err(SyntaxError::new(key_line, t!("error-yaml-comment")));
            }
            let (event, span) = self.next_event()?;
            if let Event::Scalar(text, ScalarStyle::Plain, _, None) = &event {
                if text.is_empty() && is_flow_style {
                    // YAML parses `{ at:1s }` as a key without a value.
                    if lacks_space_after_colon(&name) {
                        return Err(SyntaxError::new(key_line, t!("error-yaml-colon-space")));
                    }
                    return Err(SyntaxError::new(key_line, t!("error-expected-field-value", name)));
                }
                if start_line(span) > key_line && lacks_space_after_colon(text) {
                    return Err(SyntaxError::new(start_line(span), t!("error-yaml-colon-space")));
                }
            }
            if !names.insert(name.clone()) {
                return Err(SyntaxError::new(key_line, t!("error-duplicate-field", name)));
            }
            let json = self.parse_value(event, span, depth + 1)?;
            if !is_merge_key {
                members.push(Member { name, line: key_line, json });
            } else if let Some(fields) = fields_to_merge(json) {
                merge = Some((members.len(), fields));
            } else {
                return Err(SyntaxError::new(key_line, t!("error-yaml-merge-key")));
            }
        }
        if let Some((position, mut fields)) = merge {
            // The mapping's own fields win, and then the first merged mapping that has the field.
            fields.retain(|field| names.insert(field.name.clone()));
            members.splice(position..position, fields);
        }
        Ok(Value::Map(members))
    }

    fn resolve_alias(&mut self, anchor: usize, line: u32) -> Result<Json, SyntaxError> {
        let Some((json, size)) = self.anchors.get(&anchor).cloned() else {
            return Err(SyntaxError::new(line, t!("error-yaml-recursive-alias")));
        };
        self.count_expanded(size, line)?;
        self.expanded_bytes += count_bytes(&json);
        if self.expanded_bytes > MAX_INPUT_BYTES {
            return Err(SyntaxError::new(line, t!("error-yaml-alias-size", megabytes = MAX_INPUT_BYTES >> 20)));
        }
        Ok(json)
    }

    fn count_expanded(&mut self, size: usize, line: u32) -> Result<(), SyntaxError> {
        self.expanded += size;
        match self.expanded > MAX_EXPANDED_VALUES {
            true => Err(SyntaxError::new(line, t!("error-yaml-alias-limit", limit = MAX_EXPANDED_VALUES))),
            false => Ok(()),
        }
    }
}

/// Resolves an unquoted scalar. A `//` comment or a trailing comma in it is an error.
fn parse_plain_scalar(text: &str, line: u32) -> Result<Value, SyntaxError> {
    if text.starts_with("//") || text.contains(" //") {
        return Err(SyntaxError::new(line, t!("error-yaml-comment")));
    }
    // This only happens in block style, because a comma ends a scalar inside brackets.
    if text.ends_with(',') {
        return Err(SyntaxError::new(line, t!("error-yaml-trailing-comma")));
    }
    Ok(resolve_scalar(text))
}

/// Whether a YAML line is missing the space after its key's colon, as in `nodes:5`.
fn lacks_space_after_colon(line: &str) -> bool {
    let entry = line.trim().trim_start_matches("- ");
    let name = entry.split(|c: char| !c.is_alphanumeric() && c != '_' && c != '-').next().unwrap_or("");
    let value = entry[name.len()..].strip_prefix(':');
    !name.is_empty() && value.is_some_and(|value| !value.is_empty() && !value.starts_with([' ', '/']))
}

/// The fields of a merge key's value, in order of precedence. `None` unless it is a mapping or a list of mappings.
fn fields_to_merge(json: Json) -> Option<Vec<Member>> {
    let fields = |json: Json| if let Value::Map(members) = json.value { Some(members) } else { None };
    match json.value {
        Value::List(items) => Some(items.into_iter().map(fields).collect::<Option<Vec<_>>>()?.concat()),
        _ => fields(json),
    }
}

fn count_bytes(json: &Json) -> usize {
    match &json.value {
        Value::List(items) => items.iter().map(count_bytes).sum(),
        Value::Map(members) => members.iter().map(|member| member.name.len() + count_bytes(&member.json)).sum(),
        Value::Number(text) | Value::String(text) => text.len(),
        Value::Null | Value::Bool(_) => 0,
    }
}

fn count_values(json: &Json) -> usize {
    1 + match &json.value {
        Value::List(items) => items.iter().map(count_values).sum(),
        Value::Map(members) => members.iter().map(|member| count_values(&member.json)).sum(),
        _ => 0,
    }
}

/// Translates a scanner error into a likely cause, which may be on a neighboring line.
fn explain_error(text: &str, error: &ScanError) -> SyntaxError {
    let (at, info) = (error.marker().line(), error.info());
    if info.contains("recursion limit") {
        return SyntaxError::new(at as u32, t!("error-nested-too-deep", limit = MAX_DEPTH));
    }
    let nearby_lines = text.lines().enumerate().skip(at.saturating_sub(2)).take(3);
    for (index, line) in nearby_lines {
        let indent = &line[..line.len() - line.trim_start().len()];
        let message = match line.trim_start() {
            _ if indent.contains('\t') => t!("error-yaml-tabs"),
            rest if rest.starts_with("//") => t!("error-yaml-comment"),
            rest if index < at && lacks_space_after_colon(rest) => t!("error-yaml-colon-space"),
            _ => continue,
        };
        return SyntaxError::new(index as u32 + 1, message);
    }
    let message = match info {
        _ if info.contains("unknown anchor") => t!("error-yaml-unknown-anchor"),
        _ if info.contains("in quoted scalar") || info.contains("scanning a quoted") => t!("error-unterminated-string"),
        _ if info.contains("flow") || info.contains("node content") || info.contains("':' indicator") => {
            t!("error-unclosed-bracket-or-comma")
        }
        _ if info.contains("mapping values") => t!("error-yaml-colon-in-string"),
        _ if info.contains("unexpected character") || info.contains("trailing content") => {
            t!("error-yaml-special-characters")
        }
        _ if info.contains("did not find expected") || info.contains("indentation") => t!("error-yaml-indentation"),
        _ => t!("error-yaml-invalid"),
    };
    SyntaxError::new(at as u32, message)
}

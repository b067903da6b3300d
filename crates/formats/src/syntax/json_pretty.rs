//! Pretty-prints JSON documents, with a layout for each kind of document.

use super::json_compact::LineFormatter;
use serde::Serialize;
use serde_json::ser::{CharEscape, Formatter, Serializer};
use std::io;
use std::io::Write;

/// Formats a scenario or experiment with one line per top-level field, and one per entry in `MULTILINE_FIELDS`.
pub fn format_document(value: &impl Serialize) -> String {
    format_with_style(value, Style::Scenario)
}

/// Formats an exercise file as JSON, with one top-level field per line and spaces between nested values.
pub fn format_exercise(value: &impl Serialize) -> String {
    format_with_style(value, Style::Exercise)
}

/// Formats the list of scenes in a teaching presentation as JSON, with one scene per line.
pub fn format_scenes(value: &impl Serialize) -> String {
    format_with_style(value, Style::Scenes)
}

fn format_with_style(value: &impl Serialize, style: Style) -> String {
    let formatter = PrettyFormatter { style, depth: 0, base_depth: 0, field: String::new() };
    let mut out = Vec::new();
    // This can't fail: all keys are strings, and the output is a `Vec`.
    let is_written = value.serialize(&mut Serializer::with_formatter(&mut out, formatter)).is_ok();
    debug_assert!(is_written, "object keys must be strings");
    String::from_utf8(out).unwrap_or_default() + "\n"
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    Scenario,
    Exercise,
    Scenes,
}

/// The scenario fields that get one line per entry.
const MULTILINE_FIELDS: [&str; 4] = ["links", "initial", "script", "interventions"];

struct PrettyFormatter {
    style: Style,
    /// The number of open brackets.
    depth: usize,
    /// The nesting depth at which the scenario in an exercise's `base` field starts, or 0 while writing anything else.
    base_depth: usize,
    /// The top-level field that is being written.
    field: String,
}

impl PrettyFormatter {
    fn level(&self) -> usize {
        self.depth - self.base_depth
    }

    /// Writes the comma and whitespace that precede a list item or a key.
    fn write_separator<W: ?Sized + Write>(&self, writer: &mut W, first: bool) -> io::Result<()> {
        if !first {
            writer.write_all(b",")?;
        }
        let is_multiline = self.style == Style::Scenes || MULTILINE_FIELDS.contains(&self.field.as_str());
        writer.write_all(match (self.style, self.level()) {
            (_, 1) => b"\n  ",
            (Style::Exercise, _) if !first => b" ",
            (Style::Scenario | Style::Scenes, 2) if is_multiline => b"\n    ",
            _ => b"",
        })
    }
}

impl Formatter for PrettyFormatter {
    fn begin_array<W: ?Sized + Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.depth += 1;
        writer.write_all(b"[")
    }

    fn end_array<W: ?Sized + Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.depth -= 1;
        writer.write_all(if self.style == Style::Scenes && self.depth == 1 { b"\n  ]" } else { b"]" })
    }

    fn begin_array_value<W: ?Sized + Write>(&mut self, writer: &mut W, first: bool) -> io::Result<()> {
        self.write_separator(writer, first)
    }

    fn begin_object<W: ?Sized + Write>(&mut self, writer: &mut W) -> io::Result<()> {
        if self.style == Style::Exercise && self.depth == 1 && self.field == "base" {
            (self.style, self.base_depth) = (Style::Scenario, 1);
        }
        self.depth += 1;
        writer.write_all(if self.style == Style::Exercise && self.depth > 1 { b"{ " } else { b"{" })
    }

    fn end_object<W: ?Sized + Write>(&mut self, writer: &mut W) -> io::Result<()> {
        self.depth -= 1;
        writer.write_all(match (self.style, self.level()) {
            (_, 0) => b"\n}",
            (Style::Exercise, _) => b" }",
            _ => b"}",
        })?;
        if self.base_depth > 0 && self.level() == 0 {
            (self.style, self.base_depth) = (Style::Exercise, 0);
        }
        Ok(())
    }

    fn begin_object_key<W: ?Sized + Write>(&mut self, writer: &mut W, first: bool) -> io::Result<()> {
        self.write_separator(writer, first)?;
        if self.level() == 1 {
            self.field.clear();
        }
        Ok(())
    }

    fn begin_object_value<W: ?Sized + Write>(&mut self, writer: &mut W) -> io::Result<()> {
        let is_spaced = self.style == Style::Exercise || self.style == Style::Scenes && self.depth == 1;
        writer.write_all(if is_spaced { b": " } else { b":" })
    }

    fn write_byte_array<W: ?Sized + Write>(&mut self, writer: &mut W, digits: &[u8]) -> io::Result<()> {
        LineFormatter.write_byte_array(writer, digits)
    }

    fn write_string_fragment<W: ?Sized + Write>(&mut self, writer: &mut W, fragment: &str) -> io::Result<()> {
        if self.field.is_empty() && self.level() == 1 {
            self.field.push_str(fragment);
        }
        LineFormatter.write_string_fragment(writer, fragment)
    }

    fn write_char_escape<W: ?Sized + Write>(&mut self, writer: &mut W, escape: CharEscape) -> io::Result<()> {
        LineFormatter.write_char_escape(writer, escape)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::json_compact::to_json_line;
    use crate::syntax::parser::parse;

    #[test]
    fn every_layout_round_trips() {
        let text = r#"{"a": [1, -2.5e3, "x\n\u0008\u2028\u007f\"", null, true], "b": {"c": {}}}"#;
        let json = parse(text).expect("json");
        for written in [to_json_line(&json), format_document(&json), format_exercise(&json), format_scenes(&json)] {
            assert_eq!(to_json_line(&parse(&written).expect("json again")), to_json_line(&json), "{written}");
        }
        assert_eq!(to_json_line(&json), r#"{"a":[1,-2.5e3,"x\n\u0008\u2028\u007f\"",null,true],"b":{"c":{}}}"#);
    }

    #[test]
    fn each_kind_of_document_has_its_own_layout() {
        let run = r#"{"title":"x","script":[{"at":["1s","2s"]},{"heal":true}],"without":["a","b"],"initial":{"1":{"a":1},"2":{}}}"#;
        let tree = |text: &str| parse(text).expect("json");
        let expected_scenario = "{\n  \"title\":\"x\",\n  \"script\":[\n    {\"at\":[\"1s\",\"2s\"]},\n    {\"heal\":true}],\n  \
            \"without\":[\"a\",\"b\"],\n  \"initial\":{\n    \"1\":{\"a\":1},\n    \"2\":{}}\n}";
        assert_eq!(format_document(&tree(run)), format!("{expected_scenario}\n"));
        let exercise_text =
            format!("{{\"level\":1,\"base\":{run},\"allow\":{{\"crash\":true,\"a\":2}},\"hints\":[\"a\",\"b\"]}}");
        let expected = format!(
            "{{\n  \"level\": 1,\n  \"base\": {expected_scenario},\n  \"allow\": {{ \"crash\": true, \"a\": 2 }},\n  \"hints\": [\"a\", \"b\"]\n}}\n"
        );
        assert_eq!(format_exercise(&tree(&exercise_text)), expected);
        assert_eq!(
            format_scenes(&tree(r#"{"version":1,"scenes":[{"run":"x","free":true},{"run":"y"}]}"#)),
            "{\n  \"version\": 1,\n  \"scenes\": [\n    {\"run\":\"x\",\"free\":true},\n    {\"run\":\"y\"}\n  ]\n}\n"
        );
        assert_eq!(format_scenes(&tree(r#"{"scenes":[]}"#)), "{\n  \"scenes\": [\n  ]\n}\n");
    }
}

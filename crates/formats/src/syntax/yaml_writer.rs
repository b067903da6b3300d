//! Writes a `Json` tree as readable YAML, with one top-level field per line and as few quotes as possible.

use super::json_compact::to_json_line;
use super::parser::{Json, Member, Value, parse};
use super::yaml_scalar::resolve_scalar;

/// A top-level object is written with one field per line if its key and inline form exceed this many bytes.
const MAX_INLINE_WIDTH: usize = 90;

/// Formats a document as YAML, with a trailing newline.
pub fn to_yaml(json: &Json) -> String {
    match &json.value {
        Value::Map(members) if !members.is_empty() => members.iter().map(format_top_level_field).collect(),
        _ => format_inline(json) + "\n",
    }
}

pub(super) fn format_top_level_field(member: &Member) -> String {
    let key = format_key(&member.name);
    let inline = format_inline(&member.json);
    match &member.json.value {
        Value::List(items) if items.iter().any(|item| matches!(item.value, Value::Map(_))) => {
            let item = |item: &Json| format!("  - {}\n", format_inline(item));
            format!("{key}:\n{}", items.iter().map(item).collect::<String>())
        }
        Value::Map(fields) if inline.len() + key.len() > MAX_INLINE_WIDTH => {
            let field = |field: &Member| format!("  {}: {}\n", format_key(&field.name), format_inline(&field.json));
            format!("{key}:\n{}", fields.iter().map(field).collect::<String>())
        }
        Value::String(text) if member.name == "code" => {
            format_block(&key, text).unwrap_or_else(|| format!("{key}: {inline}\n"))
        }
        _ => format!("{key}: {inline}\n"),
    }
}

/// Writes source code as a literal block. `None` if the text has control characters or wouldn't read back unchanged.
fn format_block(key: &str, text: &str) -> Option<String> {
    let indent = |line: &str| if line.is_empty() { "\n".to_owned() } else { format!("  {line}\n") };
    let header = if text.ends_with("\n\n") {
        "|+"
    } else if text.ends_with('\n') {
        "|"
    } else {
        "|-"
    };
    let block = format!("{key}: {header}\n{}", text.lines().map(indent).collect::<String>());
    let is_printable = !text.contains(|c: char| c.is_control() && c != '\n' && c != '\t');
    (is_printable && parse(&block).ok()?.member(key)?.json.as_str() == Ok(text)).then_some(block)
}

pub(super) fn format_inline(json: &Json) -> String {
    match &json.value {
        Value::Null => "null".into(),
        Value::Bool(flag) => flag.to_string(),
        Value::Number(digits) => digits.clone(),
        Value::String(text) if is_plain_scalar(text) && resolve_scalar(text) == json.value => text.clone(),
        Value::String(text) => to_json_line(text),
        Value::List(items) => format!("[{}]", items.iter().map(format_inline).collect::<Vec<_>>().join(", ")),
        Value::Map(members) if members.is_empty() => "{}".into(),
        Value::Map(members) => {
            let field = |member: &Member| format!("{}: {}", format_key(&member.name), format_inline(&member.json));
            format!("{{ {} }}", members.iter().map(field).collect::<Vec<_>>().join(", "))
        }
    }
}

fn format_key(name: &str) -> String {
    if is_plain_scalar(name) { name.into() } else { to_json_line(&name) }
}

/// Whether a string is safe to write without quotes, even inside brackets.
fn is_plain_scalar(text: &str) -> bool {
    let starts_safely = text.starts_with(|c: char| c.is_alphanumeric());
    let ends_safely = text.ends_with(|c: char| c.is_alphanumeric() || "%.!?)".contains(c));
    starts_safely
        && ends_safely
        && text.chars().all(|c| c.is_alphanumeric() || " %.!?()+-_/'".contains(c))
        && !text.contains("//")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn yaml_output_round_trips() {
        let long = format!("{{\"a\": \"{}\", \"b\": [1]}}", "x".repeat(MAX_INLINE_WIDTH));
        for text in [
            r#"{"title": "", "about": "it's: so, # \"x\" // y", "nodes": 5, "on": "on", "true": "true", "n": "5", "z": null}"#,
            r#"{"script": [{"at": ["1s", "2s"], "partition": [[1], []]}, {}], "wires": {"loss": "0.1%"}, "rate": "-300ppm"}"#,
            &format!("{{\"initial\": {long}}}"),
            r#"{"a": [1, "b: c", " d ", "e,", "\u2028é\n", "12:30", "0x1F", "- f", "&g", "*h", "1 - 2"]}"#,
            "{}",
            r#"{"code": "a\n\n\tb # c\n  \n---\n", "z": 1}"#,
            r#"{"code": "\n log(\"x: “y”, z\")\n\n", "z": 1}"#,
            r#"{"code": "  a\r\nb\u001b"}"#,
        ] {
            let json = parse(text).expect(text);
            let yaml = to_yaml(&json);
            let reparsed = parse(&yaml).unwrap_or_else(|error| panic!("{yaml}: {error}"));
            assert_eq!(to_json_line(&reparsed), to_json_line(&json), "{yaml}");
        }
    }

    #[test]
    fn yaml_output_uses_few_quotes_and_lines() {
        let text =
            r#"{"title": "A fail-over", "settings": {"preset": "etcd"}, "script": [{"at": "2s", "crash": "leader"}]}"#;
        let yaml = "title: A fail-over\nsettings: { preset: etcd }\nscript:\n  - { at: 2s, crash: leader }\n";
        assert_eq!(to_yaml(&parse(text).expect("json")), yaml);
    }
}

//! The `Json` tree, which keeps line numbers for error messages, and the entry point that parses JSON or YAML into it.

use super::{json_parser, pasted_text, yaml_parser};
use conclave_text::t;

/// Limits nesting so that no input can overflow the stack.
pub(crate) const MAX_DEPTH: usize = 64;

pub const MAX_INPUT_BYTES: usize = 4 << 20;

/// A JSON or YAML value and the line that it starts on. The first line is 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Json {
    pub line: u32,
    pub value: Value,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    Null,
    Bool(bool),
    /// A number, kept as text in JSON syntax, such as `12`, `-3` or `1.5e9`.
    Number(String),
    String(String),
    List(Vec<Json>),
    /// A JSON object or YAML mapping. Its members are in source order and have unique names.
    Map(Vec<Member>),
}

/// A key and its value in a map.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Member {
    pub name: String,
    /// The number of the source line on which the member's key appears.
    pub line: u32,
    pub json: Json,
}

impl Json {
    /// The value's type for error messages, such as "a list".
    pub fn type_name(&self) -> &'static str {
        match self.value {
            Value::Null => "null",
            Value::Bool(_) => t!("error-type-boolean"),
            Value::Number(_) => t!("error-type-number"),
            Value::String(_) => t!("error-type-string"),
            Value::List(_) => t!("error-type-list"),
            Value::Map(_) => t!("error-type-object"),
        }
    }

    /// The member with this name, if this is a map that has one.
    pub fn member(&self, name: &str) -> Option<&Member> {
        match &self.value {
            Value::Map(members) => members.iter().find(|member| member.name == name),
            _ => None,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
#[error("{message} (line {line})")]
pub struct SyntaxError {
    pub line: u32,
    pub message: String,
}

impl SyntaxError {
    pub(super) fn new(line: u32, message: impl Into<String>) -> SyntaxError {
        SyntaxError { line, message: message.into() }
    }
}

/// Parses a single value in YAML 1.2 or in JSON, which may have comments and trailing commas.
///
/// # Errors
/// Fails if the text is malformed, too large or nested too deeply, or has a duplicate key.
pub fn parse(text: &str) -> Result<Json, SyntaxError> {
    if text.len() > MAX_INPUT_BYTES {
        return Err(SyntaxError::new(1, t!("error-input-too-large", megabytes = MAX_INPUT_BYTES >> 20)));
    }
    let text = pasted_text::unwrap_pasted_text(text);
    match first_significant_char(&text) {
        None => Err(SyntaxError::new(1, t!("error-input-empty"))),
        Some('{' | '[' | '"' | '\'') => parse_json_like(&text),
        Some(_) => yaml_parser::parse(&pasted_text::normalize_typography(&text, false)),
    }
}

fn parse_json_like(text: &str) -> Result<Json, SyntaxError> {
    let failure = match json_parser::parse(text) {
        Ok(json) => return Ok(json),
        Err(failure) => failure,
    };
    if !failure.may_be_yaml && text.trim_start().starts_with(['{', '[']) {
        return Err(failure.error);
    }
    // Unquoted strings inside brackets are valid YAML, so the JSON parser's complaint about one would mislead.
    let parsed = yaml_parser::parse(&pasted_text::normalize_typography(text, true));
    parsed.map_err(|yaml_error| if failure.is_at_word { yaml_error } else { failure.error })
}

/// The first character after any whitespace and comments.
pub(crate) fn first_significant_char(text: &str) -> Option<char> {
    let mut rest = text.trim_start();
    loop {
        let comment = match rest.get(..2) {
            Some("//") => rest.find('\n'),
            Some("/*") => rest.find("*/").map(|end| end + 2),
            _ if rest.starts_with('#') => rest.find('\n'),
            _ => return rest.chars().next(),
        };
        rest = comment.map_or("", |end| rest[end..].trim_start());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_have_line_numbers() {
        let json = parse("{\n \"a\": [1,\n 2.5e-3, \"x\\n\\u00e9\\ud83d\\ude00\"],\n\"b\": null }").unwrap();
        let list = &json.member("a").unwrap().json;
        assert_eq!(list.line, 2);
        let Value::List(items) = &list.value else { panic!("a list") };
        assert_eq!((items[1].line, &items[1].value), (3, &Value::Number("2.5e-3".into())));
        assert_eq!(items[2].value, Value::String("x\né😀".into()));
        assert_eq!(json.member("b").unwrap().line, 4);
    }

    #[test]
    fn json_and_yaml_variants_parse_to_the_same_tree() {
        let clean = parse("{\"a\": [1, \"two\"],\n\"b\": {\"c\": true}}").unwrap();
        for text in [
            "// why\n{\"a\": [1, \"two\",], /* so */ \"b\": {\"c\": true,},} // end\n",
            "{a: [1, 'two'], b: {c: true}}",
            "{a: [1, two], # why\n b: {c: true}}",
            "{a: [1, two], // why\n b: /* so */ {c: true}}",
            "a:\n  - 1\n  - two\nb:\n  c: true\n",
            "\"a\": [1, two]\n'b': {c: true}",
            "---\na: [1, two]  # why\nb: { c: true }\n...\n",
            "\u{feff}a: [1, two]\r\nb: {c: true}\r\n",
            "```yaml\na: [1, two]\nb: {c: true}\n```\n",
            "{“a”: [1, “two”], “b”: {“c”: true}}",
            "a:\u{a0}[1, ‘two’]\nb:\n\u{a0}\u{a0}c: true",
        ] {
            let parsed = parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
            assert_eq!(without_lines(&parsed), without_lines(&clean), "{text}");
        }
    }

    fn without_lines(json: &Json) -> String {
        crate::syntax::json_compact::to_json_line(json)
    }

    #[test]
    fn syntax_errors_report_line_and_cause() {
        for (text, line, expected) in [
            ("", 1, "the input is empty"),
            ("{\n", 1, "is never closed"),
            ("{\"a\": 1,\n\"a\": 2}", 2, "duplicate field \"a\""),
            ("a: 1\na: 2", 2, "duplicate field \"a\""),
            ("{\"a\": 1,\n \"b: 2,\n \"c\": 3}", 2, "missing its closing quote"),
            ("{\"a\": 1\n \"b\": 2}", 1, "expected a comma"),
            ("{\"a\":\n }", 2, "expected a value, found '}'"),
            ("[\"\\ud800\"]", 1, "unpaired surrogate"),
            ("[\"\\u12\"]", 1, "four hexadecimal digits"),
            ("[\"\\x\"]", 1, "\\x is not a valid escape"),
            ("{} x", 1, "unexpected content after the end"),
            ("\"a\": 1,\n\"b\": 2", 1, "in braces"),
            ("{\"a\" = 1}", 1, "expected ':'"),
            ("a: 1\n\tb: 2", 2, "spaces for indentation, not tabs"),
            ("a:\n\t- 2", 2, "spaces for indentation, not tabs"),
            ("a: 1\nb:2\nc: 3", 2, "a space"),
            ("a: 1\nb: it is: so\n", 2, "quote strings"),
            ("a: \"x\nb: 2\n", 1, "missing its closing quote"),
            ("a: [1, 2\nb: 2\n", 2, "a closing bracket or a comma is missing"),
            ("a: 1\n// why\nb: 2\n", 2, "start with #"),
            ("a: 1,\nb: 2", 1, "remove the comma"),
            ("a: *b\n", 1, "&name"),
            ("a: &b [*b]\n", 1, "the value that contains it"),
            ("a: 1\n---\na: 2\n", 2, "unexpected content after the end"),
        ] {
            let error = parse(text).expect_err(text);
            assert!(error.message.contains(expected), "{text:?}: {error}");
            assert_eq!(error.line, line, "{text:?}: {error}");
        }
    }

    #[test]
    fn a_json_string_may_contain_a_typed_tab_or_line_break() {
        let json = parse("// Mine\n{\"title\": \"a\tb\nc\"}").unwrap();
        assert_eq!(json.member("title").unwrap().json.value, Value::String("a\tb\nc".into()));
    }

    #[test]
    fn depth_size_and_alias_limits_are_enforced() {
        assert!(parse(&("[".repeat(64) + &"]".repeat(64))).is_ok());
        for text in [
            "[".repeat(65) + &"]".repeat(65),
            "{\"a\":".repeat(500_000),
            "[".repeat(1_000_000),
            "- ".repeat(1_000_000),
            "a: {".repeat(90),
        ] {
            let error = parse(&text).expect_err("too deep");
            assert!(error.message.contains("deep"), "{error}");
        }
        assert!(parse(&" ".repeat(MAX_INPUT_BYTES + 1)).unwrap_err().message.contains("4 MB"));
        let bomb = (1..20).fold("a0: &a0 [x, x]\n".to_owned(), |text, n| {
            let before = format!("*a{}", n - 1);
            format!("{text}a{n}: &a{n} [{}]\n", [before.as_str(); 9].join(", "))
        });
        assert!(parse(&bomb).unwrap_err().message.contains("expand to more than"));
    }
}

//! Parses JSON, allowing comments, trailing commas, single quotes and unquoted field names.

use super::parser::{Json, MAX_DEPTH, Member, SyntaxError, Value};
use conclave_text::messages::file_errors;
use conclave_text::t;
use jsonc_parser::ast::ObjectPropName;
use jsonc_parser::common::Ranged;
use jsonc_parser::errors::{ParseError, ParseErrorKind};
use jsonc_parser::tokens::Token;
use jsonc_parser::{CollectOptions, ParseOptions, ParseStringErrorKind, Scanner, ScannerOptions, ast, parse_to_ast};
use std::collections::BTreeSet;
use std::ops::Range;

const PARSE_OPTIONS: ParseOptions = ParseOptions {
    allow_comments: true,
    allow_loose_object_property_names: true,
    allow_trailing_commas: true,
    allow_missing_commas: false,
    allow_single_quoted_strings: true,
    allow_hexadecimal_numbers: false,
    allow_unary_plus_numbers: false,
    allow_bare_decimal_point_numbers: false,
    allow_non_finite_numbers: false,
    allow_extended_string_escapes: false,
};

const SCANNER_OPTIONS: ScannerOptions = ScannerOptions {
    allow_single_quoted_strings: true,
    allow_hexadecimal_numbers: true,
    allow_unary_plus_numbers: true,
    allow_bare_decimal_point_numbers: true,
    allow_non_finite_numbers: true,
    allow_extended_string_escapes: false,
};

pub struct JsonFailure {
    pub error: SyntaxError,
    /// Whether the input may be YAML instead, because JSON parsing failed at what could be an unquoted scalar.
    pub may_be_yaml: bool,
    /// Whether JSON parsing failed at an unquoted word.
    pub is_at_word: bool,
}

pub fn parse(text: &str) -> Result<Json, JsonFailure> {
    let parsed =
        parse_to_ast(text, &CollectOptions::default(), &PARSE_OPTIONS).map_err(|error| explain_error(text, &error))?;
    let mut builder = TreeBuilder { text, offset: 0, line: 1 };
    let json = match &parsed.value {
        Some(value) => builder.convert(value, 0),
        None => Err(SyntaxError::new(1, t!("error-input-empty"))),
    };
    json.map_err(|error| JsonFailure { error, may_be_yaml: false, is_at_word: false })
}

/// The byte range of each comment. `None` if the text isn't JSON.
pub fn comments(text: &str) -> Option<Vec<Range<usize>>> {
    parse(text).ok()?;
    let mut scanner = Scanner::new(text, &SCANNER_OPTIONS);
    let mut comments = Vec::new();
    while let Some(token) = scanner.scan().ok()? {
        if matches!(token, Token::CommentLine(_) | Token::CommentBlock(_)) {
            comments.push(scanner.token_start()..scanner.token_end());
        }
    }
    Some(comments)
}

/// Converts the AST to a `Json` tree with line numbers. Offsets must be visited in increasing order.
struct TreeBuilder<'a> {
    text: &'a str,
    offset: usize,
    line: u32,
}

impl TreeBuilder<'_> {
    fn line_at(&mut self, offset: usize) -> u32 {
        let passed = self.text.as_bytes().get(self.offset..offset).unwrap_or_default();
        self.line += passed.iter().filter(|&&byte| byte == b'\n').count() as u32;
        self.offset = self.offset.max(offset);
        self.line
    }

    fn convert(&mut self, node: &ast::Value<'_>, depth: usize) -> Result<Json, SyntaxError> {
        let line = self.line_at(node.start());
        let value = match node {
            ast::Value::Array(_) | ast::Value::Object(_) if depth == MAX_DEPTH => {
                return Err(SyntaxError::new(line, t!("error-nested-too-deep", limit = MAX_DEPTH)));
            }
            ast::Value::NullKeyword(_) => Value::Null,
            ast::Value::BooleanLit(flag) => Value::Bool(flag.value),
            ast::Value::NumberLit(number) => Value::Number(number.value.into()),
            ast::Value::StringLit(text) => Value::String(text.value.clone().into_owned()),
            ast::Value::Array(list) => {
                Value::List(list.elements.iter().map(|item| self.convert(item, depth + 1)).collect::<Result<_, _>>()?)
            }
            ast::Value::Object(object) => {
                let mut names = BTreeSet::new();
                let mut members = Vec::new();
                for property in &object.properties {
                    let line = self.line_at(property.start());
                    let name = match &property.name {
                        ObjectPropName::String(name) => name.value.clone().into_owned(),
                        ObjectPropName::Word(name) => name.value.to_owned(),
                    };
                    if !names.insert(name.clone()) {
                        return Err(SyntaxError::new(line, t!("error-duplicate-field", name)));
                    }
                    members.push(Member { name, line, json: self.convert(&property.value, depth + 1)? });
                }
                Value::Map(members)
            }
        };
        Ok(Json { line, value })
    }
}

fn explain_error(text: &str, error: &ParseError) -> JsonFailure {
    let at = error.range().start;
    let line_at = |offset| TreeBuilder { text, offset: 0, line: 1 }.line_at(offset);
    if let Some(start) = find_multiline_string(text, at) {
        let error = SyntaxError::new(line_at(start), t!("error-unterminated-string"));
        return JsonFailure { error, may_be_yaml: false, is_at_word: false };
    }
    let (before, found) = (text[..at].trim_end(), describe_next_char(text[at..].trim_start()));
    let expects_value = before.ends_with([',', ':', '[']);
    let message = match error.kind() {
        ParseErrorKind::ExpectedComma => t!("error-missing-comma", found),
        ParseErrorKind::ExpectedColonAfterObjectKey => t!("error-expected-colon", found),
        ParseErrorKind::UnexpectedTokenInObject => t!("error-expected-field-name", found),
        ParseErrorKind::MultipleRootJsonValues if found == "':'" => t!("error-missing-braces").into(),
        ParseErrorKind::MultipleRootJsonValues => t!("error-trailing-content").into(),
        ParseErrorKind::UnterminatedArray => t!("error-unclosed-bracket", bracket = '['),
        ParseErrorKind::UnterminatedObject => t!("error-unclosed-bracket", bracket = '{'),
        ParseErrorKind::UnterminatedCommentBlock => t!("error-unclosed-bracket", bracket = "/*"),
        ParseErrorKind::NestingDepthExceeded => t!("error-nested-too-deep", limit = MAX_DEPTH),
        ParseErrorKind::UnexpectedCloseBrace | ParseErrorKind::UnexpectedColon if !expects_value => {
            t!("error-expected-list-separator", found)
        }
        ParseErrorKind::String(kind) => match kind {
            ParseStringErrorKind::UnterminatedStringLiteral => t!("error-unterminated-string").into(),
            ParseStringErrorKind::ExpectedFourHexDigits | ParseStringErrorKind::ExpectedTwoHexDigits => {
                t!("error-short-unicode-escape").into()
            }
            ParseStringErrorKind::InvalidUnicodeEscapeSequence(_) => t!("error-unpaired-surrogate").into(),
            _ => match text[at..].trim_start_matches('\\').chars().next() {
                Some(c) if !c.is_control() => t!("error-invalid-escape", character = c),
                _ => t!("error-incomplete-escape").into(),
            },
        },
        _ if found == "'='" => t!("error-expected-colon", found),
        _ => t!("error-expected-value", found),
    };
    let may_be_yaml = matches!(
        error.kind(),
        ParseErrorKind::UnexpectedWord
            | ParseErrorKind::UnexpectedToken
            | ParseErrorKind::UnexpectedTokenInObject
            | ParseErrorKind::ExpectedComma
            | ParseErrorKind::ExpectedDigit
            | ParseErrorKind::ExpectedDigitFollowingNegativeSign
            | ParseErrorKind::ExpectedPlusMinusOrDigitInNumberLiteral
            | ParseErrorKind::BareDecimalPointNumbersNotAllowed
            | ParseErrorKind::HexadecimalNumbersNotAllowed
            | ParseErrorKind::UnaryPlusNumbersNotAllowed
            | ParseErrorKind::NonFiniteNumbersNotAllowed
    );
    let is_at_word = text[at..].starts_with(char::is_alphabetic);
    JsonFailure { error: SyntaxError::new(line_at(at), message), may_be_yaml, is_at_word }
}

/// The byte offset of a string literal that spans lines, searching up to byte `until`. Such a string usually means a
/// missing quote, which the parser notices only later.
fn find_multiline_string(text: &str, until: usize) -> Option<usize> {
    let mut scanner = Scanner::new(text, &SCANNER_OPTIONS);
    while let Ok(Some(token)) = scanner.scan() {
        let (start, end) = (scanner.token_start(), scanner.token_end());
        if start > until {
            break;
        }
        if matches!(token, Token::String(_)) && text[start..end].contains('\n') {
            return Some(start);
        }
    }
    None
}

/// Describes the next character for an error message.
fn describe_next_char(rest: &str) -> String {
    match rest.chars().next() {
        None => t!("error-found-end").into(),
        Some(c) if c.is_control() => file_errors::control_character(c as u32),
        Some(c) => format!("'{c}'"),
    }
}

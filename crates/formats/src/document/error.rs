//! Errors in a document, each with its line and field path.

use super::aliases;
use crate::syntax::NotUnicode;
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use std::fmt;

/// The maximum number of errors reported for one document. Further errors are dropped.
pub const MAX_ERRORS: usize = 50;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DocumentError {
    /// The line of the error in the document, starting at 1.
    pub line: u32,
    /// A field path such as `script[3].cut.from`, or empty for the whole document.
    pub path: String,
    pub message: String,
    /// Set if the error concerns custom code rather than the document's own text.
    pub code: Option<CodeProblem>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CodeProblem {
    /// The code may not run yet.
    NotAllowed(Algorithm),
    /// The mistake is in this `code_file`, to which the error's line refers.
    InFile(String),
}

impl DocumentError {
    /// An error at a line of the document that concerns no particular field.
    pub fn at_line(line: u32, message: impl fmt::Display) -> DocumentError {
        DocumentError { line, path: String::new(), message: message.to_string(), code: None }
    }

    /// The custom code that must be loaded before the document is parsed again.
    pub fn pending_code(&self) -> Option<Algorithm> {
        match self.code {
            Some(CodeProblem::NotAllowed(algorithm)) => Some(algorithm),
            _ => None,
        }
    }

    /// The file that `line` refers to, if it isn't the document itself.
    pub fn code_file(&self) -> Option<&str> {
        match &self.code {
            Some(CodeProblem::InFile(file)) => Some(file),
            _ => None,
        }
    }
}

impl fmt::Display for DocumentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(file) = self.code_file() {
            return write!(f, "{file}:{}: {}", self.line, self.message);
        }
        if !self.path.is_empty() {
            write!(f, "{}: ", self.path)?;
        }
        write!(f, "{} (line {})", self.message, self.line)
    }
}

impl From<NotUnicode> for DocumentError {
    fn from(error: NotUnicode) -> DocumentError {
        DocumentError::at_line(error.line, error)
    }
}

impl std::error::Error for DocumentError {}

/// Formats the first error, for places that have room for only one.
pub fn first_message(errors: &[DocumentError]) -> String {
    errors.first().map(ToString::to_string).unwrap_or_default()
}

/// A value in a document, with the field path that leads to it.
#[derive(Clone, Debug)]
pub struct Located<'a> {
    pub json: &'a Json,
    pub path: String,
}

impl<'a> Located<'a> {
    /// The top-level value of a document.
    pub(crate) fn root(json: &'a Json) -> Self {
        Located { json, path: String::new() }
    }

    /// The value of this JSON object's field `member`, together with its path for error messages.
    pub fn member(&self, member: &'a Member) -> Self {
        Located { json: &member.json, path: self.path_to(&member.name) }
    }

    /// The field with this name or its alias. The path uses the spelling found in the file.
    pub(crate) fn child(&self, name: &str) -> Option<Located<'a>> {
        aliases::member(self.json, name).map(|member| self.member(member))
    }

    /// Parses the optional field `name`. `Some(None)` if it is absent, `None` if it is invalid.
    pub(crate) fn parse_optional<T>(&self, name: &str, parse: impl FnOnce(&Self) -> Option<T>) -> Option<Option<T>> {
        self.child(name).map_or(Some(None), |child| parse(&child).map(Some))
    }

    /// The field with this name or its alias. A null field, such as a bare `settings:`, counts as absent.
    pub fn non_null_child(&self, name: &str) -> Option<Located<'a>> {
        self.child(name).filter(|input| !matches!(input.json.value, Value::Null))
    }

    /// Wraps `json`, the separately deserialized value of this object's field `name`, with that field's path for error
    /// messages. `None` if the value is null.
    pub fn with_child<'b>(&self, name: &str, json: &'b Json) -> Option<Located<'b>> {
        (json.value != Value::Null).then(|| Located { json, path: self.path_to(name) })
    }

    /// Where to report that `name` is missing: at the field if it is present but null, or else at this object.
    pub fn child_or_self(&self, name: &str) -> Located<'a> {
        self.child(name).unwrap_or_else(|| self.clone())
    }

    /// Whether this value is `ancestor` or is nested inside it.
    pub(crate) fn is_within(&self, ancestor: &Located<'_>) -> bool {
        let rest = self.path.strip_prefix(&ancestor.path);
        rest.is_some_and(|rest| ancestor.path.is_empty() || rest.is_empty() || rest.starts_with(['.', '[']))
    }

    pub fn path_to(&self, name: &str) -> String {
        if self.path.is_empty() { name.into() } else { format!("{}.{name}", self.path) }
    }

    pub(crate) fn item(&self, index: usize, json: &'a Json) -> Located<'a> {
        Located { json, path: format!("{}[{index}]", self.path) }
    }
}

/// Collects the errors in a document, so that the user can fix them all at once.
#[derive(Default)]
pub struct ErrorList {
    list: Vec<DocumentError>,
}

impl ErrorList {
    /// Records an error at `input`. Always returns `None`, so that a parser can return the result directly.
    pub fn report<T>(&mut self, input: &Located<'_>, message: impl fmt::Display) -> Option<T> {
        self.report_at_line(input.json.line, input.path.clone(), message)
    }

    /// Returns the `Ok` value, or records the error at `input`.
    pub fn capture<T>(&mut self, input: &Located<'_>, result: Result<T, impl fmt::Display>) -> Option<T> {
        result.map_or_else(|error| self.report(input, error), Some)
    }

    /// Records an error about the field `member` of the object `parent`, at the line of its name. Always returns
    /// `None`.
    pub(crate) fn report_key<T>(
        &mut self,
        parent: &Located<'_>,
        member: &Member,
        message: impl fmt::Display,
    ) -> Option<T> {
        self.report_at_line(member.line, parent.path_to(&member.name), message)
    }

    pub(crate) fn report_at_line<T>(&mut self, line: u32, path: String, message: impl fmt::Display) -> Option<T> {
        let message = replace_control_chars(&message.to_string());
        self.push(DocumentError { line, path: replace_control_chars(&path), message, code: None })
    }

    pub(crate) fn push<T>(&mut self, error: DocumentError) -> Option<T> {
        if self.list.len() < MAX_ERRORS && !self.list.contains(&error) {
            self.list.push(error);
        }
        None
    }

    /// Whether the list has reached `MAX_ERRORS`, so that parsing can stop.
    pub(crate) fn is_full(&self) -> bool {
        self.list.len() >= MAX_ERRORS
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    pub fn len(&self) -> usize {
        self.list.len()
    }

    /// Returns the errors in line order.
    pub fn into_sorted(mut self) -> Vec<DocumentError> {
        self.list.sort_by_key(|error| error.line);
        self.list
    }
}

/// Replaces control characters with spaces, so that a message that quotes the document stays on one line.
fn replace_control_chars(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect()
}

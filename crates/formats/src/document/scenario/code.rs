//! The fields `code` and `code_file`, which hold the JavaScript of a scenario with `algorithm: custom`.

use crate::document::{CodeProblem, DocumentError, ErrorList, Located, expect_str};
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::custom_code::{CUSTOM_ID, CodeError, MAX_CODE_BYTES};
use conclave_text::{printable, t};

pub const CODE_FIELD: &str = "code";
pub const CODE_FILE_FIELD: &str = "code_file";

/// The contents of a scenario's `code_file`.
pub struct CodeFile {
    /// The path to show in error messages.
    pub path: String,
    pub text: String,
}

/// Reads the file that `code_file` names. On failure, `code` tells whether the error's line refers to that file.
pub type CodeFileReader<'a> = &'a dyn Fn(&str) -> Result<CodeFile, DocumentError>;

pub(super) fn is_custom(algorithm_name: &str) -> bool {
    algorithm_name.trim().eq_ignore_ascii_case(CUSTOM_ID)
}

/// Loads the code of a scenario with `algorithm: custom`.
pub(super) fn parse_code(document: &Located<'_>, errors: &mut ErrorList) -> Option<Algorithm> {
    let algorithm_field = document.child_or_self("algorithm");
    if !document.path.is_empty() {
        return errors.report(&algorithm_field, t!("error-code-unsupported"));
    }
    let input = match (document.non_null_child(CODE_FIELD), document.non_null_child(CODE_FILE_FIELD)) {
        (Some(code), None) => code,
        (Some(_), Some(file)) => return errors.report(&file, t!("error-code-twice")),
        (None, Some(file)) => return errors.report(&file, t!("error-code-file-unavailable")),
        (None, None) => return errors.report(&algorithm_field, t!("error-code-missing")),
    };
    let code = expect_str(&input, errors)?;
    if code.trim().is_empty() {
        return errors.report(&input, t!("error-code-missing"));
    }
    if code.len() > MAX_CODE_BYTES {
        return errors.report(&input, code_too_long_message());
    }
    let (algorithm, key_line) = (Algorithm::with_code(code), document.json.member(CODE_FIELD)?.line);
    match algorithm.load_code() {
        Ok(()) => Some(algorithm),
        Err(CodeError::NotAllowed) => errors.push(DocumentError {
            path: input.path,
            code: Some(CodeProblem::NotAllowed(algorithm)),
            ..DocumentError::at_line(key_line, t!("error-code-not-allowed"))
        }),
        // The text of a YAML block starts on the line below its key.
        Err(CodeError::Invalid { line: Some(line), message }) if input.json.line > key_line => {
            errors.report_at_line(input.json.line + line.saturating_sub(1), input.path, message)
        }
        Err(CodeError::Invalid { line: Some(line), message }) => {
            errors.report(&input, t!("error-code-at-line", line, message))
        }
        Err(CodeError::Invalid { line: None, message }) => errors.report_at_line(key_line, input.path, message),
    }
}

pub fn code_too_long_message() -> String {
    t!("error-code-too-long", kilobytes = MAX_CODE_BYTES >> 10)
}

/// Reports `code` and `code_file` in a scenario with a built-in algorithm.
pub(super) fn reject_code(document: &Located<'_>, errors: &mut ErrorList) {
    for input in [CODE_FIELD, CODE_FILE_FIELD].into_iter().filter_map(|name| document.non_null_child(name)) {
        errors.report::<()>(&input, t!("error-code-with-builtin"));
    }
}

/// Replaces a custom scenario's `code_file` with a `code` field that holds the file's text. Any other document is
/// returned unchanged, so that the parser reports its mistakes.
///
/// # Errors
/// The file can't be read, or its code has a mistake.
pub fn inline_code_file(json: &Json, read: CodeFileReader<'_>) -> Result<Json, Vec<DocumentError>> {
    let document = Located::root(json);
    let names_custom = document.child("algorithm").is_some_and(|name| name.json.as_str().is_ok_and(is_custom));
    let (Value::Map(members), Some(field), None, true) =
        (&json.value, document.non_null_child(CODE_FILE_FIELD), document.non_null_child(CODE_FIELD), names_custom)
    else {
        return Ok(json.clone());
    };
    let line = field.json.line;
    let at_field = |error| vec![DocumentError { line, path: field.path.clone(), ..error }];
    let name = field.json.as_str().map_err(|error| at_field(DocumentError::at_line(line, error)))?;
    let file = read(name).map_err(|error| if error.code.is_some() { vec![error] } else { at_field(error) })?;
    let code = Json { line, value: Value::String(load_code_file(file).map_err(|error| vec![error])?) };
    let others = members.iter().filter(|member| ![CODE_FIELD, CODE_FILE_FIELD].contains(&member.name.as_str()));
    let members = others.cloned().chain([Member { name: CODE_FIELD.into(), line, json: code }]).collect();
    Ok(Json { line: json.line, value: Value::Map(members) })
}

/// Evaluates a file's code, and returns it with Unix line endings, so that its link is the same on every platform.
fn load_code_file(CodeFile { path, text }: CodeFile) -> Result<String, DocumentError> {
    let code = text.replace("\r\n", "\n").replace('\r', "\n");
    let in_file = |line, message: &str| DocumentError {
        code: Some(CodeProblem::InFile(path)),
        ..DocumentError::at_line(line, printable(message))
    };
    if code.len() > MAX_CODE_BYTES {
        return Err(in_file(1, &code_too_long_message()));
    }
    match Algorithm::with_code(&code).load_code() {
        Err(CodeError::Invalid { line, message }) => Err(in_file(line.unwrap_or(1), &message)),
        Ok(()) | Err(CodeError::NotAllowed) => Ok(code),
    }
}

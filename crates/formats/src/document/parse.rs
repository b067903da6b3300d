//! The first step in loading any document: parse the text, and reject files that are something else.

use super::aliases;
use super::did_you_mean::closest_name;
use super::did_you_mean::{misplaced_names, synonyms};
use super::error::{DocumentError, MAX_ERRORS};
use super::from_json::field_names;
use super::kind;
use super::schema::{ExerciseDocument, ExperimentDocument, ScenarioDocument};
use crate::syntax::extract_fenced_block;
use crate::syntax::parser::{self, Json, Value};
use conclave_text::t;

/// Parses `text` and passes the tree to `convert`. Parsing stops at the first syntax error.
pub fn parse_document_with<T>(
    text: &str,
    convert: impl Fn(&Json) -> Result<T, Vec<DocumentError>>,
) -> Result<T, Vec<DocumentError>> {
    let parsed = parser::parse(text);
    let is_map = parsed.as_ref().is_ok_and(|json| matches!(json.value, Value::Map(_)));
    // The document may be a code block in a pasted email or web page.
    if !is_map && let Some(inside) = extract_fenced_block(text) {
        return parse_document_with(&inside, convert);
    }
    let mut json = parsed.map_err(|error| vec![DocumentError::at_line(error.line, error.message)])?;
    remove_extension_fields(&mut json);
    expect_document(&json)?;
    convert(&json).map_err(|mut errors| {
        errors.sort_by_key(|error| error.line);
        errors.dedup();
        errors.truncate(MAX_ERRORS);
        errors
    })
}

/// Removes the fields that are meant for other tools or only hold YAML anchors: `$schema` and `x-...`, at any depth.
pub(super) fn remove_extension_fields(json: &mut Json) {
    match &mut json.value {
        Value::Map(members) => {
            members.retain(|member| member.name != "$schema" && !member.name.starts_with("x-"));
            members.iter_mut().for_each(|member| remove_extension_fields(&mut member.json));
        }
        Value::List(items) => items.iter_mut().for_each(remove_extension_fields),
        _ => {}
    }
}

/// Rejects unrelated files with a single error instead of one per field.
fn expect_document(json: &Json) -> Result<(), Vec<DocumentError>> {
    let fail = |message: String| Err(vec![DocumentError::at_line(json.line, message)]);
    if let Some(description) = kind::describe_other_file(json) {
        return fail(description.into());
    }
    match &json.value {
        Value::Null => fail(t!("error-input-empty").into()),
        Value::String(text) if text.split_once(':').is_some_and(|(name, _)| is_document_field(name.trim())) => {
            fail(t!("error-yaml-colon-space").into())
        }
        Value::String(_) => fail(t!("files-not-a-scenario").into()),
        Value::Map(members) if members.len() > 1 => {
            let mut names = members.iter().map(|member| member.name.as_str());
            // Let a config copied from a real system through, so that each setting gets its own hint.
            match names.clone().any(is_document_field) || names.all(misplaced_names::is_known_setting) {
                true => Ok(()),
                false => fail(t!("files-not-a-scenario").into()),
            }
        }
        _ => Ok(()),
    }
}

/// Whether `name` is a top-level field of some document, or a typo or synonym of `algorithm`.
fn is_document_field(name: &str) -> bool {
    let is_algorithm = || {
        closest_name(name, ["algorithm"].into_iter()).is_some()
            || synonyms::suggest_top_level_field(name) == Some("algorithm")
    };
    let known =
        [field_names::<ScenarioDocument>(), field_names::<ExperimentDocument>(), field_names::<ExerciseDocument>()];
    // Many other file formats have a `version` field too.
    name != "version" && known.iter().any(|known| aliases::is_among(name, known)) || name == "scenes" || is_algorithm()
}

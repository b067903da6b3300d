//! The notice about the retired settings in a scenario, experiment or exercise file.

use super::error::DocumentError;
use super::parse::parse_document_with;
use crate::document::RetiredNames;
use crate::syntax::parser::{Json, Value};

/// The fields whose text may name settings: an exercise's allowed changes, and an input that the Lab offers.
const LISTS_OF_NAMES: [&str; 2] = ["allow", "path"];

/// One warning for all the retired settings in `document`, at the line of the first.
pub fn retired_notice(document: &Json) -> Option<DocumentError> {
    let mut names = RetiredNames::default();
    let line = find_names(document, false, &mut names)?;
    Some(DocumentError::at_line(line, names.notice()?))
}

/// Like `retired_notice`, for the text of a valid file.
pub fn retired_notice_in(text: &str) -> Option<DocumentError> {
    parse_document_with(text, |json| Ok(retired_notice(json))).ok()?
}

/// Adds the names in `json` to `names`, and returns the line of the first.
fn find_names(json: &Json, lists_names: bool, names: &mut RetiredNames) -> Option<u32> {
    match &json.value {
        Value::String(text) if lists_names => {
            text.split(',').filter_map(|name| names.add_path(name).then_some(json.line)).min()
        }
        Value::List(items) => items.iter().filter_map(|item| find_names(item, lists_names, names)).min(),
        Value::Map(members) => {
            let lines = members.iter().flat_map(|member| {
                let own_line = names.add_path(&member.name).then_some(member.line);
                [own_line, find_names(&member.json, LISTS_OF_NAMES.contains(&member.name.as_str()), names)]
            });
            lines.flatten().min()
        }
        _ => None,
    }
}

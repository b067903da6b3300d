//! Standard terms that input accepts in place of a format's original names: `network` for `wires`.
//!
//! Both spellings stay valid, and output always uses the original. Names that only produce a "did you mean" hint are in
//! the `synonyms` module.

use super::error::{ErrorList, Located};
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::normalize_name;
use conclave_text::messages::file_errors;

/// Pairs of a standard name and the original name it stands for.
type Aliases = &'static [(&'static str, &'static str)];

/// Fields and actions, which mean the same for every algorithm.
const FIELDS: Aliases = &[
    ("network", "wires"),
    ("probability", "chance"),
    ("tail_probability", "tail_chance"),
    ("stall_probability", "stall_chance"),
    ("disk_stall_probability", "disk_stall_chance"),
    ("heal_link", "mend"),
    ("step_down", "resign"),
];

/// Settings and rules of individual algorithms. The standard name may be another algorithm's original name.
const SETTINGS: Aliases = &[
    ("timeout", "patience"),
    ("timeout", "silence"),
    ("timeout", "window"),
    ("jitter", "slack"),
    ("heartbeat", "beat"),
    ("no_step_down", "cling_to_office"),
];

/// Fields of a run summary, which exercise goals refer to.
const SUMMARY: Aliases = &[("violations", "broken"), ("term", "reign")];

/// Whether `written` is `original` or its standard name.
pub fn means(written: &str, original: &str) -> bool {
    written == original || [FIELDS, SETTINGS, SUMMARY].iter().any(|aliases| aliases.contains(&(written, original)))
}

/// Whether `written` means one of these original names.
pub fn is_among(written: &str, originals: &[&str]) -> bool {
    originals.iter().any(|original| means(written, original))
}

/// Like `means`, but for a dotted path and ignoring case and the difference between spaces, `_` and `-`.
pub fn means_loosely(written: &str, original: &str) -> bool {
    let written = normalize_name(written).replace(' ', "_");
    let original = normalize_name(original).replace(' ', "_");
    all_segments(&written, &original, means)
}

fn all_segments(a: &str, b: &str, matches: fn(&str, &str) -> bool) -> bool {
    a.split('.').count() == b.split('.').count() && a.split('.').zip(b.split('.')).all(|(a, b)| matches(a, b))
}

fn are_same(a: &str, b: &str) -> bool {
    means(a, b) || means(b, a)
}

/// The name to show in a message for an original field, action or setting.
pub fn standard(original: &str) -> &str {
    FIELDS.iter().chain(SETTINGS).find(|(_, known)| *known == original).map_or(original, |&(standard, _)| standard)
}

/// Applies `standard` to each segment of a dotted path.
pub fn standard_path(path: &str) -> String {
    path.split('.').map(standard).collect::<Vec<_>>().join(".")
}

/// The original name of a field or action. Setting names depend on the algorithm and are returned unchanged.
pub fn original(written: &str) -> &str {
    FIELDS.iter().find(|(standard, _)| *standard == written).map_or(written, |&(_, original)| original)
}

/// Applies `original` to each segment of a dotted path.
pub fn original_path(path: &str) -> String {
    path.split('.').map(original).collect::<Vec<_>>().join(".")
}

/// The index of the member with this name in either spelling. An exact match wins.
pub fn position(members: &[Member], name: &str) -> Option<usize> {
    let exact = members.iter().position(|member| member.name == name);
    exact.or_else(|| members.iter().position(|member| are_same(&member.name, name)))
}

/// The member of an object with this name in either spelling.
pub fn member<'a>(json: &'a Json, name: &str) -> Option<&'a Member> {
    let Value::Map(members) = &json.value else { return None };
    position(members, name).map(|index| &members[index])
}

/// Reports every member that repeats an earlier one in the other spelling.
pub fn report_conflicts(input: &Located<'_>, members: &[Member], errors: &mut ErrorList) {
    let is_aliased = |segment: &str| {
        FIELDS.iter().chain(SETTINGS).any(|&(standard, original)| [standard, original].contains(&segment))
    };
    let mut earlier: Vec<&str> = Vec::new();
    // No valid object has more. The limit keeps the comparison cheap on malformed input.
    for member in members.iter().filter(|member| member.name.split('.').any(is_aliased)).take(64) {
        if let Some(&first) = earlier.iter().find(|first| all_segments(first, &member.name, are_same)) {
            errors.report_key::<()>(input, member, file_errors::conflicting_fields(&[first, &member.name]));
        }
        earlier.push(&member.name);
    }
}

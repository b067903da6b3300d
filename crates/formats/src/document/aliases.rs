//! Standard terms that input accepts in place of a format's original names: `network` for `wires`.
//!
//! Both spellings stay valid. Messages and the files that we write use the standard term, while URLs and
//! machine-readable reports keep the original. Names that only produce a "did you mean" hint are in the `synonyms` module.

use super::error::{ErrorList, Located};
use crate::name_rules::is_same_text;
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::protocols::ALGORITHM_ALIASES;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::normalize_name;
use conclave_text::messages::file_errors;

/// Pairs of an alias (the standard term) and the file format's original name for it: `("network", "wires")`.
type Aliases = &'static [(&'static str, &'static str)];

/// Aliases for field and action names, which apply to every algorithm.
const FIELDS: Aliases = &[
    ("network", "wires"),
    ("probability", "chance"),
    ("tail_probability", "tail_chance"),
    ("stall_probability", "stall_chance"),
    ("disk_stall_probability", "disk_stall_chance"),
    ("heal_link", "mend"),
    ("step_down", "resign"),
];

/// Aliases for the settings and rules of individual algorithms. An alias may be another algorithm's original name.
const SETTINGS: Aliases = &[
    ("timeout", "patience"),
    ("timeout", "silence"),
    ("timeout", "window"),
    ("jitter", "slack"),
    ("heartbeat", "beat"),
    ("no_step_down", "cling_to_office"),
];

/// Aliases for the fields of a run summary, which exercise goals refer to.
const SUMMARY: Aliases = &[("violations", "broken"), ("term", "reign")];

/// Whether a name in the input is `original` or an alias for it, as `network` is for `wires`.
pub fn means(written: &str, original: &str) -> bool {
    written == original || [FIELDS, SETTINGS, SUMMARY].iter().any(|aliases| aliases.contains(&(written, original)))
}

/// Whether `written` is a name that the value `choice` of a setting had in earlier releases.
pub(crate) fn is_former_choice(written: &str, choice: &str) -> bool {
    (written, choice) == ("default", "datagram")
}

/// Whether a name in the input is one of `originals` or an alias for one of them.
pub(crate) fn is_among(written: &str, originals: &[&str]) -> bool {
    originals.iter().any(|original| means(written, original))
}

/// Whether the dotted path `written` matches `original`, allowing aliases and ignoring case and the difference between
/// spaces, `_` and `-`.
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

/// The standard term to show in messages for a field, action or setting: `network` for `wires`.
pub fn standard(original: &str) -> &str {
    FIELDS.iter().chain(SETTINGS).find(|(_, known)| *known == original).map_or(original, |&(standard, _)| standard)
}

/// The standard name of the algorithm with this ID: `kafka` for `appointed`.
pub fn standard_algorithm(id: &str) -> &str {
    ALGORITHM_ALIASES.iter().find(|(_, original)| *original == id).map_or(id, |&(standard, _)| standard)
}

/// The standard name of a built-in scenario: `kafka-lost-leader` for `appointed-lost-leader`.
pub fn standard_scenario(builtin: &BuiltinScenario) -> String {
    let Some((algorithm, rest)) = builtin.id.split_once('-') else { return builtin.id.into() };
    format!("{}-{rest}", standard_algorithm(algorithm))
}

/// The built-in scenario with this ID or standard name.
pub(crate) fn find_scenario(name: &str) -> Option<&'static BuiltinScenario> {
    BuiltinScenario::all().find(|builtin| builtin.id == name || standard_scenario(builtin) == name)
}

/// The standard name of the Lab metric with this ID: `terms` for `reigns`.
pub(crate) fn standard_metric(id: &str) -> &str {
    if id == "reigns" { "terms" } else { id }
}

/// Replaces each segment of a dotted path with its standard term: `wires.loss` becomes `network.loss`.
pub fn standard_path(path: &str) -> String {
    path.split('.').map(standard).collect::<Vec<_>>().join(".")
}

/// Resolves a field or action alias: `network` becomes `wires`. Setting names depend on the algorithm and are returned
/// unchanged.
pub(crate) fn original(written: &str) -> &str {
    FIELDS.iter().find(|(standard, _)| *standard == written).map_or(written, |&(_, original)| original)
}

/// Resolves the aliases in a dotted path: `network.loss` becomes `wires.loss`.
pub fn original_path(path: &str) -> String {
    path.split('.').map(original).collect::<Vec<_>>().join(".")
}

/// The index of the object member that has this name, in any Unicode form, or its alias. An exact match wins.
pub(crate) fn position(members: &[Member], name: &str) -> Option<usize> {
    let exact = members.iter().position(|member| member.name == name);
    exact.or_else(|| members.iter().position(|member| are_same(&member.name, name) || is_same_text(&member.name, name)))
}

/// The field of the JSON object `json` that is called `name` or an alias of `name`.
pub fn member<'a>(json: &'a Json, name: &str) -> Option<&'a Member> {
    let Value::Map(members) = &json.value else { return None };
    position(members, name).map(|index| &members[index])
}

/// Reports an error for each field that appears under both its name and its alias, such as `wires` and `network`.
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

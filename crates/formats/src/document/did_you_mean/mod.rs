//! Suggestions for unknown names. This file handles typos, and its submodules handle synonyms and misplaced names.

pub(crate) mod misplaced_names;
pub(crate) mod synonyms;

use conclave_text::t;
use strsim::levenshtein;

/// The error message for an unknown `name`, with a "did you mean" suggestion if it looks like a typo of one in `known`.
/// `kind` says what was being named, such as an action.
pub fn unknown_name_message<'a>(kind: &str, name: &str, known: impl Iterator<Item = &'a str> + Clone) -> String {
    format_unknown_name(kind, name, closest_name(name, known.clone()), known)
}

/// The known name that `name` is probably a typo of. The first letter must match, or "time" would suggest "wipe".
pub fn closest_name<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let name: String = name.chars().take(40).collect::<String>().to_ascii_lowercase();
    let first = |name: &str| name.chars().next().map(|c| c.to_ascii_lowercase());
    let closest = known.filter(|known| first(known) == first(&name)).min_by_key(|known| levenshtein(&name, known));
    closest.filter(|closest| levenshtein(&name, closest) <= 1 + name.len() / 5)
}

/// The error message for an unknown `name`. `kind` says what was being named, such as an action. The message offers
/// `suggestion` if there is one, and lists the known names otherwise.
pub fn format_unknown_name<'a>(
    kind: &str,
    name: &str,
    suggestion: Option<&str>,
    known: impl Iterator<Item = &'a str>,
) -> String {
    let name: String = name.chars().take(40).collect();
    match suggestion {
        Some(closest) => t!("error-unknown-name-suggestion", kind, name, suggestion = closest),
        None => {
            let all: Vec<&str> = known.filter(|known| !known.is_empty()).collect();
            t!("error-unknown-name", kind, name, known = all.join(", "))
        }
    }
}

//! Suggestions for unknown names: synonyms, real systems' settings and misplaced fields. `closest_name` handles typos.

pub(crate) mod misplaced_names;
pub(crate) mod synonyms;

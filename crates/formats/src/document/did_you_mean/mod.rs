//! Suggestions for unknown names: synonyms, real systems' settings and misplaced fields. `closest_name` handles typos.

pub mod misplaced_names;
pub mod synonyms;

//! Suggestions for unknown names: synonyms, settings of real systems, and fields in the wrong place. Typos are matched by `closest_name`.

pub mod misplaced_names;
pub mod synonyms;

//! Phrases about leadership that all algorithms share.

use crate::t;

/// A suffix that names a term: ` in term 8`, or ` with token 8` if the algorithm supplies its own preposition.
pub fn in_term(preposition: Option<&str>, term: &str) -> String {
    match preposition {
        Some(preposition) => t!("tenure-with-token", preposition, token = term),
        None => t!("tenure-in-term", term),
    }
}

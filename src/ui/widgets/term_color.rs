//! Term colors. Six colors repeat, so the term number is always shown as well.

use conclave_engine::sim::cluster::term_and_role::Term;

/// The CSS class that colors an element by election term. Six colors repeat, and `None` has its own class.
pub fn term_class(term: Option<Term>) -> &'static str {
    const CLASSES: [&str; 6] = ["r6", "r1", "r2", "r3", "r4", "r5"];
    match term {
        Some(term) => CLASSES[(term.number % 6) as usize],
        None => "rn",
    }
}

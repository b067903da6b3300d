//! Looks up the kind of a network message, and names it in a sentence.

use crate::t;
use conclave_engine::sim::network::message::MessageKind;
use conclave_engine::sim::{FIRST_STORE_KIND, STORE_KINDS, Simulation};

/// Looks up a message kind by number, among the protocol's kinds and the store's.
pub fn message_kind(sim: &dyn Simulation, kind: u8) -> Option<&'static MessageKind> {
    match kind.checked_sub(FIRST_STORE_KIND) {
        Some(index) => STORE_KINDS.get(usize::from(index)),
        None => sim.message_kinds().get(usize::from(kind)),
    }
}

/// Adds the indefinite article: `a RequestVote`, `an AppendEntries`. A name that already has an article is left alone.
pub(crate) fn with_article(name: &str) -> String {
    if ["a ", "an ", "the "].iter().any(|article| name.starts_with(article)) {
        return name.into();
    }
    let vowel = name.starts_with(|ch: char| "aeiou".contains(ch.to_ascii_lowercase()));
    t!("event-line-message", name, vowel)
}

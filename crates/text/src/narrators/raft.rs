//! Says why a Raft server won its term.

use super::vote_count::VoteCount;
use super::{Narrator, Win};
use crate::t;

pub fn narrator() -> Narrator {
    Narrator::new(win_reason)
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let VoteCount { first_candidate, start, count, total } = VoteCount::of(win)?;
    Some(t!("raft-won", start, node = win.node, rival = first_candidate, count, total))
}

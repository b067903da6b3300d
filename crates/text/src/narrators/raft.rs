//! Says why a Raft server won its term.

use super::vote_count::VoteCount;
use super::{Narrator, Win};
use crate::t;

pub fn narrator() -> Narrator {
    Narrator::new(win_reason)
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let VoteCount { first_candidate, start, count, total } = VoteCount::of(win)?;
    let began = win.sim.facts().candidacies().latest_of(win.node).and_then(|one| win.sim.history().event(one.step));
    let transfer = began.and_then(|event| win.delivered(event, "timeout_now"));
    let (start, rival) = transfer.map_or((start, first_candidate), |message| ("transfer", message.from));
    Some(t!("raft-won", start, node = win.node, rival, count, total))
}

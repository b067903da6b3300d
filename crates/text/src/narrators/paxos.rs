//! Says why a Multi-Paxos proposer became leader (phase 1), and how far its proposals have come (phase 2).

use super::vote_count::VoteCount;
use super::{Narrator, Win, single_decree};
use crate::inspector::granted_votes;
use crate::t;
use conclave_engine::sim::QuorumKind;

pub fn narrator() -> Narrator {
    Narrator { aftermath, leaderless: single_decree::headline, ..Narrator::new(win_reason) }
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let VoteCount { first_candidate, start, count, total } = VoteCount::of(win)?;
    Some(t!("paxos-won", start, node = win.node, rival = first_candidate, count, total))
}

fn aftermath(win: &Win<'_>) -> Option<String> {
    let leader = win.sim.inspect(win.node);
    let has_proposed = leader.acceptor.is_some_and(|acceptor| acceptor.accepted == win.term);
    match leader.quorum.filter(|tally| tally.kind == QuorumKind::Accepts) {
        Some(tally) => Some(t!("paxos-accepting", count = granted_votes(&tally), needed = tally.needed)),
        None => has_proposed.then(|| t!("paxos-accepted").into()),
    }
}

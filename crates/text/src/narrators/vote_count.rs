//! Sums up an election that a majority decided, as in Raft and Paxos.

use super::win::Win;
use conclave_engine::sim::ProcessId;
use conclave_engine::sim::facts::Winner;

pub(super) struct VoteCount {
    pub first_candidate: ProcessId,
    /// How the winner's election began, as a catalog selector: `timeout` if it timed out before any other node, `later`
    /// if another node was a candidate first, `tie` if both began at once, and `other` if the order doesn't explain the win.
    pub start: &'static str,
    /// The number of votes that the winner had when it won, including its own.
    pub count: usize,
    /// The number of nodes that may vote.
    pub total: usize,
}

impl VoteCount {
    /// `None` unless the votes were a majority by the membership that the winner had once it led.
    pub fn of(win: &Win<'_>) -> Option<VoteCount> {
        let sim = win.sim;
        let election = sim.facts().elections().latest_won()?;
        let Winner { votes, members, .. } = election.winner?;
        let electorate = members.voters | members.outgoing_voters;
        let votes = (votes | win.node.into()) & electorate;
        let (first_candidate, timer) = election.first_candidate.unwrap_or((win.node, None));
        let timer = timer.and_then(|timer| sim.timer_names().get(usize::from(timer)));
        let mut earliest = sim.facts().candidacies().recent().iter().filter(|one| one.from == election.from);
        let is_tie = earliest.clone().count() > 1 && earliest.any(|one| one.node == win.node);
        let recent = || sim.facts().candidacies().recent().iter().filter(|one| one.from > win.since);
        let has_lost_before =
            recent().any(|one| one.node == win.node && one.from >= election.from && one.proposed_term() != win.term);
        let had_earlier_rival = recent().any(|one| one.node != win.node && one.from < election.from);
        let start = match first_candidate == win.node {
            _ if has_lost_before || had_earlier_rival => "other",
            _ if is_tie => "tie",
            true if timer == sim.failure_detectors().first() => "timeout",
            true => "other",
            false => "later",
        };
        members.is_majority(votes).then(|| VoteCount {
            first_candidate,
            start,
            count: votes.len(),
            total: electorate.len(),
        })
    }
}

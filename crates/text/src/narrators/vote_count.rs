//! Sums up an election that a majority decided, as in Raft and Paxos.

use super::win::Win;
use conclave_engine::sim::ProcessId;

pub(super) struct VoteCount {
    pub first_candidate: ProcessId,
    /// How the winner's election began, as a catalog selector: `timeout` if it timed out before any other node, `later`
    /// if another node was a candidate first, `tie` if both began at once, and otherwise `other`.
    pub start: &'static str,
    /// The number of votes that the winner had when it won, including its own.
    pub count: usize,
    /// The number of nodes that may vote.
    pub total: usize,
}

impl VoteCount {
    /// `None` if the membership has changed since `win`, which would make the count misleading.
    pub fn of(win: &Win<'_>) -> Option<VoteCount> {
        let (sim, members) = (win.sim, win.sim.kernel().members);
        let election = sim.facts().elections.latest_won()?;
        let votes = election.winner?.votes | win.node.into();
        let (first_candidate, timer) = election.first_candidate.unwrap_or((win.node, None));
        let timer = timer.and_then(|timer| sim.timer_names().get(usize::from(timer)));
        let mut earliest = sim.facts().candidacies.recent().iter().filter(|one| one.from == election.from);
        let is_tie = earliest.clone().count() > 1 && earliest.any(|one| one.node == win.node);
        let start = match first_candidate == win.node {
            _ if is_tie => "tie",
            true if timer == sim.failure_detectors().first() => "timeout",
            true => "other",
            false => "later",
        };
        let electorate = members.voters | members.outgoing_voters;
        (members.is_majority(votes) && (votes - electorate).is_empty()).then(|| VoteCount {
            first_candidate,
            start,
            count: votes.len(),
            total: electorate.len(),
        })
    }
}

//! Captures what the board needs to know about a node, without interpreting it.

use super::log_outline::LogOutline;
use conclave_engine::sim::facts::CandidacyAnswer;
use conclave_engine::sim::{
    AcceptorState, Inspection, LogEntry, MILLISECOND, Members, Micros, ProcessId, ServerRank, ShortText, Simulation,
    VoterChange,
};
use std::collections::BTreeSet;

/// The longest time for which a vote stays on the board after its candidate has won.
const RECENT_VOTE: Micros = 500 * MILLISECOND;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(in crate::picture) struct BoardFacts {
    pub log: Option<LogOutline>,
    /// The index of the node's last committed entry, even if the node that knew of the commit has crashed.
    pub committed: usize,
    pub members: Option<Members>,
    pub voter_change: Option<VoterChange>,
    pub acceptor: Option<AcceptorState>,
    pub rank: Option<ServerRank>,
    pub answer: Option<CandidacyAnswer>,
    pub is_answer_recent: bool,
}

impl BoardFacts {
    /// `lost_writes` has the log index and the value of each lost write.
    pub fn new(
        sim: &dyn Simulation,
        process: ProcessId,
        inspection: &Inspection,
        lost_writes: &BTreeSet<(u64, ShortText)>,
    ) -> BoardFacts {
        let log = sim.node(process).log();
        let answer = sim.facts().candidacies().last_answer(process).filter(|_| log.is_some());
        let is_lost = |position: usize, entry: LogEntry| {
            entry.value.is_some_and(|value| lost_writes.contains(&(position as u64 + 1, value)))
        };
        let outline = log.map(|log| LogOutline::new(log, is_lost));
        let committed = log.zip(outline.as_ref()).map_or(0, |(log, outline)| {
            let last = outline.stretches().iter().rfind(|stretch| stretch.entry.is_committed);
            let known = last.map_or(0, |stretch| stretch.positions.end);
            sim.facts().commits().last_in(log, known).map_or(known, |position| position + 1)
        });
        BoardFacts {
            committed,
            log: outline,
            members: inspection.members,
            voter_change: inspection.voter_change,
            acceptor: inspection.acceptor.clone(),
            rank: inspection.rank,
            answer,
            is_answer_recent: answer.is_some_and(|answer| sim.last_step().at < answer.at + RECENT_VOTE),
        }
    }
}

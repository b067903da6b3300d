//! Captures what the board needs to know about a node, without interpreting it.

use conclave_engine::sim::facts::CandidacyAnswer;
use conclave_engine::sim::{
    AcceptorState, Inspection, MILLISECOND, Members, Micros, ProcessId, Replica, ServerRank, Simulation, VoterChange,
};

/// The longest time for which a vote stays on the board after its candidate has won.
const RECENT_VOTE: Micros = 500 * MILLISECOND;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(in crate::picture) struct BoardFacts {
    pub replica: Option<Replica>,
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
    pub fn new(sim: &dyn Simulation, process: ProcessId, inspection: &Inspection) -> BoardFacts {
        let answer = sim.facts().candidacies().last_answer(process).filter(|_| inspection.replica.is_some());
        let last_committed = inspection.replica.as_ref().and_then(|log| {
            (0..log.entries.len()).rfind(|&at| log.entries[at].is_committed || sim.facts().commits().contains(log, at))
        });
        BoardFacts {
            committed: last_committed.map_or(0, |position| position + 1),
            replica: inspection.replica.clone(),
            members: inspection.members,
            voter_change: inspection.voter_change,
            acceptor: inspection.acceptor.clone(),
            rank: inspection.rank,
            answer,
            is_answer_recent: answer.is_some_and(|answer| sim.last_step().at < answer.at + RECENT_VOTE),
        }
    }
}

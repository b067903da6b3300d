//! Counts the votes that a candidate or leader has collected.

use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{Inspection, NodeSet, ProcessId, QuorumCount, QuorumKind, Simulation, VoterStatus};

/// The votes that one node has collected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tally {
    pub term: Option<Term>,
    pub kind: QuorumKind,
    pub needed: u8,
    voters: NodeSet,
    /// The voters whose votes have arrived.
    counted: NodeSet,
    /// The old and the new voters during joint consensus, which needs a majority of each.
    pub joint_voters: Option<[NodeSet; 2]>,
    /// Whether the node that collects these votes can reach too few running nodes to form a quorum.
    pub lacks_quorum: bool,
}

/// One of the majorities that a node needs.
pub(crate) struct Majority {
    /// At most `needed`.
    pub granted: usize,
    pub needed: usize,
}

impl Tally {
    /// Counts the copies of a write like votes. Only the `holders` among the `voters` count.
    pub(crate) fn of_copies(
        holders: NodeSet,
        voters: NodeSet,
        needed: usize,
        joint_voters: Option<[NodeSet; 2]>,
    ) -> Tally {
        let counted = if joint_voters.is_some() { holders } else { holders & voters };
        Tally {
            term: None,
            kind: QuorumKind::Votes,
            needed: needed as u8,
            voters,
            counted,
            joint_voters,
            lacks_quorum: false,
        }
    }

    pub fn granted(&self) -> usize {
        self.counted.len()
    }

    /// The required majorities: one, or the old and the new one during joint consensus.
    pub(crate) fn majorities(&self) -> Vec<Majority> {
        let majority =
            |voters: NodeSet, needed: usize| Majority { granted: (voters & self.counted).len().min(needed), needed };
        match self.joint_voters {
            Some(joint_voters) => joint_voters.map(|voters| majority(voters, voters.len() / 2 + 1)).into(),
            None => vec![majority(self.voters, self.needed.into())],
        }
    }

    pub(crate) fn has_quorum(&self) -> bool {
        self.majorities().iter().all(|majority| majority.granted >= majority.needed)
    }
}

pub fn granted_votes(votes: &QuorumCount) -> u8 {
    votes.voters.iter().filter(|(_, vote)| *vote == VoterStatus::Counted).count() as u8
}

pub fn build_tally(sim: &dyn Simulation, owner: ProcessId, inspection: &Inspection, votes: &QuorumCount) -> Tally {
    let is_leader = inspection.role_state.role == Role::Leader;
    let is_reachable = |other: ProcessId| other == owner || sim.node(other).hears(owner);
    // A leader's label says whether it can reach a quorum now, so earlier responses from unreachable nodes don't count.
    let counts = |&&(voter, vote): &&(ProcessId, VoterStatus)| {
        vote == VoterStatus::Counted && (!is_leader || is_reachable(voter))
    };
    let voters = votes.voters.iter().map(|(voter, _)| *voter);
    let reachable = voters.clone().filter(|&other| other != owner && is_reachable(other));
    Tally {
        term: inspection.role_state.term,
        kind: votes.kind,
        needed: votes.needed,
        voters: voters.collect(),
        counted: votes.voters.iter().filter(counts).map(|(voter, _)| *voter).collect(),
        joint_voters: inspection.joint_voters(),
        lacks_quorum: 1 + reachable.count() < usize::from(votes.needed),
    }
}

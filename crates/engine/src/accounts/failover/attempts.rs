//! The attempts to take over, and why each unsuccessful one failed.

use super::{Detection, Failover, Faults, Mark, Stall};
use crate::sim::{EventId, NodeSet, ProcessId, QuorumKind, Reason, Simulation, Term};

/// More than a round in which every node of the largest cluster campaigns.
const MAX_ATTEMPTS: usize = 64;

/// One node's campaign, or its turn at the service.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Attempt {
    pub node: ProcessId,
    /// The term that it would lead, if that is known in advance.
    pub term: Option<Term>,
    pub began: Mark,
    /// What it asks the voters for, if it collects votes.
    pub asks_for: Option<QuorumKind>,
    /// The votes that have reached it, including its own.
    pub votes: NodeSet,
    pub needed: usize,
    /// When it could no longer succeed, and why.
    pub defeat: Option<(Mark, Defeat)>,
    /// The faults behind the defeat.
    pub faults: Faults,
    /// The step in which its candidacy began. A successful PreVote round leads to a second one.
    pub(crate) candidacy: EventId,
    pub(crate) is_ordered: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Defeat {
    /// It crashed, paused or was cut off from the service.
    Unavailable,
    /// It was connected to only this many voters, counting itself.
    NoQuorum(usize),
    /// Its turn came for a session from before its restart.
    OldSession,
    /// These voters' votes were lost.
    LostVotes(NodeSet),
    /// Its requests to these voters were lost, or their votes.
    LostMessages(NodeSet),
    /// These voters have more up-to-date logs. Those in `by_term` have a last entry from a later term.
    StaleLog {
        voters: NodeSet,
        by_term: NodeSet,
    },
    /// Too many voters chose a rival in the same term.
    Outvoted,
    /// These candidates divided the votes so that none could win.
    SplitVote(NodeSet),
    /// The voters had moved on to a higher term or ballot.
    Preempted,
    /// It won, but a rival that hadn't heard of that unseated it.
    Unseated,
    Refused(NodeSet, Reason),
    /// It timed out before the election had a result.
    Unfinished,
}

impl Defeat {
    /// Whether the candidate only lost to a rival, which costs the cluster no time.
    pub fn is_routine(self) -> bool {
        matches!(self, Defeat::Outvoted | Defeat::Preempted)
    }

    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(self) -> &'static str {
        match self {
            Defeat::Unavailable => "unavailable",
            Defeat::NoQuorum(_) => "no_quorum",
            Defeat::OldSession => "old_session",
            Defeat::LostVotes(_) => "lost_votes",
            Defeat::LostMessages(_) => "lost_messages",
            Defeat::StaleLog { .. } => "stale_log",
            Defeat::Outvoted => "outvoted",
            Defeat::SplitVote(_) => "split_vote",
            Defeat::Preempted => "preempted",
            Defeat::Unseated => "unseated",
            Defeat::Refused(..) => "refused",
            Defeat::Unfinished => "unfinished",
        }
    }
}

impl Attempt {
    pub(crate) fn new(node: ProcessId, term: Option<Term>, began: Mark) -> Attempt {
        Attempt {
            node,
            term,
            began,
            asks_for: None,
            votes: NodeSet::default(),
            needed: 0,
            defeat: None,
            faults: Faults::default(),
            candidacy: began.event,
            is_ordered: false,
        }
    }
}

impl Failover {
    pub(crate) fn add_attempt(&mut self, attempt: Attempt) {
        if self.attempts.len() == MAX_ATTEMPTS {
            self.attempts.remove(1);
            self.dropped_attempts += 1;
        }
        self.attempts.push(attempt);
    }

    /// Whether an attempt only ran out its timer during an obstacle or just after it. The obstacle explains its failure.
    pub(crate) fn is_stalled(&self, attempt: &Attempt) -> bool {
        let Some((failed, Defeat::Unfinished)) = attempt.defeat else { return false };
        let overlaps = |stall: &&Stall| stall.began <= failed && stall.ended.is_none_or(|end| attempt.began <= end);
        let last_fault = attempt.faults.all().last().map(|fault| fault.mark);
        self.stalls.iter().filter(overlaps).any(|stall| stall.ended.is_none() || last_fault <= stall.ended)
    }

    /// Takes back a result that didn't last. The `suspicion` that undid it may be the first detection.
    pub(crate) fn reopen(&mut self, sim: &dyn Simulation, suspicion: Option<Detection>) {
        self.detection = self.detection.or(suspicion.filter(|it| it.mark > self.began));
        self.win = None;
        self.chosen = None;
        self.ended = None;
        for attempt in &mut self.attempts {
            attempt.defeat.get_or_insert((Mark::now(sim), Defeat::Unseated));
        }
    }
}

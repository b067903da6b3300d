//! The parts of a failover that differ between protocols.

use super::{Choice, Failover, Means, Obstacle, PhaseKind};
use crate::sim::facts::Step;
use crate::sim::{Micros, Node, NodeSet, ProcessId, SECOND, Simulation};

/// How a protocol detects a lost leader and chooses the next one. The default suits nodes that time out and vote.
#[derive(Clone, Copy)]
pub struct FailoverRules {
    /// For how long a leader can be silent before it is suspected.
    pub timeout: Micros,
    /// The IDs of the settings that make up that timeout, and that must keep their proportions.
    pub timeout_settings: &'static [&'static str],
    /// Whether a leader that has been replaced still acknowledges writes on its own.
    pub commits_alone: bool,
    /// Whether each candidacy wins or loses by its own votes. Otherwise, the candidates share one election.
    pub(crate) counts_votes: bool,
    /// Whether the service looks for expired sessions only periodically.
    pub(crate) expires_on_ticks: bool,
    /// Whether heartbeats and elections pass from node to node, so that one break can stop them.
    pub(crate) is_ring: bool,
    /// Whether this candidate keeps a shared election going. Otherwise, it only waits for the result.
    pub(crate) is_active: fn(Node) -> bool,
    /// What the step means for a failover, beyond the changes of role that every protocol reports.
    pub(crate) signal: fn(&dyn Simulation, &Step) -> Option<Signal>,
    /// How the service came to take this node off its record in the step, unless a signal says so.
    pub(crate) dismissal: fn(&dyn Simulation, &Step, ProcessId) -> Option<Means>,
    /// Why this node has just won, unless its votes or a [`Signal::Chose`] say so.
    pub(crate) choice: fn(&dyn Simulation, &Failover, ProcessId) -> Option<Choice>,
    /// The wait that a node ends in the step. It is given the nodes that haven't answered its latest request.
    pub(crate) wait: fn(&dyn Simulation, &Step, &Failover, NodeSet) -> Option<Wait>,
    /// Why no node can take over, although a quorum or the service is within reach.
    pub(crate) obstacle: fn(&dyn Simulation, &Failover) -> Option<Obstacle>,
}

impl Default for FailoverRules {
    fn default() -> FailoverRules {
        FailoverRules::voting(SECOND, &["election_timeout"])
    }
}

impl FailoverRules {
    pub(crate) fn voting(timeout: Micros, timeout_settings: &'static [&'static str]) -> FailoverRules {
        FailoverRules {
            timeout,
            timeout_settings,
            commits_alone: false,
            counts_votes: true,
            expires_on_ticks: false,
            is_ring: false,
            is_active: |_| true,
            signal: |_, _| None,
            dismissal: |_, _, _| None,
            choice: |_, _, _| None,
            wait: |_, _, _, _| None,
            obstacle: |_, _| None,
        }
    }

    /// The base for a protocol in which a leader needs no votes, either to win or to work.
    pub(crate) fn without_votes(timeout: Micros, timeout_settings: &'static [&'static str]) -> FailoverRules {
        FailoverRules { commits_alone: true, counts_votes: false, ..FailoverRules::voting(timeout, timeout_settings) }
    }
}

/// What a node has waited for, and since when.
pub(crate) type Wait = (PhaseKind, Micros);

pub(crate) enum Signal {
    /// The process has concluded that the leader on the service's record is gone.
    Detected(Means),
    /// The process has chosen this node. It may have detected the old leader's loss in the same step.
    Chose(ProcessId, Choice, Option<Means>),
    /// The process has given up on the shared election, and starts it again.
    Restarted,
}

//! Conditions that a script entry can wait for. They are evaluated after every event.

use crate::sim::cluster::term_and_role::{Role, Term};
use crate::sim::{Kernel, Micros, ProcessId, Simulation, Status, Target, VoterStatus, WorkerStage, WriteOutcome};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Condition {
    /// Holds if a running leader was elected since the closest earlier script entry with an `at` or `when` trigger ran
    /// or, if there is no such entry, since the start of the run.
    Elected,
    /// A running (neither crashed nor paused) node is leader.
    Leader,
    /// No running node is leader.
    Leaderless,
    /// At least two nodes act as leader, counting paused ones.
    TwoLeaders,
    /// A quorum follows a running leader.
    QuorumFollows,
    /// The latest term has at least two candidates, and none of them can still win it.
    SplitVote,
    /// No node has changed its role, term or leader for this long. Time before the script entry started waiting does
    /// not count.
    Quiet(Micros),
    /// The leader is preparing a write to the store but has not sent it, and the store has accepted at least this many
    /// writes.
    Working(u32),
    /// An invariant has been violated, even if its assumptions no longer held at the time.
    Violation,
    /// The store has rejected a write because of its fencing token. As with `Elected`, a write counts only if it came
    /// after the closest earlier script entry with an `at` or `when` trigger.
    WriteRejected,
    /// The store has accepted a write that was stale, or that overwrote or duplicated another leader's work. The same
    /// writes count as for `WriteRejected`.
    StoreCorrupted,
}

/// The conditions without parameters, as spelled in scenario files.
pub const NAMED_CONDITIONS: &[(&str, Condition)] = &[
    ("elected", Condition::Elected),
    ("leader", Condition::Leader),
    ("leaderless", Condition::Leaderless),
    ("two leaders", Condition::TwoLeaders),
    ("followed", Condition::QuorumFollows),
    ("split vote", Condition::SplitVote),
    ("broken promise", Condition::Violation),
    ("write rejected", Condition::WriteRejected),
    ("store corrupted", Condition::StoreCorrupted),
];

impl Condition {
    /// Whether the condition holds now. `Elected` ignores the run's first `prior_tenures` periods of leadership.
    /// `Quiet` depends on elapsed time, which the caller must track, and is always false here.
    pub fn holds(self, simulation: &dyn Simulation, prior_tenures: usize) -> bool {
        let kernel = simulation.kernel();
        match self {
            Condition::Elected => {
                let mut ongoing =
                    kernel.metrics.tenures.iter().skip(prior_tenures).filter(|tenure| tenure.until.is_none());
                ongoing.any(|tenure| is_active_leader(kernel, kernel.topology.slot(tenure.process)))
            }
            Condition::Leader => kernel.topology.node_slots().any(|slot| is_active_leader(kernel, slot)),
            Condition::Leaderless => !kernel.topology.node_slots().any(|slot| is_active_leader(kernel, slot)),
            Condition::TwoLeaders => kernel.metrics.has_multiple_leaders(),
            Condition::QuorumFollows => kernel.metrics.has_quorum_leader(),
            Condition::SplitVote => is_split_vote(simulation),
            Condition::Violation => simulation.invariants().iter().any(|status| status.verdict.violation().is_some()),
            Condition::Working(writes) => is_leader_working(kernel) && kernel.store.stats.accepted >= u64::from(writes),
            Condition::WriteRejected => kernel.store.stats.rejected > 0,
            Condition::StoreCorrupted => kernel.store.stats.corrupted > 0,
            Condition::Quiet(_) => false,
        }
    }

    /// Like `holds`, but also ignores the writes that the store handled up to the time `since`.
    pub(crate) fn holds_since(self, simulation: &dyn Simulation, prior_tenures: usize, since: Option<Micros>) -> bool {
        let has_new_write = |outcomes: &[WriteOutcome]| {
            let mut writes = simulation.kernel().store.ledger.iter();
            since.is_none_or(|since| writes.any(|write| write.at > since && outcomes.contains(&write.outcome)))
        };
        self.holds(simulation, prior_tenures)
            && match self {
                Condition::WriteRejected => has_new_write(&[WriteOutcome::Rejected]),
                Condition::StoreCorrupted => has_new_write(&[WriteOutcome::Stale, WriteOutcome::Overwrote]),
                _ => true,
            }
    }

    /// Whether the condition can hold only if leaders write to the store.
    pub fn needs_workload(self) -> bool {
        matches!(self, Condition::Working(_) | Condition::WriteRejected | Condition::StoreCorrupted)
    }
}

fn is_leader_working(kernel: &Kernel) -> bool {
    let leader = kernel.resolve(Target::Leader).map(|leader| kernel.topology.slot(leader));
    leader.is_some_and(|slot| {
        is_active_leader(kernel, slot)
            && matches!(kernel.workers[slot].stage, WorkerStage::Processing { finishes: false, .. })
    })
}

fn is_live(kernel: &Kernel, slot: usize) -> bool {
    kernel.statuses[slot] != Status::Down
}

/// Whether the node is leader and neither crashed nor paused.
fn is_active_leader(kernel: &Kernel, slot: usize) -> bool {
    kernel.statuses[slot] == Status::Up && kernel.role_states[slot].role == Role::Leader
}

/// Whether the latest term has at least two live candidates, no leader, and too few votes left for a quorum. In
/// protocols that do not count votes, two competing candidates are enough.
fn is_split_vote(simulation: &dyn Simulation) -> bool {
    let kernel = simulation.kernel();
    let states = &kernel.role_states;
    let live = || kernel.topology.node_slots().filter(|&slot| is_live(kernel, slot));
    let latest_term = live().map(|slot| states[slot].term).max().flatten();
    let with_role = |role| live().filter(move |&slot| states[slot].role == role && states[slot].term == latest_term);
    with_role(Role::Leader).next().is_none()
        && with_role(Role::Candidate).nth(1).is_some()
        && !with_role(Role::Candidate).any(|slot| can_win(simulation, slot, latest_term))
}

/// Whether the candidate can still reach a quorum. A vote is available if the voter is live, has not rejected the
/// candidate and has not voted in `term`.
fn can_win(simulation: &dyn Simulation, slot: usize, term: Option<Term>) -> bool {
    let kernel = simulation.kernel();
    let candidate = kernel.topology.process_at(slot);
    let Some(tally) = simulation.inspect(candidate).quorum else { return false };
    if !tally.binding {
        return true;
    }
    let vote_of = |voter: ProcessId| {
        let vote = simulation.inspect(voter).vote?;
        (vote.binding && Some(vote.term) == term).then_some(vote.candidate)
    };
    let possible_votes = tally.voters.iter().filter(|&&(voter, status)| match (status, vote_of(voter)) {
        (VoterStatus::Counted, _) => true,
        (_, Some(to)) => to == candidate,
        (VoterStatus::Rejected, None) => false,
        (VoterStatus::Pending, None) => is_live(kernel, kernel.topology.slot(voter)),
    });
    possible_votes.count() >= usize::from(tally.needed)
}

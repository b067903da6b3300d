//! Conditions that a script entry can wait for. They are evaluated after every event.

use crate::sim::cluster::term_and_role::{Role, Term};
use crate::sim::facts::TransitionKind;
use crate::sim::{Job, Micros, Node, NodeSet, ProcessId, Simulation, VoterStatus, WorkerStage, WriteOutcome};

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
    /// A running scheduler has claimed a run, and hasn't called the billing service yet.
    RunClaimed,
    /// A running scheduler has called the billing service, and hasn't recorded the result yet.
    InvoiceSent,
    /// Since the previous entry, this has happened to each of the nodes or, if there are none, to the cluster.
    Transition(TransitionKind, NodeSet),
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
    ("run claimed", Condition::RunClaimed),
    ("invoice sent", Condition::InvoiceSent),
];

impl Condition {
    /// Whether the condition holds now. `Elected` ignores the run's first `prior_tenures` periods of leadership.
    /// `Quiet` and `Transition` depend on when the wait began, which the caller must track, and are always false here.
    pub fn holds(self, simulation: &dyn Simulation, prior_tenures: usize) -> bool {
        let facts = simulation.facts();
        match self {
            Condition::Elected => {
                let mut ongoing = facts.tenures().iter().skip(prior_tenures).filter(|tenure| tenure.until.is_none());
                ongoing.any(|tenure| facts.running_leaders().contains(tenure.process))
            }
            Condition::Leader => !facts.running_leaders().is_empty(),
            Condition::Leaderless => facts.running_leaders().is_empty(),
            Condition::TwoLeaders => facts.has_rival_claims(),
            Condition::QuorumFollows => facts.has_followed_leader(),
            Condition::SplitVote => is_split_vote(simulation),
            Condition::Violation => simulation.invariants().iter().any(|status| status.verdict.violation().is_some()),
            Condition::Working(writes) => {
                is_leader_working(simulation) && simulation.store().stats.accepted >= u64::from(writes)
            }
            Condition::WriteRejected => simulation.store().stats.rejected > 0,
            Condition::StoreCorrupted => simulation.store().stats.corrupted > 0,
            Condition::RunClaimed => has_scheduler(simulation, |stage| matches!(stage, WorkerStage::Billing { .. })),
            Condition::InvoiceSent => {
                has_scheduler(simulation, |stage| matches!(stage, WorkerStage::Processing { finishes: true, .. }))
            }
            Condition::Quiet(_) | Condition::Transition(..) => false,
        }
    }

    /// Like `holds`, but also ignores the writes that the store handled up to the time `since`.
    pub(crate) fn holds_since(self, simulation: &dyn Simulation, prior_tenures: usize, since: Option<Micros>) -> bool {
        let has_new_write = |outcomes: &[WriteOutcome]| {
            let mut writes = simulation.store().ledger.iter();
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

fn has_scheduler(sim: &dyn Simulation, is_at: fn(WorkerStage) -> bool) -> bool {
    sim.workload().job == Job::Invoices && sim.nodes().any(|node| node.is_up() && is_at(node.work().stage()))
}

fn is_leader_working(sim: &dyn Simulation) -> bool {
    sim.leader()
        .map(|leader| sim.node(leader))
        .is_some_and(|leader| leader.is_up() && leader.work().is_about_to_write())
}

/// Whether the latest term has at least two live candidates, no leader, and too few votes left for a quorum. In
/// protocols that do not count votes, two competing candidates are enough.
fn is_split_vote(simulation: &dyn Simulation) -> bool {
    let live = || simulation.nodes().filter(|node| !node.is_down());
    let latest_term = live().filter_map(Node::term).max();
    let with_role = |role| live().filter(move |node| node.role() == role && node.term() == latest_term);
    with_role(Role::Leader).next().is_none()
        && with_role(Role::Candidate).nth(1).is_some()
        && !with_role(Role::Candidate).any(|node| can_win(simulation, node.id(), latest_term))
}

/// Whether the candidate can still reach a quorum. A vote is available if the voter is live, has not rejected the
/// candidate and has not voted in `term`.
fn can_win(simulation: &dyn Simulation, candidate: ProcessId, term: Option<Term>) -> bool {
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
        (VoterStatus::Pending, None) => !simulation.node(voter).is_down(),
    });
    possible_votes.count() >= usize::from(tally.needed)
}

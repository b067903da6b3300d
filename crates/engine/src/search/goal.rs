//! Search goals, and the monitor that detects when a run reaches one.

use super::election_conditions::{could_elect, last_interruption};
use crate::scenarios::Condition;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::{
    Changes, ClientRequest, InvariantStatus, Micros, RequestOutcome, Simulation, Tenure, Verdict, Violation,
    WriteOutcome, check_linearizability,
};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Goal {
    /// The search looks for a state in which the given condition holds, such as two nodes acting as leader.
    Condition(Condition),
    /// The search looks for a run that violates an invariant while the invariant's assumptions hold.
    Violation,
    /// The search looks for a run whose `reported_violation` is of the invariant `id`. If `partitioned` is set, a
    /// network partition must separate the two processes involved.
    Property { id: &'static str, partitioned: bool },
    /// The search looks for a run that loses a write that was already acknowledged to the client.
    LostWrite,
    /// The search looks for a run in which a client read returns a stale value, violating linearizability.
    StaleRead,
    /// The store accepts writes from two nodes while both believe they are the leader.
    TwoWriters,
    /// There is no leader for this long, although an election could have succeeded the whole time.
    LeaderlessFor(Micros),
    /// The search looks for a run in which at least this many terms have a split vote.
    SplitVotes(u32),
}

impl Goal {
    /// Whether this search goal can be reached only if leaders write to the shared store.
    pub fn needs_workload(self) -> bool {
        self == Goal::TwoWriters || matches!(self, Goal::Condition(condition) if condition.needs_workload())
    }
}

/// Checks after each simulation step whether a run has reached the search's goal, such as a lost write.
#[derive(Clone, Debug)]
pub struct GoalMonitor {
    goal: Goal,
    last_change: Micros,
    /// Since when there has been no leader although an election was possible.
    leaderless_since: Option<Micros>,
    /// The last term with a split vote, and the number of such terms.
    split_votes: (Option<Term>, u32),
    /// Number of answered reads at the last linearizability check.
    answered_reads: usize,
}

impl GoalMonitor {
    pub fn new(goal: Goal) -> GoalMonitor {
        GoalMonitor { goal, last_change: 0, leaderless_since: None, split_votes: (None, 0), answered_reads: 0 }
    }

    /// When the goal will be reached if nothing happens before then. A stuck cluster may have no further events.
    pub(crate) fn deadline(&self) -> Option<Micros> {
        let Goal::LeaderlessFor(duration) = self.goal else { return None };
        self.leaderless_since.map(|since| since.saturating_add(duration))
    }

    /// Returns true if the goal is reached. Call this after every step.
    pub(crate) fn observe(&mut self, simulation: &dyn Simulation, changes: &Changes) -> bool {
        match self.goal {
            Goal::Violation => changes.verdicts && reported_violation(simulation).is_some(),
            Goal::Property { id, partitioned } => {
                let is_wanted = |(status, violation): (&InvariantStatus, Violation)| {
                    let is_cut =
                        || matches!(violation.processes, [Some(a), Some(b)] if simulation.network().is_cut(a, b));
                    status.invariant.id == id && (!partitioned || is_cut())
                };
                changes.verdicts && reported_violation(simulation).is_some_and(is_wanted)
            }
            Goal::LostWrite => changes.leadership && simulation.clients().write_counts().lost > 0,
            Goal::StaleRead => {
                let is_answered = |request: &ClientRequest| matches!(request.outcome, RequestOutcome::Read { .. });
                let reads = simulation.clients().all().filter(|(_, request)| is_answered(request)).count();
                std::mem::replace(&mut self.answered_reads, reads) < reads
                    && !check_linearizability(simulation.clients()).stale_reads.is_empty()
            }
            Goal::TwoWriters => simulation.facts().has_rival_claims() && has_two_writers(simulation),
            Goal::Condition(Condition::Quiet(duration)) => {
                let was_quiet = simulation.now() - self.last_change >= duration;
                if changes.leadership {
                    self.last_change = simulation.now();
                }
                was_quiet
            }
            Goal::Condition(condition) => condition.holds(simulation, 0),
            Goal::LeaderlessFor(_) => {
                let lasted = self.deadline().is_some_and(|deadline| simulation.now() >= deadline);
                let is_leaderless = Condition::Leaderless.holds(simulation, 0) && could_elect(simulation);
                let since = || self.leaderless_since.unwrap_or(simulation.now()).max(last_interruption(simulation));
                self.leaderless_since = is_leaderless.then(since);
                lasted
            }
            Goal::SplitVotes(count) => {
                if Condition::SplitVote.holds(simulation, 0) {
                    let term = simulation.facts().highest_term();
                    if self.split_votes.1 == 0 || self.split_votes.0 != term {
                        self.split_votes = (term, self.split_votes.1 + 1);
                    }
                }
                self.split_votes.1 >= count
            }
        }
    }
}

/// The violation that the run's headline reports: the first violated invariant in the protocol's list. Ignores
/// violations that occurred while an invariant's assumptions did not hold.
pub fn reported_violation(simulation: &dyn Simulation) -> Option<(&InvariantStatus, Violation)> {
    simulation.invariants().iter().find_map(|status| match status.verdict {
        Verdict::Violated(violation) => Some((status, violation)),
        _ => None,
    })
}

fn has_two_writers(sim: &dyn Simulation) -> bool {
    let open_tenures: Vec<&Tenure> = sim.facts().open_tenures().collect();
    let wrote = |tenure: &Tenure, since: Micros| {
        let rows = sim.store().ledger.iter().rev().take_while(|row| row.at >= since);
        rows.filter(|row| row.outcome != WriteOutcome::Rejected).any(|row| row.writer == tenure.process)
    };
    open_tenures.iter().enumerate().any(|(index, one)| {
        open_tenures[..index].iter().any(|other| {
            let since = one.from.max(other.from);
            wrote(one, since) && wrote(other, since)
        })
    })
}

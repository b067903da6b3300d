//! What has happened in a run: tenures, outages, elections, violations and the fate of each write.
//!
//! Start from `sim.facts()`, which returns [`Facts`]. Definitions of leaders, outages and overlaps belong here.
//! Facts rewind with the run, and outlast its bounded event history.
//!
//! # Which nodes lead?
//!
//! | Method | Includes a paused leader | Includes a [suspended](Standing::SuspendedLeader) one | Used by |
//! |---|---|---|---|
//! | [`Facts::claimed_leaders`] | Yes | Yes | Tenures, the Lab, the timeline, grading, embed events |
//! | [`Facts::acting_leaders`] | Yes | No | [`Facts::overlaps`], the headline, Compare |
//! | [`Facts::running_leaders`] | No | Yes | Script conditions, counterexamples |
//!
//! For one node, ask for its [`Standing`].
//!
//! # When can no write commit?
//!
//! [`Facts::writability`] says whether one could commit now, and [`Facts::write_outages`] when none could. State a cost
//! in these terms wherever the nodes replicate writes.
//!
//! # When is there no leader?
//!
//! Use [`Facts::outages`] unless you need one of the other published numbers.
//!
//! | Method | The cluster lacks | Published as |
//! |---|---|---|
//! | [`Facts::outages`] | Where nodes form quorums, a leader with a reachable quorum of followers. Elsewhere, any working leader, even an isolated one. | `outages`, `unavailable_us`, the Lab's `unavailable` |
//! | [`Facts::periods_without_majority`] | A running leader that a reachable majority follows, even in Bully and Ring | The goal `unavailable` |
//! | [`Facts::time_without_followed_leader`] | A running leader that a majority believes in, reachable or not | `majority_leaderless_us`, the Lab's `leaderless` |
//! | [`Facts::time_without_running_leader`] | A running leader | `leaderless_us`, and `leaderless` in lessons |
//! | [`Facts::vacant_since`] | Even a paused leader | A counterexample's consequence |
//! | [`LeaderChanges::longest_failover`] | A followed leader that reaches a majority or its service | The goal `failover under` |
//!
//! # When are facts recorded?
//!
//! Every run tracks tenures. Outages and elections need a history, however short. The transitions that script triggers
//! read are tracked only in a run that uses such a trigger.

mod acknowledgments;
mod app;
mod availability;
mod candidacies;
mod charges;
mod commits;
mod elections;
mod leader_changes;
mod leaders;
mod leadership;
mod lendable;
mod loss_detector;
mod message_counts;
mod periods;
mod reach;
mod recorded;
mod slow_commits;
mod standing;
mod step;
mod step_downs;
mod tenures;
mod transitions;
mod verdicts;
mod writability;
mod writes;

pub use app::{AppFacts, AppRequest, RequestFate};
pub use availability::Outage;
pub use candidacies::{Candidacies, Candidacy, CandidacyAnswer, Motive};
pub use charges::ChargeFate;
pub use commits::Commits;
pub use elections::{Election, Elections, Winner};
pub use leader_changes::LeaderChanges;
pub(crate) use leadership::Leadership;
pub(crate) use lendable::Lendable;
pub use message_counts::MessageCounts;
pub use periods::{Period, Periods};
pub(crate) use recorded::RecordedFacts;
pub use standing::Standing;
pub(crate) use step::{Step, has_purpose};
pub use step_downs::{StepDown, StepDownCause};
pub use tenures::{IssuedToken, Tenure};
pub use transitions::{Transition, TransitionKind};
pub use writability::{Missing, Writability, WriteOutage};
pub use writes::{Fate, UncommittedEntry, Write, Writes};

use super::{Kernel, Simulation};

/// What has happened in a run up to its current time, from `sim.facts()`. The [module](self) compares the definitions.
///
/// Outages and elections are recorded only in a run that has a history. A
/// [`Player`](crate::playback::player::Player) has one, as does a run from
/// [`Scenario::open_with_history`](crate::scenarios::Scenario::open_with_history) with any limit above 0.
#[derive(Clone, Copy)]
pub struct Facts<'a> {
    sim: &'a dyn Simulation,
    kernel: &'a Kernel,
}

/// # What has happened
impl dyn Simulation {
    /// The run's tenures, outages, elections and writes so far.
    #[inline]
    pub fn facts(&self) -> Facts<'_> {
        Facts { sim: self, kernel: self.kernel() }
    }
}

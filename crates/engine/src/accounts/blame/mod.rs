//! Decides the [`Cause`] of a failover. The aim is a set of faults that deposes the leader by itself, and no bystanders.
//!
//! 1. If the leader is stopped or disconnected, [`failure`] names the crashes, pauses and cuts that make it so (`breaks`).
//! 2. Otherwise, `quorum`, `ranking` or `service` finds the processes that gave up on it. Each of them either obeyed
//!    an action (`doubts`, `orders`) or timed out. For a timeout, `silence` names what kept the messages away.
//! 3. Until the loss is noticed, [`amend`] adds any further fault that stops or disconnects the leader in another way.
//!
//! Two processes are *connected* if both run and neither direction of their link is cut. Packet loss, dropped messages
//! and delays never disconnect them, however severe, and so lead to step 2.

mod breaks;
mod doubts;
mod faults;
pub(super) mod orders;
pub(super) mod quorum;
pub(super) mod ranking;
pub(super) mod service;
mod silence;

pub(super) use breaks::{breaks_since, needed, repairs_since, separating, stopping};
pub(super) use doubts::{explain_doubt, tenure_start};
pub use faults::Faults;
pub(super) use silence::{Blame, Wait};

use super::Moment;
use super::failover::{Cause, Failover, Problem};
use crate::sim::ProcessId;

/// The cause of a `problem` that is plain from the state of the processes and links.
pub(super) fn failure(now: Moment, leader: ProcessId, problem: Problem) -> Cause {
    let sim = now.sim;
    let faults = match problem {
        Problem::NoQuorum { .. } => needed(sim, &|only| !sim.is_quorum(leader, only.connected_nodes(leader))),
        Problem::NoService => needed(sim, &|only| !service::reaches_majority(sim, leader, &|a, b| only.connects(a, b))),
        Problem::CutOff(followers) => ranking::cutting_off(now, leader, followers),
        Problem::Rival(rival) => ranking::reuniting(sim, leader, rival),
        _ => stopping(sim, leader),
    };
    Cause { problem, faults }
}

/// Adds the step's action to the cause, if it has given the lost `leader` a new `problem`. Nothing is worse than a crash.
pub(super) fn amend(now: Moment, failover: &mut Failover, leader: ProcessId, problem: Problem) {
    let cause = &mut failover.cause;
    if problem.id() != cause.problem.id() && cause.problem != Problem::Crashed {
        cause.problem = problem;
        cause.faults.merge(&failure(now, leader, problem).faults);
    }
}

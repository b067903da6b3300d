//! Decides the [`Cause`] of a failover. Replayed alone, the named faults should depose the leader, and none of them should
//! be irrelevant. The rules are estimates. Their thresholds were tuned against a test that checks both by replay.
//!
//! 1. If the leader is stopped or disconnected, [`failure`] names the crashes, pauses and cuts that make it so (`breaks`).
//!    If it has met a rival in a ranking, that is `ranking::reunion`.
//! 2. Otherwise, `deposed` in `quorum`, `ranking` or `service` finds the processes that gave up on it, and asks why
//!    (`suspicions`). Most have obeyed an action (`orders`), or missed messages that a fault kept away (`silence`).
//!    After an earlier failover, a node may also have been left out of its election (`skips`), or have acted on an old
//!    message (`trail`).
//! 3. The strategies can amend that cause with:
//!    - another failure of the leader ([`amend`], `service::crashed_while_blocked`), or one while it reconnects,
//!    - an earlier fault that would soon have deposed it anyway ([`head_start`]),
//!    - a change of the voters (`quorum::reconfiguration` and `removal`),
//!    - timeouts forced at the same instant (`orders::forced_at`),
//!    - the repair of a service that only then dismisses the leader.
//!
//!    They [`revise`] it if the leader recovers, and other faults then depose it.
//!
//! `absence` blames a stall. `pace` names the faults that only changed the timing. They are told in other rows, unless the cause has them too.
//!
//! Two processes are *connected* if both run and neither direction of their link is cut or in TCP's backoff. Packet loss, dropped messages
//! and delays never disconnect them, however severe, and so lead to step 2. A leader is *disconnected* if it isn't
//! connected to a quorum or to its service. In a ranking, it is if a follower can't hear it even through other nodes.

pub(super) mod absence;
mod breaks;
mod faults;
pub(super) mod orders;
pub(super) mod pace;
pub(super) mod quorum;
pub(super) mod ranking;
pub(super) mod service;
mod silence;
mod skips;
mod suspicions;
mod trail;

pub(super) use breaks::{breaks_since, needed, repairs_since, separating, stopping};
pub use faults::Faults;
pub(super) use silence::{Blame, Wait};
pub(super) use skips::Skips;
pub(super) use suspicions::{explain_suspicion, tenure_start};

use super::Moment;
use super::failover::{Cause, Failover, Problem};
use crate::sim::ProcessId;
use crate::sim::journal::{Detection, Mark};

/// The cause of a `problem` that is plain from the state of the processes and links.
pub(super) fn failure(now: Moment, leader: ProcessId, problem: Problem) -> Cause {
    let sim = now.sim;
    let faults = match problem {
        Problem::NoQuorum { .. } => needed(sim, &|only| !sim.is_quorum(leader, only.connected_nodes(leader))),
        Problem::NoService => needed(sim, &|only| !service::reaches_majority(sim, leader, &|a, b| only.connects(a, b))),
        Problem::CutOff(followers) => ranking::cutting_off(now, leader, followers),
        Problem::Rival(rival) => return ranking::reunion(now, leader, rival),
        _ => stopping(sim, leader),
    };
    Cause { problem, faults }
}

/// Records a new `problem` of a `leader` whose loss is still unnoticed. It replaces any other kind of problem but
/// a crash or a handover, and then adds its faults. A fault that came and went in between is dropped.
pub(super) fn amend(now: Moment, failover: &mut Failover, leader: ProcessId, problem: Problem) {
    let cause = &mut failover.cause;
    if problem.id() != cause.problem.id() && !matches!(cause.problem, Problem::Crashed | Problem::Handover) {
        let lasting = breaks_since(now.sim, now.sim.now(), &|_, _| true);
        cause.problem = problem;
        cause.faults = cause.faults.filter(|it| it.mark <= failover.began || lasting.contains(it));
        cause.faults.merge(&failure(now, leader, problem).faults);
    }
}

/// For a `failover` whose `leader` had carried on, and is now lost after all, for a `cause` with other faults. If those came
/// first, or if another leader had failed, the earlier failure did no lasting harm. Otherwise, it began the silence.
pub(super) fn revise(now: Moment, failover: &mut Failover, leader: ProcessId, cause: Cause) {
    let Some(last_fault) = cause.faults.all().last() else { return };
    if failover.win.is_some() && !failover.is_recovery() || cause.faults.intersects(&failover.cause.faults) {
        return;
    }
    if last_fault.mark < failover.began || failover.previous != Some(leader) {
        failover.previous = Some(leader);
        failover.cause = cause;
        failover.start_clock(now.sim, Mark { at: tenure_start(now.sim, leader), ..Mark::default() });
    } else {
        failover.cause.faults.merge(&cause.faults);
    }
}

/// Adds the earlier faults that suffice for the timeout by which the loss has just been noticed, if over a third of that
/// wait had passed when the leader failed. `deposes_alone` says whether one such timeout is enough to lose a leader.
pub(super) fn head_start(
    now: Moment,
    failover: &mut Failover,
    deposes_alone: fn(Moment, ProcessId, Detection) -> bool,
) {
    let timed_out = now.detection.filter(|&it| failover.detection == Some(it) && it.means.timeout().is_some());
    let Some((detection, leader)) = timed_out.zip(failover.previous) else { return };
    let wait = Wait::before(now.sim, detection);
    if wait.since + (now.sim.now() - wait.since) / 3 < failover.since.at
        && deposes_alone(now, leader, detection)
        && let Some(blame) = (now.rules.explain_timeout)(wait, leader)
    {
        failover.cause.faults.merge(&blame.sufficient.filter(|it| it.mark < failover.since));
    }
}

//! Why a leader has lost its place at a service. Each algorithm's `explain_timeout` says which links it relies on.

use super::trail::late_prompt;
use super::{Blame, Faults, Wait, stopping};
use crate::accounts::Moment;
use crate::accounts::failover::{Cause, Failover, Problem};
use crate::sim::journal::{Detection, Mark, Means};
use crate::sim::{ProcessId, Simulation};

/// Whether `node` `connects` to a server that connects to a majority of the servers.
pub fn reaches_majority(
    sim: &dyn Simulation,
    node: ProcessId,
    connects: &dyn Fn(ProcessId, ProcessId) -> bool,
) -> bool {
    let topology = sim.topology();
    let peers = |server| topology.servers().filter(|&peer| connects(server, peer)).count();
    topology.servers().any(|server| connects(node, server) && 2 * peers(server) > topology.servers.into())
}

/// Adds the crash of a `leader` that might have come back, because no node could take over.
pub fn crashed_while_blocked(now: Moment, failover: &mut Failover, leader: ProcessId) {
    if now.step.is_action() && failover.current_stall().is_some() && now.sim.node(leader).is_down() {
        failover.cause.faults.merge(&stopping(now.sim, leader));
    }
}

/// For a `leader` that runs and is connected. The first `detection` is its own step-down, or its expiry elsewhere.
pub fn deposed(now: Moment, leader: ProcessId, detection: Option<Detection>) -> Cause {
    let sim = now.sim;
    let late_news = || late_prompt(sim, sim.journal().reactions().next_back().filter(|it| it.mark == Mark::now(sim))?);
    let ordered_or = |problem: Problem| now.order.cloned().or_else(late_news).unwrap_or(problem.into());
    let Some(detection) = detection else { return ordered_or(Problem::Displaced) };
    let reaction = sim.journal().reactions().rfind(|it| it.mark == detection.mark);
    if let Some(order) = reaction.and_then(|it| it.order.as_ref()) {
        return Cause { problem: Problem::Forced(leader), faults: Faults::of([order]) };
    }
    let wait = Wait::before(sim, detection);
    // An order during the wait is the better explanation, unless a timer ran out that was bound to.
    let is_ordered = now.order.is_some_and(|it| it.faults.all().iter().any(|order| order.mark.at > wait.since));
    let blame = (now.rules.explain_timeout)(wait, leader)
        .filter(|it| !is_ordered || it.is_certain && detection.timer_set.is_some());
    let blame = blame.filter(|it| it.is_certain || late_news().is_none());
    match (detection.means, blame) {
        (Means::Rebalance, _) => Problem::NotPreferred.into(),
        (Means::Ordered | Means::Vacant | Means::OwnLease, _) => ordered_or(Problem::Displaced),
        (Means::SteppedDown(cause), None) => ordered_or(Problem::SteppedDown(cause)),
        (Means::SteppedDown(_), Some(Blame { silence, faults, .. })) => {
            Cause { problem: Problem::Unanswered(silence), faults }
        }
        (_, None) => ordered_or(Problem::Unheard(detection.process, wait.unexplained().silence)),
        (_, Some(Blame { silence, faults, .. })) => {
            Cause { problem: Problem::Unheard(detection.process, silence), faults }
        }
    }
}

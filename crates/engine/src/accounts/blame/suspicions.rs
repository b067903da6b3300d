//! Explains why a node gave up on a leader that was running and connected.

use super::breaks::stops_since;
use super::trail::late_prompt;
use super::{Blame, Faults, Wait};
use crate::accounts::Moment;
use crate::accounts::failover::{Cause, Problem};
use crate::sim::facts::StepDownCause;
use crate::sim::journal::{Impairment, Means, Reaction};
use crate::sim::network::message::Shape;
use crate::sim::{Fault, Micros, ProcessId, Simulation};

/// When `leader` last took over, before this instant.
pub fn tenure_start(sim: &dyn Simulation, leader: ProcessId) -> Micros {
    // An open tenure can be far back in the list.
    let mut tenures = sim.facts().open_tenures().chain(sim.facts().tenures().iter().rev());
    tenures.find(|it| it.process == leader && it.from < sim.now()).map_or(0, |it| it.from)
}

/// Why the node of the reaction `first` began its spell without a leader.
pub fn explain_suspicion(now: Moment, leader: ProcessId, first: &Reaction) -> Option<Cause> {
    let sim = now.sim;
    let suspicion = first.suspicion?;
    let node = first.node;
    let elected_at = tenure_start(sim, leader);
    let wait = Wait::before(sim, suspicion);
    let blame_since = |since| (now.rules.explain_timeout)(Wait { since, ..wait }, leader);
    // A node that was told to forget its leader follows it again at the next heartbeat, unless that is kept away.
    let has_forgotten = first.order.as_ref().is_some_and(|it| matches!(it.action.fault, Fault::ForgetLeader(_)));
    let misses_heartbeats = has_forgotten && blame_since(first.mark.at).is_some();
    let (problem, mut faults) = match suspicion.means {
        Means::SteppedDown(StepDownCause::Ordered) if node == leader => (Problem::Handover, Faults::default()),
        Means::SteppedDown(cause) if node == leader => (Problem::SteppedDown(cause), Faults::default()),
        Means::Ordered if first.mark.at > elected_at && !misses_heartbeats => {
            (Problem::Forced(node), Faults::default())
        }
        Means::Started if first.mark.at > elected_at && first.order.is_some() => {
            let crash = stops_since(sim, first.mark.at - 1, node);
            (Problem::Joined(node), crash.filter(|it| it.mark.at > elected_at))
        }
        _ if node == leader => return None,
        Means::Message(_)
            if !sim.has_terms()
                && let Some(cause) = late_prompt(sim, first) =>
        {
            return Some(cause);
        }
        means => {
            // A wait that began under an earlier leader counts from this one's win, but for at least one timeout.
            let since = wait.since.max(elected_at.min(sim.now().saturating_sub(sim.failover_rules().timeout)));
            let Blame { silence, mut faults, .. } = match (blame_since(since), means) {
                (Some(blame), _) => blame,
                // A candidate without a leader is also waiting for an answer.
                (None, Means::Leaderless(_)) if let Some(blame) = (Wait { since, ..wait }).for_replies(leader) => blame,
                (None, _)
                    if means.timeout().is_some()
                        && (first.old_leader == Some(leader) || sim.facts().last_fault_at() == 0) =>
                {
                    wait.unexplained()
                }
                (None, _) => return None,
            };
            let repairs = awaited_repairs(sim, leader, first, &faults);
            faults.merge(&repairs);
            let has_returned = repairs.all().iter().any(|it| it.mark > first.mark);
            let problem = if has_returned { Problem::Returned(node) } else { Problem::Unheard(node, silence) };
            return Some(Cause { problem, faults });
        }
    };
    faults.merge(&Faults::of(&first.order));
    Some(Cause { problem, faults })
}

/// The repairs of these `faults` without which the node couldn't have challenged the leader. It can get around a single
/// cut or lossy link, unless it deposes the leader by rejecting a heartbeat on that link.
fn awaited_repairs(sim: &dyn Simulation, leader: ProcessId, first: &Reaction, faults: &Faults) -> Faults {
    let delivery = sim.kernel().facts.step.delivery;
    let has_rebuffed = delivery
        .is_some_and(|it| (it.message.from, it.message.to) == (first.node, leader) && it.shape != Shape::Request);
    let kept_away = |it: &&Impairment| {
        let is_total = |fault: &Fault| !matches!(fault, Fault::CutLink { .. }) || has_rebuffed;
        it.is_break() && it.fault.as_ref().is_some_and(|fault| faults.contains(fault) && is_total(&fault.action.fault))
    };
    let own = sim.journal().all_impairments().filter(|&(from, to, _)| from == first.node || to == first.node);
    let reversals = faults.all().iter().filter_map(|it| sim.journal().reversal_of(it));
    let reopenings = reversals.filter(|it| has_rebuffed && it.mark > first.mark);
    Faults::of(own.map(|(.., it)| it).filter(kept_away).flat_map(|it| &it.repair).chain(reopenings))
}

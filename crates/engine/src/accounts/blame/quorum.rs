//! Why a quorum has left a leader that runs and is connected.

use super::breaks::{Only, needed_among, stops_since};
use super::{Blame, Faults, Wait, explain_suspicion, tenure_start};
use crate::accounts::Moment;
use crate::accounts::failover::{Cause, Problem, Silence};
use crate::sim::facts::StepDownCause;
use crate::sim::journal::{Detection, Mark, Means, Reaction};
use crate::sim::{Members, NodeSet, ProcessId, QuorumKind, Role, Simulation};

/// The cause, and who noticed. The loss goes back to the reaction `first`.
pub fn deposed(now: Moment, leader: ProcessId, first: Option<&Reaction>) -> (Cause, Option<Detection>) {
    let sim = now.sim;
    let suspicion = first.and_then(|it| it.suspicion);
    let has_timed_out = suspicion.is_some_and(|it| it.process == leader && is_timeout(it.means));
    let obeys = suspicion.is_none_or(|it| {
        it.means == Means::Message(leader)
            || it.process == leader && !(has_timed_out && sim.members_of(leader).may_vote(leader))
    });
    if let Some(order) = now.order.filter(|_| obeys) {
        let as_ordered = |it: Detection| {
            if sim.node(it.process).role() == Role::Follower { it } else { Detection { means: Means::Ordered, ..it } }
        };
        let detection = suspicion.map(as_ordered).filter(|it| it.means != Means::SteppedDown(StepDownCause::Ordered));
        return (order.clone(), detection);
    }
    let unexplained = Cause { problem: Problem::Displaced, faults: Faults::of(&sim.current_action()) };
    let own =
        first.and_then(|it| explain_suspicion(now, leader, it)).or_else(|| now.order.cloned()).unwrap_or(unexplained);
    let cause = match suspicion {
        Some(suspicion) if has_timed_out => lacked_replies(now, suspicion).unwrap_or(own),
        Some(suspicion) if suspicion.process == leader || deposes_alone(now, leader, suspicion) => own,
        _ => deserted(now, leader, own),
    };
    // Of several challengers, the earliest noticed. Where one is too few, the one that cost the quorum did.
    let last_fault = cause.faults.all().last().map_or(0, |fault| fault.mark.at);
    let others = sim.topology().nodes().filter(|&node| sim.facts().takes_part(node));
    let challenges = others
        .filter_map(|node| own_suspicion(sim, node, leader)?.suspicion)
        .filter(|&it| deposes_alone(now, leader, it));
    (cause, challenges.chain(suspicion).filter(|it| it.mark.at >= last_fault).min_by_key(|it| it.mark))
}

/// The change of the voters, if `leader` would still have a quorum of the `original` ones. It joins any other cause,
/// unless the node that made the `detection` needed no help.
pub fn reconfiguration(now: Moment, leader: ProcessId, original: Members, detection: Option<Detection>) -> Faults {
    let sim = now.sim;
    let voters = sim.members_of(leader).voters;
    let left = voters & sim.nodes_where(|node| node.id() != leader && !follows(sim, node.id(), leader));
    let matters = voters != original.voters
        && original.is_majority(sim.node(leader).connected_nodes() - left)
        && !detection.is_some_and(|it| deposes_alone(now, leader, it));
    let change = now.order.filter(|it| matters && it.problem == Problem::Reconfigured);
    change.map(|it| it.faults.clone()).unwrap_or_default()
}

pub fn follows(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> bool {
    sim.node(node).known_leader() == Some(leader) && sim.node(node).role() != Role::Candidate
}

/// Whether a leader stepped down for lack of replies. A protocol's `Stated` reason is a lease or a limit that ran out.
fn is_timeout(means: Means) -> bool {
    matches!(means, Means::SteppedDown(StepDownCause::LostQuorum { .. } | StepDownCause::Stated(_)))
}

/// A Raft candidate deposes the leader by raising its term. A Paxos proposer does so by rejecting a heartbeat, so their
/// link must let some messages through. Otherwise, and with PreVote and in Zab, the other voters need reasons of their own.
pub fn deposes_alone(now: Moment, leader: ProcessId, suspicion: Detection) -> bool {
    let mut candidacies = now.sim.facts().candidacies().recent().iter();
    let first = candidacies.find(|it| it.node == suspicion.process && it.step >= suspicion.mark.event);
    let passes = |from, to| !now.sim.network().drops_everything(from, to) && !now.sim.filters_out(from, to);
    match first.and_then(|it| it.asks_for).filter(|_| now.rules.counts_votes) {
        Some(QuorumKind::Promises) => passes(leader, suspicion.process) && passes(suspicion.process, leader),
        asks_for => asks_for == Some(QuorumKind::Votes),
    }
}

/// The leader has stepped down, because too few voters answered it.
fn lacked_replies(now: Moment, step_down: Detection) -> Option<Cause> {
    let leader = step_down.process;
    let wait = Wait::before(now.sim, step_down);
    let peers = now.sim.topology().nodes().filter(|&node| node != leader);
    let silences = peers.filter_map(|node| Some(wait.for_replies(node)?.silence));
    // The faults speak for themselves where a voter is stopped or cut off, so the words describe another one.
    let silence = silences.min_by_key(|it| matches!(it, Silence::Stopped(_) | Silence::Cut))?;
    let faults = break_quorum(now, leader, &|node| wait.for_replies(node));
    Some(Cause { problem: Problem::Unanswered(silence), faults })
}

/// Too many voters have left the leader or stopped hearing from it, each for its own reason. `one` is such a reason.
fn deserted(now: Moment, leader: ProcessId, one: Cause) -> Cause {
    // A voter's loyalty, such as a lease that it has granted, can end before its own timer does.
    let since = now.sim.now().saturating_sub(now.sim.failover_rules().timeout);
    let faults = break_quorum(now, leader, &|waiter| Wait::new(now.sim, waiter, since).for_heartbeats(leader));
    if faults.is_empty() { one } else { Cause { faults, ..one } }
}

/// The faults that leave `leader` without a quorum:
///
/// 1. one fault that suffices for all of the silences, as `Blame::together` finds it,
/// 2. or else those that are needed, if a voter is lost once it is disconnected, has left or was `silenced` for certain,
/// 3. or else, because chance had a part, all that silenced a voter.
fn break_quorum(now: Moment, leader: ProcessId, silenced: &dyn Fn(ProcessId) -> Option<Blame>) -> Faults {
    let sim = now.sim;
    let left = |node| {
        let faults = match own_suspicion(sim, node, leader) {
            Some(suspicion) => explain_suspicion(now, leader, suspicion)?.faults,
            None if follows(sim, node, leader) => return None,
            // A restarted voter has no leader until the next heartbeat.
            None => stops_since(sim, tenure_start(sim, leader), node),
        };
        (!faults.is_empty()).then(|| Blame { faults, is_certain: true, ..Blame::default() })
    };
    let peers = sim.topology().nodes().filter(|&node| node != leader);
    let (voters, blames): (Vec<ProcessId>, Vec<Blame>) =
        peers.flat_map(|node| [left(node), silenced(node)].into_iter().flatten().map(move |it| (node, it))).unzip();
    let Some(all) = Blame::together(&blames) else { return Faults::default() };
    if !all.sufficient.is_empty() {
        return all.faults;
    }
    let lost = |only: &Only| -> NodeSet {
        voters
            .iter()
            .zip(&blames)
            .filter(|(_, it)| it.is_certain && it.follows_from(only.faults))
            .map(|(&node, _)| node)
            .collect()
    };
    let faults =
        needed_among(sim, &all.faults, &|only| !sim.is_quorum(leader, only.connected_nodes(leader) - lost(only)));
    if faults.is_empty() { all.faults } else { faults }
}

/// How `node` came to leave `leader`, if it has.
fn own_suspicion(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> Option<&Reaction> {
    sim.journal()
        .first_suspicion(node, Mark::now(sim), tenure_start(sim, leader))
        .filter(|_| !follows(sim, node, leader))
}

//! Why a quorum has left a leader that runs and is connected.

use super::breaks::{Only, needed_among, stops_since};
use super::trail::trail;
use super::{Blame, Faults, Wait, explain_suspicion, tenure_start};
use crate::accounts::Moment;
use crate::accounts::failover::{Cause, Problem, Silence};
use crate::sim::facts::StepDownCause;
use crate::sim::journal::{Detection, Mark, Means, Reaction};
use crate::sim::{Members, NodeSet, ProcessId, QuorumKind, Role, Simulation};

/// The cause, and who noticed. The loss goes back to the reaction `first`.
pub fn deposed(now: Moment, leader: ProcessId, first: Option<&Reaction>) -> (Cause, Option<Detection>) {
    let sim = now.sim;
    let first = first.and_then(|it| since_election(now, leader, it));
    let suspicion = first.and_then(|it| it.suspicion);
    if let Some(order) = now.order.filter(|_| suspicion.is_none_or(|it| follows_order(sim, leader, it))) {
        let as_ordered = |it: Detection| {
            let node = sim.node(it.process);
            if node.is_up() && node.role() == Role::Follower { it } else { Detection { means: Means::Ordered, ..it } }
        };
        let detection = suspicion.map(as_ordered).filter(|it| it.means != Means::SteppedDown(StepDownCause::Ordered));
        return (order.clone(), detection);
    }
    let own = first.and_then(|it| explain_suspicion(now, leader, it)).or_else(|| now.order.cloned());
    let own = own.unwrap_or(Cause { problem: Problem::Displaced, faults: Faults::of(&sim.current_action()) });
    let mut cause = match suspicion {
        Some(it) if it.process == leader && lacks_replies(it.means) => lacked_replies(now, it).unwrap_or(own),
        Some(it) if it.process == leader || deposes_alone(now, leader, it) => own,
        _ => deserted(now, leader, own),
    };
    let Some((noticed, problem)) = first_to_notice(now, leader, first, &cause) else { return (cause, None) };
    if matches!((cause.problem, problem), (Problem::Unheard(..), Problem::Unheard(..))) {
        cause.problem = problem;
    }
    (cause, Some(noticed))
}

/// The trail to `first` can end at the leader's own campaign, if a node has had no leader since. That node's next
/// timeout then takes its place.
fn since_election<'a>(now: Moment<'a>, leader: ProcessId, first: &'a Reaction) -> Option<&'a Reaction> {
    let elected_at = tenure_start(now.sim, leader);
    if first.node != leader || first.mark.at >= elected_at {
        return Some(first);
    }
    trail(now.sim, now.step.process?, elected_at).pop().filter(|it| it.mark.at > elected_at)
}

/// Whether a pending order explains this `suspicion`: the leader told the node to campaign, or gave up by itself. A leader
/// that lacked replies has a reason of its own, unless the order took its vote away.
fn follows_order(sim: &dyn Simulation, leader: ProcessId, suspicion: Detection) -> bool {
    let has_own_reason = lacks_replies(suspicion.means) && sim.members_of(leader).may_vote(leader);
    suspicion.means == Means::Message(leader) || suspicion.process == leader && !has_own_reason
}

/// The earliest suspicion since the `cause` was complete, and its problem. Besides `first`, only the challengers count
/// that the same faults turned against the leader, and that could each depose it.
fn first_to_notice(
    now: Moment,
    leader: ProcessId,
    first: Option<&Reaction>,
    cause: &Cause,
) -> Option<(Detection, Problem)> {
    let sim = now.sim;
    let last_fault = cause.faults.all().last().map_or(0, |fault| fault.mark.at);
    let own = first.and_then(|it| it.suspicion).filter(|it| it.mark.at >= last_fault);
    let challenge = |node| {
        let reaction =
            own_suspicion(sim, node, leader).filter(|it| it.mark.at >= last_fault && it.old_leader == Some(leader))?;
        let suspicion = reaction.suspicion.filter(|it| own.is_none_or(|own| it.mark < own.mark))?;
        let other = explain_suspicion(now, leader, reaction).filter(|it| it.faults.is_subset(&cause.faults))?;
        (sim.facts().takes_part(node) && deposes_alone(now, leader, suspicion)).then_some((suspicion, other.problem))
    };
    sim.topology().nodes().filter_map(challenge).min_by_key(|(it, _)| it.mark).or(own.map(|it| (it, cause.problem)))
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

/// Explains a silence that no fault does, if a `change` of the membership has made the leader stop sending to that node.
pub fn removal(sim: &dyn Simulation, leader: ProcessId, cause: &Cause, change: &Faults) -> Option<Cause> {
    let Problem::Unheard(node, Silence::Unknown) = cause.problem else { return None };
    (!sim.members_of(leader).may_vote(node)).then(|| Cause { problem: Problem::Removed(node), faults: change.clone() })
}

pub fn follows(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> bool {
    sim.node(node).known_leader() == Some(leader) && sim.node(node).role() != Role::Candidate
}

/// Whether a leader stepped down for lack of replies. A protocol's `Stated` reason is a lease or a limit that ran out.
fn lacks_replies(means: Means) -> bool {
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
    let silences = of_peers(now, leader, |node| wait.for_replies(node));
    let faults = break_quorum(now, leader, &silences);
    Some(Cause { problem: Problem::Unanswered(example(&silences, &faults)?.1), faults })
}

/// Too many voters have left the leader or stopped hearing from it, each for its own reason. `one` is such a reason.
fn deserted(now: Moment, leader: ProcessId, one: Cause) -> Cause {
    // A voter's loyalty, such as a lease that it has granted, can end before its own timer does.
    let since = now.sim.now().saturating_sub(now.sim.failover_rules().timeout);
    let silences = of_peers(now, leader, |waiter| {
        let wait = Wait::new(now.sim, waiter, since);
        // A Zab follower also waits for the leader's answers.
        let replies = || wait.for_replies(leader).filter(|it| it.is_certain && !now.rules.counts_votes);
        wait.for_heartbeats(leader).map(|it| if it.is_certain { it } else { replies().unwrap_or(it) })
    });
    let faults = break_quorum(now, leader, &silences);
    match example(&silences, &faults) {
        _ if faults.is_empty() => one,
        Some((node, silence)) if one.problem == Problem::Displaced || !one.faults.is_subset(&faults) => {
            Cause { problem: Problem::Unheard(node, silence), faults }
        }
        _ => Cause { faults, ..one },
    }
}

fn of_peers(now: Moment, leader: ProcessId, blame: impl Fn(ProcessId) -> Option<Blame>) -> Vec<(ProcessId, Blame)> {
    now.sim.topology().nodes().filter(|&node| node != leader).filter_map(|node| Some((node, blame(node)?))).collect()
}

/// One voter's silence to illustrate the named `faults`. A crash or a cut needs no illustration, so it comes last.
fn example(silences: &[(ProcessId, Blame)], faults: &Faults) -> Option<(ProcessId, Silence)> {
    let is_obvious = |it: &Blame| matches!(it.silence, Silence::Stopped(_) | Silence::Cut);
    let (node, blame) = silences.iter().min_by_key(|(_, it)| (!it.faults.is_subset(faults), is_obvious(it)))?;
    Some((*node, blame.silence))
}

/// The faults that leave `leader` without a quorum:
///
/// 1. the one fault that `Blame::together` finds behind all silent voters, unless an action has just cost the quorum,
/// 2. or else those that are needed, if a voter is lost once it is disconnected, has left or has one of the `silences` for certain,
/// 3. or else, because chance had a part, all that silenced a voter, and the action that has just cost the quorum.
fn break_quorum(now: Moment, leader: ProcessId, silences: &[(ProcessId, Blame)]) -> Faults {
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
    let (voters, blames): (Vec<ProcessId>, Vec<Blame>) =
        of_peers(now, leader, left).into_iter().chain(silences.iter().cloned()).unzip();
    let Some(all) = Blame::together(&blames) else { return Faults::default() };
    if !all.sufficient.is_empty() && sim.current_action().is_none() {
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
    if faults.is_empty() { Faults::of(all.faults.all().iter().chain(&sim.current_action())) } else { faults }
}

/// How `node` came to leave `leader`, if it has.
fn own_suspicion(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> Option<&Reaction> {
    sim.journal()
        .first_suspicion(node, Mark::now(sim), tenure_start(sim, leader))
        .filter(|_| !follows(sim, node, leader))
}

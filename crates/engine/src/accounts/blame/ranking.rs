//! Why a leader was lost where the highest ID leads. One node's suspicion is enough to start an election.

use super::trail::{late_prompt, reaction_before, trail};
use super::{Blame, Faults, Wait, explain_suspicion, needed, repairs_since, stopping, tenure_start};
use crate::accounts::Moment;
use crate::accounts::failover::{Cause, Problem, Silence, higher_ids};
use crate::sim::facts::StepDownCause;
use crate::sim::journal::{Detection, Means, Reaction};
use crate::sim::{NodeSet, ProcessId};

/// The faults that keep the messages of `leader` from these `followers`, directly and through other nodes.
pub(super) fn cutting_off(now: Moment, leader: ProcessId, followers: NodeSet) -> Faults {
    let sim = now.sim;
    // Bully relays nothing, but a higher ID that hears the leader keeps a node from taking over.
    let helps = |from, to| from == leader || now.rules.relays() || sim.labels().ids.is_higher(from, to);
    let mut faults = needed(sim, &|only| {
        let reached = sim.facts().within_reach(leader.into(), &|from, to| helps(from, to) && only.passes(from, to));
        (reached & followers).is_empty()
    });
    // An old cut matters again if this action has left a node behind it without a leader of its own.
    let is_follower = |it: ProcessId| it.is_node() && followers.contains(it);
    faults.merge(&Faults::of(&sim.current_action().filter(|it| it.action.target.is_some_and(is_follower))));
    faults
}

/// Two leaders have met. Names the latest of the repairs between them and of the faults that had blocked or delayed their
/// messages. Such a fault gives way to the action that undid it. Without any, it names what made one of them skip the other.
/// If only the rival's old messages are left, it also names what stopped that node.
pub(super) fn reunion(now: Moment, leader: ProcessId, rival: ProcessId) -> Cause {
    let sim = now.sim;
    let is_end = |node| node == leader || node == rival;
    let since = tenure_start(sim, leader).min(tenure_start(sim, rival));
    let mut faults = repairs_since(sim, since, &|from, to| is_end(from) && is_end(to));
    let still_leads = sim.facts().running_leaders().contains(rival);
    let recently = sim.now().saturating_sub(sim.failover_rules().timeout);
    for (waiter, sender) in [(leader, rival), (rival, leader)] {
        let wait = Wait::new(sim, waiter, recently);
        let blame = (now.rules.explain_timeout)(wait, sender).filter(|it| {
            matches!(it.silence, Silence::Cut | Silence::Lost(_) | Silence::Retransmitted | Silence::Delayed)
        });
        let causes = blame.iter().flat_map(|it| it.faults.all());
        faults.merge(&Faults::of(causes.map(|it| sim.journal().reversal_of(it).filter(|_| still_leads).unwrap_or(it))));
    }
    if !still_leads && now.rules.relays() {
        // A node that resumes passes on the heartbeats that waited during its pause.
        faults.merge(&repairs_since(sim, recently, &|from, to| from == to));
    }
    let problem = if still_leads { Problem::Rival(rival) } else { Problem::FormerRival(rival) };
    let skip = [rival, leader].into_iter().find_map(|it| now.skips.of(it));
    let mut faults = match skip {
        Some(blame) if faults.is_empty() => blame.faults.clone(),
        _ => Faults::of(faults.all().last()),
    };
    faults.merge(&stopping(sim, rival));
    Cause { problem, faults }
}

/// Why a `leader` that runs and is connected was lost, and who noticed.
///
/// A ring's leader steps down as soon as an election reaches it. A Bully coordinator answers the challenge and stays, so
/// it is lost only when another node wins.
pub fn deposed(now: Moment, leader: ProcessId) -> (Cause, Option<Detection>) {
    let sim = now.sim;
    let trail = trail(sim, now.step.process.unwrap_or(leader), tenure_start(sim, leader));
    let first = trail.last();
    let followed = sim.node(leader).known_leader().filter(|&it| it != leader && sim.node(it).is_leader());
    if let Some(rival) = followed.filter(|_| now.winner.is_none()) {
        return (reunion(now, leader, rival), None);
    }
    let rivalry = now.detection.filter(|it| matches!(it.means, Means::Rival(_) | Means::LowerRival(_)));
    let Some(suspicion) = rivalry.or(first.and_then(|it| it.suspicion)) else {
        return (Problem::Displaced.into(), None);
    };
    let wait = Wait::before(sim, suspicion);
    let mut cause = match suspicion.means {
        Means::Rival(rival) | Means::LowerRival(rival) if rival != leader => reunion(now, leader, rival),
        Means::SteppedDown(StepDownCause::LostQuorum { .. }) => {
            let Blame { silence, faults, .. } = unanswered(wait, sim.nodes_where(|node| node.id() != leader));
            Cause { problem: Problem::Unanswered(silence), faults }
        }
        _ => explain_election(now, leader, &trail).unwrap_or(Problem::Displaced.into()),
    };
    // A lower ID wins only if the leader and every node in between fail to answer it.
    if let Some(candidacy) = now.winner.and_then(|winner| sim.facts().candidacies().latest_of(winner)) {
        let wait = Wait::new(sim, candidacy.node, candidacy.from);
        let outranking = higher_ids(sim, candidacy.node) - higher_ids(sim, leader);
        let answers = |peer| if now.rules.relays() { wait.for_replies(peer) } else { wait.for_votes(peer) };
        let has_silenced = |it: &Blame| it.is_certain || !matches!(it.silence, Silence::Clock(_));
        let unexplained =
            outranking.nodes().filter_map(answers).filter(has_silenced).filter(|it| !it.follows_from(&cause.faults));
        let blame = Blame::together(&unexplained.collect::<Vec<_>>());
        cause.faults.merge(&blame.unwrap_or_default().faults);
    }
    let detection = match cause.problem {
        Problem::Returned(_) => now.detection,
        // An old message's own election belongs to an earlier failover.
        Problem::Outdated(_) => {
            trail.iter().rfind(|it| it.mark.at > tenure_start(sim, leader)).and_then(|it| it.suspicion)
        }
        Problem::Handover => Some(Detection { means: Means::Ordered, ..suspicion }),
        _ => repeated_suspicion(now, suspicion, &cause).or(Some(suspicion)),
    };
    (cause, detection)
}

/// The suspicion that started the deciding election, if the `cause` has a fault from after the `first` suspicion.
/// Until that fault, the node's elections left the leader in place.
fn repeated_suspicion(now: Moment, first: Detection, cause: &Cause) -> Option<Detection> {
    let last_fault = cause.faults.all().last().map(|it| it.mark).filter(|&mark| mark > first.mark)?;
    trail(now.sim, now.step.process?, last_fault.at).last()?.suspicion.filter(|it| it.mark > last_fault)
}

/// Why the last node of the `trail` started the election. The first of these that has any evidence is the cause:
///
/// 1. an action that the node obeyed, its return after a repair, or a message to it that was held up,
/// 2. the leader's own election, if it left out a node that has not followed the leader since,
/// 3. what held up this election, if it began before the leader won,
/// 4. what made the node follow a rival that it is connected to, or else what kept that rival's heartbeats away,
/// 5. what kept the leader's heartbeats or its announcement away,
/// 6. the same as 4 for any other rival, or else any message that was held up.
fn explain_election(now: Moment, leader: ProcessId, trail: &[&Reaction]) -> Option<Cause> {
    let sim = now.sim;
    let first = *trail.last()?;
    let earlier = sim.journal().reactions().rev().filter(|it| it.node == first.node && it.mark < first.mark);
    let was_electing = earlier.take_while(|it| !it.is_settled).any(|it| it.suspicion.is_some());
    let own = match explain_suspicion(now, leader, first) {
        Some(Cause { problem: Problem::Unheard(node, silence), faults })
            if was_electing || first.old_leader != Some(leader) =>
        {
            // The result is announced once, so a fault that ended soon after the win can have stopped it.
            let since = tenure_start(sim, leader).saturating_sub(sim.failover_rules().timeout);
            let earlier = faults.is_empty().then(|| (now.rules.explain_timeout)(Wait::new(sim, node, since), leader));
            let (silence, faults) = earlier.flatten().map_or((silence, faults), |it| (it.silence, it.faults));
            let problem = if higher_ids(sim, leader).contains(node) { Problem::Skipped } else { Problem::Unannounced };
            Some(Cause { problem: problem(node, silence), faults })
        }
        Some(cause) if !matches!(cause.problem, Problem::Unheard(..)) && !cause.faults.is_empty() => {
            return Some(cause);
        }
        own => own,
    };
    let held_up = || trail.iter().find_map(|it| late_prompt(sim, it));
    let rival = followed_rival(now, leader, first).filter(|_| !was_electing);
    left_out(now, leader, trail)
        .or_else(|| held_up().filter(|_| first.mark.at <= tenure_start(sim, leader)))
        .or_else(|| {
            rival
                .clone()
                .filter(|_| first.old_leader.is_some_and(|it| sim.node(first.node).connected_nodes().contains(it)))
        })
        .or_else(|| own.clone().filter(|it| !it.faults.is_empty()))
        .or(rival)
        .or_else(held_up)
        .or(own)
}

/// A skipped node challenges the leader itself. In a ring, it also keeps the heartbeats from the nodes behind it.
fn left_out(now: Moment, leader: ProcessId, trail: &[&Reaction]) -> Option<Cause> {
    let sim = now.sim;
    let first = trail.last()?;
    let could_be_skipped =
        if now.rules.relays() { sim.nodes_where(|it| it.id() != leader) } else { higher_ids(sim, leader) };
    let relays = sim.topology().nodes().filter(|_| now.rules.relays() && first.old_leader == Some(leader));
    trail.iter().rev().map(|it| it.node).chain(relays).find_map(|node| {
        let blame = now.skips.of(node)?;
        let mut own = sim.journal().reactions().filter(|it| it.node == node && it.mark < first.mark);
        let has_followed = own.any(|it| it.mark.at >= tenure_start(sim, leader) && it.leader == Some(leader))
            || reaction_before(sim, node, first.mark).is_some_and(|it| it.leader == Some(leader));
        let cause = Cause { problem: Problem::Skipped(node, blame.silence), faults: blame.faults.clone() };
        (could_be_skipped.contains(node) && !has_followed).then_some(cause)
    })
}

fn followed_rival(now: Moment, leader: ProcessId, first: &Reaction) -> Option<Cause> {
    let node = first.node;
    let rival = first.old_leader.filter(|&it| it != leader && it != node)?;
    reaction_before(now.sim, node, first.mark).and_then(|it| late_prompt(now.sim, it)).or_else(|| {
        let Blame { silence, faults, .. } =
            (now.rules.explain_timeout)(Wait::before(now.sim, first.suspicion?), rival)?;
        Some(Cause { problem: Problem::RivalUnheard { node, rival, silence }, faults })
    })
}

/// Any election deposes a ring's leader. In Bully, a node wins on its own only if no other node outranks it.
pub fn deposes_alone(now: Moment, leader: ProcessId, suspicion: Detection) -> bool {
    now.rules.relays() || (higher_ids(now.sim, suspicion.process) - leader.into()).is_empty()
}

/// What kept all of the `peers` from answering.
fn unanswered(wait: Wait, peers: NodeSet) -> Blame {
    let silences: Vec<Blame> = peers.nodes().filter_map(|peer| wait.for_replies(peer)).collect();
    Blame::together(&silences).unwrap_or_default()
}

//! Why a leader was lost where the highest ID leads. One node's suspicion is enough to start an election.

use super::{Blame, Faults, Wait, explain_suspicion, needed, repairs_since, tenure_start};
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
    needed(sim, &|only| {
        let reached = sim.facts().within_reach(leader.into(), &|from, to| helps(from, to) && only.passes(from, to));
        (reached & followers).is_empty()
    })
}

/// Two leaders have met. Names the latest of the repairs between them and of the faults that had blocked or delayed their
/// messages. Such a fault gives way to the action that undid it.
pub(super) fn reunion(now: Moment, leader: ProcessId, rival: ProcessId) -> Cause {
    let sim = now.sim;
    let is_end = |node| node == leader || node == rival;
    let since = tenure_start(sim, leader).min(tenure_start(sim, rival));
    let mut faults = repairs_since(sim, since, &|from, to| is_end(from) && is_end(to));
    let recently = sim.now().saturating_sub(sim.failover_rules().timeout);
    for (waiter, sender) in [(leader, rival), (rival, leader)] {
        let wait = Wait::new(sim, waiter, recently);
        let blame = (now.rules.explain_timeout)(wait, sender).filter(|it| {
            matches!(it.silence, Silence::Cut | Silence::Lost(_) | Silence::Retransmitted | Silence::Delayed)
        });
        let causes = blame.iter().flat_map(|it| it.faults.all());
        faults.merge(&Faults::of(causes.map(|it| sim.journal().reversal_of(it).unwrap_or(it))));
    }
    let still_leads = sim.facts().running_leaders().contains(rival);
    if !still_leads && now.rules.relays() {
        // A node that resumes passes on the heartbeats that waited during its pause.
        faults.merge(&repairs_since(sim, recently, &|from, to| from == to));
    }
    let problem = if still_leads { Problem::Rival(rival) } else { Problem::FormerRival(rival) };
    Cause { problem, faults: Faults::of(faults.all().last()) }
}

/// Why a `leader` that runs and is connected was lost, and who noticed. The loss goes back to the reaction `first`.
///
/// A ring's leader steps down as soon as an election reaches it. A Bully coordinator answers the challenge and stays, so
/// it is lost only when another node wins.
pub fn deposed(now: Moment, leader: ProcessId, first: Option<&Reaction>) -> (Cause, Option<Detection>) {
    let sim = now.sim;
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
        _ => first.and_then(|it| explain_suspicion(now, leader, it)).unwrap_or(Problem::Displaced.into()),
    };
    // A lower ID wins only if the leader and every node in between fail to answer it.
    if let Some(candidacy) = now.winner.and_then(|winner| sim.facts().candidacies().latest_of(winner)) {
        let wait = Wait::new(sim, candidacy.node, candidacy.from);
        let outranking = higher_ids(sim, candidacy.node) - higher_ids(sim, leader);
        let is_explained = |peer| wait.for_replies(peer).is_some_and(|it| it.follows_from(&cause.faults));
        let unexplained = outranking.nodes().filter(|&peer| !is_explained(peer)).collect();
        cause.faults.merge(&unanswered(wait, unexplained).faults);
    }
    let detection = match cause.problem {
        Problem::Returned(_) => now.detection,
        Problem::Handover => Some(Detection { means: Means::Ordered, ..suspicion }),
        _ => Some(suspicion),
    };
    (cause, detection)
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

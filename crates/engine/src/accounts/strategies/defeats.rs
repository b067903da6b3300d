//! Says why a candidate that collects votes has lost.

use super::campaigns::{is_writing, possible_votes, voter_of};
use crate::accounts::blame::{Blame, Faults, Wait, separating, stopping};
use crate::accounts::failover::{Attempt, Defeat};
use crate::sim::facts::Candidacy;
use crate::sim::journal::Loss;
use crate::sim::{Node, NodeSet, ProcessId, Role, Simulation};

const STALE_LOG: &str = "log_not_up_to_date";
const VOTED_ALREADY: &str = "voted_already";

/// For a `candidacy` that can no longer win.
pub fn find_defeat(sim: &dyn Simulation, candidacy: &Candidacy) -> (Defeat, Faults) {
    let node = candidacy.node;
    let voters = sim.members_of(node).voters;
    let connected = sim.node(node).connected_nodes();
    if !sim.node(node).is_up() {
        let running = sim.nodes_where(|it| it.is_up() || it.id() == node);
        let was_refused = sim.is_quorum(node, running) && !sim.is_quorum(node, running - candidacy.refusers());
        return if was_refused { find_past_defeat(sim, candidacy) } else { (Defeat::Unavailable, stopping(sim, node)) };
    }
    if !sim.facts().can_compete(node) {
        return (Defeat::NoQuorum((connected & voters).len()), separating(sim, node.into(), voters));
    }
    if let Some(loss) = lost_messages(sim, candidacy) {
        return loss;
    }
    let taken = refusers(candidacy, VOTED_ALREADY);
    // If voters have refused for other reasons too, the votes for rivals must have been decisive by themselves.
    let left = if taken == candidacy.refusers() { possible_votes(sim, candidacy) } else { connected - taken };
    let willing = connected - candidacy.refusers();
    let step = &sim.kernel().facts.step;
    let has_timed_out = step.process == Some(node) && step.timer().is_some() && sim.is_quorum(node, willing);
    let term = candidacy.proposed_term();
    let is_ahead = |other: Node| other.id() != node && other.hears(node) && other.term() > term;
    let is_rival = |other: Node| other.id() != node && other.role() != Role::Follower && other.term() == term;
    let defeat = match candidacy.refusals.first() {
        _ if let Some(defeat) = stale_log(sim, candidacy) => defeat,
        _ if has_timed_out => Defeat::Unfinished,
        Some(_) if !sim.is_quorum(node, left) => Defeat::Outvoted,
        _ if sim.nodes().any(is_ahead) => Defeat::Preempted,
        Some(&(_, reason)) => Defeat::Refused(refusers(candidacy, reason.0), reason),
        // Custom code gives no reasons for its refusals, and a pre-candidate yields to a candidate without any.
        None if sim.nodes().any(is_rival) => Defeat::Outvoted,
        None => Defeat::Unfinished,
    };
    if step.process == Some(node) && step.is_action() {
        return (defeat, Faults::of(sim.current_action().iter().filter(|_| defeat == Defeat::Unfinished)));
    }
    let were_due = sim.now() - candidacy.from > 2 * sim.kernel().usual_latency;
    let was_late = matches!(defeat, Defeat::Unfinished | Defeat::Preempted) && were_due && sim.is_quorum(node, willing);
    (defeat, if was_late { delays(sim, candidacy, willing & voters) } else { Faults::default() })
}

/// Another voter has answered an `attempt` that had already failed. It joins the voters named, and its refusal can show
/// that the lost messages wouldn't have helped, or that a candidate that has stopped would have lost anyway.
pub fn reconsider(sim: &dyn Simulation, attempt: &mut Attempt, candidacy: &Candidacy) {
    let Some((_, defeat)) = &mut attempt.defeat else { return };
    match defeat {
        Defeat::Unavailable if !sim.node(attempt.node).is_up() => {
            (*defeat, attempt.faults) = find_defeat(sim, candidacy)
        }
        _ if !candidacy.is_open => {}
        Defeat::LostVotes(_) | Defeat::LostMessages(_) => (*defeat, attempt.faults) = find_defeat(sim, candidacy),
        Defeat::StaleLog { .. } => *defeat = stale_log(sim, candidacy).unwrap_or(*defeat),
        Defeat::Refused(voters, reason) => *voters = *voters | refusers(candidacy, reason.0),
        _ => {}
    }
}

/// For a `candidacy` that failed while the old leader still worked. Only its messages are on record.
pub fn find_past_defeat(sim: &dyn Simulation, candidacy: &Candidacy) -> (Defeat, Faults) {
    let refusal = candidacy.refusals.first().map(|&(_, reason)| match reason.0 {
        VOTED_ALREADY => Defeat::Outvoted,
        id => Defeat::Refused(refusers(candidacy, id), reason),
    });
    if refusal.is_none() && !sim.node(candidacy.node).is_up() {
        return (Defeat::Unavailable, stopping(sim, candidacy.node));
    }
    let defeat = stale_log(sim, candidacy).or(refusal).unwrap_or(Defeat::Unfinished);
    lost_messages(sim, candidacy).filter(|_| refusal.is_none()).unwrap_or((defeat, Faults::default()))
}

fn stale_log(sim: &dyn Simulation, candidacy: &Candidacy) -> Option<Defeat> {
    let last_term = |node| sim.inspect(node).log_end.map(|end| end.term);
    let voters = Some(refusers(candidacy, STALE_LOG)).filter(|it| !it.is_empty())?;
    let by_term = voters.nodes().filter(|&it| last_term(it) > last_term(candidacy.node)).collect();
    Some(Defeat::StaleLog { voters, by_term })
}

/// What has held up the votes that the candidate needed from the `willing` voters. Its own counts once it is on disk.
fn delays(sim: &dyn Simulation, candidacy: &Candidacy, willing: NodeSet) -> Faults {
    let node = candidacy.node;
    if sim.is_quorum(node, candidacy.votes) && is_writing(sim, node) {
        return Faults::of(&sim.kernel().cause_of_disk_latency(node));
    }
    let wait = Wait::new(sim, node, candidacy.from);
    let (late, blames): (Vec<ProcessId>, Vec<Blame>) =
        (willing - candidacy.votes).nodes().filter_map(|it| Some((it, wait.for_votes(it)?))).unzip();
    let were_needed = !sim.is_quorum(node, willing - late.into_iter().collect());
    Blame::together(&blames).filter(|_| were_needed).unwrap_or_default().faults
}

fn refusers(candidacy: &Candidacy, reason: &str) -> NodeSet {
    candidacy.refusals.iter().filter(|(_, it)| it.0 == reason).map(|&(voter, _)| voter).collect()
}

/// The defeat, if the lost requests and votes would have completed a quorum.
fn lost_messages(sim: &dyn Simulation, candidacy: &Candidacy) -> Option<(Defeat, Faults)> {
    let node = candidacy.node;
    let possible = Some(possible_votes(sim, candidacy)).filter(|&votes| !sim.is_quorum(node, votes))?;
    // A voter that never got the request might have refused a stale log too.
    let counts_requests = refusers(candidacy, STALE_LOG).is_empty();
    let counts = |it: &&Loss| {
        voter_of(sim, candidacy, &it.flight).is_some() && (counts_requests || it.flight.message.to == node)
    };
    let lost: Vec<&Loss> = sim.journal().losses_since(candidacy.from).filter(counts).collect();
    let unheard: NodeSet = lost.iter().filter_map(|it| voter_of(sim, candidacy, &it.flight)).collect();
    let are_votes = lost.iter().all(|it| it.flight.message.to == node);
    let defeat = if are_votes { Defeat::LostVotes(unheard) } else { Defeat::LostMessages(unheard) };
    sim.is_quorum(node, possible | unheard).then(|| (defeat, Faults::of(lost.iter().flat_map(|it| &it.fault))))
}

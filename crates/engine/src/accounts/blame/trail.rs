//! Follows a reaction back, from message to message, and finds the messages that were held up on the way.

use super::{Faults, repairs_since};
use crate::accounts::failover::{Cause, Problem};
use crate::sim::journal::{Effect, Mark, Reaction};
use crate::sim::{Micros, ProcessId, Simulation};

/// The latest reaction of `node` before the step `mark`.
pub fn reaction_before(sim: &dyn Simulation, node: ProcessId, mark: Mark) -> Option<&Reaction> {
    sim.journal().reactions().rfind(|it| it.node == node && it.mark < mark && !it.is_resend)
}

/// The suspicions that led to the current step. The last is that of the node that acted of its own accord.
///
/// A node can be left over from the election that the leader won at the time `since`. Its next timeout then begins the trail.
pub fn trail(sim: &dyn Simulation, node: ProcessId, since: Micros) -> Vec<&Reaction> {
    let mut trail = follow_prompts(sim, node, since);
    if trail.last().is_some_and(|it| it.mark.at > since) {
        return trail;
    }
    let mut sent = Mark::now(sim);
    for (index, link) in trail.iter().enumerate() {
        let mut later =
            sim.journal().reactions().filter(|it| it.node == link.node && link.mark < it.mark && it.mark <= sent);
        if let Some(timeout) = later.find(|it| it.mark.at > since && is_timeout(it)) {
            trail.truncate(index);
            trail.push(timeout);
            break;
        }
        sent = link.prompt.map_or(sent, |(_, mark)| mark);
    }
    trail
}

fn is_timeout(reaction: &Reaction) -> bool {
    !reaction.is_resend && reaction.suspicion.is_some_and(|it| it.means.timeout().is_some())
}

fn follow_prompts(sim: &dyn Simulation, node: ProcessId, since: Micros) -> Vec<&Reaction> {
    let suspicion_of = |node, by| {
        let mut reaction = sim.journal().first_suspicion(node, by, since)?;
        while reaction.is_resend {
            reaction = sim.journal().first_suspicion(node, reaction_before(sim, node, reaction.mark)?.mark, since)?;
        }
        Some(reaction)
    };
    let prompter = |it: &&Reaction| it.prompt.and_then(|(sender, sent)| suspicion_of(sender, sent));
    std::iter::successors(suspicion_of(node, Mark::now(sim)), prompter).collect()
}

/// What held up the message that prompted `reaction`: a pause of either node, or else the network. The delay must be
/// longer than a usual round trip.
pub fn late_prompt(sim: &dyn Simulation, reaction: &Reaction) -> Option<Cause> {
    let (sender, sent) = reaction.prompt?;
    let resumes = |node| (node, repairs_since(sim, sent.at, &|from, to| from == node && to == node));
    let round_trip = 2 * sim.kernel().usual_latency;
    let delays = sim.journal().impairments(sender, reaction.node).iter().filter(|it| {
        let was_in_effect = it.began < reaction.mark && it.until > sent.at;
        it.effect != Effect::Cut && was_in_effect && it.delay.min(reaction.mark.at - sent.at) > round_trip
    });
    let longest = Faults::of(delays.max_by_key(|it| it.delay).and_then(|it| it.fault.as_ref()));
    let suspects = [resumes(reaction.node), resumes(sender), (reaction.node, longest)];
    let (node, faults) = suspects.into_iter().find(|(_, faults)| !faults.is_empty())?;
    Some(Cause { problem: Problem::Outdated(node), faults })
}

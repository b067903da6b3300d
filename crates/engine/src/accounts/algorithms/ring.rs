//! How heartbeats and elections travel around the ring.

use super::{Explained, Rules, Waited, setting};
use crate::accounts::blame::{Blame, Wait};
use crate::accounts::failover::{Choice, Failover, Obstacle, PhaseKind, Silence, higher_ids, highest_id};
use crate::accounts::strategies::{Ranking, reader};
use crate::protocols::ring::RingTimer;
use crate::sim::facts::Step;
use crate::sim::journal::Reader;
use crate::sim::{NodeSet, ProcessId, Role, Simulation, Value, protocol::Timer};

impl Explained for crate::protocols::ring::Ring {
    fn accounts() -> Box<dyn Reader> {
        reader::<Ranking>(Rules {
            is_relaying: Some(|node| node.timer_due_at(RingTimer::Ack.number()).is_some()),
            explain_timeout,
            restarts: |sim, step| step.is_timer(sim, "election"),
            wait,
            choice: |sim, _, node| Some(Choice::by_id(sim, node)),
            obstacle: |sim, failover| circling(sim, failover).or_else(|| bypassed(sim, failover)),
            ..Rules::DEFAULT
        })
    }
}

/// The nodes on the old leader's side also wait for answers, but to its heartbeats.
fn wait(sim: &dyn Simulation, step: &Step, failover: &Failover, _: NodeSet) -> Option<Waited> {
    let (node, silent) = (sim.node(step.process?), NodeSet::from(step.skipped()?));
    let is_electing = node.role() == Role::Candidate || node.known_leader() != failover.previous;
    // A node whose acknowledgment is on its way has already passed the message on.
    let messages = sim.messages_in_flight().map(|flight| flight.message);
    let late: NodeSet = messages.filter(|it| it.to == node.id() && it.from.is_node()).map(|it| it.from).collect();
    // The timer may be that of a heartbeat, which the node had sent before the election reached it.
    let joined = sim.journal().reactions().rfind(|it| it.node == node.id() && !it.is_resend).map_or(0, |it| it.mark.at);
    is_electing.then_some((PhaseKind::Unanswered(silent - late), step.timer_set.at.max(joined)))
}

/// The other nodes, in the order in which a message from `node` visits them.
fn successors(sim: &dyn Simulation, node: ProcessId) -> impl DoubleEndedIterator<Item = ProcessId> {
    let topology = sim.topology();
    let count = usize::from(topology.nodes);
    let stride = if setting(sim, "direction") == Some(Value::Choice(0)) { 1 } else { count - 1 };
    (1..count).map(move |steps| topology.process_at((topology.slot(node) + steps * stride) % count))
}

/// A node gets heartbeats from its nearest predecessor that has them, so this judges each link back to the leader.
/// A skipped node is blamed only if the link that bypasses it has failed, and the node could have relayed the heartbeats.
fn explain_timeout(wait: Wait, leader: ProcessId) -> Option<Blame> {
    let mut skipped = Vec::new();
    // The ring closed around the higher IDs when it elected this leader.
    let gone = higher_ids(wait.sim, leader);
    let reached = wait.sim.facts().within_reach(leader.into(), &|from, to| wait.sim.node(to).hears(from));
    let mut predecessors = successors(wait.sim, wait.waiter).rev().filter(|&node| !gone.contains(node));
    let (sender, link) = loop {
        let Some(node) = predecessors.next() else { break (leader, None) };
        let link = wait.for_heartbeats(node);
        let is_stopped = link.as_ref().is_some_and(|it| it.silence == Silence::Stopped(node));
        if node == leader || reached.contains(node) && !is_stopped {
            break (node, link);
        }
        skipped.extend(link.map(|it| (node, it)));
    };
    let certain = link.as_ref().filter(|it| it.is_certain);
    let upstream = (sender != leader && certain.is_none())
        .then(|| explain_timeout(Wait { waiter: sender, ..wait }, leader))
        .flatten();
    if upstream.as_ref().is_some_and(|it| it.is_certain) {
        return upstream;
    }
    let would_have_helped = |&(waiter, _): &(ProcessId, Blame)| {
        let own = Wait { waiter, ..wait }.for_heartbeats(sender);
        link.is_some() && own.zip(certain).is_none_or(|(own, link)| !own.follows_from(&link.faults))
    };
    let detours: Vec<Blame> = skipped.into_iter().filter(would_have_helped).map(|(_, it)| it).collect();
    Blame::together(&detours.into_iter().chain(upstream).chain(link).collect::<Vec<_>>())
}

/// An ID that has made more than a full round has passed over its owner.
fn circling(sim: &dyn Simulation, failover: &Failover) -> Option<Obstacle> {
    if let Some(Obstacle::Circling(owner)) = failover.current_stall().map(|stall| stall.obstacle) {
        return (!sim.node(owner).is_up()).then_some(Obstacle::Circling(owner));
    }
    sim.messages_in_flight().find_map(|flight| {
        let field =
            |name| sim.message_kinds().get(usize::from(flight.message.kind))?.field(&flight.message.values, name);
        let owner = ProcessId::Node(field("candidate")? as u8);
        (field("hops")? > sim.topology().nodes.into() && !sim.node(owner).is_up()).then_some(Obstacle::Circling(owner))
    })
}

/// Until an election has failed, a lower ID may still complete its round.
fn bypassed(sim: &dyn Simulation, failover: &Failover) -> Option<Obstacle> {
    failover.attempts.first()?;
    let highest = highest_id(sim, sim.nodes_where(|node| node.is_up() && node.role() == Role::Candidate))?;
    let next = |&from: &ProcessId| successors(sim, from).find(|&node| sim.node(node).hears(from));
    let mut round = std::iter::successors(Some(next(&highest)?), next).take(sim.topology().nodes.into());
    round.all(|node| node != highest).then_some(Obstacle::Bypassed(highest))
}

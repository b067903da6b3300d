//! Records the waits that a protocol builds into a failover, and the shared elections that time out.

use crate::accounts::Moment;
use crate::accounts::blame::{Faults, breaks_since, repairs_since, separating};
use crate::accounts::failover::{Attempt, Defeat, Failover, Phase, PhaseKind, higher_ids, highest_id};
use crate::sim::facts::has_purpose;
use crate::sim::journal::{Loss, Mark};
use crate::sim::network::message::Purpose;
use crate::sim::{Micros, NodeSet, Note, ProcessId};

#[derive(Clone, Debug, Default)]
pub struct PhaseRecorder {
    /// For each node, the nodes that haven't answered its latest request.
    awaited: Vec<NodeSet>,
    /// The nodes that have given up on the same round of a shared election.
    restarted: NodeSet,
    last_election_delivery: Micros,
    /// Each wait for an answer, with the node that waited.
    waiters: Vec<(ProcessId, Phase)>,
}

impl PhaseRecorder {
    pub fn update(&mut self, now: Moment, failover: &mut Failover) {
        let Moment { sim, step, rules, .. } = now;
        if let Some(from) = backoff_since(now, failover) {
            failover.add_wait(Phase { kind: PhaseKind::Backoff, from, until: sim.now() });
        }
        let Some(node @ ProcessId::Node(_)) = step.process else { return };
        // A timer from before the detection belongs to an earlier election.
        let is_current = failover
            .detection
            .is_some_and(|it| it.mark < Mark::now(sim) && (step.timer().is_none() || it.mark.at <= step.timer_set.at));
        if is_current && !step.is_action() && (rules.restarts)(sim, step) && sim.facts().can_compete(node) {
            if self.restarted.is_empty() || self.restarted.contains(node) {
                self.restarted = NodeSet::default();
                self.restart_election(now, failover, node);
            }
            self.restarted.insert(node);
        }
        if step.has_election_delivery(sim) {
            self.last_election_delivery = sim.now();
        }
        self.awaited.resize(sim.topology().nodes.into(), NodeSet::default());
        let awaited = &mut self.awaited[sim.topology().slot(node)];
        if let Some((kind, from)) = (rules.wait)(sim, step, failover, *awaited)
            && kind != PhaseKind::Unanswered(NodeSet::default())
            && failover.detection.is_some()
            && sim.facts().takes_part(node)
        {
            failover.add_wait(Phase { kind, from, until: sim.now() });
            self.waiters.extend(failover.waits.last().filter(|it| it.until == sim.now()).map(|&it| (node, it)));
        }
        // The other side of a partition has an election of its own.
        if let Some(winner) = now.winner.filter(|_| sim.elects_highest_id()) {
            let is_apart = |waiter| waiter != winner && !sim.network().is_linked(waiter, winner);
            failover.waits.retain(|&wait| !self.waiters.iter().any(|&(waiter, own)| own == wait && is_apart(waiter)));
        }
        let sender: NodeSet = step.delivery.iter().map(|it| it.message.from).filter(|it| it.is_node()).collect();
        let asked = step.sent.iter().map(|&(.., to)| to).filter(|to| to.is_node()).collect::<NodeSet>() - sender;
        *awaited = if asked.is_empty() { *awaited - sender } else { asked };
    }

    /// Records that `node` has given up on an election that all candidates share.
    fn restart_election(&self, now: Moment, failover: &mut Failover, node: ProcessId) {
        let sim = now.sim;
        let began = failover.election_start().unwrap_or(failover.began);
        let is_electoral =
            |it: &&Loss| it.flight.sent_at >= began.at && has_purpose(sim, it.flight.message.kind, Purpose::Election);
        let lost: Vec<&Loss> = sim.journal().losses_since(began.at).filter(is_electoral).collect();
        let (defeat, faults) = if lost.is_empty() {
            // Prefer the faults that made the likely winner unreachable.
            let best = highest_id(sim, sim.node(node).connected_nodes()).unwrap_or(node);
            let suspects =
                [separating(sim, node.into(), higher_ids(sim, best)), breaks_since(sim, began.at, &|_, _| true)];
            let during = suspects.map(|faults| faults.filter(|fault| fault.mark > began));
            (Defeat::Unfinished, during.into_iter().find(|it| !it.is_empty()).unwrap_or_default())
        } else {
            let receivers = lost.iter().map(|it| it.flight.message.to).collect();
            (Defeat::LostMessages(receivers), Faults::of(lost.iter().flat_map(|it| &it.fault)))
        };
        let attempt = Attempt { defeat: Some((Mark::now(sim), defeat)), faults, ..Attempt::new(node, None, began) };
        // A ring's election is over once its last message is gone, long before a node times out.
        if now.rules.relays() && !failover.is_stalled(&attempt) {
            let from = self.last_election_delivery.max(began.at);
            failover.add_wait(Phase { kind: PhaseKind::Retry, from, until: sim.now() });
        }
        failover.chosen = None;
        failover.add_attempt(attempt);
    }
}

/// Since when TCP has kept the old leader silent after a repair, if that silence has just ended or been noticed.
fn backoff_since(now: Moment, failover: &Failover) -> Option<Micros> {
    let leader = failover.previous.filter(|&it| now.sim.network().config.is_tcp() && now.sim.node(it).is_up())?;
    let peer = match now.step.notes[..] {
        [Note::Retransmitted { peer }] if failover.detection.is_none() && now.step.process == Some(leader) => peer,
        _ => {
            now.detection
                .filter(|&it| failover.detection == Some(it) && now.sim.network().is_backing_off(leader, it.process))?
                .process
        }
    };
    let repairs =
        repairs_since(now.sim, failover.began.at, &|from, to| [(from, to), (to, from)].contains(&(leader, peer)));
    Some(repairs.all().last()?.mark.at)
}

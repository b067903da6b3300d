//! Records each change of role, and each time that a process gives up on its leader.
//!
//! The trigger `detected` reads these records too. Correct an explanation in `accounts`, because a change here can move it.

use super::{Culprit, Detection, Journal, Mark, Means, append};
use crate::sim::cluster::term_and_role::RoleState;
use crate::sim::facts::{Step, StepDownCause};
use crate::sim::{EventKind, Fault, Micros, Note, ProcessId, Role, Simulation, Term};

/// A step in which a node changed its role, term or leader, or campaigned again.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reaction {
    pub mark: Mark,
    pub node: ProcessId,
    /// The leader that it knew before the step, or else the last one elected.
    pub old_leader: Option<ProcessId>,
    /// The leader that it knows after the step.
    pub leader: Option<ProcessId>,
    /// Whether it only sent an election around a silent neighbor.
    pub is_resend: bool,
    /// Whether it now leads, follows a leader or is down.
    pub is_settled: bool,
    /// What made it leave its leader or campaign, if it did either.
    pub suspicion: Option<Detection>,
    /// The sender of the message that it handled, and when that message was sent.
    pub prompt: Option<(ProcessId, Mark)>,
    /// The action that it obeyed.
    pub order: Culprit,
}

impl Journal {
    /// The latest reactions, oldest first.
    pub fn reactions(&self) -> impl DoubleEndedIterator<Item = &Reaction> + Clone {
        self.reactions.iter()
    }

    /// The last time that any process concluded that it had no leader, rightly or not.
    pub fn latest_detection(&self) -> Option<Detection> {
        self.detection
    }

    /// The leader on the record of a service whose rules have a `dismissal`.
    pub fn holder(&self) -> Option<(ProcessId, Term)> {
        self.holder
    }

    /// The suspicion that began the latest spell without a leader that `node` had by the step `by`. A candidate that keeps
    /// timing out has many, and only the first says why it left its leader. Suspicions from before the time `since`, or about
    /// another leader, are skipped. If that leaves none, this is the spell's newest suspicion.
    pub fn first_suspicion(&self, node: ProcessId, by: Mark, since: Micros) -> Option<&Reaction> {
        let mut own = self.reactions().rev().filter(|it| it.node == node && it.mark <= by);
        let last = own.next().filter(|it| !it.is_settled || it.mark.at > since)?;
        let mut suspicions =
            [last].into_iter().chain(own.take_while(|it| !it.is_settled)).filter(|it| it.suspicion.is_some());
        let newest = suspicions.next()?;
        suspicions.take_while(|it| it.mark.at > since && it.old_leader == newest.old_leader).last().or(Some(newest))
    }

    /// Follows the latest reaction of `node` back, from message to message, to the node that suspected the leader of its own accord.
    pub fn first_suspicion_behind(&self, node: ProcessId, since: Micros) -> Option<&Reaction> {
        let prompter = |it: &&Reaction| it.prompt.and_then(|(sender, sent)| self.first_suspicion(sender, sent, since));
        let latest = self.reactions().rfind(|it| it.node == node)?;
        std::iter::successors(self.first_suspicion(node, latest.mark, since), prompter).last()
    }

    /// Records the step of a `node` that was in the state `before`.
    pub(in crate::sim) fn record_role(
        &mut self,
        sim: &dyn Simulation,
        step: &Step,
        node: ProcessId,
        before: RoleState,
        step_down: Option<StepDownCause>,
    ) {
        let after = sim.node(node).role_state();
        let leaves = before.leader.is_some() && after.leader != before.leader;
        let campaigns = after.role != Role::Follower && (before.role == Role::Follower || step.asks_for_votes(sim));
        let suspects = sim.node(node).is_up() && (step_down.is_some() || !sim.has_service() && (leaves || campaigns));
        if !suspects && before == after {
            return;
        }
        let mark = Mark::now(sim);
        let order = self.action.clone().filter(|it| {
            let is_expiry = matches!(it.action.fault, Fault::Expire(_)) && it.action.target == Some(node);
            it.mark == mark || is_expiry && it.mark.at == mark.at && step.timer().is_some()
        });
        let means = suspects.then(|| find_means(sim, step, before, step_down, order.is_some()));
        let suspicion = means.map(|means| Detection::new(sim, step, node, means));
        // A follower that accepts another leader has noticed nothing itself.
        if suspects && (step_down.is_some() || after.role != Role::Follower || after.leader.is_none()) {
            self.detection = suspicion;
        }
        let has_leader = after.role == Role::Leader || after.role == Role::Follower && after.leader.is_some();
        let is_settled = has_leader || sim.node(node).is_down();
        let old_leader = before.leader.or(sim.facts().last_elected());
        let prompt = step.delivery.map(|it| (it.message.from, Mark { at: it.sent_at, event: it.sent_event }));
        let is_resend = step.skipped().is_some();
        append(
            &mut self.reactions,
            Reaction { mark, node, old_leader, leader: after.leader, is_resend, is_settled, suspicion, prompt, order },
        );
    }

    /// Records the end of a lease or a session.
    pub(in crate::sim) fn record_service(&mut self, sim: &dyn Simulation, step: &Step) {
        let Some(process) = step.process else { return };
        let rules = sim.failover_rules();
        let mut means = (rules.expiry)(sim, step);
        if let Some(dismissal) = rules.dismissal.filter(|_| !process.is_node() && !step.is_routine(sim)) {
            let previous = std::mem::replace(&mut self.holder, sim.facts().tenure_on_record());
            means = previous.filter(|_| previous != self.holder).map(|(node, _)| dismissal(sim, step, node));
        }
        self.detection = means.map(|means| Detection::new(sim, step, process, means)).or(self.detection);
    }
}

fn find_means(
    sim: &dyn Simulation,
    step: &Step,
    before: RoleState,
    step_down: Option<StepDownCause>,
    is_ordered: bool,
) -> Means {
    let waited = sim.now() - step.timer_set.at;
    match (step_down, step.trigger, step.delivery.map(|flight| flight.message)) {
        (Some(StepDownCause::Message { from, .. }), _, Some(message)) if !step.has_election_delivery(sim) => {
            let node = sim.node(message.to);
            // In a ring, another node passes the rival's heartbeat on.
            let rival = node.known_leader().unwrap_or(from);
            if node.role() == Role::Candidate { Means::LowerRival(from) } else { Means::Rival(rival) }
        }
        (Some(cause), ..) => Means::SteppedDown(cause),
        _ if is_ordered && step.started.is_empty() => Means::Ordered,
        (_, Some(EventKind::TimerFired { .. }), _) if before.leader.is_none() => Means::Leaderless(waited),
        (_, Some(EventKind::TimerFired { .. }), _) => Means::Timeout(waited),
        (_, Some(EventKind::LinkChanged { peer, .. }), _) => Means::ConnectionClosed(peer),
        (.., Some(it)) if step.notes.contains(&Note::LeaderLost { leader: it.from }) => {
            Means::ConnectionClosed(it.from)
        }
        (.., Some(message)) => Means::Message(message.from),
        _ => Means::Started,
    }
}

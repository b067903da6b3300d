//! Raft, Paxos, Zab and custom code. A leader is lost as soon as no connected quorum follows it.

use super::{Moment, Strategy};
use crate::accounts::blame::{Blame, Faults, Only, Wait, explain_doubt, needed, tenure_start};
use crate::accounts::failover::{Cause, Failover, Obstacle, Problem, Silence, Win};
use crate::sim::facts::StepDownCause;
use crate::sim::journal::{Detection, Mark, Means, Reaction};
use crate::sim::{Members, Micros, NodeSet, ProcessId, QuorumKind, Role, Simulation};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub struct Quorum {
    leader: Option<ProcessId>,
    /// The membership with which it was elected.
    members: Members,
    /// Whether followers don't report their leader, as custom code may choose. Its outages then never end.
    has_silent_followers: bool,
}

impl Quorum {
    /// Also blames a change of the voters, if the leader would still have a quorum of the original ones.
    fn with_reconfiguration(&self, now: Moment, leader: ProcessId, mut failover: Failover) -> Failover {
        let sim = now.sim;
        let voters = sim.members_of(leader).voters;
        let left = voters & sim.nodes_where(|node| node.id() != leader && !follows(sim, node.id(), leader));
        let matters =
            voters != self.members.voters && self.members.is_majority(sim.node(leader).connected_nodes() - left);
        if let Some(order) = now.order.filter(|it| matters && it.problem == Problem::Reconfigured) {
            failover.cause.faults.merge(&order.faults);
        }
        failover
    }

    fn is_outage(&self, sim: &dyn Simulation) -> bool {
        !self.has_silent_followers && sim.facts().outage_periods().is_ongoing()
    }
}

impl Strategy for Quorum {
    fn disconnection(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem> {
        let voters = sim.members_of(leader).voters;
        let connected = sim.node(leader).connected_nodes();
        (!sim.is_quorum(leader, connected))
            .then(|| Problem::NoQuorum { reached: (connected & voters).len(), total: voters.len() })
    }

    fn blame(now: Moment, leader: ProcessId, _: Problem) -> Faults {
        let sim = now.sim;
        needed(sim, &Faults::default(), &|only| !sim.is_quorum(leader, only.connected_nodes(leader)))
    }

    fn begin(&mut self, now: Moment, last: &mut Arc<Failover>) -> Option<Failover> {
        let sim = now.sim;
        let leader = self.leader?;
        let is_lost = self.is_outage(sim) || self.has_silent_followers && !is_sound(sim, leader);
        if !is_lost && now.winner.is_none_or(|winner| winner == leader) {
            // Another leader can have a quorum after a forced change of the voters.
            if (now.step.is_action() || !sim.node(leader).is_leader()) && !is_sound(sim, leader) {
                self.leader = sim.leader().or(self.leader);
            }
            return None;
        }
        if let Some(cause) = Self::failure(now, leader) {
            return Some(self.with_reconfiguration(now, leader, Failover::new(sim, Some(leader), cause, None)));
        }
        let doubters = now.step.process.into_iter().chain(sim.node(leader).connected_nodes().nodes());
        let has_left = |&node: &ProcessId| sim.node(node).is_up() && !follows(sim, node, leader);
        let first = doubters
            .filter(has_left)
            .find_map(|node| sim.journal().first_doubt_behind(node, tenure_start(sim, leader)));
        let is_same_race = last.ended?.at == sim.now() || first.is_some_and(|it| Some(it.mark) <= last.ended);
        if now.is_aftermath(last) && (last.is_recovery() || self.is_outage(sim) && is_same_race) {
            Arc::make_mut(last).reopen(sim, first.and_then(|it| it.doubt));
            return None;
        }
        Some(self.with_reconfiguration(now, leader, depose(now, leader, first)))
    }

    fn advance(&mut self, now: Moment, failover: &mut Failover, is_new: bool) -> Option<ProcessId> {
        let sim = now.sim;
        if now.is_routine() && !is_new {
            return None;
        }
        let is_blocked = failover.current_stall().is_some();
        failover.notice_first(
            sim,
            now.detection.filter(|it| is_blocked || sim.facts().takes_part(it.process)),
            now.winner,
        );
        if failover.previous.zip(now.detection).is_some_and(|(leader, it)| deposes_alone(now, leader, it)) {
            now.blame_head_start(failover);
        }
        // Timeouts that are forced at one instant are one cause, however few of them broke the quorum.
        if matches!(failover.cause.problem, Problem::Forced(_)) && (is_new || now.step.is_action()) {
            let forced = sim.journal().reactions().filter(|it| it.mark.at == failover.since.at && it.doubt.is_some());
            failover.cause.faults.merge(&Faults::of(forced.flat_map(|it| &it.order)));
        }
        failover.update_stall(sim, now.obstacle(failover, missing_quorum));
        if now.rules.counts_votes {
            failover.update_campaigns(sim, now.step, is_new);
        } else if (now.rules.chooses)(sim, now.step).is_some() {
            failover.chosen = Some(Mark::now(sim));
        }
        let leaders = sim.facts().running_leaders().nodes().filter(|&it| !self.is_outage(sim) && is_sound(sim, it));
        failover.previous.and(leaders.max_by_key(|&node| sim.facts().followers_of(node).len()))
    }

    /// A failover ends once a quorum follows its winner, or once that node is lost in turn.
    fn is_over(&mut self, now: Moment, win: &Win) -> bool {
        let sim = now.sim;
        self.has_silent_followers |= sim.is_custom()
            && now.step.delivery.is_some_and(|flight| {
                let state = sim.node(flight.message.to).role_state();
                let is_claim = flight.message.from == win.node && flight.sent_event > win.mark.event;
                is_claim && (state.role, state.leader, state.term) == (Role::Follower, None, win.term)
            });
        self.leader = Some(win.node);
        self.members = sim.members_of(win.node);
        !self.is_outage(sim) || now.winner.is_some() || !is_sound(sim, win.node)
    }
}

fn is_sound(sim: &dyn Simulation, leader: ProcessId) -> bool {
    sim.node(leader).is_leader() && Quorum::problem(sim, leader).is_none()
}

fn follows(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> bool {
    sim.node(node).known_leader() == Some(leader) && sim.node(node).role() != Role::Candidate
}

/// The failover of a `leader` that runs and is connected. Its loss goes back to the reaction `first`.
fn depose(now: Moment, leader: ProcessId, first: Option<&Reaction>) -> Failover {
    let sim = now.sim;
    let doubt = first.and_then(|it| it.doubt);
    let obeys = doubt.is_none_or(|it| {
        it.means == Means::Message(leader)
            || it.process == leader && !(has_timed_out(it) && sim.members_of(leader).may_vote(leader))
    });
    if let Some(order) = now.order.filter(|_| obeys) {
        let as_ordered = |it: Detection| {
            if sim.node(it.process).role() == Role::Follower { it } else { Detection { means: Means::Ordered, ..it } }
        };
        let detection = doubt.map(as_ordered).filter(|it| it.means != Means::SteppedDown(StepDownCause::Ordered));
        return Failover::new(sim, Some(leader), order.clone(), detection);
    }
    let unexplained = Cause { problem: Problem::Displaced, faults: Faults::of(&sim.current_action()) };
    let own = first.and_then(|it| explain_doubt(sim, leader, it, now.rules.silence)).unwrap_or(unexplained);
    let cause = match doubt {
        Some(doubt) if doubt.process == leader && has_timed_out(doubt) => unanswered(now, doubt).unwrap_or(own),
        Some(doubt) if doubt.process != leader && !deposes_alone(now, leader, doubt) => deserted(now, leader, own),
        _ => own,
    };
    let last_fault = cause.faults.all().last().map_or(0, |fault| fault.mark.at);
    let doubts = sim.topology().nodes().filter(|&node| sim.facts().takes_part(node));
    let doubts = doubts.filter_map(|node| own_doubt(sim, node, leader)?.doubt);
    // Of several challengers, the earliest noticed. Where one is too few, the one that cost the quorum did.
    let earliest = doubts
        .filter(|&it| deposes_alone(now, leader, it))
        .chain(doubt)
        .filter(|it| it.mark.at >= last_fault)
        .min_by_key(|it| it.mark);
    Failover::new(sim, Some(leader), cause, earliest)
}

fn has_timed_out(step_down: Detection) -> bool {
    matches!(step_down.means, Means::SteppedDown(StepDownCause::LostQuorum { .. } | StepDownCause::Stated(_)))
}

/// A Raft candidate deposes the leader by raising its term. A Paxos proposer does so by rejecting a heartbeat, so their
/// link must let some messages through. Otherwise, and with PreVote and in Zab, the other voters need reasons of their own.
fn deposes_alone(now: Moment, leader: ProcessId, doubt: Detection) -> bool {
    let mut candidacies = now.sim.facts().candidacies().recent().iter();
    let first = candidacies.find(|it| it.node == doubt.process && it.step >= doubt.mark.event);
    let passes = |from, to| !now.sim.network().drops_everything(from, to) && !now.sim.filters_out(from, to);
    match first.and_then(|it| it.asks_for).filter(|_| now.rules.counts_votes) {
        Some(QuorumKind::Promises) => passes(leader, doubt.process) && passes(doubt.process, leader),
        asks_for => asks_for == Some(QuorumKind::Votes),
    }
}

/// The leader has stepped down, because too few voters answered it.
fn unanswered(now: Moment, step_down: Detection) -> Option<Cause> {
    let leader = step_down.process;
    let wait = Wait::before(now.sim, step_down);
    let peers = now.sim.topology().nodes().filter(|&node| node != leader);
    let silences = peers.filter_map(|node| Some(wait.for_replies(node)?.silence));
    let silence = silences.min_by_key(|it| matches!(it, Silence::Stopped(_) | Silence::Cut))?;
    let faults = break_quorum(now, leader, &|node| wait.for_replies(node));
    Some(Cause { problem: Problem::Unanswered(silence), faults })
}

/// Too many voters have left the leader or stopped hearing from it, each for its own reason. `last` is one of those reasons.
fn deserted(now: Moment, leader: ProcessId, last: Cause) -> Cause {
    // A voter's loyalty, such as a lease that it has granted, can end before its own timer does.
    let timeout = now.sim.failover_rules().timeout;
    let wait = |waiter| Wait { sim: now.sim, waiter, since: now.sim.now().saturating_sub(timeout), timeout };
    let faults = break_quorum(now, leader, &|node| wait(node).for_heartbeats(leader));
    if faults.is_empty() { last } else { Cause { faults, ..last } }
}

/// The faults that are needed to leave `leader` without a quorum. A voter is lost if it is disconnected, has left of its
/// own accord, or was `silenced` for most of a timeout. Only if those are too few do shorter silences count.
fn break_quorum(now: Moment, leader: ProcessId, silenced: &dyn Fn(ProcessId) -> Option<Blame>) -> Faults {
    let sim = now.sim;
    let left = |node| {
        let faults = explain_doubt(sim, leader, own_doubt(sim, node, leader)?, now.rules.silence)?.faults;
        (!faults.is_empty()).then(|| Blame { faults, weight: Micros::MAX, ..Blame::default() })
    };
    let peers = sim.topology().nodes().filter(|&node| node != leader);
    let reasons: Vec<(ProcessId, Blame)> =
        peers.flat_map(|node| [left(node), silenced(node)].into_iter().flatten().map(move |it| (node, it))).collect();
    let suspects = Faults::of(reasons.iter().flat_map(|it| it.1.faults.all()));
    let mut by_quarters = [3, 2, 0].into_iter().map(|quarters| {
        let weighty = reasons.iter().filter(|it| it.1.weight >= sim.failover_rules().timeout * quarters / 4);
        let lost =
            |only: &Only| -> NodeSet { weighty.clone().filter(|it| only.causes(&it.1)).map(|it| it.0).collect() };
        needed(sim, &suspects, &|only| !sim.is_quorum(leader, only.connected_nodes(leader) - lost(only)))
    });
    Blame::network_wide(reasons.iter().map(|it| &it.1))
        .or_else(|| by_quarters.find(|faults| !faults.is_empty()))
        .unwrap_or_default()
}

/// How `node` came to leave `leader`, if it has.
fn own_doubt(sim: &dyn Simulation, node: ProcessId, leader: ProcessId) -> Option<&Reaction> {
    sim.journal().first_doubt(node, Mark::now(sim), tenure_start(sim, leader)).filter(|_| !follows(sim, node, leader))
}

fn missing_quorum(sim: &dyn Simulation) -> Obstacle {
    let healed = |node| sim.nodes_where(|peer| peer.is_up() && sim.network().is_intact(node, peer.id()));
    let awaits_tcp =
        |node| sim.node(node).is_up() && sim.members_of(node).may_vote(node) && sim.is_quorum(node, healed(node));
    if sim.network().config.tcp && sim.topology().nodes().any(awaits_tcp) {
        Obstacle::Backoff
    } else if sim.members().outgoing_voters.is_empty() {
        Obstacle::lack_of_quorum(sim, sim.members().quorum()).unwrap_or(Obstacle::NoValidQuorum)
    } else {
        Obstacle::NoJointQuorum
    }
}

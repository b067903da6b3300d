//! Bully and Ring. The highest ID leads without votes, so each side of a partition has a leader that can be lost.

use super::Strategy;
use crate::accounts::Moment;
use crate::accounts::blame::{self, Wait, explain_suspicion, separating, tenure_start};
use crate::accounts::failover::{Attempt, Failover, Obstacle, OtherWinner, Problem, Silence, Win};
use crate::sim::journal::{Detection, Means, Reaction};
use crate::sim::{MessageRef, ProcessId, Role, Simulation};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub struct Ranking {
    /// Each leader, with the problem that it is already known to have. The latest winner comes last.
    leaders: Vec<(ProcessId, Option<Problem>)>,
}

impl Strategy for Ranking {
    fn disconnection(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem> {
        let cut_off = Some(sim.facts().cut_off_from(leader)).filter(|nodes| !nodes.is_empty());
        cut_off.map(Problem::CutOff).or_else(|| sim.facts().connected_rivals(leader).nodes().next().map(Problem::Rival))
    }

    fn begin(&mut self, now: Moment, last: &mut Arc<Failover>) -> Option<Failover> {
        let sim = now.sim;
        self.leaders.retain(|&(leader, _)| !sim.node(leader).is_down() || !is_spare(sim, leader));
        if let Some(leader) = self.newly_troubled(now) {
            return Some(Failover::new(sim, Some(leader), Self::failure(now, leader)?, None));
        }
        // A timer that has run since the fault can still expire after the repair.
        if let Some(late) = now.detection.filter(|_| last.detection.is_none() && last.is_recovery())
            && let Some(blame) = (now.rules.explain_timeout)(Wait::before(sim, late), last.winner()?)
            && blame.faults.intersects(&last.cause.faults)
        {
            Arc::make_mut(last).reopen(sim, Some(late));
            return None;
        }
        let mut leaders = self.leaders.iter().map(|it| it.0);
        let stepped_down = leaders.clone().find(|&it| !sim.node(it).is_leader());
        let leader =
            stepped_down.or(leaders.next_back().filter(|&it| now.winner.is_some_and(|winner| winner != it)))?;
        let first = sim.journal().first_suspicion_behind(now.step.process?, tenure_start(sim, leader));
        if self.continues(now, last, leader, first) {
            return None;
        }
        let leader = stepped_down.or_else(|| replaced_leader(now, leader)).unwrap_or(leader);
        let (cause, detection) = blame::ranking::deposed(now, leader);
        let mut failover = Failover::new(sim, Some(leader), cause, detection);
        // A rival can win before the old leader is affected. Its election is part of the failover.
        if let Some(detection) = failover.detection.filter(|_| now.winner.is_some()) {
            failover.began = detection.mark.max(last.ended?);
        }
        Some(failover)
    }

    fn advance(&mut self, now: Moment, failover: &mut Failover, is_new: bool) -> Option<ProcessId> {
        let sim = now.sim;
        let facts = sim.facts();
        if now.is_routine() && !is_new && (failover.detection.is_some() || facts.running_leaders().is_empty()) {
            return None;
        }
        // The lost leader's last messages can end the election, so that its loss is unnoticed again.
        let is_still_followed =
            |leader: ProcessId| facts.all_follow(leader.into()) && Self::problem(sim, leader).is_some();
        if now.winner.is_none() && failover.previous.is_some_and(is_still_followed) && !facts.has_candidacy_in_flight()
        {
            failover.detection = None;
        }
        // Ignore nodes that can still hear the leader, because their timeouts have another cause.
        let is_affected = |it: &Detection| match (failover.cause.problem, failover.previous) {
            (Problem::CutOff(nodes), Some(leader)) if sim.node(leader).is_up() && sim.node(leader).is_leader() => {
                (nodes | facts.cut_off_from(leader)).contains(it.process)
            }
            _ => true,
        };
        let detection = now.detection.filter(is_affected).and_then(|it| {
            if now.step.skipped().is_some() {
                return Some(Detection::already_electing(it.mark, it.process));
            }
            // No node has noticed this failure yet, so an election message goes back to an earlier one.
            let Means::Message(sender) = it.means else { return Some(it) };
            let is_campaigning = sim.node(sender).is_up() && sim.node(sender).role() == Role::Candidate;
            (!failover.is_reunion())
                .then(|| Detection::already_electing(it.mark, if is_campaigning { sender } else { it.process }))
        });
        failover.notice_first(sim, detection, now.winner);
        blame::head_start(now, failover, blame::ranking::deposes_alone);
        failover.update_stall(sim, now.obstacle(failover, |_| Obstacle::NoneRunning));
        let running = facts.running_leaders();
        let own = sim.node(failover.previous?).known_leader().filter(|&leader| running.contains(leader));
        let is_calm = facts.all_follow(running) && running.nodes().all(|it| Self::problem(sim, it).is_none());
        // A follower can time out until the next heartbeat has reached it, even by way of every other node.
        let hops = if now.rules.relays() { sim.topology().nodes.into() } else { 1 };
        let heard_by = facts.last_fault_at() + sim.failover_rules().heartbeat + hops * sim.network().config.latency.1;
        own.or(running.nodes().next()).filter(|_| is_calm && (failover.detection.is_some() || sim.now() >= heard_by))
    }

    fn adopt(&mut self, now: Moment, win: &Win) {
        let others = self.leaders.iter().map(|it| it.0).filter(|&it| it != win.node && now.sim.node(it).is_leader());
        self.leaders = others.chain([win.node]).map(|it| (it, Self::problem(now.sim, it))).collect();
    }
}

impl Ranking {
    /// The leader that an action has just stopped, cut off from a follower or connected to a rival. A stopped one comes first.
    fn newly_troubled(&mut self, now: Moment) -> Option<ProcessId> {
        let mut troubled = None;
        for (leader, known) in self.leaders.iter_mut().filter(|_| now.step.is_action() || now.step.is_random_pause()) {
            let before = std::mem::replace(known, Self::problem(now.sim, *leader));
            // A rival that has only just won has its own reason.
            if known.is_some_and(|it| Some(it) != before && (now.winner.is_none() || !matches!(it, Problem::Rival(_))))
                && !is_spare(now.sim, *leader)
            {
                troubled = troubled.filter(|&it| !now.sim.node(it).is_up()).or(Some(*leader));
            }
        }
        troubled
    }

    /// Adds the loss of a healthy `leader` to the `last` failover if it belongs there, and returns whether it does.
    fn continues(
        &mut self,
        now: Moment,
        last: &mut Arc<Failover>,
        leader: ProcessId,
        first: Option<&Reaction>,
    ) -> bool {
        let sim = now.sim;
        if last.winner() != Some(leader) && sim.node(leader).known_leader() == last.winner() {
            self.leaders.retain(|it| it.0 != leader);
            return true;
        }
        let other_winner = now
            .winner
            .filter(|&it| it != leader && (now.is_same_race(last, first) || sim.network().is_blocked(leader, it)));
        if let Some(node) = other_winner.filter(|_| now.is_aftermath(last) && !last.has_survivor()) {
            let faults = separating(sim, node.into(), leader.into());
            Arc::make_mut(last).other_winners.push(OtherWinner { node, faults });
            self.leaders.insert(0, (node, Self::problem(sim, node)));
            return true;
        }
        let ended = last.ended.unwrap_or_default();
        let is_straggler = now.winner.is_none() && now.step.delivery.is_some_and(|flight| flight.sent_at <= ended.at);
        // The announcement was still on its way when another node gave up on the previous leader.
        let late = first.filter(|it| it.old_leader != Some(leader) && it.old_leader == last.previous);
        let cause = late.and_then(|it| explain_suspicion(now, leader, it));
        let is_late =
            late.is_some() && !matches!(cause.as_ref().map(|it| it.problem), Some(Problem::Unheard(_, Silence::Cut)));
        let reopens = is_straggler && matches!(last.cause.problem, Problem::Rival(_) | Problem::FormerRival(_))
            || now.is_aftermath(last) && (last.has_survivor() || is_late);
        if reopens {
            let last = Arc::make_mut(last);
            let (cause, detection) = blame::ranking::deposed(now, leader);
            blame::revise(now, last, leader, cause.clone());
            let is_unseated = (is_late || last.winner() == Some(leader)) && !last.has_survivor();
            if let Some(began) = last.election_start().filter(|_| is_unseated) {
                last.add_attempt(Attempt { faults: cause.faults, ..Attempt::new(leader, None, began) });
            }
            last.reopen(sim, detection);
        }
        reopens
    }
}

/// Whether a `leader` has stopped, and no running node will miss it, because each of them leads or follows another.
fn is_spare(sim: &dyn Simulation, leader: ProcessId) -> bool {
    let will_arrive = |it: MessageRef| it.from == leader && !sim.network().is_blocked(leader, it.to);
    !sim.node(leader).is_up()
        && sim.facts().all_follow(sim.facts().running_leaders())
        && !sim.messages_in_flight().any(|flight| will_arrive(flight.message))
}

/// Of several running leaders, the step's winner replaces the one that it followed last, unless it reaches only the `latest`.
fn replaced_leader(now: Moment, latest: ProcessId) -> Option<ProcessId> {
    let winner = now.winner?;
    let rivals = now.sim.facts().running_leaders() - winner.into();
    let reached = now.sim.node(winner).connected_nodes();
    let own = now.sim.journal().reactions().rev().filter(|it| it.node == winner);
    own.filter_map(|it| it.leader)
        .find(|&it| rivals.contains(it))
        .filter(|&it| reached.contains(it) || !reached.contains(latest))
}

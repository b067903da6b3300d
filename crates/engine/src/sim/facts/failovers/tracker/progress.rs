//! Takes an open failover from its detection to its end.

use super::{FailoverTracker, News, has_no_ranking};
use crate::sim::facts::failovers::activity::has_candidacy_in_flight;
use crate::sim::facts::failovers::injected_faults::Faults;
use crate::sim::facts::failovers::obstacle::{can_compete, takes_part};
use crate::sim::facts::failovers::{Cause, Choice, Detection, Failover, Head, Mark, Means, Problem, Win};
use crate::sim::facts::{Candidacies, Step, StepDownCause};
use crate::sim::{Node, NodeSet, ProcessId, Role, Simulation};
use std::sync::Arc;

impl FailoverTracker {
    /// Accounts for a step of a failover that has no winner yet.
    pub(super) fn advance(
        &mut self,
        failover: &mut Failover,
        sim: &dyn Simulation,
        step: &Step,
        candidacies: &Candidacies,
        news: &News,
    ) {
        let rules = sim.failover_rules();
        failover.update_countdown(sim, &self.log, step, news.detection);
        if let Some(leader) = failover.previous {
            failover.damage.check_replicas(sim, leader);
        }
        let is_eventful = sim.kernel().changes.role_states || !step.is_routine(sim);
        if !is_eventful && !news.begins {
            return;
        }
        if step.is_action() {
            self.update_cause(failover, sim);
        }
        // A timer from before the detection belongs to an earlier election.
        let restarts = news.restarts
            && failover.detection.is_some_and(|it| step.timer().is_none() || it.mark.at <= step.timer_set_at);
        self.update_detection(failover, sim, news);
        failover.update_stall(sim, &self.log);
        if rules.counts_votes {
            failover.update_campaigns(sim, &self.log, step, candidacies, news.begins);
        } else if news.passes_turn {
            failover.pass_turn(sim, &self.log, self.holder);
        } else if let Some(node) = step.process.filter(|&node| restarts && can_compete(sim, node)) {
            if self.restarted.is_empty() || self.restarted.contains(node) {
                self.restarted = NodeSet::default();
                self.choice = None;
                failover.restart_election(sim, &self.log, node, self.last_election_delivery);
            }
            self.restarted.insert(node);
        }
        self.update_waits(failover, sim, step, news);
        if news.chooses && !sim.has_service() {
            failover.chosen = Some(Mark::now(sim));
        }
        let Some(node) = news.winner.or_else(|| self.find_survivor(failover, sim, news)) else { return };
        failover.end_stall(sim, &self.log);
        failover.close_attempts(sim, node);
        // A broker can act on an outdated appointment first. The choice then explains its next win too.
        let is_outdated =
            self.holder.is_some_and(|(holder, term)| holder == node && Some(term) > sim.node(node).term());
        let chosen = if is_outdated { self.choice.clone() } else { self.choice.take() };
        let chosen = chosen.filter(|(chosen, _)| *chosen == node).map(|(_, choice)| choice);
        let choice = if news.winner.is_none() && !failover.is_reunion() {
            Some(Choice::Recovered(Faults::of(self.log.repairing(sim, &|_, _| true, failover.began.at).all().last())))
        } else if rules.counts_votes {
            failover.count_votes(sim, node, candidacies)
        } else {
            chosen.or_else(|| (rules.choice)(sim, failover, node)).filter(|_| sim.disabled_rules() == 0)
        };
        if news.winner.is_some() && !sim.has_service() {
            failover.detection.get_or_insert(Detection {
                mark: failover.began,
                process: node,
                means: Means::AlreadyElecting,
            });
        }
        let behind: NodeSet = self.queue.iter().copied().skip_while(|&other| other != node).collect();
        let defeated: NodeSet = failover.defeats().map(|(attempt, ..)| attempt.node).collect();
        let mut win = Win::new(sim, node, choice.unwrap_or(Choice::Unstated), failover.previous);
        win.absent.retain(|&(other, _)| !(behind | defeated).contains(other));
        if let Choice::Votes { head: Head::Only, voters, .. } = win.choice {
            win.faults.merge(&self.log.isolating(sim, voters));
        }
        failover.win = Some(win);
    }

    /// A second fault can affect the leader before the first one is noticed.
    fn update_cause(&self, failover: &mut Failover, sim: &dyn Simulation) {
        let Some(leader) = failover.previous.filter(|_| failover.detection.is_none()) else { return };
        let is_worse = |&problem: &Problem| {
            problem.id() != failover.cause.problem.id() && failover.cause.problem != Problem::Crashed
        };
        if let Some(problem) = Problem::of(sim, leader).filter(is_worse) {
            failover.cause.problem = problem;
            failover.cause.faults.merge(&Cause::of(sim, &self.log, leader, problem).faults);
        }
    }

    fn update_detection(&self, failover: &mut Failover, sim: &dyn Simulation, news: &News) {
        if news.winner.is_none() && is_reassured(sim, failover) {
            failover.detection = None;
        }
        let Some(detection) = news.detection else { return };
        let is_step_down = |detection: Detection| matches!(detection.means, Means::SteppedDown(_));
        let counts = match (failover.detection, detection.means) {
            // A client that steps down frees nothing at the service.
            (Some(known), _) => sim.has_service() && is_step_down(known) && !is_step_down(detection),
            (None, Means::SteppedDown(StepDownCause::Ordered)) => false,
            (None, Means::SteppedDown(_)) if sim.has_service() => {
                failover.current_stall().is_some() && failover.previous == Some(detection.process)
            }
            (None, means) if failover.is_reunion() => !matches!(means, Means::Message(_)),
            (None, _) => failover.current_stall().is_some() || takes_part(sim, detection.process),
        };
        if !counts {
            return;
        }
        // No node has noticed this failure yet, so an election message goes back to an earlier one.
        failover.detection = Some(match detection.means {
            Means::Message(sender) if has_no_ranking(sim) => {
                // The sender may have stopped or accepted a leader since. The receiver has then revived the election.
                let is_campaigning = sim.node(sender).is_up() && sim.node(sender).role() == Role::Candidate;
                let process = if is_campaigning { sender } else { detection.process };
                Detection { process, means: Means::AlreadyElecting, ..detection }
            }
            _ => detection,
        });
        failover.discount_stalls(sim, detection);
        // Without quorums, one follower's timeout starts an election, so an earlier fault behind it counts too.
        if let Some(suspicion) = self.suspicions.held(detection.process, sim.now()).filter(|_| has_no_ranking(sim)) {
            for fault in suspicion.cause.faults.all().iter().filter(|it| it.mark < failover.began && it.cuts_one_link())
            {
                failover.cause.faults.add(Some(fault));
            }
        }
    }

    /// The leader that ends the failover without a new tenure.
    fn find_survivor(&self, failover: &Failover, sim: &dyn Simulation, news: &News) -> Option<ProcessId> {
        let previous = failover.previous?;
        let is_sound = |&node: &ProcessId| sim.node(node).is_leader() && Problem::of(sim, node).is_none();
        if sim.has_node_quorums() {
            let leaders = sim.facts().running_leaders().nodes().filter(|_| !news.is_outage);
            return leaders.filter(is_sound).max_by_key(|&node| sim.facts().followers_of(node).len());
        }
        if sim.has_service() {
            let is_undisputed = failover.detection.is_none() && self.holder.map(|(node, _)| node) == Some(previous);
            return Some(previous).filter(|node| is_undisputed && is_sound(node));
        }
        let running = sim.facts().running_leaders();
        let has_leader = |node: Node| node.known_leader().is_some_and(|leader| running.contains(leader));
        let is_calm =
            sim.nodes().all(|node| !node.is_up() || has_leader(node)) && running.nodes().all(|it| is_sound(&it));
        let own = sim.node(previous).known_leader().filter(|&leader| running.contains(leader));
        own.or(running.nodes().next()).filter(|_| is_calm)
    }

    /// Ends a failover once a quorum follows its winner, or once that node is lost in turn.
    pub(super) fn end_if_established(&mut self, sim: &dyn Simulation, step: &Step, news: &News) {
        let Some(failover) = self.list.last_mut().filter(|failover| failover.ended.is_none()) else { return };
        let Some(win) = &failover.win else { return };
        let node = win.node;
        let is_ignored = step.delivery.is_some_and(|flight| {
            let state = sim.node(flight.message.to).role_state();
            let is_claim = flight.message.from == node && flight.sent_event > win.mark.event;
            is_claim
                && sim.is_custom()
                && state.role == Role::Follower
                && state.leader.is_none()
                && state.term == win.term
        });
        self.has_silent_followers |= is_ignored;
        let problem = Problem::of(sim, node);
        if news.is_outage && !is_ignored && news.winner.is_none() && sim.node(node).is_leader() && problem.is_none() {
            return;
        }
        Arc::make_mut(failover).ended = Some(Mark::now(sim));
        self.order = None;
        self.incumbents.retain(|&(other, _)| has_no_ranking(sim) && other != node && sim.node(other).is_leader());
        self.incumbents.iter_mut().for_each(|(other, known)| *known = Problem::of(sim, *other));
        self.incumbents.push((node, problem));
    }
}

/// Whether every running node follows the lost leader and no election is left, so that the loss is unnoticed again.
fn is_reassured(sim: &dyn Simulation, failover: &Failover) -> bool {
    let follows = |node: Node| node.role() != Role::Candidate && node.known_leader() == failover.previous;
    has_no_ranking(sim)
        && sim.nodes().all(|node| !node.is_up() || follows(node))
        && failover.previous.is_some_and(|leader| Problem::of(sim, leader).is_some())
        && !has_candidacy_in_flight(sim)
}

//! Decides after each step whether a failover begins, advances or ends.

use super::fault_log::{FaultLog, Faults};
use super::obstacle::can_compete;
use super::suspicions::{Suspicions, find_cause};
use super::{Cause, Choice, Detection, Failover, Mark, Means, Problem, Signal, Silence, Win, harmful_write};
use crate::sim::cluster::term_and_role::RoleState;
use crate::sim::facts::{Candidacies, Step, StepDownCause};
use crate::sim::{CoordinationState, Fault, Node, NodeSet, Note, ProcessId, Role, Simulation, Term};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct FailoverTracker {
    pub(super) list: Vec<Arc<Failover>>,
    pub(in crate::sim) log: FaultLog,
    suspicions: Suspicions,
    /// The leaders whose loss begins a failover, each with the problem that it already had. Only an algorithm without
    /// terms or a service has several.
    incumbents: Vec<(ProcessId, Option<Problem>)>,
    /// The leader on the service's record.
    holder: Option<(ProcessId, Term)>,
    /// A request to hand over or to change the voters, which takes some steps to depose the leader.
    order: Option<Cause>,
    /// Why a node that doesn't lead yet was chosen.
    choice: Option<(ProcessId, Choice)>,
    /// The nodes that have given up on the same round of a shared election.
    restarted: NodeSet,
    /// The latest attempt to take a healthy leader's lease. It begins a failover only if it succeeds.
    early_detection: Option<Detection>,
    tenure_count: usize,
    /// Whether followers don't report their leader, as custom code may choose. Its outages then never end.
    has_silent_followers: bool,
}

/// What the current step contributes.
struct News {
    detection: Option<Detection>,
    winner: Option<ProcessId>,
    passes_turn: bool,
    restarts: bool,
    /// Whether no failover was open before.
    begins: bool,
    is_outage: bool,
}

impl FailoverTracker {
    #[inline]
    pub fn is_open(&self) -> bool {
        self.list.last().is_some_and(|failover| failover.ended.is_none())
    }

    /// Call this first in each step, then `record_role` for each node that it affected, and then `update`.
    pub fn begin_step(&mut self, sim: &dyn Simulation, step: &Step) {
        self.log.update(sim, step);
        self.suspicions.observed = None;
        let is_refused = step.reason.is_some() && step.notes.is_empty() && step.sent.is_empty();
        let problem = match self.log.current.as_ref().filter(|_| !is_refused).map(|it| &it.action.fault) {
            Some(Fault::Transfer { .. }) => Some(Problem::Handover),
            Some(Fault::Resign(_)) if step.process == sim.facts().last_elected() => Some(Problem::Handover),
            Some(Fault::ChangeMember(..) | Fault::SetVoters(..)) => Some(Problem::Reconfigured),
            _ => None,
        };
        if let Some(problem) = problem {
            self.order = Some(Cause { problem, faults: Faults::of(self.log.current.as_ref()) });
        } else if step.notes.iter().any(|note| matches!(note, Note::TransferFailed { .. })) {
            self.order = None;
        }
    }

    pub fn record_role(
        &mut self,
        sim: &dyn Simulation,
        step: &Step,
        node: ProcessId,
        before: RoleState,
        step_down: Option<StepDownCause>,
    ) {
        self.suspicions.record(sim, &self.log, step, node, before, step_down);
    }

    pub fn update(&mut self, sim: &dyn Simulation, step: &Step, candidacies: &Candidacies, is_outage: bool) {
        if !sim.elects_leader() {
            return;
        }
        if self.list.is_empty() {
            self.list.push(Arc::new(Failover::new(
                sim,
                None,
                Cause { problem: Problem::Startup, faults: Faults::default() },
            )));
        }
        let mut news = self.read_step(sim, step, is_outage);
        self.end_if_established(sim, step, &news);
        if !self.is_open() {
            self.begin_if_lost(sim, step, &news);
            news.begins = true;
        }
        if let Some(mut failover) = self.list.pop_if(|failover| failover.win.is_none()) {
            self.advance(Arc::make_mut(&mut failover), sim, step, candidacies, &news);
            self.list.push(failover);
            self.end_if_established(sim, step, &News { winner: None, ..news });
        }
        let may_damage = step.lost_writes != 0 || step.has_failover_note() || harmful_write(sim.kernel()).is_some();
        if let Some(failover) = self.list.last_mut().filter(|_| may_damage) {
            Arc::make_mut(failover).damage.record(sim, step);
        }
    }

    fn read_step(&mut self, sim: &dyn Simulation, step: &Step, is_outage: bool) -> News {
        let tenures = sim.facts().tenures();
        let has_winner = std::mem::replace(&mut self.tenure_count, tenures.len()) < tenures.len();
        let mut news = News {
            detection: self.suspicions.observed,
            winner: sim.facts().last_elected().filter(|_| has_winner),
            passes_turn: false,
            restarts: false,
            begins: false,
            is_outage: is_outage && sim.has_node_quorums() && !self.has_silent_followers,
        };
        let Some(process) = step.process else { return news };
        let mut means = None;
        if matches!(process, ProcessId::Server(_))
            && (self.is_open() || !step.notes.is_empty())
            && !step.is_routine(sim)
        {
            let previous = std::mem::replace(&mut self.holder, find_holder(sim));
            news.passes_turn = previous != self.holder;
            means = previous
                .filter(|_| news.passes_turn)
                .and_then(|(node, _)| (sim.failover_rules().dismissal)(sim, step, node));
        }
        match (sim.failover_rules().signal)(sim, step) {
            Some(Signal::Detected(own)) => means = Some(own),
            Some(Signal::Chose(node, choice, own)) => {
                self.choice = Some((node, choice));
                means = own;
            }
            Some(Signal::Restarted) => news.restarts = true,
            None => {}
        }
        news.detection = means.map(|means| Detection { mark: Mark::now(sim), process, means }).or(news.detection);
        self.early_detection = news.detection.or(self.early_detection);
        news
    }

    fn begin_if_lost(&mut self, sim: &dyn Simulation, step: &Step, news: &News) {
        let mut lost = None;
        for (leader, known) in &mut self.incumbents {
            let is_checked =
                step.is_action() || step.is_random_pause() || news.is_outage || sim.has_service() && known.is_some();
            let problem = if is_checked { Problem::of(sim, *leader) } else { *known };
            let is_new = std::mem::replace(known, problem) != problem || sim.has_node_quorums() || sim.has_service();
            // A rival that has only just won has its own reason.
            if let Some(problem) =
                problem.filter(|it| is_new && (news.winner.is_none() || !matches!(it, Problem::Rival(_))))
            {
                lost = Some((*leader, Some(problem)));
            } else if !sim.node(*leader).is_leader() {
                lost = lost.or(Some((*leader, None)));
            }
        }
        let Some(&(latest, _)) = self.incumbents.last() else { return };
        let is_dismissed = sim.has_service() && news.detection.is_some_and(|detection| !detection.process.is_node());
        let is_displaced = news.is_outage || is_dismissed || news.winner.is_some_and(|winner| winner != latest);
        let Some((leader, problem)) = lost.or(is_displaced.then_some((latest, None))) else { return };
        if sim.has_node_quorums() && !is_displaced && !self.has_silent_followers {
            // Another leader has a quorum, as after a forced change of the voters.
            self.incumbents = vec![(sim.leader().unwrap_or(latest), None)];
            return;
        }
        if problem.is_none() && self.continues_last(sim, step, news, leader) {
            return;
        }
        let mut failover = match problem {
            Some(problem) => Failover::new(sim, Some(leader), Cause::of(sim, &self.log, leader, problem)),
            None => self.depose_healthy(sim, step, news, leader),
        };
        failover.cause.faults.merge(&self.log.breaking_ring(sim));
        self.restarted = NodeSet::default();
        self.list.push(Arc::new(failover));
    }

    /// Whether the loss of a healthy `leader` still belongs to the last failover, which this then reopens if necessary.
    fn continues_last(&mut self, sim: &dyn Simulation, step: &Step, news: &News, leader: ProcessId) -> bool {
        let Some(last) = self.list.last_mut() else { return false };
        let ended_at = last.period().until;
        if has_no_ranking(sim) && last.winner() != Some(leader) && sim.node(leader).known_leader() == last.winner() {
            self.incumbents.retain(|&(other, _)| other != leader);
            return true;
        }
        let is_straggler =
            step.delivery.is_some_and(|flight| Some(flight.sent_at) <= ended_at) && news.winner.is_none();
        // The nodes that timed out before a repair depose the leader only after it.
        let is_aftermath = ended_at
            .is_some_and(|at| at >= sim.facts().last_fault_at() && sim.now() <= at + 2 * sim.failover_rules().timeout);
        let continues = last.is_recovery() && is_aftermath || has_no_ranking(sim) && is_straggler && last.is_reunion();
        if continues {
            let last = Arc::make_mut(last);
            last.win = None;
            last.ended = None;
        }
        continues
    }

    /// Begins the failover of a `leader` that runs and is connected.
    fn depose_healthy(&self, sim: &dyn Simulation, step: &Step, news: &News, leader: ProcessId) -> Failover {
        let held = |node| self.suspicions.held(node, sim.now());
        let suspicion =
            step.process.and_then(held).or_else(|| sim.node(leader).connected_nodes().nodes().find_map(held));
        let (mut cause, mut detection) = match (suspicion.filter(|_| !sim.has_service()), news.detection) {
            (Some(suspicion), _) => (suspicion.cause.clone(), Some(suspicion.detection)),
            (None, Some(detection)) => (find_cause(sim, &self.log, leader, detection), Some(detection)),
            (None, None) => match self.early_detection.filter(|detection| Some(detection.process) == news.winner) {
                Some(detection) => (find_cause(sim, &self.log, leader, detection), Some(detection)),
                None => (Cause { problem: Problem::Displaced, faults: Faults::default() }, None),
            },
        };
        if let (Problem::Unheard(node, Silence::Cut | Silence::Stopped(_)), Some(first)) = (cause.problem, detection) {
            let repairs = self.log.repairing(sim, &|from, _| from == node, first.mark.at + 1);
            if !repairs.is_empty() {
                cause.problem = Problem::Returned(node);
                cause.faults.merge(&repairs);
                detection = news.detection;
            }
        }
        // A node that has started loses its challenge, unless it doesn't hear from the leader.
        if let Problem::Joined(node) = cause.problem
            && cause.faults.is_empty()
        {
            let (silence, faults) =
                self.log.silence(sim, &|from, to| [from, to].iter().all(|end| [leader, node].contains(end)), 0, 0);
            cause = Cause { problem: Problem::Unheard(node, silence), faults };
        }
        if let Some(order) =
            self.order.as_ref().filter(|_| matches!(cause.problem, Problem::Displaced | Problem::SteppedDown(_)))
        {
            cause = order.clone();
            if let Some(detection) = detection.as_mut().filter(|detection| matches!(detection.means, Means::Message(_)))
            {
                detection.means = Means::Ordered;
            }
        }
        cause.faults.add(self.log.current.as_ref());
        let is_own_decision = |it: &Detection| it.means == Means::SteppedDown(StepDownCause::Ordered);
        let mut failover = Failover::new(sim, Some(leader), cause);
        failover.detection = detection.filter(|it| !is_own_decision(it));
        // Without a quorum, a rival wins before the old leader is affected. Its election is part of the failover.
        if let Some(detection) = detection.filter(|_| news.winner.is_some() && !sim.has_node_quorums()) {
            failover.began = detection.mark.max(self.list.last().and_then(|last| last.ended).unwrap_or_default());
        }
        failover
    }

    /// Accounts for a step of a failover that has no winner yet.
    fn advance(
        &mut self,
        failover: &mut Failover,
        sim: &dyn Simulation,
        step: &Step,
        candidacies: &Candidacies,
        news: &News,
    ) {
        let rules = sim.failover_rules();
        let is_eventful = sim.kernel().changes.role_states || !step.is_routine(sim);
        if !is_eventful && !news.begins {
            return;
        }
        if step.is_action() {
            self.update_cause(failover, sim);
        }
        let was_detected = failover.detection.is_some();
        self.update_detection(failover, sim, news);
        failover.update_stall(sim, &self.log);
        if rules.counts_votes {
            failover.update_campaigns(sim, &self.log, step, candidacies, news.begins);
        } else if news.passes_turn {
            failover.pass_turn(sim, &self.log, self.holder);
        } else if let Some(node) = step.process.filter(|&node| news.restarts && was_detected && can_compete(sim, node))
        {
            if self.restarted.is_empty() || self.restarted.contains(node) {
                self.restarted = NodeSet::default();
                self.choice = None;
                failover.restart_election(sim, &self.log, node);
            }
            self.restarted.insert(node);
        }
        if self.choice.is_some() && !sim.has_service() {
            failover.chosen.get_or_insert(Mark::now(sim));
        }
        let Some(node) = news.winner.or_else(|| self.find_survivor(failover, sim, news)) else { return };
        failover.end_stall(sim, &self.log);
        failover.close_attempts(sim, node);
        let chosen = self.choice.take().filter(|(chosen, _)| *chosen == node).map(|(_, choice)| choice);
        let choice = if news.winner.is_none() && !failover.is_reunion() {
            Some(Choice::Recovered(Faults::of(self.log.repairing(sim, &|_, _| true, failover.began.at).all().last())))
        } else if rules.counts_votes {
            failover.count_votes(sim, node, candidacies)
        } else {
            chosen.or_else(|| (rules.choice)(sim, failover, node)).filter(|_| sim.disabled_rules() == 0)
        };
        let term = sim.node(node).term();
        failover.win = Some(Win { mark: Mark::now(sim), node, term, choice: choice.unwrap_or(Choice::Unstated) });
    }

    /// A second fault can strike the leader before the first one is noticed.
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
            (None, _) => failover.current_stall().is_some() || can_compete(sim, detection.process),
        };
        if !counts {
            return;
        }
        failover.detection = Some(detection);
        // Without quorums, one follower's doubt is enough to start an election, so an earlier reason for it counts too.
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
    fn end_if_established(&mut self, sim: &dyn Simulation, step: &Step, news: &News) {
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

/// Whether neither a quorum nor a service says which of two leaders counts.
fn has_no_ranking(sim: &dyn Simulation) -> bool {
    !sim.has_service() && !sim.has_node_quorums()
}

fn find_holder(sim: &dyn Simulation) -> Option<(ProcessId, Term)> {
    let (node, number) = match sim.service_record()? {
        CoordinationState::Lease { holder, transitions, .. } => (holder?, transitions),
        CoordinationState::Partition { leader, epoch, .. } => (leader?, epoch),
        CoordinationState::Queue { owners, first_czxid, .. } => (*owners.first()?, first_czxid),
        CoordinationState::Session { .. } => return None,
    };
    Some((node, Term::new(number)))
}

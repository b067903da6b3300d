//! Takes each failover from its cause to its end. A [`Strategy`] makes the decisions that depend on how leaders are chosen.

mod campaigns;
mod defeats;
mod phase_recorder;
mod quorum;
mod ranking;
mod service;

pub(super) use campaigns::challenger;
pub(super) use {quorum::Quorum, ranking::Ranking, service::Service};

use super::algorithms::Rules;
use super::blame::{self, Faults, Skips, pace, repairs_since};
use super::failover::{Cause, Choice, Failover, Obstacle, Problem, Win};
use super::{Findings, Moment, stall};
use crate::sim::facts::{Standing, StepDownCause};
use crate::sim::journal::{Detection, Mark, Means, Reaction, Reader};
use crate::sim::{ProcessId, Simulation};
use phase_recorder::PhaseRecorder;
use std::any::Any;
use std::fmt::Debug;
use std::sync::Arc;

pub trait Strategy: Clone + Debug + Default + Send + Sync + 'static {
    /// What separates a running `leader` from the processes that it needs, whether or not any has noticed.
    fn disconnection(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem>;
    /// The failover that begins now. If the loss of a leader still belongs to the `last` one, this amends that instead.
    fn begin(&mut self, now: Moment, last: &mut Arc<Failover>) -> Option<Failover>;
    /// Adds the step's detection, obstacle and attempts. Returns the leader that carries on without an election, if any.
    fn advance(&mut self, now: Moment, failover: &mut Failover, is_new: bool) -> Option<ProcessId>;
    /// Takes the winner of the open failover as the leader whose loss begins the next one.
    fn adopt(&mut self, now: Moment, win: &Win);

    /// Whether the failover is over, now that it has this `win`.
    fn is_over(&self, _now: Moment, _win: &Win) -> bool {
        true
    }

    fn problem(sim: &dyn Simulation, leader: ProcessId) -> Option<Problem> {
        match sim.node(leader) {
            node if node.is_down() => Some(Problem::Crashed),
            node if node.is_agent_frozen() => Some(Problem::Frozen),
            node if node.is_paused() => Some(Problem::Paused),
            _ => Self::disconnection(sim, leader),
        }
    }

    /// The cause of a failover whose `leader` is stopped or disconnected.
    fn failure(now: Moment, leader: ProcessId) -> Option<Cause> {
        Self::problem(now.sim, leader).map(|problem| blame::failure(now, leader, problem))
    }
}

#[derive(Clone, Debug)]
struct FailoverReader<S> {
    strategy: S,
    findings: Findings,
    phases: PhaseRecorder,
    order: Option<Cause>,
    skips: Skips,
    /// Why a node that doesn't lead yet was chosen.
    chosen: Option<(ProcessId, Choice)>,
    tenure_count: usize,
}

pub fn reader<S: Strategy>(rules: Rules) -> Box<dyn Reader> {
    #[cfg(not(feature = "on-demand"))]
    super::actions::register();
    let findings = Findings { rules, failovers: Vec::new(), stalls: Vec::new() };
    Box::new(FailoverReader {
        strategy: S::default(),
        findings,
        phases: PhaseRecorder::default(),
        order: None,
        skips: Skips::default(),
        chosen: None,
        tenure_count: 0,
    })
}

impl<S: Strategy> Reader for FailoverReader<S> {
    fn read(&mut self, sim: &dyn Simulation) -> bool {
        if !sim.elects_leader() {
            return false;
        }
        let step = &sim.kernel().facts.step;
        let rules = self.findings.rules;
        let order = blame::orders::pending(sim, step, self.order.take());
        let is_news =
            |it: &Detection| it.mark == Mark::now(sim) && it.means != Means::SteppedDown(StepDownCause::Ordered);
        let detection = sim.journal().latest_detection().filter(is_news);
        let tenures = sim.facts().tenures();
        let winner = tenures[std::mem::replace(&mut self.tenure_count, tenures.len())..].last().map(|it| it.process);
        // The service may have chosen another leader before this node learned that it had won.
        let winner = winner.filter(|&it| !sim.has_service() || sim.node(it).standing() != Standing::ReplacedLeader);
        let mut skips = std::mem::take(&mut self.skips);
        skips.record(sim, step, winner);
        let now = Moment { sim, step, rules: &rules, detection, winner, order: order.as_ref(), skips: &skips };
        self.chosen = (rules.chooses)(sim, step).or(self.chosen.take());

        let first = || Arc::new(Failover::new(sim, None, Problem::Startup.into(), None));
        let mut latest = self.findings.failovers.pop().unwrap_or_else(first);
        self.update(now, &mut latest);
        // Votes that were already on their way can elect a node that is lost in the same step.
        if latest.ended == Some(Mark::now(sim)) || latest.win.as_ref().is_some_and(|win| win.mark == Mark::now(sim)) {
            self.update(Moment { detection: None, winner: None, ..now }, &mut latest);
        }
        if latest.previous.is_some() && (!step.lost_writes.is_empty() || sim.kernel().harmful_write().is_some()) {
            Arc::make_mut(&mut latest).damage.record_harm(sim, step);
        }
        if step.has_failover_note() {
            // Only a change of leader overwrites entries.
            let earlier = self.findings.failovers.iter_mut().rfind(|it| !it.is_stall).filter(|_| latest.is_stall);
            Arc::make_mut(earlier.unwrap_or(&mut latest)).damage.record_overwrites(step);
        }
        stall::follow(&mut self.findings.stalls, sim, &mut latest);
        let is_for_winner = |it: &Cause| {
            it.faults.all().last().zip(latest.win.as_ref()).is_some_and(|(order, win)| order.mark > win.mark)
        };
        self.order = order.filter(|it| latest.ended != Some(Mark::now(sim)) || is_for_winner(it));
        self.skips = skips;
        let is_open = latest.ended.is_none();
        self.findings.failovers.push(latest);
        is_open
    }

    fn findings(&self) -> &dyn Any {
        &self.findings
    }

    fn duplicate(&self) -> Box<dyn Reader> {
        Box::new(self.clone())
    }
}

impl<S: Strategy> FailoverReader<S> {
    fn update(&mut self, now: Moment, latest: &mut Arc<Failover>) {
        if let Some(win) = latest.win.as_ref().filter(|_| latest.ended.is_none()) {
            self.strategy.adopt(now, win);
            if self.strategy.is_over(now, win) {
                Arc::make_mut(latest).ended = Some(Mark::now(now.sim));
            }
        }
        let last_end = latest.ended;
        if let Some(ended) = last_end
            && let Some(mut next) = self.strategy.begin(now, latest)
        {
            next.start_clock(now.sim, ended);
            self.phases = PhaseRecorder::default();
            self.findings.failovers.push(std::mem::replace(latest, Arc::new(next)));
        }
        if latest.win.is_none() {
            self.advance(now, Arc::make_mut(latest), last_end.is_some());
        }
    }

    fn advance(&mut self, now: Moment, failover: &mut Failover, is_new: bool) {
        let Moment { sim, step, rules, .. } = now;
        if let Some(leader) = failover.previous.filter(|_| step.is_action() && failover.detection.is_none())
            && (sim.node(leader).is_leader() || !sim.node(leader).is_up())
            && let Some(problem) = S::problem(sim, leader)
        {
            blame::amend(now, failover, leader, problem);
        }
        let known = failover.detection;
        let survivor = self.strategy.advance(now, failover, is_new);
        let adds_order = |it: Detection| it.means == Means::Ordered && it.mark.at == sim.now() && step.is_action();
        if let Some(detection) = failover.detection.filter(|&it| is_new || Some(it) != known || adds_order(it)) {
            failover.hastened_by = pace::early_detection(now, failover, detection).unwrap_or_default();
            failover.countdown.skewed_by = pace::timeout_drift(sim, detection);
            failover.countdown.was_shortest = rules.counts_votes && pace::has_shortest_random_timeout(sim, detection);
        }
        if is_new || !now.is_routine() {
            self.phases.update(now, failover);
        }
        // A leader that has just resumed can still be deposed by its inbox or its overdue timers.
        let has_more_steps = now.follows_fault() && sim.next_event_at() == Some(sim.now());
        let is_waking = |it| has_more_steps && sim.node(it).status_since() == sim.now();
        let Some(node) = now.winner.or(survivor.filter(|&it| !is_waking(it))) else { return };
        // An obstacle that is still there has not prevented this win.
        failover.stalls.pop_if(|stall| stall.ended.is_none() && now.winner.is_some());
        failover.end_stall(sim);
        failover.close_attempts(sim, node);
        failover.other_winners.retain(|it| it.node != node);
        let choice = if now.winner.is_none() && failover.has_led_throughout(sim, node) && !failover.is_reunion() {
            Some(Choice::Recovered(Faults::of(repairs_since(sim, failover.began.at, &|_, _| true).all().last())))
        } else if rules.counts_votes {
            failover.count_votes(sim, node)
        } else {
            let chosen = self.chosen.clone().filter(|it| it.0 == node).map(|(_, choice)| choice);
            chosen.or_else(|| (rules.choice)(sim, failover, node)).filter(|_| sim.disabled_rules() == 0)
        };
        failover.win = Some(Win::new(now, failover, node, choice.unwrap_or(Choice::Unstated)));
    }
}

impl Moment<'_> {
    fn is_routine(self) -> bool {
        !self.sim.kernel().changes.role_states && self.step.is_routine(self.sim) && !self.follows_fault()
    }

    fn follows_fault(self) -> bool {
        self.sim.facts().last_fault_at() == self.sim.now()
    }

    /// Whether the `last` failover has only just ended, so that a node that missed its result can still undo it.
    fn is_aftermath(self, last: &Failover) -> bool {
        let since = self.sim.now().saturating_sub(self.sim.failover_rules().longest_timeout());
        last.ended.is_some_and(|ended| ended.at >= since.max(self.sim.facts().last_fault_at()))
    }

    /// Whether the loss of the `last` failover's winner goes back to a suspicion, `first`, from before that failover ended.
    fn is_same_race(self, last: &Failover, first: Option<&Reaction>) -> bool {
        last.ended.is_some_and(|ended| ended.at == self.sim.now() || first.is_some_and(|it| it.mark <= ended))
    }

    /// What keeps every node from taking over. `disconnected` gives the reason if nodes run, but none can compete.
    fn obstacle(self, failover: &Failover, disconnected: fn(&dyn Simulation) -> Obstacle) -> Option<Obstacle> {
        let sim = self.sim;
        let own = (self.rules.obstacle)(sim, failover);
        if own == Some(Obstacle::Failsafe) || sim.topology().nodes().any(|node| sim.facts().can_compete(node)) {
            return own;
        }
        Some(if sim.nodes().any(|node| node.is_up()) { disconnected(sim) } else { Obstacle::NoneRunning })
    }
}

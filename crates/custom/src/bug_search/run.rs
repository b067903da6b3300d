//! One run of a script. It records the injected faults as a scenario, and judges the outcome.

use super::bug::{Bug, BugKind};
use super::timing::Timing;
use crate::first_failure;
use conclave_engine::scenarios::{Entry, Scenario, Trigger};
use conclave_engine::search::reported_violation;
use conclave_engine::sim::{Fault, Initiator, Micros, ProcessId, Simulation, Status};
use conclave_text::{format_duration, t};

/// A run is abandoned without a verdict after this many steps.
const MAX_STEPS: u64 = 40_000;
/// How many election timeouts a run continues after its last fault and its last delayed message.
const SETTLING_TIMEOUTS: Micros = 2;
/// How many election timeouts without a leader count as failure to elect. Randomized timeouts can split the vote many
/// times in a row, and a search tries many runs, so this is generous.
const LEADERLESS_TIMEOUTS: Micros = 60;
/// How many of those timeouts a counterexample shows.
const SHOWN_TIMEOUTS: Micros = 8;

pub struct Run {
    sim: Box<dyn Simulation>,
    /// Reproduces the run so far.
    pub scenario: Scenario,
    pub timing: Timing,
}

impl Run {
    /// Returns `None` if the script isn't loaded.
    pub fn start(timing: Timing, nodes: u8, seed: u64) -> Option<Run> {
        let scenario = timing.scenario(nodes, seed);
        Some(Run { sim: scenario.open().ok()?, scenario, timing })
    }

    /// Runs `scenario` up to its last fault.
    pub fn replay(scenario: &Scenario, timing: Timing) -> Option<Run> {
        let mut run = Run::start(timing, scenario.nodes, scenario.seed)?;
        for entry in &scenario.script {
            let Trigger::At(at, _) = entry.trigger else { return None };
            run.run_until(at);
            run.inject(entry.action.clone());
        }
        Some(run)
    }

    pub fn sim(&self) -> &dyn Simulation {
        self.sim.as_ref()
    }

    pub fn now(&self) -> Micros {
        self.sim.now()
    }

    pub fn steps(&self) -> u64 {
        self.sim.step_count()
    }

    /// Whether the run has violated an invariant or has been abandoned.
    pub fn has_ended(&self) -> bool {
        self.steps() >= MAX_STEPS || reported_violation(self.sim()).is_some()
    }

    /// Advances to `until`, unless the run ends or `should_continue` returns false first. It is asked before each step.
    pub fn run_while(&mut self, until: Micros, mut should_continue: impl FnMut(&dyn Simulation) -> bool) {
        while should_continue(self.sim()) && !self.has_ended() {
            if self.sim.next_event_at().is_none_or(|at| at > until) {
                return self.sim.advance_to(until.max(self.now()));
            }
            self.sim.step();
        }
    }

    pub fn run_until(&mut self, until: Micros) {
        self.run_while(until, |_| true);
    }

    /// Injects `fault` at the next round time. Like a script entry, it comes after the events of that instant.
    pub fn inject(&mut self, fault: Fault) {
        self.run_until(self.timing.round_up(self.now()));
        if !self.has_ended() {
            self.sim.inject(Initiator::Script, &fault);
            self.scenario.script.push(Entry::at(self.now(), fault));
        }
    }

    /// Continues without further faults for long enough to judge the run.
    pub fn finish(&mut self, expects_leader: bool) -> Option<Bug> {
        let in_flight = self.sim.messages_in_flight();
        let calm_from = in_flight.map(|flight| flight.arrives_at).fold(self.now(), Micros::max);
        let settled_at = calm_from + SETTLING_TIMEOUTS * self.timing.timeout;
        if !expects_leader || !self.is_calm() {
            self.run_until(settled_at);
            return self.violation();
        }
        let (mut since, mut had_leader) = (calm_from, false);
        self.run_while(settled_at, |sim| {
            if std::mem::replace(&mut had_leader, sim.facts().viable_leader().is_some()) {
                since = since.max(sim.now());
            }
            true
        });
        let term_before = self.highest_term();
        self.run_while(since + LEADERLESS_TIMEOUTS * self.timing.timeout, |sim| sim.facts().viable_leader().is_none());
        if self.has_ended() || self.sim().facts().viable_leader().is_some() {
            return self.violation();
        }
        let (at, duration) = (since + SHOWN_TIMEOUTS * self.timing.timeout, format_duration(self.now() - since));
        let symptom = t!("bug-no-leader", running = self.running().count(), nodes = self.scenario.nodes, duration);
        let description = format!("{symptom} {}", self.why_leaderless(term_before));
        Some(Bug {
            kind: BugKind::NoLeader,
            scenario: self.scenario.clone(),
            at,
            description,
            line: None,
            is_too_slow: false,
        })
    }

    /// The runtime error or the two leaders that ended the run.
    pub fn violation(&self) -> Option<Bug> {
        let (_, violation) = reported_violation(self.sim())?;
        let failure = first_failure(self.sim());
        let is_too_slow = failure.as_ref().is_some_and(|error| error.is_too_slow);
        let (kind, description, line) = match (failure, violation.processes) {
            (Some(error), _) => {
                (BugKind::RuntimeError, t!("bug-error", node = error.node, error = error.text), error.line)
            }
            (None, [first, second]) => {
                let (first, second, term) = (first?, second?, violation.numbers[0]);
                (BugKind::TwoLeaders, t!("bug-two-leaders", first, second, term), None)
            }
        };
        Some(Bug { kind, scenario: self.scenario.clone(), at: violation.at, description, line, is_too_slow })
    }

    /// Whether a link is cut, or messages are being dropped or delayed.
    pub fn is_network_impaired(&self) -> bool {
        self.sim.network().cut_count > 0 || self.sim.has_message_filters()
    }

    pub fn running(&self) -> impl Iterator<Item = ProcessId> {
        self.nodes_that_are(Status::Up)
    }

    pub fn nodes_that_are(&self, status: Status) -> impl Iterator<Item = ProcessId> {
        self.sim.topology().nodes().filter(move |&node| self.sim.node(node).status() == status)
    }

    /// Whether any election algorithm should succeed: a majority is running, the others have crashed, and the network
    /// is healthy.
    fn is_calm(&self) -> bool {
        !self.is_network_impaired()
            && self.nodes_that_are(Status::Paused).next().is_none()
            && self.running().count() >= self.sim.topology().quorum()
    }

    fn highest_term(&self) -> Option<u64> {
        self.sim.facts().highest_term().map(|term| term.number)
    }

    fn why_leaderless(&self, term_before: Option<u64>) -> String {
        match self.sim.facts().running_leaders().nodes().next() {
            Some(node) => t!("bug-no-leader-stale", node),
            None if self.highest_term() > term_before => t!("bug-no-leader-elections").into(),
            None if self.sim.next_event_at().is_none() => t!("bug-no-leader-idle").into(),
            None => t!("bug-no-leader-waiting").into(),
        }
    }
}

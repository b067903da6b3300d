//! Runs one case with one seed and measures every metric.

use super::experiment::{Case, MeasureFrom, MeasureUntil, MeasurementPlan};
use super::metric::{CENSORED, Metric, NOT_STARTED};
use crate::playback::{NextStep, Recording, Scheduler};
use crate::scenarios::ScenarioError;
use crate::sim::cluster::term_and_role::Role;
use crate::sim::{MINUTE, Micros, Node, Simulation, WriteCounts, WriteOutcome, check_linearizability};

/// Simulated time that a run waits for the script entry that starts measurement. After that, it counts as
/// `NOT_STARTED`.
pub const MAX_WARMUP: Micros = 10 * MINUTE;

/// The metrics of one run. Times are relative to `started_at`, and are `None` if the time limit came first.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct TrialResult {
    pub started: bool,
    /// Simulated time at which measurement started.
    pub started_at: Micros,
    pub detected: Option<Micros>,
    pub new_leader: Option<Micros>,
    pub quorum_follows: Option<Micros>,
    pub first_write: Option<Micros>,
    pub terms: u64,
    pub messages: u64,
    pub leaderless: Micros,
    /// 0 unless the runner was created for this metric.
    pub unavailable: Micros,
    pub two_leaders: Micros,
    pub leaders: u64,
    /// The elections in which no node became leader, where the highest ID wins.
    pub reelections: u64,
    /// While such an election may be going on, the number of tenures before it.
    tenures_before_election: Option<usize>,
    pub accepted: u64,
    pub rejected: u64,
    pub corrupted: u64,
    pub conflicts: u64,
    /// Client writes, counted by outcome.
    pub requests: WriteCounts,
    pub uncommitted: Micros,
    pub stale_reads: u64,
}

impl TrialResult {
    /// The measured value of `metric`: `CENSORED` if the time limit came first, or `NOT_STARTED` if measurement never
    /// began.
    pub fn value(&self, metric: Metric) -> u64 {
        if !self.started {
            return NOT_STARTED;
        }
        match metric {
            Metric::Detected => self.detected.unwrap_or(CENSORED),
            Metric::NewLeader => self.new_leader.unwrap_or(CENSORED),
            Metric::QuorumFollows => self.quorum_follows.unwrap_or(CENSORED),
            Metric::FirstWrite => self.first_write.unwrap_or(CENSORED),
            Metric::Terms => self.terms,
            Metric::SplitVote => u64::from(self.terms > 1),
            Metric::Messages => self.messages,
            Metric::Leaderless => self.leaderless,
            Metric::Unavailable => self.unavailable,
            Metric::TwoLeaders => self.two_leaders,
            Metric::HadTwoLeaders => u64::from(self.two_leaders > 0),
            Metric::Leaders => self.leaders,
            Metric::Elections => self.leaders + self.reelections,
            Metric::AcceptedWrites => self.accepted,
            Metric::RejectedWrites => self.rejected,
            Metric::CorruptedWrites => self.corrupted,
            Metric::DuplicatedWork => u64::from(self.conflicts > 0),
            Metric::Uncommitted => self.uncommitted,
            Metric::AckedRequests => self.requests.written,
            Metric::RejectedRequests => self.requests.rejected,
            Metric::UnknownRequests => self.requests.unknown,
            Metric::UnansweredRequests => self.requests.unanswered,
            Metric::LostWrites => self.requests.lost,
            Metric::StaleReads => self.stale_reads,
        }
    }
}

/// Runs and measures one scenario with seed after seed, reusing a single simulation.
pub struct TrialRunner {
    simulation: Box<dyn Simulation>,
    scheduler: Scheduler,
    plan: MeasurementPlan,
}

/// The progress of a run that a `TrialRunner` has started.
#[derive(Default)]
pub struct RunningTrial {
    result: TrialResult,
    /// The totals at the start of measurement. `None` until then.
    baseline: Option<Counters>,
    until: Micros,
    /// Whether the event that ends the measurement has occurred.
    is_over: bool,
}

/// The simulation's running totals, such as messages sent. Metrics are differences between two such snapshots.
#[derive(Clone, Copy, Default, PartialEq)]
pub(super) struct Counters {
    at: Micros,
    tenures: usize,
    term: u64,
    messages: u64,
    leaderless: Micros,
    two_leaders: Micros,
    accepted: u64,
    rejected: u64,
    corrupted: u64,
    conflicts: u64,
    requests: WriteCounts,
    uncommitted: Micros,
    stale_reads: usize,
}

impl TrialRunner {
    /// Creates a runner for the scenario in `case`, with invariant checks turned off.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn new(case: &Case) -> Result<TrialRunner, ScenarioError> {
        let mut simulation = case.scenario.open()?;
        simulation.set_invariant_checks(false);
        let scheduler = Scheduler::new(&Recording::new(case.scenario.clone()));
        Ok(TrialRunner { simulation, scheduler, plan: case.plan })
    }

    /// Like `new`, but also keeps the run's facts if one of `metrics` needs them, which is slower.
    ///
    /// # Errors
    /// Fails if the scenario is invalid.
    pub fn for_metrics(case: &Case, metrics: &[Metric]) -> Result<TrialRunner, ScenarioError> {
        let mut runner = TrialRunner::new(case)?;
        runner.simulation.enable_history(usize::from(metrics.contains(&Metric::Unavailable)));
        Ok(runner)
    }

    pub fn run(&mut self, seed: u64) -> TrialResult {
        let mut trial = self.start(seed);
        loop {
            if let Some(result) = self.resume(&mut trial, u64::MAX) {
                return result;
            }
        }
    }

    /// Starts a run for `resume` to carry out in parts. It replaces the runner's previous run.
    pub fn start(&mut self, seed: u64) -> RunningTrial {
        let sim = self.simulation.as_mut();
        sim.restart(seed);
        self.scheduler.restart(seed);
        let mut trial = RunningTrial { until: MAX_WARMUP, ..RunningTrial::default() };
        if self.plan.since == MeasureFrom::Start {
            // Count the messages sent during boot, but not the terms loaded from disk.
            let initial = Counters { term: highest_term(sim), ..Counters::default() };
            trial.until = self.plan.limit;
            trial.result.started = true;
            trial.result.record_roles(sim, &initial);
            trial.baseline = Some(initial);
        }
        trial
    }

    /// Continues `trial` for at most `max_steps` steps. Returns its result if it has ended.
    pub fn resume(&mut self, trial: &mut RunningTrial, max_steps: u64) -> Option<TrialResult> {
        let (sim, plan) = (self.simulation.as_mut(), self.plan);
        let RunningTrial { result, baseline, until, is_over } = trial;
        let mut steps_left = max_steps;
        while let Some(next) = self.scheduler.peek(sim, &[]).filter(|&(at, _)| at <= *until) {
            steps_left = steps_left.checked_sub(1)?;
            let changes = self.scheduler.execute(sim, &[], next);
            match (&*baseline, next.1) {
                (None, NextStep::Script(entry)) if plan.since == MeasureFrom::Entry(entry) => {
                    result.started = true;
                    result.started_at = sim.now();
                    *until = sim.now().saturating_add(plan.limit);
                    *baseline = Some(Counters::capture(sim, &plan));
                }
                (Some(baseline), _) => {
                    if changes.role_states {
                        result.record_roles(sim, baseline);
                    }
                    if result.first_write.is_none() && sim.store().stats.accepted > baseline.accepted {
                        result.record_write(sim, baseline);
                    }
                    if !*is_over && result.is_over(plan.until) {
                        *is_over = true;
                        *until = sim.now().saturating_add(plan.settle).min(*until);
                        if plan.settle == 0 {
                            break;
                        }
                    }
                }
                (None, _) => {}
            }
        }
        if let Some(baseline) = baseline {
            let end = if *is_over && plan.settle == 0 { sim.now() } else { *until };
            sim.advance_to(end);
            result.record_counts(sim, baseline, &plan);
        }
        Some(*result)
    }
}

impl TrialResult {
    fn is_over(&self, until: MeasureUntil) -> bool {
        match until {
            MeasureUntil::Elected => self.new_leader.is_some(),
            MeasureUntil::QuorumFollows => self.quorum_follows.is_some(),
            MeasureUntil::Written => self.first_write.is_some(),
            MeasureUntil::End => false,
        }
    }

    fn record_roles(&mut self, sim: &dyn Simulation, baseline: &Counters) {
        let elapsed = sim.now() - baseline.at;
        let has_new_leader = sim.facts().tenures().len() > baseline.tenures;
        let is_candidate = |node: Node| node.is_up() && node.role() == Role::Candidate;
        if sim.elects_highest_id() {
            let tenures = sim.facts().tenures().len();
            if sim.nodes().any(is_candidate) {
                self.reelections += u64::from(self.tenures_before_election.is_none());
                self.tenures_before_election.get_or_insert(tenures);
            } else if let Some(before) = self.tenures_before_election.take() {
                self.reelections -= u64::from(tenures > before);
            }
        }
        if self.detected.is_none() && (has_new_leader || sim.nodes().any(is_candidate)) {
            self.detected = Some(elapsed);
        }
        if self.new_leader.is_none() && has_new_leader {
            self.new_leader = Some(elapsed);
        }
        if self.quorum_follows.is_none() && has_new_leader && sim.facts().has_followed_leader() {
            self.quorum_follows = Some(elapsed);
        }
    }

    /// Sets `first_write`: the time from `baseline` until the store accepted a write from a newly elected leader.
    fn record_write(&mut self, sim: &dyn Simulation, baseline: &Counters) {
        let is_new_leader =
            |process| sim.facts().tenures().iter().skip(baseline.tenures).any(|tenure| tenure.process == process);
        let recent_rows = sim.store().ledger.iter().rev().take_while(|row| row.at >= baseline.at);
        let first = recent_rows.filter(|row| row.outcome != WriteOutcome::Rejected && is_new_leader(row.writer)).last();
        self.first_write = first.map(|row| row.at - baseline.at);
    }

    fn record_counts(&mut self, sim: &dyn Simulation, baseline: &Counters, plan: &MeasurementPlan) {
        let end = Counters::capture(sim, plan);
        self.terms = end.term.saturating_sub(baseline.term);
        self.messages = end.messages - baseline.messages;
        self.leaderless = end.leaderless - baseline.leaderless;
        self.unavailable = sim.facts().outage_periods().total_between(baseline.at, end.at);
        self.two_leaders = end.two_leaders - baseline.two_leaders;
        self.leaders = (end.tenures - baseline.tenures) as u64;
        self.accepted = end.accepted - baseline.accepted;
        self.rejected = end.rejected - baseline.rejected;
        self.corrupted = end.corrupted - baseline.corrupted;
        self.conflicts = end.conflicts - baseline.conflicts;
        self.requests = end.requests.since(baseline.requests);
        self.uncommitted = end.uncommitted - baseline.uncommitted;
        self.stale_reads = end.stale_reads.saturating_sub(baseline.stale_reads) as u64;
    }
}

impl Counters {
    pub(super) fn capture(sim: &dyn Simulation, plan: &MeasurementPlan) -> Counters {
        let counted = (0..sim.message_kinds().len() as u8).filter(|&kind| plan.kind_mask >> kind.min(63) & 1 == 1);
        Counters {
            at: sim.now(),
            tenures: sim.facts().tenures().len(),
            term: highest_term(sim),
            messages: counted.map(|kind| sim.message_counts(kind).sent).sum(),
            leaderless: sim.facts().time_without_followed_leader(),
            two_leaders: sim.facts().time_with_rival_claims(),
            accepted: sim.store().stats.accepted,
            rejected: sim.store().stats.rejected,
            corrupted: sim.store().stats.corrupted,
            conflicts: sim.store().stats.conflicts(),
            requests: sim.clients().write_counts(),
            uncommitted: sim.clients().stall_time(sim.now()),
            stale_reads: check_linearizability(sim.clients()).stale_reads.len(),
        }
    }
}

fn highest_term(sim: &dyn Simulation) -> u64 {
    sim.facts().highest_term().map_or(0, |term| term.number)
}

//! The two costs of a timeout, from a quick batch of the Lab's trials: failover time and false alarms.

use crate::timeout_tuning::Timeout;
use conclave_engine::lab::{
    Case, MeasureFrom, MeasureUntil, MeasurementPlan, Metric, RunningTrial, Summary, TrialRunner,
};
use conclave_engine::scenarios::{Condition, Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::{Fault, MINUTE, Micros, PauseConfig, SECOND, SettingScope, Settings, Simulation, Target};

/// What the two cases of `trial_cases` measure.
pub const METRICS: [Metric; 2] = [Metric::NewLeader, Metric::Elections];

const MAX_RUNS: usize = 50;
/// The simulation steps in one call of `CostBatch::advance`.
const SLICE_STEPS: u64 = 1_000;
/// A batch starts no further run after this many calls, so a large cluster gets fewer runs instead of a long wait.
const MAX_SLICES: u64 = 1_500;
const WARMUP: Micros = 5 * SECOND;
/// A trial measures for a minute, or for this many timeouts if that is longer.
const MEASURED_TIMEOUTS: u64 = 20;

/// The cluster of a running scenario, with the settings that apply now, but without its faults, data or workload.
pub fn healthy_cluster(scenario: &Scenario, sim: &dyn Simulation) -> Scenario {
    let is_tuned = |state: &&InitialState| !state.settings.is_empty() || state.disk_override != Default::default();
    let healthy = |state: &InitialState| InitialState { down: false, disk: Vec::new(), ..state.clone() };
    let mut cluster = Scenario {
        preset: scenario.preset,
        settings: scenario.settings.clone(),
        nodes: scenario.nodes,
        labels: scenario.labels.clone(),
        network: sim.network().config,
        links: scenario.links.clone(),
        initial: scenario.initial.iter().filter(is_tuned).map(healthy).collect(),
        ..Scenario::new(scenario.algorithm)
    };
    for field in PauseConfig::FIELDS {
        cluster.pauses.set(field.key, sim.setting_in(SettingScope::Pauses, field.key));
    }
    for action in &sim.history().actions {
        if let Fault::ChangeSetting(SettingScope::Protocol, key, _) = action.fault {
            cluster.settings.retain(|&(other, _)| other != key);
            cluster.settings.push((key, sim.setting_in(SettingScope::Protocol, key)));
        }
    }
    cluster
}

/// A case in which the leader of `cluster` crashes, and one in which nothing fails.
pub fn trial_cases(cluster: &Scenario, timeout: &Timeout) -> [Case; 2] {
    let longest = timeout.range.1;
    // The crash must fall anywhere between two heartbeats, however far apart they are.
    let warmup = Entry { trigger: Trigger::At(WARMUP, WARMUP + longest.clamp(SECOND, MINUTE)), action: Fault::Heal };
    let case = |series, action, until| {
        let start = Entry { trigger: Trigger::When(Condition::QuorumFollows), action };
        let limit = MINUTE.max(MEASURED_TIMEOUTS * longest);
        Case {
            series,
            point: 0,
            scenario: Scenario { script: vec![warmup.clone(), start], ..timeout.apply(cluster) },
            plan: MeasurementPlan { since: MeasureFrom::Entry(1), until, limit, ..MeasurementPlan::default() },
        }
    };
    [case(0, Fault::Crash(Target::Leader), MeasureUntil::Elected), case(1, Fault::Heal, MeasureUntil::End)]
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub struct TimeoutCosts {
    /// The number of runs with a crash, and also of those without one.
    pub runs: usize,
    /// The median time from the leader's crash to a new leader. `None` if most runs don't elect one.
    pub failover: Option<Micros>,
    /// The mean rate of elections while nothing fails. `None` if most runs never have a leader that a quorum follows.
    pub false_alarms_per_minute: Option<f64>,
}

/// Runs both cases seed by seed, in slices that are short enough for the page's own thread.
pub struct CostBatch {
    runners: [TrialRunner; 2],
    values: [Vec<u64>; 2],
    trial: Option<RunningTrial>,
    quiet_time: Micros,
    slices: u64,
}

impl CostBatch {
    /// `None` if the cluster is invalid or runs custom code.
    pub fn new(cluster: &Scenario, timeout: &Timeout) -> Option<CostBatch> {
        if cluster.algorithm.code().is_some() {
            return None;
        }
        let [crash, quiet] = trial_cases(cluster, timeout);
        let runners =
            [TrialRunner::for_metrics(&crash, &METRICS).ok()?, TrialRunner::for_metrics(&quiet, &METRICS).ok()?];
        Some(CostBatch { runners, values: Default::default(), trial: None, quiet_time: quiet.plan.limit, slices: 0 })
    }

    /// Does one slice of the work. Returns the result once the batch is complete.
    pub fn advance(&mut self) -> Option<TimeoutCosts> {
        let runs = self.values[1].len();
        let case = self.values[0].len() - runs;
        let is_between_runs = case == 0 && self.trial.is_none();
        if is_between_runs && (runs == MAX_RUNS || self.slices >= MAX_SLICES) {
            return Some(self.costs());
        }
        self.slices += 1;
        let runner = &mut self.runners[case];
        let trial = self.trial.get_or_insert_with(|| runner.start(runs as u64 + 1));
        if let Some(result) = runner.resume(trial, SLICE_STEPS) {
            self.values[case].push(result.value(METRICS[case]));
            self.trial = None;
        }
        None
    }

    fn costs(&self) -> TimeoutCosts {
        let summary = |case: usize| {
            Some(Summary::new(METRICS[case], &self.values[case])).filter(|summary| summary.runs > summary.not_started)
        };
        let per_minute = |thousandths: u64| thousandths as f64 / 1_000.0 * MINUTE as f64 / self.quiet_time as f64;
        TimeoutCosts {
            runs: self.values[1].len(),
            failover: summary(0).and_then(|crashes| crashes.median()),
            false_alarms_per_minute: summary(1).and_then(|quiet| quiet.mean).map(per_minute),
        }
    }
}

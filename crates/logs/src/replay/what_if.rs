//! Replays the inferred faults in many runs, with the observed settings or one change, and compares leaderless time.

use super::inferred_faults::FaultSchedule;
use super::observed_run::ObservedRun;
use super::scene::{MAX_DRAWN_MEMBERS, process_id};
use super::to_scenario::{WARM_UP, scale_timeouts, update_setting};
use conclave_engine::lab::statistics::quantile;
use conclave_engine::playback::UserAction;
use conclave_engine::sim::{Fault, Initiator, MILLISECOND, Micros, ProcessId, Simulation, Target, Value, field_by_id};
use conclave_formats::document::CustomExperiment;
use conclave_formats::url::{AppRoute, CUSTOM_EXPERIMENT_ID, LabRoute, Page};

/// Number of seeds with which the observed faults are simulated for each alternative (what-if) configuration.
pub const RUNS: u64 = 1000;

/// Simulated time between checks of whether the followers have given up on an isolated leader.
const POLL_INTERVAL: Micros = 20 * MILLISECOND;

/// A configuration under which to simulate the observed faults: the original, or one with a single change.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WhatIf {
    Baseline,
    /// Simulate the observed faults with pre-vote enabled (`true`) or disabled (`false`).
    PreVote(bool),
    HalfTimeouts,
    Members(u8),
}

/// Simulates the observed faults under one what-if configuration, with successive seeds.
pub struct WhatIfRunner {
    pub what_if: WhatIf,
    simulation: Box<dyn Simulation>,
    /// The actions that make the observed first leader lead in the simulation, before any fault is injected.
    warm_up: Vec<UserAction>,
    schedule: FaultSchedule,
    /// The total time without a leader in each simulated run so far, one entry per seed.
    leaderless: Vec<Micros>,
}

/// The median and the central 95% range of the time without a leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LeaderlessStats {
    pub low: Micros,
    pub median: Micros,
    pub high: Micros,
}

impl LeaderlessStats {
    /// Whether an observed leaderless time is within the simulated range, widened by 20% of the median (at least
    /// 100 ms).
    pub fn is_consistent_with(self, length: Micros) -> bool {
        let margin = (self.median / 5).max(100 * MILLISECOND);
        (self.low.saturating_sub(margin)..=self.high + margin).contains(&length)
    }

    /// This median minus `other`'s, in microseconds. `None` if they differ by at most 50 ms or 10% of `other`'s.
    pub fn significant_difference(self, other: LeaderlessStats) -> Option<i64> {
        let difference = self.median as i64 - other.median as i64;
        (difference.unsigned_abs() > (other.median / 10).max(50 * MILLISECOND)).then_some(difference)
    }
}

impl ObservedRun {
    /// How long the real cluster had no leader after the first fault. `None` if nothing failed or no algorithm
    /// simulates the system. In the web app, the algorithm's code must already be loaded.
    pub fn observed_leaderless(&self) -> Option<Micros> {
        let (_, schedule) = self.warm_up_recording(self.members.len().min(MAX_DRAWN_MEMBERS) as u8)?;
        (!schedule.faults.is_empty()).then_some(schedule.leaderless)
    }

    /// The what-if configurations available for this system, each with the URL of a lab experiment that explores it
    /// further.
    pub fn what_if_options(&self) -> Vec<(WhatIf, String)> {
        let Some(profile) = self.simulation_profile() else { return Vec::new() };
        let nodes = self.members.len().clamp(3, MAX_DRAWN_MEMBERS) as u8;
        let larger = (nodes + 2).min(MAX_DRAWN_MEMBERS as u8);
        let setting_path = |name: &str| format!("settings.{name}");
        let lab_url = |vary: String, range: Option<(u8, u8)>| {
            let a = (profile.algorithm_id.to_owned(), profile.preset.to_owned());
            let mut experiment = CustomExperiment { a, nodes, vary, ..CustomExperiment::default() };
            match range {
                Some((from, to)) => {
                    (experiment.from, experiment.to, experiment.steps) = (from.to_string(), to.to_string(), 2)
                }
                None => experiment.reset_range(),
            }
            let route = LabRoute { seeds: Some((1, 1000)), custom: experiment, ..LabRoute::new(CUSTOM_EXPERIMENT_ID) };
            AppRoute::new(Page::Lab(route)).to_string()
        };
        let pre_vote = profile.pre_vote_setting.map(|name| {
            let enabled = self.warm_up_recording(nodes).is_some_and(|(recording, _)| {
                let field = field_by_id(recording.scenario.algorithm.fields(), name);
                field.and_then(|field| recording.scenario.setting(field.key)) == Some(Value::Bool(true))
            });
            (WhatIf::PreVote(!enabled), lab_url(setting_path(name), None))
        });
        let timeouts =
            profile.timeout_settings.first().map(|name| (WhatIf::HalfTimeouts, lab_url(setting_path(name), None)));
        let members = (WhatIf::Members(larger), lab_url("nodes".into(), Some((nodes, larger))));
        pre_vote.into_iter().chain(timeouts).chain([members]).collect()
    }

    /// Prepares to simulate the observed faults under `what_if`. In the web app, the algorithm's code must already be
    /// loaded.
    pub fn what_if_runner(&self, what_if: WhatIf) -> Option<WhatIfRunner> {
        let profile = self.simulation_profile()?;
        let nodes = match what_if {
            WhatIf::Members(nodes) => nodes,
            _ => self.members.len().min(MAX_DRAWN_MEMBERS) as u8,
        };
        let (mut recording, schedule) = self.warm_up_recording(nodes)?;
        let scenario = &mut recording.scenario;
        match what_if {
            WhatIf::PreVote(enabled) => update_setting(scenario, profile.pre_vote_setting?, |_| Value::Bool(enabled)),
            WhatIf::HalfTimeouts => scale_timeouts(scenario, &profile, (1, 2)),
            WhatIf::Baseline | WhatIf::Members(_) => {}
        }
        let mut simulation = scenario.open().ok()?;
        simulation.set_invariant_checks(false);
        Some(WhatIfRunner { what_if, simulation, warm_up: recording.actions, schedule, leaderless: Vec::new() })
    }
}

impl WhatIfRunner {
    pub fn runs(&self) -> u64 {
        self.leaderless.len() as u64
    }

    pub fn run_once(&mut self) {
        let sim = self.simulation.as_mut();
        sim.restart(self.leaderless.len() as u64 + 1);
        for action in &self.warm_up {
            sim.run_until(action.at);
            sim.inject(Initiator::Script, &action.fault);
        }
        sim.run_until(WARM_UP);
        let before = sim.facts().time_without_followed_leader();
        let mut isolated_time = 0;
        let mut processes: Vec<ProcessId> = (0..usize::from(sim.topology().nodes)).map(process_id).collect();
        for (index, inferred) in self.schedule.faults.iter().enumerate() {
            let at = WARM_UP + inferred.at;
            sim.run_until(at);
            // The current simulated leader stands in for the observed leader.
            let current_leader = sim.leader();
            let current_index = processes.iter().position(|&process| Some(process) == current_leader);
            if let (Some(observed_index), Some(current_index)) = (inferred.leader, current_index) {
                processes.swap(observed_index, current_index);
            }
            let fault = inferred.to_fault(&processes);
            sim.inject(Initiator::Script, &fault);
            // The time until followers give up on an isolated leader also counts as leaderless.
            if let (Fault::Isolate(Target::Process(process)), Some(leader)) = (fault, current_leader)
                && process == leader
            {
                let next = WARM_UP + self.schedule.faults.get(index + 1).map_or(self.schedule.length, |next| next.at);
                while sim.facts().has_followed_leader() && sim.now() < next {
                    sim.run_until((sim.now() + POLL_INTERVAL).min(next));
                }
                isolated_time += sim.now() - at;
            }
        }
        sim.run_until(WARM_UP + self.schedule.length);
        self.leaderless.push(sim.facts().time_without_followed_leader() - before + isolated_time);
    }

    pub fn stats(&self) -> Option<LeaderlessStats> {
        let mut sorted = self.leaderless.clone();
        sorted.sort_unstable();
        let quantile_at = |per_mille| quantile(&sorted, per_mille);
        Some(LeaderlessStats { low: quantile_at(25)?, median: quantile_at(500)?, high: quantile_at(975)? })
    }
}

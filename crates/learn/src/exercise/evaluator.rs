//! Evaluates a goal incrementally as a run is simulated.

use super::deadline::Deadline;
use super::goal::{Criterion, Timing};
use super::grading::Exercise;
use super::run_stats::RunStats;
use conclave_engine::playback::{Recording, Scheduler, headless, is_overloaded, step_budget};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::{DEFAULT_CAPACITY, Micros, Simulation, check_linearizability};

/// The status of one clause of an exercise's goal (all clauses must be met), ordered from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum ClauseState {
    /// This clause of the exercise's goal can no longer be met in this run.
    Missed,
    Open,
    /// This clause of the exercise's goal is met for now, but later events may change that.
    Holds,
    /// This clause of the exercise's goal is met, regardless of what happens later.
    Reached,
}

/// Checks an exercise's goal by replaying a recorded run and tracking which of the goal's clauses are met.
pub struct GoalEvaluator {
    recording: Recording,
    simulation: Box<dyn Simulation>,
    scheduler: Scheduler,
    deadline: Deadline,
    tracker: Tracker,
    /// Number of faults that the student added to the exercise's starting scenario.
    faults: u32,
}

struct Tracker {
    goal: Vec<Vec<TrackedCriterion>>,
    stats: RunStats,
}

/// One requirement of an exercise's goal and its progress in the run. For a condition in script syntax, it records
/// since when the condition has been true and whether it ever was.
struct TrackedCriterion {
    criterion: Criterion,
    true_since: Option<Micros>,
    was_true: bool,
}

impl GoalEvaluator {
    /// Creates an evaluator that checks the exercise's goal against `recording`, starting at time 0.
    ///
    /// # Errors
    /// The scenario is invalid.
    pub fn new(exercise: &Exercise, recording: &Recording) -> Result<GoalEvaluator, ScenarioError> {
        let simulation = recording.scenario.open_with_history(DEFAULT_CAPACITY)?;
        let track = |criterion| TrackedCriterion { criterion, true_since: None, was_true: false };
        let goal =
            exercise.goal.0.iter().map(|alternatives| alternatives.iter().cloned().map(track).collect()).collect();
        let mut tracker = Tracker { goal, stats: RunStats::default() };
        tracker.update(simulation.as_ref());
        Ok(GoalEvaluator {
            recording: recording.clone(),
            simulation,
            scheduler: Scheduler::new(recording),
            deadline: Deadline::new(exercise.until, recording),
            tracker,
            faults: exercise.check_rules(recording).0,
        })
    }

    pub(crate) fn recording(&self) -> &Recording {
        &self.recording
    }

    pub fn now(&self) -> Micros {
        self.simulation.now()
    }

    /// Simulates up to `until` or the end of the graded run, whichever comes first. Returns false if the run exceeds
    /// the time, step or load limits.
    pub(crate) fn play_to(&mut self, until: Micros) -> bool {
        let GoalEvaluator { recording, simulation, scheduler, deadline, tracker, .. } = self;
        let limit = scheduler.steps.saturating_add(step_budget(recording));
        let (mut done, mut within_limits, mut has_new_deadline) = (scheduler.steps, true, true);
        // An action can move the deadline, so stop after each one.
        while has_new_deadline && within_limits && !deadline.is_too_late() {
            has_new_deadline = false;
            headless::run(
                simulation.as_mut(),
                scheduler,
                &recording.actions,
                until.min(deadline.time()),
                |simulation| {
                    tracker.update(simulation);
                    has_new_deadline = deadline.update(simulation);
                    done += 1;
                    within_limits = done < limit && !is_overloaded(simulation);
                    within_limits && !has_new_deadline
                },
            );
        }
        tracker.update(simulation.as_ref());
        within_limits && !deadline.is_too_late()
    }

    /// Whether each clause (required part) of the exercise's goal is met so far, in the goal's order.
    pub(crate) fn states(&self) -> Vec<ClauseState> {
        let state = |tracked: &TrackedCriterion| self.state(tracked);
        let clauses = self.tracker.goal.iter();
        clauses.map(|alternatives| alternatives.iter().map(state).max().unwrap_or(ClauseState::Open)).collect()
    }

    fn state(&self, tracked: &TrackedCriterion) -> ClauseState {
        let stats = &self.tracker.stats;
        let changes = &stats.leader_changes;
        let facts = self.simulation.facts();
        let now = self.now();
        let permanent = |is_achieved: bool| if is_achieved { ClauseState::Reached } else { ClauseState::Open };
        let provisional = |holds: bool| if holds { ClauseState::Holds } else { ClauseState::Open };
        let holds_unless = |has_failed: bool| if has_failed { ClauseState::Missed } else { ClauseState::Holds };
        match &tracked.criterion {
            Criterion::Condition(_, Timing::Once(_)) => permanent(tracked.was_true),
            Criterion::Condition(_, Timing::Never) => holds_unless(tracked.was_true),
            Criterion::Condition(_, Timing::AtEnd) => provisional(tracked.true_since.is_some()),
            Criterion::LostWrites(count) => permanent(facts.peak_lost_writes() >= *count),
            Criterion::StaleRead => permanent(!check_linearizability(self.simulation.clients()).stale_reads.is_empty()),
            Criterion::SurvivesFaults(count) => provisional(stats.is_available && stats.faults_survived(now) >= *count),
            Criterion::Failovers(count) => permanent(changes.after_failure >= *count),
            Criterion::LeaderChanges(count) => permanent(changes.since_first_fault >= *count),
            Criterion::Unavailable(duration) => {
                // The wait for the first leader doesn't count.
                let mut outages = facts.periods_without_majority().all().iter().skip(1);
                permanent(outages.any(|outage| outage.length(now) >= *duration))
            }
            Criterion::UnavailableAtEnd => provisional(!stats.is_available),
            Criterion::CrashedNodes(count) => provisional(stats.disruptions.crashed_nodes() >= *count),
            Criterion::OneLeaderAtEnd => provisional(stats.is_available && !facts.has_rival_claims()),
            Criterion::AtMostFaults(limit) => holds_unless(u64::from(self.faults) > *limit),
            Criterion::NoFaultsAfter(limit) => holds_unless(stats.last_fault_at > *limit),
            Criterion::FailoverUnder(limit) if changes.longest_failover(now) >= *limit => ClauseState::Missed,
            Criterion::FailoverUnder(_) => provisional(changes.has_failed_over()),
            Criterion::UnnecessaryLeaderChange => permanent(changes.unnecessary > 0),
            Criterion::NoUnnecessaryLeaderChange => holds_unless(changes.unnecessary > 0),
            Criterion::Metric(metric) => {
                provisional(metric.holds(self.simulation.as_ref(), self.recording.scenario.algorithm))
            }
        }
    }
}

impl Tracker {
    fn update(&mut self, simulation: &dyn Simulation) {
        self.stats.update(simulation);
        let (now, tenures) = (simulation.now(), self.stats.tenures_at_last_fault);
        for tracked in self.goal.iter_mut().flatten() {
            let Criterion::Condition(condition, timing) = tracked.criterion else { continue };
            let min_duration = if let Timing::Once(min_duration) = timing { min_duration } else { 0 };
            if tracked.was_true && timing != Timing::AtEnd {
                continue;
            }
            let is_true = condition.holds(simulation, tenures);
            if is_true {
                tracked.true_since.get_or_insert(now);
            }
            // Check before resetting, because the condition held until now even if it just became false.
            tracked.was_true |= tracked.true_since.is_some_and(|true_since| now - true_since >= min_duration);
            if !is_true {
                tracked.true_since = None;
            }
        }
    }
}

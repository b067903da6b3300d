//! Scenarios for comparing two algorithms side by side under the same faults.

use super::algorithm_registry::Algorithm;
use super::builtin::{Question, ms, partition_off};
use super::condition::Condition;
use super::scenario::Scenario;
use super::script::{Entry, Trigger};
use crate::sim::{Fault, FencingMode, Job, Micros, ResumeOrder, Target, WorkloadConfig};

/// The faults injected into both simulations of a side-by-side comparison. They target roles (such as the leader) or
/// links, which each simulation resolves separately.
#[derive(Clone, Copy, Debug)]
pub struct FaultSchedule {
    /// The stable name that identifies this fault schedule in URLs, such as `"crash"`.
    pub id: &'static str,
    faults: Faults,
}

#[derive(Clone, Copy, Debug)]
enum Faults {
    /// A script for an algorithm with its default settings.
    Script(fn() -> Vec<Entry>),
    Question(Question),
}

pub static FAULT_SCHEDULES: [FaultSchedule; 5] = [
    FaultSchedule { id: "minority", faults: Faults::Script(minority_partition) },
    FaultSchedule { id: "pause", faults: Faults::Script(pause_leader) },
    FaultSchedule { id: "crash", faults: Faults::Script(crash_leader) },
    FaultSchedule { id: "alone", faults: Faults::Script(isolate_leader) },
    NO_FAULTS,
];

pub const NO_FAULTS: FaultSchedule = FaultSchedule { id: "none", faults: Faults::Script(Vec::new) };

impl PartialEq for FaultSchedule {
    fn eq(&self, other: &FaultSchedule) -> bool {
        self.id == other.id
    }
}

impl Eq for FaultSchedule {}

impl From<Question> for FaultSchedule {
    fn from(question: Question) -> FaultSchedule {
        FaultSchedule { id: question.id(), faults: Faults::Question(question) }
    }
}

impl FaultSchedule {
    pub fn by_id(id: &str) -> Option<FaultSchedule> {
        FAULT_SCHEDULES.into_iter().chain(Question::all().map(FaultSchedule::from)).find(|schedule| schedule.id == id)
    }

    pub fn question(self) -> Option<Question> {
        if let Faults::Question(question) = self.faults { Some(question) } else { None }
    }
}

/// Builds one of the two scenarios in a side-by-side comparison. Leaders write to the store while `schedule` injects
/// faults. A question brings its own fencing mode.
pub fn comparison_scenario(algorithm: Algorithm, fencing: FencingMode, schedule: FaultSchedule) -> Scenario {
    let script = match schedule.faults {
        Faults::Script(script) => script(),
        Faults::Question(question) => return question.scenario(algorithm),
    };
    let mut scenario = Scenario::default_view(algorithm);
    scenario.network.latency = (ms(30), ms(40));
    scenario.store.fencing = fencing;
    scenario.workload =
        WorkloadConfig { job: Job::Database, interval: ms(240), duration: ms(100), ..WorkloadConfig::default() };
    scenario.script = script;
    scenario
}

/// Makes two comparison scenarios inject their faults at the same time: the first at which both leaders are about to
/// write. This simulates the start of both runs.
pub fn synchronize_faults(scenarios: [Scenario; 2]) -> [Scenario; 2] {
    let open = |scenario: &Scenario| with_faults_at(scenario.clone(), LATEST_FAULT_TIME).open();
    let [Ok(mut left), Ok(mut right)] = scenarios.each_ref().map(open) else { return scenarios };
    let is_ready = |&at: &Micros| {
        left.run_until(at);
        right.run_until(at);
        FAULT_TRIGGER.holds(left.as_ref(), 0) && FAULT_TRIGGER.holds(right.as_ref(), 0)
    };
    let at = (0..LATEST_FAULT_TIME / ms(10)).map(|tick| tick * ms(10)).find(is_ready).unwrap_or(LATEST_FAULT_TIME);
    scenarios.map(|scenario| with_faults_at(scenario, at))
}

/// Makes a comparison scenario inject its first fault at a fixed time. A scenario without faults is unchanged.
pub fn with_faults_at(mut scenario: Scenario, at: Micros) -> Scenario {
    if let Some(first) = scenario.script.first_mut() {
        first.trigger = Trigger::At(at, at);
        // If each leader spends more than half of its time preparing writes, there is a time when both do.
        scenario.workload.duration = scenario.workload.interval / 2 + ms(20);
    }
    scenario
}

/// When synchronized faults start if the two leaders are never ready at the same time.
const LATEST_FAULT_TIME: Micros = ms(10_000);
/// The condition that starts the faults in a side-by-side comparison: the store has accepted four writes and the leader
/// is preparing another. At a fixed time, some algorithms would not have a leader yet.
const FAULT_TRIGGER: Condition = Condition::Working(4);
/// How long a fault lasts in a comparison: long enough for every algorithm to replace its leader.
const FAULT_DURATION: Micros = ms(6_500);

fn minority_partition() -> Vec<Entry> {
    let partition = Fault::Partition(vec![Vec::new(), vec![Target::Leader, Target::Follower]]);
    vec![Entry::when(FAULT_TRIGGER, partition), Entry::after(FAULT_DURATION, Fault::Heal)]
}

fn isolate_leader() -> Vec<Entry> {
    vec![Entry::when(FAULT_TRIGGER, partition_off(Target::Leader)), Entry::after(FAULT_DURATION, Fault::Heal)]
}

fn pause_leader() -> Vec<Entry> {
    let resume = Fault::Resume(Target::OldLeader, ResumeOrder::TimersFirst);
    vec![Entry::when(FAULT_TRIGGER, Fault::Pause(Target::Leader)), Entry::after(FAULT_DURATION, resume)]
}

fn crash_leader() -> Vec<Entry> {
    vec![Entry::when(FAULT_TRIGGER, Fault::Crash(Target::Leader))]
}

//! The "What if" questions of the Compare page. Every algorithm gets the same network, timeout, leader and workload.

use super::{ms, partition_off};
use crate::scenarios::algorithm_registry::Algorithm;
use crate::scenarios::{Entry, Scenario};
use crate::sim::{Fault, FencingMode, Job, Micros, ProcessId, ResumeOrder, SettingScope, Target, Value};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    FollowersCut,
    /// The leader crashes, and later its successor and a follower do.
    LeaderCrashes,
    /// The leader reaches only the store.
    LeaderCut {
        is_fenced: bool,
    },
    LeaderPaused {
        is_fenced: bool,
    },
}

/// The key of the workload's `job` setting.
const JOB_KEY: u8 = 0;

impl Question {
    pub const MAIN: [Question; 4] = [
        Question::FollowersCut,
        Question::LeaderCrashes,
        Question::LeaderCut { is_fenced: false },
        Question::LeaderCut { is_fenced: true },
    ];
    pub const PAUSES: [Question; 2] =
        [Question::LeaderPaused { is_fenced: false }, Question::LeaderPaused { is_fenced: true }];
    pub const FIRST_LEADER: ProcessId = ProcessId::Node(5);
    pub const TIMEOUT: Micros = ms(1_000);
    /// When the leaders start to sell seats. Every algorithm has settled by then, so both sides work in step.
    pub const START: Micros = ms(4_500);
    /// The time of the first fault. Each leader has then checked its role for the second sale, but hasn't sent the write.
    pub const FAULT: Micros = ms(5_100);
    /// The time of the second crash, or the end of the pause.
    pub const SECOND_STEP: Micros = ms(7_300);

    pub fn all() -> impl Iterator<Item = Question> {
        Question::MAIN.into_iter().chain(Question::PAUSES)
    }

    /// The stable name in URLs.
    pub fn id(self) -> &'static str {
        match self {
            Question::FollowersCut => "followers-cut",
            Question::LeaderCrashes => "leader-crashes",
            Question::LeaderCut { is_fenced: false } => "leader-cut",
            Question::LeaderCut { is_fenced: true } => "leader-cut-fenced",
            Question::LeaderPaused { is_fenced: false } => "leader-paused",
            Question::LeaderPaused { is_fenced: true } => "leader-paused-fenced",
        }
    }

    pub fn is_fenced(self) -> bool {
        matches!(self, Question::LeaderCut { is_fenced: true } | Question::LeaderPaused { is_fenced: true })
    }

    /// When the result is in.
    pub fn end(self) -> Micros {
        if self == Question::LeaderCrashes { ms(9_500) } else { ms(8_100) }
    }

    pub fn scenario(self, algorithm: Algorithm) -> Scenario {
        let mut scenario = Scenario { seed: typical_seed(algorithm), ..Scenario::new(algorithm) };
        scenario.set_detection_timeout(Question::TIMEOUT);
        (scenario.workload.interval, scenario.workload.duration) = (ms(400), ms(200));
        scenario.store.fencing = FencingMode::Off;
        if algorithm.id() == "appointed" {
            // Kafka starts with its first broker, whatever the seed.
            let (from, to) = (Target::Process(ProcessId::Server(1)), Some(Target::Process(Question::FIRST_LEADER)));
            scenario.script.push(Entry::at(ms(2_000), Fault::Transfer { from, to }));
        }
        let start_selling = Fault::ChangeSetting(SettingScope::Workload, JOB_KEY, Value::Choice(Job::Database as u8));
        scenario.script.push(Entry::at(Question::START, start_selling));
        for (at, faults) in [Question::FAULT, Question::SECOND_STEP].into_iter().zip(self.faults(algorithm)) {
            scenario.script.extend(faults.into_iter().map(|fault| Entry::at(at, fault)));
        }
        if self.is_fenced() { scenario.with_correct_fencing() } else { scenario }
    }

    /// The actions at `FAULT` and at `SECOND_STEP`.
    fn faults(self, algorithm: Algorithm) -> [Vec<Fault>; 2] {
        let (leader, node) = (Target::Process(Question::FIRST_LEADER), |id| Target::Process(ProcessId::Node(id)));
        match self {
            Question::FollowersCut => [vec![Fault::Partition(vec![Vec::new(), vec![node(1), node(2)]])], Vec::new()],
            Question::LeaderCrashes => {
                // The whole machine fails. If only the process did, its closing connections would alert Zab at once.
                let crash = match algorithm.id() {
                    "zab" => vec![Fault::Isolate(leader), Fault::Crash(leader), Fault::Heal],
                    _ => vec![Fault::Crash(leader)],
                };
                [crash, vec![Fault::Crash(node(4)), Fault::Crash(node(1))]]
            }
            Question::LeaderCut { .. } => [vec![partition_off(leader)], Vec::new()],
            Question::LeaderPaused { .. } => {
                [vec![Fault::Pause(leader)], vec![Fault::Resume(leader, ResumeOrder::TimersFirst)]]
            }
        }
    }
}

/// A seed with which N5 leads first, and N4 (in Kafka, N1) replaces it in about the algorithm's median failover time.
fn typical_seed(algorithm: Algorithm) -> u64 {
    match algorithm.id() {
        "raft" => 66,
        "paxos" => 31,
        "zookeeper" => 28,
        "lease" => 33,
        _ => 1,
    }
}

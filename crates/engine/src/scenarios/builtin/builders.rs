//! Shorthand for building the built-in scenarios and their scripts.

use crate::scenarios::algorithm_registry::Algorithm;
use crate::scenarios::{InitialState, Scenario};
use crate::sim::{
    DataValue, Fault, FencingMode, Job, MILLISECOND, Micros, ProcessId, SettingScope, ShortText, Target, Value,
    WorkloadConfig, field_by_id,
};

pub const fn ms(milliseconds: u64) -> Micros {
    milliseconds * MILLISECOND
}

pub const fn node(number: u8) -> Target {
    Target::Process(ProcessId::Node(number))
}

/// Minimum and maximum message latency within one data center.
pub const LAN_LATENCY: (Micros, Micros) = (ms(10), ms(20));

/// The algorithm's default scenario with fencing off. `job` is the kind of work that leaders do on the shared store.
pub fn with_workload(algorithm: &str, job: Job) -> Scenario {
    let algorithm = Algorithm::by_id(algorithm).unwrap_or(Algorithm::first());
    let mut scenario = Scenario::default_view(algorithm);
    scenario.store.fencing = FencingMode::Off;
    scenario.workload = WorkloadConfig { job, interval: ms(200), duration: ms(60), ..WorkloadConfig::default() };
    scenario
}

/// Five Raft nodes with the timing from the paper.
pub fn raft() -> Scenario {
    Scenario::new(Algorithm::first())
}

impl Scenario {
    /// Overrides a protocol setting. Unknown IDs are ignored.
    pub(super) fn set(&mut self, id: &str, value: Value) {
        if let Some(field) = field_by_id(self.algorithm.fields(), id) {
            self.settings.push((field.key, value));
        }
    }

    /// The initial state overrides of node `number`, for editing. Adds an empty entry if the node has none.
    pub(super) fn initial_state(&mut self, number: u8) -> &mut InitialState {
        let process = ProcessId::Node(number);
        let index = self.initial.iter().position(|state| state.process == process);
        let index = index.unwrap_or_else(|| {
            self.initial.push(InitialState::new(process));
            self.initial.len() - 1
        });
        &mut self.initial[index]
    }

    /// Overrides the election timeout range of one node.
    pub(super) fn set_election_timeout(&mut self, number: u8, low: Micros, high: Micros) {
        let key = field_by_id(self.algorithm.fields(), "election_timeout").map(|field| field.key);
        self.initial_state(number).settings.extend(key.map(|key| (key, Value::Range(low, high))));
    }

    /// Gives N1 the shortest election timeout so that it wins. The timeout still exceeds the heartbeat interval.
    pub(super) fn elect_n1_first(&mut self) {
        self.set_election_timeout(1, ms(200), ms(210));
    }

    /// Sets a Raft node's persisted term and log. `log` holds the term of each entry.
    pub(super) fn set_raft_disk(&mut self, number: u8, term: u64, log: &[u64]) {
        let log = log.iter().copied().map(DataValue::Number).collect();
        self.initial_state(number).disk =
            vec![("term".into(), DataValue::Number(term)), ("log".into(), DataValue::List(log))];
    }

    /// An action that, when run, changes the protocol setting named `id` to `value` on every node.
    pub(super) fn tune(&self, id: &str, value: Value) -> Fault {
        let key = field_by_id(self.algorithm.fields(), id).map_or(u8::MAX, |field| field.key);
        Fault::ChangeSetting(SettingScope::Protocol, key, value)
    }
}

pub fn cut_one_way(from: u8, to: u8) -> Fault {
    Fault::CutLink { from: node(from), to: node(to), both: false }
}

/// A fault that partitions the network into two groups. `left` and `right` hold node numbers, such as 1 for N1.
pub fn partition(left: &[u8], right: &[u8]) -> Fault {
    let group = |numbers: &[u8]| numbers.iter().map(|&number| node(number)).collect();
    Fault::Partition(vec![group(left), group(right)])
}

/// Partitions one node from all other nodes and servers. It can still reach the store.
pub fn partition_off(target: Target) -> Fault {
    Fault::Partition(vec![Vec::new(), vec![target]])
}

/// A client write. `value` can have at most eight characters.
pub fn write(value: &str, to: Target) -> Fault {
    Fault::Write(ShortText::new(value).unwrap_or_default(), to)
}

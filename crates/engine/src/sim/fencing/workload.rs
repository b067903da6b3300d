//! The leader workload: every node that believes it leads periodically writes to the store with its fencing token.
//!
//! A leader checks its role only between tasks, so a leader that is paused mid-task still writes when it resumes.

use super::store::StoreMessage;
use crate::sim::cluster::term_and_role::FencingToken;
use crate::sim::{Field, FieldKind, HOUR, JOB_IDS, Job, MILLISECOND, Micros, Settings, Value};

/// The job that leaders run and its timing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct WorkloadConfig {
    pub job: Job,
    /// Time between the starts of consecutive tasks.
    pub interval: Micros,
    /// Time from the start of a task until its write is sent.
    pub duration: Micros,
    /// F-4: register the token with the store before the first read.
    pub raise_fence: bool,
    /// Use the leader's local time as the token, which is unsafe.
    pub clock_token: bool,
}

impl Default for WorkloadConfig {
    fn default() -> WorkloadConfig {
        WorkloadConfig {
            job: Job::None,
            interval: 100 * MILLISECOND,
            duration: 5 * MILLISECOND,
            raise_fence: true,
            clock_token: false,
        }
    }
}

impl Settings for WorkloadConfig {
    const FIELDS: &'static [Field] = &[
        Field { key: 0, id: "job", kind: FieldKind::Choice(JOB_IDS) },
        Field { key: 1, id: "pace", kind: FieldKind::Duration { low: MILLISECOND, high: HOUR } },
        Field { key: 2, id: "takes", kind: FieldKind::Duration { low: 1, high: HOUR } },
        Field { key: 3, id: "raise_fence", kind: FieldKind::Bool },
        Field { key: 4, id: "clock_token", kind: FieldKind::Bool },
    ];
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("idle", WorkloadConfig::default)];

    fn value(&self, key: u8) -> Value {
        match key {
            0 => Value::Choice(self.job as u8),
            1 => Value::Duration(self.interval),
            2 => Value::Duration(self.duration),
            3 => Value::Bool(self.raise_fence),
            _ => Value::Bool(self.clock_token),
        }
    }

    fn set(&mut self, key: u8, value: Value) {
        match (key, value) {
            (0, Value::Choice(choice)) => self.job = Job::ALL[usize::from(choice) % Job::ALL.len()],
            (1, Value::Duration(duration)) => self.interval = duration,
            (2, Value::Duration(duration)) => self.duration = duration,
            (3, Value::Bool(on)) => self.raise_fence = on,
            (4, Value::Bool(on)) => self.clock_token = on,
            _ => {}
        }
    }
}

/// A leader's progress through its workload.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum WorkerStage {
    /// Not the leader.
    #[default]
    Idle,
    /// Newly elected and registering its token with the store.
    RaisingFence,
    /// Reading the store's current state.
    Reading,
    /// Between tasks.
    Ready,
    /// Running a task. The write is sent when the task ends.
    Processing { number: u64, finishes: bool },
    /// Waiting for the store to accept the task's write.
    AwaitingAck { number: u64, finishes: bool },
    /// The store rejected the token, so the leader stops writing with it.
    Fenced,
}

/// The in-memory workload state of one node, which is lost in a crash.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaderWorker {
    pub stage: WorkerStage,
    /// The token that the election protocol issued.
    pub protocol_token: Option<FencingToken>,
    /// The token sent with writes, which comes from the protocol, the local clock or the store.
    pub token: Option<FencingToken>,
    /// Number of the latest request. It survives crashes so that the store can detect retries.
    pub request: u64,
    /// The latest version, job number or offset that this node knows of.
    pub latest_known: u64,
    /// Start of the current task.
    pub started_at: Micros,
    /// When the current stage ends or times out.
    pub due: Micros,
    /// Incremented on every reschedule to invalidate older queue entries.
    pub generation: u32,
}

impl LeaderWorker {
    /// The request to send or resend in the current stage.
    pub fn message(&self) -> Option<StoreMessage> {
        let (request, token) = (self.request, self.token);
        match self.stage {
            WorkerStage::RaisingFence => Some(StoreMessage::RaiseFence { request, token }),
            WorkerStage::Reading => Some(StoreMessage::Read { request, token }),
            WorkerStage::AwaitingAck { number, finishes } => {
                Some(StoreMessage::Write { request, token, number, finishes })
            }
            _ => None,
        }
    }

    /// The `number` field of the next task's write.
    pub fn next_number(&self, job: Job) -> u64 {
        match job {
            // An update carries the version that it read.
            Job::None | Job::Database => self.latest_known,
            Job::Scheduler | Job::Partition => self.latest_known + 1,
        }
    }
}

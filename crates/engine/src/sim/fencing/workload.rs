//! The leader workload: every node that believes it leads periodically writes to the store with its fencing token.
//!
//! A leader checks its role only between tasks, so a leader that is paused mid-task still writes when it resumes.

use super::store::StoreMessage;
use crate::settings_table;
use crate::sim::cluster::term_and_role::{FencingToken, Term};
use crate::sim::{HOUR, JOB_IDS, Job, MILLISECOND, Micros, Settings};

/// The kind of work that leaders do against the store, and its timing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct WorkloadConfig {
    pub job: Job,
    /// Time between the starts of a leader's consecutive tasks, each of which ends in a write to the store.
    pub interval: Micros,
    /// Time from the start of a leader's task until the leader sends the resulting write to the store.
    pub duration: Micros,
    /// Whether a new leader registers its fencing token with the store before its first read (F-4).
    pub raise_fence: bool,
    /// Use the leader's local time as the token, which is unsafe.
    pub clock_token: bool,
    /// Whether every node sends the invoices, and not only the leader.
    pub runs_everywhere: bool,
    /// Whether the table of runs rejects a second claim to a run.
    pub has_unique_key: bool,
    /// Whether the billing service or the payment provider ignores a repeated call.
    pub has_idempotency_key: bool,
    /// Whether a scheduler takes over a run that was claimed and never finished.
    pub retries_unfinished: bool,
    /// Whether a payment provider charges the customers. The store is then a ledger, whatever the job.
    pub has_provider: bool,
}

impl WorkloadConfig {
    /// The settings from this position in `FIELDS` on apply only to invoices and payments.
    pub const FIRST_INVOICE_FIELD: usize = 5;

    /// Whether customers are charged by a call to a service, and not by the write to the store.
    pub fn calls_billing(&self) -> bool {
        self.job == Job::Invoices || self.has_provider
    }

    /// An invoice or a payment that waits for longer than this is late.
    pub fn usual_wait(&self) -> Micros {
        self.interval + 2 * self.duration
    }

    /// The job whose words describe this work. Runs that charge a provider are called payments.
    pub fn named_job(&self) -> Job {
        if self.has_provider { Job::Payments } else { self.job }
    }

    /// Whether a run can switch to `next`. Invoices and payments are numbered and scheduled from the start.
    pub(crate) fn can_become(&self, next: &WorkloadConfig) -> bool {
        let has_charges = self.job.charges_customers() || next.job.charges_customers();
        self.runs_everywhere == next.runs_everywhere
            && self.has_provider == next.has_provider
            && (!has_charges || self.job == next.job && self.interval == next.interval)
    }
}

impl Default for WorkloadConfig {
    fn default() -> WorkloadConfig {
        WorkloadConfig {
            job: Job::None,
            interval: 100 * MILLISECOND,
            duration: 5 * MILLISECOND,
            raise_fence: true,
            clock_token: false,
            runs_everywhere: false,
            has_unique_key: false,
            has_idempotency_key: false,
            retries_unfinished: true,
            has_provider: false,
        }
    }
}

impl Settings for WorkloadConfig {
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("idle", WorkloadConfig::default)];

    settings_table! {
        [0, "job"] job: Choice(JOB_IDS, Job::ALL);
        [1, "pace"] interval: Duration(MILLISECOND..=HOUR);
        [2, "takes"] duration: Duration(1..=HOUR);
        [3, "raise_fence"] raise_fence: Bool;
        [4, "clock_token"] clock_token: Bool;
        [5, "on_every_node"] runs_everywhere: Bool;
        [6, "unique_key"] has_unique_key: Bool;
        [7, "idempotency_key"] has_idempotency_key: Bool;
        [8, "retry_unfinished"] retries_unfinished: Bool;
        [9, "provider"] has_provider: Bool;
    }
}

/// The stage that a leader has reached in its cycle of reading from and writing to the store.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum WorkerStage {
    /// The node is not the leader, so it does not write to the store.
    #[default]
    Idle,
    /// The newly elected leader is registering its fencing token, so that the store rejects lower ones.
    RaisingFence,
    /// The leader is waiting for the store to answer a read of its current state.
    Reading,
    /// The leader is waiting to start its next task, which will end in a write to the store.
    Ready,
    /// The leader is running a task that ends in a write for row version, job or log offset `number`. For a scheduler
    /// job, `finishes` says whether that write marks the job's end rather than its start.
    Processing { number: u64, finishes: bool },
    /// The leader has sent the write for row version, job or log offset `number` and awaits the store's reply. For a
    /// scheduler job, `finishes` says whether the write marks the job's end rather than its start.
    AwaitingAck { number: u64, finishes: bool },
    /// The leader is about to call the billing service or the payment provider, and then to write `number`.
    Billing { number: u64 },
    /// The store rejected the token, so the leader stops writing with it.
    Fenced,
}

/// One node's progress in the work that it does against the store as leader. Lost in a crash.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaderWorker {
    pub stage: WorkerStage,
    /// The fencing token that the election protocol issued to this node as leader.
    pub protocol_token: Option<FencingToken>,
    /// The token sent with writes, which comes from the protocol, the local clock or the store.
    pub token: Option<FencingToken>,
    /// The term in which the node took up this work, and when. They determine its token if fencing is turned on later.
    pub term: Option<Term>,
    pub leads_since: Micros,
    /// Number of the latest request. It survives crashes so that the store can detect retries.
    pub request: u64,
    /// The latest database row version, scheduler job number or log offset that this node knows of.
    pub latest_known: u64,
    /// When the leader started its current task, which ends in a write to the store.
    pub started_at: Micros,
    /// When the current stage ends or times out.
    pub due: Micros,
    /// Incremented whenever the current stage is rescheduled, so that its older queued events are ignored.
    pub generation: u32,
}

impl LeaderWorker {
    /// The request to send or resend to the store in the current workload stage, if that stage has one.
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

    /// The number that the leader's next write carries: the row version it read, or the next job number or log offset.
    pub(crate) fn next_number(&self, job: Job) -> u64 {
        match job {
            // An update carries the version that it read.
            Job::None | Job::Database | Job::Payments => self.latest_known,
            Job::Scheduler | Job::Partition | Job::Invoices => self.latest_known + 1,
        }
    }
}

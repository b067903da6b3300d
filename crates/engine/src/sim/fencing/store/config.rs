//! Store settings: the fencing mode and the kind of job that leaders run.

use crate::settings_table;
use crate::sim::Settings;

/// How the store checks fencing tokens. Links store a mode as its position in this list.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum FencingMode {
    /// Fencing is disabled: the store accepts every write, whatever its token.
    Off,
    /// Rejects a token lower than the highest seen (rules F-1 and F-2), but only if the system sends tokens.
    #[default]
    Auto,
    /// Keeps the highest token only in memory, so the store forgets it in a crash.
    InMemory,
    /// Faulty fencing: rejects a token equal to the highest seen, as well as lower ones.
    Strict,
    /// Checks the token and applies the write later, so a newer leader's write can land in between.
    CheckThenApply,
    /// The leader registers its token with one resource but writes to another, which therefore doesn't learn of the
    /// token in advance.
    RaisedElsewhere,
    /// Checks tokens like `Auto`, and makes sure that every leader has one.
    On,
}

impl FencingMode {
    pub fn by_id(id: &str) -> Option<FencingMode> {
        FENCING_MODES.iter().copied().find(|mode| mode.id() == id)
    }

    pub fn id(self) -> &'static str {
        FENCING_MODE_IDS[self as usize]
    }

    /// Whether leaders get tokens even if their system has none. A faulty mode is `On` with a bug, so it supplies them.
    pub fn supplies_tokens(self) -> bool {
        !matches!(self, FencingMode::Off | FencingMode::Auto)
    }

    /// Whether the mode has a deliberate bug.
    pub fn is_faulty(self) -> bool {
        !matches!(self, FencingMode::Off | FencingMode::Auto | FencingMode::On)
    }
}

const FENCING_MODE_IDS: &[&str] = &["off", "auto", "in_memory", "strict", "check_then_apply", "raised_elsewhere", "on"];
const FENCING_MODES: &[FencingMode] = {
    use FencingMode::*;
    &[Off, Auto, InMemory, Strict, CheckThenApply, RaisedElsewhere, On]
};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct StoreConfig {
    pub fencing: FencingMode,
    /// The store issues tokens to new leaders in any fencing mode, which makes it the real arbiter of leadership.
    pub grants_tokens: bool,
}

impl StoreConfig {
    /// The number of the `fencing` setting.
    pub const FENCING_KEY: u8 = 0;

    /// Whether a leader that could send its term as a token has to do so. See `Protocol::TERM_CAN_BE_TOKEN`.
    pub fn requires_term_as_token(self) -> bool {
        self.fencing.supplies_tokens() && !self.grants_tokens
    }
}

impl Settings for StoreConfig {
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[("fenced", StoreConfig::default)];

    settings_table! {
        [0, "fencing"] fencing: Choice(FENCING_MODE_IDS, FENCING_MODES);
        [1, "grants_tokens"] grants_tokens: Bool;
    }
}

/// The kind of work that leaders do, which determines how the store detects conflicts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Job {
    /// Leaders don't write to the store.
    #[default]
    None,
    /// The leader acts as a database primary that reads, modifies and writes back a row.
    Database,
    /// The leader acts as a singleton scheduler that should run each job exactly once.
    Scheduler,
    /// The leader owns a log partition and appends records at the next offset.
    Partition,
    /// The leader claims each run in a table, calls a billing service and records the result.
    Invoices,
    /// The holder of a lock writes the next payment to a ledger.
    Payments,
}

impl Job {
    /// Every kind of workload, in the same order as their names in `JOB_IDS`.
    pub const ALL: [Job; 6] = [Job::None, Job::Database, Job::Scheduler, Job::Partition, Job::Invoices, Job::Payments];
    /// The workloads that need only the store. Menus and short URLs offer these.
    pub const BASIC: [Job; 4] = [Job::None, Job::Database, Job::Scheduler, Job::Partition];

    pub fn charges_customers(self) -> bool {
        matches!(self, Job::Invoices | Job::Payments)
    }

    /// Whether a write carries the version that it read, instead of its own number.
    pub fn updates_version(self) -> bool {
        matches!(self, Job::Database | Job::Payments)
    }
}

pub const JOB_IDS: &[&str] = &["none", "database", "scheduler", "partition", "invoices", "payments"];

//! Classifies writes to the store by outcome.

use conclave_engine::sim::{Job, Kernel, LedgerEntry, SECOND, WriteOutcome};

/// The outcome of a write as the store panel displays it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WriteStatus {
    Accepted,
    /// Accepted from a replaced leader, because the store had not yet seen the newer leader's token (rule F-5).
    AcceptedBeforeFence,
    /// The write is a retry of one that the store had already applied.
    Retry,
    Rejected,
    Stale,
    Conflict,
}

impl WriteStatus {
    pub fn from_row(row: &LedgerEntry) -> WriteStatus {
        match row.outcome {
            WriteOutcome::Accepted if row.newer_token.is_some() => WriteStatus::AcceptedBeforeFence,
            WriteOutcome::Accepted => WriteStatus::Accepted,
            WriteOutcome::Duplicate => WriteStatus::Retry,
            WriteOutcome::Rejected => WriteStatus::Rejected,
            WriteOutcome::Stale => WriteStatus::Stale,
            WriteOutcome::Overwrote => WriteStatus::Conflict,
        }
    }

    /// A stable id, used as a CSS class.
    pub fn id(self) -> &'static str {
        match self {
            WriteStatus::Accepted => "accepted",
            WriteStatus::AcceptedBeforeFence => "unseen",
            WriteStatus::Retry => "repeated",
            WriteStatus::Rejected => "refused",
            WriteStatus::Stale => "stale",
            WriteStatus::Conflict => "conflict",
        }
    }

    pub(crate) fn is_corrupting(self) -> bool {
        matches!(self, WriteStatus::Stale | WriteStatus::Conflict)
    }
}

/// The number to display for a write: the seat sold, the scheduled job or the log offset, depending on the workload.
pub fn display_number(workload: Job, row_number: u64) -> u64 {
    // A database update carries the version that it read and produces the next one.
    if workload == Job::Database { row_number + 1 } else { row_number }
}

/// The last corrupting write, if it happened within the past second.
pub fn recent_corruption(kernel: &Kernel) -> Option<LedgerEntry> {
    kernel.store.last_corruption.filter(|worst| worst.at + SECOND >= kernel.now)
}

//! Describes writes to the store, their outcomes and the corruption they cause, in terms of the workload.
//! Customer and job names are derived from a row's number and writer.

use crate::formatting::{format_duration, format_instant, format_number};
use crate::store_writes::{WriteStatus, display_number};
use crate::t;
use conclave_engine::sim::cluster::term_and_role::FencingToken;
use conclave_engine::sim::{FencingMode, Job, LedgerEntry, Micros, ProcessId, Simulation, WriteStats};

/// The menu label of a workload (the kind of work that leaders do on the store).
pub fn workload_name(workload: Job) -> &'static str {
    match workload {
        Job::None => t!("ledger-workload-none"),
        Job::Database => t!("ledger-workload-database"),
        Job::Scheduler => t!("ledger-workload-scheduler"),
        Job::Partition => t!("ledger-workload-partition"),
        Job::Invoices => t!("ledger-workload-invoices"),
        Job::Payments => t!("ledger-workload-payments"),
    }
}

/// The heading of the store panel.
pub fn panel_title(workload: Job) -> &'static str {
    match workload {
        Job::None | Job::Invoices | Job::Payments => t!("store-title"),
        Job::Database => t!("ledger-title-database"),
        Job::Scheduler => t!("ledger-title-scheduler"),
        Job::Partition => t!("ledger-title-partition"),
    }
}

/// A one-line description of a workload (the kind of work that leaders do on the store).
pub fn workload_description(workload: Job) -> &'static str {
    match workload {
        Job::None | Job::Invoices | Job::Payments => "",
        Job::Database => t!("ledger-about-database"),
        Job::Scheduler => t!("ledger-about-scheduler"),
        Job::Partition => t!("ledger-about-partition"),
    }
}

/// The name of the customer to whom `writer` sells a seat in the seat-booking workload. Two writers pick different
/// customers for the same seat.
pub fn customer_name(writer: ProcessId, number: u64) -> &'static str {
    let index = (u64::from(writer.number()) + 4 * number) % 9;
    t!("ledger-customers").split(' ').nth(index as usize).unwrap_or_default()
}

fn job_name(number: u64) -> &'static str {
    match number % 4 {
        0 => t!("ledger-job-invoices"),
        1 => t!("ledger-job-reminders"),
        2 => t!("ledger-job-payroll"),
        _ => t!("ledger-job-backup"),
    }
}

/// Describes a write to the store as a phrase to put after the writer's name: `sells to Cleo`, `starts payroll`.
pub fn describe_write(workload: Job, row: &LedgerEntry) -> String {
    match workload {
        Job::None | Job::Invoices | Job::Payments => t!("ledger-writes").into(),
        Job::Database => t!("ledger-sells", customer = customer_name(row.writer, row.number)),
        Job::Scheduler if row.finishes => t!("ledger-finishes", job = job_name(row.number)),
        Job::Scheduler => t!("ledger-starts", job = job_name(row.number)),
        Job::Partition => t!("ledger-appends", node = row.writer, offset = row.number),
    }
}

/// Why a write was rejected or is suspect. Empty for an ordinary accepted write.
pub fn describe_outcome(row: &LedgerEntry) -> String {
    match (WriteStatus::from_row(row), row.token, row.newer_token) {
        (WriteStatus::Rejected, Some(token), Some(highest)) => describe_rejection(token, highest),
        (WriteStatus::Rejected, ..) => t!("ledger-rejected").into(),
        (WriteStatus::Stale, Some(token), Some(highest)) => t!("ledger-stale-because", token, highest),
        (WriteStatus::Stale, ..) => t!("ledger-stale").into(),
        (WriteStatus::Conflict, ..) => t!("ledger-conflict").into(),
        (WriteStatus::AcceptedBeforeFence, _, Some(token)) => t!("ledger-token-unseen", token),
        (WriteStatus::Retry, ..) => t!("ledger-retry").into(),
        _ => String::new(),
    }
}

/// A sentence about a write that the store rejected or that corrupted it. `None` for any other write.
pub fn describe_verdict(workload: Job, row: &LedgerEntry) -> Option<String> {
    match (WriteStatus::from_row(row), row.token, row.newer_token) {
        (WriteStatus::Rejected, Some(token), Some(highest)) => {
            Some(t!("headline-store-rejected", node = row.writer, comparison = compare_tokens(token, highest)))
        }
        _ => describe_corruption(workload, row),
    }
}

/// Explains a rejected write: `rejected: token 7 is lower than 8`.
pub(crate) fn describe_rejection(token: FencingToken, highest: FencingToken) -> String {
    t!("ledger-rejected-because", comparison = compare_tokens(token, highest))
}

/// Compares a write's token with the highest one seen: `7 is lower than 8`.
pub(crate) fn compare_tokens(token: FencingToken, highest: FencingToken) -> String {
    match token == highest {
        true => t!("ledger-token-not-higher", token, highest),
        false => t!("ledger-token-lower", token, highest),
    }
}

/// Describes the corruption that a write caused, if any.
pub fn describe_corruption(workload: Job, row: &LedgerEntry) -> Option<String> {
    if !WriteStatus::from_row(row).is_corrupting() {
        return None;
    }
    let (node, number) = (row.writer, format_number(display_number(workload, row.number)));
    let Some(victim) = row.conflict else {
        return Some(match (workload, row.newer_token) {
            (Job::Scheduler, Some(token)) => t!("ledger-damage-stale-job", node, number, token),
            (_, Some(token)) => t!("ledger-damage-stale-write", node, token),
            (_, None) => t!("ledger-damage-newer-data", node),
        });
    };
    let (first, time) = (victim.writer, format_instant(victim.at));
    Some(match workload {
        Job::None | Job::Invoices | Job::Payments => t!("ledger-damage-overwrite", node, first, time),
        Job::Database => {
            let (first_customer, customer) = (customer_name(first, victim.number), customer_name(node, row.number));
            t!("ledger-damage-seat", number, first, first_customer, time, node, customer)
        }
        Job::Scheduler => t!("ledger-damage-job", number, job = job_name(row.number), first, time, node),
        Job::Partition => t!("ledger-damage-offset", number, first, time, node),
    })
}

/// The note on a write that `node` later overwrote or repeated.
pub fn overwritten_note(workload: Job, node: ProcessId) -> String {
    match workload {
        Job::None | Job::Database => t!("ledger-overwritten-by", node),
        Job::Scheduler | Job::Invoices | Job::Payments => t!("ledger-rerun-by", node),
        Job::Partition => t!("ledger-diverges-from", node),
    }
}

/// Sums up the corruption: `3 seats sold twice`. Empty if there is none.
pub fn summarize_corruption(workload: Job, stats: &WriteStats) -> String {
    let if_any = |count: u64, text: fn(u64) -> String| (count > 0).then(|| text(count));
    let parts = match workload {
        Job::None | Job::Invoices => Vec::new(),
        Job::Payments => vec![if_any(stats.lost_updates, |count| t!("ledger-total-payments", count))],
        Job::Database => vec![if_any(stats.lost_updates, |count| t!("ledger-total-seats", count))],
        Job::Partition => vec![if_any(stats.diverged, |count| t!("ledger-total-offsets", count))],
        Job::Scheduler => vec![
            if_any(stats.duplicate_runs, |count| t!("ledger-total-duplicate-jobs", count)),
            if_any(stats.unfinished_runs, |count| t!("ledger-total-unfinished-jobs", count)),
        ],
    };
    parts.into_iter().flatten().collect::<Vec<_>>().join(", ")
}

/// The label next to the badge with the store's highest fencing token. It spells out a token that is a ballot.
pub fn highest_token_label(token: FencingToken) -> String {
    if token.node > 0 { t!("ledger-highest-token-value", token) } else { t!("ledger-highest-token").into() }
}

/// Describes how the store checks tokens, and says so if it issues them or gets none.
pub fn describe_fencing(sim: &dyn Simulation) -> &'static str {
    if !sim.leaders_have_tokens() {
        return t!("ledger-fencing-no-tokens");
    }
    match sim.store().config.fencing {
        FencingMode::Off => t!("ledger-fencing-off"),
        FencingMode::Auto | FencingMode::On if sim.store_issues_tokens() => t!("ledger-fencing-store-tokens"),
        FencingMode::Auto | FencingMode::On => t!("ledger-fencing-on"),
        FencingMode::InMemory => t!("ledger-fencing-in-memory"),
        FencingMode::Strict => t!("ledger-fencing-strict"),
        FencingMode::CheckThenApply => t!("ledger-fencing-not-atomic"),
        FencingMode::RaisedElsewhere => t!("ledger-fencing-wrong-resource"),
    }
}

/// Says how long a node remained a stale leader, including any time it was paused.
pub fn stale_leader_duration(node: ProcessId, duration: Micros) -> String {
    t!("ledger-stale-leader", node, duration = format_duration(duration))
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::sim::{Conflict, WriteOutcome};

    fn row(outcome: WriteOutcome, token: u64, newer: Option<u64>) -> LedgerEntry {
        LedgerEntry {
            at: 1_046_000,
            writer: ProcessId::Node(1),
            token: (token > 0).then(|| FencingToken::new(token)),
            number: 11,
            finishes: false,
            outcome,
            conflict: Some(Conflict { writer: ProcessId::Node(4), at: 975_000, number: 11 }),
            newer_token: newer.map(FencingToken::new),
            event: 0,
        }
    }

    #[test]
    fn outcomes_name_both_tokens() {
        assert_eq!(describe_outcome(&row(WriteOutcome::Rejected, 7, Some(8))), "rejected: token 7 is lower than 8");
        assert_eq!(
            describe_outcome(&row(WriteOutcome::Rejected, 7, Some(7))),
            "rejected: token 7 is not higher than 7"
        );
        assert_eq!(describe_outcome(&row(WriteOutcome::Stale, 7, Some(8))), "stale: token 7 arrived after 8");
        assert_eq!(describe_outcome(&row(WriteOutcome::Accepted, 7, Some(8))), "token 8 not seen yet");
        assert_eq!(describe_outcome(&row(WriteOutcome::Overwrote, 0, None)), "conflict");
        assert_eq!(WriteStatus::from_row(&row(WriteOutcome::Accepted, 7, Some(8))), WriteStatus::AcceptedBeforeFence);
    }

    #[test]
    fn corruption_names_the_item_and_both_writers() {
        let stale = row(WriteOutcome::Stale, 7, Some(8));
        let seat = describe_corruption(Job::Database, &stale).expect("damage");
        assert!(
            seat.starts_with("Seat 12 was sold twice: N4 sold it to ") && seat.contains("N1 sold it again"),
            "{seat}"
        );
        let job = describe_corruption(Job::Scheduler, &stale).expect("damage");
        assert_eq!(job, "Job 11 (backup) ran twice: N4 started it at 975 ms, and then N1 started it again.");
        let offset = describe_corruption(Job::Partition, &stale).expect("damage");
        assert_eq!(offset, "Offset 11 has conflicting records: N4 wrote N4-11 at 975 ms, and then N1 wrote N1-11.");
        assert_eq!(
            describe_corruption(Job::Database, &row(WriteOutcome::Rejected, 7, Some(8))),
            None,
            "a rejected write does no damage"
        );
        assert_eq!(describe_corruption(Job::Database, &row(WriteOutcome::Accepted, 7, Some(8))), None, "F-5 is legal");
    }

    #[test]
    fn highest_token_label_shows_the_full_ballot() {
        assert_eq!(highest_token_label(FencingToken { number: 2, node: 5 }), "Highest token seen: 2·N5");
        assert_eq!(highest_token_label(FencingToken::new(2)), "Highest token seen");
    }

    #[test]
    fn two_writers_sell_a_seat_to_different_customers() {
        for number in 0..40 {
            for (a, b) in [(1, 2), (1, 5), (4, 5), (2, 9)] {
                assert_ne!(customer_name(ProcessId::Node(a), number), customer_name(ProcessId::Node(b), number));
            }
        }
    }

    #[test]
    fn corruption_summary_is_specific_to_the_workload() {
        let damage = WriteStats { duplicate_runs: 2, unfinished_runs: 1, lost_updates: 1, ..WriteStats::default() };
        assert_eq!(summarize_corruption(Job::Scheduler, &damage), "2 jobs ran twice, 1 never finished");
        assert_eq!(summarize_corruption(Job::Database, &damage), "1 seat sold twice");
        assert_eq!(summarize_corruption(Job::Partition, &damage), "");
    }
}

//! The failovers with which `run --text` begins, in the same rows as in the web app.

use super::{Row, describe_period, format_rows};
use conclave_engine::accounts::failover::Failover;
use conclave_engine::sim::Simulation;
use conclave_text::failover::tell;
use conclave_text::{Words, format_number, printable, t};

/// Number of failovers that a long list keeps from its start, and again from its end.
const FAILOVERS_PER_END: usize = 3;

/// One section for each failover. An uneventful first election gets one only if no other failover follows.
pub(super) fn describe_failovers(words: &Words, sim: &dyn Simulation) -> Vec<String> {
    let failovers = sim.accounts().failovers();
    let omitted = FAILOVERS_PER_END + 1..failovers.len().saturating_sub(FAILOVERS_PER_END);
    let mut sections = Vec::new();
    for (number, failover) in failovers.iter().enumerate() {
        if !omitted.contains(&number) && (failover.is_eventful() || failovers.len() == 1) {
            sections.push(describe_failover(words, sim, number, failover));
        } else if number == omitted.start {
            let count = format_number(omitted.len() as u64);
            sections.push(format!("(Failovers left out: {count}. The JSON summary lists them all.)\n"));
        }
    }
    sections
}

fn describe_failover(words: &Words, sim: &dyn Simulation, number: usize, failover: &Failover) -> String {
    let account = tell(words, sim, failover);
    let name = if number == 0 { "First election".into() } else { format!("Failover {}", format_number(number as u64)) };
    let outcome = printable(account.outcome.as_deref().unwrap_or("unfinished"));
    let mut rows: Vec<Row> = account.rows.iter().map(|row| (row.kind.label(), row.with_details())).collect();
    if !account.phases.is_empty() {
        rows.push((t!("failover-label-phases"), account.describe_phases()));
    }
    format!("{name}, {}: {outcome}\n{}", describe_period(failover.period()), format_rows(sim, &rows))
}

//! The failovers and stalls of `run --text`, in the same rows as in the web app.

use super::{Row, describe_period, format_rows};
use conclave_engine::accounts::failover::Failover;
use conclave_engine::accounts::stall::WriteStall;
use conclave_engine::sim::Simulation;
use conclave_engine::sim::facts::Period;
use conclave_text::failover::{Account, tell, tell_stall};
use conclave_text::{Words, format_number, printable, t};

/// Number of accounts that a long list keeps from its start, and again from its end.
const ACCOUNTS_PER_END: usize = 3;

/// A failover or a stall, with its number among those of its kind.
#[derive(Clone, Copy)]
enum Entry<'a> {
    Failover(u64, &'a Failover),
    Stall(u64, &'a WriteStall),
}

/// One section for each, in order. An uneventful first election gets one only if nothing else follows.
pub(super) fn describe_accounts(words: &Words, sim: &dyn Simulation) -> Vec<String> {
    let failovers = sim.accounts().failovers().iter().filter(|it| !it.is_stall);
    let failovers = (0..).zip(failovers).map(|(number, it)| (it.began, Entry::Failover(number, it)));
    let stalls = (1..).zip(sim.accounts().stalls()).map(|(number, it)| (it.began, Entry::Stall(number, it)));
    let mut entries: Vec<_> = failovers.chain(stalls).collect();
    entries.sort_by_key(|&(began, _)| began);
    let omitted = ACCOUNTS_PER_END + 1..entries.len().saturating_sub(ACCOUNTS_PER_END);
    let mut sections = Vec::new();
    for (position, &(_, entry)) in entries.iter().enumerate() {
        let is_routine = matches!(entry, Entry::Failover(_, failover) if !failover.is_eventful());
        if !omitted.contains(&position) && (!is_routine || entries.len() == 1) {
            sections.push(describe_entry(words, sim, entry));
        } else if position == omitted.start {
            let has_stalls = entries[omitted.clone()].iter().any(|(_, it)| matches!(it, Entry::Stall(..)));
            let kinds = if has_stalls { "Failovers and stalls" } else { "Failovers" };
            let count = format_number(omitted.len() as u64);
            sections.push(format!("({kinds} left out: {count}. The JSON summary lists them all.)\n"));
        }
    }
    sections
}

fn describe_entry(words: &Words, sim: &dyn Simulation, entry: Entry) -> String {
    match entry {
        Entry::Failover(number, it) => {
            let name =
                if number == 0 { "First election".into() } else { format!("Failover {}", format_number(number)) };
            format_account(sim, &name, it.period(), &tell(words, sim, it))
        }
        Entry::Stall(number, it) => {
            format_account(sim, &format!("Stall {}", format_number(number)), it.period(), &tell_stall(words, sim, it))
        }
    }
}

fn format_account(sim: &dyn Simulation, name: &str, period: Period, account: &Account) -> String {
    let otherwise = if period.until.is_some() { "ended in a failover" } else { "unfinished" };
    let outcome = printable(account.outcome.as_deref().unwrap_or(otherwise));
    let mut rows: Vec<Row> = account.rows.iter().map(|row| (row.kind.label(), row.with_details())).collect();
    if !account.phases.is_empty() {
        rows.push((t!("failover-label-phases"), account.describe_phases()));
    }
    format!("{name}, {}: {outcome}\n{}", describe_period(period), format_rows(sim, &rows))
}

//! The accounts of `run --text`, in the same rows as in the web app.

use super::{Row, describe_period, format_rows};
use conclave_engine::accounts::Entry;
use conclave_engine::accounts::actions::{ActionAccount, ActionKind, Effect};
use conclave_engine::sim::Simulation;
use conclave_engine::sim::facts::Period;
use conclave_text::answers::tell_entry;
use conclave_text::{Words, format_instant, format_number, printable, t};
use std::ops::Range;

/// Of many failovers and stalls, the report keeps this many from the start, and again from the end.
const OUTAGES_PER_END: usize = 3;
/// The same for the accounts of other actions.
const ACTIONS_PER_END: usize = 5;

/// One section for each, in order. An uneventful first election gets one only if no failover or stall follows.
pub(super) fn describe_accounts(words: &Words, sim: &dyn Simulation) -> Vec<String> {
    let mut entries = sim.accounts().entries();
    let latest = entries.last().map(Entry::began);
    if entries.iter().all(|entry| matches!(entry, Entry::Action(_))) {
        entries.extend(sim.accounts().failovers().first().map(|first| Entry::Failover(first)));
    }
    entries.sort_by_key(Entry::since);
    let action_count = entries.iter().filter(|entry| matches!(entry, Entry::Action(_))).count();
    let mut actions = Quota::new(action_count, ACTIONS_PER_END, "Actions", "The option --events lists them all.");
    let has_stalls = entries.iter().any(|entry| matches!(entry, Entry::Stall(_)));
    let kinds = if has_stalls { "Failovers and stalls" } else { "Failovers" };
    let mut outages = Quota::new(
        entries.iter().filter(|entry| is_outage(entry)).count(),
        OUTAGES_PER_END,
        kinds,
        "The JSON summary lists them all.",
    );
    let mut numbers = Numbers::default();
    let mut sections = Vec::new();
    for entry in &entries {
        let heading = numbers.heading(entry);
        let section = || format_account(words, sim, &heading, entry, Some(entry.began()) == latest);
        sections.extend(match entry {
            Entry::Action(_) => actions.take(section),
            _ if is_outage(entry) => outages.take(section),
            _ => Some(section()),
        });
    }
    sections
}

/// Whether it is a stall, or a failover other than the first election.
fn is_outage(entry: &Entry) -> bool {
    matches!(entry, Entry::Stall(_)) || matches!(entry, Entry::Failover(failover) if failover.previous.is_some())
}

/// Leaves out the middle of a long series of sections.
struct Quota {
    position: usize,
    omitted: Range<usize>,
    note: String,
}

impl Quota {
    fn new(count: usize, per_end: usize, kinds: &str, advice: &str) -> Quota {
        let omitted = per_end..count.saturating_sub(per_end);
        let note = format!("({kinds} left out: {}. {advice})\n", format_number(omitted.len() as u64));
        Quota { position: 0, omitted, note }
    }

    /// The next section, or the note that takes the place of those left out.
    fn take(&mut self, section: impl FnOnce() -> String) -> Option<String> {
        let position = self.position;
        self.position += 1;
        if self.omitted.contains(&position) {
            (position == self.omitted.start).then(|| self.note.clone())
        } else {
            Some(section())
        }
    }
}

/// Numbers the failovers and the stalls, each among its own kind.
#[derive(Default)]
struct Numbers {
    failovers: u64,
    stalls: u64,
}

impl Numbers {
    fn heading(&mut self, entry: &Entry) -> String {
        let numbered = |name: &str, count: &mut u64, period: Period| {
            *count += 1;
            format!("{name} {}, {}", format_number(*count), describe_period(period))
        };
        match entry {
            Entry::Failover(it) if it.previous.is_none() => format!("First election, {}", describe_period(it.period())),
            Entry::Failover(it) => numbered("Failover", &mut self.failovers, it.period()),
            Entry::Stall(it) => numbered("Stall", &mut self.stalls, it.period()),
            Entry::Action(it) => format!("{} at {} ms", action_name(it), format_instant(it.began.at)),
        }
    }
}

fn action_name(account: &ActionAccount) -> &'static str {
    match (&account.effect, account.kind()) {
        (Effect::Write(_), _) => "Write",
        (Effect::Read(..), _) => "Read",
        (Effect::Recovery(_), _) => "Recovery",
        (Effect::Survived(_), ActionKind::Break) => "Fault",
        (Effect::Survived(_), ActionKind::Repair) => "Repair",
        (Effect::Survived(_) | Effect::Refused(_), _) => "Action",
    }
}

fn format_account(words: &Words, sim: &dyn Simulation, heading: &str, entry: &Entry, is_latest: bool) -> String {
    let account = tell_entry(words, sim, entry, is_latest);
    let otherwise = match entry {
        Entry::Stall(stall) if stall.end.is_some() => Some("ended in a failover"),
        Entry::Failover(_) | Entry::Stall(_) => Some("unfinished"),
        Entry::Action(_) => None,
    };
    let outcome = account.outcome.as_deref().or(otherwise).map(|text| format!(": {}", printable(text)));
    let mut rows: Vec<Row> = account.rows.iter().map(|row| (row.kind.label(), row.with_details())).collect();
    if !account.phases.is_empty() {
        rows.push((t!("failover-label-phases"), account.describe_phases()));
    }
    format!("{heading}{}\n{}", outcome.unwrap_or_default(), format_rows(sim, &rows))
}

//! Summarizes the current state of a run: a title, a sentence or two, and the failover that led there.

mod links;
mod notes;
mod reads;
mod regions;
pub mod single_decree;
mod status;
mod violations;

pub use crate::connectivity::{is_isolated_candidate, reachable_voters};
pub use links::describe_cuts;
pub use notes::{cluster_notes, describe_replication};
pub(crate) use reads::has_checked_reads;
pub use regions::describe_region_failures;
pub use status::{leader_title, status_title};
pub use violations::describe_violation;

use crate::failover::{Account, Counter, RowKind, tell, tell_stall};
use crate::formatting::join_sentences;
use crate::lookup::Words;
use crate::names::{Names, with_names};
use crate::writes::{describe_writability, describe_write_news};
use crate::{store_damage, store_writes};
use conclave_engine::accounts::failover::{Activity, Failover};
use conclave_engine::sim::Simulation;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Severity {
    #[default]
    Normal,
    /// Several leaders can write.
    SplitBrain,
    /// The latest failover lost acknowledged writes.
    DataLoss,
    /// A leader overwrote another leader's data in the store.
    Corruption,
    /// An invariant was violated.
    Violation,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteStatus {
    pub can_commit: bool,
    pub text: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Headline {
    pub severity: Severity,
    pub title: String,
    /// Whether a write could commit now. `None` unless that is news.
    pub writes: Option<WriteStatus>,
    /// What matters most now, for a view that has no room for the `account`.
    pub details: String,
    /// Set if `details` is a counter.
    pub counter: Option<Counter>,
    /// The failover or stall, while it is the news. Its outcome, if it has one, can replace the title.
    pub account: Option<Account>,
}

impl Headline {
    pub fn new(severity: Severity, title: impl Into<String>, details: impl Into<String>) -> Headline {
        Headline { severity, title: title.into(), details: details.into(), ..Headline::default() }
    }

    /// The title to show above the rows of the account.
    pub fn story_title(&self) -> &str {
        self.account.as_ref().and_then(|account| account.outcome.as_deref()).unwrap_or(&self.title)
    }
}

/// Either [`headline`], or a function that builds on it.
pub type Describe = fn(&Words, &dyn Simulation) -> Headline;

/// The headline shown above a run.
pub fn headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let violation = violations::violation_headline(words, sim);
    if violation.is_none()
        && let Some(headline) = single_decree::headline(sim)
    {
        return headline;
    }
    let headline = violation.unwrap_or_else(|| leadership_headline(words, sim));
    let names = Names::from_sim(sim);
    let writes = sim.facts().writability().zip(describe_write_news(sim));
    Headline {
        title: names.apply(headline.title),
        writes: writes.map(|(fact, text)| WriteStatus { can_commit: fact.can_commit(), text: names.apply(text) }),
        details: names.apply(headline.details),
        ..headline
    }
}

fn leadership_headline(words: &Words, sim: &dyn Simulation) -> Headline {
    let facts = sim.facts();
    let read = reads::read_note(words, sim);
    let is_read_news = read.is_some() && reads::has_fresh_read(sim);
    let failover = sim.accounts().current_failover().filter(|_| !is_read_news);
    let stall = sim.accounts().current_stall().filter(|_| !is_read_news);
    let mut account = failover.map(|it| tell(words, sim, it)).or_else(|| Some(tell_stall(words, sim, stall?)));
    // An uneventful first election is told one row at a time, and leaves a cluster at rest.
    let has_rows = failover.is_some_and(Failover::is_eventful) || stall.is_some();
    let is_ongoing = failover.is_some_and(|failover| failover.ended.is_none());
    let key_moment = store_headline(words, sim);
    let has_own_title = key_moment.is_some() || facts.has_split_brain();
    let mut headline = key_moment.unwrap_or_else(|| {
        let note = if has_rows || is_ongoing { read } else { cluster_notes(words, sim).into_iter().next() };
        let summary = note.map(|note| (note, None)).or_else(|| summarize(sim, account.as_ref()?));
        let (details, counter) = summary.unwrap_or_else(|| (notes::describe_rest(sim), None));
        let severity = match failover {
            Some(failover) if sim.accounts().cost(failover).loses_writes() => Severity::DataLoss,
            _ if facts.has_split_brain() => Severity::SplitBrain,
            _ => Severity::Normal,
        };
        Headline { counter, ..Headline::new(severity, status_title(words, sim), details) }
    });
    if let Some(account) = &mut account {
        // Above the rows, the winner is the news, not an old leader that can do no harm.
        let winner = failover.and_then(Failover::winner).filter(|_| facts.has_rival_claims());
        let interim = || Some(with_names(sim, leader_title(words, sim, winner?)));
        account.outcome = account.outcome.take().or_else(interim).filter(|_| !has_own_title);
    }
    headline.account = account.filter(|_| has_rows);
    headline
}

/// The headline for a write that has just corrupted the store, or that fencing has just rejected.
fn store_headline(words: &Words, sim: &dyn Simulation) -> Option<Headline> {
    if let Some(write) = store_writes::recent_corruption(sim) {
        let details = join_sentences(&store_damage::describe_damage(sim, &write));
        return Some(Headline::new(
            Severity::Corruption,
            store_damage::damage_title(sim.workload().job, &write),
            details,
        ));
    }
    let write = store_writes::recent_fenced_write(sim)?;
    let details = join_sentences(&store_damage::describe_rejection(words, sim, &write));
    Some(Headline::new(Severity::Normal, store_damage::rejection_title(sim, &write), details))
}

/// The part of an account that goes with the title.
fn summarize(sim: &dyn Simulation, account: &Account) -> Option<(String, Option<Counter>)> {
    let failover = sim.accounts().latest_failover()?;
    let last = account.rows.iter().rfind(|row| row.kind != RowKind::Impact)?;
    let text_of = |kind| account.row(kind).map(|row| (row.text.clone(), row.counter));
    match last.kind {
        RowKind::Outlook => {
            Some((format!("{}. {}", account.rows.iter().rfind(|it| it.kind == RowKind::Lack)?.title, last.text), None))
        }
        _ if let Some(end) = account.row(RowKind::End).filter(|_| !last.is_alarming) => {
            let cost = account.row(RowKind::Cost).map(|cost| format!("{}.", cost.title));
            Some((join_sentences(&[format!("{}.", end.title), cost.unwrap_or_default()]), None))
        }
        RowKind::Cost if !last.is_alarming && sim.facts().writability().is_some_and(|it| !it.can_commit()) => {
            describe_writability(sim).map(|text| (text, None))
        }
        RowKind::Cost if last.is_alarming => Some((last.in_full(), None)),
        RowKind::Cost if sim.facts().acting_leaders().len() > 1 && !last.text.is_empty() => text_of(RowKind::Cost),
        RowKind::Cost if failover.previous.is_none() => text_of(RowKind::Win),
        RowKind::Cost => Some((format!("{} {}.", account.row(RowKind::Win)?.text, last.title), None)),
        RowKind::Win if sim.accounts().activity(failover).is_some_and(Activity::is_setback) => {
            text_of(RowKind::Setbacks).or_else(|| text_of(RowKind::Win))
        }
        RowKind::Win if last.mark.is_some() && sim.facts().has_rival_claims() => Some((last.in_full(), None)),
        _ => Some((last.text.clone(), last.counter)),
    }
}

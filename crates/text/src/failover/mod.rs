//! Tells a [`Failover`] or a stall in the same rows for every algorithm. The story, Details, screen readers and reports all use them.

mod cause;
mod clock;
mod cost;
mod cost_facts;
mod detection;
mod faults;
mod meanwhile;
mod messages;
mod phases;
mod progress;
mod setbacks;
mod stall;
mod win;

pub use phases::{TimeSpent, describe_phase, phase_name};
pub use stall::tell_stall;

use crate::formatting::{join_sentences, printed_span};
use crate::lookup::Words;
use crate::names::Names;
use crate::t;
use conclave_engine::accounts::failover::{Failover, Faults, Mark, Means, join_equal};
use conclave_engine::sim::{CoordinationState, ProcessId, Simulation};
pub(crate) use faults::{FaultNamer, was_leader};
pub(crate) use messages::{describe_kinds, messages_row};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RowKind {
    Cause,
    /// The actions that came during a failover, and that no other row names.
    Meanwhile,
    Detection,
    Setbacks,
    Win,
    /// What is missing for a failover to finish. It takes the place of the win.
    Missing,
    /// What kept writes from committing during a stall.
    Lack,
    /// What would end a stall. It takes the place of the end.
    Outlook,
    End,
    Cost,
    /// A second cost, such as the app's outage, if the first row has no room for it.
    Impact,
    /// The action that an account of its own begins with.
    Action,
    /// Why the leader stayed, or why nothing changed.
    Result,
    Margin,
    /// What a returning node learned.
    Learned,
    /// What was fetched, discarded or lost.
    Data,
    Stored,
    Client,
    /// What an action's account is still waiting for.
    Pending,
}

impl RowKind {
    /// The question that the row answers, such as "Who noticed".
    pub fn label(self) -> &'static str {
        match self {
            RowKind::Cause => t!("failover-label-cause"),
            RowKind::Meanwhile => t!("failover-label-meanwhile"),
            RowKind::Detection => t!("failover-label-detection"),
            RowKind::Setbacks => t!("failover-label-setbacks"),
            RowKind::Win => t!("failover-label-win"),
            RowKind::Missing => t!("failover-label-missing"),
            RowKind::Lack => t!("stall-label-lack"),
            RowKind::Outlook => t!("stall-label-outlook"),
            RowKind::End => t!("stall-label-end"),
            RowKind::Cost => t!("failover-label-cost"),
            RowKind::Impact => t!("failover-label-impact"),
            RowKind::Action => t!("account-label-action"),
            RowKind::Result => t!("account-label-result"),
            RowKind::Margin => t!("account-label-margin"),
            RowKind::Learned => t!("account-label-learned"),
            RowKind::Data => t!("account-label-data"),
            RowKind::Stored => t!("account-label-stored"),
            RowKind::Client => t!("account-label-client"),
            RowKind::Pending => t!("account-label-pending"),
        }
    }
}

/// A text that keeps its wording while its numbers change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Counter {
    /// The time until the next timeout. It changes even if nothing happens.
    Countdown,
    /// A candidate's votes so far.
    Tally,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Row {
    pub kind: RowKind,
    /// The step that the row is about. `None` while the row only says what the cluster is waiting for.
    pub mark: Option<Mark>,
    pub title: String,
    /// At most one sentence.
    pub text: String,
    /// Set if `text` is a counter.
    pub counter: Option<Counter>,
    /// The facts that didn't fit, for Details.
    pub more: Vec<String>,
    /// Whether data was lost or damaged, or can be at any moment.
    pub is_alarming: bool,
    /// Whether it adds little to the headline and the picture, so that a narrow story stays on the row before.
    pub is_routine: bool,
}

impl Row {
    /// Shows the first of the `sentences` that isn't empty, and keeps the rest for Details.
    pub(crate) fn new(kind: RowKind, mark: Option<Mark>, title: String, mut sentences: Vec<String>) -> Row {
        sentences.retain(|sentence| !sentence.is_empty());
        let more = sentences.split_off(sentences.len().min(1));
        Row {
            kind,
            mark,
            title,
            text: sentences.pop().unwrap_or_default(),
            counter: None,
            more,
            is_alarming: false,
            is_routine: mark.is_none(),
        }
    }

    /// Everything that the row has to say, as running text.
    pub fn with_details(&self) -> String {
        join_sentences(&[self.in_full(), self.more.join(" ")])
    }

    /// The title and the text, as running text.
    pub fn in_full(&self) -> String {
        join_sentences(&[format!("{}.", self.title), self.text.clone()])
    }
}

/// A failover, a stall or another action in words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Account {
    /// Such as "N3 took over after 880 ms". [`tell`] leaves it out until the failover has ended.
    pub outcome: Option<String>,
    pub rows: Vec<Row>,
    /// Where the time went. Empty until there is a winner, and if the leader carried on.
    pub phases: Vec<TimeSpent>,
}

impl Account {
    /// Applies the scenario's names.
    pub(crate) fn new(sim: &dyn Simulation, outcome: Option<String>, mut rows: Vec<Row>) -> Account {
        let names = Names::from_sim(sim);
        for row in &mut rows {
            for text in [&mut row.title, &mut row.text].into_iter().chain(&mut row.more) {
                *text = names.apply(std::mem::take(text));
            }
        }
        Account { outcome: outcome.map(|outcome| names.apply(outcome)), rows, phases: Vec::new() }
    }

    /// The phases as running text.
    pub fn describe_phases(&self) -> String {
        join_sentences(&self.phases.iter().map(|phase| format!("{}.", phase.text)).collect::<Vec<_>>())
    }

    /// Whether it answers an action that no failover or stall explains.
    pub fn is_answer(&self) -> bool {
        self.rows.first().is_some_and(|row| row.kind == RowKind::Action)
    }

    pub fn row(&self, kind: RowKind) -> Option<&Row> {
        self.rows.iter().find(|row| row.kind == kind)
    }
}

/// Tells one of the failovers of `sim`, with the scenario's names.
pub fn tell(words: &Words, sim: &dyn Simulation, failover: &Failover) -> Account {
    let teller = Teller { words, sim, failover, service: service_kind(sim) };
    let rows =
        [Some(teller.cause()), teller.detection(), teller.setbacks(), teller.win().or_else(|| teller.progress())];
    let mut rows: Vec<Row> = rows.into_iter().flatten().collect();
    rows.extend(teller.cost_rows().into_iter().chain(teller.missing()));
    if failover.is_detected_late() {
        rows.swap(1, 2);
    }
    let mut phases = Vec::new();
    if failover.win.is_some() && !failover.is_recovery() {
        phases = sim.accounts().phases(failover);
        phases.retain(|it| printed_span(it.from, it.until) > 0);
        join_equal(&mut phases);
    }
    let phases = phases.into_iter().map(|phase| TimeSpent::new(sim, failover, phase)).collect();
    Account { phases, ..Account::new(sim, teller.outcome(), rows) }
}

/// Who won a failover and why, or else what it is waiting for, with the default names of the nodes.
pub(crate) fn result_row(words: &Words, sim: &dyn Simulation, failover: &Failover) -> Option<Row> {
    let teller = Teller { words, sim, failover, service: service_kind(sim) };
    teller.win().or_else(|| teller.missing()).or_else(|| teller.progress())
}

/// The catalogs' selector for what keeps track of the leader.
pub(crate) fn service_kind(sim: &dyn Simulation) -> &'static str {
    match sim.service_record() {
        None => "none",
        Some(CoordinationState::Lease { .. }) if sim.replication().is_some() => "database",
        Some(CoordinationState::Lease { .. }) => "lock",
        Some(CoordinationState::Partition { .. }) => "partition",
        Some(CoordinationState::Queue { .. } | CoordinationState::Session { .. }) => "queue",
    }
}

pub(crate) fn service_name(sim: &dyn Simulation) -> String {
    // Names replace the general phrase, but not a product's name.
    t!("failover-service", service = if sim.labels().service.is_some() { "named" } else { service_kind(sim) })
}

struct Teller<'a> {
    words: &'a Words,
    sim: &'a dyn Simulation,
    failover: &'a Failover,
    /// See `service_kind`.
    service: &'static str,
}

impl Teller<'_> {
    fn outcome(&self) -> Option<String> {
        let win = self.failover.win.as_ref()?;
        let node = win.node;
        let after = self.after(self.failover.ended?);
        let has_held_out =
            self.failover.detection.is_some_and(|it| it.process != node || matches!(it.means, Means::LowerRival(_)));
        Some(match self.failover.previous {
            None => t!("failover-outcome-first", node, after),
            _ if self.failover.is_recovery() => t!("failover-kept", node),
            _ if self.failover.is_reunion() && has_held_out && win.was_leading => {
                t!("failover-outcome-reunited", node, after)
            }
            Some(previous) if previous == node || win.was_leading => t!("failover-outcome-again", node, after),
            Some(_) => t!("failover-outcome", node, after),
        })
    }

    /// Whether the old leader's step-down is the detection, so that no other row has to tell it.
    fn has_noticed_itself(&self) -> bool {
        self.failover.detection.is_some_and(|detection| Some(detection.process) == self.failover.previous)
    }

    fn old_leader(&self) -> String {
        self.failover.previous.map(|leader| leader.to_string()).unwrap_or_default()
    }

    /// A node's name, or the name of the service that a server belongs to.
    fn name(&self, process: ProcessId) -> String {
        if process.is_node() { process.to_string() } else { service_name(self.sim) }
    }

    fn namer(&self) -> FaultNamer<'_> {
        FaultNamer { words: self.words, sim: self.sim, leader: self.failover.previous }
    }

    fn name_faults(&self, faults: &Faults) -> Option<String> {
        self.namer().name(faults)
    }

    /// The faults that the cause doesn't name already.
    fn name_later_faults(&self, faults: &Faults) -> Option<String> {
        self.name_faults(&faults.without(&self.failover.cause.faults))
    }
}

/// The row whose sentence says most, for a view that has room for only one. That is the latest news, except that the
/// reason for a win outranks a harmless cost.
pub fn telling_row(rows: &[Row]) -> Option<usize> {
    let latest = rows.iter().rposition(|row| !row.is_routine)?;
    let is_harmless_cost = matches!(rows[latest].kind, RowKind::Cost | RowKind::Impact) && !rows[latest].is_alarming;
    let win = rows.iter().position(|row| row.kind == RowKind::Win).filter(|_| is_harmless_cost);
    Some(win.unwrap_or(latest))
}

//! Answers the latest action in the rows of an [`Account`], and folds each earlier account into one line.
//!
//! Play and `run --text` use these. A figure, a lesson or an embed has only the [`headline`].

mod earlier;
mod reads;
mod recovery;
mod survived;
mod writes;

pub use earlier::{Earlier, FoldedAccount, earlier_accounts};

use crate::failover::{Account, FaultNamer, Row, RowKind, messages_row, service_kind, tell, tell_stall};
use crate::formatting::{format_duration, format_list, printed_span};
use crate::headline::{Headline, Severity, headline};
use crate::lookup::{Words, sentence_case};
use crate::store_damage::{damage_title, describe_damage, describe_rejection, rejection_title};
use crate::store_writes::recent_fenced_write;
use crate::t;
use crate::user_text::printable;
use conclave_engine::accounts::Entry;
use conclave_engine::accounts::actions::{ActionAccount, Effect};
use conclave_engine::accounts::failover::Mark;
use conclave_engine::sim::{Initiator, Reason, ShortText, Simulation, Target, WriteOutcome};

/// More values than this are only counted.
const MAX_LISTED_VALUES: usize = 3;

/// The headline of a run, with the account of its latest action.
pub fn answer(words: &Words, sim: &dyn Simulation) -> Headline {
    let mut headline = headline(words, sim);
    let Some(entry) = sim.accounts().latest_entry() else { return headline };
    let is_store_news = headline.severity >= Severity::Corruption || recent_fenced_write(sim).is_some();
    let mut keeps_title = is_store_news || headline.severity == Severity::SplitBrain;
    let mut account = match &entry {
        Entry::Action(action) => {
            keeps_title &= action.is_fault_or_repair() || headline.severity >= Severity::Corruption;
            tell_entry(words, sim, &entry, true)
        }
        Entry::Failover(failover) if let Some(account) = headline.account.take() => {
            return Headline { account: Some(account.with_meanwhile(words, sim, failover)), ..headline };
        }
        _ if headline.account.is_some() || sim.accounts().challenger().is_some() => return headline,
        _ => tell_entry(words, sim, &entry, true),
    };
    account.outcome = account.outcome.filter(|_| !keeps_title);
    if !sim.elects_leader() || headline.severity == Severity::Violation {
        let title = if sim.elects_leader() { t!("answer-violation") } else { t!("answer-decree") };
        let row = Row::new(RowKind::Data, Some(entry.began()), title.into(), vec![headline.details.clone()]);
        account.rows.push(Row {
            is_alarming: sim.elects_leader(),
            is_routine: false,
            counter: headline.counter,
            ..row
        });
    } else if !keeps_title {
        let current = account.rows.iter().rfind(|row| !row.is_routine);
        headline.details = current.map(Row::in_full).unwrap_or_default();
        headline.counter = current.and_then(|row| row.counter);
    }
    if headline.severity <= Severity::DataLoss && headline.severity != Severity::SplitBrain {
        headline.severity = if loses_data(sim, &entry) { Severity::DataLoss } else { Severity::Normal };
    }
    Headline { account: Some(account), ..headline }
}

/// Tells any account of `sim`, with the scenario's names. Only the `is_latest` one speaks of the present.
pub fn tell_entry(words: &Words, sim: &dyn Simulation, entry: &Entry, is_latest: bool) -> Account {
    match entry {
        Entry::Failover(failover) => tell(words, sim, failover).with_meanwhile(words, sim, failover),
        Entry::Stall(stall) => tell_stall(words, sim, stall),
        Entry::Action(account) => {
            let told = Teller::new(words, sim, account, is_latest).tell();
            Account::new(sim, told.title, told.rows)
        }
    }
}

/// Whether the account tells of a write that was lost after its client had a confirmation.
fn loses_data(sim: &dyn Simulation, entry: &Entry) -> bool {
    match entry {
        Entry::Failover(failover) => sim.accounts().cost(failover).loses_writes(),
        Entry::Stall(_) => false,
        Entry::Action(account) => match &account.effect {
            Effect::Write(requests) => {
                requests.clone().any(|id| sim.clients().request(id).is_some_and(|it| it.outcome.is_lost()))
            }
            Effect::Recovery(recovery) => recovery::discards_confirmed_write(sim, account, recovery),
            _ => false,
        },
    }
}

/// An action's account, with the default names of the nodes.
struct Told {
    /// `None` if the state of the cluster is the better title.
    title: Option<String>,
    /// The action's result, as the second sentence of a folded line.
    result: String,
    rows: Vec<Row>,
}

struct Teller<'a> {
    words: &'a Words,
    sim: &'a dyn Simulation,
    account: &'a ActionAccount,
    /// See `service_kind`.
    service: &'static str,
    past: bool,
}

impl<'a> Teller<'a> {
    fn new(words: &'a Words, sim: &'a dyn Simulation, account: &'a ActionAccount, is_latest: bool) -> Teller<'a> {
        Teller { words, sim, account, service: service_kind(sim), past: !is_latest }
    }

    fn tell(&self) -> Told {
        let mut told = match &self.account.effect {
            Effect::Refused(reason) => self.tell_refusal(*reason),
            Effect::Survived(watch) => self.tell_survived(watch),
            Effect::Recovery(recovery) => self.tell_recovery(recovery),
            Effect::Write(requests) => self.tell_writes(requests.clone()),
            Effect::Read(request, reason) => self.tell_read(*request, *reason),
        };
        // An election that another action has interrupted belongs to neither of them alone.
        let is_shared = matches!(&self.account.effect, Effect::Survived(watch)
            if watch.is_sequel || watch.is_over && watch.settled.is_none_or(|mark| mark == self.account.began));
        let messages = self.sim.accounts().action_messages(self.account).filter(|_| !is_shared);
        if matches!(self.account.effect, Effect::Survived(_)) && messages.as_ref().is_some_and(|it| !it.is_growing) {
            // The election is over, so the action has had its effect.
            told.rows.retain(|row| row.kind != RowKind::Pending);
        }
        told.rows.extend(messages.map(|cost| messages_row(self.words, &cost, self.account.began)));
        told.rows.extend(self.harm());
        told
    }

    fn tell_refusal(&self, reason: Option<Reason>) -> Told {
        let action = self.account.actions.all().first().map(|first| &first.action);
        let why = match action {
            Some(it) if it.target.is_none() && it.fault.target() == Some(Target::Leader) => {
                t!("answer-no-leader").into()
            }
            _ => self.describe_reason(reason.unwrap_or(Reason("nobody_fits"))),
        };
        let id = match action.map_or("", |it| it.fault.id()) {
            id if self.is_by_user()
                && let Some(label) = self.words.find(&["button.", id].concat()) =>
            {
                label
            }
            "mend" => "heal_link",
            "resign" => "step_down",
            id => id,
        };
        let tried = match action.and_then(|it| it.target) {
            Some(node) => t!("answer-tried-on", by_user = self.is_by_user(), id, node),
            None => t!("answer-tried", by_user = self.is_by_user(), id),
        };
        let refusal = Row::new(RowKind::Result, Some(self.account.began), t!("answer-refused-row").into(), vec![why]);
        Told {
            title: Some(t!("answer-refused").into()),
            result: t!("answer-refused-result").into(),
            rows: vec![Row::new(RowKind::Action, Some(self.account.began), tried, Vec::new()), refusal],
        }
    }

    /// The first row, which names the actions.
    fn action_row(&self, sentence: String) -> Row {
        let namer = FaultNamer { words: self.words, sim: self.sim, leader: self.account.situation.leader };
        let title = namer.name(&self.account.actions).unwrap_or_default();
        Row::new(RowKind::Action, Some(self.account.began), title, vec![sentence])
    }

    /// What a stale leader then did to the store.
    fn harm(&self) -> Option<Row> {
        let write = self.account.harm?;
        let mark = Some(Mark { at: write.at, event: write.event });
        Some(if write.outcome == WriteOutcome::Rejected {
            let [token, rejection] = describe_rejection(self.words, self.sim, &write);
            Row::new(RowKind::Cost, mark, rejection_title(self.sim, &write).into(), vec![rejection, token])
        } else {
            let title = damage_title(self.sim.workload().job, &write);
            Row { is_alarming: true, ..Row::new(RowKind::Cost, mark, title, describe_damage(self.sim, &write).into()) }
        })
    }

    /// Why an action or a request was refused, as a sentence.
    fn describe_reason(&self, reason: Reason) -> String {
        sentence_case(&self.words.name("reason", reason.0)) + "."
    }

    fn is_by_user(&self) -> bool {
        self.account.actions.all().iter().any(|it| it.action.initiator == Initiator::User)
    }

    /// Such as "after 25 ms", counted from the action.
    fn after(&self, mark: Mark) -> String {
        match printed_span(self.account.began.at, mark.at) {
            0 => t!("failover-at-once").into(),
            time => t!("failover-after", time = format_duration(time)),
        }
    }
}

/// A row that says what is being waited for, and that a narrow story shows.
fn waiting_row(title: String, sentence: String) -> Row {
    Row { is_routine: false, ..Row::new(RowKind::Pending, None, title, vec![sentence]) }
}

/// A value such as `x=1` stands out in a sentence. Any other needs quotation marks.
fn format_value(value: ShortText) -> String {
    let value = printable(&value.to_string());
    if value.contains('=') { value } else { t!("answer-quoted", value) }
}

fn format_values(values: &[ShortText]) -> String {
    if values.len() > MAX_LISTED_VALUES {
        return t!("answer-many-values", count = values.len());
    }
    format_list(&values.iter().copied().map(format_value).collect::<Vec<_>>())
}

//! The conditions that map a line of pseudocode to the events of a simulation step.

use super::step::Step;
use conclave_engine::sim;

/// A test on one simulation step of one process, which determines whether a line of pseudocode ran. A variant's string
/// lists alternative IDs, separated by spaces.
#[derive(Clone, Copy)]
pub(super) enum Condition {
    /// The process received a message of this kind.
    Received(&'static str),
    /// This timer expired.
    Timer(&'static str),
    /// The process started or restarted.
    Started,
    /// The protocol attributed a decision to this rule.
    Rule(&'static str),
    /// The process ignored or rejected the event for this reason.
    Reason(&'static str),
    /// The process neither ignored nor rejected the event.
    NoReason,
    /// The protocol recorded a `Note` (a notable event, such as a commit) of one of these kinds.
    Noted(&'static [sim::NoteKind]),
    /// The process sent a message of this kind without waiting for its disk.
    Sent(&'static str),
    /// The process entered the role with this label.
    Became(&'static str),
    /// A check of the process's state or of a message's fields.
    If(fn(&Step<'_>) -> bool),
    Not(&'static Condition),
}

impl Condition {
    pub(super) fn holds(&self, step: &Step<'_>) -> bool {
        let lists = |ids: &str, id: &str| ids.split(' ').any(|listed| listed == id);
        match *self {
            Condition::Received(kinds) => step.received().is_some_and(|kind| lists(kinds, kind)),
            Condition::Timer(timers) => step.timer().is_some_and(|timer| lists(timers, timer)),
            Condition::Started => step.has_started(),
            Condition::Rule(ids) => step.rules().any(|rule| ids.split(' ').any(|id| is_rule(rule, id))),
            Condition::Reason(reasons) => step.reason().is_some_and(|reason| lists(reasons, reason)),
            Condition::NoReason => step.reason().is_none(),
            Condition::Noted(kinds) => kinds.iter().any(|&kind| step.has_note(kind)),
            Condition::Sent(kinds) => step.sent().any(|(kind, _)| lists(kinds, kind.id)),
            Condition::Became(labels) => {
                let (old, new) = (step.before.role().label_id, step.after.role().label_id);
                old != new && lists(labels, new)
            }
            Condition::If(check) => check(step),
            Condition::Not(condition) => !condition.holds(step),
        }
    }
}

/// Whether `id`, such as `R-6b`, names `rule`. This runs for every step, so it doesn't format the rule.
pub(super) fn is_rule(rule: sim::Rule, id: &str) -> bool {
    let number = id.strip_prefix(rule.prefix).and_then(|rest| rest.strip_prefix('-'));
    let number = if rule.suffix == ' ' { number } else { number.and_then(|rest| rest.strip_suffix(rule.suffix)) };
    number.and_then(|number| number.parse().ok()) == Some(rule.number)
}

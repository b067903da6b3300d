//! The row that says how many messages an election took.

use super::{Row, RowKind};
use crate::lookup::Words;
use crate::message_kinds::format_message_counts;
use crate::t;
use conclave_engine::accounts::MessageCost;
use conclave_engine::accounts::failover::Mark;

/// A count that is still growing isn't news yet.
pub(crate) fn messages_row(words: &Words, cost: &MessageCost, mark: Mark) -> Row {
    let count = cost.sent.total();
    let title = if cost.is_growing { t!("failover-messages-so-far", count) } else { t!("failover-messages", count) };
    let sentences = vec![describe_kinds(words, cost), t!("failover-messages-uncounted").into()];
    let kind = if cost.is_growing { RowKind::Impact } else { RowKind::Cost };
    Row { is_routine: cost.is_growing, ..Row::new(kind, Some(mark), title, sentences) }
}

/// Such as "10 Election, 6 OK and 3 Coordinator, including 4 Election sent to crashed nodes."
pub(crate) fn describe_kinds(words: &Words, cost: &MessageCost) -> String {
    let sent = format_message_counts(words, &cost.sent);
    if cost.to_crashed.is_empty() {
        return t!("failover-messages-kinds", sent);
    }
    let crashed = format_message_counts(words, &cost.to_crashed);
    t!("failover-messages-to-crashed", sent, crashed, count = cost.to_crashed.total())
}

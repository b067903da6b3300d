//! The few symbols that a reader needs to follow a protocol on the stage.

use super::network::message::Shape;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LegendSymbol {
    Message(Shape),
    /// A message that is drawn as the name of the candidate that it proposes.
    Nomination,
    /// Bully's OK, which is drawn as that word.
    Answer,
    /// The dot that stands for a less important message in a busy election.
    Minor,
    /// The ring around a node.
    Timer,
}

/// A symbol, and the catalog ID of its name in plain words.
pub type LegendItem = (LegendSymbol, &'static str);

pub(crate) const HEARTBEAT: LegendItem = (LegendSymbol::Message(Shape::Heartbeat), "heartbeat");
pub(crate) const REPLY: LegendItem = message(Shape::Reply, "reply");
pub(crate) const ELECTION_TIMER: LegendItem = (LegendSymbol::Timer, "election_timer");

/// The legend of a protocol whose candidates ask for votes.
pub(crate) const VOTING: [LegendItem; 4] =
    [HEARTBEAT, message(Shape::Request, "vote_request"), message(Shape::Grant, "vote"), ELECTION_TIMER];

pub(crate) const fn message(shape: Shape, label_id: &'static str) -> LegendItem {
    (LegendSymbol::Message(shape), label_id)
}

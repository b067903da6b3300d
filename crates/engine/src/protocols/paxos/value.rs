//! The values that Paxos can choose for a slot.

use crate::sim::{NodeSet, RequestId, ShortText, WriteDigest};
use std::fmt;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Value {
    /// A no-op that a new leader proposes to fill a gap in the log (P-9).
    NoOp,
    /// A client write. Request 0 marks a value from the scenario's initial state.
    Write { request: RequestId, text: ShortText },
    /// A membership change: these nodes are the voters for all later log slots (P-17).
    Voters(NodeSet),
}

impl Value {
    /// The text of a client write, packed into a `u64` for event fields. 0 for any other value.
    pub fn number(self) -> u64 {
        match self {
            Value::NoOp | Value::Voters(_) => 0,
            Value::Write { text, .. } => text.to_u64(),
        }
    }

    pub fn voters(self) -> Option<NodeSet> {
        if let Value::Voters(nodes) = self { Some(nodes) } else { None }
    }

    pub(crate) fn digest(self) -> WriteDigest {
        (self.request().unwrap_or(0).into(), self.number())
    }

    pub fn request(self) -> Option<RequestId> {
        match self {
            Value::Write { request, .. } if request > 0 => Some(request),
            _ => None,
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::NoOp => f.write_str("no-op"),
            Value::Voters(nodes) => {
                f.write_str("voters")?;
                nodes.nodes().try_for_each(|node| write!(f, " {node}"))
            }
            Value::Write { text, .. } => text.fmt(f),
        }
    }
}

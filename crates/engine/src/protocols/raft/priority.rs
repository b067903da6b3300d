//! Election priorities, as in raft-rs (R-5b; src/raft.rs, step).

use super::message::RequestVote;
use super::server::{Fx, Raft};
use crate::sim::{Reason, Rule};

const PRIORITY: Rule = Rule::with_suffix('R', 5, 'b');

impl Raft {
    /// R-5b: the reason to deny a vote to a candidate with a lower priority than this server, or `None` if its priority
    /// is high enough or its log is longer. This also applies to the target of a leadership transfer.
    pub(super) fn priority_rejection(&self, request: &RequestVote, fx: &mut Fx<'_>) -> Option<Reason> {
        if request.priority >= fx.settings.priority || request.last_index > self.log.last_index() {
            return None;
        }
        fx.because(PRIORITY);
        Some(Reason("has_higher_priority"))
    }
}

//! Names the participants in a ring election, and says why a node won.

use super::{Narrator, Win};
use crate::{format_nodes, t};

pub fn narrator() -> Narrator {
    Narrator {
        candidates: |_, nodes| Some(t!("ring-participants", nodes = format_nodes(nodes), count = nodes.len())),
        ..Narrator::new(win_reason)
    }
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let (node, (higher, all_down)) = (win.node, win.higher_nodes());
    Some(match (win.delivered(win.cause_of(win.event)?, "election"), higher.len(), all_down) {
        (None, ..) => t!("ring-won-alone", node),
        (_, 0, _) => t!("ring-won-highest", node),
        (_, _, true) => t!("ring-won-highest-running", node, higher = format_nodes(&higher)),
        (_, _, false) => t!("ring-won-skipped", node, higher = format_nodes(&higher)),
    })
}

//! Says why a Bully node became coordinator.

use super::{Narrator, Win};
use crate::{format_nodes, t};

pub fn narrator() -> Narrator {
    Narrator::new(|win| Some(win_reason(win)))
}

fn win_reason(win: &Win<'_>) -> String {
    let (node, (higher, all_down)) = (win.node, win.higher_nodes());
    match (higher.len(), all_down) {
        (0, _) => t!("bully-won-highest", node),
        (count, true) => t!("bully-won-highest-running", node, higher = format_nodes(&higher), count),
        (_, false) => t!("bully-won-unanswered", node, higher = format_nodes(&higher)),
    }
}

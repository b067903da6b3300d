//! Says why a candidate acquired the lease.

use super::win::note;
use super::{Narrator, Win};
use crate::t;
use conclave_engine::sim::ProcessId;

pub fn narrator() -> Narrator {
    Narrator::new(win_reason)
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let node = win.node;
    let written = win.delivered(win.cause_of(win.event)?, "done")?;
    let is_winning_write =
        |event: &&_| win.sent(event, "put").is_some_and(|put| put.from == node && put.values == written.values);
    let write = win.earlier_events().find(is_winning_write)?;
    // A write that no read triggered is a renewal.
    let read = win.delivered(win.cause_of(write)?, "record");
    let previous_holder = match read.map_or(node.number().into(), |record| record.values[0]) {
        // The service may have cleared the record when the lease expired.
        0 => win.earlier_events().find_map(|event| note(event, "ended_lease")).map(|[holder, ..]| holder),
        holder => Some(holder),
    };
    Some(match previous_holder.map(|holder| ProcessId::Node(holder as u8)) {
        None => t!("lease-won-free", node),
        Some(previous) if previous == node => t!("lease-won-again", node),
        Some(previous) => t!("lease-won-expired", node, previous),
    })
}

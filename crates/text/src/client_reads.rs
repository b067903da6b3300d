//! Describes the results of client reads, including stale reads.

use crate::formatting::format_duration;
use crate::t;
use conclave_engine::sim::{ClientHistory, ClientRequest, RequestOutcome, ShortText, StaleRead};

/// The value that a read returned, formatted for display. `None` if the value is unknown.
pub fn read_value(request: &ClientRequest) -> Option<String> {
    match request.outcome {
        RequestOutcome::Read { found: Some(0) } => Some(t!("read-no-value").into()),
        RequestOutcome::Read { found: Some(value) } => Some(ShortText::from_u64(value).to_string()),
        _ => None,
    }
}

/// Describes a read that is not linearizable, and the earlier write or read that it contradicts.
pub fn describe_stale_read(clients: &ClientHistory, stale: &StaleRead) -> String {
    let at = |request: &ClientRequest| format_duration(request.completed.map_or(0, |(at, _)| at));
    let Some(read) = clients.request(stale.read) else { return String::new() };
    let (node, time, value) = (read.process, at(read), read_value(read).unwrap_or_default());
    match stale.witness.and_then(|id| clients.request(id)) {
        Some(write) if !write.is_read => {
            let other = ShortText::from_u64(write.value);
            t!("read-stale-after-write", node, time, value, other, other_time = at(write))
        }
        Some(earlier) => {
            let other = read_value(earlier).unwrap_or_default();
            t!("read-stale-after-read", node, time, value, other, other_time = at(earlier))
        }
        None => t!("read-not-linearizable", node, time, value),
    }
}

//! Text for the side panels.

use crate::formatting::{format_instant, format_number};
use crate::t;
use conclave_engine::sim::Micros;

pub fn recent_events_caption(count: u64) -> String {
    t!("panel-log-recent-events", count = format_number(count))
}

pub fn all_events_caption(count: u64) -> String {
    match count {
        1 => t!("panel-log-one-event").into(),
        _ => t!("panel-log-all-events", count = format_number(count)),
    }
}

pub fn event_number(number: u64) -> String {
    t!("panel-event-number", number = format_number(number))
}

/// How often a safety property was checked. Empty before the first check.
pub fn check_count(count: u64) -> String {
    match count {
        0 => String::new(),
        1..100_000 => t!("panel-safety-checks", count = format_number(count)),
        _ => t!("panel-safety-checks-thousands", count = format_number(count / 1_000)),
    }
}

pub fn at_time(at: Micros) -> String {
    t!("panel-at-time", ms = format_instant(at))
}

pub fn arrival_time(at: Micros, time: &str) -> String {
    t!("panel-message-arrives-at", ms = format_instant(at), time)
}

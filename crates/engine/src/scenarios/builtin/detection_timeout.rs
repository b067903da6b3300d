//! The failure detection timeout, which every algorithm has under another name. Fair comparisons make it equal.

use crate::scenarios::Scenario;
use crate::sim::{Micros, Value, field_by_id};

/// The settings that can hold the timeout. The first one that isn't zero applies.
const TIMEOUT_SETTINGS: [&str; 8] = [
    "heartbeat_timeout",
    "election_timeout",
    "window",
    "silence",
    "patience",
    "session_timeout",
    "ttl",
    "lease_duration",
];

impl Scenario {
    /// How long a leader must be silent before it can be replaced: the lower bound, if the timeout is random.
    pub fn detection_timeout(&self) -> Option<Micros> {
        let number = |id: &str| match self.setting(field_by_id(self.algorithm.fields(), id)?.key)? {
            Value::Duration(number @ 1..) | Value::Range(number, _) | Value::Count(number) => Some(number),
            _ => None,
        };
        let consul = number("session_ttl").map(|ttl| 2 * ttl);
        let zab = || Some(number("tick_time")? * number("sync_limit")?);
        consul.or_else(|| TIMEOUT_SETTINGS.into_iter().find_map(number)).or_else(zab)
    }

    /// Sets the timeout, and scales heartbeats and jitter with it. The scenario's own settings take precedence.
    pub fn set_detection_timeout(&mut self, timeout: Micros) {
        let percent = |percent: u64| Value::Duration(timeout / 100 * percent);
        let (whole, random) = (Value::Duration(timeout), Value::Range(timeout, timeout.saturating_add(timeout / 5)));
        let beat = percent(20);
        let settings: &[(&str, Value)] = match self.algorithm.id() {
            "raft" => &[("election_timeout", random), ("heartbeat", beat)],
            "paxos" => &[("heartbeat", beat), ("window", whole), ("slack", percent(20)), ("lease", percent(40))],
            "zab" => &[("tick_time", percent(20)), ("sync_limit", Value::Count(5))],
            "bully" => &[("heartbeat", beat), ("silence", whole)],
            "zookeeper" => &[("session_timeout", whole), ("tick_time", percent(10))],
            "lease" => &[("lease_duration", whole), ("renew_deadline", percent(65)), ("retry_period", percent(13))],
            "appointed" => &[("session_timeout", whole), ("beat", beat)],
            "ring" => &[("patience", random), ("heartbeat", beat)],
            _ => &[],
        };
        for &(id, value) in settings {
            if let Some(field) = field_by_id(self.algorithm.fields(), id)
                && self.settings.iter().all(|&(key, _)| key != field.key)
            {
                self.settings.push((field.key, value));
            }
        }
    }
}

//! Checks the settings against the timing requirement: broadcast time must be much shorter than the election timeout.

use conclave_engine::sim::{Micros, ProcessId, Simulation, Value};
use conclave_text::{format_duration, t};

/// A message in the advanced settings dialog that says whether the election timeout suits the heartbeat interval and
/// the network.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TimingCheck {
    pub text: String,
    pub is_warning: bool,
}

/// Checks the election timeout against the heartbeat interval, round-trip time and message loss. `None` if the protocol
/// has no election timeout.
pub fn check_timing(sim: &dyn Simulation) -> Option<TimingCheck> {
    let timeout = match setting_value(sim, "election_timeout")? {
        Value::Range(low, _) => low,
        Value::Duration(duration) => duration,
        _ => return None,
    };
    let heartbeat = match setting_value(sim, "heartbeat") {
        Some(Value::Duration(duration)) => duration,
        _ => 0,
    };
    let network = sim.kernel().network.config;
    let (min_latency, max_latency) = network.latency;
    // The longest gap between heartbeats from a healthy leader: a fast delivery followed by a slow one.
    let heartbeat_gap = heartbeat + max_latency - min_latency;
    let round_trip = 2 * max_latency + 2 * network.disk_latency.1;
    Some(evaluate(timeout, heartbeat_gap, round_trip, network.loss))
}

fn evaluate(timeout: Micros, heartbeat_gap: Micros, round_trip: Micros, loss: u32) -> TimingCheck {
    let warn = |text: String| TimingCheck { text, is_warning: true };
    let (timeout_text, gap_text, round_trip_text) =
        (format_duration(timeout), format_duration(heartbeat_gap), format_duration(round_trip));
    if heartbeat_gap >= timeout {
        return warn(t!("settings-timing-heartbeat-too-slow", gap = gap_text, timeout = timeout_text));
    }
    if round_trip >= timeout {
        return warn(t!("settings-timing-votes-too-slow", round_trip = round_trip_text, timeout = timeout_text));
    }
    if round_trip * 3 > timeout {
        return warn(t!("settings-timing-split-votes", round_trip = round_trip_text, timeout = timeout_text));
    }
    if loss > 0 && heartbeat_gap * 2 > timeout {
        return warn(t!("settings-timing-lost-heartbeat", timeout = timeout_text));
    }
    let text = t!("settings-timing-ok", round_trip = round_trip_text, timeout = timeout_text);
    TimingCheck { text, is_warning: false }
}

fn setting_value(sim: &dyn Simulation, id: &str) -> Option<Value> {
    let field = sim.setting_fields().iter().find(|field| field.id == id)?;
    Some(sim.setting(ProcessId::Node(1), field.key))
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::sim::MILLISECOND;

    fn check_ms(timeout: u64, heartbeat_gap: u64, round_trip: u64, loss: u32) -> (bool, String) {
        let ms = |millis| millis * MILLISECOND;
        let check = evaluate(ms(timeout), ms(heartbeat_gap), ms(round_trip), loss);
        (check.is_warning, check.text)
    }

    #[test]
    fn warns_only_when_timing_requirement_is_violated() {
        assert!(!check_ms(150, 85, 40, 0).0);
        assert!(check_ms(150, 150, 40, 0).1.starts_with("Too short: up to 150 ms"));
        assert!(check_ms(150, 85, 150, 0).1.starts_with("Too short: asking"));
        assert!(check_ms(150, 85, 60, 0).1.starts_with("Tight: a round"));
        assert!(check_ms(150, 85, 40, 1).1.starts_with("Tight: one lost"));
    }
}

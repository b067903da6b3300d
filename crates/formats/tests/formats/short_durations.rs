//! Durations that 0 turns off have a minimum in files, but not in links.

use crate::names::{assert_only_error, parse};
use conclave_engine::sim::Value;
use conclave_formats::link::ShareLink;

#[test]
fn a_file_must_give_zero_or_at_least_the_minimum() {
    for (fields, minimum) in [
        ("lease, settings: { preset: consul, session_ttl: TIME }", "10ms"),
        ("lease, settings: { preset: consul, ttl: TIME }", "10ms"),
        ("lease, settings: { preset: consul, lock_retry_time: TIME }", "10ms"),
        ("lease, script: [{ at: 1s, tune: { session_ttl: TIME } }]", "10ms"),
        ("lease, initial: { 1: { session_ttl: TIME } }", "10ms"),
        ("zookeeper, settings: { max_session_timeout: TIME }", "10ms"),
        ("raft, settings: { heartbeat_timeout: TIME }", "1ms"),
        ("raft, pauses: { every: TIME }", "1ms"),
    ] {
        let with = |time| format!("algorithm: {}", fields.replace("TIME", time));
        for time in ["1us", "999us"] {
            assert_only_error(&with(time), &format!("must be 0s or at least {minimum}"));
        }
        for time in ["0s", minimum] {
            parse(&format!("{{ {} }}", with(time)));
        }
    }
}

#[test]
fn a_link_with_a_shorter_duration_opens() {
    let mut recording = parse("{ algorithm: lease, settings: { preset: consul, session_ttl: 1s } }");
    recording.scenario.settings[0].1 = Value::Duration(1);
    recording.scenario.pauses.interval = 1;
    let link = ShareLink::from_recording(recording, 0);
    assert_eq!(ShareLink::parse(&link.encode()), Ok(link));
}

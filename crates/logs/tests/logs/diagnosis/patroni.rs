//! What the log of a Patroni replica shows about its takeover.

use super::{assert_says, cause, cited_lines, diagnose, summarize};

const FOLLOWING: &str = "00:00,000 INFO: no action. I am (pg-b), a secondary, and following a leader (pg-a)";
const PROBE: &str = "00:08,000 WARNING: Request failed to pg-a: GET http://192.0.2.11:8008/patroni (Read timed out.)";
const PROMOTED: &str = "00:10,000 INFO: promoted self to leader by acquiring session lock";

fn patroni(lines: &[&str]) -> String {
    lines.iter().map(|line| format!("2024-03-12 10:{line}\n")).collect()
}

#[test]
fn a_takeover_shows_that_the_lock_was_vacant_but_not_why() {
    let summary = summarize(&patroni(&[FOLLOWING, PROMOTED]));
    let diagnosis = &summary["diagnosis"];
    assert_eq!(diagnosis["cause"], "lock_vacant");
    assert_eq!(cited_lines(diagnosis), [1, 2]);
    assert_says(&diagnosis["text"], &["pg-b took over from pg-a at 10:00:10.000", "expired or was released"]);
    assert_says(&diagnosis["missing"], &["Patroni log of pg-a"]);
    assert!(!summary["story"].to_string().contains("no cause"), "{}", summary["story"]);
    assert_says(&diagnose(&patroni(&[PROMOTED]))["missing"], &["the previous primary"]);
}

#[test]
fn only_a_failed_request_to_the_former_primary_suggests_that_it_was_down() {
    let diagnosis = diagnose(&patroni(&[FOLLOWING, PROBE, PROMOTED]));
    assert_says(&diagnosis["text"], &["REST API of pg-a (timed out)"]);
    assert!(cited_lines(&diagnosis).contains(&2));
    let other = diagnose(&patroni(&[FOLLOWING, &PROBE.replace("pg-a", "pg-c"), PROMOTED]));
    assert!(!other["text"].to_string().contains("REST API"), "{other}");
}

#[test]
fn a_requested_takeover_is_not_simulated_as_a_crash() {
    let cleanup = "00:09,900 INFO: Cleaning up failover key after acquiring leader lock...";
    let diagnosis = diagnose(&patroni(&[FOLLOWING, cleanup, PROMOTED]));
    assert_says(&diagnosis["text"], &["a switchover or a manual failover"]);
    assert!(diagnosis["simulation"].is_null());
}

#[test]
fn a_primary_that_retakes_its_own_lock_is_not_a_takeover() {
    assert_eq!(cause(&patroni(&["00:10,000 INFO: promoted self to leader because I had the session lock"])), "none");
}

const NOT_PROMOTED: [&str; 3] = [
    "06:00,000 INFO: Lock owner: pg-a; I am pg-a",
    "06:08,000 ERROR: failed to update leader lock",
    "06:08,100 INFO: not promoting because failed to update leader lock in DCS",
];

/// patroni/patroni#2375
#[test]
fn a_second_failure_to_update_the_lock_is_given_as_the_reason_for_not_promoting() {
    let demotion = [
        "00:00,000 INFO: Lock owner: pg-a; I am pg-a",
        "00:10,000 ERROR: failed to update leader lock",
        "00:10,000 INFO: Demoting self (immediate-nolock)",
        "00:12,000 INFO: demoted self because failed to update leader lock in DCS",
    ];
    let story = summarize(&(patroni(&demotion) + &patroni(&NOT_PROMOTED)))["story"].to_string();
    let reason = "without serving as primary. Patroni didn't promote pg-a because it couldn't update the leader lock.";
    assert!(story.contains(reason), "{story}");
}

#[test]
fn a_failure_to_update_the_lock_is_reported_with_what_followed() {
    assert_says(&diagnose(&patroni(&NOT_PROMOTED))["text"], &["at 10:06:08.000, so Patroni didn't promote it"]);
    assert_says(&diagnose(&patroni(&NOT_PROMOTED[..2]))["text"], &["no line that shows what followed"]);
}

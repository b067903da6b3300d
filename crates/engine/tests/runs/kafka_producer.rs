//! Kafka's producer with its defaults: `app: kafka`.

use crate::app::{count, requests};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::SECOND;
use conclave_engine::sim::facts::RequestFate;
use conclave_test_support::scenario_run::open_document;

/// The response to the record that is sent at 15 s gets lost.
const LOST_RESPONSE: &str =
    "{ at: 14900ms, cut: { from: leader, to: app, one_way: true } }, { at: 15800ms, heal: true }";

fn play(settings: &str, app: &str, script: &str, seconds: u64) -> Player {
    let mut player = open_document(&format!(
        "{{ algorithm: kafka, nodes: 3, settings: {{ {settings} }}, app: {app}, script: [{script}] }}"
    ));
    player.advance(seconds * SECOND);
    player
}

#[test]
fn one_stopped_broker_fails_and_duplicates_nothing() {
    for preset in ["quick", "kraft", "kafka_zookeeper", "kafka_4"] {
        for fault in ["crash: leader", "crash: 3", "power_off: leader", "pause: leader", "isolate: leader"] {
            let player = play(&format!("preset: {preset}"), "kafka", &format!("{{ at: 20020ms, {fault} }}"), 90);
            let all = requests(&player);
            assert!(all.iter().all(|request| request.commits <= 1), "{preset}, {fault}");
            let unconfirmed = all.iter().filter(|request| request.fate != RequestFate::Confirmed);
            assert!(unconfirmed.map(|request| request.issued_at).all(|at| at > 89 * SECOND), "{preset}, {fault}");
        }
    }
}

#[test]
fn plain_app_keeps_its_short_timeout() {
    assert_eq!(
        count(&play("preset: kafka_4", "steady", "{ at: 20100ms, crash: leader }", 60), RequestFate::Failed),
        36
    );
    assert_eq!(count(&play("preset: kafka_4", "steady", "{ at: 20100ms, crash: 3 }", 60), RequestFate::Duplicated), 33);
}

#[test]
fn idempotence_keeps_the_second_copy_out_of_the_log_only_with_acks_all() {
    let third = |settings, app| {
        let request = requests(&play(settings, app, LOST_RESPONSE, 50))[2];
        (request.attempts, request.commits, request.is_deduplicated, request.fate)
    };
    let producer = "{ preset: kafka, pace: 5s }";
    assert_eq!(third("acks_all: true", producer), (2, 1, true, RequestFate::Confirmed));
    assert_eq!(third("acks_all: false", producer), (2, 2, false, RequestFate::Duplicated));
    let without = "{ preset: kafka, pace: 5s, idempotence: false }";
    assert_eq!(third("acks_all: true", without), (2, 2, false, RequestFate::Duplicated));
}

#[test]
fn new_leader_recognizes_a_record_that_the_old_one_replicated() {
    let script = "{ at: 14900ms, cut: { from: leader, to: app, one_way: true } }, { at: 15800ms, crash: leader }";
    let player = play("", "{ preset: kafka, pace: 5s }", script, 50);
    let request = requests(&player)[2];
    assert_eq!((request.commits, request.is_deduplicated, request.fate), (1, true, RequestFate::Confirmed));
    assert_eq!(request.confirmation.map(|(node, _)| node), player.sim().leader());
}

#[test]
fn retry_waits_until_the_first_copy_is_committed() {
    let app = "{ preset: kafka, pace: 10s, timeout: 2s }";
    let request = requests(&play("preset: kafka_4", app, "{ at: 19s, crash: 3 }", 35))[1];
    assert!(request.attempts > 2 && request.finished_at > Some(27 * SECOND), "{request:?}");
    assert_eq!((request.commits, request.fate), (1, RequestFate::Confirmed));
}

#[test]
fn producer_gives_up_after_two_minutes() {
    for (fault, fate) in [("crash", RequestFate::Failed), ("pause", RequestFate::Unknown)] {
        let script = [1, 2, 3].map(|broker| format!("{{ at: 9s, {fault}: {broker} }}")).join(", ");
        let request = requests(&play("", "{ preset: kafka, pace: 10s }", &script, 140))[0];
        let waited = request.finished_at.unwrap() - request.issued_at;
        assert!((119 * SECOND..=120 * SECOND).contains(&waited) && request.fate == fate, "{request:?}");
    }
}

#[test]
fn producer_leaves_a_replaced_leader_when_its_metadata_is_five_minutes_old() {
    let app = "{ preset: kafka, pace: 10s }";
    let player = play("acks_all: false", app, "{ at: 15s, partition: [[2, 3, S1], [1]] }", 400);
    let lost: Vec<_> = requests(&player).into_iter().filter(|request| request.fate == RequestFate::Lost).collect();
    assert_eq!(lost.last().map(|request| request.issued_at), Some(290 * SECOND));
}

//! What the story says about writes: the margin, stalls, and what a stale leader can still do.

use super::helpers::{assert_tells, full_text, play, words};
use conclave_engine::playback::player::Player;
use conclave_text::failover::RowKind;
use conclave_text::headline::{Headline, Severity, headline};
use conclave_text::writes::describe_writability;

const KAFKA: &str = "kafka, nodes: 3, settings: {preset: kraft, min_insync: 2}";
const PATRONI: &str = "lease, nodes: 3, first_leader: 1, settings: {preset: patroni, synchronous_mode: true}";

fn story(player: &Player) -> Headline {
    headline(&words(player), player.sim())
}

fn status(cluster: &str, script: &str, seconds: u64) -> Option<String> {
    describe_writability(play(cluster, script, seconds).sim())
}

#[test]
fn the_margin_follows_each_algorithms_own_rule() {
    let crashes = "at: 1s, crash: 2; at: 1s, crash: 3; at: 1s, crash: 4";
    let cases = [
        ("raft, first_leader: 1", "at: 1s, crash: 3", 2, "can commit: N1 has 4 of 5 voters and needs 3."),
        ("paxos, first_leader: 1", crashes, 2, "are blocked: N1 has 2 of 5 voters and needs 3."),
        ("zab", crashes, 60, "are blocked: at most 2 of 5 voters can reach each other, and a majority is 3."),
        (KAFKA, "", 5, "can commit: each write needs all 3 in-sync replicas, and the minimum is 2."),
        (
            KAFKA,
            crashes.trim_end_matches("; at: 1s, crash: 4"),
            30,
            "are blocked: the ISR has one replica, below its minimum of 2.",
        ),
        (KAFKA, "at: 1s, crash: 1", 2, "are blocked: no node is working as the leader."),
        (PATRONI, "", 30, "can commit: the synchronous standby, N2, is streaming."),
        (PATRONI, "at: 31s, crash: 2", 32, "are blocked: N1 is waiting for its standby, N2."),
    ];
    for (cluster, script, seconds, expected) in cases {
        assert_eq!(status(cluster, script, seconds), Some(format!("Writes {expected}")));
    }
    for cluster in ["bully", "ring", "zookeeper", "lease"] {
        assert_eq!(status(cluster, "", 30), None);
    }
}

#[track_caller]
fn assert_stall(player: &Player, parts: &[&str]) {
    assert!(player.sim().accounts().current_stall().is_some());
    let text = full_text(&story(player).account.unwrap());
    parts.iter().for_each(|part| assert!(text.contains(part), "no \"{part}\" in:\n{text}"));
}

#[test]
fn a_leader_that_outlives_the_loss_of_its_majority_had_a_stall() {
    for algorithm in ["raft", "paxos"] {
        let cluster = format!("{algorithm}, nodes: 3, first_leader: 1");
        let script = "at: 2s, crash: 2; at: 4s, crash: 3; at: 10s, restart: 2";
        assert_stall(&play(&cluster, script, 5), &["crashed N2 and N3", "N1 has 1 of 3 voters and needs 2"]);
        let ended = play(&cluster, script, 12);
        assert_stall(
            &ended,
            &["That left the leader, N1, unable", "N1 could reach N2 again. The scenario restarted N2."],
        );
        assert_eq!(ended.sim().accounts().current_failover(), None);
    }
}

#[test]
fn a_stall_grows_into_a_failover_when_the_leader_steps_down() {
    let cluster = "raft, nodes: 3, first_leader: 1, settings: {preset: etcd}";
    let script = "at: 4s, crash: 2; at: 4900ms, crash: 3";
    assert_stall(&play(cluster, script, 5), &["crashed N2 and N3"]);
    let later = play(cluster, script, 10);
    assert_eq!(later.sim().accounts().stalls().count(), 0);
    assert_tells(&later, &["crashed N2 and N3"]);
}

#[test]
fn a_stall_while_the_controller_is_down_keeps_its_own_cause() {
    let script = "at: 5s, crash: S1; at: 6s, crash: 2; at: 12s, restart: S1";
    let parts = ["The scenario crashed N2.", "restarted the controller, which made that possible", "for 7,516 ms."];
    assert_stall(&play("kafka, nodes: 3, settings: {min_insync: 2}", script, 15), &parts);
}

#[test]
fn a_stall_is_told_while_the_leader_cannot_hear_the_controller() {
    let script = "at: 5s, cut: {from: S1, to: 1, one_way: true}; at: 7s, crash: 2";
    assert_stall(&play("kafka, nodes: 3", script, 30), &["The scenario crashed N2.", "N1 is waiting for N2"]);
}

#[test]
fn a_stall_says_what_would_end_it_and_then_what_did() {
    let script = "at: 5s, crash: 3; at: 20s, crash: 2; at: 40s, restart: 2";
    assert_stall(&play(KAFKA, script, 6), &["crashed N3", "N3 must fetch again, or be removed from the ISR."]);
    assert_stall(&play(KAFKA, script, 21), &["crashed N2", "A replica must fetch again"]);
    let ended = play(KAFKA, script, 45);
    assert_stall(&ended, &["below its minimum of 2", "N2 rejoined the ISR. The scenario restarted N2.", "for 20.1 s."]);
    assert_eq!(story(&ended).story_title(), "Writes resumed after 20.1 s");
}

#[test]
fn a_stall_names_the_new_standby() {
    assert_stall(&play(PATRONI, "at: 31s, crash: 2", 80), &["Patroni dropped N2 as the standby. N3 took its place."]);
}

#[test]
fn a_view_without_rows_says_that_the_isr_is_below_its_minimum() {
    let headline = story(&play(KAFKA, "at: 5s, crash: 1; at: 20s, crash: 3", 40));
    assert_eq!(headline.title, "Leader N2 can't commit");
    assert!(headline.details.starts_with("The ISR has one replica, below its minimum of 2."), "{}", headline.details);
}

#[test]
fn a_failover_includes_the_stall_that_its_winner_begins_with() {
    let script = "at: 5s, crash: 3; at: 20s, crash: 1; at: 40s, restart: 3";
    assert_tells(&play(KAFKA, script, 35), &["N2 was appointed", "Writes have not resumed"]);
    assert_tells(&play(KAFKA, script, 45), &["No new write could commit for 22.2 s.", "N2 led but couldn't commit"]);
}

#[test]
fn a_key_makes_a_stale_leader_harmless() {
    let cases = [
        ("", "no fencing stops it", Severity::SplitBrain),
        ("unique_key: true", "the unique key stops it", Severity::Normal),
        ("idempotency_key: true", "the idempotency key stops a second charge", Severity::Normal),
    ];
    for (key, verdict, severity) in cases {
        let cluster =
            format!("lease, nodes: 2, settings: {{preset: kubernetes}}, work: {{job: invoices, pace: 5s, {key}}}");
        let headline = story(&play(&format!("{cluster}, first_leader: 1"), "at: 7s, pause: 1; at: 31s, resume: 1", 33));
        let cost = headline.account.unwrap().row(RowKind::Cost).unwrap().with_details();
        assert!(cost.contains(verdict), "{cost}");
        assert_eq!(headline.severity, severity, "{cost}");
    }
}

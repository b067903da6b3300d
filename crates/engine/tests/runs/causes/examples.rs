//! Causes with a known answer.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_test_support::scenario_run::open_document;

fn play(cluster: &str, script: &str, seconds: u64) -> Player {
    let nodes = if cluster.contains("nodes") { "" } else { "nodes: 3, " };
    let mut player = open_document(&format!("---\n{{{nodes}algorithm: {cluster}, script: [{script}]}}"));
    player.advance(seconds * SECOND);
    player
}

fn named(player: &Player, failover: usize) -> Vec<&'static str> {
    player.sim().accounts().failovers()[failover].cause.faults.all().iter().map(|it| it.action.fault.id()).collect()
}

#[test]
fn a_slow_link_is_blamed_instead_of_a_harmless_fault() {
    for (cluster, script) in [
        ("raft, first_leader: 1", "{at: 1s, link: {from: 1, to: 2, latency: 2s}}, {at: 1010ms, drift: 2, rate: +1ppm}"),
        ("lease, first_leader: 1", "{at: 4s, pause: 3}, {at: 5s, link: {from: 1, to: S1, latency: 240ms}}"),
        ("lease, seed: 44", "{at: 3050ms, link: {from: 1, to: S1, latency: 9s}}, {at: 4773ms, slow_disk: 1, time: 9s}"),
        (
            "ring, seed: 18",
            "{at: 3203ms, drop: {from: 1, to: 3}}, {at: 3716ms, link: {from: 1, to: 2, latency: 2400ms}}",
        ),
    ] {
        assert_eq!(named(&play(cluster, script, 10), 1), ["link"], "{cluster}");
    }
}

#[test]
fn faults_that_cost_a_quorum_together_are_named_together() {
    let player = play("zab, seed: 37", "{at: 3267ms, link: {from: 3, to: 1, latency: 3s}}, {at: 3865ms, crash: 2}", 10);
    assert_eq!(named(&player, 1), ["link", "crash"]);
}

#[test]
fn a_fault_that_suffices_hides_the_ones_that_only_help() {
    for (cluster, script, cause) in [
        ("raft", "{at: 1s, link: {from: 1, to: 2, latency: 45ms}}, {at: 1001ms, drift: 2, rate: +500%}", "drift"),
        ("lease", "{at: 2s, drift: 1, rate: +50%}, {at: 4s, link: {from: 1, to: S1, latency: 1500ms}}", "link"),
        ("lease", "{at: 3s, drift: 1, rate: -90%}, {at: 3001ms, drop: {from: S1, to: 1}}", "drift"),
        ("lease", "{at: 4s, drop: {from: 1, to: S1}}, {at: 4010ms, slow_disk: S1, time: 9s}", "slow_disk"),
    ] {
        assert_eq!(named(&play(&format!("{cluster}, first_leader: 1"), script, 10), 1), [cause], "{script}");
    }
}

#[test]
fn a_crashed_ring_node_is_named_only_if_the_heartbeats_would_have_come_through_it() {
    let lossy = "{at: 2s, crash: 1}, {at: 4s, link: {from: 2, to: 3, loss: 75%}}";
    assert_eq!(named(&play("ring, nodes: 5", lossy, 20), 1), ["link"]);
    let drop = "drop: {from: 5, every: true}";
    for (crashed, fault, cause) in
        [(1, drop, &["drop"][..]), (2, drop, &["drop"]), (2, "link: {from: 1, to: 3, loss: 100%}", &["crash", "link"])]
    {
        let script = format!("{{at: 2500ms, crash: {crashed}}}, {{at: 2800ms, {fault}}}");
        assert_eq!(named(&play("ring, nodes: 5", &script, 8), 1), cause, "{script}");
    }
}

#[test]
fn the_controllers_slow_answers_are_not_blamed_for_a_brokers_silence() {
    let drop = "drop: {kind: beat, from: 1, to: S1, every: true}";
    for at in ["3s", "9900ms"] {
        let script =
            format!("{{at: {at}, link: {{from: S1, to: 1, latency: 2s, one_way: true}}}}, {{at: 10s, {drop}}}");
        assert_eq!(named(&play("kafka, first_leader: 1", &script, 20), 1), ["drop"], "{script}");
    }
}

#[test]
fn a_slow_disk_is_blamed_only_if_messages_waited_for_it() {
    let script = "{at: 5s, slow_disk: 1, time: 9s}, {at: 5200ms, request: x=1}, {at: 9s, cut: {from: 1, to: 2}}";
    assert_eq!(named(&play("raft, first_leader: 1", script, 10), 1), ["cut"]);
    assert_eq!(named(&play("raft, settings: {preset: etcd}, first_leader: 1", script, 10), 1), ["slow_disk"]);
}

#[test]
fn a_brief_pause_does_not_take_the_blame_for_a_lasting_fault() {
    for (cluster, fault, pause_at) in [
        ("raft, first_leader: 3", "cut: {from: 3, to: 2}", 3_100),
        ("paxos, first_leader: 3", "drop: {from: 3, every: true}", 3_300),
        ("bully", "cut: {from: 3, to: 2}", 3_100),
        ("lease, first_leader: 3", "link: {from: 3, to: S1, loss: 100%}", 4_500),
        ("lease, first_leader: 3", "isolate: 3", 4_500),
    ] {
        let pause = format!("{{at: {pause_at}ms, pause: 3}}, {{at: {}ms, resume: 3}}", pause_at + 1);
        let player = play(cluster, &format!("{{at: 3s, {fault}}}, {pause}"), 8);
        assert_eq!(named(&player, 1), [fault.split(':').next().unwrap()], "{cluster}");
        assert_eq!(player.sim().accounts().failovers()[1].since.at, 3 * SECOND, "{cluster}");
    }
}

#[test]
fn a_fault_that_was_already_running_out_the_timeout_is_named_too() {
    let script = "{at: 8s, link: {from: 1, to: S1, loss: 100%}}, {at: 9700ms, cut: {from: 1, to: S1}}";
    assert_eq!(named(&play("lease, first_leader: 1", script, 15), 1), ["link", "cut"]);
}

#[test]
fn a_lower_id_needs_the_silence_of_the_nodes_in_between() {
    let player = play("bully", "{at: 2s, crash: 2}, {at: 3s, link: {from: 3, to: 1, loss: 50%}}", 60);
    assert_eq!(named(&player, 1), ["crash", "link"]);
}

#[test]
fn the_repair_that_lets_a_proposer_reject_the_leader_is_named() {
    let link = "{from: 1, to: 2, one_way: true}";
    let player =
        play("paxos, nodes: 5, first_leader: 1", &format!("{{at: 3s, cut: {link}}}, {{at: 4s, heal: {link}}}"), 6);
    assert_eq!(named(&player, 1), ["cut", "mend"]);
}

#[test]
fn a_voter_that_has_only_just_restarted_is_still_missing() {
    let player =
        play("raft, first_leader: 1", "{at: 1s, crash: 3}, {at: 1005ms, restart: 3}, {at: 1006ms, pause: 2}", 2);
    assert_eq!(named(&player, 1), ["crash", "pause"]);
}

#[test]
fn a_setting_is_blamed_on_the_action_that_changed_it() {
    let tune = "tune: {election_timeout: [30ms, 60ms]}";
    let player = play("raft, first_leader: 1", &format!("{{at: 1s, {tune}}}, {{at: 1001ms, {tune}}}"), 2);
    let faults = player.sim().accounts().failovers()[1].cause.faults.all();
    assert_eq!(faults.iter().map(|it| it.mark.at).collect::<Vec<_>>(), [SECOND]);
}

#[test]
fn the_phases_of_a_healthy_leaders_failover_begin_at_the_fault() {
    let player = play("raft, first_leader: 1", "{at: 1s, cut: {from: 1, to: 2}}", 2);
    let accounts = player.sim().accounts();
    let failover = &accounts.failovers()[1];
    assert!(failover.began.at > SECOND + 100 * MILLISECOND);
    let first = accounts.phases(failover)[0];
    assert_eq!((first.kind.id(), first.from, first.until), ("detection", SECOND, failover.detection.unwrap().mark.at));
}

#[test]
fn accounts_and_active_faults_outlast_the_journals_limit() {
    let script = "{at: 1s, crash: 1}, {at: 2s, isolate: 1}, {at: 3s, restart: 1}, {at: 200s, heal: true}";
    let player = play("raft, first_leader: 1", script, 201);
    assert!(player.sim().journal().reactions().all(|it| it.mark.at > 100 * SECOND));
    assert_eq!(named(&player, 1), ["crash"]);
    assert_eq!(named(&player, 2), ["isolate", "heal"]);
}

#[test]
fn lost_heartbeats_do_not_explain_an_unanswered_challenge() {
    let script = "{at: 2s, drop: {kind: election, from: 2, to: 3, every: true}},\
        {at: 3s, drop: {kind: heartbeat, from: 3, to: 2, every: true}}";
    assert_eq!(named(&play("bully", script, 5), 1), ["drop", "drop"]);
}

#[test]
fn editing_one_setting_of_a_link_takes_no_blame_for_the_other() {
    for (first, second) in [("loss: 100%", "latency: 15ms"), ("latency: 2s", "loss: 1%")] {
        let link = "from: 1, to: 2";
        let script =
            format!("{{at: 1s, link: {{{link}, {first}}}}}, {{at: 1050ms, link: {{{link}, {first}, {second}}}}}");
        let player = play("raft, first_leader: 1", &script, 3);
        let faults = player.sim().accounts().failovers()[1].cause.faults.all();
        assert_eq!(faults.iter().map(|it| it.mark.at).collect::<Vec<_>>(), [SECOND], "{first}");
    }
}

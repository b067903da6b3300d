//! The waits that make up a failover, and what is told while they last.

use super::helpers::{CLUSTERS, assert_tells, full_text, latest, play, step_until, words};
use conclave_engine::accounts::failover::{Phase, PhaseKind};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, MILLISECOND, SECOND, Target};
use conclave_test_support::cluster::n;
use conclave_text::failover::{RowKind, tell};

const PATRONI: &str = "lease, settings: {preset: patroni}";

#[track_caller]
fn phase(player: &Player, kind: PhaseKind) -> Phase {
    let phases = player.sim().accounts().phases(player.sim().accounts().latest_failover().unwrap());
    *phases.iter().find(|phase| phase.kind == kind).unwrap_or_else(|| panic!("no {kind:?} in {phases:?}"))
}

#[test]
fn a_wait_for_replies_names_the_silent_nodes() {
    for (cluster, script, silent) in [
        ("bully", "at: 5s, crash: 5; at: 5s, pause: 4", &[4, 5][..]),
        ("ring", "at: 5s, crash: 5; at: 5800ms, pause: 3", &[3]),
        (PATRONI, "at: 5s, crash: leader; at: 25s, pause: 4", &[4]),
    ] {
        let wait = phase(&play(cluster, script, 60), PhaseKind::Unanswered(silent.iter().copied().map(n).collect()));
        assert!(wait.until - wait.from >= 50 * MILLISECOND, "{cluster}");
    }
}

#[test]
fn zab_waits_for_late_votes_as_long_as_its_setting_says() {
    let player = play("zab, settings: {finalize_wait: 330ms}", "at: 5s, crash: leader", 9);
    let wait = phase(&player, PhaseKind::Finalization);
    assert_eq!(wait.until - wait.from, 330 * MILLISECOND);
    assert_eq!(wait.until, phase(&player, PhaseKind::Synchronization).from);
}

#[test]
fn a_standby_waits_from_its_own_expiry_until_its_next_check() {
    let mut player = play("lease", "at: 5s, crash: leader", 7);
    let expiries = [1, 2, 3, 4, 5].map(|node| player.sim().inspect(n(node)).leader_expiry);
    player.advance(5 * SECOND);
    let detection = player.sim().accounts().latest_failover().unwrap().detection.unwrap();
    let (_, expiry) = expiries[usize::from(detection.process.number()) - 1].unwrap();
    let wait = phase(&player, PhaseKind::Poll);
    assert_eq!((wait.from, wait.until), (expiry, detection.mark.at));
}

#[test]
fn only_a_client_that_was_notified_credits_its_watch() {
    assert_tells(&play("zookeeper", "", 3), &["lowest sequence number"]);
    assert_tells(&play("zookeeper", "at: 5s, crash: leader", 9), &["A watch told it"]);
}

#[test]
fn a_step_down_is_told_as_it_happens() {
    for cluster in ["lease", "zookeeper", PATRONI] {
        let mut player = play(cluster, "at: 5s, isolate: leader", 5);
        step_until(&mut player, |sim| sim.leader().is_none());
        let account = tell(&words(&player), player.sim(), player.sim().accounts().latest_failover().unwrap());
        let step_down = if cluster == PATRONI { "began to demote itself" } else { "stepped down on its own" };
        assert!(account.row(RowKind::Cause).unwrap().text.contains(step_down), "{account:?}");
    }
}

#[test]
fn the_announced_timeout_is_the_one_that_runs_out() {
    let broken_ring = ("ring", "at: 5s, crash: 2; at: 5s, pause: 4; ");
    for (cluster, earlier) in CLUSTERS[..6].iter().map(|&cluster| (cluster, "")).chain([broken_ring]) {
        for at in (5_000..5_400).step_by(23) {
            let mut player = play(cluster, &format!("{earlier}at: {at}ms, pause: leader"), 0);
            player.advance(at * MILLISECOND + 1);
            while player.sim().accounts().has_late_heartbeats(&player.sim().accounts().failovers()[1]) {
                player.advance(MILLISECOND);
            }
            let announced = player.sim().accounts().next_timeout();
            player.advance(5 * SECOND);
            let detection = player.sim().accounts().failovers()[1].detection.unwrap();
            assert_eq!(announced, Some((detection.mark.at, detection.process)), "{cluster} at {at}");
        }
    }
}

fn phase_ids(player: &Player) -> Vec<&'static str> {
    player
        .sim()
        .accounts()
        .phases(player.sim().accounts().latest_failover().unwrap())
        .iter()
        .map(|phase| phase.kind.id())
        .collect()
}

#[test]
fn an_obstacle_counts_only_once_it_costs_time() {
    let outage =
        |until| play("lease", &format!("at: 5s, crash: leader; at: 5800ms, crash: S1; at: {until}, restart: S1"), 20);
    assert_eq!(phase_ids(&outage("6500ms")), ["detection", "poll", "election"]);
    assert_tells(&outage("12s"), &["No takeover was possible for 6,200 ms", "noticed after"]);
    let raft = play("raft, nodes: 2", "at: 5s, crash: leader; at: 7s, restart: 1; at: 7s, restart: 2", 12);
    assert_eq!(phase_ids(&raft)[..2], ["detection", "blocked"]);
    assert_tells(&raft, &["noticed after", "No takeover was possible for"]);
}

#[test]
fn a_broken_ring_is_blocked_until_its_repair_and_then_waits_for_a_timer() {
    let player = play("ring, nodes: 4", "at: 5s, cut: {from: 2, to: 3}; at: 5s, crash: 4; at: 12s, heal: true", 20);
    assert_eq!(phase_ids(&player), ["election", "blocked", "retry", "election"]);
    assert_tells(&player, &["N3 had already timed out at 6,802 ms", "No takeover was possible for 5,059 ms"]);
}

#[test]
fn zab_blames_a_winner_that_is_gone() {
    let player = play("zab", "at: 5s, crash: 5; at: 5150ms, crash: 4", 12);
    assert_tells(&player, &["crashed N4", "expected N4 to lead", "N3 won"]);
}

#[test]
fn zab_stays_blocked_between_its_rounds_and_names_the_faults() {
    let mut player = play("zab", "at: 5s, cut: {from: 3, to: 4}; at: 5s, crash: 1; at: 5s, crash: 5", 6);
    for _ in 0..500 {
        player.advance(10 * MILLISECOND);
        assert_tells(&player, &["No node can take over for now.", "between N3 and N4 and crashed N1", "choosing N4"]);
    }
}

#[test]
fn the_current_row_moves_from_the_detection_to_the_election() {
    let mut player = play("zab", "at: 5s, crash: leader", 5);
    let current = [1, 15, 100].map(|ms| {
        player.advance(ms * MILLISECOND);
        let account = tell(&words(&player), player.sim(), player.sim().accounts().latest_failover().unwrap());
        account.rows.iter().rfind(|row| !row.is_routine).unwrap().kind
    });
    assert_eq!(current, [RowKind::Cause, RowKind::Detection, RowKind::Win]);
}

#[test]
fn the_last_renewal_and_the_timeout_add_up_to_the_wait() {
    for cluster in ["lease", "zookeeper", "kafka", PATRONI] {
        for at in (15_000..15_600).step_by(67) {
            let player = play(cluster, &format!("at: {at}ms, crash: leader"), 50);
            let countdown = &player.sim().accounts().latest_failover().unwrap().countdown;
            let expiry = countdown.from.unwrap() + player.sim().failover_rules().timeout;
            assert!(expiry.abs_diff(phase(&player, PhaseKind::Detection).until) < MILLISECOND, "{cluster} at {at}");
            assert!(countdown.restarted_by.is_none(), "{cluster} at {at}");
        }
    }
    assert_tells(&play(PATRONI, "at: 15s, crash: leader", 50), &["The leader key lasts 30 s", "before the fault"]);
}

#[test]
fn a_service_that_restarts_is_not_said_to_have_seen_a_renewal() {
    let restart = |server| format!("; at: 15200ms, crash: {server}; at: 17s, restart: {server}");
    for (cluster, servers) in [("kafka", &["s1"][..]), (PATRONI, &["s1"]), ("zookeeper", &["s1", "s2", "s3"])] {
        let script = servers.iter().map(restart).fold("at: 15s, crash: leader".to_owned(), |all, one| all + &one);
        assert_tells(&play(cluster, &script, 60), &["noticed", "The scenario crashed", "the countdown started over"]);
    }
}

#[test]
fn a_claim_in_flight_is_not_a_wait_to_retry() {
    let mut player = play("lease", "at: 5s, crash: leader", 5);
    step_until(&mut player, |sim| sim.accounts().failovers().get(1).is_some_and(|it| it.detection.is_some()));
    let claimant = player.sim().accounts().failovers()[1].detection.unwrap().process;
    player.apply_action(Fault::Crash(Target::Process(claimant)));
    player.advance(15 * SECOND);
    assert_tells(&player, &["was chosen, but lost its turn", &format!("the lease granted to {claimant}")]);
    assert!(!phase_ids(&player).contains(&"retry"));
}

#[test]
fn the_wait_for_a_check_of_the_lease_remains_a_phase_if_that_standby_then_fails() {
    let player = play("lease, seed: 11", "at: 200ms, pause: 1; at: 3122ms, crash: 2", 8);
    assert_tells(&player, &["N2 was chosen, but lost its turn"]);
    assert_eq!(phase(&player, PhaseKind::Poll).until / 1_000, 3_102);
}

#[test]
fn many_waits_for_replies_merge_into_one_phase() {
    let crashes: String = (3..=15).rev().step_by(2).map(|node| format!("at: 3s, crash: {node}; ")).collect();
    let player = play("ring, nodes: 15", &(crashes + "at: 3001ms, timeout_now: 1"), 9);
    let ids: Vec<_> = player
        .sim()
        .accounts()
        .phases(&player.sim().accounts().failovers()[1])
        .iter()
        .map(|phase| phase.kind.id())
        .collect();
    assert_eq!(ids, ["detection", "election", "unanswered", "election"]);
}

#[test]
fn a_phase_that_includes_the_waits_between_attempts_says_so() {
    let player = play("paxos", "at: 2s, isolate: 1; at: 3s, slow_disk: 2, time: 50ms; at: 5s, rejoin: 1", 12);
    let phases = latest(&player).describe_phases();
    assert!(phases.contains("Failed attempts and waits: 1,2"), "{phases}");
}

#[test]
fn a_disk_is_named_only_if_the_takeover_waited_for_it() {
    for (cluster, needed, other) in [("zab", "4", "1"), ("kafka", "S1", "5")] {
        let with_disk = |node| play(cluster, &format!("at: 2s, slow_disk: {node}, time: 1s; at: 3s, crash: leader"), 9);
        assert_tells(&with_disk(needed), &["disk latency", "the takeover took longer"]);
        assert!(!full_text(&latest(&with_disk(other))).contains("disk"), "{cluster}");
    }
}

#[test]
fn a_clock_is_named_only_if_it_noticeably_shortened_the_countdown() {
    for (rate, is_named) in [("+10%", true), ("+1%", false)] {
        let player = play("kafka", &format!("at: 2s, drift: S1, rate: {rate}; at: 5s, crash: leader"), 9);
        assert_eq!(latest(&player).rows[1].with_details().ends_with("so the countdown ended early."), is_named);
    }
}

#[test]
fn an_old_leader_that_is_chosen_again_in_vain_has_failed_attempts() {
    let script = "at: 2s, crash: 1; at: 3s, cut: {from: 5, to: 2}; at: 6s, link: {from: 5, to: 3, latency: 2s}";
    let text = full_text(&latest(&play("zab", script, 30)));
    assert!(text.contains("attempts failed") && text.contains("gave up on"), "{text}");
}

#[test]
fn an_old_leader_that_crashed_during_the_wait_is_said_to_be_down() {
    let player = play("zookeeper", "at: 2s, crash: S1; at: 3s, crash: S2; at: 4s, crash: 2; at: 7s, restart: S1", 12);
    assert_tells(&player, &["crashed S1, S2 and N2", "N2 (down) couldn't win"]);
}

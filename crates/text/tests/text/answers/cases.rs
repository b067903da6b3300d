//! What the story says about particular actions.

use super::helpers::{assert_story, earlier, story};
use crate::failover::helpers::{play, step_until, words};
use conclave_engine::sim::{MILLISECOND, ProcessId, SECOND};
use conclave_text::answers::{answer, earlier_accounts};
use conclave_text::headline::Severity;
use conclave_text::why::explain_answer;

const PATRONI: &str = "lease, nodes: 3, settings: {preset: patroni}";
const BOTH_SIDES: &str =
    "at: 2s, isolate: leader; at: 4s, request: x=1, to: leader; at: 5s, request: x=2, to: old_leader";

#[test]
fn a_crashed_follower_leaves_a_margin_by_the_algorithms_own_rule() {
    let crash = |cluster| play(cluster, "at: 5s, crash: 1", 12);
    assert_story(
        &crash("raft"),
        &["N2 carries on with 4 of 5", "crashed N1", "3 of the 5 voters", "One follower to spare"],
    );
    assert_story(&crash("lease"), &["N3 carries on", "kept its lease", "N2, N4 and N5 could take over"]);
    assert_story(&crash("zookeeper"), &["first in the queue", "N3, N4 and N5 could take over"]);
    for cluster in ["bully", "ring"] {
        let player = crash(cluster);
        assert_story(&player, &["N5 carries on", "highest ID", "N4 is next in line"]);
        assert!(["quorum", "majority", "voters"].iter().all(|word| !story(&player).contains(word)));
    }
    assert_story(&play("raft", "at: 2s, crash: 1; at: 3s, crash: 3", 4), &["3 of 5", "No follower to spare"]);
}

#[test]
fn a_node_that_is_still_rejoining_adds_to_the_margin() {
    let player = play("zab", "at: 2s, crash: 1; at: 3s, restart: 1; at: 3001ms, crash: 2", 5);
    assert_story(&player, &["N5 carries on with 4 of 5", "crashed N2", "One follower to spare"]);
}

#[test]
fn a_cut_link_is_harmless_only_once_its_timers_have_run_out() {
    assert_story(&play("raft", "at: 2s, cut: {from: 3, to: 4}", 2), &["N2 carries on", "No link that N2 needs"]);
    let mut player = play("raft", "at: 2s, cut: {from: 2, to: 4}", 2);
    assert_story(&player, &["N2 still leads", "Waiting for N4 to time out"]);
    assert!(!story(&player).contains("spare"));
    player.advance(500 * MILLISECOND);
    assert!(story(&player).contains("took over"), "{}", story(&player));
    assert!(earlier(&player).iter().all(|line| !line.contains("carried on")), "{:?}", earlier(&player));
    assert_story(&play("raft", "at: 2s, isolate: 4", 3), &["4 of 5", "N4 began to look", "couldn't reach a quorum"]);
}

#[test]
fn a_restarted_node_fetches_what_it_missed() {
    for cluster in ["raft", "paxos", "zab", "kafka"] {
        let player = play(cluster, "at: 3s, crash: 3; at: 6s, request: x=1; at: 7s, restart: 3", 9);
        assert_story(&player, &["N3 rejoined", "restarted N3", "N3 was back with the leader", "N3 fetched x=1"]);
        let write = earlier_accounts(&words(&player), player.sim(), 1).accounts.remove(0);
        assert_eq!(write.rows[1].title, "N1, N2, N4 and N5 got a copy", "{cluster}");
    }
}

#[test]
fn one_value_replaces_the_other_after_a_partition() {
    for cluster in ["raft", "paxos"] {
        let mut player = play(cluster, &format!("{BOTH_SIDES}; at: 7s, heal: true"), 4);
        assert_story(&player, &["x=1 isn't confirmed yet", "The client is still waiting"]);
        player.advance(500 * MILLISECOND);
        assert_story(&player, &["x=1 committed", "3 of the 5 voters", "confirmation after"]);
        player.advance(2 * SECOND);
        assert_story(&player, &["x=2 can't commit", "had replaced it", "Only N", "still waiting"]);
        player.advance(2 * SECOND);
        assert_story(
            &player,
            &["rejoined and discarded x=2", "healed", "stepped down", "never committed", "fetched x=1"],
        );
        let lines = earlier(&player);
        let ends = ["took over.", "It committed.", "It was discarded."];
        assert!(lines.len() == 3 && lines.iter().zip(ends).all(|(line, end)| line.ends_with(end)), "{lines:?}");
    }
}

#[test]
fn a_paxos_value_stays_until_a_later_write_takes_its_slot() {
    let script =
        "at: 2s, isolate: leader; at: 4s, request: x=1, to: old_leader; at: 5s, heal: true; at: 7s, request: x=2";
    let mut player = play("paxos", script, 6);
    assert_story(&player, &["N4 rejoined", "N4 still holds x=1, uncommitted"]);
    player.advance(2 * SECOND);
    assert!(earlier(&player)[1].ends_with("It was discarded."), "{:?}", earlier(&player));
}

#[test]
fn a_write_shows_a_refusal_or_a_smaller_isr() {
    assert_story(
        &play("raft", "at: 2s, request: x=1, to: 3", 3),
        &["N3 refused x=1", "follower of N2", "not the leader"],
    );
    assert_story(&play(PATRONI, "at: 20s, request: x=1, to: follower", 21), &["refused x=1", "read-only"]);
    assert_story(&play("zab", "at: 2s, isolate: 5; at: 5s, request: x=1, to: 5", 6), &["N5 refused x=1", "no leader"]);
    let mut kafka = play("kafka", "at: 2s, crash: 3; at: 2100ms, request: x=1", 3);
    assert_story(&kafka, &["x=1 isn't confirmed yet", "counts as in sync: N1, N2, N3, N4 and N5"]);
    kafka.advance(2 * SECOND);
    assert_story(&kafka, &["x=1 committed", "counts as in sync: N1, N2, N4 and N5"]);
}

#[test]
fn lost_data_keeps_its_mark_after_the_heal() {
    let mut player = play(PATRONI, "at: 100s, isolate: leader; at: 101s, request: x=1; at: 170s, heal: true", 102);
    assert_story(&player, &["x=1 was confirmed", "only N3 had a copy"]);
    assert!(earlier_accounts(&words(&player), player.sim(), 1).accounts[0].is_live);
    player.advance(60 * SECOND);
    assert_story(&player, &["x=1 was lost", "A confirmed write was lost"]);
    assert_eq!(answer(&words(&player), player.sim()).severity, Severity::DataLoss);
    player.advance(60 * SECOND);
    assert_story(&player, &["N3 can't rejoin", "healed", "use_pg_rewind is off"]);
    assert_eq!(earlier(&player)[0], "!The scenario isolated primary N3. Data was lost.");
    assert!(earlier_accounts(&words(&player), player.sim(), 0).omits_damage);
}

#[test]
fn a_rewound_primary_discards_its_lost_write() {
    let cluster = "lease, nodes: 3, settings: {preset: patroni, use_pg_rewind: true}";
    let player = play(cluster, "at: 100s, isolate: leader; at: 101s, request: x=1; at: 170s, heal: true", 220);
    assert_story(&player, &["N3 rejoined and discarded x=1", "A client had a confirmation"]);
}

#[test]
fn a_crashed_acceptor_shows_no_promise_that_it_never_made() {
    let player = play("paxos, settings: {preset: single_decree}", "at: 1s, crash: 3", 2);
    assert_eq!(player.sim().inspect(ProcessId::Node(3)).subtitle.unwrap().0, "unpromised");
    assert_story(&player, &["crashed N3", "A majority was still connected"]);
}

#[test]
fn a_proposal_after_the_decision_is_refused() {
    let script = "at: 1s, request: apple, to: 1; at: 2s, request: pear, to: 2";
    assert_story(&play("paxos, settings: {preset: single_decree}", script, 3), &["pear", "an error from N2", "chosen"]);
}

#[test]
fn a_primary_that_still_confirms_writes_is_not_called_absent() {
    let mut player = play(PATRONI, "at: 100s, isolate: leader", 101);
    step_until(&mut player, |sim| sim.leader().is_none());
    assert!(player.sim().facts().writability().unwrap().can_commit());
    assert_story(&player, &["N3 is being demoted"]);
}

#[test]
fn an_action_during_a_failover_is_named_once_whether_or_not_it_affects_it() {
    let blocking = play("raft, nodes: 3", "at: 2s, crash: leader; at: 2010ms, crash: follower", 3);
    assert_story(&blocking, &["No node can take over"]);
    assert!(earlier(&blocking).is_empty() && !story(&blocking).contains("into the failover"));
    let harmless = play("raft", "at: 2s, crash: leader; at: 2010ms, drift: 2, rate: +20%", 3);
    assert_story(&harmless, &["crashed leader", "The scenario set the clock on N2", "won term 2"]);
    assert!(earlier(&harmless).is_empty());
}

#[test]
fn a_refused_action_says_why() {
    assert_story(
        &play("raft", "at: 2s, restart: 3", 3),
        &["Nothing changed", "tried “restart” on N3", "already running"],
    );
    assert_story(&play("raft", "at: 2s, step_down: 3", 3), &["Nothing changed", "not the leader"]);
}

#[test]
fn the_shortest_random_timeout_is_a_reason_only_if_it_was_one() {
    assert_story(&play("raft", "at: 2s, crash: leader", 3), &["Its random timeout was the shortest."]);
    let tuned = play("raft", "at: 1s, tune: {election_timeout: [100ms, 110ms]}, of: 4; at: 2s, crash: leader", 3);
    assert!(story(&tuned).contains("N4 noticed") && !story(&tuned).contains("random"), "{}", story(&tuned));
}

#[test]
fn details_have_the_rows_of_the_story_and_their_events() {
    let player = play("raft", "at: 2s, request: x=1", 3);
    let account = answer(&words(&player), player.sim()).account.unwrap();
    let sections = explain_answer(&words(&player), player.sim(), &account).sections;
    assert_eq!(account.rows.len(), 3);
    for (row, section) in account.rows.iter().zip(&sections) {
        assert_eq!(section.text, row.with_details());
        assert!(!section.steps.is_empty(), "{}", section.text);
    }
}

#[test]
fn a_resumed_leader_steps_down_too_late_for_its_write() {
    let script = "when: at work after 3 writes, pause: leader; after: 2s, resume: leader";
    for (fencing, result) in [("off", "was sold twice"), ("on", "Fencing stopped the double sale")] {
        let mut player = play(&format!("raft, work: {{job: database}}, store: {{fencing: {fencing}}}"), script, 1);
        step_until(&mut player, |sim| sim.store().stats.corrupted + sim.store().stats.rejected > 0);
        assert_story(&player, &["resumed", "stepped down too late to stop its write", result]);
        assert!(!story(&player).contains("up to date"), "{}", story(&player));
    }
}

#[test]
fn a_view_of_one_account_names_the_actions_that_overlap_it() {
    let overlap = |script: &str, seconds| {
        let player = play("raft, first_leader: 1", script, seconds);
        let shown = answer(&words(&player), player.sim()).account.unwrap().rows[0].mark.unwrap();
        earlier_accounts(&words(&player), player.sim(), 1).accounts[0].describe_overlap(shown)
    };
    assert_eq!(overlap(BOTH_SIDES, 6), None);
    let at_once = overlap(&BOTH_SIDES.replace("5s", "4s"), 6).unwrap();
    assert!(at_once.starts_with("Also: The scenario sent x=1"), "{at_once}");
    let in_flight = overlap("at: 2s, request: x=1; at: 2015ms, crash: 1", 6).unwrap();
    assert_eq!(in_flight, "Also: The scenario sent x=1 to N1. It committed, but the client got no confirmation.");
    let live = overlap("at: 2s, crash: 2; at: 2990ms, crash: 1; at: 2995ms, restart: 2", 3).unwrap();
    assert!(live.starts_with("Also: The scenario crashed leader N1."), "{live}");
}

//! `run --text` names the cause of what it reports, and claims no more than the events show.

use crate::run_reports::{assert_in_order, row, summary, text};
use serde_json::json;

const ENSEMBLE_LOSS: &str = "{at: 2s, crash: S1}, {at: 3s, crash: S2}, {at: 6s, restart: S1}";

fn zookeeper(until: &str, script: &str) -> String {
    text(&format!("{{algorithm: zookeeper, nodes: 3, until: {until}, script: [{script}]}}"))
}

#[test]
fn the_summary_keeps_a_violation_once_the_assumptions_hold_again() {
    let scenario =
        "{algorithm: bully, until: 6s, script: [{at: 1s, partition: [[1, 2, 3], [4, 5]]}, {at: 3s, heal: true},
      {at: 4s, crash: 5}, {at: 5s, restart: 5}]}";
    let (during, after) = (summary(scenario, &["--until", "2s"]), summary(scenario, &[]));
    let mut first = during["suspended"][0]["then"].clone();
    first["promise"] = json!("highest_live_wins");
    assert_eq!((&after["broken"], &after["suspended"]), (&json!([]), &json!([])));
    assert_eq!(after["violations"], json!([first]));
    assert_eq!(after["violations"], summary(scenario, &["--events"])["violations"]);
    assert_eq!(first["at_us"].as_u64().map(|at| at / 1_000), Some(1_437));
    assert_in_order(&text(scenario), &["was violated: N3 and N4 disagree", "(First at 1,437 ms.)"]);
    assert_eq!(summary("{algorithm: bully, until: 1s}", &[])["violations"], json!([]));
}

#[test]
fn violations_are_listed_in_the_order_of_time() {
    let text = text(
        "{algorithm: raft, nodes: 3, first_leader: 1, until: 6s, script: [{at: 1s, isolate: 3}, {at: 1200ms, request: x=1},
          {at: 2s, wipe: 2}, {at: 2s, crash: 1}, {at: 2500ms, restart: 2}, {at: 2500ms, rejoin: 3}, {at: 5s, read: x}]}",
    );
    assert_in_order(&text, &["Monotonic terms violated", "Leader Completeness violated"]);
}

#[test]
fn a_leadership_transfer_is_the_reason_for_a_win() {
    for preset in ["etcd", "tikv"] {
        let text = text(&format!(
            "{{algorithm: raft, nodes: 3, first_leader: 1, settings: {{preset: {preset}}}, until: 40s,
              script: [{{at: 30s, transfer: 2}}]}}"
        ));
        assert_in_order(
            &text,
            &["planned handover", "It was told to ask", "2 of 3 votes.", "No new write could commit"],
        );
    }
}

#[test]
fn every_stopped_process_is_listed_once() {
    let raft = text("{algorithm: raft, first_leader: 1, until: 2s, script: [{at: 1s, pause: 2}, {at: 1s, crash: 3}]}");
    assert_eq!(row(&raft, "Not running"), Some("N2 (paused) and N3 (down)"));
    let recipe = zookeeper("3s", "{at: 2s, crash: S1}, {at: 2s, crash: 1}");
    assert_eq!(
        (row(&recipe, "Not running"), recipe.matches("Not running").count()),
        (Some("N1 (down) and S1 (down)"), 1)
    );
    assert_eq!(row(&text("{algorithm: raft, until: 1s}"), "Not running"), None);
}

#[test]
fn an_ended_session_is_not_just_a_lost_connection() {
    let ended = ": its session had ended, and ZooKeeper had closed the connection.";
    assert_in_order(&zookeeper("8s", "{at: 2s, pause: leader}, {at: 5s, resume: leader}"), &[ended]);
    assert_in_order(&zookeeper("3s", "{at: 2s, timeout_now: leader}"), &["made N2 close its session", ended]);
    assert_in_order(&zookeeper("4s", ENSEMBLE_LOSS), &["It stepped down: it lost its connection to ZooKeeper."]);
}

#[test]
fn the_timeline_shows_that_the_ensemble_lost_its_quorum() {
    let lost = "S3 stops serving clients: the ensemble has lost its quorum, with only 1 of 3 servers running.";
    let text = zookeeper("8s", ENSEMBLE_LOSS);
    assert_in_order(&text, &[lost, "N2 steps down", "S3 becomes ensemble leader in epoch 2."]);
    assert_eq!(text.matches("becomes ensemble leader").count(), 1, "{text}");
}

#[test]
fn a_leader_that_reconnects_is_not_elected_again() {
    let text = zookeeper("8s", ENSEMBLE_LOSS);
    assert_eq!(row(&text, "Leaders elected"), Some("1 (not counting 1 reconnection)"));
    assert_in_order(
        &text,
        &[
            "N2 resumed leading. It reconnected before its session expired.",
            "6,436 ms  N2 becomes the leader with token 2. It has kept its session.",
            "6,436 ms, N2 kept its session and leads again with token 2",
        ],
    );
}

#[test]
fn an_action_names_the_nodes_that_held_its_roles() {
    let text = text(
        "{algorithm: raft, nodes: 3, first_leader: 2, until: 2s, script: [{at: 1s, cut: {from: leader, to: follower}},
          {at: 1s, heal: true}, {at: 1s, partition: [[leader, 1], [3]]}, {at: 1s, transfer: follower}]}",
    );
    assert_in_order(&text, &["the link between N2 and N1", "(N2 N1 | N3)", "told N2 to transfer leadership to N1"]);
}

#[test]
fn a_promotion_names_the_replaced_primary_and_the_span_of_its_lost_writes() {
    let text = text(
        "{algorithm: lease, nodes: 3, settings: {preset: patroni}, until: 120s,
          script: [{at: 25s, freeze_agent: leader}, {at: 100s, step_down: leader}]}",
    );
    assert_eq!(row(&text, "Not running"), Some("N3's agent (frozen)"));
    assert_in_order(
        &text,
        &[
            "N3 acknowledged background writes for 67.9 s that never reached N1",
            "N2 was promoted. No other replica competed; N3 wasn't asked",
        ],
    );
}

#[test]
fn ring_nodes_take_part_in_an_election_without_campaigning() {
    let run = |until: &str| {
        text(&format!(
            "{{algorithm: ring, nodes: 4, ids: [7, 90, 3, 25], until: {until}, script: [{{at: 10ms, timeout_now: 1}}]}}"
        ))
    };
    assert_in_order(&run("1s"), &["N1, N2, N3 and N4 take part in an election."]);
    assert_in_order(&run("60ms"), &["N1, N2, N3 and N4 took part, no new leader"]);
}

#[test]
fn a_candidate_that_gives_up_is_not_credited_with_later_promises() {
    let text = text("{algorithm: paxos, network: {loss: 5%}, until: 1s}");
    assert_in_order(
        &text,
        &[
            "ballot 1·N2. N4 will refuse because",
            "ballot 1·N4. N1, N2 and N5 will agree. The reply from N3 will be lost.\n",
        ],
    );
}

#[test]
fn a_refusal_after_the_result_is_left_out() {
    let text = text("{algorithm: paxos, until: 5s, script: [{at: 2s, pause: leader}, {at: 4s, resume: leader}]}");
    assert_in_order(
        &text,
        &["paused N4", "N3 asks for promises", "N2 and N5 will agree. N1 will refuse", "N3 becomes the leader"],
    );
    assert!(!text.rsplit_once("paused N4.").expect("a pause").1.contains("N4 will refuse"), "{text}");
}

#[test]
fn lost_refusals_are_reported_as_lost() {
    let text = text(
        "{algorithm: raft, nodes: 3, first_leader: 1, settings: {preset: etcd}, until: 8s,
          network: {transport: datagram}, script: [
          {at: 3s, cut: {from: 2, to: 1, one_way: true}}, {at: 4s, cut: {from: 3, to: 1, one_way: true}}]}",
    );
    assert_in_order(&text, &["N1 asks for pre-votes to lead in term 2. The replies from N2 and N3 will be lost.\n"]);
}

#[test]
fn a_paused_second_leader_does_nothing() {
    let text = text("{algorithm: ring, nodes: 3, until: 6s, script: [{at: 3s, pause: 3}]}");
    assert_in_order(&text, &["N3 is paused, and doesn't know that it was replaced."]);
}

#[test]
fn a_store_outage_is_listed_although_a_node_leads_throughout() {
    let text = text(
        "{algorithm: standby, nodes: 2, work: {job: database}, until: 6s,
          script: [{at: 4s, crash: store}, {at: 5s, restart: store}]}",
    );
    assert_eq!(row(&text, "Store down"), Some("1,000 ms from 4,000 to 5,000 ms"));
    assert_in_order(&text, &["N1 was established as leader at once"]);
}

#[test]
fn one_fenced_write_is_singular() {
    let text = text(
        "{algorithm: zookeeper, nodes: 3, work: {job: database}, until: 8s,
          script: [{when: at work, pause: leader}, {after: 3s, resume: leader}]}",
    );
    assert_eq!(row(&text, "Fencing"), Some("The store rejected the stale write, so no data was corrupted."));
}

#[test]
fn an_instant_restart_of_the_store_is_no_outage() {
    let text = text(
        "{algorithm: standby, nodes: 2, work: {job: database}, until: 2s,
          script: [{at: 1s, crash: store}, {after: 0.1ms, restart: store}]}",
    );
    assert_eq!(row(&text, "Store down"), None);
}

#[test]
fn a_cut_from_a_node_to_itself_is_refused() {
    let text = text("{algorithm: raft, first_leader: 2, until: 2s, script: [{at: 1s, cut: {from: leader, to: 2}}]}");
    assert_in_order(&text, &["had no effect on N2: there is no link between those two ends"]);
}

#[test]
fn bully_with_a_quorum_says_that_no_side_can_reach_it() {
    let why = |until: &str| {
        let script = "[{at: 1s, partition: [[1, 2, 3], [4, 5]]}, {at: 2500ms, crash: 1}]";
        text(&format!("{{algorithm: bully, settings: {{quorum: 3}}, until: {until}, script: {script}}}"))
    };
    assert_in_order(&why("4s"), &["What is missing:", "has 2 of 5 voters, and a leader needs 3"]);
}

#[test]
fn a_property_whose_assumption_fails_is_not_called_safe() {
    let standby = text("{algorithm: bully, nodes: 2, settings: {standby: true}, until: 1s}");
    assert!(
        row(&standby, "Not guaranteed").unwrap().ends_with("because a standby appoints itself without an election")
    );
    let split = text("{algorithm: bully, until: 3s, script: [{at: 1s, partition: [[1, 2, 3], [4, 5]]}]}");
    assert!(row(&split, "Protocol safety").unwrap().contains("when an assumption first failed: "), "{split}");
}

#[test]
fn a_voter_that_answers_a_duplicated_request_is_heard_if_either_reply_arrives() {
    let text = text(
        "{algorithm: raft, nodes: 5, seed: 8, until: 1s, settings: {preset: etcd},
          network: {loss: 15%, duplicate: 10%, latency: [20ms, 120ms]}}",
    );
    assert!(text.contains("200 ms  N3 asks for pre-votes to lead in term 1. N1, N2 and N4 will agree.\n"), "{text}");
}

#[test]
fn a_job_whose_last_write_is_fenced_is_reported_as_unfinished() {
    let scenario = "{algorithm: raft, until: 6s, work: {job: scheduler},
      script: [{at: 2090ms, pause: leader}, {after: 1s, resume: old leader}]}";
    assert_eq!(
        row(&text(scenario), "Unfinished jobs"),
        Some("1, although later jobs have started"),
        "{}",
        text(scenario)
    );
}

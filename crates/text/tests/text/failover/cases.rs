//! Failovers among nodes that elect their own leader, and cases that every algorithm shares.

use super::helpers::{CLUSTERS, assert_tells, assert_well_formed, play, step_until, words};
use conclave_engine::accounts::failover::{Means, Problem, Silence};
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{Fault, MessageSelector, ProcessId, ResumeOrder, SECOND, Target};
use conclave_text::headline::{Severity, headline};
use conclave_text::why::{Question, explain};

#[test]
fn every_first_election_has_an_account_and_leaves_one_sentence() {
    for cluster in CLUSTERS {
        let player = play(cluster, "", 10);
        let leader = player.sim().leader().unwrap();
        assert_tells(&player, &["The cluster started.", &format!("\n{leader} ")]);
        assert_eq!(player.sim().accounts().failovers().len(), 1, "{cluster}");
        let at_rest = headline(&words(&player), player.sim());
        assert!(at_rest.account.is_none() && !at_rest.details.contains(". "), "{at_rest:?}");
    }
}

#[test]
fn a_dropped_vote_is_named_in_the_story_and_in_details() {
    let mut player = play("raft", "at: 1s, crash: follower; at: 2s, crash: leader", 2);
    step_until(&mut player, |sim| sim.messages_in_flight().any(|flight| flight.shape == Shape::Grant));
    let vote = player.sim().messages_in_flight().find(|flight| flight.shape == Shape::Grant).unwrap().message;
    player.apply_action(Fault::Drop(MessageSelector::One(vote.id())));
    player.advance(3 * SECOND);
    let drop = format!("You dropped {}'s vote, so {} couldn't get 3 votes.", vote.from, vote.to);
    assert_tells(&player, &["The scenario crashed leader N2.", " noticed after ", &drop, " won term "]);
    let sections = explain(&words(&player), player.sim(), Question::Headline).sections;
    assert!(
        sections[2].text.contains(&drop) && sections[2].steps.iter().any(|step| step.text().starts_with("You dropped"))
    );
}

#[test]
fn split_votes_share_one_row() {
    let player = play("raft", "at: 5s, crash: leader; at: 12s, isolate: leader", 14);
    assert_tells(
        &player,
        &["Two attempts failed.", "split the vote", "N3 won term 5.", "No new write could commit for 640 ms."],
    );
}

#[test]
fn packet_loss_is_named_when_it_deposes_a_healthy_leader() {
    for cluster in ["raft", "paxos", "bully", "lease", "kafka"] {
        let mut player = play(&format!("{cluster}, network: {{loss: 50%}}"), "", 0);
        step_until(&mut player, |sim| sim.accounts().failovers().len() > 12);
        assert_well_formed(&player);
        for failover in &player.sim().accounts().failovers()[1..] {
            let problem = failover.cause.problem;
            let is_loss = matches!(
                problem,
                Problem::Unheard(_, Silence::Lost(_))
                    | Problem::Unannounced(_, Silence::Lost(_))
                    | Problem::Skipped(_, Silence::Lost(_))
                    | Problem::RivalUnheard { silence: Silence::Lost(_), .. }
                    | Problem::Unanswered(Silence::Lost(_))
            );
            // A node can also time out just before a new leader's first heartbeat arrives.
            let is_race = matches!(problem, Problem::Unheard(_, Silence::Late))
                && matches!(failover.detection.unwrap().means, Means::Leaderless(_));
            assert!(is_loss || is_race || failover.is_reunion(), "{cluster}: {failover:?}");
        }
    }
    let mut player = play("raft, network: {loss: 35%}", "", 0);
    step_until(&mut player, |sim| sim.accounts().failovers().len() > 1);
    assert_tells(&player, &["The network lost packets.", " lost.", "Its timer ran out"]);
}

#[test]
fn a_paused_majority_is_an_unfinished_failover() {
    let mut player = play("raft", "at: 2s, pause: 1; at: 3s, pause: 3; at: 4s, pause: 4", 5);
    assert_tells(
        &player,
        &["paused N1, N3 and N4.", "No node can take over for now. The largest connected group has 2 of 5 voters"],
    );
    assert_eq!(headline(&words(&player), player.sim()).title, "Leader N2 can't commit");
    assert!(
        explain(&words(&player), player.sim(), Question::Headline).sections[0].text.contains("paused N1, N3 and N4")
    );
    player.apply_action(Fault::Resume(Target::Follower, ResumeOrder::InboxFirst));
    player.advance(SECOND);
    assert_tells(&player, &["N2 kept the leadership. You resumed N", "No new write could commit for 1,000 ms."]);
}

#[test]
fn a_heal_that_ends_a_deadlock_belongs_to_the_same_failover() {
    let script = "at: 2s, partition: [[1, 2, 3], [4, 5, 6, 7, 8, 9]]; at: 4s, partition: [[1, 2, 3], [4, 5, 6], [7, 8, 9]]; at: 5200ms, heal: true";
    let player = play("raft, nodes: 9", script, 9);
    assert_tells(
        &player,
        &[
            "split the network into 3 groups",
            "No takeover was possible for 1,009 ms, until the scenario healed",
            "commit for 1,",
        ],
    );
}

#[test]
fn a_returning_candidate_is_traced_to_its_isolation_and_the_heal() {
    let player = play("raft", "at: 2s, isolate: 1; at: 4s, heal: true", 6);
    assert_tells(&player, &["isolated N1 and healed the network.", "came back to challenge N2", "it learned of term"]);
}

#[test]
fn a_handover_is_not_called_a_failure() {
    for (cluster, action) in [
        ("raft", "transfer: 1"),
        ("raft", "resign: leader"),
        ("paxos", "resign: leader"),
        ("zab", "resign: leader"),
        ("zookeeper", "resign: leader"),
        ("lease", "resign: leader"),
        ("kafka, settings: {controlled_shutdown: true}", "resign: leader"),
        ("kafka", "transfer: 3, from: S1"),
    ] {
        let player = play(cluster, &format!("at: 5s, {action}"), 15);
        let is_arranged = player.sim().has_service() || action.starts_with("transfer");
        assert_tells(&player, &["The scenario told ", if is_arranged { "planned handover" } else { "No successor" }]);
        assert!(player.sim().accounts().latest_failover().unwrap().ended.is_some(), "{cluster}");
    }
    assert_tells(
        &play("raft", "at: 5s, timeout_now: 1", 6),
        &["forced N1 to time out", "N2 was still running", "N1 won"],
    );
}

#[test]
fn a_stale_log_loses_and_is_overwritten() {
    let cluster =
        "raft, nodes: 3, initial: {1: {term: 4, log: [1, 2, 3]}, 2: {term: 4, log: [1, 4]}, 3: {term: 4, log: [1, 4]}}";
    let player = play(cluster, "at: 10ms, timeout_now: 1", 2);
    assert_tells(&player, &["N1's log ends in an older term", "N2 won", "N1's entries 2 and 3 were overwritten."]);
}

#[test]
fn a_refusal_names_what_the_log_lacks_only_if_every_voter_had_that_reason() {
    for (logs, reason) in [
        (["1, 1, 2, 4", "1, 1, 3"], "ends in an older term"),
        (["1, 1, 2, 2", "1, 1, 2, 2, 2"], "is shorter"),
        (["1, 1, 2, 2", "1, 1, 3"], "is less up to date"),
    ] {
        let [second, third] = logs.map(|log| format!("{{term: 4, log: [{log}]}}"));
        let cluster = format!("raft, nodes: 3, initial: {{1: {{term: 4, log: [1, 1, 2]}}, 2: {second}, 3: {third}}}");
        let player = play(&cluster, "at: 10ms, timeout_now: 1", 2);
        assert_tells(&player, &["N1 went first. The scenario forced N1 to time out.", "N2 and N3 refused", reason]);
        assert!(player.sim().accounts().faults_during(&player.sim().accounts().failovers()[0]).is_empty());
    }
}

#[test]
fn zab_tells_a_closed_connection_from_a_silent_one() {
    assert_tells(&play("zab", "at: 5s, crash: leader", 9), &["connection to N5 closed", "had the highest ID"]);
    assert_tells(
        &play("zab", "at: 5s, isolate: leader", 9),
        &["stepped down on its own", "connection stayed open", "its timer ran out"],
    );
    let script = "at: 3s, crash: 4; at: 4s, request: x=1; at: 5s, crash: 5; at: 5s, restart: 4";
    assert_tells(&play("zab", script, 9), &["N3 won", "N4"]);
}

#[test]
fn the_higher_id_prevails_after_a_heal() {
    for cluster in ["bully", "ring"] {
        for heal_ms in (20_000..20_100).step_by(20) {
            let mut player =
                play(cluster, &format!("at: 5s, crash: 5; at: 12s, isolate: 4; at: {heal_ms}ms, heal: true"), 19);
            assert_tells(&player, &["isolated leader N4", "N3 won", "More than one leader can write."]);
            assert_eq!(headline(&words(&player), player.sim()).severity, Severity::SplitBrain);
            player.advance(6 * SECOND);
            assert_tells(&player, &["healed the network", "\nN4 ", "highest ID", "Two nodes claimed the leadership"]);
            assert_eq!(player.sim().accounts().failovers().len(), 4, "{cluster}, {heal_ms}");
        }
    }
    assert_tells(
        &play("bully", "at: 5s, crash: 5; at: 9s, restart: 5", 12),
        &["restarted N5", "N5 sought the leadership", "highest ID"],
    );
}

#[test]
fn a_stale_write_is_told_from_the_pause_to_its_result() {
    for cluster in ["raft", "paxos", "zab", "zookeeper", "lease", "kafka"] {
        for (fencing, result) in [("off", "sold it too"), ("on", "is lower than")] {
            let mut player = play(&format!("{cluster}, work: {{job: database}}, store: {{fencing: {fencing}}}"), "", 5);
            step_until(&mut player, |sim| sim.node(sim.leader().unwrap()).work().task().is_some());
            let old = player.sim().leader().unwrap();
            player.apply_action(Fault::Pause(Target::Leader));
            player.advance(6 * SECOND);
            assert_tells(&player, &["You paused leader", "doesn't know that it was replaced"]);
            player.apply_action(Fault::Resume(Target::Process(old), ResumeOrder::TimersFirst));
            step_until(&mut player, |sim| sim.store().stats.rejected + sim.store().stats.corrupted > 0);
            assert_tells(
                &player,
                &["You paused leader", if player.sim().is_store_fenced() { result } else { "sold it too" }],
            );
            let sections = explain(&words(&player), player.sim(), Question::Headline).sections;
            let events: String = sections.iter().flat_map(|section| &section.steps).map(|step| step.text()).collect();
            let seat = player.sim().store().ledger.back().unwrap().number + 1;
            assert!(
                events.contains("You paused") && events.contains(&format!("work on seat {seat}.")),
                "{cluster}: {events}"
            );
        }
    }
}

#[test]
fn a_later_fault_that_changes_no_leader_ends_the_story() {
    let player = play("raft", "at: 2s, crash: leader; at: 4s, crash: 1", 5);
    let at_rest = headline(&words(&player), player.sim());
    assert_eq!((at_rest.account, at_rest.details.as_str()), (None, "N1 and N2 aren't running."));
}

#[test]
fn a_winner_that_a_rival_unseats_at_once_is_a_failed_attempt() {
    let player = play("paxos", "at: 2s, pause: leader", 3);
    assert_tells(
        &player,
        &[
            "paused leader N4",
            "N1 noticed",
            "N1's win didn't last",
            "N3 won ballot 2·N3. It had the higher ballot (same number, higher ID)",
            "for 534 ms",
        ],
    );
}

#[test]
fn candidates_without_a_quorum_notice_and_fail() {
    let player = play("paxos", "at: 1s, crash: 2; at: 1s, cut: {from: 1, to: 3}; at: 2s, pause: leader", 30);
    assert_tells(
        &player,
        &["N1 noticed", "crashed N2 and cut the link between N1 and N3", "only 2 of the 3", "N5 won", "It alone could"],
    );
}

#[test]
fn two_winners_of_one_election_share_its_account() {
    let mut player = play("bully", "at: 1s, cut: {from: 3, to: 4}; at: 2s, crash: 5", 2);
    step_until(&mut player, |sim| sim.facts().has_rival_claims());
    assert_tells(
        &player,
        &[
            "crashed leader N5",
            " noticed after 3",
            "More than one leader can write. The scenario cut the link between N3 and N4",
        ],
    );
}

#[test]
fn a_missing_node_is_mentioned_only_if_it_might_have_won() {
    for cluster in ["zab", "bully", "ring"] {
        assert_tells(
            &play(cluster, "at: 3s, crash: 4; at: 6s, crash: 5", 12),
            &["crashed leader N5.", "N3 won", "N4 ", "(down)"],
        );
        let player = play(cluster, "at: 3s, crash: 1; at: 6s, crash: 5", 12);
        assert_eq!(player.sim().accounts().latest_failover().unwrap().win.as_ref().unwrap().absent, []);
    }
}

#[test]
fn the_last_messages_of_a_leader_are_no_detection() {
    for seed in 1..=20 {
        let mut player = play(&format!("bully, seed: {seed}"), "at: 2s, crash: 5", 2);
        step_until(&mut player, |sim| sim.node(ProcessId::Node(4)).is_leader());
        player.apply_action(Fault::Pause(Target::Process(ProcessId::Node(4))));
        step_until(&mut player, |sim| sim.node(ProcessId::Node(3)).is_leader());
        let failover = player.sim().accounts().latest_failover().unwrap();
        let detection = failover.detection.unwrap();
        let has_waited = player.now() - failover.began.at > player.sim().failover_rules().timeout;
        assert_eq!(detection.means.id(), if has_waited { "timeout" } else { "already_electing" }, "{failover:?}");
    }
}

#[test]
fn a_ring_that_bypasses_its_highest_node_is_blocked_until_it_heals() {
    let script = "at: 3s, cut: {from: 3, to: 4}; at: 3s, crash: 2; at: 3s, crash: 5; at: 12s, heal: true";
    assert_tells(&play("ring", script, 11), &["No node can take over", "ring skips N4"]);
    assert_tells(&play("ring", script, 20), &["until the scenario healed the network", "ring skipped N4", "N4 won"]);
}

#[test]
fn a_cut_that_leaves_one_possible_winner_is_named() {
    for (from, to) in [(1, 3), (1, 4), (3, 4)] {
        let script = format!("at: 5s, cut: {{from: {from}, to: {to}}}; at: 5s, partition: [[1, 3, 4], [2, 5]]");
        assert_tells(&play("raft", &script, 60), &[&format!("cut the link between N{from} and N{to}")]);
    }
}

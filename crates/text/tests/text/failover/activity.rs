//! While an election is disrupted, the story describes what the nodes are doing at that moment.

use super::helpers::{CLUSTERS, assert_tells, assert_well_formed, full_text, play, step_until, words};
use conclave_engine::accounts::failover::{Activity, PhaseKind};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{Fault, MILLISECOND, Pcg, SECOND, Target};
use conclave_test_support::cluster::n;
use conclave_test_support::sweep;
use conclave_text::headline::headline;

fn title(player: &Player) -> String {
    headline(&words(player), player.sim()).title
}

#[test]
fn the_wait_for_an_absent_winner_is_told_while_it_lasts_and_is_a_phase() {
    for (cluster, fault) in [("zab", Fault::Pause as fn(_) -> _), ("zab", Fault::Isolate), ("bully", Fault::Crash)] {
        let mut player = play(cluster, "at: 5s, crash: 5", 5);
        let [third, fourth] = [3, 4].map(n);
        step_until(&mut player, |sim| {
            let state = sim.inspect(third);
            state.waits_for == [fourth] || state.proposed_leader.is_some_and(|vote| vote.candidate == fourth)
        });
        player.apply_action(fault(Target::Process(fourth)));
        step_until(&mut player, |sim| sim.accounts().failovers()[1].current_stall().is_some());
        assert_eq!(title(&player), "Waiting for N4 to lead");
        assert_tells(&player, &["N4, so the nodes that expect N4 to lead will wait"]);
        player.advance(20 * SECOND);
        assert_tells(&player, &["No takeover was possible for", "expected N4 to lead were left waiting.\nN3 won"]);
        let phases = headline(&words(&player), player.sim()).account.unwrap().describe_phases();
        assert!(phases.contains("Waiting for N4: "), "{phases}");
    }
}

#[test]
fn candidates_without_a_quorum_get_one_title_and_the_row_names_the_node_that_can_win() {
    let script = "at: 5s, partition: [[1, 2], [3, 4, 5]]; at: 5s, cut: {from: 3, to: 4}";
    for (cluster, at) in [("paxos, first_leader: 1", "5450ms"), ("raft, first_leader: 1", "5100ms")] {
        let mut player = play(cluster, &format!("{script}; at: {at}, timeout_now: 4"), 5);
        step_until(&mut player, |sim| sim.accounts().failovers().get(1).is_some_and(|it| !it.attempts.is_empty()));
        for _ in 0..25 {
            assert!(title(&player).ends_with("can't reach a quorum"), "{cluster}: {}", title(&player));
            assert_tells(&player, &["No winner yet. N5 will"]);
            player.advance(5 * MILLISECOND);
        }
    }
}

#[test]
fn a_ring_whose_election_has_died_out_waits_for_a_timeout() {
    let mut player = play("ring", "at: 5s, crash: 5", 5);
    step_until(&mut player, |sim| sim.node(n(4)).standing() == Standing::Candidate);
    assert_tells(&player, &["The highest ID is passed on"]);
    player.apply_action(Fault::Crash(Target::Process(n(4))));
    player.advance(SECOND);
    assert_tells(&player, &["only a timeout starts an election"]);
    player.advance(10 * SECOND);
    let longest = player
        .sim()
        .accounts()
        .phases(&player.sim().accounts().failovers()[1])
        .into_iter()
        .max_by_key(|phase| phase.until - phase.from);
    assert_eq!(longest.unwrap().kind, PhaseKind::Retry);
}

#[test]
fn a_node_that_stops_after_it_has_started_an_election_is_still_the_one_that_noticed() {
    let mut checked = 0;
    for cluster in &CLUSTERS[..6] {
        for seed in 1..=6 {
            let mut player = play(&format!("{cluster}, seed: {seed}"), "at: 5s, pause: leader", 5);
            step_until(&mut player, |sim| sim.accounts().failovers().get(1).is_some_and(|it| it.detection.is_some()));
            let sim = player.sim();
            let detection = sim.accounts().failovers()[1].detection.unwrap();
            if sim
                .messages_in_flight()
                .any(|it| it.message.from == detection.process && sim.node(it.message.to).is_up())
            {
                player.apply_action(Fault::Crash(Target::Process(detection.process)));
                player.advance(10 * SECOND);
                assert_eq!(player.sim().accounts().failovers()[1].detection, Some(detection), "{cluster}, seed {seed}");
                checked += 1;
            }
        }
    }
    assert!(checked >= 24, "{checked}");
}

#[test]
fn the_title_above_the_rows_says_two_leaders_only_if_both_can_write() {
    for (cluster, expected) in [("raft", false), ("paxos", false), ("bully", true)] {
        let mut player = play(cluster, "at: 5s, isolate: leader", 5);
        step_until(&mut player, |sim| sim.facts().has_rival_claims());
        assert_eq!(headline(&words(&player), player.sim()).story_title().starts_with("Two leaders"), expected);
    }
}

#[test]
fn an_obstacle_that_grows_names_the_later_faults_too() {
    let script = "at: 5s, crash: 1; at: 5s, crash: 2; at: 5s, crash: 3; at: 6s, pause: 4";
    assert_tells(&play("raft, first_leader: 1", script, 7), &["paused N4, so the largest connected group has 1 of 5"]);
}

#[test]
fn a_missing_quorum_names_the_stopped_nodes_of_a_group_that_is_large_enough() {
    let script = "at: 5s, crash: 3; at: 5s, partition: [[1, 2], [3, 4, 5]]";
    assert_tells(&play("paxos, first_leader: 1", script, 7), &["No node can", "crashed N3 and cut off N1 and N2, so"]);
}

#[test]
fn the_time_after_a_client_steps_down_is_no_takeover_while_it_keeps_its_session() {
    let player = play("zookeeper, seed: 10", "at: 1374ms, pause: S3", 3);
    let kinds: Vec<_> = player
        .sim()
        .accounts()
        .phases(&player.sim().accounts().failovers()[1])
        .iter()
        .map(|phase| phase.kind)
        .collect();
    assert_eq!(kinds, [PhaseKind::StillLeading, PhaseKind::Service]);
}

#[test]
fn no_node_wins_before_the_timeout_that_an_idle_cluster_is_said_to_need() {
    for cluster in &CLUSTERS[..6] {
        for seed in 1..=sweep::size(12, 120) {
            let mut player = play(&format!("{cluster}, seed: {seed}"), "at: 5s, pause: leader", 5);
            step_until(&mut player, |sim| sim.accounts().failovers().get(1).is_some_and(|it| it.detection.is_some()));
            player.advance(Pcg::new(seed, 3).between(0, 60 * MILLISECOND));
            let victims = if player.sim().has_node_quorums() { &[4][..] } else { &[2, 4] };
            for &victim in victims {
                player.apply_action(Fault::Crash(Target::Process(n(victim))));
            }
            let mut earliest_win = 0;
            while let Some(activity) = player.sim().accounts().activity(&player.sim().accounts().failovers()[1]) {
                if activity == Activity::Idle {
                    earliest_win = player.sim().accounts().next_timeout().map_or(0, |(due_at, _)| due_at);
                }
                assert!(player.now() < 60 * SECOND, "{cluster}, seed {seed}");
                player.advance(2 * MILLISECOND);
            }
            assert!(player.now() >= earliest_win, "{cluster}, seed {seed}: {} < {earliest_win}", player.now());
        }
    }
}

/// The first claim of the story that the nodes' standings contradict.
fn contradiction(player: &Player) -> Option<String> {
    let sim = player.sim();
    let story = headline(&words(player), sim);
    let text = format!("{}.\n{}", story.title, full_text(&story.account?));
    let has_candidate = sim.nodes().any(|node| node.is_up() && node.standing() == Standing::Candidate);
    let has_request = sim.messages_in_flight().any(|flight| flight.shape == Shape::Request);
    let mut claims: Vec<_> = ["Election.", "The servers vote", "Each candidate challenges", "The highest ID is passed"]
        .map(|claim| (claim.to_owned(), has_candidate || has_request))
        .into();
    for node in sim.nodes() {
        let is_candidate = node.standing() == Standing::Candidate;
        let own = [
            ("is asking for", is_candidate && node.is_up()),
            ("is gathering", is_candidate && node.reaches_quorum()),
            ("can't win this", !node.is_leader()),
            ("can't reach a quorum", !node.reaches_quorum()),
            ("will ", node.is_up()),
            ("crashed.", node.is_down()),
        ];
        claims.extend(own.map(|(claim, holds)| (format!("{} {claim}", node.id()), holds)));
    }
    let (claim, _) = claims.into_iter().find(|(claim, holds)| !holds && text.contains(claim))?;
    Some(format!("\"{claim}\" at {} in:\n{text}", sim.now()))
}

#[test]
fn the_story_agrees_with_the_standings_when_faults_strike_during_the_election() {
    for cluster in &CLUSTERS[..6] {
        for seed in 1..=sweep::size(6, 60) {
            let mut player = play(&format!("{cluster}, seed: {seed}"), "at: 5s, crash: leader", 5);
            let mut rng = Pcg::new(seed, 2);
            let timeout = player.sim().failover_rules().timeout;
            step_until(&mut player, |sim| sim.accounts().failovers().get(1).is_some_and(|it| it.detection.is_some()));
            player.advance(rng.between(0, timeout / 4) >> rng.between(0, 4));
            let sim = player.sim();
            let running = sim.nodes().filter(|node| node.is_up());
            let best = running.max_by_key(|node| node.standing() != Standing::Follower).unwrap().id();
            let others = sim.nodes_where(|node| node.is_up() && node.id() != best);
            let from = Target::Process(best);
            let faults: Vec<_> = match seed % 4 {
                0 => vec![Fault::Crash(from)],
                1 => vec![Fault::Pause(from)],
                2 => vec![Fault::Isolate(from)],
                _ => others
                    .nodes()
                    .take(2)
                    .map(|it| Fault::CutLink { from, to: Target::Process(it), both: true })
                    .collect(),
            };
            for fault in faults {
                player.apply_action(fault);
            }
            for step in 0..150 {
                assert_well_formed(&player);
                assert_eq!(contradiction(&player), None, "{cluster}, seed {seed}");
                player.advance(step * timeout / 1_500);
            }
        }
    }
}

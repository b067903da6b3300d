//! The headline mentions what the user has just done to the cluster, and how long the failover took.

use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{EventKind, Fault, Job, MILLISECOND, ProcessId, ResumeOrder, SECOND, Target};
use conclave_text::headline::headline;
use conclave_text::why::{Question, explain};
use conclave_text::{Words, format_duration, printed_span};

/// A settled cluster, its leader and its other nodes.
pub fn settled(algorithm: Algorithm) -> (Player, ProcessId, Vec<ProcessId>) {
    let mut player = Player::new(Recording::new(Scenario::default_view(algorithm))).expect("a valid scenario");
    player.advance(10 * SECOND);
    let sim = player.sim();
    let leader = sim.leader().expect("a leader");
    let others = sim.topology().nodes().filter(|&node| node != leader).collect();
    (player, leader, others)
}

pub fn details(player: &Player) -> String {
    headline(&Words::for_algorithm(player.recording().scenario.algorithm.id()), player.sim()).details
}

pub fn cut(player: &mut Player, from: ProcessId, to: ProcessId, both: bool) {
    player.apply_action(Fault::CutLink { from: Target::Process(from), to: Target::Process(to), both });
}

#[test]
fn cut_links_are_named_until_they_heal() {
    for algorithm in Algorithm::all() {
        let (mut player, _, others) = settled(algorithm);
        let [a, b, c, d] = others[..] else { panic!("five nodes") };
        cut(&mut player, b, a, false);
        assert!(
            details(&player).contains(&format!("The link from {b} to {a} is cut in that direction only.")),
            "{}",
            details(&player)
        );
        cut(&mut player, a, b, true);
        player.advance(SECOND);
        assert!(details(&player).contains(&format!("The link between {a} and {b} is cut.")), "{}", details(&player));
        cut(&mut player, c, d, true);
        assert!(details(&player).contains(&format!("The links {a}–{b} and {c}–{d} are cut.")), "{}", details(&player));
        cut(&mut player, a, c, false);
        let mixed = format!("{c}–{d} are cut. The link from {a} to {c} is cut in that direction only.");
        assert!(details(&player).contains(&mixed), "{}", details(&player));
        player.apply_action(Fault::Heal);
        assert!(!details(&player).contains("cut"), "{}", details(&player));
    }
}

#[test]
fn a_follower_that_is_said_to_time_out_does() {
    let mut predictions = 0;
    for algorithm in Algorithm::all() {
        for index in 0..4 {
            let (mut player, leader, others) = settled(algorithm);
            let node = others[index];
            cut(&mut player, leader, node, true);
            let (text, since) = (details(&player), player.sim().event_count());
            if !text.contains(&format!("{node} no longer hears from the leader and will time out if that lasts.")) {
                continue;
            }
            predictions += 1;
            assert!(!text.contains("The followers are"), "{text}");
            player.advance(10 * SECOND);
            let mut events = player.sim().history().events().filter(|event| event.id >= since && event.process == node);
            assert!(events.any(|event| matches!(event.kind, EventKind::RoleChanged(_))), "{}: {node}", algorithm.id());
        }
    }
    assert!(predictions >= 12, "{predictions}");
}

#[test]
fn the_failover_takes_as_long_as_the_outage() {
    let partition = |target| Fault::Partition(vec![Vec::new(), vec![target]]);
    for algorithm in Algorithm::all() {
        for fault in [Fault::Crash, Fault::Pause, Fault::Isolate, partition] {
            let (mut player, leader, others) = settled(algorithm);
            assert!(!details(&player).contains("failover"), "{}", details(&player));
            player.apply_action(Fault::Drift(Target::Process(others[0]), 1));
            player.advance(300 * MILLISECOND);
            let fault_at = player.now();
            let tenures = player.sim().facts().tenures().len();
            player.apply_action(fault(Target::Process(leader)));
            while player.sim().facts().tenures().len() == tenures || player.sim().facts().outage_periods().is_ongoing()
            {
                player.step();
            }
            let outage = *player.sim().facts().outage_periods().all().last().expect("the first election");
            if outage.from < fault_at {
                assert!(!details(&player).contains("failover"), "the old leader still leads: {}", details(&player));
                continue;
            }
            let start = if outage.from > fault_at { "No node led for" } else { "The failover took" };
            let expected = format!("{start} {}.", format_duration(printed_span(outage.from, player.now())));
            assert!(details(&player).contains(&expected), "{}: {expected} {}", algorithm.id(), details(&player));
        }
    }
}

#[test]
fn a_restart_is_reported() {
    for algorithm in Algorithm::all() {
        let (mut player, _, others) = settled(algorithm);
        player.apply_action(Fault::Crash(Target::Process(others[0])));
        player.advance(SECOND);
        player.apply_action(Fault::Restart(Target::Process(others[0])));
        assert!(details(&player).contains(&format!("{} has restarted.", others[0])), "{}", details(&player));
    }
}

#[test]
fn no_successor_is_promised_while_the_service_is_down() {
    for algorithm in Algorithm::all().filter(|&algorithm| Scenario::new(algorithm).topology().servers > 0) {
        let (mut player, ..) = settled(algorithm);
        for server in 1..=player.sim().topology().servers {
            player.apply_action(Fault::Crash(Target::Process(ProcessId::Server(server))));
        }
        player.apply_action(Fault::Crash(Target::Leader));
        assert!(details(&player).contains("No node can take over while S1"), "{}", details(&player));
    }
}

#[test]
fn a_rejoining_node_asks_for_no_pre_votes_without_pre_vote() {
    for algorithm in Algorithm::all() {
        let (mut player, _, others) = settled(algorithm);
        player.apply_action(Fault::Crash(Target::Process(others[0])));
        player.apply_action(Fault::Restart(Target::Process(others[0])));
        assert!(!details(&player).contains("pre-votes"), "{}", details(&player));
    }
}

#[test]
fn why_explains_the_election_beside_a_leader_that_is_cut_off() {
    let (mut player, ..) = settled(Algorithm::by_id("raft").expect("Raft"));
    let words = Words::for_algorithm("raft");
    player.apply_action(Fault::Crash(Target::Leader));
    player.advance(2 * SECOND);
    player.apply_action(Fault::Isolate(Target::Leader));
    while !headline(&words, player.sim()).title.contains("asking for votes") {
        assert!(player.now() < 20 * SECOND, "no election");
        player.step();
    }
    let answer = explain(&words, player.sim(), Question::Headline);
    assert!(answer.question.ends_with("the leader yet?"), "{}", answer.question);
    for (index, part) in ["lost contact", "started an election", "votes"].into_iter().enumerate() {
        assert!(answer.summary[index].contains(part), "{:?}", answer.summary);
    }
}

#[test]
fn a_resumed_leaders_late_write_is_mentioned() {
    let mentions_write = |delay: u64| {
        let mut scenario = Scenario::new(Algorithm::by_id("raft").expect("Raft"));
        scenario.workload.job = Job::Database;
        let mut player = Player::new(Recording::new(scenario)).expect("a valid scenario");
        player.advance(SECOND + delay * MILLISECOND);
        player.apply_action(Fault::Pause(Target::Leader));
        player.advance(SECOND);
        assert!(!details(&player).contains("on its way"));
        player.apply_action(Fault::Resume(Target::OldLeader, ResumeOrder::TimersFirst));
        player.advance(MILLISECOND);
        details(&player).contains("is on its way to the store")
    };
    assert!((0..100).step_by(2).any(mentions_write));
}

#[test]
fn a_cut_that_outlasts_a_partition_is_named() {
    let (mut player, leader, others) = settled(Algorithm::first());
    let [a, b, c, d] = others[..] else { panic!("five nodes") };
    player.apply_action(Fault::Partition(vec![Vec::new(), vec![Target::Process(b)]]));
    for other in [leader, c, d] {
        player.apply_action(Fault::HealLink { from: Target::Process(b), to: Target::Process(other), both: true });
    }
    assert!(details(&player).contains(&format!("The link between {a} and {b} is cut.")), "{}", details(&player));
}

#[test]
fn the_gap_after_a_step_down_is_not_called_the_failover() {
    let (mut player, leader, _) = settled(Algorithm::by_id("lease").expect("an algorithm"));
    cut(&mut player, leader, ProcessId::Server(1), true);
    player.advance(6 * SECOND);
    let text = details(&player);
    assert!(text.contains("No node led for ") && !text.contains("failover") && !text.contains("S1"), "{text}");
}

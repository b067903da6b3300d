//! The headline and the event log say why a running leader stepped down.

use crate::fault_notes::{cut, details, settled};
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MINUTE, ProcessId, ResumeOrder, SECOND, Target};
use conclave_text::{Words, describe_event};

fn cluster(id: &str) -> (Player, ProcessId, Vec<ProcessId>) {
    settled(Algorithm::all().find(|algorithm| algorithm.id() == id).expect("an algorithm"))
}

/// Plays until `leader` steps down. The headline must then give `reason` until there is a working leader again.
#[track_caller]
fn assert_steps_down(player: &mut Player, leader: ProcessId, reason: &str) {
    while player.sim().facts().acting_leaders().contains(leader) {
        assert!(player.now() < 2 * MINUTE, "{leader} still leads");
        player.step();
    }
    let (sim, words) = (player.sim(), Words::for_scenario(&player.recording().scenario));
    let lines: String =
        sim.history().events().rev().take(3).map(|event| describe_event(&words, sim, event).text).collect();
    assert!(lines.contains(&format!("{leader} steps down: {reason}")), "{lines}");
    loop {
        assert!(details(player).starts_with(&format!("{leader} stepped down: {reason}")), "{}", details(player));
        if !player.sim().facts().outage_periods().is_ongoing() {
            return;
        }
        assert!(player.now() < 2 * MINUTE, "no new leader");
        player.step();
    }
}

#[test]
fn a_follower_that_cannot_hear_the_leader_deposes_it() {
    let (mut player, leader, others) = cluster("raft");
    let node = others[0];
    cut(&mut player, leader, node, false);
    let reason =
        format!("it learned of term 2 from {node}. {node} had timed out because the link from {leader} was cut.");
    assert_steps_down(&mut player, leader, &reason);
    player.apply_action(Fault::Crash(Target::Leader));
    assert!(!details(&player).contains("stepped down"), "{}", details(&player));
}

#[test]
fn a_proposer_that_resumes_learns_of_the_higher_ballot() {
    let (mut player, leader, _) = cluster("paxos");
    player.apply_action(Fault::Pause(Target::Leader));
    player.advance(5 * SECOND);
    player.apply_action(Fault::Resume(Target::Process(leader), ResumeOrder::InboxFirst));
    assert_steps_down(&mut player, leader, "it learned of ballot ");
    assert!(details(&player).contains(&format!("had timed out waiting for {leader}.")), "{}", details(&player));
}

#[test]
fn an_isolated_leader_says_what_it_lost() {
    let reasons = [
        ("zab", "it lost its quorum of followers."),
        ("lease", "the lease was not renewed in time."),
        ("zookeeper", "it lost its connection to ZooKeeper."),
    ];
    for (algorithm, reason) in reasons {
        let (mut player, leader, _) = cluster(algorithm);
        player.apply_action(Fault::Isolate(Target::Leader));
        assert_steps_down(&mut player, leader, reason);
    }
}

#[test]
fn a_broker_that_the_controller_cannot_hear_is_replaced() {
    let (mut player, leader, others) = cluster("appointed");
    cut(&mut player, leader, ProcessId::Server(1), false);
    assert_steps_down(&mut player, leader, &format!("the controller had appointed {}.", others[0]));
}

#[test]
fn a_higher_node_that_returns_deposes_the_leader() {
    for (algorithm, motive) in
        [("bully", "N5 had begun an election on startup."), ("ring", "An operator had made N5 start an election.")]
    {
        let (mut player, highest, others) = cluster(algorithm);
        player.apply_action(Fault::Crash(Target::Leader));
        player.advance(10 * SECOND);
        player.apply_action(Fault::Restart(Target::Process(highest)));
        if algorithm == "ring" {
            player.apply_action(Fault::TimeoutNow(Target::Process(highest)));
        }
        assert_steps_down(&mut player, others[3], "it received a");
        assert!(details(&player).contains(motive), "{}", details(&player));
    }
}

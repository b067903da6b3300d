//! Adding a node works in every algorithm, and keeps the current run where the algorithm has membership changes.

use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MembershipChange, ProcessId, SECOND, Target};
use conclave_formats::link::ShareLink;
use conclave_formats::{ClusterGrowth, GrowthError, Setup, grow_cluster};

fn settled(setup: &Setup) -> Player {
    let mut player = Player::new(setup.recording()).expect("valid setup");
    player.seek(setup.first_election_time() + 3 * SECOND);
    player
}

fn raft() -> Setup {
    Setup::default_for(Algorithm::by_id("raft").expect("Raft is built in"))
}

#[test]
fn the_leader_adds_nodes_to_the_same_run_until_there_are_nine() {
    for algorithm in Algorithm::all().filter(|algorithm| algorithm.supports_membership_changes()) {
        for seed in 1..=6 {
            let name = format!("{} with seed {seed}", algorithm.id());
            let mut player = settled(&Setup::default_for(algorithm).with_seed(seed));
            player.apply_action(Fault::Crash(Target::Leader));
            player.advance(20 * SECOND);
            for size in 6..=9 {
                let Ok(ClusterGrowth::Extend(extended)) = grow_cluster(&player) else { panic!("{name}: no N{size}") };
                let before = player.sim();
                let after = extended.sim();
                assert_eq!(after.now(), before.now(), "{name}");
                assert_eq!(after.leader(), before.leader(), "{name}, N{size}");
                assert!(
                    before.nodes().take(size - 1).all(|node| node.status() == after.node(node.id()).status()),
                    "{name}"
                );
                player = *extended;
                player.advance(5 * SECOND);
                assert_eq!(player.sim().members().voters.len(), size, "{name}");
            }
            assert_eq!(grow_cluster(&player).err(), Some(GrowthError::TooLarge), "{name}");
            let link = ShareLink::from_player(&player, None);
            assert_eq!(ShareLink::parse(&link.encode()).ok(), Some(link), "{name}");
        }
    }
}

#[test]
fn a_removed_node_rejoins_before_the_cluster_grows() {
    let mut player = settled(&raft());
    let node = player.sim().resolve(Target::Follower).unwrap_or(ProcessId::Store);
    player.apply_action(Fault::ChangeMember(MembershipChange::Remove, Target::Process(node), Target::Leader));
    player.advance(SECOND);
    let Ok(ClusterGrowth::Join(action)) = grow_cluster(&player) else { panic!("{node} was not reused") };
    player.apply_action(action);
    player.advance(SECOND);
    assert!(player.sim().members().voters.contains(node));
}

#[test]
fn algorithms_with_fixed_membership_restart_with_one_more_node() {
    for algorithm in Algorithm::all().filter(|algorithm| !algorithm.supports_membership_changes()) {
        let Ok(ClusterGrowth::Restart(setup)) = grow_cluster(&settled(&Setup::default_for(algorithm))) else {
            panic!("{} did not restart", algorithm.id())
        };
        assert_eq!((setup.algorithm(), setup.scenario.nodes), (algorithm, 6));
    }
}

#[test]
fn a_cluster_without_a_leader_or_with_a_pending_change_says_why_it_cannot_grow() {
    let mut player = settled(&raft());
    let Ok(ClusterGrowth::Extend(extended)) = grow_cluster(&player) else { panic!("no N6") };
    assert!(matches!(grow_cluster(&extended), Err(GrowthError::Refused(_))));
    player.apply_action(Fault::Crash(Target::Leader));
    assert_eq!(grow_cluster(&player).err(), Some(GrowthError::NoLeader));
}

//! Checks that the riak_ensemble preset elects and deposes leaders as the real library does.

use conclave_engine::protocols::paxos::{Paxos, PaxosSettings};
use conclave_engine::sim::Settings;
use conclave_test_support::cluster::{TestCluster, ms};

fn riak_cluster() -> TestCluster<Paxos> {
    let mut cluster = TestCluster::new(3, PaxosSettings::PRESETS[2].1());
    cluster.wait_for_leader();
    cluster.run_for(ms(10_000));
    cluster
}

/// riak_ensemble_peer.erl (leader_tick, try_commit): a leader steps down after one 500 ms tick without a majority.
#[test]
fn isolated_leader_steps_down_within_a_second() {
    let mut cluster = riak_cluster();
    let leader = cluster.leaders()[0];
    let elapsed = cluster.isolate(leader).time_until("the leader steps down", |cluster| cluster.leaders().is_empty());
    assert!(elapsed <= ms(1_000), "{elapsed} us");
    cluster.run_for(ms(60_000)).heal().run_for(ms(10_000));
    assert_eq!(cluster.leaders().len(), 1);
    assert_ne!(cluster.leaders(), [leader], "the old leader follows its successor");
    cluster.assert_no_violations();
}

/// riak_ensemble_config.erl: a follower_timeout of 3 s, then an election_timeout of 3 to 6 s.
#[test]
fn failover_takes_five_and_a_half_to_nine_seconds() {
    for offset_ms in (0..5_000).step_by(700) {
        let mut cluster = riak_cluster();
        let leader = cluster.run_for(ms(offset_ms)).leaders()[0];
        let elapsed = cluster.crash(leader).time_until_leader();
        assert!(elapsed > ms(5_500) && elapsed < ms(9_200), "{elapsed} us");
    }
}

/// riak_ensemble_peer.erl (probe): a peer that cannot reach a majority keeps its epoch and rejoins as a follower.
#[test]
fn rejoining_follower_does_not_disrupt_leader() {
    let mut cluster = riak_cluster();
    let leader = cluster.leaders()[0];
    let follower = cluster.other_than(leader);
    let term = cluster.role_state(leader).term;
    cluster.isolate(follower).run_for(ms(60_000)).heal().run_for(ms(10_000));
    assert_eq!((cluster.leaders(), cluster.role_state(leader).term), (vec![leader], term));
    assert_eq!(cluster.role_state(follower).leader, Some(leader));
    cluster.assert_no_violations();
}

//! Raft's invariant checks: each one is exercised, and losing a disk voids some of them.

use conclave_engine::protocols::raft::{Raft, Settings};
use conclave_engine::sim::{Simulation, Verdict};
use conclave_test_support::cluster::{TestCluster, ms, n};
use conclave_test_support::manual_raft::{RaftOps, manual_raft, manual_settings};

fn verdict(cluster: &TestCluster<Raft>, id: &str) -> Option<Verdict> {
    cluster.world.invariants().iter().find(|status| status.invariant.id == id).map(|status| status.verdict)
}

#[test]
fn wipe_voids_invariants_and_allows_a_violation() {
    let mut cluster = manual_raft(3, manual_settings(), &[]);
    cluster.connect_only(&[1, 2]).campaign(1).write(1, "x").send_heartbeats(1);
    cluster.wipe(n(2)).crash_node(1).restart_node(2);
    cluster.connect_only(&[2, 3]).campaign(3);
    cluster.write(3, "y").send_heartbeats(3);
    let one_leader = verdict(&cluster, "one_leader_per_term");
    assert!(matches!(one_leader, Some(Verdict::Voided { violation: Some(_), .. })), "{one_leader:?}");
    assert!(matches!(verdict(&cluster, "committed_survive"), Some(Verdict::Voided { .. })));
    assert_eq!(verdict(&cluster, "commit_never_falls"), Some(Verdict::Holds), "a lost disk does not void it");
}

#[test]
fn only_guaranteed_invariants_are_checked() {
    let mut cluster = TestCluster::<Raft>::new(5, Settings::paper());
    let leader = cluster.wait_for_leader();
    cluster.run_for(ms(300)).request(leader, "x").run_for(ms(100)).read(leader).run_for(ms(300)).crash(leader);
    cluster.wait_for_leader();
    for status in cluster.world.invariants() {
        assert_eq!(status.invariant.guaranteed, status.checks > 0, "{}", status.invariant.id);
    }
    assert_eq!(verdict(&cluster, "one_believes"), Some(Verdict::NotGuaranteed));
}

#[test]
fn stale_leader_violates_no_invariant() {
    let mut cluster = TestCluster::<Raft>::new(5, Settings::paper());
    let old = cluster.wait_for_leader();
    cluster.run_for(ms(200)).isolate(old);
    cluster.step_until("a second leader", |cluster| cluster.leaders().len() == 2);
    cluster.run_for(ms(1_000));
    assert!(cluster.world.sim().facts().time_with_rival_claims() >= ms(1_000));
    cluster.assert_no_violations();
}

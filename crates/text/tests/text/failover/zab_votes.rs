//! Zab's elections on a partly connected network.

use super::helpers::{assert_tells, play, step_until};
use conclave_engine::accounts::failover::{Activity, PhaseKind};
use conclave_engine::sim::SECOND;
use conclave_test_support::cluster::n;

#[test]
fn followers_that_cannot_count_a_quorum_block_the_winner_until_a_heal() {
    for seed in 1..=10 {
        let script = "at: 1s, partition: [[1, 2, 3], [4, 5]]; at: 1s, cut: {from: 1, to: 2}; at: 15s, heal: true";
        let mut player = play(&format!("zab, seed: {seed}"), script, 3);
        for _ in 0..47 {
            assert_tells(&player, &["cut the link between N1 and N2, so N1 and N2 can't follow N3"]);
            player.advance(SECOND / 4);
        }
        let last_phase =
            *player.sim().accounts().phases(player.sim().accounts().latest_failover().unwrap()).last().unwrap();
        assert!(last_phase.kind == PhaseKind::Blocked && last_phase.from < 3 * SECOND, "{last_phase:?}");
        player.advance(10 * SECOND);
        assert_tells(&player, &["until the scenario healed the network. ", "couldn't follow N3", "won epoch 2"]);
    }
}

#[test]
fn every_set_of_cut_links_leads_to_either_a_winner_or_an_obstacle() {
    let links = [(1, 2), (1, 3), (1, 4), (2, 3), (2, 4), (3, 4)];
    for set in 0..1 << links.len() {
        let mut script = String::from("at: 1s, crash: 5");
        for (_, (from, to)) in links.iter().enumerate().filter(|(bit, _)| set >> bit & 1 == 1) {
            script += &format!("; at: 1s, cut: {{from: {from}, to: {to}}}");
        }
        let player = play("zab", &script, 12);
        let failover = &player.sim().accounts().failovers()[1];
        assert_eq!(failover.win.is_some(), failover.stalls.is_empty(), "{script}");
        assert_eq!(failover.win.is_none(), failover.current_stall().is_some(), "{script}");
    }
}

#[test]
fn syncing_begins_only_when_a_quorum_has_joined_the_winner() {
    let mut early_winners = 0;
    for seed in 1..=10 {
        let mut player = play(&format!("zab, seed: {seed}"), "at: 1s, crash: 5", 1);
        step_until(&mut player, |sim| sim.node(n(4)).known_leader() == Some(n(4)));
        let sim = player.sim();
        let has_quorum = sim.nodes_where(|node| node.known_leader() == Some(n(4))).len() >= 3;
        let activity = sim.accounts().activity(sim.accounts().latest_failover().unwrap());
        assert_eq!(activity == Some(Activity::Synchronization(n(4))), has_quorum, "seed {seed}");
        early_winners += usize::from(!has_quorum);
    }
    assert!(early_winners > 0);
}

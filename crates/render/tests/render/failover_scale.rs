//! The timeline widens the phases of a failover, but keeps them in order of length.

use conclave_engine::playback::timeline::PlayedFailover;
use conclave_engine::sim::SECOND;
use conclave_render::timeline::widen_failover;
use conclave_test_support::scenario_run::open_document;

#[test]
fn a_longer_phase_is_never_narrower() {
    for algorithm in ["raft", "paxos", "zab", "zookeeper"] {
        let mut player = open_document(&format!("algorithm: {algorithm}\nscript: [{{at: 3s, crash: leader}}]"));
        player.advance(6 * SECOND);
        let failover = player.sim().accounts().failovers()[1].clone();
        let played = PlayedFailover { phases: player.sim().accounts().phases(&failover), failover };
        let knots = widen_failover(&played, SECOND, player.now(), 56.0);
        let mut sizes: Vec<_> =
            knots[1..knots.len() - 1].windows(2).map(|pair| (pair[1].0 - pair[0].0, pair[1].1 - pair[0].1)).collect();
        sizes.sort_by(|a, b| a.0.total_cmp(&b.0));
        assert!(sizes.len() >= 3 && sizes.is_sorted_by_key(|&(_, width)| width), "{algorithm}: {sizes:?}");
    }
}

//! The counterexample search's time limit and allowed faults.

use conclave_state::search::{AllowedFaults, SearchProgress};

#[test]
fn resuming_adds_a_minute_and_ignores_the_pause() {
    let mut progress = SearchProgress::default();
    progress.resume(1_000.0);
    progress.add_runs(10, 62_000.0);
    assert!(progress.is_out_of_time());

    progress.resume(500_000.0);
    progress.add_runs(5, 560_000.0);
    assert_eq!(progress.totals(), (15, 121_000.0));
    assert!(!progress.is_out_of_time());
    progress.add_runs(1, 560_001.0);
    assert!(progress.is_out_of_time());
}

#[test]
fn restricting_faults_always_allows_requests() {
    let (groups, mut faults) = (["crash, restart", "pause"], AllowedFaults::default());
    for (group, expected) in [(1, "request, crash, restart"), (0, "request"), (1, "request, pause"), (0, "")] {
        faults.toggle(groups[group]);
        assert_eq!(faults.to_list(&groups), expected);
    }
}

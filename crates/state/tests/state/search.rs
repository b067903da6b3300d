//! The counterexample search's time limit and allowed faults.

use conclave_state::search::{AllowedFaults, SearchOptions, SearchProgress};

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

#[test]
fn a_custom_goal_outlasts_a_preset_and_a_reload() {
    let mut options = SearchOptions { preset_goal: Some("violation".into()), ..SearchOptions::default() };
    options.use_custom_goal();
    assert_eq!(options.goal(), "violation");
    options.custom_goal = "leaderless for 9s".into();
    options.preset_goal = Some("lost write".into());
    options.faults.toggle("drift");
    let mut restored = SearchOptions::parse(&options.serialize()).expect("saved options");
    assert_eq!(restored, options);
    restored.use_custom_goal();
    assert_eq!(restored.goal(), "leaderless for 9s");
}

//! The choices in the Share dialog.

use conclave_engine::scenarios::Scenario;
use conclave_state::share_choices::{Reach, ShareChoices};
use conclave_test_support::scenario_run::raft_scenario;

fn run(seed: u64) -> Reach {
    Reach::run(&Scenario { seed, ..raft_scenario() })
}

#[test]
fn each_run_keeps_its_own_choices_across_a_reload() {
    let mut choices = ShareChoices::default();
    choices.set(&run(1), "stop", "2.5s".into());
    choices.set(&run(2), "stop", "\"soon\"".into());
    choices.set(&run(1), "caption", "Two at once".into());
    let choices = ShareChoices::from_json(&choices.to_json()).expect("readable choices");
    assert_eq!([1, 2, 3].map(|seed| choices.get(&run(seed), "stop")), [Some("2.5s"), Some("\"soon\""), None]);
    assert_eq!(choices.get(&run(1), "caption"), Some("Two at once"));
}

#[test]
fn only_the_oldest_runs_are_forgotten() {
    let mut choices = ShareChoices::default();
    choices.set(&Reach::AllRuns, "theme", "dark".into());
    for seed in 0..21 {
        choices.set(&run(seed), "stop", "1s".into());
    }
    assert_eq!(choices.get(&Reach::AllRuns, "theme"), Some("dark"));
    assert_eq!([0, 1, 20].map(|seed| choices.get(&run(seed), "stop").is_some()), [false, true, true]);
}

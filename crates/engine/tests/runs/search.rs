//! Search results are deterministic, can be replayed, and violate an invariant only when a rule is disabled.

use conclave_engine::playback::Recording;
use conclave_engine::scenarios::Scenario;
use conclave_engine::search::turning_point::{ROLLOUTS, estimate_likelihoods, turning_point};
use conclave_engine::search::{Goal, Search, time_to_goal};
use conclave_engine::sim::{MINUTE, SECOND};
use conclave_formats::counterexample::Counterexample;
use conclave_formats::document::{format_scenario_json, parse_scenario, parse_search_faults, parse_search_goal};
use conclave_output::report::CounterexampleReport;

fn scenario_from(document: &str) -> Scenario {
    parse_scenario(document).expect("a scenario").scenario
}

fn new_search(document: &str, goal: Goal) -> Search {
    Search::new(scenario_from(document), goal, parse_search_faults(document).expect("valid faults"), 1)
}

/// The first run that reaches `goal` within `rounds` search rounds.
fn find_run(document: &str, goal: Goal, rounds: u64) -> Option<Scenario> {
    let search = new_search(document, goal);
    (0..rounds).find_map(|round| search.round(round, &|| true))
}

#[test]
fn minimized_counterexample_replays_and_depends_on_the_disabled_rule() {
    let document = "{ algorithm: raft, without: [no_log_check] }";
    let found = find_run(document, Goal::Violation, 8).expect("a counterexample");
    assert_eq!(Some(&found), find_run(document, Goal::Violation, 8).as_ref(), "the same seed finds the same run");
    let entries = found.script.len();
    let (minimized, at) = new_search(document, Goal::Violation).minimize(found);
    assert!(minimized.script.len() <= entries.min(6), "{} of {entries} entries are left", minimized.script.len());
    let reloaded = scenario_from(&format_scenario_json(&Recording::new(minimized)));
    assert_eq!(time_to_goal(&reloaded, Goal::Violation, MINUTE), Some(at));
    let mut all_rules = reloaded.clone();
    all_rules.set_disabled_rules(0);
    assert_eq!(time_to_goal(&all_rules, Goal::Violation, MINUTE), None);
}

/// Follower reads and snapshots are off by default. The search turns them on when the disabled rule concerns them.
#[test]
fn search_enables_the_feature_that_a_disabled_rule_protects() {
    for (rule, setting) in [("answer_before_applied", "follower_reads"), ("cut_uncommitted", "snapshot_every")] {
        let document = format!("{{ algorithm: raft, without: [{rule}] }}");
        let found = find_run(&document, Goal::Violation, 12).unwrap_or_else(|| panic!("no run without {rule}"));
        assert!(format_scenario_json(&Recording::new(found)).contains(setting), "{rule}");
        let off = if setting == "follower_reads" { "false" } else { "0" };
        let document = format!("{{ algorithm: raft, without: [{rule}], settings: {{ {setting}: {off} }} }}");
        assert_eq!(find_run(&document, Goal::Violation, 1), None, "an explicit setting takes precedence");
    }
}

#[test]
fn no_violation_is_found_with_all_rules_enabled() {
    for algorithm in ["raft", "paxos", "zab"] {
        assert_eq!(find_run(&format!("algorithm: {algorithm}"), Goal::Violation, 2), None, "{algorithm}");
    }
}

#[test]
fn search_injects_only_the_allowed_faults() {
    let document = "{ algorithm: raft, without: [forget_vote], faults: [crash, restart] }";
    let found = find_run(document, Goal::Violation, 8).expect("a counterexample");
    let actions: Vec<&str> = found.script.iter().map(|entry| entry.action.id()).collect();
    let allowed = ["crash", "restart", "request", "requests", "read"];
    assert!(actions.iter().all(|action| allowed.contains(action)), "{actions:?}");
    let errors = parse_scenario("{ algorithm: raft, faults: [crush] }").expect_err("unknown action");
    assert!(errors[0].to_string().contains("did you mean \"crash\"?"), "{}", errors[0]);
}

#[test]
fn every_goal_can_be_parsed() {
    assert_eq!(parse_search_goal("Broken promise"), Ok(Goal::Violation));
    assert_eq!(parse_search_goal("two_writers"), Ok(Goal::TwoWriters));
    assert_eq!(parse_search_goal("lost write"), Ok(Goal::LostWrite));
    assert_eq!(parse_search_goal("leaderless for 5s"), Ok(Goal::LeaderlessFor(5 * SECOND)));
    assert_eq!(parse_search_goal("split vote twice"), Ok(Goal::SplitVotes(2)));
    for condition in
        ["elected", "leader", "leaderless", "two leaders", "followed", "split vote", "quiet for 2s", "at work"]
    {
        assert!(matches!(parse_search_goal(condition), Ok(Goal::Condition(_))), "{condition}");
    }
    assert!(parse_search_goal("leaderless for 5").is_err() && parse_search_goal("quiet").is_err());
    assert!(parse_search_goal("world peace").expect_err("no goal").to_string().contains("two writers"));
}

#[test]
fn every_goal_is_reachable() {
    for goal in ["two writers", "split vote twice", "two leaders", "leaderless for 300ms", "quiet for 2s", "at work"] {
        let goal = parse_search_goal(goal).expect("a goal");
        assert!(find_run("algorithm: raft", goal, 12).is_some(), "{goal:?}");
    }
    assert!(find_run("{ algorithm: raft, without: [R-5] }", Goal::LostWrite, 12).is_some());
}

#[test]
fn counterexample_has_a_turning_point_and_an_explanation() {
    let document = "{ algorithm: raft, without: [no_log_check] }";
    let found = find_run(document, Goal::Violation, 8).expect("a run");
    let (minimized, at) = new_search(document, Goal::Violation).minimize(found);
    let likelihoods = estimate_likelihoods(&minimized, Goal::Violation, at);
    let is_uncertain = likelihoods.first().map(|likelihood| likelihood.hits < ROLLOUTS);
    assert_eq!(is_uncertain, Some(true), "without faults the violation is not certain");
    assert_eq!(likelihoods.last().map(|likelihood| (likelihood.at, likelihood.hits)), Some((at, ROLLOUTS)));
    assert!(turning_point(&likelihoods).is_some_and(|turn| turn < at));
    let counterexample =
        CounterexampleReport::new(&Counterexample::found(minimized, Goal::Violation, at), "broken promise")
            .expect("valid scenario");
    assert_eq!(
        counterexample.recording.scenario.title,
        "Loss of a committed entry with one rule disabled. Servers vote without checking the candidate's log"
    );
    assert!(counterexample.outcome.starts_with("Leader Completeness violated"));
    assert!(counterexample.steps.iter().any(|step| step.text.contains("leader")));
}

#[test]
fn search_uses_settings_changed_during_the_run() {
    let document = "{ algorithm: raft, without: [no_noop], script: [{ at: 1s, crash: 1 }],
        interventions: [{ at: 2s, tune: { heartbeat: 20ms, without: [plurality], wires.loss: 3% } }, { at: 3s, heal: true }] }";
    let recording = parse_scenario(document).unwrap_or_else(|problems| panic!("{problems:?}"));
    let expected = "{ algorithm: raft, without: [plurality], settings: { heartbeat: 20ms }, wires: { loss: 3% } }";
    let (mut cluster, mut expected) = (recording.tuned_scenario(), scenario_from(expected));
    cluster.settings.sort_by_key(|&(key, _)| key);
    expected.settings.sort_by_key(|&(key, _)| key);
    assert_eq!(cluster, expected);
}

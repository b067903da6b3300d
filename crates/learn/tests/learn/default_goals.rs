//! The goal that an exercise made from a run gets by default.

use conclave_engine::playback::Recording;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::document::parse_scenario;
use conclave_learn::exercise::{Exercise, parse_exercise};
use conclave_test_support::sweep;

/// A run of five nodes in which these actions are applied at 20 s, when every algorithm has a leader.
fn run_with(algorithm: &str, actions: &[&str]) -> Recording {
    let actions: Vec<String> = actions.iter().map(|action| format!("{{ at: 20s, {action} }}")).collect();
    let scenario = format!("{{ algorithm: {algorithm}, nodes: 5, interventions: [{}] }}", actions.join(", "));
    parse_scenario(&scenario).unwrap_or_else(|errors| panic!("{scenario}: {errors:?}"))
}

/// The exercise that a student gets if the author of `run` keeps the default goal, and that goal.
fn handed_out(run: &Recording) -> (Exercise, &'static str) {
    let draft = Exercise::from_run(run);
    let goal = *draft.suggested_goals().first().unwrap_or_else(|| panic!("no goal for {run:?}"));
    let text = Exercise::decode_url_payload(&draft.with_goals(&[goal]).to_url_payload()).expect("a complete link");
    (parse_exercise(&text).expect("a valid exercise"), goal)
}

/// Checks that the default goal accepts the author's actions, but neither an empty run nor the irrelevant actions.
#[track_caller]
fn assert_default_goal(algorithm: &str, authors: &[&str], irrelevant: &[&str]) -> &'static str {
    let (exercise, goal) = handed_out(&run_with(algorithm, authors));
    let solves = |actions: &[&str]| exercise.grade(&run_with(algorithm, actions)).failure.is_none();
    assert_eq!([authors, &[], irrelevant].map(solves), [true, false, false], "{algorithm}, {authors:?}: {goal}");
    goal
}

#[test]
fn a_fault_on_the_leader_cannot_be_answered_with_a_fault_on_a_follower() {
    for algorithm in sweep::sample(Algorithm::all().map(Algorithm::id), 8) {
        for fault in sweep::sample(["crash", "wipe", "pause", "isolate"], 3) {
            assert_default_goal(algorithm, &[&format!("{fault}: leader")], &[&format!("{fault}: follower")]);
        }
    }
}

#[test]
fn a_leader_crash_asks_for_a_failover() {
    for algorithm in Algorithm::all().map(Algorithm::id) {
        assert_eq!(handed_out(&run_with(algorithm, &["crash: leader"])).1, "1 failover", "{algorithm}");
    }
}

#[test]
fn a_transfer_asks_for_a_leader_change() {
    assert_eq!(assert_default_goal("raft", &["transfer: best"], &["transfer: leader"]), "1 leader change");
}

#[test]
fn a_lost_quorum_cannot_be_answered_with_fewer_crashes() {
    for algorithm in ["raft", "paxos", "zab"] {
        assert_default_goal(algorithm, &["crash: follower"; 3], &["crash: follower"; 2]);
    }
}

#[test]
fn a_harmless_fault_asks_the_cluster_to_survive_it() {
    assert_eq!(assert_default_goal("raft", &["crash: follower"], &["request: x=1"]), "available through 1 fault");
}

#[test]
fn a_temporary_loss_of_quorum_is_measured_from_the_first_election() {
    let outage = "{ at: 3s, crash: follower }, { at: 3s, crash: follower }, { at: 3s, crash: follower }";
    let restarts: Vec<String> = (1..=5).map(|node| format!("{{ at: 5s, restart: {node} }}")).collect();
    let scenario = format!("{{ algorithm: raft, nodes: 5, interventions: [{outage}, {}] }}", restarts.join(", "));
    let run = parse_scenario(&scenario).expect("a run");
    let goals = ["unavailable", "unavailable for 2s", "unavailable for 4s", "unavailable at the end"];
    let exercise = Exercise::from_run(&run).with_goals(&goals);
    assert_eq!(exercise.met_clauses(&run), Ok(vec![true, true, false, false]));
    assert_eq!(exercise.met_clauses(&run_with("raft", &[])), Ok(vec![false; 4]));
}

#[test]
fn a_failover_that_outlasts_the_settling_time_is_still_the_goal() {
    let scenario =
        "{ algorithm: lease, settings: { preset: kubernetes }, interventions: [{ at: 20s, crash: leader }] }";
    let run = parse_scenario(scenario).expect("a run");
    let (exercise, goal) = handed_out(&run);
    assert_eq!((goal, exercise.grade(&run).failure), ("1 failover", None));
}

#[test]
fn the_default_goal_of_a_builtin_scenario_needs_its_solution() {
    let mut with_goals = 0;
    for scenario in sweep::sample(BuiltinScenario::all(), 8) {
        let draft = Exercise::from_run(&Recording::new(scenario.scenario()));
        let Some(&goal) = draft.suggested_goals().first() else { continue };
        let exercise = draft.with_goals(&[goal]);
        let runs = [exercise.solution_run().expect("a solution"), exercise.baseline_run(exercise.base.seed)];
        assert_eq!(runs.map(|run| exercise.grade(&run).failure.is_none()), [true, false], "{}: {goal}", scenario.id);
        with_goals += 1;
    }
    assert!(with_goals >= sweep::size(1, 10), "only {with_goals} scenarios have a goal");
}

mod long {
    use super::*;

    #[test]
    fn a_split_vote_by_chance_is_not_the_default() {
        let crash = |seed: u64| {
            let mut run = run_with("raft", &["crash: leader"]);
            run.scenario.seed = seed;
            Exercise::from_run(&run).suggested_goals()
        };
        let goals = (1..500).map(crash).find(|goals| goals.contains(&"split vote")).expect("a seed with a split vote");
        assert_eq!(goals[0], "1 failover");
    }
}

//! Goals reject lazy answers (irrelevant, repeated or last-moment faults) and accept honest ones.

use crate::exercises::{load_exercise, load_index};
use conclave_engine::playback::Recording;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_formats::document::parse_scenario;
use conclave_learn::exercise::{Exercise, parse_exercise};
use conclave_test_support::sweep;

/// An answer that adds these YAML entries to the exercise's script.
fn answer(exercise: &Exercise, entries: &str) -> Recording {
    let (algorithm, nodes) = (exercise.base.algorithm.id(), exercise.base.nodes);
    let document = format!("{{ algorithm: {algorithm}, nodes: {nodes}, script: [{entries}] }}");
    let added = parse_scenario(&document).unwrap_or_else(|errors| panic!("{entries}: {errors:?}"));
    let mut run = exercise.baseline_run(exercise.base.seed);
    run.scenario.script.extend(added.scenario.script);
    run
}

fn passes(exercise: &Exercise, entries: &str) -> bool {
    exercise.grade(&answer(exercise, entries)).failure.is_none()
}

/// Script entries that run `actions` 4 seconds apart.
fn spaced(actions: &[&str]) -> String {
    let entry = |(index, action)| format!("{{ at: {}s, {action} }}", 4 * (index + 1));
    actions.iter().enumerate().map(entry).collect::<Vec<_>>().join(", ")
}

fn custom(goal: &str) -> Exercise {
    let file = format!("{{ base: {{ algorithm: raft, nodes: 5 }}, goal: {goal} }}");
    parse_exercise(&file).unwrap_or_else(|errors| panic!("{errors:?}"))
}

#[test]
fn no_exercise_is_solved_by_irrelevant_or_repeated_faults() {
    let instantly_repaired = |fault: &str, repair: &str| {
        [4, 8, 12, 16].map(|at| format!("{{ at: {at}s, {fault} }}, {{ after: 1ms, {repair} }}")).join(", ")
    };
    let lazy_answers = [
        spaced(&["crash: store", "restart: store", "crash: store", "restart: store", "crash: store"]),
        spaced(&["isolate: store"]),
        spaced(&["isolate: store", "heal: true", "isolate: store", "heal: true", "isolate: store"]),
        spaced(&["heal: true", "restart: 1", "resume: 1", "request: x"]),
        spaced(&["crash: follower"]),
        spaced(&["pause: follower"]),
        instantly_repaired("pause: leader", "resume: leader"),
        instantly_repaired("isolate: follower", "heal: true"),
    ];
    // Repeating a fault on one node, or piling faults onto it, must be worth no more than the first fault.
    let repeats =
        [["crash"; 3], ["pause"; 3], ["isolate"; 3], ["pause", "isolate", "crash"], ["pause", "crash", "crash"]];
    let mut accepted = Vec::new();
    for summary in sweep::sample(load_index(), 5) {
        let exercise = load_exercise(&summary.id);
        let mut answers = lazy_answers.to_vec();
        for (faults, node) in
            repeats.iter().flat_map(|faults| (1..=exercise.base.nodes).map(move |node| (faults, node)))
        {
            let actions = faults.map(|fault| format!("{fault}: {node}"));
            if !passes(&exercise, &spaced(&[&actions[0]])) {
                answers.push(spaced(&actions.each_ref().map(String::as_str)));
            }
        }
        answers.retain(|entries| passes(&exercise, entries));
        accepted.extend(answers.iter().map(|entries| format!("{}: {entries}", summary.id)));
    }
    assert!(accepted.is_empty(), "{}", accepted.join("\n"));
}

/// A late fault may solve an exercise, but only if it would also do so in a much longer run.
#[test]
fn no_exercise_is_solved_by_the_timing_of_a_last_moment_fault() {
    for summary in load_index() {
        let exercise = load_exercise(&summary.id);
        let end = exercise.end_time(&exercise.baseline_run(exercise.base.seed));
        let longer = Exercise { until: end + 37 * SECOND, ..exercise.clone() };
        let at = (end - 100 * MILLISECOND) / MILLISECOND;
        for fault in ["crash: leader", "pause: leader", "isolate: leader", "timeout_now: follower"] {
            for entry in ["at", "after"].map(|trigger| format!("{{ {trigger}: {at}ms, {fault} }}")) {
                assert!(!passes(&exercise, &entry) || passes(&longer, &entry), "{}: {entry}", summary.id);
            }
        }
    }
}

#[test]
fn only_faults_that_affect_the_cluster_count_as_survived() {
    let exercise = custom("available through 2 faults");
    for (actions, counts) in [
        (&["crash: 1", "crash: 2"][..], true),
        (&["isolate: 1", "heal: true", "isolate: 1"], true),
        (&["drift: 1, rate: 5%", "drift: 2, rate: 5%"], true),
        (&["timeout_now: follower", "timeout_now: follower"], true),
        (&["crash: 1", "crash: store"], false),
        (&["crash: 1", "wipe: 1"], false),
        (&["crash: 1", "isolate: 1"], false),
        (&["crash: 1", "drift: 1, rate: 5%"], false),
        (&["isolate: 1", "cut: { from: 1, to: 2 }"], false),
        (&["partition: [[1, 2], [3, 4, 5]]", "partition: [[3, 4, 5], [1, 2]]"], false),
        (&["drift: 1, rate: 5%", "drift: 1, rate: 5%"], false),
        (&["resign: follower", "resign: follower"], false),
        // The paused followers still name the leader, but it has lost its quorum.
        (&["pause: 2", "pause: 3", "pause: 4", "pause: 5"], false),
    ] {
        assert_eq!(passes(&exercise, &spaced(actions)), counts, "{actions:?}");
    }
}

#[test]
fn goals_check_what_the_task_asks() {
    for (id, actions, is_solution) in [
        ("ring-two-leaders", &["partition: [[1, 2], [3, 4, 5]]"][..], false),
        ("free-lock", &["crash: s1"], false),
        ("ring-gap", &["crash: 1", "restart: 1", "crash: 1"], false),
        ("ring-gap", &["crash: 1", "crash: 2"], true),
        ("zab-two-gone", &["crash: follower", "crash: follower"], false),
        ("zab-two-gone", &["crash: leader", "crash: follower"], false),
        ("zab-two-gone", &["crash: leader", "restart: leader", "crash: leader"], true),
        ("zab-two-gone", &["pause: leader", "heal: true", "heal: true", "heal: true", "crash: leader"], true),
        ("next-in-line", &["crash: follower", "crash: follower"], false),
        ("next-in-line", &["crash: leader", "heal: true", "crash: leader"], true),
        ("two-leaders", &["isolate: follower", "partition: [[], [leader]]"], false),
        ("paxos-old-leader", &["pause: follower", "isolate: leader"], false),
        ("three-faults", &["crash: follower", "crash: follower", "restart: follower", "crash: follower"], true),
    ] {
        assert_eq!(passes(&load_exercise(id), &spaced(actions)), is_solution, "{id}: {actions:?}");
    }
}

#[test]
fn a_timeout_that_is_shortened_only_for_the_crash_is_rejected() {
    let exercise = load_exercise("time-outs");
    let tune = |at: &str, range: &str| format!("{{ at: {at}, tune: {{ election_timeout: [{range}] }} }}");
    assert!(passes(&exercise, &tune("30s", "2s, 4s")));
    let trick = answer(&exercise, &[tune("39s", "2s, 4s"), tune("46s", "10s, 20s")].join(", "));
    assert_eq!(exercise.met_clauses(&trick), Ok(vec![true, true, false]));
}

#[test]
fn an_exercise_can_last_at_most_an_hour() {
    let parse =
        |until: &str| parse_exercise(&format!("{{ base: {{ algorithm: raft }}, goal: leader, until: {until} }}"));
    assert_eq!(parse("60min").map(|exercise| exercise.until), Ok(3_600 * SECOND));
    assert!(parse("61min").is_err_and(|errors| errors[0].to_string().contains("at most one hour")));
}

mod long {
    use super::*;

    #[test]
    fn every_action_is_followed_by_the_settling_time_however_it_is_timed() {
        let (leaderless, failover) = (custom("leaderless at the end"), custom("1 failover"));
        for entries in [
            "{ at: 9.9s, crash: leader }",
            "{ after: 9.9s, crash: leader }",
            "{ after: 25s, crash: leader }",
            "{ at: 5s, heal: true }, { after: 9.9s, heal: true }, { after: 9.9s, crash: leader }",
            "{ when: elected, heal: true }, { after: 20s, heal: true }, { when: leader, crash: leader }",
            "{ when: quiet for 9.6s, crash: leader }",
            "{ at: 3599.9s, crash: leader }",
        ] {
            assert!(!passes(&leaderless, entries), "{entries}");
            assert!(passes(&failover, entries), "{entries}");
        }
        for entries in ["{ at: 3601s, crash: leader }", "{ after: 2h, crash: leader }"] {
            let failure = failover.grade(&answer(&failover, entries)).failure;
            assert!(failure.is_some_and(|reason| reason.contains("too long")), "{entries}");
        }
    }
}

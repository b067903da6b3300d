//! Every exercise is solved at par by its reference solution, and none is solved by doing nothing.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "reads asset files and prints results")]

use conclave_engine::playback::UserAction;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MILLISECOND, SECOND, Target, Value};
use conclave_formats::document::parse_scenario;
use conclave_learn::exercise::{
    ClauseState, Exercise, ExerciseSummary, Outcome, ProgressTracker, next_exercise, parse_exercise, parse_index,
};
use conclave_test_support::repo;

pub fn load_index() -> Vec<ExerciseSummary> {
    parse_index(&repo::read("assets/exercises/index.en.json")).expect("valid index")
}

pub fn load_exercise(id: &str) -> Exercise {
    let text = repo::read(&format!("assets/exercises/{id}.en.json"));
    parse_exercise(&text).unwrap_or_else(|problems| panic!("{id}: {problems:?}"))
}

/// Set `EXERCISE=id` to check a single exercise.
#[test]
fn solutions_meet_par_and_doing_nothing_fails() {
    let only = std::env::var("EXERCISE").ok();
    let mut problems = Vec::new();
    for summary in load_index().iter().filter(|summary| only.as_ref().is_none_or(|id| *id == summary.id)) {
        let exercise = load_exercise(&summary.id);
        let solution = exercise.solution_run().unwrap_or_else(|| panic!("{}: no solution", summary.id));
        let grade = exercise.grade(&solution);
        if let Some(problem) = grade.failure {
            problems.push(format!("{}: {problem}", summary.id));
        }
        if Some(grade.faults) != exercise.par {
            problems.push(format!("{}: {} faults, and par is {:?}", summary.id, grade.faults, exercise.par));
        }
        // Doing nothing must fail for any seed that a student might get.
        for seed in [exercise.base.seed, 2, 3, 4, 5] {
            if exercise.evaluate(&exercise.baseline_run(seed)).is_ok() {
                problems.push(format!("{}: seed {seed} reaches the goal without any action", summary.id));
            }
        }
        let seeds = (2..=11).filter(|&seed| {
            let mut other = solution.clone();
            other.scenario.seed = seed;
            exercise.evaluate(&other).is_ok()
        });
        println!("{}: solved with {} of 10 other seeds", summary.id, seeds.count());
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn exercises_cover_all_levels_and_algorithms() {
    let summaries = load_index();
    assert!(summaries.len() >= 20);
    for level in 1..=3 {
        assert!(summaries.iter().filter(|summary| summary.level == level).count() >= 5, "level {level}");
    }
    for algorithm in Algorithm::all() {
        assert!(summaries.iter().any(|summary| summary.algorithm == algorithm.id()), "none for {}", algorithm.id());
    }
    for summary in &summaries {
        let exercise = load_exercise(&summary.id);
        let expected = (exercise.title, exercise.about, exercise.level, exercise.base.algorithm.id());
        assert_eq!((summary.title.clone(), summary.about.clone(), summary.level, summary.algorithm.as_str()), expected);
        assert!(exercise.hints.len() >= 2 && exercise.allow.is_some(), "{}", summary.id);
    }
}

#[test]
fn timeout_exercise_rejects_too_short_and_too_long_timeouts() {
    let exercise = load_exercise("time-outs");
    let problem_with = |low: u64, high: u64| {
        let mut submission = exercise.baseline_run(exercise.base.seed);
        let field = submission
            .scenario
            .algorithm
            .fields()
            .iter()
            .find(|field| field.id == "election_timeout")
            .expect("a setting");
        submission.scenario.settings.push((field.key, Value::Range(low * MILLISECOND, high * MILLISECOND)));
        exercise.grade(&submission).failure
    };
    assert_eq!(problem_with(2_000, 4_000), None);
    assert!(problem_with(300, 600).is_some_and(|reason| reason.contains("healthy leader is forced to step down")));
    assert!(problem_with(8_000, 12_000).is_some_and(|reason| reason.contains("failover takes less than")));
}

#[test]
fn exercise_created_from_a_run_round_trips_through_url_and_file() {
    let original = load_exercise("two-leaders");
    let run = original.solution_run().expect("a solution");
    let created = Exercise::from_run(&run);
    assert!(created.suggested_goals().contains(&"two leaders"));
    let created = created.with_goals(&["two leaders"]);
    assert_eq!((created.par, created.grade(&run).failure), (Some(1), None));
    let handout = parse_exercise(&Exercise::decode_url_payload(&created.to_url_payload()).expect("complete payload"))
        .expect("an exercise");
    assert_eq!((handout.solution.clone(), handout.grade(&run).failure), (None, None));
    let reloaded = parse_exercise(&created.to_json()).unwrap_or_else(|problems| panic!("{problems:?}"));
    assert_eq!(reloaded.solution_run(), created.solution_run());
    assert!(Exercise::decode_url_payload(&created.to_url_payload()[..40]).is_err());
}

#[test]
fn exercise_can_be_created_from_a_fully_scripted_run() {
    let document = r#"{ "algorithm": "raft", "nodes": 5, "script": [{ "when": "elected", "isolate": "leader" }] }"#;
    let created = Exercise::from_run(&parse_scenario(document).expect("a run"));
    assert!(created.suggested_goals().contains(&"two leaders"));
    let created = created.with_goals(&["two leaders"]);
    assert_eq!((created.par, created.base.script.len()), (Some(1), 0));
    assert_eq!(created.grade(&created.solution_run().expect("a solution")).failure, None);
}

#[test]
fn progress_is_tracked_during_playback() {
    let exercise = load_exercise("two-leaders");
    let mut tracker = ProgressTracker::default();
    let before = tracker.update(&exercise, &exercise.baseline_run(exercise.base.seed), 2 * SECOND);
    assert_eq!((before.outcome, before.faults, before.states[0]), (Outcome::InProgress, 0, ClauseState::Open));
    let mut run = exercise.solution_run().expect("a solution");
    assert_eq!(tracker.update(&exercise, &run, 3 * SECOND).outcome, Outcome::InProgress);
    let after = tracker.update(&exercise, &run, 9 * SECOND);
    assert!(after.outcome == Outcome::Solved && after.is_reference_solution);
    assert_eq!(after.states, [ClauseState::Reached; 2]);
    run.actions[0].fault = Fault::Crash(Target::Leader);
    let outcome = tracker.update(&exercise, &run, 9 * SECOND).outcome;
    assert!(matches!(outcome, Outcome::Rejected(reason) if reason.contains("crash")));
}

#[test]
fn progress_gives_the_graders_verdict_without_waiting_for_the_end_of_the_run() {
    let exercise = load_exercise("no-majority");
    let mut tracker = ProgressTracker::default();
    let mut run = exercise.solution_run().expect("a solution");
    let (first_crash, last_crash) = (run.actions[0].at, run.actions[2].at);
    assert_eq!(tracker.update(&exercise, &run, first_crash).outcome, Outcome::InProgress);
    assert_eq!(tracker.update(&exercise, &run, last_crash).outcome, Outcome::Solved);
    // After one crash, the cluster is leaderless only until the next election.
    run.actions.truncate(1);
    let reason = exercise.grade(&run).failure.expect("a failure");
    assert_eq!(tracker.update(&exercise, &run, first_crash).outcome, Outcome::WillFail(reason));
    assert_eq!(tracker.update(&exercise, &run, last_crash).outcome, Outcome::InProgress);
}

#[test]
fn the_last_exercise_leads_to_the_first_unsolved_one() {
    let index = load_index();
    let (first, second, last) = (&index[0], &index[1], &index[index.len() - 1]);
    assert_eq!(next_exercise(&index, &first.id, |_| true), Some(second));
    assert_eq!(next_exercise(&index, &last.id, |id| id == first.id), Some(second));
    assert_eq!(next_exercise(&index, &last.id, |id| id != last.id), None);
}

#[test]
fn an_answer_whose_link_reads_fencing_as_auto_has_not_changed_it() {
    let run = |fencing: &str| {
        format!(
            "{{ algorithm: lease, work: {{ job: database }}, store: {{ fencing: {fencing} }}, \
             script: [{{ at: 1s, tune: {{ store.fencing: {fencing} }} }}"
        )
    };
    let text = format!("{{ title: Fence, base: {}] }}, allow: [pause, resume], goal: store.refused >= 1 }}", run("on"));
    let exercise = parse_exercise(&text).expect("a valid exercise");
    let faults = "{ when: at work, pause: leader }, { after: 6s, resume: old leader }";
    let answer = parse_scenario(&format!("{}, {faults}] }}", run("auto")));
    assert_eq!(exercise.grade(&answer.expect("a valid scenario")).failure, None);

    let text = format!("{{ base: {}] }}, allow: [pause, resume], goal: store corrupted }}", run("auto"));
    let answer = parse_scenario(&format!("{}, {faults}] }}", run("on"))).expect("a valid scenario");
    assert_eq!(parse_exercise(&text).expect("a valid exercise").grade(&answer).failure, None);
}

#[test]
fn isolating_a_node_counts_as_a_partition_unless_it_is_listed() {
    let isolating = load_exercise("two-leaders").solution_run().expect("a solution");
    let failure = |allow: &str| {
        let allow = parse_exercise(&format!("{{ base: {{ algorithm: raft }}, allow: {allow}, goal: two leaders }}"));
        let exercise = Exercise { allow: allow.expect("a valid exercise").allow, ..load_exercise("two-leaders") };
        let mut run = isolating.clone();
        run.actions[0].fault = Fault::Isolate(Target::Leader);
        exercise.grade(&run).failure
    };
    assert_eq!(failure("{ partition: 1 }"), None);
    for allow in ["{ partition: 0 }", "{ partition: 1, isolate: 0 }", "crash"] {
        assert!(failure(allow).is_some(), "{allow}");
    }
}

#[test]
fn an_exercise_that_was_made_step_by_step_is_solved_that_way() {
    let mut run = parse_scenario("{ algorithm: raft, nodes: 5 }").expect("a run");
    let action = |fault| UserAction { at: 0, after_steps: 0, fault };
    let untouched = run.clone();
    run.actions = vec![action(Fault::TimeoutNow(Target::Leader)); 2];
    let all_at_once = run.clone();
    assert!(!Exercise::from_run(&run).is_step_by_step());
    run.actions.push(action(Fault::Flush(Target::Leader)));
    let payload = Exercise::from_run(&run).with_goals(&["split vote"]).to_url_payload();
    let handout = parse_exercise(&Exercise::decode_url_payload(&payload).expect("a payload")).expect("an exercise");
    assert!(handout.is_step_by_step() && handout.starts_paused());
    assert!(handout.refusal(&untouched, &all_at_once).is_some());
    assert_eq!(handout.refusal(&all_at_once, &run), None);
}

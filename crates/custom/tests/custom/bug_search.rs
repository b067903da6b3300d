//! "Find my bug" finds common mistakes, and raises no alarm for correct code.

use crate::variants::{BULLY, correct_rafts, edit, mistakes};
use crate::{load, script};
use conclave_custom::bug_search::{Bug, BugKind, BugSearch, DEFAULT_ROUNDS, RUNS_PER_ROUND, SearchOutcome};
use conclave_custom::samples::RAFT;
use conclave_engine::playback::Recording;
use conclave_engine::search::{Goal, time_to_goal};
use conclave_engine::sim::{MINUTE, SECOND};
use conclave_formats::document::{format_scenario_json, parse_scenario};
use conclave_test_support::sweep;

const COUNT_ONCE: &str = "if (node.memory.votes.includes(from)) return;";

fn search(code: &str) -> BugSearch {
    BugSearch::new(load(code).expect("valid code"), 1)
}

#[track_caller]
fn find(code: &str) -> Bug {
    search(code).run(DEFAULT_ROUNDS).bug.expect("a bug")
}

fn assert_found(mistakes: impl Iterator<Item = (String, BugKind, String)>) {
    let mut problems = Vec::new();
    for (name, kind, code) in mistakes {
        let SearchOutcome { runs, bug } = search(&code).run(DEFAULT_ROUNDS);
        let found = bug.as_ref().map(|bug| (bug.kind, bug.scenario.script.len()));
        if !found.is_some_and(|(found, faults)| found == kind && faults <= 8) {
            problems.push(format!("{name}: {found:?} after {runs} runs"));
        }
        assert!(
            bug.iter().all(|bug| parse_scenario(&format_scenario_json(&Recording::new(bug.scenario.clone())))
                .is_ok_and(|file| file.scenario == bug.scenario)),
            "{name}"
        );
        // The engine's own monitor sees the same violation at the same time.
        if let Some(bug) = bug.filter(|bug| bug.kind != BugKind::NoLeader) {
            assert_eq!(time_to_goal(&bug.scenario, Goal::Violation, MINUTE), Some(bug.at), "{name}");
        }
    }
    assert!(problems.is_empty(), "{problems:?}");
}

fn assert_no_alarm(rounds: u64) {
    for (name, code) in sweep::sample(correct_rafts().into_iter().chain([("bully", BULLY.into())]), 6) {
        let SearchOutcome { runs, bug } = search(&code).run(rounds);
        assert!(bug.is_none() && runs > RUNS_PER_ROUND / 2, "{name}: {runs} runs, {bug:?}");
    }
}

/// The styles rotate, because the stride is one more than their number.
#[test]
fn common_mistakes_are_found_with_few_faults() {
    assert_found(sweep::sample(mistakes().into_iter().step_by(6), 8));
}

#[test]
fn correct_code_raises_no_alarm() {
    assert_no_alarm(1);
}

#[test]
#[ignore = "takes a minute or two"]
fn every_mistake_is_found_in_every_style() {
    assert_found(mistakes().into_iter());
}

#[test]
#[ignore = "takes a minute or two"]
fn correct_code_raises_no_alarm_in_a_full_search() {
    assert_no_alarm(DEFAULT_ROUNDS);
}

#[test]
fn a_fixed_timeout_needs_no_faults() {
    let SearchOutcome { runs, bug } = search(&edit(RAFT, &[("150, 300", "200")])).round(0);
    let bug = bug.expect("a bug");
    assert_eq!((runs, bug.scenario.nodes, bug.scenario.script.len()), (1, 3, 0));
    assert!(bug.description.ends_with("no candidate wins."), "{}", bug.description);
    assert!(time_to_goal(&bug.scenario, Goal::LeaderlessFor(10 * SECOND), MINUTE).is_some());
}

#[test]
fn a_script_that_never_takes_a_step_is_judged() {
    let bug = find(&script("node.missing();", "", ""));
    assert_eq!((bug.kind, bug.at, bug.line), (BugKind::RuntimeError, 0, Some(3)));
    let bug = find(&script("", "", ""));
    assert!(bug.description.ends_with("nothing will ever happen again."), "{}", bug.description);
}

mod long {
    use super::*;

    #[test]
    fn a_lossy_round_finds_a_bug_that_needs_many_reordered_messages() {
        let code = edit(
            RAFT,
            &[
                ("message.term === node.disk.term && canVote", "canVote"),
                ("term: node.disk.term, granted }", "term: message.term, granted }"),
                ("150, 300", "120 + 40 * node.id"),
            ],
        );
        assert_eq!(search(&code).round(2).bug.map(|bug| bug.kind), Some(BugKind::TwoLeaders));
    }

    #[test]
    fn a_round_does_not_depend_on_earlier_rounds() {
        let search = search(&edit(RAFT, &[(COUNT_ONCE, "")]));
        let first = search.round(3);
        search.round(0);
        assert_eq!(search.round(3), first);
    }

    #[test]
    fn a_counterexample_is_rerun_on_edited_code() {
        let buggy = edit(RAFT, &[(COUNT_ONCE, "")]);
        let bug = find(&buggy);
        let reordered =
            edit(&buggy, &[("RequestVote: \"ask\", Vote: \"vote\"", "Vote: \"vote\", RequestVote: \"ask\"")]);
        assert_eq!(search(&reordered).rerun(&bug.scenario).map(|again| again.at), Some(bug.at));
        assert_eq!(search(RAFT).rerun(&bug.scenario), None);
    }
}

//! Every rule that can be disabled has a counterexample that shows its harm, its cause and the fix.

use conclave_engine::playback::player::Moment;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::search::{Goal, Search, reported_violation};
use conclave_engine::sim::{DEFAULT_CAPACITY, SECOND, Simulation, Verdict};
use conclave_formats::RunSource;
use conclave_formats::counterexample::{
    Counterexample, Damage, ExampleError, Harm, HarmView, RuleStep, builtin_example, preferred_goal, starter_rules,
};
use conclave_formats::document::{find_rule_mask, format_scenario_json, parse_scenario};
use conclave_output::report::{CounterexampleReport, replay_to};
use conclave_test_support::sweep;
use conclave_text::Words;

fn scenario_from(document: &str) -> Scenario {
    parse_scenario(document).expect("a scenario").scenario
}

fn example_report(algorithm: &str, rule: &str) -> CounterexampleReport {
    let algorithm = Algorithm::by_id(algorithm).expect("an algorithm");
    let example = builtin_example(algorithm, find_rule_mask(rule, algorithm).expect("a rule")).expect("an example");
    CounterexampleReport::new(&example, "violation").expect("a valid scenario")
}

/// The report as the command line prints it, without times.
fn to_text(report: &CounterexampleReport) -> String {
    let steps = report.steps.iter().flat_map(|step| [vec![step.text.clone()], report.rule_notes(step)].concat());
    let lines: Vec<String> = [report.title.clone()].into_iter().chain(steps).chain([report.conclusion()]).collect();
    lines.join("\n")
}

fn shows(harm: Harm, sim: &dyn Simulation) -> bool {
    match harm {
        Harm::Goal(Goal::Property { id, .. }) => sim
            .invariants()
            .iter()
            .any(|status| status.invariant.id == id && matches!(status.verdict, Verdict::Violated(_))),
        Harm::Goal(goal) => panic!("{goal:?} names no property"),
        Harm::Symptom(symptom) => symptom.describe(sim).is_some(),
    }
}

/// Returns what is wrong with a rule's example.
fn problems(example: &Counterexample, rule: &str) -> Vec<&'static str> {
    let words = Words::for_algorithm(example.scenario.algorithm.id());
    let report = CounterexampleReport::new(example, "violation").expect("a valid scenario");
    let pair = RunSource::parse(report.comparison_url.as_ref().expect("a comparison")).expect("a valid URL");
    let stop = Moment { at: pair.view.stop.expect("a stop time"), steps: u64::MAX };
    let [disabled, enabled] =
        [0, 1].map(|side| replay_to(&pair.recordings[side], stop, DEFAULT_CAPACITY).expect("a run"));
    let saved = RunSource::parse(&format_scenario_json(&report.recording)).expect("a valid file");
    let names_rule =
        |step| report.rule_notes(step).first().is_some_and(|note| note.contains(&words.name("switch", rule)));
    // A symptom, such as an outage, is visible in itself. A violation needs a consequence.
    let shows_damage = |sim: &dyn Simulation| match (example.harm, &report.consequence) {
        (Harm::Symptom(symptom), _) => symptom.describe(sim).is_some(),
        (_, consequence) => consequence.as_ref().is_some_and(|found| found.damage.describe(&words, sim).is_some()),
    };
    let checks = [
        (stop.at == report.end && shows_damage(disabled.as_ref()), "the run ends without visible damage"),
        (!shows_damage(enabled.as_ref()), "the damage also occurs with the rule enabled"),
        (to_text(&report).matches(&report.outcome).count() == 1, "the outcome isn't reported exactly once"),
        (report.steps.is_sorted_by_key(|step| step.at), "the steps are out of order"),
        (words.find(&format!("switch.{rule}")).is_some(), "the switch has no title"),
        (!report.title.contains("violated") && !to_text(&report).contains('_'), "the text leaks an ID"),
        (report.property.is_some(), "no property is named"),
        (report.steps.iter().filter(|step| names_rule(step)).count() == 1, "no step names the rule"),
        (pair.recordings[0].scenario.script == pair.recordings[1].scenario.script, "the faults differ"),
        (!pair.recordings[1].disabled_rules().contains(&rule), "the rule is disabled on the right"),
        (shows(example.harm, disabled.as_ref()), "the left side doesn't show the harm"),
        (!shows(example.harm, enabled.as_ref()), "the right side shows the harm"),
        (reported_violation(enabled.as_ref()).is_none(), "the right side violates a property"),
        (saved.end_moment(&saved.recordings[0]).expect("an end").at >= report.end, "the saved file stops early"),
    ];
    checks.into_iter().filter(|(passed, _)| !passed).map(|(_, problem)| problem).collect()
}

#[test]
fn every_rule_has_a_counterexample_that_shows_its_cause_and_visible_damage() {
    let (mut failures, mut harmless) = (Vec::new(), Vec::new());
    for algorithm in Algorithm::all() {
        for (index, rule) in algorithm.switches().iter().enumerate() {
            match builtin_example(algorithm, 1 << index) {
                Ok(_) if index % sweep::size(6, 1) != 0 => {}
                Ok(example) => {
                    failures.extend(problems(&example, rule.id).into_iter().map(|problem| (rule.id, problem)))
                }
                Err(_) => harmless.push(rule.id),
            }
        }
    }
    assert_eq!(failures, []);
    // examples/raft.yaml explains this exception.
    assert_eq!(harmless, ["commit_to_own_end"]);
}

#[test]
fn every_algorithm_suggests_three_rules_whose_examples_disable_nothing_else() {
    for algorithm in Algorithm::all() {
        let starters: std::collections::BTreeSet<usize> = starter_rules(algorithm).into_iter().collect();
        assert_eq!(starters.len(), 3, "{}", algorithm.id());
        for index in starters {
            let example = builtin_example(algorithm, 1 << index).expect("an example");
            assert_eq!(example.scenario.disabled_rule_mask(), 1 << index);
        }
    }
}

#[test]
fn a_forgotten_vote_plays_through_to_two_leaders() {
    let report = example_report("raft", "forget_vote");
    let text = to_text(&report);
    let story = [
        "N2 grants its vote to N1",
        "N2 restarts and has forgotten its vote for N1.",
        "One vote per term violated",
        "N3 becomes the leader in term 1.",
        "Split brain: N1 and N3 are acting as leader at the same time, in term 1.",
    ];
    assert!(story.map(|line| text.find(line).unwrap_or_else(|| panic!("no {line:?} in:\n{text}"))).is_sorted());
    assert_eq!(report.end, 270_000);
    // This example restarts a server that has persisted its vote.
    assert!(!to_text(&example_report("raft", "members_once_committed")).contains("forgotten"));
}

#[test]
fn the_consequence_is_the_most_serious_damage() {
    let expected = [
        ("raft", "no_log_check", Damage::LostWrite),
        ("raft", "lead_before_writing", Damage::LostWrite),
        ("raft", "count_old_terms", Damage::DivergedReplicas),
        ("zab", "no_truncation", Damage::StaleRead),
        ("paxos", "promises_forgotten", Damage::ConflictingWrites),
        ("paxos", "counted_by_value", Damage::ConflictingDecisions),
        ("appointed", "same_epoch", Damage::LeadersInOneTerm),
        ("lease", "never_give_up", Damage::TwoLeaders),
        ("ring", "no_replacing", Damage::WrongLeader),
        ("zookeeper", "no_guid", Damage::Outage),
    ];
    for (algorithm, rule, damage) in expected {
        assert_eq!(example_report(algorithm, rule).consequence.map(|found| found.damage), Some(damage), "{rule}");
    }
}

#[test]
fn every_guaranteed_property_has_a_plain_title() {
    for algorithm in Algorithm::all() {
        let words = Words::for_algorithm(algorithm.id());
        let document = format!("{{ algorithm: {}, work: {{ job: database }} }}", algorithm.id());
        let simulation = scenario_from(&document).open().expect("a valid scenario");
        for status in simulation.invariants().iter().filter(|status| status.invariant.guaranteed) {
            assert!(words.find(&format!("harm.{}", status.invariant.id)).is_some(), "{}", status.invariant.id);
        }
    }
}

#[test]
fn reports_show_the_harm_that_the_switch_names() {
    let double_vote = example_report("raft", "forget_vote");
    assert_eq!((double_vote.outcome.contains("N2 voted for both"), double_vote.view), (true, HarmView::Votes));
    let lost_entry = example_report("raft", "no_log_check");
    assert_eq!((lost_entry.property.as_deref(), lost_entry.view), (Some("Leader Completeness"), HarmView::Logs));
    assert!(to_text(&lost_entry).contains("N1 advances its commit index to 2"));
    // The rule applies to N3's request. It would have changed nothing in N1's earlier election.
    assert_eq!(lost_entry.rule_step.expect("a step").trigger.at, 510_000);
    assert_eq!(example_report("zookeeper", "session_token").view, HarmView::Store);
    let raft = Algorithm::by_id("raft").expect("an algorithm");
    assert_eq!(builtin_example(raft, 0b11).err(), Some(ExampleError::NotOneRule));
}

#[test]
fn search_prefers_the_harm_that_the_switch_names() {
    let find = |rule: &str| {
        let scenario = scenario_from(&format!("{{ algorithm: raft, without: [{rule}] }}"));
        let preferred = preferred_goal(&scenario, Goal::Violation);
        let search = Search::new(scenario, Goal::Violation, Vec::new(), 1).preferring(preferred);
        let (minimized, end) = search.minimize((0..).find_map(|round| search.round(round, &|| true)).expect("a run"));
        CounterexampleReport::new(&Counterexample::found(minimized, Goal::Violation, end), "violation")
            .expect("a report")
    };
    let double_vote = find("forget_vote");
    assert_eq!(double_vote.property.as_deref(), Some("One vote per term"));
    assert!(double_vote.rule_step.is_some());
    let two_sides = find("plurality").recording;
    let actions: Vec<&str> = two_sides.scenario.script.iter().map(|entry| entry.action.id()).collect();
    assert!(actions.iter().any(|action| ["partition", "isolate", "cut"].contains(action)), "{actions:?}");
}

#[test]
fn outcome_that_the_rule_would_not_prevent_is_not_blamed_on_it() {
    let document = "{ algorithm: raft, without: [no_log_check], script: [{ at: 1s, isolate: leader }] }";
    let goal = conclave_formats::document::parse_search_goal("two leaders").expect("a goal");
    let found = Counterexample::found(scenario_from(document), goal, 2 * SECOND);
    let report = CounterexampleReport::new(&found, "two leaders").expect("a valid scenario");
    assert!(report.rule_step.is_none());
    assert!(report.verdict().is_some_and(|verdict| verdict.contains("also happens")));
}

#[test]
fn saved_counterexample_runs_past_the_default_duration_to_its_violation() {
    let end = |without: &str| {
        let document = format!("{{ algorithm: kafka, without: [{without}], script: [{{ at: 12s, crash: 1 }}] }}");
        let source = RunSource::parse(&document).expect("a scenario");
        source.end_moment(&source.recordings[0]).expect("an end").at
    };
    assert!(end("same_epoch") > 12 * SECOND);
    assert_eq!(end("no_truncation"), 10 * SECOND, "a run without a violation keeps the default duration");
}

#[test]
fn a_violation_does_not_set_a_node_or_a_ballot_against_itself() {
    let twice = example_report("raft", "lead_before_writing");
    assert_eq!(twice.outcome, "Election Safety violated: N1 was elected leader twice in term 1.");
    assert!(example_report("raft", "plurality").outcome.contains("N3 and N1 were both elected"));
    let two_values = example_report("paxos", "promises_forgotten");
    assert!(two_values.outcome.ends_with("chosen for slot 1. Each was accepted by a majority."));
    assert_eq!(two_values.view, HarmView::Values);
    assert!(!to_text(&example_report("paxos", "ballots_shared")).contains("N0"));
}

#[test]
fn a_comparison_diverges_where_the_enabled_rule_rejects_the_vote() {
    let algorithm = Algorithm::by_id("raft").expect("an algorithm");
    let rule = find_rule_mask("no_log_check", algorithm).expect("a rule");
    let example = builtin_example(algorithm, rule).expect("an example");
    let (words, enabled) = (Words::for_algorithm("raft"), example.with_rules_enabled());
    let step = RuleStep::first_between(&words, &example.scenario, &enabled, example.end).expect("a difference");
    assert!(step.with_rule.is_some_and(|text| text.starts_with("N2 rejects N3's RequestVote")));
    assert!(RuleStep::first_between(&words, &enabled, &enabled, example.end).is_none());
}

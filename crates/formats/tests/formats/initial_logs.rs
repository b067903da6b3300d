//! The logs that Raft nodes start with, in the setup form and in warnings.

use crate::names::{assert_round_trips, parse};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::ProcessId::Node;
use conclave_formats::FormInput::Log;
use conclave_formats::document::validate_scenario;
use conclave_formats::{ClusterForm, Setup};

fn form_with(setup: &Setup, logs: &[&str]) -> ClusterForm {
    let mut form = ClusterForm::new(setup);
    (1..).zip(logs).for_each(|(number, log)| form.set(Log(Node(number)), log));
    form
}

fn builtin(id: &str) -> Setup {
    Setup::from_builtin(BuiltinScenario::by_id(id).expect(id))
}

fn raft() -> Setup {
    Setup::default_for(Algorithm::first())
}

#[test]
fn typed_logs_start_in_the_highest_term_and_survive_links_and_resizing() {
    let setup = form_with(&raft(), &["1 1 2 4", " 1,1 ,  2,", "[1, 3]", "-", ""]).build().expect("a valid form");
    let nodes = "1: { term: 4, log: [1, 1, 2, 4] }, 2: { term: 4, log: [1, 1, 2] }, 3: { term: 4, log: [1, 3] }, \
                 4: { term: 4, log: [] }, 5: { term: 4, log: [] }";
    assert_eq!(
        setup.scenario.initial,
        parse(&format!("{{ algorithm: raft, initial: {{ {nodes} }} }}")).scenario.initial
    );
    assert_round_trips(&setup.recording());
    assert!(Setup::from_scenario(setup.scenario.clone()).asks_who_can_win());
    let mut form = ClusterForm::new(&setup);
    form.set_node_count(3);
    assert_eq!(form.build().expect("a valid form").scenario.initial, setup.scenario.initial[..3]);
    assert_eq!(form_with(&setup, &[""; 5]).build(), Ok(raft()));
}

#[test]
fn an_invalid_log_gets_a_reason() {
    let long = "1 ".repeat(61);
    for (log, reason) in [
        ("1 x", "Enter terms"),
        ("0", "Enter terms"),
        ("1124", "Enter terms"),
        ("2 1", "entry 2 has term 1 after term 2"),
        (&long, "at most 60"),
    ] {
        let problems = form_with(&raft(), &["1", log]).build().expect_err(log);
        assert!(
            problems.len() == 1 && problems[0].input == Log(Node(2)) && problems[0].message.contains(reason),
            "{problems:?}"
        );
    }
}

#[test]
fn logs_that_break_log_matching_get_a_warning_that_names_the_entries() {
    let expected = "both have an entry from term 2 at index 3, but differ at index 2 (terms 2 and 1)";
    let file = "algorithm: raft\nnodes: [A, B, C]\ninitial:\n  A: { log: [1, 2, 2, 4] }\n  B: { log: [1, 1, 2] }";
    let warnings = validate_scenario(file).expect("a valid scenario").1;
    assert_eq!((warnings.len(), warnings[0].line, warnings[0].path.as_str()), (1, 5, "initial.B.log"));
    assert!(warnings[0].message.starts_with(&format!("A and B {expected}")));
    let form = form_with(&raft(), &["1 2 2 4", "1 1 2"]);
    assert!(form.warnings(&form.build().expect("a valid form"))[0].contains(expected));
    let figure = builtin("raft-figure-7");
    assert_eq!(ClusterForm::new(&figure).warnings(&figure), [""; 0]);
}

#[test]
fn a_term_that_starts_at_two_indexes_gets_a_warning() {
    let form = form_with(&raft(), &["1 2", "1 1 2"]);
    let warnings = form.warnings(&form.build().expect("a valid form"));
    assert!(warnings[0].contains("2 starts at index 2 in N1's log but at index 3 in N2's"), "{warnings:?}");
}

#[test]
fn other_logs_replace_a_scenarios_story() {
    let asking =
        BuiltinScenario::all().filter(|one| Setup::from_scenario(Setup::from_builtin(one).scenario).asks_who_can_win());
    assert_eq!(asking.map(|one| one.id).collect::<Vec<_>>(), ["raft-figure-7"]);
    let mut form = form_with(&builtin("raft-figure-8"), &["1 2"]);
    let setup = form.build().expect("a valid form");
    assert!(setup.asks_who_can_win() && setup.scenario.description.is_empty());
    assert!(form.warnings(&setup)[0].contains("removes this scenario's script"));
    form = ClusterForm::new(&builtin("raft-figure-8"));
    form.set_node_count(3);
    assert_eq!(form.build().expect("a valid form").scenario.initial, []);
}

//! Scripts under faults, and what the editor shows about a run.

use crate::{load, output, run, script};
use conclave_custom::samples::RAFT;
use conclave_custom::{ONE_LEADER_PER_TERM, election_timeout, last_call};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::search::reported_violation;
use conclave_engine::sim::{EventKind, Fault, Initiator, MILLISECOND, ProcessId, SECOND, Target};
use conclave_test_support::scenario_run::role_states;

const N1: Target = Target::Process(ProcessId::Node(1));

#[test]
fn the_sample_replaces_a_crashed_leader() {
    let mut sim = run(RAFT, SECOND);
    let first = sim.leader().expect("a leader");
    sim.inject(Initiator::Script, &Fault::Crash(Target::Leader));
    let mut checkpoint = sim.checkpoint();
    sim.run_until(3 * SECOND);
    checkpoint.run_until(3 * SECOND);
    assert!(sim.leader().is_some_and(|leader| leader != first));
    assert_eq!(role_states(checkpoint.as_ref()), role_states(sim.as_ref()));
    assert!(reported_violation(sim.as_ref()).is_none());
}

#[test]
fn naming_a_script_does_not_run_it() {
    let algorithm = Algorithm::with_code("for (;;); // never loaded");
    assert!(!algorithm.is_loaded() && Scenario::new(algorithm).open().is_err());
    assert_eq!(algorithm, Algorithm::with_code("for (;;); // never loaded"));
    assert_ne!(algorithm, Algorithm::with_code(RAFT));
}

#[test]
fn two_leaders_of_a_term_violate_election_safety_even_one_after_the_other() {
    let lead = |term: &str| {
        let start = "node.setTimer('election', node.id * 10); node.setTimer('other', node.id * 10 + 5);";
        let code = script(
            start,
            "",
            &format!("node.memory.status = name === 'election' ? {{ role: 'leader', term: {term} }} : null;"),
        );
        reported_violation(run(&code, SECOND).as_ref()).map(|(status, violation)| (status.invariant.id, violation.at))
    };
    assert_eq!(lead("7"), Some((ONE_LEADER_PER_TERM, 20 * MILLISECOND)));
    assert_eq!(lead("node.id"), None);
    assert_eq!(lead("null"), None);
}

#[test]
fn messages_wait_for_the_disk_and_a_crash_loses_both() {
    let code = script(
        "node.log(node.disk.n); node.setTimer('other', 10);",
        "",
        "node.broadcast({ type: 'Ping' }); node.disk.n = 1;",
    );
    let mut scenario = Scenario::new(load(&code).expect("valid code"));
    scenario.network.disk_latency = (5 * MILLISECOND, 5 * MILLISECOND);
    let mut sim = scenario.open_with_history(1_000).expect("a valid scenario");
    sim.run_until(12 * MILLISECOND);
    sim.inject(Initiator::Script, &Fault::Crash(N1));
    sim.inject(Initiator::Script, &Fault::Restart(N1));
    sim.run_until(20 * MILLISECOND);
    let sends: Vec<_> = sim.history().events().filter(|event| matches!(event.kind, EventKind::Sent { .. })).collect();
    assert_eq!(sends.len(), 16);
    assert!(sends.iter().all(|event| event.at == 15 * MILLISECOND && event.process.number() != 1));
    assert_eq!(output(sim.as_ref()), ["undefined", "undefined"]);
}

#[test]
fn timeout_now_fires_a_running_election_timer_once() {
    let mut sim = run(&script("node.setTimer('election', 500);", "", "node.log(name);"), 0);
    sim.inject(Initiator::Script, &Fault::TimeoutNow(N1));
    sim.inject(Initiator::Script, &Fault::TimeoutNow(N1));
    assert_eq!(output(sim.as_ref()), ["election"]);
    sim.run_until(SECOND);
    assert_eq!(output(sim.as_ref()), ["election"]);
}

#[test]
fn the_election_timeout_comes_from_the_script() {
    let timeout = |body: &str| election_timeout(load(&script(body, "", "")).expect("valid code"));
    assert_eq!(timeout("node.setTimer('other', 9000); node.setTimer('election', 1000, 2000);"), (SECOND, 2 * SECOND));
    assert_eq!(timeout("node.setTimer('other', 1000 * node.id);"), (SECOND, 5 * SECOND));
}

#[test]
fn the_last_call_lists_the_lines_that_acted() {
    let mut sim = run(RAFT, 0);
    sim.inject(Initiator::Script, &Fault::TimeoutNow(N1));
    let call = last_call(sim.as_ref(), None).expect("a call");
    assert_eq!((call.node, call.handler, call.subject), (ProcessId::Node(1), "onTimer", "election"));
    let text = |line: &u32| RAFT.lines().nth(*line as usize - 1).expect("a line").trim();
    let acting: Vec<&str> = call.acting_lines.iter().map(text).collect();
    assert_eq!(acting[..2], ["node.setTimer(\"election\", 150, 300);", "node.disk.term += 1;"]);
    assert_eq!((acting.len(), acting[6].starts_with("node.broadcast(")), (7, true));
    let calling: Vec<&str> = call.calling_lines.iter().map(text).collect();
    assert_eq!(calling, ["if (name === \"election\") startElection(node);", "resetElectionTimer(node);"]);
    assert_eq!(last_call(sim.as_ref(), Some(ProcessId::Node(2))).expect("a call").handler, "onStart");
}

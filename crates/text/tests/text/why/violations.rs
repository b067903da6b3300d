//! Explanations of fenced writes, store corruption, invariant violations, stale reads and lost writes.

use super::helpers::{
    ask, cites, full_text, inject, leader, links_to, open_sim, raft_sim, set_flag, step_until, wait_for_leader,
};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{
    Event, EventKind, Fault, FencingMode, Job, MILLISECOND, ProcessId, Response as Reply, Rule, SECOND, ShortText,
    Simulation, Target, Value, is_store_rejection,
};
use conclave_text::why::{Question, run_question};

/// Cuts the leader off from the other nodes, but not from the store, and runs until `condition` holds.
fn run_with_stale_leader(
    fencing: FencingMode,
    condition: impl Fn(&dyn Simulation) -> bool,
) -> (Box<dyn Simulation>, ProcessId) {
    let mut sim = open_sim("raft", |scenario| {
        scenario.workload.job = Job::Database;
        scenario.store.fencing = fencing;
        set_flag(scenario, "check_quorum", false);
    });
    let old = wait_for_leader(sim.as_mut());
    let others: Vec<ProcessId> = sim.topology().nodes().filter(|&node| node != old).collect();
    for other in others {
        inject(sim.as_mut(), Fault::CutLink { from: Target::Process(old), to: Target::Process(other), both: true });
    }
    step_until(sim.as_mut(), "the store's response", condition);
    (sim, old)
}

#[test]
fn fenced_write_is_traced_to_the_newer_token() {
    let has_rejection = |sim: &dyn Simulation| {
        sim.history()
            .events()
            .any(|event| matches!(event.kind, EventKind::Sent { message, .. } if is_store_rejection(message.kind)))
    };
    let (sim, old) = run_with_stale_leader(FencingMode::On, has_rejection);
    let new = leader(sim.as_ref()).expect("a new leader");
    let explanation = ask(sim.as_ref(), "raft", Question::Fenced(old));
    assert!(cites(&explanation, 'F', 2), "the store's rule");
    assert!(full_text(&explanation).contains("This is when the store first saw token "));
    assert!(full_text(&explanation).contains(&format!("{new} becomes the leader in ")), "{}", full_text(&explanation));
    assert!(full_text(&explanation).contains(&format!("{old} hadn't learned that it was no longer the leader.")));
}

#[test]
fn corruption_is_traced_to_the_accepted_stale_write() {
    let (sim, _) = run_with_stale_leader(FencingMode::Off, |sim| sim.store().last_corruption.is_some());
    assert_eq!(run_question(sim.as_ref()), Question::Corruption);
    let explanation = ask(sim.as_ref(), "raft", Question::Corruption);
    assert!(full_text(&explanation).contains("Fencing is off"), "{}", full_text(&explanation));
    assert!(links_to(&explanation, sim.store().last_corruption.expect("damage").event), "{}", full_text(&explanation));
}

#[test]
fn holding_invariant_reports_how_often_it_was_checked() {
    let mut sim = raft_sim();
    wait_for_leader(sim.as_mut());
    let explanation = ask(sim.as_ref(), "raft", Question::Invariant(0));
    assert!(full_text(&explanation).contains("This property has been checked once in this run, and it held."));
    let not_guaranteed = sim
        .invariants()
        .iter()
        .position(|status| !status.invariant.guaranteed)
        .expect("an invariant that is not guaranteed");
    let explanation = ask(sim.as_ref(), "raft", Question::Invariant(not_guaranteed));
    assert!(full_text(&explanation).contains("doesn't guarantee this property"));
}

#[test]
fn suspended_invariant_is_explained() {
    // Bully guarantees that the highest live id leads only while no messages are lost, so isolating the leader suspends
    // that invariant.
    let mut sim = open_sim("bully", |scenario| scenario.nodes = 3);
    step_until(sim.as_mut(), "a leader", |sim| leader(sim).is_some());
    sim.run_until(sim.now() + 300 * MILLISECOND);
    let coordinator = leader(sim.as_ref()).expect("a coordinator");
    inject(sim.as_mut(), Fault::Isolate(Target::Process(coordinator)));
    sim.run_until(sim.now() + 5 * SECOND);
    for index in 0..sim.invariants().len() {
        ask(sim.as_ref(), "bully", Question::Invariant(index));
    }
    let suspended = sim
        .invariants()
        .iter()
        .position(|status| matches!(status.verdict, conclave_engine::sim::Verdict::Suspended { .. }));
    let explanation = ask(sim.as_ref(), "bully", Question::Invariant(suspended.expect("a suspended invariant")));
    assert!(full_text(&explanation).contains("This property isn't currently guaranteed: "));
}

#[test]
fn stale_read_is_explained_by_the_newer_acknowledged_write() {
    let mut sim = open_sim("raft", |scenario| {
        scenario.nodes = 3;
        let reads = scenario.algorithm.fields().iter().find(|field| field.id == "reads").expect("a setting").key;
        scenario.settings.push((reads, Value::Choice(2)));
    });
    let leader = wait_for_leader(sim.as_mut());
    let other = if leader == ProcessId::Node(1) { ProcessId::Node(2) } else { ProcessId::Node(1) };
    let short_text = |text| ShortText::new(text).expect("short text");
    let inject_and_run = |sim: &mut dyn Simulation, fault| {
        let id = inject(sim, fault);
        sim.run_until(sim.now() + 300 * MILLISECOND);
        id
    };
    inject_and_run(sim.as_mut(), Fault::Write(short_text("x=1"), Target::Process(leader)));
    let isolation = inject_and_run(sim.as_mut(), Fault::Isolate(Target::Process(other)));
    inject_and_run(sim.as_mut(), Fault::Write(short_text("x=2"), Target::Process(leader)));
    inject_and_run(sim.as_mut(), Fault::Read(short_text("x"), Target::Process(other)));
    let is_read = |event: &&Event| matches!(event.kind, EventKind::ClientResponse { response: Reply::Read { .. }, .. });
    let read = sim.history().events().rfind(is_read).expect("a read response").id;
    let explanation = ask(sim.as_ref(), "raft", Question::Event(read));
    let first = &explanation.steps[0].text();
    assert!(first.contains("returned x=1 at "), "{first}");
    assert!(first.contains(", but the write of x=2 had already been acknowledged at "), "{first}");
    assert!(explanation.steps.iter().any(|step| step.event == Some(isolation)), "{}", full_text(&explanation));
    assert!(
        explanation.steps.iter().any(|step| step.rule.is_some_and(|rule| rule.rule == Rule::with_suffix('R', 16, 'c')))
    );
    // A correct read is traced like any other event.
    inject_and_run(sim.as_mut(), Fault::Read(short_text("x"), Target::Process(leader)));
    let read = sim.history().events().rfind(is_read).expect("a read response").id;
    assert!(!full_text(&ask(sim.as_ref(), "raft", Question::Event(read))).contains("A read from"));
}

/// A stale read or a lost write matters more than who the leader is.
#[test]
fn headline_question_explains_a_stale_read_or_lost_write() {
    for (id, seconds, expected) in [
        ("raft-slow-lease", 5, "returned x=1 at 1,718 ms, but the write of x=2"),
        ("raft-members-lost", 12, "The write \"goes on\" is lost."),
    ] {
        let scenario = conclave_engine::scenarios::builtin::BuiltinScenario::by_id(id)
            .expect("known built-in scenario")
            .scenario();
        let mut player = Player::new(Recording::new(scenario)).expect("valid scenario");
        player.advance(seconds * SECOND);
        let explanation = ask(player.sim(), "raft", Question::Headline);
        assert!(full_text(&explanation).contains(expected), "{}\n{}", explanation.question, full_text(&explanation));
        assert!(!explanation.question.contains("leader?"), "{}", explanation.question);
    }
}

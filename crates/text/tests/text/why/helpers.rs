//! Helpers that set up runs and check explanations.

use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    DEFAULT_CAPACITY, EventId, Fault, Initiator, MILLISECOND, ProcessId, Rule, SECOND, Simulation, Value,
};
use conclave_text::Words;
use conclave_text::why::{Explanation, Question, Step, explain};

pub fn open_sim(protocol: &str, configure: impl FnOnce(&mut Scenario)) -> Box<dyn Simulation> {
    let algorithm = Algorithm::by_id(protocol).expect("known algorithm");
    let mut scenario = Scenario { seed: 3, ..Scenario::new(algorithm) };
    configure(&mut scenario);
    scenario.open_with_history(DEFAULT_CAPACITY).expect("valid scenario")
}

pub fn raft_sim() -> Box<dyn Simulation> {
    open_sim("raft", |_| ())
}

/// Sets a boolean protocol setting by id.
pub fn set_flag(scenario: &mut Scenario, id: &str, on: bool) {
    let fields = scenario.algorithm.fields();
    let key = fields.iter().find(|field| field.id == id).expect("known setting").key;
    scenario.settings.push((key, Value::Bool(on)));
}

pub fn leader(sim: &dyn Simulation) -> Option<ProcessId> {
    sim.leader()
}

pub fn step_until(sim: &mut dyn Simulation, description: &str, condition: impl Fn(&dyn Simulation) -> bool) {
    let deadline = sim.now() + 60 * SECOND;
    while !condition(sim) {
        assert!(sim.now() < deadline, "timed out waiting for {description}");
        sim.step();
    }
}

pub fn wait_for_leader(sim: &mut dyn Simulation) -> ProcessId {
    step_until(sim, "a leader", |sim| sim.facts().has_followed_leader());
    sim.run_until(sim.now() + 300 * MILLISECOND);
    leader(sim).expect("a leader")
}

pub fn inject(sim: &mut dyn Simulation, fault: Fault) -> EventId {
    let id = sim.event_count();
    sim.inject(Initiator::User, &fault);
    id
}

/// Answers `question` and asserts that every step is a complete sentence and links only to retained events.
/// The rows of a failover and their events count as steps.
pub fn ask(sim: &dyn Simulation, protocol: &str, question: Question) -> Explanation {
    let mut explanation = explain(&Words::for_algorithm(protocol), sim, question);
    if explanation.sections.is_empty() {
        assert!((1..=3).contains(&explanation.summary.len()), "{:?}", explanation.summary);
    }
    for section in explanation.sections.clone() {
        explanation.steps.push(Step { event: None, at: None, statements: vec![section.text], rule: None });
        explanation.steps.extend(section.steps);
    }
    assert!(!explanation.steps.is_empty(), "{}: no answer", explanation.question);
    assert!(explanation.details().iter().filter_map(|step| step.at).is_sorted());
    for step in &explanation.steps {
        let event = step.event.map(|event| sim.history().event(event).expect("the step's event is retained"));
        assert_eq!(event.map(|event| event.at), step.at, "a step has the time of its event");
        assert!(step.text().ends_with(['.', '!', '?']), "not a sentence: {}", step.text());
        assert!(!step.text().contains(['{', '}']), "unfilled placeholder: {}", step.text());
    }
    explanation
}

pub fn full_text(explanation: &Explanation) -> String {
    explanation.steps.iter().map(|step| step.text()).collect::<Vec<_>>().join("\n")
}

pub fn cites(explanation: &Explanation, prefix: char, number: u8) -> bool {
    explanation.steps.iter().filter_map(|step| step.rule).any(|cited| cited.rule == Rule::new(prefix, number))
}

pub fn links_to(explanation: &Explanation, event: EventId) -> bool {
    explanation.steps.iter().any(|step| step.event == Some(event))
}

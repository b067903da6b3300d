//! The handout that asks who can be elected, and its answer key.

use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::document::parse_scenario;
use conclave_learn::log_question::LogQuestion;

fn question(fields: &str) -> Option<LogQuestion> {
    LogQuestion::new(&parse_scenario(&format!("{{ algorithm: raft, {fields} }}")).expect(fields).scenario)
}

#[test]
fn the_key_to_figure_7_counts_every_vote_and_gives_its_reason() {
    let figure = BuiltinScenario::by_id("raft-figure-7").expect("the figure").scenario();
    let LogQuestion { answer, candidates, .. } = LogQuestion::new(&figure).expect("a question");
    assert!(
        answer.starts_with("L, (a), (c) and (d) can be elected. A candidate needs a majority (4 of 7)"),
        "{answer}"
    );
    assert_eq!(candidates.iter().map(|one| one.votes).collect::<Vec<_>>(), [5, 4, 2, 6, 7, 3, 1]);
    let expected = [
        "(a) votes yes: same last term, shorter log (9 < 10).",
        "(b) votes yes: its last term is earlier (4 < 6).",
        "(c) refuses: same last term, longer log (11 > 10).",
        "(d) refuses: its last term is later (7 > 6).",
    ];
    assert_eq!(candidates[0].reasons[..4], expected);
}

#[test]
fn a_crashed_node_neither_votes_nor_wins() {
    let asked = question("nodes: 3, initial: { 1: { log: [1], down: true }, 2: { log: [1] }, 3: { log: [2] } }")
        .expect("a question");
    assert!(asked.answer.starts_with("Only N3 can be elected."));
    assert_eq!((asked.candidates.len(), asked.nodes[0].absence, asked.nodes[0].terms.len()), (2, Some("crashed"), 1));
}

#[test]
fn a_cluster_without_logs_has_no_question() {
    assert_eq!(question("nodes: 3"), None);
}

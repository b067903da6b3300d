//! Trying candidates in a cluster with logs, and the two outcomes of Figure 8.

use super::{FIGURE_8, paused_at, setup};
use conclave_engine::sim::ProcessId::Node;
use conclave_engine::sim::{Fault, MILLISECOND, Target};
use conclave_formats::Setup;
use conclave_formats::document::parse_scenario;
use conclave_learn::log_question::LogQuestion;
use conclave_state::open_run::OpenRun;

/// The nodes start in different terms.
const LOGS: &str = "1: { log: [1, 1, 2, 4] }, 2: { log: [1, 1, 2] }, 3: { log: [1, 1, 2, 2, 2] }, \
                    4: { log: [1, 1, 3] }, 5: { log: [1] }";

#[test]
fn a_candidate_wins_exactly_if_the_answer_key_says_so() {
    for fields in
        ["", "settings: { pre_vote: true },", "network: { disk: 8ms },", "links: [{ from: 3, to: 5, latency: 40ms }],"]
    {
        for seed in 1..=8 {
            let text = format!("{{ algorithm: raft, seed: {seed}, {fields} initial: {{ {LOGS} }} }}");
            let scenario = parse_scenario(&text).expect("a valid scenario").scenario;
            let key = LogQuestion::new(&scenario).expect("a question").candidates;
            let mut run = OpenRun::new(Setup::from_scenario(scenario), true);
            for (number, candidate) in (1..).zip(key) {
                run.try_candidate(Node(number));
                assert_eq!(run.leader(), candidate.can_win.then_some(Node(number)), "N{number} in {text}");
            }
        }
    }
}

#[test]
fn a_crashed_node_stays_down_and_casts_no_vote() {
    let scenario = parse_scenario(&format!("{{ algorithm: raft, initial: {{ {LOGS} }} }}")).unwrap().scenario;
    let mut run = OpenRun::new(Setup::from_scenario(scenario), true);
    run.try_candidate(Node(3));
    assert_eq!(run.leader(), Some(Node(3)));
    run.apply_action(Fault::Crash(Target::Process(Node(5))));
    run.return_to_question();
    run.try_candidate(Node(3));
    assert_eq!(run.leader(), None, "N3 needed N5's vote");
}

#[test]
fn outcome_e_of_figure_8_starts_at_the_end_of_panel_c() {
    let mut run = paused_at(FIGURE_8, 849 * MILLISECOND);
    assert_eq!(run.headline().title, "Leader S1 can't commit");
    run.start_run(setup("raft?scenario=raft-figure-8-e"));
    assert_eq!(run.now(), 849 * MILLISECOND);
}

//! A homework sheet gives every number that its answer depends on, and warns if it can't be solved by hand.

use crate::worksheets::assert_printable;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::Setup;
use conclave_formats::document::parse_scenario;
use conclave_formats::link::ShareLink;
use conclave_learn::Figure;
use conclave_learn::exercise::{Exercise, parse_exercise};
use conclave_learn::homework::{Homework, HomeworkError};
use conclave_learn::scenes::Scene;
use conclave_render::export::BUNDLED_STYLESHEETS;
use conclave_test_support::repo;
use conclave_text::Words;
use conclave_text::headline::headline;

fn problem() -> String {
    repo::read("docs/examples/homework.yaml")
}

fn homework(scenario: &str) -> Homework {
    Homework::new(&parse_scenario(scenario).expect("a scenario"), BUNDLED_STYLESHEETS).expect("a leader")
}

fn delays(figure: &Figure) -> Vec<String> {
    figure.delays.iter().flat_map(|table| &table.rows).map(|row| row.join(": ")).collect()
}

#[test]
fn the_sheet_has_every_number_and_the_key_matches_a_hand_calculation() {
    let Homework { figure, answer, timeline, warning } = homework(&problem());
    assert_eq!((answer.as_str(), warning), ("N2 becomes the leader in term 1 at 220 ms.", None));
    assert_eq!(
        delays(&figure),
        ["N1 – N2: 60 ms", "N1 – N3, N1 – N4: 50 ms", "N2 – N4: 25 ms", "All other links: 10 ms"]
    );
    let timeouts: Vec<_> = figure.table.rows.iter().filter_map(|row| row.last()).collect();
    assert_eq!(timeouts, ["150 ms", "170 ms", "250 ms", "280 ms", "300 ms"]);
    assert!(figure.facts.iter().any(|fact| fact.ends_with(": 50 ms.")), "{:?}", figure.facts);
    assert_printable("homework", &figure.picture);
    let times: Vec<&str> = timeline.iter().map(|(time, _)| time.trim_end_matches(" ms")).collect();
    assert_eq!(times[..3], ["150", "160", "170"], "{timeline:?}");
    assert!(timeline[1].1.contains("N5 grants its vote to N1"), "{timeline:?}");
    let key: String = timeline.iter().map(|(_, text)| text.as_str()).collect();
    assert_eq!(key.matches("Reason: it has already voted").count(), 4, "{timeline:?}");
    assert!(key.contains("Tally: 2 of the 3 ") && key.matches("Tally: 3 of the 3 ").count() == 1, "{timeline:?}");
    assert!(!figure.facts.concat().contains("PreVote"));
    assert!(timeline.last().is_some_and(|(_, text)| text.contains("N2 becomes the leader")), "{timeline:?}");
}

#[test]
fn a_scene_with_custom_timing_prints_it_too() {
    let figure = |scenario: &str| {
        let link = ShareLink::from_recording(parse_scenario(scenario).expect("a scenario"), 230_000);
        Scene::new(link, String::new()).render_figure(BUNDLED_STYLESHEETS).expect("a figure")
    };
    assert_eq!(delays(&figure(&problem())), delays(&homework(&problem()).figure));
    assert_eq!(figure("algorithm: raft").delays, None);
}

#[test]
fn regions_names_one_way_delays_and_early_faults_are_stated() {
    let regions = homework(&repo::read("docs/examples/regions.yaml")).figure;
    assert_eq!(delays(&regions)[..2], ["us-east – us-west: 35 ms", "us-east – eu-west: 40 ms"]);
    assert!(regions.facts.contains(&"us-east: db-1 and db-2.".to_owned()), "{:?}", regions.facts);
    assert!(regions.table.rows[0][0] == "db-1" && !regions.facts.concat().contains("crashed"));

    let changed = problem().replace("25ms }", "12.25ms, one_way: true }") + "script: [{ at: 20ms, crash: 5 }]";
    let figure = homework(&changed).figure;
    assert_eq!(delays(&figure)[2], "N2 to N4 only: 12.25 ms");
    assert!(figure.facts.last().is_some_and(|fact| fact.contains("20 ms") && fact.contains("crashed N5")));
}

#[test]
fn randomness_and_ties_are_reported() {
    let warning = |scenario: &str| homework(scenario).warning.unwrap_or_default();
    let default = warning("algorithm: raft");
    assert!(default.contains("which node wins") && default.contains("Election timeout"), "{default}");
    let jitter = warning(&problem().replace("latency: 25ms", "latency: [24ms, 26ms]"));
    assert!(jitter.contains("exact time") && !jitter.contains("Election timeout"), "{jitter}");
    let tie = warning(&problem().replace("to: 4, latency: 25ms", "to: 4, latency: 30ms"));
    assert!(tie.starts_with("At 200 ms, two events reach N4"), "{tie}");
}

#[test]
fn every_algorithm_has_a_sheet_unless_it_elects_no_leader() {
    for algorithm in Algorithm::all() {
        let sheet = Homework::new(&Setup::default_for(algorithm).with_nodes(9).recording(), BUNDLED_STYLESHEETS);
        if let Ok(sheet) = &sheet {
            assert!((1..=40).contains(&sheet.timeline.len()) && !sheet.figure.facts.is_empty(), "{}", algorithm.id());
        }
        assert!(sheet.is_ok() || algorithm.id().contains("paxos"), "{}", algorithm.id());
    }
    let tied = parse_scenario("{ algorithm: raft, network: { latency: 10ms }, settings: { election_timeout: 200ms } }");
    assert_eq!(Homework::new(&tied.expect("a scenario"), BUNDLED_STYLESHEETS), Err(HomeworkError::NoLeader));
}

#[test]
fn a_fault_limit_survives_the_file_and_the_link_and_fails_an_answer_that_exceeds_it() {
    let run =
        |crashes: &str| parse_scenario(&format!("{{ algorithm: raft, interventions: [{crashes}] }}")).expect("a run");
    let (one, two) = (run("{ at: 2s, crash: leader }"), run("{ at: 2s, crash: leader }, { at: 4s, crash: leader }"));
    let unlimited = Exercise::from_run(&one).with_goals(&["1 failover"]);
    assert_eq!(unlimited.grade(&two).failure, None);
    let limited = unlimited.with_fault_limit(Some(1));
    for text in [limited.to_json(), Exercise::decode_url_payload(&limited.to_url_payload()).expect("a link")] {
        let exercise = parse_exercise(&text).expect("an exercise");
        assert_eq!(exercise.grade(&one).failure, None);
        assert!(exercise.grade(&two).failure.is_some_and(|reason| reason.contains("only one fault")));
    }
}

/// At 190 ms, N2 refuses N1's request and also receives a vote.
const CLOSE_RACE: &str = "{algorithm: raft, network: {latency: 10ms},
  initial: {1: {election_timeout: 150ms}, 2: {election_timeout: 170ms}, 3: {election_timeout: 300ms},
    4: {election_timeout: 320ms}, 5: {election_timeout: 340ms}},
  links: [{from: 1, to: 2, latency: 40ms}, {from: 1, to: 4, latency: 50ms}, {from: 1, to: 5, latency: 60ms},
    {from: 2, to: 5, latency: 25ms}]}";

#[test]
fn each_message_has_its_own_row_and_reason() {
    let timeline = homework(CLOSE_RACE).timeline;
    let rows: Vec<&str> = timeline.iter().filter(|(time, _)| time == "190 ms").map(|(_, text)| text.as_str()).collect();
    assert!(rows.iter().any(|row| row.contains("N4's vote") && !row.contains("Reason")), "{rows:?}");
    assert!(rows.iter().any(|row| row.contains("N1") && row.contains("Reason: it has already voted")), "{rows:?}");
}

#[test]
fn the_headline_follows_the_candidate_that_can_still_win() {
    let mut sim = parse_scenario(CLOSE_RACE).expect("a scenario").scenario.open_with_history(1).expect("a run");
    sim.run_until(217_000);
    assert_eq!(headline(&Words::for_algorithm("raft"), sim.as_ref()).title, "N2 is asking for votes");
}

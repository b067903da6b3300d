//! The built-in scenarios for Figures 7 and 8 of the Raft paper match the paper, their captions and their lessons.

use super::caption_claims::check;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{Fault, MILLISECOND, ProcessId, Target};
use conclave_formats::Setup;
use conclave_learn::lesson::parse_lesson;
use conclave_test_support::repo;

fn setup(id: &str) -> Setup {
    Setup::from_builtin(BuiltinScenario::by_id(id).expect("a built-in scenario"))
}

fn player_at(id: &str, ms: u64) -> Player {
    let mut player = Player::new(setup(id).recording()).expect("a valid scenario");
    player.advance(ms * MILLISECOND);
    player
}

fn logs(player: &Player) -> Vec<String> {
    let log = |node| {
        let terms: Vec<String> = player.sim().inspect(node).log.iter().map(|cell| cell.number.to_string()).collect();
        terms.join(" ")
    };
    player.sim().topology().nodes().map(log).collect()
}

#[test]
fn only_the_leader_and_logs_a_c_and_d_can_win_in_figure_7() {
    let wins = |number: &u8| {
        let (mut player, node) = (player_at("raft-figure-7", 0), ProcessId::Node(*number));
        player.apply_action(Fault::TimeoutNow(Target::Process(node)));
        player.advance(100 * MILLISECOND);
        player.sim().leader() == Some(node)
    };
    let names = setup("raft-figure-7").scenario.labels.nodes;
    let winners: Vec<&str> = (1..=7).filter(wins).map(|number| names[usize::from(number) - 1].as_str()).collect();
    assert_eq!(winners, ["L", "(a)", "(c)", "(d)"]);
}

#[test]
fn figure_8_has_the_logs_of_each_panel() {
    for id in ["raft-figure-8", "raft-figure-8-e"] {
        assert_eq!(logs(&player_at(id, 299)), ["1 2", "1 2", "1", "1", "1"]);
        assert_eq!(logs(&player_at(id, 499)), ["1 2", "1 2", "1", "1", "1 3"]);
        assert_eq!(logs(&player_at(id, 849)), ["1 2 4", "1 2", "1 2", "1", "1 3"]);
    }
    assert_eq!(logs(&player_at("raft-figure-8", 1_000))[1..4], ["1 3"; 3]);
    assert_eq!(logs(&player_at("raft-figure-8", 1_500)), ["1 3 5"; 5]);
    assert_eq!(logs(&player_at("raft-figure-8-e", 1_499)), ["1 2 4", "1 2 4", "1 2 4", "1", "1 3"]);
    assert_eq!(player_at("raft-figure-8-e", 1_499).sim().leader(), None);
}

#[test]
fn each_caption_of_figure_8_appears_at_the_start_of_its_panel() {
    let start = [("(a)", "candidate: N1"), ("(b)", "N1.status: down"), ("(c)", "N5.status: down")];
    let d = [&start[..], &[("(d)", "N1.status: down, N5.status: up"), ("(d)", "N1.status: up")]].concat();
    let e = [&start[..], &[("(e)", "leader: N1, N1.commit: 0"), ("(e)", "N1.status: down, N2.commit: 3")]].concat();
    assert_eq!(check(&setup("raft-figure-8").recording(), 0, &d), [""; 0]);
    assert_eq!(check(&setup("raft-figure-8-e").recording(), 0, &e), [""; 0]);
}

#[test]
fn lessons_play_the_same_runs_as_the_scenarios() {
    for (lesson, step, id) in
        [("logs-disagree", 0, "raft-figure-7"), ("figure-8", 0, "raft-figure-8"), ("figure-8", 11, "raft-figure-8-e")]
    {
        let walkthrough = parse_lesson(&repo::read(&format!("assets/lessons/{lesson}.en.json"))).expect(id).walkthrough;
        let (taught, builtin): (&Scenario, _) = (&walkthrough.recording_at(step).scenario, setup(id).scenario);
        assert_eq!(taught.labels, builtin.labels, "{id}");
        let mut player = Player::new(walkthrough.recording_at(step).clone()).expect("a valid scenario");
        player.advance(2_000 * MILLISECOND);
        assert_eq!(player.sim().history().digest(), player_at(id, 2_000).sim().history().digest(), "{id}");
    }
}

#[test]
fn the_labels_stay_with_the_figure() {
    let figure = setup("raft-figure-7");
    assert_eq!(Setup::from_scenario(figure.scenario.clone()), figure);
    assert!(figure.clone().with_nodes(5).scenario.labels.nodes.is_empty());
    assert!(figure.clone().with_algorithm(figure.algorithm()).scenario.labels.nodes.is_empty());
}

#[test]
fn play_stops_at_the_end_of_each_panel() {
    let setup = setup("raft-figure-8");
    let mut pacer = conclave_render::story::ElectionPacer::new(&setup.scenario).pausing_at(setup.panel_ends());
    let (mut player, mut stops) = (player_at("raft-figure-8", 0), Vec::new());
    while player.now() < 1_500 * MILLISECOND {
        if pacer.advance_to_hold(&mut player, 100 * MILLISECOND, (1, 20)).1.is_some() {
            stops.push(player.now() / MILLISECOND);
        }
    }
    assert_eq!(stops, [299, 499, 849, 1_199, 1_300]);
    assert_eq!(logs(&player_at("raft-figure-8", 1_300)), ["1 3 5"; 5]);
}

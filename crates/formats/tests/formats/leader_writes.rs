//! With `writes=on`, a Paxos run shows phase 2 after every election.

use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, SECOND, Target};
use conclave_formats::Setup;
use conclave_formats::url::{AppRoute, Page, fits_short_url, short_url};

fn with_writes(id: &str) -> Setup {
    Setup::default_for(Algorithm::by_id(id).expect("a known algorithm")).with_leader_writes()
}

fn open(url: &str) -> Setup {
    let Page::Play(run) = AppRoute::parse(url).page else { panic!("{url} is not a Play URL") };
    run.setup()
}

#[test]
fn each_new_paxos_leader_completes_phase_two() {
    let mut player = Player::new(with_writes("paxos").recording()).expect("a valid scenario");
    for leaders in 1..=3 {
        player.advance(3 * SECOND);
        assert!(player.sim().clients().write_counts().written >= leaders);
        player.apply_action(Fault::Crash(Target::Leader));
    }
}

#[test]
fn writes_survive_a_resize_and_a_short_url() {
    let setup = with_writes("paxos").with_nodes(7);
    assert!(setup.has_leader_writes() && fits_short_url(&setup));
    assert!(short_url(&setup).ends_with("&writes=on"));
    assert_eq!(open(&short_url(&setup)), setup);
}

#[test]
fn other_runs_get_no_writes() {
    let linked = open("#/play/paxos?n=5&seed=3&timing=lan");
    assert!(linked.scenario.script.is_empty());
    let mut player = Player::new(linked.recording()).expect("a valid scenario");
    player.advance(2 * SECOND);
    assert_eq!(player.sim().clients().count(), 0);
    assert!(with_writes("paxos").with_algorithm(Algorithm::first()).scenario.script.is_empty());
}

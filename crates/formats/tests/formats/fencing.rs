//! Turning fencing on fences in every algorithm and preset, and `auto` checks only the tokens that a system sends.

use crate::names::{assert_round_trips, parse};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    Fault, FencingMode, MILLISECOND, Micros, ResumeOrder, SECOND, SettingScope, Simulation, StoreConfig, Target, Value,
};
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Page};
use conclave_text::Words;
use conclave_text::headline::headline;

/// Every algorithm and preset that elects a leader.
fn every_preset() -> impl Iterator<Item = (&'static str, &'static str)> {
    let presets = |algorithm: Algorithm| algorithm.presets().into_iter().map(move |preset| (algorithm.id(), preset));
    Algorithm::all()
        .flat_map(presets)
        .filter(|&(algorithm, preset)| !file(algorithm, preset, "").scenario.is_single_decree())
}

fn file(algorithm: &str, preset: &str, store: &str) -> Recording {
    parse(&format!(
        "{{ algorithm: {algorithm}, settings: {{ preset: {preset} }}, nodes: 3, \
         work: {{ job: database, pace: 1s, takes: 500ms }}, store: {{ {store} }} }}"
    ))
}

fn from_url(url: &str) -> Recording {
    let route = AppRoute::parse(url);
    assert_eq!(route.errors, [], "{url}");
    let Page::Play(run) = route.page else { panic!("{url} is not a run") };
    run.setup().recording()
}

fn set_fencing(mode: FencingMode) -> Fault {
    Fault::ChangeSetting(SettingScope::Store, StoreConfig::FENCING_KEY, Value::Choice(mode as u8))
}

#[track_caller]
fn advance_until(player: &mut Player, tick: Micros, is_reached: impl Fn(&dyn Simulation) -> bool) {
    while !is_reached(player.sim()) {
        assert!(player.now() < 600 * SECOND, "{:?} got stuck", player.recording().scenario);
        player.advance(tick);
    }
}

/// Pauses the leader just before a write, and resumes it once its successor has written. Applies `before_pause` and
/// `before_resume` on the way.
fn pause_leader(recording: Recording, before_pause: &[Fault], before_resume: &[Fault]) -> Player {
    let mut player = Player::without_timeline(recording).expect("a valid scenario");
    advance_until(&mut player, 50 * MILLISECOND, |sim| sim.store().stats.accepted >= 2);
    advance_until(&mut player, 20 * MILLISECOND, |sim| {
        sim.leader().is_some_and(|leader| sim.node(leader).work().is_about_to_write())
    });
    let old = player.sim().leader().expect("a leader");
    for fault in before_pause.iter().chain([&Fault::Pause(Target::Process(old))]) {
        player.apply_action(fault.clone());
    }
    advance_until(&mut player, 200 * MILLISECOND, |sim| {
        sim.store().ledger.back().is_some_and(|write| write.writer != old)
    });
    for fault in before_resume.iter().chain([&Fault::Resume(Target::Process(old), ResumeOrder::TimersFirst)]) {
        player.apply_action(fault.clone());
    }
    player.advance(SECOND);
    player
}

#[track_caller]
fn assert_fenced(mut player: Player) {
    let context = (player.recording().scenario.algorithm.id(), player.recording().scenario.preset);
    let accepted = player.sim().store().stats.accepted;
    advance_until(&mut player, SECOND, |sim| sim.store().stats.accepted > accepted + 2);
    let stats = player.sim().store().stats;
    assert!(player.sim().is_store_fenced() && stats.rejected > 0 && stats.corrupted == 0, "{context:?}: {stats:?}");
}

#[test]
fn a_file_turns_fencing_on() {
    for (algorithm, preset) in every_preset() {
        assert_fenced(pause_leader(file(algorithm, preset, "fencing: on"), &[], &[]));
    }
}

#[test]
fn a_url_turns_fencing_on() {
    for (algorithm, preset) in every_preset() {
        let url = format!("#/play/{algorithm}?n=3&timing={preset}&job=database&fencing=on");
        assert_fenced(pause_leader(from_url(&url), &[], &[]));
    }
}

#[test]
fn an_action_turns_fencing_on_even_while_the_leader_is_paused() {
    let turn_on = [set_fencing(FencingMode::On)];
    for (algorithm, preset) in every_preset() {
        assert_fenced(pause_leader(file(algorithm, preset, "fencing: off"), &[], &turn_on));
    }
    for algorithm in Algorithm::all() {
        assert_fenced(pause_leader(file(algorithm.id(), algorithm.presets()[0], ""), &turn_on, &[]));
    }
}

#[test]
fn an_action_turns_fencing_off_again() {
    for algorithm in Algorithm::all() {
        let recording = file(algorithm.id(), algorithm.presets()[0], "fencing: on");
        let stats = pause_leader(recording, &[], &[set_fencing(FencingMode::Off)]).sim().store().stats;
        assert!(stats.rejected == 0 && stats.corrupted > 0, "{}: {stats:?}", algorithm.id());
    }
}

/// `auto` has the history of `on` if the system sends tokens, and otherwise that of `off`.
#[test]
fn auto_adds_no_tokens() {
    for (algorithm, preset) in every_preset() {
        let recording = file(algorithm, preset, "");
        assert_eq!(recording, file(algorithm, preset, "fencing: auto"));
        let has_tokens = !matches!(algorithm, "bully" | "ring" | "lease") || matches!(preset, "consul" | "chubby");
        let same = file(algorithm, preset, if has_tokens { "fencing: on" } else { "fencing: off" });
        let [auto, same] = [recording, same].map(|recording| pause_leader(recording, &[], &[]));
        assert_eq!(auto.sim().history().digest(), same.sim().history().digest(), "{algorithm} {preset}");
        assert_eq!(auto.sim().store().stats.corrupted == 0, has_tokens, "{algorithm} {preset}");
    }
}

#[test]
fn lease_sends_its_number_and_the_store_issues_the_tokens_of_bully_and_ring() {
    for algorithm in Algorithm::all() {
        for mode in ["on", "in_memory"] {
            let recording = file(algorithm.id(), algorithm.presets()[0], &format!("fencing: {mode}"));
            let from_store = matches!(algorithm.id(), "bully" | "ring");
            assert_eq!(recording.scenario.store_issues_tokens(), from_store);
            let player = pause_leader(recording, &[], &[]);
            assert_eq!(player.sim().store_issues_tokens(), from_store);
            assert_fenced(player);
        }
    }
}

#[test]
fn the_store_issues_tokens_if_every_node_works() {
    let text = "{ algorithm: raft, work: { job: invoices, pace: 3s, on_every_node: true }, store: { fencing: on } }";
    let mut player = Player::without_timeline(parse(text)).expect("a valid scenario");
    player.advance(20 * SECOND);
    let stats = player.sim().store().stats;
    assert!(stats.accepted > 5 && stats.rejected > 0 && stats.corrupted == 0, "{stats:?}");
    assert_eq!(player.sim().facts().tenures().len(), 1);
}

#[test]
fn the_headline_says_why_the_store_did_what_it_did() {
    for (algorithm, store, expected) in [
        ("lease", "", "carried no fencing token"),
        ("ring", "", "carried no fencing token"),
        ("lease", "fencing: off", "doesn't check"),
        ("ring", "fencing: on", "The store issues the tokens, so rival leaders block each other"),
    ] {
        let preset = Algorithm::by_id(algorithm).expect("an algorithm").presets()[0];
        let recording = pause_leader(file(algorithm, preset, store), &[], &[]).recording().clone();
        let mut player = Player::without_timeline(recording).expect("a valid scenario");
        advance_until(&mut player, 10 * MILLISECOND, |sim| {
            sim.store().stats.rejected + sim.store().stats.corrupted > 0
        });
        let details = headline(&Words::for_algorithm(algorithm), player.sim()).details;
        assert!(details.contains(expected), "{algorithm}, {store}: {details}");
    }
}

#[test]
fn files_and_links_keep_the_mode() {
    for (value, mode) in [
        ("on", FencingMode::On),
        ("true", FencingMode::On),
        ("auto", FencingMode::Auto),
        ("off", FencingMode::Off),
        ("false", FencingMode::Off),
    ] {
        let text = format!(
            "{{ algorithm: lease, work: {{ job: database }}, store: {{ fencing: {value} }}, \
             script: [{{ at: 1s, tune: {{ store.fencing: {value} }} }}] }}"
        );
        let recording = parse(&text);
        assert_eq!(recording.scenario.store.fencing, mode);
        assert_eq!(recording.scenario.script[0].action, set_fencing(mode));
        assert_round_trips(&recording);
    }
}

/// A link of engine revision 19, to a Lease with `fencing: off` and a script that turns fencing on.
#[test]
fn an_old_link_turns_fencing_to_auto() {
    let link = ShareLink::parse("1.EwAGAAAFAUwBAAUBAQAFAAEAwIQ9ABcFAAUBAAAAAAAAAA.ms9MQ").expect("a valid link");
    let scenario = &link.scenarios()[0];
    assert_eq!(scenario.store.fencing, FencingMode::Off);
    assert_eq!(scenario.script[0].action, set_fencing(FencingMode::Auto));
}

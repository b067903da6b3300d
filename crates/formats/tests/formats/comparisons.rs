//! The built-in comparisons inject each fault into both runs at the same time.

use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{FAULT_SCHEDULES, NO_FAULTS, Question};
use conclave_engine::sim::{FencingMode, Micros, SECOND, Value};
use conclave_formats::Setup;
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Comparison, Page};

fn parse(url: &str) -> Comparison {
    let route = AppRoute::parse(url);
    assert_eq!(route.errors, [], "{url}");
    let Page::Compare(comparison, _) = route.page else { panic!("{url} is not a comparison") };
    comparison
}

fn play(setup: &Setup) -> Player {
    let mut player = Player::without_timeline(setup.recording()).expect("a valid scenario");
    player.advance(12 * SECOND);
    player
}

fn fault_times(player: &Player) -> Vec<Micros> {
    player.sim().history().actions.iter().map(|action| action.at).collect()
}

#[test]
fn every_pair_gets_each_fault_at_the_same_time_and_fails_over() {
    for (left, right) in Algorithm::all().flat_map(|left| Algorithm::all().map(move |right| (left, right))) {
        for schedule in FAULT_SCHEDULES.into_iter().filter(|&schedule| schedule != NO_FAULTS) {
            let url = format!("#/compare/{}+{}/{}?fencing=off,off", left.id(), right.id(), schedule.id);
            let players = parse(&url).setups().each_ref().map(play);
            let times = fault_times(&players[0]);
            assert_eq!(times, fault_times(&players[1]), "{url}");
            assert_eq!(times.len(), players[0].recording().scenario.script.len(), "{url}");
            for sim in players.iter().map(|player| player.sim()) {
                assert!(sim.facts().tenures().iter().any(|tenure| tenure.from > times[0]), "{url}: no successor");
                assert!(schedule.id != "pause" || sim.store().stats.corrupted > 0, "{url}: no write was held back");
            }
        }
    }
}

#[test]
fn other_seeds_and_sizes_get_their_fault_early() {
    for (algorithm, seed) in Algorithm::all().flat_map(|algorithm| (1..=9).map(move |seed| (algorithm, seed))) {
        let url = format!("#/compare/raft+{}/crash?seed={seed}&n={seed}", algorithm.id());
        let [left, right] = parse(&url).setups().map(|setup| fault_times(&play(&setup)));
        assert!(left == right && left[0] < 8 * SECOND, "{url}: {left:?}, {right:?}");
    }
}

#[test]
fn faults_are_synchronized_unless_the_url_says_otherwise() {
    let first_faults_ms = |url| parse(url).setups().map(|setup| fault_times(&play(&setup))[0] / 1_000);
    assert_eq!(first_faults_ms("#/compare/raft+bully/minority?sync=0&t=2300"), [1_533, 1_027]);
    let [left, right] = first_faults_ms("#/compare/raft+bully/minority?t=2300");
    assert_eq!(left, right);
}

#[test]
fn share_link_restores_a_synchronized_comparison() {
    let comparison = parse("#/compare/zab+bully/pause?n=3");
    let [left, right] = comparison.setups().map(|setup| ShareLink::from_recording(setup.recording(), 0));
    let link = ShareLink::from_pair(left, right, true).expect("two runs");
    assert_eq!(parse(&format!("#/compare?s={}", link.encode())), comparison);
}

#[test]
fn with_fencing_on_every_algorithm_is_fenced_and_links_keep_the_setting() {
    for algorithm in Algorithm::all() {
        let comparison = parse(&format!("#/compare/raft+{}/pause?fencing=on,on", algorithm.id()));
        for setup in comparison.setups() {
            let stats = play(&setup).sim().store().stats;
            assert!(stats.rejected > 0 && stats.corrupted == 0, "{}: {stats:?}", algorithm.id());
        }
        let [left, right] = comparison.setups().map(|setup| ShareLink::from_recording(setup.recording(), 0));
        let link = ShareLink::from_pair(left, right, true).expect("two runs");
        assert_eq!(parse(&format!("#/compare?s={}", link.encode())).setups(), comparison.setups());
    }
}

#[test]
fn by_default_only_a_side_with_its_own_tokens_is_fenced() {
    let damage = parse("#/compare/raft+bully/minority").setups().map(|setup| play(&setup).sim().store().stats);
    assert!(damage[0].corrupted == 0 && damage[1].corrupted > 0);
}

#[test]
fn a_question_survives_its_url_and_a_share_link() {
    for (question, algorithm) in Question::all().flat_map(|question| Algorithm::all().map(move |it| (question, it))) {
        let url = format!("#/compare/{}+bully/{}", algorithm.id(), question.id());
        let comparison = parse(&url);
        assert_eq!(AppRoute::new(Page::Compare(comparison, None)).to_string(), url);
        assert_eq!(comparison.setups()[0].scenario, question.scenario(algorithm), "{url}");
        let [left, right] = comparison.setups().map(|setup| ShareLink::from_recording(setup.recording(), 0));
        let link = ShareLink::from_pair(left, right, true).expect("two runs");
        assert_eq!(parse(&format!("#/compare?s={}", link.encode())), comparison, "{url}");
    }
    assert_eq!(AppRoute::parse("#/compare/raft+bully/leader-cut?n=3&fencing=on").errors.len(), 2);
}

#[test]
fn the_url_chooses_the_fencing_of_each_side() {
    use FencingMode::{Auto, Off, On};
    for (query, expected) in [
        ("", [Auto, Auto]),
        ("fencing=on", [On, On]),
        ("fencing=auto,off", [Auto, Off]),
        ("tokens=1", [On, On]),
        ("fencing=off,on&tokens=1", [Off, On]),
        ("fencing=on,on&tokens=0", [On, On]),
    ] {
        let setups = parse(&format!("#/compare/lease+bully/pause?{query}")).setups();
        assert_eq!(setups.map(|setup| setup.scenario.store.fencing), expected, "{query}");
    }
    assert_eq!(AppRoute::parse("#/compare/lease+bully/pause?fencing=on,maybe").errors.len(), 1);
}

#[test]
fn a_link_that_got_its_tokens_from_settings_is_the_fenced_comparison() {
    for path in ["lease+bully/pause?fencing=on,on", "lease+ring/leader-paused-fenced", "raft+bully/leader-cut-fenced"] {
        let comparison = parse(&format!("#/compare/{path}"));
        let [left, right] = comparison.setups().map(|mut setup| {
            let scenario = &mut setup.scenario;
            scenario.store.grants_tokens = scenario.store_issues_tokens();
            scenario.store.fencing = FencingMode::Auto;
            scenario.settings.extend(scenario.sequencer_key().map(|key| (key, Value::Bool(true))));
            ShareLink::from_recording(setup.recording(), 0)
        });
        let link = ShareLink::from_pair(left, right, true).expect("two runs");
        assert_eq!(parse(&format!("#/compare?s={}", link.encode())), comparison, "{path}");
    }
}

//! The Next and Back buttons move between changes of the headline.

use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Fault, MILLISECOND, Micros, ProcessId, SECOND, Simulation, Target};
use conclave_formats::Setup;
use conclave_formats::document::parse_scenario;
use conclave_learn::story::{next_change, previous_change};
use conclave_test_support::sweep;
use conclave_text::Words;
use conclave_text::failover::Counter;
use conclave_text::headline::{Headline, headline};
use std::sync::atomic::{AtomicUsize, Ordering};

/// A run whose leader has just crashed.
fn crashed_leader(algorithm: Algorithm) -> (Words, Player) {
    let setup = Setup::default_for(algorithm);
    let mut player = Player::new(setup.recording()).expect("a valid scenario");
    player.advance(setup.first_election_time() + SECOND);
    player.apply_action(Fault::Crash(Target::Leader));
    (Words::for_algorithm(algorithm.id()), player)
}

fn seek(player: &mut Player, moment: Moment) {
    assert!(player.seek_bounded(SeekTarget::Moment(moment)));
}

#[test]
fn next_reaches_the_new_leader_and_back_retraces_the_steps() {
    for algorithm in Algorithm::all() {
        let (id, (words, mut player)) = (algorithm.id(), crashed_leader(algorithm));
        let mut stops = vec![(player.moment(), headline(&words, player.sim()))];
        while player.sim().leader().is_none() {
            let next =
                next_change(headline, &words, &mut player).unwrap_or_else(|| panic!("{id} is stuck: {stops:#?}"));
            seek(&mut player, next);
            stops.push((next, headline(&words, player.sim())));
            assert!(stops.len() - 1 <= if id == "raft" { 6 } else { 16 }, "{id}: {stops:#?}");
        }
        assert!(stops.len() > 1 && stops.windows(2).all(|pair| pair[0].1 != pair[1].1), "{id}: {stops:#?}");
        for (moment, expected) in stops.iter().rev().skip(1) {
            assert_eq!(previous_change(headline, &words, &mut player), Some(*moment), "{id}");
            seek(&mut player, *moment);
            assert_eq!(headline(&words, player.sim()), *expected, "{id}");
        }
    }
}

#[test]
fn only_a_countdown_changes_between_events() {
    let mut countdowns = 0;
    for algorithm in Algorithm::all() {
        let (words, mut player) = crashed_leader(algorithm);
        while player.sim().leader().is_none() {
            let before = headline(&words, player.sim());
            let event_count = player.sim().event_count();
            player.advance(5 * MILLISECOND);
            let after = headline(&words, player.sim());
            if player.sim().event_count() == event_count && after.details != before.details {
                assert_eq!(after.counter, Some(Counter::Countdown), "{}", after.details);
                countdowns += 1;
            }
        }
    }
    assert!(countdowns > 0);
}

#[test]
fn next_reaches_a_patroni_failover() {
    let text = "{ algorithm: lease, settings: { preset: patroni }, nodes: 3, script: [{ at: 20s, crash: leader }] }";
    let mut player = Player::new(parse_scenario(text).expect("a valid document")).expect("a valid scenario");
    let words = Words::for_algorithm("lease");
    player.advance(21 * SECOND);
    for _ in 0..6 {
        if let Some(next) = next_change(headline, &words, &mut player) {
            seek(&mut player, next);
        }
    }
    assert!(headline(&words, player.sim()).story_title().contains("took over"));
}

#[test]
fn steady_state_has_no_next_change_and_back_returns_to_its_start() {
    for algorithm in Algorithm::all() {
        let (id, (words, mut player)) = (algorithm.id(), crashed_leader(algorithm));
        let mut presses = 0;
        while let Some(next) = next_change(headline, &words, &mut player) {
            seek(&mut player, next);
            presses += 1;
            assert!(presses < 30, "{id}: {:?}", headline(&words, player.sim()));
        }
        let last_change = player.moment();
        player.advance(20 * SECOND);
        assert_eq!(previous_change(headline, &words, &mut player), Some(last_change), "{id}");
    }
}

#[test]
fn a_steady_state_needs_only_one_headline_per_round_of_heartbeats() {
    static HEADLINES: AtomicUsize = AtomicUsize::new(0);
    let (words, mut player) = crashed_leader(Algorithm::first());
    player.advance(20 * SECOND);
    let counted = |words: &Words, sim: &dyn Simulation| {
        HEADLINES.fetch_add(1, Ordering::Relaxed);
        headline(words, sim)
    };
    assert_eq!(next_change(counted, &words, &mut player), None);
    // The search covers 160 rounds.
    assert!(HEADLINES.load(Ordering::Relaxed) <= 200, "{HEADLINES:?}");
}

#[test]
fn back_stops_at_the_start_of_the_run() {
    let (words, mut player) = crashed_leader(Algorithm::first());
    seek(&mut player, Moment::default());
    assert_eq!(previous_change(headline, &words, &mut player), None);
    let first = next_change(headline, &words, &mut player).expect("an election");
    seek(&mut player, first);
    assert_eq!(previous_change(headline, &words, &mut player), Some(Moment::default()));
}

#[test]
fn searching_leaves_the_run_unchanged() {
    let state = |player: &Player| {
        let indexes = (player.milestones().to_vec(), player.digest_trail().len());
        (player.moment(), player.furthest_moment(), player.sim().history().digest(), indexes)
    };
    for algorithm in sweep::sample(Algorithm::all(), 8) {
        let ((words, mut searched), (_, mut untouched)) = (crashed_leader(algorithm), crashed_leader(algorithm));
        let crash = searched.now();
        // The positions include the furthest one, an earlier one and a steady state.
        for at in [crash, crash - 1, crash + 10 * SECOND, crash + 11 * SECOND] {
            searched.seek(at);
            untouched.seek(at);
            next_change(headline, &words, &mut searched);
            previous_change(headline, &words, &mut searched);
            assert_eq!(state(&searched), state(&untouched), "{} at {at}", algorithm.id());
        }
    }
}

/// The headlines that Next stops at after `node` times out. There are at most eight.
fn stops_after_timeout(scenario: &str, at: Micros, node: u8) -> Vec<String> {
    let recording = parse_scenario(scenario).expect("a valid scenario");
    let (words, mut player) = (Words::for_algorithm("raft"), Player::new(recording).expect("a valid scenario"));
    player.advance(at);
    player.apply_action(Fault::TimeoutNow(Target::Process(ProcessId::Node(node))));
    let mut stops = Vec::new();
    loop {
        let Headline { title, details, .. } = headline(&words, player.sim());
        stops.push(format!("{title}. {details}"));
        let Some(next) = next_change(headline, &words, &mut player).filter(|_| stops.len() < 8) else { return stops };
        seek(&mut player, next);
    }
}

#[test]
fn next_stops_at_every_kind_of_failed_election() {
    let stale = "nodes: 3, initial: { 1: { log: [1, 1] }, 2: { log: [1, 1] }, 3: { log: [1] } }";
    let lost = "N3 can't win this election. N1 and N2 refused, because N3's log is shorter.";
    let cases = [
        (stale.to_owned(), 0, lost),
        // The candidate steps down at the deciding refusal.
        (format!("{stale}, settings: {{ refused_by_quorum_steps_back: true }}"), 0, lost),
        // The first refusal carries a higher term.
        ("nodes: 3, initial: { 1: { term: 5 }, 2: { term: 5 } }".to_owned(), 0, "N3 can't win this election."),
        // Another candidate can still win.
        (
            "nodes: 3, initial: { 1: { log: [1] }, 2: { log: [1] }, 3: { term: 1 } }, script: [{ at: 0ms, timeout_now: 1 }], \
             links: [{ from: 2, to: 1, latency: [80ms, 80ms] }]"
                .to_owned(),
            0,
            "N1 is asking for votes.",
        ),
        // Followers that have a leader ignore a PreVote.
        (
            "nodes: 3, settings: { pre_vote: true, check_quorum: true }, script: [{ at: 0ms, timeout_now: 1 }]"
                .to_owned(),
            SECOND,
            "N3 has started an election, although N1 is still running.",
        ),
    ];
    for (fields, at, expected) in cases {
        let stops = stops_after_timeout(&format!("{{ algorithm: raft, {fields} }}"), at, 3);
        assert!(stops.iter().any(|stop| stop.contains(expected)), "{fields}: {stops:#?}");
    }
}

//! The captions of the guide's figures are true, and its translation shows the same runs.

use crate::caption_claims::{CaptionClaims, check_button_captions, check_captions, parse};
use conclave_engine::scenarios::FigureLayer;
use conclave_test_support::repo;

const BEFORE_THE_PAUSE: CaptionClaims<'_> = ("A is the leader and sells", "leader: N1, store.N1.accepted: '>= 1'");
const PAUSED: CaptionClaims<'_> = ("is paused before", "N1.status: paused, store.N1.accepted: 2");
const B_HAS_SOLD: CaptionClaims<'_> =
    ("B has sold seat 3", "N1.status: paused, store.N1.accepted: 2, store.N2.accepted: 1");
const RESUMED: CaptionClaims<'_> = ("A wakes up", "N1.status: up, N1.role: leader, store.N2.accepted: '>= 1'");

/// The claims of each figure, in the order of the guide.
const FIGURES: [&[CaptionClaims<'_>]; 14] = [
    &[
        ("A is in charge", "leader: N1, up: 5"),
        ("A crashes", "N1.status: down"),
        ("put B in charge", "leader: N2, N1.status: down"),
    ],
    &[("A sells", "store.N1.accepted: '>= 1', up: 1"), ("A crashes", "up: 0")],
    &[
        ("A is the leader and sells", "leader: N1, N2.follows: N1, store.N1.accepted: '>= 1', store.N2.accepted: 0"),
        ("B keeps waiting", "N1.status: down, N2.role: follower, setting.silence.ms: 3600000"),
    ],
    &[("B stays a follower", "leader: N1, N2.follows: N1, delivered.heartbeat: '>= 1'")],
    &[
        ("barely longer", "setting.silence.ms: 250, setting.heartbeat.ms: 200, N2.follows: N1"),
        ("heartbeats take longer", "leaders: 1, up: 2"),
        ("although A is healthy", "N2.role: leader, N1.status: up, flying.heartbeat: '>= 1'"),
    ],
    &[
        ("Both servers are healthy", "up: 2, leader: N1"),
        ("cable is cut", "up: 2, acts: 2, leaders: 1"),
        ("the two leaders", "N1.role: leader, N2.role: leader"),
    ],
    &[
        ("A sells", "store.N1.accepted: '>= 1', store.N2.accepted: 0"),
        ("is cut", "up: 2, acts: 2, leaders: 1"),
        ("B takes over", "leaders: 2, store.corrupted: 0"),
        ("sold the same seat", "leaders: 2, store.lost_updates: 1"),
    ],
    &[
        ("leader of three", "leader: N1, nodes: 3"),
        ("A crashes", "N1.status: down"),
        ("B's timer runs out first", "candidates.list: N2, N2.voted_for: N2, flying.vote_request: '>= 1'"),
        ("C votes for B", "N3.voted_for: N2, flying.vote: 1, quorum: 2, leaders: 0"),
        ("B is the new leader", "leader: N2"),
    ],
    &[
        ("A is the leader", "leader: N1"),
        ("B's cables are cut", "target: N2"),
        ("A stays the only leader", "N2.role: candidate, N2.votes: 1, leaders.list: N1"),
    ],
    &[
        ("leader of term 1", "leader: N1, N1.term: 1"),
        ("A is cut off", "target: N1"),
        ("B wins term 2", "N2.role: leader, N2.term: 2, N1.role: leader, N1.term: 1"),
    ],
    &[
        ("A has crashed", "N1.status: down"),
        ("the same moment", "candidates: 2, N2.voted_for: N2, N3.voted_for: N3"),
        ("term 2 has no leader", "leaders: 0, N2.term: 2, N2.votes: 1, N3.votes: 1"),
        ("B has won term 3", "leader: N2, N2.term: 3, N3.voted_for: N2"),
    ],
    &[BEFORE_THE_PAUSE, PAUSED, ("B wins a proper election", "N2.role: leader, N3.voted_for: N2"), B_HAS_SOLD],
    &[
        B_HAS_SOLD,
        RESUMED,
        ("sold the seat a second time", "N1.role: leader, N1.term: 1, store.lost_updates: 1, store.last.writer: N1"),
    ],
    &[
        BEFORE_THE_PAUSE,
        PAUSED,
        ("B wins term 2", "N2.role: leader, N2.term: 2"),
        RESUMED,
        ("rejects A's write", "store.highest: 2, store.last: refused, store.last.token: 1, store.corrupted: 0"),
    ],
];

/// Each figure's scenario, with the prose that comes before it and the options on its fence.
fn figures(language: &str) -> Vec<(String, String, String)> {
    let guide = repo::read(&format!("guide/{language}.md"));
    let parts: Vec<&str> = guide.split("```").collect();
    let figure = |pair: &[&str]| {
        let (options, scenario) = pair[1].split_once('\n').expect("a code block");
        (scenario.to_owned(), pair[0].to_owned(), options.to_owned())
    };
    parts.chunks_exact(2).map(figure).collect()
}

#[test]
fn every_caption_is_true_when_it_appears() {
    let figures = figures("en");
    assert_eq!(figures.len(), FIGURES.len());
    let check = |((scenario, ..), claims): (&(String, String, String), _)| check_captions(scenario, claims);
    let problems: Vec<String> = figures.iter().zip(FIGURES).flat_map(check).collect();
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn the_button_tells_the_truth_whenever_it_is_pressed() {
    let claims = [("heartbeats stop", "N1.status: down, N2.role: follower"), ("B takes over", "leader: N2")];
    for press_ms in (610..1_500).step_by(71) {
        assert_eq!(check_button_captions(&figures("en")[3].0, press_ms, &claims), [""; 0], "at {press_ms} ms");
    }
}

#[test]
fn no_figure_shows_a_layer_before_the_text_explains_it() {
    let explanations = [
        (FigureLayer::Store, "database"),
        (FigureLayer::Timers, "timer"),
        (FigureLayer::Votes, "**quorum**"),
        (FigureLayer::Terms, "**term**"),
        (FigureLayer::Tokens, "**fencing token**"),
        (FigureLayer::Log, "**log**"),
    ];
    let mut text = String::new();
    for (scenario, prose, _) in figures("en") {
        text += &prose;
        let layers = parse(&scenario).scenario.figure_layers();
        for (layer, words) in explanations {
            assert!(!layers.contains(&layer) || text.contains(words), "{layer:?} is not explained before\n{scenario}");
        }
    }
}

#[test]
fn the_translation_has_the_same_runs_with_its_own_captions() {
    let (english, german) = (figures("en"), figures("de"));
    assert_eq!(english.len(), german.len());
    for ((english, _, english_options), (german, _, german_options)) in english.iter().zip(&german) {
        assert_eq!(english_options, german_options);
        let [(english, english_text), (german, german_text)] = [english, german].map(|scenario| {
            let mut scenario = parse(scenario).scenario;
            let mut texts: Vec<&mut String> = scenario.captions.iter_mut().map(|caption| &mut caption.text).collect();
            if let Some(button) = scenario.figure.as_mut().and_then(|figure| figure.button.as_mut()) {
                texts.push(&mut button.label);
                texts.extend(button.captions.iter_mut().map(|caption| &mut caption.text));
            }
            let texts: Vec<String> = texts.into_iter().map(std::mem::take).collect();
            (scenario, texts)
        });
        assert_eq!(english, german);
        assert!(english_text.iter().zip(&german_text).all(|(english, german)| english != german), "{german_text:?}");
    }
}

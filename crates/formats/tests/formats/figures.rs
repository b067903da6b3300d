//! Captions and the `figure` section: in files and links, and when each caption appears.

use crate::names::{assert_only_error, assert_round_trips, moment, parse};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Recording};
use conclave_engine::scenarios::{Caption, StageLayer};
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_formats::document::validate_scenario;
use conclave_formats::link::ShareLink;
use conclave_formats::{RunSource, Setup};
use conclave_output::report::export_json_lines;
use conclave_output::still_player;

const FENCED: &str = include_str!("../../../../docs/examples/figure.yaml");
const WITH_BUTTON: &str = "
algorithm: raft
nodes: 3
script: [{ at: 1s, caption: before }, { at: 3s, caption: late }]
figure:
  button:
    label: Crash
    crash: leader
    captions: [{ after: 0s, caption: down }, { when: elected, caption: new }, { at: 2s, caption: '' }]
";

/// Each caption's time in milliseconds, and its text.
fn cues(recording: &Recording) -> Vec<(u64, String)> {
    CaptionTrack::resolve(recording).cues().iter().map(|cue| (cue.at / MILLISECOND, cue.text.clone())).collect()
}

fn times(script: &str) -> Vec<u64> {
    cues(&parse(&format!("{{ algorithm: raft, script: [{script}] }}"))).iter().map(|cue| cue.0).collect()
}

#[test]
fn figures_survive_files_and_links() {
    for text in [
        FENCED,
        WITH_BUTTON,
        "{ algorithm: raft, figure: {} }",
        "{ algorithm: raft, figure: { show: [] } }",
        "{ algorithm: raft, script: [{ at: [1s, 2s], caption: '<b>&\"東京\": #1' }, { after: 0s, caption: '5' }] }",
        "{ algorithm: raft, script: [{ at: 1s, tune: { pre_vote: true, heartbeat: 20ms }, caption: a }, { after: 0s, caption: b }] }",
        "{ algorithm: raft, figure: { button: { label: a, tune: { pre_vote: true, heartbeat: 20ms }, of: 1, caption: b } } }",
        "{ algorithm: raft, regions: { west: [1, 2] }, figure: { button: { label: a, crash: west } } }",
    ] {
        assert_round_trips(&parse(text));
    }
}

#[test]
fn captions_never_change_the_history() {
    let history = |script: &str| {
        let recording = parse(&format!("{{ algorithm: raft, script: [{script}] }}"));
        export_json_lines(&recording, moment(3_000)).expect("a valid run").text
    };
    let plain = history("{ at: [1s, 2s], crash: leader }, { after: [0s, 500ms], restart: leader }");
    let captioned = history(
        "{ when: two leaders, caption: never }, { at: [1s, 2s], crash: leader, caption: a }, \
         { after: 1h, caption: b }, { after: [0s, 500ms], restart: leader }",
    );
    assert!(plain == captioned && plain.contains("restart"));
}

#[test]
fn a_caption_counts_from_the_previous_action_or_caption() {
    assert_eq!(
        times("{ after: 1s, caption: a }, { after: 1s, caption: b }, { at: 500ms, caption: c }"),
        [500, 1_000, 2_000]
    );
    assert_eq!(
        times("{ at: 1s, crash: 1 }, { after: 5s, caption: a }, { after: 1s, restart: 1, caption: b }"),
        [2_000, 6_000]
    );
    assert_eq!(
        times("{ at: 1001ms, caption: a }, { after: 1us, caption: b }, { when: leader, caption: c }"),
        [1_001, 1_001]
    );
    assert_eq!(times("{ at: 400s, crash: 1 }, { after: 1s, caption: a }"), [401_000]);
}

#[test]
fn a_condition_fires_when_it_would_for_an_action() {
    for condition in ["elected", "leaderless", "followed", "quiet for 300ms"] {
        let script = |last: &str| format!("{{ at: 1s, crash: leader }}, {{ when: {condition}, {last} }}");
        let mut player =
            Player::new(parse(&format!("{{ algorithm: raft, script: [{}] }}", script("heal: true")))).expect("valid");
        player.seek(5 * SECOND);
        assert_eq!(times(&script("caption: a")), [player.sim().history().actions[1].at / MILLISECOND], "{condition}");
    }
}

#[test]
fn a_press_replaces_the_remaining_captions() {
    let mut player = Player::new(parse(WITH_BUTTON)).expect("a valid run");
    assert_eq!(cues(player.recording()), [(1_000, "before".into()), (3_000, "late".into())]);
    player.seek(2 * SECOND);
    player.apply_action(player.recording().scenario.button_actions()[0].clone());
    player.seek(5 * SECOND);
    let elected = player.sim().facts().tenures()[1].from / MILLISECOND;
    let expected = [(1_000, "before"), (2_000, "down"), (elected, "new"), (4_000, "")];
    assert_eq!(cues(player.recording()), expected.map(|(at, text)| (at, text.to_owned())));
    let track = CaptionTrack::resolve(player.recording());
    assert_eq!([0, 1, 3, 4].map(|seconds| track.at(seconds * SECOND)), [None, Some("before"), Some("new"), None]);
}

#[test]
fn an_added_caption_leaves_the_others_in_place() {
    let text = "{ algorithm: raft, script: [{ at: 1s, crash: 1 }, { after: 2s, caption: a }, { at: 4s, caption: b }] }";
    let mut recording = parse(text);
    recording.scenario.add_caption_at(2 * SECOND, "c");
    assert_eq!(cues(&recording), [(2_000, "c".into()), (3_000, "a".into()), (4_000, "b".into())]);
    assert_round_trips(&recording);
}

#[test]
fn default_layers_follow_the_scenario() {
    let has =
        |fields: &str, layer| parse(&format!("{{ {fields}, figure: {{}} }}")).scenario.figure_layers().contains(&layer);
    assert!([StageLayer::Store, StageLayer::Log, StageLayer::Service].iter().all(|&it| !has("algorithm: raft", it)));
    assert!(
        has("algorithm: lease", StageLayer::Service)
            && has("algorithm: raft, work: { job: database }", StageLayer::Store)
    );
    assert!(has("algorithm: raft, script: [{ at: 1s, request: x }]", StageLayer::Log));
}

#[test]
fn mistakes_are_named() {
    let long = |count| format!("script: [{{ at: 1s, caption: {} }}]", "é".repeat(count));
    let many = format!("script: [{}]", ["{ after: 1s, caption: a }"; 101].join(", "));
    parse(&format!("{{ algorithm: raft, {} }}", long(280)));
    for (fields, expected) in [
        (long(281).as_str(), "at most 280 characters, but this one has 281"),
        (&many, "limit of 100 captions"),
        ("script: [{ at: 1s, captoin: a }]", "did you mean \"caption\""),
        ("script: [{ at: 1s, text: a }]", "did you mean \"caption\""),
        ("script: [{ at: 1s, caption: One, two }]", "put the whole text in quotes"),
        ("script: [{ at: 1s, caption: \"a\\u001b\" }]", "control characters"),
        ("script: [{ caption: a }]", "requires one of"),
        ("captions: []", "entries of \"script\""),
        ("button: {}", "figure.button"),
        ("figure: true", "write {} for the defaults"),
        ("figure: { layers: [roles] }", "did you mean \"show\""),
        ("figure: { show: [role] }", "did you mean \"roles\""),
        ("figure: { button: [] }", "only one \"button\""),
        ("figure: { button: { crash: 1 } }", "needs a \"label\""),
        ("figure: { button: { label: a } }", "needs one action"),
        ("figure: { button: { label: a, crash: 9 } }", "figure.button.crash"),
        ("figure: { button: { label: a, at: 1s, crash: 1 } }", "when the reader presses it"),
        ("figure: { button: { label: a, crash: 1, caption: b, captions: [] } }", "not both"),
        ("figure: { button: { label: a, crash: 1, captions: [b] } }", "a trigger and a caption"),
    ] {
        assert_only_error(&format!("algorithm: raft, {fields}"), expected);
    }
}

#[test]
fn an_empty_figure_is_a_figure_with_the_defaults() {
    let [empty, braces] = ["", " {}"].map(|value| validate_scenario(&format!("algorithm: raft\nfigure:{value}")));
    assert_eq!(empty, braces);
    assert!(empty.expect("a valid scenario").0.scenario.figure.is_some());
}

#[test]
fn an_unseen_caption_gets_a_warning() {
    let text = "algorithm: raft\nnodes: 1\nscript:\n  - { at: 1s, caption: a }\n  - { at: 1s, caption: a }\n  \
                - { when: two leaders, caption: b }";
    let (recording, warnings) = validate_scenario(text).expect("a valid scenario");
    assert_eq!(warnings.iter().map(|warning| warning.line).collect::<Vec<_>>(), [4, 6], "{warnings:?}");
    assert!(recording.scenario.figure.is_none() && validate_scenario(FENCED).expect("valid").1.is_empty());
}

#[test]
fn a_link_must_follow_the_rules_of_files() {
    let mut recording = parse("algorithm: raft");
    recording.scenario.captions.push(Caption::at(0, "a\u{1b}[31m"));
    let error = ShareLink::parse(&ShareLink::from_recording(recording, 0).encode()).expect_err("an escape sequence");
    assert!(error.to_string().contains("control characters"), "{error}");
}

#[test]
fn until_reaches_a_figure_through_its_link() {
    let file = RunSource::parse(&format!("{FENCED}until: 4s")).expect("a file");
    let link = RunSource::parse(&file.url).expect("a link");
    assert_eq!([file.figure_end(), link.figure_end()], [Some(4 * SECOND); 2]);
    assert_eq!(still_player(&link, &link.recordings[0], None).expect("a moment").now(), 4 * SECOND);
}

#[test]
fn another_cluster_size_drops_the_figure() {
    assert!(!Setup::from_scenario(parse(WITH_BUTTON).scenario).with_nodes(5).scenario.is_narrated());
}

//! Which part of a run an animation shows, and how fast.

use crate::{FAILOVER, FENCED_WRITE, context, default_clip, recording};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_raster::{ChosenSpan, Clip, ClipError, Frame, choose_span};
use conclave_render::Theme;
use conclave_render::export::TimeSpan;
use conclave_test_support::sweep;

/// Heavy message loss makes this cluster hold one election after another.
const UNSTABLE: &str = "{algorithm: raft, nodes: 5, network: {loss: 60%}}";

fn frames(recording: &Recording, clip: &Clip) -> Vec<Frame> {
    clip.frames(&context(recording, Theme::Light)).collect()
}

fn time_showing(frames: &[Frame], text: &str) -> Micros {
    frames.iter().filter(|frame| frame.markup.contains(text)).map(|frame| frame.duration).sum()
}

fn title(frame: &Frame) -> &str {
    let (_, rest) = frame.markup.split_once("<text class=\"title").expect("a title");
    rest.split(['>', '<']).nth(1).expect("its text")
}

#[test]
fn every_built_in_scenario_has_a_default_clip() {
    for builtin in sweep::sample(BuiltinScenario::all(), 10) {
        let recording = recording(builtin.id);
        let seconds = default_clip(&recording).playing_time() / SECOND;
        // Captions need reading time, so a story with captions has a higher limit (docs/embedding.md).
        let longest = if recording.scenario.captions.is_empty() { 55 } else { 70 };
        assert!((4..=longest).contains(&seconds), "{} plays for {seconds} s", builtin.id);
    }
}

#[test]
fn the_default_span_covers_a_failover_in_every_algorithm_and_preset() {
    for algorithm in Algorithm::all() {
        for preset in sweep::sample(algorithm.presets(), 10) {
            let id = algorithm.id();
            let script = "[{at: 60s, crash: leader}]";
            let run = recording(&format!("{{algorithm: {id}, settings: {{preset: {preset}}}, script: {script}}}"));
            let span = choose_span(&run, None, None).expect("a span").span;
            assert!(Clip::plan(&run, span).is_ok(), "{id} {preset}");
            let mut player = Player::new(run).expect("a valid run");
            player.seek(180 * SECOND);
            let tenures = player.sim().facts().tenures();
            if let Some(successor) = tenures.iter().find(|tenure| tenure.from > 60 * SECOND) {
                let covers = (59 * SECOND..60 * SECOND).contains(&span.from) && span.to > successor.from;
                assert!(covers, "{id} {preset}: {span:?}");
            }
        }
    }
}

#[test]
fn captions_stay_long_enough_to_read() {
    let run = recording(FENCED_WRITE);
    let frames = frames(&run, &default_clip(&run));
    let captions: Vec<&[Frame]> = frames.chunk_by(|a, b| title(a) == title(b)).collect();
    assert!(captions.len() >= 4, "a leader, an election, two leaders, and one again");
    for caption in captions {
        let shown: Micros = caption.iter().map(|frame| frame.duration).sum();
        assert!(shown >= 1_200 * MILLISECOND, "{} is shown for {shown} µs", title(&caption[0]));
    }
    assert!(time_showing(&frames, "The store rejected N1") >= 2 * SECOND);
}

#[test]
fn elections_are_slowed_and_idle_time_is_skipped() {
    let run = recording(FAILOVER);
    let clip = Clip::plan(&run, TimeSpan { from: 0, to: 10 * SECOND }).expect("a clip");
    let frames = frames(&run, &clip);
    assert_eq!((frames[0].at, frames[frames.len() - 1].at), (0, 10 * SECOND));
    assert!(frames.is_sorted_by(|a, b| a.at < b.at));
    assert!(frames.iter().any(|frame| frame.at == 2 * SECOND && frame.markup.contains("crashed")));
    for term in ["to lead in term 1", "to lead in term 2"] {
        assert!(frames.iter().filter(|frame| frame.markup.contains(term)).count() >= 30, "{term}");
    }
    let idle: Vec<&Frame> = frames.iter().filter(|frame| frame.at > 4 * SECOND).collect();
    assert!(idle.len() < 40 && idle.iter().any(|frame| frame.markup.contains("Fast-forward")), "{} frames", idle.len());
}

#[test]
fn a_cluster_without_faults_shows_its_first_election_in_slow_motion() {
    let run = recording("algorithm: raft");
    let frames = frames(&run, &default_clip(&run));
    assert!(frames[0].at == 0 && time_showing(&frames, "Slow motion") >= 2 * SECOND);
    assert!(title(&frames[frames.len() - 1]).contains("is the leader"));
}

#[test]
fn a_span_past_a_limit_is_refused_with_that_limit() {
    let plan = |source, to| Clip::plan(&recording(source), TimeSpan { from: 0, to }).expect_err("an error");
    assert!(plan(FAILOVER, 3_600 * SECOND).to_string().contains("more than 50,000 events"));
    assert!(plan(UNSTABLE, 60 * SECOND).to_string().contains("more than 90 seconds"));
    assert_eq!(plan(FAILOVER, 0), ClipError::EmptySpan);
}

#[test]
fn missing_bounds_are_adjusted_to_fit() {
    let run = recording(UNSTABLE);
    for (from, to) in [(None, None), (Some(5 * SECOND), None), (None, Some(60 * SECOND))] {
        let chosen = choose_span(&run, from, to).expect("a span");
        assert!(chosen.is_shortened && Clip::plan(&run, chosen.span).is_ok(), "{chosen:?}");
        assert!(from.is_none_or(|from| from == chosen.span.from) && to.is_none_or(|to| to == chosen.span.to));
    }
    assert!(!choose_span(&recording(FAILOVER), None, None).expect("a span").is_shortened);
}

#[test]
fn hopeless_elections_are_shown_only_once() {
    let run = recording("{algorithm: raft, nodes: 5, script: [{at: 1s, partition: [[1], [2], [3], [4], [5]]}]}");
    let chosen = choose_span(&run, None, None).expect("a span");
    assert!(!chosen.is_shortened && chosen.span.to < 2 * SECOND, "{chosen:?}");
}

#[test]
fn a_late_fault_is_found() {
    let run = recording("{algorithm: raft, script: [{at: 600s, crash: leader}]}");
    let span = choose_span(&run, None, None).expect("a span").span;
    assert!(span.from > 599 * SECOND && span.to > 600 * SECOND + 150 * MILLISECOND, "{span:?}");
}

#[test]
fn a_long_session_shows_its_latest_actions() {
    let mut run = recording("algorithm: raft");
    let script = recording("{algorithm: raft, script: [{at: 1s, crash: 1}, {at: 2s, restart: 1}]}").scenario.script;
    let action = |index: u64| UserAction {
        at: (index + 1) * SECOND,
        after_steps: 0,
        fault: script[index as usize % 2].action.clone(),
    };
    run.actions = (0..60).map(action).collect();
    let ChosenSpan { span, is_shortened } = choose_span(&run, None, None).expect("a span");
    assert!(is_shortened && span.from > 50 * SECOND && span.to > 60 * SECOND, "{span:?}");
}

#[test]
fn steps_get_one_frame_each_and_end_the_animation() {
    let recording = recording(include_str!("../../../../docs/examples/split-vote.yaml"));
    let frames: Vec<_> = default_clip(&recording).frames(&context(&recording, Theme::Light)).collect();
    assert_eq!(frames.len(), 6, "the start and five steps");
    for (number, frame) in frames.iter().enumerate().skip(1) {
        assert!(frame.markup.contains(&format!(">Step {number}: ")) && frame.duration >= SECOND, "step {number}");
    }
    let candidates = |index: usize| frames[index].markup.matches(">Candidate").count();
    assert!(candidates(0) < candidates(1) && candidates(1) < candidates(2));
}

//! A run from the web app becomes a figure that tells the same story.

use crate::story_warnings::warnings;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Recording};
use conclave_engine::sim::{Fault, MILLISECOND, ProcessId, SECOND, Target};
use conclave_formats::document::validate_scenario;
use conclave_formats::figure_draft::{
    actions_as_script, as_figure, caption_times, code_block, figure_text, remove_caption,
};

const CLUSTER: &str = "algorithm: raft\nnodes: [A, B, C]\nseed: 2\n";

fn parse(text: &str) -> Recording {
    validate_scenario(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}")).0
}

fn finish(recording: &Recording) -> Recording {
    as_figure(recording, actions_as_script(recording).as_deref())
}

#[test]
fn a_true_caption_at_a_rounded_moment_gets_no_warning() {
    for algorithm in ["raft", "paxos", "zab", "kafka", "lease", "zookeeper", "bully", "ring"] {
        let faults = format!(
            "algorithm: {algorithm}\nnodes: 5\nscript: [{{ at: 5s, crash: leader }}, {{ at: 30s, restart: leader }}, {{ at: 40s, crash: leader }}]"
        );
        let mut player = Player::new(parse(&faults)).expect("a valid scenario");
        player.seek(29 * SECOND);
        let elected = player.sim().facts().tenures()[1].from.next_multiple_of(MILLISECOND);
        for at in [elected, elected + 3 * MILLISECOND] {
            let mut run = parse(&faults);
            run.scenario.add_caption_at(5 * SECOND, "{leader} crashes.");
            run.scenario.add_caption_at(at, "{leader} wins.");
            let text = figure_text(&finish(&run), None).text;
            assert_eq!(warnings(&text), [""; 0], "{text}");
        }
    }
}

#[test]
fn the_users_faults_become_script_entries_between_the_captions() {
    let run = parse(&format!(
        "{CLUSTER}script:
  - {{ at: 300ms, caption: Before }}
  - {{ after: 300ms, caption: Later }}
  - {{ at: 900ms, caption: After }}
interventions:
  - {{ at: 500123us, crash: A }}
  - {{ at: 1500ms, restart: A }}"
    ));
    let figure = finish(&run);
    let text = figure_text(&figure, None).text;
    let script = "script:
  - { at: 300ms, caption: Before }
  - { after: 300ms, caption: Later }
  - { at: 501ms, crash: A }
  - { at: 900ms, caption: After }
  - { at: 1500ms, restart: A }
";
    assert!(text.starts_with("algorithm: raft\n") && text.contains(script) && text.contains("figure: {}"), "{text}");
    assert_eq!(parse(&code_block(&text)), figure);
    assert_eq!(CaptionTrack::resolve(&figure), CaptionTrack::resolve(&run));
}

#[test]
fn a_time_stays_exact_if_rounding_would_change_the_story() {
    // The leader crashes just before the vote that would have elected it.
    let mut player = Player::new(parse(CLUSTER)).expect("a valid scenario");
    player.advance(300 * MILLISECOND);
    let elected_at = player.sim().facts().tenures()[0].from;
    let run = parse(&format!("{CLUSTER}interventions: [{{ at: {}us, crash: A }}]", elected_at - 1));
    let text = figure_text(&finish(&run), None).text;
    assert!(text.contains(&format!("script:\n  - {{ at: {}us, crash: A }}", elected_at - 1)), "{text}");
}

#[test]
fn an_action_between_simultaneous_events_stays_an_intervention() {
    let race = "initial: { A: { election_timeout: 100ms }, B: { election_timeout: 100ms } }
links: [{ from: A, to: C, latency: 30ms }]";
    let mut player = Player::new(parse(&format!("{CLUSTER}{race}"))).expect("a valid scenario");
    while player.now() < 100 * MILLISECOND {
        player.step();
    }
    // Only A has timed out. A script entry would run after B had asked for C's vote, too.
    player.apply_action(Fault::Crash(Target::Process(ProcessId::Node(2))));
    let figure = finish(player.recording());
    assert_eq!((figure.scenario.script.len(), &figure.actions), (0, &player.recording().actions));
}

#[test]
fn deleting_a_caption_leaves_the_others_at_their_times() {
    let run = parse(&format!(
        "{CLUSTER}script:
  - {{ when: leader, caption: One }}
  - {{ after: 100ms, caption: Two }}
  - {{ after: 1s, crash: leader, caption: Three }}
  - {{ when: elected, caption: Four }}
  - {{ at: 50ms, caption: Hidden }}
  - {{ at: 50ms, caption: First }}"
    ));
    let times = caption_times(&run);
    assert_eq!((times[2], times[4], times[5]), (Some(1_000_000), None, Some(50_000)));
    for index in 0..5 {
        let (mut edited, mut expected) = (run.clone(), times.clone());
        remove_caption(&mut edited.scenario, index, &times);
        expected.remove(index);
        assert_eq!(caption_times(&edited), expected, "without caption {index}");
    }
}

#[test]
fn backticks_in_the_scenario_do_not_end_the_code_block() {
    assert_eq!(code_block("nodes: 3\n"), "```conclave\nnodes: 3\n```\n");
    assert_eq!(code_block("code: |\n  ```\n"), "````conclave\ncode: |\n  ```\n````\n");
}

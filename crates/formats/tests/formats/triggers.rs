//! Captions and actions can wait for what the reader sees.

use crate::story_warnings::{assert_warns, source, warnings};
use conclave_engine::playback::headless::run_fast;
use conclave_engine::playback::{CaptionTrack, Cue, Recording, Scheduler};
use conclave_engine::sim::{MILLISECOND, Micros, NodeSet, ProcessId, SECOND, Simulation};
use conclave_formats::RunSource;
use conclave_formats::document::{format_scenario_yaml, parse_scenario};
use conclave_formats::replay::player_at;
use conclave_render::story::Story;

pub const PATRONI: &str = "lease\nsettings: { preset: patroni }";
const SINGLE_DECREE: &str = "paxos\nsettings: { preset: single_decree }";
const ZAB_LOGS: &str = "zab\ninitial: { 1: { zxid: [1, 5] }, 2: { zxid: [1, 3] }, 3: { zxid: [1, 3] } }";
const ALL: [&str; 10] = ["raft", "paxos", "zab", "kafka", "lease", PATRONI, "zookeeper", "bully", "ring", "standby"];
const START: &str = "when: followed, caption: Calm";

pub fn figure(algorithm: &str, entries: &[&str]) -> String {
    format!("algorithm: {algorithm}\nnodes: 3\nfigure: {{}}\nscript:\n  - {{ {} }}\n", entries.join(" }\n  - { "))
}

/// The run and the captions of a figure that has no warnings.
#[track_caller]
pub fn story(algorithm: &str, entries: &[&str]) -> (Recording, Vec<Cue>) {
    let mut source = source(&figure(algorithm, entries));
    assert_eq!(source.warnings, [], "{algorithm}");
    let cues = CaptionTrack::resolve(&source.recordings[0]).cues().to_vec();
    (source.recordings.remove(0), cues)
}

pub fn state_at<T>(recording: &Recording, at: Micros, read: impl Fn(&dyn Simulation) -> T) -> T {
    read(player_at(recording, at).expect("replays").sim())
}

fn log_lengths(sim: &dyn Simulation) -> Vec<usize> {
    sim.nodes().map(|node| node.log().expect("a log").len()).collect()
}

fn is_synchronizing(sim: &dyn Simulation) -> bool {
    sim.nodes().any(|node| sim.inspect(node.id()).proposed_leader.is_some())
}

#[test]
fn captions_and_actions_wait_for_zab_to_synchronize_empty_logs() {
    let restart = [START, "wait: 1s, crash: 1", "wait: 1s, restart: 1"];
    for trigger in ["when: caught up", "when: caught up, node: 1"] {
        let caption = format!("{trigger}, caption: '{{node}}'");
        let (recording, cues) = story("zab", &[&restart[..], &[&caption, "wait: 0s, crash: 2"]].concat());
        assert_eq!(cues[1].text, "N1");
        assert!(state_at(&recording, cues[1].at - 1, is_synchronizing));
        assert!(!state_at(&recording, cues[1].at, is_synchronizing));

        let text = figure("zab", &[&restart[..], &[&format!("{trigger}, crash: 2")]].concat());
        let is_down = |sim: &dyn Simulation| sim.node(ProcessId::Node(2)).is_down();
        let acted = &source(&text).recordings[0];
        assert!(!state_at(acted, cues[1].at - 1, is_down) && state_at(acted, cues[1].at, is_down));
    }
}

#[test]
fn patroni_commits_the_writes_of_a_request_and_of_the_app() {
    let committed = "when: committed, caption: '{node}'";
    let written = |sim: &dyn Simulation| match sim.facts().app() {
        Some(app) => app.requests().iter().filter(|request| request.confirmation.is_some()).count() as u64,
        None => sim.clients().write_counts().written,
    };
    for settings in ["", ", synchronous_mode: true"] {
        let cluster = format!("lease\nfirst_leader: 2\nsettings: {{ preset: patroni{settings} }}");
        for (app, entry) in [("", "at: 30s, request: x"), ("\napp: true", "at: 30100ms, caption: Calm")] {
            let (recording, cues) = story(&format!("{cluster}{app}"), &[entry, committed]);
            let cue = cues.last().expect("a caption");
            assert_eq!(cue.text, "N2", "{cluster}{app}");
            assert_eq!(state_at(&recording, cue.at, written), state_at(&recording, cue.at - 1, written) + 1);
        }
    }
}

#[test]
fn detected_is_the_detection_of_the_failover_account() {
    for algorithm in ALL {
        let script = [START, "wait: 1s, crash: leader", "when: detected, caption: Seen", "when: elected, caption: New"];
        let (recording, cues) = story(algorithm, &script);
        let detection = state_at(&recording, cues[2].at, |sim| sim.accounts().latest_failover()?.detection);
        assert_eq!(Some(cues[1].at), detection.map(|it| it.mark.at), "{algorithm}");
    }
}

#[test]
fn steps_down_names_the_leader_that_gives_up() {
    for algorithm in ["raft", "paxos", "kafka", "lease", "zookeeper", "bully", "ring", "standby", "zab", PATRONI] {
        let replace = [START, "wait: 1s, pause: leader", "when: elected, caption: New"];
        let old = story(algorithm, &["when: followed, caption: '{leader}'"]).1.remove(0).text;
        let resume = format!("wait: 1s, resume: {old}");
        let script = [&replace[..], &[&resume, "when: steps down, caption: '{node}'"]].concat();
        let (recording, cues) = story(algorithm, &script);
        let leaders = |at| state_at(&recording, at, |sim| sim.facts().claimed_leaders());
        let gone: Vec<String> =
            (leaders(cues[2].at - 1) - leaders(cues[2].at)).nodes().map(|it| it.to_string()).collect();
        assert_eq!(gone, [cues[2].text.clone()], "{algorithm}");
    }
}

#[test]
fn zab_wins_the_vote_before_the_logs_change() {
    let script = ["when: vote won, caption: '{leader} wins'", "when: caught up, caption: Synced"];
    let (recording, cues) = story(ZAB_LOGS, &script);
    assert_eq!(cues[0].text, "N1 wins");
    assert_eq!(state_at(&recording, cues[0].at, log_lengths), [5, 3, 3]);
    assert!(state_at(&recording, cues[1].at - 1, is_synchronizing));
    assert_eq!(state_at(&recording, cues[1].at, log_lengths), [5, 5, 5]);

    let timed =
        |node| figure(ZAB_LOGS, &[&format!("at: 40ms, caption: {node} wins the vote"), "at: 270ms, caption: x"]);
    assert!(warnings(&timed("N1")).is_empty());
    assert_warns(&timed("N3"), &["N3 wins"]);
}

#[test]
fn a_restarted_follower_catches_up_when_its_log_does() {
    for (algorithm, seed) in ["raft", "paxos", "zab", "kafka"].into_iter().flat_map(|it| [(it, 1), (it, 2), (it, 3)]) {
        let algorithm = format!("{algorithm}\nseed: {seed}");
        let leader = story(&algorithm, &["when: followed, caption: '{leader}'"]).1.remove(0).text;
        let follower = if leader == "N2" { "N1" } else { "N2" };
        let crash = format!("wait: 1s, crash: {follower}");
        let restart = format!("wait: 1s, restart: {follower}");
        let committed = "when: committed, caption: '{node}'";
        let script = [START, &crash, "wait: 1s, request: x", committed, &restart, "when: caught up, caption: '{node}'"];
        let (recording, cues) = story(&algorithm, &script);
        let is_level = |at| {
            let has_same_logs = state_at(&recording, at, log_lengths).windows(2).all(|pair| pair[0] == pair[1]);
            has_same_logs && !state_at(&recording, at, is_synchronizing)
        };
        assert_eq!([&cues[1].text, &cues[2].text], [&leader, follower], "{algorithm}");
        assert!(!is_level(cues[2].at - 1) && is_level(cues[2].at), "{algorithm}");
    }
    let script = [START, "wait: 5s, crash: 1", "wait: 5s, restart: 1", "when: caught up, caption: '{node}'"];
    assert_eq!(story(PATRONI, &script).1[1].text, "N1");
}

#[test]
fn an_action_can_wait_for_the_isr_to_change_for_several_brokers() {
    let shrink = "when: ISR changed, node: [2, 3], crash: 1, caption: 'Without {node}'";
    let (recording, cues) = story("kafka", &["at: 1s, isolate: 3", "at: 2s, isolate: 2", shrink]);
    let isr = |at| state_at(&recording, at, |sim| sim.facts().isr().map(NodeSet::len));
    assert_eq!((isr(cues[0].at - 1), isr(cues[0].at), cues[0].text.as_str()), (Some(2), Some(1), "Without N2"));
    assert_survives_files_and_links(recording);
}

/// The Lab and the search run without a history, and from copies.
#[test]
fn an_action_has_the_same_time_in_a_copy_without_a_history() {
    let (recording, cues) = story("raft", &["at: 1s, isolate: leader", "when: detected, crash: 1, caption: x"]);
    let mut sim = recording.scenario.open().expect("opens").checkpoint();
    run_fast(sim.as_mut(), &mut Scheduler::new(&recording), &[], 10 * SECOND);
    assert_eq!(sim.node(ProcessId::Node(1)).status_since(), cues[0].at);
}

pub fn assert_survives_files_and_links(recording: Recording) {
    assert_eq!(parse_scenario(&format_scenario_yaml(&recording)), Ok(recording.clone()));
    let link = RunSource::from_recording(recording.clone()).url;
    assert_eq!(RunSource::parse(&link).expect("a link").recordings, [recording]);
}

#[test]
fn a_trigger_waits_for_what_comes_after_the_entry_above() {
    let change = "when: ISR changed, caption: '{node}'";
    let (_, cues) = story("kafka", &["at: 1s, isolate: 3", "at: 2s, isolate: 2", change, change]);
    assert_eq!([&cues[0].text, &cues[1].text], ["N3", "N2"]);
    let (_, cues) = story("raft", &["when: elected, crash: leader", "when: vote won, caption: 'Term {term}'"]);
    assert_ne!(cues[0].text, "Term 1");
    let late = figure("raft", &["at: 1s, crash: leader", "wait: 2s, caption: x", "when: detected, caption: y"]);
    assert_warns(&late, &["only starts waiting at 3s"]);
}

#[test]
fn captions_of_one_instant_are_shown_in_turn() {
    let (recording, cues) = story("raft", &["when: vote won, caption: Votes", "when: elected, caption: Leads"]);
    let story = Story::plan(&recording, None, None).expect("a story");
    let mut shown: Vec<_> = story.frames().iter().filter_map(|frame| story.captions().at(frame.at)).collect();
    shown.dedup();
    assert_eq!(shown, ["Votes", "Leads"]);
    assert!(cues[1].at < cues[0].at + MILLISECOND);
}

#[test]
fn a_follower_s_own_timeout_needs_its_name() {
    let isolated = |trigger: &str| figure("raft\nfirst_leader: 1", &["at: 1s, isolate: 3", trigger]);
    assert_warns(&isolated("when: detected, caption: x"), &["happens only to N3"]);
    assert!(warnings(&isolated("when: detected, node: 3, caption: x")).is_empty());
    assert_warns(&isolated("when: detected, node: 3, caption: N2 notices"), &["refers to N3"]);
}

#[test]
fn a_wait_that_never_ends_names_its_cause() {
    let rejoin = [START, "wait: 15s, isolate: 3", "when: elected, caption: New", "wait: 5s, heal: true"];
    let script = [&rejoin[..], &["when: caught up, caption: Back"]].concat();
    assert_warns(&figure(PATRONI, &script), &["N3 has diverged"]);
    let script = ["at: 1s, crash: 3", "wait: 1s, restart: 3", "when: elected, caption: Back"];
    assert_warns(&figure("bully", &script), &["N3 leads as soon as it starts"]);
}

#[test]
fn single_decree_paxos_wins_promises_and_commits() {
    let script = ["at: 0s, request: A, to: 2", "when: vote won, caption: '{node}'", "when: committed, caption: Done"];
    let (_, cues) = story(SINGLE_DECREE, &script);
    assert!(cues[0].text == "N2" && cues[1].at > cues[0].at + MILLISECOND);
}

#[test]
fn an_adopted_value_commits_and_an_entry_can_wait_for_a_message() {
    let script = [
        "at: 0s, cut: { from: 1, to: 3 }",
        "wait: 0s, request: A, to: 1",
        "when: received, kind: Accept, node: 2, crash: 1, caption: '{node}'",
        "wait: 1s, request: B, to: 3",
        "when: committed, caption: '{node}'",
    ];
    let (recording, cues) = story(SINGLE_DECREE, &script);
    let accepted = |at| state_at(&recording, at, |sim| sim.inspect(ProcessId::Node(2)).acceptor?.accepted_value);
    assert_eq!([accepted(cues[0].at - 1).is_some(), accepted(cues[0].at).is_some()], [false, true]);
    assert_eq!([&cues[0].text, &cues[1].text], ["N2", "N3"]);
    assert_survives_files_and_links(recording);
}

#[test]
fn a_story_skips_a_first_election_that_has_no_caption() {
    let (recording, _) = story("raft", &["when: followed, request: x", "when: committed, caption: Done"]);
    let start = Story::plan(&recording, None, None).expect("a story").span().from;
    assert!(state_at(&recording, start, |sim| sim.leader().is_some()));
}

#[test]
fn a_trigger_that_means_nothing_is_an_error() {
    for (trigger, count) in [("vote won", 3), ("detected", 10), ("steps down", 10)] {
        assert_eq!(algorithms_with(trigger), ALL[..count], "{trigger}");
    }
    for trigger in ["caught up", "committed"] {
        assert_eq!(algorithms_with(trigger), ["raft", "paxos", "zab", "kafka", PATRONI]);
    }
    assert_eq!(algorithms_with("ISR changed"), ["kafka"]);
    let errors = parse_scenario(&figure(SINGLE_DECREE, &["when: detected, crash: 1"])).expect_err("has no leader");
    assert_eq!((errors[0].path.as_str(), errors[0].line), ("script[0].when", 6));
}

fn algorithms_with(trigger: &str) -> Vec<&'static str> {
    let entry = format!("when: {trigger}, caption: x");
    ALL.into_iter().filter(|algorithm| parse_scenario(&figure(algorithm, &[&entry])).is_ok()).collect()
}

#[test]
fn wait_counts_from_the_caption_above_with_the_chosen_first_leader() {
    for leader in ["N1", "N2", "N3"] {
        let script = ["when: elected, caption: '{leader}'", "wait: 10ms, crash: leader, caption: Gone"];
        let (_, cues) = story(&format!("raft\nfirst_leader: {leader}"), &script);
        assert_eq!((cues[0].text.as_str(), cues[1].at - cues[0].at), (leader, 10 * MILLISECOND));
    }
}

#[test]
fn a_wait_counts_from_the_entry_above_wherever_an_earlier_action_is_listed() {
    let time_of_wait = |script: &str| {
        let text = format!("{{ algorithm: raft, seed: 4, script: [{script}] }}");
        let script = parse_scenario(&text).expect("valid").scenario.script;
        script.into_iter().find(|entry| format!("{:?}", entry.action).contains("Leader")).expect("a wait").trigger
    };
    let story = "{ when: elected, caption: won }, { wait: 700ms, crash: leader }";
    let early = "{ at: 100ms, crash: 3 }";
    assert_eq!(time_of_wait(&format!("{story}, {early}")), time_of_wait(&format!("{early}, {story}")));
    assert_ne!(time_of_wait(&format!("{story}, {early}")), time_of_wait(story));
    let calm = "{ at: 3s, caption: calm }";
    let cause = "{ at: 3100ms, isolate: followed }";
    assert_eq!(time_of_wait(&format!("{calm}, {story}, {cause}")), time_of_wait(&format!("{calm}, {cause}, {story}")));
}

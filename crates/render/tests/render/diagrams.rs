//! Exported diagrams open on the latest election or write, and show the replies that let a write commit.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::document::parse_scenario;
use conclave_formats::replay::replay_until;
use conclave_render::Theme;
use conclave_render::export::{
    BUNDLED_STYLESHEETS, Episode, ExportContext, ExportError, SpanKind, Subject, TimeSpan, export_animation,
    export_first_fitting, export_mermaid, latest_spans, recent_spans,
};
use conclave_test_support::scenario_run::ms;
use std::collections::BTreeSet;

/// Each algorithm with a log, the name of its acknowledgment, and how many followers of five nodes a commit needs.
const LOGS: [(&str, &str, usize); 4] =
    [("raft", "AppendEntries re", 2), ("paxos", "Accepted", 2), ("zab", "ACK", 2), ("kafka", "offset 1", 4)];

type Export = fn(&Recording, TimeSpan, &ExportContext) -> Result<String, ExportError>;

fn play(algorithm: &str, seed: u64, script: &str, until: Micros) -> Player {
    let text = format!("{{algorithm: {algorithm}, nodes: 5, seed: {seed}, script: [{script}]}}");
    replay_until(&parse_scenario(&text).expect("a valid scenario"), SeekTarget::At(until)).expect("a short run")
}

fn export(player: &Player, spans: &[TimeSpan], export: Export) -> (TimeSpan, String) {
    let context = ExportContext::new(player.recording(), "", BUNDLED_STYLESHEETS, Theme::Auto);
    let (span, result) = export_first_fitting(spans, &|span| export(player.recording(), span, &context));
    (span, result.expect("a span that fits"))
}

fn default_diagram(player: &Player) -> String {
    export(player, &latest_spans(player.sim(), SpanKind::List), export_mermaid).1
}

/// The senders of the arrows named `label` that arrive before the client's answer.
fn acknowledgers<'a>(diagram: &'a str, label: &str) -> BTreeSet<&'a str> {
    let is_answer = |line: &str| line.contains("tells the client") || line.contains("acknowledges the write");
    let lines: Vec<&str> = diagram.lines().filter(|line| !line.contains("accDescr")).collect();
    let answer = lines.iter().position(|line| is_answer(line)).unwrap_or_else(|| panic!("no answer in {diagram}"));
    lines[..answer]
        .iter()
        .filter(|line| line.contains(label))
        .filter_map(|line| Some(line.split_once("->>")?.0))
        .collect()
}

#[test]
fn a_write_shows_the_acknowledgments_that_it_needs_long_afterward() {
    for (algorithm, label, needed) in LOGS {
        for seed in 1..=5 {
            let player = play(algorithm, seed, "{at: 5s, request: x=1}", 12 * SECOND);
            let diagram = default_diagram(&player);
            assert!(acknowledgers(&diagram, label).len() >= needed, "{diagram}");
            let sent = player.timeline().messages.within(5 * SECOND, 6 * SECOND);
            let senders: BTreeSet<u8> =
                sent.filter(|it| it.is_acknowledgment && !it.is_routine()).map(|it| it.from).collect();
            assert_eq!(senders.len(), 4, "{algorithm}: the space-time diagram sets them apart from heartbeats");
        }
    }
}

#[test]
fn a_write_shows_its_majority_when_messages_are_lost() {
    for seed in 1..=20 {
        let text = format!(
            "{{algorithm: raft, nodes: 5, seed: {seed}, network: {{loss: 20%, transport: datagram}}, script: [{{when: leader, request: x=1}}]}}"
        );
        let player =
            replay_until(&parse_scenario(&text).expect("a scenario"), SeekTarget::At(3 * SECOND)).expect("a run");
        let episodes = Episode::all(player.sim());
        let write = episodes.iter().find(|episode| !episode.is_election()).expect("a write");
        let (_, diagram) = export(&player, &write.spans(SpanKind::List), export_mermaid);
        if diagram.contains("the write is committed") {
            assert!(acknowledgers(&diagram, "index 2").len() >= 2, "{diagram}");
        }
    }
}

#[test]
fn a_commit_is_shown_at_the_leader_of_its_time() {
    let player = play("raft", 1, "{at: 1s, request: x=1}, {at: 2s, crash: leader}", 3 * SECOND);
    let (_, diagram) = export(&player, &[TimeSpan { from: SECOND, to: 3 * SECOND }], export_mermaid);
    let first = player.sim().facts().tenures()[0].process;
    let commits: Vec<&str> = diagram.lines().filter(|line| line.contains("commit index to 2")).collect();
    assert!(commits.len() == 1 && commits[0].contains(&format!("Note over {first}:")), "{diagram}");
}

#[test]
fn an_idle_cluster_acknowledges_nothing() {
    for (algorithm, ..) in LOGS {
        let player = play(algorithm, 1, "{at: 5s, request: x=1}", 9 * SECOND);
        assert!(
            player.timeline().messages.within(7 * SECOND, 9 * SECOND).all(|it| !it.is_acknowledgment),
            "{algorithm}"
        );
    }
}

#[test]
fn every_algorithm_opens_on_its_latest_election() {
    for algorithm in Algorithm::all() {
        for script in ["", "{at: 20s, crash: leader}"] {
            let player = play(algorithm.id(), 1, script, 80 * SECOND);
            let diagram = default_diagram(&player);
            assert!(diagram.contains("->>"), "{diagram}");
            assert_eq!(diagram.contains("The scenario crashed"), !script.is_empty(), "{diagram}");
            let elected = player.sim().facts().tenures().last().expect("a leader").from;
            for kind in [SpanKind::List, SpanKind::ToScale, SpanKind::Animation] {
                let span = latest_spans(player.sim(), kind)[0];
                assert!((span.from..=span.to).contains(&elected), "{}, {kind:?}: {span:?}", algorithm.id());
            }
        }
    }
}

#[test]
fn a_failover_before_a_write_is_offered_and_animated() {
    for (algorithm, ..) in LOGS {
        let player = play(algorithm, 1, "{at: 5s, crash: leader}, {at: 25s, request: x=1}", 30 * SECOND);
        let diagram = default_diagram(&player);
        assert!(diagram.contains("x=1") && !diagram.contains("The scenario crashed"), "{diagram}");
        let episodes = Episode::all(player.sim());
        let failover = episodes.iter().find(|it| matches!(it.subject, Subject::Election { is_failover: true, .. }));
        let (_, diagram) = export(&player, &failover.expect("a failover").spans(SpanKind::List), export_mermaid);
        assert!(diagram.contains("The scenario crashed"), "{diagram}");
        let (span, _) = export(&player, &latest_spans(player.sim(), SpanKind::Animation), export_animation);
        assert!(span.from < 5 * SECOND && span.to > 25 * SECOND, "{algorithm}: {span:?}");
    }
}

#[test]
fn the_current_moment_includes_a_recent_action_and_is_never_empty() {
    let span = |script, now| recent_spans(play("raft", 1, script, now).sim())[0];
    for (script, from) in [("", 4_700), ("{at: 2s, isolate: 1}", 1_950), ("{at: 1999ms, isolate: 1}", 4_700)] {
        assert_eq!(span(script, 5 * SECOND), TimeSpan { from: ms(from), to: 5 * SECOND });
    }
    assert_eq!(span("", 0), TimeSpan { from: 0, to: SECOND });
}

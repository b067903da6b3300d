//! Captions take names and terms from the run, and a guess that the run contradicts gets a warning.

use crate::story_warnings::{assert_warns, source, warnings};
use conclave_engine::playback::CaptionTrack;
use conclave_output::report::describe_captions;

/// db-1 leads first. If it crashes at 1 s, db-10 wins term 2.
fn raft(entries: &[&str]) -> String {
    let cluster = "algorithm: raft\nnodes: [db-1, db-10, db-100]\nsettings: { election_timeout: [800ms, 900ms] }\n\
                   initial: { 1: { election_timeout: 200ms }, 2: { election_timeout: 400ms } }";
    format!("{cluster}\nscript:\n  - {{ {} }}\nfigure: {{}}", entries.join(" }\n  - { "))
}

fn failover(caption: &str) -> String {
    raft(&["at: 1s, crash: leader", &format!("when: elected, caption: \"{caption}\"")])
}

fn captions(text: &str) -> Vec<String> {
    CaptionTrack::resolve(&source(text).recordings[0]).cues().iter().map(|cue| cue.text.clone()).collect()
}

#[test]
fn placeholders_take_their_values_when_the_caption_appears() {
    let text = raft(&[
        "at: 1s, crash: leader, caption: '{leader} crashes in term {term}'",
        "after: 50ms, caption: '{old_leader} is silent'",
        "at: 9s, caption: '{leader} replaced {old_leader} in {term}, {x} {{leader}} {'",
    ]);
    let expected = ["db-1 crashes in term 1", "db-1 is silent", "db-10 replaced db-1 in 2, {x} {{leader}} {"];
    assert_eq!(captions(&text), expected);
    assert_eq!(warnings(&text), [""; 0]);
    assert_eq!(captions(&failover("{leader}!").replace("db-10,", "'{term}',")), ["{term}!"]);
}

#[test]
fn a_placeholder_without_a_value_is_reported() {
    assert_warns(&raft(&["at: 0s, caption: '{leader}'"]), &["{leader} has no value at 0"]);
    assert_warns(&raft(&["at: 1s, crash: leader", "after: 9ms, caption: '{leader}'"]), &["no leader is known"]);
    assert_warns(&raft(&["at: 1s, crash: leader, caption: '{old_leader} to {leader}'"]), &["{leader} has no value"]);
    assert_warns(&raft(&["when: elected, caption: '{old_leader}'"]), &["no leader has been replaced"]);
    assert_warns("algorithm: bully\nscript: [{ at: 1s, caption: '{term}' }]", &["has no terms"]);
    assert_warns(&failover("{new_leader}"), &["did you mean {leader}?"]);
    assert_warns("algorithm: raft\nfigure: { button: { label: 'Crash {leader}', crash: leader } }", &["only captions"]);
}

#[test]
fn an_election_caption_that_names_only_a_loser_is_reported_in_any_language() {
    for wrong in
        ["Failover to db-100.", "新しいリーダーはdb-100です", "db-100이 선출", "وdb-100 يفوز", "Db-100 remplace db-1"]
    {
        assert_warns(&failover(wrong), &["names db-100, but db-10 is elected", "write {leader}"]);
    }
    for right in ["db-1 is gone.", "db-100投票给db-10", "db-100 votes for {leader}.", "db-1000 and mydb-100"] {
        assert_eq!(warnings(&failover(right)), [""; 0], "{right}");
    }
    let chinese = |caption| failover(caption).replace("db-1, db-10, db-100", "节点一, 节点十, 节点十一");
    assert_warns(&chinese("现在节点十一当选"), &["names 节点十一, but 节点十 is"]);
    assert_eq!(warnings(&failover("A new leader is elected.").replace("db-100", "A")), [""; 0]);
    assert_warns(&failover("db-100 wins, and db-10 votes."), &["names db-100"]);
    assert_warns(&failover("{leader} wins term 3."), &["has term 2; write {term}"]);
}

#[test]
fn every_option_is_checked_and_listed() {
    let options = "figure: { choices: { options: [{ label: a }, { label: b, nodes: [db-1, db-100, db-10] }] } }";
    assert_warns(&failover("Now db-10").replace("figure: {}", options), &["in the option \"b\"", "db-100 is elected"]);
    let list = describe_captions(&source(&failover("Now {leader}").replace("figure: {}", options))).expect("a list");
    let (first, second) = list.split_once("-- Option \"b\"").expect("two options");
    assert!(first.contains("\"Now db-10\"") && first.contains("db-10: leader, term 2"), "{list}");
    assert!(second.contains("\"Now db-100\"") && second.contains("db-1: crashed"), "{list}");
}

#[test]
fn an_outcome_that_does_not_happen_under_its_caption_is_reported() {
    let story = |during: &str, after: &str| {
        let write = format!("after: 9ms, request: x=2, to: db-1, caption: '{during}'");
        raft(&[
            "at: 500ms, request: x=1",
            "at: 1s, isolate: db-1",
            &write,
            &format!("at: 3s, heal: true, caption: '{after}'"),
        ])
    };
    for wrong in
        ["db-1 steps down", "x=2 commits", "x=1 is lost", "db-100 times out first", "db-1 takes over", "In term 7"]
    {
        assert_warns(&story(wrong, "."), &[&format!("says \"{wrong}\""), "(1009ms to 2999ms)"]);
    }
    assert_warns(&story(".", "db-1 stays the leader"), &["doesn't show"]);
    let right =
        story("x=2 never commits, and db-10 takes over.", "db-1 steps down and catches up. x=2 is overwritten.");
    assert_eq!(warnings(&right), [""; 0]);
}

#[test]
fn a_fixed_time_that_overtakes_a_condition_is_reported() {
    for entry in ["at: 1100ms, caption: y", "at: 1100ms, restart: db-1, caption: y"] {
        assert_warns(
            &raft(&["at: 1s, crash: leader", "when: elected, caption: x", entry]),
            &["before the caption \"x\""],
        );
    }
}

#[test]
fn likely_guesses_about_other_algorithms_are_reported() {
    for (algorithm, entry, expected) in [
        ("bully", "at: 5s, restart: leader, caption: '{old_leader} returns'", "the old leader here is N1"),
        ("zookeeper", "when: elected, caption: '{leader} takes over with token 2'", "write {term}"),
        ("zookeeper", "at: 5s, caption: 'The old token 1'", "doesn't show"),
        ("kafka", "at: 9s, request: x, caption: 'The write succeeds'", "doesn't show"),
        ("raft", "at: 5s, caption: 'A new leader is elected'", "doesn't show"),
    ] {
        let script = format!("[{{ at: 2s, crash: leader }}, {{ {entry} }}]");
        assert_warns(&format!("algorithm: {algorithm}\nnodes: 2\nscript: {script}"), &[expected]);
    }
}

fn kafka(entries: &[&str]) -> String {
    let cluster = "algorithm: kafka\nnodes: [b1, b2, b3]\nsettings: { unclean: true, min_insync: 1 }";
    format!("{cluster}\nscript:\n  - {{ {} }}\nfigure: {{}}", entries.join(" }\n  - { "))
}

#[test]
fn a_caption_that_depends_on_the_next_action_is_told_to_move() {
    let start = ["at: 1s, partition: [[b1], [b2, b3]]", "at: 5s, crash: b1", "when: elected, caption: x"];
    for heal in ["after: 4s, heal: true", "at: 9s, heal: true"] {
        assert_warns(&kafka(&[&start[..], &[heal]].concat()), &["move the caption below", "b2 and b3 can't reach"]);
        assert_eq!(warnings(&kafka(&[start[0], start[1], heal, start[2]])), [""; 0]);
    }
    assert_warns(&kafka(&start), &["never appears", "b2 and b3 can't reach"]);
}

#[test]
fn a_step_down_under_an_earlier_caption_is_reported() {
    let story = |caption: &str| {
        let heal = format!("at: 6s, heal: true, caption: {caption}");
        raft(&["at: 1s, isolate: db-1", "when: elected, caption: x", &heal])
            .replace("settings: {", "settings: { check_quorum: true, pre_vote: true,")
    };
    assert_warns(&story("db-1 steps down"), &["says \"db-1 steps down\""]);
    assert_warns(&story("db-100 steps down"), &["says \"db-100 steps down\""]);
    assert_eq!(warnings(&story("db-1 becomes a follower")), [""; 0]);
    let on_time = story("y").replace("isolate: db-1", "partition: [[1], [2], [3]]");
    assert_eq!(warnings(&on_time.replace("elected, caption: x", "leaderless, caption: db-1 steps down")), [""; 0]);
}

#[test]
fn a_claim_about_the_isr_is_checked() {
    let story =
        |fault: &str, caption: &str| kafka(&[&format!("at: 1s, {fault}, caption: '{caption}'"), "at: 6s, caption: x"]);
    for (fault, caption) in [
        ("cut: { from: b1, to: b2 }", "The ISR shrinks."),
        ("crash: b2", "The ISR shrinks to b1."),
        ("crash: b2", "The ISR shrinks to b1 and b2."),
    ] {
        assert_warns(&story(fault, caption), &["says \"The ISR shrinks"]);
    }
    for (fault, caption) in [
        ("partition: [[b1], [b2, b3]]", "The ISR shrinks to b1, and b2 falls behind."),
        ("crash: b2", "The ISR shrinks to b1 and b3."),
        ("crash: b2", "The ISR shrinks to two brokers."),
    ] {
        assert_eq!(warnings(&story(fault, caption)), [""; 0], "{caption}");
    }
}

#[test]
fn a_crashed_node_is_listed_with_the_commits_that_the_figure_draws() {
    let text = raft(&[
        "at: 500ms, request: x=1",
        "at: 1s, isolate: 1",
        "at: 1s, request: x=2",
        "at: 1100ms, crash: 1, caption: x",
    ]);
    let list = describe_captions(&source(&text)).expect("a list");
    assert!(list.lines().any(|line| line.contains("db-1: crashed") && line.ends_with("x=1, x=2?]")), "{list}");
}

//! A caption can't silently contradict its picture: each way in which a script can miss its story gets a warning that
//! names the cause.

use conclave_formats::RunSource;
use conclave_output::report::{describe_controls, describe_run, long_run_note, story_end};
use conclave_output::with_authoring_warnings;

const LEASE: &str = "algorithm: lease\nnodes: [a, b]\n";
const WORK: &str = "work: { job: scheduler }\n";
const FENCING: &str = "settings: { sequencer: true }\n";
const PAUSE: &str = "{ when: at work after 2 writes, pause: leader }";

pub fn source(text: &str) -> RunSource {
    with_authoring_warnings(RunSource::parse(text).unwrap_or_else(|error| panic!("{text}: {error}")), text)
}

pub fn warnings(text: &str) -> Vec<String> {
    source(text).warnings.iter().map(ToString::to_string).collect()
}

/// A lease between the nodes a and b, of which b wins first.
fn lease(fields: &str, entries: &[&str]) -> String {
    format!("{LEASE}{fields}script:\n  - {}\n", entries.join("\n  - "))
}

#[track_caller]
pub fn assert_warns(text: &str, expected: &[&str]) {
    let warnings = warnings(text);
    assert!(warnings.len() == 1 && expected.iter().all(|part| warnings[0].contains(part)), "{text}\n{warnings:#?}");
}

#[test]
fn an_action_that_never_runs_is_reported_once_with_its_cause() {
    let text = lease("", &["{ when: at work, pause: leader, caption: x }", "{ after: 1s, resume: leader }"]);
    assert_warns(&text, &["script[0]: \"pause\" never runs", "add work: { job: scheduler }", "(line 4)"]);
    let text = lease("", &["{ when: elected, pause: a }", "{ when: elected, resume: a }"]);
    assert_warns(&text, &["script[1]", "b stays the leader"]);
    assert_warns(&lease("", &["{ when: two leaders, crash: a }"]), &["\"two leaders\" never happens"]);
}

#[test]
fn an_action_without_an_effect_is_reported_with_its_cause() {
    for (entries, expected) in [
        (&["{ at: 1s, crash: leader }", "{ at: 2s, resume: leader }"][..], "b has crashed"),
        (&["{ at: 1s, pause: a }", "{ at: 2s, restart: a }"], "use \"resume\""),
        (&["{ at: 1s, crash: a }", "{ at: 2s, crash: a }"], "already down"),
        (&["{ at: 0s, crash: leader }"], "there is no leader"),
        (&["{ at: 1s, heal: true }"], "no broken link"),
        (&["{ at: 1s, isolate: a }", "{ at: 2s, isolate: a }"], "already cut"),
    ] {
        assert_warns(&lease("", entries), &["has no effect", expected]);
    }
    assert_warns("{ algorithm: standby, script: [{ at: 1s, step_down: 2 }] }", &["doesn't support it"]);
}

#[test]
fn the_after_trap_gets_a_trigger_that_fixes_it() {
    let story = |trigger: &str| {
        let resume = format!("{{ {trigger}, resume: leader }}");
        lease(WORK, &[PAUSE, "{ when: elected, caption: x }", &resume])
    };
    assert_warns(
        &story("after: 2s"),
        &["write wait: 2s", "\"resume\", runs first", "counts from the previous action (\"pause\")"],
    );
    assert_eq!(warnings(&story("wait: 2s")), [""; 0]);
    let text = lease("", &["{ at: 3s, caption: x }", "{ after: 1s, crash: a }"]);
    assert_warns(&text, &["runs at 1s, before the caption \"x\"", "write wait: 1s"]);
}

#[test]
fn a_caption_that_is_replaced_or_cut_off_is_reported() {
    let text = lease("", &["{ when: elected, caption: x }", "{ when: leader, caption: y }"]);
    assert_warns(&text, &["the caption \"y\" replaces it", "(line 4)"]);
    let text = lease("until: 2s\n", &["{ at: 3s, caption: x }", "{ at: 4s, crash: a, caption: y }"]);
    assert_warns(&text, &["\"until\" ends the story at 2s", "raise it to 4s"]);
    assert_warns(&lease("", &["at: 1s\n    caption: Job #42 runs twice"]), &["ends after \"Job\"", "(line 5)"]);
    assert_eq!(
        warnings(&lease("", &["at: 1s\n    caption: Job # a comment", "{ at: 2s, caption: 'Job #42' }"])),
        [""; 0]
    );
}

#[test]
fn a_caption_that_names_the_wrong_node_is_reported() {
    let caption = |trigger: &str, text: &str| lease("", &[&format!("{{ {trigger}, caption: \"{text}\" }}")]);
    for trigger in ["when: elected", "at: 0s", "at: 2s"] {
        assert_warns(&caption(trigger, "All is well. a holds the lease."), &["add first_leader: a"]);
    }
    assert_warns(&caption("at: 1s, pause: leader", "a is paused."), &["the action hits b"]);
    let text = lease("", &["{ at: 1s, crash: leader }", "{ when: elected, caption: b takes over. }"]);
    assert_warns(&text, &["names b, but a is elected"]);
    for text in
        ["b leads, and a waits.", "If b fails, a takes over.", "a thinks that it leads.", "a is the leader's backup."]
    {
        assert_eq!(warnings(&caption("at: 1s", text)), [""; 0], "{text}");
    }
}

#[test]
fn a_caption_with_the_wrong_job_number_is_reported() {
    let story = |paused: &str, duplicated: &str| {
        let pause = format!("{{ when: at work after 3 writes, pause: leader, caption: {paused} }}");
        let damage = format!("{{ when: store corrupted, caption: {duplicated} }}");
        lease(WORK, &[&pause, "{ after: 6s, resume: leader }", &damage])
    };
    assert_warns(&story("It pauses in job 2.", "A job runs twice."), &["says \"job 2\"", "its write for job 3"]);
    assert_warns(&story("It pauses.", "Job 2 has run twice."), &["says \"job 2\"", "is for job 3"]);
    assert_eq!(warnings(&story("It pauses after job 2.", "Job 3 has run twice.")), [""; 0]);
}

#[test]
fn the_button_and_every_option_are_checked() {
    let button = |fields: &str| format!("{LEASE}figure:\n  button: {{ label: x, {fields} }}");
    assert_eq!(warnings(&button("crash: leader, captions: [{ when: elected, caption: a takes over. }]")), [""; 0]);
    assert_warns(&button("restart: leader, caption: y"), &["figure.button: \"restart\" has no effect"]);
    assert_warns(&button("crash: a, captions: [{ when: elected, caption: y }]"), &["button.captions[0]", "b stays"]);
    let choices = "figure: { choices: { options: [{ label: x }, { label: y, store: { fencing: off } }] } }\n";
    let entries = [PAUSE, "{ after: 6s, resume: leader }", "{ when: write rejected, caption: z }"];
    assert_warns(&lease(&format!("{WORK}{FENCING}{choices}"), &entries), &["in the option \"y\"", "fencing: on"]);
}

#[test]
fn the_text_report_lists_the_whole_story() {
    let faults = ["{ after: 500ms, pause: a }", "{ after: 500ms, resume: a }"].repeat(15);
    let entries =
        [&faults[..], &["{ after: 1ms, caption: middle }"], &faults, &["{ after: 5s, caption: last }"]].concat();
    let source = source(&lease("figure: { button: { label: x, crash: leader, caption: pressed } }\n", &entries));
    let recording = &source.recordings[0];
    let (report, _) = describe_run(recording, story_end(&source, recording).expect("an end")).expect("a report");
    assert!(["middle", "last", "lines left out"].iter().all(|text| report.contains(text)), "{report}");
    let press = describe_controls(&source, recording);
    assert!(press.contains("pressed") && press.contains("crashed") && !press.contains("middle"), "{press}");
}

mod long {
    use super::*;

    #[test]
    fn a_missing_punchline_is_explained() {
        let [resume, rejected, corrupted] = [
            "{ after: 6s, resume: leader }",
            "{ when: write rejected, caption: x }",
            "{ when: store corrupted, caption: x }",
        ];
        let (fenced, late) = (format!("{WORK}{FENCING}"), "{ at: 20s, caption: y }");
        let unfenced = format!("{fenced}store: {{ fencing: off }}\n");
        assert_eq!(warnings(&lease(&fenced, &[PAUSE, resume, rejected])), [""; 0]);
        assert_eq!(warnings(&lease(WORK, &[PAUSE, resume, corrupted])), [""; 0]);
        for (fields, entries, expected) in [
            (WORK, &[PAUSE, resume, rejected][..], "carry no fencing token; set store: { fencing: on }"),
            (&unfenced, &[PAUSE, resume, rejected], "set store: { fencing: on }"),
            (&fenced, &[PAUSE, resume, corrupted], "set store: { fencing: off }"),
            (&fenced, &[PAUSE, rejected], "b stays paused"),
            (&fenced, &[rejected], "b is the only leader"),
            (WORK, &["{ at: 1s, isolate: leader }", corrupted], "cut off from the store"),
            (&fenced, &[PAUSE, resume, late, rejected], "already happened by 20s"),
        ] {
            assert_warns(&lease(fields, entries), &["this caption never appears", expected]);
        }
    }
}

#[test]
fn a_very_long_run_is_announced() {
    let note = |until: &str| {
        let source = source(&format!("algorithm: raft\nnodes: 25\nuntil: {until}"));
        long_run_note(&source.recordings[0], source.until?)
    };
    assert!(note("900000s").is_some_and(|note| note.contains("million simulation steps")));
    assert_eq!(note("10min"), None);
}

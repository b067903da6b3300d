//! What the web app shows beyond the summary: the context of citations, member labels and unreachable members.

use crate::recorded::{Logs, NOW_US, RECORDED_CASES, leaders, load_fixture, parse_logs};
use conclave_logs::limits::MAX_QUOTE_BYTES;
use conclave_logs::pipeline::{LogFile, render_annotated_trace, render_trace};
use conclave_logs::replay::{ObservedDiagnosis, ObservedRun, without_context};

fn annotated_trace(logs: &Logs) -> String {
    let files: Vec<LogFile> = logs.iter().map(|(name, text)| LogFile { name, bytes: text.as_bytes() }).collect();
    render_annotated_trace(&files, NOW_US, None, &mut |_, _| ()).expect("logs from a supported system")
}

fn annotated_run(logs: &Logs) -> ObservedRun {
    ObservedRun::parse(&annotated_trace(logs)).expect("a run")
}

/// The line numbers of each passage that the statement with `words` shows.
fn numbers_shown(run: &ObservedRun, words: &str) -> Vec<Vec<u32>> {
    let index = run.report.iter().position(|text| text.contains(words)).expect("a statement");
    let passages = run.cited_passages(&run.citations[index]);
    passages.iter().map(|passage| passage.lines.iter().map(|line| line.number).collect()).collect()
}

/// The SVG markup of the stage after `event_count` events.
fn stage(run: &ObservedRun, event_count: usize) -> String {
    run.render_stage(&run.member_states(event_count), (900.0, 600.0)).concat()
}

#[test]
fn every_citation_is_shown_with_two_lines_on_each_side() {
    for (directory, ..) in RECORDED_CASES {
        let in_folder = |(name, text)| (format!("incident/{name}"), text);
        let logs = load_fixture(directory);
        let run = annotated_run(&logs.iter().cloned().map(in_folder).collect());
        for citations in run.citations.iter().chain(run.diagnosis.iter().map(|diagnosis| &diagnosis.lines)) {
            let passages = run.cited_passages(citations);
            for (file, text) in &logs {
                let cited: Vec<u32> =
                    citations.iter().filter(|line| line.file == *file).map(|line| line.line).collect();
                let is_near = |&number: &u32| cited.iter().any(|line| line.abs_diff(number) <= 2);
                let near = (1..=text.lines().count() as u32).filter(is_near);
                let expected: Vec<_> = near.map(|number| (number, cited.contains(&number))).collect();
                let lines = passages.iter().filter(|passage| passage.file == *file).flat_map(|passage| &passage.lines);
                let shown: Vec<_> = lines.map(|line| (line.number, line.is_cited)).collect();
                assert_eq!(shown, expected, "{directory}/{file}");
            }
        }
    }
}

const ELECTION: &str = "2024-03-12 10:00:01.230000 I | raft: a1a1a1a1a1a1a1a1 became leader at term 8";

#[test]
fn context_in_an_export_consists_of_whole_records() {
    let record = |message: &str| format!("2024-03-12T10:00:01.230Z,\"{message}\",\"two\nlines\"\n");
    let other = record("2024-03-12 10:00:01.230000 I | mvcc: finished scheduled compaction").repeat(3);
    let export = format!("@timestamp,message,note\n{other}{}{other}", record(ELECTION));
    let run = annotated_run(&vec![("export.csv".into(), export)]);
    assert_eq!(numbers_shown(&run, "became leader"), [[4, 6, 8, 10, 12]]);
}

#[test]
fn annotations_leave_the_events_and_the_summary_unchanged() {
    let logs = load_fixture("etcd");
    let (plain, annotated) = (render_trace(&parse_logs(&logs)), annotated_trace(&logs));
    let shared = without_context(&annotated);
    let is_original = |line: &&str| !line.starts_with(r#"{"kind":"members""#);
    assert!(shared.lines().filter(is_original).eq(plain.lines()));
    let reimport = |trace: &str| leaders(&parse_logs(&vec![("incident.jsonl".into(), trace.into())]));
    assert_eq!(reimport(&shared), reimport(&plain));
    let run = ObservedRun::parse(&shared).expect("a run");
    assert!(
        numbers_shown(&run, "n3 became leader").concat().len()
            < numbers_shown(&annotated_run(&logs), "n3 became leader").concat().len()
    );
}

#[test]
fn only_a_recorded_pause_gets_the_pause_icon() {
    let mut unreachable = 0;
    for (directory, ..) in RECORDED_CASES {
        let run = annotated_run(&load_fixture(directory));
        for stage in (0..=run.events.len()).map(|event_count| stage(&run, event_count)) {
            assert!(!stage.contains("st-badge-icon"), "{directory}");
            unreachable += usize::from(stage.contains(">unreachable<"));
        }
    }
    assert!(unreachable > 0);
    let trace = r#"{"at_us":0,"kind":"became","node":1,"role":"leader","term":1}
{"at_us":9000,"kind":"paused","node":1}
"#;
    let run = annotated_run(&vec![("trace.jsonl".into(), trace.into())]);
    assert!(stage(&run, run.events.len()).contains("st-badge-icon"));
    assert_eq!(run.headline(&run.member_states(run.events.len()), run.length).title, "Leader N1 is paused");
}

#[test]
fn a_member_without_a_log_is_unreachable_rather_than_down() {
    let mut logs = load_fixture("etcd");
    let stage_at_failure = |logs: &Logs| {
        let run = annotated_run(logs);
        stage(&run, run.events_until(run.initial_time()))
    };
    assert!(stage_at_failure(&logs).contains("down (inferred)"));
    logs.remove(0);
    let stage = stage_at_failure(&logs);
    assert!(stage.contains(">unreachable<") && !stage.contains("down (inferred)"), "{stage}");
}

#[test]
fn the_lead_of_a_diagnosis_ends_with_its_cause() {
    for (directory, ..) in RECORDED_CASES {
        let Some(diagnosis) = annotated_run(&load_fixture(directory)).diagnosis else { continue };
        let (lead, details) = diagnosis.split_lead();
        assert_eq!(format!("{lead}{details}"), diagnosis.text);
        assert!(lead.ends_with('.'), "{directory}: {lead}");
        if diagnosis.text.contains("Likely cause: ") {
            assert!(lead.rsplit(". ").next().unwrap().starts_with("Likely cause: "), "{directory}: {lead}");
        }
    }
}

#[test]
fn a_diagnosis_without_a_matching_lead_keeps_its_whole_text() {
    for lead in ["", "n2 crashed."] {
        let diagnosis = ObservedDiagnosis { text: "n1 crashed.".into(), lead: lead.into(), ..Default::default() };
        assert_eq!(diagnosis.split_lead(), ("", "n1 crashed."));
    }
}

mod long {
    use super::*;

    #[test]
    fn context_is_bounded_in_a_large_file() {
        let filler = format!("2024-03-12 10:00:01.230000 I | mvcc: {}\n", "x".repeat(2 * MAX_QUOTE_BYTES)).repeat(500);
        let run = annotated_run(&vec![("n1.log".into(), format!("{filler}{ELECTION}\n{filler}"))]);
        assert_eq!(numbers_shown(&run, "became leader"), [[499, 500, 501, 502, 503]]);
        let bytes: usize = run.context.iter().flatten().flat_map(|line| &line.text).map(String::len).sum();
        assert!(bytes < 15 * MAX_QUOTE_BYTES, "{bytes}");
    }
}

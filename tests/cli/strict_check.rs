//! A clean `check --strict` means a working figure, and an export says what it leaves out.

use crate::limits::{output, refusal};
use crate::run_check_link::cli;

const MISTAKE: &str = "algorithm: raft\nscript: [{ at: 1s, heal: true }]";
const BUTTON: &str = "algorithm: bully\nuntil: 1s\nscript: [{ when: followed, caption: Calm }]\n\
    figure: { button: { label: Crash it, crash: leader, captions: [{ when: elected, caption: Replaced }] } }";

fn status_and_notes(arguments: &[&str], input: &str) -> (Option<i32>, String) {
    let output = cli(arguments, input);
    (output.status.code(), String::from_utf8(output.stderr).expect("UTF-8"))
}

#[test]
fn strict_fails_on_a_warning_unless_it_is_dismissed() {
    assert_eq!(status_and_notes(&["check", "-"], MISTAKE).0, Some(0));
    assert_eq!(status_and_notes(&["check", "-", "--strict"], MISTAKE).0, Some(1));
    let dismissed = format!("{MISTAKE} # ignore-warning");
    assert_eq!(status_and_notes(&["check", "-", "--strict"], &dismissed), (Some(0), String::new()));
}

#[test]
fn check_says_why_a_figure_cannot_be_recorded() {
    let (_, notes) =
        status_and_notes(&["check", "-"], "algorithm: raft\nfigure: { button: { label: Wake, resume: 1 } }");
    assert!(notes.contains("shows a still with its captions: the button has no effect"), "{notes}");
}

#[test]
#[allow(clippy::disallowed_methods, reason = "the file's name matters")]
fn check_reads_every_block_of_a_page() {
    let page = concat!(env!("CARGO_TARGET_TMPDIR"), "/two-blocks.md");
    std::fs::write(page, format!("```conclave\nalgorithm: raft\n```\n\n```conclave\n{MISTAKE}\n```\n"))
        .expect("writes");
    let (status, notes) = status_and_notes(&["check", page, "--strict"], "");
    assert!(status == Some(1) && notes.contains("two-blocks.md:7: script[0]"), "{notes}");
}

#[test]
fn an_export_presses_the_button_or_says_that_it_does_not() {
    for format in ["--svg", "--animated-svg", "--transcript"] {
        assert!(!output(&["export", "-", format], BUTTON).contains("Replaced"), "{format}");
        assert!(output(&["export", "-", format, "--press"], BUTTON).contains("Replaced"), "{format}");
    }
    assert!(status_and_notes(&["export", "-", "--svg"], BUTTON).1.contains("leaves out the button \"Crash it\""));
    assert!(refusal(&["export", "-", "--svg", "--press"], MISTAKE).contains("needs a figure with a button"));
}

#[test]
fn the_description_of_an_svg_has_no_link() {
    for input in [BUTTON, MISTAKE] {
        let svg = output(&["export", "-", "--svg"], input);
        assert!(svg.lines().any(|line| line.starts_with("<desc>") && !line.contains("#/play")));
    }
}

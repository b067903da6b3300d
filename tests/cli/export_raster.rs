//! `export --gif` and `export --png`, and how the output file's name selects a format.
#![allow(clippy::disallowed_methods, reason = "runs the CLI and reads its files")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const CLI: &str = env!("CARGO_BIN_EXE_conclave-cli");
const FAILOVER: &str = "docs/examples/failover.yaml";

fn export(arguments: &[&str]) -> Output {
    Command::new(CLI).arg("export").args(arguments).output().expect("the CLI starts")
}

fn exported(arguments: &[&str]) -> Vec<u8> {
    let output = export(arguments);
    assert!(output.status.success() && output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    output.stdout
}

fn error(arguments: &[&str]) -> String {
    let output = export(arguments);
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{arguments:?}");
    String::from_utf8(output.stderr).expect("UTF-8")
}

fn scratch_file(name: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_file(&path);
    path
}

#[test]
fn a_still_image_from_before_the_last_action_comes_with_a_note() {
    let output = export(&["raft-stale-leader", "--svg"]);
    assert!(output.status.success() && String::from_utf8_lossy(&output.stderr).contains("use --at"));
    exported(&["raft-stale-leader", "--svg", "--at=500ms"]);
    exported(&["#/play/raft?n=3", "--svg"]);
}

#[test]
fn an_isolated_leader_counts_only_itself() {
    let path = scratch_file("isolated-leader.yaml");
    fs::write(&path, "algorithm: raft\nnodes: 3\nscript: [{at: 1s, isolate: leader}]").expect("a writable file");
    let svg = String::from_utf8(exported(&[path.to_str().expect("UTF-8"), "--svg", "--at=1060ms"])).expect("UTF-8");
    assert!(svg.contains(">no quorum</text>"));
    assert!(svg.contains(">Minority: 1 of 3</text>") && svg.contains(">Majority: 2 of 3</text>"));
}

#[test]
fn the_file_extension_selects_the_format() {
    let range = ["--from=1s", "--to=1010ms", "--width=200"];
    for (name, options, start) in [
        ("inferred.GIF", &range[..], &b"GIF89a"[..]),
        ("inferred.png", &["--at=3s", "--width=200"], b"\x89PNG"),
        ("inferred.svg", &["--at=3s"], b"<svg"),
    ] {
        let path = scratch_file(name);
        exported(&[&[FAILOVER, "-o", path.to_str().expect("UTF-8")], options].concat());
        assert!(fs::read(path).expect("the file").starts_with(start), "{name}");
    }
}

#[test]
fn a_file_name_that_contradicts_the_format_is_refused() {
    for (flag, name) in [
        ("--svg", "wrong.png"),
        ("--animated-svg", "wrong.gif"),
        ("--gif", "wrong.PNG"),
        ("--png", "wrong.jpg"),
        ("--mermaid", "wrong.svg"),
    ] {
        let path = scratch_file(name);
        let message = error(&[FAILOVER, flag, "-o", path.to_str().expect("UTF-8")]);
        assert!(message.starts_with(flag) && message.contains(name) && !path.exists(), "{message}");
    }
}

#[test]
fn options_that_do_not_fit_the_format_are_refused() {
    assert!(error(&[FAILOVER, "--svg", "--width=800"]).contains("only to --gif and --png"));
    assert!(error(&[FAILOVER, "--png", "--to=2s"]).contains("use --at"));
    assert!(error(&[FAILOVER, "--gif", "--width=5000"]).contains("2000"));
    assert!(error(&[FAILOVER, "--gif", "--png"]).contains("cannot be used with"));
    assert!(error(&[FAILOVER, "--gif", "--from=0s", "--to=3600s"]).contains("50,000 events"));
}

/// util-linux's `script` runs a command in a pseudoterminal.
#[test]
#[cfg(target_os = "linux")]
fn binary_data_is_not_written_to_a_terminal() {
    for format in ["gif", "png"] {
        let command = format!("'{CLI}' export {FAILOVER} --{format}");
        let output = Command::new("script").args(["-qec", &command, "/dev/null"]).output().expect("script starts");
        let screen = String::from_utf8(output.stdout).expect("text");
        assert!(output.status.code() == Some(2) && screen.contains(&format!("add -o FILE.{format}")), "{screen}");
    }
}

mod long {
    use super::*;

    #[test]
    fn a_ten_second_failover_is_under_two_megabytes() {
        let file = exported(&[FAILOVER, "--gif", "--from", "0s", "--to", "10s"]);
        assert!(file.len() < 2_000_000, "{} bytes", file.len());
        let decoder = gif::DecodeOptions::new().read_info(file.as_slice()).expect("a GIF");
        assert_eq!((decoder.width(), decoder.height()), (800, 484));
        assert!(decoder.into_iter().collect::<Result<Vec<_>, _>>().expect("valid frames").len() > 100);
    }

    #[test]
    fn a_png_is_twice_the_size_of_the_svg_unless_a_width_is_given() {
        let size = |options: &[&str]| {
            let file = exported(&[&[FAILOVER, "--png", "--at=3s"], options].concat());
            [16, 20].map(|at| u32::from_be_bytes(file[at..at + 4].try_into().expect("four bytes")))
        };
        assert_eq!(size(&[]), [1872, 1132]);
        assert_eq!(size(&["--width", "468"]), [468, 283]);
        assert_eq!(size(&["--phone"]), [750, 1248]);
    }

    #[test]
    fn a_links_start_and_stop_select_the_time_range() {
        let from_link = exported(&["#/embed/raft?scene=raft-stale-leader&t=900&stop=950", "--gif", "--width=200"]);
        assert_eq!(from_link, exported(&["raft-stale-leader", "--gif", "--width=200", "--from=900ms", "--to=950ms"]));
    }
}

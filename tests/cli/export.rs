//! The `export` subcommand: output is deterministic, has no scripts or external resources, and matches the run.
#![allow(clippy::disallowed_methods, reason = "runs the CLI")]

use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_test_support::golden::assert_golden;
use conclave_test_support::sweep;
use std::fs;
use std::process::{Command, Output};

fn cli(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_conclave-cli")).args(arguments).output().expect("the CLI starts")
}

fn export(arguments: &[&str]) -> String {
    let output = cli(&[&["export"], arguments].concat());
    assert!(output.status.success(), "{arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

const LINK: &str = "https://conclave.example/#/play/raft?scene=raft-stale-leader";
const STALE_LEADER_ARGS: [&str; 4] = ["raft-stale-leader", "--link", LINK, "--from=1250ms"];

fn export_stale_leader(flag: &str) -> String {
    match flag {
        "--svg" => export(&["raft-stale-leader", "--svg", "--at", "2s", "--link", LINK]),
        _ => export(&[&STALE_LEADER_ARGS[..], &["--to=1360ms", flag]].concat()),
    }
}

/// The flag and golden file of each export format.
const FORMATS: [(&str, &str); 6] = [
    ("--svg", "stale_leader.svg"),
    ("--animated-svg", "stale_leader_animated.svg"),
    ("--sequence", "stale_leader_sequence.svg"),
    ("--space-time", "stale_leader_space_time.svg"),
    ("--transcript", "stale_leader.txt"),
    ("--mermaid", "stale_leader.mmd"),
];

/// Removes all CSS except keyframes, so that golden files don't depend on the web app's style sheet.
fn strip_styles(text: &str) -> String {
    let mut in_style = false;
    let lines = text.lines().filter(|line| {
        in_style = in_style && *line != "</style>" || *line == "<style>";
        !in_style || line.starts_with("@keyframes")
    });
    lines.collect::<Vec<_>>().join("\n") + "\n"
}

#[test]
fn exports_match_their_golden_files() {
    for (flag, file) in FORMATS {
        let text = export_stale_leader(flag);
        assert_eq!(text, export_stale_leader(flag), "{flag} twice");
        assert_golden(&format!("tests/golden/exports/{file}"), &strip_styles(&text));
    }
}

#[test]
fn space_time_diagram_has_a_client_lane_and_explains_stale_reads() {
    let svg = export(&["raft-stale-read", "--space-time", "--from=2s", "--to=3s"]);
    for expected in [
        ">Clients</text>",
        ">read x=1</text>",
        "returned x=1 at 2,597 ms, but the write of x=2 had already been acknowledged",
    ] {
        assert!(svg.contains(expected), "{expected}: {svg}");
    }
    assert!(!export(&["raft-split-vote", "--space-time", "--from=2s", "--to=3s"]).contains(">Clients<"));
}

#[test]
fn every_export_names_its_source() {
    for (flag, _) in FORMATS {
        let text = export_stale_leader(flag);
        assert!(text.contains("Conclave, Raft, seed 1"), "{flag}");
        assert!(text.contains(LINK), "{flag}");
    }
}

#[test]
fn exports_have_no_scripts_or_external_resources() {
    for (flag, _) in FORMATS {
        let text = export_stale_leader(flag).to_lowercase();
        for forbidden in
            ["<script", "javascript:", "onload", "onclick", "<foreignobject", "@import", "url(http", "href=\"data"]
        {
            assert!(!text.contains(forbidden), "{flag}: {forbidden}");
        }
        for url in text.split("http").skip(1) {
            let allowed = ["s://conclave.example/", "://www.w3.org/2000/svg"];
            assert!(allowed.iter().any(|start| url.starts_with(start)), "{flag}: http{}", &url[..30]);
        }
    }
}

/// Asserts that tags and quotes are balanced, and that text has no unescaped `>`.
fn assert_well_formed(svg: &str) {
    let mut open: Vec<&str> = Vec::new();
    let mut rest = svg;
    while let Some(start) = rest.find('<') {
        assert!(!rest[..start].contains('>') || open.last() == Some(&"style"), "a bare >: {}", &rest[..start]);
        let end = start + rest[start..].find('>').expect("a closing bracket");
        let tag = &rest[start + 1..end];
        assert_eq!(tag.matches('"').count() % 2, 0, "{tag}");
        if let Some(name) = tag.strip_prefix('/') {
            assert_eq!(open.pop(), Some(name));
        } else if !tag.ends_with('/') {
            open.push(tag.split([' ', '\n']).next().expect("a name"));
        }
        rest = &rest[end + 1..];
    }
    assert!(open.is_empty(), "{open:?}");
}

#[test]
fn markup_in_a_scenario_file_is_escaped() {
    let file = std::env::temp_dir().join(format!("conclave-exports-{}.json", std::process::id()));
    let document = r#"{ "title": "</svg><script>alert(1)</script>", "algorithm": "raft", "nodes": 7, "seed": 4127,
        "work": { "job": "database" }, "script": [ { "when": "leader", "request": "<b>&\"x'" }, { "at": "2s", "cut": { "from": 1, "to": 3, "one_way": true } } ] }"#;
    fs::write(&file, document).expect("a writable file");
    let file_name = file.to_str().expect("a path");
    for flag in ["--svg", "--sequence", "--animated-svg"] {
        let link = "https://a.example/\"onload=\"alert(1)";
        let time_args: &[&str] = if flag == "--svg" { &["--at=3s"] } else { &["--from=2s", "--to=2.1s"] };
        let svg = export(&[&[file_name, flag, "--link", link], time_args].concat());
        assert_well_formed(&svg);
        assert!(!svg.contains("<script") && !svg.contains("a.example"), "{flag}");
        assert!(svg.contains("seed 4127"), "{flag}");
    }
    // Without `--link`, the export embeds a link to the scenario, and that link exports to the same SVG.
    let svg = export(&[file_name, "--svg", "--at=3s", "--base", "https://conclave.example/"]);
    let link = svg.split("href=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a link");
    assert!(link.starts_with("https://conclave.example/#/play/raft?s=1."), "{link}");
    assert_eq!(export(&[link, "--svg", "--at=3s"]), svg);
    fs::remove_file(file).expect("cleanup succeeds");
}

#[test]
fn other_algorithms_export_well_formed_svg() {
    for (algorithm, name) in [("bully", "Bully"), ("paxos", "Paxos"), ("zab", "Zab"), ("zookeeper", "ZooKeeper")] {
        let url = format!("#/play/{algorithm}?n=5&seed=3");
        let output = cli(&["export", "--svg", &url]);
        if !output.status.success() {
            let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
            assert!(stderr.contains("is not valid"), "{algorithm}: {stderr}");
            continue;
        }
        let svg = String::from_utf8(output.stdout).expect("UTF-8");
        assert_well_formed(&svg);
        assert!(svg.contains(name), "{algorithm}");
        for flag in ["--animated-svg", "--sequence"] {
            assert_well_formed(&export(&[&url, flag, "--to=600ms", "--from=300ms"]));
        }
    }
}

#[test]
fn every_built_in_scenario_exports_without_a_time_range() {
    for builtin in sweep::sample(BuiltinScenario::all(), 40) {
        for flag in ["--mermaid", "--sequence", "--animated-svg", "--space-time", "--transcript"] {
            assert!(!export(&[builtin.id, flag]).is_empty(), "{} {flag}", builtin.id);
        }
    }
}

#[test]
fn the_default_range_has_the_latest_failover_or_write() {
    let file = std::env::temp_dir().join(format!("conclave-latest-{}.yaml", std::process::id()));
    let file_name = file.to_str().expect("a path");
    let script = "algorithm: raft\nscript:\n- {at: 1s, crash: leader}\n- {at: 8s, request: x=1}\n";
    for (until, has_failover, has_write) in [("until: 7s", true, false), ("until: 20s", false, true), ("", true, true)]
    {
        fs::write(&file, format!("{script}{until}")).expect("a writable file");
        let diagram = export(&[file_name, "--mermaid"]);
        assert_eq!(diagram.contains("RequestVote"), has_failover, "{diagram}");
        assert_eq!(diagram.contains("the write is committed"), has_write, "{diagram}");
        assert!(export(&[file_name, "--animated-svg"]).contains(" crashed<"), "{until}");
    }
    fs::remove_file(file).expect("cleanup succeeds");
}

#[test]
fn only_a_default_time_range_is_shortened() {
    let diagram = export(&["raft-split-vote", "--mermaid"]);
    assert!(diagram.contains("N2 becomes the leader"), "the election is still in the range: {diagram}");
    let explicit = cli(&["export", "raft-split-vote", "--mermaid", "--from=0s", "--to=1s"]);
    assert!(String::from_utf8_lossy(&explicit.stderr).contains("more than 240 rows"));
}

#[test]
fn phone_layout_is_375_pixels_wide() {
    for flag in ["--svg", "--animated-svg"] {
        let svg = export(&["raft-stale-leader", flag, "--phone", "--link", LINK]);
        assert_well_formed(&svg);
        assert!(svg.contains("viewBox=\"0 0 375 ") && !svg.contains("max-width"), "{flag}");
        assert!(svg.contains(">N5</text>") && !svg.contains(">Legend</text>"), "{flag}");
    }
    assert!(!cli(&["export", "raft-stale-leader", "--mermaid", "--phone"]).status.success());
}

#[test]
fn animated_svg_respects_reduced_motion() {
    let svg = export_stale_leader("--animated-svg");
    let style = &svg[svg.find("<style>").expect("style")..svg.find("</style>").expect("style")];
    let animation = style.find("animation-duration").expect("an animation");
    let media_query = style.find("@media (prefers-reduced-motion:no-preference)").expect("a media query");
    assert!(media_query < animation, "the animation must be inside the media query");
    assert_eq!(style.matches("animation-duration").count(), 1);
    assert!(!svg.contains("<animate"), "CSS can't disable SMIL animation");
    // Without animation, the SVG shows the end of the time range, which has the new leader.
    let visible: Vec<&str> = svg.lines().filter(|line| !line.contains("visibility=\"hidden\"")).collect();
    let visible = visible.join("\n");
    assert!(visible.contains("Two leaders: N1 and N5") && !visible.contains(">N1 is the leader in term 1<"));
}

#[test]
fn mermaid_diagram_shows_events_and_notes_omitted_heartbeats() {
    let text = export_stale_leader("--mermaid");
    assert!(text.contains("N5->>N3: RequestVote (term 2)"));
    assert!(text.contains("Note over N5: 1,301 ms: N5 becomes a candidate in term 2."));
    assert!(text.contains("N5--xN1: RequestVote (term 2), lost: the link is down"));
    assert!(text.contains("N3->>N5: AppendEntries reply (term 2, index 2)"));
    assert!(text.contains("5 heartbeats and heartbeat replies are not shown"));
    assert_eq!(text.lines().filter(|line| line.to_lowercase().contains("heartbeat")).count(), 1, "only in that note");
    let candidate = text.find("becomes a candidate").expect("candidate");
    assert!(candidate < text.find("RequestVote").expect("request"), "the role change precedes the messages");
}

#[test]
fn theme_is_applied_and_invalid_arguments_are_rejected() {
    let dark = export(&["raft-stale-leader", "--svg", "--theme", "dark"]);
    assert!(!dark.contains("prefers-color-scheme") && dark.contains("#161C24"));
    assert!(export_stale_leader("--svg").contains("@media (prefers-color-scheme:dark)"));
    for (arguments, expected) in [
        (&["export", "--svg", "no-such-story"][..], "no such file"),
        (&["export", "--sequence", "raft-split-vote", "--from=2s", "--to=1s"], "must be after its start"),
        (&["export", "--sequence", "raft-split-vote", "--from=0s", "--to=1min"], "choose a shorter range"),
        (&["export", "--svg", "#/play/craft"], "algorithm=craft is not valid"),
        (&["export", "raft-split-vote"], "required"),
        (&["export", "--svg", "--mermaid", "raft-split-vote"], "cannot be used with"),
    ] {
        let output = cli(arguments);
        let text = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(text.contains(expected), "{arguments:?}: {text}");
    }
}

#[test]
fn link_is_exported_at_the_time_in_its_url() {
    let exported_time = |link: &str| {
        let svg = export(&[link, "--svg"]);
        svg.split_once(", at ").and_then(|(_, rest)| rest.split_once(" ms")).expect("a timestamp").0.to_owned()
    };
    assert_eq!(exported_time("#/play/raft?scene=raft-stale-leader&t=2s"), "2,000");
    assert_eq!(exported_time("#/play/raft?scene=raft-stale-leader&t=1307.5ms"), "1,307");
    assert_ne!(
        exported_time("#/play/raft?scene=raft-stale-leader&t=e73"),
        exported_time("#/play/raft?scene=raft-stale-leader&t=e20")
    );
    let url = url_with_payload();
    assert_eq!(exported_time(&format!("{url}&t=1500")), "1,500", "the `t` parameter overrides the payload");
    let output = cli(&["export", "#/play/raft?t=soon", "--svg"]);
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("t=soon is not valid"));
}

/// A URL whose payload contains the whole run.
fn url_with_payload() -> String {
    let file = std::env::temp_dir().join(format!("conclave-link-{}.json", std::process::id()));
    fs::write(&file, r#"{ "algorithm": "raft", "nodes": 5, "seed": 1 }"#).expect("a writable file");
    let svg = export(&[file.to_str().expect("a path"), "--svg", "--at=1s"]);
    let start = svg.find("#/play/raft?s=").expect("a URL");
    svg[start..].split(['"', '<', ' ']).next().expect("the end of the URL").to_owned()
}

#[test]
fn job_parameter_in_a_short_url_is_applied() {
    let export_with =
        |parameters: &str| export(&[&format!("#/play/raft?n=5&seed=3&timing=wide{parameters}&t=2s"), "--svg"]);
    assert!(export_with("&job=database").contains("Seat bookings"), "the store is drawn");
    assert_ne!(export_with("&job=database"), export_with(""));
}

const SPLIT_VOTE: &str = "docs/examples/split-vote.yaml";

#[test]
fn steps_export_as_their_own_sequence_diagram() {
    let svg = export(&[SPLIT_VOTE, "--sequence"]);
    for label in [">N1 times out<", ">N2 votes for N1<", "to N4 is lost<", "8 messages sent", "steps 1 to 5"] {
        assert!(svg.contains(label), "{label} in {svg}");
    }
}

#[test]
fn a_dropped_message_is_one_arrow_with_the_only_cross() {
    let range = [SPLIT_VOTE, "--from=0ms", "--to=1ms"];
    let svg = export(&[&range[..], &["--sequence"]].concat());
    assert_eq!((svg.matches("class=\"seq-cross\"").count(), svg.matches(">RequestVote (term 1)").count()), (1, 6));
    let svg = export(&[&range[..], &["--space-time"]].concat());
    assert!(svg.contains("stroke-dasharray=\"4 3\""), "messages in flight are dashed");
}

#[test]
fn an_animation_shows_each_step_in_turn_and_ends_with_the_last() {
    let svg = export(&[SPLIT_VOTE, "--animated-svg"]);
    let start_of = |caption: &str| {
        let before = &svg[..svg.rfind(caption).unwrap_or_else(|| panic!("no {caption}"))];
        let name = before.rsplit("animation-name:").next().unwrap().split('"').next().unwrap();
        let keyframes = svg.split(&format!("@keyframes {name}{{0%{{visibility:hidden}}")).nth(1).unwrap();
        keyframes.split('%').next().unwrap().parse::<f64>().unwrap()
    };
    let starts = [1, 2, 3, 4, 5].map(|number| start_of(&format!(">Step {number}: ")));
    assert!(starts.windows(2).all(|pair| pair[1] - pair[0] > 5.0), "{starts:?}");
    assert!(svg.contains("Step 3: N2 votes for N1.") && !svg.contains("is the leader"), "{svg}");
}

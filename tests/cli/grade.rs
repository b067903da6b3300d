//! The `grade` subcommand: reading tables of names and links in many formats, and explaining failed answers.
#![allow(clippy::disallowed_methods, reason = "runs the CLI on files")]

use crate::run_check_link::cli;
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{Fault, SECOND, Target};
use conclave_formats::document::{format_scenario_json, parse_scenario};
use conclave_formats::link::ShareLink;
use conclave_learn::exercise::{Exercise, parse_exercise};
use std::fs;

const EXERCISE_FILE: &str = "assets/exercises/two-leaders.en.json";
const HEADER: &str = "name,solved,faults,problem,same_as";

fn exercise() -> Exercise {
    parse_exercise(&fs::read_to_string(EXERCISE_FILE).expect("an exercise")).expect("a valid exercise")
}

fn url_for(run: &Recording) -> String {
    let payload = ShareLink::from_recording(run.clone(), 0).encode();
    format!("https://conclave.example/#/play/{}?s={payload}", run.scenario.algorithm.id())
}

/// The exercise's scenario with these actions applied at 3 s.
fn run_with(actions: &[Fault]) -> Recording {
    let user_action = |fault: &Fault| UserAction { at: 3 * SECOND, after_steps: 0, fault: fault.clone() };
    Recording { scenario: exercise().base, actions: actions.iter().map(user_action).collect() }
}

fn solution() -> String {
    url_for(&run_with(&[Fault::Isolate(Target::Leader)]))
}

/// Grades a table of submissions and returns the output lines.
fn grade(table: impl AsRef<[u8]>) -> Vec<String> {
    let directory = std::env::temp_dir().join(format!("conclave-grade-{}", std::process::id()));
    fs::create_dir_all(&directory).expect("a temporary directory");
    let name = table.as_ref().iter().fold(7u64, |hash, &byte| hash.wrapping_mul(31).wrapping_add(u64::from(byte)));
    let file = directory.join(format!("{name}.csv"));
    fs::write(&file, table).expect("a file");
    let output = cli(&["grade", EXERCISE_FILE, file.to_str().expect("a path")], "");
    let _ = fs::remove_file(&file);
    assert_eq!(output.status.code(), Some(0), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8").lines().map(str::to_owned).collect()
}

#[test]
fn every_answer_gets_a_row_and_a_reason() {
    let crash = url_for(&run_with(&[Fault::Crash(Target::Leader)]));
    let over_limit = url_for(&run_with(&[Fault::Isolate(Target::Leader), Fault::Isolate(Target::Leader)]));
    let goal_not_met = url_for(&run_with(&[Fault::Isolate(Target::Follower)]));
    let mut resized = run_with(&[]);
    resized.scenario.nodes = 3;
    let mut reseeded = run_with(&[Fault::Isolate(Target::Leader)]);
    reseeded.scenario.seed = 77;
    let rows = [
        ("Ann", solution(), "Ann,yes,1,,"),
        ("Ben", solution(), "Ben,yes,1,,Ann"),
        ("Cleo", url_for(&reseeded), "Cleo,yes,1,,"),
        ("Dan", crash, "Dan,no,1,\"The answer uses the action “crash nodes”, which isn't allowed.\","),
        ("Eva", over_limit, "Eva,no,2,\"The answer uses the action “isolate nodes” 2 times, but the limit is 1.\","),
        ("Fay", goal_not_met, "Fay,no,1,The run doesn't meet the goal “two nodes act as leader at once”.,"),
        ("Gus", url_for(&resized), "Gus,no,0,\"The answer has 3 nodes, but the exercise has 5.\","),
        ("Hal", url_for(&run_with(&[])), "Hal,no,0,\"The answer is the original exercise, with no actions added.\","),
        ("Ida", "no idea".into(), "Ida,no,,The answer isn't a link to a run.,"),
        ("Jon", "https://example.org/home".into(), "Jon,no,,The answer isn't a link to a run.,"),
        ("Kim", String::new(), "Kim,no,,No answer was submitted.,"),
        (
            "Leo",
            solution()[..solution().len() - 8].into(),
            "Leo,no,,\"This link has an invalid checksum, so it may have been truncated when it was copied.\",",
        ),
    ];
    let table: String = rows.iter().map(|(name, link, _)| format!("{name},{link}\n")).collect();
    let expected: Vec<&str> = std::iter::once(HEADER).chain(rows.iter().map(|(.., row)| *row)).collect();
    assert_eq!(grade(table), expected);
}

#[test]
fn tables_are_parsed_in_many_formats_and_encodings() {
    let link = solution();
    let expected = [HEADER, "Zoë,yes,1,,", "\"Doe, Jane\",yes,1,,Zoë"];
    let utf16 = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    let plain = format!("Zoë,{link}\n\"Doe, Jane\",{link}\n");
    let semicolons = format!("Name;Link\r\nZoë;{link}\r\nDoe, Jane;{link}\r\n");
    for (variant, table) in [
        ("without a header", plain.clone().into_bytes()),
        ("with a byte-order mark", format!("\u{feff}name,link\n{plain}").into_bytes()),
        ("semicolons and Windows' ends of lines", semicolons.clone().into_bytes()),
        ("the delimiter named first", format!("sep=;\r\n{semicolons}").into_bytes()),
        (
            "UTF-16 with tabs",
            [vec![0xff, 0xfe], utf16(&format!("Name\tLink\r\nZoë\t{link}\r\nDoe, Jane\t{link}\r\n"))].concat(),
        ),
        ("empty rows, a title, and more columns", {
            format!("Week 3,,,\n,,,\nNo,Class,Name,Your answer\n1,4b,Zoë,{link}\n,,,\n2,4b,\"Doe, Jane\",{link}\n,,,\n")
                .into_bytes()
        }),
        ("as a form saves it", {
            format!("\"Timestamp\",\"Email Address\",\"Name\",\"Paste the link to your run\"\n\"2026/12/01 9:00:00 AM GMT+1\",\"z@example.org\",\"Zoë\",\"{link}\"\n\"2026/12/01 9:05:00 AM GMT+1\",\"j@example.org\",\"Doe, Jane\",\"{link}\"\n").into_bytes()
        }),
        ("as a form saves its questions", {
            format!("\"Timestamp\",\"Which class are you in?\",\"What is your name?\",\"Paste it here\"\n\"2026/12/01 9:00:00 AM\",\"b\",\"Zoë\",\"{link}\"\n\"2026/12/01 9:05:00 AM\",\"a\",\"Doe, Jane\",\"{link}\"\n").into_bytes()
        }),
        ("a table of Markdown", {
            format!("| Name | Link |\n|---|:---:|\n| Zoë | {link} |\n| Doe, Jane | {link} |\n").into_bytes()
        }),
        ("all in quotes, with line breaks in links", {
            let wrapped = format!("{}\n{}", &link[..70], &link[70..]);
            format!("\"Zoë\",\"{wrapped}\"\r\n\"Doe, Jane\",\"My answer: {link}.\"\r\n").into_bytes()
        }),
        ("links before names", format!("{link},Zoë\n{link},\"Doe, Jane\"\n").into_bytes()),
        ("a comma that nobody put in quotes", format!("name,link\nZoë,{link}\nDoe, Jane,{link}\n").into_bytes()),
        ("old ends of lines", format!("Zoë,{link}\r\"Doe, Jane\",{link}\r").into_bytes()),
    ] {
        assert_eq!(grade(table), expected, "{variant}");
    }
}

#[test]
fn mangled_links_are_accepted() {
    let run = run_with(&[Fault::Isolate(Target::Leader)]);
    let link = solution();
    let payload = link.split_once("s=").expect("a run").1;
    let encoded: String = link
        .bytes()
        .map(|byte| if byte.is_ascii_alphanumeric() { char::from(byte).to_string() } else { format!("%{byte:02X}") })
        .collect();
    let document = format_scenario_json(&run).replace('"', "\"\"");
    for (variant, cell) in [
        ("with a full stop", format!("{link}.")),
        ("in pointed brackets", format!("<{link}>")),
        ("its fragment", link.split_once("example/").expect("a host").1.to_owned()),
        ("the run alone", payload.to_owned()),
        ("encoded", encoded.clone()),
        ("behind a guard of mails", format!("https://guard.example/?url={encoded}&data=05&reserved=0")),
        ("as Markdown", format!("[my run]({link})")),
        ("out of a web page", link.replace("?s=", "?theme=dark&amp;s=")),
        ("in a sentence", format!("Here it is: {link} (took me an hour)")),
        ("as a document", format!("\"{document}\"")),
    ] {
        assert_eq!(grade(format!("name;link\nAnn;{cell}\n"))[1..], ["Ann,yes,1,,"], "{variant}: {cell}");
    }
}

#[test]
fn an_answer_may_not_disable_rules() {
    let mut run = run_with(&[Fault::Isolate(Target::Leader)]);
    run.scenario.set_disabled_rules(1);
    let rows = grade(format!("Ann,{}\n", url_for(&run)));
    assert!(rows[1].contains("the action “disable rules”, which isn't allowed"), "{rows:?}");
}

#[test]
fn exercise_without_allow_permits_all_faults_but_no_settings() {
    let exercise = parse_exercise("base: { algorithm: raft }\ngoal: fail-over under 5s\n").expect("an exercise");
    let failure_reason = |actions: &str| {
        let answer = parse_scenario(&format!("{{ algorithm: raft, interventions: [{actions}] }}")).expect("a run");
        exercise.grade(&answer).failure.unwrap_or_default()
    };
    assert_eq!(failure_reason("{ at: 3s, crash: leader }"), "");
    let tuned = failure_reason("{ at: 2s, tune: { pre_vote: true } }, { at: 3s, crash: leader }");
    assert!(tuned.contains("changes the setting “PreVote”, which isn't allowed"), "{tuned}");
}

#[test]
fn names_are_escaped_against_formula_injection() {
    let link = solution();
    let rows = grade(format!("name,link\n=1+1,{link}\n@home,{link}\n-x,\n+y,\n"));
    assert_eq!(rows[1..3], ["'=1+1,yes,1,,", "'@home,yes,1,,'=1+1"]);
    assert!(rows[3].starts_with("'-x,no,") && rows[4].starts_with("'+y,no,"));
}

#[test]
fn unreadable_files_exit_with_code_2() {
    for (arguments, input, expected) in [
        (["grade", EXERCISE_FILE, "no-such-file.csv"], "", "no-such-file.csv"),
        (["grade", "no-such-file.json", "-"], "", "no-such-file.json"),
        (["grade", "docs/examples/everything.json", "-"], "", "base"),
        (["grade", EXERCISE_FILE, "-"], "PK\u{3}\u{4}", "workbook"),
        (["grade", EXERCISE_FILE, "-"], "Ann,\"x\nBen,#/play/raft?s=1.a.b\n", "\"Ann\""),
    ] {
        let output = cli(&arguments, input);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        let stderr = String::from_utf8_lossy(&output.stderr).into_owned();
        assert!(stderr.contains(expected), "{expected}: {stderr}");
    }
}

/// Runs `grade` on a table from standard input. Returns the exit code, standard output and standard error.
fn grade_with(arguments: &[&str], table: &str) -> (Option<i32>, String, String) {
    let output = cli(&[&["grade"], arguments].concat(), table);
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code(), text(&output.stdout), text(&output.stderr))
}

#[test]
fn the_exercise_may_be_an_id_or_a_link_and_the_chosen_columns_are_reported() {
    let table = format!("Time,Name,Link\n9:00:00,Ann,{}\n", solution());
    let custom = format!("https://conclave.example/#/learn/exercises/own?e={}", exercise().to_url_payload());
    for exercise in ["two-leaders", "#/learn/exercises/two-leaders", &custom] {
        let (code, rows, report) = grade_with(&[exercise, "-"], &table);
        assert_eq!((code, rows), (Some(0), format!("{HEADER}\nAnn,yes,1,,\n")), "{report}");
        assert_eq!(report, "-: header in row 1\n-: names from column B (Name)\n-: answers from column C (Link)\n");
    }
    let (code, _, report) = grade_with(&["two-leader", "-"], "");
    assert!(code == Some(2) && report.contains("Did you mean two-leaders?"), "{report}");
}

#[test]
fn an_ambiguous_sheet_is_refused_until_an_option_decides() {
    let (right, wrong) = (solution(), url_for(&run_with(&[Fault::Isolate(Target::Follower)])));
    let table = format!("Name,Student,First try,Second try\nAnn,Lee,{wrong},{right}\n");
    for (options, expected) in [
        (&[][..], "--answer-column:\n  C (First try)\n  D (Second try)\n"),
        (&["--answer-column", "D"], "or with \"none\":\n  A (Name)\n  B (Student)\n"),
        (&["--answer-column", "try"], "doesn't identify exactly one column"),
        (&["--header-row", "9"], "row 9"),
    ] {
        let (code, rows, report) = grade_with(&[&[EXERCISE_FILE, "-"], options].concat(), &table);
        assert!(code == Some(2) && rows.is_empty() && report.contains(expected), "{options:?}: {report}");
    }
    let options = [EXERCISE_FILE, "-", "--answer-column", "second", "--name-column", "1", "--name-column", "Student"];
    assert_eq!(grade_with(&options, &table).1, format!("{HEADER}\nAnn Lee,yes,1,,\n"));
    let options = [EXERCISE_FILE, "-", "--answer-column", "D", "--name-column", "A", "--header-row", "0"];
    assert!(grade_with(&options, &table).1.contains("\nName,no,"));
}

#[test]
fn options_keep_only_the_latest_submissions_and_add_all_columns() {
    let (right, wrong) = (solution(), url_for(&run_with(&[Fault::Isolate(Target::Follower)])));
    let table = format!(
        "Timestamp,Name,Link,Explain\n12/10/2026 9:00:00,Ann,{right},Fixed\n12/9/2026 9:00:00,Ann,{wrong},\n\
         12/9/2026 9:30:00,Ben,{right},\n"
    );
    assert_eq!(grade_with(&[EXERCISE_FILE, "-"], &table).1.lines().count(), 4);
    let (_, rows, report) = grade_with(&[EXERCISE_FILE, "-", "--latest"], &table);
    assert_eq!(rows, format!("{HEADER}\nAnn,yes,1,,\nBen,yes,1,,Ann\n"));
    assert!(report.contains("latest submissions chosen by column A (Timestamp)"), "{report}");
    let (_, rows, _) = grade_with(&[EXERCISE_FILE, "-", "--latest", "--all-columns"], &table);
    let lines: Vec<&str> = rows.lines().collect();
    let added = "exercise,notes,replay,status,score,latest,identical_group,identical_students";
    assert_eq!(lines[0], format!("{HEADER},{added},Timestamp,Name (B),Link,Explain"));
    assert!(lines[1].ends_with(&format!(",solved,1,yes,1,Ann; Ben,12/10/2026 9:00:00,Ann,{right},Fixed")), "{rows}");
    let (code, rows, _) = grade_with(&[EXERCISE_FILE, "-", "--latest", "--all-columns"], "");
    assert_eq!((code, rows), (Some(0), format!("{HEADER},{added}\n")));
}

#[test]
fn the_sheet_of_a_workbook_is_chosen_by_its_answers_or_by_an_option() {
    let grade = |file: &str, options: &[&str]| {
        let file = format!("crates/learn/tests/fixtures/{file}.xlsx");
        grade_with(&[&["docs/examples/exercise.yaml", &file], options].concat(), "")
    };
    let (_, rows, report) = grade("hyperlinks", &[]);
    assert!(rows.contains("\nZoë Fox,yes,1,,") && report.contains("sheet \"Responses\""), "{rows}{report}");
    let (code, _, report) = grade("two_classes", &[]);
    assert!(code == Some(2) && report.contains("--sheet:\n  Monday\n  Tuesday"), "{report}");
    assert!(grade("two_classes", &["--sheet", "tuesday"]).1.contains("\nBen Ray,no,"));
}

#[test]
fn a_link_to_another_exercise_is_graded_against_the_teachers_with_a_warning() {
    let run = solution().split_once("s=").expect("a run").1.to_owned();
    let table =
        format!("Ann,#/learn/exercises/two-leaders?answer={run}\nBen,#/learn/exercises/no-majority?answer={run}\n");
    let (_, rows, report) = grade_with(&[EXERCISE_FILE, "-"], &table);
    assert_eq!(rows, format!("{HEADER}\nAnn,yes,1,,\nBen,yes,1,,Ann\n"));
    let warnings: Vec<&str> = report.lines().filter(|line| line.contains("warning")).collect();
    assert!(matches!(warnings[..], [only] if only.contains("Ben: The link is for a different exercise")), "{report}");
}

#[test]
fn yaml_exercise_accepts_a_link_as_its_base() {
    let base = url_for(&Recording::new(Scenario { seed: 3, ..exercise().base }));
    let yaml = format!("base: \"{base}\"\nallow: [isolate, crash: 2]\ngoal: two leaders\n");
    let parsed = parse_exercise(&yaml).unwrap_or_else(|errors| panic!("{errors:?}"));
    assert!(parsed.grade(&run_with(&[Fault::Isolate(Target::Leader)])).failure.is_none());
    for (text, expected) in [
        ("base: { algorithm: raft }\n", "needs a \"goal\""),
        ("base: { algorithm: raft }\ngoal: three leaders\n", "failover under 5s"),
        ("base: { algorithm: raft }\ngoal: lost_wites >= 1\n", "is not a field in the run summary"),
        ("base: { algorithm: raft }\ngoal: two leaders\nallow: krash\n", "unknown fault or setting"),
    ] {
        let errors = parse_exercise(text).expect_err(text);
        assert!(errors[0].to_string().contains(expected), "{text}: {errors:?}");
    }
}

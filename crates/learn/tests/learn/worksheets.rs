//! Every lesson's worksheet can be answered on paper, and no question gives away another.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "prints the worksheets when SHOW is set")]

use conclave_engine::playback::{Recording, SeekTarget};
use conclave_formats::replay::replay_until;
use conclave_learn::lesson::{parse_index, parse_lesson};
use conclave_learn::practice::parse_situations;
use conclave_learn::worksheet::{PredictionTask, Worksheet, WorksheetError, parse_plans};
use conclave_render::export::BUNDLED_STYLESHEETS;
use conclave_test_support::repo;
use std::collections::BTreeSet;
use std::sync::LazyLock;

fn read(id: &str) -> String {
    repo::read(&format!("assets/lessons/{id}.en.json"))
}

fn build(id: &str, lesson: &str) -> Result<Worksheet, WorksheetError> {
    let plans = parse_plans(&read("worksheets")).expect("plans");
    let practice = parse_situations(&read("practice")).expect("situations");
    plans.build(id, &parse_lesson(&read(lesson)).expect("a lesson"), &practice, BUNDLED_STYLESHEETS)
}

static WORKSHEETS: LazyLock<Vec<(String, Worksheet)>> = LazyLock::new(|| {
    let lessons = parse_index(&read("index")).expect("an index");
    let built = lessons.into_iter().map(|lesson| (build(&lesson.id, &lesson.id), lesson.id));
    let (sheets, failures): (Vec<_>, Vec<_>) = built.partition(|(sheet, _)| sheet.is_ok());
    assert!(failures.is_empty(), "{failures:?}");
    sheets.into_iter().filter_map(|(sheet, id)| Some((id, sheet.ok()?))).collect()
});

fn tasks() -> impl Iterator<Item = (&'static str, &'static PredictionTask)> {
    WORKSHEETS.iter().flat_map(|(id, sheet)| sheet.predictions.iter().map(move |task| (id.as_str(), task)))
}

fn printed_text(task: &PredictionTask) -> String {
    format!("{} {} {}", task.intro, task.figure.facts.join(" "), task.question.prompt)
}

/// Asserts that a picture uses only grays and has no text below 9 pt (12 px).
pub fn assert_printable(name: &str, picture: &str) {
    let sizes = picture
        .split("font-size")
        .skip(1)
        .filter_map(|rest| rest.trim_start_matches([':', '=', '"']).split(['p', '"']).next()?.parse::<f64>().ok());
    let smallest = sizes.reduce(f64::min).expect("some text");
    assert!(smallest >= 12.0, "{name}: {smallest} px");
    let colors: Vec<&str> = picture.split(":#").skip(1).filter_map(|rest| rest.get(..6)).collect();
    assert!(colors.len() > 3, "{name}");
    assert!(colors.iter().all(|hex| hex[..2] == hex[2..4] && hex[..2] == hex[4..]), "{name}: {colors:?}");
}

#[test]
fn every_lesson_has_predictions_and_open_questions_in_plain_text() {
    assert!(WORKSHEETS.len() >= 28);
    for (id, sheet) in WORKSHEETS.iter() {
        assert!(sheet.predictions.len() >= 2 && !sheet.open_questions.is_empty(), "{id}");
        let open = sheet.open_questions.iter().map(|(question, answer)| format!("{question} {answer}"));
        let keys = sheet.predictions.iter().map(|task| task.explanation.clone());
        for text in open.chain(keys).chain(sheet.predictions.iter().map(printed_text)) {
            assert!(
                !["](", "\"\"", "http", "{", "**", "predict-"].iter().any(|raw| text.contains(raw)),
                "{id}: {text}"
            );
        }
        // A student with only the sheet can't see the lesson's run.
        for (question, _) in &sheet.open_questions {
            assert!(!["this run", "this election", "N1"].iter().any(|word| question.contains(word)), "{question}");
        }
    }
    assert_eq!(build("no-such-lesson", "zab"), Err(WorksheetError::NoPlan));
    assert_eq!(build("zab", "zab"), build("zab", "zab"));
}

#[test]
fn options_are_distinct_and_pictures_are_printable() {
    for (id, task) in tasks() {
        if std::env::var("SHOW").is_ok() {
            let (table, answer) = (&task.figure.table, task.question.answer());
            println!("{id}: {}\n  {:?}\n  => {} | {}", printed_text(task), table.rows, answer.label, answer.feedback);
            println!("  Key: {}", task.explanation);
        }
        let labels: BTreeSet<&String> = task.question.choices.iter().map(|choice| &choice.label).collect();
        assert_eq!(labels.len(), task.question.choices.len(), "{id}: {labels:?}");
        assert_eq!(task.figure.table.rows.len(), usize::from(task.recording.scenario.nodes), "{id}");
        assert_printable(id, &task.figure.picture);
    }
}

#[test]
fn each_question_prints_what_decides_it() {
    let mut checked = BTreeSet::new();
    for (id, task) in tasks() {
        let printed = format!("{} {}", printed_text(task), task.figure.table.headers.join(" "));
        let algorithm = task.recording.scenario.algorithm.id();
        let needs: [(&str, &str, &[&str]); 6] = [
            ("zab", "next leader", &["Current epoch", "Last zxid"]),
            ("zookeeper", "next leader", &["Znode"]),
            ("raft", "How many votes", &["Voted for"]),
            ("raft", "What does the store do", &["fencing tokens", "highest token"]),
            ("raft", "What does the read return", &["Read mode"]),
            ("raft", "How long", &["first node times out", "latency"]),
        ];
        for (index, (wanted, prompt, facts)) in needs.into_iter().enumerate() {
            if wanted == algorithm && task.question.prompt.contains(prompt) {
                assert!(facts.iter().all(|fact| printed.contains(fact)), "{id}: {printed}");
                checked.insert(index);
            }
        }
        assert_eq!(printed.contains("A rule is disabled"), !task.recording.disabled_rules().is_empty(), "{id}");
    }
    assert_eq!(checked.len(), 6);
}

#[test]
fn no_answer_is_just_the_shortest_timer_in_the_table() {
    for (id, task) in tasks() {
        let table = &task.figure.table;
        let Some(column) = table.headers.iter().position(|header| header.contains("Times out in")) else { continue };
        let timer = |row: &Vec<String>| row[column].replace(|c: char| !c.is_ascii_digit(), "").parse::<u32>().ok();
        let shortest = table.rows.iter().filter_map(|row| Some((timer(row)?, &row[0]))).min();
        assert_ne!(shortest.map(|(_, node)| node), Some(&task.question.answer().label), "{id}");
    }
}

fn leaders_in_picture(task: &PredictionTask) -> usize {
    let player = replay_until(&task.recording, SeekTarget::Moment(task.link.moment)).expect("a run");
    player.sim().facts().claimed_leaders().len()
}

#[test]
fn no_question_gives_away_another() {
    let without_seed = |task: &PredictionTask| -> Recording {
        let mut recording = task.recording.clone();
        recording.scenario.seed = 0;
        recording
    };
    for (id, sheet) in WORKSHEETS.iter() {
        for (index, task) in sheet.predictions.iter().enumerate() {
            for other in sheet.predictions.iter().take(index).chain(sheet.predictions.iter().skip(index + 1)) {
                assert_ne!(task.recording.scenario.seed, other.recording.scenario.seed, "{id}");
                assert_ne!(without_seed(task), without_seed(other), "{id}: two questions about one situation");
                let (prompt, answer) = (&task.question.prompt, &task.question.answer().label);
                let predicts_split_brain = prompt.contains("consider themselves leader") && answer == "2";
                assert!(!predicts_split_brain || leaders_in_picture(other) < 2, "{id}: a picture shows the answer");
                let leads = |row: &Vec<String>| row[0] == *answer && matches!(&*row[1], "leader" | "coordinator");
                assert!(!other.figure.table.rows.iter().any(leads), "{id}: a table shows the winner");
            }
        }
    }
}

/// Questions that come in pairs teach by contrast, so they must not end the same way.
#[test]
fn contrasting_questions_have_the_intended_answers() {
    let expected: [(&str, [&str; 2]); 13] = [
        ("what-a-leader-is-for", ["1", "0"]),
        ("raft-election", ["3 or more", "2"]),
        ("system-model", ["1", "0"]),
        ("log-replication", ["It's committed", "The outcome is unknown"]),
        ("membership", ["The outcome is unknown", "It's committed"]),
        ("split-brain", ["Accepts it and corrupts data", "Rejects it"]),
        ("logs-disagree", ["4 or more", "2"]),
        ("figure-8", ["3 or more", "2"]),
        ("log-check", ["1", "2 or more"]),
        ("vote-on-disk", ["1", "2 or more"]),
        ("prevote", ["0", "1"]),
        ("stop-in-time", ["1", "2"]),
        ("look-again", ["1", "2"]),
    ];
    for (lesson, answers) in expected {
        let of_lesson = tasks().filter(|(id, _)| *id == lesson);
        let actual: Vec<&str> = of_lesson.map(|(_, task)| task.question.answer().label.as_str()).collect();
        assert_eq!(actual, answers, "{lesson}");
    }
}

//! Summarizes graded answers and writes them as CSV.

use super::grader::{GradedAnswer, Outcome, Student};
use super::library::Library;
use conclave_formats::report::escape_formula;
use conclave_text::messages::exercise_goals::row_label;

const GRADE_FIELDS: [&str; 5] = ["name", "solved", "faults", "problem", "same_as"];
const DETAIL_FIELDS: [&str; 3] = ["exercise", "notes", "replay"];

/// The totals for one exercise.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Summary {
    /// The exercise's index in the library, or `None` for the answers that name no exercise.
    pub exercise: Option<usize>,
    pub total: usize,
    pub solved: usize,
    pub not_solved: usize,
    pub unreadable: usize,
    pub missing: usize,
    /// The answers that are identical to an earlier one.
    pub identical: usize,
    /// The answers whose link names a different exercise.
    pub mismatched: usize,
}

/// One summary for each exercise, in order of first appearance.
pub fn summarize(answers: &[GradedAnswer]) -> Vec<Summary> {
    let mut summaries: Vec<Summary> = Vec::new();
    for answer in answers {
        let index = summaries.iter().position(|it| it.exercise == answer.exercise).unwrap_or_else(|| {
            summaries.push(Summary { exercise: answer.exercise, ..Summary::default() });
            summaries.len() - 1
        });
        let summary = &mut summaries[index];
        summary.total += 1;
        *match answer.outcome {
            Outcome::Solved => &mut summary.solved,
            Outcome::NotSolved => &mut summary.not_solved,
            Outcome::Unreadable => &mut summary.unreadable,
            Outcome::Missing => &mut summary.missing,
        } += 1;
        summary.identical += usize::from(answer.same_as.is_some());
        summary.mismatched += usize::from(answer.notes.iter().any(|note| note.is_mismatch()));
    }
    summaries
}

/// The CLI's output: one row per answer, with the fields `name`, `solved`, `faults`, `problem` and `same_as`.
pub fn grades_csv(answers: &[GradedAnswer]) -> String {
    let reference = |student: &Student| match student.name.as_str() {
        "" => row_label(student.position),
        name => name.to_owned(),
    };
    let rows = answers.iter().map(|answer| grade_fields(answer, answer.student.name.clone(), reference));
    write_csv(&GRADE_FIELDS, rows)
}

/// The web app's download. It adds the exercise, the notes and a replay link, which starts with `app_url`.
pub fn detailed_csv(answers: &[GradedAnswer], library: &Library, app_url: &str) -> String {
    let row = |answer: &GradedAnswer| {
        let mut fields = grade_fields(answer, answer.student.label(), Student::label);
        fields.extend([
            answer.exercise.map(|index| library.entries()[index].title()).unwrap_or_default(),
            answer.notes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "),
            answer.replay.as_ref().map(|fragment| format!("{app_url}{fragment}")).unwrap_or_default(),
        ]);
        fields
    };
    // Without a byte order mark, Excel reads the file in a legacy encoding.
    format!("\u{feff}{}", write_csv(&[&GRADE_FIELDS[..], &DETAIL_FIELDS].concat(), answers.iter().map(row)))
}

fn grade_fields(answer: &GradedAnswer, name: String, refer_to: impl Fn(&Student) -> String) -> Vec<String> {
    vec![
        name,
        if answer.outcome == Outcome::Solved { "yes" } else { "no" }.into(),
        answer.faults.map(|faults| faults.to_string()).unwrap_or_default(),
        answer.problem.clone(),
        answer.same_as.as_ref().map(refer_to).unwrap_or_default(),
    ]
}

fn write_csv(header: &[&str], rows: impl Iterator<Item = Vec<String>>) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(header).expect("writing to memory succeeds");
    for row in rows {
        writer.write_record(row.iter().map(|cell| escape_formula(cell))).expect("writing to memory succeeds");
    }
    String::from_utf8_lossy(&writer.into_inner().expect("writing to memory succeeds")).into_owned()
}

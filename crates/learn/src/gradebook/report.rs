//! Summarizes graded answers and writes them as CSV.

use super::grader::{GradedAnswer, Outcome, Student};
use super::library::Library;
use super::sheet::{Sheet, SheetRow, column_letter};
use super::submissions::list_students;
use super::table::single_line;
use conclave_output::report::escape_formula;
use conclave_text::messages::exercise_goals::row_label;

const GRADE_FIELDS: [&str; 5] = ["name", "solved", "faults", "problem", "same_as"];
const DETAIL_FIELDS: [&str; 4] = ["exercise", "notes", "replay", "status"];
const SCORE_FIELDS: [&str; 4] = ["score", "latest", "identical_group", "identical_students"];
/// Limit on the names in one cell, because each member of a group repeats the whole list.
const MAX_LISTED_STUDENTS: usize = 500;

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
    /// The answers that are identical to another student's, whatever their outcome.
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
        summary.identical += usize::from(answer.identical.is_some());
        summary.mismatched += usize::from(answer.notes.iter().any(|note| note.is_mismatch()));
    }
    summaries
}

/// The CLI's default output: one row per answer, with the fields `name`, `solved`, `faults`, `problem` and `same_as`.
pub fn grades_csv(answers: &[GradedAnswer]) -> String {
    write_csv(&GRADE_FIELDS, answers.iter().map(cli_fields))
}

/// The fields of `grades_csv`, then the details and the score, and then every column of `sheet`, which must be the
/// sheet that `answers` came from. Replay links are URL fragments.
pub fn all_columns_csv(answers: &[GradedAnswer], sheet: &Sheet, library: &Library) -> String {
    write_all_columns(answers, sheet, library, "", cli_fields)
}

/// The CSV file that the web app downloads. It has the columns of `all_columns_csv`, with replay links that start with
/// `app_url` and a placeholder for each missing name.
pub fn detailed_csv(answers: &[GradedAnswer], sheet: &Sheet, library: &Library, app_url: &str) -> String {
    let fields = |answer: &GradedAnswer| grade_fields(answer, answer.student.label(), Student::label);
    // Without a byte order mark, Excel reads the file in a legacy encoding.
    format!("\u{feff}{}", write_all_columns(answers, sheet, library, app_url, fields))
}

fn write_all_columns(
    answers: &[GradedAnswer],
    sheet: &Sheet,
    library: &Library,
    app_url: &str,
    first_fields: fn(&GradedAnswer) -> Vec<String>,
) -> String {
    let rows: Vec<&SheetRow> = sheet.students().collect();
    let columns = input_columns(sheet);
    let row = |answer: &GradedAnswer| {
        let (mut fields, group) = (first_fields(answer), answer.identical.as_ref());
        fields.extend([
            answer.exercise.map(|index| library.entries()[index].title()).unwrap_or_default(),
            answer.notes.iter().map(ToString::to_string).collect::<Vec<_>>().join(" "),
            answer.replay.as_ref().map(|fragment| format!("{app_url}{fragment}")).unwrap_or_default(),
            status(answer.outcome).into(),
            u8::from(answer.outcome == Outcome::Solved).to_string(),
            yes_or_no(answer.is_latest),
            group.map(|group| group.number.to_string()).unwrap_or_default(),
            group.map(|group| list_students(group.members(), MAX_LISTED_STUDENTS)).unwrap_or_default(),
        ]);
        let input = rows[answer.student.position - 1];
        fields.extend(columns.iter().map(|&column| map_lines(input.text(column), single_line)));
        fields
    };
    write_csv(&all_columns_header(sheet, &columns), answers.iter().map(row))
}

/// The sheet's columns from the first to the last that is used.
fn input_columns(sheet: &Sheet) -> Vec<usize> {
    let used = sheet.columns();
    used.first().zip(used.last()).map(|(&first, &last)| (first..=last).collect()).unwrap_or_default()
}

/// Gives every column a unique name. An input column whose header is empty or taken gets its letter appended.
fn all_columns_header(sheet: &Sheet, columns: &[usize]) -> Vec<String> {
    let mut header: Vec<String> = GRADE_FIELDS.into_iter().chain(DETAIL_FIELDS).map(String::from).collect();
    let first_input = header.len();
    for &column in columns {
        let mut name = single_line(sheet.header(column));
        while name.is_empty() || header.iter().any(|other| other.eq_ignore_ascii_case(&name)) {
            name = format!("{name} ({})", column_letter(column)).trim().to_owned();
        }
        header.push(name);
    }
    // An input column such as Canvas's `score` keeps its name, because teachers' spreadsheets may refer to it.
    let score_fields = SCORE_FIELDS.map(|field| {
        let mut name = field.to_owned();
        while header.contains(&name) {
            name.insert_str(0, "conclave_");
        }
        name
    });
    header.splice(first_input..first_input, score_fields);
    header
}

fn map_lines(text: &str, change: fn(&str) -> String) -> String {
    text.lines().map(change).collect::<Vec<_>>().join("\n")
}

fn yes_or_no(is_true: bool) -> String {
    if is_true { "yes" } else { "no" }.into()
}

fn cli_fields(answer: &GradedAnswer) -> Vec<String> {
    let reference = |student: &Student| match student.name.as_str() {
        "" => row_label(student.position),
        name => name.to_owned(),
    };
    grade_fields(answer, answer.student.name.clone(), reference)
}

fn status(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Solved => "solved",
        Outcome::NotSolved => "not_solved",
        Outcome::Unreadable => "unreadable",
        Outcome::Missing => "missing",
    }
}

fn grade_fields(answer: &GradedAnswer, name: String, refer_to: impl Fn(&Student) -> String) -> Vec<String> {
    vec![
        name,
        yes_or_no(answer.outcome == Outcome::Solved),
        answer.faults.map(|faults| faults.to_string()).unwrap_or_default(),
        answer.problem.clone(),
        answer.same_as.as_ref().map(refer_to).unwrap_or_default(),
    ]
}

fn write_csv(header: &[impl AsRef<str>], rows: impl Iterator<Item = Vec<String>>) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    writer.write_record(header.iter().map(|name| escape_formula(name.as_ref()))).expect("writing to memory succeeds");
    for row in rows {
        // A spreadsheet that expects semicolons starts a new row at each line of a cell.
        writer
            .write_record(row.iter().map(|cell| map_lines(cell, escape_formula)))
            .expect("writing to memory succeeds");
    }
    String::from_utf8_lossy(&writer.into_inner().expect("writing to memory succeeds")).into_owned()
}

//! `conclave-cli grade`: grades the answers to an exercise and prints one CSV row per answer.

use crate::builtin::{self, not_found};
use crate::input::{FileError, format_warning, read_text, read_up_to};
use crate::output::{Output, print_stderr, report_errors};
use conclave_formats::document::retired_notice_in;
use conclave_learn::exercise::parse_exercise;
use conclave_learn::gradebook::{
    Assignment, Counting, ExerciseLink, Fit, GradedAnswer, Library, MAX_FILE_BYTES, NameColumns, Sheet, SheetReader,
    Submissions, TableError, all_columns_csv, best_columns, detect_name_columns, find_exercise_link, grade_rows,
    grades_csv, read_tables, sheets_with_answers,
};
use conclave_text::t;
use std::fmt::Display;
use std::io;
use std::path::Path;
use std::process::ExitCode;

#[derive(clap::Args)]
#[command(after_help = "Identical answers:
  same_as             names one student: the first who submitted the same run. It is empty in that first row. A
                      student who submits a run twice can be the same as their own earlier row.
  identical_students  (with --all-columns) names every student who submitted that run, in each of their rows. It is
                      empty unless at least two different students did. Use it to look for copying.

Examples:
  conclave-cli grade two-leaders ANSWERS.xlsx -o GRADES.csv
  conclave-cli grade two-leaders ANSWERS.csv --latest --all-columns
  conclave-cli grade EXERCISE.yaml ANSWERS.csv --name-column B --answer-column D")]
pub struct GradeArgs {
    /// The exercise: a file (JSON or YAML), a link, or the id of a built-in exercise such as two-leaders.
    exercise: String,
    /// A CSV, TSV or xlsx file with a student's name and answer link in each row. Use - for standard input.
    answers: String,
    /// The column with the answers, as a header, a letter or a number. By default, the column whose runs fit the
    /// exercise.
    #[arg(long, value_name = "COLUMN")]
    answer_column: Option<String>,
    /// The column with the names, or "none". Repeat the option to join a first and a last name.
    #[arg(long, value_name = "COLUMN")]
    name_column: Vec<String>,
    /// The sheet of an xlsx workbook, as a name or a number.
    #[arg(long)]
    sheet: Option<String>,
    /// The number of the header row, or 0 to grade every row.
    #[arg(long, value_name = "ROW")]
    header_row: Option<usize>,
    /// Count only each student's latest submission.
    #[arg(long)]
    latest: bool,
    /// Also print a numeric score, notes, the groups of identical answers and every column of the input.
    #[arg(long)]
    all_columns: bool,
    #[command(flatten)]
    output: Output,
}

/// The reason that the file of student answers can't be graded. Any list in a variant is already formatted with `list`.
#[derive(Debug, thiserror::Error)]
enum AnswersError {
    #[error(transparent)]
    Io(#[from] io::Error),
    #[error(transparent)]
    Table(#[from] TableError),
    #[error("{}{}", t!("gradebook-cli-which-sheet"), .0)]
    AmbiguousSheet(String),
    #[error("{}{}", t!("gradebook-cli-which-answers"), .0)]
    AmbiguousAnswers(String),
    #[error("{}{}", t!("gradebook-cli-no-answers"), .0)]
    NoAnswerColumn(String),
    #[error("{}{}", t!("gradebook-cli-which-names"), .0)]
    AmbiguousNames(String),
    #[error("{}{}", t!("gradebook-cli-unknown-sheet", sheet = .0), .1)]
    UnknownSheet(String, String),
    #[error("{}{}", t!("gradebook-cli-unknown-column", column = .0), .1)]
    UnknownColumn(String, String),
    #[error("{}", t!("gradebook-cli-unknown-row", row = .0))]
    UnknownRow(usize),
}

pub fn grade(args: &GradeArgs) -> ExitCode {
    let mut library = builtin::exercise_library();
    let index = match load_exercise(&args.exercise, &mut library) {
        Ok(index) => index,
        Err(errors) => return report_errors(&errors),
    };
    if library.entries()[index].is_trivial() {
        print_stderr(t!("grade-file-trivial-goal", file = args.exercise));
    }
    match grade_file(args, &mut library, index) {
        Ok(csv) => args.output.print(csv),
        Err(error) => report_errors(&[FileError::new(&args.answers, error)]),
    }
}

/// Loads the exercise that `argument` names (a file, link or built-in id) and returns its index in `library`. An
/// existing file takes precedence over a built-in id.
fn load_exercise(argument: &str, library: &mut Library) -> Result<usize, Vec<FileError>> {
    let fail = |error: &dyn Display| vec![FileError::new(argument, error)];
    if argument != "-" && !Path::new(argument).is_file() {
        if let Some(link) = find_exercise_link(argument) {
            return library.add_link(&link).map_err(|error| fail(&error));
        }
        if !argument.contains(['.', '/', '\\']) {
            let unknown = || not_found("exercises", argument, builtin::exercise_ids());
            return library.find(&ExerciseLink::Builtin(argument.into())).ok_or_else(|| fail(&unknown()));
        }
    }
    let text = read_text(argument).map_err(|error| fail(&error))?;
    if let Some(notice) = retired_notice_in(&text) {
        print_stderr(format_warning(argument, 0, &notice));
    }
    match parse_exercise(&text) {
        Ok(exercise) => Ok(library.add(exercise)),
        Err(errors) => Err(errors.iter().map(|error| FileError::new(argument, error)).collect()),
    }
}

/// Grades the answers and returns the results as CSV.
fn grade_file(args: &GradeArgs, library: &mut Library, exercise: usize) -> Result<String, AnswersError> {
    let report = |message: &dyn Display| print_stderr(format_args!("{}: {message}", args.answers));
    let tables = read_tables(&read_up_to(&args.answers, MAX_FILE_BYTES as u64 + 1)?)?;
    let mut sheets: Vec<Sheet> = tables.into_iter().map(|table| SheetReader::new(table).finish()).collect();
    sheets.iter().for_each(|sheet| library.add_linked_exercises(sheet));
    let mut sheet = sheets.swap_remove(choose_sheet(args, &sheets, library, exercise)?);
    if let Some(row) = args.header_row {
        if !sheet.set_header_row(Some(row).filter(|&row| row > 0)) {
            return Err(AnswersError::UnknownRow(row));
        }
        library.add_linked_exercises(&sheet);
    }
    if sheet.student_count() == 0 {
        report(&t!("gradebook-cli-warning", message = t!("gradebook-empty")));
        return Ok(format_results(args, &[], &sheet, library));
    }
    let column = choose_answer_column(args, &sheet, library, exercise)?;
    let names = choose_name_columns(args, &sheet, column)?;
    describe_choices(&sheet, &names, column).iter().for_each(|line| report(line));
    let assignments = [Assignment::chosen(column, exercise)];
    let submissions = Submissions::new(&sheet, &names);
    if args.latest {
        report(&match submissions.order_column() {
            Some(column) => t!("gradebook-cli-order", column = sheet.describe_column(column)),
            None => t!("gradebook-cli-row-order").into(),
        });
    }
    let counting = if args.latest { Counting::LatestOnly } else { Counting::All };
    let answers = submissions.collate(grade_rows(&sheet, library, &names, &assignments).flatten().collect(), counting);
    for answer in &answers {
        for note in &answer.notes {
            report(&t!("gradebook-cli-note", student = answer.student.label(), note));
        }
    }
    Ok(format_results(args, &answers, &sheet, library))
}

fn format_results(args: &GradeArgs, answers: &[GradedAnswer], sheet: &Sheet, library: &Library) -> String {
    if args.all_columns { all_columns_csv(answers, sheet, library) } else { grades_csv(answers) }
}

fn choose_sheet(args: &GradeArgs, sheets: &[Sheet], library: &Library, exercise: usize) -> Result<usize, AnswersError> {
    if let Some(wanted) = &args.sheet {
        let by_name = sheets.iter().position(|sheet| sheet.name.to_lowercase() == wanted.to_lowercase());
        let by_number = || (0..sheets.len()).find(|index| wanted.parse() == Ok(index + 1));
        let unknown = || AnswersError::UnknownSheet(wanted.clone(), list(sheets.iter().map(|sheet| &sheet.name)));
        return by_name.or_else(by_number).ok_or_else(unknown);
    }
    let rate = |index: usize| (index, best_columns(&sheets[index], library, exercise).1);
    let mut rated: Vec<(usize, Fit)> = sheets_with_answers(sheets).into_iter().map(rate).collect();
    // Two classes may have answered the same exercise, one with answer links and one with Play links.
    let best = rated.iter().map(|&(_, fit)| fit).max().unwrap_or(Fit::Unrelated).min(Fit::SameScenario);
    rated.retain(|&(_, fit)| fit >= best);
    match rated[..] {
        [(index, _)] => Ok(index),
        _ => Err(AnswersError::AmbiguousSheet(list(rated.iter().map(|&(index, _)| &sheets[index].name)))),
    }
}

fn choose_answer_column(
    args: &GradeArgs,
    sheet: &Sheet,
    library: &Library,
    exercise: usize,
) -> Result<usize, AnswersError> {
    if let Some(reference) = &args.answer_column {
        return find_column(sheet, reference);
    }
    match best_columns(sheet, library, exercise).0[..] {
        [] => Err(AnswersError::NoAnswerColumn(list_columns(sheet, &sheet.columns()))),
        [column] => Ok(column),
        ref columns => Err(AnswersError::AmbiguousAnswers(list_columns(sheet, columns))),
    }
}

fn choose_name_columns(args: &GradeArgs, sheet: &Sheet, answer_column: usize) -> Result<Vec<usize>, AnswersError> {
    match &args.name_column[..] {
        [] => match detect_name_columns(sheet) {
            NameColumns::Chosen(columns) => Ok(columns.into_iter().filter(|&it| it != answer_column).collect()),
            NameColumns::Ambiguous(columns) => Err(AnswersError::AmbiguousNames(list_columns(sheet, &columns))),
        },
        [only] if only == "none" => Ok(Vec::new()),
        references => references.iter().map(|reference| find_column(sheet, reference)).collect(),
    }
}

fn find_column(sheet: &Sheet, reference: &str) -> Result<usize, AnswersError> {
    match sheet.find_columns(reference)[..] {
        [column] => Ok(column),
        _ => Err(AnswersError::UnknownColumn(reference.into(), list_columns(sheet, &sheet.columns()))),
    }
}

/// The lines that tell the user which sheet, header and columns are used.
fn describe_choices(sheet: &Sheet, names: &[usize], answers: usize) -> Vec<String> {
    let mut lines = Vec::new();
    if !sheet.name.is_empty() {
        lines.push(t!("gradebook-cli-sheet", sheet = sheet.name));
    }
    lines.extend(sheet.title_rows().into_iter().map(|(row, text)| t!("gradebook-cli-title", row, text)));
    lines.push(match sheet.header_row() {
        Some(row) => t!("gradebook-cli-header", row),
        None => t!("gradebook-cli-no-header").into(),
    });
    let names: Vec<String> = names.iter().map(|&column| sheet.describe_column(column)).collect();
    lines.push(match names.len() {
        0 => t!("gradebook-cli-no-names").into(),
        count => t!("gradebook-cli-names", count, columns = names.join(" + ")),
    });
    lines.push(t!("gradebook-cli-answers", column = sheet.describe_column(answers)));
    lines
}

fn list_columns(sheet: &Sheet, columns: &[usize]) -> String {
    list(columns.iter().map(|&column| sheet.describe_column(column)))
}

/// Puts each item on an indented line of its own.
fn list(items: impl IntoIterator<Item = impl Display>) -> String {
    items.into_iter().map(|item| format!("\n  {item}")).collect()
}

//! `conclave-cli grade`: grades the answers to an exercise and prints one CSV row per answer.

use crate::input::{FileError, read_bytes, read_text, report_errors};
use crate::output::{exit_code, print_stderr, print_text};
use crate::submissions::{Submission, TableError, parse_submissions};
use conclave_engine::playback::Recording;
use conclave_learn::exercise::{Exercise, parse_exercise, submission};
use conclave_text::messages::exercise_goals;
use conclave_text::t;
use std::io;
use std::process::ExitCode;

#[derive(clap::Args)]
pub struct GradeArgs {
    /// The exercise file (JSON or YAML), with the fields base, allow, goal and par.
    exercise: String,
    /// A CSV file with a student's name and answer link in each row. Use - for standard input.
    answers: String,
}

pub fn grade(args: &GradeArgs) -> ExitCode {
    let GradeArgs { exercise: file, answers } = args;
    let exercise = match read_text(file).map(|text| parse_exercise(&text)) {
        Ok(Ok(exercise)) => exercise,
        Ok(Err(errors)) => {
            return report_errors(&errors.iter().map(|error| FileError::new(file, error)).collect::<Vec<_>>());
        }
        Err(error) => return report_errors(&[FileError::new(file, error)]),
    };
    let table = match read_bytes(answers).map_err(TableError::Io).and_then(parse_submissions) {
        Ok(table) => table,
        Err(error) => return report_errors(&[FileError::new(answers, error)]),
    };
    for problem in &table.warnings {
        print_stderr(format_args!("{answers}: {problem}"));
    }
    if exercise.evaluate(&exercise.baseline_run(exercise.base.seed)).is_ok() {
        print_stderr(t!("grade-file-trivial-goal", file));
    }
    match grade_to_csv(&exercise, &table.submissions) {
        Ok(rows) => print_text(rows),
        Err(error) => exit_code(Err(error)),
    }
}

fn grade_to_csv(exercise: &Exercise, submissions: &[Submission]) -> io::Result<Vec<u8>> {
    let mut out = csv::Writer::from_writer(Vec::new());
    out.write_record(["name", "solved", "faults", "problem", "same_as"])?;
    let mut seen: Vec<(Recording, String)> = Vec::new();
    for (row, Submission { name, link }) in submissions.iter().enumerate() {
        let (faults, problem, same_as) = match submission::parse_submission(link) {
            Ok(run) => {
                let result = exercise.grade(&run);
                let run = without_titles(run);
                let same_as = seen.iter().find(|(other, _)| *other == run).map(|(_, name)| name.clone());
                if same_as.is_none() {
                    let label = if name.is_empty() { exercise_goals::row_label(row + 1) } else { name.clone() };
                    seen.push((run, label));
                }
                (result.faults.to_string(), result.failure, same_as.unwrap_or_default())
            }
            Err(error) => (String::new(), Some(error.to_string()), String::new()),
        };
        let solved = if problem.is_none() { "yes" } else { "no" };
        let problem = escape_formula(&problem.unwrap_or_default());
        out.write_record([&escape_formula(name), solved, &faults, &problem, &escape_formula(&same_as)])?;
    }
    out.into_inner().map_err(csv::IntoInnerError::into_error)
}

/// Clears the title and description, so that they do not hide duplicate submissions.
fn without_titles(mut run: Recording) -> Recording {
    run.scenario.title.clear();
    run.scenario.description.clear();
    run
}

/// Escapes a cell so that spreadsheets do not evaluate it as a formula.
fn escape_formula(cell: &str) -> String {
    let is_formula =
        cell.trim_start().starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']) || cell.starts_with(['\t', '\r']);
    if is_formula { format!("'{cell}") } else { cell.to_owned() }
}

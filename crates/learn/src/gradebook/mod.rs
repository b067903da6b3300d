//! Grades a class from the export of a form or spreadsheet. The CLI and the web app share this code.
//!
//! | Step | Files |
//! |---|---|
//! | Read the file into tables of text | `table`, `delimited`, `xlsx` |
//! | Find the runs in each cell, and the header row | `answer`, `sheet`, `header_row`, `header_labels` |
//! | Choose the columns and their exercises | `name_columns`, `answer_columns`, `assignment`, `library` |
//! | Grade each answer | `grader`, `duplicates` |
//! | Find resubmissions and identical answers | `submissions`, `student_identity`, `submission_order`, `timestamp` |
//! | Summarize and write CSV | `report` |
//!
//! A step that finds several equally good choices returns them all, so that the caller can ask the teacher.

mod answer;
mod answer_columns;
mod assignment;
mod delimited;
mod duplicates;
mod grader;
mod header_labels;
mod header_row;
mod library;
mod name_columns;
mod report;
mod sample;
mod sheet;
mod student_identity;
mod submission_order;
mod submissions;
mod table;
mod timestamp;
mod title_rows;
mod xlsx;

pub use answer::{ExerciseLink, find_exercise_link};
pub use answer_columns::{Fit, best_columns, sheets_with_answers};
pub use assignment::{Assignment, Basis, Target, assign_exercise, detect_assignments};
pub use duplicates::flag_first_of_identical;
pub use grader::{GradedAnswer, Note, Outcome, Student, grade_rows};
pub use library::{ExerciseError, Library, LibraryEntry, Origin};
pub use name_columns::{NameColumns, detect_name_columns};
pub use report::{Summary, all_columns_csv, detailed_csv, grades_csv, summarize};
pub use sample::sample_csv;
pub use sheet::{Sheet, SheetReader};
pub use submissions::{Counting, IdenticalGroup, Submissions, list_students};
pub use table::{MAX_FILE_BYTES, MAX_ROWS, Table, TableError, read_tables};

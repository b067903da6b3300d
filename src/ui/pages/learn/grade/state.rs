//! The state of the grading page. The results are recomputed whenever the sheet or one of the teacher's choices changes.

use super::time_slice::{Job, JobSlot};
use crate::ui::browser::history::app_base_url;
use conclave_learn::gradebook::{
    Assignment, ExerciseError, GradedAnswer, Library, MAX_FILE_BYTES, NameColumns, Sheet, SheetReader, Table,
    TableError, assign_exercise, detect_assignments, detect_name_columns, grade_rows, read_tables, sample_csv,
    sheets_with_answers,
};
use conclave_text::t;
use leptos::prelude::*;
use leptos::task::spawn_local;
use std::sync::Arc;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

#[derive(Clone, Copy)]
pub struct GradeState {
    pub library: RwSignal<Arc<Library>>,
    /// The exercise that the teacher named before opening a file, or added last.
    pub teacher_exercise: RwSignal<Option<usize>>,
    pub source: RwSignal<Option<Arc<Source>>>,
    /// The index of the sheet that is graded, and the sheet itself with the teacher's choice of header row.
    pub sheet: RwSignal<Option<(usize, Arc<Sheet>)>>,
    pub names: RwSignal<NameColumns>,
    pub assignments: RwSignal<Vec<Assignment>>,
    /// The graded answers. `None` while grading is in progress or the teacher has yet to make a choice, such as a
    /// column's exercise.
    pub results: RwSignal<Option<Arc<Vec<GradedAnswer>>>>,
    /// Whether only each student's latest submission counts.
    pub is_latest_only: RwSignal<bool>,
    pub reading: RwSignal<Option<Progress>>,
    pub grading: RwSignal<Option<Progress>>,
    /// Why the last file or link couldn't be opened. Empty if it could.
    pub error: RwSignal<String>,
    reader: JobSlot,
    grader: JobSlot,
}

/// A file or pasted text that has been read.
pub struct Source {
    pub name: String,
    pub sheets: Vec<Sheet>,
    pub is_legacy_encoding: bool,
    /// Whether these are the built-in sample answers. They have exercises of their own, so the teacher's exercise isn't
    /// applied to them.
    is_sample: bool,
}

#[derive(Clone, Copy, Default)]
pub struct Progress {
    pub done: usize,
    pub total: usize,
}

#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    #[error("{}", t!("gradebook-unreadable-file"))]
    Unreadable,
    #[error("{}", t!("gradebook-empty"))]
    Empty,
    #[error(transparent)]
    Table(#[from] TableError),
}

impl GradeState {
    pub fn new(library: Library) -> GradeState {
        let state = GradeState {
            library: RwSignal::new(Arc::new(library)),
            teacher_exercise: RwSignal::new(None),
            source: RwSignal::new(None),
            sheet: RwSignal::new(None),
            names: RwSignal::new(NameColumns::Chosen(Vec::new())),
            assignments: RwSignal::new(Vec::new()),
            results: RwSignal::new(None),
            is_latest_only: RwSignal::new(false),
            reading: RwSignal::new(None),
            grading: RwSignal::new(None),
            error: RwSignal::new(String::new()),
            reader: JobSlot::new(),
            grader: JobSlot::new(),
        };
        Effect::new(move |_| state.regrade());
        state
    }

    pub fn current_sheet(self) -> Option<Arc<Sheet>> {
        self.sheet.get().map(|(_, sheet)| sheet)
    }

    pub fn open_file(self, file: File) {
        self.open(file.name(), false, async move { read_file(&file).await });
    }

    pub fn open_text(self, text: String) {
        self.open(t!("gradebook-source-pasted").into(), false, async move { Ok(text.into_bytes()) });
    }

    pub fn open_sample(self) {
        let text = sample_csv(&self.library.get_untracked(), &app_base_url());
        self.open(t!("gradebook-source-sample").into(), true, async move { Ok(text.into_bytes()) });
    }

    fn open(self, name: String, is_sample: bool, bytes: impl Future<Output = Result<Vec<u8>, OpenError>> + 'static) {
        let mut job = self.reader.start();
        self.error.set(String::new());
        spawn_local(async move {
            let file = bytes.await.and_then(|bytes| Ok(read_tables(&bytes)?));
            let source = match file {
                Ok(file) => {
                    let Some(sheets) = self.read_sheets(file.tables, &mut job).await else { return };
                    let is_empty = sheets.iter().all(|sheet| sheet.student_count() == 0);
                    let source =
                        Source { name: name.clone(), sheets, is_legacy_encoding: file.is_legacy_encoding, is_sample };
                    if is_empty { Err(OpenError::Empty) } else { Ok(source) }
                }
                Err(error) => Err(error),
            };
            if job.is_cancelled() {
                return;
            }
            self.reading.set(None);
            match source {
                Ok(source) => self.show_source(source),
                Err(reason) => self.error.set(t!("gradebook-file-error", name, reason)),
            }
        });
    }

    /// Decodes the answers in `tables`, pausing regularly so that the page stays responsive. Returns `None` if `job` is
    /// canceled.
    async fn read_sheets(self, tables: Vec<Table>, job: &mut Job) -> Option<Vec<Sheet>> {
        let mut progress = Progress { done: 0, total: tables.iter().map(Table::row_count).sum() };
        let mut sheets = Vec::new();
        for table in tables {
            let mut reader = SheetReader::new(table);
            while reader.read_row() {
                progress.done += 1;
                if job.is_slice_over() {
                    job.pause().await?;
                    self.reading.set(Some(progress));
                }
            }
            sheets.push(reader.finish());
        }
        Some(sheets)
    }

    fn show_source(self, source: Source) {
        let candidates = sheets_with_answers(&source.sheets);
        self.source.set(Some(Arc::new(source)));
        match candidates[..] {
            [index] => self.choose_sheet(index),
            _ => self.sheet.set(None),
        }
    }

    pub fn close(self) {
        self.reader.cancel();
        self.reading.set(None);
        self.error.set(String::new());
        self.source.set(None);
        self.sheet.set(None);
        self.assignments.set(Vec::new());
    }

    pub fn choose_sheet(self, index: usize) {
        if let Some(source) = self.source.get_untracked() {
            self.detect_columns(index, source.sheets[index].clone());
        }
    }

    pub fn choose_header_row(self, number: Option<usize>) {
        if let Some((index, sheet)) = self.sheet.get_untracked() {
            let mut sheet = Sheet::clone(&sheet);
            sheet.set_header_row(number);
            self.detect_columns(index, sheet);
        }
    }

    fn detect_columns(self, index: usize, sheet: Sheet) {
        self.library.update(|library| Arc::make_mut(library).add_linked_exercises(&sheet));
        let library = self.library.get_untracked();
        let mut assignments = detect_assignments(&sheet, &library);
        let is_sample = self.source.get_untracked().is_some_and(|source| source.is_sample);
        if let Some(exercise) = self.teacher_exercise.get_untracked().filter(|_| !is_sample) {
            assign_exercise(&mut assignments, &sheet, &library, exercise);
        }
        self.names.set(detect_name_columns(&sheet));
        self.assignments.set(assignments);
        self.sheet.set(Some((index, Arc::new(sheet))));
    }

    /// Calls `add` to put the teacher's exercise into the library, and assigns it to the column that fits it.
    ///
    /// # Errors
    /// `add` fails.
    pub fn use_exercise(
        self,
        add: impl FnOnce(&mut Library) -> Result<usize, ExerciseError>,
    ) -> Result<usize, ExerciseError> {
        let mut library = Library::clone(&self.library.get_untracked());
        let exercise = add(&mut library)?;
        if let Some((_, sheet)) = self.sheet.get_untracked() {
            self.assignments.update(|assignments| assign_exercise(assignments, &sheet, &library, exercise));
        }
        self.library.set(Arc::new(library));
        self.teacher_exercise.set(Some(exercise));
        self.error.set(String::new());
        Ok(exercise)
    }

    fn regrade(self) {
        let mut job = self.grader.start();
        self.results.set(None);
        self.grading.set(None);
        let (sheet, names, assignments) = (self.current_sheet(), self.names.get(), self.assignments.get());
        let is_decided = !assignments.is_empty() && assignments.iter().all(|it| it.target.is_some());
        let (Some(sheet), NameColumns::Chosen(names), true) = (sheet, names, is_decided) else { return };
        let library = self.library.get();
        let total = sheet.student_count();
        self.grading.set(Some(Progress { done: 0, total }));
        spawn_local(async move {
            let mut results = Vec::new();
            for (answers, done) in grade_rows(&sheet, &library, &names, &assignments).zip(1..) {
                results.extend(answers);
                if job.is_slice_over() {
                    let Some(()) = job.pause().await else { return };
                    self.grading.set(Some(Progress { done, total }));
                }
            }
            if !job.is_cancelled() {
                self.grading.set(None);
                self.results.set(Some(Arc::new(results)));
            }
        });
    }
}

/// Reads the bytes of a file that the teacher chose.
///
/// # Errors
/// The file is too large, which is checked before reading it, or the browser can't read it.
pub async fn read_file(file: &File) -> Result<Vec<u8>, OpenError> {
    if file.size() > MAX_FILE_BYTES as f64 {
        return Err(TableError::TooLarge.into());
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| OpenError::Unreadable)?;
    Ok(js_sys::Uint8Array::new(&buffer).to_vec())
}

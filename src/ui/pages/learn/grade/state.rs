//! The state of the grading page. The results are recomputed whenever its `GradingSetup` changes.

use super::time_slice::TimeSlice;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::history::app_base_url;
use crate::ui::browser::scope::{LatestTask, Scope, spawn};
use conclave_formats::syntax::encoding_and_file_type::decode_text;
use conclave_learn::gradebook::{
    ExerciseError, GradedAnswer, Library, MAX_FILE_BYTES, Sheet, SheetReader, Table, TableError, grade_rows,
    read_tables, sample_csv,
};
use conclave_state::grading::{GradingSetup, Source};
use conclave_text::t;
use leptos::prelude::*;
use std::sync::Arc;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

#[derive(Clone, Copy)]
pub struct GradeState {
    setup: RwSignal<GradingSetup>,
    results: RwSignal<Option<Arc<Vec<GradedAnswer>>>>,
    is_latest_only: RwSignal<bool>,
    reading: RwSignal<Option<Progress>>,
    grading: RwSignal<Option<Progress>>,
    error: RwSignal<String>,
    reader: LatestTask,
    scope: Scope,
}

#[derive(Clone, Copy, Default)]
pub struct Progress {
    pub done: usize,
    pub total: usize,
}

#[derive(Debug, thiserror::Error)]
enum OpenError {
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
            setup: RwSignal::new(GradingSetup::new(library)),
            results: RwSignal::new(None),
            is_latest_only: RwSignal::new(false),
            reading: RwSignal::new(None),
            grading: RwSignal::new(None),
            error: RwSignal::new(String::new()),
            reader: LatestTask::default(),
            scope: Scope::current(),
        };
        Effect::new(move |_| state.regrade());
        state
    }

    pub fn setup(self) -> GradingSetup {
        self.setup.get()
    }

    /// The graded answers. `None` while grading is in progress or the teacher has yet to make a choice.
    pub fn results(self) -> Option<Arc<Vec<GradedAnswer>>> {
        self.results.get()
    }

    /// Whether only each student's latest submission counts.
    pub fn is_latest_only(self) -> bool {
        self.is_latest_only.get()
    }

    pub fn reading(self) -> Signal<Option<Progress>> {
        self.reading.into()
    }

    pub fn grading(self) -> Signal<Option<Progress>> {
        self.grading.into()
    }

    /// Why the last file or link couldn't be opened. Empty if it could.
    pub fn error(self) -> String {
        self.error.get()
    }

    /// Applies one of the setup's commands, and grades again.
    pub fn change(self, command: impl FnOnce(&mut GradingSetup)) {
        self.setup.update(command);
    }

    pub fn set_latest_only(self, is_on: bool) {
        self.is_latest_only.set(is_on);
    }

    pub fn show_error(self, message: String) {
        self.error.set(message);
    }

    pub fn open_file(self, file: File) {
        self.open(file.name(), false, async move { read_file(&file).await });
    }

    pub fn open_text(self, text: String) {
        self.open(t!("gradebook-source-pasted").into(), false, async move { Ok(text.into_bytes()) });
    }

    pub fn open_sample(self) {
        let text = sample_csv(&self.setup.get_untracked().library(), &app_base_url());
        self.open(t!("gradebook-source-sample").into(), true, async move { Ok(text.into_bytes()) });
    }

    fn open(self, name: String, is_sample: bool, bytes: impl Future<Output = Result<Vec<u8>, OpenError>> + 'static) {
        self.error.set(String::new());
        self.reader.start(async move {
            let file = bytes.await.and_then(|bytes| Ok(read_tables(&bytes)?));
            let source = match file {
                Ok(file) => {
                    let sheets = self.read_sheets(file.tables).await;
                    let is_empty = sheets.iter().all(|sheet| sheet.student_count() == 0);
                    let source =
                        Source { name: name.clone(), sheets, is_legacy_encoding: file.is_legacy_encoding, is_sample };
                    if is_empty { Err(OpenError::Empty) } else { Ok(source) }
                }
                Err(error) => Err(error),
            };
            self.reading.set(None);
            match source {
                Ok(source) => self.change(|setup| setup.open(source)),
                Err(reason) => self.error.set(t!("gradebook-file-error", name, reason)),
            }
        });
    }

    /// Decodes the answers in `tables`, pausing regularly so that the page stays responsive.
    async fn read_sheets(self, tables: Vec<Table>) -> Vec<Sheet> {
        let mut slice = TimeSlice::start();
        let mut progress = Progress { done: 0, total: tables.iter().map(Table::row_count).sum() };
        let mut sheets = Vec::new();
        for table in tables {
            let mut reader = SheetReader::new(table);
            while reader.read_row() {
                progress.done += 1;
                if slice.is_over() {
                    slice.pause().await;
                    self.reading.set(Some(progress));
                }
            }
            sheets.push(reader.finish());
        }
        sheets
    }

    pub fn close(self) {
        self.reader.cancel();
        self.reading.set(None);
        self.error.set(String::new());
        self.change(GradingSetup::close);
    }

    /// Like `GradingSetup::use_exercise`. A failure leaves the results on screen.
    pub fn use_exercise(
        self,
        add: impl FnOnce(&mut Library) -> Result<usize, ExerciseError>,
    ) -> Result<usize, ExerciseError> {
        let mut setup = self.setup.get_untracked();
        let exercise = setup.use_exercise(add)?;
        self.setup.set(setup);
        self.error.set(String::new());
        Ok(exercise)
    }

    /// Adds the exercise in `file`. Passes its index to `on_done`, unless the calling component is gone by then.
    pub fn open_exercise_file(self, file: File, on_done: impl FnOnce(Result<usize, ErrorMessage>) + 'static) {
        let caller = Scope::current();
        self.scope.spawn(async move {
            let added = match read_file(&file).await.ok().and_then(|bytes| decode_text(bytes).ok()) {
                Some(text) => self.use_exercise(|library| library.add_text(&text)).map_err(|error| error.to_string()),
                None => Err(t!("gradebook-unreadable-file").into()),
            };
            let added = added.map_err(|reason| ErrorMessage(t!("gradebook-file-error", name = file.name(), reason)));
            caller.run(|| on_done(added));
        });
    }

    /// Runs in an effect, whose next run cancels the grading in progress.
    fn regrade(self) {
        self.results.set(None);
        self.grading.set(None);
        let setup = self.setup();
        let Some((sheet, names)) = setup.gradable() else { return };
        let total = sheet.student_count();
        self.grading.set(Some(Progress { done: 0, total }));
        spawn(async move {
            let mut slice = TimeSlice::start();
            let mut results = Vec::new();
            for (answers, done) in grade_rows(&sheet, &setup.library(), &names, setup.assignments()).zip(1..) {
                results.extend(answers);
                if slice.is_over() {
                    slice.pause().await;
                    self.grading.set(Some(Progress { done, total }));
                }
            }
            self.grading.set(None);
            self.results.set(Some(Arc::new(results)));
        });
    }
}

/// Reads the bytes of a file that the teacher chose.
///
/// # Errors
/// The file is too large, which is checked before reading it, or the browser can't read it.
async fn read_file(file: &File) -> Result<Vec<u8>, OpenError> {
    if file.size() > MAX_FILE_BYTES as f64 {
        return Err(TableError::TooLarge.into());
    }
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(|_| OpenError::Unreadable)?;
    Ok(js_sys::Uint8Array::new(&buffer).to_vec())
}

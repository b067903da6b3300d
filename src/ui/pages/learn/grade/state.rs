//! The reactive handle to the grading page's state. `conclave_state::grading` makes the decisions.

use super::time_slice::TimeSlice;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::history::{self, app_base_url};
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::{LatestTask, Scope, spawn};
use crate::ui::browser::storage::{leave_guard, storage_key};
use conclave_formats::syntax::decode_text;
use conclave_learn::gradebook::{
    ExerciseError, ExerciseLink, GradedAnswer, Library, MAX_FILE_BYTES, TableError, sample_csv,
};
use conclave_state::grading::{Grading, GradingSetup, OpenError, Progress};
use conclave_text::t;
use leptos::prelude::*;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::Arc;
use wasm_bindgen_futures::JsFuture;
use web_sys::File;

/// What a grading page keeps when the user leaves it.
struct LeftPage {
    grading: Grading,
    first_exercise: Option<usize>,
    is_latest_only: bool,
}

thread_local! {
    /// Students' answers are never stored, so the tab asks before a reload loses them.
    static LEFT_PAGES: RefCell<BTreeMap<String, LeftPage>> = const { RefCell::new(BTreeMap::new()) };
}

#[derive(Clone, Copy)]
pub struct GradeState {
    key: StoredValue<String>,
    /// The exercise that the URL preselects, which a reload doesn't lose.
    first_exercise: StoredValue<Option<usize>>,
    state: StoredValue<Grading>,
    revision: RwSignal<u32>,
    results: RwSignal<Option<Arc<Vec<GradedAnswer>>>>,
    is_latest_only: RwSignal<bool>,
    reading: RwSignal<Option<Progress>>,
    grading: RwSignal<Option<Progress>>,
    error: RwSignal<String>,
    reader: LatestTask,
    scope: Scope,
}

impl GradeState {
    /// Continues where the teacher left this page, or else starts with the `preselected` exercise.
    pub fn open_page(library: Library, preselected: Option<ExerciseLink>) -> GradeState {
        let key = [storage_key!("grading"), &history::hash()].concat();
        let left = LEFT_PAGES.with_borrow_mut(|pages| pages.remove(&key));
        let preselected = preselected.filter(|_| left.is_none());
        let new_page = || LeftPage { grading: Grading::new(library), first_exercise: None, is_latest_only: false };
        let LeftPage { grading, first_exercise, is_latest_only } = left.unwrap_or_else(new_page);
        let state = GradeState {
            key: StoredValue::new(key),
            first_exercise: StoredValue::new(first_exercise),
            state: StoredValue::new(grading),
            revision: RwSignal::new(0),
            results: RwSignal::new(None),
            is_latest_only: RwSignal::new(is_latest_only),
            reading: RwSignal::new(None),
            grading: RwSignal::new(None),
            error: RwSignal::new(String::new()),
            reader: LatestTask::default(),
            scope: Scope::current(),
        };
        state.publish();
        match preselected.map(|link| state.use_exercise(|library| library.add_link(&link))) {
            Some(Ok(exercise)) => state.first_exercise.set_value(Some(exercise)),
            Some(Err(error)) => state.show_error(error.to_string()),
            None => {}
        }
        Effect::new(move |_| state.regrade());
        Effect::new(move |_| state.guard());
        on_cleanup(move || state.leave_page());
        state
    }

    fn leave_page(self) {
        let mut grading = std::mem::replace(&mut *self.state.write_value(), Grading::new(Library::new([])));
        grading.suspend();
        let left = LeftPage {
            grading,
            first_exercise: self.first_exercise.get_value(),
            is_latest_only: self.is_latest_only.get_untracked(),
        };
        LEFT_PAGES.with_borrow_mut(|pages| pages.insert(self.key.get_value(), left));
    }

    /// Runs in an effect, so that each change after a download is protected again.
    fn guard(self) {
        self.revision.track();
        self.is_latest_only.track();
        let state = self.state.read_value();
        let has_chosen_exercise = state.setup().teacher_exercise() != *self.first_exercise.read_value();
        if state.has_own_source() || has_chosen_exercise {
            leave_guard::protect(&self.key.read_value());
        } else {
            self.mark_exported();
        }
    }

    pub fn mark_exported(self) {
        leave_guard::release(&self.key.read_value());
    }

    pub fn previous_name(self) -> Option<String> {
        self.revision.track();
        self.state.read_value().previous_name()
    }

    pub fn reopen_previous(self) {
        self.update(Grading::reopen_previous);
    }

    /// Runs a command and publishes its effects.
    fn update<R>(self, command: impl FnOnce(&mut Grading) -> R) -> R {
        let result = command(&mut self.state.write_value());
        self.publish();
        result
    }

    fn publish(self) {
        let state = self.state.read_value();
        self.revision.set_if_changed(state.revision());
        self.results.set_if_changed(state.results());
        self.reading.set_if_changed(state.reading_progress());
        self.grading.set_if_changed(state.grading_progress());
        self.error.set_if_changed(state.error().to_owned());
    }

    pub fn setup(self) -> GradingSetup {
        self.revision.track();
        self.state.read_value().setup().clone()
    }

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

    pub fn error(self) -> String {
        self.error.get()
    }

    /// Applies one of the setup's commands, and grades again.
    pub fn change(self, command: impl FnOnce(&mut GradingSetup)) {
        self.update(|state| state.change(command));
    }

    pub fn set_latest_only(self, is_on: bool) {
        self.is_latest_only.set(is_on);
    }

    pub fn show_error(self, message: String) {
        self.update(|state| state.set_error(message));
    }

    pub fn open_file(self, file: File) {
        self.open(file.name(), false, async move { read_file(&file).await });
    }

    pub fn open_text(self, text: String) {
        self.open(t!("gradebook-source-pasted").into(), false, async move { Ok(text.into_bytes()) });
    }

    pub fn open_sample(self) {
        let text = sample_csv(&self.state.read_value().setup().library(), &app_base_url());
        self.open(t!("gradebook-source-sample").into(), true, async move { Ok(text.into_bytes()) });
    }

    fn open(self, name: String, is_sample: bool, bytes: impl Future<Output = Result<Vec<u8>, OpenError>> + 'static) {
        self.show_error(String::new());
        self.reader.start(async move {
            let bytes = bytes.await;
            self.state.write_value().start_reading(&name, is_sample, bytes);
            let mut slice = TimeSlice::start();
            while self.state.write_value().read_row() {
                self.pause_if_due(&mut slice).await;
            }
            // The last call has found out which exercises the answers are for.
            self.pause_if_due(&mut slice).await;
            self.publish();
        });
    }

    /// Lets the page respond and show the progress, if `slice` is used up.
    async fn pause_if_due(self, slice: &mut TimeSlice) {
        if slice.is_over() {
            slice.pause().await;
            self.publish();
        }
    }

    pub fn close(self) {
        self.reader.cancel();
        self.update(Grading::close);
    }

    pub fn use_exercise(
        self,
        add: impl FnOnce(&mut Library) -> Result<usize, ExerciseError>,
    ) -> Result<usize, ExerciseError> {
        self.update(|state| state.use_exercise(add))
    }

    /// Adds the exercise in `file`. Passes its index to `on_done`, unless the calling component is gone by then.
    pub fn open_exercise_file(self, file: File, on_done: impl FnOnce(Result<usize, ErrorMessage>) + 'static) {
        let caller = Scope::current();
        self.scope.spawn(async move {
            let added = match read_file(&file).await.map(|bytes| decode_text(&bytes)) {
                Ok(Ok(text)) => self.use_exercise(|library| library.add_text(&text)).map_err(|error| error.to_string()),
                Ok(Err(error)) => Err(error.to_string()),
                Err(_) => Err(t!("gradebook-unreadable-file").into()),
            };
            let added = added.map_err(|reason| ErrorMessage(t!("gradebook-file-error", name = file.name(), reason)));
            caller.run(|| on_done(added));
        });
    }

    /// Runs in an effect, whose next run cancels the grading in progress.
    fn regrade(self) {
        self.revision.track();
        let Some(job) = self.state.read_value().job() else { return };
        spawn(async move {
            let mut slice = TimeSlice::start();
            for row in job.rows() {
                self.state.write_value().record_row(&job, row);
                self.pause_if_due(&mut slice).await;
            }
            self.update(|state| state.finish(&job));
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

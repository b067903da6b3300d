//! The state of the grading page. Reading and grading go row by row, and the caller decides when to pause.

mod job;
mod setup;
mod source;

pub use job::GradingJob;
pub use setup::GradingSetup;
pub use source::{OpenError, Progress, Source};

use conclave_learn::gradebook::{ExerciseError, GradedAnswer, Library};
use conclave_text::t;
use source::SourceReader;
use std::sync::Arc;

enum Phase {
    /// The teacher has yet to open a file or make a choice.
    Waiting,
    Grading(Progress, Vec<GradedAnswer>),
    Done(Arc<Vec<GradedAnswer>>),
}

pub struct Grading {
    setup: GradingSetup,
    /// The setup before its file was closed or replaced.
    previous: Option<GradingSetup>,
    revision: u32,
    reader: Option<SourceReader>,
    phase: Phase,
    error: String,
}

impl Grading {
    pub fn new(library: Library) -> Grading {
        Grading {
            setup: GradingSetup::new(library),
            previous: None,
            revision: 0,
            reader: None,
            phase: Phase::Waiting,
            error: String::new(),
        }
    }

    pub fn setup(&self) -> &GradingSetup {
        &self.setup
    }

    /// The number of times that the setup has changed. Each revision needs a new [`Self::job`].
    pub fn revision(&self) -> u32 {
        self.revision
    }

    /// The graded answers. `None` while grading is in progress or the teacher has yet to make a choice.
    pub fn results(&self) -> Option<Arc<Vec<GradedAnswer>>> {
        let Phase::Done(results) = &self.phase else { return None };
        Some(Arc::clone(results))
    }

    pub fn reading_progress(&self) -> Option<Progress> {
        self.reader.as_ref().map(|reader| reader.progress)
    }

    pub fn grading_progress(&self) -> Option<Progress> {
        let Phase::Grading(progress, _) = self.phase else { return None };
        Some(progress)
    }

    /// Why the last file or link couldn't be opened. Empty if it could.
    pub fn error(&self) -> &str {
        &self.error
    }

    pub fn set_error(&mut self, message: String) {
        self.error = message;
    }

    /// Applies one of the setup's commands, and discards the results.
    pub fn change(&mut self, command: impl FnOnce(&mut GradingSetup)) {
        command(&mut self.setup);
        self.restart();
    }

    fn restart(&mut self) {
        self.revision += 1;
        self.phase = match self.setup.gradable() {
            Some((sheet, _)) => Phase::Grading(Progress { done: 0, total: sheet.student_count() }, Vec::new()),
            None => Phase::Waiting,
        };
    }

    /// Starts reading a file, in place of any other that is being read. The open file stays until this one is ready.
    pub fn start_reading(&mut self, name: &str, is_sample: bool, bytes: Result<Vec<u8>, OpenError>) {
        self.reader = None;
        match bytes.and_then(|bytes| SourceReader::new(name, is_sample, &bytes)) {
            Ok(reader) => self.reader = Some(reader),
            Err(reason) => self.reject(name, &reason),
        }
    }

    /// Reads one more row. If none is left, opens the file and returns false.
    pub fn read_row(&mut self) -> bool {
        if self.reader.as_mut().is_some_and(SourceReader::read_row) {
            return true;
        }
        let Some(SourceReader { source, .. }) = self.reader.take() else { return false };
        if source.sheets.iter().all(|sheet| sheet.student_count() == 0) {
            self.reject(&source.name, &OpenError::Empty);
        } else {
            self.set_aside();
            self.change(|setup| setup.open(source));
        }
        false
    }

    fn reject(&mut self, name: &str, reason: &OpenError) {
        self.error = t!("gradebook-file-error", name, reason);
    }

    pub fn close(&mut self) {
        self.reader = None;
        self.error.clear();
        self.set_aside();
        self.change(GradingSetup::close);
    }

    fn set_aside(&mut self) {
        if self.has_own_source() {
            self.previous = Some(self.setup.clone());
        }
    }

    /// Whether the teacher's own answers are open, rather than the sample or nothing.
    pub fn has_own_source(&self) -> bool {
        self.setup.source().is_some_and(|source| !source.is_sample)
    }

    /// The name of the file that was last closed or replaced.
    pub fn previous_name(&self) -> Option<String> {
        Some(self.previous.as_ref()?.source()?.name.clone())
    }

    /// Returns to that file, with the teacher's choices. The open file takes its place.
    pub fn reopen_previous(&mut self) {
        let Some(previous) = self.previous.take() else { return };
        self.set_aside();
        self.change(|setup| *setup = previous);
    }

    /// Abandons any reading or grading in progress, so that a later page can continue with the same setup.
    pub fn suspend(&mut self) {
        self.reader = None;
        self.error.clear();
        self.restart();
    }

    /// Like [`GradingSetup::use_exercise`].
    ///
    /// # Errors
    /// `add` fails, which leaves the setup and the results as they are.
    pub fn use_exercise(
        &mut self,
        add: impl FnOnce(&mut Library) -> Result<usize, ExerciseError>,
    ) -> Result<usize, ExerciseError> {
        let mut setup = self.setup.clone();
        let exercise = setup.use_exercise(add)?;
        self.setup = setup;
        self.error.clear();
        self.restart();
        Ok(exercise)
    }

    /// The work for the current setup, once the teacher has no choice left to make.
    pub fn job(&self) -> Option<GradingJob> {
        GradingJob::new(&self.setup, self.revision)
    }

    /// Adds one of the job's rows, unless the setup has changed since the job began.
    pub fn record_row(&mut self, job: &GradingJob, row: Vec<GradedAnswer>) {
        if job.revision == self.revision
            && let Phase::Grading(progress, answers) = &mut self.phase
        {
            progress.done += 1;
            answers.extend(row);
        }
    }

    /// Makes the recorded rows the results, unless the setup has changed since the job began.
    pub fn finish(&mut self, job: &GradingJob) {
        if job.revision == self.revision
            && let Phase::Grading(_, answers) = &mut self.phase
        {
            self.phase = Phase::Done(Arc::new(std::mem::take(answers)));
        }
    }
}

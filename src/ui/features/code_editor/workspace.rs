//! The code in the editor, the draft that it belongs to, and running it.

use super::draft_storage::{DRAFTS_PREFIX, DraftStorage};
use super::opening::{self, IDLE_SCRIPT};
use super::{NotLoaded, approval};
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::browser::scope::Scope;
use crate::ui::browser::storage::saved_work;
use crate::ui::browser::timers::on_next_frame;
use crate::ui::session::{Session, autosave};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Micros, SECOND};
use conclave_formats::Setup;
use conclave_render::story::SPEEDS;
use conclave_state::code_drafts::Draft;
use conclave_text::t;
use leptos::prelude::*;

/// By default, playback is slow enough for an election timeout to last at least this long.
const MIN_TIMEOUT_WALL_TIME: Micros = 2 * SECOND;

/// A handle to the editor's state, which lives as long as the page.
#[derive(Clone, Copy)]
pub struct CodeWorkspace {
    session: Session,
    scope: Scope,
    text: Memo<String>,
    task: RwSignal<Option<String>>,
    draft: RwSignal<Draft>,
    load_error: RwSignal<Option<NotLoaded>>,
    shown_lines: RwSignal<Vec<u32>>,
    run_requested: Trigger,
    /// Counts the switches to another version of the draft.
    version_switches: RwSignal<u32>,
}

impl CodeWorkspace {
    /// Creates the workspace, which then follows the session's runs.
    pub fn start(session: Session) -> CodeWorkspace {
        let draft = RwSignal::new(Draft::free(&DraftStorage));
        let workspace = CodeWorkspace {
            session,
            scope: Scope::current(),
            text: Memo::new(move |_| draft.with(|draft| draft.text().to_owned())),
            task: RwSignal::new(None),
            draft,
            load_error: RwSignal::new(None),
            shown_lines: RwSignal::new(Vec::new()),
            run_requested: Trigger::new(),
            version_switches: RwSignal::new(0),
        };
        render_effect(move || {
            session.generation().track();
            untrack(|| workspace.follow_run());
        });
        render_effect(move || {
            saved_work::track(DRAFTS_PREFIX);
            draft.maybe_update(|draft| {
                let has_changed = draft.follow_other_tabs(&DraftStorage);
                if has_changed {
                    workspace.clear_marks();
                }
                has_changed
            });
        });
        workspace
    }

    pub fn from_context() -> CodeWorkspace {
        use_context().expect("the code panel provides the workspace")
    }

    pub fn session(self) -> Session {
        self.session
    }

    /// The editor's text, updated on every edit.
    pub fn text(self) -> Memo<String> {
        self.text
    }

    /// The course task from `#/play/custom?task=ID`, not yet validated. Navigate to change it. Whenever it is set, the
    /// course must call `open_draft`. Without a task, the workspace picks the draft. Tracks the task.
    pub fn task(self) -> Option<String> {
        self.task.get()
    }

    /// Why the editor's text failed to load. Tracks the error.
    pub fn load_error(self) -> Option<NotLoaded> {
        self.load_error.get()
    }

    /// The lines from `show_lines`. Tracks them.
    pub fn shown_lines(self) -> Vec<u32> {
        self.shown_lines.get()
    }

    /// Identifies the draft and its version, which have their own undo history. Tracks both.
    pub fn document_id(self) -> (String, u32) {
        (self.draft.with(|draft| draft.key().to_owned()), self.version_switches.get())
    }

    /// Reruns the current effect whenever the code is about to run.
    pub fn track_run_requests(self) {
        self.run_requested.track();
    }

    /// Calls `read` with the draft. Tracks the draft and what any tab stores for it.
    pub fn with_draft<R>(self, read: impl FnOnce(&Draft) -> R) -> R {
        saved_work::track(DRAFTS_PREFIX);
        self.draft.with(read)
    }

    /// Updates the task and the draft after the run was replaced.
    fn follow_run(self) {
        let code = self.session.setup().with(|setup| setup.algorithm().code());
        let next_task = if code.is_some() { opening::take_next_task() } else { Some(None) };
        let is_from_outside = next_task.is_some();
        if let Some(next_task) = next_task.filter(|next_task| *next_task != self.task.get()) {
            autosave::set_task(self.session, next_task.as_deref());
            self.task.set(next_task);
        }
        let Some(code) = code else { return };
        if self.task.with(Option::is_none) && (is_from_outside || !self.draft.with(|draft| draft.belongs_to_run(code)))
        {
            self.show_draft(Draft::for_run(&DraftStorage, code));
        }
        if code == IDLE_SCRIPT {
            // Wait for the course to open its draft.
            on_next_frame(move || {
                let is_idle =
                    self.session.setup().with_untracked(|setup| setup.algorithm().code() == Some(IDLE_SCRIPT));
                if is_idle && !untrack(|| self.is_running()) {
                    self.run_in_background();
                }
            });
        }
    }

    /// Loads the editor's code and restarts the run with it. If it has a mistake, shows the error and returns `None`.
    pub async fn run(self) -> Option<Algorithm> {
        let (session, code) = (self.session, self.text.get_untracked());
        self.run_requested.notify();
        let loaded = approval::load_own(&code).await;
        // The user may have edited the code or opened another run while the sandbox was downloading.
        if self.text.with_untracked(|text| *text != code) || !untrack(|| session.has_code()) {
            return None;
        }
        self.load_error.set(loaded.clone().err());
        let algorithm = loaded.ok()?;
        self.draft.update(|draft| draft.attach_to_run(&DraftStorage, &code));
        start_run(session, with_code(session.setup().get_untracked(), algorithm));
        autosave::save_now(session);
        session.announcer().announce(t!("code-restarted"));
        Some(algorithm)
    }

    pub fn run_in_background(self) {
        self.scope.spawn(async move {
            self.run().await;
        });
    }

    /// Whether the current run uses the editor's text. Tracks both.
    pub fn is_running(self) -> bool {
        self.text.with(|text| self.session.setup().with(|setup| setup.algorithm().code() == Some(text)))
    }

    /// Shows the draft named `key` in the editor, or `starter` if there is none yet. This doesn't run it.
    pub fn open_draft(self, key: &str, starter: &str) {
        self.show_draft(Draft::saved_or_new(&DraftStorage, key, starter));
    }

    /// Shows the free draft and runs it.
    pub fn run_free_draft(self) {
        self.show_draft(Draft::free(&DraftStorage));
        self.run_in_background();
    }

    /// Copies the editor's text into the free draft and runs it. The user can undo this.
    pub fn replace_free_draft(self) {
        let text = self.text.get_untracked();
        self.show_draft(Draft::free(&DraftStorage));
        // The editor must show the old text first, so that its undo history has it.
        on_next_frame(move || {
            self.replace_text(text);
            self.run_in_background();
            self.session.show_notice(t!("code-replaced").into());
        });
    }

    fn show_draft(self, draft: Draft) {
        let is_other_draft = self.draft.write().switch_to(draft);
        if is_other_draft {
            self.clear_marks();
        }
    }

    /// Replaces the editor's text. The user can undo this.
    pub fn set_text(self, text: String) {
        self.clear_marks();
        self.draft.update(|draft| draft.set_text(&DraftStorage, text));
    }

    /// Like `set_text`, but the current text outlasts the undo history as another version.
    fn replace_text(self, text: String) {
        self.clear_marks();
        self.draft.update(|draft| draft.replace_text(&DraftStorage, text));
    }

    /// Shows the draft's next other version, and keeps the current text as one.
    pub fn switch_version(self) {
        self.clear_marks();
        self.draft.update(|draft| draft.switch_version(&DraftStorage));
        self.version_switches.update(|count| *count += 1);
    }

    /// Replaces the current text with the draft's next other version. The user can undo this.
    pub fn discard_version(self) {
        self.clear_marks();
        self.draft.update(|draft| draft.discard_version(&DraftStorage));
    }

    pub fn reset_to_starter(self) {
        self.replace_text(self.draft.with_untracked(|draft| draft.starter().to_owned()));
    }

    /// Marks these lines, which start at 1, and scrolls to the first unless the user is reading or typing. The next
    /// edit or an empty list clears the marks.
    pub fn show_lines(self, lines: Vec<u32>) {
        self.shown_lines.set(lines);
    }

    fn clear_marks(self) {
        self.load_error.set_if_changed(None);
        self.shown_lines.set_if_changed(Vec::new());
    }
}

/// The same scenario with other code. Scripted faults are dropped if they may name messages that no longer exist.
fn with_code(setup: Setup, algorithm: Algorithm) -> Setup {
    let names = |algorithm: Algorithm| algorithm.message_kinds().iter().map(|kind| kind.id);
    let has_same_messages = names(setup.algorithm()).eq(names(algorithm));
    let nodes = setup.scenario.nodes;
    let setup = Setup { scenario: Scenario { algorithm, ..setup.scenario }, builtin: None };
    if has_same_messages { setup } else { setup.with_nodes(nodes) }
}

/// Starts and plays a run of a script, at the speed that the user chose, if any.
pub fn start_run(session: Session, setup: Setup) {
    let (fixed_speed, (_, timeout)) = (session.fixed_speed(), conclave_custom::election_timeout(setup.algorithm()));
    session.start_run(setup);
    match fixed_speed {
        Some(speed) => session.set_speed(speed),
        // The default speed suits the first election, which unfinished code may never win.
        None => {
            let is_watchable = |&(numerator, denominator): &(u32, u32)| {
                timeout * u64::from(denominator) / u64::from(numerator) >= MIN_TIMEOUT_WALL_TIME
            };
            let fastest = SPEEDS.iter().rposition(is_watchable).unwrap_or(0);
            session.limit_speed(fastest);
        }
    }
    let has_failed = session.with_sim(|sim| conclave_custom::first_failure(sim).is_some());
    session.set_playing(!has_failed && !prefers_reduced_motion());
}

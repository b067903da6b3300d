//! Carries out the host page's commands in the order in which they were sent.

use super::incremental_seek::SeekGoal;
use super::opening::Load;
use super::state::Embed;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::host_messages::post_event;
use crate::ui::browser::host_style::apply_style;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::scope::LatestTask;
use crate::ui::features::code_editor;
use conclave_formats::embed::{Command, Event, MAX_SEEK_TIME};
use conclave_render::Theme;
use conclave_render::story::SPEEDS;
use conclave_state::load_queue::LoadQueue;
use conclave_text::t;
use leptos::prelude::*;

/// Why a well-formed command from the host page can't be applied to a simulated run.
#[derive(Debug, thiserror::Error)]
pub enum ExecuteError {
    #[error("{}", t!("embed-seek-invalid"))]
    SeekOutOfRange,
    #[error("{}", t!("embed-no-run"))]
    NoRun,
    #[error("{}", t!("embed-load-needs-trace-element"))]
    TraceUnsupported,
    #[error("{}", t!("embed-speed-unsupported"))]
    SpeedUnsupported,
}

#[derive(Clone, Copy)]
pub struct Commands {
    embed: Embed,
    preferences: Preferences,
    queue: StoredValue<LoadQueue<Load>>,
    loading: LatestTask,
}

impl Commands {
    pub fn new(embed: Embed, preferences: Preferences) -> Commands {
        Commands { embed, preferences, queue: StoredValue::default(), loading: LatestTask::default() }
    }

    /// Unless `immediate` is set, a seek starts in a later task.
    pub fn execute(self, command: Command, immediate: bool) -> Result<(), ExecuteError> {
        match command {
            Command::LoadScenario(id) => self.load(Load::Url(format!("/play/?scene={id}"))),
            Command::LoadLink(fragment) => self.load(Load::Url(fragment)),
            Command::LoadDocument(text) => self.load(Load::Document(text)),
            Command::LoadTrace(_) => return Err(ExecuteError::TraceUnsupported),
            Command::SetTheme(name) => {
                if let Some(theme) = Theme::from_name(name) {
                    self.preferences.override_theme(theme);
                }
            }
            Command::SetStyle(style) => apply_style(&style, self.preferences),
            command => {
                let admitted = self.queue.write_value().admit(command);
                return admitted.map_or(Ok(()), |command| self.control_playback(&command, immediate));
            }
        }
        Ok(())
    }

    pub fn load(self, load: Load) {
        self.embed.seek().run_batch();
        self.embed.seek().cancel();
        code_editor::dismiss_consent();
        self.queue.write_value().push(load);
        self.loading.start(self.work_off_loads());
    }

    async fn work_off_loads(self) {
        while let Some(load) = self.queue.with_value(|queue| queue.current().cloned()) {
            let has_opened = load.open(self.embed).await.unwrap_or_else(|ErrorMessage(message)| {
                self.embed.fail(message);
                false
            });
            let commands = self.queue.write_value().finish(has_opened);
            for error in commands.iter().filter_map(|command| self.control_playback(command, true).err()) {
                post_event(&Event::Error { message: error.to_string() });
            }
        }
    }

    fn control_playback(self, command: &Command, immediate: bool) -> Result<(), ExecuteError> {
        let session = self.embed.session();
        let seek = self.embed.seek();
        if !untrack(|| self.embed.has_run()) {
            return Err(ExecuteError::NoRun);
        }
        // A step needs the seek's end position. The other commands don't wait for a long seek.
        if matches!(command, Command::StepForward | Command::StepBackward) {
            seek.finish();
        } else if !command.is_seek() {
            seek.run_batch();
        }
        match *command {
            Command::Play => session.play(),
            Command::Pause => session.pause(),
            Command::StepForward => session.step(),
            Command::StepBackward => session.step_back(),
            Command::Seek(to) if to > MAX_SEEK_TIME => return Err(ExecuteError::SeekOutOfRange),
            Command::Seek(to) => seek.start(SeekGoal::Time(to), immediate),
            Command::SeekEvent(event) => seek.start(SeekGoal::Event(event), immediate),
            Command::SetSpeed((numerator, denominator)) => {
                let is_match = |&(a, b): &(u32, u32)| numerator * u64::from(b) == denominator * u64::from(a);
                let index = SPEEDS.iter().position(is_match);
                session.set_speed(index.ok_or(ExecuteError::SpeedUnsupported)?);
            }
            _ => {}
        }
        Ok(())
    }
}

//! The scenario file that a run came from. It stays with the run, so that the user gets it back as it was written.

use super::OpenRun;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::{Scenario, ScenarioError};
use conclave_formats::document::{ScenarioText, Source, format_scenario_json, format_scenario_yaml, scenario_text};
use conclave_text::t;

impl OpenRun {
    /// Like `open_recording`, for the run that was parsed from the scenario file `text`.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_file(&mut self, recording: Recording, text: &str, at: SeekTarget) -> Result<bool, ScenarioError> {
        let has_arrived = self.open_recording(recording.clone(), at)?;
        self.source = Some(Source::new(text, recording).into());
        Ok(has_arrived)
    }

    /// Forgets the file before a link's run opens, unless that has the same scenario, as when only its time was edited.
    pub(super) fn close_file_for(&mut self, next: &Scenario) {
        self.source.take_if(|_| self.setup.scenario != *next);
    }

    /// Drops the file, and says so, unless the next run's scenario is a variant of it.
    pub(super) fn keep_source_for(&mut self, next: &Scenario) {
        if self.source.take_if(|source| !keeps_story(source, &self.setup.scenario, next)).is_some() {
            self.show_notice(t!("files-source-left", actions = self.action_count()));
        }
    }

    /// If `next` is a variant of the file, makes each `wait` count from the event that the file names, wherever that is now.
    pub(super) fn retime_waits(&self, next: Scenario) -> Scenario {
        let mut next = Recording::new(next);
        if let Some(source) = self.source().filter(|source| keeps_story(source, &self.setup.scenario, &next.scenario)) {
            source.retime_waits(&mut next);
        }
        next.scenario
    }

    /// The file that the run came from, without the changes made since.
    pub fn source(&self) -> Option<&Source> {
        self.source.as_deref()
    }

    /// The run as a scenario file to edit: the user's own with the changes made since, or else generated YAML.
    pub fn file(&self) -> ScenarioText {
        self.updated_source().unwrap_or_else(|| format_scenario_yaml(self.recording()).into())
    }

    /// Like `file`, but a generated file is in JSON.
    pub fn exported_file(&self) -> ScenarioText {
        self.updated_source().unwrap_or_else(|| format_scenario_json(self.recording()).into())
    }

    fn updated_source(&self) -> Option<ScenarioText> {
        Some(scenario_text(self.recording(), self.source()?))
    }
}

/// Whether a changed scenario is still the same file, because it has the same algorithm, texts and script.
fn keeps_story(source: &Source, before: &Scenario, after: &Scenario) -> bool {
    let is_wait = |index| source.waits().iter().any(|wait| wait.action == index);
    let mut entries = before.script.iter().zip(&after.script).enumerate();
    before.algorithm == after.algorithm
        && (&before.title, &before.description) == (&after.title, &after.description)
        && (&before.initial, before.script.len()) == (&after.initial, after.script.len())
        && entries.all(|(index, (old, new))| old.action == new.action && (old.trigger == new.trigger || is_wait(index)))
        && (&before.captions, &before.figure, before.until) == (&after.captions, &after.figure, after.until)
}

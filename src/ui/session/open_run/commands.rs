//! The commands that act on the run, replace it or switch between its branches.

use super::Session;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::{Caption, Figure, ScenarioError};
use conclave_engine::sim::{Fault, Micros, ProcessId};
use conclave_formats::Setup;
use conclave_formats::link::ShareLink;
use conclave_state::open_run::OpenRun;
use conclave_state::selection::Selection;

impl Session {
    pub fn select(&self, selection: Option<Selection>) {
        self.change(|run| run.select(selection));
    }

    pub fn apply_action(&self, fault: Fault) {
        self.change(|run| run.apply_action(fault));
    }

    pub fn start_run(&self, setup: Setup) {
        self.change(|run| run.start_run(setup));
    }

    pub fn enter_steps(&self) {
        self.change(|run| run.set_stepping(true));
    }

    pub fn reset(&self) {
        self.change(OpenRun::reset);
    }

    pub fn return_to_question(&self) {
        self.change(OpenRun::return_to_question);
    }

    pub fn try_candidate(&self, node: ProcessId) {
        self.change(|run| run.try_candidate(node));
    }

    pub fn replay_variant(&self, recording: Recording, from: Micros) {
        self.change(|run| run.replay_variant(recording, from));
    }

    pub fn set_figure(&self, captions: Vec<Caption>, figure: Option<Figure>) {
        self.change(|run| run.set_figure(captions, figure));
    }

    pub fn set_captioned(&self, is_captioned: bool) {
        self.change(|run| run.set_captioned(is_captioned));
    }

    pub fn rename_run(&self, number: u32, name: &str) {
        self.change(|run| run.rename_run(number, name));
    }

    pub fn switch_to_run(&self, number: u32) {
        self.change(|run| run.switch_to_run(number));
    }

    pub fn open_recording(&self, recording: Recording, at: SeekTarget) -> Result<bool, ScenarioError> {
        self.change(|run| run.open_recording(recording, at))
    }

    pub fn open_file(&self, recording: Recording, text: &str, at: SeekTarget) -> Result<bool, ScenarioError> {
        self.change(|run| run.open_file(recording, text, at))
    }

    pub fn open_link(&self, link: &ShareLink, start: Option<SeekTarget>) -> Result<Vec<String>, ScenarioError> {
        self.open_side(link, 0, start)
    }

    /// Opens side 0 or 1 of a comparison link.
    pub fn open_side(
        &self,
        link: &ShareLink,
        side: usize,
        start: Option<SeekTarget>,
    ) -> Result<Vec<String>, ScenarioError> {
        self.change(|run| run.open_link(link, side, start))
    }
}

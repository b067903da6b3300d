//! Saves what the user did to a run that a Learn page opened, and continues from there.

use super::{LessonMode, LessonState};
use crate::open_run::OpenRun;
use crate::unfinished::encode_run;
use conclave_formats::link::ShareLink;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SavedRun {
    /// The step at which free play started.
    pub step: usize,
    /// Identifies the run that the page opened.
    #[serde(rename = "scenario")]
    origin: String,
    link: String,
}

impl LessonState {
    /// The user's run, if it differs from the one that the page opened.
    pub fn saved_run(&self, run: &OpenRun) -> Option<SavedRun> {
        let opened = self.opened.as_ref()?;
        if self.mode == LessonMode::Idle || opened == run.recording() {
            return None;
        }
        Some(SavedRun { step: self.step, origin: encode_run(opened), link: run.link().encode() })
    }

    /// Whether `saved` started from the run that the page opened last.
    pub fn is_origin_of(&self, saved: &SavedRun) -> bool {
        self.opened.as_ref().is_some_and(|opened| encode_run(opened) == saved.origin)
    }

    /// Continues `saved` in free play, paused, if it started from the run that the page has just opened.
    pub fn resume(&mut self, run: &mut OpenRun, saved: &SavedRun) {
        let Ok(link) = ShareLink::parse(&saved.link) else { return };
        if !self.is_origin_of(saved) {
            return;
        }
        self.jump(run, saved.step);
        self.take_control(run);
        let _ = run.open_link(&link, 0, None);
    }
}

//! Renders scenes as previews for the editor and as figures for a printed handout.

use super::scene::Scene;
use crate::figure::Figure;
use crate::prediction::run_facts;
use conclave_engine::playback::SeekTarget;
use conclave_formats::replay::{ReplayError, replay_until};
use conclave_render::Theme;
use conclave_render::export::{ExportContext, Stylesheets, export_snapshot_without_headline};
use conclave_render::picture::CustomTiming;
use conclave_text::Words;
use conclave_text::headline::headline;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Preview {
    /// SVG without the headline, which the scene's caption replaces.
    pub picture: String,
    /// A description of the image for screen readers.
    pub alt_text: String,
}

impl Scene {
    /// Renders the scene as an SVG image with alt text, for the scene editor.
    ///
    /// # Errors
    /// The scenario is invalid, or the scene's moment is too far into the run to seek to.
    pub fn render_preview(&self, sheets: Stylesheets<'_>, theme: Theme) -> Result<Preview, ReplayError> {
        let recording = self.link.recordings().swap_remove(0);
        let context = ExportContext::new(&recording, "", sheets, theme);
        let player = replay_until(&recording, SeekTarget::Moment(self.link.moment))?;
        let summary = headline(&context.words, player.sim());
        Ok(Preview {
            picture: export_snapshot_without_headline(player.sim(), &context),
            alt_text: format!("{}. {}", summary.title, summary.details),
        })
    }

    /// Renders the scene for a printed handout, with the run's timing if it has custom delays or timeouts.
    ///
    /// # Errors
    /// See `render_preview`.
    pub fn render_figure(&self, sheets: Stylesheets<'_>) -> Result<Figure, ReplayError> {
        let recording = self.link.recordings().swap_remove(0);
        let player = replay_until(&recording, SeekTarget::Moment(self.link.moment))?;
        let (words, sim) = (Words::for_algorithm(recording.scenario.algorithm.id()), player.sim());
        let mut figure = Figure::new(&recording, sim, sheets, &["commit"], run_facts(&words, sim));
        let timing = CustomTiming::from_sim(sim);
        if !timing.delays.is_empty() || !timing.timeouts.is_empty() {
            figure.add_timing(&words, sim);
        }
        Ok(figure)
    }
}

//! Renders scenes as images for a printed handout.

use super::scene::Scene;
use conclave_engine::playback::SeekTarget;
use conclave_render::Theme;
use conclave_render::export::{
    ExportContext, ReplayError, Stylesheets, export_snapshot_without_headline, replay_until,
};
use conclave_text::headline::headline;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HandoutImage {
    /// SVG without the headline, which could give away the answer to the scene's question.
    pub picture: String,
    /// A description of the image for screen readers.
    pub alt_text: String,
}

impl Scene {
    /// Renders the scene as an SVG image with alt text, for a printed handout.
    ///
    /// # Errors
    /// The scenario is invalid, or the scene's moment is too far into the run to seek to.
    pub fn render_handout(&self, sheets: Stylesheets<'_>, theme: Theme) -> Result<HandoutImage, ReplayError> {
        let recording = self.link.recordings().swap_remove(0);
        let context = ExportContext::new(&recording, "", sheets, theme);
        let player = replay_until(&recording, SeekTarget::Moment(self.link.moment))?;
        let summary = headline(&context.words, player.sim());
        Ok(HandoutImage {
            picture: export_snapshot_without_headline(player.sim(), &context),
            alt_text: format!("{}. {}", summary.title, summary.details),
        })
    }
}

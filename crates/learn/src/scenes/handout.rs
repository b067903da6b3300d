//! Renders scenes as images for a printed handout.

use super::Scene;
use conclave_engine::playback::bounded_seek::SeekTarget;
use conclave_engine::playback::player::Player;
use conclave_render::export::snapshot::export_snapshot_without_headline;
use conclave_render::export::stylesheet::Stylesheets;
use conclave_render::export::svg_document::ExportContext;
use conclave_render::theme::Theme;
use conclave_text::headline::headline;
use conclave_text::messages::validation_errors::describe_scenario_error;
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct HandoutImage {
    /// SVG without the headline, which could give away the answer to the scene's question.
    pub picture: String,
    /// A description of the image for screen readers.
    pub alt_text: String,
}

impl Scene {
    /// # Errors
    /// The scenario is invalid, or the scene's moment is too far into the run to seek to.
    pub fn render_handout(&self, sheets: Stylesheets<'_>, theme: Theme) -> Result<HandoutImage, String> {
        let recording = self.link.recordings().swap_remove(0);
        let origin = ExportContext::new(&recording, "", sheets, theme);
        let mut player = Player::new(recording).map_err(|error| describe_scenario_error(&error))?;
        if !player.seek_bounded(SeekTarget::Moment(self.link.moment)) {
            return Err(t!("url-seek-too-far").into());
        }
        let summary = headline(&origin.words, player.sim());
        Ok(HandoutImage {
            picture: export_snapshot_without_headline(player.sim(), &origin),
            alt_text: format!("{}. {}", summary.title, summary.details),
        })
    }
}

//! Includes a press of the figure's button in an export.

use conclave_formats::RunSource;
use conclave_render::story::{RecordError, with_button_pressed};
use conclave_text::{printable, t};

#[derive(Debug, thiserror::Error)]
pub enum PressError {
    #[error("{}", t!("figure-has-no-button"))]
    NoButton,
    #[error(transparent)]
    Story(#[from] RecordError),
}

/// Presses the button where the figure waits for it, so that the run goes on past the end of the script's story.
///
/// # Errors
/// Fails if there is no button, or if it has no effect there.
pub fn press_button(source: &mut RunSource) -> Result<(), PressError> {
    let recording = &source.recordings[0];
    recording.scenario.button().ok_or(PressError::NoButton)?;
    if recording.unpressed_button().is_some() {
        source.recordings[0] = with_button_pressed(recording, source.figure_end())?;
        source.until = None;
        source.link = None;
        source.view.stop = None;
    }
    Ok(())
}

/// The note for an export that leaves out the figure's button.
pub fn unpressed_button_note(source: &RunSource) -> Option<String> {
    let button = source.recordings[0].unpressed_button()?;
    Some(t!("figure-button-left-out", label = printable(&button.label)))
}

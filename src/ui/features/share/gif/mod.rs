//! GIF export in the Share dialog. The encoder is in a chunk of its own, which loads when the user selects GIF.

mod canvas;
mod panel;

use super::base_url::BaseUrl;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use leptos::prelude::*;
use panel::GifPanel;

chunk! { gif:
    /// `recording` is the session's run, or the figure that was made from it.
    pub fn load_gif_panel(session: Session, base_url: BaseUrl, shows_answers: bool, recording: Recording) -> ViewFn {
        ViewFn::from(move || view! { <GifPanel session base_url shows_answers recording=recording.clone()/> })
    }
}

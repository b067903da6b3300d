//! The author's current caption, which takes the hint's place in a run that has captions.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_engine::playback::CaptionTrack;
use leptos::prelude::*;

chunk! { captions:
    pub fn load_caption(session: Session) -> ViewFn {
        ViewFn::from(move || view! { <CurrentCaption session/> })
    }
}

/// Shows the scenario's description while there is no caption.
#[component]
fn CurrentCaption(session: Session) -> impl IntoView {
    let version = Memo::new(move |_| {
        session.panel_tick().track();
        let actions =
            session.with_recording(|recording, _| (recording.actions.len(), recording.actions.last().cloned()));
        (session.generation().get(), actions)
    });
    let track = Memo::new(move |_| {
        session.setup().track();
        version.with(|_| session.with_recording(|recording, _| CaptionTrack::resolve(recording)))
    });
    let text = Memo::new(move |_| {
        let caption = track.with(|track| track.at(session.now().get()).map(str::to_owned));
        caption.unwrap_or_else(|| session.setup().with(|setup| setup.scenario.description.clone()))
    });
    view! { <p aria-live="polite"><b>{text}</b></p> }
}

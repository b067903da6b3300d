//! The gallery of ready figures. Choosing one opens it as the current run.

use super::preview::Preview;
use crate::ui::browser::error_message::ErrorMessage;
use crate::ui::browser::fetch::fetch_text;
use crate::ui::browser::loading::protocols::load_protocol;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::scope::{LatestTask, spawn};
use crate::ui::session::{Session, autosave};
use conclave_engine::playback::{CaptionTrack, SeekTarget};
use conclave_formats::document::{named_algorithm, validate_scenario};
use conclave_text::t;
use leptos::html;
use leptos::prelude::*;

/// Written by scripts/build/gallery.mjs: the title, description and file text of each figure.
const INDEX_URL: &str = "figures/index.json";
type GalleryEntry = (String, String, String);

#[component]
pub fn Gallery(session: Session, preview: Preview) -> impl IntoView {
    let is_open = RwSignal::new(false);
    let entries = RwSignal::new(Vec::<GalleryEntry>::new());
    let error = RwSignal::new(String::new());
    let toggle_button: NodeRef<html::Button> = NodeRef::new();
    let toggle = move |_| {
        is_open.update(|is_open| *is_open = !*is_open);
        error.set(String::new());
        if is_open.get_untracked() && entries.with_untracked(Vec::is_empty) {
            spawn(async move {
                match fetch_text(INDEX_URL).await.ok().and_then(|text| serde_json::from_str(&text).ok()) {
                    Some(loaded) => entries.set(loaded),
                    None => {
                        is_open.set(false);
                        error.set(t!("authoring-gallery-failed").into());
                    }
                }
            });
        }
    };
    let opening = LatestTask::default();
    let choose = move |text: String| {
        opening.start(async move {
            let Some(algorithm) = named_algorithm(&text) else { return };
            if load_protocol(algorithm).await.is_err() {
                return;
            }
            is_open.set(false);
            if let Some(button) = toggle_button.get_untracked() {
                let _ = button.focus();
            }
            match open_figure(session, &text) {
                Ok(()) if prefers_reduced_motion() => preview.show_moment(),
                Ok(()) => preview.play_from_start(),
                Err(ErrorMessage(message)) => error.set(message),
            }
        });
    };
    let card = move |(title, about, text): GalleryEntry| {
        view! { <li><button on:click=move |_| choose(text.clone())><b>{title}</b> " " <span>{about}</span></button></li> }
    };
    view! {
        <div class="author-gallery">
            <div class="author-intro">
                <p class="hint">{t!("authoring-intro")}</p>
                <button class="btn" node_ref=toggle_button aria-expanded=move || is_open.get().to_string() on:click=toggle>
                    {t!("authoring-gallery")}
                </button>
            </div>
            <p class="hint wrong" role="alert">{error}</p>
            <div class:gone=move || !is_open.get()>
                <ul aria-label=t!("authoring-gallery")>{move || entries.get().into_iter().map(card).collect_view()}</ul>
                <p class="hint">{t!("authoring-gallery-hint")}</p>
            </div>
        </div>
    }
}

/// Replaces the run with the figure in `text`, paused at its first caption.
fn open_figure(session: Session, text: &str) -> Result<(), ErrorMessage> {
    let (recording, _) = validate_scenario(text)?;
    let start = SeekTarget::At(CaptionTrack::resolve(&recording).cues().first().map_or(0, |cue| cue.at));
    let opened = autosave::with_history_entry(session, || session.open_file(recording, text, start));
    opened.map(drop).map_err(ErrorMessage::from)
}

//! The options, preview and progress of a GIF export.

use super::canvas::{GifFile, create_gif};
use crate::ui::browser::dom;
use crate::ui::browser::downloads::{download_url, svg_data_url};
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::scope::{LatestTask, spawn};
use crate::ui::features::image_export::embedded_font::EmbeddedFont;
use crate::ui::features::image_export::style_sheets::AppStyles;
use crate::ui::features::share::base_url::BaseUrl;
use crate::ui::features::share::choices::Choices;
use crate::ui::features::share::image_options::ImageOptions;
use crate::ui::features::share::range_fields::{RangeFields, TypedRange};
use crate::ui::features::share::run_links::{file_stem, now_ms};
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_engine::sim::{MILLISECOND, SECOND};
use conclave_raster::{Clip, DEFAULT_GIF_WIDTH, choose_span};
use conclave_render::Theme;
use conclave_render::export::{TimeSpan, frame_document, frame_size};
use conclave_text::{format_number, t};
use leptos::html;
use leptos::prelude::*;
use std::sync::Arc;

const WIDTHS: [u16; 4] = [480, DEFAULT_GIF_WIDTH, 1_200, 1_600];

/// The state of the export with the current options.
enum Export {
    NotStarted,
    /// Holds the number of finished frames.
    Running(usize),
    Saved(GifFile),
    Canceled,
    Failed,
}

#[component]
pub fn GifPanel(session: Session, base_url: BaseUrl, shows_answers: bool, recording: Recording) -> impl IntoView {
    let assets = RwSignal::new(None::<Arc<(AppStyles, EmbeddedFont)>>);
    spawn(async move {
        let styles = AppStyles::load().await;
        let font = EmbeddedFont::load(styles.sheets().tokens).await;
        assets.set(Some(Arc::new((styles, font))));
    });
    let run = StoredValue::new(recording.clone());
    let suggested = choose_span(&recording, None, recording.story_end()).ok();
    let (from_ms, to_ms) = match suggested {
        // The first frame should already show the first caption.
        Some(chosen) if recording.scenario.is_narrated() => {
            (chosen.span.from.div_ceil(MILLISECOND), chosen.span.to / MILLISECOND)
        }
        Some(chosen) => (chosen.span.from / MILLISECOND, chosen.span.to / MILLISECOND),
        None => (0, now_ms(session)),
    };
    let range = TypedRange::new("gif-range");
    let span =
        Memo::new(move |_| range.span().unwrap_or(TimeSpan { from: from_ms * MILLISECOND, to: to_ms * MILLISECOND }));
    let is_dark_page = untrack(|| Preferences::from_context().is_dark());
    let options = ImageOptions::new("gif-theme", if is_dark_page { Theme::Dark } else { Theme::Light });
    let width = Choices::from_context().for_all_runs("gif-width", DEFAULT_GIF_WIDTH);
    let clip = Memo::new_with_compare(move |_| Clip::plan(&recording, span.get()).map(Arc::new), |_, _| true);
    let first_frame = move |clip: &Clip| {
        let (styles, font) = &*assets.get()?;
        let settings = options.settings(styles.clone(), session, base_url.url.get(), shows_answers);
        let context = settings.context(&run.read_value());
        let frame = clip.frames(&context).next()?;
        Some(svg_data_url(&font.add_to(&frame_document(&context, frame_size(&context), &frame.markup))))
    };

    let export = RwSignal::new(Export::NotStarted);
    // Closing the panel cancels the export, whose progress and Cancel button would be gone.
    let encoding = LatestTask::default();
    let save_button: NodeRef<html::Button> = NodeRef::new();
    let end_export = move |outcome: Export| {
        // The Cancel button is about to disappear.
        if let Some(button) = dom::query("[data-act=CancelGif]:focus").and(save_button.get_untracked()) {
            let _ = button.focus();
        }
        encoding.cancel();
        export.set(outcome);
    };
    Effect::new(move |_| {
        let _options = (span.get(), options.theme(), options.size(), width.get(), base_url.url.get());
        let was_running = export.with_untracked(|export| matches!(export, Export::Running(_)));
        end_export(if was_running { Export::Canceled } else { Export::NotStarted });
    });
    let is_running = Memo::new(move |_| export.with(|export| matches!(export, Export::Running(_))));
    let saved_url = Memo::new(move |_| {
        export.with(|export| if let Export::Saved(file) = export { Some(file.url.clone()) } else { None })
    });
    let download = move |url: &str| download_url(url, &(file_stem(session) + ".gif"));
    let save = move |_| {
        if let Some(url) = saved_url.get_untracked() {
            return download(&url);
        }
        let (Ok(clip), Some(assets), false) =
            (clip.get_untracked(), assets.get_untracked(), is_running.get_untracked())
        else {
            return;
        };
        let settings = untrack(|| options.settings(assets.0.clone(), session, base_url.url.get(), shows_answers));
        let width = width.get_untracked();
        export.set(Export::Running(0));
        encoding.start(async move {
            let context = settings.context(&run.read_value());
            let report = |done| export.set(Export::Running(done));
            match create_gif(&clip, &context, &assets.1, width, report).await {
                Ok(file) => {
                    download(&file.url);
                    end_export(Export::Saved(file));
                }
                Err(_) => end_export(Export::Failed),
            }
        });
    };

    let can_save = move || clip.with(Result::is_ok) && assets.with(Option::is_some) && !is_running.get();
    let frame_count = move || clip.with(|clip| clip.as_ref().map_or(1, |clip| clip.frame_count()));
    let frames_done = move || export.with(|export| if let Export::Running(done) = export { *done } else { 0 });
    let status = Memo::new(move |_| export.with(describe_export));
    let hint = move || {
        let seconds = clip.with(|clip| clip.as_ref().ok().map(|clip| clip.playing_time().div_ceil(SECOND)))?;
        let is_shortened = suggested.is_some_and(|chosen| chosen.is_shortened && chosen.span == span.get());
        let note = if is_shortened { t!("share-gif-shortened") } else { "" };
        Some(format!("{} {note}", t!("share-gif-hint", seconds)))
    };
    let width_option = |count: u16| {
        view! { <option value=count.to_string() selected=count == width.get_untracked()>{t!("share-gif-pixels", count)}</option> }
    };
    view! {
        <div class="share-options">
            <RangeFields range shown=span.into()/>
            {options.theme_field(false, false.into())}
            {options.size_field(false.into())}
            <label class="field">{t!("share-gif-width")}
                <select class="pick" data-act="GifWidth" on:change=move |event| width.set(event_target_value(&event).parse().unwrap_or(DEFAULT_GIF_WIDTH))>
                    {WIDTHS.map(width_option)}
                </select>
            </label>
        </div>
        <p class="hint wrong" role="status">{move || range.error()}</p>
        <div class="share-picture gif-preview" role="group" aria-label=t!("share-preview") tabindex="0">
            {move || match clip.get() {
                Ok(clip) => saved_url.get().or_else(|| first_frame(&clip)).map(|url| view! { <img alt=t!("share-preview") src=url/> }).into_any(),
                Err(error) => view! { <p role="alert">{t!("share-image-failed", reason = error)}</p> }.into_any(),
            }}
        </div>
        <p class="hint">{hint}</p>
        <div class="dialog-foot gif-foot">
            <div class="gif-status">
                <span role="status">{status}</span>
                <progress class:gone=move || !is_running.get() aria-label=t!("share-gif-progress") max=frame_count value=frames_done></progress>
            </div>
            <button class="btn" class:gone=move || !is_running.get() data-act="CancelGif" on:click=move |_| end_export(Export::Canceled)>{t!("share-gif-cancel")}</button>
            <button class="btn primary" node_ref=save_button data-act="SaveGif" aria-disabled=move || (!can_save()).to_string() on:click=save>{t!("share-gif-save")}</button>
        </div>
    }
}

fn describe_export(export: &Export) -> String {
    match export {
        Export::NotStarted => String::new(),
        Export::Running(_) => t!("share-gif-progress").into(),
        Export::Saved(file) => t!("share-gif-saved", kilobytes = format_number(file.byte_count.div_ceil(1_000) as u64)),
        Export::Canceled => t!("share-gif-canceled").into(),
        Export::Failed => t!("share-image-failed", reason = t!("share-gif-browser-failed")),
    }
}

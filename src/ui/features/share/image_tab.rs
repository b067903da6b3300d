//! The Image tab, which exports the run as a still image, an animation, a GIF, a diagram or a transcript.

use super::base_url::BaseUrl;
use super::default_range::keep_default_exportable;
use super::gif::load_gif_panel;
use super::press_option::with_press_option;
use super::range_fields::{RangeFields, TimeRange};
use super::run_links::export_context;
use super::run_links::{file_stem, now_ms};
use crate::ui::browser::downloads::{download_url, svg_data_url};
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::scope::{spawn, spawn_for_app};
use crate::ui::features::image_export::embedded_font::EmbeddedFont;
use crate::ui::features::image_export::png_export::save_svg_as_png;
use crate::ui::features::image_export::style_sheets::AppStyles;
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyButton;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::MILLISECOND;
use conclave_formats::replay::replay_until;
use conclave_render::Theme;
use conclave_render::export::{
    ExportContext, ExportError, ImageSize, TimeSpan, export_animation, export_mermaid, export_sequence,
    export_snapshot, export_spacetime, export_steps, export_transcript,
};
use conclave_render::story::{key_moment, key_span};
use conclave_state::export_range;
use conclave_text::t;
use leptos::prelude::*;

/// The exports that are text, and are therefore ready at once.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ImageKind {
    Still,
    Animation,
    Sequence,
    SpaceTime,
    Transcript,
}

/// The export types with their names. `None` stands for GIF.
fn image_kinds() -> [(Option<ImageKind>, &'static str); 6] {
    [
        (Some(ImageKind::Still), t!("share-image-still")),
        (Some(ImageKind::Animation), t!("share-image-animation")),
        (None, t!("share-image-gif")),
        (Some(ImageKind::Sequence), t!("share-image-sequence")),
        (Some(ImageKind::SpaceTime), t!("share-image-space-time")),
        (Some(ImageKind::Transcript), t!("share-image-transcript")),
    ]
}

fn range_until_now(session: Session) -> (u64, u64) {
    let last_action_ms = session.with_sim(|sim| sim.history().actions.last().map(|action| action.at / MILLISECOND));
    export_range::ending_at(now_ms(session), last_action_ms)
}

/// Whether the exports show the user's steps, which need no time range.
pub(super) fn has_steps(session: Session) -> bool {
    session.stepping().get_untracked() && session.with_player(|player| player.current_step().is_some())
}

/// The run without any later steps, and the time span of the steps that have been played.
fn played_steps(session: Session) -> Option<(Recording, TimeSpan)> {
    session.with_player(|player| {
        let first = player.sim().history().event(player.played_steps().first()?.events.start)?;
        let mut recording = player.recording().clone();
        recording.actions.truncate(player.played_actions());
        // A span can't be empty.
        Some((recording, TimeSpan { from: first.at, to: player.now() + 1 })).filter(|_| has_steps(session))
    })
}

#[component]
pub fn ImageTab(session: Session, base_url: BaseUrl, shows_answers: bool) -> impl IntoView {
    let selected = RwSignal::new(Some(if has_steps(session) { ImageKind::Sequence } else { ImageKind::Still }));
    let is_gif = Memo::new(move |_| selected.get().is_none());
    let kind = Memo::new(move |_| selected.get().unwrap_or(ImageKind::Still));
    // No time passes between steps, so a time axis would show nothing.
    let is_offered = |(kind, _): &(Option<ImageKind>, &str)| *kind != Some(ImageKind::SpaceTime) || !has_steps(session);
    let panel = move |recording: Recording| {
        let content = move || {
            let recording = recording.clone();
            if !is_gif.get() {
                return view! { <SvgPanel session base_url shows_answers kind recording/> }.into_any();
            }
            let run = played_steps(session).map_or(recording, |(played, _)| played);
            view! { <Lazy load=move || load_gif_panel(session, base_url, shows_answers, run.clone())/> }.into_any()
        };
        content.into_any()
    };
    let kind_buttons = image_kinds().into_iter().filter(is_offered).map(|(option, name)| {
        view! {
            <button class="chip-button" data-kind=name aria-pressed=move || (selected.get() == option).to_string() on:click=move |_| selected.set(option)>{name}</button>
        }
    });
    view! {
        <div class="chip-row" role="group" aria-label=t!("share-image-type")>{kind_buttons.collect_view()}</div>
        {with_press_option(session.recording(), Box::new(panel))}
    }
}

/// The options, preview and buttons for every export type except GIF.
#[component]
fn SvgPanel(
    session: Session,
    base_url: BaseUrl,
    shows_answers: bool,
    kind: Memo<ImageKind>,
    recording: Recording,
) -> impl IntoView {
    let sheets = RwSignal::new(None::<AppStyles>);
    spawn(async move { sheets.set(Some(AppStyles::load().await)) });
    let theme = RwSignal::new(Theme::Auto);
    let format = RwSignal::new(ImageSize::Desktop);
    let recording = StoredValue::new(recording);
    // Without captions, the user most likely paused at the moment to share.
    let starts_at_key = recording.with_value(|recording| recording.scenario.is_narrated());
    let shows_key = RwSignal::new(starts_at_key);
    let default_range = move || {
        let key = shows_key.get_untracked().then(|| recording.with_value(key_span).ok()).flatten();
        let in_ms = key.map(|span| (span.from / MILLISECOND, span.to.div_ceil(MILLISECOND)));
        in_ms.unwrap_or_else(|| range_until_now(session))
    };
    let (from, to) = default_range();
    let range = TimeRange::new(from, to);
    let span = move || range.span();
    let shows_steps = move || kind.get() != ImageKind::Still && has_steps(session);
    // Returns `None` until the style sheets have loaded. A `kind` of `None` renders Mermaid text.
    let render = move |kind: Option<ImageKind>| -> Option<Result<String, ExportError>> {
        sheets.with(|sheets| {
            let context = export_context(
                sheets.as_ref()?,
                session,
                &recording.read_value(),
                theme.get(),
                base_url.url.get(),
                shows_answers,
            );
            let context = ExportContext { image_size: format.get(), ..context };
            match (kind, played_steps(session)) {
                (None, Some((recording, span))) => return Some(export_mermaid(&recording, span, &context)),
                (Some(ImageKind::Transcript), Some((recording, span))) => {
                    return Some(export_transcript(&recording, span, &context));
                }
                (Some(ImageKind::Animation), Some((recording, span))) => {
                    return Some(export_animation(&recording, span, &context));
                }
                _ => {}
            }
            Some(recording.with_value(|recording| {
                match kind {
                    Some(ImageKind::Still) if shows_key.get() => key_moment(recording)
                        .and_then(|at| replay_until(recording, SeekTarget::At(at)))
                        .map(|replayed| export_snapshot(replayed.sim(), &context))
                        .map_err(ExportError::from),
                    Some(ImageKind::Still) => Ok(session.with_sim(|sim| export_snapshot(sim, &context))),
                    Some(ImageKind::Animation) => export_animation(recording, span(), &context),
                    Some(ImageKind::Sequence) => {
                        let steps = has_steps(session).then(|| session.with_player(|it| export_steps(it, &context)));
                        steps.flatten().map_or_else(|| export_sequence(recording, span(), &context), Ok)
                    }
                    Some(ImageKind::SpaceTime) => export_spacetime(recording, span(), &context),
                    Some(ImageKind::Transcript) => export_transcript(recording, span(), &context),
                    None => export_mermaid(recording, span(), &context),
                }
            }))
        })
    };
    let output = Memo::new(move |_| render(Some(kind.get())));
    let set_default_range = keep_default_exportable(range, output);
    let choose_moment = move |event| {
        shows_key.set(event_target_value(&event) == "key");
        set_default_range(default_range());
    };
    let mermaid_text =
        Signal::derive(move || render(None).unwrap_or(Ok(String::new())).unwrap_or_else(|error| error.to_string()));
    let transcript_text =
        Signal::derive(move || output.with(|output| output.clone().and_then(Result::ok).unwrap_or_default()));
    let svg = move || output.with(|output| output.clone().and_then(Result::ok));
    let save_text = move |_| {
        if let Some(text) = svg() {
            let data_url = format!("data:text/plain;charset=utf-8,{}", js_sys::encode_uri_component(&text));
            download_url(&data_url, &(file_stem(session) + ".txt"));
        }
    };
    let save_svg = move |_| {
        if let Some(svg) = svg() {
            download_url(&svg_data_url(&svg), &(file_stem(session) + ".svg"));
        }
    };
    let save_png = move |_| {
        let tokens = sheets.with(|sheets| sheets.as_ref().map(|styles| styles.sheets().tokens.to_owned()));
        let (Some((svg, tokens)), name) = (svg().zip(tokens), file_stem(session) + ".png") else { return };
        spawn_for_app(async move { save_svg_as_png(&EmbeddedFont::load(&tokens).await.add_to(&svg), name) });
    };
    view! {
        <div class="share-options">
            <label class="field" class:gone=shows_steps>{t!("share-moment")}
                <select class="pick" data-act="Moment" on:change=choose_moment>
                    <option value="current">{t!("share-moment-current")}</option>
                    <option value="key" selected=starts_at_key>{t!("share-moment-key")}</option>
                </select>
            </label>
            <RangeFields range hidden=Signal::derive(move || kind.get() == ImageKind::Still || shows_steps())/>
            <label class="field" class:gone=move || kind.get() == ImageKind::Transcript>{t!("share-theme")}
                <select class="pick" data-act="Look" on:change=move |event| theme.set(Theme::from_name(&event_target_value(&event)).unwrap_or_default())>
                    <option value="auto">{t!("share-theme-auto")}</option>
                    <option value="light">{t!("share-theme-light")}</option>
                    <option value="dark">{t!("share-theme-dark")}</option>
                </select>
            </label>
            <label class="field" class:gone=move || !matches!(kind.get(), ImageKind::Still | ImageKind::Animation)>{t!("share-size")}
                <select class="pick" data-act="Format" on:change=move |event| format.set(if event_target_value(&event) == "phone" { ImageSize::Phone } else { ImageSize::Desktop })>
                    <option value="page">{t!("share-image-desktop")}</option>
                    <option value="phone">{t!("share-image-phone")}</option>
                </select>
            </label>
        </div>
        <p class="hint wrong" role="status">{move || range.error()}</p>
        <div class="share-picture" role="group" aria-label=t!("share-preview") tabindex="0">
            {move || output.with(|output| match output {
                None => ().into_any(),
                Some(Ok(text)) if kind.get() == ImageKind::Transcript => view! { <pre>{text.clone()}</pre> }.into_any(),
                Some(Ok(svg)) => view! { <img alt=t!("share-preview") src=svg_data_url(svg)/> }.into_any(),
                Some(Err(error)) => view! { <p role="alert">{t!("share-image-failed", reason = error)}</p> }.into_any(),
            })}
        </div>
        <p class="hint">{move || if kind.get() == ImageKind::Animation { t!("share-animation-hint") } else { "" }}</p>
        <div class="dialog-foot">
            {move || (kind.get() == ImageKind::Sequence).then(|| view! { <CopyButton text=mermaid_text label=t!("share-copy-mermaid")/> })}
            {move || match kind.get() {
                ImageKind::Transcript => view! {
                    <CopyButton text=transcript_text label=t!("share-copy")/>
                    <button class="btn primary" data-act="SaveText" on:click=save_text>{t!("share-save-transcript")}</button>
                }
                .into_any(),
                kind => view! {
                    {(kind != ImageKind::Animation).then(|| view! { <button class="btn" data-act="SavePng" on:click=save_png>{t!("share-save-png")}</button> })}
                    <button class="btn primary" data-act="SaveSvg" on:click=save_svg>{t!("share-save-svg")}</button>
                }
                .into_any(),
            }}
        </div>
    }
}

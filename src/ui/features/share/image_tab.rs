//! The Image tab, which exports the run as a still image, an animation, a GIF, a diagram or a transcript.

use super::background::{Background, Job, JobProgress};
use super::base_url::BaseUrl;
use super::choices::Choices;
use super::gif::load_gif_panel;
use super::image_job::{Image, ImageJob, ImageKind};
use super::image_options::ImageOptions;
use super::moment::{Moment, MomentField};
use super::press_option::with_press_option;
use super::range_fields::RangeFields;
use super::run_links::file_stem;
use crate::ui::browser::downloads::{download_url, svg_data_url};
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::browser::scope::{spawn, spawn_for_app};
use crate::ui::browser::timers::wait_while;
use crate::ui::features::image_export::embedded_font::EmbeddedFont;
use crate::ui::features::image_export::png_export::save_svg_as_png;
use crate::ui::features::image_export::style_sheets::AppStyles;
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyButton;
use conclave_engine::playback::Recording;
use conclave_render::Theme;
use conclave_render::export::{TimeSpan, export_snapshot, export_steps};
use conclave_text::t;
use leptos::prelude::*;

/// The still has the plain name, to which the Markdown snippet refers.
fn file_name(session: Session, kind: ImageKind, extension: &str) -> String {
    match kind {
        ImageKind::Still => format!("{}.{extension}", file_stem(session)),
        kind => format!("{}-{}.{extension}", file_stem(session), kind.id()),
    }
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
        has_steps(session).then_some((recording, TimeSpan { from: first.at, to: player.now() + 1 }))
    })
}

#[component]
pub fn ImageTab(session: Session, base_url: BaseUrl, shows_answers: bool) -> impl IntoView {
    // No time passes between steps, so a time axis would show nothing.
    let is_offered = move |kind: &Option<ImageKind>| *kind != Some(ImageKind::SpaceTime) || !has_steps(session);
    let id_of = |kind: Option<ImageKind>| kind.map_or("gif", ImageKind::id);
    let default = Some(if has_steps(session) { ImageKind::Sequence } else { ImageKind::Still });
    let choice = Choices::from_context().for_this_run("image-kind", String::new());
    let selected = Memo::new(move |_| {
        let mut offered = image_kinds().into_iter().map(|(kind, _)| kind).filter(is_offered);
        offered.find(|&kind| *choice.read() == id_of(kind)).unwrap_or(default)
    });
    let is_gif = Memo::new(move |_| selected.get().is_none());
    let kind = Memo::new(move |_| selected.get().unwrap_or(ImageKind::Still));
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
    let kind_buttons = image_kinds().into_iter().filter(|(kind, _)| is_offered(kind)).map(|(option, name)| {
        view! {
            <button class="chip-button" data-kind=name aria-pressed=move || (selected.get() == option).to_string() on:click=move |_| choice.set(id_of(option).to_owned())>{name}</button>
        }
    });
    view! {
        <div class="chip-row" role="group" aria-label=t!("share-image-type")>{kind_buttons.collect_view()}</div>
        {with_press_option(session.recording(), Box::new(panel))}
    }
}

/// The image of the session's current state or of its steps, which needs no replay.
fn export_from_session(session: Session, job: &ImageJob, moment: Moment) -> Option<Image> {
    let context = || job.settings.context(&job.run);
    match job.kind {
        ImageKind::Still if !moment.is_key() => {
            Some(Image::still(Ok(session.with_sim(|sim| export_snapshot(sim, &context())))))
        }
        ImageKind::Sequence if has_steps(session) => {
            let svg = session.with_player(|player| export_steps(player, &context()))?;
            Some(Image { text: Ok(svg), ..job.run() })
        }
        _ => None,
    }
}

/// Saves an export in the format that the extension of `name` stands for.
fn download(text: String, styles: &AppStyles, name: String) {
    match name.rsplit('.').next() {
        Some("svg") => download_url(&svg_data_url(&text), &name),
        Some("png") => {
            let tokens = styles.sheets().tokens.to_owned();
            spawn_for_app(async move { save_svg_as_png(&EmbeddedFont::load(&tokens).await.add_to(&text), name) });
        }
        _ => download_url(&format!("data:text/plain;charset=utf-8,{}", js_sys::encode_uri_component(&text)), &name),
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
    let options = ImageOptions::new("image-theme", Theme::Auto);
    let is_diagram = Signal::derive(move || matches!(kind.get(), ImageKind::Sequence | ImageKind::SpaceTime));
    let moment = Moment::new(session, &recording, is_diagram);
    let recording = StoredValue::new(recording);
    let is_still = Signal::derive(move || kind.get() == ImageKind::Still);
    let shows_steps = Signal::derive(move || !is_still.get() && has_steps(session));
    let (background, output) = (Background::new(session), RwSignal::new(None::<Image>));
    let shown_span = RwSignal::new(TimeSpan { from: 0, to: 0 });
    // The range can be edited meanwhile, so it shows the preferred span until the export has chosen one.
    let show_span = move |span: Option<TimeSpan>| span.into_iter().for_each(|span| shown_span.set_if_changed(span));
    render_effect(move || {
        let Some(styles) = sheets.get() else { return };
        let (kind, settings) = (kind.get(), options.settings(styles, session, base_url.url.get(), shows_answers));
        let (run, spans, is_key) = match played_steps(session) {
            _ if kind == ImageKind::Still => (recording.get_value(), Vec::new(), true),
            Some((played, span)) => (played, vec![span], false),
            None => (recording.get_value(), moment.spans(kind.span_kind()), moment.is_key_span()),
        };
        show_span(spans.first().copied());
        let job = ImageJob { run, kind, is_key, spans, settings };
        background.cancel();
        output.set(export_from_session(session, &job, moment));
        if output.read_untracked().is_none() {
            background.start(job, move |image| {
                show_span(image.span);
                output.set(Some(image));
            });
        }
    });
    let mermaid_text = Signal::derive(move || output.read().as_ref().map(|it| it.mermaid.clone()).unwrap_or_default());
    let svg = move || output.read().as_ref()?.text.clone().ok();
    let transcript_text = Signal::derive(move || svg().unwrap_or_default());
    let is_outdated = Signal::derive(move || output.read().is_none());
    // Pressing Save commits a typed time, which starts a new export.
    let save = move |extension: &'static str| {
        spawn(async move {
            wait_while(is_outdated).await;
            let (Some((text, styles)), kind) = untrack(|| (svg().zip(sheets.get()), kind.get())) else { return };
            download(text, &styles, file_name(session, kind, extension));
        });
    };
    view! {
        <div class="share-options">
            <MomentField moment is_still hidden=shows_steps/>
            <RangeFields range=moment.range shown=shown_span.into() hidden=Signal::derive(move || is_still.get() || shows_steps.get())/>
            {options.theme_field(true, Signal::derive(move || kind.get() == ImageKind::Transcript))}
            {options.size_field(Signal::derive(move || !matches!(kind.get(), ImageKind::Still | ImageKind::Animation)))}
        </div>
        <p class="hint wrong" role="status">{move || moment.range.error()}</p>
        <div class="share-picture fixed-height" role="group" aria-label=t!("share-preview") tabindex="0">
            {move || output.with(|output| match output.as_ref().map(|image| &image.text) {
                None => view! { <JobProgress/> }.into_any(),
                Some(Ok(text)) if kind.get() == ImageKind::Transcript => view! { <pre>{text.clone()}</pre> }.into_any(),
                Some(Ok(svg)) => view! { <img alt=t!("share-preview") src=svg_data_url(svg)/> }.into_any(),
                Some(Err(error)) => view! { <p role="alert">{t!("share-image-failed", reason = error)}</p> }.into_any(),
            })}
        </div>
        <p class="hint">{move || if kind.get() == ImageKind::Animation { t!("share-animation-hint") } else { "" }}</p>
        <div class="dialog-foot">
            {move || (kind.get() == ImageKind::Sequence).then(|| view! { <CopyButton text=mermaid_text label=t!("share-copy-mermaid") is_outdated/> })}
            {move || match kind.get() {
                ImageKind::Transcript => view! {
                    <CopyButton text=transcript_text label=t!("share-copy") is_outdated/>
                    <button class="btn primary" data-act="SaveText" on:click=move |_| save("txt")>{t!("share-save-transcript")}</button>
                }
                .into_any(),
                kind => view! {
                    {(kind != ImageKind::Animation).then(|| view! { <button class="btn" data-act="SavePng" on:click=move |_| save("png")>{t!("share-save-png")}</button> })}
                    <button class="btn primary" data-act="SaveSvg" on:click=move |_| save("svg")>{t!("share-save-svg")}</button>
                }
                .into_any(),
            }}
        </div>
    }
}

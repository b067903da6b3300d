//! The Image tab, which exports the run as a still image, an animation, a GIF, a diagram or a transcript.

use super::base_url::BaseUrl;
use super::choices::Choices;
use super::gif::load_gif_panel;
use super::image_options::ImageOptions;
use super::moment::{Moment, MomentField};
use super::press_option::with_press_option;
use super::range_fields::RangeFields;
use super::run_links::{export_context, file_stem};
use crate::ui::browser::downloads::{download_url, svg_data_url};
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::scope::{spawn, spawn_for_app};
use crate::ui::features::image_export::embedded_font::EmbeddedFont;
use crate::ui::features::image_export::png_export::save_svg_as_png;
use crate::ui::features::image_export::style_sheets::AppStyles;
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyButton;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_formats::replay::replay_until;
use conclave_render::Theme;
use conclave_render::export::{
    ExportContext, ExportError, SpanKind, TimeSpan, export_animation, export_first_fitting, export_mermaid,
    export_sequence, export_snapshot, export_spacetime, export_steps, export_transcript,
};
use conclave_render::story::key_moment;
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

impl ImageKind {
    /// The word for it in file names and stored choices.
    fn id(self) -> &'static str {
        match self {
            ImageKind::Still => "still",
            ImageKind::Animation => "animation",
            ImageKind::Sequence => "sequence",
            ImageKind::SpaceTime => "space-time",
            ImageKind::Transcript => "transcript",
        }
    }

    fn span_kind(self) -> SpanKind {
        match self {
            ImageKind::Animation => SpanKind::Animation,
            ImageKind::SpaceTime => SpanKind::ToScale,
            _ => SpanKind::List,
        }
    }

    /// The still has the plain name, to which the Markdown snippet refers.
    fn file_name(self, session: Session, extension: &str) -> String {
        match self {
            ImageKind::Still => format!("{}.{extension}", file_stem(session)),
            kind => format!("{}-{}.{extension}", file_stem(session), kind.id()),
        }
    }
}

type SpanExport = fn(&Recording, TimeSpan, &ExportContext) -> Result<String, ExportError>;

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

/// The time span that was exported, and the result.
type Export = (TimeSpan, Result<String, ExportError>);

/// Stands in for the span of an image that has no time range.
const NO_SPAN: TimeSpan = TimeSpan { from: 0, to: 0 };

fn export_image(
    session: Session,
    recording: &Recording,
    kind: ImageKind,
    moment: Moment,
    context: &ExportContext,
) -> Export {
    let export: SpanExport = match kind {
        ImageKind::Still => return (NO_SPAN, export_still(session, recording, moment, context)),
        ImageKind::Animation => export_animation,
        ImageKind::Sequence => export_sequence,
        ImageKind::SpaceTime => export_spacetime,
        ImageKind::Transcript => export_transcript,
    };
    let Some((played, span)) = played_steps(session) else {
        return export_first_fitting(&moment.spans(recording, kind.span_kind()), &|span| {
            export(recording, span, context)
        });
    };
    if kind == ImageKind::Sequence
        && let Some(svg) = session.with_player(|player| export_steps(player, context))
    {
        return (span, Ok(svg));
    }
    (span, export(&played, span, context))
}

fn export_still(
    session: Session,
    recording: &Recording,
    moment: Moment,
    context: &ExportContext,
) -> Result<String, ExportError> {
    if !moment.is_key() {
        return Ok(session.with_sim(|sim| export_snapshot(sim, context)));
    }
    let at = recording.story_end().map_or_else(|| key_moment(recording), Ok)?;
    let player = replay_until(recording, SeekTarget::At(at))?;
    Ok(export_snapshot(player.sim(), context))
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
    // Returns `None` until the style sheets have loaded.
    let with_context = move |export: &dyn Fn(&ExportContext) -> Export| {
        sheets.with(|sheets| {
            let run = recording.read_value();
            let context =
                export_context(sheets.as_ref()?, session, &run, options.theme(), base_url.url.get(), shows_answers);
            Some(export(&ExportContext { image_size: options.size(), ..context }))
        })
    };
    let output = Memo::new(move |_| {
        with_context(&|context| export_image(session, &recording.read_value(), kind.get(), moment, context))
    });
    let shown_span = Signal::derive(move || output.with(|output| output.as_ref().map_or(NO_SPAN, |(span, _)| *span)));
    let mermaid_text = Signal::derive(move || {
        let (run, span) = played_steps(session).unwrap_or_else(|| (recording.get_value(), shown_span.get()));
        let mermaid = with_context(&|context| (span, export_mermaid(&run, span, context)));
        mermaid.map(|(_, text)| text.unwrap_or_else(|error| error.to_string())).unwrap_or_default()
    });
    let svg = move || output.with(|output| output.as_ref()?.1.clone().ok());
    let transcript_text = Signal::derive(move || svg().unwrap_or_default());
    let save_text = move |_| {
        if let Some(text) = svg() {
            let data_url = format!("data:text/plain;charset=utf-8,{}", js_sys::encode_uri_component(&text));
            download_url(&data_url, &kind.get().file_name(session, "txt"));
        }
    };
    let save_svg = move |_| {
        if let Some(svg) = svg() {
            download_url(&svg_data_url(&svg), &kind.get().file_name(session, "svg"));
        }
    };
    let save_png = move |_| {
        let tokens = sheets.with(|sheets| sheets.as_ref().map(|styles| styles.sheets().tokens.to_owned()));
        let (Some((svg, tokens)), name) = (svg().zip(tokens), kind.get().file_name(session, "png")) else { return };
        spawn_for_app(async move { save_svg_as_png(&EmbeddedFont::load(&tokens).await.add_to(&svg), name) });
    };
    view! {
        <div class="share-options">
            <MomentField moment is_still hidden=shows_steps/>
            <RangeFields range=moment.range shown=shown_span hidden=Signal::derive(move || is_still.get() || shows_steps.get())/>
            {options.theme_field(true, Signal::derive(move || kind.get() == ImageKind::Transcript))}
            {options.size_field(Signal::derive(move || !matches!(kind.get(), ImageKind::Still | ImageKind::Animation)))}
        </div>
        <p class="hint wrong" role="status">{move || moment.range.error()}</p>
        <div class="share-picture" role="group" aria-label=t!("share-preview") tabindex="0">
            {move || output.with(|output| match output.as_ref().map(|(_, result)| result) {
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

//! The Embed tab: options, a live preview and the snippet to paste.

use super::base_url::{BaseUrl, LocalUrlWarning};
use super::choices::{Choices, Select};
use super::embed_size::{EmbedSize, SizeFields};
use super::image_options::theme_options;
use super::run_links::default_embed;
use super::start_position::{EventField, StartPosition, start_options};
use crate::ui::browser::history::app_base_url;
use crate::ui::features::overlays::Overlays;
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyField;
use conclave_formats::embed::{EmbedConfig, SnippetFormat};
use conclave_formats::link::SharedRun;
use conclave_formats::url::{SharedTab, playback_parameters};
use conclave_text::messages::share_dialog;
use conclave_text::{format_instant, t};
use leptos::prelude::*;

/// The run without its `figure` section, because this tab's options are those of the full player. It shows the
/// logs if the user has opened them.
fn full_player_embed(session: Session) -> EmbedConfig {
    let (mut embed, mut link) = (default_embed(session), session.link());
    if let SharedRun::Single(recording) = &mut link.shared
        && recording.scenario.figure.take().is_some()
    {
        embed.run_query = format!("s={}", link.encode());
    }
    if untrack(|| Overlays::from_context().panels.shared_tabs()).contains(&SharedTab::Log) {
        embed.options.push(("tab", "log".into()));
    }
    embed
}

#[component]
pub fn EmbedTab(session: Session, base_url: BaseUrl) -> impl IntoView {
    let default_frame = StoredValue::new(full_player_embed(session));
    let choices = Choices::from_context();
    let start = StartPosition::new(session, "embed-start", "embed-event");
    let format_id = choices.for_all_runs("embed-format", String::new());
    let format =
        Memo::new(move |_| SnippetFormat::ALL.into_iter().find(|it| *format_id.read() == it.id()).unwrap_or_default());
    let size = EmbedSize::new();
    let stop = choices.for_this_run("embed-stop", String::new());
    let caption = choices.for_this_run("embed-caption", String::new());
    let typed_stop = move || stop.with(|typed| playback_parameters::parse_time(typed.trim()));
    let stop_time = move || typed_stop().filter(|&stop| stop > start.time());
    let is_stop_invalid = move || stop_time().is_none() && stop.with(|typed| !typed.trim().is_empty());
    let controls = choices.for_all_runs("embed-controls", String::from("full"));
    let theme = choices.for_all_runs("embed-theme", String::from("auto"));
    let locked = choices.for_all_runs("embed-lock", false);
    let autoplay = choices.for_all_runs("embed-autoplay", false);
    let looping = choices.for_this_run("embed-loop", false);
    let show_store = choices.for_all_runs("embed-store", true);
    let show_headline = choices.for_all_runs("embed-headline", true);
    let show_pseudocode = choices.for_all_runs("embed-pseudocode", false);
    let stop_hint = move || match (typed_stop(), stop_time()) {
        (Some(_), None) => t!("share-stop-too-early", ms = format_instant(start.time())),
        (None, _) if is_stop_invalid() => t!("share-stop-invalid").into(),
        (None, _) if looping.get() => t!("share-loop-needs-stop").into(),
        _ => String::new(),
    };
    let frame = Memo::new(move |_| {
        let (width, height) = size.pixels();
        let mut frame = EmbedConfig { width, height, base_url: base_url.url.get(), ..default_frame.get_value() };
        if let Some(caption) = Some(caption.get()).filter(|caption| !caption.trim().is_empty()) {
            frame.title = caption;
        }
        frame.options.extend(start.parameter(&frame.run_query).map(|moment| ("t", moment)));
        let mut add_option = |key: &'static str, value: String, default: &str| {
            if value != default && !value.is_empty() {
                frame.options.push((key, value));
            }
        };
        let end = stop_time();
        add_option("caption", caption.get().trim().chars().take(120).collect(), "");
        add_option("stop", end.map(playback_parameters::format_url_time).unwrap_or_default(), "");
        add_option("loop", if end.is_some() && looping.get() { "1".into() } else { String::new() }, "");
        add_option("controls", controls.get(), "full");
        add_option("theme", theme.get(), "auto");
        add_option("autoplay", if autoplay.get() { "1".into() } else { String::new() }, "");
        add_option("lock", if locked.get() { "1".into() } else { String::new() }, "");
        let shown = [(show_store.get(), "store"), (show_headline.get(), "say"), (show_pseudocode.get(), "code")];
        if shown.map(|(shown, _)| shown) != [true, true, false] {
            let list: Vec<&str> = shown.iter().filter(|(shown, _)| *shown).map(|(_, panel)| *panel).collect();
            // An empty list shows only the stage.
            frame.options.push(("show", if list.is_empty() { ",".into() } else { list.join(",") }));
        }
        frame
    });
    let snippet = Memo::new(move |_| frame.with(|frame| frame.snippet(format.get())));
    let control_options = vec![
        ("full", t!("share-controls-full")),
        ("minimal", t!("share-controls-minimal")),
        ("none", t!("share-controls-none")),
    ];
    let checkbox = |name: &'static str, test_id: &'static str, value: RwSignal<bool>| {
        view! {
            <label class="check"><input type="checkbox" data-act=test_id prop:checked=value on:change=move |event| value.set(event_target_checked(&event))/>{name}</label>
        }
    };
    let format_buttons = SnippetFormat::ALL.into_iter().zip(share_dialog::embed_formats()).map(|(option, name)| {
        let is_selected = move || format.get() == option;
        view! {
            <button class="chip-button" data-form=option.id() aria-pressed=move || is_selected().to_string() on:click=move |_| format_id.set(option.id().to_owned())>{name}</button>
        }
    });
    // Add `?preview`, because browsers refuse to load an iframe that has the same URL as its parent.
    let local_url = move |frame: &EmbedConfig| EmbedConfig { base_url: app_base_url(), ..frame.clone() }.embed_url();
    let preview_url = Memo::new(move |_| frame.with(local_url).replacen('#', "?preview#", 1));
    // Create a new iframe for each URL. Changing `src` during a load can leave it blank.
    let preview = move || {
        view! {
            <For each=move || [preview_url.get()] key=String::clone let:url>
                <iframe
                    title=t!("share-preview")
                    src=url
                    width=move || frame.with(|frame| frame.width.to_string())
                    height=move || frame.with(|frame| frame.height.to_string())
                ></iframe>
            </For>
        }
    };
    // Pages opened from `file:` URLs may not be allowed to load iframes.
    let is_file = app_base_url().starts_with("file:");
    view! {
        <div class="share-options">
            <div class="field">
                <Select label=t!("share-start-at") test_id="Start" options=start_options() value=start.mode/>
                <EventField start/>
            </div>
            <label class="field">{t!("share-stop-at")}
                <input class="pick seed-field" data-act="Stop" aria-invalid=move || is_stop_invalid().to_string() prop:value=stop on:change=move |event| stop.set(event_target_value(&event))/>
            </label>
            <label class="field">{t!("share-caption")}
                <input class="pick" data-act="Caption" maxlength="120" prop:value=caption on:change=move |event| caption.set(event_target_value(&event))/>
            </label>
            <SizeFields size/>
            <Select label=t!("share-controls") test_id="Controls" options=control_options value=controls/>
            <Select label=t!("share-theme") test_id="FrameTheme" options=theme_options() value=theme/>
        </div>
        <p class="hint wrong" role="status">{stop_hint}</p>
        <div class="checks">
            {checkbox(t!("share-lock-faults"), "Lock", locked)}
            {checkbox(t!("share-autoplay"), "Autoplay", autoplay)}
            {checkbox(t!("share-loop"), "Loop", looping)}
            {checkbox(t!("share-show-store"), "ShowStore", show_store)}
            {checkbox(t!("share-show-status"), "ShowSay", show_headline)}
            {checkbox(t!("share-show-pseudocode"), "ShowCode", show_pseudocode)}
        </div>
        <div class="chip-row" role="group" aria-label=t!("share-format")>{format_buttons.collect_view()}</div>
        <CopyField text=snippet label=share_dialog::tabs()[1] rows=5/>
        <LocalUrlWarning base_url/>
        <p class="hint">{move || if format.get() == SnippetFormat::Markdown { t!("share-markdown-hint") } else { "" }}</p>
        <h3>{t!("share-preview")}</h3>
        <div class="share-preview" role="group" aria-label=t!("share-preview") tabindex="0">
            <Show when=move || is_file fallback=preview><p class="hint">{t!("share-no-preview")}</p></Show>
        </div>
    }
}

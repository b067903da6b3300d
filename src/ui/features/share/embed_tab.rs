//! The Embed tab: options, a live preview and the snippet to paste.

use super::base_url::{BaseUrl, LocalUrlWarning};
use super::embed_size::{EmbedSize, SizeFields};
use super::run_links::default_embed;
use super::start_position::{EventField, StartMode, StartPosition};
use crate::ui::browser::history::app_base_url;
use crate::ui::session::Session;
use crate::ui::widgets::copy_button::CopyField;
use conclave_formats::embed::{EmbedConfig, SnippetFormat};
use conclave_formats::link::SharedRun;
use conclave_formats::url::playback_parameters;
use conclave_text::messages::share_dialog;
use conclave_text::t;
use leptos::prelude::*;

/// The run without its `figure` section, because this tab's options are those of the full player.
fn full_player_embed(session: Session) -> EmbedConfig {
    let (mut embed, mut link) = (default_embed(session), session.link());
    if let SharedRun::Single(recording) = &mut link.shared
        && recording.scenario.figure.take().is_some()
    {
        embed.run_query = format!("s={}", link.encode());
    }
    embed
}

#[component]
pub fn EmbedTab(session: Session, base_url: BaseUrl) -> impl IntoView {
    let default_frame = StoredValue::new(full_player_embed(session));
    let start = StartPosition::new(session);
    let format = RwSignal::new(SnippetFormat::Iframe);
    let size = EmbedSize::new();
    let stop = RwSignal::new(String::new());
    let caption = RwSignal::new(String::new());
    let stop_time = move || stop.with(|typed| playback_parameters::parse_time(typed.trim()));
    let is_stop_invalid = move || stop_time().is_none() && stop.with(|typed| !typed.trim().is_empty());
    let controls = RwSignal::new(String::from("full"));
    let theme = RwSignal::new(String::from("auto"));
    let (locked, autoplay, looping, show_store, show_headline) =
        (RwSignal::new(false), RwSignal::new(false), RwSignal::new(false), RwSignal::new(true), RwSignal::new(true));
    let show_pseudocode = RwSignal::new(false);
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
    let select = |name: &'static str,
                  test_id: &'static str,
                  options: [(&'static str, &'static str); 3],
                  value: RwSignal<String>| {
        let list = options.into_iter().map(|(id, label)| view! { <option value=id>{label}</option> }).collect_view();
        view! {
            <label class="field">{name}
                <select class="pick" data-act=test_id prop:value=value on:change=move |event| value.set(event_target_value(&event))>{list}</select>
            </label>
        }
    };
    let checkbox = |name: &'static str, test_id: &'static str, value: RwSignal<bool>| {
        view! {
            <label class="check"><input type="checkbox" data-act=test_id prop:checked=value on:change=move |event| value.set(event_target_checked(&event))/>{name}</label>
        }
    };
    let format_buttons = SnippetFormat::ALL.into_iter().zip(share_dialog::embed_formats()).map(|(option, name)| {
        let is_selected = move || format.get() == option;
        view! {
            <button class="chip-button" data-form=option.id() aria-pressed=move || is_selected().to_string() on:click=move |_| format.set(option)>{name}</button>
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
            <label class="field">{t!("share-start-at")}
                <select class="pick" data-act="Start" on:change=move |event| start.mode.set(match event_target_value(&event).as_str() {
                    "beginning" => StartMode::Beginning,
                    "event" => StartMode::Event,
                    _ => StartMode::Now,
                })>
                    <option value="here">{t!("share-start-now")}</option>
                    <option value="beginning">{t!("share-start-beginning")}</option>
                    <option value="event">{t!("share-start-event")}</option>
                </select>
                <EventField start/>
            </label>
            <label class="field">{t!("share-stop-at")}
                <input class="pick seed-field" data-act="Stop" aria-invalid=move || is_stop_invalid().to_string() prop:value=stop on:change=move |event| stop.set(event_target_value(&event))/>
            </label>
            <label class="field">{t!("share-caption")}
                <input class="pick" data-act="Caption" maxlength="120" prop:value=caption on:change=move |event| caption.set(event_target_value(&event))/>
            </label>
            <SizeFields size/>
            {select(t!("share-controls"), "Controls", [("full", t!("share-controls-full")), ("minimal", t!("share-controls-minimal")), ("none", t!("share-controls-none"))], controls)}
            {select(t!("share-theme"), "FrameTheme", [("auto", t!("share-theme-auto")), ("light", t!("share-theme-light")), ("dark", t!("share-theme-dark"))], theme)}
        </div>
        <p class="hint wrong" role="status">{move || if is_stop_invalid() { t!("share-stop-invalid") } else if looping.get() && stop_time().is_none() { t!("share-loop-needs-stop") } else { "" }}</p>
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

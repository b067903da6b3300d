//! Offers the finished figure as a Markdown code block, as HTML or as a GIF.

use super::draft::Draft;
use super::figure_job::FigureJob;
use super::preview::Preview;
use crate::ui::browser::loading::lazy_view::Lazy;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::features::share::background::{Background, JobProgress};
use crate::ui::features::share::base_url::{BaseUrl, LocalUrlWarning};
use crate::ui::features::share::gif::load_gif_panel;
use crate::ui::features::share::press_option::with_press_option;
use crate::ui::widgets::copy_button::CopyField;
use conclave_engine::playback::Recording;
use conclave_formats::figure_draft::code_block;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    CodeBlock,
    Html,
    Gif,
}

#[component]
pub fn Output(draft: Draft, base_url: BaseUrl, shows_answers: bool) -> impl IntoView {
    let format = RwSignal::new(Format::CodeBlock);
    let hosts_script = RwSignal::new(false);
    let text = draft.text();
    let is_outdated = Signal::derive(move || draft.is_settling());
    let formats = [
        (Format::CodeBlock, t!("authoring-format-code-block")),
        (Format::Html, t!("authoring-format-html")),
        (Format::Gif, t!("share-image-gif")),
    ];
    let chip = move |(option, name): (Format, &'static str)| {
        view! {
            <button class="chip-button" aria-pressed=move || (format.get() == option).to_string() on:click=move |_| format.set(option)>{name}</button>
        }
    };
    let gif_panel = move |figure: Recording| {
        let load = move || load_gif_panel(draft.session(), base_url, shows_answers, figure.clone());
        view! { <Lazy load/> }.into_any()
    };
    let content = move || {
        match format.get() {
        Format::CodeBlock => view! {
            <CopyField text=Signal::derive(move || code_block(&text.get())) label=t!("authoring-format-code-block") rows=4 is_outdated/>
            <p class="hint">{t!("authoring-code-block-hint")}</p>
        }
        .into_any(),
        Format::Html => view! { <HtmlOutput draft base_url hosts_script/> }.into_any(),
        // An edit replaces the panel, which would cancel an export that had just begun.
        Format::Gif if draft.is_settling() => view! { <JobProgress/> }.into_any(),
        Format::Gif => with_press_option(draft.figure().get(), Box::new(gif_panel)),
    }
    };
    let rewrites = move || draft.rewrite_notice().filter(|_| format.get() != Format::Gif);
    view! {
        <section class="author-output">
            <h3 id="author-formats">{t!("authoring-output")}</h3>
            <div class="chip-row" role="group" aria-labelledby="author-formats">{formats.map(chip)}</div>
            {move || rewrites().map(|notice| view! { <p class="hint" data-what="rewrites">{notice}</p> })}
            {content}
        </section>
    }
}

/// With `hosts_script`, the HTML loads the script from its own directory and has no link to the app.
#[component]
fn HtmlOutput(draft: Draft, base_url: BaseUrl, hosts_script: RwSignal<bool>) -> impl IntoView {
    let site = move || if hosts_script.get() { String::new() } else { base_url.url.get() };
    let (background, is_recording) = (Background::new(draft.session()), RwSignal::new(true));
    let (html, result) = (RwSignal::new(String::new()), RwSignal::new(None));
    render_effect(move || {
        let job = FigureJob { text: draft.text().get(), site: site(), moment: None };
        // `BaseUrl` has already rejected characters that could end the attribute.
        let script = format!("<script src=\"{}embed.js\" defer></script>", job.site);
        is_recording.set(true);
        background.start(job, move |figure| {
            result.set_if_changed(Some(figure.map(|it| html.set(format!("{script}\n\n{}\n", it.html)))));
            is_recording.set(false);
        });
    });
    let is_outdated = Signal::derive(move || draft.is_settling() || is_recording.get());
    let field = move || match result.get() {
        None => view! { <JobProgress/> }.into_any(),
        Some(Ok(())) => {
            view! { <CopyField text=html label=t!("authoring-format-html") rows=4 is_outdated/> }.into_any()
        }
        Some(Err(error)) => view! { <p class="hint wrong" role="alert">{error.0}</p> }.into_any(),
    };
    view! {
        {move || (!hosts_script.get()).then(|| view! { <LocalUrlWarning base_url/> })}
        {field}
        <div class="chip-row" class:gone=!Preview::is_available()>
            <label class="check">
                <input type="checkbox" prop:checked=hosts_script on:change=move |event| hosts_script.set(event_target_checked(&event))/>
                {t!("authoring-host-script")}
            </label>
            <a class="btn" href="embed.js" download="embed.js" on:click=move |_| hosts_script.set(true)>{t!("authoring-download-script")}</a>
        </div>
        <p class="hint">{move || if hosts_script.get() { t!("authoring-host-script-hint") } else { t!("authoring-html-hint") }}</p>
    }
}

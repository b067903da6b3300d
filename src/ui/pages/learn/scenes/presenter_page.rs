//! The contents of the presenter window: the notes, the expected answer, the next scene, the clock and the controls.
//!
//! It is written as HTML, because Leptos's type checks fail for the nodes of another window.

use super::presenter_clock::PresenterClock;
use super::previews::ScenePreviews;
use crate::ui::browser::downloads::svg_data_url;
use crate::ui::browser::listeners::add_listener;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_learn::scenes::{PlannedTime, Scene};
use conclave_render::model::escape_xml;
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use js_sys::Reflect;
use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{Document, Element, Event, KeyboardEvent};

const SKELETON: &str = r#"<main class="presenter">
<header><p id="position" role="status"></p><p class="presenter-clock"><b id="elapsed" role="timer"></b>
<span id="planned"></span><button class="btn quiet" id="restart"></button></p><button class="btn" id="back"></button>
<button class="btn" id="motion"></button><button class="btn primary" id="next"></button></header>
<section id="current"></section><section id="upcoming"></section></main>"#;

/// Makes `page` follow and control `player` until the current owner ends.
pub fn show(page: &Document, player: LessonPlayer, previews: ScenePreviews, locked: bool) {
    let Some(body) = page.body() else { return };
    copy_appearance(page);
    page.set_title(t!("presenter-title"));
    body.set_inner_html(SKELETON);
    bind(page, "position", move || escape_xml(&position(player)));
    bind(page, "current", move || player.scene(player.step()).as_ref().map(current_scene).unwrap_or_default());
    bind(page, "upcoming", move || next_scene(player.scene(player.step() + 1), previews));
    let clock = PresenterClock::resume(player.step());
    let seconds = Memo::new(move |_| clock.elapsed_seconds());
    let minute = Memo::new(move |_| seconds.get() / 60);
    bind(page, "elapsed", move || escape_xml(&elapsed(seconds.get())));
    bind(page, "planned", move || planned(player.planned_time(), minute.get()));
    bind(page, "restart", || escape_xml(t!("presenter-restart-clock")));
    bind(page, "back", || escape_xml(t!("learn-back")));
    bind(page, "motion", move || escape_xml(motion_label(player)));
    bind(page, "next", move || {
        escape_xml(if player.is_approaching() { t!("learn-skip-ahead") } else { t!("learn-next") })
    });
    disable_when(page, "back", move || player.step() == 0);
    disable_when(page, "next", move || player.step() >= player.last_step() && !player.is_approaching());
    add_listener(page, "click", move |event: Event| match target(&event).map(|it| it.id()).as_deref() {
        Some("back") if untrack(|| player.step()) > 0 => player.previous(),
        Some("restart") => clock.restart(),
        Some("motion") => toggle_playback(player),
        Some("next") => player.next(),
        _ => {}
    });
    add_listener(page, "keydown", move |event: KeyboardEvent| {
        let is_on_button = target(&event).is_some_and(|target| target.tag_name() == "BUTTON");
        match event.key().as_str() {
            _ if event.ctrl_key() || event.alt_key() || event.meta_key() => return,
            "PageDown" | "ArrowRight" => player.next(),
            "PageUp" | "ArrowLeft" => player.previous(),
            " " if !is_on_button => toggle_playback(player),
            "Escape" if !locked => player.toggle_free_play(),
            _ => return,
        }
        event.prevent_default();
    });
}

pub fn show_disconnected(page: &Document) {
    if let Some(body) = page.body() {
        body.set_inner_html(&format!(
            r#"<main class="presenter"><p>{}</p></main>"#,
            escape_xml(t!("presenter-disconnected"))
        ));
    }
}

/// Gives `page` this page's language, theme and style sheets.
fn copy_appearance(page: &Document) -> Option<()> {
    for name in ["lang", "data-theme"] {
        if let Some(value) = document().document_element()?.get_attribute(name) {
            page.document_element()?.set_attribute(name, &value).ok()?;
        }
    }
    let head = page.query_selector("head").ok()??;
    head.set_inner_html("");
    let sources = document().query_selector_all("meta[name=viewport],link[rel=stylesheet],head style").ok()?;
    for source in (0..sources.length()).filter_map(|index| sources.item(index)) {
        let copy: Element = source.clone_node_with_deep(true).ok()?.unchecked_into();
        // The property is an absolute URL, unlike the attribute.
        if let Some(url) = Reflect::get(&source, &"href".into()).ok()?.as_string() {
            copy.set_attribute("href", &url).ok()?;
        }
        head.append_child(&copy).ok()?;
    }
    Some(())
}

/// Keeps the element with this ID filled with `html`.
fn bind(page: &Document, id: &str, html: impl Fn() -> String + 'static) {
    let Some(element) = page.get_element_by_id(id) else { return };
    let html: Box<dyn Fn() -> String> = Box::new(html);
    Effect::new(move |_| element.set_inner_html(&html()));
}

/// Shows the button with this ID as disabled. It stays focusable, so that the keys keep working.
fn disable_when(page: &Document, id: &str, is_disabled: impl Fn() -> bool + 'static) {
    let Some(button) = page.get_element_by_id(id) else { return };
    Effect::new(move |_| drop(button.set_attribute("aria-disabled", &is_disabled().to_string())));
}

fn target(event: &Event) -> Option<Element> {
    event.target().map(JsCast::unchecked_into)
}

fn toggle_playback(player: LessonPlayer) {
    if untrack(|| player.mode()) == LessonMode::Free {
        player.session().toggle_playback()
    } else {
        player.toggle_motion()
    }
}

fn motion_label(player: LessonPlayer) -> &'static str {
    match player.mode() {
        _ if player.is_moving() => t!("playback-pause"),
        LessonMode::Held => t!("learn-replay"),
        _ => t!("playback-play"),
    }
}

fn position(player: LessonPlayer) -> String {
    t!("scenes-position", number = player.step() + 1, total = player.step_count())
}

fn elapsed(seconds: u64) -> String {
    t!("presenter-elapsed", time = format!("{}:{:02}", seconds / 60, seconds % 60))
}

/// The planned minutes of the current scene, and by how many the talk has overrun them at the elapsed `minute`.
fn planned(time: Option<PlannedTime>, minute: u64) -> String {
    let Some(PlannedTime { from, until, total }) = time else { return String::new() };
    let plan = escape_xml(&t!("presenter-planned", from, until, total));
    if minute <= until {
        return plan;
    }
    format!("{plan} <strong>{}</strong>", escape_xml(&t!("presenter-behind", minutes = minute - until)))
}

/// A heading and a paragraph, or nothing if `body` is empty.
fn passage(heading: &str, body: &str) -> String {
    if body.is_empty() { String::new() } else { format!("<h2>{}</h2><p>{}</p>", escape_xml(heading), escape_xml(body)) }
}

fn title(scene: &Scene) -> &str {
    match scene.heading() {
        ("", "") => t!("presenter-untitled"),
        ("", title) | (title, _) => title,
    }
}

fn current_scene(scene: &Scene) -> String {
    let notes = if scene.notes.is_empty() { t!("presenter-no-notes") } else { &scene.notes };
    [
        format!("<h1>{}</h1>", escape_xml(title(scene))),
        passage(t!("lecture-notes"), notes),
        passage(t!("scenes-question"), &scene.question),
        passage(t!("lecture-answer"), &scene.answer),
    ]
    .concat()
}

fn next_scene(scene: Option<Scene>, previews: ScenePreviews) -> String {
    let Some(scene) = scene else { return passage(t!("presenter-next"), t!("presenter-last")) };
    let mut html = passage(t!("presenter-next"), title(&scene));
    previews.track_readiness();
    if let Some(Ok(preview)) = previews.draw(&scene) {
        html += &format!(
            r#"<img src="{}" alt="{}">"#,
            escape_xml(&svg_data_url(&preview.picture)),
            escape_xml(&preview.alt_text)
        );
    }
    html
}

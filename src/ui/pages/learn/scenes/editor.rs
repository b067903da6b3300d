//! The scene list editor.

use super::bundled::{BundledScenes, bundled_payload};
use super::editor_row::SceneRow;
use super::export::ExportSection;
use super::import::ImportForm;
use super::list::SceneList;
use super::previews::ScenePreviews;
use crate::ui::browser::downloads::download;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::saved_scenes;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_learn::scenes::{MAX_TITLE_CHARS, Scene, Scenes, parse_scenes};
use conclave_text::messages::scenes;
use conclave_text::t;
use leptos::prelude::*;
use std::convert::Infallible;

#[component]
pub fn SceneEditorPage(player: LessonPlayer) -> impl IntoView {
    // Leave presentation mode when returning from a presentation.
    Preferences::from_context().present(false);
    let stored = saved_scenes::load().unwrap_or_default();
    let text = stored.clone();
    let parse = move || match text.is_empty() {
        true => Ok::<_, Infallible>(Ok(Scenes::default())),
        false => Ok(parse_scenes(&text)),
    };
    render_loaded(load_local(parse), move |parsed| match parsed {
        Ok(scenes) => view! { <SceneEditor list=SceneList::new(scenes, stored.clone()) player/> }.into_any(),
        Err(errors) => view! { <UnreadableScenes reason=errors[0].to_string() stored=stored.clone()/> }.into_any(),
    })
}

/// Shown when the stored scenes can't be parsed. The user can export the raw data before deleting it.
#[component]
fn UnreadableScenes(reason: String, stored: String) -> impl IntoView {
    let stored = StoredValue::new(stored);
    let is_deleted = RwSignal::new(false);
    let on_export = move |_| drop(download(scenes::FILE_NAME, &stored.read_value(), "application/json"));
    let toggle_deletion = move |_| {
        if !is_deleted.get_untracked() {
            saved_scenes::clear();
        } else if saved_scenes::load().is_none() {
            saved_scenes::save(&stored.read_value());
        }
        is_deleted.set(saved_scenes::load().is_none());
    };
    let delete_label = move || if is_deleted.get() { t!("scenes-undo") } else { t!("scenes-delete") };
    view! {
        <article class="learn-paper">
            <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
            <h1>{t!("scenes-title")}</h1>
            <p role="alert">{t!("scenes-unreadable-label")}{reason}</p>
            <div class="go">
                <button class="btn" data-act="Save" on:click=on_export>{t!("scenes-export-raw")}</button>
                <button class="btn quiet" data-act="Erase" on:click=toggle_deletion>{delete_label}</button>
                <Show when=move || is_deleted.get()>
                    <button class="btn primary" on:click=|_| drop(location().reload())>{t!("scenes-start-empty")}</button>
                </Show>
            </div>
        </article>
    }
}

#[component]
fn SceneEditor(list: SceneList, player: LessonPlayer) -> impl IntoView {
    let preferences = Preferences::from_context();
    let previews = ScenePreviews::new(preferences.theme.get_untracked());
    let is_empty = Memo::new(move |_| list.with_scenes(|list| list.scenes.is_empty()));
    let rows = move || {
        let scenes = list.layout().scenes;
        let count = scenes.len();
        let render_row = |(index, scene): (usize, Scene)| view! { <SceneRow list index count scene previews/> };
        view! { <ol class="scene-rows">{scenes.into_iter().enumerate().map(render_row).collect_view()}</ol> }
    };
    let bundled = bundled_payload().map(|payload| view! { <BundledScenes payload list/> });
    let has_bundled = bundled.is_some();
    let render_instructions = || {
        let step = |step: &'static str| view! { <li>{step}</li> };
        view! {
            <h2>{t!("scenes-first")}</h2>
            <ol class="states">{scenes::getting_started().map(step).into_iter().collect_view()}</ol>
            <p class="go"><a class="btn primary" href="#/play/raft">{t!("scenes-go-to-play")}</a></p>
        }
    };
    // Browsers only allow full screen on a click.
    let on_present = move |_| preferences.present(true);
    view! {
        <article class="learn-paper scenes">
            <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
            <h1>{t!("scenes-title")}</h1>
            <p class="lead">{t!("scenes-intro")}</p>
            <Show when=saved_scenes::has_unsaved><p class="unsaved-warning" role="alert">{t!("scenes-not-saved")}</p></Show>
            {bundled}
            {move || (is_empty.get() && !has_bundled).then(render_instructions)}
            <div class:away=is_empty>
                <label class="field"><span class="field-name">{t!("scenes-lesson-title")}</span>
                    <input class="pick" type="text" data-act="Title" maxlength=MAX_TITLE_CHARS prop:value=move || list.layout().title on:input=move |event| list.set_title(event_target_value(&event))/>
                </label>
                <div class="go">
                    <a class="btn primary" data-act="Present" href="#/learn/scenes/1" on:click=on_present>{t!("scenes-present")}</a>
                    <a class="btn" data-act="Handout" href="#/learn/scenes/handout">{t!("scenes-handout")}</a>
                </div>
                <p class="hint">{t!("scenes-present-hint")}</p>
            </div>
            <p class="said" role="status">
                {move || list.status()}" "
                {move || list.can_undo().then(|| view! { <button class="linkish" data-act="Undo" on:click=move |_| list.undo()>{t!("scenes-undo")}</button> })}
            </p>
            {rows}
            <p class="hint" class:away=is_empty>{t!("scenes-add-more-hint")}</p>
            <ImportForm list/>
            <div class:away=is_empty><ExportSection list session=player.session()/></div>
            <p class="hint">{t!("scenes-privacy")}</p>
        </article>
    }
}

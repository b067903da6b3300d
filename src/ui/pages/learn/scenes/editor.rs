//! The scene list editor. Every change is saved immediately.

use super::bundled::{BundledScenes, bundled_payload};
use super::editor_row::SceneRow;
use super::export::ExportSection;
use super::import::ImportForm;
use super::previews::ScenePreviews;
use crate::ui::browser::downloads::download;
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::saved_scenes;
use crate::ui::pages::learn::content_loader::{load_local, render_loaded};
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_learn::scenes::{MAX_SCENES, MAX_TITLE_CHARS, Scene, Scenes, parse_scenes};
use conclave_text::messages::scenes;
use conclave_text::t;
use leptos::prelude::*;
use std::convert::Infallible;

/// A copyable handle to the scenes being edited: captioned moments of runs, which are presented like slides.
#[derive(Clone, Copy, Default)]
pub struct SceneList {
    scenes: RwSignal<Scenes>,
    /// Incremented when the rows must be rebuilt. Typing in a row doesn't change it.
    revision: RwSignal<u32>,
    /// The earlier list of scenes (captioned moments of runs) that `undo` restores, if any.
    undo_state: RwSignal<Option<Scenes>>,
    status: RwSignal<String>,
    /// The stored text as this tab last read or wrote it.
    stored: StoredValue<Option<String>>,
}

impl SceneList {
    fn new(scenes: Scenes, stored: String) -> Self {
        Self { scenes: RwSignal::new(scenes), stored: StoredValue::new(Some(stored)), ..Self::default() }
    }

    pub fn with_scenes<R>(&self, read: impl FnOnce(&Scenes) -> R) -> R {
        self.scenes.with(read)
    }

    fn save(&self) {
        let text = self.scenes.with_untracked(Scenes::to_json);
        if saved_scenes::save(&text) {
            self.stored.set_value(Some(text));
        } else {
            self.status.set(t!("scenes-storage-unavailable").into());
        }
    }

    /// Edits one scene in place, without rebuilding the rows.
    pub fn edit(&self, index: usize, change: impl FnOnce(&mut Scene)) {
        self.scenes.update(|list| list.scenes.get_mut(index).map(change).unwrap_or_default());
        self.save();
    }

    /// Adds, removes or reorders scenes through `change`, as one undoable edit. Shows `message` as the status.
    pub fn restructure(&self, message: String, change: impl FnOnce(&mut Scenes)) {
        self.undo_state.set(Some(self.scenes.get_untracked()));
        self.scenes.update(change);
        self.status.set(message);
        self.save();
        self.revision.update(|revision| *revision += 1);
    }

    /// Appends imported scenes, unless the list would exceed `MAX_SCENES`.
    pub fn append(&self, imported: Scenes) {
        if self.scenes.with_untracked(|list| list.scenes.len() + imported.scenes.len() > MAX_SCENES) {
            return self.status.set(t!("scenes-limit-reached").into());
        }
        self.restructure(t!("scenes-imported", count = imported.scenes.len()), |list| {
            if list.title.is_empty() {
                list.title = imported.title;
            }
            list.scenes.extend(imported.scenes);
        });
    }

    fn undo(&self) {
        if let Some(previous) = self.undo_state.get_untracked() {
            self.restructure(String::new(), |list| *list = previous);
            self.undo_state.set(None);
        }
    }
}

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
    let on_export = move |_| drop(download(scenes::FILE_NAME, &stored, "application/json"));
    let on_delete = move |_| {
        saved_scenes::clear();
        let _ = window().location().reload();
    };
    view! {
        <article class="learn-paper">
            <p class="crumb"><a href="#/learn">{t!("learn-title")}</a></p>
            <h1>{t!("scenes-title")}</h1>
            <p role="alert">{t!("scenes-unreadable-label")}{reason}</p>
            <div class="go">
                <button class="btn" data-act="Save" on:click=on_export>{t!("scenes-export-raw")}</button>
                <button class="btn quiet" data-act="Erase" on:click=on_delete>{t!("scenes-delete")}</button>
            </div>
        </article>
    }
}

#[component]
fn SceneEditor(list: SceneList, player: LessonPlayer) -> impl IntoView {
    let preferences = Preferences::from_context();
    let previews = ScenePreviews::new(preferences.theme.get_untracked());
    // Pick up changes made in other tabs.
    Effect::new(move |_| {
        let stored = saved_scenes::watch();
        if stored != list.stored.get_value()
            && let Some(Ok(scenes)) = stored.as_deref().map(parse_scenes)
        {
            list.stored.set_value(stored);
            list.scenes.set(scenes);
            // Undoing an earlier edit would also discard the other tab's.
            list.undo_state.set(None);
            list.revision.update(|revision| *revision += 1);
        }
    });
    let is_empty = Memo::new(move |_| list.scenes.with(|list| list.scenes.is_empty()));
    let rows = move || {
        list.revision.track();
        let scenes = list.scenes.with_untracked(|list| list.scenes.clone());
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
            {bundled}
            {move || (is_empty.get() && !has_bundled).then(render_instructions)}
            <div class:away=is_empty>
                <label class="field"><span class="field-name">{t!("scenes-lesson-title")}</span>
                    <input class="pick" type="text" data-act="Title" maxlength=MAX_TITLE_CHARS prop:value=move || { list.revision.track(); list.scenes.with_untracked(|list| list.title.clone()) } on:input=move |event| {
                        list.scenes.update(|list| list.title = event_target_value(&event));
                        list.save();
                    }/>
                </label>
                <div class="go">
                    <a class="btn primary" data-act="Present" href="#/learn/scenes/1" on:click=on_present>{t!("scenes-present")}</a>
                    <a class="btn" data-act="Handout" href="#/learn/scenes/handout">{t!("scenes-handout")}</a>
                </div>
                <p class="hint">{t!("scenes-present-hint")}</p>
            </div>
            <p class="said" role="status">
                {list.status}" "
                {move || list.undo_state.with(Option::is_some).then(|| view! { <button class="linkish" data-act="Undo" on:click=move |_| list.undo()>{t!("scenes-undo")}</button> })}
            </p>
            {rows}
            <p class="hint" class:away=is_empty>{t!("scenes-add-more-hint")}</p>
            <ImportForm list/>
            <div class:away=is_empty><ExportSection list session=player.session()/></div>
            <p class="hint">{t!("scenes-privacy")}</p>
        </article>
    }
}

//! Stores the user's scenes in local storage. They never leave the browser.

use crate::ui::browser::storage::{Area, leave_guard, saved_work, storage_key, tab_work};
use crate::ui::session::Session;
use conclave_learn::scenes::{
    MAX_SCENES, MergeError, Scene, Scenes, append_scene, merge_scenes, with_concurrent_scenes,
};
use conclave_text::t;
use leptos::prelude::*;

const STORAGE_KEY: &str = storage_key!("scenes");
/// While this tab has unsaved scenes, holds the saved ones that they are based on.
const BASE_KEY: &str = storage_key!("base-of-scenes");

pub fn load() -> Option<String> {
    let saved = Area::Local.get(STORAGE_KEY);
    let Some(own) = saved_work::unsaved(STORAGE_KEY) else { return saved };
    Some(with_concurrent_scenes(&own, &tab_work::read(BASE_KEY).unwrap_or_default(), &saved.unwrap_or_default()))
}

/// Loads the scenes, and reruns the calling effect whenever they change.
pub fn watch() -> Option<String> {
    saved_work::track(STORAGE_KEY);
    load()
}

/// Saves the serialized scenes. Returns false if only this tab has them.
pub fn save(text: &str) -> bool {
    let is_saved = saved_work::write(STORAGE_KEY, text);
    let base = Area::Local.get(STORAGE_KEY).filter(|_| !is_saved);
    tab_work::write(BASE_KEY, base.as_deref());
    leave_guard::release(BASE_KEY);
    is_saved
}

/// Whether closing the tab would lose a change. Tracks the answer.
pub fn has_unsaved() -> bool {
    saved_work::has_unsaved(STORAGE_KEY)
}

/// Records that the user has the scenes in a file, so that closing the tab can't lose them.
pub fn mark_exported() {
    leave_guard::release(STORAGE_KEY);
}

/// Appends `scenes` to the user's scenes, which are unchanged if this fails. Returns what `save` does.
pub fn append(scenes: &Scenes) -> Result<bool, MergeError> {
    Ok(save(&merge_scenes(&load().unwrap_or_default(), scenes)?.to_json()))
}

pub fn clear() {
    saved_work::remove(STORAGE_KEY);
}

/// Pauses the run and appends the current moment as a scene, with the headline as its caption.
pub fn add_current_moment(session: Session, caption: Option<String>) {
    session.pause();
    let headline = || session.headline().with_untracked(|headline| format!("{}\n{}", headline.title, headline.details));
    let scene = Scene::new(session.link(), caption.unwrap_or_else(headline));
    let updated = match load() {
        None => Some((Scenes { title: String::new(), scenes: vec![scene] }.to_json(), 1)),
        Some(text) => append_scene(&text, &scene),
    };
    session.show_notice(match updated {
        Some((_, count)) if count > MAX_SCENES => t!("scenes-limit-reached").into(),
        Some((text, count)) if save(&text) => t!("scenes-added", count),
        Some(_) => t!("scenes-not-saved").into(),
        None => t!("scenes-storage-unreadable").into(),
    });
}

//! The scenes being edited. Every change is saved immediately.

use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::features::saved_scenes;
use conclave_learn::scenes::{MergeError, Scene, Scenes, parse_scenes};
use conclave_state::scene_history::SceneHistory;
use leptos::prelude::*;

const HISTORY_KEY: &str = storage_key!("undo-scenes");

#[derive(Clone, Copy)]
pub struct SceneList {
    scenes: RwSignal<Scenes>,
    /// Notified when the rows must be rebuilt, which typing in a row doesn't require.
    layout: Trigger,
    history: RwSignal<SceneHistory>,
    /// Why the latest change failed.
    error: RwSignal<Option<MergeError>>,
    /// The stored text as this tab last read or wrote it.
    stored: StoredValue<String>,
}

impl SceneList {
    /// Follows changes from other tabs until the current owner ends. `stored` is the text of `scenes`.
    pub fn new(scenes: Scenes, stored: String) -> SceneList {
        let list = SceneList {
            scenes: RwSignal::new(scenes),
            layout: Trigger::new(),
            history: RwSignal::new(SceneHistory::parse(&Area::Session.get(HISTORY_KEY).unwrap_or_default())),
            error: RwSignal::new(None),
            stored: StoredValue::new(stored),
        };
        Effect::new(move |_| list.follow(saved_scenes::watch().unwrap_or_default()));
        list
    }

    fn follow(self, stored: String) {
        if stored != *self.stored.read_value()
            && let Ok(scenes) = parse_scenes(&stored)
        {
            self.stored.set_value(stored);
            self.scenes.set(scenes);
            self.layout.notify();
        }
    }

    pub fn with_scenes<R>(self, read: impl FnOnce(&Scenes) -> R) -> R {
        self.scenes.with(read)
    }

    /// The scenes, tracking every change except for typing in this tab.
    pub fn layout(self) -> Scenes {
        self.layout.track();
        self.scenes.get_untracked()
    }

    pub fn status(self) -> Option<String> {
        self.error.get().map(|error| error.to_string()).or_else(|| self.history.read().describe_latest())
    }

    pub fn can_undo(self) -> bool {
        self.history.read().describe_latest().is_some()
    }

    pub fn set_title(self, title: String) {
        self.scenes.write().title = title;
        self.save();
    }

    /// Edits one scene in place, without rebuilding the rows.
    pub fn edit(self, index: usize, change: impl FnOnce(&mut Scene)) {
        self.scenes.update(|list| list.scenes.get_mut(index).map(change).unwrap_or_default());
        self.save();
    }

    pub fn swap(self, index: usize, other: usize) {
        self.scenes.write().scenes.swap(index, other);
        self.layout.notify();
        self.save();
    }

    pub fn remove(self, index: usize) {
        self.restructure(|history, list| {
            history.remove(list, index);
            Ok(())
        });
    }

    pub fn append(self, imported: Scenes) {
        self.restructure(|history, list| history.import(list, imported));
    }

    pub fn undo(self) {
        self.restructure(SceneHistory::undo);
    }

    fn restructure(self, change: impl FnOnce(&mut SceneHistory, &mut Scenes) -> Result<(), MergeError>) {
        let result = change(&mut self.history.write(), &mut self.scenes.write());
        self.error.set(result.err());
        self.layout.notify();
        self.save();
        Area::Session.set(HISTORY_KEY, &self.history.read_untracked().to_json());
    }

    fn save(self) {
        // Another tab, with a newer release, may have saved scenes that this one can't read.
        let is_unreadable = |stored: String| stored != *self.stored.read_value() && parse_scenes(&stored).is_err();
        if saved_scenes::load().is_some_and(is_unreadable) {
            return self.error.set(Some(MergeError::Unreadable));
        }
        let text = self.scenes.with_untracked(Scenes::to_json);
        saved_scenes::save(&text);
        self.stored.set_value(text);
    }
}

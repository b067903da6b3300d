//! Undoes removals and imports in the scene editor. Undoing one keeps every edit that was made since, in any tab.

use conclave_learn::scene_import::parse_url_payload;
use conclave_learn::scenes::{MAX_SCENES, MergeError, Scene, Scenes};
use conclave_text::t;
use serde::{Deserialize, Serialize};

/// Scenes are encoded as in a URL.
#[derive(Clone, Serialize, Deserialize)]
enum Change {
    Removed { index: usize, scene: String },
    Imported { count: usize, scenes: String },
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub struct SceneHistory(Vec<Change>);

impl SceneHistory {
    pub fn parse(text: &str) -> SceneHistory {
        serde_json::from_str(text).unwrap_or_default()
    }

    pub fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Describes the change that `undo` would take back.
    pub fn describe_latest(&self) -> Option<String> {
        Some(match *self.0.last()? {
            Change::Removed { .. } => t!("scenes-removed").into(),
            Change::Imported { count, .. } => t!("scenes-imported", count),
        })
    }

    pub fn remove(&mut self, list: &mut Scenes, index: usize) {
        let scene = Scenes { title: String::new(), scenes: vec![list.scenes.remove(index)] }.to_url_payload();
        self.0.push(Change::Removed { index, scene });
    }

    /// Appends `imported`. Its title applies only if the list has none.
    ///
    /// # Errors
    /// The list would exceed `MAX_SCENES`.
    pub fn import(&mut self, list: &mut Scenes, imported: Scenes) -> Result<(), MergeError> {
        let count = imported.scenes.len();
        if list.scenes.len() + count > MAX_SCENES {
            return Err(MergeError::TooMany);
        }
        let title = if list.title.is_empty() { imported.title } else { String::new() };
        list.title += &title;
        list.scenes.extend_from_slice(&imported.scenes);
        self.0.push(Change::Imported { count, scenes: Scenes { title, scenes: imported.scenes }.to_url_payload() });
        Ok(())
    }

    /// Takes back the latest change. An imported scene or title stays if it has been edited.
    ///
    /// # Errors
    /// The list has no room for the removed scene.
    pub fn undo(&mut self, list: &mut Scenes) -> Result<(), MergeError> {
        match self.0.last() {
            Some(Change::Removed { .. }) if list.scenes.len() >= MAX_SCENES => return Err(MergeError::TooMany),
            Some(Change::Removed { index, scene }) => {
                let index = list.scenes.len().min(*index);
                list.scenes.splice(index..index, decode(scene).scenes);
            }
            Some(Change::Imported { scenes, .. }) => {
                let imported = decode(scenes);
                imported.scenes.iter().for_each(|scene| remove_last(list, scene));
                if list.title == imported.title {
                    list.title.clear();
                }
            }
            None => {}
        }
        self.0.pop();
        Ok(())
    }
}

fn remove_last(list: &mut Scenes, scene: &Scene) {
    if let Some(index) = list.scenes.iter().rposition(|other| other == scene) {
        list.scenes.remove(index);
    }
}

fn decode(payload: &str) -> Scenes {
    parse_url_payload(payload).unwrap_or_default()
}

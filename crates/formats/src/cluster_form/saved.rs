//! Saves a form that the user hasn't submitted, so that it survives a reload.

use super::{ClusterForm, Entry, FormInput, PATRONI_MODES, PATRONI_NODE_SETTINGS, SettingId};
use crate::Setup;
use crate::link::ShareLink;
use conclave_engine::sim::{NodeSet, ProcessId, Value};
use serde::de::Error;
use serde::{Deserialize, Deserializer, Serialize};

#[derive(Serialize, Deserialize)]
#[serde(remote = "ProcessId")]
pub(super) enum SavedProcess {
    Node(u8),
    Server(u8),
    Store,
}

pub(super) fn read_setting_id<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SettingId, D::Error> {
    let id = String::deserialize(deserializer)?;
    PATRONI_MODES.into_iter().chain(PATRONI_NODE_SETTINGS).find(|known| *known == id).ok_or(D::Error::custom(id))
}

#[derive(Serialize, Deserialize)]
struct SavedForm {
    /// The setup that the form started from, and the one that it has since changed it to, as links.
    origin: String,
    base: String,
    /// Each field's text, and its state if it is a checkbox.
    entries: Vec<(FormInput, String, Option<bool>)>,
    regions: Vec<u32>,
    marked_nodes: Vec<u32>,
}

impl ClusterForm {
    /// Serializes this form, which the user has edited from `origin`, and the nodes that they have marked beside it.
    pub fn save(&self, origin: &ClusterForm, marked_nodes: &[NodeSet]) -> String {
        let entries = self.entries.iter().map(|(&input, entry)| (input, entry.text.clone(), entry.checkbox()));
        let saved = SavedForm {
            origin: origin.base_link(),
            base: self.base_link(),
            entries: entries.collect(),
            regions: self.regions.iter().map(|nodes| nodes.bits()).collect(),
            marked_nodes: marked_nodes.iter().map(|nodes| nodes.bits()).collect(),
        };
        serde_json::to_string(&saved).unwrap_or_default()
    }

    /// The form and the marked nodes in a text from `save`, if it was edited from this form.
    pub fn restore(&self, text: &str) -> Option<(ClusterForm, Vec<NodeSet>)> {
        let saved = serde_json::from_str(text).ok().filter(|saved: &SavedForm| saved.origin == self.base_link())?;
        let scenario = ShareLink::parse(&saved.base).ok()?.scenarios()[0].clone();
        let base = if saved.base == saved.origin { self.base.clone() } else { Setup::from_scenario(scenario) };
        let mut form = ClusterForm { base, ..self.clone() };
        let entry = |(input, text, checkbox): (FormInput, String, Option<bool>)| {
            // A value from a scenario file may be outside the range that the form accepts.
            let unchanged = self.entries.get(&input).filter(|old| old.text == text && old.checkbox() == checkbox);
            let typed =
                || Entry { value: checkbox.map(Value::Bool).or_else(|| form.parse(input, &text)), text: text.clone() };
            (input, unchanged.cloned().unwrap_or_else(typed))
        };
        form.entries = saved.entries.into_iter().map(entry).collect();
        form.regions = saved.regions.into_iter().map(NodeSet::from_bits).collect();
        Some((form, saved.marked_nodes.into_iter().map(NodeSet::from_bits).collect()))
    }

    fn base_link(&self) -> String {
        ShareLink::from_recording(self.base.recording(), 0).encode()
    }
}

impl Entry {
    fn checkbox(&self) -> Option<bool> {
        if let Some(Value::Bool(is_checked)) = self.value { Some(is_checked) } else { None }
    }
}

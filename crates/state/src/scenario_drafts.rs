//! The texts that were typed in "Edit as text". A draft ends only when it is applied or edited away.

use conclave_engine::playback::Recording;
use conclave_formats::document::{format_scenario_yaml, parse_scenario};

/// The `run` of a draft that the editor shows only on request.
const SET_ASIDE: &str = "";

/// How many applied texts outlast their tabs.
const MAX_APPLIED_TEXTS: usize = 20;

struct Draft {
    text: String,
    /// The run that was open when the text was typed, as a generated scenario file.
    run: String,
}

/// Oldest first. Each run has at most one.
#[derive(Default)]
pub struct ScenarioDrafts(Vec<Draft>);

impl ScenarioDrafts {
    /// Reads the text from `serialize`.
    pub fn restore(serialized: &str) -> ScenarioDrafts {
        let fields: Vec<String> = serde_json::from_str(serialized).unwrap_or_default();
        let draft = |[text, run]: &[String; 2]| Draft { text: text.clone(), run: in_current_spelling(run) };
        ScenarioDrafts(fields.as_chunks::<2>().0.iter().map(draft).collect())
    }

    /// Lets `bring_back` reach the texts in `applied`, which is a result of `add_applied_text`.
    pub fn with_applied(mut self, applied: &str) -> ScenarioDrafts {
        let mut texts: Vec<String> = serde_json::from_str(applied).unwrap_or_default();
        texts.retain(|text| self.0.iter().all(|draft| draft.text != *text));
        self.0.splice(..0, texts.into_iter().map(|text| Draft { text, run: SET_ASIDE.into() }));
        self
    }

    /// A JSON list in which each text is followed by its run. `None` if there are no drafts.
    pub fn serialize(&self) -> Option<String> {
        let fields: Vec<&String> = self.0.iter().flat_map(|draft| [&draft.text, &draft.run]).collect();
        serde_json::to_string(&fields).ok().filter(|_| !fields.is_empty())
    }

    /// The draft that was typed while `run` was open.
    pub fn of(&self, run: &Recording) -> Option<&str> {
        Some(&self.0[self.position(run)?].text)
    }

    /// Whether there is a draft that differs from the text in the editor.
    pub fn has_other_than(&self, shown: &str) -> bool {
        self.0.iter().any(|draft| draft.text != shown)
    }

    /// Whether there is a draft that the user has neither applied nor discarded.
    pub fn has_pending(&self) -> bool {
        self.0.iter().any(|draft| draft.run != SET_ASIDE)
    }

    /// Replaces the draft of `run`. `None` means that the editor shows the run's own text.
    pub fn set(&mut self, run: &Recording, text: Option<String>) {
        if let Some(index) = self.position(run) {
            self.0.remove(index);
        }
        if let Some(text) = text {
            self.push(Draft { text, run: format_scenario_yaml(run) });
        }
    }

    /// Takes the draft of `run` out of the editor. `bring_back` can still reach it.
    pub fn set_aside(&mut self, run: &Recording) {
        if let Some(index) = self.position(run) {
            let draft = self.0.remove(index);
            self.keep(draft.text);
        }
    }

    /// Adds a text that `bring_back` can reach.
    pub fn keep(&mut self, text: String) {
        self.push(Draft { text, run: SET_ASIDE.into() });
    }

    /// Makes the latest draft other than `shown` the draft of `run`. Repeated calls go through all drafts in turn.
    pub fn bring_back(&mut self, run: &Recording, shown: &str) {
        let Some(index) = self.0.iter().rposition(|draft| draft.text != shown) else { return };
        let chosen = self.0.remove(index);
        if let Some(index) = self.position(run) {
            let replaced = self.0.remove(index);
            self.0.insert(0, Draft { run: SET_ASIDE.into(), ..replaced });
        }
        self.set(run, Some(chosen.text));
    }

    fn push(&mut self, draft: Draft) {
        self.0.retain(|other| other.run != SET_ASIDE || other.text != draft.text);
        self.0.push(draft);
    }

    fn position(&self, run: &Recording) -> Option<usize> {
        let run = format_scenario_yaml(run);
        self.0.iter().position(|draft| draft.run == run)
    }
}

/// Adds `text` to the JSON list `applied`, which has the latest texts that any tab has applied.
pub fn add_applied_text(applied: &str, text: &str) -> String {
    let mut texts: Vec<String> = serde_json::from_str(applied).unwrap_or_default();
    texts.retain(|other| other != text);
    texts.push(text.into());
    serde_json::to_string(&texts[texts.len().saturating_sub(MAX_APPLIED_TEXTS)..]).unwrap_or_default()
}

/// A run's text as this release writes it, because an earlier one may have stored it.
fn in_current_spelling(text: &str) -> String {
    parse_scenario(text).map_or_else(|_| text.into(), |run| format_scenario_yaml(&run))
}

//! The texts that "Edit as text" remembers: the unapplied draft, and applied texts with the user's comments.

use conclave_engine::playback::Recording;
use conclave_formats::document::{format_scenario_yaml, parse_scenario};

pub const MAX_APPLIED_TEXTS: usize = 50;

struct Draft {
    text: String,
    /// The run that was open when the text was typed, as a scenario file.
    run: String,
}

#[derive(Default)]
pub struct ScenarioTexts {
    /// Oldest first, each with the run that it produced.
    applied: Vec<(Recording, String)>,
    draft: Option<Draft>,
}

impl ScenarioTexts {
    /// Starts with the draft that `serialize_draft` returned. If it was typed at `page_url`, it now belongs to `run`.
    pub fn restore(serialized: &str, page_url: Option<&str>, run: &Recording) -> ScenarioTexts {
        let fields: Vec<String> = serde_json::from_str(serialized).unwrap_or_default();
        let draft = <[String; 3]>::try_from(fields).ok().map(|[text, source_run, url]| Draft {
            text,
            run: if page_url == Some(&url) { format_scenario_yaml(run) } else { in_current_spelling(source_run) },
        });
        ScenarioTexts { applied: Vec::new(), draft }
    }

    /// The draft as a JSON list of its text, its run and `page_url`. Pass a URL for a page that may show another run
    /// after a reload, such as a lesson.
    pub fn serialize_draft(&self, page_url: Option<&str>) -> Option<String> {
        let Draft { text, run } = self.draft.as_ref()?;
        serde_json::to_string(&[text, run, page_url.unwrap_or_default()]).ok()
    }

    /// The text to open the editor with.
    pub fn latest_text(&self, run: &Recording) -> String {
        match &self.draft {
            Some(draft) if draft.run == format_scenario_yaml(run) => draft.text.clone(),
            _ => self.applied_text(run),
        }
    }

    /// The text that describes `run`, as the user wrote it if possible.
    pub fn applied_text(&self, run: &Recording) -> String {
        let applied = self.applied.iter().find(|(produced, _)| produced == run);
        applied.map_or_else(|| format_scenario_yaml(run), |(_, text)| text.clone())
    }

    /// Records the editor's text while `run` is open.
    pub fn record_typed(&mut self, run: &Recording, text: String) {
        self.draft = (text != self.applied_text(run)).then(|| Draft { text, run: format_scenario_yaml(run) });
    }

    /// Records that applying `text` produced `run`.
    pub fn record_applied(&mut self, run: Recording, text: String) {
        self.draft = None;
        self.applied.retain(|(produced, _)| *produced != run);
        self.applied.push((run, text));
        let excess = self.applied.len().saturating_sub(MAX_APPLIED_TEXTS);
        self.applied.drain(..excess);
    }
}

/// A run's text as this release writes it, because an earlier one may have stored it.
fn in_current_spelling(text: String) -> String {
    parse_scenario(&text).map_or(text, |run| format_scenario_yaml(&run))
}

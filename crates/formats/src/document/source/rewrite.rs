//! What Conclave had to change in an author's file, beyond the edits that they made.

use conclave_text::t;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Rewrite {
    /// `first_leader` became `x-first_leader`, and the file got a `seed`.
    FixedSeed,
    /// An action's `wait` became `x-wait`, and its entry got a time.
    FixedWaits,
    /// The script or the whole file was generated from the run.
    Regenerated,
}

/// A run as the text of a scenario file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ScenarioText {
    pub text: String,
    pub rewrites: Vec<Rewrite>,
}

impl From<String> for ScenarioText {
    fn from(text: String) -> ScenarioText {
        ScenarioText { text, rewrites: Vec::new() }
    }
}

impl ScenarioText {
    /// Tells the author about the rewrites, if there are any.
    pub fn notice(&self) -> Option<String> {
        if self.rewrites.is_empty() {
            return None;
        }
        let describe = |rewrite: &Rewrite| match rewrite {
            Rewrite::FixedSeed => t!("files-fixed-seed"),
            Rewrite::FixedWaits => t!("files-fixed-waits"),
            Rewrite::Regenerated => t!("files-regenerated"),
        };
        Some(self.rewrites.iter().map(describe).collect::<Vec<_>>().join(" "))
    }
}

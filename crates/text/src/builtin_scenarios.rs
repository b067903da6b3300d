//! Titles and summaries of the built-in scenarios (`locales/*/scenarios.ftl`).

use crate::catalog::{self, Message};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::builtin::BuiltinScenario;

/// Also listed in `scripts/build/chunk-catalogs.mjs`, which checks that every chunk loads the messages that it uses.
const MESSAGE_PREFIX: &str = "scenario-";

/// The title and summary of the built-in scenario with this id.
pub fn title_and_summary(id: &str) -> Option<(&'static str, &'static str)> {
    Some((text(id, "title")?, text(id, "summary")?))
}

/// The text of the zero-based caption `index` of the built-in scenario with this id.
pub fn builtin_caption(id: &str, index: usize) -> Option<&'static str> {
    text(id, ["first", "second", "third", "fourth", "fifth"].get(index)?)
}

fn text(id: &str, part: &str) -> Option<&'static str> {
    catalog::find(&format!("{MESSAGE_PREFIX}{id}-{part}")).map(Message::text)
}

/// A built-in scenario with its title, summary and captions filled in.
pub fn localized_scenario(builtin: &BuiltinScenario) -> Scenario {
    let mut scenario = builtin.scenario();
    if let Some((title, summary)) = title_and_summary(builtin.id) {
        (scenario.title, scenario.description) = (title.into(), summary.into());
    }
    for (index, caption) in scenario.captions.iter_mut().enumerate() {
        caption.text = builtin_caption(builtin.id, index).unwrap_or_default().into();
    }
    scenario
}

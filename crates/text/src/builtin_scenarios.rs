//! Titles and summaries of the built-in scenarios (`locales/*/scenarios.ftl`).

use crate::catalog::{self, Message};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::builtin::BuiltinScenario;

/// The title and summary of the built-in scenario with this id.
pub fn title_and_summary(id: &str) -> Option<(&'static str, &'static str)> {
    // Not `format!`: the linker merges format strings into the first load, which hides this prefix from the catalog check.
    let part = |part: &str| catalog::find(&["scenario-", id, "-", part].concat()).map(Message::text);
    Some((part("title")?, part("summary")?))
}

/// A built-in scenario with its title and summary filled in.
pub fn localized_scenario(builtin: &BuiltinScenario) -> Scenario {
    let mut scenario = builtin.scenario();
    if let Some((title, summary)) = title_and_summary(builtin.id) {
        (scenario.title, scenario.description) = (title.into(), summary.into());
    }
    scenario
}

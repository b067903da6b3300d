//! Text for the Compare page.

use crate::t;

/// The label of a scenario that is applied to both runs.
pub fn scenario_label(id: &str) -> &'static str {
    match id {
        "minority" => t!("compare-scenario-minority"),
        "pause" => t!("compare-scenario-pause"),
        "crash" => t!("compare-scenario-crash"),
        "alone" => t!("compare-scenario-isolate"),
        _ => t!("compare-scenario-none"),
    }
}

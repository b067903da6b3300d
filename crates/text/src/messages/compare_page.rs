//! Text for the Compare page.

use crate::t;

/// The label of the fault scenario `id`, such as `crash`, that the Compare page applies to both runs.
pub fn scenario_label(id: &str) -> &'static str {
    match id {
        "minority" => t!("compare-scenario-minority"),
        "pause" => t!("compare-scenario-pause"),
        "crash" => t!("compare-scenario-crash"),
        "alone" => t!("compare-scenario-isolate"),
        _ => t!("compare-scenario-none"),
    }
}

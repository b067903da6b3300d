//! Chooses the built-in scenarios that the scenario list shows before "More".

use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_formats::Setup;

/// The list also has an entry for a run without a scenario.
const MAX_SHOWN: usize = 11;
/// The scenarios that stay when a list is shortened.
const FEATURED: [&str; 10] = [
    "raft-clean-failover",
    "raft-split-vote",
    "raft-disruptive-server",
    "raft-stale-leader",
    "raft-log-check",
    "raft-figure-7",
    "raft-figure-8",
    "raft-members-join",
    "raft-stale-read",
    "raft-paused-leader",
];

/// The IDs of the algorithm's scenarios that are behind "More". The open scenario never is.
pub fn folded_scenarios(setup: &Setup) -> Vec<&'static str> {
    let builtins = BuiltinScenario::all().filter(|builtin| builtin.scenario().algorithm == setup.algorithm());
    let mut ids: Vec<&str> = builtins.map(|builtin| builtin.id).collect();
    ids.sort_by_key(|id| setup.builtin != Some(id) && !FEATURED.contains(id));
    ids.split_off(MAX_SHOWN.min(ids.len()))
}

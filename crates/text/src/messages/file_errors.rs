//! Errors in scenario, experiment and exercise files. Each message follows a line number or field path.

use crate::t;
use conclave_engine::sim::ProcessId;

pub fn control_character(code: u32) -> String {
    t!("error-found-control-character", code = format!("{code:04X}"))
}

/// Reports that a file sets the same field under several of its alternative `names`.
pub fn conflicting_fields(names: &[&str]) -> String {
    let names: Vec<String> = names.iter().map(|name| format!("\"{name}\"")).collect();
    t!("error-conflicting-fields", fields = names.join(&format!(" {} ", t!("error-or"))))
}

/// Names a process inside a sentence: `node 3`, `server 1`, `store`.
pub fn target_name(process: ProcessId) -> String {
    match process {
        ProcessId::Node(number) => t!("error-target-node", number),
        ProcessId::Server(number) => t!("error-target-server", number),
        ProcessId::Store => t!("error-target-store").into(),
    }
}

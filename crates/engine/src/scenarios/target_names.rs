//! Parses and formats the target of an action: a process ID, or a role that is resolved when the action runs.

use crate::sim::{ProcessId, Target};

/// The roles that an action can target, such as the leader, with their spellings in scenario files.
pub const ROLES: &[(&str, Target)] = &[
    ("leader", Target::Leader),
    ("old leader", Target::OldLeader),
    ("candidate", Target::Candidate),
    ("follower", Target::Follower),
    ("followed", Target::MostFollowed),
];

/// Parses a role such as `"leader"` or a process ID. Ignores case and treats `_` and `-` as spaces.
pub fn parse_target(text: &str) -> Option<Target> {
    let name = normalize_name(text);
    if let Some(&(_, target)) = ROLES.iter().find(|&&(role, _)| role == name) {
        return Some(target);
    }
    parse_process(&name).map(Target::Process)
}

/// Parses `"N3"`, `"3"`, `"S1"` or `"store"`.
pub fn parse_process(text: &str) -> Option<ProcessId> {
    let name = normalize_name(text);
    let number = |digits: &str| {
        let all_digits = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        digits.parse::<u8>().ok().filter(|&number| all_digits && number > 0)
    };
    if name == "store" {
        Some(ProcessId::Store)
    } else if let Some(digits) = name.strip_prefix('s') {
        number(digits).map(ProcessId::Server)
    } else {
        number(name.strip_prefix('n').unwrap_or(&name)).map(ProcessId::Node)
    }
}

/// Lowercases `text` and collapses whitespace, `_` and `-` into single spaces.
pub fn normalize_name(text: &str) -> String {
    let spaced: String = text.chars().map(|c| if matches!(c, '_' | '-') { ' ' } else { c }).collect();
    spaced.split_whitespace().collect::<Vec<_>>().join(" ").to_ascii_lowercase()
}

/// Formats a process ID as a key in a scenario file: `3`, `S1` or `store`.
pub fn process_key(process: ProcessId) -> String {
    match process {
        ProcessId::Node(n) => n.to_string(),
        ProcessId::Server(n) => format!("S{n}"),
        ProcessId::Store => "store".into(),
    }
}

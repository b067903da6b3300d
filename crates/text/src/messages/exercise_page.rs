//! Formats text for the exercise and worksheet pages.

use crate::lookup::Words;
use crate::t;

/// The download name of an exported exercise.
pub const FILE_NAME: &str = "conclave-exercise.json";

pub fn difficulty_levels() -> [&'static str; 3] {
    [t!("exercise-level-beginner"), t!("exercise-level-intermediate"), t!("exercise-level-advanced")]
}

/// Tells a student who solved an exercise how the answer compares with par, the target number of faults.
pub fn compare_with_par(count: u32, par: Option<u32>) -> String {
    let faults = t!("exercise-fault-count", count);
    match par {
        Some(par) if count > par => t!("exercise-over-par", faults, par),
        Some(par) if count < par => t!("exercise-under-par", faults, par),
        Some(_) => t!("exercise-at-par", faults),
        None => t!("exercise-without-par", faults),
    }
}

/// The display text for the action that scenario files call `name`, such as `crash`. `None` for other names, such as
/// settings.
pub fn action_name(name: &str) -> Option<&'static str> {
    Some(match name {
        "crash" => t!("exercise-action-crash"),
        "restart" => t!("exercise-action-restart"),
        "power_off" => t!("exercise-action-power-off"),
        "wipe" => t!("exercise-action-wipe"),
        "pause" => t!("exercise-action-pause"),
        "resume" => t!("exercise-action-resume"),
        "cut" => t!("exercise-action-cut"),
        "mend" => t!("exercise-action-restore-link"),
        "isolate" => t!("exercise-action-isolate"),
        "rejoin" => t!("exercise-action-reconnect"),
        "partition" => t!("exercise-action-partition"),
        "heal" => t!("exercise-action-heal"),
        "link" => t!("exercise-action-degrade-link"),
        "drop" => t!("exercise-action-drop"),
        "duplicate" => t!("exercise-action-duplicate"),
        "delay" => t!("exercise-action-delay"),
        "deliver" => t!("exercise-action-deliver"),
        "hold" => t!("exercise-action-hold"),
        "expire" => t!("exercise-action-expire"),
        "flush" => t!("exercise-action-flush"),
        "drift" => t!("exercise-action-drift"),
        "slow_disk" => t!("exercise-action-slow-disk"),
        "request" => t!("exercise-action-write"),
        "read" => t!("exercise-action-read"),
        "timeout_now" => t!("exercise-action-timeout"),
        "transfer" => t!("exercise-action-transfer"),
        "resign" => t!("exercise-action-step-down"),
        "freeze_agent" => t!("exercise-action-freeze-agent"),
        "forget_leader" => t!("exercise-action-forget-leader"),
        "requests" => t!("exercise-action-write-batch"),
        "add" => t!("exercise-action-add-member"),
        "promote" => t!("exercise-action-promote-learner"),
        "remove" => t!("exercise-action-remove-member"),
        "voters" => t!("exercise-action-change-voters"),
        "without" => t!("exercise-action-disable-rules"),
        _ => return None,
    })
}

/// The label of the setting that scenario files call `name`, such as `pre_vote` or `store.fencing`.
pub fn setting_label(words: &Words, name: &str) -> String {
    words.name("setting", name.rsplit('.').next().unwrap_or(name))
}

/// Says that a student's answer uses the action, or changes the setting, called `name`, which the exercise doesn't
/// allow.
pub fn not_allowed(words: &Words, name: &str) -> String {
    match action_name(name) {
        Some(action) => t!("grade-action-not-allowed", action),
        None => t!("grade-setting-not-allowed", setting = setting_label(words, name)),
    }
}

/// Says that a student's answer uses the action, or changes the setting, called `name` a total of `count` times,
/// although the exercise allows only `limit`.
pub fn over_limit(words: &Words, name: &str, count: u32, limit: u32) -> String {
    match action_name(name) {
        Some(action) => t!("grade-action-over-limit", action, count, limit),
        None => t!("grade-setting-over-limit", setting = setting_label(words, name), count, limit),
    }
}

pub fn with_limit(action: &str, limit: Option<u32>) -> String {
    limit.map_or_else(|| action.into(), |limit| t!("exercise-allowed-limit", action, limit))
}

pub fn allowed_actions(allowed: &[String]) -> String {
    match allowed {
        [] => t!("exercise-allowed-none").into(),
        [one] => format!("{one}."),
        [rest @ .., last] => t!("exercise-allowed-list", rest = rest.join(", "), last),
    }
}

//! Captions of exported images and diagrams, and the text in the box of a lease service or Kafka controller.

use crate::action_text::rule_effects;
use crate::formatting::{format_duration, format_instant, format_number};
use crate::lookup::Words;
use crate::t;
use conclave_engine::sim::{MILLISECOND, Micros, ProcessId, SECOND};

/// The attribution on an exported image: `Conclave, Raft, seed 4127`, followed by a note on disabled rules.
pub fn signature(algorithm: &str, disabled: &[&str], seed: u64) -> String {
    let words = Words::for_algorithm(algorithm);
    let (algorithm, disabled) = (words.algorithm_name(algorithm), disabled_rules_note(&words, disabled));
    t!("picture-signature", algorithm, seed, disabled)
}

/// A suffix that describes a single disabled rule, or counts several. Empty if no rule is disabled.
pub fn disabled_rules_note(words: &Words, disabled: &[&str]) -> String {
    match rule_effects(words, disabled).as_deref() {
        Some([effect]) => t!("picture-rule-disabled", effect),
        _ => disabled_rules_count(disabled),
    }
}

/// A suffix such as ` (2 rules disabled)`. Empty if no rule is disabled.
pub(crate) fn disabled_rules_count(disabled: &[&str]) -> String {
    if disabled.is_empty() { String::new() } else { t!("picture-rules-disabled", count = disabled.len()) }
}

/// Formats a simulated time for an image caption: `at 1,058 ms`.
pub fn timestamp(at: Micros) -> String {
    t!("picture-time", time = format_instant(at))
}

/// Formats a range of simulated time for an image caption: `1,000 to 2,000 ms`.
pub fn time_range(from: Micros, to: Micros) -> String {
    t!("picture-time-range", from = format_instant(from), to = format_instant(to))
}

/// Formats an animation's speed for its caption, given the simulated time it covers (`length`) and its wall-clock
/// duration (`played`): `600 ms of simulated time, played in 7.5 s`.
pub fn playback_speed(length: Micros, played: Micros) -> String {
    let seconds = match (played / SECOND, played % SECOND / (100 * MILLISECOND)) {
        (seconds, 0) => seconds.to_string(),
        (seconds, tenths) => format!("{seconds}{}{tenths}", t!("number-decimal-point")),
    };
    t!("picture-playback-speed", length = format_duration(length), seconds)
}

/// Says how many heartbeats a diagram omits. Empty if it omits none.
pub fn omitted_heartbeats(count: usize) -> String {
    if count == 0 { String::new() } else { t!("picture-heartbeats-omitted", count = format_number(count as u64)) }
}

/// Marks an author's caption in a list of events.
pub fn quote(caption: &str) -> String {
    t!("picture-caption", caption)
}

/// Says how many routine events a transcript omits.
pub fn omitted_events(count: usize) -> String {
    t!("picture-events-omitted", count = format_number(count as u64))
}

/// The (label, value) rows in the lease service's box: the current `holder`, and how many times the lease was acquired
/// (`holders`) and written (`version`).
pub fn lease_rows(holder: Option<ProcessId>, holders: u64, version: u64) -> [(&'static str, String); 2] {
    let held = holder.map_or_else(|| t!("stage-lease-free").into(), |node| t!("stage-lease-held", node));
    let counts = t!("stage-lease-counts", holders = format_number(holders), writes = format_number(version));
    [(t!("stage-lease"), held), (t!("stage-lease-history"), counts)]
}

/// The (label, value) rows in the Kafka controller's box: the leader with its epoch, and the in-sync replicas (ISR). A
/// large ISR is counted instead of listed.
pub fn controller_rows(
    leader: Option<ProcessId>,
    epoch: u64,
    in_sync: &[ProcessId],
    elr: &[ProcessId],
) -> [(&'static str, String); 2] {
    let epoch = format_number(epoch);
    let leader = match leader {
        Some(node) => t!("stage-controller-leader", node, epoch),
        None => t!("stage-controller-no-leader", epoch),
    };
    let list = |brokers: &[ProcessId]| match brokers.len() {
        0 => t!("stage-controller-empty").to_owned(),
        count @ 8.. => t!("stage-controller-brokers", count),
        _ => brokers.iter().map(ToString::to_string).collect::<Vec<String>>().join(" "),
    };
    let replicas = match elr {
        [] => list(in_sync),
        _ => format!("{}. {}: {}", list(in_sync), t!("stage-controller-elr"), list(elr)),
    };
    [(t!("stage-controller"), leader), (t!("stage-controller-isr"), replicas)]
}

/// The countdown until a silent leader's lease (if `renews`) or session expires, as a prefix and a time (`5.9 s`) that
/// can be styled separately.
pub fn countdown(node: ProcessId, remaining: Micros, renews: bool) -> (String, String) {
    let time = match remaining / SECOND {
        0 => format!("{} ms", remaining.div_ceil(10 * MILLISECOND) * 10),
        seconds => format!("{seconds}{}{} s", t!("number-decimal-point"), remaining % SECOND / (100 * MILLISECOND)),
    };
    let prefix = if renews { t!("stage-countdown-renew").into() } else { t!("stage-countdown-heartbeat", node) };
    (prefix, time)
}

/// The alt text of an exported image: the algorithm's name, the number of nodes (`count`), and the `title` and
/// `details` of the run's headline.
pub fn alt_text(algorithm: &str, count: u8, title: &str, details: &str) -> String {
    t!("picture-alt-text", algorithm, count, title, details)
}

pub fn participant(process: ProcessId) -> String {
    match process {
        ProcessId::Store => t!("picture-store").into(),
        other => other.to_string(),
    }
}

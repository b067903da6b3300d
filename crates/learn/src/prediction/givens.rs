//! Lists the facts that a learner needs to answer a question but can't read from the picture of the cluster.

use super::Choice;
use super::fork::Fork;
use super::node_choices::{format_message, node_detail};
use super::questions::highest_token;
use super::timeouts::{first_expiring_timeout, has_setting, is_timeout_race, leader_expiry, running_timeouts};
use crate::facts::floor_to_ms;
use conclave_engine::sim::{
    Action, DISABLED_RULES_KEY, FencingMode, Field, Job, Micros, NetworkConfig, ProcessId, Settings, Simulation, Value,
    disabled_rule_ids,
};
use conclave_text::{Words, describe_fault, format_duration, format_setting, t};

/// Settings that determine how long failure detection and an election take.
const TIMING_SETTINGS: &[&str] = &[
    "election_timeout",
    "window",
    "silence",
    "answer",
    "patience",
    "finalize_wait",
    "session_timeout",
    "lease_duration",
    "renew_deadline",
    "retry_period",
];
/// Settings that determine whether a node may become or remain the leader.
const LEADERSHIP_SETTINGS: &[&str] = &["pre_vote", "check_quorum", "unclean"];

/// Sentences with the background, such as timeout settings, that a learner needs for a prediction question of this
/// `kind`. `before` is the run when the question is asked, and `after` is the same run once the answer is known.
pub fn question_facts(before: &dyn Simulation, after: &Fork, kind: &str) -> Vec<String> {
    let words = &after.words;
    let mut facts = disabled_rules(words, before);
    match kind.split(' ').next().unwrap_or(kind) {
        "how_long" => {
            facts.extend(describe_countdown(before, after));
            facts.extend(settings(words, before, TIMING_SETTINGS));
            facts.extend(latency(words, before));
        }
        "leaders" => {
            facts.extend(settings(words, before, TIMING_SETTINGS));
            facts.extend(settings(words, before, LEADERSHIP_SETTINGS));
        }
        "winner" => facts.extend(settings(words, before, &["unclean"])),
        "write" => facts.extend(settings(words, before, &["check_quorum"])),
        "read" => facts.extend(settings(words, before, &["reads", "check_quorum"])),
        "store" => facts.extend(store_state(before)),
        _ => {}
    }
    let upcoming = after.sim.history().actions.iter().skip(before.history().actions.len());
    // The prompt of a question about a read already announces the read.
    let upcoming = upcoming.filter(|action| action.fault.id() != "read");
    facts.extend(upcoming.map(|action| describe_upcoming(after, action)));
    facts
}

/// For a question that asks which node times out or wins, describes the running nodes that aren't among its `choices`.
/// `fork` is the run when the question is asked.
pub fn unlisted_nodes(fork: &Fork, kind: &str, choices: &[Choice]) -> Vec<String> {
    if !matches!(kind, "first" | "winner") {
        return Vec::new();
    }
    let sim = fork.sim.as_ref();
    let is_unlisted = |node: ProcessId| choices.iter().all(|choice| choice.label != node.to_string());
    if kind == "first" || is_timeout_race(sim) {
        let timeouts = running_timeouts(sim).into_iter().filter(|timeout| is_unlisted(timeout.node));
        let spans = timeouts.map(|timeout| (timeout.node.to_string(), format_duration(floor_to_ms(timeout.remaining))));
        return spans.map(|(who, span)| t!("predict-fact-node-timeout", who, span)).collect();
    }
    let nodes = sim.topology().nodes().filter(|&node| is_unlisted(node) && sim.node(node).is_up());
    let details = nodes.map(|node| (node.to_string(), node_detail(fork, node, false)));
    let details = details.filter(|(_, detail)| !detail.is_empty());
    details.map(|(who, detail)| t!("predict-fact-node-state", who, detail)).collect()
}

/// The facts that a printed picture of a run leaves out: disabled rules and the state of the store.
pub fn run_facts(words: &Words, sim: &dyn Simulation) -> Vec<String> {
    let mut facts = disabled_rules(words, sim);
    let store = sim.store();
    if store.job != Job::None {
        // Tokens don't matter until the store checks them or a second leader can write.
        if store.config.fencing != FencingMode::Off || sim.facts().tenures().len() > 1 {
            facts.extend(store_state(sim));
        }
        let (accepted, rejected, corrupted) = (store.stats.accepted, store.stats.rejected, store.stats.corrupted);
        facts.push(t!("predict-fact-writes", accepted, rejected, corrupted));
    }
    facts
}

fn disabled_rules(words: &Words, sim: &dyn Simulation) -> Vec<String> {
    let Value::Count(mask) = sim.setting(ProcessId::Node(1), DISABLED_RULES_KEY) else { return Vec::new() };
    let effects = disabled_rule_ids(sim.switches(), mask).filter_map(|rule| words.find(&format!("without.{rule}")));
    effects.map(|effect| t!("predict-fact-rule-disabled", effect)).collect()
}

/// Describes those of the settings in `ids` that the algorithm has.
fn settings(words: &Words, sim: &dyn Simulation, ids: &[&str]) -> Vec<String> {
    // Scenarios choose the first leader by giving N1 a shorter timeout, so read the last node's settings.
    let node = ProcessId::Node(sim.topology().nodes);
    let fields = sim.setting_fields().iter().filter(|field| ids.contains(&field.id));
    fields.map(|field| describe_setting(words, field, sim.setting(node, field.key))).collect()
}

fn latency(words: &Words, sim: &dyn Simulation) -> Option<String> {
    let field = NetworkConfig::FIELDS.iter().find(|field| field.id == "latency")?;
    Some(describe_setting(words, field, sim.network().config.value(field.key)))
}

fn describe_setting(words: &Words, field: &Field, value: Value) -> String {
    t!("predict-fact-value", name = words.name("setting", field.id), value = format_setting(words, Some(field), value))
}

fn describe_countdown(before: &dyn Simulation, after: &Fork) -> Option<String> {
    let span = |remaining: Micros| format_duration(floor_to_ms(remaining));
    if let Some(remaining) = first_expiring_timeout(before, after) {
        return Some(t!("predict-fact-first-timeout", span = span(remaining)));
    }
    let span = span(leader_expiry(before)?);
    Some(match has_setting(before, "lease_duration") {
        true => t!("predict-fact-lease-expiry", span),
        false => t!("predict-fact-session-expiry", span),
    })
}

fn store_state(sim: &dyn Simulation) -> [String; 2] {
    let fencing = match sim.store().config.fencing {
        FencingMode::Off => t!("predict-fact-fencing-off"),
        _ => t!("predict-fact-fencing-on"),
    };
    let token = highest_token(sim).map_or_else(
        || t!("predict-fact-no-token").into(),
        |token| t!("predict-fact-token", token = token.to_string()),
    );
    [fencing.into(), token]
}

fn describe_upcoming(after: &Fork, action: &Action) -> String {
    let span = format_duration(floor_to_ms(action.at.saturating_sub(after.moment.at)));
    match (action.fault.id(), action.target) {
        (id @ ("restart" | "rejoin" | "crash"), Some(who)) => {
            format_message(&format!("fact.upcoming.{id}"), &[("span", span), ("who", who.to_string())])
        }
        _ => {
            let action = describe_fault(&after.words, after.sim.as_ref(), &action.fault, None);
            t!("predict-fact-upcoming", span, action)
        }
    }
}

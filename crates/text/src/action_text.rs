//! Describes actions taken by the user or a scenario script, and formats setting values.

use crate::formatting::{format_duration, format_nodes, format_percent};
use crate::lookup::Words;
use crate::message_kinds::message_kind;
use crate::names::with_names;
use crate::t;
use conclave_engine::sim::faults::descriptions::FieldRef;
use conclave_engine::sim::{
    Action, DISABLED_RULES_KEY, DiskConfig, Fault, Field, FieldKind, Initiator, LinkConfig, MembershipChange,
    MessageSelector, NetworkConfig, PauseConfig, ProcessId, Reason, Region, SettingScope, Settings, ShortText,
    Simulation, StoreConfig, Target, Value, WorkloadConfig, disabled_rule_ids,
};

/// Describes an action in one sentence: `You crashed N1.`
pub fn describe_action(words: &Words, sim: &dyn Simulation, action: &Action) -> String {
    let target = action.target.map(Target::Process);
    let description = describe_fault(words, sim, &action.fault, target);
    match action.initiator {
        Initiator::User => t!("action-by-user", action = description),
        Initiator::Script => t!("action-by-scenario", action = description),
    }
}

/// Says why an action had no effect, and on which process if it had a `target`.
pub fn describe_refusal(words: &Words, sim: &dyn Simulation, target: Option<ProcessId>, reason: Reason) -> String {
    let reason = words.name("reason", reason.0);
    with_names(
        sim,
        match target {
            Some(node) => t!("action-refused-by", node, reason),
            None => t!("action-refused", reason),
        },
    )
}

/// Describes a fault as a past-tense verb phrase: `crashed N1`. `target` is the affected process, if known.
pub fn describe_fault(words: &Words, sim: &dyn Simulation, fault: &Fault, target: Option<Target>) -> String {
    if let Fault::ChangeSetting(_, DISABLED_RULES_KEY, Value::Count(bits)) = *fault {
        return describe_disabled_rules(words, &disabled_rule_ids(sim.switches(), bits).collect::<Vec<_>>());
    }
    let value = |key: &str| format_argument(words, sim, fault, target, key);
    let reads_any_key = matches!(fault, Fault::Read(key, _) if *key == ShortText::default());
    let message = words.message(&format!("action.{}", if reads_any_key { "read_any" } else { fault.id() }));
    message.map_or_else(|| t!("action-unnamed").into(), |message| with_names(sim, message.format(value)))
}

/// Describes a change of disabled rules: `disabled a rule, so votes are not written to disk`. `rules` is the new set.
pub fn describe_disabled_rules(words: &Words, rules: &[&str]) -> String {
    match (rules.len(), rule_effects(words, rules)) {
        (0, _) => t!("action-enabled-all-rules").into(),
        (count, Some(effects)) => t!("action-disabled-rules-named", count, effects = effects.join("; ")),
        (count, None) => t!("action-disabled-rules", count),
    }
}

/// How nodes behave without each of these rules, as clauses to embed in a sentence. `None` if a description is missing.
pub fn rule_effects(words: &Words, rules: &[&str]) -> Option<Vec<String>> {
    rules.iter().map(|rule| words.find(&format!("without.{rule}")).map(as_clause)).collect()
}

/// Drops the final period and, if the language asks for it, the initial capital. Names like `PreVote` keep theirs.
fn as_clause(sentence: &str) -> String {
    let mut clause = sentence.trim_end_matches('.').to_owned();
    let is_name = clause.bytes().skip(1).take_while(u8::is_ascii_alphabetic).any(|byte| byte.is_ascii_uppercase());
    if let Some(first) = clause.get_mut(..1).filter(|_| !is_name && t!("picture-lowercase-embedded") == "yes") {
        first.make_ascii_lowercase();
    }
    clause
}

/// The text for the placeholder `key` (such as `who` or `to`) in the sentence that describes `fault`.
fn format_argument(
    words: &Words,
    sim: &dyn Simulation,
    fault: &Fault,
    target: Option<Target>,
    key: &str,
) -> Option<String> {
    let mut fault = fault.clone();
    let mut slots = fault.describe().fields.into_iter().map(|field| field.value);
    slots.find_map(|slot| {
        Some(match (key, slot) {
            ("who", FieldRef::Target(selector)) => format_target(sim, target.unwrap_or(*selector)),
            ("to", FieldRef::Successor(to)) => {
                to.map_or(t!("action-target-best-successor").into(), |to| format_target(sim, to))
            }
            ("ends", FieldRef::Endpoints(from, to, both)) => {
                format_link(words, sim, target.filter(|from| from != to).unwrap_or(*from), *to, *both)
            }
            ("groups", FieldRef::Groups(groups)) => format_groups(sim, groups),
            ("wires", FieldRef::LinkConfig(config)) => format_link_config(*config),
            ("message", FieldRef::Messages(filter, _)) => format_message_filter(words, sim, *filter),
            ("span", FieldRef::Delay(delay)) => format_duration(*delay),
            ("drift", FieldRef::DriftRate(ppm)) => format_drift(*ppm),
            ("disk", FieldRef::Disk(disk)) => format_disk(words, *disk),
            ("value", FieldRef::Text(text)) => text.to_string(),
            ("times", FieldRef::Count(times)) => times.to_string(),
            ("nodes", FieldRef::Nodes(nodes)) => format_nodes(&nodes.nodes().collect::<Vec<_>>()),
            ("how", FieldRef::Alternative(MembershipChange::AddLearner, _)) => t!("action-as-learner").into(),
            ("how", FieldRef::Alternative(MembershipChange::ForceReplace, _)) => t!("action-forced").into(),
            ("setting", FieldRef::Setting(scope, key, _)) => {
                find_field(sim, *scope, *key).map(|field| words.name("setting", field.id))?
            }
            ("value", FieldRef::Setting(scope, key, value)) => {
                format_setting(words, find_field(sim, *scope, *key), *value)
            }
            ("where", FieldRef::Setting(SettingScope::Node(node), ..)) => t!("action-on-node", node = *node),
            _ => return None,
        })
    })
}

fn format_link(words: &Words, sim: &dyn Simulation, from: Target, to: Target, both: bool) -> String {
    let ends = |key: &str| Some(format_target(sim, if key == "from" { from } else { to }));
    words.sentence("link", if both { "both_ways" } else { "one_way" }, ends)
}

fn format_target(sim: &dyn Simulation, target: Target) -> String {
    match target {
        Target::Process(process) => process.to_string(),
        Target::Region(nodes) => match sim.labels().region_with(nodes) {
            Some(region) => region.name.clone(),
            None => format_nodes(&nodes.nodes().collect::<Vec<_>>()),
        },
        Target::Leader => t!("action-target-leader").into(),
        Target::OldLeader => t!("action-target-old-leader").into(),
        Target::Candidate => t!("action-target-candidate").into(),
        Target::Follower => t!("action-target-follower").into(),
        Target::MostFollowed => t!("action-target-most-followed").into(),
    }
}

fn format_groups(sim: &dyn Simulation, groups: &[Vec<Target>]) -> String {
    let region_of = |group: &[Target]| {
        let is_group = |region: &&Region| region.nodes.nodes().map(Target::Process).eq(group.iter().copied());
        sim.labels().regions.iter().find(is_group)
    };
    let format_group = |group: &Vec<Target>| match group.as_slice() {
        [] => t!("action-target-others").into(),
        group if let Some(region) = region_of(group) => region.name.clone(),
        group => group.iter().map(|&target| format_target(sim, target)).collect::<Vec<_>>().join(" "),
    };
    groups.iter().map(format_group).collect::<Vec<_>>().join(" | ")
}

fn format_link_config(config: LinkConfig) -> String {
    match (config.latency, config.loss) {
        (None, None) => t!("action-link-defaults").into(),
        (Some((low, _)), None) => t!("action-link-latency", latency = format_duration(low)),
        (None, Some(loss)) => t!("action-link-loss", loss = format_percent(loss)),
        (Some((low, _)), Some(loss)) => {
            t!("action-link-latency-and-loss", latency = format_duration(low), loss = format_percent(loss))
        }
    }
}

fn format_message_filter(words: &Words, sim: &dyn Simulation, filter: MessageSelector) -> String {
    let kind_name = |kind: u8| message_kind(sim, kind).map(|kind| words.name("message", kind.id));
    let (every, kind, from, to) = match filter {
        MessageSelector::One(id) => return t!("action-one-message", from = id.from, to = id.to),
        MessageSelector::Matching { kind, from, to } => (false, kind, from, to),
        MessageSelector::All { kind, from, to } => (true, kind, from, to),
    };
    let mut messages = match kind.and_then(kind_name) {
        Some(name) => t!("action-named-messages", every, name),
        None => t!("action-any-messages", every),
    };
    if let Some(from) = from {
        messages = t!("action-messages-from", messages, node = format_target(sim, from));
    }
    if let Some(to) = to {
        messages = t!("action-messages-to", messages, node = format_target(sim, to));
    }
    messages
}

/// Describes a disk's latency: `writes take 100 ms`, or `writes take 2 to 9 ms, and 1% of them 500 ms to 2 s`.
pub fn format_disk(words: &Words, disk: DiskConfig) -> String {
    let value = |key: &str| match key {
        "time" => disk.latency.map(format_range),
        "chance" => Some(format_percent(disk.stall_probability)),
        "stall" => disk.stall_latency.map(format_range),
        _ => None,
    };
    let base = words.sentence("disk", if disk.latency.is_some() { "own" } else { "as_everywhere" }, value);
    match (disk.stall_probability, disk.stall_latency) {
        (0, _) => base,
        (_, None) => base + &words.sentence("disk", "stalls", value),
        (_, Some(_)) => base + &words.sentence("disk", "stalls_for", value),
    }
}

/// Formats a range of durations: `150 ms to 300 ms`, or `150 ms` if both ends are equal.
pub fn format_range((low, high): (u64, u64)) -> String {
    if low == high {
        format_duration(low)
    } else {
        t!("action-value-range", low = format_duration(low), high = format_duration(high))
    }
}

/// Formats a clock drift given in parts per million: `20% fast`.
pub fn format_drift(ppm: i32) -> String {
    match ppm {
        0 => t!("action-clock-normal").into(),
        _ => t!("action-clock-drift", percent = format_percent(ppm.unsigned_abs()), fast = ppm > 0),
    }
}

fn find_field(sim: &dyn Simulation, scope: SettingScope, key: u8) -> Option<&'static Field> {
    let fields = match scope {
        SettingScope::Protocol | SettingScope::Node(_) => sim.setting_fields(),
        SettingScope::Network => NetworkConfig::FIELDS,
        SettingScope::Pauses => PauseConfig::FIELDS,
        SettingScope::Workload => WorkloadConfig::FIELDS,
        SettingScope::Store => StoreConfig::FIELDS,
    };
    fields.iter().find(|field| field.key == key)
}

/// Formats a setting's value: `on`, `150 to 300 ms`, `30%`.
pub fn format_setting(words: &Words, field: Option<&Field>, value: Value) -> String {
    match value {
        Value::Bool(on) => (if on { t!("action-value-on") } else { t!("action-value-off") }).into(),
        Value::Duration(time) => format_duration(time),
        Value::Range(low, high) => format_range((low, high)),
        Value::Count(count) => count.to_string(),
        Value::Probability(probability) => format_percent(probability),
        Value::Choice(index) => match field.map(|field| field.kind) {
            Some(FieldKind::Choice(choices)) => {
                choices.get(usize::from(index)).map_or_else(String::new, |id| words.name("choice", id))
            }
            _ => index.to_string(),
        },
    }
}

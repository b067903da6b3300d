//! Parses actions such as `{ "crash": "leader" }` and `{ "cut": { "from": 1, "to": 3 } }`.

use super::targets::{expect_processes, expect_target, expect_target_or_region, find_target, processes_of};
use super::tune_action::parse_tune;
use super::{disk_timing, message_selector, network_links};
use crate::document::did_you_mean::synonyms;
use crate::document::did_you_mean::{closest_name, format_unknown_name};
use crate::document::fields::{expect_bool, expect_fields};
use crate::document::setting_values::expect_duration;
use crate::document::units::parse_drift_rate;
use crate::document::{ErrorList, Located, aliases, expect_integer, expect_list, expect_str};
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Scenario, normalize_name};
use conclave_engine::sim::faults::descriptions::{
    self, ACTIONS, ActionDescription, FieldLocation, FieldRef, MAX_CONCURRENT_WRITES, find_template,
};
use conclave_engine::sim::{ClusterLabels, Fault, ResumeOrder, ShortText, Target, Topology};
use conclave_text::messages::file_errors;
use conclave_text::t;

/// The names in scenario files for whether a resumed process handles its messages or its timers first.
pub const RESUME_ORDERS: [(&str, ResumeOrder); 3] = [
    ("either", ResumeOrder::Random),
    ("inbox first", ResumeOrder::InboxFirst),
    ("timers first", ResumeOrder::TimersFirst),
];

/// The algorithm and cluster that actions are validated against.
#[derive(Clone, Copy)]
pub struct ActionContext<'a> {
    pub algorithm: Algorithm,
    pub topology: Topology,
    pub labels: &'a ClusterLabels,
}

impl ActionContext<'_> {
    pub fn of(scenario: &Scenario) -> ActionContext<'_> {
        ActionContext { algorithm: scenario.algorithm, topology: scenario.topology(), labels: &scenario.labels }
    }
}

/// Parses the action of a script entry, skipping the fields named in `triggers`. A `tune` action, which changes
/// settings, yields one `Fault` per setting.
pub fn parse_action(
    input: &Located<'_>,
    context: ActionContext,
    triggers: &[&str],
    errors: &mut ErrorList,
) -> Option<Vec<Fault>> {
    let Value::Map(members) = &input.json.value else {
        let example = r#""at": "2s", "crash": "leader""#;
        return errors.report(input, t!("error-expected-object-example", example, found = input.json.type_name()));
    };
    let mut candidates = members.iter().filter_map(|member| blank_action(member, context).map(|fault| (member, fault)));
    let Some((member, mut fault)) = candidates.next() else {
        return report_missing_action(input, members, context, triggers, errors);
    };
    if let Some((second, _)) = candidates.next() {
        let message = t!("error-entry-multiple-actions", first = member.name, second = second.name);
        return errors.report_key(input, second, message);
    }
    let accepts_regions = fault.accepts_regions();
    let action = fault.describe();
    let siblings: Vec<&str> = sibling_fields(&action);
    aliases::report_conflicts(input, members, errors);
    let mut is_valid = true;
    for other in members.iter().filter(|other| other.name != member.name) {
        if !triggers.contains(&other.name.as_str()) && !aliases::is_among(&other.name, &siblings) {
            let fields = triggers.iter().chain(&siblings).copied().map(aliases::standard);
            let names = fields.chain(action_names(context).map(|id| -> &str { id }));
            let message = match reverse_action(action.id).filter(|_| synonyms::is_duration_field(&other.name)) {
                Some(reverse) => t!("error-action-duration", action = reverse),
                // YAML parses the `2` in `{ crash: 1, 2 }` as a field without a value.
                None if is_stray_value(other) => t!("error-stray-value").into(),
                None if synonyms::is_repeat_field(&other.name) => t!("error-no-repetition").into(),
                None if synonyms::is_comment_field(&other.name) => t!("error-comment-field").into(),
                None if names.clone().any(|known| known == other.name) => {
                    t!("error-option-not-for-action", action = member.name.as_str())
                }
                None => {
                    let synonym = synonyms::suggest_field(&other.name, triggers);
                    let suggestion = synonym.or_else(|| closest_name(&other.name, names.clone()));
                    format_unknown_name(t!("error-kind-field"), &other.name, suggestion, names)
                }
            };
            errors.report_key::<()>(input, other, message);
            is_valid = false;
        }
    }
    let argument = input.member(member);
    if action.fields.iter().any(|field| matches!(field.value, FieldRef::Setting(..))) {
        return parse_tune(input, &argument, context, errors).filter(|_| is_valid);
    }
    is_valid &= fill_fields(action, input, &argument, context, accepts_regions, errors).is_some();
    is_valid.then(|| vec![fault])
}

fn is_stray_value(member: &Member) -> bool {
    member.json.value == Value::Null && member.name.starts_with(|first: char| first.is_ascii_digit())
}

/// The action that undoes `action`, such as `restart` for `crash`.
fn reverse_action(action: &str) -> Option<&'static str> {
    const REVERSE_ACTIONS: [(&str, &str); 6] = [
        ("crash", "restart"),
        ("power_off", "restart"),
        ("pause", "resume"),
        ("isolate", "rejoin"),
        ("cut", "heal_link"),
        ("partition", "heal"),
    ];
    REVERSE_ACTIONS.iter().find(|(forward, _)| *forward == action).map(|&(_, reverse)| reverse)
}

/// Whether the algorithm supports the action. Most algorithms have no membership changes.
fn is_supported(fault: &Fault, context: ActionContext) -> bool {
    !fault.changes_members() || context.algorithm.supports_membership_changes()
}

fn action_names(context: ActionContext) -> impl Iterator<Item = &'static str> + Clone + use<> {
    let supported = ACTIONS.iter().filter(|action| is_supported(&action.fault, context));
    let mut ids: Vec<&'static str> = supported.map(|action| aliases::standard(action.fault.id())).collect();
    ids.dedup();
    ids.into_iter()
}

/// The action that this field's key names, with placeholder arguments. `None` if it is unknown or unsupported.
fn blank_action(member: &Member, context: ActionContext) -> Option<Fault> {
    let id = match (member.name.as_str(), &member.json.value) {
        ("rewire", _) => "link",
        // `heal: true` heals the whole network, `heal: { from: 1, to: 2 }` one link.
        ("heal", Value::Map(_)) => "mend",
        (name, _) => aliases::original(name),
    };
    find_template(|action| action.id == id).filter(|fault| is_supported(fault, context))
}

/// The extra keys that a script entry may have next to this action's name, such as `rate` for `drift`.
pub fn sibling_fields(action: &ActionDescription<'_>) -> Vec<&'static str> {
    let names = |field: &descriptions::ActionField<'_>| match (field.location, &field.value) {
        (FieldLocation::Sibling(names), _) => names.to_vec(),
        (FieldLocation::Flattened, _) => disk_timing::SLOW_DISK_FIELDS.to_vec(),
        (FieldLocation::Optional(name), _) => vec![name],
        (_, FieldRef::Setting(..)) => vec!["of"],
        _ => Vec::new(),
    };
    action.fields.iter().flat_map(names).collect()
}

fn report_missing_action(
    input: &Located<'_>,
    members: &[Member],
    context: ActionContext,
    triggers: &[&str],
    errors: &mut ErrorList,
) -> Option<Vec<Fault>> {
    let Some(member) = members.iter().find(|member| !triggers.contains(&member.name.as_str())) else {
        return errors.report(input, t!("error-entry-missing-action"));
    };
    let (name, value, known) = (member.name.as_str(), &member.json.value, action_names(context));
    let action_as_value = match value {
        Value::String(action) if synonyms::ACTION_KEYS.contains(&name) => {
            let exact = known.clone().find(|id| aliases::means_loosely(action, aliases::original(id)));
            exact.or_else(|| synonyms::suggest_action(action, &Value::Null, known.clone()))
        }
        _ => None,
    };
    let other_field = || synonyms::suggest_caption(name, triggers);
    let suggestion = synonyms::suggest_action(name, value, known.clone()).or_else(|| closest_name(name, known.clone()));
    let suggestion = suggestion.or_else(other_field);
    let message = match action_as_value {
        Some(action) => t!("error-action-as-value", action),
        None if synonyms::is_repeat_field(name) => t!("error-no-repetition").into(),
        None if suggestion.is_none() && find_template(|action| action.id == name).is_some() => {
            let supported = Algorithm::all().filter(|algorithm| algorithm.supports_membership_changes());
            let supported = supported.map(super::standard_name).collect::<Vec<_>>().join(", ");
            t!("error-membership-unsupported", algorithm = super::standard_name(context.algorithm), supported)
        }
        None => format_unknown_name(t!("error-kind-action"), name, suggestion, known),
    };
    errors.report_key(input, member, message)
}

/// Fills in the parameters of `action` from the script entry `entry`. `argument` is the value of the action's own key,
/// like the 1 in `"crash": 1`. Returns `None` if any parameter is invalid.
fn fill_fields(
    action: ActionDescription<'_>,
    entry: &Located<'_>,
    argument: &Located<'_>,
    context: ActionContext,
    accepts_regions: bool,
    errors: &mut ErrorList,
) -> Option<()> {
    if action.fields.is_empty() {
        return match argument.json.value {
            Value::Bool(true) => Some(()),
            Value::String(_) if expect_bool(argument, &mut ErrorList::default()) == Some(true) => Some(()),
            _ => errors.report(argument, t!("error-action-takes-true", action = aliases::standard(action.id))),
        };
    }
    let nested: Vec<&str> = action.fields.iter().flat_map(|field| nested_fields(&field.value)).copied().collect();
    if action.fields.iter().any(|field| field.location == FieldLocation::Nested) {
        let Value::Map(_) = argument.json.value else {
            let examples = action.fields.iter().filter_map(|field| example_fields(&field.value, context));
            let (example, found) = (examples.collect::<Vec<_>>().join(", "), argument.json.type_name());
            return errors.report(argument, t!("error-expected-object-example", example, found));
        };
        expect_fields(argument, &nested, errors);
    }
    let mut is_valid = true;
    for field in action.fields {
        let input = match field.location {
            FieldLocation::Primary | FieldLocation::Nested => Some(argument.clone()),
            FieldLocation::Sibling(names) => find_one_of(names, entry, errors)?,
            FieldLocation::Flattened => Some(entry.clone()),
            FieldLocation::Optional(name) => entry.child(name),
        };
        is_valid &= match (input, field.value) {
            (Some(input), FieldRef::Target(target)) if accepts_regions => {
                expect_target_or_region(&input, context, errors).map(|parsed| *target = parsed).is_some()
            }
            (Some(input), value) => parse_field(value, &input, context, errors).is_some(),
            (None, FieldRef::DriftRate(_)) => errors.report::<()>(entry, t!("error-drift-rate-missing")).is_some(),
            (None, _) => true,
        };
    }
    is_valid.then_some(())
}

/// Finds a field that has several accepted names. `Some(None)` if it is absent, `None` if it appears twice.
fn find_one_of<'a>(names: &[&str], entry: &Located<'a>, errors: &mut ErrorList) -> Option<Option<Located<'a>>> {
    let mut present = names.iter().filter_map(|name| entry.child(name));
    match (present.next(), present.next()) {
        (_, Some(second)) => errors.report(&second, file_errors::conflicting_fields(names)),
        (first, None) => Some(first),
    }
}

/// The keys that an action's argument takes in its nested object, such as `from` and `to` for a link.
pub fn nested_fields(field: &FieldRef<'_>) -> &'static [&'static str] {
    match field {
        FieldRef::Endpoints(..) => network_links::ENDPOINT_FIELDS,
        FieldRef::LinkConfig(_) => network_links::LINK_CONFIG_FIELDS,
        FieldRef::Messages(_, can_persist) => message_selector::selector_fields(*can_persist),
        FieldRef::Delay(_) => &["by"],
        _ => &[],
    }
}

/// Example keys and values for a nested action field, for use in error messages.
fn example_fields(field: &FieldRef<'_>, context: ActionContext) -> Option<String> {
    Some(match field {
        FieldRef::Endpoints(..) => r#""from": 1, "to": 2"#.into(),
        FieldRef::LinkConfig(_) => r#""latency": "50ms""#.into(),
        FieldRef::Messages(..) => format!(r#""kind": "{}""#, context.algorithm.message_kinds().first()?.id),
        FieldRef::Delay(_) => r#""by": "100ms""#.into(),
        _ => return None,
    })
}

fn parse_field(field: FieldRef<'_>, input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Option<()> {
    match field {
        FieldRef::Target(target) => *target = expect_target(input, context, errors)?,
        FieldRef::Successor(to) => {
            *to = match &input.json.value {
                Value::String(name) if normalize_name(name) == "best" => None,
                _ => Some(expect_target(input, context, errors)?),
            }
        }
        FieldRef::Endpoints(from, to, both) => {
            (*from, *to, *both) = network_links::parse_endpoints(input, context, errors)?
        }
        FieldRef::LinkConfig(network) => *network = network_links::parse_link_config(input, errors)?,
        FieldRef::Groups(lists) => *lists = parse_groups(input, context, errors)?,
        FieldRef::Messages(selector, _) => *selector = message_selector::parse_selector(input, context, errors)?,
        FieldRef::Delay(delay) => {
            *delay = match input.child("by") {
                Some(by) => expect_duration(&by, errors)?,
                None => errors.report(input, t!("error-delay-missing"))?,
            }
        }
        FieldRef::DriftRate(rate) => {
            let written: &str = match &input.json.value {
                Value::Number(number) => number,
                _ => expect_str(input, errors)?,
            };
            *rate = errors.capture(input, parse_drift_rate(written))?;
        }
        FieldRef::Disk(disk) => *disk = disk_timing::parse_disk_timing(input, disk_timing::SLOW_DISK_FIELDS, errors)?,
        FieldRef::Text(word) => match ShortText::new(expect_str(input, errors)?) {
            Some(parsed) => *word = parsed,
            None => errors.report(input, t!("error-value-too-long"))?,
        },
        FieldRef::Count(times) => *times = expect_integer(input, 1, u64::from(MAX_CONCURRENT_WRITES), errors)? as u16,
        FieldRef::ResumeOrder(resume_order) => {
            let order = normalize_name(expect_str(input, errors)?);
            match RESUME_ORDERS.iter().find(|&&(name, _)| name == order) {
                Some(&(_, known)) => *resume_order = known,
                None => errors.report(input, t!("error-expected-resume-order"))?,
            }
        }
        FieldRef::Nodes(nodes) => {
            let entries = expect_list(input, errors)?;
            let parsed: Vec<_> = entries.iter().map(|node| expect_processes(node, context, errors)).collect();
            let processes = parsed.into_iter().collect::<Option<Vec<_>>>()?.concat();
            *nodes = processes.iter().copied().filter(|process| process.is_node()).collect();
            if nodes.len() < processes.len() || nodes.is_empty() {
                return errors.report(input, t!("error-expected-distinct-nodes"));
            }
        }
        FieldRef::Alternative(step, other) => {
            if expect_bool(input, errors)? {
                *step = other;
            }
        }
        // Handled by `parse_tune`, because one entry may change several settings.
        FieldRef::Setting(..) => {}
    }
    Some(())
}

/// Parses the groups of a partition. A region stands for its nodes, both inside a group and in place of one.
fn parse_groups(argument: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Option<Vec<Vec<Target>>> {
    let is_group = |group: &Json| match &group.value {
        Value::String(name) => matches!(find_target(name, context), Some(Target::Region(_))),
        value => matches!(value, Value::List(_)),
    };
    let lists = match &argument.json.value {
        Value::List(lists) if lists.iter().all(is_group) => expect_list(argument, errors)?,
        _ => Vec::new(),
    };
    if lists.len() < 2 {
        return errors.report(argument, t!("error-partition-groups"));
    }
    let mut groups: Vec<Vec<Target>> = Vec::new();
    let mut is_valid = true;
    for list in lists {
        let mut group = Vec::new();
        let members = if let Value::List(_) = list.json.value { expect_list(&list, errors)? } else { vec![list] };
        for input in members {
            let target = match &input.json.value {
                Value::String(name)
                    if find_target(name, context).is_none() && synonyms::names_multiple_targets(name) =>
                {
                    errors.report(&input, t!("error-partition-member"))
                }
                _ => expect_target_or_region(&input, context, errors),
            };
            is_valid &= target.is_some();
            // A region without nodes is kept as it is, because it stands for members of the service.
            let Some(processes) = target.and_then(processes_of).filter(|processes| !processes.is_empty()) else {
                group.extend(target);
                continue;
            };
            for process in processes.into_iter().map(Target::Process) {
                if groups.iter().flatten().chain(&group).any(|&listed| listed == process) {
                    errors.report::<()>(&input, t!("error-partition-duplicate"));
                    is_valid = false;
                } else {
                    group.push(process);
                }
            }
        }
        groups.push(group);
    }
    is_valid.then_some(groups)
}

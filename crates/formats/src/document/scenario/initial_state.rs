//! Parses the `initial` field: the state and settings that individual processes start with.

use super::action_parser::ActionContext;
use super::disk_timing::{INITIAL_DISK_FIELDS, parse_disk_timing};
use super::targets::parse_process_key;
use crate::document::fields::expect_bool;
use crate::document::retired_key;
use crate::document::setting_values::expect_setting_value;
use crate::document::{ErrorList, Located, aliases, expect_integer, expect_list};
use crate::syntax::parser::{Member, Value};
use conclave_engine::scenarios::{InitialState, parse_process};
use conclave_engine::sim::{DataValue, ProcessId};
use conclave_text::t;

/// Parses the initial states. The entry for a region applies to each of its nodes.
pub fn parse_initial_states(input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Vec<InitialState> {
    let mut states: Vec<InitialState> = Vec::new();
    let Value::Map(members) = &input.json.value else {
        errors.report::<()>(input, t!("error-expected-initial-state"));
        return states;
    };
    for member in members {
        let processes = parse_process_key(&member.name, context);
        for process in processes.unwrap_or_else(|error| errors.report_key(input, member, error).unwrap_or_default()) {
            if states.iter().any(|known| known.process == process) {
                errors.report_key::<()>(input, member, t!("error-specified-twice"));
            } else {
                states.extend(parse_state(process, &input.member(member), context, errors));
            }
        }
    }
    states
}

fn parse_state(
    process: ProcessId,
    state: &Located<'_>,
    context: ActionContext,
    errors: &mut ErrorList,
) -> Option<InitialState> {
    let Value::Map(fields) = &state.json.value else { return errors.report(state, t!("error-expected-object")) };
    aliases::report_conflicts(state, fields, errors);
    let mut initial = InitialState::new(process);
    initial.disk_override = parse_disk_timing(state, INITIAL_DISK_FIELDS, errors).unwrap_or_default();
    for field in fields.iter().filter(|field| !aliases::is_among(&field.name, INITIAL_DISK_FIELDS)) {
        let input = state.member(field);
        let setting = context.algorithm.fields().iter().find(|setting| aliases::means(&field.name, setting.id));
        match setting {
            _ if field.name == "down" => initial.down = expect_bool(&input, errors).unwrap_or(false),
            None if retired_key(context.algorithm, &field.name).is_some() => {}
            Some(setting) => {
                initial.settings.extend(expect_setting_value(setting, &input, errors).map(|value| (setting.key, value)))
            }
            None => {
                initial.disk.extend(parse_field(field, &input, context, errors).map(|data| (field.name.clone(), data)))
            }
        }
    }
    Some(initial)
}

/// Parses a field of the disk. A `vote` may name its candidate.
fn parse_field(
    field: &Member,
    input: &Located<'_>,
    context: ActionContext,
    errors: &mut ErrorList,
) -> Option<DataValue> {
    if let ("vote", Value::String(name)) = (field.name.as_str(), &input.json.value)
        && let Ok(&[ProcessId::Node(number)]) = parse_process_key(name, context).as_deref()
    {
        return Some(DataValue::Number(number.into()));
    }
    parse_data_value(input, errors)
}

/// Converts JSON to an untyped value that the protocol interprets.
fn parse_data_value(input: &Located<'_>, errors: &mut ErrorList) -> Option<DataValue> {
    Some(match &input.json.value {
        Value::Null => DataValue::Null,
        Value::Bool(flag) => DataValue::Bool(*flag),
        Value::Number(_) => DataValue::Number(expect_integer(input, 0, u64::MAX, errors)?),
        Value::String(text) => DataValue::Text(text.clone()),
        Value::List(_) => DataValue::List(
            expect_list(input, errors)?.iter().map(|item| parse_data_value(item, errors)).collect::<Option<_>>()?,
        ),
        Value::Map(members) => {
            let pair = |member: &Member| Some((member.name.clone(), parse_data_value(&input.member(member), errors)?));
            DataValue::Map(members.iter().map(pair).collect::<Option<_>>()?)
        }
    })
}

/// Rewrites a path such as `initial.1.vote` with the key that `document` uses for that process, which may be a name.
pub fn path_as_written(path: &str, document: &Located<'_>, context: ActionContext) -> Option<String> {
    let (key, field) = path.strip_prefix("initial.")?.split_once('.')?;
    let (process, initial) = (parse_process(key)?, document.child("initial")?);
    let Value::Map(members) = &initial.json.value else { return None };
    let covers = |member: &&Member| parse_process_key(&member.name, context).is_ok_and(|all| all.contains(&process));
    Some(format!("initial.{}.{field}", members.iter().find(covers)?.name))
}

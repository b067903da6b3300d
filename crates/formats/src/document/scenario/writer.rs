//! Writes a recording as a JSON or YAML scenario file, omitting default values.

use super::action_writer::{action_to_json, with_standard_names};
use super::choices_writer::document_with_choices;
use super::disabled_rules::disabled_rules_to_json;
use super::disk_timing::{INITIAL_DISK_FIELDS, disk_timing_to_json};
use super::figure::{WITH_ACTION, caption_text_to_json, caption_to_json, figure_to_json};
use super::labels::labels_to_json;
use super::network_links::links_to_json;
use super::standard_name;
use super::targets::node_name;
use super::triggers::trigger_to_json;
use crate::document::schema::ScenarioDocument;
use crate::document::{DurationValue, aliases, duration_to_string, setting_to_json};
use crate::syntax::parser::{self, Json, Member};
use crate::syntax::{json_pretty, to_yaml};
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::{InitialState, Scenario, ScriptLine, process_key};
use conclave_engine::sim::{DataValue, Field, Settings, Value};

/// Formats a recording (a scenario and the user's actions) as a JSON scenario file, with a trailing newline.
pub fn format_scenario_json(recording: &Recording) -> String {
    let document = |recording: &Recording| json_pretty::format_document(&ScenarioDocument::from_recording(recording));
    let text = document(recording);
    let Some(choices) = recording.scenario.choices() else { return text };
    let others = choices.others.iter().map(|option| document(&Recording::new(option.scenario.clone())));
    let mut options: Vec<Json> = others.map(|text| parser::parse(&text).unwrap_or_default()).collect();
    options.insert(choices.default_index, parser::parse(&text).unwrap_or_default());
    json_pretty::format_document(&document_with_choices(choices, &options))
}

/// The tree of a recording's scenario file.
pub(crate) fn file_to_json(recording: &Recording) -> Json {
    parser::parse(&format_scenario_json(recording)).unwrap_or_default()
}

/// Converts a recording to a `Json` tree for embedding in another document, which has its own `until`.
pub fn scenario_to_json(recording: &Recording) -> Json {
    let mut endless = recording.clone();
    endless.scenario.until = None;
    file_to_json(&endless)
}

/// Formats a recording as a YAML scenario file. The output always starts with `title`, even if that is empty.
pub fn format_scenario_yaml(recording: &Recording) -> String {
    let yaml = to_yaml(&file_to_json(recording));
    if yaml.starts_with("title:") { yaml } else { format!("title: \"\"\n{yaml}") }
}

impl ScenarioDocument {
    pub(crate) fn from_recording(recording: &Recording) -> ScenarioDocument {
        let Recording { scenario, actions: interventions } = recording;
        let algorithm = scenario.algorithm;
        let disabled = scenario.disabled_rule_mask();
        let [nodes, ids, names, regions] = labels_to_json(scenario);
        ScenarioDocument {
            title: scenario.title.to_string(),
            about: scenario.description.to_string(),
            algorithm: standard_name(algorithm).into(),
            nodes,
            ids,
            names,
            regions,
            seed: Some(scenario.seed),
            first_leader: Json::default(),
            until: scenario.until.map(DurationValue),
            settings: if algorithm.code().is_some() { Json::default() } else { settings_to_json(scenario).into() },
            without: if disabled == 0 { Json::default() } else { disabled_rules_to_json(disabled, algorithm) },
            network: changed_settings(&scenario.network),
            pauses: changed_settings(&scenario.pauses),
            work: changed_settings(&scenario.workload),
            store: changed_settings(&scenario.store),
            app: scenario.app.map(|app| super::app::app_to_json(app, scenario)).unwrap_or_default(),
            links: list_or_null(links_to_json(&scenario.links, &scenario.labels).into_iter()),
            initial: match scenario.initial.as_slice() {
                [] => Json::default(),
                states => states.iter().map(|state| initial_state_to_json(state, scenario)).collect(),
            },
            faults: Json::default(),
            script: script_to_json(scenario),
            figure: figure_to_json(scenario),
            interventions: list_or_null(interventions.iter().map(|action| user_action_to_json(action, scenario))),
            code: algorithm.code().map(Json::from).unwrap_or_default(),
            code_file: Json::default(),
        }
    }
}

fn list_or_null(entries: impl Iterator<Item = Vec<Member>>) -> Json {
    let entries: Vec<Vec<Member>> = entries.collect();
    if entries.is_empty() { Json::default() } else { Json::list(entries) }
}

fn settings_to_json(scenario: &Scenario) -> Vec<Member> {
    let preset = Member::new("preset", scenario.preset);
    [vec![preset], values_to_json(&scenario.settings, scenario.algorithm.fields())].concat()
}

fn values_to_json(values: &[(u8, Value)], fields: &'static [Field]) -> Vec<Member> {
    let mut members = Vec::new();
    for (index, &(key, value)) in values.iter().enumerate() {
        let is_overridden = values[index + 1..].iter().any(|&(later, _)| later == key);
        if let Some(field) = fields.iter().find(|field| field.key == key && !is_overridden) {
            members.push(Member::new(aliases::standard(field.id), setting_to_json(value, field.kind)));
        }
    }
    members
}

/// The settings that differ from their defaults, or null if none do.
fn changed_settings<S: Settings>(settings: &S) -> Json {
    let defaults = S::default();
    if *settings == defaults { Json::default() } else { settings_changed_from(&defaults, settings).collect() }
}

pub(super) fn settings_changed_from<S: Settings>(base: &S, settings: &S) -> impl Iterator<Item = Member> {
    let changed = S::FIELDS.iter().filter(|field| settings.value(field.key) != base.value(field.key));
    changed
        .map(|field| Member::new(aliases::standard(field.id), setting_to_json(settings.value(field.key), field.kind)))
}

fn initial_state_to_json(initial: &InitialState, scenario: &Scenario) -> Member {
    let mut members: Vec<Member> = initial.down.then(|| Member::new("down", true)).into_iter().collect();
    members.extend(with_standard_names(disk_timing_to_json(initial.disk_override, INITIAL_DISK_FIELDS)));
    members.extend(initial.disk.iter().map(|(name, data)| Member::new(name, data)));
    members.extend(values_to_json(&initial.settings, scenario.algorithm.fields()));
    let name = node_name(initial.process, &scenario.labels);
    Member::new(name.map_or_else(|| process_key(initial.process), String::from), members)
}

impl From<&DataValue> for Json {
    fn from(data: &DataValue) -> Json {
        match data {
            DataValue::Null => Json::default(),
            DataValue::Bool(flag) => (*flag).into(),
            DataValue::Number(number) => (*number).into(),
            DataValue::Text(text) => text.as_str().into(),
            DataValue::List(items) => Json::list(items),
            DataValue::Map(pairs) => pairs.iter().map(|(name, value)| Member::new(name, value)).collect(),
        }
    }
}

/// The script's entries. A caption that appears together with an action shares that action's entry.
fn script_to_json(scenario: &Scenario) -> Json {
    let (mut entries, mut follows_action): (Vec<Vec<Member>>, _) = (Vec::new(), false);
    for line in scenario.script_lines() {
        match (line, entries.last_mut()) {
            (ScriptLine::Caption(caption), Some(entry)) if follows_action && caption.trigger == WITH_ACTION => {
                entry.push(caption_text_to_json(caption));
            }
            (ScriptLine::Caption(caption), _) => entries.push(caption_to_json(caption, scenario)),
            (ScriptLine::Action(entry), _) => {
                let action = action_to_json(&entry.action, scenario.algorithm, &scenario.labels);
                entries.push([trigger_to_json(entry.trigger, scenario), action].concat());
            }
        }
        follows_action = matches!(line, ScriptLine::Action(_));
    }
    list_or_null(entries.into_iter())
}

fn user_action_to_json(action: &UserAction, scenario: &Scenario) -> Vec<Member> {
    let mut members = vec![Member::new("at", duration_to_string(action.at))];
    if action.after_steps > 0 {
        members.push(Member::new("after_steps", u64::from(action.after_steps)));
    }
    members.extend(action_to_json(&action.fault, scenario.algorithm, &scenario.labels));
    members
}

//! Parses the timed parts of a scenario file: script entries with their triggers, and recorded user actions.

use super::action_parser::{ActionContext, parse_action};
use super::figure::{CAPTION_FIELD, WITH_ACTION, parse_caption_text, report_unquoted_comma};
use super::triggers::{parse_trigger, trigger_fields};
use crate::document::did_you_mean::synonyms;
use crate::document::did_you_mean::{closest_name, format_unknown_name};
use crate::document::retired_settings::{RetiredNames, drop_from_script};
use crate::document::setting_values::expect_duration;
use crate::document::{
    ErrorList, Located, ValueError, duration_to_string, expect_integer, expect_list, parse_duration, retired_notice,
};
use crate::figure_rules::{FigureError, MAX_CAPTIONS};
use crate::syntax::parser::{Json, Value};
use conclave_engine::playback::UserAction;
use conclave_engine::scenarios::{Caption, Condition, Entry, NAMED_CONDITIONS, Scenario, Trigger, normalize_name};
use conclave_engine::sim::Fault;
use conclave_text::t;

/// The name of the script condition that is met when an invariant is violated, as in `when: violation`.
const VIOLATION: &str = "violation";

/// Parses a script, and separates its actions from its captions.
pub fn parse_script(input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> (Vec<Entry>, Vec<Caption>) {
    let (mut script, mut captions) = (Vec::new(), Vec::new());
    if !matches!(input.json.value, Value::List(_)) {
        errors.report::<()>(input, t!("error-expected-script", found = input.json.type_name()));
        return (script, captions);
    }
    for input in expect_list(input, errors).unwrap_or_default() {
        if errors.is_full() {
            break;
        }
        if report_unquoted_comma(&input, errors) {
            continue;
        }
        let other_fields = [trigger_fields(&input), vec![CAPTION_FIELD]].concat();
        let is_only_caption = input.child(CAPTION_FIELD).is_some()
            && matches!(&input.json.value, Value::Map(members) if members.iter().all(|it| other_fields.contains(&it.name.as_str())));
        let actions =
            if is_only_caption { Some(Vec::new()) } else { parse_action(&input, context, &other_fields, errors) };
        let text = parse_caption_text(&input, errors);
        if let Some(actions) = actions
            && let Some(trigger) = parse_trigger(&input, context, errors)
        {
            script.extend(to_entries(trigger, actions));
            let trigger = if is_only_caption { trigger } else { WITH_ACTION };
            captions.extend(text.map(|text| Caption { position: script.len(), trigger, text }));
        }
    }
    if captions.len() > MAX_CAPTIONS {
        errors.report::<()>(input, FigureError::TooManyCaptions);
    }
    (script, captions)
}

/// Creates one script entry per action. The first waits for `trigger`, and the rest follow with no delay.
fn to_entries(trigger: Trigger, actions: Vec<Fault>) -> impl Iterator<Item = Entry> {
    let triggers = std::iter::once(trigger).chain(std::iter::repeat(Trigger::After(0, 0)));
    triggers.zip(actions).map(|(trigger, action)| Entry { trigger, action })
}

/// The entry of `document` that each of `Scenario::script_lines` comes from. One entry may hold several actions and a caption.
pub fn line_entries<'a>(document: &Located<'a>, scenario: &Scenario) -> Vec<Located<'a>> {
    let errors = &mut ErrorList::default();
    let dropped = dropped_entries(document, scenario);
    let mut lines = Vec::new();
    let mut written = 0;
    let entries = document.non_null_child("script").and_then(|script| expect_list(&script, errors));
    for entry in entries.unwrap_or_default() {
        let alone = Json::list([entry.json.clone()]);
        let (actions, captions) = parse_script(&Located::root(&alone), ActionContext::of(scenario), errors);
        let kept = (written..written + actions.len()).filter(|index| dropped.binary_search(index).is_err()).count();
        written += actions.len();
        lines.extend(std::iter::repeat_n(entry, kept + captions.len()));
    }
    lines
}

/// The positions of the actions in the script of `document` that `scenario` lacks, because they change a retired setting.
pub fn dropped_entries(document: &Located<'_>, scenario: &Scenario) -> Vec<usize> {
    let Some(input) = document.non_null_child("script").filter(|it| retired_notice(it.json).is_some()) else {
        return Vec::new();
    };
    let (script, captions) = parse_script(&input, ActionContext::of(scenario), &mut ErrorList::default());
    drop_from_script(&mut Scenario { script, captions, ..Scenario::new(scenario.algorithm) })
}

/// The standard names of the conditions that take no argument.
pub fn condition_names() -> impl Iterator<Item = &'static str> + Clone {
    NAMED_CONDITIONS.iter().map(|&(name, condition)| if condition == Condition::Violation { VIOLATION } else { name })
}

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ConditionError {
    #[error("{}", t!("error-at-work-syntax"))]
    InvalidWriteCount,
    #[error("{}", t!("error-quiet-duration-missing"))]
    MissingDuration,
    #[error("{}", t!("error-quiet-duration-invalid", reason = .0))]
    InvalidDuration(ValueError),
    #[error("{}", unknown_condition_message(.0))]
    Unknown(String),
}

/// Parses the condition in a `when` trigger, such as `elected` or `quiet for 500ms`.
///
/// # Errors
/// The condition is unknown, or its argument is invalid.
pub fn parse_condition(text: &str) -> Result<Condition, ConditionError> {
    let name = normalize_name(text);
    if name == VIOLATION {
        return Ok(Condition::Violation);
    }
    if let Some(&(_, condition)) = NAMED_CONDITIONS.iter().find(|&&(known, _)| known == name) {
        return Ok(condition);
    }
    if let Some(rest) = name.strip_prefix("at work") {
        let writes = rest.trim().strip_prefix("after").map(|rest| rest.trim().trim_end_matches("writes").trim());
        let writes = if rest.is_empty() { Some(0) } else { writes.and_then(|writes| writes.parse().ok()) };
        return writes.map(Condition::Working).ok_or(ConditionError::InvalidWriteCount);
    }
    match name.strip_prefix("quiet").map(|rest| rest.trim_start().trim_start_matches("for").trim()) {
        Some("") => Err(ConditionError::MissingDuration),
        Some(time) => parse_duration(time).map(Condition::Quiet).map_err(ConditionError::InvalidDuration),
        None => Err(ConditionError::Unknown(text.into())),
    }
}

fn unknown_condition_message(text: &str) -> String {
    let known = condition_names().chain(["quiet for 500ms", "at work after 3 writes"]);
    let suggestion = synonyms::suggest_condition(text).or_else(|| closest_name(text, known.clone()));
    format_unknown_name(t!("error-kind-trigger"), text, suggestion, known)
}

/// A condition as the documentation spells it.
pub fn standard_condition_name(condition: Condition) -> String {
    if condition == Condition::Working(0) { "at work".into() } else { condition_to_string(condition) }
}

/// Formats a condition as the value of `when`.
pub fn condition_to_string(condition: Condition) -> String {
    match condition {
        Condition::Violation => VIOLATION.into(),
        Condition::Transition(kind, _) => kind.name().into(),
        Condition::Working(writes) => format!("at work after {writes} writes"),
        Condition::Quiet(duration) => format!("quiet for {}", duration_to_string(duration)),
        _ => NAMED_CONDITIONS.iter().find(|&&(_, known)| known == condition).map_or("", |&(name, _)| name).into(),
    }
}

/// Parses a list of recorded user actions such as `{ "at": "1.5s", "after_steps": 2, "crash": 3 }`. `after_steps` is
/// the number of simulation steps at that instant that precede the action.
pub fn parse_user_actions(input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Vec<UserAction> {
    let mut user_actions: Vec<UserAction> = Vec::new();
    for input in expect_list(input, errors).unwrap_or_default() {
        let Some(actions) = parse_action(&input, context, &["at", "after_steps"], errors) else { continue };
        let at = match input.child("at") {
            Some(at) => expect_duration(&at, errors),
            None => errors.report(&input, t!("error-entry-missing-at")),
        };
        let after = input.child("after_steps").map_or(Some(0), |n| expect_integer(&n, 0, u64::from(u32::MAX), errors));
        if let (Some(at), Some(after)) = (at, after) {
            let after = after as u32;
            if user_actions.last().is_some_and(|earlier| (earlier.at, earlier.after_steps) > (at, after)) {
                errors.report::<()>(&input, t!("error-entry-out-of-order"));
            }
            user_actions.extend(actions.into_iter().map(|fault| UserAction { at, after_steps: after, fault }));
        }
    }
    RetiredNames::default().take_from_actions(&mut user_actions, context.algorithm);
    user_actions
}

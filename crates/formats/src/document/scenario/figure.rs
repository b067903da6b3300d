//! Parses and writes captions and the `figure` section.

use super::action_parser::{ActionContext, parse_action};
use super::action_writer::action_to_json;
use super::triggers::{TRIGGERS, parse_trigger, trigger_fields, trigger_to_json};
use crate::document::did_you_mean::{closest_name, format_unknown_name, synonyms};
use crate::document::fields::expect_fields_with_hint;
use crate::document::from_json::field_names;
use crate::document::schema::ScenarioDocument;
use crate::document::{ErrorList, Located, aliases, expect_list, expect_str};
use crate::figure_rules::{FigureError, MAX_CAPTIONS, check_button_label, check_caption};
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::{Caption, Figure, FigureButton, Scenario, StageLayer, Trigger, normalize_name};
use conclave_text::t;

pub const CAPTION_FIELD: &str = "caption";
/// The fields of a button, apart from its action.
const BUTTON_FIELDS: [&str; 3] = ["label", CAPTION_FIELD, "captions"];
/// The trigger of a caption that is written in the same entry as an action.
pub const WITH_ACTION: Trigger = Trigger::After(0, 0);

/// Parses a caption or a label. Line breaks become spaces, so that a long text can be a YAML block.
pub fn parse_text(
    input: &Located<'_>,
    check: fn(&str) -> Result<(), FigureError>,
    errors: &mut ErrorList,
) -> Option<String> {
    let text = expect_str(input, errors)?.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    errors.capture(input, check(&text)).map(|()| text)
}

/// Parses the `caption` field of `entry`.
pub fn parse_caption_text(entry: &Located<'_>, errors: &mut ErrorList) -> Option<String> {
    parse_text(&entry.child(CAPTION_FIELD)?, check_caption, errors)
}

/// Reports the rest of a text that YAML cut at a comma, as in `{ caption: One, two }`. Returns whether there was one.
pub fn report_unquoted_comma(entry: &Located<'_>, errors: &mut ErrorList) -> bool {
    let Value::Map(members) = &entry.json.value else { return false };
    let is_cut = |pair: &&[Member]| {
        BUTTON_FIELDS[..2].contains(&pair[0].name.as_str())
            && pair[1].json.value == Value::Null
            && pair[1].line == pair[0].json.line
            // An option may reset a field of its scenario.
            && !(entry.path.contains("choices") && aliases::is_among(&pair[1].name, field_names::<ScenarioDocument>()))
    };
    let Some(pair) = members.windows(2).find(is_cut) else { return false };
    errors.report_key::<()>(entry, &pair[0], t!("error-text-needs-quotes"));
    true
}

/// Parses the `figure` section, apart from its choices. A bare `figure:` means `figure: {}`.
pub fn parse_figure(input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Option<Figure> {
    if input.json.value == Value::Null {
        return Some(Figure::default());
    }
    if !matches!(input.json.value, Value::Map(_)) {
        return errors.report(input, t!("error-expected-figure"));
    }
    let hint = |name: &str| match name {
        "caption" | "captions" => Some(t!("error-caption-misplaced").into()),
        "buttons" => Some(t!("error-one-button").into()),
        "options" => Some(t!("error-expected-choices").into()),
        _ => None,
    };
    expect_fields_with_hint(input, &["show", "button", "choices"], hint, errors);
    let show = input.non_null_child("show").map(|show| parse_layers(&show, errors));
    let button = input.non_null_child("button").and_then(|button| parse_button(&button, context, errors));
    Some(Figure { show, button, choices: None })
}

fn parse_layers(input: &Located<'_>, errors: &mut ErrorList) -> Vec<StageLayer> {
    let known = || StageLayer::ALL.iter().map(|&(_, name)| name);
    let mut layers = Vec::new();
    for item in expect_list(input, errors).unwrap_or_default() {
        let Some(name) = expect_str(&item, errors) else { continue };
        match StageLayer::ALL.iter().find(|(_, known)| *known == normalize_name(name)) {
            Some((layer, _)) if layers.contains(layer) => {}
            Some(&(layer, _)) => layers.push(layer),
            None => {
                let suggestion = synonyms::suggest_layer(name).or_else(|| closest_name(name, known()));
                errors.report::<()>(&item, format_unknown_name(t!("error-kind-layer"), name, suggestion, known()));
            }
        }
    }
    layers
}

fn parse_button(input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Option<FigureButton> {
    let members = match &input.json.value {
        Value::Map(members) => members,
        Value::List(_) => return errors.report(input, t!("error-one-button")),
        _ => {
            let example = r#""label": "Crash the leader", "crash": "leader""#;
            return errors.report(input, t!("error-expected-object-example", example, found = input.json.type_name()));
        }
    };
    if report_unquoted_comma(input, errors) {
        return None;
    }
    if let Some(trigger) = members.iter().find(|member| TRIGGERS.contains(&member.name.as_str())) {
        return errors.report_key(input, trigger, t!("error-button-trigger"));
    }
    let label = match input.non_null_child("label") {
        Some(label) => parse_text(&label, check_button_label, errors),
        None => errors.report(input, FigureError::MissingLabel),
    };
    let actions = match members.iter().all(|member| BUTTON_FIELDS.contains(&member.name.as_str())) {
        true => errors.report(input, FigureError::NotOneAction),
        false => parse_action(input, context, &BUTTON_FIELDS, errors),
    };
    let captions = match (input.child(CAPTION_FIELD), input.non_null_child("captions")) {
        (Some(_), Some(list)) => errors.report(&list, t!("error-button-both-captions")),
        (Some(_), None) => {
            parse_caption_text(input, errors).map(|text| vec![Caption { position: 0, trigger: WITH_ACTION, text }])
        }
        (None, Some(list)) => parse_button_captions(&list, context, errors),
        (None, None) => Some(Vec::new()),
    };
    Some(FigureButton { label: label?, actions: actions?, captions: captions? })
}

fn parse_button_captions(input: &Located<'_>, context: ActionContext, errors: &mut ErrorList) -> Option<Vec<Caption>> {
    let items = expect_list(input, errors)?;
    if items.len() > MAX_CAPTIONS {
        return errors.report(input, FigureError::TooManyCaptions);
    }
    let parse = |item: &Located<'_>| {
        if item.child(CAPTION_FIELD).is_none() {
            return errors.report(item, t!("error-expected-caption"));
        }
        if report_unquoted_comma(item, errors) {
            return None;
        }
        expect_fields_with_hint(item, &[trigger_fields(item), vec![CAPTION_FIELD]].concat(), |_| None, errors);
        let (trigger, text) = (parse_trigger(item, context, errors), parse_caption_text(item, errors));
        Some(Caption { position: 0, trigger: trigger?, text: text? })
    };
    Some(items.iter().filter_map(parse).collect())
}

pub fn caption_text_to_json(caption: &Caption) -> Member {
    Member::new(CAPTION_FIELD, caption.text.as_str())
}

pub fn caption_to_json(caption: &Caption, scenario: &Scenario) -> Vec<Member> {
    [trigger_to_json(caption.trigger, scenario), vec![caption_text_to_json(caption)]].concat()
}

/// The value of the `figure` field without its choices. It is null if the scenario isn't a figure.
pub fn figure_to_json(scenario: &Scenario) -> Json {
    let Some(Figure { show, button, .. }) = &scenario.figure else { return Json::default() };
    let show = show.iter().map(|layers| Member::new("show", Json::list(layers.iter().map(|layer| layer.name()))));
    show.chain(button.iter().map(|button| Member::new("button", button_to_json(button, scenario)))).collect()
}

fn button_to_json(button: &FigureButton, scenario: &Scenario) -> Vec<Member> {
    let mut members = vec![Member::new("label", button.label.as_str())];
    for member in button.actions.iter().flat_map(|action| action_to_json(action, scenario.algorithm, &scenario.labels))
    {
        // Several settings share one `tune` field.
        match (members.iter_mut().find(|earlier| earlier.name == member.name), &member.json.value) {
            (Some(Member { json: Json { value: Value::Map(settings), .. }, .. }), Value::Map(more)) => {
                settings.extend(more.iter().cloned());
            }
            (Some(_), _) => {}
            (None, _) => members.push(member),
        }
    }
    match button.captions.as_slice() {
        [] => {}
        [only] if only.trigger == WITH_ACTION => members.push(caption_text_to_json(only)),
        captions => {
            members.push(Member::new("captions", Json::list(captions.iter().map(|it| caption_to_json(it, scenario)))))
        }
    }
    members
}

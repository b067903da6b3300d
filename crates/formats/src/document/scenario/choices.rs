//! Parses `figure.choices`, by turning each option into a complete scenario file.

use super::figure::{parse_text, report_unquoted_comma};
use crate::document::fields::expect_fields;
use crate::document::{DocumentError, ErrorList, Located, aliases, expect_list};
use crate::figure_rules::{FigureError, MAX_OPTIONS, MIN_OPTIONS, check_label, check_option_label};
use crate::syntax::parser::{Json, Member, Value};
use conclave_text::t;

/// The fields of an option that override nothing.
const OPTION_FIELDS: [&str; 2] = ["label", "default"];
/// The fields of a scenario that an option can't override.
pub const SHARED_FIELDS: [&str; 5] = ["first_leader", "faults", "interventions", "code", "code_file"];

pub struct ChoiceDocuments {
    pub label: String,
    pub default_index: usize,
    /// Each option's label, and its scenario file. The values keep their lines.
    pub options: Vec<(String, Json)>,
}

/// The `choices` section of a scenario, if it has one.
pub fn find_choices<'a>(document: &Located<'a>) -> Option<Located<'a>> {
    document.child("figure")?.non_null_child("choices")
}

/// Applies each option of the section `input` to the `document` that holds it. `None` if the section has an error.
pub fn expand_choices(document: &Located<'_>, input: &Located<'_>, errors: &mut ErrorList) -> Option<ChoiceDocuments> {
    let errors_before = errors.len();
    let Some(list) = input.non_null_child("options") else { return errors.report(input, t!("error-expected-choices")) };
    if !report_unquoted_comma(input, errors) {
        expect_fields(input, &["label", "options"], errors);
    }
    if let Some(button) = document.child("figure")?.non_null_child("button") {
        errors.report::<()>(&button, FigureError::ButtonAndChoices);
    }
    let label = input.non_null_child("label").and_then(|label| parse_text(&label, check_label, errors));
    let items = expect_list(&list, errors)?;
    if !(MIN_OPTIONS..=MAX_OPTIONS).contains(&items.len()) {
        return errors.report(&list, FigureError::OptionCount(items.len()));
    }
    let (mut options, mut default_index): (Vec<(String, Json)>, _) = (Vec::new(), None);
    for (index, item) in items.iter().enumerate() {
        let Some(label) = parse_option_label(item, errors) else { continue };
        if options.iter().any(|(earlier, _)| *earlier == label) {
            errors.report::<()>(&item.child_or_self("label"), FigureError::RepeatedOptionLabel(label.clone()));
        }
        let mut own_errors = ErrorList::default();
        if let Some(flag) = item.non_null_child("default")
            && own_errors.capture(&flag, flag.json.as_bool()) == Some(true)
            && default_index.replace(index).is_some()
        {
            own_errors.report::<()>(&flag, t!("error-option-two-defaults"));
        }
        let json = apply_option(document.json, item, &mut own_errors);
        for error in own_errors.into_sorted() {
            errors.push::<()>(in_option(&label, error));
        }
        options.push((label, json));
    }
    let default_index = default_index.unwrap_or(0);
    // A user's actions belong to the run that the user saw.
    for (_, (_, json)) in options.iter_mut().enumerate().filter(|(index, _)| *index != default_index) {
        remove_member(json, "interventions");
    }
    let documents = ChoiceDocuments { label: label.unwrap_or_default(), default_index, options };
    (errors.len() == errors_before && !errors.is_full()).then_some(documents)
}

fn parse_option_label(option: &Located<'_>, errors: &mut ErrorList) -> Option<String> {
    if report_unquoted_comma(option, errors) {
        return None;
    }
    match option.non_null_child("label") {
        Some(Located { json: Json { value: Value::Number(number), .. }, .. }) if check_label(number).is_ok() => {
            Some(number.clone())
        }
        Some(label) => parse_text(&label, check_option_label, errors),
        None => errors.report(option, FigureError::MissingOptionLabel),
    }
}

/// The part of a scenario file that all options start from.
pub fn without_choices(document: &Json) -> Json {
    let mut shared = document.clone();
    if let Value::Map(fields) = &mut shared.value {
        fields.iter_mut().filter(|field| field.name == "figure").for_each(|it| remove_member(&mut it.json, "choices"));
    }
    shared
}

fn in_option(label: &str, problem: DocumentError) -> DocumentError {
    DocumentError { message: t!("error-in-option", label, message = problem.message), ..problem }
}

fn apply_option(base: &Json, option: &Located<'_>, errors: &mut ErrorList) -> Json {
    let mut merged = without_choices(base);
    let (Value::Map(fields), Value::Map(overrides)) = (&mut merged.value, &option.json.value) else { return merged };
    aliases::report_conflicts(option, overrides, errors);
    for member in overrides.iter().filter(|member| !OPTION_FIELDS.contains(&member.name.as_str())) {
        let has_only_layers = matches!(&member.json.value, Value::Map(all) if all.iter().all(|it| it.name == "show"));
        let problem = match member.name.as_str() {
            field if SHARED_FIELDS.contains(&field) => t!("error-option-shared-field"),
            "figure" if member.json.value == Value::Null => continue,
            "figure" if !has_only_layers => t!("error-option-figure"),
            "caption" | "captions" => t!("error-caption-misplaced"),
            _ => {
                merge(fields, member);
                continue;
            }
        };
        errors.report_key::<()>(option, member, problem);
    }
    merged
}

/// The scenario file `base` with the fields of `overrides`, merged as those of a figure's option are.
pub fn with_overrides(mut base: Json, overrides: &Json) -> Json {
    if let (Value::Map(fields), Value::Map(overrides)) = (&mut base.value, &overrides.value) {
        overrides.iter().for_each(|member| merge(fields, member));
    }
    base
}

/// Maps are merged key by key. Any other value replaces the one in `fields`.
fn merge(fields: &mut Vec<Member>, member: &Member) {
    let Some(index) = aliases::position(fields, &member.name) else { return fields.push(member.clone()) };
    match (&mut fields[index].json.value, &member.json.value) {
        (Value::Map(inner), Value::Map(overrides)) => overrides.iter().for_each(|member| merge(inner, member)),
        _ => fields[index] = member.clone(),
    }
}

fn remove_member(json: &mut Json, name: &str) {
    if let Value::Map(members) = &mut json.value {
        members.retain(|member| member.name != name);
    }
}

impl ChoiceDocuments {
    /// Joins the errors or warnings of all options. One that they all have is listed once if it `is_shared`, and any
    /// other names its option.
    pub fn join_problems(
        &self,
        problems: &[Vec<DocumentError>],
        is_shared: impl Fn(&DocumentError) -> bool,
    ) -> Vec<DocumentError> {
        let mut joined = Vec::new();
        for ((label, _), own) in self.options.iter().zip(problems) {
            for mut problem in own.iter().cloned() {
                if !problems.iter().all(|other| other.contains(&problem)) || !is_shared(&problem) {
                    problem = in_option(label, problem);
                }
                if !joined.contains(&problem) {
                    joined.push(problem);
                }
            }
        }
        joined
    }
}

//! Writes a figure with choices as one scenario file.

use crate::document::aliases;
use crate::document::from_json::field_names;
use crate::document::schema::ScenarioDocument;
use crate::syntax::parser::{Json, Member, Value};
use crate::syntax::to_json_line;
use conclave_engine::scenarios::FigureChoices;

/// Combines the complete files of all options. The fields that they agree on go to the top level, and each option gets
/// the others in full, because merging could not remove a key.
pub fn document_with_choices(choices: &FigureChoices, documents: &[Json]) -> Json {
    let default = &documents[choices.default_index];
    let mut labels: Vec<&str> = choices.others.iter().map(|option| option.label.as_str()).collect();
    labels.insert(choices.default_index, &choices.default_label);
    let mut options: Vec<Vec<Member>> = labels.into_iter().map(|label| vec![Member::new("label", label)]).collect();
    if choices.default_index > 0 {
        options[choices.default_index].push(Member::new("default", true));
    }
    let mut shared = Vec::new();
    for name in field_names::<ScenarioDocument>().iter().copied().map(aliases::standard) {
        let text = |document: &Json| document.member(name).map(|member| to_json_line(&member.json));
        let is_shared = name == "interventions" || documents.iter().all(|document| text(document) == text(default));
        if !is_shared {
            options.iter_mut().zip(documents).for_each(|(option, it)| option.extend(it.member(name).cloned()));
        }
        if is_shared || name == "algorithm" {
            shared.extend(default.member(name).cloned());
        } else if name == "figure" {
            shared.push(Member::new(name, Vec::<Member>::new()));
        }
    }
    let label = (!choices.label.is_empty()).then(|| Member::new("label", choices.label.as_str()));
    let section: Json = label.into_iter().chain([Member::new("options", Json::list(options))]).collect();
    if let Some(Value::Map(figure)) = shared.iter_mut().find(|it| it.name == "figure").map(|it| &mut it.json.value) {
        figure.push(Member::new("choices", section));
    }
    shared.into()
}

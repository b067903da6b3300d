//! The JSON Schema of the `figure` section.

use super::values::{Object, described, names, nullable, reference};
use crate::document::aliases;
use crate::document::from_json::field_names;
use crate::document::scenario::choices::SHARED_FIELDS;
use crate::document::schema::ScenarioDocument;
use crate::figure_rules::{MAX_LABEL_CHARS, MAX_OPTIONS, MIN_OPTIONS};
use conclave_engine::scenarios::StageLayer;
use serde_json::{Value, json};

pub fn figure_field() -> Value {
    let layers = json!({ "type": "array", "items": names(StageLayer::ALL.map(|(_, name)| name), []) });
    let show = described("The layers to draw. The default is those that the run uses.", nullable(layers));
    let mut object = Object::default();
    object.add("show", show.clone());
    object.add("choices", described("Alternative runs that a reader can pick from.", nullable(choices(show))));
    object.add("button", described("The one action that a reader can perform.", nullable(reference("button"))));
    let mut schema = object.finish();
    let is_set = json!({ "type": "object" });
    schema["not"] = json!({ "properties": { "button": is_set, "choices": is_set }, "required": ["button", "choices"] });
    schema
}

fn choices(show: Value) -> Value {
    let label = json!({ "type": ["string", "number"], "minLength": 1, "maxLength": MAX_LABEL_CHARS });
    let mut option = Object::default();
    option.add("label", described("The option's name.", label));
    option.add("default", described("Stills and exports show this option.", json!({ "type": "boolean" })));
    let mut figure = Object::default();
    figure.add("show", show);
    option.add("figure", described("The option's own layers.", figure.finish()));
    for name in field_names::<ScenarioDocument>().iter().filter(|it| **it != "figure" && !SHARED_FIELDS.contains(it)) {
        option.add(name, json!({ "$ref": format!("#/properties/{}", aliases::standard(name)) }));
    }
    let options = json!({ "type": "array", "items": option.require(&["label"]), "minItems": MIN_OPTIONS, "maxItems": MAX_OPTIONS });
    let mut object = Object::default();
    object
        .add("label", described("What the reader chooses.", json!({ "type": "string", "maxLength": MAX_LABEL_CHARS })));
    object.add("options", described("Each option overrides fields. Maps are merged, and lists are replaced.", options));
    object.require(&["options"])
}

/// Applies `schema` to the figure's button, if there is one.
pub fn with_button(schema: Value) -> Value {
    json!({ "properties": { "button": nullable(schema) } })
}

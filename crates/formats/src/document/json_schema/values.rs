//! Building blocks of the JSON Schema: objects, names, and the types of values.

use crate::document::units::UNITS;
use crate::document::{aliases, duration_to_string};
use conclave_engine::sim::{Field, FieldKind};
use conclave_text::Words;
use serde_json::{Map, Value, json};

/// A node such as `3` or `N3`, or a server such as `S1`.
pub const PROCESS_PATTERN: &str = "^[NnSs]?[1-9][0-9]*$";
const DECIMAL_PATTERN: &str = r"[0-9]+(\.[0-9]+)? *";

/// The schema of an object that allows only the added fields and `x-` fields.
#[derive(Default)]
pub struct Object {
    properties: Map<String, Value>,
    patterns: Map<String, Value>,
}

impl Object {
    /// Adds a field, given its original name or dotted path. Editors suggest only the standard spelling.
    pub fn add(&mut self, original: &str, schema: Value) {
        let standard = aliases::standard_path(original);
        if standard != original {
            let (group, name) = original.rsplit_once('.').unwrap_or(("", original));
            let paths = spellings(group).into_iter().flat_map(|group| {
                spellings(name).into_iter().map(move |name| [group, name].join(if group.is_empty() { "" } else { "." }))
            });
            paths.filter(|path| *path != standard).for_each(|path| self.accept(&path, schema.clone()));
        }
        self.properties.insert(standard, schema);
    }

    /// Adds a field that is valid, but that editors don't suggest.
    pub fn accept(&mut self, name: &str, schema: Value) {
        self.accept_pattern(&format!("^{}$", name.replace('.', r"\.")), schema);
    }

    pub fn accept_pattern(&mut self, pattern: &str, schema: Value) {
        self.patterns.insert(pattern.into(), schema);
    }

    pub fn finish(mut self) -> Value {
        self.accept_pattern("^x-", true.into());
        json!({
            "type": "object",
            "properties": self.properties,
            "patternProperties": self.patterns,
            "additionalProperties": false,
        })
    }

    /// Finishes the object and allows fields with any other name, if their values match `schema`.
    pub fn with_other_fields(self, schema: Value) -> Value {
        let mut object = self.finish();
        object["additionalProperties"] = schema;
        object
    }

    /// Finishes the object and makes the fields in `names` mandatory.
    pub fn require(self, names: &[&str]) -> Value {
        let mut schema = self.finish();
        if !names.is_empty() {
            schema["required"] = names.into();
        }
        schema
    }
}

/// The standard spelling of a name, followed by the original one if it differs.
pub fn spellings(original: &str) -> Vec<&str> {
    let mut names = vec![aliases::standard(original), original];
    names.dedup();
    names
}

pub fn reference(definition: &str) -> Value {
    json!({ "$ref": format!("#/definitions/{definition}") })
}

/// Adds the text that editors show for a value.
pub fn described(description: &str, schema: Value) -> Value {
    // Draft 7 ignores all other keywords next to `$ref`.
    let mut schema = if schema.get("$ref").is_some() { json!({ "allOf": [schema] }) } else { schema };
    schema["description"] = description.into();
    schema
}

/// Also allows null, which is the value of a YAML field that was left empty.
pub fn nullable(schema: Value) -> Value {
    json!({ "if": { "type": "null" }, "else": schema })
}

pub fn integer(minimum: u64, maximum: u64) -> Value {
    json!({ "type": "integer", "minimum": minimum, "maximum": maximum })
}

pub fn matching(pattern: &str) -> Value {
    json!({ "type": "string", "pattern": pattern })
}

/// A named value. Editors suggest the `standard` names. These and the `other` names are valid in any letter case, and
/// with spaces, `_` or `-` between words.
pub fn names<'a>(standard: impl IntoIterator<Item = &'a str>, other: impl IntoIterator<Item = &'a str>) -> Value {
    let standard = distinct(standard);
    let all = distinct(standard.iter().copied().chain(other));
    let pattern = all.into_iter().map(|name| loose_pattern(name, "[ _-]")).collect::<Vec<_>>().join("|");
    json!({ "anyOf": [{ "enum": standard }, matching(&format!("^({pattern})$"))] })
}

/// A regular expression for `name` in any letter case, with `separator` between its words.
pub fn loose_pattern(name: &str, separator: &str) -> String {
    let part = |c: char| match c {
        ' ' | '_' | '-' => separator.to_owned(),
        _ if c.is_ascii_digit() => c.to_string(),
        _ if c.is_ascii_alphabetic() => format!("[{}{}]", c.to_ascii_uppercase(), c.to_ascii_lowercase()),
        _ => format!("[{c}]"),
    };
    name.chars().map(part).collect()
}

pub fn distinct<'a>(names: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let mut seen = std::collections::BTreeSet::new();
    names.into_iter().filter(|name| seen.insert(*name)).collect()
}

/// The schema of a setting, described by its hint in the web app.
pub fn setting(field: &Field, words: &Words) -> Value {
    let hint = words.find(&format!("setting.{}.hint", field.id));
    let mut description = hint.map_or_else(|| words.name("setting", field.id) + ".", String::from);
    if let FieldKind::Duration { low, high } | FieldKind::Range { low, high } = field.kind {
        description += &format!(" From {} to {}.", duration_to_string(low), duration_to_string(high));
    }
    if field.min_nonzero > 0 {
        description += &format!(" A nonzero value must be at least {}.", duration_to_string(field.min_nonzero));
    }
    let schema = match field.kind {
        FieldKind::Bool => json!({ "type": "boolean" }),
        FieldKind::Duration { .. } => reference("duration"),
        FieldKind::Range { .. } => reference("range"),
        FieldKind::Count { low, high } => integer(low, high),
        FieldKind::Probability => reference("probability"),
        FieldKind::Choice(choices) => {
            // YAML 1.1 tools read `on` and `off` as Booleans.
            let flags = [("on", true), ("off", false)].into_iter().filter(|(name, _)| choices.contains(name));
            let options = flags.map(|(_, flag)| json!({ "const": flag }));
            any_of(options, names(choices.iter().copied(), []))
        }
    };
    described(&description, schema)
}

/// Adds more `options` to the schema that `names` returned.
pub fn any_of(options: impl IntoIterator<Item = Value>, mut names: Value) -> Value {
    names["anyOf"].as_array_mut().expect("a schema from `names`").extend(options);
    names
}

/// A regular expression for a duration such as `150ms`, without anchors.
pub fn duration_pattern() -> String {
    let units: Vec<&str> = UNITS.iter().map(|&(unit, _)| unit).chain(["µs", "μs"]).collect();
    format!("{DECIMAL_PATTERN}({})", units.join("|"))
}

pub fn define_types(definitions: &mut Map<String, Value>) {
    let with_examples =
        |pattern: String, examples: &[&str]| json!({ "type": "string", "pattern": pattern, "examples": examples });
    let pair = json!({ "type": "array", "items": reference("duration"), "minItems": 2, "maxItems": 2 });
    let types = [
        ("duration", with_examples(format!("^{}$", duration_pattern()), &["150ms", "2s"])),
        ("range", json!({ "anyOf": [reference("duration"), pair] })),
        ("probability", with_examples(format!("^{DECIMAL_PATTERN}%$"), &["1%"])),
        ("rate", with_examples(format!("^[+-]?{DECIMAL_PATTERN}(%|ppm)$"), &["+20%", "-300ppm"])),
    ];
    definitions.extend(types.map(|(name, schema)| (name.to_owned(), schema)));
}

//! Scenario and experiment files: parsing, validation and writing, for both the web app and the CLI.
//! Parsers report as many errors as they can in one pass, each with its line and field path.
//! `docs/documents.md` describes every field.

mod acts;
pub mod aliases;
mod checking;
mod contents;
mod deserializer;
mod disks;
mod elsewhere;
mod exercise;
mod experiment;
mod fields;
pub mod goals;
mod kind;
mod links;
mod messages;
mod opening;
pub mod patch;
mod places;
mod problem;
mod run_inside;
mod scenes;
mod script;
mod show;
mod spans;
mod synonyms;
mod tree;
mod tuning;
mod typed;
mod values;
pub mod without;
mod write_acts;
mod write_scenario;

pub use checking::{Document, validate, validate_scenario};
pub use contents::{ExerciseDocument, ExperimentDocument, SceneDocument, ScenesDocument, VariantDocument};
pub use exercise::{exercise_from_json, parse_exercise};
pub use experiment::{Overrides, experiment_from_json, parse_experiment};
pub use fields::BoundedInt;
pub use opening::{parse_scenario, scenario_from_json};
pub use problem::DocumentError;
pub use scenes::{BoundedText, parse_scenes, scenes_from_json};
pub use script::{condition_to_string, parse_condition};
pub use spans::{DurationValue, duration_to_string, parse_duration, parse_probability, probability_to_string};
pub use tuning::setting_scopes;
pub use typed::deserialize_content;
pub use values::setting_to_json as written_value;
pub use write_acts::action_to_json;
pub use write_scenario::{format_scenario_json, format_scenario_yaml, scenario_to_json};

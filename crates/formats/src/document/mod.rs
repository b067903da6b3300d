//! Scenario and experiment files: parsing, validation and writing, for both the web app and the CLI.
//! Parsers report as many errors as they can in one pass, each with its line and field path.
//! `docs/documents.md` describes every field.

pub mod aliases;
pub mod deserializer;
pub mod did_you_mean;
pub mod embedded_run;
pub mod error;
pub mod experiment;
pub mod field_path;
pub mod fields;
pub mod from_json;
pub mod kind;
pub mod parse;
pub mod scenario;
pub mod schema;
pub mod search_goal;
pub mod setting_values;
pub mod units;
pub mod value_error;
pub mod warnings;

pub use error::DocumentError;
pub use experiment::{Overrides, experiment_from_json, parse_experiment};
pub use fields::BoundedInt;
pub use from_json::deserialize_content;
pub use scenario::action_writer::action_to_json;
pub use scenario::script::{condition_to_string, parse_condition};
pub use scenario::tune_action::setting_scopes;
pub use scenario::writer::{format_scenario_json, format_scenario_yaml, scenario_to_json};
pub use scenario::{parse_scenario, scenario_from_json};
pub use schema::{ExerciseDocument, ExperimentDocument, VariantDocument};
pub use setting_values::setting_to_json;
pub use units::{DurationValue, duration_to_string, parse_duration, parse_probability, probability_to_string};
pub use value_error::ValueError;

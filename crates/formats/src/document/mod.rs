//! Scenario and experiment files: parsing, validation and writing, for both the web app and the CLI.
//! Parsers report as many errors as they can in one pass, each with its line and field path.
//! `docs/documents.md` describes every field.

pub mod aliases;
mod deserializer;
mod did_you_mean;
mod dismissal;
mod error;
mod experiment;
pub mod field_path;
mod fields;
mod from_json;
mod json_schema;
mod kind;
mod parse;
mod retired_notice;
mod retired_settings;
mod scenario;
mod schema;
mod search_goal;
mod setting_values;
mod story_warnings;
mod units;
mod value_error;
mod warnings;

pub use did_you_mean::{closest_name, unknown_name_message};
pub use dismissal::remove_dismissed;
pub use error::{CodeProblem, DocumentError, ErrorList, Located, MAX_ERRORS, first_message};
pub use experiment::custom::{AlgorithmPreset, BoundError, CustomExperiment, series_name};
pub use experiment::{experiment_from_json, parse_experiment};
pub use fields::{BoundedInt, expect_integer, expect_list, expect_str};
pub use from_json::deserialize_content;
pub use json_schema::scenario_schema;
pub use kind::DocumentKind;
pub use parse::parse_document_with;
pub use retired_notice::{retired_notice, retired_notice_in};
pub use retired_settings::{RetiredNames, retired_key};
pub use scenario::action_parser::ActionContext;
pub use scenario::action_writer::action_with_original_names;
pub use scenario::choices::with_overrides;
pub use scenario::code::{CodeFile, CodeFileReader, code_too_long_message, inline_code_file};
pub use scenario::disabled_rules::{DISABLED_RULES_FIELD, find_rule_mask, unknown_rule_message};
pub use scenario::script::{ConditionError, condition_to_string, parse_condition, parse_user_actions};
pub use scenario::tune_action::setting_scopes;
pub use scenario::writer::{format_scenario_json, format_scenario_json_until, format_scenario_yaml, scenario_to_json};
pub use scenario::{deserialize_recording, named_algorithm, parse_scenario, scenario_from_json};
pub(crate) use scenario::{parse_recording, report_scenario_error};
pub use schema::{ExerciseDocument, is_default};
pub use search_goal::{SearchGoalError, parse_search_faults, parse_search_goal, why_unreachable};
pub use setting_values::parse_range_leniently;
pub use setting_values::setting_to_json;
pub use story_warnings::{ShownCaption, StoryPlanner, StorySchedule};
pub use units::{DurationValue, duration_to_string, parse_duration, parse_probability, probability_to_string};
pub use value_error::ValueError;
pub(crate) use warnings::scenario_file_from_json;
pub use warnings::{ScenarioFile, authoring_warnings_with, collect_warnings, parse_scenario_file, validate_scenario};

//! The web app's state and the rules for changing it. Nothing here uses Leptos or a browser, so it is tested natively.

pub mod base_url;
pub mod code_drafts;
pub mod election_plan;
pub mod exam_question;
pub mod figure_playback;
mod gesture_plan;
pub mod grading;
pub mod job_queue;
pub mod lab;
pub mod lesson;
pub mod load_queue;
pub mod open_run;
mod read_lease;
pub mod scenario_drafts;
pub mod scenario_menu;
pub mod search;
pub mod selection;
pub mod setting_groups;
pub mod share_choices;
mod step_advice;
pub mod step_choices;
pub mod story_pacer;
pub mod teaching_tool;
pub mod timeline;
pub mod timeout_costs;
pub mod timeout_tuning;
pub mod trial_pacer;

//! Tests of the web app's state.

mod base_url;
mod code_drafts;
mod export_range;
mod figure_playback;
mod grading;
mod grading_results;
mod job_queue;
mod lab;
mod lab_verdicts;
mod lesson;
mod load_queue;
mod menus;
mod open_run;
mod progress_store;
mod scenario_texts;
mod scene_motion;
mod search;
mod setting_groups;
mod tab;
mod teaching_tools;
mod timeline;
mod timeout_costs;
mod timeout_tuning;
mod trial_pacer;

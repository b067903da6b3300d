//! The Learn section: lessons, exercises, practice questions, interview prep and scenes.
//!
//! All of its pages share one simulation pane, which a `LessonPlayer` drives through walkthroughs.

mod cheat_sheet;
mod coding_tasks;
mod content_loader;
mod course;
mod design;
mod double_click;
mod entry_state;
mod eviction_note;
mod exercises;
mod figure;
mod full_screen;
mod grade;
mod hint;
mod incidents;
mod index;
mod interview;
mod lesson;
pub mod page;
mod passage;
mod phone_controls;
mod practice;
mod real_systems;
mod review;
mod route;
mod scenes;
mod stage_pane;
mod stage_toggle;
mod steps;
mod tab_title;
mod teachers;
mod trade_offs;
mod trainer;

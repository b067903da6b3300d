//! Learning material: lessons, prediction questions, exercises, scenes, interview cards, real systems and incidents.
//!
//! The material is backed by simulation. Captions take their names and numbers from a run, and the answers to questions
//! and exercises are found by running it. The web app fetches the content files on demand.

mod caption;
pub mod content;
pub mod course;
pub mod design;
pub mod exercise;
mod facts;
pub mod fencing_replay;
mod figure;
pub mod gradebook;
pub mod homework;
mod incidents;
pub mod interview;
pub mod lecture;
pub mod lesson;
pub mod log_question;
pub mod mock_attempt;
pub mod partition_writes;
pub mod practice;
pub mod practice_round;
pub mod prediction;
pub mod pseudocode;
pub mod real_systems;
pub mod review;
mod run_setup;
pub mod scene_import;
pub mod scenes;
pub mod stale_write;
mod step_trigger;
pub mod story;
pub mod study_plan;
pub mod suggestion;
mod text_links;
mod trainer_progress;
pub mod validate;
pub mod worksheet;

pub use facts::Claim;
pub use figure::Figure;
pub use incidents::{Incident, IncidentSource, Remedy, parse_incident_source, parse_incidents};
pub use text_links::{link_citations, split_links};
pub use trainer_progress::{
    CodeProgress, ExerciseWork, ItemProgress, RETIRED_QUESTIONS, ReadProgress, TrainerProgress,
};

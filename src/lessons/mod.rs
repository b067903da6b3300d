//! Learning material: lessons, prediction questions, exercises, scenes, interview cards, real systems and incidents.
//!
//! The material is backed by simulation. Captions take their names and numbers from a run, and the answers to questions
//! and exercises are found by running it. The web app fetches the content files on demand.

pub mod caption;
pub mod claim;
pub mod exercises;
pub mod foresee;
pub mod incidents;
pub mod interview;
pub mod lesson;
pub mod links;
pub mod lookup;
pub mod memory;
pub mod practice;
pub mod reading;
pub mod still;
pub mod trial;
pub mod verdicts;
pub mod walk;
pub mod wild;

//! Unfinished work on an exercise: a student's answer, or a teacher's new exercise.
//!
//! All tabs share a list of the work's versions. A tab replaces only a version that it added itself, so neither a
//! second tab nor starting over loses one.

mod answer;
pub mod backup;
mod new_exercise;
mod versions;

pub use answer::Answer;
pub use new_exercise::{ExerciseForm, NewExercise};
pub use versions::{TabVersion, Versions, Work};

use conclave_engine::playback::Recording;
use conclave_formats::link::ShareLink;

/// A share link's payload for `run` that doesn't depend on how far the run has played.
pub fn encode_run(run: &Recording) -> String {
    ShareLink::from_recording(run.clone(), 0).encode()
}

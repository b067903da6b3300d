//! Formats text for saved scenes.

use crate::formatting::format_number;
use crate::t;

/// The file name for downloading scenes (saved moments of runs, for use in teaching).
pub const FILE_NAME: &str = "conclave-scenes.json";

/// The instructions for creating a first scene (a saved moment of a run, for use in teaching).
pub fn getting_started() -> [&'static str; 3] {
    [t!("scenes-first-run"), t!("scenes-first-pause"), t!("scenes-first-add")]
}

pub fn link_too_long(length: usize, limit: usize) -> String {
    t!("scenes-link-too-long", length = format_number(length as u64), limit = format_number(limit as u64))
}

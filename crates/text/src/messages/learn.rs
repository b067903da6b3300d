//! Formats text for the Learn pages.

use crate::t;

/// Lists the lessons to take before this one.
pub fn prerequisites(lessons: &[String]) -> String {
    t!("learn-prerequisites", lessons = lessons.join(", "))
}

//! The course: the lessons in their recommended order, and the learner's progress through them.

pub mod lesson_end;
pub mod outline;
pub mod progress_marks;
mod thumbnail;

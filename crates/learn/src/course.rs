//! The course: all lessons in their recommended order, grouped into units, and a learner's place in it.

use crate::TrainerProgress;
use crate::content::{ContentError, parse_content};
use crate::lesson::LessonSummary;
use serde::Deserialize;

/// The id under which `TrainerProgress` stores that the guide was read.
pub const GUIDE_KEY: &str = "guide";

/// A group of consecutive lessons on one topic.
#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct Unit {
    pub id: String,
    pub title: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Deserialize)]
pub struct Course {
    pub units: Vec<Unit>,
    /// All lessons, in course order.
    pub lessons: Vec<LessonSummary>,
}

/// How far a learner has come in one lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LessonStatus {
    New,
    /// The learner opened the lesson and left it at this one-based step.
    Started(usize),
    /// The learner has gone on to the lesson's last step at least once.
    Finished,
}

/// The id under which `TrainerProgress` stores a lesson.
pub fn lesson_key(lesson_id: &str) -> String {
    format!("lesson/{lesson_id}")
}

impl LessonSummary {
    pub fn status(&self, progress: &TrainerProgress) -> LessonStatus {
        match progress.get(&lesson_key(&self.id)) {
            None => LessonStatus::New,
            Some(item) if item.finished => LessonStatus::Finished,
            Some(item) => {
                let furthest = item.positions.iter().copied().max_by_key(|&number| self.numbers.index(number));
                LessonStatus::Started(furthest.unwrap_or(1))
            }
        }
    }

    pub fn is_finished(&self, progress: &TrainerProgress) -> bool {
        self.status(progress) == LessonStatus::Finished
    }

    /// A link to the step at which the learner left this lesson, or to the first step if it is new or finished.
    pub fn resume_url(&self, progress: &TrainerProgress) -> String {
        let step = if let LessonStatus::Started(step) = self.status(progress) { step } else { 1 };
        format!("#/learn/{}/{step}", self.id)
    }
}

impl Course {
    /// Parses the course from `lessons/index`.
    ///
    /// # Errors
    /// The file is malformed.
    pub fn parse(text: &str) -> Result<Course, ContentError> {
        parse_content(text)
    }

    pub fn finished_count(&self, progress: &TrainerProgress) -> usize {
        self.lessons.iter().filter(|lesson| lesson.is_finished(progress)).count()
    }

    /// Whether the learner has read the guide, which teaches the same ideas as the first unit.
    pub fn is_covered_by_guide(&self, unit_id: &str, progress: &TrainerProgress) -> bool {
        progress.is_finished(GUIDE_KEY) && self.units.first().is_some_and(|unit| unit.id == unit_id)
    }

    /// The lesson that "Continue" opens: the first unfinished one, counting from the lesson opened most recently and
    /// wrapping around. Lessons that the guide has covered come last, unless the learner has turned to them since reading
    /// it. `None` once all lessons are finished.
    pub fn current(&self, progress: &TrainerProgress) -> Option<&LessonSummary> {
        let last_seen = |(index, lesson): (usize, &LessonSummary)| {
            Some((progress.get(&lesson_key(&lesson.id))?.last_seen_s, index))
        };
        let (seen_s, latest) = self.lessons.iter().enumerate().filter_map(last_seen).max().unwrap_or_default();
        let (earlier, later) = self.lessons.split_at(latest);
        let is_covered = |lesson: &LessonSummary| self.is_covered_by_guide(&lesson.unit, progress);
        let is_revisiting = later.first().is_some_and(is_covered)
            && progress.get(GUIDE_KEY).is_some_and(|guide| guide.last_seen_s <= seen_s);
        let unfinished = later.iter().chain(earlier).filter(|lesson| !lesson.is_finished(progress));
        unfinished.min_by_key(|lesson| is_covered(lesson) && !is_revisiting)
    }

    /// The lesson to offer at the end of `lesson_id`. After the last lesson, this is the first one that the learner
    /// skipped, if any.
    pub fn next_after(&self, lesson_id: &str, progress: &TrainerProgress) -> Option<&LessonSummary> {
        let index = self.lessons.iter().position(|lesson| lesson.id == lesson_id)?;
        let skipped = || self.lessons[..index].iter().find(|lesson| !lesson.is_finished(progress));
        self.lessons.get(index + 1).or_else(skipped)
    }
}

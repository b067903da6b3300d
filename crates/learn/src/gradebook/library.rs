//! The exercises that a class can be graded against: the built-in ones, the teacher's own, and those found in links.

use super::answer::{Answer, ExerciseLink, find_exercise_link};
use super::sheet::Sheet;
use super::table::{excerpt, single_line};
use crate::exercise::baked_settings::without_baked_settings;
use crate::exercise::linked_defaults::as_in_old_link;
use crate::exercise::{Criterion, Exercise, parse_exercise};
use conclave_engine::scenarios::Scenario;
use conclave_formats::document::{DocumentError, first_message};
use conclave_formats::link::{LinkError, ShareLink};
use conclave_formats::url::Url;
use conclave_text::t;
use std::collections::BTreeMap;

/// The exercises that answers can be graded against: built in, supplied by the teacher or linked in the sheet. Each is
/// identified by its index, which never changes.
#[derive(Clone, Debug, Default)]
pub struct Library {
    entries: Vec<LibraryEntry>,
    /// Maps each encoded exercise that was found in a sheet to its index in `entries`, or to `None` if it can't be
    /// decoded.
    linked: BTreeMap<String, Option<usize>>,
}

#[derive(Clone, Debug)]
pub struct LibraryEntry {
    pub exercise: Exercise,
    pub origin: Origin,
    /// The URL fragment that opens the exercise.
    fragment: String,
    /// The parts of the exercise that affect a grade, serialized so that two exercises can be checked for equivalence.
    /// The settings are left out.
    task: String,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Origin {
    /// The built-in exercise with this id.
    Builtin(String),
    /// The exercise came from a link or file that the teacher supplied.
    Teacher,
    /// The exercise came from a link in the answer sheet, so a student may have altered it.
    Sheet,
}

/// Why a link or file doesn't describe an exercise.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum ExerciseError {
    #[error("{}", t!("gradebook-error-unknown-exercise", id = excerpt(.0)))]
    UnknownId(String),
    #[error("{}", t!("gradebook-error-not-an-exercise-link"))]
    NotAnExerciseLink,
    #[error(transparent)]
    Link(#[from] LinkError),
    #[error("{}", t!("gradebook-error-invalid-exercise", reason = first_message(.0)))]
    Document(Vec<DocumentError>),
}

impl Library {
    /// A library of the built-in exercises, each with its id.
    pub fn new(builtins: impl IntoIterator<Item = (String, Exercise)>) -> Library {
        let entries = builtins.into_iter().map(|(id, exercise)| LibraryEntry::new(exercise, Origin::Builtin(id)));
        Library { entries: entries.collect(), linked: BTreeMap::new() }
    }

    pub fn entries(&self) -> &[LibraryEntry] {
        &self.entries
    }

    /// Adds an exercise that the teacher supplied, and returns its index.
    pub fn add(&mut self, exercise: Exercise) -> usize {
        let entry = LibraryEntry::new(exercise, Origin::Teacher);
        let same = self.entries.iter().position(|other| other.fragment == entry.fragment);
        let index = same.unwrap_or(self.entries.len());
        self.entries.splice(index..same.map_or(index, |index| index + 1), [entry]);
        index
    }

    /// Adds the exercise that the teacher's link names, unless it is built in, and returns its index.
    ///
    /// # Errors
    /// The link is damaged or names an unknown exercise.
    pub fn add_link(&mut self, link: &ExerciseLink) -> Result<usize, ExerciseError> {
        match link {
            ExerciseLink::Builtin(id) => self.find(link).ok_or_else(|| ExerciseError::UnknownId(id.clone())),
            ExerciseLink::Custom(payload) => Ok(self.add(decode(payload)?)),
        }
    }

    /// Adds an exercise from its link or from the text of its file, and returns its index.
    ///
    /// # Errors
    /// The text is neither.
    pub fn add_text(&mut self, text: &str) -> Result<usize, ExerciseError> {
        match (parse_exercise(text), find_exercise_link(text)) {
            (Ok(exercise), _) => Ok(self.add(exercise)),
            (Err(_), Some(link)) => self.add_link(&link),
            (Err(_), None) if Url::looks_like_url(text) => Err(ExerciseError::NotAnExerciseLink),
            (Err(errors), None) => Err(ExerciseError::Document(errors)),
        }
    }

    /// Decodes the custom exercises that the sheet's headers and answer links name. Call this before grading the sheet.
    pub fn add_linked_exercises(&mut self, sheet: &Sheet) {
        let in_headers = sheet.columns().into_iter().filter_map(|column| find_exercise_link(sheet.header(column)));
        let answers = sheet.students().flat_map(|row| &row.contents).flat_map(|content| content.runs());
        for link in in_headers.chain(answers.filter_map(|answer| answer.exercise.clone())) {
            let ExerciseLink::Custom(payload) = link else { continue };
            if self.linked.contains_key(&payload) {
                continue;
            }
            let index = decode(&payload).ok().map(|exercise| {
                let entry = LibraryEntry::new(exercise, Origin::Sheet);
                self.entries.iter().position(|other| other.has_same_task(&entry)).unwrap_or_else(|| {
                    self.entries.push(entry);
                    self.entries.len() - 1
                })
            });
            self.linked.insert(payload, index);
        }
    }

    /// The exercise that a link names, if it is in the library. The teacher's copy of an exercise is preferred.
    pub fn find(&self, link: &ExerciseLink) -> Option<usize> {
        match link {
            ExerciseLink::Builtin(id) => {
                self.entries.iter().position(|entry| matches!(&entry.origin, Origin::Builtin(known) if known == id))
            }
            ExerciseLink::Custom(payload) => {
                let index = (*self.linked.get(payload)?)?;
                let is_teachers_copy =
                    |entry: &LibraryEntry| entry.origin == Origin::Teacher && entry.has_same_task(&self.entries[index]);
                Some(self.entries.iter().position(is_teachers_copy).unwrap_or(index))
            }
        }
    }

    /// Whether a link names the exercise at `index`, or one that differs only in its wording, seed or par (target
    /// number of faults).
    pub(super) fn is_link_to(&self, link: &ExerciseLink, index: usize) -> bool {
        self.find(link).is_some_and(|linked| self.entries[linked].has_same_task(&self.entries[index]))
    }
}

fn decode(payload: &str) -> Result<Exercise, ExerciseError> {
    parse_exercise(&Exercise::decode_url_payload(payload)?).map_err(ExerciseError::Document)
}

impl LibraryEntry {
    fn new(exercise: Exercise, origin: Origin) -> LibraryEntry {
        let fragment = match &origin {
            Origin::Builtin(id) => format!("#/learn/exercises/{id}"),
            _ => format!("#/learn/exercises/own?e={}", exercise.to_url_payload()),
        };
        let (title, description, settings) = Default::default();
        let base = as_in_old_link(Scenario { title, description, settings, seed: 0, ..exercise.base.clone() });
        let (title, about, hints) = Default::default();
        let task = Exercise { title, about, hints, base, level: 1, par: None, solution: None, ..exercise.clone() };
        LibraryEntry { exercise, origin, fragment, task: task.to_url_payload() }
    }

    /// Whether both exercises set the same task, even if one comes from a link that an earlier release created.
    fn has_same_task(&self, other: &LibraryEntry) -> bool {
        let is_copy = |original: &LibraryEntry, copy: &LibraryEntry| {
            without_baked_settings(&original.exercise.base, &copy.exercise.base).settings
                == original.exercise.base.settings
        };
        self.task == other.task && (is_copy(self, other) || is_copy(other, self))
    }

    pub fn title(&self) -> String {
        match single_line(&self.exercise.title) {
            title if title.is_empty() => t!("gradebook-untitled").into(),
            title => title,
        }
    }

    /// Whether the goal is met without any action, so that every answer passes.
    pub fn is_trivial(&self) -> bool {
        self.exercise.evaluate(&self.exercise.baseline_run(self.exercise.base.seed)).is_ok()
    }

    /// A readable description of the exercise's goal.
    pub fn goal(&self) -> String {
        let clauses = self.exercise.goal.0.iter().map(|clause| Criterion::describe_alternatives(clause));
        clauses.collect::<Vec<_>>().join("; ")
    }

    /// The URL fragment that opens the exercise.
    pub fn fragment(&self) -> &str {
        &self.fragment
    }

    /// The URL fragment that opens this exercise with a student's run and its verdict.
    pub(super) fn answer_fragment(&self, answer: &Answer) -> String {
        let encode = || ShareLink::from_recording(answer.run.clone(), 0).encode();
        let payload = answer.payload.clone().unwrap_or_else(encode);
        let separator = if self.fragment.contains('?') { '&' } else { '?' };
        let seed = answer.seed.map(|seed| format!("seed={seed}&")).unwrap_or_default();
        format!("{}{separator}{seed}answer={payload}", self.fragment)
    }
}

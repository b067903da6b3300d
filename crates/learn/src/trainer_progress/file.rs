//! The format in which progress is stored and exported.

use super::{ItemProgress, MockAttempt, TrainerProgress};
use crate::content::{ContentError, parse_content};
use conclave_formats::document::deserialize_content;
use conclave_formats::syntax::parser::Json;
use conclave_formats::syntax::to_json_line;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The `kind` field that identifies a progress file.
const FILE_KIND: &str = "conclave-trainer";

/// A learner's work in the code editor. It is stored apart from the other progress, but exported with it.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct CodeProgress {
    /// The IDs of the solved coding tasks.
    #[serde(default)]
    pub solved: Vec<String>,
    /// Every version of each draft, by the draft's name.
    #[serde(default)]
    pub drafts: BTreeMap<String, Vec<String>>,
}

impl CodeProgress {
    pub fn is_empty(&self) -> bool {
        self.solved.is_empty() && self.drafts.is_empty()
    }
}

/// The versions of each answer to an exercise and of each new exercise, by its name. They too are stored apart.
pub type ExerciseWork = BTreeMap<String, Vec<String>>;

/// What could be read of a progress file.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ReadProgress {
    pub progress: TrainerProgress,
    pub code: CodeProgress,
    pub exercises: ExerciseWork,
    /// Whether nothing was left out.
    pub is_complete: bool,
}

#[derive(Serialize, Deserialize)]
struct ProgressFile {
    kind: String,
    entries: BTreeMap<String, ItemProgress>,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    mocks: BTreeMap<String, MockAttempt>,
    #[serde(default, skip_serializing_if = "CodeProgress::is_empty")]
    code: CodeProgress,
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    exercises: ExerciseWork,
}

/// A `ProgressFile` whose parts have yet to be checked.
#[derive(Deserialize)]
struct DamagedFile {
    kind: String,
    #[serde(default)]
    entries: Json,
    #[serde(default)]
    mocks: Json,
    #[serde(default)]
    code: Json,
    #[serde(default)]
    exercises: Json,
}

impl DamagedFile {
    fn salvage(self) -> ProgressFile {
        ProgressFile {
            kind: self.kind,
            entries: readable_members(&self.entries),
            mocks: readable_members(&self.mocks),
            code: deserialize_content(&self.code).unwrap_or_default(),
            exercises: readable_members(&self.exercises),
        }
    }
}

fn readable_members<T: DeserializeOwned>(object: &Json) -> BTreeMap<String, T> {
    let members: BTreeMap<String, Json> = deserialize_content(object).unwrap_or_default();
    members.into_iter().filter_map(|(id, json)| Some((id, deserialize_content(&json).ok()?))).collect()
}

impl TrainerProgress {
    pub fn to_json(&self) -> String {
        self.export(CodeProgress::default(), ExerciseWork::new())
    }

    /// The text of an exported progress file.
    pub fn export(&self, code: CodeProgress, exercises: ExerciseWork) -> String {
        let TrainerProgress { entries, mocks } = self.clone();
        to_json_line(&ProgressFile { kind: FILE_KIND.into(), entries, mocks, code, exercises })
    }

    /// Reads a saved or exported progress file, without any damaged items.
    ///
    /// # Errors
    /// The text is not a progress file.
    pub fn read(text: &str) -> Result<ReadProgress, ContentError> {
        let whole = parse_content::<ProgressFile>(text);
        let is_complete = whole.is_ok();
        let ProgressFile { kind, entries, mocks, code, exercises } =
            whole.or_else(|_| parse_content(text).map(DamagedFile::salvage))?;
        if kind != FILE_KIND {
            return Err(ContentError::WrongKind { expected: FILE_KIND });
        }
        Ok(ReadProgress { progress: TrainerProgress { entries, mocks }, code, exercises, is_complete })
    }
}

//! The serde types of each kind of document. Fields are declared in the order in which they are written.

use super::experiment::{AxisValue, Overrides};
use super::fields::BoundedInt;
use super::units::DurationValue;
use crate::syntax::parser::Json;
use conclave_engine::lab::MAX_TRIALS;
use serde::{Deserialize, Serialize};

/// A scenario file. Fields that depend on the algorithm or the topology stay untyped and are parsed later.
#[derive(Default, Deserialize, Serialize)]
pub struct ScenarioDocument {
    #[serde(default, skip_serializing_if = "is_default")]
    pub title: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub about: String,
    #[serde(default)]
    pub algorithm: Json,
    /// A count, or a list of names.
    #[serde(default)]
    pub nodes: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub ids: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub names: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub regions: Json,
    pub seed: Option<u64>,
    /// The node that must win the first election. The parser turns it into a seed, so it is never written.
    #[serde(default, skip_serializing_if = "is_default")]
    pub first_leader: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub until: Option<DurationValue>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub settings: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub without: Json,
    #[serde(rename(serialize = "network", deserialize = "wires"), default, skip_serializing_if = "is_default")]
    pub network: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub pauses: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub work: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub store: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub app: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub links: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub initial: Json,
    /// The faults that the counterexample search may inject. Ordinary runs ignore this field.
    #[serde(default, skip_serializing_if = "is_default")]
    pub faults: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub script: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub figure: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub interventions: Json,
    /// The JavaScript source of a custom algorithm.
    #[serde(default, skip_serializing_if = "is_default")]
    pub code: Json,
    /// The file that holds that source. Only the CLI reads it.
    #[serde(default, skip_serializing_if = "is_default")]
    pub code_file: Json,
}

/// An experiment file. Fields that a `series` or `points` entry can override stay untyped and are parsed later.
#[derive(Default, Deserialize, Serialize)]
pub struct ExperimentDocument {
    #[serde(default, skip_serializing_if = "is_default")]
    pub title: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub about: String,
    #[serde(default)]
    pub base: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub series: Option<Vec<VariantDocument>>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub points: Option<Vec<VariantDocument>>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub vary: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub detection_timeout: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub since: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub until: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub settle: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub limit: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub messages: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub metrics: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub trials: Option<BoundedInt<1, MAX_TRIALS>>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub first_seed: Option<BoundedInt<0, { u64::MAX / 2 }>>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub show: Json,
}

/// A named set of overrides in an experiment: one series (a curve or table row) or one point (an x value).
#[derive(PartialEq, Default, Deserialize, Serialize)]
pub struct VariantDocument {
    pub name: String,
    /// An earlier name, so that CSV rows saved before a rename can still be read.
    #[serde(default, skip_serializing_if = "is_default")]
    pub formerly: Option<String>,
    /// The position of this variant (one named configuration of an experiment) on the plot's x-axis.
    #[serde(default, skip_serializing_if = "is_default")]
    pub x: Option<AxisValue>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub set: Overrides,
}

/// An exercise file.
#[derive(Default, Deserialize, Serialize)]
pub struct ExerciseDocument {
    #[serde(default, skip_serializing_if = "is_default")]
    pub title: String,
    #[serde(default, skip_serializing_if = "is_default")]
    pub about: String,
    pub level: Option<BoundedInt<1, 3>>,
    #[serde(default)]
    pub base: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub allow: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub par: Option<BoundedInt<0, 1_000>>,
    pub until: Option<DurationValue>,
    #[serde(default, skip_serializing_if = "is_default")]
    pub hints: Json,
    #[serde(default, skip_serializing_if = "is_default")]
    pub solution: Json,
    #[serde(default)]
    pub goal: Json,
}

/// Whether a field has its default value and can be omitted from the output.
pub fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

//! Parses the `show` section of an experiment file, which affects the plot but not the results.

use crate::document::RetiredNames;
use crate::document::{ErrorList, Located, ValueError, parse_duration, parse_probability, unknown_name_message};
use crate::syntax::parser::{Json, Value};
use conclave_engine::lab::{AdjustableSetting, DisplayConfig, Plot, Reference, ReferencePoints, formulas};
use conclave_text::t;
use serde::Deserialize;

#[derive(Default, Deserialize)]
#[serde(default)]
struct ShowDocument {
    plot: Plot,
    x: String,
    y: String,
    log_x: bool,
    log_y: bool,
    ours: String,
    references: Vec<ParsedReference>,
    knobs: Vec<KnobDocument>,
    notes: Vec<String>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct KnobDocument {
    path: String,
    name: String,
    #[serde(rename = "most")]
    max: Option<Amount>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct ReferenceDocument {
    name: String,
    source: String,
    beside: String,
    /// The points of a comparison curve, such as `["287ms", "50%"]`: an x value, and a y value or a fraction of the
    /// runs.
    points: Option<Vec<(Amount, Amount)>>,
    formula: Option<FormulaId>,
    measured: Option<MeasuredDocument>,
}

#[derive(Deserialize)]
struct MeasuredDocument {
    file: FileName,
    #[serde(default)]
    run: String,
    #[serde(default)]
    column: String,
}

pub fn parse_plot_options(input: &Located<'_>, errors: &mut ErrorList) -> DisplayConfig {
    let raw: ShowDocument = input.deserialize(errors).unwrap_or_default();
    let knob = |KnobDocument { path, name, max }| AdjustableSetting { path, name, max: max.map(|Amount(max)| max) };
    DisplayConfig {
        plot: raw.plot,
        x_label: raw.x,
        y_label: raw.y,
        log_x: raw.log_x,
        log_y: raw.log_y,
        highlighted: raw.ours,
        references: raw.references.into_iter().map(|ParsedReference(reference)| reference).collect(),
        adjustable: raw
            .knobs
            .into_iter()
            .filter(|knob| !RetiredNames::default().add_path(&knob.path))
            .map(knob)
            .collect(),
        notes: raw.notes,
    }
}

/// A reference curve, which is plotted for comparison with the simulated results, is invalid.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
enum ReferenceError {
    #[error("{}", t!("error-reference-missing"))]
    NoData,
    #[error("{}", unknown_name_message(t!("error-kind-formula"), .0, formula_ids()))]
    UnknownFormula(String),
    #[error("{}", t!("error-measurement-file-missing"))]
    InvalidFileName,
}

#[derive(Deserialize)]
#[serde(try_from = "ReferenceDocument")]
struct ParsedReference(Reference);

impl TryFrom<ReferenceDocument> for ParsedReference {
    type Error = ReferenceError;

    fn try_from(raw: ReferenceDocument) -> Result<ParsedReference, ReferenceError> {
        let points = match raw {
            ReferenceDocument { points: Some(points), .. } => {
                ReferencePoints::Inline(points.into_iter().map(|(Amount(x), Amount(y))| (x, y)).collect())
            }
            ReferenceDocument { formula: Some(FormulaId(id)), .. } => ReferencePoints::Formula(id),
            ReferenceDocument { measured: Some(MeasuredDocument { file: FileName(file), run, column }), .. } => {
                ReferencePoints::Measured { file, run, column }
            }
            _ => return Err(ReferenceError::NoData),
        };
        Ok(ParsedReference(Reference { name: raw.name, source: raw.source, compared_to: raw.beside, points }))
    }
}

/// A number in a comparison curve: an integer, a duration in microseconds or a percentage in parts per million.
#[derive(Deserialize)]
#[serde(try_from = "Json")]
struct Amount(u64);

impl TryFrom<Json> for Amount {
    type Error = ValueError;

    fn try_from(json: Json) -> Result<Amount, ValueError> {
        let Value::String(text) = &json.value else { return json.as_integer(0, u64::MAX).map(Amount) };
        match (parse_duration(text), parse_probability(text)) {
            (Ok(duration), _) => Ok(Amount(duration)),
            (_, Ok(probability)) => Ok(Amount(probability.into())),
            (Err(error), _) => Err(error),
        }
    }
}

/// The id of a known analytical formula, whose curve is plotted for comparison with the simulated results.
#[derive(Deserialize)]
#[serde(try_from = "String")]
struct FormulaId(String);

impl TryFrom<String> for FormulaId {
    type Error = ReferenceError;

    fn try_from(id: String) -> Result<FormulaId, ReferenceError> {
        if formula_ids().any(|known| known == id) { Ok(FormulaId(id)) } else { Err(ReferenceError::UnknownFormula(id)) }
    }
}

fn formula_ids<'a>() -> impl Iterator<Item = &'a str> + Clone {
    formulas::MESSAGE_COUNTS.iter().map(|&(id, _)| id).chain(["split"])
}

#[derive(Deserialize)]
#[serde(try_from = "String")]
struct FileName(String);

impl TryFrom<String> for FileName {
    type Error = ReferenceError;

    fn try_from(file: String) -> Result<FileName, ReferenceError> {
        let is_valid = !file.is_empty() && !file.contains(['/', '\\']);
        if is_valid { Ok(FileName(file)) } else { Err(ReferenceError::InvalidFileName) }
    }
}

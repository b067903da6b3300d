//! Opens a counterexample and keeps it in session storage, so that it survives a reload.

use super::dialog_state::{SearchDialogState, SearchResult};
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::storage::{Area, storage_key};
use crate::ui::session::{Session, autosave};
use conclave_engine::playback::SeekTarget;
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::search::turning_point::Likelihood;
use conclave_formats::counterexample::{Counterexample, ExampleError, builtin_example};
use conclave_formats::document::{DocumentError, first_message, parse_scenario, parse_search_goal};
use conclave_output::report::CounterexampleReport;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use leptos::prelude::*;

const STORAGE_KEY: &str = storage_key!("tale");
/// Saved in place of the search goal when the result is a built-in example. The saved worker reply is then the bit mask
/// of the example's disabled rule.
pub const EXAMPLE_GOAL: &str = "built-in example";

/// The reason that a search worker's reply can't be opened as a counterexample run.
#[derive(Debug, thiserror::Error)]
pub enum ReplyError {
    #[error("{}", t!("search-no-workers"))]
    Malformed,
    #[error("{}", first_message(.0))]
    Document(Vec<DocumentError>),
    #[error("{}", describe_scenario_error(.0))]
    Scenario(ScenarioError),
    #[error(transparent)]
    Example(#[from] ExampleError),
}

/// Replaces the current run with the counterexample in `reply`, a search worker's result for `goal`. Opens its panel,
/// which plays it from its cause.
pub fn open_result(session: Session, dialog: SearchDialogState, goal: &str, reply: &str) -> Result<(), ReplyError> {
    let result = parse_result(session.setup().with_untracked(|setup| setup.algorithm()), goal, reply)?;
    let recording = result.report.recording.clone();
    let position = SeekTarget::At(result.report.cause_time());
    autosave::with_history_entry(session, || session.open_recording(recording, position))
        .map_err(ReplyError::Scenario)?;
    save_result(goal, reply);
    dialog.show_result(result, !prefers_reduced_motion());
    Ok(())
}

/// Builds the result for a worker's reply.
fn parse_result(algorithm: Algorithm, goal: &str, reply: &str) -> Result<SearchResult, ReplyError> {
    let (counterexample, likelihoods) = match goal {
        EXAMPLE_GOAL => (builtin_example(algorithm, reply.parse().unwrap_or(0))?, Vec::new()),
        _ => parse_worker_reply(goal, reply)?,
    };
    let report = CounterexampleReport::new(&counterexample, goal).map_err(ReplyError::Scenario)?;
    Ok(SearchResult { report, likelihoods })
}

/// Parses a search worker's reply from `run_round` into the counterexample for `goal` and the likelihood of its outcome
/// over time.
fn parse_worker_reply(goal: &str, reply: &str) -> Result<(Counterexample, Vec<Likelihood>), ReplyError> {
    let goal = parse_search_goal(goal).map_err(|_| ReplyError::Malformed)?;
    let (numbers, document) = reply.split_once('\n').unwrap_or_default();
    let numbers: Vec<u64> = numbers.split(' ').filter_map(|number| number.parse().ok()).collect();
    let (end, likelihoods) = numbers.split_first().ok_or(ReplyError::Malformed)?;
    let likelihoods =
        likelihoods.as_chunks::<2>().0.iter().map(|pair| Likelihood { at: pair[0], hits: pair[1] as u32 }).collect();
    let recording = parse_scenario(document).map_err(ReplyError::Document)?;
    Ok((Counterexample::found(recording.scenario, goal, *end), likelihoods))
}

fn load_result() -> Option<String> {
    Area::Session.get(STORAGE_KEY)
}

fn save_result(goal: &str, reply: &str) {
    Area::Session.set(STORAGE_KEY, &format!("{goal}\n{reply}"));
}

pub fn clear_result() {
    Area::Session.remove(STORAGE_KEY);
}

/// Whether session storage holds a result that `restore_result` might be able to restore.
pub fn has_saved_result() -> bool {
    load_result().is_some()
}

chunk! { search:
    /// Reopens the saved counterexample if it matches the current run.
    pub fn restore_result(session: Session, dialog: SearchDialogState) -> () {
        let saved = load_result().unwrap_or_default();
        let (goal, reply) = saved.split_once('\n').unwrap_or_default();
        let scenario = session.recording().scenario;
        if let Ok(result) = parse_result(scenario.algorithm, goal, reply)
            && result.is_run_of(&scenario)
        {
            dialog.show_result(result, false);
        }
    }
}

chunk! { search:
    /// Opens the built-in example for the one rule in the bit mask `rule`, or shows a notice that says why it has none.
    pub fn open_example(session: Session, dialog: SearchDialogState, rule: u64) -> () {
        if let Err(error) = open_result(session, dialog, EXAMPLE_GOAL, &rule.to_string()) {
            session.show_notice(error.to_string());
        }
    }
}

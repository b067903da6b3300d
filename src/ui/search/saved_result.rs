//! Parses a worker's search result and keeps it in session storage, so that it survives a reload.

use super::dialog_state::{Counterexample, CounterexampleStep, SearchDialogState};
use crate::ui::loading::chunk_macro::chunk;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::search::turning_point::Likelihood;
use conclave_formats::document::{DocumentError, first_message, parse_scenario};
use conclave_formats::link::ShareLink;
use conclave_formats::report::CounterexampleReport;
use conclave_text::messages::describe_scenario_error;
use conclave_text::{EventLine, t};
use leptos::prelude::*;
use web_sys::Storage;

const STORAGE_KEY: &str = "conclave.tale";

/// The reason that a search worker's reply can't be opened as a counterexample run.
#[derive(Debug, thiserror::Error)]
pub enum ReplyError {
    #[error("{}", t!("search-no-workers"))]
    Malformed,
    #[error("{}", first_message(.0))]
    Document(Vec<DocumentError>),
    #[error("{}", describe_scenario_error(.0))]
    Scenario(ScenarioError),
}

/// Parses a reply from the worker's `run_round` into a counterexample and its recording.
pub fn parse_result(goal: &str, reply: &str) -> Result<(Counterexample, Recording), ReplyError> {
    let (numbers, document) = reply.split_once('\n').unwrap_or_default();
    let numbers: Vec<u64> = numbers.split(' ').filter_map(|number| number.parse().ok()).collect();
    let (end, likelihoods) = numbers.split_first().ok_or(ReplyError::Malformed)?;
    let likelihoods =
        likelihoods.chunks_exact(2).map(|pair| Likelihood { at: pair[0], hits: pair[1] as u32 }).collect();
    let recording = parse_scenario(document).map_err(ReplyError::Document)?;
    let report = CounterexampleReport::new(recording.scenario, *end, goal).map_err(ReplyError::Scenario)?;
    let to_step = |line: EventLine| CounterexampleStep { event: line.event, at: line.at, text: line.text };
    let counterexample = Counterexample {
        title: report.recording.scenario.title.clone(),
        steps: report.steps.into_iter().map(to_step).collect(),
        end: *end,
        conclusion: format!("{}. {}", report.outcome.title, report.outcome.details),
        likelihoods,
    };
    Ok((counterexample, report.recording))
}

fn session_storage() -> Option<Storage> {
    window().session_storage().ok().flatten()
}

fn load_result() -> Option<String> {
    session_storage()?.get_item(STORAGE_KEY).ok().flatten()
}

pub fn save_result(goal: &str, reply: &str) {
    if let Some(storage) = session_storage() {
        let _ = storage.set_item(STORAGE_KEY, &format!("{goal}\n{reply}"));
    }
}

pub fn clear_result() {
    if let Some(storage) = session_storage() {
        let _ = storage.remove_item(STORAGE_KEY);
    }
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
        // The title and description are generated text, so they depend on the language and the version.
        let to_comparable = |Recording { mut scenario, .. }: Recording| {
            scenario.title.clear();
            scenario.description.clear();
            ShareLink::from_recording(Recording::new(scenario), 0).encode()
        };
        if let Ok((counterexample, recording)) = parse_result(goal, reply)
            && to_comparable(recording) == to_comparable(session.recording())
        {
            dialog.counterexample.set(Some(counterexample));
        }
    }
}

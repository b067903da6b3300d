//! Parses the goal of a counterexample search, such as `leaderless for 5s`, and the faults that it may inject.

use super::did_you_mean::unknown_name_message;
use super::error::{DocumentError, ErrorList, Located};
use super::fields::{expect_list, expect_str};
use super::parse::parse_document_with;
use super::scenario::script::condition_names;
use super::units::parse_duration;
use super::value_error::ValueError;
use super::{ConditionError, aliases, parse_condition};
use conclave_engine::scenarios::{Condition, normalize_name};
use conclave_engine::search::Goal;
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_text::messages::search::impossible_goal;
use conclave_text::{Words, t};

/// The scenario file field that lists the faults a search may inject.
pub const FAULTS_KEY: &str = "faults";

/// Search goals that the error message for an invalid goal suggests, in addition to the script conditions.
const EXAMPLE_GOALS: [&str; 7] = [
    "two writers",
    "lost write",
    "stale read",
    "leaderless for 5s",
    "split vote twice",
    "quiet for 500ms",
    "at work after 3 writes",
];

#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum SearchGoalError {
    #[error(transparent)]
    Duration(ValueError),
    #[error("{}", t!("error-split-vote-count"))]
    SplitVoteCount,
    #[error(transparent)]
    Condition(ConditionError),
    #[error("{}", unknown_name_message(t!("error-kind-goal"), .0, condition_names().chain(EXAMPLE_GOALS)))]
    Unknown(String),
}

/// Parses the goal of a counterexample search, such as `violation` or `leaderless for 2s`.
///
/// # Errors
/// The text is not a valid goal.
pub fn parse_search_goal(input: &str) -> Result<Goal, SearchGoalError> {
    let name = normalize_name(input);
    match name.as_str() {
        "two writers" => return Ok(Goal::TwoWriters),
        "lost write" | "lost writes" => return Ok(Goal::LostWrite),
        "stale read" | "stale reads" => return Ok(Goal::StaleRead),
        _ => {}
    }
    if let Some(time) = name.strip_prefix("leaderless for ") {
        return parse_duration(time).map(Goal::LeaderlessFor).map_err(SearchGoalError::Duration);
    }
    if let Some(times) = name.strip_prefix("split vote ") {
        let times = if times == "twice" { Some(2) } else { times.trim_end_matches(" times").parse().ok() };
        return times.filter(|&times| times > 0).map(Goal::SplitVotes).ok_or(SearchGoalError::SplitVoteCount);
    }
    match parse_condition(input) {
        Ok(Condition::Violation) => Ok(Goal::Violation),
        Ok(condition) => Ok(Goal::Condition(condition)),
        Err(ConditionError::Unknown(name)) => Err(SearchGoalError::Unknown(name)),
        Err(error) => Err(SearchGoalError::Condition(error)),
    }
}

/// Explains why a search can't reach `goal`, if it can't: an election-only protocol has no lost writes or stale reads.
pub fn why_unreachable(goal: Goal, words: &Words) -> Option<String> {
    let needs_clients = matches!(goal, Goal::LostWrite | Goal::StaleRead);
    words.election_only_reason().filter(|_| needs_clients).map(impossible_goal)
}

/// The action ids in a scenario file's `faults` field, or an empty list if the field is absent.
///
/// # Errors
/// The file or the list is invalid.
pub fn parse_search_faults(text: &str) -> Result<Vec<&'static str>, Vec<DocumentError>> {
    parse_document_with(text, |json| {
        let mut errors = ErrorList::default();
        let ids = Located::root(json).child(FAULTS_KEY).and_then(|input| parse_fault_list(&input, &mut errors));
        if errors.is_empty() { Ok(ids.unwrap_or_default()) } else { Err(errors.into_sorted()) }
    })
}

pub fn parse_fault_list(input: &Located<'_>, errors: &mut ErrorList) -> Option<Vec<&'static str>> {
    let names = expect_list(input, errors)?;
    if names.is_empty() {
        return errors.report(input, t!("error-empty"));
    }
    names.iter().map(|name| parse_fault_id(name, errors)).collect()
}

fn parse_fault_id(input: &Located<'_>, errors: &mut ErrorList) -> Option<&'static str> {
    let name = expect_str(input, errors)?;
    let mut known: Vec<&'static str> = ACTIONS.iter().map(|action| action.fault.id()).collect();
    known.dedup();
    let found = known.iter().copied().find(|known| aliases::means_loosely(name, known));
    let names = known.iter().copied().map(aliases::standard);
    found.or_else(|| errors.report(input, unknown_name_message(t!("error-kind-action"), name, names)))
}

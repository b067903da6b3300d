//! Decides which nodes and links of a figure press its button, or pick one of its choices.

use crate::picture::FaultSubject;
use crate::story::{FigureStory, RecordError};
use conclave_engine::sim::{Fault, Initiator, Target};
use conclave_formats::replay::player_at;
use std::collections::BTreeMap;

/// The index of the run that a click on each subject plays.
pub type ClickTargets = BTreeMap<FaultSubject, usize>;

/// The targets in each of a figure's runs. If several choices act on one subject, clicks go through them in turn.
///
/// # Errors
/// Fails if a story is too long.
pub fn click_targets(stories: &[&FigureStory]) -> Result<Vec<ClickTargets>, RecordError> {
    let has_choices = stories.len() > 1;
    let faults = stories.iter().map(|story| story_faults(story, has_choices)).collect::<Result<Vec<_>, _>>()?;
    let is_common = |fault| has_choices && faults.iter().all(|run| run.contains(fault));
    let targets_in = |current: usize| {
        let mut targets = ClickTargets::new();
        for run in (1..=stories.len()).map(|offset| (current + offset) % stories.len()) {
            for (subject, _) in faults[run].iter().filter(|&fault| !is_common(fault)) {
                targets.entry(*subject).or_insert(run);
            }
        }
        targets
    };
    Ok((0..stories.len()).map(targets_in).collect())
}

/// The faults of a choice, or else those of the button, with their subjects.
fn story_faults(story: &FigureStory, is_choice: bool) -> Result<Vec<(FaultSubject, Fault)>, RecordError> {
    let Some(from) = story.pressed_at.or(is_choice.then_some(0)) else { return Ok(Vec::new()) };
    let (end, mut player) = (player_at(&story.recording, story.span().to)?, player_at(&story.recording, 0)?);
    let actions = end.sim().history().actions.iter();
    let mut faults = Vec::new();
    for action in actions.filter(|action| action.at >= from && (is_choice || action.initiator == Initiator::User)) {
        player.advance(action.at.saturating_sub(player.now() + 1));
        let resolve = |target: Target| {
            let recorded = action.target.filter(|_| action.fault.target() == Some(target));
            recorded.or_else(|| player.sim().resolve(target))
        };
        faults.extend(
            FaultSubject::of(&action.fault, &resolve).into_iter().map(|subject| (subject, action.fault.clone())),
        );
    }
    Ok(faults)
}

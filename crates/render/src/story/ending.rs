//! Ends a figure on its last caption, if that caption states an outcome that the rest of the run would change.

use super::scan::{KeyEvent, KeyEventKind};
use super::whole_ms;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, MilestoneKind, last_action_time};
use conclave_engine::sim::Micros;

/// Simulated times near the end of a figure.
#[derive(Clone, Copy)]
pub struct Ending {
    /// The last moment that the story must show. Later events don't prolong it.
    pub outcome_at: Micros,
    /// The latest end, just before further damage or another leader would replace that outcome.
    pub latest: Micros,
}

/// The ending of a figure whose last caption follows all actions, and waits for a condition or comes after damage or a
/// rejected write. `player` has scanned the story from the time `from`, and found the key `events`.
pub fn find_ending(player: &Player, captions: &CaptionTrack, events: &[KeyEvent], from: Micros) -> Option<Ending> {
    let recording = player.recording();
    let scenario = &recording.scenario;
    if scenario.figure.is_none() || recording.unpressed_button().is_some() {
        return None;
    }
    let cue = captions.cues().last().filter(|cue| !cue.text.is_empty() && cue.at > from)?;
    let is_action = |event: &&KeyEvent| matches!(event.kind, KeyEventKind::Fault | KeyEventKind::ClientRequest);
    let last_action = events.iter().rfind(is_action).map_or(0, |event| event.at);
    if last_action.max(last_action_time(recording)) >= cue.at {
        return None;
    }
    let first = |kind: KeyEventKind| events.iter().find(|it| it.kind == kind && it.at >= last_action).map(|it| it.at);
    let verdict_at = first(KeyEventKind::Damage).or_else(|| first(KeyEventKind::FencedWrite));
    if !cue.has_condition && verdict_at.is_none_or(|at| at > cue.at) {
        return None;
    }
    // The still shows the first verdict, so the story includes it even if no caption does.
    let outcome_at = cue.at.max(verdict_at.unwrap_or(0));
    let change = player.milestones().iter().find(|milestone| {
        milestone.at > outcome_at
            && matches!(milestone.kind, MilestoneKind::Corruption | MilestoneKind::WriteLost | MilestoneKind::Leader)
    });
    let latest = change.map_or(Micros::MAX, |milestone| whole_ms(milestone.at - 1).max(outcome_at));
    Some(Ending { outcome_at, latest })
}

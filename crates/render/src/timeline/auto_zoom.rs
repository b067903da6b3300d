//! Chooses the timeline's default zoom: wide enough for the last two elections, as long as messages stay legible.

use super::messages::MAX_ARROWS;
use conclave_engine::playback::timeline::TimelineIndex;
use conclave_engine::playback::{Milestone, MilestoneKind};
use conclave_engine::sim::Micros;

/// Space to the left of the second-to-last election, as a fraction of the visible time window.
const LEFT_PADDING: f64 = 0.04;
/// The factor by which a resized time window exceeds the needed length, so that it does not have to grow again right
/// away.
const GROWTH_FACTOR: f64 = 1.25;
/// The window shrinks once it is this many times longer than needed.
const SHRINK_THRESHOLD: f64 = 2.5;

/// The inputs for choosing the length of the timeline's visible window, which ends shortly after the current time.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct AutoZoom {
    /// Time since the second-to-last election, or since the start if there were fewer than two.
    pub election_span: Micros,
    pub min_length: Micros,
    /// The longest window in which messages can still be drawn as individual arrows.
    pub max_legible: Micros,
}

impl AutoZoom {
    pub fn new(now: Micros, milestones: &[Milestone], index: &TimelineIndex, min_length: Micros) -> AutoZoom {
        let past = milestones.iter().rev().skip_while(|milestone| milestone.at > now);
        let second_last = past.filter(|milestone| milestone.kind == MilestoneKind::Election).nth(1);
        let sent = index.messages.list();
        let sent_count = sent.partition_point(|message| message.sent_at <= now);
        // Leave headroom for the messages in the part of the window after the playhead.
        let first_legible = sent_count.checked_sub(MAX_ARROWS * 3 / 4).map_or(0, |index| sent[index].sent_at);
        let max_legible = if first_legible == 0 { Micros::MAX } else { now.saturating_sub(first_legible) };
        let election_span = now.saturating_sub(second_last.map_or(0, |milestone| milestone.at));
        AutoZoom { election_span, min_length, max_legible }
    }

    /// The window length in microseconds, where `anchor` is the fraction of the window before the playhead. Keeps the
    /// `current` length (0 if there is none yet) while it is adequate, because frequent rescaling is hard to follow.
    pub fn window_length(self, current: f64, anchor: f64) -> f64 {
        let min_length = self.min_length as f64;
        let max_length = (self.max_legible as f64 / anchor).max(min_length);
        let needed = (self.election_span as f64 / (anchor - LEFT_PADDING)).max(min_length).min(max_length);
        let is_too_long = current > needed * SHRINK_THRESHOLD || current > max_length * GROWTH_FACTOR;
        // The legibility limit moves with every burst of messages, so tolerate some slack when it applies.
        let is_too_short = current < needed && (needed < max_length || current * GROWTH_FACTOR < needed);
        match is_too_short || is_too_long {
            true if current == 0.0 => needed,
            true => (needed * GROWTH_FACTOR).min(max_length),
            false => current,
        }
    }
}

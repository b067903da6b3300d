//! Chooses where a story starts, and the moment that a still image of it shows.

use super::scan::{KeyEvent, KeyEventKind, event_limit, scan};
use super::tempo::Tempo;
use super::{last_step_time, whole_ms};
use crate::span::TimeSpan;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Recording, is_overloaded, step_budget};
use conclave_engine::sim::{MILLISECOND, Micros, SECOND};
use conclave_formats::replay::{ReplayError, default_time, player_at};

/// A story starts this much real time before its first action, but at most `MAX_INTRO` of simulated time.
const INTRO: Micros = 1_500 * MILLISECOND;
const MAX_INTRO: Micros = 900 * MILLISECOND;
/// If nothing decisive happens, a still shows the run this long after the last action's first consequence.
const AFTERMATH: Micros = 400 * MILLISECOND;
/// A caption that appears this soon after an event is taken to describe it.
const CAPTION_DELAY: Micros = SECOND / 2;

/// The time at which a story starts by default: at the first caption, unless an action comes before it. It then starts
/// just before that action, or at 0 if no leader is established by then. With captions, it skips a first election that
/// none of them tells.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn default_start(recording: &Recording, captions: &CaptionTrack) -> Result<Micros, ReplayError> {
    let mut player = player_at(recording, 0)?;
    let first_caption = captions.cues().first().map(|cue| cue.at);
    Ok(match (first_caption, first_action(&mut player, first_caption)) {
        (Some(caption), action) if action.is_none_or(|action| caption < action) => caption,
        (_, Some(action)) => {
            let first_leader = player.sim().facts().tenures().first().map(|tenure| tenure.from);
            let start = shortly_before(&mut player, action);
            first_leader.filter(|&elected| elected <= start || first_caption.is_some()).map_or(0, |it| it.max(start))
        }
        _ => 0,
    })
}

/// Plays to the first scripted or user action and returns its time, unless that is too far away or after `until`.
fn first_action(player: &mut Player, until: Option<Micros>) -> Option<Micros> {
    let recording = player.recording();
    if recording.scenario.script.is_empty() && recording.actions.is_empty() {
        return None;
    }
    // An action that waits for a condition may never run.
    let limit = if player.has_scheduled_action() { step_budget(recording) } else { event_limit(recording) };
    while player.sim().history().actions.is_empty() {
        let steps = player.moment().steps;
        if steps >= limit || until.is_some_and(|until| player.now() > until) || is_overloaded(player.sim()) {
            return None;
        }
        player.step();
        if player.moment().steps == steps {
            return None;
        }
    }
    player.sim().history().actions.first().map(|action| action.at)
}

/// The time at which to start a story about an action at the time `at`. Moves the `player`, which must have reached it.
pub fn shortly_before(player: &mut Player, at: Micros) -> Micros {
    let from = at.saturating_sub(MAX_INTRO);
    player.seek(from);
    let tempo = Tempo::new(from, &scan(player, Some(at), &CaptionTrack::default()).traffic, &[at]);
    whole_ms(tempo.simulated_at(tempo.real_at(at).saturating_sub(INTRO)))
}

/// The moment that stands for the whole run in a still image. It is the last step of a run that ends step by step,
/// and otherwise the first of these that the run has:
///
/// 1. a corrupting or lost write
/// 2. a write that the store rejects
/// 3. a violation
/// 4. a new leader after a fault
/// 5. the last caption
/// 6. the aftermath of the last action, or of the first election
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn key_moment(recording: &Recording) -> Result<Micros, ReplayError> {
    last_step_time(recording).map_or_else(|| Ok(find_key_span(recording, &CaptionTrack::resolve(recording))?.to), Ok)
}

/// The time span that a diagram of the whole story covers: from its start to its key moment or its last caption.
///
/// # Errors
/// Fails if the scenario is invalid.
pub fn key_span(recording: &Recording) -> Result<TimeSpan, ReplayError> {
    let captions = CaptionTrack::resolve(recording);
    let TimeSpan { from, to } = find_key_span(recording, &captions)?;
    let to = to.max(captions.cues().last().map_or(0, |cue| cue.at));
    Ok(TimeSpan { from, to: if to > from { to } else { from + AFTERMATH } })
}

fn find_key_span(recording: &Recording, captions: &CaptionTrack) -> Result<TimeSpan, ReplayError> {
    let start = default_start(recording, captions)?;
    let mut player = player_at(recording, start).or_else(|_| player_at(recording, 0))?;
    let from = player.now();
    let events = scan(&mut player, None, captions).events;
    let sim = player.sim();
    let reached = player.now();
    let first = |kind| events.iter().find(|event| event.kind == kind).map(|event| event.at);
    // The last instant before the action that follows the time `at`.
    let undisturbed_until = |at: Micros| {
        events
            .iter()
            .find(|event| event.at > at && event.kind == KeyEventKind::Fault)
            .map_or(Micros::MAX, |it| it.at - 1)
    };
    let first_leader = sim.facts().tenures().first().map(|tenure| tenure.from);
    let decisive =
        [KeyEventKind::Damage, KeyEventKind::FencedWrite, KeyEventKind::Violation].into_iter().find_map(first);
    let decisive = decisive.or_else(|| {
        // Wait for the followers to hear from the new leader.
        let elected = failover(&events, first_leader?)?;
        Some((elected + 2 * sim.network().config.latency.1).min(undisturbed_until(elected)))
    });
    let last_caption = captions.cues().iter().rfind(|cue| !cue.text.is_empty() && cue.at <= reached + AFTERMATH);
    let to = match (decisive, last_caption) {
        (Some(at), _) => describing_caption(captions, at).filter(|&cue| cue <= undisturbed_until(at)).unwrap_or(at),
        (None, Some(cue)) => cue.at,
        (None, None) => match events.iter().rposition(is_action) {
            Some(last) => events.get(last + 1).unwrap_or(&events[last]).at.max(first_leader.unwrap_or(0)) + AFTERMATH,
            None => default_time(recording)?,
        },
    };
    Ok(TimeSpan { from: from.min(to), to })
}

fn is_action(event: &KeyEvent) -> bool {
    matches!(event.kind, KeyEventKind::Fault | KeyEventKind::ClientRequest)
}

/// The time of the latest election that directly follows a fault, other than the one at `first_leader`. Random pauses
/// never end, so only the first failover that they cause counts.
fn failover(events: &[KeyEvent], first_leader: Micros) -> Option<Micros> {
    let (mut latest, mut follows_fault) = (None, false);
    for event in events {
        match event.kind {
            KeyEventKind::Fault => follows_fault = true,
            KeyEventKind::RandomPause => follows_fault |= latest.is_none(),
            KeyEventKind::Leader if std::mem::take(&mut follows_fault) && event.at > first_leader => {
                latest = Some(event.at);
            }
            _ => {}
        }
    }
    latest
}

/// The time of the next caption after an event at the time `at`, if it is more likely about that event than the
/// caption that is already shown.
fn describing_caption(captions: &CaptionTrack, at: Micros) -> Option<Micros> {
    let (shown, later) = captions.cues().split_at(captions.cues().partition_point(|cue| cue.at <= at));
    let next = later.first().filter(|cue| !cue.text.is_empty())?.at;
    let age = shown.last().map_or(Micros::MAX, |cue| at - cue.at);
    (age > 0 && next - at <= age.max(CAPTION_DELAY)).then_some(next)
}

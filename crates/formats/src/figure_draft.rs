//! Turns a run from the web app into a figure, and edits its captions.

use crate::document::scenario::writer::file_to_json;
use crate::document::{ScenarioText, Source, scenario_text};
use crate::syntax::to_yaml;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{CaptionTrack, Recording, SeekTarget, UserAction, last_action_time};
use conclave_engine::scenarios::{Entry, Scenario, Trigger};
use conclave_engine::sim::facts::AppFacts;
use conclave_engine::sim::{Fault, MILLISECOND, Micros, SECOND, Simulation};

/// A scripted run is compared with the user's run until this long after the last action.
const COMPARED_TIME: Micros = 10 * SECOND;

/// The user's actions as script entries, at whole milliseconds if that tells the same story. `None` if no script does,
/// which can happen if the user acted between two events of the same instant, or went step by step.
pub fn actions_as_script(recording: &Recording) -> Option<Vec<Entry>> {
    if recording.actions.is_empty() {
        return Some(Vec::new());
    }
    if recording.step_sequences().next().is_some() {
        return None;
    }
    let original = replay(recording.clone(), last_action_time(recording) + COMPARED_TIME)?;
    // A message may have arrived by the next whole millisecond.
    let targets_message = |action: &UserAction| {
        matches!(action.fault, Fault::Drop(_) | Fault::Duplicate(_) | Fault::Delay(..) | Fault::Deliver(_))
    };
    let units: &[Micros] = if recording.actions.iter().any(targets_message) { &[1] } else { &[MILLISECOND, 1] };
    units.iter().find_map(|&unit| {
        let actions = recording.actions.iter();
        let entries: Vec<Entry> =
            actions.map(|action| Entry::at(action.at.next_multiple_of(unit), action.fault.clone())).collect();
        let scripted = replay(as_figure(recording, Some(&entries)), original.now())?;
        tells_same_story(&original, &scripted).then_some(entries)
    })
}

fn replay(recording: Recording, until: Micros) -> Option<Player> {
    let mut player = Player::without_timeline(recording).ok()?;
    player.seek_bounded(SeekTarget::At(until)).then_some(player)
}

/// Whether both runs have the same elections, rejections and violations, each within a millisecond.
fn tells_same_story(left: &Player, right: &Player) -> bool {
    let (left, right) = (left.milestones(), right.milestones());
    left.len() == right.len()
        && left.iter().zip(right).all(|(left, right)| {
            (left.kind, left.process, left.term) == (right.kind, right.process, right.term)
                && left.at.abs_diff(right.at) < MILLISECOND
        })
}

/// The recording with a `figure` section. `script`, from `actions_as_script`, replaces the user's actions.
pub fn as_figure(recording: &Recording, script: Option<&[Entry]>) -> Recording {
    let mut scenario = recording.scenario.clone();
    scenario.figure.get_or_insert_default();
    let Some(script) = script else { return Recording { scenario, actions: recording.actions.clone() } };
    // Write the new entries between the closing captions, in order of time. Only a caption with a fixed time can have a
    // new line before it and keep its time.
    let (length, mut passed) = (scenario.script.len(), 0);
    for caption in scenario.captions.iter_mut().filter(|caption| caption.position >= length) {
        if let Trigger::At(at, _) = caption.trigger {
            let is_earlier = |entry: &&Entry| matches!(entry.trigger, Trigger::At(time, _) if time <= at);
            passed = script.iter().take_while(is_earlier).count().max(passed);
        }
        caption.position = length + passed;
    }
    scenario.script.extend_from_slice(script);
    Recording::new(scenario)
}

/// The time at which each of the scenario's captions appears, if the figure's button is never pressed. `None` for a
/// caption whose condition never holds, or that another one replaces at the same instant.
pub fn caption_times(recording: &Recording) -> Vec<Option<Micros>> {
    let mut numbered = recording.clone();
    numbered.scenario.figure = None;
    for (index, caption) in numbered.scenario.captions.iter_mut().enumerate() {
        caption.text = index.to_string();
    }
    let track = CaptionTrack::resolve(&numbered);
    let time_of = |text: &str| track.cues().iter().find(|cue| cue.text == text).map(|cue| cue.at);
    numbered.scenario.captions.iter().map(|caption| time_of(&caption.text)).collect()
}

/// The whole millisecond at which the app stalls or recovers that is closest to `from`, on the way to `limit`, which
/// may be earlier. `from` itself doesn't count.
pub fn nearest_app_change(recording: &Recording, from: Micros, limit: Micros) -> Option<Micros> {
    recording.scenario.app?;
    let is_stalled = |sim: &dyn Simulation| sim.facts().app().is_some_and(AppFacts::is_stalled);
    let mut player = Player::without_timeline(recording.clone()).ok()?;
    let mut changes = Vec::new();
    while changes.last().is_none_or(|&at| at <= from) {
        let was_stalled = is_stalled(player.sim());
        player.advance_until(from.max(limit) - player.now(), &|sim| is_stalled(sim) != was_stalled);
        if is_stalled(player.sim()) == was_stalled {
            break;
        }
        changes.push(player.now().next_multiple_of(MILLISECOND));
    }
    changes.retain(|&at| at != from && at >= from.min(limit));
    changes.into_iter().min_by_key(|at| at.abs_diff(from))
}

/// Removes a caption. If the next one was timed from it, that one gets its time in `times` as a fixed time.
pub fn remove_caption(scenario: &mut Scenario, index: usize, times: &[Option<Micros>]) {
    let removed = scenario.captions.remove(index);
    if let Some(next) = scenario.captions.get_mut(index)
        && next.position == removed.position
        && !matches!(next.trigger, Trigger::At(..))
        && let Some(&Some(at)) = times.get(index + 1)
    {
        next.trigger = Trigger::At(at, at);
    }
}

/// The figure as the text of a scenario file. If it was made from the file `source`, it keeps that file's wording.
pub fn figure_text(figure: &Recording, source: Option<&Source>) -> ScenarioText {
    source.map_or_else(|| to_yaml(&file_to_json(figure)).into(), |source| scenario_text(figure, source))
}

/// A Markdown code block for the text of a scenario file.
pub fn code_block(text: &str) -> String {
    let longest_run = text.split(|c| c != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(longest_run.max(2) + 1);
    let newline = if text.ends_with('\n') { "" } else { "\n" };
    format!("{fence}conclave\n{text}{newline}{fence}\n")
}

//! Steps between the moments at which a run's headline changes.

use super::OpenRun;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::Micros;
use conclave_learn::story::{next_change, previous_change};

/// Finds the nearest change in any of `runs`, which share a clock, and moves that run there. Returns its new headline
/// for screen readers. If there is no change, the first run moves by one event. A paper figure moves by one panel.
pub fn step_story(runs: &mut [&mut OpenRun], is_forward: bool) -> Option<String> {
    if let [run] = runs
        && let Some(at) = adjacent_panel(run, is_forward)
    {
        run.seek(at);
        return None;
    }
    let now = runs.first()?.now();
    let find = if is_forward { next_change } else { previous_change };
    // A custom algorithm may be slow or fail, so it runs only as far as the user plays it.
    let searchable = runs.iter_mut().filter(|run| run.setup.algorithm().code().is_none());
    let changes = searchable.filter_map(|run| Some((find(run.describe, &run.words(), &mut run.player)?, run)));
    if let Some((moment, run)) = changes.min_by_key(|(moment, _)| moment.at.abs_diff(now)) {
        run.player.seek_bounded(SeekTarget::Moment(moment));
        run.finish_jump();
        return Some(format!("{}. {}", run.headline.title, run.headline.details));
    }
    if is_forward {
        runs[0].step();
    } else {
        runs[0].step_back();
    }
    None
}

/// The end of the next or the previous panel of a paper figure, as long as the user hasn't changed its run.
fn adjacent_panel(run: &OpenRun, is_forward: bool) -> Option<Micros> {
    let (ends, now) = (run.setup.panel_ends(), run.now());
    if ends.is_empty() || run.action_count() > 0 {
        None
    } else if is_forward {
        ends.into_iter().find(|&at| at > now)
    } else {
        Some(ends.into_iter().rfind(|&at| at < now).unwrap_or(0))
    }
}

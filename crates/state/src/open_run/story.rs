//! Steps between the moments at which a run's headline changes.

use super::OpenRun;
use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::Micros;
use conclave_learn::story::{ChangeSearch, next_change, previous_change};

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
    let searchable = runs.iter_mut().filter(|run| run.is_searchable());
    let changes = searchable.filter_map(|run| Some((find(run.describe, &run.words(), &mut run.player)?, run)));
    if let Some((moment, run)) = changes.min_by_key(|(moment, _)| moment.at.abs_diff(now)) {
        run.player.seek_bounded(SeekTarget::Moment(moment));
        return Some(run.finish_at_change());
    }
    runs[0].step_by_event(is_forward);
    None
}

impl OpenRun {
    /// Like [`step_story`] for this run alone, but the search is long work, and the run announces its new headline.
    pub fn step_to_change(&mut self, is_forward: bool) {
        self.after_work(move |run| {
            if let Some(at) = adjacent_panel(run, is_forward) {
                return run.seek(at);
            }
            if !run.is_searchable() {
                return run.step_by_event(is_forward);
            }
            let mut search = ChangeSearch::new(run.describe, run.words(), &run.player, is_forward);
            run.work(
                run.course(),
                move |player, allowance| search.resume(player, allowance),
                move |run, change| match change {
                    Some(moment) => run.go_to_change(moment),
                    None => run.step_by_event(is_forward),
                },
            );
        });
    }

    /// A custom algorithm may be slow or fail, so it runs only as far as the user plays it.
    fn is_searchable(&self) -> bool {
        self.setup.algorithm().code().is_none()
    }

    fn go_to_change(&mut self, moment: Moment) {
        self.seek_then(
            move |player| player.begin_bounded_seek(SeekTarget::Moment(moment)),
            |run, _| {
                let headline = run.finish_at_change();
                run.announce(headline);
            },
        );
    }

    /// Returns the new headline.
    fn finish_at_change(&mut self) -> String {
        self.finish_jump();
        format!("{}. {}", self.headline.title, self.headline.details)
    }

    fn step_by_event(&mut self, is_forward: bool) {
        if is_forward { self.step() } else { self.step_back() }
    }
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

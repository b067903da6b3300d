//! Steps between the moments at which a run's headline changes.

use super::OpenRun;
use conclave_engine::playback::SeekTarget;
use conclave_engine::playback::player::Moment;
use conclave_engine::sim::Micros;
use conclave_learn::story::{ChangeSearch, next_change, previous_change};

impl OpenRun {
    /// Moves to the next or the previous change, and announces the new headline. If there is no change, the run moves by
    /// one event. A paper figure moves by one panel.
    pub fn step_to_change(&mut self, is_forward: bool) {
        self.after_work(move |run| match adjacent_panel(run, is_forward) {
            Some(at) => run.seek(at),
            None => run.find_change(is_forward, move |run, change| run.go_to_change(change, is_forward)),
        });
    }

    /// Like [`Self::step_to_change`], but never in slices. Returns the new headline if there was a change.
    pub fn step_to_change_now(&mut self, is_forward: bool) -> Option<String> {
        if let Some(at) = adjacent_panel(self, is_forward) {
            self.seek(at);
            return None;
        }
        let find = if is_forward { next_change } else { previous_change };
        if self.is_searchable()
            && let Some(moment) = find(self.describe, &self.words(), &mut self.player)
        {
            self.player.seek_bounded(SeekTarget::Moment(moment));
            return Some(self.finish_at_change());
        }
        self.step_by_event(is_forward);
        None
    }

    /// Searches for the next or the previous change without moving. If the search is canceled, `then` is dropped.
    pub fn find_change(&mut self, is_forward: bool, then: impl FnOnce(&mut OpenRun, Option<Moment>) + 'static) {
        self.after_work(move |run| {
            if !run.is_searchable() {
                return then(run, None);
            }
            let mut search = ChangeSearch::new(run.describe, run.words(), &run.player, is_forward);
            run.work(run.course(), move |player, allowance| search.resume(player, allowance), then);
        });
    }

    /// Moves to the result of [`Self::find_change`], or by one event if it found none.
    pub fn go_to_change(&mut self, change: Option<Moment>, is_forward: bool) {
        let Some(moment) = change else { return self.step_by_event(is_forward) };
        self.seek_then(
            move |player| player.begin_bounded_seek(SeekTarget::Moment(moment)),
            |run, _| {
                let headline = run.finish_at_change();
                run.announce(headline);
            },
        );
    }

    /// A custom algorithm may be slow or fail, so it runs only as far as the user plays it.
    fn is_searchable(&self) -> bool {
        self.setup.algorithm().code().is_none()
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

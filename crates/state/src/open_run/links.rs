//! Opens recordings and links, and creates links.

use super::OpenRun;
use super::sliced_work::Course;
use crate::selection::Selection;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Allowance, Progress, Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_formats::Setup;
use conclave_formats::link::{ShareLink, SharedSelection};

impl OpenRun {
    /// A link to the run, including the playback position and the selection.
    pub fn link(&self) -> ShareLink {
        let selection = self.selected.and_then(|selection| match selection {
            Selection::Process(process) => Some(SharedSelection::Process(process)),
            Selection::Link(a, b) => Some(SharedSelection::Link(a, b)),
            Selection::Message(message) => Some(SharedSelection::Message(message)),
            Selection::Region(_) => None,
        });
        let link = ShareLink::from_player(&self.player, selection);
        if self.work_progress().is_none() {
            return link;
        }
        // The digests are those of a position on the way.
        let Course { destination: moment, furthest, .. } = self.course();
        ShareLink { moment, furthest, replay_checks: Vec::new(), ..link }
    }

    /// Opens a recording, paused at `at`. Returns false if it has given up, as seeking does on very long or busy
    /// runs.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_recording(&mut self, recording: Recording, at: SeekTarget) -> Result<bool, ScenarioError> {
        self.open_at(recording, vec![at], None, OpenRun::warn_unless)?;
        Ok(self.take_warnings().is_empty())
    }

    /// Opens a link, paused at `start` or else at the link's own position. `side` is 0, or 1 for the second run of a
    /// comparison. Returns warnings if the run differs from the one that was shared or the position is too far away.
    ///
    /// # Errors
    /// Fails if the scenario is invalid, leaving the current run unchanged.
    pub fn open_link(
        &mut self,
        link: &ShareLink,
        side: usize,
        start: Option<SeekTarget>,
    ) -> Result<Vec<String>, ScenarioError> {
        let recording = link.recordings().swap_remove(side);
        let stops = vec![SeekTarget::Moment(link.furthest), SeekTarget::Moment(link.moment)];
        let shared = link.clone();
        self.open_at(recording, stops, start, move |run, has_arrived| {
            let divergence = has_arrived.then(|| shared.divergence_message(side, run.recording(), run.sim())).flatten();
            run.update.warnings.extend(shared.notice(divergence));
            match start {
                Some(start) => run.begin_bounded_seek(start),
                None => run.warn_unless(has_arrived),
            }
        })?;
        self.selected = link.selection.and_then(|selection| self.find_selection(selection));
        Ok(self.take_warnings())
    }

    /// Opens `recording` and seeks to each of the `stops`. Tells `then` whether it reached the last one, from
    /// which it may go on to `start`.
    fn open_at(
        &mut self,
        recording: Recording,
        stops: Vec<SeekTarget>,
        start: Option<SeekTarget>,
        then: impl FnOnce(&mut OpenRun, bool) + 'static,
    ) -> Result<(), ScenarioError> {
        let setup = Setup::from_scenario(recording.scenario.clone());
        let mut player = Player::new(recording)?;
        let mut stride = seek_through(stops.clone());
        let progress = self.work.do_slice(|allowance| stride(&mut player, allowance));
        self.set_playing(false);
        self.close_file_for(&setup.scenario);
        self.replace_run(player, setup);
        self.use_default_speed();
        self.treat_as_shared();
        let moments = stops.into_iter().chain(start).map(|stop| stop.moment(self.recording()));
        let course = moments.fold(self.course(), Course::toward);
        match progress {
            Progress::Break(has_arrived) => then(self, has_arrived),
            Progress::Continue(done) => self.postpone(done, course, move |run| {
                run.work(course, stride, |run, has_arrived| {
                    run.step_mode.is_on |= run.is_at_steps();
                    run.finish_jump();
                    then(run, has_arrived);
                });
            }),
        }
        Ok(())
    }

    /// A link's selection, if its processes exist in this cluster and, for a pair, are distinct.
    fn find_selection(&self, shared: SharedSelection) -> Option<Selection> {
        let has = |process| self.sim().topology().contains(process);
        match shared {
            SharedSelection::Process(process) if has(process) => Some(Selection::Process(process)),
            SharedSelection::Link(a, b) if a < b && has(a) && has(b) => Some(Selection::Link(a, b)),
            SharedSelection::Message(id) if id.from != id.to && has(id.from) && has(id.to) => {
                Some(Selection::Message(id))
            }
            _ => None,
        }
    }
}

/// The strides of a bounded seek to each of `stops` in turn. The result says whether it reached the last one.
fn seek_through(stops: Vec<SeekTarget>) -> impl FnMut(&mut Player, &mut Allowance) -> Progress<bool> {
    let mut stops = stops.into_iter();
    let mut current = None;
    move |player, allowance| {
        let mut has_arrived = true;
        while let Some(seek) = current.take().or_else(|| Some(player.begin_bounded_seek(stops.next()?))) {
            match player.continue_seek(seek, allowance) {
                Progress::Break(result) => has_arrived = result,
                unfinished => {
                    current = Some(seek);
                    return unfinished;
                }
            }
        }
        Progress::Break(has_arrived)
    }
}

//! Moves to a time, an event or a milestone (a key event, such as an election).

use super::{OpenRun, Outcome};
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{MilestoneFilter, Seek, SeekTarget};
use conclave_engine::sim::{Changes, EventId, Micros};
use conclave_text::t;

impl OpenRun {
    /// The furthest simulated time that playback has reached.
    pub fn latest_time(&self) -> Micros {
        self.player.furthest_time().max(self.now())
    }

    pub fn is_live(&self) -> bool {
        self.now() == self.latest_time()
    }

    pub fn seek(&mut self, to: Micros) {
        self.seek_then(
            move |player| player.begin_seek(SeekTarget::At(to)),
            |run, _| {
                run.rewind_steps_at_start();
                run.finish_jump();
            },
        );
    }

    pub fn seek_to_latest(&mut self) {
        let latest = self.latest_time();
        self.seek_then(
            move |player| player.begin_seek(SeekTarget::At(latest)),
            |run, _| {
                run.finish_jump();
                run.announce(t!("announce-live").into());
            },
        );
    }

    /// Pauses and seeks to `at`. Returns false if it has found that reaching it would take too much simulation.
    pub fn seek_bounded(&mut self, at: SeekTarget) -> bool {
        self.set_playing(false);
        self.begin_bounded_seek(at);
        self.show_unfinished_work();
        self.take_warnings().is_empty()
    }

    /// A page that is still opening draws its stage from where the work has got to, and the headline must agree with it.
    pub(super) fn show_unfinished_work(&mut self) {
        if self.work_progress().is_some() {
            self.refresh(Changes::all());
        }
    }

    pub(super) fn begin_bounded_seek(&mut self, at: SeekTarget) {
        self.seek_then(
            move |player| player.begin_bounded_seek(at),
            move |run, has_arrived| {
                if at == SeekTarget::START {
                    run.rewind_steps_at_start();
                }
                run.finish_jump();
                run.warn_unless(has_arrived);
            },
        );
    }

    /// Warns that a position is too far away, unless the run `has_arrived` there.
    pub(super) fn warn_unless(&mut self, has_arrived: bool) {
        if !has_arrived {
            self.update.warnings.push(t!("url-seek-too-far").into());
        }
    }

    /// Takes the warnings of the current command, for it to return.
    pub(super) fn take_warnings(&mut self) -> Vec<String> {
        std::mem::take(&mut self.update.warnings)
    }

    /// Carries out the seek that `begin` returns, and tells `then` whether it arrived.
    pub(super) fn seek_then(
        &mut self,
        begin: impl FnOnce(&mut Player) -> Seek,
        then: impl FnOnce(&mut OpenRun, bool) + 'static,
    ) {
        let mut course = self.course();
        let seek = begin(&mut self.player);
        course.furthest = self.player.furthest_moment();
        let course = course.toward(seek.target().moment(self.recording()));
        self.work(course, move |player, allowance| player.continue_seek(seek, allowance), then);
    }

    pub fn step(&mut self) {
        self.after_work(|run| {
            run.player.step();
            run.stop_at_event();
        });
    }

    pub fn step_back(&mut self) {
        self.after_work(|run| {
            run.player.step_back();
            run.stop_at_event();
        });
    }

    /// Pauses just after the given event.
    pub fn go_to_event(&mut self, event: EventId) {
        self.set_playing(false);
        self.seek_event(event);
    }

    fn seek_event(&mut self, event: EventId) {
        self.seek_then(move |player| player.begin_seek(SeekTarget::Event(event)), |run, _| run.finish_at_event());
    }

    /// Chooses which milestones `seek_milestone` stops at. `None` means all of them.
    pub fn set_milestone_filter(&mut self, filter: Option<MilestoneFilter>) {
        self.milestone_filter = filter;
    }

    /// Seeks to the next or the previous milestone, or shows a notice if there is none.
    pub fn seek_milestone(&mut self, is_forward: bool) {
        self.after_work(move |run| {
            let mut search = run.player.find_milestone(run.milestone_filter, is_forward);
            run.work(
                run.course(),
                move |_, allowance| search.resume(allowance),
                |run, found| match found {
                    Some(event) => run.seek_event(event),
                    None => {
                        run.finish_jump();
                        run.show_notice(t!("notice-no-milestone").into());
                    }
                },
            );
        });
    }

    fn stop_at_event(&mut self) {
        self.set_playing(false);
        self.finish_at_event();
    }

    fn finish_at_event(&mut self) {
        self.finish_jump();
        self.update.outcomes.push(Outcome::ReachedEvent);
    }
}

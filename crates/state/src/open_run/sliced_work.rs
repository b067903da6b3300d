//! Does long work, such as a far seek or a search, in slices, so that the page responds in between.
//!
//! A command does its first slice at once, which is all that most commands need. Until the last slice, the run doesn't
//! play and keeps its time. Actions and steps wait for it, and another jump replaces it.

use super::OpenRun;
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{Allowance, Percent, Progress};
use conclave_engine::sim::Micros;
use std::collections::VecDeque;

/// Leaves a slow phone time to redraw the page in the same task.
const SLICE_MS: f64 = 30.0;
/// The work between two readings of the clock.
const STRIDE: Allowance = Allowance(2_048);

/// Returns real time in milliseconds. It only decides where slices end, and never affects the run.
pub type WallClock = fn() -> f64;

type Command = Box<dyn FnOnce(&mut OpenRun)>;

#[derive(Default)]
pub(super) struct LongWork {
    /// `None` if work isn't sliced.
    clock: Option<WallClock>,
    /// When the current slice ends, while one piece of work leads to the next.
    deadline_ms: Option<f64>,
    pending: Option<Pending>,
}

impl LongWork {
    /// When the current slice ends, or else one that begins now.
    fn deadline_ms(&self) -> Option<f64> {
        self.deadline_ms.or_else(|| Some(self.clock?() + SLICE_MS))
    }

    /// Calls `stride` until it has a result, or the slice is over.
    pub(super) fn do_slice<T>(&self, mut stride: impl FnMut(&mut Allowance) -> Progress<T>) -> Progress<T> {
        let Some((clock, deadline_ms)) = self.clock.zip(self.deadline_ms()) else {
            return stride(&mut { Allowance::UNLIMITED });
        };
        loop {
            let progress = stride(&mut { STRIDE });
            if progress.is_break() || clock() >= deadline_ms {
                return progress;
            }
        }
    }
}

struct Pending {
    next_slice: Command,
    progress: Percent,
    course: Course,
    waiting: VecDeque<Command>,
}

/// Where unfinished work began, and where it leads. The player is somewhere in between.
#[derive(Clone, Copy)]
pub(super) struct Course {
    /// The time that the page showed when the work began.
    pub shown_time: Micros,
    /// Where a saved run or a link opens. Until a search has found its result, this is where it began.
    pub destination: Moment,
    pub furthest: Moment,
}

impl Course {
    pub fn toward(self, destination: Option<Moment>) -> Course {
        let destination = destination.unwrap_or(self.destination);
        Course { destination, furthest: self.furthest.max(destination), ..self }
    }
}

impl OpenRun {
    /// From now on, long work only advances in [`Self::continue_work`]. Its warnings then come in an `Update`.
    pub fn work_in_slices(&mut self, clock: WallClock) {
        self.work.clock = Some(clock);
    }

    /// How far the unfinished work has come, if there is any.
    pub fn work_progress(&self) -> Option<Percent> {
        self.work.pending.as_ref().map(|pending| pending.progress)
    }

    /// Does the next slice of the unfinished work.
    pub fn continue_work(&mut self) {
        let Some(Pending { next_slice, course, mut waiting, .. }) = self.work.pending.take() else { return };
        self.work.deadline_ms = self.work.deadline_ms();
        next_slice(self);
        match &mut self.work.pending {
            Some(pending) => pending.course.shown_time = course.shown_time,
            None => {
                while self.work.pending.is_none()
                    && let Some(command) = waiting.pop_front()
                {
                    command(self);
                }
            }
        }
        if let Some(pending) = &mut self.work.pending {
            pending.waiting.extend(waiting);
        }
        self.work.deadline_ms = None;
    }

    /// Gives up the unfinished work and the commands that wait for it. A seek pauses where it has got to.
    pub fn cancel_work(&mut self) {
        if self.work.pending.is_some() {
            self.set_playing(false);
            self.finish_jump();
        }
    }

    pub fn now(&self) -> Micros {
        self.work.pending.as_ref().map_or(self.player.now(), |pending| pending.course.shown_time)
    }

    /// The time that the unfinished work leads to, or else the current time.
    pub fn destination_time(&self) -> Micros {
        self.course().destination.at
    }

    /// The course of the unfinished work, or else one that stays at the current position.
    pub(super) fn course(&self) -> Course {
        let (destination, furthest) = (self.player.moment(), self.player.furthest_moment());
        let at_rest = Course { shown_time: destination.at, destination, furthest };
        self.work.pending.as_ref().map_or(at_rest, |pending| pending.course)
    }

    /// Runs `command` once there is no unfinished work.
    pub fn after_work(&mut self, command: impl FnOnce(&mut OpenRun) + 'static) {
        match &mut self.work.pending {
            Some(pending) => pending.waiting.push_back(Box::new(command)),
            None => command(self),
        }
    }

    pub(super) fn drop_work(&mut self) {
        self.work.pending = None;
    }

    /// Replaces any unfinished work. Calls `stride` until it has a result, and passes that to `then`.
    pub(super) fn work<T: 'static>(
        &mut self,
        course: Course,
        mut stride: impl FnMut(&mut Player, &mut Allowance) -> Progress<T> + 'static,
        then: impl FnOnce(&mut OpenRun, T) + 'static,
    ) {
        self.drop_work();
        let outer_deadline_ms = self.work.deadline_ms;
        self.work.deadline_ms = self.work.deadline_ms();
        match self.work.do_slice(|allowance| stride(&mut self.player, allowance)) {
            Progress::Break(result) => then(self, result),
            Progress::Continue(progress) => self.postpone(progress, course, move |run| run.work(course, stride, then)),
        }
        self.work.deadline_ms = outer_deadline_ms;
    }

    /// Leaves `rest` for the next slice.
    pub(super) fn postpone(&mut self, progress: Percent, course: Course, rest: impl FnOnce(&mut OpenRun) + 'static) {
        self.work.pending = Some(Pending { next_slice: Box::new(rest), progress, course, waiting: VecDeque::new() });
    }
}

//! Does long work, such as a far seek or a search, in slices, so that the page responds in between.
//!
//! A command does its first slice at once, which is all that most commands need. Until the last slice, the run doesn't
//! play and keeps its time. Actions and steps wait for it, and another jump replaces it.

use super::OpenRun;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Allowance, Percent, Progress};
use conclave_engine::sim::Micros;
use std::collections::VecDeque;

/// About 100 ms on a slow phone.
const SLICE: Allowance = Allowance(16_384);

type Command = Box<dyn FnOnce(&mut OpenRun)>;

#[derive(Default)]
pub(super) struct LongWork {
    is_sliced: bool,
    /// What is left of the current slice, while one piece of work leads to the next.
    allowance: Option<Allowance>,
    pending: Option<Pending>,
}

struct Pending {
    next_slice: Command,
    progress: Percent,
    /// The time that the page showed when the work began.
    shown_time: Micros,
    waiting: VecDeque<Command>,
}

impl OpenRun {
    /// From now on, long work only advances in [`Self::continue_work`]. Its warnings then come in an `Update`.
    pub fn work_in_slices(&mut self) {
        self.work.is_sliced = true;
    }

    /// How far the unfinished work has come, if there is any.
    pub fn work_progress(&self) -> Option<Percent> {
        self.work.pending.as_ref().map(|pending| pending.progress)
    }

    /// Does the next slice of the unfinished work.
    pub fn continue_work(&mut self) {
        let Some(Pending { next_slice, shown_time, mut waiting, .. }) = self.work.pending.take() else { return };
        self.work.allowance = Some(SLICE);
        next_slice(self);
        match &mut self.work.pending {
            Some(pending) => pending.shown_time = shown_time,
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
        self.work.allowance = None;
    }

    /// Gives up the unfinished work and the commands that wait for it. A seek pauses where it has got to.
    pub fn cancel_work(&mut self) {
        if self.work.pending.is_some() {
            self.set_playing(false);
            self.finish_jump();
        }
    }

    pub fn now(&self) -> Micros {
        self.work.pending.as_ref().map_or(self.player.now(), |pending| pending.shown_time)
    }

    /// Runs `command` once there is no unfinished work.
    pub(super) fn after_work(&mut self, command: impl FnOnce(&mut OpenRun) + 'static) {
        match &mut self.work.pending {
            Some(pending) => pending.waiting.push_back(Box::new(command)),
            None => command(self),
        }
    }

    pub(super) fn drop_work(&mut self) {
        self.work.pending = None;
    }

    /// How much the current command may simulate.
    pub(super) fn allowance(&self) -> Allowance {
        self.work.allowance.unwrap_or(if self.work.is_sliced { SLICE } else { Allowance::UNLIMITED })
    }

    /// Replaces any unfinished work. Calls `slice` until it has a result, and passes that to `then`.
    pub(super) fn work<T: 'static>(
        &mut self,
        mut slice: impl FnMut(&mut Player, &mut Allowance) -> Progress<T> + 'static,
        then: impl FnOnce(&mut OpenRun, T) + 'static,
    ) {
        let shown_time = self.now();
        self.drop_work();
        let mut allowance = self.allowance();
        match slice(&mut self.player, &mut allowance) {
            Progress::Break(result) => {
                let outer = self.work.allowance.replace(allowance);
                then(self, result);
                self.work.allowance = outer.and(self.work.allowance);
            }
            Progress::Continue(progress) => self.postpone(progress, shown_time, move |run| run.work(slice, then)),
        }
    }

    /// Leaves `rest` for the next slice.
    pub(super) fn postpone(
        &mut self,
        progress: Percent,
        shown_time: Micros,
        rest: impl FnOnce(&mut OpenRun) + 'static,
    ) {
        self.work.pending =
            Some(Pending { next_slice: Box::new(rest), progress, shown_time, waiting: VecDeque::new() });
    }
}

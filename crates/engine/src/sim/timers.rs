//! Per-process timers. Extending a timer only updates its deadline, and the queue entry is moved when it reaches the
//! front, so a heartbeat needs no queue operation.

use super::event::EventId;
use super::event_queue::{EventQueue, QueueItem};
use super::time::Micros;

pub const MAX_TIMERS_PER_PROCESS: usize = 8;

const NEVER: Micros = Micros::MAX;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerState {
    /// The deadline, or `Micros::MAX` if the timer is not running.
    pub due: Micros,
    pub set_at: Micros,
    sequence: u64,
    /// When the timer's entry in the event queue comes up. This is earlier than `due` if the timer was extended.
    queued_for: Micros,
    /// The event that set the timer.
    pub set_by: EventId,
    /// Whether that event was the delivery of a message. It is known only in a run with a history.
    pub is_set_by_message: bool,
}

const IDLE: TimerState =
    TimerState { due: NEVER, set_at: 0, sequence: 0, queued_for: NEVER, set_by: 0, is_set_by_message: false };

#[derive(Clone, Debug, Default)]
pub struct Timers {
    states: Vec<[TimerState; MAX_TIMERS_PER_PROCESS]>,
    /// One bitmask per process, in which bit `t` is set while timer `t` is running.
    running: Vec<u32>,
}

impl Timers {
    pub(crate) fn reset(&mut self, slot_count: usize) {
        self.states.clear();
        self.states.resize(slot_count, [IDLE; MAX_TIMERS_PER_PROCESS]);
        self.running.clear();
        self.running.resize(slot_count, 0);
    }

    pub(crate) fn running_mask_mut(&mut self, slot: usize) -> &mut u32 {
        &mut self.running[slot]
    }

    /// The state of timer number `timer` of the process at index `slot`, or `None` if it is not running.
    pub fn state(&self, slot: usize, timer: u8) -> Option<&TimerState> {
        let state = &self.states[slot][usize::from(timer)];
        (state.due != NEVER).then_some(state)
    }

    #[inline]
    pub fn note_origin(&mut self, slot: usize, timer: u8, is_message: bool) {
        self.states[slot][usize::from(timer)].is_set_by_message = is_message;
    }

    #[inline]
    pub fn set(&mut self, slot: usize, timer: u8, now: Micros, due: Micros, set_by: EventId, queue: &mut EventQueue) {
        let state = &mut self.states[slot][usize::from(timer)];
        state.due = due;
        state.set_at = now;
        state.set_by = set_by;
        state.sequence = queue.next_sequence();
        self.running[slot] |= 1 << timer;
        if state.queued_for > due {
            state.queued_for = due;
            queue.push_with_sequence(due, state.sequence, QueueItem::Timer { slot: slot as u8, timer });
        }
    }

    pub fn cancel(&mut self, slot: usize, timer: u8) {
        self.states[slot][usize::from(timer)].due = NEVER;
        self.running[slot] &= !(1 << timer);
    }

    pub(crate) fn cancel_all(&mut self, slot: usize) {
        for timer in 0..MAX_TIMERS_PER_PROCESS as u8 {
            self.cancel(slot, timer);
        }
    }

    /// Whether the queue entry at time `at` should fire the timer. If the timer was extended, requeues it for its new
    /// deadline.
    #[inline]
    pub(crate) fn is_due(&mut self, slot: usize, timer: u8, at: Micros, queue: &mut EventQueue) -> bool {
        let state = &mut self.states[slot][usize::from(timer)];
        if state.queued_for != at {
            return false;
        }
        if state.due <= at {
            return true;
        }
        state.queued_for = state.due;
        if state.due != NEVER {
            queue.push_with_sequence(state.due, state.sequence, QueueItem::Timer { slot: slot as u8, timer });
        }
        false
    }

    /// Stops a timer that has just fired.
    pub(crate) fn mark_fired(&mut self, slot: usize, timer: u8) {
        let state = &mut self.states[slot][usize::from(timer)];
        state.due = NEVER;
        state.queued_for = NEVER;
        self.running[slot] &= !(1 << timer);
    }

    /// Notes that a timer's queue entry was consumed while its process was paused. `resume` requeues the timer.
    pub(crate) fn defer_while_paused(&mut self, slot: usize, timer: u8) {
        self.states[slot][usize::from(timer)].queued_for = NEVER;
    }

    /// Requeues a process's timers after a pause. Timers that expired during the pause fire now.
    pub fn resume(&mut self, slot: usize, now: Micros, queue: &mut EventQueue) {
        for (timer, state) in self.states[slot].iter_mut().enumerate() {
            if state.due <= now {
                state.due = now;
                state.sequence = queue.next_sequence();
            } else if state.due == NEVER || state.queued_for != NEVER {
                continue;
            }
            state.queued_for = state.due;
            let item = QueueItem::Timer { slot: slot as u8, timer: timer as u8 };
            queue.push_with_sequence(state.due, state.sequence, item);
        }
    }
}

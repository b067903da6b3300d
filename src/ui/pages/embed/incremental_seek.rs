//! Runs the host page's seeks in batches, so that the embed can render and receive messages in between. A new seek
//! replaces the one in progress.

use crate::ui::browser::host_messages::post_event;
use crate::ui::session::Session;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{EventId, Micros, SECOND};
use conclave_formats::embed::{Event, MAX_SEEK_TIME};
use conclave_text::t;
use gloo_timers::callback::Timeout;
use leptos::prelude::*;
use std::cell::Cell;

/// Long seeks run in batches. This is the most simulated time that one batch covers when seeking to a time.
const BATCH_DURATION: Micros = 10 * SECOND;
/// The most events that one batch simulates when seeking to an event.
const BATCH_EVENTS: EventId = 20_000;

/// A long seek is simulated in batches, and fails if it hasn't reached its target after this many.
const MAX_BATCHES: u32 = 400;

#[derive(Clone, Copy)]
pub enum SeekGoal {
    Time(Micros),
    Event(EventId),
}

thread_local! {
    static GOAL: Cell<Option<SeekGoal>> = const { Cell::new(None) };
    static IS_SCHEDULED: Cell<bool> = const { Cell::new(false) };
    static BATCH_COUNT: Cell<u32> = const { Cell::new(0) };
    /// The simulated time at which the pending seek began. The run returns to it if the seek fails.
    static START_TIME: Cell<Micros> = const { Cell::new(0) };
}

/// Starts a seek. If `immediate`, runs the first batch now, so that the next command applies at the new position.
pub fn seek(session: Session, goal: SeekGoal, immediate: bool) {
    if matches!(goal, SeekGoal::Event(event) if event > u64::from(MAX_BATCHES) * BATCH_EVENTS) {
        return post_event(&Event::Error { message: t!("url-seek-too-far").into() });
    }
    if GOAL.replace(Some(goal)).is_none() {
        START_TIME.set(session.now().get_untracked());
    }
    BATCH_COUNT.set(0);
    if immediate && !IS_SCHEDULED.get() {
        run_batch(session);
    }
    if GOAL.get().is_some() && !IS_SCHEDULED.replace(true) {
        schedule_batch(session);
    }
}

/// Runs one batch of any pending seek before another command, so that a short seek finishes first.
pub fn advance_pending_seek(session: Session) {
    if GOAL.get().is_some() {
        run_batch(session);
    }
}

/// Cancels the pending seek, because the run is being replaced.
pub fn cancel_seek() {
    GOAL.set(None);
}

fn schedule_batch(session: Session) {
    Timeout::new(0, move || {
        run_batch(session);
        if GOAL.get().is_some() { schedule_batch(session) } else { IS_SCHEDULED.set(false) }
    })
    .forget();
}

/// Advances the run by one batch toward the pending seek's target, and ends the seek on arrival or failure.
fn run_batch(session: Session) {
    let Some(goal) = GOAL.take() else { return };
    let (arrived, is_unreachable) = match goal {
        SeekGoal::Time(to) => {
            let next = to.min(session.now().get_untracked() + BATCH_DURATION);
            session.seek(next);
            (next == to, false)
        }
        SeekGoal::Event(event) => {
            let before = session.with_sim(|sim| sim.event_count());
            let next = event.min(before + BATCH_EVENTS);
            let reached = session.seek_bounded(SeekTarget::Event(next));
            // An idle simulation will never reach the event.
            let is_exhausted = session.with_sim(|sim| sim.event_count() == before || sim.now() > MAX_SEEK_TIME);
            (reached && next == event, is_exhausted)
        }
    };
    BATCH_COUNT.set(BATCH_COUNT.get() + 1);
    match arrived {
        true => {}
        false if is_unreachable || BATCH_COUNT.get() > MAX_BATCHES => {
            session.seek(START_TIME.get());
            post_event(&Event::Error { message: t!("url-seek-too-far").into() });
        }
        false => GOAL.set(Some(goal)),
    }
}

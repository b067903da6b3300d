//! Runs the host page's seeks in batches, so that the embed can render and receive messages in between. A new seek
//! replaces the one in progress.

use crate::ui::browser::host_messages::post_event;
use crate::ui::browser::timers::Timer;
use crate::ui::session::Session;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{EventId, Micros, SECOND};
use conclave_formats::embed::{Event, MAX_SEEK_TIME};
use conclave_text::t;
use leptos::prelude::*;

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

#[derive(Clone, Copy)]
struct PendingSeek {
    goal: SeekGoal,
    /// The simulated time at which the seek began. The run returns to it if the seek fails.
    origin: Micros,
    batch_count: u32,
}

#[derive(Clone, Copy)]
pub struct IncrementalSeek {
    session: Session,
    pending: StoredValue<Option<PendingSeek>>,
    next_batch: Timer,
}

impl IncrementalSeek {
    pub fn new(session: Session) -> IncrementalSeek {
        IncrementalSeek { session, pending: StoredValue::new(None), next_batch: Timer::default() }
    }

    /// Starts a seek. If `immediate`, runs the first batch now, so that the next command applies at the new position.
    pub fn start(self, goal: SeekGoal, immediate: bool) {
        if matches!(goal, SeekGoal::Event(event) if event > u64::from(MAX_BATCHES) * BATCH_EVENTS) {
            return post_event(&Event::Error { message: t!("url-seek-too-far").into() });
        }
        let origin = self.pending.get_value().map_or(self.session.now().get_untracked(), |pending| pending.origin);
        self.pending.set_value(Some(PendingSeek { goal, origin, batch_count: 0 }));
        if immediate && !self.next_batch.is_pending() {
            self.run_batch();
        } else {
            self.schedule_batch();
        }
    }

    /// Completes any pending seek now.
    pub fn finish(self) {
        while self.pending.get_value().is_some() {
            self.run_batch();
        }
    }

    pub fn cancel(self) {
        self.pending.set_value(None);
    }

    /// Advances the run by one batch toward the target of any pending seek, and ends the seek on arrival or failure.
    pub fn run_batch(self) {
        let Some(PendingSeek { goal, origin, batch_count }) = self.pending.write_value().take() else { return };
        let session = self.session;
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
        if arrived {
            return;
        }
        if is_unreachable || batch_count >= MAX_BATCHES {
            session.seek(origin);
            return post_event(&Event::Error { message: t!("url-seek-too-far").into() });
        }
        self.pending.set_value(Some(PendingSeek { goal, origin, batch_count: batch_count + 1 }));
        self.schedule_batch();
    }

    fn schedule_batch(self) {
        if !self.next_batch.is_pending() {
            self.next_batch.start(0, move || self.run_batch());
        }
    }
}

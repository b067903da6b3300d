//! Screen reader announcements through ARIA live regions. Updates are queued, and alerts interrupt.

use crate::ui::browser::timers::Timer;
use conclave_text::{merge_announcements, to_speech};
use leptos::prelude::*;

/// Minimum time that a screen reader is given per announcement. `MS_PER_CHAR` estimates the speaking time from the
/// text's length.
const MIN_ANNOUNCEMENT_MS: u32 = 1_500;
const MS_PER_CHAR: u32 = 60;

#[derive(Clone, Copy)]
pub struct Announcer {
    polite: RwSignal<String>,
    assertive: RwSignal<String>,
    queue: StoredValue<Vec<String>, LocalStorage>,
    /// Runs while the screen reader is presumably still reading the previous announcement, and holds back the next one.
    timer: Timer,
}

impl Announcer {
    #[allow(clippy::new_without_default)]
    pub fn new() -> Announcer {
        Announcer {
            polite: RwSignal::new(String::new()),
            assertive: RwSignal::new(String::new()),
            queue: StoredValue::new_local(Vec::new()),
            timer: Timer::default(),
        }
    }

    /// The latest announcement.
    pub fn polite(&self) -> ReadSignal<String> {
        self.polite.read_only()
    }

    /// The latest alert.
    pub fn assertive(&self) -> ReadSignal<String> {
        self.assertive.read_only()
    }

    /// Queues a polite announcement, which is merged with any others that are waiting.
    pub fn announce(&self, sentence: &str) {
        self.queue.update_value(|queue| queue.push(to_speech(sentence)));
        if !self.timer.is_pending() {
            self.flush();
        }
    }

    /// Announces `sentence` to screen readers immediately.
    pub fn alert(&self, sentence: &str) {
        self.assertive.set(to_speech(sentence));
    }

    /// Forgets what was said about a run that is no longer on the page.
    pub fn clear(&self) {
        self.queue.update_value(Vec::clear);
        self.polite.set(String::new());
        self.clear_alerts();
    }

    pub fn clear_alerts(&self) {
        self.assertive.set(String::new());
    }

    fn flush(self) {
        let Some(sentence) = self.queue.with_value(|queue| merge_announcements(queue)) else {
            return;
        };
        self.queue.update_value(Vec::clear);
        let duration_ms = MIN_ANNOUNCEMENT_MS.max(MS_PER_CHAR * sentence.len() as u32);
        self.polite.set(sentence);
        self.timer.start(duration_ms, move || self.flush());
    }
}

//! Screen reader announcements through ARIA live regions. Updates are queued, and alerts interrupt.

use crate::ui::browser::timers::Timer;
use conclave_engine::playback::{Milestone, MilestoneKind};
use conclave_engine::sim::Simulation;
use conclave_text::{Words, merge_announcements, t, to_speech, with_names};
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

    /// Announces each election and new leader in `milestones` to screen readers.
    pub fn announce_milestones(&self, words: &Words, sim: &dyn Simulation, milestones: &[Milestone]) {
        for milestone in milestones {
            // A candidate does not hold a lease or token yet.
            let shows_term = milestone.kind == MilestoneKind::Leader || words.find("term.held").is_none();
            let in_term = words.in_term(milestone.term.filter(|_| shows_term));
            let sentence = match milestone.kind {
                MilestoneKind::Leader => t!("announce-leader", node = milestone.process, in_term),
                MilestoneKind::Election if !sim.elects_leader() => {
                    t!("announce-ballot", node = milestone.process, in_term)
                }
                MilestoneKind::Election => t!("announce-election", node = milestone.process, in_term),
                _ => continue,
            };
            self.announce(&with_names(sim, sentence));
        }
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

//! The presenter window's clock, which keeps counting while the window is closed or the presentation reloads.

use crate::ui::browser::storage::{Area, storage_key, tab_work};
use crate::ui::browser::timers::on_interval;
use conclave_state::talk_clock::TalkClock;
use js_sys::Date;
use leptos::prelude::*;

/// The time at which the clock started, in milliseconds since 1970.
const START_KEY: &str = storage_key!("presenter-start");
/// The time at which the window last showed the clock.
const SHOWN_KEY: &str = storage_key!("presenter-shown");
const TICK_MS: u32 = 250;

#[derive(Clone, Copy)]
pub struct PresenterClock {
    start_ms: RwSignal<u64>,
    now_ms: RwSignal<u64>,
}

impl PresenterClock {
    /// Continues this tab's clock at the zero-based `scene`, or else starts one. It ticks until the current owner ends.
    pub fn resume(scene: usize) -> PresenterClock {
        let now_ms = Date::now() as u64;
        let clock = PresenterClock { start_ms: RwSignal::new(0), now_ms: RwSignal::new(now_ms) };
        match stored_clock().filter(|stored| stored.continues(now_ms, scene)) {
            Some(stored) => clock.start_ms.set(stored.start_ms),
            None => clock.restart(),
        }
        on_interval(TICK_MS, move || clock.tick());
        clock
    }

    fn tick(self) {
        let now_ms = Date::now() as u64;
        Area::Session.set(SHOWN_KEY, &now_ms.to_string());
        self.now_ms.set(now_ms);
    }

    pub fn restart(self) {
        let now_ms = Date::now() as u64;
        tab_work::write(START_KEY, Some(&now_ms.to_string()));
        self.start_ms.set(now_ms);
    }

    pub fn elapsed_seconds(self) -> u64 {
        self.now_ms.get().saturating_sub(self.start_ms.get()) / 1_000
    }
}

fn stored_clock() -> Option<TalkClock> {
    let shown_ms = Area::Session.get(SHOWN_KEY).and_then(|time| time.parse().ok());
    Some(TalkClock { start_ms: tab_work::read(START_KEY)?.parse().ok()?, shown_ms })
}

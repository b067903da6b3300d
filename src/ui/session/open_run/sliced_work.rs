//! Gives each slice of the run's long work a task of its own, so that the browser handles input in between.

use super::Session;
use crate::ui::browser::timers::wall_clock_ms;
use crate::ui::widgets::alert_bar::Alerts;
use conclave_state::open_run::OpenRun;
use leptos::prelude::*;

impl Session {
    /// Lets long work, such as a far seek, finish after its command has returned. Its warnings then go to `alerts`. The
    /// page must show a `WorkProgress`.
    pub fn work_in_slices(self, alerts: Alerts) {
        self.state().alerts.set(Some(alerts));
        self.change(|run| run.work_in_slices(wall_clock_ms));
    }

    /// Whether the run is on its way to another position.
    pub fn is_working(self) -> bool {
        self.with_run(|run| run.work_progress().is_some())
    }

    /// Pauses this run and its twin as soon as both are at the same time.
    pub fn cancel_work(self) {
        while let Some(session) = self.with_twin().find(|session| session.is_working()) {
            session.change(OpenRun::cancel_work);
        }
    }

    pub(super) fn follow_work(self, warnings: Vec<String>) {
        let state = self.state();
        if let Some(alerts) = state.alerts.get().filter(|_| !warnings.is_empty()) {
            let mut lines = alerts.page.write();
            lines.extend(warnings);
            // Both sides of a comparison may warn of the same problem.
            lines.dedup();
        }
        if self.is_working() && !state.next_slice.is_pending() {
            state.next_slice.start(0, move || self.change(OpenRun::continue_work));
        }
    }
}

//! Gives the times of a failover, and says from which moment they count.

use super::Teller;
use crate::formatting::{format_duration, format_instant, printed_span};
use crate::t;
use conclave_engine::accounts::failover::Mark;

impl Teller<'_> {
    pub(super) fn time_until(&self, mark: Mark) -> String {
        format_duration(printed_span(self.failover.since.at, mark.at))
    }

    /// Such as "at once" or "after 250 ms", or "250 ms after the heal" where the reader could count from another moment.
    pub(super) fn after(&self, mark: Mark) -> String {
        let time = self.time_until(mark);
        let is_instant = printed_span(self.failover.since.at, mark.at) == 0;
        match self.origin() {
            Some(origin) if is_instant => t!("failover-right-after", origin),
            Some(origin) => t!("failover-after-origin", time, origin),
            None if is_instant => t!("failover-at-once").into(),
            None => t!("failover-after", time),
        }
    }

    /// The moment from which the times count. `None` if the cause names no fault at another time.
    pub(super) fn origin(&self) -> Option<String> {
        let since = self.failover.since;
        let faults = self.failover.cause.faults.all();
        faults.iter().find(|it| it.mark.at != since.at)?;
        if let Some(fault) = faults.iter().find(|it| it.mark == since) {
            let id = fault.action.fault.id();
            let is_ambiguous = faults.iter().any(|it| it.mark.at != since.at && it.action.fault.id() == id);
            if is_ambiguous && faults.last().is_some_and(|last| last.mark.at == since.at) {
                return Some(t!("failover-origin-last", id));
            }
            let id = if is_ambiguous { "other" } else { id };
            return Some(t!("failover-origin-action", id, time = format_instant(since.at)));
        }
        if let Some(last) =
            self.sim.accounts().failovers().iter().find(|it| it.began < since && it.ended == Some(since))
        {
            return Some(match last.win.as_ref().filter(|win| !win.was_leading) {
                Some(win) => t!("failover-origin-takeover", node = win.node),
                None => t!("failover-origin-failover").into(),
            });
        }
        Some(match self.failover.detection {
            Some(it) if it.mark.at > since.at && since < self.failover.began => {
                t!("failover-origin-wait", node = self.name(it.process))
            }
            _ if self.failover.is_reunion() => t!("failover-origin-reunion").into(),
            Some(it) if it.mark.at == since.at && !self.has_noticed_itself() => {
                t!("failover-origin-detection", node = self.name(it.process))
            }
            _ => t!("failover-origin-start").into(),
        })
    }
}

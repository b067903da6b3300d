//! Explains why a running node is not eligible to lead: a configured limit excludes it.

use super::explainer::Explainer;
use conclave_engine::sim::{Event, ProcessId, Rule, Status};

/// The conditions that bar a node from leading, as (reason id,
/// rule).
const LIMITS: [(&str, Rule); 7] = [
    ("lags_too_far", Rule::new('L', 10)),
    ("has_nofailover", Rule::new('L', 11)),
    ("another_is_ahead", Rule::new('L', 11)),
    ("another_has_priority", Rule::new('L', 11)),
    ("not_synchronous", Rule::new('L', 12)),
    ("primary_is_alive", Rule::new('L', 13)),
    ("too_few_answer", Rule::new('B', 10)),
];

impl Explainer<'_> {
    /// Explains why `process` was barred from leading, if one of the `LIMITS` barred it. Adds
    /// the latest such event since the previous leader's tenure ended.
    pub(super) fn explain_ineligibility(&mut self, process: ProcessId) {
        let tenures = self.sim.facts().tenures();
        let leaderless_since = tenures.iter().filter_map(|tenure| tenure.until).max().unwrap_or(0);
        let find_limit =
            |event: &Event| LIMITS.iter().find(|(id, _)| event.reason.is_some_and(|reason| reason.0 == *id));
        let blocked = self
            .find_last(|event| event.process == process && event.at >= leaderless_since && find_limit(event).is_some());
        if let Some(blocked) = blocked.filter(|_| self.status(process) == Status::Up) {
            self.add_event_with_rule(blocked.id, find_limit(blocked).map(|(_, rule)| *rule));
        }
    }
}

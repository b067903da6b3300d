//! Detects the events that an embed reports to its host page: new leaders, split brain and rejected writes.

use super::protocol::Event;
use super::status::{Leader, RejectedWrite, RunStatus};

/// Detects events to report to the embedding page, each once, by comparing the run with its last known state.
#[derive(Default)]
pub struct EventTracker {
    leaders: Vec<Leader>,
    rejected_writes: u64,
    is_split_brain: bool,
}

impl EventTracker {
    /// The events to report to the embedding page since the last call: new leaders, the start of a split brain and the
    /// latest rejected write. After a seek, they describe the new position.
    pub fn poll(&mut self, run: &(impl RunStatus + ?Sized)) -> Vec<Event> {
        let at = run.now();
        let mut events = Vec::new();
        let leaders = run.leaders().unwrap_or_default();
        for Leader { name, term } in leaders.iter().filter(|leader| !self.leaders.contains(leader)) {
            events.push(Event::Leader { node: name.clone(), term: term.clone(), at });
        }
        let is_split_brain = leaders.len() > 1 && run.expects_single_leader();
        if is_split_brain && !self.is_split_brain {
            let leaders = leaders.iter().map(|leader| leader.name.clone()).collect();
            events.push(Event::SplitBrain { leaders, at });
        }
        self.is_split_brain = is_split_brain;
        self.leaders = leaders;
        let rejected = run.last_rejected_write();
        let count = rejected.as_ref().map_or(0, |rejected| rejected.count);
        let is_new = count > self.rejected_writes;
        if let Some(RejectedWrite { writer, token, highest_token, at, .. }) = rejected.filter(|_| is_new) {
            events.push(Event::WriteRejected { node: writer, token, highest_token, at });
        }
        self.rejected_writes = count;
        events
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::playback::{Recording, Scheduler, headless};
    use conclave_engine::scenarios::builtin::BuiltinScenario;
    use conclave_engine::sim::SECOND;

    #[test]
    fn reports_each_leader_and_split_brain_once() {
        let recording =
            Recording::new(BuiltinScenario::by_id("raft-stale-leader").expect("built-in scenario exists").scenario());
        let mut sim = recording.scenario.open().expect("opens");
        let mut scheduler = Scheduler::new(&recording);
        let mut tracker = EventTracker::default();
        let mut events = Vec::new();
        headless::run(sim.as_mut(), &mut scheduler, &[], 4 * SECOND, |sim| {
            events.extend(tracker.poll(sim));
            true
        });
        assert!(
            matches!(&events[..], [Event::Leader { .. }, Event::Leader { .. }, Event::SplitBrain { .. }]),
            "{events:?}"
        );
        assert!(matches!(&events[2], Event::SplitBrain { leaders, .. } if leaders.len() == 2));
    }
}

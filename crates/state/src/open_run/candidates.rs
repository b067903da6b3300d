//! Shows the election that one node would get with the logs that the cluster starts with.

use super::OpenRun;
use conclave_engine::sim::{Fault, Micros, ProcessId, Target};

impl OpenRun {
    /// Pauses at the logs that the cluster starts with. The nodes that are down now stay down.
    pub fn return_to_question(&mut self) {
        let is_down = |run: &OpenRun, node| run.sim().node(node).is_down();
        let nodes: Vec<_> = self.sim().topology().nodes().map(|node| (node, is_down(self, node))).collect();
        self.start_run(self.setup.clone());
        self.set_playing(false);
        for (node, was_down) in nodes {
            if was_down != is_down(self, node) {
                let target = Target::Process(node);
                self.apply_action(if was_down { Fault::Crash(target) } else { Fault::Restart(target) });
            }
        }
    }

    /// Starts over with `node` as the first candidate, and pauses when its election is decided.
    pub fn try_candidate(&mut self, node: ProcessId) {
        self.return_to_question();
        let term = |process| self.sim().inspect(process).role_state.term;
        let is_behind = self.sim().topology().nodes().any(|other| term(other) > term(node));
        self.run_election(node);
        // A node with an old term can lose for that reason alone. The refusals have told it the current term.
        if is_behind && self.leader().is_none() {
            self.run_election(node);
        }
        self.announce(self.headline.title.clone());
    }

    /// Runs until there is a leader or every reply has had time to arrive, so that the logs are still unchanged.
    fn run_election(&mut self, node: ProcessId) {
        let (start, round_trip) = (self.now(), self.slowest_reply(node));
        self.apply_action(Fault::TimeoutNow(Target::Process(node)));
        while self.leader().is_none() {
            // After a successful PreVote round, the real election takes another round trip.
            let began = self.sim().facts().candidacies().latest_of(node).map_or(start, |candidacy| candidacy.from);
            let end = began.clamp(start, start + round_trip) + round_trip;
            if self.now() >= end {
                break;
            }
            self.seek(self.sim().next_event_at().unwrap_or(end).clamp(self.now() + 1, end));
        }
    }

    /// The longest time from a timeout on `node` to a voter's reply. Both of them first write to disk.
    fn slowest_reply(&self, node: ProcessId) -> Micros {
        let network = self.sim().network();
        let round_trip = |peer| network.latency(node, peer).1 + network.latency(peer, node).1;
        let peers = self.sim().topology().nodes().filter(|&peer| peer != node);
        peers.map(round_trip).max().unwrap_or(0) + 2 * network.config.disk_latency.1
    }
}

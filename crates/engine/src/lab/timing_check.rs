//! Checks the settings against the timing requirement: broadcast time must be much shorter than the election timeout.

use super::placement::majority_round_trip;
use crate::sim::{Micros, NodeSet, ProcessId, Simulation, Value, field_by_id};
use std::cmp::Reverse;

/// The quantities that decide whether an election timeout suits the heartbeat interval and the network.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timing {
    /// The node's shortest election timeout.
    pub timeout: Micros,
    /// The longest gap between heartbeats from a healthy leader: a fast delivery followed by a slow one.
    pub heartbeat_gap: Micros,
    /// The longest time from a vote request to the reply that completes a majority, including a disk write at each end.
    pub round_trip: Micros,
    pub has_loss: bool,
}

/// Ordered from the most to the least serious.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TimingProblem {
    /// Followers can time out between two heartbeats.
    HeartbeatTooSlow,
    /// A candidate can time out before its votes arrive.
    VotesTooSlow,
    SplitVotesLikely,
    /// One lost heartbeat can start an election.
    SensitiveToLoss,
}

impl Timing {
    /// The timing of the node with the most serious problem, then the shortest timeout, then the longest round trip.
    /// Returns `None` if the protocol has no election timeout.
    pub fn of(sim: &dyn Simulation) -> Option<Timing> {
        let timings = sim.topology().nodes().filter_map(|node| Timing::of_node(sim, node));
        timings.min_by_key(|timing| {
            (timing.problem().is_none(), timing.problem(), timing.timeout, Reverse(timing.round_trip))
        })
    }

    /// The timing of one node, given its own timeout and links. Any other node may be its leader.
    pub fn of_node(sim: &dyn Simulation, node: ProcessId) -> Option<Timing> {
        let network = sim.network();
        let setting = |node, id| Some(sim.setting(node, field_by_id(sim.setting_fields(), id)?.key));
        let (Value::Range(timeout, _) | Value::Duration(timeout)) = setting(node, "election_timeout")? else {
            return None;
        };
        let gap_from = |leader| {
            let (min_latency, max_latency) = network.latency(leader, node);
            let interval =
                if let Some(Value::Duration(interval)) = setting(leader, "heartbeat") { interval } else { 0 };
            interval + max_latency - min_latency
        };
        let peers = || sim.topology().nodes().filter(|&peer| peer != node);
        let votes = majority_round_trip(sim, node, NodeSet::up_to(sim.topology().nodes));
        Some(Timing {
            timeout,
            heartbeat_gap: peers().map(gap_from).max().unwrap_or(0),
            round_trip: votes.map_or(0, |votes| votes.longest) + 2 * network.config.disk_latency.1,
            has_loss: peers().any(|peer| network.link(peer, node).overrides.loss.unwrap_or(network.config.loss) > 0),
        })
    }

    /// The most serious problem, if there is one.
    pub fn problem(self) -> Option<TimingProblem> {
        if self.heartbeat_gap >= self.timeout {
            Some(TimingProblem::HeartbeatTooSlow)
        } else if self.round_trip >= self.timeout {
            Some(TimingProblem::VotesTooSlow)
        } else if self.round_trip * 3 > self.timeout {
            Some(TimingProblem::SplitVotesLikely)
        } else if self.has_loss && self.heartbeat_gap * 2 > self.timeout {
            Some(TimingProblem::SensitiveToLoss)
        } else {
            None
        }
    }
}

//! Ring settings and presets. There are no published defaults, so the timeouts derive from the maximum delay.

use super::rule_switches::Switches;
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings};
use crate::sim::{DisableableRule, HOUR, MILLISECOND, Micros, NodeIds, ProcessId, SECOND, Settings};
use std::ops::RangeInclusive;

/// The direction in which messages travel around the ring.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Direction {
    /// In node order (N1, N2, N3). With default ids, this is the best case: an id soon reaches a higher node.
    Ascending,
    /// In reverse (N3, N2, N1). With default ids, this is the worst case: an id passes every lower node.
    Descending,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RingSettings {
    /// Range of the randomized time without a heartbeat after which a follower suspects the leader.
    pub leader_timeout: (Micros, Micros),
    /// A participant restarts the election after this long without a result.
    pub election_timeout: Micros,
    /// A node skips its successor after this long without an ack.
    pub ack_timeout: Micros,
    pub heartbeat_interval: Micros,
    pub direction: Direction,
    /// The protocol rules that are disabled for this run.
    pub switches: Switches,
    pub ids: NodeIds,
}

impl RingSettings {
    /// Derives the timeouts for up to ten nodes from the maximum one-way delay and the heartbeat interval.
    fn for_delay(delay_ms: u64, heartbeat_ms: u64) -> RingSettings {
        let ack_timeout = (2 * delay_ms + 10) * MILLISECOND;
        let heartbeat_interval = heartbeat_ms * MILLISECOND;
        let min_timeout = heartbeat_interval + 10 * ack_timeout;
        RingSettings {
            leader_timeout: (min_timeout, 2 * min_timeout),
            election_timeout: 20 * ack_timeout,
            ack_timeout,
            heartbeat_interval,
            direction: Direction::Ascending,
            switches: Switches::default(),
            ids: NodeIds::default(),
        }
    }

    /// Whether the timeouts are long enough for a message to circle the ring.
    pub(super) fn has_consistent_timeouts(&self, node_count: u8) -> bool {
        let lap_time = Micros::from(node_count) * self.ack_timeout;
        self.leader_timeout.0 >= self.heartbeat_interval + lap_time && self.election_timeout >= 2 * lap_time
    }

    /// Time after the last crash, boot or fault by which all nodes follow one leader. Covers failure detection and up
    /// to two failed elections.
    pub(super) fn convergence_time(&self) -> Micros {
        self.leader_timeout.1 + 3 * self.election_timeout
    }
}

impl Default for RingSettings {
    fn default() -> RingSettings {
        RingSettings::for_delay(50, 100)
    }
}

const TIMEOUT: RangeInclusive<Micros> = MILLISECOND..=HOUR;

impl Settings for RingSettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] =
        &[("lan", RingSettings::default), ("wan", || RingSettings::for_delay(150, 500))];

    settings_table! {
        switches: switches;
        [0, "patience"] leader_timeout: Range(MILLISECOND..=HOUR);
        [1, "election"] election_timeout: Duration(TIMEOUT);
        [2, "answer"] ack_timeout: Duration(TIMEOUT);
        [3, "heartbeat"] heartbeat_interval: Duration(MILLISECOND..=60 * SECOND);
        [4, "direction"] direction: Choice(&["upwards", "downwards"], [Direction::Ascending, Direction::Descending]);
    }
}

impl ProtocolSettings for RingSettings {
    fn writes_to_disk(&self, _process: ProcessId) -> bool {
        false
    }

    fn election_requirements(&self) -> ElectionRequirements {
        ElectionRequirements { waits_for_disk: false, ..ElectionRequirements::new(self.ack_timeout) }
    }

    fn use_ids(&mut self, ids: &NodeIds) {
        self.ids.clone_from(ids);
    }

    fn is_textbook_election(&self) -> bool {
        true
    }

    fn has_fencing_tokens(&self) -> bool {
        false
    }

    fn warning(nodes: &[RingSettings]) -> Option<&'static str> {
        let is_late = |settings: &RingSettings| settings.leader_timeout.0 <= settings.heartbeat_interval;
        nodes.iter().any(is_late).then_some("late_heartbeat")
    }
}

//! Kafka settings and presets.

use super::rule_switches::Switches;
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings};
use crate::sim::{DisableableRule, HOUR, MILLISECOND, Micros, ProcessId, Routing, SECOND, Settings};
use std::ops::RangeInclusive;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct KafkaSettings {
    /// The controller declares a broker dead after this long without a heartbeat.
    pub session_timeout: Micros,
    pub heartbeat_interval: Micros,
    /// A follower that hasn't caught up for this long leaves the ISR.
    pub lag_time: Micros,
    pub fetch_wait: Micros,
    /// Minimum ISR size for a write with `acks=all`.
    pub min_insync: u32,
    /// Acknowledge a write once the whole ISR has it, instead of once it is on the leader's disk.
    pub acks_all: bool,
    /// Appoint a broker outside the ISR if no ISR member is alive.
    pub unclean_election: bool,
    /// Move leadership back to the preferred leader, broker 1, once it is in the ISR.
    pub auto_rebalance: bool,
    /// Time between preferred leader checks, which start at failover unless the controller `has_schedule`.
    pub rebalance_interval: Micros,
    /// Broker sessions are ZooKeeper sessions, which expire only at a tick. The controller raises the leader epoch for
    /// each dead follower that it removes from the ISR.
    pub zookeeper_mode: bool,
    /// How often a broker saves its high watermark. With 0, it restarts with a high watermark of 0.
    pub checkpoint_interval: Micros,
    /// A broker that is told to step down asks the controller for a controlled shutdown.
    pub controlled_shutdown: bool,
    /// The controller tracks eligible leader replicas (KIP-966), and appoints one if no ISR member is alive.
    pub elr: bool,
    /// As in Kafka 4, the controller checks sessions and the preferred leader on a fixed schedule from its start. Only
    /// time ends a session, even after a controlled shutdown. Only the preset sets this.
    pub periodic_checks: bool,
    /// The protocol rules that are disabled in this run.
    pub switches: Switches,
}

impl KafkaSettings {
    /// Whether sessions and the preferred leader are checked at fixed times.
    pub(super) fn has_schedule(&self) -> bool {
        self.zookeeper_mode || self.periodic_checks
    }

    pub fn quick() -> KafkaSettings {
        KafkaSettings {
            session_timeout: 1_500 * MILLISECOND,
            heartbeat_interval: 300 * MILLISECOND,
            lag_time: 2 * SECOND,
            fetch_wait: 200 * MILLISECOND,
            min_insync: 2,
            acks_all: true,
            unclean_election: false,
            auto_rebalance: false,
            rebalance_interval: 300 * MILLISECOND,
            zookeeper_mode: false,
            checkpoint_interval: SECOND,
            controlled_shutdown: false,
            elr: false,
            periodic_checks: false,
            switches: Switches::default(),
        }
    }

    /// A partition of Kafka 3.9 in KRaft mode. One fixed controller stands in for KRaft's controller quorum.
    pub fn kraft() -> KafkaSettings {
        KafkaSettings {
            session_timeout: 9 * SECOND,
            heartbeat_interval: 2 * SECOND,
            lag_time: 30 * SECOND,
            fetch_wait: 500 * MILLISECOND,
            min_insync: 1,
            auto_rebalance: true,
            rebalance_interval: 300 * SECOND,
            checkpoint_interval: 5 * SECOND,
            controlled_shutdown: true,
            ..KafkaSettings::quick()
        }
    }

    /// A partition of a new cluster in Kafka 4.1 or later, which has eligible leader replicas by default.
    pub fn kafka_4() -> KafkaSettings {
        KafkaSettings { elr: true, periodic_checks: true, ..KafkaSettings::kraft() }
    }

    /// Preset for legacy Kafka, which uses ZooKeeper and an 18 s broker session timeout.
    pub fn kafka_zookeeper() -> KafkaSettings {
        KafkaSettings {
            session_timeout: 18 * SECOND,
            heartbeat_interval: 6 * SECOND,
            zookeeper_mode: true,
            ..KafkaSettings::kraft()
        }
    }
}

impl Default for KafkaSettings {
    fn default() -> KafkaSettings {
        KafkaSettings::quick()
    }
}

const DURATION: RangeInclusive<Micros> = 10 * MILLISECOND..=HOUR;

impl Settings for KafkaSettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("quick", KafkaSettings::quick),
        ("kraft", KafkaSettings::kraft),
        ("kafka_zookeeper", KafkaSettings::kafka_zookeeper),
        ("kafka_4", KafkaSettings::kafka_4),
    ];

    settings_table! {
        switches: switches;
        [0, "session_timeout"] session_timeout: Duration(DURATION);
        [1, "beat"] heartbeat_interval: Duration(DURATION);
        [2, "lag_time"] lag_time: Duration(DURATION);
        [3, "fetch_wait"] fetch_wait: Duration(DURATION);
        [4, "min_insync"] min_insync: Count(1..=16);
        [5, "acks_all"] acks_all: Bool;
        [6, "unclean"] unclean_election: Bool;
        [7, "preferred"] auto_rebalance: Bool;
        [8, "balance_every"] rebalance_interval: Duration(DURATION);
        [9, "through_zookeeper"] zookeeper_mode: Bool;
        [12, "checkpoint_interval"] checkpoint_interval: Duration(0..=HOUR);
        [13, "controlled_shutdown"] controlled_shutdown: Bool;
        [15, "elr"] elr: Bool;
    }
}

impl ProtocolSettings for KafkaSettings {
    fn is_read_by(id: &str, process: ProcessId) -> bool {
        match id {
            "session_timeout" | "unclean" | "preferred" | "balance_every" | "through_zookeeper" | "elr" => {
                !process.is_node()
            }
            "lag_time" | "fetch_wait" | "acks_all" | "checkpoint_interval" | "controlled_shutdown" => process.is_node(),
            _ => true,
        }
    }

    fn app_routing(&self) -> Option<Routing> {
        Some(Routing::Metadata)
    }

    fn election_requirements(&self) -> ElectionRequirements {
        let min_nodes = if self.acks_all { self.min_insync.into() } else { 1 };
        ElectionRequirements { min_nodes, ..ElectionRequirements::new(self.session_timeout / 2) }
    }

    fn server_count(&self) -> u8 {
        1
    }

    fn warning(nodes: &[KafkaSettings]) -> Option<&'static str> {
        nodes.iter().any(|settings| settings.session_timeout <= settings.heartbeat_interval).then_some("late_heartbeat")
    }
}

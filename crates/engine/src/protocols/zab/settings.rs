//! Zab settings and presets, named after ZooKeeper's configuration options.

use super::rule_switches::{Switch, Switches};
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings, Transport};
use crate::sim::{
    DisableableRule, MAX_NODES, MILLISECOND, MINUTE, Micros, NodeSet, ProcessId, Routing, SECOND, Settings,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ZabSettings {
    /// The length of a tick, which is the unit of `init_limit` and `sync_limit`. The leader pings every half tick.
    pub tick_time: Micros,
    /// Time limit, in ticks of `tick_time`, for each of a new leader's discovery and synchronization phases.
    pub init_limit: u32,
    /// Ticks of silence after which a leader and a synced follower disconnect.
    pub sync_limit: u32,
    /// How long a server waits for a better vote after a quorum agrees.
    pub finalize_wait: Micros,
    /// A LOOKING server resends its vote after this much silence. The interval doubles each time.
    pub notification_interval: Micros,
    pub max_notification_interval: Micros,
    /// Delay before a follower reconnects to a leader that refused the connection.
    pub connect_retry: Micros,
    pub connect_tries: u32,
    /// Time from winning the election until the leader accepts connections. Earlier attempts are refused.
    pub port_open_delay: Micros,
    /// Number of servers, lowest ids first, that start as voters. The rest are observers. 0 means all.
    pub initial_voters: u8,
    /// Number of servers, lowest ids first, that have voting weight: only they count toward a quorum and may lead. 0
    /// means all.
    pub weighted_servers: u8,
    /// Number of committed transactions kept in the log. Older ones exist only in the snapshot.
    pub log_retention: u32,
    /// Number of committed transactions that the leader also keeps in memory. It reads older ones from the log on disk.
    pub memory_retention: u32,
    /// The highest zxid counter in an epoch. Exceeding it forces a new election.
    pub counter_limit: u32,
    /// Send votes in an older release's format, as some servers do during a rolling upgrade.
    pub old_format: bool,
    /// The protocol rules that are disabled for this run.
    pub switches: Switches,
}

impl ZabSettings {
    /// ZooKeeper's sample configuration, with the hard-coded delays of release 3.8.
    pub fn zookeeper() -> ZabSettings {
        ZabSettings {
            tick_time: 2 * SECOND,
            init_limit: 10,
            sync_limit: 5,
            finalize_wait: 200 * MILLISECOND,
            notification_interval: 200 * MILLISECOND,
            max_notification_interval: MINUTE,
            connect_retry: 100 * MILLISECOND,
            connect_tries: 5,
            port_open_delay: 15 * MILLISECOND,
            initial_voters: 0,
            weighted_servers: 0,
            log_retention: 500,
            memory_retention: 500,
            counter_limit: u32::MAX,
            old_format: false,
            switches: Switches::default(),
        }
    }

    /// ZooKeeper's usual settings (the `zookeeper` preset), but with a tenth of the tick time: 200 ms.
    pub fn zookeeper_fast() -> ZabSettings {
        ZabSettings { tick_time: 200 * MILLISECOND, ..ZabSettings::zookeeper() }
    }

    /// Short timeouts for interactive use: failures are detected within a second or two.
    pub fn quick() -> ZabSettings {
        ZabSettings { tick_time: 400 * MILLISECOND, sync_limit: 3, port_open_delay: 0, ..ZabSettings::zookeeper() }
    }

    pub(super) fn init_timeout(&self) -> Micros {
        Micros::from(self.init_limit) * self.tick_time
    }

    pub(super) fn sync_timeout(&self) -> Micros {
        Micros::from(self.sync_limit) * self.tick_time
    }

    /// Whether a server has weight. A server without weight votes, but never leads or counts toward a quorum.
    pub(crate) fn has_weight(&self, server: u8) -> bool {
        self.weighted_servers == 0 || server <= self.weighted_servers
    }

    /// Whether `agreeing` contains a strict majority of the weighted servers in both voter sets.
    pub(crate) fn is_quorum(&self, voter_sets: [NodeSet; 2], agreeing: NodeSet) -> bool {
        let weighted_count = if self.weighted_servers == 0 { MAX_NODES } else { self.weighted_servers.min(MAX_NODES) };
        voter_sets.into_iter().all(|voters| {
            let voters = voters & NodeSet::up_to(weighted_count);
            match self.switches.contains(Switch::CountObservers) {
                true => agreeing.len() > voters.len() / 2,
                false => agreeing.is_majority_of(voters),
            }
        })
    }
}

impl Default for ZabSettings {
    fn default() -> ZabSettings {
        ZabSettings::quick()
    }
}

impl Settings for ZabSettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("quick", ZabSettings::quick),
        ("zookeeper", ZabSettings::zookeeper),
        ("zookeeper_fast", ZabSettings::zookeeper_fast),
    ];

    settings_table! {
        switches: switches;
        [0, "tick_time"] tick_time: Duration(10 * MILLISECOND..=MINUTE);
        [1, "init_limit"] init_limit: Count(1..=100);
        [2, "sync_limit"] sync_limit: Count(1..=100);
        [3, "finalize_wait"] finalize_wait: Duration(1..=10 * SECOND);
        [4, "notification_interval"] notification_interval: Duration(MILLISECOND..=MINUTE);
        [5, "max_notification_interval"] max_notification_interval: Duration(MILLISECOND..=10 * MINUTE);
        [6, "connect_retry"] connect_retry: Duration(MILLISECOND..=MINUTE);
        [7, "connect_tries"] connect_tries: Count(1..=100);
        [8, "weighted"] weighted_servers: Count(0..=32);
        [9, "log_kept"] log_retention: Count(1..=100_000);
        [10, "counter_limit"] counter_limit: Count(1..=u32::MAX as u64);
        [12, "opens_after"] port_open_delay: Duration(0..=10 * SECOND);
        [11, "old_format"] old_format: Bool;
        [13, "memory_kept"] memory_retention: Count(0..=100_000);
        [14, "members"] initial_voters: Count(0..=MAX_NODES as u64);
    }
}

impl ProtocolSettings for ZabSettings {
    fn app_routing(&self) -> Option<Routing> {
        Some(Routing::Redirects)
    }

    /// A better vote must arrive within `finalize_wait`, or the servers may settle on different leaders.
    fn election_requirements(&self) -> ElectionRequirements {
        ElectionRequirements::new(self.sync_timeout().min(2 * self.finalize_wait))
    }

    /// Servers communicate over TCP.
    fn transport(&self, _from: ProcessId, _to: ProcessId) -> Transport {
        Transport::Connection
    }
}

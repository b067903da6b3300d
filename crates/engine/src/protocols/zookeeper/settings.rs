//! Settings and presets for the ZooKeeper clients, the recipe and the ensemble.

use super::rule_switches::Switches;
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings, Transport};
use crate::sim::{DisableableRule, HOUR, MILLISECOND, MINUTE, Micros, ProcessId, SECOND, Settings};

pub const ENSEMBLE_SIZE: u8 = 3;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecipeSettings {
    /// The timeout that clients request. The server clamps it to its minimum and maximum.
    pub session_timeout: Micros,
    pub tick_time: Micros,
    /// Time without a message, in ticks of `tick_time`, after which a server considers another server failed.
    pub sync_limit: u32,
    /// How long the ensemble stays leaderless after losing its leader.
    pub outage: Micros,
    /// All clients watch the lowest znode instead of their predecessor, which causes the herd effect.
    pub herd: bool,
    /// A disconnected leader keeps leading until its session is lost, instead of stepping down immediately.
    pub lead_until_lost: bool,
    /// Whether a client that resigns as leader creates a new znode to rejoin the election.
    pub requeue: bool,
    /// A disconnected client expires its own session after 4/3 of the session timeout.
    pub client_side_expiry: bool,
    /// The shortest session timeout that servers grant to a client. 0 means twice `tick_time`.
    pub min_session_timeout: Micros,
    /// The longest session timeout that servers grant to a client. 0 means 20 times `tick_time`.
    pub max_session_timeout: Micros,
    /// The protocol rules that are disabled for this run.
    pub switches: Switches,
}

impl RecipeSettings {
    /// ZooKeeper's sample configuration, with the shortest session timeout that it grants.
    pub fn zookeeper() -> RecipeSettings {
        RecipeSettings {
            session_timeout: 4 * SECOND,
            tick_time: 2 * SECOND,
            sync_limit: 5,
            outage: 350 * MILLISECOND,
            herd: false,
            lead_until_lost: false,
            requeue: true,
            client_side_expiry: false,
            min_session_timeout: 0,
            max_session_timeout: 0,
            switches: Switches::default(),
        }
    }

    /// A preset with short timeouts for interactive use: a 1 s session timeout and a 400 ms tick.
    pub fn quick() -> RecipeSettings {
        RecipeSettings { session_timeout: SECOND, tick_time: 400 * MILLISECOND, ..RecipeSettings::zookeeper() }
    }

    pub fn herd() -> RecipeSettings {
        RecipeSettings { herd: true, ..RecipeSettings::quick() }
    }

    /// Curator's `LeaderLatch`. It asks for a 60 s session, stops leading when it disconnects, and abandons a session
    /// that it can't get back.
    pub fn curator() -> RecipeSettings {
        RecipeSettings { session_timeout: MINUTE, client_side_expiry: true, ..RecipeSettings::zookeeper() }
    }

    /// HBase's master. It asks for a 90 s session and ignores a disconnection. All backup masters watch one znode.
    pub fn hbase() -> RecipeSettings {
        RecipeSettings { session_timeout: 90 * SECOND, herd: true, lead_until_lost: true, ..RecipeSettings::curator() }
    }

    /// The failover controller of an HDFS NameNode, which behaves like HBase's master with a 10 s session.
    pub fn hdfs() -> RecipeSettings {
        RecipeSettings { session_timeout: 10 * SECOND, ..RecipeSettings::hbase() }
    }

    /// Clamps a requested session timeout to the configured limits, which default to 2 and 20 ticks.
    pub(crate) fn negotiate_timeout(&self, requested: Micros) -> Micros {
        let limit = |configured, ticks| if configured == 0 { ticks * self.tick_time } else { configured };
        requested.max(limit(self.min_session_timeout, 2)).min(limit(self.max_session_timeout, 20))
    }

    pub(super) fn sync_timeout(&self) -> Micros {
        Micros::from(self.sync_limit) * self.tick_time
    }
}

impl Default for RecipeSettings {
    fn default() -> RecipeSettings {
        RecipeSettings::quick()
    }
}

pub(super) const CLIENT_SIDE_EXPIRY_KEY: u8 = 7;

impl Settings for RecipeSettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("quick", RecipeSettings::quick),
        ("zookeeper", RecipeSettings::zookeeper),
        ("herd", RecipeSettings::herd),
        ("hbase", RecipeSettings::hbase),
        ("hdfs", RecipeSettings::hdfs),
        ("curator", RecipeSettings::curator),
    ];

    settings_table! {
        switches: switches;
        [0, "session_timeout"] session_timeout: Duration(10 * MILLISECOND..=HOUR);
        [1, "tick_time"] tick_time: Duration(10 * MILLISECOND..=MINUTE);
        [2, "sync_limit"] sync_limit: Count(1..=100);
        [3, "outage"] outage: Duration(MILLISECOND..=10 * MINUTE);
        [4, "herd"] herd: Bool;
        [5, "lead_until_lost"] lead_until_lost: Bool;
        [6, "requeue"] requeue: Bool;
        [CLIENT_SIDE_EXPIRY_KEY, "give_up_alone"] client_side_expiry: Bool;
        [8, "min_session_timeout"] min_session_timeout: Duration(0..=HOUR);
        [9, "max_session_timeout"] max_session_timeout: Duration(0..=HOUR), min_nonzero = 10 * MILLISECOND;
    }
}

impl ProtocolSettings for RecipeSettings {
    fn writes_to_disk(&self, process: ProcessId) -> bool {
        !process.is_node()
    }

    fn is_read_by(id: &str, process: ProcessId) -> bool {
        let is_for_servers =
            matches!(id, "tick_time" | "sync_limit" | "outage" | "min_session_timeout" | "max_session_timeout");
        is_for_servers != process.is_node()
    }

    fn election_requirements(&self) -> ElectionRequirements {
        let connect_timeout = self.negotiate_timeout(self.session_timeout) / Micros::from(ENSEMBLE_SIZE);
        ElectionRequirements::new(connect_timeout.min(self.sync_timeout()))
    }

    fn server_count(&self) -> u8 {
        ENSEMBLE_SIZE
    }

    /// TCP for every link to a server. Links between clients are datagram links, but they are never used.
    fn transport(&self, from: ProcessId, to: ProcessId) -> Transport {
        if from.is_node() && to.is_node() { Transport::Datagram } else { Transport::Connection }
    }
}

//! Paxos settings and presets.

use super::rule_switches::Switches;
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings};
use crate::sim::{DisableableRule, HOUR, MAX_NODES, MILLISECOND, Micros, Routing, SECOND, Settings};
use std::ops::RangeInclusive;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Mode {
    /// Single-decree Paxos: one value is chosen, and any node may propose.
    SingleDecree,
    /// Multi-Paxos: an elected leader replicates a log of values.
    Multi,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PaxosSettings {
    pub mode: Mode,
    pub heartbeat: Micros,
    /// How long a follower waits to hear from a leader before starting an election (P-12).
    pub leader_timeout: Micros,
    /// The maximum random delay added to the leader timeout.
    pub jitter: Micros,
    /// How long a node holds off its own election after seeing another node's Prepare (P-12).
    pub deferral_timeout: Micros,
    /// How long a proposer waits for a quorum before retrying.
    pub round_timeout: Micros,
    /// The range of the random delay before a retry (P-7).
    pub backoff: (Micros, Micros),
    /// Double the backoff with each consecutive failure, up to a factor of 32.
    pub exponential_backoff: bool,
    /// Enables leader leases, which let the leader serve reads without contacting a quorum (P-13).
    pub leases: bool,
    pub lease_duration: Micros,
    /// How much faster a follower's clock may run than the leader's, in parts per million. The leader shortens its
    /// lease accordingly.
    pub max_drift_ppm: u32,
    pub lease_margin: Micros,
    /// The (min, max) random delay before an election, once a probe of the peers has found no leader (P-16). `(0, 0)`
    /// disables probes.
    pub election_timeout: (Micros, Micros),
    /// The leader steps down unless a quorum acknowledges each heartbeat before the next is due (P-15).
    pub check_quorum: bool,
    /// Without leases, a leader ignores Nacks while the other acceptors could form a quorum (P-11).
    pub tolerate_nacks: bool,
    /// The number of initial voters, starting at node 1. The other nodes are learners. 0 means that all nodes vote.
    pub members: u8,
    /// The rules that are disabled.
    pub switches: Switches,
}

impl PaxosSettings {
    pub(super) fn uses_leases(&self) -> bool {
        self.leases && self.mode == Mode::Multi
    }

    /// How long the leader may rely on its lease, after subtracting clock drift and the safety margin (P-13).
    pub(crate) fn usable_lease(&self) -> Micros {
        let adjusted =
            u128::from(self.lease_duration) * u128::from(1_000_000 - self.max_drift_ppm.min(1_000_000)) / 1_000_000;
        (adjusted as Micros).saturating_sub(self.lease_margin)
    }

    /// The default preset, which elects a leader in under a second.
    fn lan() -> PaxosSettings {
        PaxosSettings {
            mode: Mode::Multi,
            heartbeat: 100 * MILLISECOND,
            leader_timeout: 500 * MILLISECOND,
            jitter: 300 * MILLISECOND,
            deferral_timeout: 750 * MILLISECOND,
            round_timeout: 200 * MILLISECOND,
            backoff: (20 * MILLISECOND, 60 * MILLISECOND),
            exponential_backoff: true,
            leases: true,
            lease_duration: 400 * MILLISECOND,
            max_drift_ppm: 10_000,
            lease_margin: 5 * MILLISECOND,
            election_timeout: (0, 0),
            check_quorum: false,
            tolerate_nacks: false,
            members: 0,
            switches: Switches::default(),
        }
    }

    /// The defaults of the cocagne/paxos library: a 1 s heartbeat, a 5 s leader timeout (its liveness window), 1.5
    /// times that after another node's Prepare, and no leases.
    fn cocagne() -> PaxosSettings {
        PaxosSettings {
            heartbeat: SECOND,
            leader_timeout: 5 * SECOND,
            jitter: 2_500 * MILLISECOND,
            deferral_timeout: 7_500 * MILLISECOND,
            round_timeout: SECOND,
            leases: false,
            tolerate_nacks: true,
            ..PaxosSettings::lan()
        }
    }

    /// The riak_ensemble defaults (`riak_ensemble_config.erl`): a 500 ms tick, which is also the quorum timeout; a 3 s
    /// follower timeout; an election timeout of 3 to 6 s; a 1 s pre-follow timeout; and a 750 ms lease.
    fn riak_ensemble() -> PaxosSettings {
        PaxosSettings {
            heartbeat: 500 * MILLISECOND,
            leader_timeout: 3 * SECOND,
            jitter: 0,
            deferral_timeout: SECOND,
            round_timeout: 500 * MILLISECOND,
            lease_duration: 750 * MILLISECOND,
            election_timeout: (3 * SECOND + MILLISECOND, 6 * SECOND),
            check_quorum: true,
            tolerate_nacks: true,
            ..PaxosSettings::lan()
        }
    }

    fn single_decree() -> PaxosSettings {
        PaxosSettings { mode: Mode::SingleDecree, leases: false, ..PaxosSettings::lan() }
    }
}

impl Default for PaxosSettings {
    fn default() -> PaxosSettings {
        PaxosSettings::lan()
    }
}

pub(super) const MODE: u8 = 0;

const TIMEOUT: RangeInclusive<Micros> = MILLISECOND..=HOUR;
const DELAY: RangeInclusive<Micros> = 0..=HOUR;

impl Settings for PaxosSettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("lan", PaxosSettings::lan),
        ("cocagne", PaxosSettings::cocagne),
        ("riak_ensemble", PaxosSettings::riak_ensemble),
        ("single_decree", PaxosSettings::single_decree),
    ];

    settings_table! {
        switches: switches;
        [MODE, "mode"] mode: Choice(&["single", "multi"], [Mode::SingleDecree, Mode::Multi]);
        [1, "heartbeat"] heartbeat: Duration(MILLISECOND..=60 * SECOND);
        [2, "window"] leader_timeout: Duration(TIMEOUT);
        [3, "slack"] jitter: Duration(DELAY);
        [4, "deference"] deferral_timeout: Duration(TIMEOUT);
        [5, "round"] round_timeout: Duration(TIMEOUT);
        [6, "back_off"] backoff: Range(0..=HOUR);
        [7, "growing"] exponential_backoff: Bool;
        [8, "leases"] leases: Bool;
        [9, "lease"] lease_duration: Duration(TIMEOUT);
        [10, "drift"] max_drift_ppm: Probability;
        [11, "margin"] lease_margin: Duration(DELAY);
        [12, "election"] election_timeout: Range(0..=HOUR);
        [13, "steps_down"] check_quorum: Bool;
        [14, "members"] members: Count(0..=MAX_NODES as u64);
        [15, "tolerate_nacks"] tolerate_nacks: Bool;
    }
}

impl ProtocolSettings for PaxosSettings {
    fn app_routing(&self) -> Option<Routing> {
        (self.mode == Mode::Multi).then_some(Routing::Redirects)
    }

    /// Single-decree Paxos chooses a value without electing a leader.
    fn election_requirements(&self) -> ElectionRequirements {
        ElectionRequirements {
            may_lead: self.mode == Mode::Multi,
            ..ElectionRequirements::of_any_majority(self.round_timeout)
        }
    }

    fn warning(nodes: &[PaxosSettings]) -> Option<&'static str> {
        nodes.iter().any(|settings| settings.leader_timeout <= settings.heartbeat).then_some("late_heartbeat")
    }

    fn vote_timeout(&self) -> Option<Micros> {
        Some(self.round_timeout)
    }
}

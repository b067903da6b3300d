//! Lease settings and presets. The general durations use Kubernetes' names, and `timing.rs` combines them with
//! Patroni's and Consul's own.

use super::disk::Lease;
use super::rule_switches::Switches;
use super::timing::FAST_RETRY;
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings};
use crate::sim::{DisableableRule, HOUR, MILLISECOND, Micros, ProcessId, Routing, SECOND, Settings};
use std::ops::RangeInclusive;

/// What a candidate does when the response to a request is slow or never arrives (L-4).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RetryPolicy {
    /// Try again at the next poll, and discard the response to the earlier request.
    NextPoll,
    /// Try again at the next poll, and accept a response for half the renew deadline.
    ClientGo,
    /// Retry a renewal every second, and accept a response for a third of `retry_timeout`.
    Patroni,
    /// Retry a renewal every second, and accept a response for as long as the session lasts.
    Session,
}

pub(super) const PATRONI_DEFAULT_MAX_LAG: u64 = 1_048_576;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LeaseSettings {
    /// A candidate may acquire the lease after seeing no renewal for this long.
    pub lease_duration: Micros,
    /// A holder steps down after failing to renew for this long.
    pub renew_deadline: Micros,
    /// Time between the holder's attempts to renew the lease. Also the minimum polling interval of other candidates.
    pub retry_period: Micros,
    /// Other candidates poll every `retry_period` plus a random extra of up to this percentage.
    pub jitter_percent: u64,
    /// How long the service blocks acquisition after a lease expires. Doesn't apply to a released lease.
    pub lock_delay: Micros,
    /// Whether a leader that resigns also releases its lease by clearing the lease record.
    pub release: bool,
    /// Send the lease's acquisition count with every write as a fencing token, like Chubby's sequencer and Consul's
    /// LockIndex. A plain lease has no token (docs/protocols/fencing.md).
    pub sequencer: bool,
    /// A restarted node recognizes its own lease, as Patroni does by member name. Otherwise each incarnation has a new
    /// identity and waits for its predecessor's lease to expire.
    pub stable_identity: bool,
    /// Renew in rounds of retries like Kubernetes' client-go: each round gets a full `renew_deadline`, and the holder
    /// steps down only when one fails. Otherwise the deadline counts from the last renewal, and a holder steps down as
    /// soon as it sees another holder.
    pub renews_in_rounds: bool,
    /// The service expires unrenewed leases and notifies candidates of changes. Otherwise candidates detect expiry on
    /// their own clocks when they poll.
    pub server_side_expiry: bool,
    /// How long a holder stays leader after its lease may have expired, in case only the service was unavailable.
    pub grace_period: Micros,
    /// How many bytes this node's replica lags behind the last lease holder. Compared with `max_lag_bytes`.
    pub lag_bytes: u64,
    /// A node whose replication lag (`lag_bytes`) exceeds this doesn't acquire the lease. 0 means no limit.
    pub max_lag_bytes: u64,
    pub retry_policy: RetryPolicy,
    /// How soon a candidate tries again after the lock delay blocked it. 0 means at its next poll.
    pub lock_retry_time: Micros,
    /// Patroni's `ttl`. Like the next three, it replaces the general durations unless it is 0.
    pub ttl: Micros,
    /// Patroni's `loop_wait`: the time between renewals.
    pub loop_wait: Micros,
    /// Patroni's `retry_timeout`: how long the primary retries a renewal before it demotes itself.
    pub retry_timeout: Micros,
    /// The TTL of a Consul session.
    pub session_ttl: Micros,
    /// Patroni's lag limit, where 0 allows no lag. Replaces `max_lag_bytes` unless it has Patroni's default value.
    pub maximum_lag_on_failover: u64,
    /// Each node is a Patroni agent with a database (L-10 to L-18). Before it acquires the lease, a candidate asks the
    /// others for their WAL position, and yields to one that is ahead. The next four settings depend on this.
    pub compare_wal: bool,
    /// The primary has a synchronous standby, which is the only replica that can be promoted.
    pub synchronous_mode: bool,
    /// In synchronous mode, a primary without a standby blocks commits instead of confirming them alone.
    pub synchronous_mode_strict: bool,
    /// A primary that can't reach the service keeps running while all other nodes answer it.
    pub failsafe_mode: bool,
    /// Decides between replicas with the same lag. 0 has the effect of `nofailover`.
    pub failover_priority: u64,
    /// This node never acquires the lease.
    pub nofailover: bool,
    /// A holder starts no work during its grace period.
    pub pause_in_jeopardy: bool,
    /// How long a primary keeps a silent replication connection. 0 means forever.
    pub wal_sender_timeout: Micros,
    /// The bytes of WAL that a primary writes per second.
    pub wal_rate: u64,
    /// A node whose timeline has diverged discards its extra WAL, so that it can follow the primary.
    pub use_pg_rewind: bool,
    /// The protocol rules that are disabled in this run.
    pub switches: Switches,
}

impl LeaseSettings {
    pub fn quick() -> LeaseSettings {
        LeaseSettings {
            lease_duration: 3 * SECOND,
            renew_deadline: 2 * SECOND,
            retry_period: 400 * MILLISECOND,
            jitter_percent: 120,
            lock_delay: 0,
            release: true,
            sequencer: false,
            stable_identity: true,
            renews_in_rounds: false,
            server_side_expiry: false,
            grace_period: 0,
            lag_bytes: 0,
            max_lag_bytes: 0,
            retry_policy: RetryPolicy::NextPoll,
            lock_retry_time: 0,
            ttl: 0,
            loop_wait: 0,
            retry_timeout: 0,
            session_ttl: 0,
            maximum_lag_on_failover: PATRONI_DEFAULT_MAX_LAG,
            compare_wal: false,
            synchronous_mode: false,
            synchronous_mode_strict: false,
            failsafe_mode: false,
            failover_priority: 1,
            nofailover: false,
            pause_in_jeopardy: false,
            wal_sender_timeout: 60 * SECOND,
            wal_rate: 1_024,
            use_pg_rewind: false,
            switches: Switches::default(),
        }
    }

    /// Defaults of the Kubernetes controller manager. Unlike the scheduler, it doesn't release its lease on exit.
    pub fn kubernetes() -> LeaseSettings {
        LeaseSettings {
            lease_duration: 15 * SECOND,
            renew_deadline: 10 * SECOND,
            retry_period: 2 * SECOND,
            release: false,
            stable_identity: false,
            renews_in_rounds: true,
            retry_policy: RetryPolicy::ClientGo,
            ..LeaseSettings::quick()
        }
    }

    pub(super) fn is_synchronous(&self) -> bool {
        self.compare_wal && self.synchronous_mode
    }

    pub(super) fn is_strict(&self) -> bool {
        self.is_synchronous() && self.synchronous_mode_strict
    }

    pub(super) fn is_failsafe(&self) -> bool {
        self.compare_wal && self.failsafe_mode
    }

    /// Patroni's defaults: `ttl` 30 s, `loop_wait` 10 s, another 10 s of `retry_timeout` before the leader demotes
    /// itself, and `maximum_lag_on_failover` 1 MiB.
    pub fn patroni() -> LeaseSettings {
        LeaseSettings {
            lease_duration: 30 * SECOND,
            renew_deadline: 20 * SECOND,
            retry_period: 10 * SECOND,
            jitter_percent: 0,
            server_side_expiry: true,
            max_lag_bytes: PATRONI_DEFAULT_MAX_LAG,
            retry_policy: RetryPolicy::Patroni,
            compare_wal: true,
            ..LeaseSettings::quick()
        }
    }

    /// Settings of a lock in Consul's Go client: a 15 s session TTL, renewed after half the TTL and expired after twice
    /// the TTL, with Consul's default lock delay and lock retry time.
    pub fn consul() -> LeaseSettings {
        LeaseSettings {
            lease_duration: 30 * SECOND,
            renew_deadline: 7_500 * MILLISECOND,
            retry_period: 7_500 * MILLISECOND,
            jitter_percent: 0,
            lock_delay: 15 * SECOND,
            lock_retry_time: 5 * SECOND,
            retry_policy: RetryPolicy::Session,
            sequencer: true,
            stable_identity: false,
            server_side_expiry: true,
            ..LeaseSettings::quick()
        }
    }

    /// A Chubby lock: a 12 s session lease followed by a 45 s grace period (Burrows 2006, 2.8, 2.9).
    pub fn chubby() -> LeaseSettings {
        LeaseSettings {
            lease_duration: 12 * SECOND,
            renew_deadline: 12 * SECOND,
            retry_period: 4 * SECOND,
            jitter_percent: 0,
            lock_delay: 60 * SECOND,
            sequencer: true,
            stable_identity: false,
            server_side_expiry: true,
            grace_period: 45 * SECOND,
            pause_in_jeopardy: true,
            retry_policy: RetryPolicy::Session,
            ..LeaseSettings::quick()
        }
    }
}

impl Default for LeaseSettings {
    fn default() -> LeaseSettings {
        LeaseSettings::quick()
    }
}

pub(super) const RENEW_DEADLINE_KEY: u8 = 1;

const BYTES: RangeInclusive<u64> = 0..=1 << 40;

const DURATION: RangeInclusive<Micros> = 10 * MILLISECOND..=HOUR;

impl Settings for LeaseSettings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("quick", LeaseSettings::quick),
        ("kubernetes", LeaseSettings::kubernetes),
        ("patroni", LeaseSettings::patroni),
        ("consul", LeaseSettings::consul),
        ("chubby", LeaseSettings::chubby),
    ];

    settings_table! {
        switches: switches;
        [0, "lease_duration"] lease_duration: Duration(DURATION);
        [RENEW_DEADLINE_KEY, "renew_deadline"] renew_deadline: Duration(DURATION);
        [2, "retry_period"] retry_period: Duration(DURATION);
        [3, "jitter"] jitter_percent: Count(0..=1_000);
        [4, "lock_delay"] lock_delay: Duration(0..=HOUR);
        [5, "release"] release: Bool;
        [6, "sequencer"] sequencer: Bool;
        [7, "knows_itself"] stable_identity: Bool;
        [8, "renews_in_rounds"] renews_in_rounds: Bool;
        [9, "service_ends_leases"] server_side_expiry: Bool;
        [10, "grace"] grace_period: Duration(0..=HOUR);
        [11, "lag"] lag_bytes: Count(BYTES);
        [12, "maximum_lag"] max_lag_bytes: Count(BYTES);
        [13, "retry_policy"] retry_policy: Choice(
            &["next_poll", "client_go", "patroni", "session"],
            [RetryPolicy::NextPoll, RetryPolicy::ClientGo, RetryPolicy::Patroni, RetryPolicy::Session]
        );
        [14, "ttl"] ttl: Duration(0..=HOUR), min_nonzero = 10 * MILLISECOND;
        [15, "loop_wait"] loop_wait: Duration(0..=HOUR);
        [16, "retry_timeout"] retry_timeout: Duration(0..=HOUR);
        [17, "maximum_lag_on_failover"] maximum_lag_on_failover: Count(BYTES);
        [18, "session_ttl"] session_ttl: Duration(0..=HOUR), min_nonzero = 10 * MILLISECOND;
        [19, "lock_retry_time"] lock_retry_time: Duration(0..=HOUR), min_nonzero = 10 * MILLISECOND;
        [20, "compare_wal"] compare_wal: Bool;
        [21, "synchronous_mode"] synchronous_mode: Bool;
        [22, "failsafe_mode"] failsafe_mode: Bool;
        [23, "failover_priority"] failover_priority: Count(0..=1_000_000);
        [24, "nofailover"] nofailover: Bool;
        [25, "pause_in_jeopardy"] pause_in_jeopardy: Bool;
        [27, "wal_sender_timeout"] wal_sender_timeout: Duration(0..=HOUR);
        [28, "wal_rate"] wal_rate: Count(1..=1 << 30);
        [30, "use_pg_rewind"] use_pg_rewind: Bool;
        [32, "synchronous_mode_strict"] synchronous_mode_strict: Bool;
    }
}

impl ProtocolSettings for LeaseSettings {
    fn writes_to_disk(&self, process: ProcessId) -> bool {
        !process.is_node()
    }

    fn is_read_by(id: &str, process: ProcessId) -> bool {
        let is_shared = matches!(id, "lock_delay" | "service_ends_leases" | "compare_wal");
        let sets_key_lifetime = matches!(id, "lease_duration" | "ttl" | "session_ttl" | "loop_wait" | "retry_timeout");
        process.is_node() || is_shared || sets_key_lifetime
    }

    fn app_routing(&self) -> Option<Routing> {
        self.compare_wal.then_some(Routing::Proxy)
    }

    /// Patroni drops its connections when a request times out (patroni/dcs/etcd.py, _do_http_request).
    fn reconnects_after(&self) -> Option<Micros> {
        self.compare_wal.then_some(FAST_RETRY)
    }

    fn has_writable_databases(&self) -> bool {
        self.compare_wal
    }

    /// A response must arrive before its request times out, and before the holder's deadline.
    fn election_requirements(&self) -> ElectionRequirements {
        let timing = self.timing();
        let limit = match self.request_timeout() {
            Some(timeout) => timeout.min(timing.validity.saturating_sub(timing.retry_period)),
            None => timing.retry_period.min(timing.validity),
        };
        let may_lead = self.healthy_replica(ProcessId::Node(1), &Lease::default()).exclusion.is_none();
        ElectionRequirements { may_lead, ..ElectionRequirements::new(limit) }
    }

    fn has_fencing_tokens(&self) -> bool {
        self.sequencer
    }

    fn server_count(&self) -> u8 {
        1
    }

    fn warning(nodes: &[LeaseSettings]) -> Option<&'static str> {
        WARNINGS.iter().find(|(_, applies)| nodes.iter().any(applies)).map(|&(id, _)| id)
    }
}

type Check = fn(&LeaseSettings) -> bool;

/// The ID of each warning and when it applies, most important first.
const WARNINGS: &[(&str, Check)] = &[
    ("needs_consul", |settings| settings.session_ttl > 0 && settings.retry_policy != RetryPolicy::Session),
    ("needs_compare_wal", |settings| {
        !settings.compare_wal && (settings.synchronous_mode || settings.failsafe_mode || settings.failover_priority > 1)
    }),
    ("needs_synchronous_mode", |settings| settings.synchronous_mode_strict && !settings.is_strict()),
    ("needs_patroni", |settings| {
        let is_mixed = settings.consul_ttl().is_some() && settings.loop_wait + settings.retry_timeout > 0;
        is_mixed || settings.patroni_timeouts().is_some() && settings.retry_policy != RetryPolicy::Patroni
    }),
    ("patroni_adjusts", |settings| settings.patroni_timeouts().is_some_and(|entered| entered.adjusted() != entered)),
    ("late_renewal", |settings| {
        let timing = settings.timing();
        timing.renew_deadline < timing.retry_period && !settings.renews_in_rounds && !settings.retries_quickly()
    }),
    // client-go rejects this combination and the next (leaderelection.go, NewLeaderElector).
    ("late_deadline", |settings| {
        let timing = settings.timing();
        timing.renew_deadline >= timing.lease_duration && settings.grace_period == 0
    }),
    ("short_deadline", |settings| {
        let timing = settings.timing();
        settings.renews_in_rounds && 5 * timing.renew_deadline <= 6 * timing.retry_period
    }),
    ("short_lease", |settings| settings.step_down_after() <= settings.timing().retry_period),
];

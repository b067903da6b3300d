//! Raft's settings, with their keys and valid ranges.

use super::read::ReadMode;
use super::reconfig_check::ReconfigCheck;
use super::rule_switches::Switches;
use super::transfer::AfterTimeoutNow;
use crate::settings_table;
use crate::sim::protocol::{ElectionRequirements, ProtocolSettings};
use crate::sim::{DisableableRule, HOUR, MAX_NODES, MILLISECOND, Micros, Routing, Value};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Settings {
    /// The range from which the election timeout is drawn uniformly.
    pub election_timeout: (Micros, Micros),
    /// A per-server range that replaces `election_timeout` for the election timer only. As in etcd, leader stickiness
    /// and CheckQuorum use the same timeout on all servers.
    pub timeout_override: Option<(Micros, Micros)>,
    pub heartbeat: Micros,
    /// The length of one logical clock tick, as in etcd. Timeouts are multiples of it. 0 disables ticks.
    pub tick: Micros,
    /// The offset of this server's ticks on its own clock, or 0 to start ticks with each timer. etcd members start at
    /// different times, so their ticks are never aligned.
    pub tick_phase: Micros,
    /// Run PreVote before incrementing the term.
    pub pre_vote: bool,
    /// Enables CheckQuorum and leader stickiness.
    pub check_quorum: bool,
    /// Restart the election timer on every step-down, as etcd does, and not only in the cases that rule R-4 lists.
    pub reset_on_step_down: bool,
    /// A candidate that a quorum has rejected becomes a follower in the same term, as in etcd.
    pub concede_lost_elections: bool,
    /// Send RequestVote only after the candidate's own vote is durable. R-6b allows sending it earlier.
    pub persist_before_campaign: bool,
    /// Broadcast a new commit index immediately, as etcd does. Otherwise the next AppendEntries carries it (Raft 5.3).
    pub broadcast_commit: bool,
    /// Behave like etcd's library:
    /// - Reply to a stale leader only with PreVote or CheckQuorum, and never to a stale candidate.
    /// - Grant no new vote in a term whose leader is known.
    /// - Pick a new election timeout only when the role or term changes.
    /// - Persist before sending, except on the leader.
    /// - Handle the rare cases that docs/raft-rs.md lists.
    pub etcd_rules: bool,
    /// Behave like the etcd server: one loop handles ticks, sends and writes, so a slow disk delays heartbeats (R-6c),
    /// and a starting server skips most of its first election timeout.
    pub etcd_server: bool,
    pub read_mode: ReadMode,
    /// Followers serve reads after getting a read index from the leader (R-16d).
    pub follower_reads: bool,
    /// This server's election priority. Higher values are preferred (R-5b).
    pub priority: u64,
    /// The number of initial voters, starting at node 1. 0 means all nodes except the learners.
    pub members: u8,
    /// The number of initial learners (non-voting members). They get the node numbers after those of the voters.
    pub learners: u8,
    /// Take a snapshot after this many committed entries. 0 disables snapshots.
    pub snapshot_every: u64,
    /// How long a server takes to install a snapshot.
    pub snapshot_time: Micros,
    /// A membership change takes effect when it is committed and applied, not when it is appended (R-26b).
    pub apply_changes_on_commit: bool,
    /// The safeguards that a membership change must pass (R-27b).
    pub reconfig_check: ReconfigCheck,
    /// Followers forward writes and membership changes to the leader (R-15b).
    pub forward_proposals: bool,
    /// A server that would forward a write but knows no leader holds it until it does (R-15b).
    pub hold_proposals: bool,
    /// Servers also learn the commit index from vote messages and ReadIndex replies, as in raft-rs (R-12b).
    pub piggyback_commit: bool,
    /// A restarted server ignores vote requests for the minimum election timeout (R-22b).
    pub delay_votes_after_restart: bool,
    /// How the leader protects lease reads from a late TimeoutNow (R-24b).
    pub after_timeout_now: AfterTimeoutNow,
    /// How many of the entries that a snapshot covers stay in the log for lagging followers.
    pub trailing_entries: u64,
    /// A server starts no election while it installs a snapshot (R-31b).
    pub wait_for_install: bool,
    /// The leader sends only heartbeats to a follower until it acknowledges its snapshot (R-31c).
    pub pause_for_snapshot: bool,
    /// A leader steps down once it has heard from no quorum for this long, as in hashicorp/raft (R-21b). 0 disables it.
    pub leader_lease_timeout: Micros,
    /// Followers check at random intervals whether the leader has been silent for this long, as in hashicorp/raft, and
    /// only candidates use `election_timeout`. 0 disables it.
    pub heartbeat_timeout: Micros,
    /// A new voter joins as a learner, and the leader promotes it once it has caught up, as in CockroachDB.
    pub learner_first: bool,
    /// The most entries in one AppendEntries.
    pub max_entries: u64,
    /// The rules that are disabled.
    pub switches: Switches,
}

impl Settings {
    /// The shortest election timeout. It also limits leader stickiness and leadership transfers.
    pub(crate) fn minimum_election_timeout(&self) -> Micros {
        self.election_timeout.0
    }

    /// For how long after hearing from its leader a follower is certain to ignore vote requests.
    pub(super) fn stickiness(&self) -> Micros {
        if self.heartbeat_timeout > 0 { self.heartbeat_timeout } else { self.minimum_election_timeout() }
    }

    /// The time until a leader first checks its quorum (R-21, R-21b), or `None` if it never does.
    pub(super) fn quorum_check_interval(&self) -> Option<Micros> {
        match self.leader_lease_timeout {
            0 => self.check_quorum.then(|| self.minimum_election_timeout()),
            lease => Some(lease),
        }
    }

    /// The range from which this server draws its election timer.
    fn timer_range(&self) -> (Micros, Micros) {
        self.timeout_override.unwrap_or(self.election_timeout)
    }

    fn set_election_timeout(&mut self, range: (Micros, Micros)) {
        (self.election_timeout, self.timeout_override) = (range, None);
    }

    /// Shortens a timer's `duration`, a whole number of clock ticks from `now`, so that it ends on a tick boundary. The
    /// current tick counts as a full one. Has no effect if `tick` or `tick_phase` is 0.
    pub(super) fn align_to_tick(&self, duration: Micros, now: Micros) -> Micros {
        if self.tick == 0 || self.tick_phase == 0 {
            return duration;
        }
        let tick_elapsed = (now + self.tick - self.tick_phase % self.tick) % self.tick;
        duration.saturating_sub(tick_elapsed).max(1)
    }

    /// Heartbeats per minimum election timeout, rounded up and clamped to 1..=100.
    pub(super) fn heartbeats_per_timeout(&self) -> u8 {
        self.minimum_election_timeout().div_ceil(self.heartbeat.max(1)).clamp(1, 100) as u8
    }
}

/// Warns about settings that prevent a stable leader: the same fixed timeout on all nodes, or one no longer than the
/// heartbeat interval. etcd and raft-rs always randomize it and reject the latter (raft-rs, config.rs, validate).
fn timeout_warning(nodes: &[Settings]) -> Option<&'static str> {
    let fixed_timeout = |settings: &Settings| {
        let (low, high) = settings.timer_range();
        let ticks = |duration: Micros| duration.checked_div(settings.tick).unwrap_or(duration);
        (ticks(low) == ticks(high)).then_some(ticks(low))
    };
    let first = nodes.first().and_then(fixed_timeout);
    if nodes.len() > 1 && first.is_some() && nodes.iter().all(|settings| fixed_timeout(settings) == first) {
        return Some("no_spread");
    }
    nodes.iter().any(|settings| settings.election_timeout.0 <= settings.heartbeat).then_some("timeout_below_heartbeat")
}

/// Warns if `heartbeat_timeout` or the leader lease expires between two heartbeats, or if the lease outlasts
/// `heartbeat_timeout`, which hashicorp/raft rejects (config.go, ValidateConfig).
fn leader_lease_warning(settings: &Settings) -> Option<&'static str> {
    let Settings { heartbeat, heartbeat_timeout, leader_lease_timeout, .. } = *settings;
    if [heartbeat_timeout, leader_lease_timeout].iter().any(|timeout| (1..=heartbeat).contains(timeout)) {
        return Some("expires_between_heartbeats");
    }
    (1..leader_lease_timeout).contains(&heartbeat_timeout).then_some("leader_lease_too_long")
}

impl Default for Settings {
    fn default() -> Settings {
        Settings::paper()
    }
}

/// This constant and the following ones are the numeric keys by which built-in scenarios refer to Raft settings.
pub const READS: u8 = 12;
pub const MEMBERS: u8 = 14;
pub const LEARNERS: u8 = 15;
pub const SNAPSHOT_EVERY: u8 = 16;
pub const SNAPSHOT_TIME: u8 = 17;
pub const FOLLOWER_READS: u8 = 18;

impl crate::sim::Settings for Settings {
    const SWITCHES: &'static [DisableableRule] = Switches::ALL;
    const PRESETS: &'static [(&'static str, fn() -> Self)] = &[
        ("paper", Settings::paper),
        ("etcd", Settings::etcd),
        ("wide", Settings::wan),
        ("raft_rs", Settings::raft_rs),
        ("tikv", Settings::tikv),
        ("cockroachdb", Settings::cockroachdb),
        ("hashicorp_raft", Settings::hashicorp_raft),
        ("consul", Settings::consul),
        ("vault", Settings::consul),
        ("nomad", Settings::hashicorp_raft),
    ];

    settings_table! {
        switches: switches;
        [0, "election_timeout"] timer_range / set_election_timeout: Range(MILLISECOND..=24 * HOUR);
        [1, "heartbeat"] heartbeat: Duration(MILLISECOND..=24 * HOUR);
        [2, "tick"] tick: Duration(0..=HOUR);
        [3, "pre_vote"] pre_vote: Bool;
        [4, "check_quorum"] check_quorum: Bool;
        [5, "reset_on_step_down"] reset_on_step_down: Bool;
        [6, "refused_by_quorum_steps_back"] concede_lost_elections: Bool;
        [7, "write_before_asking"] persist_before_campaign: Bool;
        [8, "tick_phase"] tick_phase: Duration(0..=HOUR);
        [9, "tell_commits_at_once"] broadcast_commit: Bool;
        [10, "etcd_rules"] etcd_rules: Bool;
        [11, "etcd_server"] etcd_server: Bool;
        [READS, "reads"] read_mode: Choice(ReadMode::IDS, ReadMode::ALL);
        [FOLLOWER_READS, "follower_reads"] follower_reads: Bool;
        [13, "priority"] priority: Count(0..=1_000);
        [MEMBERS, "members"] members: Count(0..=MAX_NODES as u64);
        [LEARNERS, "learners"] learners: Count(0..=MAX_NODES as u64);
        [SNAPSHOT_EVERY, "snapshot_every"] snapshot_every: Count(0..=1_000_000);
        [SNAPSHOT_TIME, "snapshot_time"] snapshot_time: Duration(0..=HOUR);
        [25, "trailing_entries"] trailing_entries: Count(0..=1_000_000);
        [26, "wait_for_install"] wait_for_install: Bool;
        [27, "pause_for_snapshot"] pause_for_snapshot: Bool;
        [19, "apply_changes_on_commit"] apply_changes_on_commit: Bool;
        [20, "reconfig_check"] reconfig_check: Choice(ReconfigCheck::IDS, ReconfigCheck::ALL);
        [21, "forward_proposals"] forward_proposals: Bool;
        [22, "piggyback_commit"] piggyback_commit: Bool;
        [23, "delay_votes_after_restart"] delay_votes_after_restart: Bool;
        [24, "after_timeout_now"] after_timeout_now: Choice(AfterTimeoutNow::IDS, AfterTimeoutNow::ALL);
        [29, "heartbeat_timeout"] heartbeat_timeout: Duration(0..=24 * HOUR), min_nonzero = MILLISECOND;
        [30, "leader_lease_timeout"] leader_lease_timeout: Duration(0..=24 * HOUR);
        [31, "learner_first"] learner_first: Bool;
        [32, "max_entries"] max_entries: Count(1..=1_000);
        [33, "hold_proposals"] hold_proposals: Bool;
    }

    fn set_for_node(&mut self, key: u8, value: Value) {
        match (key, value) {
            (0, Value::Range(low, high)) => self.timeout_override = Some((low, high)),
            _ => self.set(key, value),
        }
    }
}

impl ProtocolSettings for Settings {
    fn preset_uses_tcp(preset: &str) -> bool {
        preset == "etcd"
    }

    fn app_routing(&self) -> Option<Routing> {
        Some(Routing::Redirects)
    }

    fn election_requirements(&self) -> ElectionRequirements {
        let limits = [self.heartbeat_timeout, self.leader_lease_timeout].into_iter().filter(|&limit| limit > 0);
        ElectionRequirements::of_any_majority(limits.fold(self.timer_range().0, Micros::min))
    }

    fn warning(nodes: &[Settings]) -> Option<&'static str> {
        timeout_warning(nodes)
            .or_else(|| nodes.iter().find_map(leader_lease_warning))
            .or_else(|| super::read::settings_warning(nodes))
    }

    fn vote_timeout(&self) -> Option<Micros> {
        Some(self.timer_range().1)
    }
}

//! Probing for a live leader before an election, so that an isolated node can't disrupt the cluster (P-16), and the
//! leader's quorum check (P-15).
//! Based on riak_ensemble's `riak_ensemble_peer.erl`: the `probe` and `election` states, and `leader_tick`.

use super::Ballot;
use super::message::PaxosMessage;
use super::process::{Fx, Paxos, PaxosTimer, Phase, rule};
use crate::sim::{Micros, ProcessId, Reason, SECOND};

/// Delay before asking the peers again for a leader if no quorum replied (riak_ensemble's `probe_delay`).
const PROBE_RETRY_DELAY: Micros = SECOND;

/// A heartbeat's ballot and sequence number. Later heartbeats compare greater.
pub type HeartbeatId = (Ballot, u64);

impl Paxos {
    pub(super) fn uses_probes(&self, fx: &Fx<'_>) -> bool {
        fx.settings.election_timeout.1 > 0
    }

    /// P-16: asks all peers whether they have a leader. A quorum must reply before this node may start an election.
    pub(super) fn start_probe(&mut self, fx: &mut Fx<'_>) {
        if !self.is_voter() {
            return self.start_leader_timer(fx.settings.leader_timeout, fx);
        }
        fx.because(rule(16));
        if let Phase::Follower { leader: Some(_) } = self.phase {
            self.abandoned_heartbeat = self.last_heartbeat;
        }
        self.cancel_election_timers(fx);
        self.phase = Phase::Probing { replies: self.me.into(), leader: None };
        fx.set_timer(PaxosTimer::Round, fx.settings.round_timeout);
        fx.broadcast(&PaxosMessage::Probe { ballot: self.highest_seen });
        self.count_probe_replies(fx);
    }

    pub(super) fn on_probe(&mut self, from: ProcessId, fx: &mut Fx<'_>) {
        fx.because(rule(16));
        let has_leader = matches!(self.phase, Phase::Leading(_) | Phase::Follower { leader: Some(_) });
        let (ballot, seq) = self.last_heartbeat;
        fx.send(from, PaxosMessage::ProbeReply { ballot, seq, has_leader });
    }

    /// Counts a peer's reply to the question whether it has a leader. A reported leader counts only if its heartbeat is
    /// newer than the last one known when this node timed out on a leader.
    pub(super) fn on_probe_reply(&mut self, from: ProcessId, latest: HeartbeatId, has_leader: bool, fx: &mut Fx<'_>) {
        fx.because(rule(16));
        self.observe_ballot(latest.0);
        let Phase::Probing { replies, leader } = &mut self.phase else { return fx.ignore(Reason("asks_no_more")) };
        replies.insert(from);
        if has_leader && latest > self.abandoned_heartbeat {
            *leader = (*leader).max(Some(latest));
        }
        self.count_probe_replies(fx);
    }

    fn count_probe_replies(&mut self, fx: &mut Fx<'_>) {
        let Phase::Probing { replies, leader } = &self.phase else { return };
        if !self.is_quorum(*replies, fx) {
            return;
        }
        let leader = leader.filter(|(ballot, _)| ProcessId::Node(ballot.node) != self.me && *ballot >= self.promised);
        self.cancel_election_timers(fx);
        match leader {
            Some(heartbeat) => {
                self.last_heartbeat = self.last_heartbeat.max(heartbeat);
                self.follow(heartbeat.0, fx);
            }
            None => {
                self.phase = Phase::Waiting;
                let (low, high) = fx.settings.election_timeout;
                let delay = fx.random_between(low, high);
                fx.set_timer(PaxosTimer::Election, delay);
            }
        }
    }

    /// Schedules another probe after too few replies. A node that can't reach a quorum never starts an election.
    pub(super) fn on_probe_timeout(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(16));
        self.phase = Phase::Follower { leader: None };
        fx.set_timer(PaxosTimer::Backoff, PROBE_RETRY_DELAY);
    }

    pub(super) fn cancel_election_timers(&self, fx: &mut Fx<'_>) {
        for timer in [PaxosTimer::LeaderTimeout, PaxosTimer::Round, PaxosTimer::Backoff, PaxosTimer::Election] {
            fx.cancel_timer(timer);
        }
    }

    /// Sends the next heartbeat. With `check_quorum`, steps down instead if no quorum acknowledged the last one (P-15).
    pub(super) fn on_heartbeat_timer(&mut self, fx: &mut Fx<'_>) {
        if let Phase::Leading(leader) = &self.phase
            && fx.settings.check_quorum
            && leader.confirmed_seq < leader.heartbeat_seq
        {
            fx.because(rule(15));
            fx.ignore(Reason("no_majority_answered"));
            self.step_down(fx);
            return self.discover_leader(fx.settings.deferral_timeout, fx);
        }
        self.send_heartbeat(fx);
    }

    /// Asks the peers whether they have a leader, if such probes are enabled. Otherwise waits `timeout` to hear from a
    /// leader.
    pub(super) fn discover_leader(&mut self, timeout: Micros, fx: &mut Fx<'_>) {
        if self.uses_probes(fx) { self.start_probe(fx) } else { self.start_leader_timer(timeout, fx) }
    }
}

//! Elections as in Elasticsearch's Zen discovery: look for a coordinator first, and elect one only if there is none
//! (B-11). Follows `findMaster`, `innerJoinCluster` and `handleAnotherMaster` in ZenDiscovery.java.

use super::message::{Attempt, BullyMessage};
use super::process::{Bully, BullyTimer, Fx, State, rule};
use crate::sim::{NodeSet, Note, ProcessId, Reason};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Discovery {
    /// Whether this node's latest election or choice of coordinator used Zen discovery.
    pub is_in_use: bool,
    /// The newest cluster state version seen. It decides which of two coordinators steps down.
    version: u64,
    /// The coordinator that each peer has reported in this round of pings.
    reported: BTreeMap<ProcessId, ProcessId>,
    /// The peers that have asked to join this node in this round.
    joiners: BTreeSet<ProcessId>,
}

impl Bully {
    pub(super) fn cluster_state(&self, is_heartbeat: bool) -> BullyMessage {
        BullyMessage::ClusterState { version: self.discovery.version, is_heartbeat }
    }

    /// Pings every peer and collects replies for the whole answer timeout.
    pub(super) fn start_pinging(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        self.state = State::Electing;
        self.discovery.reported.clear();
        self.discovery.joiners.clear();
        fx.broadcast(&BullyMessage::Ping { attempt: self.attempt });
        fx.set_timer(BullyTimer::Answer, fx.settings.effective_answer_timeout());
    }

    /// Reports this node's coordinator. The ping itself shows that the sender is alive, and neither leads nor follows.
    pub(super) fn on_ping(&mut self, from: ProcessId, attempt: Attempt, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        if self.coordinator() == Some(from) {
            self.start_election(fx);
        }
        self.discovery.joiners.remove(&from);
        self.discovery.reported.retain(|&peer, &mut coordinator| peer != from && coordinator != from);
        if self.state == State::Electing {
            self.responders.insert(from);
        }
        let (coordinator, version) = (self.coordinator(), self.discovery.version);
        fx.send(from, BullyMessage::PingReply { attempt, coordinator, version });
    }

    /// Gives up on a peer at once, without waiting for its pings to time out.
    pub(super) fn on_connection_closed(&mut self, peer: ProcessId, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        self.responders.set(peer, false);
        self.discovery.joiners.remove(&peer);
        self.discovery.reported.retain(|&other, &mut coordinator| other != peer && coordinator != peer);
        if self.coordinator() == Some(peer) || self.state == (State::Waiting { highest: peer }) {
            self.start_election(fx);
        } else if self.state == State::Coordinator && !self.has_quorum(fx) {
            self.check_quorum(fx);
        }
    }

    pub(super) fn on_ping_reply(
        &mut self,
        from: ProcessId,
        attempt: Attempt,
        coordinator: Option<ProcessId>,
        version: u64,
        fx: &mut Fx<'_>,
    ) {
        fx.because(rule(11));
        if self.state != State::Electing || attempt != self.attempt {
            return fx.ignore(Reason("election_is_over"));
        }
        self.responders.insert(from);
        self.discovery.version = self.discovery.version.max(version);
        // A peer that still names this node hasn't noticed that it stepped down.
        if let Some(coordinator) = coordinator.filter(|&coordinator| coordinator != self.me) {
            self.discovery.reported.insert(from, coordinator);
        }
    }

    /// Ends a round of pings. Joins a reported coordinator or else, given a quorum, the highest node that replied.
    pub(super) fn choose_coordinator(&mut self, fx: &mut Fx<'_>) {
        let reported = fx.settings.ids.highest(self.discovery.reported.values().copied());
        if reported.is_none() && !self.has_quorum(fx) {
            fx.because(rule(10));
            fx.ignore(Reason("too_few_answer"));
            return self.start_election(fx);
        }
        fx.because(rule(11));
        let chosen =
            reported.or_else(|| fx.settings.ids.highest(self.responders.nodes().chain([self.me]))).unwrap_or(self.me);
        self.state = State::Waiting { highest: chosen };
        fx.set_timer(BullyTimer::Coordinator, fx.settings.coordinator_timeout);
        if chosen == self.me { self.lead_if_joined(fx) } else { fx.send(chosen, BullyMessage::Join) }
    }

    pub(super) fn on_join(&mut self, from: ProcessId, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        match self.state {
            State::Coordinator => fx.send(from, self.cluster_state(false)),
            State::Electing => {
                self.discovery.joiners.insert(from);
            }
            State::Waiting { highest } if highest == self.me => {
                self.discovery.joiners.insert(from);
                self.lead_if_joined(fx);
            }
            State::Waiting { .. } | State::Follower { .. } => fx.ignore(Reason("chose_another")),
        }
    }

    /// Becomes coordinator once the nodes that have joined this one, and this node itself, make a quorum.
    fn lead_if_joined(&mut self, fx: &mut Fx<'_>) {
        if (self.discovery.joiners.len() as u64 + 1) < fx.settings.quorum {
            return;
        }
        // Each member changes the cluster state, so a node that elects itself in isolation doesn't get ahead.
        self.discovery.version += self.responders.len() as u64;
        self.responders = self.discovery.joiners.iter().copied().collect::<NodeSet>();
        self.state = State::Coordinator;
        fx.cancel_timer(BullyTimer::Coordinator);
        fx.broadcast(&self.cluster_state(false));
        fx.set_timer(BullyTimer::Heartbeat, fx.settings.heartbeat_interval);
        self.schedule_quorum_check(fx);
    }

    /// Follows a coordinator of any ID, unless this node already has one. Of two coordinators, the one with the older
    /// cluster state steps down.
    pub(super) fn on_cluster_state(&mut self, from: ProcessId, version: u64, is_heartbeat: bool, fx: &mut Fx<'_>) {
        fx.because(rule(11));
        if self.incarnation_write.is_some() {
            return fx.ignore(Reason("still_starting"));
        }
        if self.state == State::Coordinator {
            if (version, fx.settings.ids.of(from)) < (self.discovery.version, fx.settings.ids.of(self.me)) {
                return fx.ignore(Reason("older_cluster_state"));
            }
            // The pings tell this node's followers to look for a coordinator too.
            fx.note(Note::RivalFound { rival: from });
            return self.start_election(fx);
        }
        if self.coordinator().is_some_and(|current| current != from) {
            return fx.ignore(Reason("chose_another"));
        }
        self.discovery.is_in_use = true;
        self.discovery.version = self.discovery.version.max(version);
        self.accept(from, fx);
        if is_heartbeat && fx.settings.requires_quorum() {
            fx.send(from, BullyMessage::Here { attempt: None });
        }
    }
}

//! Failure detection within the ensemble: heartbeats, timeouts and broken connections.

use super::data_tree::SessionId;
use super::ensemble_election::{MAJORITY, ServerState};
use super::message::{Message, PeerMessage};
use super::process::Fx;
use super::server::Server;
use super::timer::Timer;
use crate::sim::{ProcessId, Reason};

impl Server {
    pub(super) fn follows(&self, from: u8, epoch: u32) -> bool {
        self.state == ServerState::Following { leader: from, epoch }
    }

    pub(super) fn send_heartbeats(&mut self, fx: &mut Fx<'_>) {
        let limit = 2 * fx.settings.sync_limit;
        let ServerState::Leading(leading) = &mut self.state else { return };
        let epoch = leading.epoch;
        for follower in leading.followers.values_mut() {
            follower.missed_heartbeats += 1;
        }
        let responsive = leading.followers.values().filter(|follower| follower.missed_heartbeats <= limit).count();
        if 1 + responsive < MAJORITY {
            return self.start_looking(Reason("too_few_followers_in_sync"), fx);
        }
        fx.set_timer(Timer::Heartbeat, fx.settings.tick_time / 2);
        // Skip dropped followers: they no longer get proposals, so they must time out and rejoin.
        for &follower in leading.followers.keys() {
            fx.send(ProcessId::Server(follower), Message::Ensemble(PeerMessage::Heartbeat { epoch }));
        }
    }

    pub(super) fn on_heartbeat(&mut self, from: u8, epoch: u32, fx: &mut Fx<'_>) {
        if !self.follows(from, epoch) {
            return fx.ignore(Reason("not_the_leading_server"));
        }
        fx.set_timer(Timer::Silence, fx.settings.sync_timeout());
        let touched_sessions = std::mem::take(&mut self.touched_sessions);
        self.send_to_peer(from, PeerMessage::HeartbeatReply { epoch, touched_sessions }, fx);
    }

    pub(super) fn on_heartbeat_reply(&mut self, from: u8, epoch: u32, touched: Vec<SessionId>, fx: &mut Fx<'_>) {
        let ServerState::Leading(leading) = &mut self.state else { return fx.ignore(Reason("not_the_leading_server")) };
        if epoch != leading.epoch {
            return fx.ignore(Reason("of_another_claim"));
        }
        if let Some(follower) = leading.followers.get_mut(&from) {
            follower.missed_heartbeats = 0;
        }
        for session in touched {
            if matches!(&self.state, ServerState::Leading(leading) if leading.session_expiry.contains_key(&session)) {
                self.extend_session(session, fx);
            }
        }
    }

    pub(super) fn on_peer_down(&mut self, peer: u8, fx: &mut Fx<'_>) {
        match &mut self.state {
            ServerState::Following { leader, .. } if *leader == peer => {
                self.start_looking(Reason("leading_server_gone"), fx)
            }
            ServerState::Leading(leading) => {
                leading.followers.remove(&peer);
            }
            ServerState::Looking { leaderless_peers } => {
                leaderless_peers.remove(&peer);
            }
            _ => {}
        }
    }

    pub(super) fn on_peer_up(&mut self, peer: u8, fx: &mut Fx<'_>) {
        if let ServerState::Looking { .. } = &self.state {
            self.send_to_peer(peer, PeerMessage::Join { accepted_epoch: self.disk.accepted_epoch }, fx);
        }
    }
}

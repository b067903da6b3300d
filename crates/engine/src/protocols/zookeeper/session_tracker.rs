//! Session tracking on the ensemble leader: renewal, validation and expiry (K-8).

use super::data_tree::{Operation, Origin, Outcome, Session, SessionId, Txn};
use super::ensemble_election::ServerState;
use super::message::PeerMessage;
use super::process::Fx;
use super::server::{Server, rule};
use super::timer::Timer;
use crate::sim::{MILLISECOND, Micros};

impl Server {
    /// Records client activity. A follower reports it to the leader in its next heartbeat reply.
    pub(super) fn touch_session(&mut self, session: SessionId, fx: &mut Fx<'_>) {
        match &self.state {
            ServerState::Leading(_) => self.extend_session(session, fx),
            ServerState::Following { .. } if !self.touched_sessions.contains(&session) => {
                self.touched_sessions.push(session)
            }
            _ => {}
        }
    }

    /// Moves the session's expiry to the first tick after its timeout.
    pub(super) fn extend_session(&mut self, session: SessionId, fx: &mut Fx<'_>) {
        let Some(info) = self.disk.tree.sessions.get(&session) else { return };
        let expires_at = expiry_time(fx.now, info.timeout, fx.settings.tick_time);
        if let ServerState::Leading(leading) = &mut self.state {
            leading.session_expiry.insert(session, (fx.now, expires_at));
        }
    }

    /// Gives every session a full timeout when a new leader is established.
    pub(super) fn extend_all_sessions(&mut self, fx: &mut Fx<'_>) {
        let tick = fx.settings.tick_time;
        if let ServerState::Leading(leading) = &mut self.state {
            let sessions = self.disk.tree.sessions.iter();
            leading.session_expiry =
                sessions.map(|(&id, info)| (id, (fx.now, expiry_time(fx.now, info.timeout, tick)))).collect();
        }
        fx.set_timer(Timer::Expire, time_to_next_tick(fx.now, tick));
    }

    /// The start and end times of the expiry countdown for the session of the leading client, which owns the lowest
    /// znode. `None` unless this server leads the ensemble.
    pub(super) fn leader_session_window(&self) -> Option<(Micros, Micros)> {
        let ServerState::Leading(leading) = &self.state else { return None };
        let owner = self.disk.tree.lowest()?.owner;
        leading.session_expiry.get(&owner).copied()
    }

    /// Closes the sessions that have expired by this tick, which deletes their ephemeral znodes.
    pub(super) fn expire_sessions(&mut self, fx: &mut Fx<'_>) {
        let tick = fx.settings.tick_time;
        let ServerState::Leading(leading) = &mut self.state else { return };
        fx.because(rule(8));
        fx.set_timer(Timer::Expire, time_to_next_tick(fx.now, tick));
        let expired: Vec<_> =
            leading.session_expiry.extract_if(.., |_, (_, expires_at)| *expires_at <= fx.now).collect();
        for (session, _) in expired {
            self.submit(Operation::CloseSession { session, expired: true }, Origin::default(), fx);
        }
    }

    /// Checks with the leader whether a reconnecting client's session is still alive.
    pub(super) fn validate_session(&mut self, session: SessionId, origin: Origin, fx: &mut Fx<'_>) {
        match &self.state {
            ServerState::Leading(leading) => {
                // After disk loss, the id may belong to another client, which ZooKeeper detects with a password.
                let belongs_to_client = |info: &Session| info.client == origin.client;
                let alive = leading.session_expiry.contains_key(&session)
                    && self.disk.tree.sessions.get(&session).is_some_and(belongs_to_client);
                if alive {
                    self.set_session_owner(session, origin);
                    self.extend_session(session, fx);
                }
                if origin.server == self.me {
                    self.on_validated(session, alive, origin, fx);
                } else {
                    self.send_to_peer(origin.server, PeerMessage::Validated { session, alive, origin }, fx);
                }
            }
            ServerState::Following { leader, .. } => {
                self.send_to_peer(*leader, PeerMessage::Validate { session, origin }, fx)
            }
            _ => {}
        }
    }

    /// Records the server and connection that a session now uses. Ignores a lower connection number than the recorded
    /// one, which indicates a delayed message.
    fn set_session_owner(&mut self, session: SessionId, origin: Origin) {
        if let ServerState::Leading(leading) = &mut self.state
            && leading.session_owners.get(&session).is_none_or(|&(_, connection)| connection <= origin.connection)
        {
            leading.session_owners.insert(session, (origin.server, origin.connection));
        }
    }

    pub(super) fn track_session(&mut self, txn: &Txn, outcome: Outcome, fx: &mut Fx<'_>) {
        match (outcome, txn.operation) {
            (Outcome::Opened(session), _) => {
                self.extend_session(session, fx);
                self.set_session_owner(session, txn.origin);
            }
            (_, Operation::CloseSession { session, .. }) => {
                if let ServerState::Leading(leading) = &mut self.state {
                    leading.session_expiry.remove(&session);
                    leading.session_owners.remove(&session);
                }
            }
            _ => {}
        }
    }
}

/// The time from `now` to the next tick. At least 1 ms, because a drifting clock would otherwise keep firing the timer
/// just before the tick.
fn time_to_next_tick(now: Micros, tick: Micros) -> Micros {
    (tick - now % tick).max(MILLISECOND)
}

/// When a session expires: `last_contact + timeout`, rounded up to the next tick as in ZooKeeper. That is within
/// (timeout, timeout + tick] of the last contact.
fn expiry_time(last_contact: Micros, timeout: Micros, tick: Micros) -> Micros {
    ((last_contact + timeout) / tick + 1) * tick
}

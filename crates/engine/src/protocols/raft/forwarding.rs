//! Proposal forwarding: a follower passes writes and membership changes to the leader (R-15b; etcd-io/raft, raft.go,
//! stepFollower).

use super::log::{Command, Entry};
use super::message::{Message, Proposal, Propose};
use super::role::Role;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{Micros, Note, RequestId, Response, SECOND, ShortText};

/// A client write that this server has forwarded or is holding, and has not yet answered.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct ForwardedWrite {
    id: RequestId,
    deadline: Micros,
    /// The value, for as long as the write waits for a leader.
    held: Option<ShortText>,
}

impl Raft {
    /// Sends `proposal` to the leader. Returns false if forwarding is off or no leader is known.
    pub(super) fn forward(&self, proposal: Proposal, fx: &mut Fx<'_>) -> bool {
        let Some(leader) = self.leader().filter(|_| fx.settings.forward_proposals) else { return false };
        fx.because(rules::FORWARD_PROPOSAL);
        self.send(leader, Message::Propose(Propose { term: self.current_term, proposal }), fx);
        true
    }

    /// Handles a client write on a server that is not the leader, by forwarding, holding or rejecting it.
    pub(super) fn forward_write(&mut self, id: RequestId, text: ShortText, fx: &mut Fx<'_>) {
        let mut held = None;
        if !self.forward(Proposal::Write { id, text, after_index: self.commit_index }, fx) {
            if !fx.settings.forward_proposals || !fx.settings.hold_proposals {
                return self.reject_as_follower(id, fx);
            }
            fx.because(rules::FORWARD_PROPOSAL);
            fx.note(Note::WriteHeld);
            held = Some(text);
        }
        // etcd's request timeout (server/config/config.go, ReqTimeout).
        let timeout = 5 * SECOND + 2 * fx.settings.minimum_election_timeout();
        self.forwarded_writes.push(ForwardedWrite { id, deadline: fx.now + timeout, held });
        if !fx.is_running(Timer::Proposal) {
            fx.set_timer(Timer::Proposal, timeout);
        }
    }

    /// Proposes the held writes once a leader is known, which may be this server (etcd-io/raft, node.go, run).
    pub(super) fn propose_held_writes(&mut self, fx: &mut Fx<'_>) {
        if self.forwarded_writes.is_empty() || self.leader().is_none() {
            return;
        }
        while let Some((id, text)) = self.forwarded_writes.iter_mut().find_map(|it| Some((it.id, it.held.take()?))) {
            self.on_propose(Proposal::Write { id, text, after_index: self.commit_index }, fx);
        }
    }

    /// Handles a forwarded proposal. A server that is no longer the leader passes it on. The sender is never told that
    /// its proposal was dropped.
    pub(super) fn on_propose(&mut self, proposal: Proposal, fx: &mut Fx<'_>) {
        fx.because(rules::FORWARD_PROPOSAL);
        match (proposal, &self.role) {
            (Proposal::Change(step, nodes), _) => self.change_members(step, nodes, fx),
            (_, Role::Leader(leader)) if leader.transfer_target.is_some() => fx.ignore(reason::TRANSFER_IN_PROGRESS),
            (Proposal::Write { id, text, after_index }, Role::Leader(_)) => {
                // Unlike etcd's TCP connections, the simulated network can duplicate a message.
                let command = Command::ForwardedWrite(text, id);
                if self.log.entries_after(after_index, usize::MAX).iter().any(|entry| entry.command == command) {
                    return fx.ignore(reason::NOTHING_TO_DO);
                }
                self.append_as_leader(command, fx);
                self.broadcast_append(fx);
            }
            _ if self.forward(proposal, fx) => {}
            _ => fx.ignore(reason::NOT_LEADER),
        }
    }

    /// Acknowledges the forwarded writes that this server has committed since its commit index was `old_commit`.
    pub(super) fn respond_to_forwarded_writes(&mut self, old_commit: u64, fx: &mut Fx<'_>) {
        if self.forwarded_writes.is_empty() {
            return;
        }
        for index in old_commit + 1..=self.commit_index {
            if let Some(&Entry { command: Command::ForwardedWrite(_, id), .. }) = self.log.entry(index)
                && let Some(position) = self.forwarded_writes.iter().position(|write| write.id == id)
            {
                self.forwarded_writes.remove(position);
                fx.respond(id, Response::Written { index });
            }
        }
        if self.forwarded_writes.is_empty() {
            fx.cancel_timer(Timer::Proposal);
        }
    }

    /// Tells the clients of overdue forwarded writes that the outcome is unknown.
    pub(super) fn on_proposal_timeout(&mut self, fx: &mut Fx<'_>) {
        fx.because(rules::FORWARD_PROPOSAL);
        while let Some(&ForwardedWrite { id, deadline, held }) = self.forwarded_writes.first() {
            if deadline > fx.now {
                return fx.set_timer(Timer::Proposal, deadline - fx.now);
            }
            self.forwarded_writes.remove(0);
            let reason = if held.is_some() { reason::NO_LEADER_IN_TIME } else { reason::REQUEST_TIMED_OUT };
            fx.respond(id, Response::Unknown(reason));
        }
    }
}

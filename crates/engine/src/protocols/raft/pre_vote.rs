//! PreVote: a server checks that it could win before it increments its term (R-17 to R-20, thesis 9.6). Requesting or
//! granting a pre-vote changes no term, vote or disk state.

use super::message::{LastCommitted, Message, RequestVote};
use super::role::{Role, Votes};
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{ProcessId, Reason};

impl Raft {
    /// requests pre-votes for the next term while staying in the current one.
    pub(super) fn start_pre_vote(&mut self, fx: &mut Fx<'_>) {
        fx.because(rules::START_PRE_VOTE);
        fx.cancel_timer(Timer::LeaderContact);
        let mut votes = Votes::default();
        votes.granted.insert(self.me);
        self.role = Role::PreCandidate { votes };
        self.extend_election_timer(fx);
        self.send_to_voters(&Message::PreVoteRequest(self.vote_request(self.current_term + 1, false, fx)), fx);
        if self.is_quorum(self.me.into(), 0) {
            self.count_pre_votes(fx);
        }
    }

    pub(super) fn on_pre_vote_request(&mut self, from: ProcessId, request: RequestVote, fx: &mut Fx<'_>) {
        if request.term < self.current_term {
            fx.because(rules::REJECT_PRE_VOTE);
            if fx.settings.switches.contains(Switch::IgnoreStalePreVote) {
                return fx.ignore(reason::STALE_TERM);
            }
            // reply, so that the sender can catch up to this term.
            return self.reject_pre_vote(from, reason::STALE_TERM, (0, 0), fx);
        }
        if request.term > self.current_term && self.has_live_leader(from, fx) {
            fx.because(rules::LEADER_STICKINESS);
            return fx.ignore(reason::HAS_LIVE_LEADER);
        }
        fx.because(rules::GRANT_PRE_VOTE);
        // For the current term, grant a pre-vote only if a real vote would be granted too.
        let is_vote_available = self.voted_for.is_none_or(|voted_for| voted_for == from) && !self.is_vote_closed(fx);
        let rejection = match request.term == self.current_term && !is_vote_available {
            true => Some(reason::TERM_NOT_HIGHER),
            false => self.log_rejection(&request, fx),
        };
        if let Some(reason) = rejection {
            self.reject_pre_vote(from, reason, self.last_committed(fx), fx);
            return self.learn_commit(request.commit, fx);
        }
        // a pre-vote is not binding, so nothing is recorded and the election timer keeps running.
        fx.because(rules::PRE_VOTE_NOT_BINDING);
        self.send(from, Message::PreVoteReply { term: request.term, granted: true, commit: (0, 0) }, fx);
    }

    fn reject_pre_vote(&self, from: ProcessId, reason: Reason, commit: LastCommitted, fx: &mut Fx<'_>) {
        fx.ignore(reason);
        self.send(from, Message::PreVoteReply { term: self.current_term, granted: false, commit }, fx);
    }

    pub(super) fn on_pre_vote_reply(
        &mut self,
        from: ProcessId,
        term: u64,
        granted: bool,
        commit: LastCommitted,
        fx: &mut Fx<'_>,
    ) {
        if !granted && term > self.current_term {
            // catch up to the voter's higher term.
            return self.advance_term(term, fx);
        }
        fx.because(rules::COUNT_REPLY);
        // The libraries also count a pre-vote that was granted for the current term (raft-rs, src/raft.rs, step).
        let needs_next_term = granted && !fx.settings.etcd_rules;
        let is_stale = if needs_next_term { term != self.current_term + 1 } else { term < self.current_term };
        if is_stale {
            return fx.ignore(reason::STALE_REPLY);
        }
        let Role::PreCandidate { votes } = &mut self.role else { return fx.ignore(reason::NO_LONGER_CANDIDATE) };
        if votes.granted.contains(from) || votes.rejected.contains(from) {
            fx.ignore(reason::ALREADY_COUNTED);
            return self.learn_commit(commit, fx);
        }
        if granted {
            votes.granted.insert(from);
            self.count_pre_votes(fx);
        } else {
            votes.rejected.insert(from);
            self.count_rejections(fx);
            self.learn_commit(commit, fx);
        }
    }

    /// Starts the real election once a quorum has granted pre-votes.
    fn count_pre_votes(&mut self, fx: &mut Fx<'_>) {
        let Role::PreCandidate { votes } = &self.role else { return };
        if !self.is_quorum(votes.granted, 0) {
            return fx.ignore(reason::NEEDS_MORE_VOTES);
        }
        self.campaign(false, fx);
    }
}

//! The voter's side of an election: handling RequestVote (R-5, R-6, R-22, Raft 5.2 and 5.4.1).

use super::message::{Message, RequestVote};
use super::role::Role;
use super::rule_switches::Switch;
use super::rules::{self, reason};
use super::server::{Fx, Raft};
use super::timer::Timer;
use crate::sim::{ProcessId, Reason};

/// starts the period in which a follower ignores vote requests because it has heard from its leader.
pub(super) fn restart_stickiness(fx: &mut Fx<'_>) {
    if fx.settings.check_quorum {
        let sticky_for = fx.settings.align_to_tick(fx.settings.stickiness(), fx.now);
        fx.set_timer(Timer::LeaderContact, sticky_for);
    }
}

impl Raft {
    pub(super) fn on_request_vote(&mut self, from: ProcessId, request: RequestVote, fx: &mut Fx<'_>) {
        if request.term < self.current_term {
            fx.because(rules::LOWER_TERM);
            if fx.settings.etcd_rules {
                return fx.ignore(reason::STALE_TERM);
            }
            return self.reject_vote(from, reason::STALE_TERM, fx);
        }
        let is_new_term = request.term > self.current_term;
        if is_new_term && !request.force && self.has_live_leader(from, fx) {
            fx.because(rules::LEADER_STICKINESS);
            return fx.ignore(reason::HAS_LIVE_LEADER);
        }
        if is_new_term {
            self.set_term(request.term, fx);
        }
        fx.because(rules::GRANT_VOTE);
        if let Some(reason) = self.vote_rejection(from, &request, fx) {
            if is_new_term {
                self.persist_vote(fx);
            }
            if fx.settings.switches.contains(Switch::AlwaysResetTimer) && !self.is_leader() {
                self.restart_election_timer(fx);
            }
            self.reject_vote(from, reason, fx);
            return self.learn_commit(request.commit, fx);
        }
        self.grant_vote(from, is_new_term, fx);
    }

    /// the reason to deny a vote, if any. The vote goes to the term's first candidate whose log is up to date.
    fn vote_rejection(&self, candidate: ProcessId, request: &RequestVote, fx: &mut Fx<'_>) -> Option<Reason> {
        if self.voted_for.is_some_and(|voted_for| voted_for != candidate) {
            return Some(reason::ALREADY_VOTED);
        }
        if self.is_vote_closed(fx) {
            return Some(reason::HAS_LIVE_LEADER);
        }
        self.log_rejection(request, fx)
    }

    /// The reason to deny a vote or pre-vote because of the candidate's log or priority (R-5b), if any.
    pub(super) fn log_rejection(&self, request: &RequestVote, fx: &mut Fx<'_>) -> Option<Reason> {
        if fx.settings.switches.contains(Switch::SkipLogCheck) {
            return None;
        }
        if fx.settings.switches.contains(Switch::CompareLengthOnly) {
            return (request.last_index < self.log.last_index()).then_some(reason::LOG_NOT_UP_TO_DATE);
        }
        let up_to_date = self.log.is_no_newer_than(request.last_term, request.last_index);
        if up_to_date { self.priority_rejection(request, fx) } else { Some(reason::LOG_NOT_UP_TO_DATE) }
    }

    /// Votes for `candidate`, persisting the term and vote before replying. A repeated request is granted again.
    /// `is_new_term` means that the request raised this server's term, which is not on disk yet.
    fn grant_vote(&mut self, candidate: ProcessId, is_new_term: bool, fx: &mut Fx<'_>) {
        let is_first_vote = self.voted_for.is_none();
        self.voted_for = Some(candidate);
        let grant = Message::RequestVoteReply { term: self.current_term, granted: true, commit: (0, 0) };
        // Granting a vote resets the election timer, which gives the candidate time to win.
        self.extend_election_timer(fx);
        if fx.settings.etcd_rules && self.leader().is_some() {
            // The libraries use one tick counter for both timeouts (raft-rs, src/raft.rs, step).
            restart_stickiness(fx);
        }
        if fx.settings.switches.contains(Switch::ForgetVote) {
            return fx.send(candidate, grant);
        }
        fx.because(rules::PERSIST_VOTE);
        if is_new_term || is_first_vote {
            self.persist_vote(fx);
        }
        if fx.settings.switches.contains(Switch::VoteBeforePersisting) {
            return fx.send(candidate, grant);
        }
        fx.send_after(fx.last_write(), candidate, grant);
    }

    fn reject_vote(&self, candidate: ProcessId, reason: Reason, fx: &mut Fx<'_>) {
        fx.ignore(reason);
        let commit = self.last_committed(fx);
        self.send(candidate, Message::RequestVoteReply { term: self.current_term, granted: false, commit }, fx);
    }

    /// R-22b: whether this server restarted so recently that a leader's lease may still rely on it.
    pub(super) fn is_delaying_votes(&self, fx: &Fx<'_>) -> bool {
        fx.settings.delay_votes_after_restart
            && self.started_at > 0
            && fx.now < self.started_at + fx.settings.minimum_election_timeout()
    }

    /// Whether etcd's rules forbid granting a vote: the server has not voted in this term but already knows its leader.
    pub(super) fn is_vote_closed(&self, fx: &Fx<'_>) -> bool {
        fx.settings.etcd_rules && self.voted_for.is_none() && self.leader().is_some()
    }

    /// R-22 (leader stickiness): whether CheckQuorum is on and this server is the leader or has recently heard from it.
    /// With `heartbeat_timeout`, a follower refuses to vote until its own timer expires, unless the `candidate` is its
    /// leader (hashicorp/raft, raft.go, requestVote).
    pub(super) fn has_live_leader(&self, candidate: ProcessId, fx: &Fx<'_>) -> bool {
        if !fx.settings.check_quorum {
            return false;
        }
        match self.role {
            Role::Leader(_) => true,
            Role::Follower { leader: Some(leader) } if fx.settings.heartbeat_timeout > 0 => {
                leader != candidate && (fx.is_running(Timer::Election) || fx.is_running(Timer::LeaderContact))
            }
            Role::Follower { leader: Some(_) } => fx.is_running(Timer::LeaderContact),
            _ => false,
        }
    }
}

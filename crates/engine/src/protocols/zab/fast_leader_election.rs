//! Fast Leader Election: each server votes for itself, adopts any better vote, and finalizes once a quorum agrees.

use super::message::{Message, Packet};
use super::process::{Fx, Zab, rule};
use super::role::{Leading, Looking, ServerRole};
use super::rule_switches::Switch;
use super::timer::Timer;
use super::vote::{Ballot, Ballots, State, Vote, check_leader, quorum_agrees};
use super::zxid::Zxid;
use crate::sim::{Note, ProcessId, Reason};

impl Looking {
    pub(super) fn new(initial_vote: Vote, resend_interval: u64) -> Looking {
        Looking {
            initial_vote,
            received: Ballots::new(),
            out_of_election: Ballots::new(),
            resend_interval,
            finalizing: false,
            decided_by: None,
        }
    }
}

impl Zab {
    /// Enters LOOKING: starts the next round and votes for this server (Z-2).
    pub(super) fn start_looking(&mut self, fx: &mut Fx<'_>) {
        self.shut_down_role(fx);
        fx.because(rule(2));
        self.round += 1;
        self.vote = Vote { leader: self.me, zxid: self.disk.last_zxid(), epoch: self.disk.current_epoch };
        if !self.is_voter(self.me) {
            // An observer votes for no server, and its round must never be ahead of the voters' (Z-25).
            (self.round, self.vote) = (0, Vote { leader: 0, zxid: Zxid::ZERO, epoch: 0 });
        }
        let interval = fx.settings.notification_interval;
        self.role = ServerRole::Looking(Looking::new(self.vote, interval));
        fx.set_timer(Timer::Resend, interval);
        self.notify_all(fx);
        self.count_votes(fx);
    }

    pub(super) fn on_notification(&mut self, from: u8, incoming: Ballot, fx: &mut Fx<'_>) {
        let is_voter = self.is_voter(self.me);
        if !self.is_voter(from) {
            // Reply to an observer immediately, but don't count its vote (Z-25).
            fx.because(rule(25));
            if !is_voter || incoming.state != State::Looking {
                return fx.ignore(Reason("observes"));
            }
            return self.send_vote(ProcessId::Node(from), fx);
        }
        if !self.is_voter(incoming.vote.leader) {
            return fx.ignore(Reason("not_a_voter"));
        }
        if !matches!(self.role, ServerRole::Looking(_)) {
            return self.reply_to_looking_peer(from, incoming, fx);
        }
        if is_voter && incoming.state == State::Looking && incoming.round < self.round {
            // The sender is in an older round, so send it the current one (Z-8).
            fx.because(rule(8));
            self.send_vote(ProcessId::Node(from), fx);
        }
        let ServerRole::Looking(looking) = &mut self.role else { return };
        if looking.finalizing {
            if !incoming.vote.beats(&self.vote, fx.settings) {
                // During the finalize wait, a vote that isn't better is dropped and restarts the wait (Z-10).
                fx.because(rule(10));
                fx.set_timer(Timer::FinalizeWait, fx.settings.finalize_wait);
                return fx.ignore(Reason("not_better_while_settling"));
            }
            looking.finalizing = false;
            fx.cancel_timer(Timer::FinalizeWait);
        }
        fx.set_timer(Timer::Resend, looking.resend_interval);
        match incoming.state {
            State::Looking => self.on_looking_vote(from, incoming, fx),
            State::Following | State::Leading => self.on_final_vote(from, incoming, fx),
        }
    }

    /// Sends the final vote of a LEADING or FOLLOWING server, but only to a LOOKING peer (Z-8).
    fn reply_to_looking_peer(&mut self, from: u8, incoming: Ballot, fx: &mut Fx<'_>) {
        fx.because(rule(8));
        if incoming.state != State::Looking {
            return fx.ignore(Reason("only_lookers_are_answered"));
        }
        self.send_vote(ProcessId::Node(from), fx);
    }

    /// Handles a LOOKING peer's vote: joins a newer round, adopts a better vote and recounts (Z-3).
    fn on_looking_vote(&mut self, from: u8, incoming: Ballot, fx: &mut Fx<'_>) {
        fx.because(rule(3));
        if incoming.round < self.round {
            return fx.ignore(Reason("older_round"));
        }
        let ServerRole::Looking(looking) = &mut self.role else { return };
        if incoming.round > self.round {
            self.round = incoming.round;
            looking.received.clear();
            // Compare with the initial vote, because a vote adopted in the old round may be for a dead server.
            let own_vote =
                if fx.settings.switches.contains(Switch::KeepOldVote) { self.vote } else { looking.initial_vote };
            if incoming.vote.beats(&own_vote, fx.settings) {
                looking.decided_by = Some(incoming.vote.deciding_field(&own_vote));
                self.vote = incoming.vote;
            } else {
                looking.decided_by = None;
                self.vote = own_vote;
            }
            self.notify_all(fx);
        } else if incoming.vote.beats(&self.vote, fx.settings) {
            looking.decided_by = Some(incoming.vote.deciding_field(&self.vote));
            self.vote = incoming.vote;
            self.notify_all(fx);
        }
        if let ServerRole::Looking(looking) = &mut self.role {
            looking.received.insert(from, incoming);
        }
        self.count_votes(fx);
    }

    /// If a quorum agrees with this server's vote, starts the short wait for a better vote that ends the election
    /// (Z-4).
    fn count_votes(&mut self, fx: &mut Fx<'_>) {
        let (own_ballot, voter_sets) = (self.ballot(fx.settings), self.voter_sets());
        if own_ballot.vote.leader == 0 {
            // This is an observer that hasn't received a vote yet.
            return;
        }
        let ServerRole::Looking(looking) = &mut self.role else { return };
        looking.received.insert(self.me, own_ballot);
        if !quorum_agrees(&looking.received, &own_ballot, fx.settings, voter_sets) {
            return;
        }
        fx.because(rule(4));
        if fx.settings.switches.contains(Switch::SkipFinalizeWait) {
            return self.finalize_vote(fx);
        }
        looking.finalizing = true;
        fx.cancel_timer(Timer::Resend);
        fx.set_timer(Timer::FinalizeWait, fx.settings.finalize_wait);
    }

    /// Handles a LEADING or FOLLOWING peer's vote. A quorum of matching votes, from any round, ends the election (Z-5).
    fn on_final_vote(&mut self, from: u8, incoming: Ballot, fx: &mut Fx<'_>) {
        fx.because(rule(5));
        let (me, round, voter_sets) = (self.me, self.round, self.voter_sets());
        let ServerRole::Looking(looking) = &mut self.role else { return };
        let elected = incoming.vote.leader;
        let confirms_leader = |ballots: &Ballots, fx: &Fx<'_>| {
            quorum_agrees(ballots, &incoming, fx.settings, voter_sets)
                && check_leader(ballots, elected, incoming.round, me, round, fx.settings)
        };
        let mut confirmed = false;
        if incoming.round == round {
            looking.received.insert(from, incoming);
            confirmed = confirms_leader(&looking.received, fx);
        }
        if !confirmed {
            looking.out_of_election.insert(from, incoming);
            confirmed = confirms_leader(&looking.out_of_election, fx);
        }
        if !confirmed {
            return fx.ignore(Reason("no_settled_quorum_yet"));
        }
        fx.because(rule(6));
        self.round = incoming.round;
        self.vote = incoming.vote;
        self.finalize_vote(fx);
    }

    /// Ends the election: the server enters LEADING if it voted for itself, and FOLLOWING otherwise.
    pub(super) fn finalize_vote(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Looking(_) = &self.role else { return };
        fx.because(rule(4));
        fx.cancel_timer(Timer::Resend);
        fx.cancel_timer(Timer::FinalizeWait);
        fx.note(Note::VoteSettled { leader: ProcessId::Node(self.vote.leader), round: self.round.into() });
        if self.vote.leader == self.me {
            self.role = ServerRole::Leading(Leading::new(self.disk.last_zxid()));
            self.start_leading(fx);
        } else {
            self.start_following(self.vote.leader, fx);
        }
    }

    /// Broadcasts the vote again after a period of silence, with exponential backoff.
    pub(super) fn resend_vote(&mut self, fx: &mut Fx<'_>) {
        let ServerRole::Looking(looking) = &mut self.role else { return };
        looking.resend_interval = (2 * looking.resend_interval).min(fx.settings.max_notification_interval);
        fx.set_timer(Timer::Resend, looking.resend_interval);
        self.notify_all(fx);
    }

    /// Sends the current vote to a voter that has reconnected.
    pub(super) fn on_peer_up(&mut self, peer: u8, fx: &mut Fx<'_>) {
        if self.is_voter(peer) {
            self.send_vote(ProcessId::Node(peer), fx);
        }
    }

    fn notify_all(&mut self, fx: &mut Fx<'_>) {
        for peer in fx.peers().filter(|peer| self.is_voter(peer.number())) {
            self.send_vote(peer, fx);
        }
    }

    /// Sends the current vote, preceded by the voter set in case the peer missed a reconfiguration (Z-26).
    fn send_vote(&self, to: ProcessId, fx: &mut Fx<'_>) {
        if self.voters.version > 0 {
            self.send(to.number(), 0, Packet::Voters(self.voters), fx);
        }
        fx.send(to, Message::Notification(self.ballot(fx.settings)));
    }
}

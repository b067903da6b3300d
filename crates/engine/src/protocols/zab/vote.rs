//! Ordering (Z-1) and equivalence (Z-7) of votes in Fast Leader Election.

use super::rule_switches::Switch;
use super::settings::ZabSettings;
use super::zxid::Zxid;
use crate::sim::{NodeSet, ProcessId};
use std::collections::BTreeMap;

/// A proposed leader, with its last zxid and its epoch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Vote {
    pub leader: u8,
    pub zxid: Zxid,
    pub epoch: u32,
}

/// The sender's state in a notification: LOOKING, FOLLOWING or LEADING.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum State {
    Looking,
    Following,
    Leading,
}

/// The contents of a notification: a vote with the sender's round and state.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Ballot {
    pub vote: Vote,
    /// The election round (logical clock) in which the vote was cast.
    pub round: u32,
    pub state: State,
    /// Whether the sender runs an older ZooKeeper release, whose votes have no epoch.
    pub old_format: bool,
}

/// A field by which votes are compared, in order of precedence: epoch, zxid, then server id.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum VoteField {
    Epoch,
    Zxid,
    ServerId,
}

impl Vote {
    /// Whether this vote is better than `other`, by epoch, then zxid, then server id (Z-1). A candidate without voting
    /// weight never wins.
    pub fn beats(&self, other: &Vote, settings: &ZabSettings) -> bool {
        if !settings.has_weight(self.leader) {
            return false;
        }
        if settings.switches.contains(Switch::CompareServerIdOnly) {
            return self.leader > other.leader;
        }
        if settings.switches.contains(Switch::CompareZxidFirst) {
            return (self.zxid, self.epoch, self.leader) > (other.zxid, other.epoch, other.leader);
        }
        (self.epoch, self.zxid, self.leader) > (other.epoch, other.zxid, other.leader)
    }

    /// The field that decides between two votes: the first of epoch, zxid and server ID in which they differ.
    pub(crate) fn deciding_field(&self, other: &Vote) -> VoteField {
        if self.epoch != other.epoch {
            VoteField::Epoch
        } else if self.zxid != other.zxid {
            VoteField::Zxid
        } else {
            VoteField::ServerId
        }
    }
}

impl Ballot {
    /// Whether two ballots count as the same vote (Z-7). If either sender is LOOKING, vote and round must be equal.
    /// Otherwise zxid and round may have drifted, so only the leader and epoch must be equal, or just the leader if one
    /// ballot is in the old format.
    pub(crate) fn agrees_with(&self, other: &Ballot, settings: &ZabSettings) -> bool {
        let either_looking = self.state == State::Looking || other.state == State::Looking;
        if either_looking || settings.switches.contains(Switch::RequireIdenticalVotes) {
            return self.vote == other.vote && self.round == other.round;
        }
        let same_format = self.old_format == other.old_format;
        self.vote.leader == other.vote.leader && (!same_format || self.vote.epoch == other.vote.epoch)
    }
}

/// The latest ballot (a vote with its sender's election round and state) from each server, by server ID.
pub type Ballots = BTreeMap<u8, Ballot>;

/// Whether the servers whose entry in `ballots` agrees with `ballot` form a quorum: a majority of both `voter_sets`,
/// the committed one and the newest one.
pub fn quorum_agrees(ballots: &Ballots, ballot: &Ballot, settings: &ZabSettings, voter_sets: [NodeSet; 2]) -> bool {
    let agreeing = ballots.iter().filter(|(_, other)| other.agrees_with(ballot, settings));
    settings.is_quorum(voter_sets, agreeing.map(|(&server, _)| ProcessId::Node(server)).collect())
}

/// Whether `elected` can be accepted as the leader (Z-6). If it is another server, its own ballot must say LEADING. If
/// it is this server (`me`), `own_round` must equal the `round` in which it was elected.
pub fn check_leader(
    ballots: &Ballots,
    elected: u8,
    round: u32,
    me: u8,
    own_round: u32,
    settings: &ZabSettings,
) -> bool {
    if elected == me {
        return own_round == round || settings.switches.contains(Switch::SkipRoundCheck);
    }
    ballots.get(&elected).is_some_and(|ballot| ballot.state == State::Leading)
        || settings.switches.contains(Switch::SkipLeaderCheck)
}

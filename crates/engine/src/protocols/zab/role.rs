//! The volatile state of a LOOKING, FOLLOWING or LEADING server.

use super::disk::Txn;
use super::synchronization::SyncMode;
use super::vote::{Ballots, Vote, VoteField};
use super::zxid::Zxid;
use crate::sim::protocol::WriteId;
use std::collections::BTreeMap;

/// A server's current role, with the state that only that role needs.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ServerRole {
    Looking(Looking),
    Following(Following),
    Leading(Leading),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Looking {
    /// The server's vote at the start of this election.
    pub initial_vote: Vote,
    /// The votes that this server has collected in the current election round.
    pub received: Ballots,
    /// Votes from LEADING and FOLLOWING servers (ZooKeeper's `outofelection`).
    pub out_of_election: Ballots,
    pub resend_interval: u64,
    /// A quorum agrees, and the server is waiting for a better vote before it finalizes.
    pub finalizing: bool,
    /// The vote field (epoch, zxid or server id) that made the server last switch to a better vote.
    pub decided_by: Option<VoteField>,
}

/// The phase of Zab that a leader or follower has reached.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ZabPhase {
    Discovery,
    Synchronization,
    Broadcast,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Following {
    pub leader: u8,
    pub connection: u64,
    pub connect_attempts: u32,
    pub phase: ZabPhase,
    /// How the leader is bringing this follower up to date. `None` until the leader sends DIFF, TRUNC or SNAP.
    pub sync_mode: Option<SyncMode>,
    /// Whether NEWLEADER has arrived. Later proposals go straight to the log.
    pub got_new_leader: bool,
    /// The transaction history from the leader's SNAP (snapshot) packet, until it is written to disk.
    pub snapshot: Option<Vec<Txn>>,
    /// Transactions received during synchronization and not written yet.
    pub pending_txns: Vec<Txn>,
    /// The highest zxid known to be committed.
    pub committed: Zxid,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Leading {
    pub phase: ZabPhase,
    /// Whether this leader has started accepting connections from followers.
    pub port_open: bool,
    /// The leader's new epoch, or 0 until a quorum has reported its accepted epochs.
    pub epoch: u32,
    pub epoch_write: Option<WriteId>,
    pub learners: BTreeMap<u8, Learner>,
    /// The highest zxid that is durable on the leader's own disk.
    pub logged: Zxid,
    /// Number of full ticks (ZooKeeper's `tickTime` intervals) since the leader started serving.
    pub ticks: u32,
    /// Whether the leader is halfway through a tick, so that the next half-tick timer also checks the quorum.
    pub mid_tick: bool,
}

/// The leader's record of a follower or observer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Learner {
    pub connection: u64,
    pub accepted_epoch: u32,
    pub progress: Progress,
    /// How the leader brings this learner up to date (DIFF, TRUNC or SNAP). `None` until synchronization starts.
    pub sync_mode: Option<SyncMode>,
    /// The learner's last zxid as reported in ACKEPOCH, and later the highest zxid that it has acknowledged.
    pub acked: Zxid,
    /// The leader's tick count after which it disconnects this learner. Hearing from the learner extends it.
    pub deadline: u32,
    /// The oldest unacknowledged proposal, and the tick since which the leader has waited for its ack.
    pub oldest_unacked: Option<(Zxid, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Progress {
    /// The learner (a follower or observer) has connected to the leader by sending FOLLOWERINFO.
    Connected,
    /// The learner sent ACKEPOCH for an epoch that it had already accepted, which doesn't count toward the quorum.
    AckedKnownEpoch,
    AckedNewEpoch,
    /// The leader has sent its history to the follower or observer, which has yet to acknowledge NEWLEADER.
    Synchronizing,
    /// The follower or observer has acknowledged NEWLEADER, so it has the leader's transaction history.
    Synced,
}

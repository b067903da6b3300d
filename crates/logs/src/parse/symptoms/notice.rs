//! The conditions that a member states outright. Each has one sentence in the report.

use super::failure::Failure;

/// A condition that makes sense without any other line, such as Consul's `No cluster leader`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Notice {
    /// The member knows of no leader.
    NoLeader,
    /// A ZooKeeper server turns clients away, as it does whenever it is not part of a quorum.
    NotServing,
    /// A KRaft node has yet to learn the high watermark, which only a leader can tell it.
    NoHighWatermark,
    /// A KRaft broker gave up on registering with the active controller.
    Unregistered,
    /// A ZooKeeper server can't connect to the quorum port of the server that won the election.
    LeaderUnreachable(Failure),
    /// The member stopped following its leader, which is the peer if the line names it.
    StoppedFollowing,
    /// A ZooKeeper follower stopped following because it heard nothing from its leader in time.
    LeaderTimedOut,
    /// The same, but the server was still registering with that leader or synchronizing, which `initLimit` limits.
    JoinTimedOut,
    /// A ZooKeeper server in the LEADING state timed out waiting for a follower.
    FollowerLost,
    /// The leader keeps failing to connect to the peer, one of its followers.
    FollowerUnreachable(Failure),
    /// A NATS server has fallen behind the meta leader.
    Behind,
    /// A NATS stream or consumer, which has its own Raft group, has no quorum.
    GroupStalled,
    /// A route between two NATS servers is congested or unresponsive.
    SlowRoute,
    /// etcd or NATS took at least a second to answer a request.
    SlowRequest,
    /// Redis Cluster marked the peer as failing.
    NodeFailed,
    /// The member's requests to the service that holds the lock or lease fail.
    StoreFailed(Failure),
    /// A sentinel noticed that the peer, its master, has restarted.
    MasterRestarted,
    /// A sentinel considers the peer, another sentinel, to be down.
    SentinelDown,
    /// Kafka's controller could not elect a leader for a partition.
    PartitionElection,
    /// The member could not renew its lock or lease.
    RenewalFailed,
    /// The member starts no elections, because its Raft configuration is empty or doesn't list it as a voter.
    NotVoter,
    /// The member was removed from the cluster.
    Removed,
    /// A ZooKeeper server can't listen on its election port or its quorum port.
    BindFailed,
    /// The peer accepts a ZooKeeper server's connection, but has not opened its own in return.
    NoCallback,
    /// A Patroni replica declined to take the vacant lock.
    NotHealthiest,
    /// A Patroni replica leaves the vacant lock to others, because of its own settings or the state of the peer.
    PromotionBarred(Ineligibility),
    /// PostgreSQL can't follow the primary, whose timeline forked off before the end of this member's WAL.
    Diverged,
    /// A member whose timeline had diverged from that of the peer, its primary, was promoted.
    PromotedDiverged,
    /// A Patroni primary found that it no longer held the leader lock.
    LockLost,
    /// A Patroni primary gave up the leader lock because PostgreSQL failed.
    DatabaseFailed,
    /// The holder of a Kubernetes lease canceled its own renewal.
    RenewalCanceled,
    /// etcd dropped Raft messages to the peer because it couldn't send them fast enough.
    SendBufferFull,
    /// etcd's linearizable reads waited too long for the leader to confirm the commit index.
    ReadIndexDelayed,
    /// An etcd member lacks log entries that it had acknowledged, and exits.
    LogLost,
    /// A Consul or Nomad server began to leave the cluster gracefully.
    Leaving,
    /// A Consul, Nomad or Vault server won an election, but failed to start the services of a leader.
    SetupFailed,
    /// A Patroni member that isn't known to be the primary holds the leader lock.
    LockHeld,
    /// Like `LockHeld`, but the member then failed to update the lock, so its read may have been stale.
    LockUnconfirmed,
    /// A former Patroni primary is restarting PostgreSQL as a replica.
    Demoted,
    /// A Patroni member can't take the vacant lock while it is starting or recovering PostgreSQL.
    NotReady,
    /// A Patroni primary can't reach the lock service, and keeps its role because all members confirm it.
    Failsafe,
    /// A primary that can't reach the lock service got no answer to its failsafe check from the peer.
    FailsafeUnanswered,
    /// A Redis replica can't connect to its master, or gets no data from it.
    MasterUnreachable(Failure),
    /// A Redis replica is `missing` votes short of the `needed` ones.
    TooFewVotes { missing: u16, needed: u16 },
    /// A Redis master learned that the peer serves its hash slots now.
    SlotsTaken,
    /// A manual Redis failover was abandoned.
    FailoverTimedOut,
    /// Kafka's controller can't send its requests to the peer.
    BrokerUnreachable,
    /// etcd timed out a request that it received shortly before a leader was elected.
    RequestLostInElection,
    /// A ZooKeeper server can't load its snapshots and transaction logs, and exits.
    DataUnreadable,
    /// Patroni found PostgreSQL stopped on the lock holder, and starts it in read-only mode.
    DatabaseRestarted,
    /// Patroni found that PostgreSQL had crashed on the lock holder, and starts it as the primary again.
    PrimaryRestarted,
    /// A Patroni primary stopped using the peer as a synchronous standby.
    StandbyDropped,
    /// A Patroni member deleted its leader lock.
    LockReleased,
    /// An operator asked the active Vault node to step down.
    StepDownRequested,
    /// Patroni gave up the leader lock because the data directory was empty, or else inaccessible.
    DataMissing { is_empty: bool },
    /// Patroni found that the data directory belongs to another PostgreSQL cluster.
    ForeignData,
    /// A Patroni primary rejected a switchover or a manual failover because no replica qualified.
    SwitchoverRefused,
    /// An etcd member without data tried to bootstrap, but the cluster knows it as a member that has run before.
    AlreadyBootstrapped,
    /// A ZooKeeper server's ID is missing from its own server list.
    Unlisted,
    /// A ZooKeeper server was contacted by a server with the same ID.
    DuplicateId,
    /// The member ignored the peer in an election, because its configuration doesn't list the peer as a voter.
    UnknownCandidate,
    /// The member denied its vote to the peer, whose log is behind its own.
    StaleCandidate,
    /// A Vault node is sealed.
    Sealed,
    /// A Vault node has been neither initialized nor joined to a cluster.
    Uninitialized,
    /// A NATS server turned off JetStream because of its storage.
    StorageFailed,
    /// A Kafka broker couldn't update a partition's ISR, because the partition's znode had changed.
    StaleIsr,
    /// A Kafka broker ignored a request from the peer, a former controller.
    StaleController,
    /// Kafka's controller took the peer, a broker, out of service.
    BrokerLost,
    /// The leader of a KRaft quorum rejects requests because it isn't the active controller.
    NotActive,
    /// A KRaft node received a request for a voter with another node ID or directory ID.
    VoterKeyMismatch,
    /// A sentinel started a failover, and may have been elected to run it.
    FailoverStarted { is_elected: bool },
    /// A Redis master voted to promote the peers. `is_recovered` if it later reported the cluster state as ok.
    VotesGranted { is_recovered: bool },
    /// A Redis master denied its vote to the peers.
    VotesDenied,
    /// A Redis node learned that the peer is the new master of a shard that the node itself didn't lead.
    ShardTakenOver,
    /// A Redis node considers the cluster to be down.
    ClusterDown,
    /// A Valkey node considers the cluster to be down because it can't reach a majority of the masters.
    InMinority,
    /// A ZooKeeper server won an election, but too few servers joined it in time.
    NoFollowers,
    /// Like `StoreFailed`, in a file that several members share and on a line that names none of them.
    UnattributedStoreFailure(Failure),
    /// A Redis replica's full sync with its master failed.
    SyncFailed { is_timeout: bool },
    /// A Patroni member renewed the leader lock while it was waiting for an operation to finish.
    Busy(Operation),
}

/// A task that Patroni runs in the background.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Operation {
    /// The demotion for a switchover or a manual failover.
    Switchover,
    Demotion,
    Other,
}

/// The reason that a log gives for not promoting a replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Ineligibility {
    /// The replica is more than `maximum_lag_on_failover` behind.
    Lag,
    OldTimeline,
    UnknownTimeline,
    /// A Redis Cluster replica lost its master too long ago.
    Disconnected,
    /// A sentinel rejected every replica, and doesn't say why.
    NoGoodReplica,
    /// The replica has the `nofailover` tag.
    Tagged,
    Watchdog,
    /// The `pre_promote` script failed.
    PrePromote,
    PrimaryAlive,
    PeerAhead,
    PeerPreferred,
}

//! The notable events that protocols report, other than messages and role changes.

use super::ProcessId;

/// Each row gives a variant, and the ID and the three numbers that stand for it in traces and catalogs. Never change those.
macro_rules! notes {
    ($($name:ident $({ $($field:ident: $type:ty),* })? = $id:literal $numbers:expr;)*) => {
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
        pub enum Note {
            $($name $({ $($field: $type),* })?,)*
        }

        /// A `Note` without its values.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum NoteKind {
            $($name,)*
        }

        impl NoteKind {
            pub const ALL: &[NoteKind] = &[$(NoteKind::$name),*];

            /// The serialized ID, which is unique within one algorithm.
            pub fn id(self) -> &'static str {
                match self {
                    $(NoteKind::$name => $id,)*
                }
            }
        }

        impl Note {
            pub fn kind(self) -> NoteKind {
                match self {
                    $(Note::$name { .. } => NoteKind::$name,)*
                }
            }

            /// The serialized values. To make a decision, match on the note instead.
            pub fn numbers(self) -> [u64; 3] {
                match self {
                    $(Note::$name $({ $($field),* })? => $numbers,)*
                }
            }
        }
    };
}

notes! {
    // Raft
    Committed { index: u64, term: u64 } = "committed" [index, term, 0];
    EntriesTruncated { first: u64, last: u64 } = "truncated" [first, last, 0];
    Redirected { leader: ProcessId } = "leader_is" [number(leader), 0, 0];
    WriteHeld = "holds_write" [0, 0, 0];
    TransferStarted { target: ProcessId } = "handing_over" [number(target), 0, 0];
    TransferFailed { target: ProcessId } = "handover_failed" [number(target), 0, 0];
    QuorumLost { heard: u64, quorum: u64 } = "quorum_lost" [heard, quorum, 0];
    Resigned { term: u64 } = "resigned" [term, 0, 0];
    Fenced { token: u64 } = "fenced" [token, 0, 0];
    ChangeProposed { index: u64 } = "change_proposed" [index, 0, 0];
    VoterAdded { node: ProcessId, voters: u64, quorum: u64 } = "member_joins" [number(node), voters, quorum];
    LearnerAdded { node: ProcessId, voters: u64, quorum: u64 } = "learner_joins" [number(node), voters, quorum];
    LearnerPromoted { node: ProcessId, voters: u64, quorum: u64 } = "learner_votes" [number(node), voters, quorum];
    MemberRemoved { node: ProcessId, voters: u64, quorum: u64 } = "member_leaves" [number(node), voters, quorum];
    VoterDemoted { node: ProcessId, voters: u64, quorum: u64 } = "member_listens" [number(node), voters, quorum];
    JointConsensusEntered { node: ProcessId, voters: u64, quorum: u64 } = "two_majorities" [number(node), voters, quorum];
    JointConsensusLeft { voters: u64, quorum: u64 } = "one_majority" [0, voters, quorum];
    MembersForced { voters: u64, quorum: u64 } = "members_forced" [0, voters, quorum];
    RemovedItself { term: u64 } = "removed_itself" [term, 0, 0];
    LogCompacted { index: u64, term: u64, retained: u64 } = "log_cut" [index, term, retained];
    InstallingSnapshot { index: u64, term: u64 } = "loads_snapshot" [index, term, 0];
    // Paxos
    Chosen { slot: u64, round: u64, value: u64 } = "chosen" [slot, round, value];
    Adopted { slot: u64, value: u64, round: u64 } = "adopted" [slot, value, round];
    GapFilled { slot: u64 } = "hole_filled" [slot, 0, 0];
    ReadLeaseEnded = "lease_ended" [0, 0, 0];
    ReadLeaseRenewedLate = "lease_from_answer" [0, 0, 0];
    // Paxos and Zab
    VotersProposed { voters: u64, quorum: u64 } = "voters_change" [voters, quorum, 0];
    // Zab
    VoteSettled { leader: ProcessId, round: u64 } = "settled" [number(leader), round, 0];
    EpochProposed { epoch: u64 } = "epoch_proposed" [epoch, 0, 0];
    EpochEstablished { epoch: u64, synced: u64 } = "established" [epoch, synced, 0];
    TransactionCommitted { position: u64, epoch: u64, counter: u64 } = "committed" [position, epoch, counter];
    TransactionsTruncated { count: u64, epoch: u64, counter: u64 } = "truncated" [count, epoch, counter];
    SnapshotTaken { count: u64 } = "snapshot_taken" [count, 0, 0];
    FollowerDropped { follower: ProcessId } = "closed_on" [number(follower), 0, 0];
    LeadershipAbandoned { epoch: u64, phase: u64 } = "gave_up" [epoch, phase, 0];
    LeaderLost { leader: ProcessId } = "lost_leader" [number(leader), 0, 0];
    // Bully
    TooFewPresent { present: u64, quorum: u64 } = "too_few" [present, quorum, 0];
    RivalFound { rival: ProcessId } = "found_rival" [number(rival), 0, 0];
    // Ring
    Skipped { node: ProcessId } = "skips" [number(node), 0, 0];
    // Lease
    LeaseAcquired { transitions: u64 } = "took_lease" [transitions, 0, 0];
    LeaseLost = "lost_lease" [0, 0, 0];
    LeaseExpired { holder: ProcessId } = "ended_lease" [number(holder), 0, 0];
    InJeopardy = "in_jeopardy" [0, 0, 0];
    InFailsafe = "in_failsafe" [0, 0, 0];
    StandbyChosen { standby: ProcessId } = "chose_standby" [number(standby), 0, 0];
    StandbyDropped = "has_no_standby" [0, 0, 0];
    NoReplicaLeft = "has_no_replica" [0, 0, 0];
    StandbyAcknowledged = "standby_acknowledged" [0, 0, 0];
    // Kafka
    Appointed { leader: ProcessId, epoch: u64 } = "appointed" [number(leader), epoch, 0];
    AppointedFromElr { leader: ProcessId, epoch: u64 } = "appointed_from_elr" [number(leader), epoch, 0];
    AppointedLastKnown { leader: ProcessId, epoch: u64 } = "appointed_last_known" [number(leader), epoch, 0];
    AppointedUncleanly { leader: ProcessId, epoch: u64 } = "appointed_uncleanly" [number(leader), epoch, 0];
    AppointedNobody { epoch: u64 } = "appointed_nobody" [epoch, 0, 0];
    EpochRaised { epoch: u64 } = "epoch_raised" [epoch, 0, 0];
    RetryRecognized { offset: u64 } = "recognized_retry" [offset, 0, 0];
    LeftElr { broker: ProcessId } = "left_elr" [number(broker), 0, 0];
    RecordsTruncated { count: u64 } = "truncated" [count, 0, 0];
    ShutdownRequested = "requested_shutdown" [0, 0, 0];
    ShutDown = "shut_down" [0, 0, 0];
    StartedAgain = "started_again" [0, 0, 0];
    // Kafka and the ZooKeeper recipe
    StartedLeading { term: u64 } = "leads" [term, 0, 0];
    StoppedLeading = "leads_no_more" [0, 0, 0];
    // The ZooKeeper recipe
    SessionOpened { session: u64, server: ProcessId } = "session_opened" [session, number(server), 0];
    Reconnected { session: u64, server: ProcessId } = "reconnected" [session, number(server), 0];
    Disconnected { server: ProcessId } = "disconnected" [number(server), 0, 0];
    SessionLost { session: u64 } = "lost_session" [session, 0, 0];
    SessionAbandoned { session: u64 } = "gave_up_session" [session, 0, 0];
    SessionExpired { session: u64 } = "session_expired" [session, 0, 0];
    EnsembleEstablished { epoch: u64 } = "service_established" [epoch, 0, 0];
    EnsembleLost = "service_lost" [0, 0, 0];
    JoinedQueue { sequence: u64, czxid: u64 } = "entered" [sequence, czxid, 0];
    LeftQueue = "resigned" [0, 0, 0];
    OwnZnodeFound = "found_own" [0, 0, 0];
    WatchFired { sequence: u64 } = "watch_fired" [sequence, 0, 0];
    // TCP
    Retransmitted { peer: ProcessId } = "retransmitted" endpoint(peer);
    RetransmissionLost { peer: ProcessId } = "retransmission_lost" endpoint(peer);
    ConnectionTimedOut { peer: ProcessId } = "connection_timed_out" endpoint(peer);
    // The system around the election
    AppSent { request: u64, node: ProcessId, attempt: u64 } = "app_sent" [request, number(node), attempt];
    AppUnrouted { request: u64 } = "app_unrouted" [request, 0, 0];
    AppArrived { request: u64, node: ProcessId } = "app_arrived" [request, number(node), 0];
    AppIgnored { request: u64, node: ProcessId } = "app_ignored" [request, number(node), 0];
    AppCommitDue { request: u64, node: ProcessId } = "app_commit_due" [request, number(node), 0];
    AppConfirmed { request: u64, node: ProcessId } = "app_confirmed" [request, number(node), 0];
    AppFailed { request: u64, node: ProcessId, is_definite: bool } = "app_failed" [request, number(node), is_definite.into()];
    AppTimedOut { request: u64, node: ProcessId } = "app_timed_out" [request, number(node), 0];
    ProxyChecked = "proxy_checked" [0, 0, 0];
    ProxyAdded { node: ProcessId } = "proxy_added" [number(node), 0, 0];
    ProxyRemoved { node: ProcessId } = "proxy_removed" [number(node), 0, 0];
    ClaimRejected { run: u64, node: ProcessId } = "claim_rejected" [run, number(node), 0];
    Charged { number: u64, count: u64 } = "charged" [number, count, 0];
    ChargeDeduplicated { number: u64 } = "charge_deduplicated" [number, 0, 0];
    // Custom code. The history's digest leaves out the last number, so the wording of an error doesn't affect it.
    ScriptLogged { text: u64 } = "logs" [0, 0, text];
    ScriptFailed { text: u64 } = "fails" [0, 0, text];
}

fn number(process: ProcessId) -> u64 {
    process.number().into()
}

/// The number of a process, and 1 if it is a server.
fn endpoint(process: ProcessId) -> [u64; 3] {
    [number(process), (!process.is_node()).into(), 0]
}

impl Note {
    pub fn id(self) -> &'static str {
        self.kind().id()
    }

    /// The ID, for `Simulation::text`, of what a user's script logged or why it failed.
    pub fn script_text(self) -> Option<u64> {
        match self {
            Note::ScriptLogged { text } | Note::ScriptFailed { text } => Some(text),
            _ => None,
        }
    }
}

//! Shows why each protocol rule is needed.

mod disabled {
    mod bully;
    mod fencing;
    mod lease_and_kafka;
    mod paxos;
    mod raft;
    mod raft_membership;
    mod ring;
    mod zab;
    mod zookeeper;
}

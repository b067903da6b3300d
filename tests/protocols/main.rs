//! Checks each protocol against its specification: individual rules, failure scenarios, random faults, and published
//! and measured results.

#[path = "../helpers/chaos.rs"]
mod chaos;
#[path = "../helpers/played.rs"]
mod played;
#[path = "../helpers/quiet.rs"]
mod quiet;
#[path = "../helpers/server.rs"]
mod server;
#[path = "../helpers/servers.rs"]
mod servers;
#[path = "../helpers/story.rs"]
mod story;

mod appointed;
mod bully {
    mod rules;
    mod stories;
}
mod changing_voters;
mod clients;
mod fencing_random;
mod lease;
mod measured;
mod observations;
mod paxos {
    mod documents;
    mod multi;
    mod random;
    mod riak_ensemble;
    mod single;
}
mod played_documents;
mod raft {
    mod check_quorum;
    mod documents;
    mod elections;
    mod follower_reads;
    mod like_etcd;
    mod members;
    mod members_like_etcd;
    mod prevote;
    mod promises;
    mod published;
    mod random;
    mod reads;
    mod replication;
    mod snapshots;
    mod splits;
    mod transfer;
    mod votes;
}
mod recipe {
    mod conformance;
    mod documents;
    mod random;
    mod resigning;
    mod stories;
    mod turns;
}
mod reads;
mod ring;
mod small_engines;
mod who_may_stand;
mod zab {
    mod documents;
    mod elections;
    mod phases;
    mod published;
    mod random;
    mod votes;
}

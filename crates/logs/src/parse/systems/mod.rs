//! One parser per supported system. A pattern that no recorded log covers is marked "Untested" and cites its source.

pub mod conclave;
pub mod etcd;
pub mod etcd_raft_trace;
pub mod hashicorp_raft;
pub mod kubernetes_lease;
pub mod nats_jetstream;
pub mod patroni;
pub mod redis_cluster;
pub mod redis_common;
pub mod redis_sentinel;
pub mod zookeeper;

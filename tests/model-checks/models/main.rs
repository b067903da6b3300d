//! Model-checks every event order in small clusters: `cargo test-full --test model_checks`.

mod checker;
mod paxos;
mod raft;
mod zab;
mod zookeeper;

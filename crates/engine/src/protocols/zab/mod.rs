//! Zab with Fast Leader Election, as in ZooKeeper: the server with the newest history leads, then runs discovery,
//! synchronization and broadcast.
//!
//! Two simplifications: votes share each pair's connection, so a partition delays them, whereas ZooKeeper's separate
//! one-element queue keeps only the newest. And a follower's connection to its leader is just a number in each packet.

pub mod broadcast;
pub mod discovery;
pub mod disk;
pub mod failure_detector;
pub mod fast_leader_election;
pub mod initial_disk;
pub mod inspect;
pub mod invariants;
pub mod membership;
pub mod message;
pub mod process;
pub mod role;
pub mod rule_switches;
pub mod settings;
pub mod synchronization;
pub mod timer;
pub mod vote;
pub mod zxid;

pub use process::Zab;
pub use settings::ZabSettings;

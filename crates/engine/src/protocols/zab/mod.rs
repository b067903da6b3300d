//! Zab with Fast Leader Election, as in ZooKeeper: the server with the newest history leads, then runs discovery,
//! synchronization and broadcast.
//!
//! Two simplifications: votes share each pair's connection, so a partition delays them, whereas ZooKeeper's separate
//! one-element queue keeps only the newest. And a follower's connection to its leader is just a number in each packet.

mod broadcast;
mod discovery;
mod disk;
mod failure_detector;
mod fast_leader_election;
mod initial_disk;
mod inspect;
mod invariants;
mod membership;
mod message;
mod process;
mod role;
mod rule_switches;
mod settings;
mod synchronization;
mod timer;
mod vote;
mod zxid;

pub use disk::{Disk, Txn};
pub use message::Message;
pub use process::Zab;
pub use rule_switches::{Switch, Switches};
pub use settings::ZabSettings;
pub use synchronization::{SyncMode, choose_sync_mode};
pub use timer::Timer;
pub use vote::{Ballot, Ballots, State, Vote, check_leader, quorum_agrees};
pub use zxid::Zxid;

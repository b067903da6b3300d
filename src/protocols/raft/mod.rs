//! Raft, following Ongaro and Ousterhout 2014 (cited as "Raft"), Ongaro's thesis and etcd's extensions.
//! Start at `server.rs`, which holds the state and dispatches events. Every decision cites a rule such as R-5.
//! The rules are listed in `rules.rs` and explained in docs/protocols/raft.md.

mod append;
mod check_quorum;
mod commit;
mod disk;
mod election;
mod follower_read;
mod inspect;
mod log;
mod members;
mod message;
mod one_loop;
mod orders;
mod presets;
mod prevote;
mod priority;
mod properties;
mod read;
mod replicate;
mod role;
mod rules;
mod server;
mod settings;
mod snapshot;
mod switches;
mod term;
mod timer;
mod transfer;
mod vote;
mod write;

pub use disk::{Disk, Record};
pub use log::{Command, Entry, Log};
pub use message::{
    APPEND_ENTRIES, APPEND_ENTRIES_REPLY, HEARTBEAT, INSTALL_SNAPSHOT, PRE_VOTE_REPLY, PRE_VOTE_REQUEST, REQUEST_VOTE,
    REQUEST_VOTE_REPLY, TIMEOUT_NOW,
};
pub use message::{AppendEntries, AppendEntriesReply, Message, RequestVote};
pub use properties::Invariants;
pub use read::ReadMode;
pub use role::{Leader, Progress, Role, Votes};
pub use rules::reason;
pub use server::Raft;
pub use settings::{FOLLOWER_READS, LEARNERS, MEMBERS, READS, SNAPSHOT_EVERY, SNAPSHOT_TIME, Settings};
pub use switches::{Switch, Switches};
pub use timer::Timer;

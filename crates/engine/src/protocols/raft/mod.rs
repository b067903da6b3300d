//! Raft, following Ongaro and Ousterhout 2014 (cited as "Raft"), Ongaro's thesis and etcd's extensions.
//! Start at `server.rs`, which holds the state and dispatches events. Every decision cites a rule such as R-5.
//! The rules are listed in `rules.rs` and explained in docs/protocols/raft.md.

pub mod admin;
pub mod append_entries;
pub mod check_quorum;
pub mod commit;
pub mod disk;
pub mod election;
pub mod etcd_loop;
pub mod follower_read;
pub mod inspect;
pub mod invariants;
pub mod log;
pub mod membership;
pub mod message;
pub mod pre_vote;
pub mod presets;
pub mod priority;
pub mod read;
pub mod replication;
pub mod role;
pub mod rule_switches;
pub mod rules;
pub mod server;
pub mod settings;
pub mod snapshot;
pub mod term;
pub mod timer;
pub mod transfer;
pub mod vote;
pub mod write;

pub use disk::{Disk, Record};
pub use invariants::Invariants;
pub use log::{Command, Entry, Log};
pub use message::{
    APPEND_ENTRIES, APPEND_ENTRIES_REPLY, AppendEntries, AppendEntriesReply, HEARTBEAT, INSTALL_SNAPSHOT, Message,
    PRE_VOTE_REPLY, PRE_VOTE_REQUEST, REQUEST_VOTE, REQUEST_VOTE_REPLY, RequestVote, TIMEOUT_NOW,
};
pub use read::ReadMode;
pub use role::{Leader, Progress, Role, Votes};
pub use rule_switches::{Switch, Switches};
pub use rules::reason;
pub use server::Raft;
pub use settings::{FOLLOWER_READS, LEARNERS, MEMBERS, READS, SNAPSHOT_EVERY, SNAPSHOT_TIME, Settings};
pub use timer::Timer;

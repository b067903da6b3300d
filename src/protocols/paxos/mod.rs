//! Single-decree Paxos and Multi-Paxos with an elected leader. Every node is an acceptor, a proposer and a learner.
//! The rules (docs/protocols/paxos.md) follow the TLA+ modules `Paxos`, `Voting` and `MultiPaxos-SMR`. The leader
//! timeout follows cocagne/paxos, and leases follow riak_ensemble and Chubby.

mod acceptor;
mod asking;
mod disk;
mod inspect;
mod leader;
mod learner;
mod lease;
mod liveness;
mod message;
mod process;
mod properties;
mod proposer;
mod settings;
mod switches;
mod value;
mod voters;

pub use disk::{Acceptance, PaxosDisk, PaxosRecord};
pub use message::{AcceptedSlot, NackReason, PaxosMessage};
pub use process::{Paxos, PaxosTimer, Phase};
pub use properties::Invariants;
pub use settings::{Mode, PaxosSettings};
pub use switches::Switch;
pub use value::Value;

/// A ballot number and the proposer that owns it, compared in that order.
pub type Ballot = crate::sim::reign::Term;

/// A position in the log, starting at 1. Single-decree Paxos uses only slot 1.
pub type Slot = u64;

//! Single-decree Paxos and Multi-Paxos with an elected leader. Every node is an acceptor, a proposer and a learner.
//! The rules (docs/protocols/paxos.md) follow the TLA+ modules `Paxos`, `Voting` and `MultiPaxos-SMR`. The leader
//! timeout follows cocagne/paxos, and leases follow riak_ensemble and Chubby.

mod acceptor;
mod disk;
mod failure_detector;
mod inspect;
mod invariants;
mod leader;
mod learner;
mod lease;
mod membership;
mod message;
mod probe;
mod process;
mod proposer;
mod rule_switches;
mod settings;
mod value;

pub use disk::{Acceptance, PaxosDisk, PaxosRecord};
pub use message::PaxosMessage;
pub use process::{Paxos, PaxosTimer, Phase};
pub use rule_switches::Switch;
pub use settings::{Mode, PaxosSettings};
pub use value::Value;

/// A ballot number and the proposer that owns it, compared in that order.
pub type Ballot = crate::sim::cluster::term_and_role::Term;

/// A position in the log, starting at 1. Single-decree Paxos uses only slot 1.
pub type Slot = u64;

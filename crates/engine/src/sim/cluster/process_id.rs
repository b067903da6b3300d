//! Process IDs and their mapping to dense array indexes, called slots.

use std::fmt;
use std::ops::Range;

/// The most nodes that a cluster can have.
pub const MAX_NODES: u8 = 25;

/// Identifies a participant in the simulation. It prints as `N1`, `S1` or `Store`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ProcessId {
    /// A node that competes for leadership, numbered from 1. Only nodes count in quorums and leadership metrics.
    Node(u8),
    /// A server of a coordination service that the nodes use, numbered from 1.
    Server(u8),
    /// The shared resource that leaders write to.
    Store,
}

impl ProcessId {
    /// The number in the display name, such as 3 for N3. Returns 0 for the store.
    pub fn number(self) -> u8 {
        match self {
            ProcessId::Node(n) | ProcessId::Server(n) => n,
            ProcessId::Store => 0,
        }
    }

    pub fn is_node(self) -> bool {
        matches!(self, ProcessId::Node(_))
    }

    /// A stable numeric encoding that doesn't depend on the topology. Used for RNG streams and recordings.
    pub fn code(self) -> u16 {
        match self {
            ProcessId::Node(n) => u16::from(n),
            ProcessId::Server(n) => 256 + u16::from(n),
            ProcessId::Store => 512,
        }
    }

    /// Decodes a process ID from the stable numeric encoding that `code` returns.
    pub fn from_code(code: u16) -> Option<ProcessId> {
        match code {
            1..=255 => Some(ProcessId::Node(code as u8)),
            257..=511 => Some(ProcessId::Server((code - 256) as u8)),
            512 => Some(ProcessId::Store),
            _ => None,
        }
    }
}

impl fmt::Display for ProcessId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ProcessId::Node(n) => write!(f, "N{n}"),
            ProcessId::Server(n) => write!(f, "S{n}"),
            ProcessId::Store => write!(f, "Store"),
        }
    }
}

/// The processes in a simulation. Each has an array index, called its slot: nodes first, then servers, then the store.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Topology {
    pub nodes: u8,
    pub servers: u8,
}

impl Topology {
    /// Number of process indexes (slots): one for each node and server, plus one for the store.
    pub fn slot_count(self) -> usize {
        usize::from(self.nodes) + usize::from(self.servers) + 1
    }

    /// Number of processes that run the protocol, which excludes the store.
    pub fn process_count(self) -> usize {
        self.slot_count() - 1
    }

    /// The size of a majority of the configured nodes.
    pub fn quorum(self) -> usize {
        usize::from(self.nodes) / 2 + 1
    }

    pub fn slot(self, process: ProcessId) -> usize {
        match process {
            ProcessId::Node(n) => usize::from(n) - 1,
            ProcessId::Server(n) => usize::from(self.nodes) + usize::from(n) - 1,
            ProcessId::Store => self.process_count(),
        }
    }

    pub fn process_at(self, slot: usize) -> ProcessId {
        let nodes = usize::from(self.nodes);
        if slot < nodes {
            ProcessId::Node(slot as u8 + 1)
        } else if slot < self.process_count() {
            ProcessId::Server((slot - nodes) as u8 + 1)
        } else {
            ProcessId::Store
        }
    }

    pub fn contains(self, process: ProcessId) -> bool {
        match process {
            ProcessId::Node(n) => n >= 1 && n <= self.nodes,
            ProcessId::Server(n) => n >= 1 && n <= self.servers,
            ProcessId::Store => true,
        }
    }

    pub fn all(self) -> impl Iterator<Item = ProcessId> {
        (0..self.slot_count()).map(move |slot| self.process_at(slot))
    }

    /// The nodes and servers, without the store.
    pub fn processes(self) -> impl Iterator<Item = ProcessId> {
        (0..self.process_count()).map(move |slot| self.process_at(slot))
    }

    pub(crate) fn node_slots(self) -> Range<usize> {
        0..usize::from(self.nodes)
    }

    /// The servers of the coordination service.
    pub fn servers(self) -> impl Iterator<Item = ProcessId> {
        (1..=self.servers).map(ProcessId::Server)
    }

    pub fn nodes(self) -> impl Iterator<Item = ProcessId> {
        (1..=self.nodes).map(ProcessId::Node)
    }
}

//! A bitset of nodes, used to count each member once toward a quorum.

use super::process_id::ProcessId;
use std::num::NonZero;
use std::ops::{BitAnd, BitOr, Sub};

/// A bit set of nodes numbered 1 to 31, which is enough for the largest cluster.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct NodeSet(u32);

impl NodeSet {
    fn bit(node: ProcessId) -> u32 {
        1 << (node.number() & 31)
    }

    /// The set of nodes `1..=last`.
    pub const fn up_to(last: u8) -> NodeSet {
        NodeSet((2 << (last & 31)) - 2)
    }

    /// One bit per node, with node 1 in the lowest bit.
    pub fn bits(self) -> u32 {
        self.0 >> 1
    }

    pub fn from_bits(bits: u32) -> NodeSet {
        NodeSet(bits << 1)
    }

    /// Adds a node. Returns true if it was not already present.
    pub(crate) fn insert(&mut self, node: ProcessId) -> bool {
        let before = self.0;
        self.0 |= NodeSet::bit(node);
        self.0 != before
    }

    /// Adds or removes a node.
    pub(crate) fn set(&mut self, node: ProcessId, is_member: bool) {
        *self = if is_member { *self | node.into() } else { *self - node.into() };
    }

    pub fn contains(self, node: ProcessId) -> bool {
        self.0 & NodeSet::bit(node) != 0
    }

    pub fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The nodes in ascending order.
    pub fn nodes(self) -> impl Iterator<Item = ProcessId> {
        let mut rest = self.bits();
        std::iter::from_fn(move || {
            let lowest = NonZero::new(rest)?.trailing_zeros();
            rest &= rest - 1;
            Some(ProcessId::Node(lowest as u8 + 1))
        })
    }

    /// Whether this set contains more than half of `all`.
    pub(crate) fn is_majority_of(self, all: NodeSet) -> bool {
        (self & all).len() > all.len() / 2
    }
}

impl From<ProcessId> for NodeSet {
    fn from(node: ProcessId) -> NodeSet {
        NodeSet(NodeSet::bit(node))
    }
}

impl FromIterator<ProcessId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = ProcessId>>(nodes: I) -> NodeSet {
        nodes.into_iter().fold(NodeSet::default(), |set, node| set | node.into())
    }
}

impl BitOr for NodeSet {
    type Output = NodeSet;
    fn bitor(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 | other.0)
    }
}

impl BitAnd for NodeSet {
    type Output = NodeSet;
    fn bitand(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & other.0)
    }
}

impl Sub for NodeSet {
    type Output = NodeSet;
    fn sub(self, other: NodeSet) -> NodeSet {
        NodeSet(self.0 & !other.0)
    }
}

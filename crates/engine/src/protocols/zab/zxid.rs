//! ZooKeeper transaction ids (zxids): the leader's epoch and a counter within that epoch.

use std::fmt;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Zxid {
    pub epoch: u32,
    pub counter: u32,
}

impl Zxid {
    pub const ZERO: Zxid = Zxid { epoch: 0, counter: 0 };

    pub const fn new(epoch: u32, counter: u32) -> Zxid {
        Zxid { epoch, counter }
    }

    /// ZooKeeper's 64-bit encoding, with the epoch in the high 32 bits.
    pub fn to_u64(self) -> u64 {
        u64::from(self.epoch) << 32 | u64::from(self.counter)
    }

    /// Whether this zxid marks the start of an epoch, before its first transaction.
    pub(crate) fn is_epoch_start(self) -> bool {
        self.counter == 0
    }

    /// Whether this zxid comes right after `last`: the next counter in its epoch, or counter 1 in a later one.
    pub(crate) fn follows(self, last: Zxid) -> bool {
        if self.epoch == last.epoch { self.counter == last.counter + 1 } else { self > last && self.counter == 1 }
    }
}

impl fmt::Display for Zxid {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "({},{})", self.epoch, self.counter)
    }
}

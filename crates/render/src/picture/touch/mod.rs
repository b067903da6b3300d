//! What a click, a drag or a swipe on the picture means, and how a gesture looks before it is released.

mod drag;
mod hit;
mod lines;
mod preview;
mod swipe;

pub use hit::{Hit, MessageTarget, Pointer};
pub use lines::{LineKind, LineTarget};

use conclave_engine::sim::{Fault, ProcessId, Target};

/// A change that the user asks for on the stage. `conclave_state` turns it into actions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Gesture {
    /// Separates these processes from all the others.
    CutOff(Vec<ProcessId>, StoreReach),
    /// Moves `process` to the side of the partition that `host` is on.
    Join { process: ProcessId, host: ProcessId },
    /// Heals the partition between the sides that these two processes are on.
    Merge(ProcessId, ProcessId),
    /// Applies these actions as they are.
    Apply(Vec<Fault>),
}

/// Which side of a new partition still reaches the store.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoreReach {
    Both,
    CutOffSide,
    OtherSide,
}

impl Gesture {
    /// Cuts `links` in both directions.
    pub fn cut(links: &[(Target, Target)]) -> Gesture {
        Gesture::Apply(links.iter().map(|&(from, to)| Fault::CutLink { from, to, both: true }).collect())
    }
}

//! The user's selection: one process, link, message or region at a time.

use conclave_engine::sim::{MessageId, NodeSet, ProcessId};

/// The selected object, shared by the stage, sidebar, lists and menus.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Selection {
    Process(ProcessId),
    /// The network link between two processes is selected, in both directions. The lower ID comes first.
    Link(ProcessId, ProcessId),
    Message(MessageId),
    /// Links don't carry this selection.
    Region(NodeSet),
}

impl Selection {
    /// Selects the link between two processes, given in either order.
    pub fn link(a: ProcessId, b: ProcessId) -> Selection {
        Selection::Link(a.min(b), a.max(b))
    }
}

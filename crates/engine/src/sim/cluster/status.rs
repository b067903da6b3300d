//! Whether a process runs.

/// Whether a process is running, paused or crashed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Status {
    /// Running.
    #[default]
    Up,
    /// Frozen, as in a GC pause. The process keeps its memory and its role.
    Paused,
    /// Crashed, or not started yet. The process keeps only its disk.
    Down,
}

//! Tracks what simulation steps changed, so that the renderer can update only those parts.

/// Which parts of the simulation changed in one or more steps, so that the renderer can update only those.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Changes {
    /// Bit `s` is set if the process with index (slot) `s` was affected.
    pub slots: u64,
    /// A message was sent or delivered, or a link changed.
    pub network: bool,
    /// A process's role, term, known leader, fencing token or status (up, paused or down) changed.
    pub role_states: bool,
    /// A process's role, term, known leader or status changed. Excludes changes to only the fencing token, which the
    /// history doesn't show.
    pub leadership: bool,
    /// Whether any invariant's verdict changed, such as from holding to violated.
    pub verdicts: bool,
    /// Number of simulation steps and injected actions that this summary of changes covers.
    pub steps: u32,
}

impl Changes {
    pub fn all() -> Changes {
        Changes { slots: u64::MAX, network: true, role_states: true, leadership: true, verdicts: true, steps: 0 }
    }

    /// Adds `other`, the record of what later simulation steps changed, to this record.
    pub fn merge(&mut self, other: Changes) {
        self.slots |= other.slots;
        self.network |= other.network;
        self.role_states |= other.role_states;
        self.leadership |= other.leadership;
        self.verdicts |= other.verdicts;
        self.steps += other.steps;
    }

    pub fn contains_slot(&self, slot: usize) -> bool {
        self.slots & 1 << slot != 0
    }
}

//! A placeholder disk: a ring node has no durable state.

use crate::sim::protocol::Disk;
use crate::sim::{DataValue, DiskKind, ProcessId, Topology, ValidationError};
use std::convert::Infallible;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RingDisk;

impl Disk for RingDisk {
    type Record = Infallible;

    fn apply(&mut self, record: &Infallible) {
        match *record {}
    }

    fn set_initial_field(
        &mut self,
        _: Topology,
        _: ProcessId,
        field: &str,
        _: &DataValue,
    ) -> Result<(), ValidationError> {
        Err(DiskKind::Ring.unknown_field(field))
    }
}

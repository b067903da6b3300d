//! Durable state of a Bully node: only its incarnation number.

use crate::sim::protocol::Disk;
use crate::sim::{DataValue, DiskKind, ProcessId, Topology, ValidationError};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct BullyDisk {
    /// Incremented on every boot (Stoller's incarnation number).
    pub incarnation: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum BullyRecord {
    Incarnation(u32),
}

impl Disk for BullyDisk {
    type Record = BullyRecord;

    fn apply(&mut self, record: &BullyRecord) {
        let BullyRecord::Incarnation(incarnation) = record;
        self.incarnation = *incarnation;
    }

    fn set_initial_field(
        &mut self,
        _: Topology,
        _: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        match field {
            "incarnation" => {
                self.incarnation =
                    u32::try_from(value.as_number()?).map_err(|_| ValidationError::NotBelowLimit { limit: 1 << 32 })?;
                Ok(())
            }
            _ => Err(DiskKind::Bully.unknown_field(field)),
        }
    }
}

//! Placeholder disk types: a ring node has no durable state.

use crate::sim::protocol::Disk;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RingDisk;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum RingRecord {}

impl Disk for RingDisk {
    type Record = RingRecord;

    fn apply(&mut self, record: &RingRecord) {
        match *record {}
    }
}

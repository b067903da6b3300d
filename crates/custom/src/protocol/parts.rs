//! The message, timer and disk types of a scripted node. Their names come from the script, through `ScriptNames`.

use crate::outcome::Payload;
use crate::shared_text::SharedText;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::network::message::{ABSENT, FieldValues, Message, MessageKind, Shape};
use conclave_engine::sim::protocol::{Disk, Timer};
use conclave_engine::sim::{DataValue, DiskKind, ProcessId, Topology, ValidationError};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CustomMessage {
    pub payload: Payload,
    pub shape: Shape,
}

impl Message for CustomMessage {
    const KINDS: &'static [MessageKind] = &[];

    fn kind(&self) -> u8 {
        self.payload.kind
    }

    fn shape(&self) -> Shape {
        if self.payload.granted == Some(false) { Shape::Reject } else { self.shape }
    }

    fn term(&self) -> Option<Term> {
        self.payload.term.map(Term::new)
    }

    fn field_values(&self) -> FieldValues {
        let Payload { term, granted, text, .. } = &self.payload;
        [term.unwrap_or(ABSENT), granted.map_or(ABSENT, u64::from), ABSENT, ABSENT, text.id()]
    }
}

/// An index into the script's `timers`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct CustomTimer(pub u8);

impl Timer for CustomTimer {
    const NAMES: &'static [&'static str] = &[];
    const ROUTINE: &'static [&'static str] = &[];

    fn number(self) -> u8 {
        self.0
    }

    fn from_number(number: u8) -> CustomTimer {
        CustomTimer(number)
    }
}

/// The JSON text of `node.disk`, which is always written as a whole.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct CustomDisk(pub SharedText);

impl Default for CustomDisk {
    fn default() -> CustomDisk {
        CustomDisk(SharedText::empty_object())
    }
}

impl Disk for CustomDisk {
    type Record = SharedText;

    fn apply(&mut self, record: &SharedText) {
        self.0.clone_from(record);
    }

    fn set_initial_field(
        &mut self,
        _: Topology,
        _: ProcessId,
        field: &str,
        _: &DataValue,
    ) -> Result<(), ValidationError> {
        Err(DiskKind::Script.unknown_field(field))
    }
}

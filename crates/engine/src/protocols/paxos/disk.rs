//! A Paxos node's persistent state: its promise, its acceptances, its last ballot and the values it has learned.

use super::value::Value;
use super::{Ballot, Slot};
use crate::sim::protocol::Disk;
use crate::sim::{DataValue, DiskKind, ProcessId, ShortText, Topology, ValidationError, WriteDigest};
use std::collections::BTreeMap;

/// A value and the ballot in which it was accepted.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Acceptance {
    pub ballot: Ballot,
    pub value: Value,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct PaxosDisk {
    /// Acceptor: the highest ballot promised or accepted. It applies to all slots.
    pub promised: Ballot,
    /// For each log slot, the value that this acceptor last accepted and the ballot in which it did so.
    pub accepted: BTreeMap<Slot, Acceptance>,
    /// The number of the last ballot that this node started as a proposer.
    pub last_ballot_number: u64,
    /// Learner: the chosen values from slot 1, without gaps. Optional, but avoids fetching them again after a restart.
    pub chosen: Vec<Value>,
}

/// The highest slot that a scenario file may set. A new leader has to fill every gap below it.
const MAX_INITIAL_SLOT: Slot = 10_000;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum PaxosRecord {
    /// Disk record: the acceptor has promised to reject ballots lower than this one.
    Promised(Ballot),
    /// Disk record: the acceptor has accepted `value` for log slot `slot`, which also promises `ballot`.
    Accepted { slot: Slot, ballot: Ballot, value: Value },
    /// The proposer has started this ballot, and the node's own acceptor has promised it.
    BallotUsed(Ballot),
    /// The node has learned that this value was chosen for the next position in its log.
    Chosen(Value),
}

impl Disk for PaxosDisk {
    type Record = PaxosRecord;

    fn apply(&mut self, record: &PaxosRecord) {
        match *record {
            PaxosRecord::Promised(ballot) => self.promised = self.promised.max(ballot),
            PaxosRecord::Accepted { slot, ballot, value } => {
                self.promised = self.promised.max(ballot);
                self.accepted.insert(slot, Acceptance { ballot, value });
            }
            PaxosRecord::BallotUsed(ballot) => {
                self.last_ballot_number = ballot.number;
                self.promised = self.promised.max(ballot);
            }
            PaxosRecord::Chosen(value) => self.chosen.push(value),
        }
    }

    /// Sets a node's initial disk from a scenario file. Accepts `"promised": [3, 2]` (a ballot), `"used": 4` (the last
    /// ballot number), and `"accepted": [[1, [3, 2], "v"]]` or `"accepted": {"1": [[3, 2], "v"]}` (slot, ballot and
    /// value).
    fn set_initial_field(
        &mut self,
        topology: Topology,
        _: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError> {
        match field {
            "promised" => self.promised = self.promised.max(parse_ballot(topology, value)?),
            "used" => self.last_ballot_number = value.as_number()?,
            "accepted" => {
                for (slot, pair) in parse_slots(value)? {
                    let pair = pair?;
                    if slot == 0 || slot > MAX_INITIAL_SLOT {
                        return Err(ValidationError::InitialSlotRange { max: MAX_INITIAL_SLOT });
                    }
                    let [raw_ballot, raw_value] = pair else { return Err(ValidationError::InitialAcceptedPair) };
                    let ballot = parse_ballot(topology, raw_ballot)?;
                    self.promised = self.promised.max(ballot);
                    self.accepted.insert(slot, Acceptance { ballot, value: parse_value(raw_value)? });
                }
            }
            _ => return Err(DiskKind::Paxos.unknown_field(field)),
        }
        Ok(())
    }

    fn digest_at(&self, slot: u64) -> Option<WriteDigest> {
        let accepted = self.accepted.get(&slot).map(|accepted| accepted.value);
        self.chosen.get(slot as usize - 1).copied().or(accepted).map(Value::digest)
    }
}

type RawAcceptance<'a> = Result<&'a [DataValue], ValidationError>;

/// Splits the `accepted` field, a list or a map, into slots and their unparsed ballot and value.
fn parse_slots(value: &DataValue) -> Result<Vec<(Slot, RawAcceptance<'_>)>, ValidationError> {
    if let DataValue::Map(entries) = value {
        let parse_key =
            |key: &String| key.parse().map_err(|_| ValidationError::InitialSlotNumber { name: key.clone() });
        return entries.iter().map(|(slot, pair)| Ok((parse_key(slot)?, pair.as_list()))).collect();
    }
    let entries = value.as_list()?.iter().map(|entry| {
        let [slot, pair @ ..] = entry.as_list()? else { return Err(ValidationError::InitialAcceptedEntry) };
        Ok((slot.as_number()?, Ok(pair)))
    });
    entries.collect()
}

fn parse_ballot(topology: Topology, value: &DataValue) -> Result<Ballot, ValidationError> {
    let [number, node] = value.as_numbers()?[..] else { return Err(ValidationError::InitialBallot) };
    let node = u8::try_from(node)
        .ok()
        .filter(|node| (1..=topology.nodes).contains(node))
        .ok_or(ValidationError::InitialBallotNode)?;
    Ok(Ballot { number, node })
}

fn parse_value(value: &DataValue) -> Result<Value, ValidationError> {
    let text = match value {
        DataValue::Null => return Ok(Value::NoOp),
        DataValue::Text(text) => text.clone(),
        _ => value.as_number()?.to_string(),
    };
    let text = ShortText::new(&text).ok_or(ValidationError::InitialValueTooLong)?;
    Ok(Value::Write { request: 0, text })
}

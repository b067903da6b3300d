//! Builds Paxos ballots and disks.

use conclave_engine::protocols::paxos::{Acceptance, Ballot, PaxosDisk, Value};
use conclave_engine::sim::ShortText;

pub fn ballot(number: u64, proposer: u8) -> Ballot {
    Ballot { number, node: proposer }
}

pub fn value(text: &str) -> Value {
    Value::Write { request: 0, text: ShortText::new(text).expect("within the size limit") }
}

/// The disk of an acceptor that promised `ballot` and accepted each (log position, value) of `slots` in that ballot.
pub fn disk(ballot: Ballot, slots: &[(u64, &str)]) -> PaxosDisk {
    let accepted = slots.iter().map(|&(slot, text)| (slot, Acceptance { ballot, value: value(text) })).collect();
    PaxosDisk { promised: ballot, accepted, ..PaxosDisk::default() }
}

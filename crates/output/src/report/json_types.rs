//! The JSON representations of processes, terms and roles that all reports share.

use conclave_engine::scenarios::process_key;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState, Term};
use conclave_engine::sim::{ProcessId, ShortText};
use serde::{Serialize, Serializer};
use std::fmt;

/// Unpacks the text that a client read from its `u64` form. `None` for 0, which means nothing had been written.
pub fn read_result(packed: u64) -> Option<AsString<ShortText>> {
    (packed != 0).then(|| AsString(ShortText::from_u64(packed)))
}

/// Serializes a value as its `Display` string.
pub struct AsString<T>(pub T);

impl<T: fmt::Display> Serialize for AsString<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

/// A process as a flattened field: `"node": 3`, `"server": 1` or `"store": true`.
#[derive(Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ProcessField {
    Node(u8),
    Server(u8),
    Store(bool),
}

impl From<ProcessId> for ProcessField {
    fn from(process: ProcessId) -> ProcessField {
        match process {
            ProcessId::Node(n) => ProcessField::Node(n),
            ProcessId::Server(n) => ProcessField::Server(n),
            ProcessId::Store => ProcessField::Store(true),
        }
    }
}

/// A process as a JSON value: `3`, `"S1"` or `"store"`.
pub struct ProcessJson(pub ProcessId);

impl Serialize for ProcessJson {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.0 {
            ProcessId::Node(n) => serializer.serialize_u8(n),
            other => serializer.serialize_str(&process_key(other)),
        }
    }
}

/// A term as a number, or as `[counter, id]` if it includes a node id.
#[derive(Serialize)]
#[serde(untagged)]
pub enum TermJson {
    Number(u64),
    Pair(u64, u8),
}

impl From<Term> for TermJson {
    fn from(term: Term) -> TermJson {
        match term {
            Term { number, node: 0 } => TermJson::Number(number),
            Term { number, node } => TermJson::Pair(number, node),
        }
    }
}

fn role_id(role: Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    }
}

/// A process's role, the protocol's own name for that role, its term and the leader that it follows.
#[derive(Serialize)]
pub struct RoleStateJson {
    role: &'static str,
    title: &'static str,
    #[serde(rename = "reign")]
    term: Option<TermJson>,
    follows: Option<ProcessJson>,
}

impl From<RoleState> for RoleStateJson {
    fn from(role_state: RoleState) -> RoleStateJson {
        RoleStateJson {
            role: role_id(role_state.role),
            title: role_state.label_id,
            term: role_state.term.map(TermJson::from),
            follows: role_state.leader.map(ProcessJson),
        }
    }
}

//! The timeline's lines for the protocol events that explain a run, such as an expired session or a change of the ISR.

use conclave_engine::sim::{CoordinationState, Event, EventKind, NodeSet, Note, ProcessId, Simulation};
use conclave_text::{Words, describe_event, format_node_set};
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct ProtocolLines {
    session_owners: BTreeMap<u64, ProcessId>,
    in_sync: Option<NodeSet>,
    is_in_failsafe: bool,
    /// The first leader of a ZooKeeper ensemble isn't listed.
    has_ensemble_started: bool,
    /// Only the first error in custom code is listed.
    has_code_failed: bool,
    /// The senders and receivers that were waiting for TCP after the latest action. Their first retransmission is listed.
    healed_links: Vec<[ProcessId; 2]>,
}

impl ProtocolLines {
    /// The line for the note in `event`, if it deserves one.
    pub fn describe_note(&mut self, words: &Words, simulation: &dyn Simulation, event: &Event) -> Option<String> {
        if matches!(event.kind, EventKind::Action { .. }) && simulation.network().config.is_tcp() {
            let network = simulation.network();
            let topology = simulation.topology();
            let links = topology.processes().flat_map(|one| topology.processes().map(move |other| [one, other]));
            let is_waiting = |&[from, to]: &[ProcessId; 2]| {
                from != to && network.is_backing_off(from, to) && network.next_retransmission(from, to).is_some()
            };
            self.healed_links = links.filter(is_waiting).collect();
        }
        let is_listed = match event.note()? {
            Note::Retransmitted { peer } => {
                self.healed_links.extract_if(.., |healed| *healed == [event.process, peer]).count() > 0
            }
            Note::SessionOpened { session, .. } => {
                self.session_owners.insert(session, event.process);
                false
            }
            Note::SessionExpired { session } => {
                let owner = self.session_owners.remove(&session)?;
                return Some(format!("{} expires {owner}'s session (ID {session}).", event.process));
            }
            Note::EnsembleEstablished { .. } => std::mem::replace(&mut self.has_ensemble_started, true),
            Note::EnsembleLost if let Some(text) = describe_lost_quorum(simulation, event.process) => {
                return Some(text);
            }
            Note::ScriptFailed { .. } => !std::mem::replace(&mut self.has_code_failed, true),
            Note::InFailsafe => !std::mem::replace(&mut self.is_in_failsafe, true),
            Note::Charged { count: 2.., .. }
            | Note::ChargeDeduplicated { .. }
            | Note::ClaimRejected { .. }
            | Note::ProxyAdded { .. }
            | Note::ProxyRemoved { .. }
            | Note::EnsembleLost
            | Note::LeaseExpired { .. }
            | Note::StandbyChosen { .. }
            | Note::StandbyDropped
            | Note::NoReplicaLeft
            | Note::AppointedNobody { .. }
            | Note::AppointedUncleanly { .. }
            | Note::LeftElr { .. }
            | Note::TransferFailed { .. } => true,
            _ => false,
        };
        is_listed.then(|| describe_event(words, simulation, event).text)
    }

    /// The line for a change of Kafka's in-sync replicas in the step of `last_event`.
    pub fn describe_step(&mut self, simulation: &dyn Simulation, last_event: &Event) -> Option<String> {
        self.is_in_failsafe = self.is_in_failsafe && simulation.replication().is_some_and(|state| state.is_in_failsafe);
        let topology = simulation.topology();
        if topology.servers != 1 || last_event.process != ProcessId::Server(1) || last_event.kind == EventKind::Crashed
        {
            return None;
        }
        let CoordinationState::Partition { in_sync, .. } = simulation.inspect(last_event.process).coordination? else {
            return None;
        };
        let in_sync = NodeSet::from_iter(in_sync);
        self.in_sync.replace(in_sync).filter(|&previous| previous != in_sync)?;
        let members = if in_sync.is_empty() { "empty".into() } else { format_node_set(in_sync) };
        Some(format!("The controller changes the set of in-sync replicas (ISR), which is now {members}."))
    }
}

/// Why `server` stops serving clients, if too few of the ensemble's servers are running.
fn describe_lost_quorum(simulation: &dyn Simulation, server: ProcessId) -> Option<String> {
    let total = simulation.topology().servers;
    let running = simulation.topology().servers().filter(|&server| simulation.node(server).is_up()).count();
    (2 * running <= usize::from(total)).then(|| {
        let count = format!("{running} of {total} servers running");
        format!("{server} stops serving clients: the ensemble has lost its quorum, with only {count}.")
    })
}

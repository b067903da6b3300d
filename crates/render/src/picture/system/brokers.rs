//! Labels Kafka's brokers: what the leader does with a new message, who is in the ISR, and what each log has or lacks.

use crate::picture::StageState;
use crate::picture::notes::Note;
use crate::picture::state::ServiceKind;
use conclave_engine::sim::facts::{AppRequest, RequestFate, Standing};
use conclave_engine::sim::{CommitRule, Log, Node, ProcessId, RequestOutcome, ShortText, Simulation, WritePath};
use conclave_text::t;
use std::collections::BTreeSet;

/// A message that the producer got an acknowledgment for.
struct Acknowledged {
    /// Its position in the log, from 1.
    index: u64,
    value: ShortText,
    is_lost: bool,
}

/// Does nothing unless the nodes are Kafka brokers.
pub(super) fn label(sim: &dyn Simulation, requests: &[AppRequest], state: &mut StageState) {
    let Some(ServiceKind::Controller(isr, _)) = state.service.clone() else { return };
    let acknowledged = acknowledged_messages(sim, requests);
    let leader = sim.leader().or(sim.facts().last_elected());
    for (slot, broker) in sim.nodes().enumerate() {
        let stranded = stranded_messages(sim, broker.id(), &acknowledged);
        let has_stranded = stranded.is_some();
        let mut notes = Vec::from_iter(stranded);
        if broker.standing() == Standing::ReplacedLeader {
            notes.push(vec![t!("stage-note-stale").into(), t!("stage-note-stale-short").into()]);
        }
        match sim.write_path(broker.id()).filter(|_| broker.standing() != Standing::ReplacedLeader) {
            Some(path) => notes.extend(leader_notes(state, path)),
            None => {
                notes.push(membership_note(broker, isr.contains(&broker.id())));
                let other_leader = leader.filter(|&leader| leader != broker.id());
                let logs = broker.log().zip(other_leader.and_then(|leader| sim.node(leader).log()));
                notes.extend(logs.map(|(own, leaders)| lag_note(own, leaders)));
            }
        }
        state.facts[slot].has_lost_writes = has_stranded;
        state.facts[slot].own_notes = Some(notes);
    }
}

fn acknowledged_messages(sim: &dyn Simulation, requests: &[AppRequest]) -> Vec<Acknowledged> {
    let lost_requests = requests.iter().filter(|request| request.fate == RequestFate::Lost);
    let lost: BTreeSet<_> = lost_requests.filter_map(|request| request.confirmation).collect();
    let mut messages = Vec::new();
    for (id, attempt) in sim.clients().all() {
        if let RequestOutcome::Written { index, is_lost, .. } = attempt.outcome
            && sim.facts().is_app_attempt(id)
            && sim.facts().reaches_client(id)
        {
            let is_lost = is_lost && lost.contains(&(attempt.process, index));
            messages.push(Acknowledged { index, value: ShortText::from_u64(attempt.value), is_lost });
        }
    }
    messages
}

/// The acknowledged messages that `broker` holds, and that are lost or that no other broker has.
fn stranded_messages(sim: &dyn Simulation, broker: ProcessId, acknowledged: &[Acknowledged]) -> Option<Note> {
    let holds = |node, message: &Acknowledged| {
        let entry = sim.node(node).log().and_then(|log| log.get((message.index as usize).wrapping_sub(1)));
        entry.is_some_and(|entry| entry.value == Some(message.value))
    };
    let count = acknowledged.iter().filter(|message| message.is_lost && holds(broker, message)).count();
    if count > 0 {
        return Some(vec![t!("system-broker-lost", count), t!("system-note-lost-short", count)]);
    }
    // With `acks=1`, every message is only on the leader until the next fetch.
    if sim.write_path(broker).is_some_and(|path| path.acknowledgers.len() > 1) {
        return None;
    }
    // Another broker is known to have the start of this log.
    let log = sim.node(broker).log()?;
    let other_logs = sim.nodes().filter(|node| node.id() != broker).filter_map(|node| node.log());
    let shared = other_logs.map(|other| log.known_common_len(other)).max().unwrap_or(0) as u64;
    let others = || sim.topology().nodes().filter(|&node| node != broker);
    let held = acknowledged.iter().filter(|message| message.index > shared && holds(broker, message));
    let count = held.filter(|message| !others().any(|node| holds(node, message))).count();
    (count > 0).then(|| vec![t!("system-broker-unreplicated", count), t!("system-broker-unreplicated-short", count)])
}

/// What the leader does with a new message, and the rule that it follows.
fn leader_notes(state: &StageState, path: WritePath) -> Vec<Note> {
    let confirms = vec![t!("system-broker-confirms").into(), t!("system-broker-confirms-short").into()];
    let CommitRule::InSync { isr, awaited, minimum, .. } = path.rule else {
        return vec![confirms, vec![t!("system-broker-acks-one").into()]];
    };
    let size = isr.len();
    if size < minimum {
        return vec![
            vec![t!("system-broker-refuses").into(), t!("system-broker-refuses-short").into()],
            vec![
                t!("system-broker-below-minimum", size, minimum),
                t!("system-broker-below-minimum-short", size, minimum),
            ],
        ];
    }
    let absent = awaited - path.acknowledgers;
    let action = match absent.nodes().next() {
        None => confirms,
        Some(follower) => {
            let waits = t!("system-broker-waits", count = absent.len(), node = state.names.of(follower));
            vec![waits, t!("system-broker-waits-short").into()]
        }
    };
    vec![action, vec![t!("system-broker-minimum", size, minimum), t!("system-broker-minimum-short", size, minimum)]]
}

/// A broker that has stopped stays in the ISR until it is removed. Its shape also shows that it has stopped.
fn membership_note(broker: Node, is_in_isr: bool) -> Note {
    let long = t!("system-broker-isr", is_in_isr);
    let short = t!("system-broker-isr-short", is_in_isr);
    let state = if broker.is_powered_off() {
        "powered_off"
    } else if broker.is_down() {
        "crashed"
    } else if broker.is_paused() {
        "paused"
    } else {
        return vec![long, short];
    };
    let states = [t!("system-note-database", state), t!("system-note-database-short", state)];
    let mut versions = Vec::from(states.map(|state| format!("{state}, {short}")));
    versions.push(short);
    versions
}

/// How many messages in the leader's log a follower lacks, whether or not they are acknowledged.
fn lag_note(own: Log, leaders: Log) -> Note {
    let known = own.known_common_len(leaders);
    let pairs = (known..).map_while(|position| own.get(position).zip(leaders.get(position)));
    let shared = known + pairs.take_while(|(a, b)| (a.term, a.value) == (b.term, b.value)).count();
    let count = leaders.len() - shared;
    if count == 0 && own.len() > shared {
        return vec![t!("stage-note-diverged").into()];
    }
    vec![t!("system-broker-behind", count), t!("system-broker-behind-short", count)]
}

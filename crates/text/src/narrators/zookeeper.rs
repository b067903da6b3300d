//! Says why a client of the ZooKeeper recipe leads, which clients are queued behind it, and how one takes over.

use super::state::recent_events;
use super::{Narrator, Win};
use crate::formatting::append_sentence;
use crate::t;
use conclave_engine::sim::{CoordinationState, Inspection, Note, ProcessId, Simulation, Status};

pub fn narrator() -> Narrator {
    Narrator { queue: queued_behind, handover, split_brain, ..Narrator::new(win_reason) }
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let node = win.node;
    let CoordinationState::Session { sequence: Some(sequence), .. } = win.sim.inspect(node).coordination? else {
        return None;
    };
    if win.sim.facts().elections().latest_won()?.winner?.kept_session {
        return Some(t!("zookeeper-kept-session", node, token = win.term?));
    }
    let own_events = win.earlier_events().filter(|event| event.process == node);
    let deleted =
        own_events.take_while(|event| !matches!(event.note(), Some(Note::JoinedQueue { .. }))).find_map(|event| {
            match event.note()? {
                Note::WatchFired { sequence } => Some(sequence),
                _ => None,
            }
        });
    let mut text = match deleted {
        Some(deleted) => t!("zookeeper-won-after-watch", node, sequence, deleted),
        None => t!("zookeeper-won", node, sequence),
    };
    append_sentence(&mut text, &t!("zookeeper-token", token = win.term?));
    Some(text)
}

/// The state of the most up-to-date live server.
fn newest_server(sim: &dyn Simulation) -> Option<Inspection> {
    let live = sim.topology().servers().filter(|&server| !sim.node(server).is_down());
    live.map(|server| sim.inspect(server))
        .max_by_key(|server| server.coordination.as_ref().and_then(CoordinationState::zxid))
}

/// The owners of the znodes that `server` has, lowest sequence number first.
fn queue(server: &Inspection) -> Option<&[ProcessId]> {
    if let CoordinationState::Queue { owners, .. } = server.coordination.as_ref()? { Some(owners) } else { None }
}

/// The clients queued behind the leader.
fn queued_behind(sim: &dyn Simulation, leader: ProcessId) -> Option<Vec<ProcessId>> {
    let server = newest_server(sim)?;
    Some(queue(&server)?.iter().copied().skip_while(|&client| client != leader).skip(1).collect())
}

/// Describes the steps between the deletion of the last leader's znode and its successor taking over.
fn handover(sim: &dyn Simulation) -> Option<String> {
    let tenure = sim.facts().tenures().last()?;
    let server = newest_server(sim)?;
    let previous = tenure.process;
    if server.log.iter().any(|znode| Some(znode.term) == tenure.term) {
        return None;
    }
    let Some(&node) = queue(&server)?.first() else { return Some(t!("zookeeper-handover-empty").into()) };
    if !sim.node(node).is_up() {
        return Some(t!("zookeeper-handover-stopped", node));
    }
    let is_watching = !sim.inspect(node).waits_for.is_empty();
    let was_notified = || {
        recent_events(sim).any(|event| event.process == node && matches!(event.note(), Some(Note::WatchFired { .. })))
    };
    let has_expired = || recent_events(sim).any(|event| matches!(event.note(), Some(Note::SessionExpired { .. })));
    Some(match is_watching {
        true if !sim.node(previous).is_up() && has_expired() => {
            t!("zookeeper-handover-expired", node, previous)
        }
        true => t!("zookeeper-handover-deleted", node, previous),
        false if was_notified() => t!("zookeeper-handover-listing", node),
        false => t!("zookeeper-handover-first", node, previous),
    })
}

/// Names the leader whose session has expired without its knowledge.
fn split_brain(sim: &dyn Simulation, leaders: &[ProcessId]) -> Option<String> {
    let server = newest_server(sim)?;
    let CoordinationState::Queue { sessions, .. } = server.coordination? else { return None };
    let has_expired = |&leader: &ProcessId| matches!(sim.inspect(leader).coordination, Some(CoordinationState::Session { id: Some(id), .. }) if !sessions.contains(&id));
    let node = leaders.iter().copied().find(has_expired)?;
    Some(match sim.node(node).status() {
        Status::Paused => t!("zookeeper-split-brain-paused", node),
        _ => t!("zookeeper-split-brain", node),
    })
}

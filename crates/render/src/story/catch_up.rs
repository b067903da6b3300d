//! Finds the log replication that is still to come when a figure would otherwise end.

use super::scan::{KeyEvent, KeyEventKind};
use conclave_engine::playback::player::Player;
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{CoordinationState, Micros, ProcessId, Simulation};

/// Logs that haven't changed for this many simulation steps per node are taken to be stuck.
const MAX_IDLE_STEPS_PER_NODE: usize = 400;

/// How far one node's log has come.
#[derive(PartialEq, Eq)]
struct Progress {
    length: usize,
    committed: usize,
    /// The term of the last entry, unless that entry is committed.
    pending_term: Option<Term>,
    is_in_sync: bool,
}

/// The first and the last change that the logs need to match the leader's. `player` plays on to `limit` at most.
pub fn remaining_replication(player: &mut Player, limit: Micros) -> Vec<KeyEvent> {
    let (mut logs, mut changes, mut idle_steps) = (reachable_logs(player.sim()), Vec::new(), 0);
    while !have_caught_up(&logs) && idle_steps < MAX_IDLE_STEPS_PER_NODE * logs.len() {
        player.step();
        let current = reachable_logs(player.sim());
        if player.now() > limit || current.len() != logs.len() {
            break;
        }
        idle_steps += 1;
        if current != logs {
            changes.truncate(1);
            changes.push(KeyEvent { at: player.now(), kind: KeyEventKind::Other });
            (logs, idle_steps) = (current, 0);
        }
    }
    changes
}

fn have_caught_up(logs: &[Progress]) -> bool {
    logs.iter().all(|log| *log == logs[0] && log.committed == log.length)
}

/// The logs of the running nodes that the leader can reach. Empty without a leader.
fn reachable_logs(sim: &dyn Simulation) -> Vec<Progress> {
    let Some(leader) = sim.leader() else { return Vec::new() };
    let controller = sim.service_record();
    let progress = |node: ProcessId| {
        let log = sim.node(node).log()?;
        let after_gap = (log.committed_len()..log.committed_end()).filter_map(|position| log.get(position));
        Some(Progress {
            length: log.len(),
            committed: log.committed_len() + after_gap.filter(|entry| entry.is_committed).count(),
            pending_term: log.last().filter(|entry| !entry.is_committed).and_then(|entry| entry.term),
            is_in_sync: matches!(&controller, Some(CoordinationState::Partition { in_sync, .. }) if in_sync.contains(&node)),
        })
    };
    sim.nodes_where(|node| node.hears(leader)).nodes().filter_map(progress).collect()
}

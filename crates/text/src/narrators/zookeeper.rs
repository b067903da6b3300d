//! Says why a client of the ZooKeeper recipe leads, and which clients are queued behind it.

use super::win::note;
use super::{Narrator, Win};
use crate::t;
use conclave_engine::sim::{DisplayValue, Inspection, ProcessId, Simulation, Status};

pub fn narrator() -> Narrator {
    Narrator { queue: queued_behind, ..Narrator::new(win_reason) }
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    let node = win.node;
    let client = win.sim.inspect(node);
    let DisplayValue::Text(name) = row_value(&client, "znode")? else { return None };
    let sequence: u64 = name.rsplit('_').next()?.parse().ok()?;
    let own_events = win.earlier_events().filter(|event| event.process == node);
    let deleted =
        own_events.take_while(|event| note(event, "entered").is_none()).find_map(|event| note(event, "watch_fired"));
    Some(match deleted {
        Some([deleted, ..]) => t!("zookeeper-won-after-watch", node, sequence, deleted),
        None => t!("zookeeper-won", node, sequence),
    })
}

/// The clients queued behind the leader, according to the most up-to-date live server.
fn queued_behind(sim: &dyn Simulation, leader: ProcessId) -> Option<Vec<ProcessId>> {
    let kernel = sim.kernel();
    let servers = usize::from(kernel.topology.nodes)..kernel.topology.process_count();
    let up = servers.filter(|&slot| kernel.statuses[slot] != Status::Down);
    let read_queue = |slot| {
        let server = sim.inspect(kernel.topology.process_at(slot));
        match (row_value(&server, "zxid")?, row_value(&server, "queue")?) {
            (DisplayValue::Number(zxid), DisplayValue::Processes(queue)) => Some((*zxid, queue.clone())),
            _ => None,
        }
    };
    let (_, queue) = up.filter_map(read_queue).max_by_key(|(zxid, _)| *zxid)?;
    let position = queue.iter().position(|&client| client == leader).unwrap_or(queue.len());
    Some(queue.into_iter().skip(position + 1).collect())
}

fn row_value<'a>(inspection: &'a Inspection, id: &str) -> Option<&'a DisplayValue> {
    inspection.rows.iter().find(|row| row.id == id).map(|row| &row.value)
}

//! Times the pause in the fencing demonstration, and predicts whether resuming the paused leader has a visible effect.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Micros, ProcessId, SECOND, Simulation, StoreMessage, Target, WorkerStage};
use conclave_text::repeated_write;

/// How much longer than one cycle of the workload to wait for a write. This covers a lost message and its retry.
const WAIT_MARGIN: Micros = 2 * SECOND;
/// The maximum number of simulation steps to wait for the leader's next write. This bounds the work in a run with very
/// many events.
const MAX_STEPS: usize = 20_000;

/// Whether `node` has decided on its next write but hasn't sent it. A write that only marks a scheduler job as finished
/// doesn't count, because it can't conflict with another leader's work.
pub(crate) fn is_about_to_write(sim: &dyn Simulation, node: ProcessId) -> bool {
    let kernel = sim.kernel();
    matches!(kernel.workers[kernel.topology.slot(node)].stage, WorkerStage::Processing { finishes: false, .. })
}

/// Plays on until `leader` is about to write to the store, so that pausing it now holds that write back. Returns false
/// if the leader loses its role first or stops writing.
pub fn advance_to_next_write(player: &mut Player, leader: ProcessId) -> bool {
    let workload = player.sim().kernel().workload;
    let deadline = player.now() + workload.interval + 2 * workload.duration + WAIT_MARGIN;
    for _ in 0..MAX_STEPS {
        let sim = player.sim();
        if is_about_to_write(sim, leader) {
            return true;
        }
        if sim.kernel().resolve(Target::Leader) != Some(leader) || sim.next_event_at().is_none_or(|at| at > deadline) {
            break;
        }
        player.step();
    }
    false
}

/// Whether the paused `node` holds a write that repeats its successor's work, and would corrupt the store or be rejected
/// if the node resumed now.
pub(crate) fn holds_stale_write(sim: &dyn Simulation, node: ProcessId) -> bool {
    let kernel = sim.kernel();
    let worker = kernel.workers[kernel.topology.slot(node)];
    let WorkerStage::Processing { number, finishes } = worker.stage else { return false };
    let mut store = kernel.store.clone();
    let write = StoreMessage::Write { request: worker.request + 1, token: worker.token, number, finishes };
    store.receive(kernel.now, node, write);
    let (before, after) = (kernel.store.stats, store.stats);
    let has_effect = after.corrupted > before.corrupted || after.rejected > before.rejected;
    let is_repeat = store.ledger.back().is_some_and(|write| repeated_write(kernel, write).is_some());
    has_effect && is_repeat && !kernel.network.is_cut(node, ProcessId::Store)
}

//! Times the pause in the fencing demonstration, and predicts whether resuming the paused leader has a visible effect.

use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Micros, ProcessId, SECOND, Simulation};
use conclave_text::repeated_write;

/// How much longer than one cycle of the workload to wait for a write. This covers a lost message and its retry.
const WAIT_MARGIN: Micros = 2 * SECOND;
/// The maximum number of simulation steps to wait for the leader's next write. This bounds the work in a run with very
/// many events.
const MAX_STEPS: usize = 20_000;

/// Plays on until `leader` is about to write to the store, so that pausing it now holds that write back. Returns false
/// if the leader loses its role first or stops writing.
pub fn advance_to_next_write(player: &mut Player, leader: ProcessId) -> bool {
    let workload = player.sim().workload();
    let deadline = player.now() + workload.interval + 2 * workload.duration + WAIT_MARGIN;
    for _ in 0..MAX_STEPS {
        let sim = player.sim();
        if sim.node(leader).work().is_about_to_write() {
            return true;
        }
        if sim.leader() != Some(leader) || sim.next_event_at().is_none_or(|at| at > deadline) {
            break;
        }
        player.step();
    }
    false
}

/// Whether the paused `node` holds a write that repeats its successor's work, and would corrupt the store or be rejected
/// if the node resumed now.
pub fn holds_stale_write(sim: &dyn Simulation, node: ProcessId) -> bool {
    let Some(write) = sim.node(node).work().next_write() else { return false };
    let mut store = sim.store().clone();
    store.receive(sim.now(), node, write);
    let before = sim.store().stats;
    let after = store.stats;
    let has_effect = after.corrupted > before.corrupted || after.rejected > before.rejected;
    let is_repeat = store.ledger.back().is_some_and(|write| repeated_write(sim, write).is_some());
    has_effect && is_repeat && !sim.network().is_cut(node, ProcessId::Store)
}

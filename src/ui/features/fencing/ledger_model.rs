//! The data that the ledger displays, extracted from a simulation.

use conclave_engine::sim::cluster::term_and_role::FencingToken;
use conclave_engine::sim::{Job, LedgerEntry, Micros, ProcessId, Simulation, WriteStats};
use conclave_render::model::{WorkStatus, work_statuses};
use conclave_text::messages;

/// Maximum number of writes listed, newest first.
const MAX_ROWS: usize = 40;

#[derive(Clone, PartialEq)]
pub struct LedgerModel {
    pub workload: Job,
    pub is_fenced: bool,
    /// Whether the token check has a deliberate bug.
    pub is_faulty: bool,
    /// Whether the election gives leaders the tokens that they write with.
    pub has_tokens: bool,
    pub highest: Option<FencingToken>,
    pub rows: Vec<LedgerEntry>,
    /// What became of each write in `rows`, such as done, abandoned or duplicated by another leader.
    pub work_statuses: Vec<WorkStatus>,
    pub stats: WriteStats,
    pub last_corruption: Option<LedgerEntry>,
    pub fencing_summary: &'static str,
    pub is_up: bool,
    /// Whether several nodes act as leader and nothing stops the stale leader from writing to the store.
    pub is_exposed: bool,
    /// The stale leader that overlapped longest with its successor, and the length of the overlap.
    pub stale_leader: Option<(ProcessId, Micros)>,
}

impl LedgerModel {
    pub fn from_sim(sim: &dyn Simulation) -> LedgerModel {
        let store = sim.store();
        let rows: Vec<LedgerEntry> = store.ledger.iter().rev().take(MAX_ROWS).copied().collect();
        LedgerModel {
            workload: sim.workload().job,
            is_fenced: sim.is_store_fenced(),
            is_faulty: store.config.fencing.is_faulty(),
            has_tokens: sim.election_issues_tokens() && !sim.store_issues_tokens(),
            highest: store.highest_token,
            work_statuses: work_statuses(sim.workload().job, &rows),
            rows,
            stats: store.stats,
            last_corruption: store.last_corruption,
            fencing_summary: messages::store_writes::describe_fencing(sim),
            is_up: sim.node(ProcessId::Store).is_up(),
            is_exposed: sim.facts().has_rival_claims() && !sim.is_store_fenced(),
            stale_leader: longest_stale_leader(sim),
        }
    }
}

fn longest_stale_leader(sim: &dyn Simulation) -> Option<(ProcessId, Micros)> {
    let overlaps = sim.facts().stale_times().map(|(tenure, duration)| (duration, tenure.process));
    overlaps.filter(|&(duration, _)| duration > 0).max().map(|(duration, process)| (process, duration))
}

//! Captures what the stage shows of the external store: the latest work, and the verdict that matters most.

use super::state::tenure_color;
use conclave_engine::sim::cluster::term_and_role::{FencingToken, Term};
use conclave_engine::sim::{FencingMode, Job, LedgerEntry, ProcessId, Simulation, Status, WriteOutcome};

/// The most seats, job runs or offsets that the store draws.
pub(super) const MAX_ITEMS: u64 = 9;
/// The verdict on a rejected or corrupting write stays until this many writes have followed it, or until the next
/// leader writes.
const NOTABLE_FOR_WRITES: usize = 16;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct StoreState {
    pub job: Job,
    pub status: Status,
    pub highest_token: Option<FencingToken>,
    pub has_tokens: bool,
    pub is_fencing: bool,
    /// A recent write that was rejected or did damage, or else the last write.
    pub verdict: Option<LedgerEntry>,
    /// The writes that were applied to the latest items and to the verdict's item, oldest first, with their colors.
    pub applied: Vec<(LedgerEntry, Option<Term>)>,
}

impl StoreState {
    /// `None` if leaders have no workload.
    pub fn from_sim(sim: &dyn Simulation) -> Option<StoreState> {
        if !sim.has_workload() {
            return None;
        }
        let store = sim.store();
        let since = sim.facts().tenures().last().map_or(0, |tenure| tenure.from);
        let recent = || store.ledger.iter().rev().take(NOTABLE_FOR_WRITES).take_while(move |write| write.at >= since);
        // A conflict names the damage, so it outranks a later write that is merely stale.
        let verdict = match recent().find(|write| is_notable(write)) {
            Some(write) if write.outcome == WriteOutcome::Stale => {
                recent().find(|other| other.conflict.is_some()).or(Some(write))
            }
            notable => notable.or(store.ledger.back()),
        };
        let applied = store
            .ledger
            .iter()
            .filter(|write| !matches!(write.outcome, WriteOutcome::Rejected | WriteOutcome::Duplicate));
        let latest = applied.clone().map(|write| write.number).max().unwrap_or(0);
        let is_shown = |write: &&LedgerEntry| {
            write.number + MAX_ITEMS > latest || verdict.is_some_and(|verdict| verdict.number == write.number)
        };
        Some(StoreState {
            job: sim.workload().job,
            status: sim.node(ProcessId::Store).status(),
            highest_token: store.highest_token,
            has_tokens: sim.leaders_have_tokens() || store.highest_token.is_some(),
            is_fencing: store.config.fencing != FencingMode::Off,
            verdict: verdict.copied(),
            applied: applied
                .filter(is_shown)
                .map(|write| (*write, tenure_color(sim, write.writer, write.at)))
                .collect(),
        })
    }

    /// The verdict's write, if it was rejected or did damage.
    pub fn notable_write(&self) -> Option<&LedgerEntry> {
        self.verdict.as_ref().filter(|write| is_notable(write))
    }
}

fn is_notable(write: &LedgerEntry) -> bool {
    !matches!(write.outcome, WriteOutcome::Accepted | WriteOutcome::Duplicate)
}

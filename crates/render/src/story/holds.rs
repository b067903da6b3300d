//! The moments at which Play stops by itself: the first damage, the first rejected write, the first violation, the
//! choice of a value, and a leader that the user has left paused before a write.

use conclave_engine::playback::Allowance;
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{Fault, Flight, Initiator, ProcessId, Simulation, Verdict};

/// Bounds the search for the conflict that follows a stale write.
const MAX_LOOKAHEAD_STEPS: usize = 5_000;
/// How many seats, jobs or offsets a paused leader may fall behind. The store remembers only its latest 256 writes, and
/// a replay needs some of those too.
const MAX_ITEMS_BEHIND: u64 = 64;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hold {
    Damage,
    Rejection,
    Violation,
    /// Single-decree Paxos has chosen its value.
    Decision,
    /// If the run went on, the store would forget the work that a paused leader is about to repeat.
    OverdueWrite,
    /// One of the times that were passed to `ElectionPacer::pausing_at`.
    Planned,
}

/// What has happened in a run so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Outcomes {
    is_corrupted: bool,
    has_conflict: bool,
    has_rejection: bool,
    has_violation: bool,
    has_decision: bool,
    has_overdue_write: bool,
}

impl Outcomes {
    pub fn of(sim: &dyn Simulation) -> Outcomes {
        let stats = &sim.store().stats;
        Outcomes {
            is_corrupted: stats.corrupted > 0,
            has_conflict: stats.conflicts() > 0,
            has_rejection: stats.rejected > 0,
            has_overdue_write: stats.corrupted + stats.rejected == 0 && items_behind(sim) >= Some(MAX_ITEMS_BEHIND),
            has_violation: sim.invariants().iter().any(|status| matches!(status.verdict, Verdict::Violated(_))),
            has_decision: !sim.elects_leader()
                && sim.inspect(ProcessId::Node(1)).acceptor.is_some_and(|acceptor| acceptor.truly_chosen.is_some()),
        }
    }

    /// The reason to stop, if `player` has just reached a key moment. `self` describes the run one step earlier.
    pub fn hold(self, player: &mut Player) -> Option<Hold> {
        let now = Outcomes::of(player.sim());
        if now.has_violation && !self.has_violation {
            return Some(Hold::Violation);
        }
        if now.has_decision && !self.has_decision {
            return Some(Hold::Decision);
        }
        if now.has_rejection && !self.has_rejection {
            return Some(Hold::Rejection);
        }
        if now.has_overdue_write && !self.has_overdue_write && !player.has_pending_actions() {
            return Some(Hold::OverdueWrite);
        }
        let is_first_conflict = now.has_conflict && !self.has_conflict;
        let is_first_stale_write = now.is_corrupted && !self.is_corrupted;
        (is_first_conflict || is_first_stale_write && !is_conflict_coming(player)).then_some(Hold::Damage)
    }
}

/// How far the store has moved past the write that the user's last action, a pause, is holding back.
fn items_behind(sim: &dyn Simulation) -> Option<u64> {
    let latest = sim.store().ledger.back()?.number;
    let action = sim.history().actions.iter().rfind(|action| action.initiator == Initiator::User)?;
    let paused = action.target.filter(|_| matches!(action.fault, Fault::Pause(_)))?;
    latest.checked_sub(sim.node(paused).work().task()?)
}

/// Whether the leaders' next writes conflict. A stale write often does no visible harm until the new leader repeats it.
fn is_conflict_coming(player: &mut Player) -> bool {
    let sim = player.sim();
    let cycle = sim.workload().interval + 2 * sim.workload().duration + 4 * sim.network().config.latency.1;
    let from = player.moment();
    let end = Moment { at: sim.now() + cycle, steps: u64::MAX };
    let mut scout = player.scout(from);
    for _ in 0..MAX_LOOKAHEAD_STEPS {
        if Outcomes::of(scout.sim()).has_conflict {
            return true;
        }
        if scout.step_within(end, &mut { Allowance::UNLIMITED }).is_none() {
            break;
        }
    }
    false
}

/// Whether a replaced leader's write is on its way to a store that has neither rejected nor been damaged by one yet.
pub(super) fn is_first_stale_write_in_flight(sim: &dyn Simulation) -> bool {
    let Some(latest) = sim.facts().tenures().last() else { return false };
    let is_stale_write = |flight: &Flight| {
        let is_write = flight.message.to == ProcessId::Store && flight.shape == Shape::Write;
        is_write && flight.message.from != latest.process
    };
    sim.store().stats.conflicts() + sim.store().stats.rejected == 0 && sim.messages_in_flight().any(is_stale_write)
}

//! Blames the faults that keep nodes from acknowledging a running leader's writes.

use super::breaks::{breaks_since, repairs_since, stopping};
use super::{Faults, tenure_start};
use crate::accounts::stall::WriteStall;
use crate::sim::facts::Writability;
use crate::sim::journal::Effect;
use crate::sim::{CommitRule, Fault, NodeSet, ProcessId, Simulation};

/// The faults behind each absent node, or else the action that has just changed what a commit needs.
pub fn faults(sim: &dyn Simulation, leader: ProcessId, lack: Writability) -> Faults {
    let mut faults = Faults::default();
    for node in lack.absent.nodes() {
        faults.merge(&behind_absence(sim, leader, node));
    }
    if faults.is_empty() || matches!(lack.rule, CommitRule::Handover(_)) || is_setting_change(sim) {
        faults.merge(&Faults::of(&sim.current_action()));
    }
    faults
}

fn is_setting_change(sim: &dyn Simulation) -> bool {
    sim.current_action().is_some_and(|it| matches!(it.action.fault, Fault::ChangeSetting(..)))
}

/// The first kind of fault that explains it, starting with the most direct.
pub fn behind_absence(sim: &dyn Simulation, leader: ProcessId, node: ProcessId) -> Faults {
    let now = sim.now();
    let losses = |peer| {
        Faults::of([(peer, node), (node, peer)].iter().flat_map(|&(a, b)| sim.kernel().cause_of_total_loss(a, b)))
    };
    let breaks = |peer, since| breaks_since(sim, since, &|a, b| [(a, b), (b, a)].contains(&(peer, node)));
    // A follower that falls behind is taken out of the ISR.
    let delays = |peer| {
        let both_ways = [(peer, node), (node, peer)].into_iter().flat_map(|(a, b)| sim.journal().impairments(a, b));
        let slowing = both_ways.filter(|it| matches!(it.effect, Effect::Delayed | Effect::SlowDisk) && it.until > now);
        let lost = sim.journal().losses_since(now.saturating_sub(sim.failover_rules().longest_timeout()));
        let lost =
            lost.filter(|it| [[peer, node], [node, peer]].contains(&[it.flight.message.from, it.flight.message.to]));
        Faults::of(slowing.flat_map(|it| &it.fault).chain(lost.flat_map(|it| &it.fault)))
    };
    let service = sim.topology().servers().next().unwrap_or(leader);
    let suspects = [
        stopping(sim, node),
        breaks(leader, now),
        losses(leader),
        breaks(service, now),
        losses(service),
        delays(leader),
        delays(service),
        // A node that is back can still be out of sync.
        breaks(node, tenure_start(sim, leader)),
    ];
    suspects.into_iter().find(|faults| !faults.is_empty()).unwrap_or_default()
}

/// The actions that have brought back the `returned` nodes.
pub fn repairs(sim: &dyn Simulation, stall: &WriteStall, returned: NodeSet) -> Faults {
    let is_returned = |process: ProcessId| process.is_node() && returned.contains(process);
    let mut repairs = repairs_since(sim, stall.began.at, &|from, to| is_returned(from) || is_returned(to));
    repairs.merge(&Faults::of(stall.faults.all().iter().filter_map(|fault| sim.journal().reversal_of(fault))));
    repairs
}

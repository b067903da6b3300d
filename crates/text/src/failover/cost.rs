//! The row that says what a failover cost. The gravest fact is its title.

use super::{Row, RowKind, Teller};
use crate::formatting::{format_bytes, format_duration, format_node_set, printed_span};
use crate::region_loss::describe_write_latency;
use crate::step_down::describe_cause;
use crate::store_damage::{describe_damage, describe_rejection};
use crate::{system, t};
use conclave_engine::accounts::failover::{Cost, Faults, PhaseKind};
use conclave_engine::sim::Micros;

impl Teller<'_> {
    pub(super) fn cost(&self) -> Option<Row> {
        let cost = self.sim.accounts().cost(self.failover);
        let mut facts = self.describe_losses(&cost);
        let system = system::cost(self.sim, self.failover);
        facts.extend(system.damage);
        if cost.corrupting_writes > 0 {
            facts.push(t!("failover-cost-corrupted").into());
            facts.extend(cost.corruption.iter().flat_map(|write| describe_damage(self.sim, write)));
        }
        let has_rival = cost.lingering.is_some_and(|old| old.until.is_none())
            || self.failover.other_winners.iter().any(|other| self.sim.node(other.node).is_leader());
        let is_split = has_rival && self.sim.facts().has_split_brain();
        let is_alarming = !facts.is_empty() || is_split;
        let mark = self.failover.ended.or(is_alarming.then_some(self.failover.began))?;
        if let Some(write) = cost.rejection.filter(|_| !is_alarming) {
            // A token protects only the store.
            facts.extend((!self.sim.workload().calls_billing()).then(|| t!("failover-cost-fenced").into()));
            facts.extend(describe_rejection(self.words, self.sim, &write));
        }
        if is_split {
            facts.push(t!("failover-cost-split-brain").into());
        }
        let is_routine = facts.is_empty() && cost.overwritten.is_none();
        let after_title = facts.len().max(1);
        facts.extend(self.describe_outage(&cost));
        facts.extend(system.outage);
        if facts.is_empty() {
            facts.push(self.describe_overlap(&cost).unwrap_or_else(|| t!("failover-cost-no-outage").into()));
        }
        if !self.failover.other_winners.is_empty() {
            let mut faults = Faults::default();
            self.failover.other_winners.iter().for_each(|other| faults.merge(&other.faults));
            let nodes = format_node_set(
                self.failover.other_winners.iter().map(|other| other.node).chain(self.failover.winner()).collect(),
            );
            facts.insert(after_title, self.because_of(&faults, &t!("failover-cost-other-winners", nodes)));
        }
        facts.extend(cost.overwritten.map(|entries| match entries.first {
            Some(first) => t!(
                "failover-cost-overwritten",
                node = entries.node,
                count = entries.count,
                first,
                last = first + entries.count - 1
            ),
            None => t!("failover-cost-discarded", node = entries.node, count = entries.count),
        }));
        facts.extend(self.describe_old_leader(&cost));
        facts.extend(self.describe_skew(&self.failover.countdown.deadline_skewed_by));
        if self.sim.facts().last_fault_at() <= mark.at {
            facts.extend(describe_write_latency(self.sim));
        }
        if let Some(promotion) = cost.promotion.filter(|promotion| !promotion.loses_writes() && cost.lost_writes == 0) {
            facts.push(t!(
                "failover-cost-nothing-lost",
                node = promotion.winner.node,
                synchronous = promotion.winner.is_synchronous
            ));
        }
        let title = facts.remove(0).trim_end_matches('.').to_owned();
        Some(Row { is_alarming, is_routine, ..Row::new(RowKind::Cost, Some(mark), title, facts) })
    }

    fn describe_losses(&self, cost: &Cost) -> Vec<String> {
        let mut facts = Vec::new();
        if cost.lost_writes > 0 {
            facts.push(t!("headline-acknowledged-writes-lost", count = cost.lost_writes));
        }
        if let Some(promotion) = cost.lossy_promotion() {
            let node = promotion.winner.node;
            facts.push(t!("failover-cost-lost").into());
            if promotion.unreplicated > 0 {
                facts.push(t!(
                    "failover-cost-unreplicated",
                    node,
                    leader = promotion.previous,
                    time = format_duration(promotion.unreplicated)
                ));
            }
            if promotion.wrote_during_demotion {
                facts.push(t!("failover-cost-patroni-demotion", leader = promotion.previous));
            }
            if promotion.winner.is_diverged() {
                facts.push(t!("failover-cost-patroni-diverged", node, leader = promotion.previous));
            }
            if promotion.earlier_unreplicated > 0 {
                facts.push(t!(
                    "failover-cost-patroni-earlier",
                    node,
                    time = format_duration(promotion.earlier_unreplicated)
                ));
            }
            if promotion.lost_bytes > 0 {
                facts.push(t!("failover-cost-lag", node, lag = format_bytes(promotion.lost_bytes)));
            }
        }
        facts
    }

    fn describe_outage(&self, cost: &Cost) -> Option<String> {
        let ended = self.failover.ended?;
        let phases = self.sim.accounts().phases_from(self.failover, self.failover.began.at);
        let outage = phases.iter().filter(|phase| phase.kind != PhaseKind::StillLeading);
        // Round as the phases do, so that the printed figures add up.
        let time = format_duration(outage.map(|phase| printed_span(phase.from, phase.until)).sum());
        if phases.iter().rposition(|phase| phase.kind == PhaseKind::StillLeading) == Some(0) {
            Some(t!("failover-cost-late-outage", time))
        } else if cost.outage > 0 {
            Some(t!("failover-cost-outage", time, has_quorums = self.sim.has_node_quorums()))
        } else {
            let time = printed_span(ended.at - cost.without_replicas, ended.at);
            (time > 0).then(|| t!("failover-cost-outage", time = format_duration(time), has_quorums = true))
        }
    }

    /// When the overlap that began with the win ended. Either leader may have stepped down.
    fn overlap_end(&self) -> Option<Micros> {
        let from = self.failover.win.as_ref()?.mark.at;
        self.sim.facts().overlaps().all().iter().rfind(|it| it.from <= from)?.until.filter(|&end| end >= from)
    }

    /// For how long there were two leaders, once that is over.
    fn describe_overlap(&self, cost: &Cost) -> Option<String> {
        let lingered = || {
            let until = cost.lingering?.until.into_iter().chain(self.overlap_end()).min()?;
            Some((self.failover.win.as_ref()?.mark.at, until))
        };
        let end = self.failover.period().until.unwrap_or(self.sim.now());
        let time = match cost.ended_overlap {
            // A reunion can take several rounds.
            Some(first) => {
                let rounds =
                    self.sim.facts().overlaps().all().iter().filter(|it| (first.from..=end).contains(&it.from));
                rounds.map(|it| printed_span(it.from, it.until.unwrap_or(self.sim.now()))).sum()
            }
            None => lingered().map(|(from, until)| printed_span(from, until))?,
        };
        Some(t!("failover-cost-overlap", time = format_duration(time)))
    }

    fn describe_old_leader(&self, cost: &Cost) -> Option<String> {
        if cost.ended_overlap.is_some() {
            return self.describe_overlap(cost).filter(|_| cost.outage > 0);
        }
        let Some(tenure) = cost.lingering else {
            let step_down = cost.step_down.filter(|_| !cost.gave_up && !self.has_noticed_itself())?;
            let reason = describe_cause(self.words, self.sim, step_down.cause);
            return Some(t!("headline-stepped-down", node = step_down.node, reason));
        };
        let leader = tenure.process;
        let Some(until) = tenure.until else {
            if self.overlap_end().is_some() && self.sim.node(leader).is_working() && !self.sim.has_terms() {
                return None;
            }
            let rejected_by = self.sim.inspect(leader).rejected_by;
            let state = match self.sim.node(leader) {
                node if !node.is_working() => "paused",
                node if node.awaits_retransmission() => "backoff",
                _ if self.sim.facts().can_write(leader) => "writing",
                _ if self.sim.has_workload() && self.sim.is_store_fenced() && !self.sim.has_node_quorums() => "fenced",
                _ if !rejected_by.is_empty() => "rejected",
                _ => "powerless",
            };
            return Some(t!("failover-cost-lingers", leader, state, nodes = format_node_set(rejected_by)));
        };
        let time = format_duration(printed_span(self.failover.win.as_ref()?.mark.at, until));
        Some(t!(
            "failover-cost-lingered",
            leader,
            time,
            reason = describe_cause(self.words, self.sim, cost.step_down?.cause)
        ))
    }
}

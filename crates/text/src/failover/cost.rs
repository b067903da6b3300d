//! Gathers the facts about what a failover cost.

use super::cost_facts::{CostFact, CostFacts};
use super::{Row, RowKind, Teller, messages_row};
use crate::formatting::{format_bytes, format_duration, format_node_set, printed_span};
use crate::lookup::sentence_case;
use crate::region_loss::describe_write_latency;
use crate::step_down::describe_cause;
use crate::store_damage::{describe_damage, describe_rejection};
use crate::writes::describe_margin;
use crate::{system, t};
use conclave_engine::accounts::WriteCost;
use conclave_engine::accounts::failover::{Cost, Faults, Mark, Overwritten, PhaseKind};
use conclave_engine::accounts::stall::WriteStall;
use conclave_engine::sim::{Micros, ProcessId, Promotion, Safeguard};

/// For how long no write could commit. `None` if writes were never blocked, or still are.
pub(super) fn describe_write_cost(cost: &WriteCost) -> Option<String> {
    if cost.continues {
        return Some(t!("failover-cost-writes-continue").into());
    }
    let time: Option<Micros> = cost.outages.iter().map(|it| Some(printed_span(it.from, it.until?))).sum();
    let outages = match cost.outages.len() {
        _ if cost.began_earlier => "earlier",
        1 => "one",
        _ => "several",
    };
    Some(t!("failover-cost-writes", time = format_duration(time.filter(|&time| time > 0)?), outages))
}

fn with_missed_runs(outage: Option<String>, count: u64) -> Option<String> {
    let missed = t!("failover-cost-missed-runs", count);
    match outage {
        _ if count == 0 => outage,
        Some(outage) => Some(t!("failover-cost-outage-and-missed", outage = outage.trim_end_matches('.'), missed)),
        None => Some(sentence_case(&missed) + "."),
    }
}

fn describe_overwritten(Overwritten { node, count, first, .. }: Overwritten) -> String {
    match first {
        Some(first) => t!("failover-cost-overwritten", node, count, first, last = first + count - 1),
        None => t!("failover-cost-discarded", node, count),
    }
}

fn describe_no_loss(promotion: &Promotion) -> String {
    let reason = if promotion.winner.is_synchronous {
        "synchronous"
    } else if promotion.has_final_wal {
        "shutdown"
    } else {
        "luck"
    };
    t!("failover-cost-nothing-lost", reason, node = promotion.winner.node, previous = promotion.previous)
}

impl Teller<'_> {
    /// An election's messages come after any harm. They take the place of its duration, which moves to Details.
    pub(super) fn cost_rows(&self) -> Vec<Row> {
        let rows = self.cost().unwrap_or_default();
        let (Some(cost), Some(mark)) = (self.sim.accounts().failover_messages(self.failover), self.failover.ended)
        else {
            return rows;
        };
        let (mut rows, routine): (Vec<Row>, Vec<Row>) = rows.into_iter().partition(|row| !row.is_routine);
        let mut messages = messages_row(self.words, &cost, mark);
        messages.more.extend(routine.iter().map(Row::with_details));
        if !rows.is_empty() {
            (messages.kind, messages.is_routine) = (RowKind::Impact, true);
        }
        rows.push(messages);
        rows
    }

    fn cost(&self) -> Option<Vec<Row>> {
        let accounts = self.sim.accounts();
        let cost = accounts.cost(self.failover);
        let scope = accounts.failover_scope(self.failover);
        let system = self.failover.previous.map(|_| system::cost(self.sim, scope, Some(self.failover)));
        let system = system.unwrap_or_default();
        let mut facts = CostFacts::default();
        facts.add(CostFact::Damage, self.describe_losses(&cost).into_iter().chain(system.damage));
        self.add_stale_leader(&cost, &mut facts);
        let is_alarming = facts.has(CostFact::is_alarming);
        let mark = self.settled(&cost).or(is_alarming.then(|| self.failover.ended.unwrap_or(self.failover.began)))?;
        facts.add(CostFact::Outage, with_missed_runs(self.describe_outage(&cost), cost.missed_runs));
        match accounts.stall_after(self.failover).map(|stall| (stall, stall.period().until)) {
            Some((stall, Some(end))) => {
                let margin = describe_margin(self.sim, stall.lack, true);
                let time = format_duration(printed_span(stall.began.at, end));
                facts.add(CostFact::Outage, [t!("failover-cost-stall", time, leader = stall.leader, margin)]);
            }
            Some(_) => facts.add(CostFact::OpenStall, [t!("failover-cost-stalled").into()]),
            None => {}
        }
        facts.add(CostFact::Delay, system.delays);
        if !facts.has(|_| true) {
            let overlap = self.describe_overlap(&cost);
            facts.add(CostFact::Outage, [overlap.unwrap_or_else(|| t!("failover-cost-no-outage").into())]);
        }
        facts.add(CostFact::OtherWinners, self.describe_other_winners());
        facts.add(CostFact::Overwritten, cost.overwritten.map(describe_overwritten));
        let has_ended = cost.ended_overlap.is_some() || cost.lingering.is_some_and(|old| old.until.is_some());
        facts.add(if has_ended { CostFact::Overlap } else { CostFact::OldLeader }, self.describe_old_leader(&cost));
        facts.add(CostFact::OldLeader, self.describe_skew(&self.failover.countdown.deadline_skewed_by));
        if self.sim.facts().last_fault_at() <= mark.at {
            facts.add(CostFact::Latency, describe_write_latency(self.sim));
        }
        let promotion = cost.promotion.filter(|promotion| !promotion.loses_writes() && cost.lost_writes == 0);
        facts.add(CostFact::NoLoss, promotion.as_ref().map(describe_no_loss));
        Some(facts.into_rows(mark))
    }

    /// What a replaced leader did to the store, or can still do.
    fn add_stale_leader(&self, cost: &Cost, facts: &mut CostFacts) {
        if cost.corrupting_writes > 0 {
            facts.add(CostFact::Damage, [t!("failover-cost-corrupted").into()]);
            facts.add(CostFact::Damage, cost.corruption.iter().flat_map(|write| describe_damage(self.sim, write)));
        }
        let has_rival = cost.lingering.is_some_and(|old| old.until.is_none())
            || cost.ended_overlap.is_some_and(|it| it.until.is_none() && self.failover.ended.is_some())
            || self.failover.other_winners.iter().any(|other| self.sim.node(other.node).is_leader());
        let is_latest = self.sim.accounts().failover_after(self.failover.began).is_none();
        if has_rival && is_latest && self.sim.facts().has_split_brain() {
            facts.add(CostFact::SplitBrain, [t!("failover-cost-split-brain").into()]);
        }
        if let Some(write) = cost.rejection.filter(|_| !facts.has(CostFact::is_alarming)) {
            // A token protects only the store.
            facts.add(
                CostFact::Fenced,
                (!self.sim.workload().calls_billing()).then(|| t!("failover-cost-fenced").into()),
            );
            facts.add(CostFact::Fenced, describe_rejection(self.words, self.sim, &write));
        }
    }

    fn describe_other_winners(&self) -> Option<String> {
        let others = Some(&self.failover.other_winners).filter(|others| !others.is_empty())?;
        let mut faults = Faults::default();
        others.iter().for_each(|other| faults.merge(&other.faults));
        let nodes = format_node_set(others.iter().map(|other| other.node).chain(self.failover.winner()).collect());
        Some(self.because_of(&faults, &t!("failover-cost-other-winners", nodes)))
    }

    /// The step since which the cost is known: the failover has ended, and writes have resumed or run into a stall.
    fn settled(&self, cost: &Cost) -> Option<Mark> {
        let ended = self.failover.ended?;
        let Some(writes) = cost.writes.as_ref().filter(|it| !it.outages.is_empty()) else { return Some(ended) };
        let stall = self.sim.accounts().stall_after(self.failover);
        let is_first = self.failover.previous.is_none();
        writes.resumed.or(stall.map(WriteStall::last_change)).or(is_first.then_some(ended)).map(|it| it.max(ended))
    }

    fn describe_losses(&self, cost: &Cost) -> Vec<String> {
        let mut facts = Vec::new();
        if cost.lost_writes > 0 {
            facts.push(t!("headline-acknowledged-writes-lost", count = cost.lost_writes));
        }
        if let Some(promotion) = cost.lossy_promotion() {
            let node = promotion.winner.node;
            facts.extend((cost.lost_writes == 0).then(|| t!("failover-cost-lost").into()));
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
        self.failover.ended?;
        if let Some(writes) = &cost.writes {
            return describe_write_cost(writes);
        }
        let phases = self.sim.accounts().phases_from(self.failover, self.failover.began.at);
        let outage = phases.iter().filter(|phase| phase.kind != PhaseKind::StillLeading);
        // Round as the phases do, so that the printed figures add up.
        let time = format_duration(outage.map(|phase| printed_span(phase.from, phase.until)).sum());
        if phases.iter().rposition(|phase| phase.kind == PhaseKind::StillLeading) == Some(0) {
            Some(t!("failover-cost-late-outage", time))
        } else {
            (cost.outage > 0).then(|| t!("failover-cost-outage", time))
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
                rounds.map(|it| Some(printed_span(it.from, it.until?))).sum::<Option<Micros>>()?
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
            return Some(self.describe_stale_leader(leader));
        };
        let time = format_duration(printed_span(self.failover.win.as_ref()?.mark.at, until));
        Some(t!(
            "failover-cost-lingered",
            leader,
            time,
            reason = describe_cause(self.words, self.sim, cost.step_down?.cause)
        ))
    }

    /// What a replaced leader that hasn't stepped down can still do.
    fn describe_stale_leader(&self, leader: ProcessId) -> String {
        let rejected_by = self.sim.inspect(leader).rejected_by;
        let state = match (self.sim.node(leader), self.sim.facts().safeguard_against(leader)) {
            (node, _) if !node.is_working() => "paused",
            (node, _) if node.awaits_retransmission() => "backoff",
            _ if self.sim.facts().can_write(leader) => "writing",
            (_, Some(Safeguard::UniqueKey)) => "unique",
            (_, Some(Safeguard::IdempotencyKey)) => "idempotent",
            (_, Some(Safeguard::FencingToken)) if !self.sim.has_node_quorums() => "fenced",
            _ if !rejected_by.is_empty() => "rejected",
            _ => "powerless",
        };
        t!("failover-cost-lingers", leader, state, nodes = format_node_set(rejected_by))
    }
}

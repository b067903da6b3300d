//! Tells a stall, in which the leader stays but no write can commit, in rows like those of a failover.

use super::cost::describe_write_cost;
use super::cost_facts::{CostFact, CostFacts};
use super::faults::FaultNamer;
use super::{Account, Row, RowKind};
use crate::formatting::{format_duration, format_node_set, printed_span};
use crate::lookup::{Words, sentence_case};
use crate::writes::describe_margin;
use crate::{system, t};
use conclave_engine::accounts::stall::{StallEnd, WayOut, WriteStall};
use conclave_engine::sim::facts::{Missing, Writability};
use conclave_engine::sim::journal::Mark;
use conclave_engine::sim::{CommitRule, Simulation};

/// Tells one of the stalls of `sim`, with the scenario's names.
pub fn tell_stall(words: &Words, sim: &dyn Simulation, stall: &WriteStall) -> Account {
    let teller = StallTeller { sim, stall, namer: FaultNamer { words, sim, leader: Some(stall.leader) } };
    let rows = [
        teller.cause(),
        stall.first_lack.map(|lack| teller.lack(lack, stall.began, true)),
        Some(teller.lack(stall.lack, stall.latest_lack(), stall.end.is_some())),
        Some(stall.end.as_ref().map_or_else(|| teller.outlook(), |end| teller.end(end))),
    ];
    let rows = rows.into_iter().flatten().chain(teller.cost().into_iter().flatten());
    let resumed = stall.end.as_ref().filter(|end| end.way != WayOut::Failover);
    let time = resumed.map(|end| format_duration(printed_span(stall.began.at, end.mark.at)));
    Account::new(sim, time.map(|time| t!("stall-outcome", time)), rows.collect())
}

struct StallTeller<'a> {
    sim: &'a dyn Simulation,
    stall: &'a WriteStall,
    namer: FaultNamer<'a>,
}

/// The catalogs' selector for what is missing. In a stall, only a handover can make that the leader.
fn kind(lack: Writability) -> &'static str {
    lack.missing.map_or("", Missing::id)
}

/// The selector for the rule that blocks the writes.
fn rule_kind(lack: Writability) -> &'static str {
    if lack.rule == CommitRule::AnyReplica { "any_replica" } else { kind(lack) }
}

impl StallTeller<'_> {
    fn cause(&self) -> Option<Row> {
        let title = self.namer.name(&self.stall.faults)?;
        let text = t!("stall-leader-stayed", leader = self.stall.leader, database = self.sim.replication().is_some());
        Some(Row::new(RowKind::Cause, Some(self.stall.began), title, vec![text]))
    }

    fn lack(&self, lack: Writability, mark: Mark, past: bool) -> Row {
        let title = sentence_case(&describe_margin(self.sim, lack, past));
        Row::new(RowKind::Lack, Some(mark), title, vec![t!("stall-rule", kind = rule_kind(lack))])
    }

    fn outlook(&self) -> Row {
        let lack = self.stall.lack;
        let can_shrink = lack.has >= lack.needs + lack.absent.len();
        let kind = match lack.rule {
            CommitRule::Standbys(_) if self.sim.replication().is_some_and(|it| it.is_strict) => "strict_standby",
            _ if lack.missing == Some(Missing::InSyncReplica) && !can_shrink => "last_replica",
            _ => rule_kind(lack),
        };
        let text = t!("stall-outlook", kind, nodes = format_node_set(lack.absent));
        Row::new(RowKind::Outlook, None, t!("stall-waiting").into(), vec![text])
    }

    fn end(&self, end: &StallEnd) -> Row {
        let (lack, leader) = (self.stall.lack, self.stall.leader);
        let repairs = self.namer.name(&end.repairs);
        let (title, text) = match end.way {
            WayOut::Returned(nodes) => (
                t!("stall-returned", kind = kind(lack), nodes = format_node_set(nodes), leader),
                repairs.map(|repairs| repairs + "."),
            ),
            WayOut::Dropped => (
                t!("stall-dropped", kind = kind(lack), nodes = format_node_set(lack.absent), leader),
                repairs.map(|repairs| t!("stall-after-repairs", repairs)).or_else(|| self.describe_drop(end)),
            ),
            WayOut::Reconfigured => {
                (repairs.unwrap_or_default(), Some(sentence_case(&describe_margin(self.sim, end.then, false)) + "."))
            }
            WayOut::Failover => (t!("stall-leader-lost").into(), None),
        };
        Row::new(RowKind::End, Some(end.mark), title, Vec::from_iter(text))
    }

    /// Why the leader stopped waiting, or what it has relied on since.
    fn describe_drop(&self, end: &StallEnd) -> Option<String> {
        let leader = self.stall.leader;
        Some(match (self.stall.lack.rule, end.then.rule) {
            (CommitRule::InSync { lagging, .. }, _) => {
                t!("stall-left-isr", leader, lagged = !(lagging & self.stall.lack.absent).is_empty())
            }
            (CommitRule::Standbys(_), CommitRule::Standbys(nodes)) => {
                t!("stall-new-standby", nodes = format_node_set(nodes))
            }
            (CommitRule::Standbys(_), _) => t!("stall-no-standby", leader),
            _ => return None,
        })
    }

    fn cost(&self) -> Option<Vec<Row>> {
        let mark = self.stall.end.as_ref()?.mark;
        let scope = self.sim.accounts().stall_scope(self.stall);
        let system = system::cost(self.sim, scope, None);
        let mut facts = CostFacts::default();
        facts.add(CostFact::Damage, system.damage);
        facts.add(CostFact::Outage, describe_write_cost(&self.sim.accounts().write_cost(scope)));
        facts.add(CostFact::Delay, system.delays);
        Some(facts.into_rows(mark))
    }
}

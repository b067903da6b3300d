//! Tells a fault that changed neither the leader nor writes: what was done, why it holds, and the margin left.

use super::earlier::failover_result;
use super::{Teller, Told, waiting_row};
use crate::failover::{Row, RowKind, result_row, service_name, was_leader};
use crate::formatting::{format_node_set, spell_count};
use crate::lookup::sentence_case;
use crate::t;
use conclave_engine::accounts::actions::{ActionKind, Basis, Challenge, Reach, Situation, Watch};
use conclave_engine::accounts::failover::Mark;
use conclave_engine::sim::{NodeSet, ProcessId};

impl Teller<'_> {
    pub(super) fn tell_survived(&self, watch: &Watch) -> Told {
        let situation = &self.account.situation;
        let Some(leader) = situation.leader else { return self.tell_leaderless() };
        let mut rows = vec![self.action_row(self.describe_reach(watch.reach, leader))];
        // After two faults, either may be behind a challenge.
        let is_own = !watch.is_sequel || self.account.kind() == ActionKind::Command;
        rows.extend(watch.challenge.filter(|_| is_own).map(|challenge| self.challenge_row(challenge, leader)));
        let mark = watch.settled.or(watch.challenge.map(|it| it.mark)).unwrap_or(self.account.began);
        let title = match situation.basis {
            _ if situation.can_commit == Some(false) => {
                let title = t!("answer-blocked", past = self.past);
                rows.push(Row::new(RowKind::Result, Some(mark), title, Vec::new()));
                return Told { title: None, result: t!("answer-result-blocked").into(), rows };
            }
            _ if watch.settled.is_none() => t!("answer-still-leads", leader, past = watch.is_over),
            Basis::Majority { has, total, .. } if has < total => {
                t!("answer-carries-on-with", past = self.past, leader, has, total)
            }
            _ => t!("answer-carries-on", past = self.past, leader),
        };
        if watch.settled.is_some() {
            rows.push(self.reason_row(watch, leader, mark));
            rows.extend(self.margin_row(situation, leader, mark));
        } else if watch.is_over {
            rows.push(Row::new(RowKind::Result, Some(mark), t!("answer-overtaken", leader), Vec::new()));
        } else {
            rows.push(self.wait_row(watch, leader));
        }
        let result = match rows.iter().find(|row| row.kind == RowKind::Detection) {
            _ if watch.settled.is_some() => t!("answer-result-survived", leader),
            challenge => format!("{}.", challenge.map_or(&title, |row| &row.title)),
        };
        Told { title: Some(title), result, rows }
    }

    /// Single-decree Paxos has no leader to lose. Elsewhere, another action at the same instant has begun a failover.
    fn tell_leaderless(&self) -> Told {
        let failover = self.sim.accounts().failover_after(self.account.began).or(self.sim.accounts().latest_failover());
        let (result, row) = match (failover, self.account.situation.basis) {
            (Some(failover), _) => (failover_result(failover), result_row(self.words, self.sim, failover)),
            (None, Basis::Majority { has, needs, total }) => {
                let title = t!("answer-group", is_enough = has >= needs);
                let text = t!("answer-group-size", has, needs, total);
                (title.clone(), Some(Row::new(RowKind::Result, Some(self.account.began), title, vec![text])))
            }
            (None, _) => (String::new(), None),
        };
        Told {
            title: None,
            result: result + ".",
            rows: [self.action_row(String::new())].into_iter().chain(row).collect(),
        }
    }

    /// What the action did to the links and nodes that the leader depends on.
    fn describe_reach(&self, reach: Reach, leader: ProcessId) -> String {
        let service = service_name(self.sim);
        if self.account.actions.all().iter().any(|it| it.action.fault.changes_members()) {
            return t!("answer-voters", past = self.past, nodes = format_node_set(self.account.situation.voters));
        }
        // A stall may have taken over the account of another node that stopped at the same time.
        let is_named = |&node: &ProcessId| self.account.actions.all().iter().any(|it| it.action.applies_to(node));
        let stopped: NodeSet = reach.stopped.nodes().filter(is_named).collect();
        match reach {
            _ if !reach.from_service.is_empty() => {
                t!("answer-cut-from-service", nodes = format_node_set(reach.from_service), service)
            }
            _ if !reach.from_leader.is_empty() => {
                t!("answer-cut-from-leader", leader, nodes = format_node_set(reach.from_leader))
            }
            Reach { cuts_store: true, .. } => {
                t!("answer-cut-from-store", leader, has_app = self.sim.facts().app().is_some())
            }
            _ if !stopped.is_empty()
                && !reach.stopped.nodes().any(|it| was_leader(self.sim, it, self.account.began.at)) =>
            {
                t!("answer-not-the-leader", nodes = format_node_set(stopped), count = stopped.len())
            }
            Reach { cuts_others: true, .. } => t!("answer-spares-leader", leader),
            _ => String::new(),
        }
    }

    fn challenge_row(&self, challenge: Challenge, leader: ProcessId) -> Row {
        let count = challenge.nodes.len();
        let text = match challenge.refusal {
            _ if challenge.is_hopeless => t!("answer-hopeless", count),
            Some((voter, reason)) => t!("answer-vote-refused", voter, reason = self.words.name("reason", reason.0)),
            None if challenge.has_returned => t!("answer-returned", count, leader),
            None => String::new(),
        };
        let title = t!("answer-challenged", nodes = format_node_set(challenge.nodes));
        Row::new(RowKind::Detection, Some(challenge.mark), title, vec![text])
    }

    fn wait_row(&self, watch: &Watch, leader: ProcessId) -> Row {
        if !watch.awaited.is_empty() {
            let title = t!("answer-awaits-timeout", nodes = format_node_set(watch.awaited));
            return waiting_row(title, t!("answer-may-campaign", count = watch.awaited.len(), leader));
        }
        let is_command = self.account.kind() == ActionKind::Command;
        waiting_row(t!("answer-awaits-effect").into(), t!("answer-may-depose", is_command, leader))
    }

    /// Why the leader stayed.
    fn reason_row(&self, watch: &Watch, leader: ProcessId, mark: Mark) -> Row {
        let service = self.service;
        let situation = &self.account.situation;
        let title = match situation.basis {
            Basis::Majority { .. } => t!("answer-kept-majority", leader),
            _ => t!("answer-kept", leader, service),
        };
        let is_in_time = self.account.kind() == ActionKind::Timing && watch.challenge.is_none();
        let text = match situation.basis {
            _ if is_in_time => t!("answer-in-time", service),
            Basis::Majority { needs, total, .. } => t!("answer-rule-majority", needs, total),
            Basis::InSync { isr, .. } => t!("answer-rule-isr", nodes = format_node_set(isr)),
            Basis::Standbys(nodes) => t!("answer-rule-standby", nodes = format_node_set(nodes)),
            Basis::Service => t!("answer-rule-service", service),
            Basis::HighestId => t!("answer-rule-highest-id").into(),
            Basis::Unstated => String::new(),
        };
        Row::new(RowKind::Result, Some(mark), title, vec![text])
    }

    /// How much more could fail, by the algorithm's own rule.
    fn margin_row(&self, situation: &Situation, leader: ProcessId, mark: Mark) -> Option<Row> {
        let past = self.past;
        let nodes = format_node_set(situation.successors);
        let room =
            |spare: usize, what: &str| t!("answer-room", spare, count = sentence_case(&spell_count(spare)), what);
        let (title, text) = match (situation.basis, situation.service) {
            (_, Some((has, total))) => {
                let needs = total / 2 + 1;
                let service = sentence_case(&service_name(self.sim));
                (
                    room(has.saturating_sub(needs), "member"),
                    t!("answer-margin-service", past, service, has, total, needs),
                )
            }
            (Basis::Majority { has, needs, .. }, _) => {
                let replicates = self.sim.replicates_writes();
                (room(has.saturating_sub(needs), "follower"), t!("answer-margin-majority", needs, replicates, leader))
            }
            (Basis::InSync { isr, minimum }, _) => {
                (room(isr.len().saturating_sub(minimum), "replica"), t!("answer-margin-isr", minimum))
            }
            (Basis::Unstated, _) => return None,
            _ if situation.successors.is_empty() => (t!("answer-no-successor", past), String::new()),
            (Basis::HighestId, _) => (t!("answer-next-in-line", past, nodes), t!("answer-margin-highest-id").into()),
            (Basis::Standbys(_), _) => (t!("answer-successors", past, nodes), t!("answer-margin-standby").into()),
            (Basis::Service, _) => (t!("answer-successors", past, nodes), String::new()),
        };
        Some(Row { is_routine: true, ..Row::new(RowKind::Margin, Some(mark), title, vec![text]) })
    }
}

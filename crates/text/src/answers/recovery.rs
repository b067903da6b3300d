//! Tells a repair: what was done, what the node learned, and what it fetched or discarded.

use super::{Teller, Told, format_values, waiting_row};
use crate::failover::{Row, RowKind, service_name};
use crate::formatting::format_node_set;
use crate::lookup::sentence_case;
use crate::step_down::describe_cause;
use crate::t;
use conclave_engine::accounts::actions::{ActionAccount, Recovery};
use conclave_engine::accounts::failover::Mark;
use conclave_engine::accounts::writes::{ClientStatus, StoredCopy, WriteTrail};
use conclave_engine::sim::{NodeSet, ShortText, Simulation};

/// The earlier writes whose copies on the returning nodes changed during a recovery.
struct Changes<'a> {
    trails: Vec<&'a WriteTrail>,
    nodes: NodeSet,
    last: Option<Mark>,
}

impl<'a> Changes<'a> {
    /// `changed` gives the step in which a copy changed.
    fn find(
        sim: &'a dyn Simulation,
        account: &ActionAccount,
        recovery: &Recovery,
        changed: fn(&StoredCopy) -> Option<Mark>,
    ) -> Changes<'a> {
        let mut changes = Changes { trails: Vec::new(), nodes: NodeSet::default(), last: None };
        let is_during = |&mark: &Mark| account.began <= mark && recovery.ended.is_none_or(|end| mark <= end);
        for trail in sim.accounts().writes().take_while(|trail| trail.sent < account.began) {
            for copy in trail.copies.iter().filter(|copy| recovery.nodes.contains(copy.node)) {
                let Some(mark) = changed(copy).filter(is_during) else { continue };
                if changes.trails.last().is_none_or(|last| last.request != trail.request) {
                    changes.trails.push(trail);
                }
                changes.nodes = changes.nodes | copy.node.into();
                changes.last = changes.last.max(Some(mark));
            }
        }
        changes
    }

    fn values(&self) -> String {
        format_values(&self.trails.iter().map(|trail| trail.value).collect::<Vec<ShortText>>())
    }
}

pub(super) fn discards_confirmed_write(sim: &dyn Simulation, account: &ActionAccount, recovery: &Recovery) -> bool {
    let discarded = Changes::find(sim, account, recovery, |copy| copy.discarded);
    discarded.trails.iter().any(|trail| trail.status(sim) == ClientStatus::Lost)
}

/// The nodes that can still get further.
fn pending(recovery: &Recovery) -> NodeSet {
    (recovery.searching | recovery.behind) - recovery.stranded
}

impl Teller<'_> {
    pub(super) fn tell_recovery(&self, recovery: &Recovery) -> Told {
        let discarded = Changes::find(self.sim, self.account, recovery, |copy| copy.discarded);
        let fetched = Changes::find(self.sim, self.account, recovery, |copy| Some(copy.stored));
        let nodes = format_node_set(recovery.nodes);
        let rows = [
            Some(self.action_row(String::new())),
            self.learned_row(recovery),
            self.discard_row(recovery, &discarded),
            self.catch_up_row(recovery, &fetched).filter(|row| !row.is_routine || self.account.harm.is_none()),
            self.leftover_row(recovery),
            self.stranded_row(recovery),
            self.recovery_wait(recovery),
        ];
        let pending = pending(recovery);
        let is_back = recovery.rejoined.is_some();
        let title = if is_back && !discarded.trails.is_empty() && discarded.nodes == recovery.nodes {
            Some(t!("answer-rejoined-and-discarded", nodes, values = discarded.values()))
        } else if is_back && recovery.behind.is_empty() {
            Some(t!("answer-rejoined", nodes))
        } else if pending.is_empty() && !recovery.stranded.is_empty() {
            Some(t!("answer-cannot-rejoin", past = self.past, nodes = format_node_set(recovery.stranded)))
        } else {
            let is_waiting = recovery.is_open() && self.account.situation.leader.is_some();
            is_waiting.then(|| t!("answer-not-back-yet", nodes = format_node_set(pending), count = pending.len()))
        };
        let result = match &title {
            _ if !discarded.trails.is_empty() => {
                t!("answer-result-discarded", values = discarded.values(), count = discarded.trails.len())
            }
            Some(title) => format!("{title}."),
            None => String::new(),
        };
        Told { title, result, rows: rows.into_iter().flatten().collect() }
    }

    fn learned_row(&self, recovery: &Recovery) -> Option<Row> {
        if let Some(step_down) = recovery.step_down {
            let mark = Mark { at: step_down.at, event: step_down.step };
            let title = if self.account.harm.is_some_and(|write| write.writer == step_down.node) {
                t!("answer-stepped-down-too-late", node = step_down.node)
            } else {
                t!("answer-stepped-down", node = step_down.node, after = self.after(mark))
            };
            let reason = sentence_case(&describe_cause(self.words, self.sim, step_down.cause)) + ".";
            return Some(Row::new(RowKind::Learned, Some(mark), title, vec![reason]));
        }
        let (mark, leader) = recovery.rejoined.zip(self.account.situation.leader)?;
        let others = Some(recovery.nodes - leader.into()).filter(|nodes| !nodes.is_empty())?;
        let service = self.service;
        let count = others.len();
        let title = t!("answer-found-leader", nodes = format_node_set(others), service, after = self.after(mark));
        let text =
            t!("answer-learned", count, service, leader, in_term = self.words.in_term(self.account.situation.term));
        Some(Row::new(RowKind::Learned, Some(mark), title, vec![text]))
    }

    fn discard_row(&self, recovery: &Recovery, discarded: &Changes) -> Option<Row> {
        let leader = self.account.situation.leader?;
        let Some(mark) = discarded.last else {
            let (mark, node, count) = recovery.truncation?;
            let title = t!("answer-discarded-entries", node, count);
            return Some(Row::new(RowKind::Data, Some(mark), title, vec![t!("answer-conflicted", count, leader)]));
        };
        let count = discarded.trails.len();
        let is_alarming = discards_confirmed_write(self.sim, self.account, recovery);
        let text = if is_alarming {
            t!("answer-discarded-confirmed", leader)
        } else if discarded.trails.iter().all(|trail| trail.committed.is_none()) {
            t!("answer-never-committed", count, leader)
        } else {
            t!("answer-conflicted", count, leader)
        };
        let title = t!("answer-discarded", nodes = format_node_set(discarded.nodes), values = discarded.values());
        Some(Row { is_alarming, ..Row::new(RowKind::Data, Some(mark), title, vec![text]) })
    }

    fn catch_up_row(&self, recovery: &Recovery, fetched: &Changes) -> Option<Row> {
        let (mark, leader) = recovery.caught_up.zip(self.account.situation.leader)?;
        let followers = Some(recovery.nodes - leader.into()).filter(|nodes| !nodes.is_empty())?;
        let count = followers.len();
        let title = if fetched.trails.is_empty() {
            t!("answer-up-to-date", past = self.past, nodes = format_node_set(followers), count)
        } else {
            t!("answer-fetched", nodes = format_node_set(fetched.nodes), values = fetched.values())
        };
        let text = t!("answer-has-data", past = self.past, service = self.service, count, leader);
        // A discarded value is the news.
        let is_routine = recovery.truncation.is_some() || recovery.step_down.is_some();
        Some(Row { is_routine, ..Row::new(RowKind::Data, Some(mark), title, vec![text]) })
    }

    /// In Multi-Paxos, a node that has caught up keeps the values that it accepted for later slots.
    fn leftover_row(&self, recovery: &Recovery) -> Option<Row> {
        let leader = self.account.situation.leader.filter(|_| recovery.caught_up.is_some() && !self.past)?;
        let is_left_over = |trail: &&WriteTrail| {
            trail.committed.is_none()
                && !trail.holders().contains(leader)
                && !(trail.holders() & recovery.nodes).is_empty()
        };
        let trails: Vec<&WriteTrail> = self.sim.accounts().writes().filter(is_left_over).collect();
        let nodes = trails.iter().map(|trail| trail.holders()).reduce(|all, holders| all | holders)?;
        let values = format_values(&trails.iter().map(|trail| trail.value).collect::<Vec<_>>());
        let title = t!("answer-left-over", nodes = format_node_set(nodes), count = nodes.len(), values);
        Some(waiting_row(title, t!("answer-until-overwritten", leader)))
    }

    fn stranded_row(&self, recovery: &Recovery) -> Option<Row> {
        let leader = self.account.situation.leader.filter(|_| !recovery.stranded.is_empty())?;
        let title = t!("answer-diverged", nodes = format_node_set(recovery.stranded), leader);
        let mark = recovery.rejoined.unwrap_or(self.account.began);
        Some(Row::new(RowKind::Data, Some(mark), title, vec![t!("answer-needs-rewind", leader)]))
    }

    fn recovery_wait(&self, recovery: &Recovery) -> Option<Row> {
        let sim = self.sim;
        let pending = Some(pending(recovery)).filter(|nodes| recovery.is_open() && !nodes.is_empty())?;
        let nodes = format_node_set(pending);
        let Some(leader) = self.account.situation.leader else {
            return Some(waiting_row(t!("answer-awaits-leader").into(), t!("answer-nobody-to-follow", nodes,)));
        };
        let cut_off = pending & self.account.situation.unreached;
        let text = if pending.nodes().any(|node| sim.node(node).awaits_retransmission()) {
            t!("answer-awaits-tcp").into()
        } else if !cut_off.is_empty() {
            let peer = if sim.has_service() { service_name(sim) } else { leader.to_string() };
            t!("answer-still-cut-off", nodes = format_node_set(cut_off), peer)
        } else if let Some(node) = pending.nodes().find(|&node| sim.node(node).is_leader()) {
            t!("answer-unaware", node, leader)
        } else {
            String::new()
        };
        let title = t!("answer-awaits-nodes", nodes, has_found = recovery.searching.is_empty());
        Some(waiting_row(title, text))
    }
}

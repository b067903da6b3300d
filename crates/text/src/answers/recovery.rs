//! Tells a repair: what was done, what the node learned, and what it fetched or discarded.

use super::{Teller, Told, format_values, waiting_row};
use crate::failover::{Row, RowKind, result_row, service_name};
use crate::formatting::format_node_set;
use crate::lookup::sentence_case;
use crate::step_down::describe_cause;
use crate::t;
use conclave_engine::accounts::actions::{ActionAccount, Recovery};
use conclave_engine::accounts::failover::Mark;
use conclave_engine::accounts::writes::{ClientStatus, StoredCopy, WriteTrail};
use conclave_engine::sim::{NodeSet, ProcessId, ShortText, Simulation};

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

impl Teller<'_> {
    pub(super) fn tell_recovery(&self, recovery: &Recovery) -> Told {
        let discarded = Changes::find(self.sim, self.account, recovery, |copy| copy.discarded);
        let fetched = Changes::find(self.sim, self.account, recovery, |copy| Some(copy.stored));
        let nodes = format_node_set(recovery.nodes);
        let rows = [
            Some(self.action_row(String::new())),
            self.learned_row(recovery),
            self.role_row(recovery),
            self.discard_row(recovery, &discarded),
            self.catch_up_row(recovery, &fetched).filter(|row| !row.is_routine || self.account.harm.is_none()),
            self.leftover_row(recovery),
            self.stranded_row(recovery),
            self.recovery_wait(recovery),
        ];
        let pending = recovery.pending();
        let title = if recovery.searching.is_empty() && discarded.nodes == recovery.nodes {
            t!("answer-rejoined-and-discarded", nodes, values = discarded.values())
        } else if let Some((mark, node)) = recovery.win {
            let led_last = self.sim.facts().tenures().iter().rfind(|it| it.from < mark.at);
            t!("answer-came-back", node, again = led_last.is_some_and(|it| it.process == node))
        } else if let Some(leader) = self.undisputed_leader(recovery) {
            t!("answer-carries-on", past = self.past, leader)
        } else if let Some(leader) = self.disputed_leader(recovery) {
            t!("answer-still-leads", past = !recovery.is_open(), leader)
        } else if !pending.is_empty() {
            t!(
                "answer-not-back-yet",
                nodes = format_node_set(pending),
                count = pending.len(),
                past = !recovery.is_open()
            )
        } else if recovery.stranded.is_empty() {
            t!("answer-rejoined", nodes)
        } else {
            t!("answer-cannot-rejoin", past = self.past, nodes = format_node_set(recovery.stranded))
        };
        let result = match discarded.trails.len() {
            0 => format!("{title}."),
            count => t!("answer-result-discarded", values = discarded.values(), count),
        };
        Told { title: Some(title), result, rows: rows.into_iter().flatten().collect() }
    }

    fn undisputed_leader(&self, recovery: &Recovery) -> Option<ProcessId> {
        (recovery.leading - recovery.searching).nodes().next()
    }

    fn leader_of(&self, recovery: &Recovery) -> Option<ProcessId> {
        let failover = self.sim.accounts().latest_failover().filter(|_| recovery.is_open());
        // Until the failure is detected, a returning node will follow the old leader.
        let likely = failover.and_then(|it| it.winner().or(it.previous.filter(|_| it.detection.is_none())));
        let likely = likely.filter(|&it| self.sim.node(it).is_leader() && self.sim.node(it).is_up());
        self.account.situation.leader.or(recovery.leader.map(|(leader, _)| leader)).or(likely)
    }

    /// One of the nodes that still leads, and that no other has replaced yet.
    fn disputed_leader(&self, recovery: &Recovery) -> Option<ProcessId> {
        let is_dismissed = |it| self.sim.has_service() && self.sim.facts().leader_on_record() != Some(it);
        let leads = |&it: &ProcessId| !is_dismissed(it) && self.leader_of(recovery).is_none_or(|one| one == it);
        (recovery.leading & recovery.pending()).nodes().find(leads)
    }

    /// That one of the nodes has won, or has kept its leadership.
    fn role_row(&self, recovery: &Recovery) -> Option<Row> {
        let Some((mark, node)) = recovery.win else {
            let title = t!("answer-kept", leader = self.undisputed_leader(recovery)?, service = self.service);
            return Some(Row::new(RowKind::Result, recovery.ended.or(Some(self.account.began)), title, Vec::new()));
        };
        let failover = self.sim.accounts().failover_during(mark).filter(|it| it.winner() == Some(node));
        let reason = failover.and_then(|failover| Some(result_row(self.words, self.sim, failover)?.text));
        Some(Row::new(
            RowKind::Result,
            Some(mark),
            t!("answer-won", node, after = self.after(mark)),
            Vec::from_iter(reason),
        ))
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
        let (mark, service, count) =
            (recovery.rejoined?, self.service, Some(recovery.followers.len()).filter(|&it| it > 0)?);
        let after = self.after(mark);
        let title = t!("answer-found-leader", nodes = format_node_set(recovery.followers), count, service, after);
        let text = recovery.leader.map(|(leader, term)| {
            let outranks =
                |&node: &ProcessId| self.sim.elects_highest_id() && self.sim.labels().ids.is_higher(node, leader);
            match recovery.followers.nodes().find(outranks) {
                Some(node) => t!("answer-follows-lower-id", node, leader),
                None => t!("answer-learned", service, leader, in_term = self.words.in_term(term)),
            }
        });
        Some(Row::new(RowKind::Learned, Some(mark), title, vec![text.unwrap_or_else(|| t!("answer-queued", count))]))
    }

    fn discard_row(&self, recovery: &Recovery, discarded: &Changes) -> Option<Row> {
        let leader = self.leader_of(recovery)?;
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
        let (mark, leader) = recovery.caught_up.zip(self.leader_of(recovery))?;
        let followers = Some(recovery.followers).filter(|nodes| !nodes.is_empty())?;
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
        let pending = Some(recovery.pending()).filter(|nodes| !nodes.is_empty())?;
        let nodes = format_node_set(pending);
        if let Some(mark) = recovery.ended {
            return Some(Row::new(RowKind::Result, Some(mark), t!("answer-interrupted", nodes), Vec::new()));
        }
        if let Some(leader) = self.disputed_leader(recovery) {
            return Some(waiting_row(
                t!("answer-awaits-effect").into(),
                t!("answer-may-depose", is_command = false, leader),
            ));
        }
        let title = t!("answer-awaits-nodes", nodes, has_found = recovery.searching.is_empty());
        let Some(leader) = self.leader_of(recovery) else {
            return Some(waiting_row(title, t!("answer-awaits-leader").into()));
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
        Some(waiting_row(title, text))
    }
}

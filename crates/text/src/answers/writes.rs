//! Tells a write: who received it, who stored it, and what the client heard.

use super::{Teller, Told, format_value, waiting_row};
use crate::failover::{Row, RowKind};
use crate::formatting::{format_list, format_node_set, format_number, spell_count};
use crate::t;
use conclave_engine::accounts::writes::{ClientStatus, Reply, StoredCopy, WriteTrail};
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::{CommitRule, NodeSet, RequestId};
use std::ops::RangeInclusive;

/// What has become of a write, as far as its title is concerned.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Committed,
    /// The leader confirmed it without waiting for any replica.
    Confirmed,
    Lost,
    Refused,
    Discarded,
    /// It can't commit unless something is repaired.
    Blocked,
    Pending,
    Unknown,
}

impl Fate {
    fn id(self) -> &'static str {
        ["committed", "confirmed", "lost", "refused", "discarded", "blocked", "pending", "unknown"][self as usize]
    }
}

impl Teller<'_> {
    pub(super) fn tell_writes(&self, requests: RangeInclusive<RequestId>) -> Told {
        let trail = self.sim.accounts().write(*requests.end());
        match trail {
            Some(trail) if !self.sim.elects_leader() => self.tell_proposal(trail),
            Some(trail) if requests.start() == requests.end() => self.tell_write(trail),
            _ => self.tell_batch(requests),
        }
    }

    /// In single-decree Paxos, the state of the decision is the better title.
    fn tell_proposal(&self, trail: &WriteTrail) -> Told {
        let fate = self.fate(trail);
        let adoption = trail.adopted.map(|(mark, value)| {
            let title = t!("answer-adopted", node = trail.receiver, value = format_value(value));
            Row::new(RowKind::Learned, Some(mark), title, vec![t!("answer-promise-reported").into()])
        });
        let rows = [Some(self.action_row(String::new())), adoption, Some(self.client_row(trail, fate))];
        Told {
            title: None,
            result: t!("answer-result-write", fate = fate.id()),
            rows: rows.into_iter().flatten().collect(),
        }
    }

    fn tell_write(&self, trail: &WriteTrail) -> Told {
        let fate = self.fate(trail);
        let value = format_value(trail.value);
        let sent = t!("answer-sent", by_user = self.is_by_user(), value, node = trail.receiver);
        let fate_row = self.fate_row(trail, fate);
        let result = t!(
            "answer-result-write",
            fate = if fate == Fate::Committed && fate_row.is_some() { "unheard" } else { fate.id() }
        );
        let rows = [
            Some(Row::new(RowKind::Action, Some(trail.sent), sent, vec![self.describe_receiver(trail)])),
            self.stored_row(trail, fate),
            Some(self.client_row(trail, fate)),
            fate_row,
        ];
        Told {
            title: Some(t!("answer-write", fate = fate.id(), value, node = trail.receiver)),
            result,
            rows: rows.into_iter().flatten().collect(),
        }
    }

    fn fate(&self, trail: &WriteTrail) -> Fate {
        // Copies that were sent before a cut can still arrive.
        let is_spreading = |leader| {
            let before_cut = trail.sent.at..=self.sim.facts().last_fault_at();
            let mut copies = self.sim.messages_in_flight().filter(|flight| before_cut.contains(&flight.sent_at));
            copies.any(|it| it.message.from == leader && !self.sim.network().is_linked(leader, it.message.to))
        };
        // Any node that gets a copy, and could be elected, may yet commit the write.
        let is_stuck = |leader| {
            let (node, holders) = (self.sim.node(leader), trail.holders());
            node.is_up()
                && node.is_leader()
                && !is_spreading(leader)
                && !self.sim.facts().confirming_leaders().contains(leader)
                && !(holders | node.connected_nodes()).nodes().any(|it| self.sim.facts().can_compete(it))
                && (trail.rule != Some(CommitRule::Majority) || holders.len() < trail.quorum.0)
        };
        match trail.status(self.sim) {
            ClientStatus::Lost => Fate::Lost,
            ClientStatus::Refused => Fate::Refused,
            ClientStatus::Confirmed if trail.rule == Some(CommitRule::Alone) => Fate::Confirmed,
            ClientStatus::Confirmed => Fate::Committed,
            _ if trail.holders().is_empty() && !trail.copies.is_empty() => Fate::Discarded,
            _ if trail.committed.is_some() => Fate::Committed,
            ClientStatus::Unknown => Fate::Unknown,
            ClientStatus::Waiting if trail.leader.is_some_and(is_stuck) => Fate::Blocked,
            ClientStatus::Waiting => Fate::Pending,
        }
    }

    fn describe_receiver(&self, trail: &WriteTrail) -> String {
        let node = trail.receiver;
        let database = self.sim.replication().is_some();
        match (trail.leader, trail.successor) {
            _ if !self.sim.replicates_writes() => String::new(),
            (_, Some(successor)) if trail.standing == Standing::ReplacedLeader => {
                t!("answer-to-old-leader", node, successor)
            }
            (Some(leader), _) if leader == node => t!("answer-to-leader", node, database),
            (Some(leader), _) if trail.status(self.sim) != ClientStatus::Refused => {
                t!("answer-forwarded", node, leader)
            }
            (Some(leader), _) => t!("answer-to-follower", node, leader, database),
            (None, _) if database => t!("answer-to-replica", node),
            (None, _) => t!("answer-to-leaderless", node),
        }
    }

    /// A copy that a node fetched after the commit and a later repair belongs to that recovery instead.
    fn own_copies(&self, trail: &WriteTrail) -> Vec<StoredCopy> {
        let index = self.account.actions.all().first().map_or(0, |first| first.index);
        let later = self.sim.history().actions.iter().skip(index).find(|action| !action.fault.is_client_request());
        let until = later.zip(trail.committed).map(|(action, committed)| action.at.max(committed.at + 1));
        trail
            .copies
            .iter()
            .filter(|copy| copy.stored == trail.sent || until.is_none_or(|it| copy.stored.at < it))
            .copied()
            .collect()
    }

    fn stored_row(&self, trail: &WriteTrail, fate: Fate) -> Option<Row> {
        let copies = self.own_copies(trail);
        let last = copies.iter().map(|copy| copy.stored).max()?;
        let stored: NodeSet = copies.iter().map(|copy| copy.node).collect();
        let count = stored.len();
        let title = if count > 2 && count == usize::from(self.sim.topology().nodes) {
            t!("answer-stored-by-all", count = spell_count(count).to_lowercase())
        } else {
            let is_short = matches!(fate, Fate::Blocked | Fate::Discarded | Fate::Lost);
            t!("answer-stored", nodes = format_node_set(stored), is_short)
        };
        let (needs, total) = trail.quorum;
        let text = match trail.rule {
            Some(CommitRule::Majority) => t!("answer-needs-majority", needs, total),
            Some(CommitRule::InSync { isr, .. }) => {
                t!("answer-needs-isr", leader = trail.leader.unwrap_or(trail.receiver), nodes = format_node_set(isr))
            }
            Some(CommitRule::Standbys(nodes)) => t!("answer-needs-standby", nodes = format_node_set(nodes)),
            Some(CommitRule::AnyReplica) => t!("answer-needs-replica").into(),
            Some(CommitRule::Alone) => t!("answer-needs-nobody", service = self.service),
            Some(CommitRule::Handover(_)) | None => String::new(),
        };
        Some(Row::new(RowKind::Stored, Some(trail.reply.map_or(last, |reply| last.min(reply.mark))), title, vec![text]))
    }

    fn client_row(&self, trail: &WriteTrail, fate: Fate) -> Row {
        let node = trail.receiver;
        let Some(reply) = trail.reply else {
            let leader = trail.leader.filter(|_| fate == Fate::Blocked);
            let row = waiting_row(
                t!("answer-client-waits").into(),
                leader.map(|leader| t!("answer-wont-confirm", leader)).unwrap_or_default(),
            );
            return Row { is_routine: !trail.copies.is_empty(), ..row };
        };
        let (title, text) = match (trail.status(self.sim), reply.reason) {
            (ClientStatus::Refused, reason) => {
                (t!("answer-client-refused", node), reason.map(|it| self.describe_reason(it)).unwrap_or_default())
            }
            (ClientStatus::Unknown, Some(reason)) => (
                t!("answer-client-unsure").into(),
                t!("answer-gave-up", node, reason = self.words.name("reason", reason.0)),
            ),
            (ClientStatus::Unknown, None) => (t!("answer-client-unsure").into(), t!("answer-crashed-first", node)),
            _ => (
                t!("answer-client-confirmed", after = self.after(reply.mark)),
                self.describe_confirmation(trail, reply),
            ),
        };
        Row::new(RowKind::Client, Some(reply.mark), title, vec![text])
    }

    /// What the node had waited for before it confirmed the write.
    fn describe_confirmation(&self, trail: &WriteTrail, reply: Reply) -> String {
        let node = trail.receiver;
        let dropped = trail.left_isr - reply.holders;
        match trail.rule {
            _ if !dropped.is_empty() => t!("answer-waited-for-removal", node, nodes = format_node_set(dropped)),
            Some(CommitRule::Majority) if reply.holders.len() >= trail.quorum.0 => {
                t!("answer-waited-for-majority", node)
            }
            Some(CommitRule::InSync { isr, .. }) if (isr - reply.holders).is_empty() => {
                t!("answer-waited-for-isr", node)
            }
            Some(CommitRule::Standbys(_) | CommitRule::AnyReplica) => t!("answer-waited-for-standby", node),
            _ if reply.holders == node.into() => t!("answer-only-copy", node),
            _ => String::new(),
        }
    }

    /// What happened to the write after the client's answer, or without the client's knowledge.
    fn fate_row(&self, trail: &WriteTrail, fate: Fate) -> Option<Row> {
        let is_unheard =
            || trail.reply.is_none() && !trail.copies.iter().any(|it| Some(it.node) == trail.leader && it.is_committed);
        match fate {
            Fate::Lost => {
                let (mark, leader) = trail.loss?;
                let text =
                    leader.map_or_else(|| t!("answer-no-copy-left").into(), |leader| t!("answer-leader-lacks", leader));
                Some(Row {
                    is_alarming: true,
                    ..Row::new(RowKind::Data, Some(mark), t!("answer-lost").into(), vec![text])
                })
            }
            Fate::Discarded => {
                let nodes = trail.discarders();
                let title = t!("answer-dropped-copies", nodes = format_node_set(nodes),);
                Some(Row::new(RowKind::Data, Some(trail.last_change()), title, vec![t!("answer-no-promise").into()]))
            }
            Fate::Unknown if !trail.holders().is_empty() => {
                let nodes = trail.holders();
                let title = t!("answer-still-stored", nodes = format_node_set(nodes), count = nodes.len());
                Some(Row { is_routine: true, ..waiting_row(title, t!("answer-may-survive").into()) })
            }
            Fate::Committed if trail.status(self.sim) == ClientStatus::Unknown || is_unheard() => {
                Some(Row::new(RowKind::Data, trail.committed, t!("answer-committed-anyway").into(), Vec::new()))
            }
            _ => None,
        }
    }

    /// Concurrent writes are counted by what their clients heard.
    fn tell_batch(&self, requests: RangeInclusive<RequestId>) -> Told {
        use ClientStatus::{Confirmed, Lost, Refused, Unknown, Waiting};
        let statuses: Vec<ClientStatus> =
            requests.filter_map(|id| Some(ClientStatus::of(self.sim.clients().request(id)?.outcome))).collect();
        let count_of = |status| statuses.iter().filter(|&&other| other == status).count() as u64;
        let present = [Confirmed, Lost, Refused, Unknown, Waiting].into_iter().filter(|&status| count_of(status) > 0);
        let parts: Vec<String> =
            present.map(|it| t!("answer-batch-part", count = format_number(count_of(it)), status = it.id())).collect();
        let title = t!("answer-batch", parts = format_list(&parts));
        let row = Row::new(RowKind::Client, Some(self.account.began), title.clone(), Vec::new());
        let rows = vec![self.action_row(String::new()), Row { is_alarming: count_of(Lost) > 0, ..row }];
        Told { result: format!("{title}."), title: Some(title), rows }
    }
}

//! Headlines about the store: corruption, rejected writes and concurrent writers.

use super::{ClusterView, Headline, Severity};
use crate::formatting::append_sentence;
use crate::message_kinds::message_kind;
use crate::messages::store_writes::{compare_tokens, describe_corruption, describe_fencing};
use crate::{display_number, format_number, store_writes, t};
use conclave_engine::sim::{FencingMode, Job, LedgerEntry, ProcessId, Status, Target, WorkerStage, WriteOutcome};

impl ClusterView<'_> {
    /// The headline for a write that corrupted the store. Later headlines mention it only in a note.
    pub(super) fn corrupted_store(&self) -> Option<Headline> {
        let worst = store_writes::recent_corruption(self.sim)?;
        let job = self.sim.workload().job;
        let title = damage_title(job, &worst);
        let is_unchecked = self.sim.store().config.fencing == FencingMode::Off || worst.token.is_none();
        let lacks_quorum = |&node: &ProcessId| {
            let is_rival = node == worst.writer || worst.conflict.is_some_and(|other| other.writer == node);
            is_rival
                && self.sim.requires_majority()
                && self.status(node) == Status::Up
                && !self.sim.node(node).reaches_quorum()
        };
        if let Some(node) = self.sim.resolve(Target::OldLeader).filter(|node| is_unchecked && lacks_quorum(node)) {
            let details = t!("headline-damage-without-quorum", node);
            return Some(Headline { severity: Severity::Corruption, title, details });
        }
        let mut details = self.describe_rivals(&worst).or_else(|| describe_corruption(job, &worst))?;
        let cause = match self.sim.store().config.fencing {
            _ if is_unchecked => t!("headline-damage-unchecked"),
            FencingMode::On => "",
            _ => describe_fencing(self.sim.store(), self.sim.election_issues_tokens()),
        };
        append_sentence(&mut details, cause);
        Some(Headline { severity: Severity::Corruption, title, details })
    }

    /// Says which two leaders did the same work in `write`, and which of them had been replaced.
    fn describe_rivals(&self, write: &LedgerEntry) -> Option<String> {
        let rivals = [write.writer, write.conflict?.writer];
        let mut tenures = self.sim.facts().tenures().iter().rev();
        let new = tenures.find(|tenure| tenure.from <= write.at && rivals.contains(&tenure.process))?.process;
        let old = rivals[usize::from(rivals[0] == new)];
        match self.sim.workload().job {
            Job::None => None,
            // Without terms or a service, neither leader outranks the other.
            _ if !self.sim.has_service() && !self.sim.has_node_quorums() => Some(t!("headline-rivals-equal", old, new)),
            Job::Database => Some(t!("headline-rivals-seat", old, new)),
            Job::Scheduler => Some(t!("headline-rivals-job", old, new)),
            Job::Partition => Some(t!("headline-rivals-offset", old, new)),
        }
    }

    /// The headline for a stale write that fencing rejected.
    pub(super) fn fenced_write(&self) -> Option<Headline> {
        let write = store_writes::recent_fenced_write(self.sim)?;
        let job = self.sim.workload().job;
        let repeated = store_writes::repeated_write(self.sim, &write);
        let title = match job {
            _ if repeated.is_none() => t!("headline-fenced-write"),
            Job::Database => t!("headline-fenced-seat"),
            Job::Scheduler => t!("headline-fenced-job"),
            Job::Partition => t!("headline-fenced-offset"),
            Job::None => t!("headline-fenced-write"),
        };
        let mut details = if self.sim.workload().clock_token {
            String::new()
        } else if !self.sim.election_issues_tokens() {
            t!("headline-token-from-store").into()
        } else if self.words.find("term.held").is_some() {
            t!("headline-token-grows").into()
        } else {
            t!("headline-token-is-term", term_word = self.words.term_word())
        };
        // Until the new leader's first write, nothing on the stage shows how the store knows its token.
        let has_written = self.sim.store().ledger.iter().any(|row| row.token == write.newer_token);
        let newer = self.sim.facts().issued_tokens().iter().rfind(|issued| Some(issued.token) == write.newer_token);
        if let Some(newer) = newer.filter(|_| !has_written && self.sim.election_issues_tokens()) {
            append_sentence(&mut details, &t!("headline-token-registered", node = newer.process, token = newer.token));
        }
        let comparison = compare_tokens(write.token?, write.newer_token?);
        append_sentence(&mut details, &t!("headline-store-rejected", node = write.writer, comparison));
        if job == Job::Database {
            append_sentence(&mut details, &self.describe_rejected_seat(&write, repeated));
        }
        Some(Headline { severity: Severity::Normal, title: title.into(), details })
    }

    /// Says whether the seat in the rejected `write` had been sold. Empty if the ledger no longer shows that.
    fn describe_rejected_seat(&self, write: &LedgerEntry, sale: Option<&LedgerEntry>) -> String {
        let number = format_number(display_number(Job::Database, write.number));
        let mut earlier = self.sim.store().ledger.iter().take_while(|row| row.at <= write.at);
        let was_free = earlier.all(|row| row.number < write.number || row.outcome == WriteOutcome::Rejected);
        match sale {
            Some(sale) => t!("headline-seat-was-sold", node = sale.writer, number),
            None if was_free => t!("headline-seat-was-free", node = write.writer, number),
            None => String::new(),
        }
    }

    /// Mentions a write that a node other than `leader` has sent and the store has yet to receive.
    pub(super) fn describe_late_write(&self, leader: ProcessId) -> Option<String> {
        let write = self.sim.messages_in_flight().find(|flight| {
            flight.message.from != leader
                && message_kind(self.sim, flight.message.kind).is_some_and(|kind| kind.id == "store_write")
        })?;
        Some(t!("headline-late-write", node = write.message.from))
    }

    /// Names the damage done since the user's last action, once it is no longer the headline.
    pub(super) fn recent_damage(&self) -> Option<String> {
        let write =
            self.sim.store().last_corruption.filter(|write| !store_writes::has_user_acted_since(self.sim, write))?;
        Some(damage_title(self.sim.workload().job, &write) + ".")
    }

    /// Describes a write that was rejected since the user's last action: `The store rejected N1's write: token 7 is
    /// lower than 8.`
    pub(super) fn recent_rejection(&self) -> Option<String> {
        let ledger = &self.sim.store().ledger;
        let count = self.sim.store().stats.rejected;
        let rejected = ledger.iter().rev().find(|row| row.outcome == WriteOutcome::Rejected);
        if count == 0 || store_writes::has_user_acted_since(self.sim, rejected.or(ledger.front())?) {
            return None;
        }
        // The ledger keeps only recent writes. After that, only the number of rejections is known.
        let Some(row) = rejected else { return Some(t!("headline-store-rejected-earlier", count)) };
        let comparison = compare_tokens(row.token?, row.newer_token?);
        Some(t!("headline-store-rejected", node = row.writer, comparison))
    }

    /// Says whether several leaders are writing and how the store is fenced. Empty if there is no workload.
    pub(super) fn describe_store_risk(&self, leaders: &[ProcessId]) -> String {
        if !self.sim.has_workload() {
            return String::new();
        }
        // Ignore writes that a stale leader made before its successor was elected.
        let latest_tenure = self.sim.facts().tenures().last();
        let is_writing = |&&leader: &&ProcessId| {
            let has_written = |since| self.sim.store().ledger.iter().any(|row| row.writer == leader && row.at >= since);
            let is_active = match self.sim.node(leader).work().stage() {
                WorkerStage::Idle | WorkerStage::Fenced => false,
                WorkerStage::AwaitingAck { .. } if latest_tenure.is_some_and(|tenure| tenure.process == leader) => true,
                _ => latest_tenure.is_some_and(|tenure| has_written(tenure.from)),
            };
            is_active && self.status(leader) == Status::Up && !self.sim.network().is_cut(leader, ProcessId::Store)
        };
        let writers_note = match leaders.iter().filter(is_writing).count() {
            0 | 1 => "",
            _ if leaders.len() == 2 => t!("headline-both-writing"),
            _ => t!("headline-several-writing"),
        };
        let mut text = writers_note.to_owned();
        append_sentence(&mut text, describe_fencing(self.sim.store(), self.sim.election_issues_tokens()));
        text
    }
}

fn damage_title(job: Job, write: &LedgerEntry) -> String {
    let number = format_number(display_number(job, write.number));
    match (job, write.conflict) {
        (Job::None, _) | (_, None) => t!("headline-damage-stale-write", node = write.writer),
        (Job::Database, _) => t!("headline-damage-seat", number),
        (Job::Scheduler, _) => t!("headline-damage-job", number),
        (Job::Partition, _) => t!("headline-damage-offset", number),
    }
}

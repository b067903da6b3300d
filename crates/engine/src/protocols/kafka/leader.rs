//! The partition leader: client writes, fetches, the high watermark and ISR changes.

use super::broker::{Broker, CONTROLLER};
use super::disk::{Entry, Record};
use super::message::Message;
use super::process::{Fx, Timer, rule};
use super::rule_switches::Switch;
use super::settings::KafkaSettings;
use crate::sim::{Micros, Note, ProcessId, Reason, RequestId, Response, Topology};
use std::collections::{BTreeMap, VecDeque};

/// Maximum number of records in one fetch response.
const MAX_BATCH_RECORDS: usize = 16;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LeaderState {
    /// Records before this offset are on the leader's disk.
    pub durable_end: u32,
    /// Log end offset when this broker became leader. Every record committed in an earlier epoch lies before it.
    pub epoch_start_offset: u32,
    pub followers: BTreeMap<u8, Follower>,
    /// ISR requested from the controller but not confirmed yet. Its members already count toward the high watermark.
    pub pending_isr: Option<u32>,
    /// Unacknowledged client writes with the offset after each one's record, in the order of those offsets.
    pub pending_requests: VecDeque<(u32, RequestId)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Follower {
    /// Records before this offset are on the follower's disk.
    pub end_offset: u32,
    /// Last time, on the leader's clock, at which the follower had the whole log.
    pub caught_up_at: Micros,
    /// Time of the last fetch and the leader's log end offset at that time.
    pub last_fetch: Option<(Micros, u32)>,
    /// Offset and response deadline of a fetch that is waiting for new records.
    pub delayed_fetch: Option<(u32, Micros)>,
}

impl Follower {
    /// Updates the follower's progress after a fetch at `offset`. As in Kafka's `Replica.updateFetchStateOrThrow`,
    /// reaching the log end as of the previous fetch counts as being caught up at the time of that fetch.
    fn record_fetch(&mut self, offset: u32, leader_end: u32, now: Micros) {
        if offset >= leader_end {
            self.caught_up_at = now;
        } else if let Some((fetched_at, previous_end)) = self.last_fetch
            && offset >= previous_end
        {
            self.caught_up_at = self.caught_up_at.max(fetched_at);
        }
        self.end_offset = self.end_offset.max(offset);
        self.last_fetch = Some((now, leader_end));
    }

    /// Whether the follower has the leader's whole log, or had it within the last `lag_time`. As in Kafka's
    /// `ReplicaState.isCaughtUp`, a silent follower isn't lagging if there is nothing new to fetch.
    fn is_caught_up(&self, leader_end: u32, now: Micros, lag_time: Micros) -> bool {
        self.last_fetch.is_some() && self.end_offset >= leader_end || now <= self.caught_up_at + lag_time
    }
}

impl Broker {
    pub(super) fn start_leading(&mut self, fx: &mut Fx<'_>) {
        let durable_len = self.disk.log.len() - self.pending_writes.len();
        let others = (1..=fx.topology.nodes).filter(|&broker| broker != self.me);
        let follower = Follower { end_offset: 0, caught_up_at: fx.now, last_fetch: None, delayed_fetch: None };
        let followers = others.map(|broker| (broker, follower)).collect();
        fx.note(Note::StartedLeading { term: self.partition.leader_epoch.into() });
        self.leader_state = Some(LeaderState {
            durable_end: durable_len as u32,
            epoch_start_offset: self.log_end_offset(),
            followers,
            pending_isr: None,
            pending_requests: VecDeque::new(),
        });
        self.advance_high_watermark(fx);
    }

    pub(super) fn step_down(&mut self, fx: &mut Fx<'_>) {
        let Some(leader) = self.leader_state.take() else { return };
        for (_, id) in leader.pending_requests {
            fx.respond(id, Response::Unknown(Reason("outcome_unknown")));
        }
        fx.note(Note::StoppedLeading);
    }

    /// Rejects the fetches that are waiting for records, because their leader epoch has ended.
    pub(super) fn fence_delayed_fetches(&self, fx: &mut Fx<'_>) {
        let followers = self.leader_state.iter().flat_map(|leader| &leader.followers);
        for (&broker, _) in followers.filter(|(_, follower)| follower.delayed_fetch.is_some()) {
            fx.because(rule(8));
            fx.send(ProcessId::Node(broker), Message::Fenced { epoch: self.partition.leader_epoch });
        }
    }

    pub(super) fn on_isr_update(&mut self, fx: &mut Fx<'_>) {
        if let Some(leader) = &mut self.leader_state {
            leader.pending_isr = None;
        }
        self.advance_high_watermark(fx);
    }

    /// Validates a fetch from follower `from` and records its `offset` as replication progress.
    /// `epoch` is the leader epoch that the follower knows, and `last_epoch` is that of its last record.
    pub(super) fn on_fetch(&mut self, from: u8, epoch: u32, offset: u32, last_epoch: u32, fx: &mut Fx<'_>) {
        let own_epoch = self.partition.leader_epoch;
        fx.because(rule(8));
        if epoch < own_epoch {
            fx.ignore(Reason("epoch_is_over"));
            return fx.send(ProcessId::Node(from), Message::Fenced { epoch: own_epoch });
        }
        if epoch > own_epoch || self.leader_state.is_none() {
            return fx.ignore(Reason("epoch_not_known_yet"));
        }
        if let Some(truncate_to) = self.truncation_offset(offset, last_epoch)
            && !fx.settings.switches.contains(Switch::SkipTruncation)
        {
            fx.because(rule(10));
            return fx.send(ProcessId::Node(from), Message::Diverged { epoch, offset, last_epoch, truncate_to });
        }
        fx.because(rule(9));
        let Some(leader) = &mut self.leader_state else { return };
        let Some(follower) = leader.followers.get_mut(&from) else { return };
        follower.record_fetch(offset, leader.durable_end, fx.now);
        follower.delayed_fetch = Some((offset, fx.now + fx.settings.fetch_wait));
        self.advance_high_watermark(fx);
        self.complete_delayed_fetches(fx);
        self.maybe_expand_isr(from, fx);
    }

    /// Responds to each delayed fetch that has records available or has reached its deadline.
    pub(super) fn complete_delayed_fetches(&mut self, fx: &mut Fx<'_>) {
        let (epoch, high_watermark) = (self.partition.leader_epoch, self.high_watermark);
        let Some(leader) = &mut self.leader_state else { return };
        // Serve only durable records, so that no follower sees a record that the leader could lose in a crash.
        let durable_log = &self.disk.log[..leader.durable_end as usize];
        for (&broker, follower) in &mut leader.followers {
            let is_due = |&(offset, deadline): &(u32, Micros)| offset < leader.durable_end || deadline <= fx.now;
            let Some((offset, _)) = follower.delayed_fetch.filter(is_due) else { continue };
            follower.delayed_fetch = None;
            let entries = durable_log.iter().skip(offset as usize).take(MAX_BATCH_RECORDS).copied().collect();
            fx.send(ProcessId::Node(broker), Message::Records { epoch, offset, entries, high_watermark });
        }
        let delayed_fetches = leader.followers.values().filter_map(|follower| follower.delayed_fetch);
        match delayed_fetches.map(|(_, deadline)| deadline).min() {
            Some(deadline) => fx.set_timer(Timer::Fetch, deadline - fx.now),
            None => fx.cancel_timer(Timer::Fetch),
        }
    }

    /// The offset to which a follower must truncate its log, or `None` if the log hasn't diverged. That log ends at
    /// `offset`, with a record from `last_epoch`. Based on leader epochs, not the high watermark.
    fn truncation_offset(&self, offset: u32, last_epoch: u32) -> Option<u32> {
        let last_offset = offset.checked_sub(1)?;
        if self.disk.log.get(last_offset as usize).is_some_and(|entry| entry.epoch == last_epoch) {
            return None;
        }
        let epoch_end = self.disk.log.partition_point(|entry| entry.epoch <= last_epoch) as u32;
        Some(epoch_end.min(last_offset))
    }

    /// Asks to add a follower with every committed record to the ISR. A new leader's high watermark may be stale,
    /// so the follower must also reach the start of the epoch. A fenced follower isn't eligible (Kafka,
    /// `Partition.isReplicaIsrEligible`).
    fn maybe_expand_isr(&mut self, from: u8, fx: &mut Fx<'_>) {
        if self.is_fenced(from) {
            return;
        }
        let (partition, high_watermark) = (self.partition, self.high_watermark);
        let Some(leader) = &mut self.leader_state else { return };
        let required_offset = high_watermark.max(leader.epoch_start_offset);
        let caught_up = leader.followers.get(&from).is_some_and(|follower| follower.end_offset >= required_offset);
        if caught_up && !partition.is_in_sync(from) && leader.pending_isr.is_none() {
            self.request_isr(partition.isr | 1 << from, fx);
        }
    }

    fn request_isr(&mut self, isr: u32, fx: &mut Fx<'_>) {
        fx.because(rule(6));
        let (leader_epoch, version) = (self.partition.leader_epoch, self.partition.version);
        if let Some(leader) = &mut self.leader_state {
            leader.pending_isr = Some(isr);
            fx.send(CONTROLLER, Message::AlterIsr { leader_epoch, version, isr });
        }
    }

    /// Retries the pending ISR change, if there is one.
    pub(super) fn resend_isr_request(&mut self, fx: &mut Fx<'_>) {
        if let Some(isr) = self.leader_state.as_ref().and_then(|leader| leader.pending_isr) {
            self.request_isr(isr, fx);
        }
    }

    /// Asks to remove lagging followers from the ISR. Runs every half `lag_time`.
    pub(super) fn maybe_shrink_isr(&mut self, fx: &mut Fx<'_>) {
        fx.set_timer(Timer::LagCheck, fx.settings.lag_time / 2);
        let partition = self.partition;
        let Some(leader) = &self.leader_state else { return };
        if leader.pending_isr.is_some() {
            return;
        }
        let is_lagging = |follower: &Follower| !follower.is_caught_up(leader.durable_end, fx.now, fx.settings.lag_time);
        let lagging =
            leader.followers.iter().filter(|(broker, follower)| partition.is_in_sync(**broker) && is_lagging(follower));
        let isr = lagging.fold(partition.isr, |isr, (&broker, _)| isr & !(1 << broker));
        if isr != partition.isr {
            self.request_isr(isr, fx);
        }
    }

    /// `min_insync`, capped at the number of brokers.
    pub(super) fn min_isr(&self, settings: &KafkaSettings, topology: Topology) -> u32 {
        let minimum = if self.partition.tracks_elr() { self.partition.min_isr } else { settings.min_insync };
        minimum.min(topology.nodes.into())
    }

    fn has_min_isr(&self, fx: &Fx<'_>) -> bool {
        self.partition.isr.count_ones() >= self.min_isr(fx.settings, fx.topology)
    }

    /// Commits the records that all current and pending ISR members have, and acknowledges client writes. The high
    /// watermark stalls while the ISR is below `min_insync`.
    pub(super) fn advance_high_watermark(&mut self, fx: &mut Fx<'_>) {
        let partition = self.partition;
        let has_min_isr = self.has_min_isr(fx);
        let Some(leader) = &mut self.leader_state else { return };
        let maximal_isr = partition.isr | leader.pending_isr.unwrap_or(0);
        let maximal_isr = if fx.settings.switches.contains(Switch::CommitWithoutIsr) { 0 } else { maximal_isr };
        let replicas = leader.followers.iter().filter(|(broker, _)| maximal_isr & 1 << **broker != 0);
        let high_watermark = replicas.map(|(_, follower)| follower.end_offset).fold(leader.durable_end, u32::min);
        if has_min_isr {
            self.high_watermark = self.high_watermark.max(high_watermark);
        }
        let acked_offset = match (fx.settings.acks_all, has_min_isr) {
            (true, true) => self.high_watermark,
            (true, false) => return,
            (false, _) => leader.durable_end,
        };
        while let Some(&(offset, id)) = leader.pending_requests.front()
            && offset <= acked_offset
        {
            leader.pending_requests.pop_front();
            fx.respond(id, Response::Written { index: offset.into() });
        }
    }

    pub(super) fn write(&mut self, id: RequestId, value: u64, fx: &mut Fx<'_>) {
        let epoch = self.partition.leader_epoch;
        if self.leader_state.is_none() {
            return fx.respond(id, Response::Rejected(Reason("not_the_leader")));
        }
        if fx.settings.acks_all && !self.has_min_isr(fx) {
            return fx.respond(id, Response::Rejected(Reason("too_few_in_sync")));
        }
        let entry = Entry { epoch, value };
        self.disk.log.push(entry);
        let end_offset = self.log_end_offset();
        let write_id = fx.persist(Record::Append(entry));
        self.pending_writes.push_back((write_id, end_offset));
        if let Some(leader) = &mut self.leader_state {
            leader.pending_requests.push_back((end_offset, id));
        }
    }

    /// Handles an idempotent producer's retry. If the log has the record, the retry waits for that copy, and this
    /// returns true. A producer is idempotent only with `acks=all`.
    pub(super) fn write_once(&mut self, id: RequestId, value: u64, fx: &mut Fx<'_>) -> bool {
        let position = self.disk.log.iter().rposition(|entry| entry.value == value);
        let position = position.filter(|_| fx.settings.acks_all && self.has_min_isr(fx));
        let (Some(position), Some(leader)) = (position, &mut self.leader_state) else {
            self.write(id, value, fx);
            return false;
        };
        let end_offset = position as u32 + 1;
        let place = leader.pending_requests.partition_point(|&(offset, _)| offset <= end_offset);
        leader.pending_requests.insert(place, (end_offset, id));
        fx.because(rule(9));
        fx.note(Note::RetryRecognized { offset: position as u64 });
        self.advance_high_watermark(fx);
        true
    }
}

//! Broker state and the follower side of replication: controller updates, fetching and truncating.

use super::disk::{Disk, PartitionState, Record};
use super::leader::LeaderState;
use super::message::Message;
use super::process::{Fx, Timer, rule};
use super::shutdown::Lifecycle;
use crate::sim::protocol::{Disk as _, WriteId};
use crate::sim::{Micros, Note, ProcessId, Reason};
use std::collections::VecDeque;

pub(super) const CONTROLLER: ProcessId = ProcessId::Server(1);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Broker {
    pub(super) me: u8,
    /// Boot time, which distinguishes this incarnation from earlier ones.
    pub(super) incarnation: Micros,
    /// In-memory copy of the disk, including writes that are not durable yet.
    pub(super) disk: Disk,
    /// Latest partition state received from the controller.
    pub(super) partition: PartitionState,
    /// Records before this offset are known to be committed.
    pub(super) high_watermark: u32,
    /// Local time at which the high watermark on disk was last known to be current.
    pub(super) checkpoint_at: Micros,
    /// Disk writes of checkpoints and clean shutdowns that are not durable yet. Nothing waits for them.
    pub(super) checkpoint_writes: Vec<WriteId>,
    /// The brokers that the controller last reported as fenced, as a bit mask.
    fenced: u32,
    pub(super) lifecycle: Lifecycle,
    /// Appends that are not durable yet, each with the log end offset after it.
    pub(super) pending_writes: VecDeque<(WriteId, u32)>,
    pub(super) leader_state: Option<LeaderState>,
}

impl Broker {
    pub(super) fn boot(disk: &Disk, fx: &mut Fx<'_>) -> Broker {
        let mut broker = Broker {
            me: fx.me.number(),
            incarnation: fx.now,
            disk: disk.clone(),
            partition: PartitionState::default(),
            high_watermark: disk.checkpoint,
            checkpoint_at: fx.now,
            checkpoint_writes: Vec::new(),
            fenced: 0,
            lifecycle: Lifecycle::Running,
            pending_writes: VecDeque::new(),
            leader_state: None,
        };
        broker.send_heartbeat(fx);
        fx.set_timer(Timer::LagCheck, fx.settings.lag_time / 2);
        broker
    }

    pub(super) fn log_end_offset(&self) -> u32 {
        self.disk.log.len() as u32
    }

    pub(super) fn is_fenced(&self, broker: u8) -> bool {
        self.fenced & 1 << broker != 0
    }

    /// Saves the high watermark, so that committed records are still readable after a restart.
    pub(super) fn write_checkpoint(&mut self, fx: &mut Fx<'_>) {
        self.checkpoint_at = fx.now;
        if fx.settings.checkpoint_interval > 0 && self.disk.checkpoint != self.high_watermark {
            self.disk.checkpoint = self.high_watermark;
            self.checkpoint_writes.push(fx.persist(Record::Checkpoint(self.high_watermark)));
        }
    }

    pub(super) fn send_heartbeat(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(1));
        fx.set_timer(Timer::Heartbeat, fx.settings.heartbeat_interval);
        let wants_shutdown = self.lifecycle == Lifecycle::ShuttingDown;
        let (partition, incarnation, clean_shutdown) = (self.partition, self.incarnation, self.disk.clean_shutdown);
        fx.send(CONTROLLER, Message::Heartbeat { partition, incarnation, wants_shutdown, clean_shutdown });
        self.resend_isr_request(fx);
    }

    pub(super) fn on_message(&mut self, from: ProcessId, message: Message, fx: &mut Fx<'_>) {
        match message {
            _ if self.lifecycle == Lifecycle::Stopped => fx.ignore(Reason("has_shut_down")),
            Message::LeaderAndIsr { incarnation: Some(addressee), .. } if addressee != self.incarnation => {
                fx.ignore(Reason("meant_for_an_earlier_life"));
            }
            Message::LeaderAndIsr { partition, fenced, .. } => {
                if partition.revision() >= self.partition.revision() {
                    self.fenced = fenced;
                }
                self.on_leader_and_isr(partition, fx);
                self.stop_if_released(fx);
            }
            Message::Fetch { epoch, offset, last_epoch } => self.on_fetch(from.number(), epoch, offset, last_epoch, fx),
            Message::Records { epoch, offset, entries, high_watermark } => {
                if !self.follows(from, epoch) || offset != self.log_end_offset() {
                    return fx.ignore(Reason("not_asked_for"));
                }
                fx.because(rule(9));
                let mut last_write = None;
                for entry in entries {
                    self.disk.log.push(entry);
                    let write_id = fx.persist(Record::Append(entry));
                    self.pending_writes.push_back((write_id, self.log_end_offset()));
                    last_write = Some(write_id);
                }
                self.high_watermark = self.high_watermark.max(high_watermark.min(self.log_end_offset()));
                match last_write {
                    // The next fetch acknowledges these records, so it must wait until they are durable.
                    Some(write_id) => fx.send_after(write_id, from, self.fetch_request(epoch)),
                    None => fx.send(from, self.fetch_request(epoch)),
                }
                self.reset_fetch_timer(fx);
            }
            Message::Diverged { epoch, offset, last_epoch, truncate_to } => {
                let matches_fetch = self.fetch_request(epoch) == Message::Fetch { epoch, offset, last_epoch };
                if !self.follows(from, epoch) || !matches_fetch || truncate_to >= self.log_end_offset() {
                    return fx.ignore(Reason("not_asked_for"));
                }
                fx.because(rule(10));
                fx.note(Note::RecordsTruncated { count: (self.log_end_offset() - truncate_to).into() });
                self.disk.apply(&Record::Truncate(truncate_to));
                self.high_watermark = self.high_watermark.min(truncate_to);
                self.pending_writes.clear();
                let write_id = fx.persist(Record::Truncate(truncate_to));
                fx.send_after(write_id, from, self.fetch_request(epoch));
                self.reset_fetch_timer(fx);
            }
            Message::Fenced { .. } => fx.ignore(Reason("epoch_is_over")),
            Message::Heartbeat { .. } | Message::AlterIsr { .. } => fx.ignore(Reason("not_the_controller")),
        }
    }

    fn follows(&self, from: ProcessId, epoch: u32) -> bool {
        self.leader_state.is_none() && self.partition.leader == from.number() && self.partition.leader_epoch == epoch
    }

    /// Applies the leader and ISR sent by the controller, unless the controller epoch or version is stale.
    fn on_leader_and_isr(&mut self, partition: PartitionState, fx: &mut Fx<'_>) {
        fx.because(rule(7));
        if partition.revision() < self.partition.revision() {
            return fx.ignore(Reason("older_decision"));
        }
        if partition.revision() == self.partition.revision() {
            if partition.leader == self.me && self.leader_state.is_none() {
                // The store fenced this broker, but the controller still lists it as the leader.
                self.start_leading(fx);
            }
            return;
        }
        let same_epoch = partition.leader_epoch == self.partition.leader_epoch;
        let has_epoch_ended = partition.leader_epoch > self.partition.leader_epoch;
        let appointments = |state: PartitionState| state.leader_epoch - state.shrink_epochs;
        let same_appointment = appointments(partition) == appointments(self.partition);
        self.partition = partition;
        if has_epoch_ended {
            self.fence_delayed_fetches(fx);
            fx.because(rule(7));
        }
        if partition.leader != self.me {
            self.step_down(fx);
            if !same_epoch {
                self.fetch(fx);
            }
        } else if self.leader_state.is_some() && same_epoch {
            self.on_isr_update(fx);
        } else if let Some(leader) = self.leader_state.as_mut().filter(|_| same_appointment) {
            // No other broker has led in between, so the waiting writes and the followers' offsets still count.
            for follower in leader.followers.values_mut() {
                follower.delayed_fetch = None;
            }
            fx.note(Note::EpochRaised { epoch: partition.leader_epoch.into() });
            self.on_isr_update(fx);
        } else {
            self.step_down(fx);
            self.start_leading(fx);
        }
    }

    fn fetch_request(&self, epoch: u32) -> Message {
        let last_epoch = self.disk.log.last().map_or(0, |entry| entry.epoch);
        Message::Fetch { epoch, offset: self.log_end_offset(), last_epoch }
    }

    /// Schedules a follower's fetch retry after twice `fetch_wait`. Even an idle leader responds within `fetch_wait`.
    fn reset_fetch_timer(&self, fx: &mut Fx<'_>) {
        fx.set_timer(Timer::Fetch, 2 * fx.settings.fetch_wait);
    }

    /// Handles the fetch timer: a leader answers its delayed fetches, and a follower fetches again.
    pub(super) fn on_fetch_timeout(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(9));
        if self.leader_state.is_some() { self.complete_delayed_fetches(fx) } else { self.fetch(fx) }
    }

    /// Fetches from the leader once all earlier appends are durable.
    pub(super) fn fetch(&mut self, fx: &mut Fx<'_>) {
        self.reset_fetch_timer(fx);
        if self.partition.leader != 0 && self.pending_writes.is_empty() {
            fx.because(rule(9));
            let leader = ProcessId::Node(self.partition.leader);
            fx.send(leader, self.fetch_request(self.partition.leader_epoch));
        }
    }

    pub(super) fn on_saved(&mut self, write_id: WriteId, fx: &mut Fx<'_>) {
        if self.checkpoint_writes.contains(&write_id) {
            return self.checkpoint_writes.retain(|&pending| pending != write_id);
        }
        while let Some(&(pending_id, end_offset)) = self.pending_writes.front()
            && pending_id <= write_id
        {
            self.pending_writes.pop_front();
            if let Some(leader) = &mut self.leader_state {
                leader.durable_end = leader.durable_end.max(end_offset);
            }
        }
        self.advance_high_watermark(fx);
        self.complete_delayed_fetches(fx);
    }
}

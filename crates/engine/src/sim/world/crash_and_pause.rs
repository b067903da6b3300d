//! Starts, crashes, wipes, pauses and resumes processes.

use super::World;
use crate::sim::event_queue::QueueItem;
use crate::sim::journal::Effect;
use crate::sim::protocol::{LinkChange, Protocol};
use crate::sim::{Effects, EventKind, FlightState, InvariantChecker, LossReason, ResumeOrder, Status};

impl<P: Protocol> World<P> {
    pub(super) fn boot(&mut self, slot: usize) {
        let process = self.kernel.topology.process_at(slot);
        let now = self.kernel.now;
        self.incarnations[slot] += 1;
        let runtime = &mut self.kernel.runtimes[slot];
        runtime.incarnation += 1;
        runtime.write_count = 0;
        runtime.disk_free_at = now;
        runtime.status_since = now;
        runtime.started_at = now;
        let incarnation = runtime.incarnation;
        if std::mem::take(&mut runtime.is_powered_off) {
            // Only now does the machine reset the connections that it had.
            for peer in self.kernel.topology.processes() {
                self.notify_peer(process, peer, LinkChange::Down);
            }
        }
        // A process that has just started is not leading or following, so the tenures need no update.
        self.kernel.statuses[slot] = Status::Up;
        self.kernel.changes.role_states = true;
        self.kernel.changes.leadership = true;
        if incarnation == 1 && now == 0 && self.kernel.current_action().is_none() {
            self.kernel.begin_action(process, EventKind::Started { incarnation });
        } else {
            self.kernel.record(process, EventKind::Started { incarnation });
            self.kernel.set_impaired((process, process), Effect::Stopped, false);
        }
        if self.kernel.network.config.is_tcp() {
            // The peers' backlogs belong to connections that the new process doesn't have.
            for peer in self.kernel.topology.processes() {
                self.discard_messages(process, peer, false);
            }
        }
        let local_now = self.kernel.local_now(slot);
        let runtime = &mut self.kernel.runtimes[slot];
        let mut fx = Effects {
            me: process,
            topology: self.kernel.topology,
            settings: &self.settings[slot],
            now: local_now,
            rng: &mut runtime.protocol_rng,
            running_timers: self.kernel.timers.running_mask_mut(slot),
            write_count: &mut runtime.write_count,
            out: &mut self.effects,
        };
        let instance = P::on_start(&self.disks[slot], &mut fx);
        self.processes[slot] = Some(instance);
        self.apply_effects(slot);
        self.schedule_pause(slot);
        if incarnation > 1 || now > 0 {
            for peer in self.kernel.topology.processes() {
                self.notify_peer(process, peer, LinkChange::Up);
            }
        }
    }

    pub(super) fn crash(&mut self, slot: usize) {
        let process = self.kernel.topology.process_at(slot);
        self.kernel.record(process, EventKind::Crashed);
        if self.kernel.history.is_enabled() {
            let mut commits = std::mem::take(&mut self.kernel.facts.commits);
            if let Some(log) = self.sim().node(process).log() {
                commits.remember(log);
            }
            self.kernel.facts.commits = commits;
        }
        self.processes[slot] = None;
        self.pending_io[slot].clear();
        self.kernel.timers.cancel_all(slot);
        self.kernel.reset_worker(slot);
        for flight in std::mem::take(&mut self.kernel.runtimes[slot].inbox) {
            self.lose_flight(flight, process, LossReason::ReceiverDown);
        }
        self.kernel.runtimes[slot].pending_link_changes.clear();
        self.kernel.runtimes[slot].status_since = self.kernel.now;
        self.set_status(slot, Status::Down);
        for peer in self.kernel.topology.processes() {
            self.discard_messages(process, peer, true);
            self.notify_of_crash(process, peer);
        }
        self.kernel.clients.record_crash(process);
        self.detect_lost_writes(process, None);
    }

    pub(super) fn wipe(&mut self, slot: usize) {
        let process = self.kernel.topology.process_at(slot);
        let old_disk = std::mem::take(&mut self.disks[slot]);
        self.kernel.runtimes[slot].wiped = true;
        self.checker.wipe_database(slot);
        self.kernel.record(process, EventKind::Wiped);
        // Wiping an empty disk loses nothing. Clients of a coordination service always have empty disks.
        if old_disk != P::Disk::default() {
            self.with_view(|_, _, verdicts| verdicts.void_after_disk_loss(process));
        }
        self.detect_lost_writes(process, None);
    }

    pub(super) fn pause(&mut self, slot: usize, random: bool) {
        self.kernel.runtimes[slot].pause_generation += 1;
        self.kernel.runtimes[slot].status_since = self.kernel.now;
        self.kernel.record(self.kernel.topology.process_at(slot), EventKind::Paused { random });
        self.set_status(slot, Status::Paused);
    }

    /// Resumes a paused process. `order` says whether its queued messages or its expired timers run first.
    pub(super) fn resume(&mut self, slot: usize, order: ResumeOrder) {
        let timers_first = self.resumes_timers_first(slot, order);
        self.kernel.record(self.kernel.topology.process_at(slot), EventKind::Resumed { timers_first });
        self.wake(slot, timers_first);
    }

    fn resumes_timers_first(&mut self, slot: usize, order: ResumeOrder) -> bool {
        match order {
            ResumeOrder::TimersFirst => true,
            ResumeOrder::InboxFirst => false,
            ResumeOrder::Random => self.kernel.runtimes[slot].pause_rng.bernoulli(500_000),
        }
    }

    /// Schedules the timers and messages that came due during a pause, in the chosen order.
    fn wake(&mut self, slot: usize, timers_first: bool) {
        self.kernel.runtimes[slot].status_since = self.kernel.now;
        self.set_status(slot, Status::Up);
        while let Some(write_id) = self.pending_io[slot].completed_while_paused.pop_front() {
            self.notify_persisted(slot, write_id);
        }
        let now = self.kernel.now;
        if timers_first {
            self.kernel.resume_worker(slot);
            self.kernel.timers.resume(slot, now, &mut self.kernel.queue);
        }
        // Keep the arrival order, so that a peer's new messages come after the close of its previous connection.
        let inbox = std::mem::take(&mut self.kernel.runtimes[slot].inbox);
        for (index, flight) in inbox.into_iter().enumerate() {
            self.flush_link_changes(slot, index);
            let entry = &mut self.kernel.flights[flight as usize];
            entry.state = FlightState::InFlight;
            entry.arrives_at = now;
            self.kernel.queue.push(now, QueueItem::Arrival { flight });
        }
        self.flush_link_changes(slot, usize::MAX);
        if !timers_first {
            self.kernel.resume_worker(slot);
            self.kernel.timers.resume(slot, now, &mut self.kernel.queue);
        }
    }

    /// Delivers, through the event queue, the connection changes that a paused process missed before its inbox message
    /// at `inbox_index`.
    fn flush_link_changes(&mut self, slot: usize, inbox_index: usize) {
        let now = self.kernel.now;
        while let Some(&(after, peer, up)) = self.kernel.runtimes[slot].pending_link_changes.front()
            && after <= inbox_index
        {
            self.kernel.runtimes[slot].pending_link_changes.pop_front();
            self.kernel.queue.push(now, QueueItem::LinkChanged { slot: slot as u8, peer, up });
        }
    }

    fn set_status(&mut self, slot: usize, status: Status) {
        let process = self.kernel.topology.process_at(slot);
        self.kernel.set_impaired((process, process), Effect::Stopped, status != Status::Up);
        self.kernel.statuses[slot] = status;
        self.kernel.runtimes[slot].is_agent_frozen = false;
        if status != Status::Up {
            self.kernel.runtimes[slot].role_when_stopped = self.kernel.role_states[slot].role;
        }
        self.kernel.changes.slots |= 1 << slot;
        self.update_leadership(slot);
    }

    pub(super) fn schedule_pauses(&mut self) {
        for slot in self.kernel.topology.node_slots() {
            self.schedule_pause(slot);
        }
    }

    /// Schedules a running node's next random pause, replacing any scheduled earlier. A crashed or paused node gets one
    /// when it runs again.
    pub(super) fn schedule_pause(&mut self, slot: usize) {
        let interval = self.kernel.pauses.interval;
        let is_running_node =
            self.kernel.topology.process_at(slot).is_node() && self.kernel.statuses[slot] == Status::Up;
        if interval > 0 && is_running_node {
            let runtime = &mut self.kernel.runtimes[slot];
            runtime.pause_generation += 1;
            let at = self.kernel.now + runtime.pause_rng.between(1, 2 * interval);
            let generation = runtime.pause_generation;
            self.kernel.queue.push(at, QueueItem::PauseStart { slot: slot as u8, generation });
        }
    }

    pub(super) fn start_random_pause(&mut self, slot: usize) {
        self.kernel.begin_step(self.kernel.topology.process_at(slot), EventKind::Paused { random: true }, None);
        let (low, high) = self.kernel.pauses.duration;
        let runtime = &mut self.kernel.runtimes[slot];
        runtime.pause_generation += 1;
        runtime.status_since = self.kernel.now;
        let until = self.kernel.now + runtime.pause_rng.between(low, high);
        self.kernel.queue.push(until, QueueItem::PauseEnd { slot: slot as u8, generation: runtime.pause_generation });
        self.set_status(slot, Status::Paused);
        self.after_event(slot);
    }

    pub(super) fn end_random_pause(&mut self, slot: usize) {
        let process = self.kernel.topology.process_at(slot);
        let timers_first = self.resumes_timers_first(slot, ResumeOrder::Random);
        self.kernel.begin_step(process, EventKind::Resumed { timers_first }, None);
        self.wake(slot, timers_first);
        self.schedule_pause(slot);
        self.after_event(slot);
    }
}

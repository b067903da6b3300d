//! Runs one simulation step: dispatches the next event and applies the effects that the process requests.

use super::{HeldMessage, World};
use crate::sim::cluster::term_and_role::{Role, RoleState};
use crate::sim::event_queue::QueueItem;
use crate::sim::journal::Mark;
use crate::sim::network::message::Message;
use crate::sim::protocol::{Disk, LinkChange, Protocol, ProtocolSettings, Timer, Transport, WriteId};
use crate::sim::{
    AdminCommand, Effect, EventKind, Flight, InvariantChecker, LossReason, MessageRef, ProcessId, Status, StoreMessage,
};

impl<P: Protocol> World<P> {
    /// Handles one scheduled event, such as a message arrival or a timer. `is_live` must have confirmed that it isn't
    /// obsolete.
    pub(super) fn handle_item(&mut self, item: QueueItem) {
        match item {
            QueueItem::Arrival { flight } => self.handle_arrival(flight),
            QueueItem::Timer { slot, timer } => self.fire_timer(usize::from(slot), timer),
            QueueItem::DiskWrite { slot, .. } => self.complete_disk_write(usize::from(slot)),
            QueueItem::PauseStart { slot, .. } => self.start_random_pause(usize::from(slot)),
            QueueItem::PauseEnd { slot, .. } => self.end_random_pause(usize::from(slot)),
            QueueItem::Retransmit { from, to } => {
                if !self.kernel.retransmit(from, to) {
                    self.reset_connection(from, to);
                }
            }
            QueueItem::StoreApply => {
                self.kernel.apply_pending_store_write();
                self.check_store_invariant();
            }
            QueueItem::Workload { slot, .. } => {
                self.kernel.advance_worker(usize::from(slot));
                self.kernel.changes.slots |= 1 << slot;
            }
            QueueItem::App { ticket } => {
                if let Some(system) = self.kernel.system {
                    (system.run_task)(self, ticket);
                }
            }
            QueueItem::DatabaseCommit { id } => {
                if P::Checker::SIMULATES_DATABASES {
                    self.finish_commit(id);
                }
            }
            QueueItem::LinkChanged { slot, peer, up } => self.handle_link_change(slot.into(), peer.into(), up),
        }
    }

    fn handle_arrival(&mut self, index: u32) {
        let MessageRef { from, to, .. } = self.kernel.flights[index as usize].message;
        let slot = self.kernel.topology.slot(to);
        match self.kernel.statuses[slot] {
            Status::Down => self.lose_on_arrival(index),
            Status::Paused if from != ProcessId::Store || !self.kernel.is_working(slot) => {
                self.kernel.queue_in_inbox(slot, index);
            }
            Status::Up | Status::Paused => self.deliver(slot, from, index),
        }
    }

    fn deliver(&mut self, slot: usize, from: ProcessId, index: u32) {
        self.kernel.begin_delivery(index);
        if let Some(store_message) = self.kernel.take_store_payload(index) {
            self.kernel.free_flight(index);
            self.deliver_store_message(slot, from, store_message);
            return;
        }
        if self.kernel.history.is_enabled() {
            self.kernel.facts.step.delivery = Some(self.kernel.flights[index as usize]);
        }
        self.kernel.free_flight(index);
        if let Some(payload) = self.payloads[index as usize].take() {
            self.dispatch(slot, |instance, fx| instance.on_message(from, payload, fx));
        }
        self.after_event(slot);
    }

    /// Drops a message that has reached a crashed process.
    fn lose_on_arrival(&mut self, index: u32) {
        let Flight { message, sent_event, transport, .. } = self.kernel.flights[index as usize];
        let reason = LossReason::ReceiverDown;
        self.kernel.begin_step(message.to, EventKind::Lost { message, reason }, Some(sent_event));
        self.drop_flight(index, reason);
        if transport == Transport::Connection {
            self.notify_peer(message.to, message.from, LinkChange::Down);
        }
    }

    /// Drops the in-flight message at `index` in `Kernel::flights` and records a `Lost` event at `process`.
    pub(super) fn lose_flight(&mut self, index: u32, process: ProcessId, reason: LossReason) {
        self.kernel.record(process, EventKind::Lost { message: self.kernel.flights[index as usize].message, reason });
        self.drop_flight(index, reason);
    }

    /// Counts a message as lost and frees its entry in `Kernel::flights`.
    fn drop_flight(&mut self, index: u32, reason: LossReason) {
        let flight = self.kernel.flights[index as usize];
        self.kernel.message_counts_mut(flight.message.kind).lost += 1;
        self.kernel.record_lost(flight, reason);
        self.kernel.free_flight(index);
        if self.kernel.take_store_payload(index).is_none() {
            self.payloads[index as usize] = None;
        }
    }

    /// Delivers a request to the store or a response to a leader.
    fn deliver_store_message(&mut self, slot: usize, from: ProcessId, store_message: StoreMessage) {
        if self.kernel.topology.process_at(slot) == ProcessId::Store {
            self.kernel.deliver_to_store(from, store_message);
            self.kernel.changes.slots |= 1 << slot;
            self.check_store_invariant();
            return;
        }
        // If every node works, the store's tokens say nothing about who leads.
        let concerns_election = !(self.kernel.workload.runs_everywhere && self.kernel.store.supplies_tokens);
        if let Some(token) = self.kernel.on_store_response(slot, store_message)
            && concerns_election
            && self.kernel.statuses[slot] == Status::Up
        {
            self.dispatch(slot, |instance, fx| instance.on_admin_command(AdminCommand::Fenced(token), fx));
        }
        self.after_event(slot);
    }

    fn fire_timer(&mut self, slot: usize, timer: u8) {
        let process = self.kernel.topology.process_at(slot);
        let state = self.kernel.timers.state(slot, timer);
        let cause = state.map(|state| state.set_by);
        self.kernel.facts.step.timer_set = state.map_or(Mark::default(), |it| Mark { at: it.set_at, event: it.set_by });
        self.kernel.facts.step.was_timer_set_by_message = state.is_some_and(|it| it.is_set_by_message);
        self.kernel.begin_step(process, EventKind::TimerFired { timer }, cause);
        self.kernel.timers.mark_fired(slot, timer);
        self.dispatch(slot, |instance, fx| instance.on_timer(P::Timer::from_number(timer), fx));
        self.after_event(slot);
    }

    /// Makes a process's oldest pending write durable.
    fn complete_disk_write(&mut self, slot: usize) {
        let Some((write_id, record, cause)) = self.pending_io[slot].writes.pop_front() else { return };
        let process = self.kernel.topology.process_at(slot);
        self.kernel.begin_step(process, EventKind::Persisted { write_id: write_id.0 }, Some(cause));
        self.apply_record(slot, &record);
        self.notify_persisted(slot, write_id);
        self.after_event(slot);
    }

    /// Sends the messages that were waiting for a write, then calls `Protocol::on_persisted`.
    pub(super) fn notify_persisted(&mut self, slot: usize, write_id: WriteId) {
        if self.kernel.statuses[slot] == Status::Paused {
            // A paused process learns of the completed write only when it resumes.
            self.pending_io[slot].completed_while_paused.push_back(write_id);
            return;
        }
        while let Some(held) = self.pending_io[slot].held.pop_front_if(|held| held.write_id <= write_id) {
            self.kernel.set_rule(held.rule);
            self.send(slot, held.to, held.message);
        }
        self.kernel.set_rule(None);
        self.dispatch(slot, |instance, fx| instance.on_persisted(write_id, fx));
    }

    fn send(&mut self, slot: usize, to: ProcessId, message: P::Message) {
        let from = self.kernel.topology.process_at(slot);
        let transport = if self.kernel.network.config.is_tcp() {
            self.replace_stalled_connection(from, to);
            Transport::Connection
        } else {
            self.settings[slot].transport(from, to)
        };
        let (kind, values) = (message.kind(), message.field_values());
        let flights = self.kernel.send(from, to, kind, message.shape(), message.term(), values, transport);
        if let Some(second) = flights[1] {
            self.put_payload(second, message.clone());
        }
        match flights[0] {
            Some(first) => self.put_payload(first, message),
            None if transport == Transport::Connection => self.reset_connection(from, to),
            None => {}
        }
    }

    #[inline]
    pub(super) fn put_payload(&mut self, flight: u32, message: P::Message) {
        let index = flight as usize;
        if self.payloads.len() <= index {
            self.payloads.resize_with(index + 1, || None);
        }
        self.payloads[index] = Some(message);
    }

    /// Applies the effects that a protocol handler requested, such as sends and disk writes, in order. Then reports the
    /// disk writes that completed instantly.
    #[inline]
    pub(super) fn apply_effects(&mut self, slot: usize) {
        self.drain_effects(slot);
        if !self.instant_writes.is_empty() {
            self.report_instant_writes(slot);
        }
    }

    #[inline(never)]
    fn report_instant_writes(&mut self, slot: usize) {
        // Loop instead of recursing, because there may be thousands of writes.
        while let Some(write_id) = self.instant_writes.pop_front() {
            self.call_handler(slot, |instance, fx| instance.on_persisted(write_id, fx));
            self.drain_effects(slot);
        }
    }

    fn drain_effects(&mut self, slot: usize) {
        if self.effects.is_empty() {
            return;
        }
        let mut effects = std::mem::take(&mut self.effects);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send { to, message, after } => match after {
                    Some(write_id) if self.pending_io[slot].is_pending(write_id) => {
                        let rule = self.kernel.rule();
                        self.kernel.journal_disk_wait(slot, to);
                        self.pending_io[slot].hold(HeldMessage { write_id, to, message, rule });
                    }
                    _ => self.send(slot, to, message),
                },
                Effect::SetTimer { timer, duration } => self.kernel.set_timer(slot, timer, duration),
                Effect::CancelTimer { timer } => self.kernel.timers.cancel(slot, timer),
                Effect::Persist { record, write_id } => self.start_disk_write(slot, write_id, record),
                Effect::Because(rule) => self.kernel.because(rule),
                Effect::Ignore(reason) => self.kernel.ignore(reason),
                Effect::Note(note) => self.kernel.note(self.kernel.topology.process_at(slot), note),
                Effect::Respond(id, response) => {
                    self.record_response(slot, id, response);
                    if self.checks_enabled {
                        let process = self.kernel.topology.process_at(slot);
                        self.with_view(|checker, view, verdicts| {
                            checker.on_client_response(view, process, id, response, verdicts)
                        });
                    }
                }
            }
        }
        self.effects = effects;
    }

    #[inline(never)]
    fn start_disk_write(&mut self, slot: usize, write_id: WriteId, record: <P::Disk as Disk>::Record) {
        let default_latency = self.kernel.network.config.disk_latency;
        let runtime = &mut self.kernel.runtimes[slot];
        let (low, high) = runtime.disk.next_latency_range(default_latency, &mut runtime.disk_rng);
        let idle = self.pending_io[slot].writes.is_empty() && self.pending_io[slot].completed_while_paused.is_empty();
        if high == 0 && idle {
            self.apply_record(slot, &record);
            self.instant_writes.push_back(write_id);
            return;
        }
        let latency = runtime.disk_rng.between(low, high);
        runtime.disk_free_at = runtime.disk_free_at.max(self.kernel.now + latency);
        let item = QueueItem::DiskWrite { slot: slot as u8, incarnation: runtime.incarnation };
        self.kernel.queue.push(runtime.disk_free_at, item);
        let cause = self.kernel.step_event();
        self.pending_io[slot].writes.push_back((write_id, record, cause));
    }

    /// Applies a record to the disk and notifies the invariant checker.
    fn apply_record(&mut self, slot: usize, record: &<P::Disk as Disk>::Record) {
        self.disks[slot].apply(record);
        if self.checks_enabled {
            let process = self.kernel.topology.process_at(slot);
            self.with_view(|checker, view, verdicts| checker.on_persisted(view, process, record, verdicts));
        }
    }

    fn handle_link_change(&mut self, slot: usize, peer: usize, up: bool) {
        let (process, peer) = (self.kernel.topology.process_at(slot), self.kernel.topology.process_at(peer));
        self.kernel.begin_step(process, EventKind::LinkChanged { peer, up }, None);
        let change = if up { LinkChange::Up } else { LinkChange::Down };
        self.dispatch(slot, |instance, fx| instance.on_link_change(peer, change, fx));
        self.after_event(slot);
    }

    /// Refreshes a process's cached role state and records any change.
    #[inline]
    pub(super) fn update_role_state(&mut self, slot: usize) {
        let mut role_state = self.processes[slot].as_ref().map_or_else(RoleState::default, P::role_state);
        if P::TERM_CAN_BE_TOKEN && role_state.role == Role::Leader && self.kernel.store.config.requires_term_as_token()
        {
            role_state.token = role_state.term;
        }
        if self.kernel.role_states[slot] != role_state {
            self.record_role_change(slot, role_state);
        }
    }

    #[inline(never)]
    fn record_role_change(&mut self, slot: usize, role_state: RoleState) {
        let previous = std::mem::replace(&mut self.kernel.role_states[slot], role_state);
        self.kernel.runtimes[slot].suspends_work = self.processes[slot].as_ref().is_some_and(P::suspends_work);
        self.kernel.sync_worker(slot);
        self.kernel.changes.role_states = true;
        let process = self.kernel.topology.process_at(slot);
        // The history doesn't show a change of only the fencing token.
        if (RoleState { token: role_state.token, ..previous }) != role_state {
            if self.processes[slot].is_some() {
                self.kernel.record(process, EventKind::RoleChanged(role_state));
            }
            self.update_leadership(slot);
            if role_state.role == Role::Leader {
                self.detect_lost_writes(process, None);
                self.check_leader_for_lost_writes(slot);
            }
        }
    }

    pub(super) fn update_leadership(&mut self, slot: usize) {
        let kernel = &mut self.kernel;
        let (topology, members) = (kernel.topology, kernel.members);
        kernel.leadership.update(kernel.now, slot, topology, members, &kernel.role_states, &kernel.statuses);
        kernel.changes.role_states = true;
        kernel.changes.leadership = true;
    }

    /// Adopts this process's view of the membership if it is the latest leader, or if no leader has been elected yet.
    pub(super) fn update_members(&mut self, slot: usize) {
        let (role_state, highest_term) = (&self.kernel.role_states[slot], self.kernel.leadership.highest_term);
        let is_authoritative =
            highest_term.is_none() || role_state.role == Role::Leader && role_state.term >= highest_term;
        if is_authoritative
            && let Some(members) = self.processes[slot].as_ref().and_then(P::members)
            && self.kernel.members != members
        {
            self.kernel.members = members;
            self.update_leadership(slot);
        }
    }
}

//! Runs the leader workload: starts and stops it as leadership changes, and exchanges messages with the store. It
//! involves no election logic, so it is part of `Kernel`.

use super::store::StoreMessage;
use super::workload::{LeaderWorker, WorkerStage};
use crate::sim::cluster::term_and_role::{FencingToken, Role, Term};
use crate::sim::event_queue::QueueItem;
use crate::sim::network::message::{ABSENT, FieldValues, MessageKind, Shape};
use crate::sim::protocol::Transport;
use crate::sim::{
    EventKind, FencingMode, Flight, FlightState, Job, Kernel, MAX_SYSTEM_ITEMS, MILLISECOND, Micros, ProcessId, Rule,
    SECOND, Status,
};

/// The first message kind number used for store messages. Lower numbers belong to the protocol.
pub const FIRST_STORE_KIND: u8 = 200;
const WRITE_KIND: u8 = FIRST_STORE_KIND + 2;
const ACCEPTED_KIND: u8 = FIRST_STORE_KIND + 4;
const FENCED_KIND: u8 = FIRST_STORE_KIND + 5;

/// How long a leader waits to request a new token after its store-issued token is rejected.
const NEW_TOKEN_DELAY: Micros = SECOND;

/// How long a leader waits for the store before resending a request.
const RETRY_TIMEOUT: Micros = 500 * MILLISECOND;

pub const STORE_KINDS: &[MessageKind] = &[
    MessageKind { id: "store_read", fields: &["request", "token", "by"], purposes: &[] },
    MessageKind { id: "raise_fence", fields: &["request", "token", "by"], purposes: &[] },
    MessageKind { id: "store_write", fields: &["request", "token", "number", "finishes", "by"], purposes: &[] },
    MessageKind { id: "store_state", fields: &["request", "newest"], purposes: &[] },
    MessageKind { id: "store_accepted", fields: &["request", "newest"], purposes: &[] },
    MessageKind { id: "store_fenced", fields: &["request", "seen", "by"], purposes: &[] },
];

/// A store message's kind number (counted from `FIRST_STORE_KIND`), display shape, term (its fencing token) and field
/// values. The `by` field is the node ID in a ballot token.
fn describe(message: &StoreMessage) -> (u8, Shape, Option<Term>, FieldValues) {
    let number_of = |token: Option<Term>| token.map_or(ABSENT, |token| token.number);
    let node_of = |token: Option<Term>| token.filter(|token| token.node > 0).map_or(ABSENT, |token| token.node.into());
    let with_token = |request, token| [request, number_of(token), node_of(token), ABSENT, ABSENT];
    let with_latest = |request, latest| [request, latest, ABSENT, ABSENT, ABSENT];
    match *message {
        StoreMessage::Read { request, token } => (0, Shape::Request, token, with_token(request, token)),
        StoreMessage::RaiseFence { request, token } => (1, Shape::Write, token, with_token(request, token)),
        StoreMessage::Write { request, token, number, finishes } => {
            (2, Shape::Write, token, [request, number_of(token), number, u64::from(finishes), node_of(token)])
        }
        StoreMessage::State { request, latest, granted } => (3, Shape::Reply, granted, with_latest(request, latest)),
        StoreMessage::Accepted { request, latest } => (4, Shape::Reply, None, with_latest(request, latest)),
        StoreMessage::Fenced { request, seen } => (5, Shape::Reject, Some(seen), with_token(request, Some(seen))),
    }
}

impl Kernel {
    /// The fencing token that the process writes with: `None` if it may not write as leader, `Some(None)` if it writes
    /// without one.
    fn leader_token(&self, slot: usize) -> Option<Option<FencingToken>> {
        if self.workload.runs_everywhere {
            return (self.statuses[slot] != Status::Down).then_some(None);
        }
        let role_state = &self.role_states[slot];
        let is_leader = self.statuses[slot] != Status::Down && role_state.role == Role::Leader;
        let may_write = role_state.token.is_some() || !self.has_fencing_tokens;
        (is_leader && may_write && !self.runtimes[slot].suspends_work).then_some(role_state.token)
    }

    /// Whether a node is in the middle of a task, or its write or the store's verdict on it is still on the way.
    pub fn has_open_write(&self, node: ProcessId) -> bool {
        let is_open = |flight: &Flight| {
            let (from, to) = (flight.message.from, flight.message.to);
            let is_write = (from, to) == (node, ProcessId::Store) && flight.message.kind == WRITE_KIND;
            let is_verdict =
                (from, to) == (ProcessId::Store, node) && matches!(flight.message.kind, ACCEPTED_KIND | FENCED_KIND);
            (is_write || is_verdict) && !matches!(flight.state, FlightState::Free | FlightState::Lost(_))
        };
        self.workload.job != Job::None
            && (self.current_task(node).is_some()
                || self.store.has_pending_write(node)
                || self.flights.iter().any(is_open))
    }

    /// The row version, job number or log offset that a node is working on and has not written yet.
    pub fn current_task(&self, node: ProcessId) -> Option<u64> {
        match self.workers.get(self.topology.slot(node))?.stage {
            WorkerStage::Processing { number, .. } | WorkerStage::Billing { number } => Some(number),
            _ => None,
        }
    }

    /// Starts or stops a node's writes to the store, depending on whether it is now the leader. Call this after its
    /// role or token may have changed.
    pub(crate) fn sync_worker(&mut self, slot: usize) {
        let process = self.topology.process_at(slot);
        if let Some(token) = self.role_states[slot].token.filter(|_| process.is_node()) {
            self.leadership.record_token(self.now, process, token);
        }
        if self.workload.job == Job::None || !process.is_node() {
            return;
        }
        let worker = &self.workers[slot];
        match self.leader_token(slot) {
            Some(token) if worker.stage == WorkerStage::Idle || worker.protocol_token != token => {
                self.start_worker(slot, token)
            }
            // A node in the middle of a task doesn't notice that it lost leadership.
            None if self.current_task(process).is_none() => self.workers[slot].stage = WorkerStage::Idle,
            _ => {}
        }
    }

    /// Restarts each leader's workload if the configured kind of work (`Job`) changed. A paused leader restarts when it
    /// resumes.
    pub(crate) fn change_job(&mut self) {
        if (self.store.job, self.store.schedule.interval) != (self.workload.job, self.workload.interval) {
            self.store.schedule.restart(self.now, self.workload.interval);
        }
        if self.store.job == self.workload.job {
            return;
        }
        self.store.change_job(self.workload.job);
        for slot in self.topology.node_slots() {
            self.workers[slot].stage = WorkerStage::Idle;
            if self.statuses[slot] == Status::Up {
                self.sync_worker(slot);
            }
        }
    }

    fn start_worker(&mut self, slot: usize, protocol_token: Option<FencingToken>) {
        let token =
            if self.workload.clock_token { Some(FencingToken::new(self.local_now(slot))) } else { protocol_token };
        let raises_fence = self.workload.raise_fence && token.is_some();
        let worker = &mut self.workers[slot];
        worker.protocol_token = protocol_token;
        worker.token = token;
        worker.term = self.role_states[slot].term;
        worker.leads_since = self.now;
        self.begin_store_request(slot, if raises_fence { WorkerStage::RaisingFence } else { WorkerStage::Reading });
    }

    /// Changes the token of a node that is at work, without interrupting its task. Without a `protocol_token`, it uses
    /// one from the store, if the store issues any.
    pub(crate) fn replace_token(&mut self, slot: usize, protocol_token: Option<FencingToken>) {
        let previous = self.workers[slot];
        self.workers[slot].protocol_token = protocol_token;
        if self.workload.clock_token {
            return;
        }
        let token = if protocol_token.is_some() || !self.store.issues_tokens() {
            protocol_token
        } else if previous.protocol_token.is_none() && previous.token.is_some() {
            previous.token
        } else {
            Some(self.store.issue_next_token(self.now))
        };
        self.workers[slot].token = token;
        let Some(new_token) = token.filter(|_| token != previous.token) else { return };
        self.leadership.record_token(self.now, self.topology.process_at(slot), new_token);
        if self.workload.raise_fence {
            self.store.raise_fence(self.now, token);
        }
    }

    /// Moves a leader's workload to `stage` and sends that stage's request to the store under a new request number.
    fn begin_store_request(&mut self, slot: usize, stage: WorkerStage) {
        let worker = &mut self.workers[slot];
        worker.stage = stage;
        worker.request += 1;
        self.send_store_request(slot);
    }

    fn send_store_request(&mut self, slot: usize) {
        if let Some(message) = self.workers[slot].message() {
            self.send_store_message(self.topology.process_at(slot), ProcessId::Store, message);
        }
        self.schedule_worker(slot, self.now + RETRY_TIMEOUT);
    }

    fn schedule_worker(&mut self, slot: usize, due: Micros) {
        let worker = &mut self.workers[slot];
        worker.generation += 1;
        worker.due = due;
        self.queue.push(due, QueueItem::Workload { slot: slot as u8, generation: worker.generation });
    }

    /// Reschedules a leader's work against the store after a pause. A stage that is overdue ends immediately.
    pub(crate) fn resume_worker(&mut self, slot: usize) {
        match self.workers.get(slot) {
            Some(worker) if worker.stage != WorkerStage::Idle => self.schedule_worker(slot, worker.due.max(self.now)),
            Some(_) => self.sync_worker(slot),
            None => {}
        }
    }

    pub(crate) fn is_worker_item_live(&self, slot: usize, generation: u32) -> bool {
        let worker = &self.workers[slot];
        worker.generation == generation && self.is_working(slot) && worker.stage != WorkerStage::Idle
    }

    /// Advances a leader's work against the store when its current stage ends or times out.
    pub(crate) fn advance_worker(&mut self, slot: usize) {
        let process = self.topology.process_at(slot);
        let worker = self.workers[slot];
        self.begin_step(process, EventKind::WorkloadStep { number: worker.latest_known, stage: worker.stage }, None);
        match worker.stage {
            WorkerStage::Fenced => match self.leader_token(slot) {
                Some(token) => self.start_worker(slot, token),
                None => self.workers[slot].stage = WorkerStage::Idle,
            },
            WorkerStage::Ready if self.leader_token(slot).is_none() => self.workers[slot].stage = WorkerStage::Idle,
            WorkerStage::Ready if self.workload.job.charges_customers() && worker.latest_known >= MAX_SYSTEM_ITEMS => {
                self.workers[slot].stage = WorkerStage::Idle;
            }
            WorkerStage::Billing { number } => self.call_billing(slot, number),
            WorkerStage::Ready => {
                self.workers[slot].started_at = self.now;
                let number = worker.next_number(self.workload.job);
                if self.workload.has_provider && self.workload.job == Job::Payments {
                    self.prepare_billing(slot, number);
                } else {
                    self.begin_task(slot, number, false);
                }
            }
            WorkerStage::Processing { number, finishes } => {
                self.begin_store_request(slot, WorkerStage::AwaitingAck { number, finishes });
                if self.leader_token(slot).is_none() {
                    self.workers[slot].stage = WorkerStage::Idle;
                }
            }
            _ => self.send_store_request(slot),
        }
    }

    fn prepare_billing(&mut self, slot: usize, number: u64) {
        self.workers[slot].stage = WorkerStage::Billing { number };
        self.schedule_worker(slot, self.now + self.workload.duration);
    }

    /// Only an isolated node fails to reach the billing service.
    fn call_billing(&mut self, slot: usize, number: u64) {
        let process = self.topology.process_at(slot);
        let is_isolated = self.network.separates(process, self.topology.all());
        let Some(system) = self.system.filter(|_| !is_isolated) else {
            return self.schedule_worker(slot, self.now + RETRY_TIMEOUT);
        };
        (system.call_billing)(self, process, number);
        self.begin_task(slot, number, true);
    }

    fn begin_task(&mut self, slot: usize, number: u64, finishes: bool) {
        self.workers[slot].stage = WorkerStage::Processing { number, finishes };
        self.schedule_worker(slot, self.now + self.workload.duration);
    }

    /// Handles a response from the store. Returns the higher token if the leader was fenced off.
    pub(crate) fn on_store_response(&mut self, slot: usize, response: StoreMessage) -> Option<FencingToken> {
        let worker = self.workers[slot];
        match response {
            StoreMessage::Fenced { request, seen } if request == worker.request => {
                self.workers[slot].stage = WorkerStage::Fenced;
                if worker.protocol_token.is_none() && self.store.issues_tokens() {
                    // The store issued the token, so the node can request a new one if it is still the leader.
                    self.schedule_worker(slot, self.now + NEW_TOKEN_DELAY);
                }
                Some(seen)
            }
            StoreMessage::State { request, latest, granted }
                if request == worker.request
                    && matches!(worker.stage, WorkerStage::Reading | WorkerStage::AwaitingAck { .. }) =>
            {
                let worker = &mut self.workers[slot];
                worker.latest_known = latest;
                worker.token = granted.or(worker.token);
                worker.stage = WorkerStage::Ready;
                if let Some(token) = granted {
                    self.leadership.record_token(self.now, self.topology.process_at(slot), token);
                }
                let due = if self.workload.job == Job::Invoices { (latest + 1) * self.workload.interval } else { 0 };
                self.schedule_worker(slot, due.max(self.now + 1));
                None
            }
            StoreMessage::Accepted { request, .. } if request == worker.request => {
                self.on_store_accepted(slot, worker);
                None
            }
            _ => None,
        }
    }

    fn on_store_accepted(&mut self, slot: usize, worker: LeaderWorker) {
        match worker.stage {
            WorkerStage::RaisingFence => self.begin_store_request(slot, WorkerStage::Reading),
            WorkerStage::AwaitingAck { number, finishes: false } if self.workload.job == Job::Scheduler => {
                self.begin_task(slot, number, true)
            }
            WorkerStage::AwaitingAck { number, finishes: false } if self.workload.job == Job::Invoices => {
                self.prepare_billing(slot, number)
            }
            WorkerStage::AwaitingAck { .. } if self.workload.job == Job::Invoices => {
                self.begin_store_request(slot, WorkerStage::Reading)
            }
            WorkerStage::AwaitingAck { number, .. } => {
                let updated = &mut self.workers[slot];
                // The leader assumes that it is the only writer.
                updated.latest_known =
                    if self.workload.job.updates_version() { worker.latest_known + 1 } else { number };
                updated.stage = WorkerStage::Ready;
                self.schedule_worker(slot, (worker.started_at + self.workload.interval).max(self.now + 1));
            }
            _ => {}
        }
    }

    fn send_store_message(&mut self, from: ProcessId, to: ProcessId, message: StoreMessage) {
        let (kind, shape, term, values) = describe(&message);
        let flights = self.send(from, to, FIRST_STORE_KIND + kind, shape, term, values, Transport::Datagram);
        for flight in flights.into_iter().flatten() {
            self.put_store_payload(flight, message);
        }
    }

    pub(crate) fn put_store_payload(&mut self, flight: u32, message: StoreMessage) {
        let index = flight as usize;
        if self.store_payloads.len() <= index {
            self.store_payloads.resize(index + 1, None);
        }
        self.store_payloads[index] = Some(message);
    }

    pub(crate) fn take_store_payload(&mut self, flight: u32) -> Option<StoreMessage> {
        self.store_payloads.get_mut(flight as usize)?.take()
    }

    /// Passes a request to the store and sends back its response.
    pub(crate) fn deliver_to_store(&mut self, from: ProcessId, message: StoreMessage) {
        let (pending_before, entries_before) = (self.store.pending_count(), self.store.entry_count);
        let response = match self.system {
            Some(system) if self.workload.job == Job::Invoices => (system.query_runs)(self, from, message),
            _ => self.store.receive(self.now, from, message),
        };
        self.store.annotate(entries_before, self.step_event(), self.leadership.highest_token());
        if let Some(due) = self.store.last_pending_due().filter(|_| self.store.pending_count() > pending_before) {
            self.queue.push(due, QueueItem::StoreApply);
        }
        if let Some(response) = response {
            if let StoreMessage::Fenced { .. } = response {
                self.because(Rule::new('F', 2));
            } else if let StoreMessage::Write { token, .. } = message {
                // F-1 applies only if the store compared the token.
                if token.is_some() && self.store.config.fencing != FencingMode::Off {
                    self.because(Rule::new('F', 1));
                }
            } else if let StoreMessage::RaiseFence { .. } = message {
                self.because(Rule::new('F', 4));
            }
            self.send_store_message(ProcessId::Store, from, response);
        }
    }

    /// Applies a write whose token the store checked earlier (`check_then_apply`).
    pub(crate) fn apply_pending_store_write(&mut self) {
        self.begin_step(ProcessId::Store, EventKind::StoreApplied, None);
        let entries_before = self.store.entry_count;
        if let Some((writer, response)) = self.store.apply_pending(self.now) {
            self.store.annotate(entries_before, self.step_event(), self.leadership.highest_token());
            self.send_store_message(ProcessId::Store, writer, response);
        }
    }

    /// Resets a crashed node's work against the store to idle, keeping its request counter.
    pub(crate) fn reset_worker(&mut self, slot: usize) {
        let request = self.workers[slot].request;
        let generation = self.workers[slot].generation + 1;
        self.workers[slot] = LeaderWorker { request, generation, ..LeaderWorker::default() };
    }
}

/// Whether message kind `kind` is the store's rejection of a stale fencing token (`StoreMessage::Fenced`).
pub fn is_store_rejection(kind: u8) -> bool {
    kind == FENCED_KIND
}

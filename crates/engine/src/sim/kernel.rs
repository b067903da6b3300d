//! The protocol-independent state of a world: clock, event queue, RNGs, network, process status and history. It is not
//! generic, so it is compiled once for all protocols.

use super::clock_drift::LocalClock;
use super::cluster::term_and_role::{Role, RoleState};
use super::dirty_flags::Changes;
use super::event::{Event, EventId, EventKind};
use super::event_queue::EventQueue;
use super::facts::{Leadership, Lendable, RecordedFacts};
use super::fencing::workload::LeaderWorker;
use super::history::History;
use super::network::delay_and_loss::Network;
use super::network::in_flight::{DelayFilter, Disruption, DropFilter};
use super::rng::{Pcg, StreamKind, process_stream};
use super::rule::{Reason, Rule};
use super::service_placement::MemberFaults;
use super::system::Hooks;
use super::system::app::App;
use super::system::billing::Billing;
use super::time::{END_OF_TIME, Micros};
use super::timers::Timers;
use super::{
    ClientHistory, ClusterLabels, DiskConfig, Flight, Job, Members, MessageCounts, NetworkConfig, NodeSet, Note,
    PauseConfig, ProcessId, STORE_KINDS, ShortText, Status, Store, StoreMessage, Topology, WalPosition, WorkloadConfig,
};
use std::collections::VecDeque;
use std::sync::Arc;

/// The simulator's bookkeeping for one process, apart from its protocol state.
#[derive(Clone, Debug)]
pub(crate) struct ProcessRuntime {
    pub incarnation: u32,
    pub write_count: u32,
    pub protocol_rng: Pcg,
    pub disk_rng: Pcg,
    pub pause_rng: Pcg,
    /// The messages that arrived while the process was paused, as indexes into `Kernel::flights`.
    pub inbox: VecDeque<u32>,
    /// Connections that came up or broke during a pause, as (inbox length at the time, peer's process index, is up).
    pub pending_link_changes: VecDeque<(usize, u8, bool)>,
    /// When the process's most recently started disk write will be durable, leaving the disk idle.
    pub disk_free_at: Micros,
    pub disk: DiskConfig,
    pub wiped: bool,
    pub pause_generation: u32,
    /// Whether only the process's agent is paused, so that its work against the store continues.
    pub is_agent_frozen: bool,
    /// Whether the process is down with its machine, which then answers no packets.
    pub is_powered_off: bool,
    /// See `Protocol::suspends_work`.
    pub suspends_work: bool,
    /// When the process last started, crashed, paused or resumed.
    pub status_since: Micros,
    pub started_at: Micros,
    /// The role at the time of the last crash or pause.
    pub role_when_stopped: Role,
    clock: LocalClock,
}

#[derive(Clone, Debug)]
pub(crate) struct Kernel {
    pub topology: Topology,
    pub labels: Arc<ClusterLabels>,
    pub(super) member_faults: MemberFaults,
    /// The membership according to the latest leader or, before the first election, to the nodes that have started.
    pub members: Members,
    pub seed: u64,
    pub now: Micros,
    pub steps: u64,
    /// Number of steps (scheduled events) and scripted actions processed at the current simulated time.
    pub steps_this_instant: u32,
    pub event_count: EventId,
    pub queue: EventQueue,
    pub timers: Timers,
    pub network: Network,
    /// The longest one-way latency before any action.
    pub usual_latency: Micros,
    pub pauses: PauseConfig,
    pub runtimes: Vec<ProcessRuntime>,
    pub statuses: Vec<Status>,
    pub role_states: Vec<RoleState>,
    pub leadership: Leadership,
    pub history: History,
    pub facts: Lendable<RecordedFacts>,
    /// Whether the facts include transitions. A script may depend on those, so such a run always has a history.
    pub tracks_transitions: bool,
    pub flights: Vec<Flight>,
    pub recently_lost: VecDeque<Flight>,
    pub counts_by_kind: Vec<MessageCounts>,
    pub drop_filters: Vec<DropFilter>,
    pub delay_filters: Vec<DelayFilter>,
    pub clients: ClientHistory,
    /// The nodes that the script's client can't reach. `None` until an action names that client.
    pub client_cuts: Option<NodeSet>,
    pub changes: Changes,
    pub disruption: Disruption,
    pub workload: WorkloadConfig,
    pub store: Store,
    /// `None` unless the run has an app, invoices or payments.
    pub(super) system: Option<&'static Hooks>,
    pub app: Option<Box<App>>,
    /// Each client write that entered a database's WAL.
    pub database_writes: Vec<(WalPosition, ShortText)>,
    pub billing: Billing,
    /// Each node's progress in the workload that it runs as leader, indexed by slot (process index).
    pub workers: Vec<LeaderWorker>,
    /// Payloads of in-flight messages to and from the store, at the same indexes as in `flights`.
    pub(super) store_payloads: Vec<Option<StoreMessage>>,
    /// The rules that were disabled at any point in this run. Bit `i` stands for `Settings::SWITCHES[i]`.
    pub disabled_rules: u64,
    /// False if the protocol's leaders write without a fencing token.
    pub has_fencing_tokens: bool,
    /// While the cluster starts up, the nodes that are about to boot. They are down, but haven't crashed.
    pub booting: NodeSet,
    /// Indexes of unused entries in `flights`, the table of in-flight messages, which can be reused.
    pub(super) free_flights: Vec<u32>,
    cause: Option<EventId>,
    step_event: EventId,
    /// Simulated time at which the latest scheduled event or injected action was processed.
    pub last_step_at: Micros,
    /// Simulated time of the latest injected action that succeeded and was not a client request.
    pub last_fault_at: Micros,
    rule: Option<Rule>,
}

impl Kernel {
    pub fn new(topology: Topology, network: NetworkConfig, pauses: PauseConfig, seed: u64, kinds: usize) -> Kernel {
        let mut kernel = Kernel {
            topology,
            labels: Arc::default(),
            member_faults: MemberFaults::default(),
            members: Members::all_voters(topology),
            seed,
            now: 0,
            steps: 0,
            steps_this_instant: 0,
            event_count: 0,
            queue: EventQueue::default(),
            timers: Timers::default(),
            network: Network::new(topology, network, seed),
            usual_latency: network.latency.1,
            pauses,
            runtimes: Vec::new(),
            statuses: Vec::new(),
            role_states: Vec::new(),
            leadership: Leadership::default(),
            history: History::new(0),
            facts: Lendable::default(),
            tracks_transitions: false,
            flights: Vec::new(),
            recently_lost: VecDeque::new(),
            counts_by_kind: vec![MessageCounts::default(); kinds + STORE_KINDS.len()],
            drop_filters: Vec::new(),
            delay_filters: Vec::new(),
            clients: ClientHistory::default(),
            client_cuts: None,
            changes: Changes::default(),
            disruption: Disruption::default(),
            workload: WorkloadConfig::default(),
            store: Store::default(),
            system: None,
            app: None,
            database_writes: Vec::new(),
            billing: Billing::default(),
            workers: Vec::new(),
            store_payloads: Vec::new(),
            disabled_rules: 0,
            has_fencing_tokens: true,
            booting: NodeSet::default(),
            free_flights: Vec::new(),
            cause: None,
            step_event: 0,
            last_step_at: 0,
            last_fault_at: 0,
            rule: None,
        };
        kernel.reset(seed);
        kernel
    }

    /// Returns to the initial state with a new seed, reusing allocations.
    pub(crate) fn reset(&mut self, seed: u64) {
        let topology = self.topology;
        self.seed = seed;
        self.members = Members::all_voters(topology);
        (self.now, self.steps, self.steps_this_instant, self.event_count) = (0, 0, 0, 0);
        self.member_faults = MemberFaults::default();
        self.queue.clear();
        self.timers.reset(topology.process_count());
        self.network.reset(seed);
        self.runtimes.clear();
        self.runtimes.extend(topology.all().map(|process| {
            let stream = |kind| process_stream(seed, kind, process.code());
            ProcessRuntime {
                incarnation: 0,
                write_count: 0,
                protocol_rng: stream(StreamKind::Protocol),
                disk_rng: stream(StreamKind::Disk),
                pause_rng: stream(StreamKind::Pause),
                inbox: VecDeque::new(),
                pending_link_changes: VecDeque::new(),
                disk_free_at: 0,
                disk: DiskConfig::default(),
                wiped: false,
                pause_generation: 0,
                is_agent_frozen: false,
                is_powered_off: false,
                suspends_work: false,
                status_since: 0,
                started_at: 0,
                role_when_stopped: Role::Follower,
                clock: LocalClock::default(),
            }
        }));
        self.statuses.clear();
        self.statuses.resize(topology.slot_count(), Status::Down);
        self.statuses[topology.process_count()] = Status::Up;
        self.workers.clear();
        self.workers.resize(topology.process_count(), LeaderWorker::default());
        self.store_payloads.clear();
        self.role_states.clear();
        self.role_states.resize(topology.slot_count(), RoleState::default());
        self.leadership.reset();
        self.history = History::new(self.history.capacity());
        if self.history.is_enabled() {
            self.facts = Lendable::default();
            self.facts.availability.begin();
        }
        self.flights.clear();
        self.recently_lost.clear();
        self.counts_by_kind.fill(MessageCounts::default());
        self.drop_filters.clear();
        self.delay_filters.clear();
        self.free_flights.clear();
        self.clients.reset();
        self.client_cuts = None;
        self.database_writes.clear();
        self.billing = Billing::default();
        self.changes = Changes::default();
        self.disruption = Disruption::default();
        self.last_fault_at = 0;
        (self.cause, self.step_event, self.last_step_at, self.rule) = (None, 0, 0, None);
    }

    /// Reseeds the process and link RNGs without changing any other state.
    pub(crate) fn reseed(&mut self, seed: u64) {
        for (process, runtime) in self.topology.all().zip(&mut self.runtimes) {
            runtime.protocol_rng = process_stream(seed, StreamKind::Protocol, process.code());
            runtime.disk_rng = process_stream(seed, StreamKind::Disk, process.code());
            runtime.pause_rng = process_stream(seed, StreamKind::Pause, process.code());
        }
        self.network.reseed(seed);
    }

    pub(crate) fn advance_to(&mut self, now: Micros) {
        debug_assert!(now >= self.now, "time runs backwards");
        if now > self.now {
            self.now = now;
            self.steps_this_instant = 0;
        }
    }

    /// Whether a process is running, meaning neither crashed nor paused.
    pub(crate) fn is_up(&self, process: ProcessId) -> bool {
        self.statuses[self.topology.slot(process)] == Status::Up
    }

    /// Whether a node's application runs, even if the agent that takes part in elections is frozen.
    pub fn is_working(&self, slot: usize) -> bool {
        self.statuses[slot] == Status::Up || self.runtimes[slot].is_agent_frozen
    }

    /// Whether neither a workload nor an app uses the store's place in the network.
    pub(super) fn is_store_unused(&self) -> bool {
        self.workload.job == Job::None && self.app.is_none()
    }

    pub fn has_terms(&self) -> bool {
        self.has_fencing_tokens || self.topology.servers > 0
    }

    /// The running nodes that `node` can exchange messages with, including itself. Empty if it isn't running.
    pub fn connected_nodes(&self, node: ProcessId) -> NodeSet {
        let is_linked = |other| self.network.is_linked(node, other);
        self.topology.nodes().filter(|&other| self.is_up(node) && self.is_up(other) && is_linked(other)).collect()
    }

    /// The time on the local clock of the process at index `slot`, including clock drift.
    pub(crate) fn local_now(&self, slot: usize) -> Micros {
        self.runtimes[slot].clock.read(self.now)
    }

    /// Converts a process's local time to simulated time, assuming its current drift.
    pub(crate) fn world_time(&self, slot: usize, local: Micros) -> Micros {
        let clock = self.local_now(slot);
        let to_world = |duration| self.runtimes[slot].clock.simulated_duration(duration);
        if local < clock {
            self.now.saturating_sub(to_world(clock - local))
        } else {
            self.now + to_world(local - clock)
        }
    }

    pub(crate) fn set_drift(&mut self, slot: usize, drift_ppm: i32) {
        self.runtimes[slot].clock.set_drift(self.now, drift_ppm);
    }

    pub fn drift(&self, slot: usize) -> i32 {
        self.runtimes[slot].clock.drift_ppm
    }

    /// The simulated time that passes while the clock of the process at index `slot` advances by `duration`.
    pub(crate) fn simulated_duration(&self, slot: usize, duration: Micros) -> Micros {
        self.runtimes[slot].clock.simulated_duration(duration)
    }

    /// Starts a timer. `duration` is measured on the process's local clock.
    #[inline]
    pub(crate) fn set_timer(&mut self, slot: usize, timer: u8, duration: Micros) {
        // Don't round down to zero, or a process could keep setting the same timer without time advancing.
        let duration = self.runtimes[slot].clock.simulated_duration(duration).max(duration.min(1));
        let due = self.now.saturating_add(duration).min(END_OF_TIME);
        self.timers.note_origin(slot, timer, self.facts.step.delivery.is_some());
        self.timers.set(slot, timer, self.now, due, self.step_event, &mut self.queue);
    }

    /// Starts a step (the handling of one message, timer or other scheduled item) and records its first event.
    pub(crate) fn begin_step(&mut self, process: ProcessId, kind: EventKind, cause: Option<EventId>) {
        self.reset_step(cause);
        self.push_event(process, kind, true);
    }

    /// Forgets the previous step. `cause` is the event that triggers the next one.
    pub(super) fn reset_step(&mut self, cause: Option<EventId>) {
        self.disruption = Disruption::default();
        self.rule = None;
        self.cause = cause;
        self.step_event = self.event_count;
    }

    /// Records the first event of an injected action, such as a crash. An action doesn't count as a simulation step.
    pub(crate) fn begin_action(&mut self, process: ProcessId, kind: EventKind) {
        self.begin_step(process, kind, None);
        self.disruption.from_action = true;
    }

    /// Records an event at `process` as part of the step being handled, and returns the event's ID.
    pub(crate) fn record(&mut self, process: ProcessId, kind: EventKind) -> EventId {
        self.push_event(process, kind, false)
    }

    pub(super) fn note(&mut self, process: ProcessId, note: Note) {
        self.leadership.observe(process, note);
        self.record(process, EventKind::Note(note));
    }

    /// Numbers an event and passes it to the facts and the history. Use `begin_step` or `record`, except for sends and
    /// deliveries. Those are most of a run's events, and inlining builds them in place without matching on their kind.
    #[inline(always)]
    pub(super) fn push_event(&mut self, process: ProcessId, kind: EventKind, starts_step: bool) -> EventId {
        let id = self.event_count;
        if self.history.is_enabled() {
            self.facts.step.observe(process, &kind, starts_step);
            self.history.push(Event {
                id,
                at: self.now,
                process,
                kind,
                cause: self.cause,
                starts_step,
                rule: self.rule,
                reason: None,
            });
        }
        if starts_step {
            self.cause = Some(id);
        }
        self.event_count += 1;
        id
    }

    #[inline]
    pub(crate) fn because(&mut self, rule: Rule) {
        self.rule = Some(rule);
        if self.history.is_enabled() {
            self.history.set_rule(self.step_event, rule);
        }
    }

    /// The protocol rule, such as `R-5`, that was most recently given as the reason for a decision in this step.
    pub fn rule(&self) -> Option<Rule> {
        self.rule
    }

    pub(crate) fn set_rule(&mut self, rule: Option<Rule>) {
        self.rule = rule;
    }

    pub fn ignore(&mut self, reason: Reason) {
        if self.history.is_enabled() {
            self.history.set_reason(self.step_event, reason);
            self.facts.step.reason.get_or_insert(reason);
        }
    }

    /// The ID of the first event recorded in the current simulation step.
    pub fn step_event(&self) -> EventId {
        self.step_event
    }
}

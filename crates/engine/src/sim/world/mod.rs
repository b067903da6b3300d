//! `World` runs a protocol on every process, handling events and injected faults. It is the only part of the simulator
//! whose state depends on the protocol.

mod actions;
mod connections;
mod crash_and_pause;
mod database_requests;
mod lost_write_check;
mod record_facts;
mod simulation_impl;
mod step;
mod system_host;
pub(super) mod token_source;

use super::dirty_flags::Changes;
use super::effects::{EffectOf, Effects};
use super::event::EventId;
use super::event_queue::QueueItem;
use super::faults::LinkConfig;
use super::journal::Reader;
use super::kernel::Kernel;
use super::network::message::Message;
use super::protocol::{Disk, Protocol, ProtocolSettings, WriteId};
use super::rule::Rule;
use super::time::Micros;
use super::{
    AppConfig, ClusterLabels, DISABLED_RULES_KEY, DiskConfig, FencingMode, InvariantChecker, Job, NetworkConfig,
    NodeSet, PauseConfig, ProcessId, Settings, Simulation, Status, Store, StoreConfig, Topology, Value, Verdicts,
    WorkloadConfig, WorldView,
};
use database_requests::OpenCommits;
use std::collections::VecDeque;
use std::sync::Arc;

/// An outgoing message that is not sent until the sender's disk write `write_id` is durable.
#[derive(Clone, Debug)]
struct HeldMessage<M> {
    write_id: WriteId,
    to: ProcessId,
    message: M,
    rule: Option<Rule>,
}

/// A process's unfinished disk writes and the messages waiting on them. Lost in a crash.
#[derive(Clone, Debug)]
struct PendingIo<P: Protocol> {
    /// Pending writes, oldest first, each with the event that started it.
    writes: VecDeque<(WriteId, <P::Disk as Disk>::Record, EventId)>,
    /// In the order of their writes.
    held: VecDeque<HeldMessage<P::Message>>,
    /// Writes that are durable but have not been reported to the paused process.
    completed_while_paused: VecDeque<WriteId>,
}

impl<P: Protocol> PendingIo<P> {
    fn new() -> PendingIo<P> {
        PendingIo { writes: VecDeque::new(), held: VecDeque::new(), completed_while_paused: VecDeque::new() }
    }

    fn is_pending(&self, write_id: WriteId) -> bool {
        self.writes.back().is_some_and(|(newest, ..)| *newest >= write_id)
            && self.writes.iter().rev().any(|(pending, ..)| *pending == write_id)
    }

    fn hold(&mut self, message: HeldMessage<P::Message>) {
        let previous = self.held.iter().rposition(|held| held.write_id <= message.write_id);
        self.held.insert(previous.map_or(0, |index| index + 1), message);
    }

    fn clear(&mut self) {
        self.writes.clear();
        self.held.clear();
        self.completed_while_paused.clear();
    }
}

/// The initial configuration of a simulated cluster.
#[derive(Clone, Debug)]
pub struct WorldConfig<P: Protocol> {
    pub nodes: u8,
    pub seed: u64,
    pub network: NetworkConfig,
    pub pauses: PauseConfig,
    pub workload: WorkloadConfig,
    pub store: StoreConfig,
    pub app: Option<AppConfig>,
    pub settings: P::Settings,
    /// Protocol settings for individual processes, used instead of the cluster-wide `settings`.
    pub setting_overrides: Vec<(ProcessId, P::Settings)>,
    /// Initial disk contents. Unlisted disks start empty.
    pub disks: Vec<(ProcessId, P::Disk)>,
    /// Per-process disk latency overrides.
    pub disk_configs: Vec<(ProcessId, DiskConfig)>,
    /// Processes that start out crashed.
    pub down: Vec<ProcessId>,
    /// Overrides for directed links, as (from, to, config).
    pub links: Vec<(ProcessId, ProcessId, LinkConfig)>,
    pub labels: Arc<ClusterLabels>,
}

impl<P: Protocol> WorldConfig<P> {
    pub fn new(nodes: u8, seed: u64, settings: P::Settings) -> WorldConfig<P> {
        WorldConfig {
            nodes,
            seed,
            network: NetworkConfig::default(),
            pauses: PauseConfig::default(),
            workload: WorkloadConfig::default(),
            store: StoreConfig::default(),
            app: None,
            settings,
            setting_overrides: Vec::new(),
            disks: Vec::new(),
            disk_configs: Vec::new(),
            down: Vec::new(),
            links: Vec::new(),
            labels: Arc::default(),
        }
    }
}

/// A simulated cluster running protocol `P`.
#[derive(Clone, Debug)]
pub struct World<P: Protocol> {
    kernel: Kernel,
    config: WorldConfig<P>,
    settings: Vec<P::Settings>,
    processes: Vec<Option<P>>,
    disks: Vec<P::Disk>,
    incarnations: Vec<u32>,
    pending_io: Vec<PendingIo<P>>,
    /// Payloads of in-flight messages, at the same indexes as in `Kernel::flights`.
    payloads: Vec<Option<P::Message>>,
    checker: P::Checker,
    verdicts: Verdicts,
    checks_enabled: bool,
    effects: Vec<EffectOf<P>>,
    instant_writes: VecDeque<WriteId>,
    open_commits: OpenCommits,
    new_reader: Option<fn() -> Box<dyn Reader>>,
}

impl<P: Protocol> World<P> {
    pub fn new(config: WorldConfig<P>) -> World<P> {
        let topology = Topology { nodes: config.nodes, servers: config.settings.server_count() };
        let kind_count = config.settings.script_names().map_or(P::Message::KINDS, |names| names.message_kinds).len();
        let mut world = World {
            kernel: Kernel::new(topology, config.network, config.pauses, config.seed, kind_count),
            settings: Vec::new(),
            processes: Vec::new(),
            disks: Vec::new(),
            incarnations: Vec::new(),
            pending_io: Vec::new(),
            payloads: Vec::new(),
            checker: P::Checker::default(),
            verdicts: Verdicts::new(P::Checker::INVARIANTS, false),
            checks_enabled: true,
            effects: Vec::new(),
            instant_writes: VecDeque::new(),
            open_commits: OpenCommits::default(),
            new_reader: None,
            config,
        };
        world.kernel.labels = world.config.labels.clone();
        world.initialize();
        world
    }

    /// Gives the journal a reader, whenever the run has a history.
    pub fn with_reader(self, new_reader: fn() -> Box<dyn Reader>) -> World<P> {
        World { new_reader: Some(new_reader), ..self }
    }

    /// Applies the initial configuration and starts the processes.
    fn initialize(&mut self) {
        let topology = self.kernel.topology;
        self.kernel.network.config = self.config.network;
        self.kernel.pauses = self.config.pauses;
        for &(from, to, link) in &self.config.links {
            self.kernel.network.link_mut(from, to).overrides = link;
        }
        for &(process, disk) in &self.config.disk_configs {
            self.kernel.runtimes[topology.slot(process)].disk = disk;
        }
        self.settings.clear();
        self.settings.resize(topology.process_count(), self.config.settings.clone());
        for (process, settings) in &self.config.setting_overrides {
            self.settings[topology.slot(*process)] = settings.clone();
        }
        self.kernel.disabled_rules = 0;
        (0..self.settings.len()).for_each(|slot| self.record_disabled_rules(slot));
        self.disks.clear();
        self.disks.resize(topology.process_count(), P::Disk::default());
        for (process, disk) in &self.config.disks {
            self.disks[topology.slot(*process)] = disk.clone();
        }
        self.processes.clear();
        self.processes.resize(topology.process_count(), None);
        self.incarnations.clear();
        self.incarnations.resize(topology.process_count(), 0);
        self.pending_io.iter_mut().for_each(PendingIo::clear);
        self.pending_io.resize_with(topology.process_count(), PendingIo::new);
        self.payloads.fill_with(|| None);
        self.checker = P::Checker::default();
        if P::Checker::SIMULATES_DATABASES {
            self.open_commits = OpenCommits::default();
        }
        self.kernel.workload = self.config.workload;
        self.kernel.store = Store::new(self.config.store, self.config.workload.job);
        self.kernel.store.schedule.interval = self.config.workload.interval;
        self.initialize_system();
        self.choose_token_source(&self.config.settings.clone());
        let compares_tokens = self.kernel.has_fencing_tokens || self.kernel.store.issues_tokens();
        self.verdicts.reset(P::Checker::INVARIANTS, self.config.workload.job != Job::None && compares_tokens);
        self.kernel.booting = topology.nodes().filter(|node| !self.config.down.contains(node)).collect();
        for (slot, process) in topology.processes().enumerate() {
            if !self.config.down.contains(&process) {
                self.boot(slot);
                self.kernel.changes.steps += 1;
                self.after_event(slot);
                self.update_facts();
            }
        }
        self.kernel.booting = NodeSet::default();
        self.drop_stale_entries();
    }

    /// Records a process's disabled rules. They stay recorded for the run even if they are enabled again.
    fn record_disabled_rules(&mut self, slot: usize) {
        if !P::Settings::SWITCHES.is_empty()
            && let Value::Count(bits) = self.settings[slot].value(DISABLED_RULES_KEY)
        {
            self.kernel.disabled_rules |= bits;
        }
    }

    /// The interface that reads the run.
    pub fn sim(&self) -> &dyn Simulation {
        self
    }

    /// What the protocol's invariant checker sees.
    pub fn checker_view(&self) -> WorldView<'_, P> {
        WorldView {
            now: self.kernel.now,
            topology: self.kernel.topology,
            processes: &self.processes,
            disks: &self.disks,
            incarnations: &self.incarnations,
            settings: &self.settings,
            kernel: &self.kernel,
        }
    }

    /// A process's protocol state, or `None` if it is down.
    pub fn process(&self, process: ProcessId) -> Option<&P> {
        self.processes[self.kernel.topology.slot(process)].as_ref()
    }

    pub fn disk(&self, process: ProcessId) -> &P::Disk {
        &self.disks[self.kernel.topology.slot(process)]
    }

    /// Calls a protocol handler and applies the effects that it requests.
    fn dispatch(&mut self, slot: usize, handler: impl FnOnce(&mut P, &mut Effects<'_, P>)) {
        self.call_handler(slot, handler);
        self.apply_effects(slot);
    }

    fn call_handler(&mut self, slot: usize, handler: impl FnOnce(&mut P, &mut Effects<'_, P>)) {
        let Some(instance) = self.processes[slot].as_mut() else { return };
        let held = || self.pending_io.iter().map(|io| io.held.len()).sum::<usize>();
        instance.check_backlog(|| self.kernel.undelivered_count() + held());
        self.checker.share_database(instance, &self.kernel, &self.settings);
        let now = self.kernel.local_now(slot);
        let runtime = &mut self.kernel.runtimes[slot];
        let mut fx = Effects {
            me: self.kernel.topology.process_at(slot),
            topology: self.kernel.topology,
            settings: &self.settings[slot],
            now,
            rng: &mut runtime.protocol_rng,
            running_timers: self.kernel.timers.running_mask_mut(slot),
            write_count: &mut runtime.write_count,
            out: &mut self.effects,
        };
        handler(instance, &mut fx);
    }

    /// Updates the role state and membership and checks the invariants after an event at this process.
    fn after_event(&mut self, slot: usize) {
        self.kernel.changes.slots |= 1 << slot;
        self.update_role_state(slot);
        self.update_members(slot);
        self.update_databases();
        if self.checks_enabled {
            self.with_view(|checker, view, verdicts| checker.check(view, view.topology.process_at(slot), verdicts));
        }
    }

    fn update_databases(&mut self) {
        if P::Checker::SIMULATES_DATABASES {
            self.with_view(|checker, view, _| checker.update_databases(view));
        }
    }

    /// Checks that the store has not accepted a stale fencing token.
    fn check_store_invariant(&mut self) {
        if self.checks_enabled && self.verdicts.statuses.len() > P::Checker::INVARIANTS.len() {
            self.verdicts.now = self.kernel.now;
            self.verdicts.event = self.kernel.event_count.saturating_sub(1);
            let index = P::Checker::INVARIANTS.len();
            if self.kernel.store.config.fencing == FencingMode::Off {
                self.verdicts.suspend(index, "fencing_is_off");
            } else if self.kernel.store.token_regression.is_none() {
                self.verdicts.resume(index);
            }
            self.verdicts.record_check(index);
            if let Some((writer, token, highest)) = self.kernel.store.token_regression {
                self.verdicts.record_violation(index, [Some(writer), None], [token.number, highest.number, 0]);
            }
            self.kernel.changes.verdicts |= std::mem::take(&mut self.verdicts.changed);
        }
    }

    fn with_view(&mut self, check: impl FnOnce(&mut P::Checker, &WorldView<'_, P>, &mut Verdicts)) {
        self.verdicts.now = self.kernel.now;
        self.verdicts.event = self.kernel.event_count.saturating_sub(1);
        let view = WorldView {
            now: self.kernel.now,
            topology: self.kernel.topology,
            processes: &self.processes,
            disks: &self.disks,
            incarnations: &self.incarnations,
            settings: &self.settings,
            kernel: &self.kernel,
        };
        check(&mut self.checker, &view, &mut self.verdicts);
        self.kernel.changes.verdicts |= std::mem::take(&mut self.verdicts.changed);
    }

    /// Pops obsolete entries, such as canceled timers, from the front of the event queue.
    fn drop_stale_entries(&mut self) {
        while let Some(entry) = self.kernel.queue.peek() {
            let (at, item) = (entry.at, entry.item);
            if self.is_live(at, item) {
                return;
            }
            self.kernel.queue.pop();
        }
    }

    /// Whether the entry at the front of the event queue still applies.
    fn is_live(&mut self, at: Micros, item: QueueItem) -> bool {
        match item {
            QueueItem::Arrival { .. } => self.kernel.is_live_arrival_next(),
            QueueItem::Timer { slot, timer } => {
                let slot = usize::from(slot);
                if !self.kernel.timers.is_due(slot, timer, at, &mut self.kernel.queue) {
                    return false;
                }
                if self.kernel.statuses[slot] == Status::Paused {
                    self.kernel.timers.defer_while_paused(slot, timer);
                    return false;
                }
                true
            }
            QueueItem::DiskWrite { slot, incarnation } => {
                self.kernel.runtimes[usize::from(slot)].incarnation == incarnation
                    && self.processes[usize::from(slot)].is_some()
            }
            QueueItem::PauseStart { slot, generation } => {
                let slot = usize::from(slot);
                let is_up = self.kernel.statuses[slot] == Status::Up;
                self.kernel.runtimes[slot].pause_generation == generation && is_up && self.kernel.pauses.interval > 0
            }
            QueueItem::PauseEnd { slot, generation } => {
                let slot = usize::from(slot);
                self.kernel.runtimes[slot].pause_generation == generation
                    && self.kernel.statuses[slot] == Status::Paused
            }
            QueueItem::App { ticket } => self.kernel.app.as_ref().is_some_and(|app| app.find_task(ticket).is_some()),
            QueueItem::DatabaseCommit { id } => P::Checker::SIMULATES_DATABASES && self.is_commit_due(id, at),
            QueueItem::Retransmit { from, to } => self.kernel.network.next_retransmission(from, to) == Some(at),
            QueueItem::StoreApply => self.kernel.store.pending_count() > 0,
            QueueItem::Workload { slot, generation } => self.kernel.is_worker_item_live(usize::from(slot), generation),
            QueueItem::LinkChanged { slot, peer, up } => {
                let slot = usize::from(slot);
                if self.kernel.statuses[slot] == Status::Paused {
                    let runtime = &mut self.kernel.runtimes[slot];
                    runtime.pending_link_changes.push_back((runtime.inbox.len(), peer, up));
                    return false;
                }
                self.processes[slot].is_some()
            }
        }
    }

    #[inline]
    fn finish_step(&mut self) -> Changes {
        if P::Checker::SIMULATES_DATABASES && !self.open_commits.is_empty() {
            self.advance_open_commits();
        }
        if let Some(system) = self.kernel.system {
            (system.after_step)(self);
        }
        // Most steps are followed by an arrival, which is much cheaper to check than an entry of any kind.
        if !self.kernel.is_live_arrival_next() {
            self.drop_stale_entries();
        }
        self.update_facts();
        let mut changes = std::mem::take(&mut self.kernel.changes);
        changes.steps = 1;
        changes
    }
}

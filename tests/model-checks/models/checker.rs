//! A stateright model that runs the real protocol handlers of a small cluster in every possible event order.
//!
//! A sent message may arrive at any time, repeatedly or never, which covers delay, duplication and loss. Disk writes
//! are instant. A crash and its restart are one step, because messages that arrive in between may as well be lost.
//! Randomness only sets timer durations and any active timer may fire next, so random values don't matter.
//!
//! With `NetworkMode::Ordered`, each connection delivers its messages once and in order until a crash breaks it. Time
//! may then jump forward so that sessions expire. Random values are used as IDs, so each node has its own stream.

use conclave_engine::sim::protocol::{Disk, LinkChange, Protocol, ProtocolSettings, Timer, WriteId};
use conclave_engine::sim::{
    Effect, EffectOf, Effects, MembershipChange, Micros, NodeSet, Pcg, ProcessId, Request, Topology,
};
use stateright::{Checker, HasDiscoveries, Model, Property};
use std::collections::VecDeque;
use std::fmt::Debug;
use std::hash::{DefaultHasher, Hash, Hasher};

/// A message in flight. Sorting by fingerprint makes states with the same messages equal.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Envelope<M> {
    fingerprint: u64,
    pub from: ProcessId,
    pub to: ProcessId,
    pub message: M,
}

/// The state of the whole cluster. `H` is the history that the properties check.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClusterState<P: Protocol, H> {
    pub processes: Vec<P>,
    pub disks: Vec<P::Disk>,
    /// A bit mask of the active timers of each process.
    active_timers: Vec<u32>,
    pub in_flight: Vec<Envelope<P::Message>>,
    crashes_left: u8,
    /// How many more timers may fire on each process.
    timer_fires_left: Vec<u8>,
    /// Client requests that have not been submitted yet.
    requests: Vec<(ProcessId, Request)>,
    /// Membership changes that have not been requested yet.
    membership_changes: Vec<(ProcessId, MembershipChange, NodeSet)>,
    /// The index of the current time in `ClusterModel::times`.
    time_index: u8,
    /// How many steps of each process used the RNG. Counted only on an ordered network.
    rng_draws: Vec<u8>,
    pub history: H,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ModelAction {
    Deliver(u64),
    AdvanceTime,
    FireTimer(ProcessId, u8),
    CrashAndRestart(ProcessId),
    SubmitRequest(usize),
    ChangeMembership(usize),
}

/// Records the facts about a run that the properties need.
pub trait History<P: Protocol>: Clone + Eq + Hash + Debug + Default + Send + Sync + 'static {
    /// Called when a record becomes durable.
    fn on_persist(&mut self, _id: ProcessId, _record: &<P::Disk as Disk>::Record) {}
    /// Called after each step of a process.
    fn on_step(&mut self, _id: ProcessId, _process: &P) {}
}

/// A protocol whose state can be shared between threads, as stateright requires.
pub trait ThreadSafe: Protocol<Settings: Send + Sync, Message: Send + Sync, Disk: Send + Sync> + Send + Sync {}
impl<P: Protocol<Settings: Send + Sync, Message: Send + Sync, Disk: Send + Sync> + Send + Sync> ThreadSafe for P {}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum NetworkMode {
    /// Messages may be lost, duplicated or delayed.
    Unreliable,
    /// Each connection delivers once and in order. A crash breaks it and notifies the peer.
    Ordered,
}

/// The cluster to check, its properties, and the bounds of the search.
pub struct ClusterModel<P: ThreadSafe, H: History<P>> {
    pub topology: Topology,
    pub settings: P::Settings,
    /// The timers that may fire.
    pub timers: Vec<u8>,
    /// How many timers may fire on each process.
    pub timer_budget: Vec<u8>,
    pub crashes: u8,
    /// The processes that may crash.
    pub crashable: Vec<ProcessId>,
    pub requests: Vec<(ProcessId, Request)>,
    /// Each change to request, with the node that receives the request.
    pub membership_changes: Vec<(ProcessId, MembershipChange, NodeSet)>,
    /// Messages for which this returns false are dropped, which shrinks the state space.
    pub message_filter: fn(ProcessId, &P::Message) -> bool,
    pub network: NetworkMode,
    /// Selects messages that are delivered within the step that sends them.
    pub is_instant: fn(&Envelope<P::Message>) -> bool,
    /// The initial disk of each process. Processes beyond the end start with an empty disk.
    pub initial_disks: Vec<P::Disk>,
    /// The times that the clock jumps through. The run starts at the first.
    pub times: Vec<Micros>,
    /// Moves the cluster to the state where the search starts.
    pub setup: fn(&ClusterModel<P, H>, &mut ClusterState<P, H>),
    pub properties: Vec<Property<ClusterModel<P, H>>>,
}

impl<P: ThreadSafe, H: History<P>> ClusterModel<P, H> {
    /// Calls a handler of a process, then applies its effects with instant disk writes.
    fn step(&self, state: &mut ClusterState<P, H>, node: ProcessId, handler: impl FnOnce(&mut P, &mut Effects<'_, P>)) {
        let slot = self.topology.slot(node);
        let effects = self.collect_effects(state, node, 0, |processes, _, fx| handler(&mut processes[slot], fx));
        self.apply_effects(state, node, effects);
        self.deliver_instant(state);
    }

    /// Calls `handler` with all processes and the disk of `node`, and returns the effects without applying them.
    fn collect_effects(
        &self,
        state: &mut ClusterState<P, H>,
        node: ProcessId,
        mut last_write_id: u32,
        handler: impl FnOnce(&mut Vec<P>, &P::Disk, &mut Effects<'_, P>),
    ) -> Vec<EffectOf<P>> {
        let slot = self.topology.slot(node);
        let now = self.times.get(usize::from(state.time_index)).copied().unwrap_or(0);
        let initial_rng = Pcg::new(1 + u64::from(state.rng_draws[slot]), slot as u64);
        let (mut rng, timers, mut effects) = (initial_rng, &mut state.active_timers[slot], Vec::new());
        let mut fx =
            Effects::new(node, self.topology, &self.settings, now, &mut rng, timers, &mut last_write_id, &mut effects);
        handler(&mut state.processes, &state.disks[slot], &mut fx);
        // On an unreliable network, randomness only sets timer durations and is left out of the state.
        state.rng_draws[slot] += u8::from(rng != initial_rng && self.network == NetworkMode::Ordered);
        effects
    }

    fn deliver_instant(&self, state: &mut ClusterState<P, H>) {
        while let Some(index) = state.in_flight.iter().position(self.is_instant) {
            let Envelope { from, to, message, .. } = state.in_flight.remove(index);
            self.deliver(state, from, to, message);
        }
    }

    fn deliver(&self, state: &mut ClusterState<P, H>, from: ProcessId, to: ProcessId, message: P::Message) {
        self.step(state, to, |process, fx| process.on_message(from, message, fx));
    }

    /// Delivers messages between the given processes, in a fixed order, until none are left.
    pub fn deliver_all(&self, state: &mut ClusterState<P, H>, among: &[ProcessId]) {
        let is_among = |envelope: &Envelope<P::Message>| among.contains(&envelope.from) && among.contains(&envelope.to);
        while let Some(index) = state.in_flight.iter().position(is_among) {
            let Envelope { from, to, message, .. } = state.in_flight.remove(index);
            self.deliver(state, from, to, message);
        }
    }

    /// Fires a timer if it is active.
    pub fn fire_timer(&self, state: &mut ClusterState<P, H>, node: ProcessId, timer: u8) {
        let slot = self.topology.slot(node);
        if state.active_timers[slot] & 1 << timer != 0 {
            state.active_timers[slot] &= !(1 << timer);
            self.step(state, node, |process, fx| process.on_timer(P::Timer::from_number(timer), fx));
        }
    }

    /// The messages that may arrive next: all of them, or the first on each ordered connection.
    fn deliverable<'a>(&self, state: &'a ClusterState<P, H>) -> impl Iterator<Item = &'a Envelope<P::Message>> {
        let in_order = self.network == NetworkMode::Ordered;
        state.in_flight.iter().enumerate().filter_map(move |(index, envelope)| {
            let before = &state.in_flight[..index];
            let is_blocked =
                in_order && before.iter().any(|other| (other.from, other.to) == (envelope.from, envelope.to));
            (!is_blocked).then_some(envelope)
        })
    }

    /// Crashes a process, which breaks its connections, and restarts it.
    fn crash_and_restart(&self, state: &mut ClusterState<P, H>, node: ProcessId) {
        let others: Vec<ProcessId> =
            self.topology.all().filter(|&other| other != node && other != ProcessId::Store).collect();
        if self.network == NetworkMode::Ordered {
            state.in_flight.retain(|envelope| envelope.from != node && envelope.to != node);
            for &other in &others {
                self.step(state, other, |process, fx| process.on_link_change(node, LinkChange::Down, fx));
            }
            // Drop the messages that were sent to the process while it was down.
            state.in_flight.retain(|envelope| envelope.to != node);
        }
        self.boot(state, node);
        if self.network == NetworkMode::Ordered {
            for &other in &others {
                self.step(state, other, |process, fx| process.on_link_change(node, LinkChange::Up, fx));
            }
        }
    }

    fn apply_effects(&self, state: &mut ClusterState<P, H>, node: ProcessId, effects: Vec<EffectOf<P>>) {
        let slot = self.topology.slot(node);
        let mut durable: VecDeque<WriteId> = VecDeque::new();
        let mut pending = VecDeque::from(effects);
        loop {
            while let Some(effect) = pending.pop_front() {
                match effect {
                    Effect::Send { to, message, .. } => self.send(&mut state.in_flight, node, to, message),
                    Effect::Persist { record, write_id } => {
                        state.disks[slot].apply(&record);
                        state.history.on_persist(node, &record);
                        durable.push_back(write_id);
                    }
                    _ => {}
                }
            }
            let Some(write_id) = durable.pop_front() else { break };
            // New write IDs must differ from those that are still awaiting completion.
            let last_write_id = durable.back().map_or(write_id.0, |last| last.0);
            pending.extend(self.collect_effects(state, node, last_write_id, |processes, _, fx| {
                processes[slot].on_persisted(write_id, fx)
            }));
        }
        state.history.on_step(node, &state.processes[slot]);
    }

    fn boot(&self, state: &mut ClusterState<P, H>, node: ProcessId) {
        let slot = self.topology.slot(node);
        state.active_timers[slot] = 0;
        let effects = self.collect_effects(state, node, 0, |processes, disk, fx| match processes.get_mut(slot) {
            Some(process) => *process = P::on_start(disk, fx),
            None => processes.push(P::on_start(disk, fx)),
        });
        self.apply_effects(state, node, effects);
    }

    fn send(&self, in_flight: &mut Vec<Envelope<P::Message>>, from: ProcessId, to: ProcessId, message: P::Message) {
        if !(self.message_filter)(to, &message) {
            return;
        }
        if self.network == NetworkMode::Ordered {
            // Sort by connection, so that the order of sends on different connections doesn't affect the state.
            let fingerprint = 1000 * u64::from(from.code()) + u64::from(to.code());
            let after = in_flight.partition_point(|envelope| envelope.fingerprint <= fingerprint);
            return in_flight.insert(after, Envelope { fingerprint, from, to, message });
        }
        let mut hasher = DefaultHasher::new();
        (from, to, &message).hash(&mut hasher);
        let fingerprint = hasher.finish();
        // One copy is enough, because a message stays in flight after it is delivered.
        if let Err(index) = in_flight.binary_search_by_key(&fingerprint, |envelope| envelope.fingerprint) {
            in_flight.insert(index, Envelope { fingerprint, from, to, message });
        }
    }
}

impl<P: ThreadSafe, H: History<P>> Model for ClusterModel<P, H> {
    type State = ClusterState<P, H>;
    type Action = ModelAction;

    fn init_states(&self) -> Vec<ClusterState<P, H>> {
        let process_count = self.topology.process_count();
        let mut state = ClusterState {
            processes: Vec::new(),
            disks: (0..process_count).map(|slot| self.initial_disks.get(slot).cloned().unwrap_or_default()).collect(),
            active_timers: vec![0; process_count],
            in_flight: Vec::new(),
            crashes_left: self.crashes,
            timer_fires_left: self.timer_budget.clone(),
            requests: self.requests.clone(),
            membership_changes: self.membership_changes.clone(),
            time_index: 0,
            rng_draws: vec![0; process_count],
            history: H::default(),
        };
        for slot in 0..process_count {
            self.boot(&mut state, self.topology.process_at(slot));
        }
        (self.setup)(self, &mut state);
        vec![state]
    }

    fn actions(&self, state: &ClusterState<P, H>, actions: &mut Vec<ModelAction>) {
        actions.extend(self.deliverable(state).map(|envelope| ModelAction::Deliver(envelope.fingerprint)));
        if usize::from(state.time_index) + 1 < self.times.len() {
            actions.push(ModelAction::AdvanceTime);
        }
        for slot in 0..self.topology.process_count() {
            let node = self.topology.process_at(slot);
            if state.timer_fires_left[slot] > 0 {
                let is_active = |timer: &&u8| state.active_timers[slot] & 1 << **timer != 0;
                actions.extend(self.timers.iter().filter(is_active).map(|&timer| ModelAction::FireTimer(node, timer)));
            }
            if state.crashes_left > 0 && self.crashable.contains(&node) {
                actions.push(ModelAction::CrashAndRestart(node));
            }
        }
        actions.extend((0..state.requests.len()).map(ModelAction::SubmitRequest));
        actions.extend((0..state.membership_changes.len()).map(ModelAction::ChangeMembership));
    }

    fn next_state(&self, before: &ClusterState<P, H>, action: ModelAction) -> Option<ClusterState<P, H>> {
        let mut state = before.clone();
        match action {
            ModelAction::Deliver(fingerprint) => {
                let index = before.in_flight.iter().position(|envelope| envelope.fingerprint == fingerprint)?;
                let Envelope { from, to, message, .. } = before.in_flight[index].clone();
                if self.network == NetworkMode::Ordered {
                    state.in_flight.remove(index);
                }
                self.deliver(&mut state, from, to, message);
            }
            ModelAction::AdvanceTime => state.time_index += 1,
            ModelAction::FireTimer(node, timer) => {
                state.timer_fires_left[self.topology.slot(node)] -= 1;
                self.fire_timer(&mut state, node, timer);
            }
            ModelAction::CrashAndRestart(node) => {
                state.crashes_left -= 1;
                self.crash_and_restart(&mut state, node);
            }
            ModelAction::SubmitRequest(index) => {
                let (node, request) = state.requests.remove(index);
                self.step(&mut state, node, |process, fx| process.on_client_request(index as u32 + 1, request, fx));
            }
            ModelAction::ChangeMembership(index) => {
                let (node, change, nodes) = state.membership_changes.remove(index);
                self.step(&mut state, node, |process, fx| process.on_membership_change(change, nodes, fx));
            }
        }
        (state != *before).then_some(state)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        self.properties.clone()
    }
}

impl<P: ThreadSafe, H: History<P>> ClusterModel<P, H> {
    /// A freshly started cluster on an unreliable network, with no timers, crashes, requests or properties.
    pub fn new(nodes: u8, settings: P::Settings) -> ClusterModel<P, H> {
        let topology = Topology { nodes, servers: settings.server_count() };
        ClusterModel {
            topology,
            settings,
            timers: Vec::new(),
            timer_budget: vec![0; topology.process_count()],
            crashes: 0,
            crashable: Vec::new(),
            requests: Vec::new(),
            membership_changes: Vec::new(),
            message_filter: |_, _| true,
            network: NetworkMode::Unreliable,
            is_instant: |_| false,
            initial_disks: Vec::new(),
            times: Vec::new(),
            setup: |_, _| (),
            properties: Vec::new(),
        }
    }
}

/// Searches the whole state space on one thread, and prints `bound` with the number of states.
#[allow(clippy::print_stdout, reason = "reports the size of the state space")]
pub fn explore<P: ThreadSafe, H: History<P>>(
    bound: &str,
    model: ClusterModel<P, H>,
) -> impl Checker<ClusterModel<P, H>> + use<P, H> {
    let checker = model.checker().threads(1).finish_when(HasDiscoveries::AnyFailures).spawn_dfs().join();
    let (unique, total, depth) = (checker.unique_state_count(), checker.state_count(), checker.max_depth());
    println!("{bound}: {unique} unique states, {total} total, maximum depth {depth}");
    checker
}

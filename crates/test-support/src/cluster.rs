//! A test cluster for any protocol: `let old = cluster.wait_for_leader(); cluster.isolate(old);`. The protocol's
//! invariants are checked after every event.

use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::protocol::Protocol;
use conclave_engine::sim::{
    Event, EventKind, Fault, Initiator, LinkConfig, MILLISECOND, MessageSelector, Micros, ProcessId, Response,
    ResumeOrder, SECOND, SettingScope, ShortText, Simulation, Target, Value, Verdict, World, WorldConfig,
};

/// How long `step_until` waits, in simulated time, before it fails the test.
pub(crate) const MAX_WAIT: Micros = 600 * SECOND;

pub fn ms(milliseconds: u64) -> Micros {
    milliseconds * MILLISECOND
}

pub fn n(number: u8) -> ProcessId {
    ProcessId::Node(number)
}

pub fn target(number: u8) -> Target {
    Target::Process(n(number))
}

pub struct TestCluster<P: Protocol> {
    pub world: World<P>,
}

impl<P: Protocol> TestCluster<P> {
    /// A cluster with the given protocol settings, a fixed 10 ms latency and instant disks.
    pub fn new(nodes: u8, settings: P::Settings) -> TestCluster<P> {
        TestCluster::with_config(nodes, settings, |_| ())
    }

    /// A cluster with a fixed 10 ms latency and instant disks, unless `configure` changes that in the `WorldConfig`.
    pub fn with_config(nodes: u8, settings: P::Settings, configure: impl FnOnce(&mut WorldConfig<P>)) -> Self {
        let mut config = WorldConfig::new(nodes, 1, settings);
        config.network.latency = (ms(10), ms(10));
        configure(&mut config);
        let mut world = World::new(config);
        world.enable_history(1 << 20);
        TestCluster { world }
    }

    pub fn now(&self) -> Micros {
        self.world.now()
    }

    pub fn role_state(&self, process: ProcessId) -> RoleState {
        self.world.sim().node(process).role_state()
    }

    pub fn role(&self, process: ProcessId) -> Role {
        self.role_state(process).role
    }

    pub fn process(&self, process: ProcessId) -> &P {
        self.world.process(process).unwrap_or_else(|| panic!("{process} is down"))
    }

    pub fn nodes(&self) -> impl Iterator<Item = ProcessId> + use<P> {
        self.world.sim().topology().nodes()
    }

    /// The nodes that are not down and consider themselves leader.
    pub fn leaders(&self) -> Vec<ProcessId> {
        self.world.sim().facts().claimed_leaders().nodes().collect()
    }

    /// The lowest-numbered node other than `excluded`.
    pub fn other_than(&self, excluded: ProcessId) -> ProcessId {
        self.nodes().find(|&node| node != excluded).expect("at least two nodes")
    }

    /// The process that `target` currently refers to. Panics if there is none.
    pub fn resolve(&self, target: Target) -> ProcessId {
        let process = self.world.sim().resolve(target);
        process.unwrap_or_else(|| panic!("no process matches {target:?} at {} us", self.now()))
    }

    /// How many messages of this kind have been sent.
    pub fn sent_count(&self, kind: &str) -> u64 {
        self.world.sim().message_counts(self.kind_index(kind)).sent
    }

    pub fn kind_index(&self, id: &str) -> u8 {
        let kinds = self.world.message_kinds();
        kinds.iter().position(|kind| kind.id == id).unwrap_or_else(|| panic!("unknown message kind {id}")) as u8
    }

    pub fn events(&self) -> impl Iterator<Item = &Event> {
        self.world.history().events()
    }

    /// The responses that clients have received, oldest first.
    pub fn responses(&self) -> Vec<Response> {
        let as_response = |event: &Event| match event.kind {
            EventKind::ClientResponse { response, .. } => Some(response),
            _ => None,
        };
        self.events().filter_map(as_response).collect()
    }

    /// How many times the protocol has reported the protocol-specific event (note) `id`, such as `"committed"`.
    pub fn note_count(&self, id: &str) -> usize {
        self.events().filter(|event| matches!(event.kind, EventKind::Note(note) if note.id() == id)).count()
    }

    /// How many recorded events carry the reason `id`, the protocol's code for why it acted, such as `"voted_already"`.
    pub fn reason_count(&self, id: &str) -> usize {
        self.events().filter(|event| event.reason.is_some_and(|reason| reason.0 == id)).count()
    }

    /// Whether the invariant at `index` in the protocol's list holds, was violated or is not guaranteed.
    pub fn verdict(&self, index: usize) -> Verdict {
        self.world.invariants()[index].verdict
    }

    /// The ids of the violated invariants, including those violated after a disk wipe had voided their guarantee.
    pub fn violations(&self) -> Vec<&'static str> {
        let is_violated =
            |verdict: &Verdict| matches!(verdict, Verdict::Violated(_) | Verdict::Voided { violation: Some(_), .. });
        self.world.invariants().iter().filter(|p| is_violated(&p.verdict)).map(|p| p.invariant.id).collect()
    }

    #[track_caller]
    pub fn assert_no_violations(&self) {
        assert_eq!(self.violations(), Vec::<&str>::new(), "violated at {} us", self.now());
    }

    pub fn run_for(&mut self, duration: Micros) -> &mut Self {
        self.world.run_until(self.now() + duration);
        self
    }

    /// Steps the simulation until `condition` holds. Panics after `MAX_WAIT`, with a message that it timed out waiting
    /// for `description`.
    #[track_caller]
    pub fn step_until(&mut self, description: &str, mut condition: impl FnMut(&Self) -> bool) {
        let deadline = self.now() + MAX_WAIT;
        while !condition(self) {
            match self.world.next_event_at() {
                Some(at) if at <= deadline => self.world.step(),
                _ => panic!("timed out waiting for {description}"),
            };
        }
    }

    /// Steps the simulation until `condition` holds, and returns the simulated time that took. Panics after `MAX_WAIT`,
    /// with a message that it timed out waiting for `description`.
    #[track_caller]
    pub fn time_until(&mut self, description: &str, condition: impl FnMut(&Self) -> bool) -> Micros {
        let start = self.now();
        self.step_until(description, condition);
        self.now() - start
    }

    /// Steps until `condition` holds or `duration` elapses, and returns whether it held.
    pub fn holds_within(&mut self, duration: Micros, mut condition: impl FnMut(&Self) -> bool) -> bool {
        let deadline = self.now() + duration;
        loop {
            if condition(self) {
                return true;
            }
            match self.world.next_event_at() {
                Some(at) if at <= deadline => self.world.step(),
                _ => {
                    self.world.advance_to(deadline);
                    return false;
                }
            };
        }
    }

    /// Steps until a majority follows a running leader, and returns that leader.
    #[track_caller]
    pub fn wait_for_leader(&mut self) -> ProcessId {
        self.step_until("a leader that a majority follows", |cluster| {
            cluster.world.sim().facts().has_followed_leader()
        });
        self.resolve(Target::Leader)
    }

    /// Steps until a majority follows a running leader, and returns the simulated time that took.
    #[track_caller]
    pub fn time_until_leader(&mut self) -> Micros {
        let start = self.now();
        self.wait_for_leader();
        self.now() - start
    }

    pub fn inject(&mut self, fault: Fault) -> &mut Self {
        self.world.inject(Initiator::Script, &fault);
        self
    }

    pub fn crash(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Crash(Target::Process(node)))
    }

    pub fn restart(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Restart(Target::Process(node)))
    }

    pub fn wipe(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Wipe(Target::Process(node)))
    }

    pub fn pause(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Pause(Target::Process(node)))
    }

    pub fn resume(&mut self, node: ProcessId, resume_order: ResumeOrder) -> &mut Self {
        self.inject(Fault::Resume(Target::Process(node), resume_order))
    }

    pub fn resign(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Resign(Target::Process(node)))
    }

    pub fn isolate(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Isolate(Target::Process(node)))
    }

    pub fn cut_link(&mut self, from: ProcessId, to: ProcessId) -> &mut Self {
        self.inject(Fault::CutLink { from: Target::Process(from), to: Target::Process(to), both: true })
    }

    pub fn cut_one_way(&mut self, from: ProcessId, to: ProcessId) -> &mut Self {
        self.inject(Fault::CutLink { from: Target::Process(from), to: Target::Process(to), both: false })
    }

    /// Gives the link a fixed latency, in this direction only.
    pub fn set_latency(&mut self, from: ProcessId, to: ProcessId, latency: Micros) -> &mut Self {
        let config = LinkConfig { latency: Some((latency, latency)), loss: None };
        self.inject(Fault::ConfigureLink { from: Target::Process(from), to: Target::Process(to), both: false, config })
    }

    pub fn partition(&mut self, groups: &[&[u8]]) -> &mut Self {
        let side = |group: &&[u8]| group.iter().map(|&number| target(number)).collect();
        self.inject(Fault::Partition(groups.iter().map(side).collect()))
    }

    pub fn heal(&mut self) -> &mut Self {
        self.inject(Fault::Heal)
    }

    /// Expires the node's election timer now.
    pub fn time_out(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::TimeoutNow(Target::Process(node)))
    }

    pub fn request(&mut self, node: ProcessId, text: &str) -> &mut Self {
        self.inject(Fault::Write(ShortText::new(text).expect("at most eight bytes"), Target::Process(node)))
    }

    pub fn read(&mut self, node: ProcessId) -> &mut Self {
        self.inject(Fault::Read(ShortText::default(), Target::Process(node)))
    }

    /// Builds a selector that aims a fault, such as a delay, at the messages of type `kind` from node number `from` to
    /// node number `to`.
    pub fn messages(&self, kind: &str, from: u8, to: u8) -> MessageSelector {
        MessageSelector::Matching { kind: Some(self.kind_index(kind)), from: Some(target(from)), to: Some(target(to)) }
    }

    /// Delays the in-flight messages of this kind from node `from` to node `to`.
    pub fn delay(&mut self, kind: &str, from: u8, to: u8, by: Micros) -> &mut Self {
        self.inject(Fault::Delay(self.messages(kind, from, to), by))
    }

    /// Drops every message of this kind until the next heal.
    pub fn drop_kind(&mut self, kind: &str) -> &mut Self {
        let kind = Some(self.kind_index(kind));
        self.inject(Fault::Drop(MessageSelector::All { kind, from: None, to: None }))
    }

    pub fn change_setting(&mut self, key: u8, value: Value) -> &mut Self {
        self.inject(Fault::ChangeSetting(SettingScope::Protocol, key, value))
    }
}

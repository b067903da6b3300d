//! The `Protocol` trait that every election algorithm implements, and its supporting types.

use super::cluster::term_and_role::RoleState;
use super::effects::Effects;
use super::inspection::Inspect;
use super::network::message::{Message, MessageKind};
use super::request::{AdminCommand, Request, RequestId, Response, ShortText};
use super::rule::Reason;
use super::time::{END_OF_TIME, Micros};
use super::{
    DataValue, InvariantChecker, Members, MembershipChange, NodeIds, NodeSet, ProcessId, Routing, Settings, Topology,
    ValidationError, WriteDigest,
};
use std::fmt::Debug;
use std::hash::Hash;

/// The delivery semantics between two processes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Transport {
    /// Like UDP: messages may be lost, duplicated or reordered.
    Datagram,
    /// Like TCP: messages arrive in order, loss causes delay, a cut link stalls, and peers detect a crash.
    Connection,
}

/// A protocol's timers, numbered from 0.
pub trait Timer: Copy + Eq + Hash + Debug {
    /// The stable string ID of each of the protocol's timers, indexed by timer number.
    const NAMES: &'static [&'static str];
    /// IDs of the timers that fire regularly in normal operation.
    const ROUTINE: &'static [&'static str];
    /// IDs of the timers with which a node detects a missing leader, starting with the one that a follower uses.
    const FAILURE_DETECTORS: &'static [&'static str] = &["election"];
    fn number(self) -> u8;
    /// The timer with this number. Only called with values returned by `number`.
    fn from_number(number: u8) -> Self;
}

/// A process's durable state, which survives crashes and is updated one record at a time.
pub trait Disk: Clone + Default + Eq + Hash + Debug {
    /// One incremental update to a process's durable state, never a copy of the whole disk.
    type Record: Clone + Eq + Hash + Debug;

    fn apply(&mut self, record: &Self::Record);

    /// Applies one field of the `initial` entry that a scenario file has for the process `me`.
    ///
    /// # Errors
    /// Returns an error if the field is unknown or its value is invalid.
    fn set_initial_field(
        &mut self,
        topology: Topology,
        me: ProcessId,
        field: &str,
        value: &DataValue,
    ) -> Result<(), ValidationError>;

    /// Completes the initial disk contents that a scenario gives, by adding state that other disks imply. For example,
    /// Kafka derives the controller's leader epoch from the replicas' logs.
    fn reconcile(_disks: &mut Vec<(ProcessId, Self)>) {}

    /// Identifies the client write stored on this disk at a log index. Used to detect lost writes while the process is
    /// down and `Protocol::digest_at` can't be called.
    fn digest_at(&self, _index: u64) -> Option<WriteDigest> {
        None
    }
}

/// What a process needs from its environment to take part in a successful election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ElectionRequirements {
    /// A request and its response must take less time than this.
    pub round_trip_limit: Micros,
    /// Whether election messages wait for disk writes. Clients of a coordination service never do.
    pub waits_for_disk: bool,
    /// Whether a majority can elect one of its own nodes, whatever the others do. Otherwise the algorithm may keep
    /// choosing a node that is running but too slow to lead.
    pub any_majority_suffices: bool,
    /// Whether the settings allow this node to become the leader.
    pub may_lead: bool,
    /// The fewest nodes with which a leader accepts writes, apart from any quorum.
    pub min_nodes: u64,
}

impl ElectionRequirements {
    /// The requirements of an election that depends on every running process.
    pub const fn new(round_trip_limit: Micros) -> ElectionRequirements {
        ElectionRequirements {
            round_trip_limit,
            waits_for_disk: true,
            any_majority_suffices: false,
            may_lead: true,
            min_nodes: 1,
        }
    }

    /// The requirements of an election that any majority can hold.
    pub const fn of_any_majority(round_trip_limit: Micros) -> ElectionRequirements {
        ElectionRequirements { any_majority_suffices: true, ..ElectionRequirements::new(round_trip_limit) }
    }
}

/// Properties of a protocol that the simulator derives from its settings.
pub trait ProtocolSettings: Settings {
    /// Whether leaders get a fencing token. If not, a node writes as soon as it believes it is the leader.
    fn has_fencing_tokens(&self) -> bool {
        true
    }

    /// Number of coordination service servers, such as ZooKeeper's, to simulate in addition to the nodes.
    fn server_count(&self) -> u8 {
        0
    }

    /// The translation key of a warning to show if the nodes' settings are unlikely to work.
    fn warning(_nodes: &[Self]) -> Option<&'static str> {
        None
    }

    /// The longest time a candidate waits for votes, or `None` if it never gives up.
    fn vote_timeout(&self) -> Option<Micros> {
        None
    }

    /// The search uses these to tell an algorithm's failure to elect from conditions in which no election can succeed.
    fn election_requirements(&self) -> ElectionRequirements {
        ElectionRequirements::new(END_OF_TIME)
    }

    /// Whether the system that a preset models has been matched with `transport: tcp`, which is then its default.
    fn preset_uses_tcp(_preset: &str) -> bool {
        false
    }

    /// How an app finds the leader. `None` if the nodes take no stream of writes.
    fn app_routing(&self) -> Option<Routing> {
        None
    }

    /// How long a node lets a TCP connection stall before it opens a new one. `None` if it never does.
    fn reconnects_after(&self) -> Option<Micros> {
        None
    }

    /// Whether a client's write goes to the database that a node manages, instead of to `Protocol::on_client_request`.
    fn has_writable_databases(&self) -> bool {
        false
    }

    fn transport(&self, _from: ProcessId, _to: ProcessId) -> Transport {
        Transport::Datagram
    }

    /// Whether a process learns at once that a peer has crashed, whatever its messages' transport.
    fn notices_crashes(&self) -> bool {
        false
    }

    /// Whether `process` ever calls `Effects::persist`.
    fn writes_to_disk(&self, _process: ProcessId) -> bool {
        true
    }

    /// Whether the setting `id` means anything on `process`. Some belong only to the nodes, or only to the service.
    fn is_read_by(_id: &str, _process: ProcessId) -> bool {
        true
    }

    /// Receives the scenario's IDs before the run starts. See `Protocol::COMPARES_IDS`.
    fn use_ids(&mut self, _ids: &NodeIds) {}

    /// Whether the nodes elect by ID as a textbook describes it, so that the user can stage its best and worst case.
    fn is_textbook_election(&self) -> bool {
        false
    }

    // For the protocol that runs users' scripts.

    /// Receives the scenario's script, if it has one, before the run starts.
    fn use_code(&mut self, _code: Option<&'static str>) {}

    /// The names to use instead of `Message::KINDS`, `Timer::NAMES` and `Timer::ROUTINE`.
    fn script_names(&self) -> Option<ScriptNames> {
        None
    }

    /// See `Simulation::text`.
    fn text(&self, _id: u64) -> Option<String> {
        None
    }
}

/// The message types and timers that a user's script declares.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ScriptNames {
    pub message_kinds: &'static [MessageKind],
    pub timers: &'static [&'static str],
    pub routine_timers: &'static [&'static str],
}

/// A change in the state of a connection.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LinkChange {
    Up,
    Down,
}

/// Sequence number of a disk write within one incarnation of a process (from a start until the next crash).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct WriteId(pub u32);

/// The state machine that one process runs for an election algorithm.
///
/// Four methods are required. The defaults of the others suit an algorithm that only elects a leader among a fixed set
/// of nodes.
///
/// Implementations must be deterministic and get time, randomness and settings only from `fx`. Model checking relies on
/// equal states behaving identically. State that must survive a crash belongs in `Disk` and is written with
/// `fx.persist`.
pub trait Protocol: Inspect + Clone + Eq + Hash + Debug + 'static {
    type Settings: ProtocolSettings;
    type Message: Message;
    type Timer: Timer;
    type Disk: Disk;
    type Checker: InvariantChecker<Self>;

    /// Whether a leader needs the support of a majority of the nodes.
    const REQUIRES_MAJORITY: bool = true;
    /// Whether the settings have a `server_count`. Other protocols leave out the code that places a service.
    const USES_SERVICE: bool = false;
    /// Whether a leader's term is a valid fencing token, although it sends none unless a setting or fencing says so.
    const TERM_CAN_BE_TOKEN: bool = false;
    /// Whether the highest ID wins, and a scenario can choose the IDs.
    const COMPARES_IDS: bool = false;
    /// Whether a voter refuses a candidate whose log is less up to date. An initial `log` then lists the entries' terms.
    const COMPARES_LOGS: bool = false;

    /// Creates the process's state on first start and after every restart.
    fn on_start(disk: &Self::Disk, fx: &mut Effects<'_, Self>) -> Self;
    fn on_message(&mut self, from: ProcessId, message: Self::Message, fx: &mut Effects<'_, Self>);
    fn on_timer(&mut self, timer: Self::Timer, fx: &mut Effects<'_, Self>);
    /// The current role, term and leader. Called after every event at this process, so it must be cheap.
    fn role_state(&self) -> RoleState;

    /// Whether this leader starts no work against the store for now. Read whenever its `role_state` changes.
    fn suspends_work(&self) -> bool {
        false
    }

    // Optional events.

    /// Called before each handler. `count` returns the number of undelivered messages in the whole cluster, which lets
    /// the protocol that runs users' scripts stop a message storm.
    fn check_backlog(&mut self, _count: impl FnOnce() -> usize) {}

    /// Called when a disk write is durable. A node may count its own vote or acknowledgment only from then on.
    fn on_persisted(&mut self, _write_id: WriteId, _fx: &mut Effects<'_, Self>) {}

    /// Called when a `Transport::Connection` to a peer comes up or breaks. See also `notices_crashes`.
    fn on_link_change(&mut self, _peer: ProcessId, _change: LinkChange, _fx: &mut Effects<'_, Self>) {}

    /// Called if the user changes the failure detection timeout at 0 ms, just after `on_start` has used the old one.
    fn on_first_timeout_changed(&mut self, _fx: &mut Effects<'_, Self>) {}

    /// Handles a command from an operator or the store. The default ignores it.
    fn on_admin_command(&mut self, command: AdminCommand, fx: &mut Effects<'_, Self>) {
        if command != AdminCommand::SettingsChanged {
            fx.ignore(Reason("nothing_to_do"));
        }
    }

    /// Whether the `available` nodes are enough to elect a leader, according to this process's state and settings.
    fn has_election_quorum(&self, available: NodeSet, _settings: &Self::Settings) -> bool {
        self.members().is_none_or(|members| members.voters.is_empty() || members.is_majority(available))
    }

    // Client requests, for algorithms that replicate data.

    /// Handles a client's read or write request. The default implementation rejects the request.
    fn on_client_request(&mut self, id: RequestId, _request: Request, fx: &mut Effects<'_, Self>) {
        fx.respond(id, Response::Rejected(Reason("keeps_no_log")));
    }

    /// Handles a write that an idempotent producer has sent before. Returns whether this process already had it.
    fn on_repeated_write(&mut self, id: RequestId, value: ShortText, fx: &mut Effects<'_, Self>) -> bool {
        self.on_client_request(id, Request::Write(value), fx);
        false
    }

    /// Identifies the write that this process holds at `index`, the log position in `Response::Written`. Used to detect
    /// lost writes.
    fn digest_at(&self, _index: u64) -> Option<WriteDigest> {
        None
    }

    /// Identifies the `nth` committed write known to this process, starting at 1. Used to detect stale reads.
    fn nth_committed(&self, nth: u64) -> Option<WriteDigest> {
        self.digest_at(nth)
    }

    // Membership changes, for algorithms that support them.

    /// Whether the membership can change during a run.
    const SUPPORTS_MEMBERSHIP_CHANGES: bool = false;
    /// Whether nodes can be removed entirely and a change can be forced without a quorum. If false, non-voters remain
    /// learners.
    const SUPPORTS_MEMBER_REMOVAL: bool = false;

    /// Handles an operator's request to change the membership, such as adding or removing the given nodes. Only called
    /// if `SUPPORTS_MEMBERSHIP_CHANGES` is true.
    fn on_membership_change(&mut self, _change: MembershipChange, _nodes: NodeSet, _fx: &mut Effects<'_, Self>) {}

    /// This process's view of the membership, or `None` if the membership is fixed.
    fn members(&self) -> Option<Members> {
        None
    }
}

//! The protocol-independent interface to a running simulation.

use super::dirty_flags::Changes;
use super::event::EventId;
use super::faults::{Fault, Initiator};
use super::history::History;
use super::inspection::Inspection;
use super::journal::FailoverRules;
use super::kernel::Kernel;
use super::legend::LegendItem;
use super::network::message::MessageKind;
use super::protocol::ElectionRequirements;
use super::time::Micros;
use super::{
    CastVote, DisableableRule, Field, InvariantStatus, LogEntry, LogExtent, Members, NodeSet, ProcessId, Replication,
    Value, WritePath,
};

const LISTED_ENTRIES: usize = 32;

/// Keeps the kernel private to the engine.
pub(crate) trait HasKernel {
    fn kernel(&self) -> &Kernel;
    fn history_mut(&mut self) -> &mut History;
    /// Follow this with `enable_history` and `restart`.
    fn track_transitions(&mut self);
    fn log_extent(&self, slot: usize) -> Option<LogExtent>;
    fn log_entry(&self, slot: usize, position: usize) -> Option<LogEntry>;
    fn proposed_leader(&self, slot: usize) -> Option<CastVote>;
    /// Rows that list log entries have only the latest `listed_entries`.
    fn inspect_listing(&self, process: ProcessId, listed_entries: usize) -> Inspection;
}

/// A simulated cluster that runs any algorithm.
///
/// The trait's own methods drive the run and ask the algorithm about itself. The methods that read the run are under
/// [Implementations](#implementations). Start with [`node`](#method.node), [`facts`](#method.facts) and
/// [`messages_in_flight`](#method.messages_in_flight).
///
/// A simulation doesn't run its scenario's script. A [`Player`](crate::playback::player::Player) does.
#[expect(private_bounds, reason = "other crates can neither reach the kernel nor implement this trait")]
pub trait Simulation: std::any::Any + HasKernel {
    /// When the next message, timer or disk write is due. `None` if the cluster is idle for good.
    fn next_event_at(&self) -> Option<Micros>;
    /// Processes the next scheduled event, if there is one.
    fn step(&mut self) -> Changes;
    /// Processes all events up to and including `until`, then advances the clock to `until`.
    fn run_until(&mut self, until: Micros) -> Changes;
    /// Advances the clock without processing events. No event may be due before `until`.
    fn advance_to(&mut self, until: Micros);
    /// Applies a fault or another action, such as a crash or a heal, at the current time. If it can't be applied, as
    /// when no node fits its target, the history records an [`ActionFailed`](super::EventKind::ActionFailed) event.
    fn inject(&mut self, initiator: Initiator, fault: &Fault) -> Changes;
    /// A snapshot of one process for display. Its rows list only the latest log entries, so a long log costs no time.
    fn inspect(&self, process: ProcessId) -> Inspection {
        self.inspect_listing(process, LISTED_ENTRIES)
    }
    /// Like `inspect`, but its rows list the whole log.
    fn inspect_in_full(&self, process: ProcessId) -> Inspection {
        self.inspect_listing(process, usize::MAX)
    }
    /// The algorithm's safety properties, each with its current verdict.
    fn invariants(&self) -> &[InvariantStatus];
    /// The replicas and their promotions, if the nodes are a replicated database.
    fn replication(&self) -> Option<Replication<'_>>;
    /// Whether the nodes replicate a stream of writes, as in Raft, Multi-Paxos, Zab, Kafka and Patroni.
    fn replicates_writes(&self) -> bool;
    /// Whether the nodes are databases that carry out a client's `request`.
    fn has_writable_databases(&self) -> bool;
    /// What `node` needs to confirm a write. `None` unless it accepts writes as leader.
    fn write_path(&self, node: ProcessId) -> Option<WritePath>;
    /// Whether the database on `node` holds the client's write with this index, even while the node is down.
    fn has_database_write(&self, node: ProcessId, index: u64) -> bool;
    /// Whether a leader needs the support of a majority of the nodes.
    fn requires_majority(&self) -> bool;
    /// The algorithm's kinds of message. A message's `kind` is a position in this list.
    fn message_kinds(&self) -> &'static [MessageKind];
    /// How the algorithm detects a lost leader, by the first node's settings.
    fn failover_rules(&self) -> FailoverRules;

    /// Whether a leader's heartbeats travel on connections, which retransmit lost packets.
    fn uses_connections(&self) -> bool;
    /// Whether a crash closes connections that the process's peers watch.
    fn notices_crashes(&self) -> bool;

    /// Whether the algorithm is a user's script.
    fn is_custom(&self) -> bool;

    /// The symbols that the stage's legend explains.
    fn legend(&self) -> Vec<LegendItem>;
    /// The IDs of the algorithm's timers.
    fn timer_names(&self) -> &'static [&'static str];
    /// IDs of the timers that fire regularly in normal operation.
    fn routine_timers(&self) -> &'static [&'static str];
    /// See `Timer::FAILURE_DETECTORS`.
    fn failure_detectors(&self) -> &'static [&'static str];
    /// Text that a user's script produced. The ID is in a `Note`, or is the last number of a `Violation` or a message's
    /// `FieldValues`. Always `None` for a built-in algorithm. The text has no control characters, but is untrusted.
    fn text(&self, id: u64) -> Option<String>;
    /// The algorithm's settings.
    fn setting_fields(&self) -> &'static [Field];
    /// The protocol rules that a user can disable to see why they are needed.
    fn switches(&self) -> &'static [DisableableRule];
    /// The current value on one process of the protocol setting whose `Field::key` is `key`.
    fn setting(&self, process: ProcessId, key: u8) -> Value;
    /// What `process` needs to take part in a successful election, given its current settings.
    fn election_requirements(&self, process: ProcessId) -> ElectionRequirements;
    /// Whether the `available` nodes are enough to elect a leader, according to `process`. True if it has crashed.
    fn has_election_quorum(&self, process: ProcessId, available: NodeSet) -> bool;
    /// The membership that `node` goes by. After a forced recovery, it can differ from the leader's for good.
    fn members_of(&self, node: ProcessId) -> Members;
    /// Whether `nodes` are a quorum for `leader`, by its own membership if it keeps one.
    fn is_quorum(&self, leader: ProcessId, nodes: NodeSet) -> bool;
    /// Replaces the set of disabled rules (bit `i` stands for `switches()[i]`) without logging an event or notifying
    /// the processes. This is for what-if analysis. A recorded run uses `Fault::ChangeSetting` instead.
    fn override_disabled_rules(&mut self, mask: u64);
    /// Starts a new event history that retains up to `capacity` events. Events aren't retained by default.
    fn enable_history(&mut self, capacity: usize);
    /// Turns invariant checking on or off. It is on by default.
    fn set_invariant_checks(&mut self, enabled: bool);
    /// Stops keeping accounts, which take up to half the time of a run with a history. Its facts stay the same.
    fn disable_accounts(&mut self);
    /// Clones the simulation without its event history.
    fn checkpoint(&mut self) -> Box<dyn Simulation>;
    /// Continues the run with a new seed. Does nothing for a built-in protocol without rules that can be disabled.
    fn reseed(&mut self, seed: u64);
    /// Restarts the run with a new seed, reusing allocations.
    fn restart(&mut self, seed: u64);

    /// The latest events, and every action that was injected.
    fn history(&self) -> &History {
        &self.kernel().history
    }
    /// Whether the nodes themselves form quorums, rather than relying on a service or on no quorum at all.
    fn has_node_quorums(&self) -> bool {
        self.requires_majority() && self.kernel().topology.servers == 0
    }
    /// Whether the highest ID leads without votes or a service, as in Bully and Ring.
    fn elects_highest_id(&self) -> bool {
        !self.requires_majority() && self.kernel().topology.servers == 0
    }
    /// False in single-decree Paxos, which chooses one value instead.
    fn elects_leader(&self) -> bool {
        !self.has_node_quorums() || self.election_requirements(ProcessId::Node(1)).may_lead
    }
    /// The simulated time, in microseconds since the start of the run.
    fn now(&self) -> Micros {
        self.kernel().now
    }
    /// The number of events so far, which is also the ID of the next one.
    fn event_count(&self) -> EventId {
        self.kernel().event_count
    }
}

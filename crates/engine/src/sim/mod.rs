//! A deterministic discrete-event simulator with a clock, seeded RNGs, a network and fault injection. It never
//! decides who leads, but it does track elections in [`facts`] and defines every protocol's [`Note`]s.
//!
//! Each algorithm implements [`Protocol`](protocol::Protocol), and [`World`] runs one instance of it per process.
//! Everything else drives and reads a run through [`Simulation`].

mod checks;
mod clock_drift;
pub mod cluster;
mod compact_sort;
mod config;
mod coordination;
mod dirty_flags;
mod early_events;
mod effects;
mod event;
mod event_queue;
pub mod facts;
pub mod faults;
mod fencing;
mod history;
mod inspection;
pub mod journal;
mod kernel;
pub mod legend;
pub mod network;
mod note;
pub mod protocol;
mod read;
mod replica;
mod replication;
mod request;
mod rng;
mod rule;
mod service_placement;
mod simulation;
mod system;
mod time;
mod timers;
mod world;
mod write_path;

pub use checks::client_history::{ClientHistory, ClientRequest, RequestOutcome};
pub(crate) use checks::client_history::{WriteCounts, WriteDigest};
pub use checks::invariants::{Invariant, InvariantChecker, InvariantStatus, Verdict, Verdicts, Violation, WorldView};
pub use checks::linearizability::{LinearizabilityReport, StaleRead, check_linearizability};
pub use cluster::labels::{ClusterLabels, MAX_SERVICE_MEMBERS, Region};
pub use cluster::membership::{Members, MembershipChange};
pub use cluster::node_ids::{MAX_NODE_ID, NodeIds};
pub use cluster::node_set::NodeSet;
pub use cluster::process_id::{MAX_NODES, ProcessId, Topology};
pub use cluster::status::Status;
pub use cluster::term_and_role::{Role, Term};
pub use compact_sort::CompactSort;
pub use config::data_value::DataValue;
pub(crate) use config::settings::Relevance;
pub use config::settings::{
    DISABLED_RULES_KEY, DisableableRule, Field, FieldKind, Settings, Value, disabled_rule_ids, field_by_id,
};
pub use config::validation_error::{DiskKind, ValidationError};
pub use coordination::CoordinationState;
pub use dirty_flags::Changes;
pub use effects::{Effect, EffectOf, Effects};
pub use event::{Event, EventId, EventKind, LossReason, MessageRef};
pub use facts::Tenure;
pub use faults::random_pauses::PauseConfig;
pub use faults::slow_disk::{DISK_LATENCY_RANGE, DiskConfig};
pub use faults::{Fault, Initiator, LinkConfig, MessageId, MessageSelector, ResumeOrder, SettingScope, Target};
pub use fencing::leader_writes::{FIRST_STORE_KIND, STORE_KINDS, is_store_rejection};
pub use fencing::store::config::{FencingMode, JOB_IDS, Job, StoreConfig};
pub use fencing::store::schedule::MissedRuns;
pub use fencing::store::{Conflict, LedgerEntry, Store, StoreMessage, WriteOutcome, WriteStats};
pub use fencing::workload::{WorkerStage, WorkloadConfig};
pub use history::{Action, DEFAULT_CAPACITY, History};
pub use inspection::{
    AcceptorState, CastVote, DisplayValue, Inspect, Inspection, InspectorRow, LogCell, LogEnd, QuorumCount, QuorumKind,
    RingPosition, ServerRank, SubtitleKind, TimerProgress, VoterStatus,
};
pub(crate) use kernel::Kernel;
pub use network::delay_and_loss::{Network, NetworkConfig, NetworkTransport, links_between};
pub use network::in_flight::{Flight, FlightState, MessageCounts};
pub use network::tcp::MAX_TCP_BACKLOG;
pub use note::{Note, NoteKind};
pub use read::{DiskState, LastStep, Log, Node, Work};
pub use replica::{LogEntry, LogExtent, LogKind, VoterChange};
pub use replication::{DatabaseReplica, DatabaseStatus, Exclusion, Promotion, Replication, WalPosition};
pub use request::{AdminCommand, ELECTION_ONLY_REASONS, Request, RequestId, Response, ShortText};
pub use rng::Pcg;
pub(crate) use rng::{StreamKind, process_stream};
pub use rule::{Reason, Rule};
pub use service_placement::{RegionState, ServiceQuorum};
pub use simulation::Simulation;
pub use system::app::config::{AppConfig, MAX_ATTEMPTS_PER_SECOND, Routing};
pub use system::app::outages::AppOutage;
pub use system::billing::{Charge, Repeat, Safeguard};
pub use system::{MAX_SYSTEM_ITEMS, is_system_loaded, register_system};
pub use time::{END_OF_TIME, HOUR, MILLISECOND, MINUTE, Micros, SECOND};
pub(crate) use world::token_source::election_issues_tokens;
pub use world::{World, WorldConfig};
pub use write_path::{CommitRule, WritePath};

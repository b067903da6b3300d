//! The state that a process exposes for rendering and for the inspector. Text is referenced by catalog ID.

use super::cluster::term_and_role::{RoleState, Term};
use super::journal::FailoverRules;
use super::legend::{self, LegendItem};
use super::protocol::Protocol;
use super::time::Micros;
use super::{CoordinationState, LogEntry, LogExtent, Members, NodeSet, ProcessId, VoterChange, WorldView, WritePath};

/// Describes a protocol's processes for display. Called only on demand, and never affects a run.
///
/// `P` is always the implementing type. The parameter lets this supertrait of `Protocol` name its associated types.
pub trait Inspect<P: Protocol = Self> {
    /// Fills `inspection` with the state of this running process, for display.
    fn inspect(&self, disk: &P::Disk, inspection: &mut Inspection);

    /// Fills `inspection` with the on-disk state of a crashed process, for display.
    fn inspect_disk(_disk: &P::Disk, _inspection: &mut Inspection) {}

    /// Adds what holds for the whole cluster to the `inspection` of any process, running or crashed.
    fn inspect_cluster(_settings: &P::Settings, _checker: &P::Checker, _inspection: &mut Inspection) {}

    /// How far a node's replicated log reaches, or `None` if it keeps none. `process` is `None` while the node is down.
    fn log_extent(_process: Option<&P>, _disk: &P::Disk) -> Option<LogExtent> {
        None
    }

    /// The entry of that log at `position`, counted from 0. Like `log_extent`, it must not walk the log.
    fn log_entry(_process: Option<&P>, _disk: &P::Disk, _position: usize) -> Option<LogEntry> {
        None
    }

    /// The leader that this server proposes, until it serves clients.
    fn proposed_leader(&self) -> Option<CastVote> {
        None
    }

    /// The local times at which this process last heard from the leader and at which its lease or session expires, if
    /// it tracks them.
    fn leader_expiry(&self, _settings: &P::Settings) -> Option<(Micros, Micros)> {
        None
    }

    /// How the protocol detects a lost leader and chooses the next one.
    fn failover_rules(_settings: &P::Settings) -> FailoverRules {
        FailoverRules::new(super::SECOND, super::SECOND / 4, &["election_timeout"], false)
    }

    /// What `node` needs to confirm a write. `None` unless it accepts writes as leader. Required of a protocol whose
    /// settings have an `app_routing`.
    fn write_path(_view: &WorldView<'_, P>, _checker: &P::Checker, _node: ProcessId) -> Option<WritePath> {
        None
    }

    /// The symbols that the stage's legend explains: those that a failover shows most, and at most seven.
    /// Other messages give their names on demand.
    fn legend(_settings: &P::Settings) -> Vec<LegendItem> {
        legend::VOTING.into()
    }
}

/// A value shown in the inspector or the CLI summary.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DisplayValue {
    Number(u64),
    Numbers(Vec<u64>),
    /// One number for each node, starting with N1.
    PerNode(Vec<u64>),
    Process(ProcessId),
    Processes(Vec<ProcessId>),
    Term(Term),
    Bool(bool),
    CatalogId(&'static str),
    Text(String),
    Empty,
}

/// A row in the node inspector: one named piece of state. `durable` state is on disk and survives a crash.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InspectorRow {
    pub id: &'static str,
    pub value: DisplayValue,
    pub durable: bool,
}

/// One of a process's latest log entries, Paxos slots or znodes, or part of a vote.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogCell {
    /// The number that identifies the cell, such as an entry's term or a znode's sequence number.
    pub number: u64,
    /// A letter shown before the number (`'e'` for epoch, `'z'` for zxid or `'s'` for server ID in a Zab vote), or a
    /// space for none.
    pub prefix: char,
    /// The term, ballot or epoch that determines the cell's color.
    pub term: Term,
    /// Whether the cell is a committed or chosen entry, or the part of a vote that decided a comparison. Drawn solid
    /// instead of dashed.
    pub settled: bool,
}

/// The vote that a node cast, drawn in the color of its term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CastVote {
    pub candidate: ProcessId,
    pub term: Term,
    /// True for a real vote. False for a pre-vote, which is drawn as an outline.
    pub binding: bool,
}

/// Whether a voter counts toward a node's quorum, has rejected the node's request, or is still pending.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VoterStatus {
    Counted,
    Rejected,
    Pending,
}

/// What a node counts toward a quorum.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum QuorumKind {
    Votes,
    PreVotes,
    /// The followers that have recently answered the leader.
    Heard,
    /// The servers that store a new configuration.
    Holds,
    /// Replies to a Paxos proposer's probe for a leader.
    Answers,
    Promises,
    Accepts,
    /// The Zab servers that vote for the same candidate.
    SameVotes,
    /// The Zab followers that have acknowledged the new epoch.
    Promised,
    /// The Zab followers that have acknowledged the new leader's history.
    Synced,
}

impl QuorumKind {
    /// The catalog ID of its name.
    pub fn id(self) -> &'static str {
        match self {
            QuorumKind::Votes => "votes",
            QuorumKind::PreVotes => "pre_votes",
            QuorumKind::Heard => "heard",
            QuorumKind::Holds => "holds",
            QuorumKind::Answers => "answers",
            QuorumKind::Promises => "promises",
            QuorumKind::Accepts => "accepts",
            QuorumKind::SameVotes => "same_votes",
            QuorumKind::Promised => "promised",
            QuorumKind::Synced => "synced",
        }
    }
}

/// A node's progress toward a quorum.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct QuorumCount {
    pub kind: QuorumKind,
    /// Each configured voter, and whether it counts toward the quorum, has rejected the node or is pending.
    pub voters: Vec<(ProcessId, VoterStatus)>,
    pub needed: u8,
    /// True if real votes are being counted. False for pre-votes, which are drawn as outlines.
    pub binding: bool,
}

/// What a Zab server is ranked by in an election. Ranks are compared field by field, and the highest wins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct ServerRank {
    pub epoch: u64,
    /// The server's last zxid, as (epoch, counter).
    pub zxid: (u64, u64),
    pub server: ProcessId,
}

/// A running timer, drawn as a ring around its node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerProgress {
    pub timer: u8,
    pub set_at: Micros,
    pub due_at: Micros,
}

/// What the second line inside a node says.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum SubtitleKind {
    #[default]
    State,
    /// The node's role in other words.
    Role,
    /// The leader's fencing token.
    Token,
    /// A zxid, which is recognizable without its label.
    Zxid,
    /// The nodes that a Bully candidate has challenged.
    Challenged,
}

/// A node's place in a ring election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RingPosition {
    /// The next node that it believes to be alive.
    pub successor: Option<ProcessId>,
}

/// The state of a Paxos acceptor and learner.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct AcceptorState {
    pub promised: Option<Term>,
    /// The ballot that it accepted in its highest slot.
    pub accepted: Option<Term>,
    /// The value that it accepted in that ballot.
    pub accepted_value: Option<String>,
    /// The value that a client has asked this node to get chosen.
    pub wants: Option<String>,
    /// The value in its Accept messages, during phase 2 of single-decree Paxos.
    pub proposing: Option<String>,
    /// The ballot and value that a quorum first accepted for slot 1, whether or not any node knows it.
    pub truly_chosen: Option<(Term, String)>,
    /// The latest acceptances on disk, as `slot: ballot value`.
    pub stored_acceptances: String,
    /// The ballot and value on disk for its lowest slot.
    pub first_stored: Option<(Term, String)>,
    /// The first value that it knows to be chosen.
    pub first_chosen: Option<String>,
    /// Whether the node is running single-decree Paxos, which elects no leader.
    pub is_single_decree: bool,
}

/// The end of a log that isn't empty. Raft compares logs in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct LogEnd {
    pub term: u64,
    /// The number of entries since the last snapshot.
    pub length: usize,
}

/// A snapshot of one process for display. The `rows` are only listed. Code that makes decisions reads the other fields.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Inspection {
    /// The nodes that have rejected this leader for a higher term, without making it step down.
    pub rejected_by: NodeSet,
    pub role_state: RoleState,
    /// The second line of text inside the node, as a translation key and a value: `("term", 8)`.
    pub subtitle: Option<(&'static str, DisplayValue)>,
    pub subtitle_kind: SubtitleKind,
    /// The number of the timer to draw. If that timer is running, `World::inspect` fills in `timer_progress`.
    pub displayed_timer: Option<u8>,
    /// A timer to draw instead of `displayed_timer` if it expires sooner, or if only this one is running.
    pub alternative_timer: Option<u8>,
    pub timer_progress: Option<TimerProgress>,
    /// When this process last heard from the leader, and when the leader's lease or session expires. Filled in by
    /// `World`.
    pub leader_expiry: Option<(Micros, Micros)>,
    pub vote: Option<CastVote>,
    /// The most log entries that a row lists.
    pub listed_entries: usize,
    /// The latest log entries, oldest first. `log_start` is the log index of the first one.
    pub log: Vec<LogCell>,
    pub log_start: u64,
    pub card: Vec<InspectorRow>,
    pub quorum: Option<QuorumCount>,
    /// The node that a Zab server currently votes for as leader, until the server starts serving clients. The vote is
    /// `binding` once the server has seen a quorum for it.
    pub proposed_leader: Option<CastVote>,
    /// The values with which a running Zab server would compete in an election.
    pub rank: Option<ServerRank>,
    /// The processes that this node is waiting for or watching, drawn as arrows.
    pub waits_for: Vec<ProcessId>,
    /// ZooKeeper watches on the znodes shown in `log`, as (watching client, znode sequence number).
    pub watched_cells: Vec<(ProcessId, u64)>,
    /// The text below the node, as translation keys and values: `("round", 2)`.
    pub caption: Vec<(&'static str, DisplayValue)>,
    /// The membership that this node goes by, once it differs from the whole cluster or has been changed.
    pub members: Option<Members>,
    pub voter_change: Option<VoterChange>,
    pub ring: Option<RingPosition>,
    pub acceptor: Option<AcceptorState>,
    pub coordination: Option<CoordinationState>,
    /// Whether this is the ZooKeeper server that leads the ensemble.
    pub leads_service: bool,
    /// The end of the log on disk.
    pub log_end: Option<LogEnd>,
    pub is_installing_snapshot: bool,
    /// The values that decide an election, as the node acts on them, each with the catalog ID of its name.
    pub deciding: Vec<(&'static str, DisplayValue)>,
    pub rows: Vec<InspectorRow>,
}

impl Inspection {
    /// Adds an inspector row that shows a piece of in-memory state.
    pub fn add_row(&mut self, id: &'static str, value: DisplayValue) {
        self.rows.push(InspectorRow { id, value, durable: false });
    }

    /// The old and new voters during joint consensus.
    pub fn joint_voters(&self) -> Option<[NodeSet; 2]> {
        let members = self.members.filter(|members| !members.outgoing_voters.is_empty())?;
        Some([members.outgoing_voters, members.voters])
    }

    /// Sets `members` and adds its rows.
    pub(crate) fn set_members(&mut self, members: Members) {
        let node_list = |nodes: NodeSet| DisplayValue::Processes(nodes.nodes().collect());
        self.members = Some(members);
        self.add_row("members", node_list(members.voters));
        if !members.outgoing_voters.is_empty() {
            self.voter_change = Some(VoterChange { old: members.outgoing_voters, new: members.voters });
            self.add_row("members_before", node_list(members.outgoing_voters));
        }
        self.add_row("learners", node_list(members.learners));
    }

    /// A row's value with one number for each of the latest `entries`.
    pub(crate) fn list_latest<T>(&self, entries: &[T], number: impl Fn(&T) -> u64) -> DisplayValue {
        DisplayValue::Numbers(entries[entries.len().saturating_sub(self.listed_entries)..].iter().map(number).collect())
    }

    /// Sets `log_end` and adds a row with the terms of the `entries` on disk.
    pub(crate) fn set_stored_log<T>(&mut self, entries: &[T], term: impl Fn(&T) -> u64) {
        self.log_end = entries.last().map(|last| LogEnd { term: term(last), length: entries.len() });
        self.add_durable_row("log", self.list_latest(entries, term));
    }

    /// Adds an inspector row that shows a piece of state stored on disk.
    pub fn add_durable_row(&mut self, id: &'static str, value: DisplayValue) {
        self.rows.push(InspectorRow { id, value, durable: true });
    }
}

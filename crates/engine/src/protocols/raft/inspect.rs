//! Describes a Raft server's state for the inspector and the cluster view.

use super::disk::Disk;
use super::invariants::Invariants;
use super::log::{Command, Entry, Log};
use super::message::{APPEND_ENTRIES, APPEND_ENTRIES_REPLY};
use super::role::{Leader, Role, Votes, progress_index};
use super::rule_switches::Switch;
use super::server::Raft;
use super::settings::Settings;
use super::timer::Timer;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::journal::FailoverRules;
use crate::sim::legend::{LegendItem, REPLY, VOTING, message};
use crate::sim::network::message::Shape;
use crate::sim::protocol::Timer as _;
use crate::sim::{
    CastVote, CommitRule, DisplayValue, Inspect, Inspection, LogCell, LogEntry, LogExtent, LogKind, Members, ProcessId,
    QuorumCount, QuorumKind, VoterChange, VoterStatus, WorldView, WritePath,
};

/// How many of the latest log entries are listed.
const MAX_VISIBLE_ENTRIES: u64 = 40;

impl Inspect for Raft {
    fn inspect(&self, disk: &Disk, inspection: &mut Inspection) {
        let next_term = Term::new(self.current_term + 1);
        inspection.subtitle = Some(("term", DisplayValue::Number(self.current_term)));
        inspection.displayed_timer = (!self.is_leader()).then_some(Timer::Election.number());
        inspection.vote =
            self.voted_for.map(|to| CastVote { candidate: to, term: Term::new(self.current_term), binding: true });
        if let Role::PreCandidate { .. } = self.role {
            inspection.subtitle = Some(("term_asked", DisplayValue::Number(next_term.number)));
            inspection.vote = Some(CastVote { candidate: self.me, term: next_term, binding: false });
        }
        add_log(&self.log, self.commit_index, inspection);
        add_disk_rows(disk, inspection);
        inspection.add_row("commit", DisplayValue::Number(self.commit_index));
        inspection.add_row("last_index", DisplayValue::Number(self.log.last_index()));
        inspection.add_row("leader", self.leader().map_or(DisplayValue::Empty, DisplayValue::Process));
        if self.has_config_entry() || self.members() != Members::all_voters(self.topology) {
            inspection.set_members(self.members());
            inspection.voter_change = inspection.voter_change.or_else(|| uncommitted_change(self));
        }
        if let Some(index) = self.pending_snapshot_index() {
            inspection.is_installing_snapshot = true;
            inspection.add_row("loading", DisplayValue::Number(index));
        }
        if !self.is_fully_persisted() {
            inspection.add_row("term_in_memory", DisplayValue::Number(self.current_term));
            inspection.add_row("vote_in_memory", self.voted_for.map_or(DisplayValue::Empty, DisplayValue::Process));
            inspection.add_row("log_in_memory", log_terms(&self.log, inspection));
        }
        inspection.deciding = deciding_state(self.current_term, self.voted_for, log_terms(&self.log, inspection));
        inspection.deciding.push(("commit", DisplayValue::Number(self.commit_index)));
        match &self.role {
            Role::Follower { .. } if self.follower_reads.is_empty() => {}
            Role::Follower { .. } => {
                inspection.add_row("reads_pending", DisplayValue::Number(self.follower_reads.len() as u64));
            }
            Role::PreCandidate { votes } => add_vote_tally(QuorumKind::PreVotes, false, votes, self, inspection),
            Role::Candidate { votes } => add_vote_tally(QuorumKind::Votes, true, votes, self, inspection),
            Role::Leader(leader) => add_leader_state(leader, self, inspection),
        }
    }

    fn inspect_disk(disk: &Disk, inspection: &mut Inspection) {
        inspection.subtitle = Some(("term", DisplayValue::Number(disk.term)));
        inspection.vote = disk.vote.map(|to| CastVote { candidate: to, term: Term::new(disk.term), binding: true });
        inspection.deciding = deciding_state(disk.term, disk.vote, log_terms(&disk.log, inspection));
        add_log(&disk.log, 0, inspection);
        add_disk_rows(disk, inspection);
    }

    fn log_extent(raft: Option<&Raft>, disk: &Disk) -> Option<LogExtent> {
        let (log, committed) = known_log(raft, disk);
        Some(LogExtent { kind: LogKind::Entries, length: log.entries().len(), committed })
    }

    fn log_entry(raft: Option<&Raft>, disk: &Disk, position: usize) -> Option<LogEntry> {
        let (log, committed) = known_log(raft, disk);
        let entry = log.entries().get(position)?;
        Some(LogEntry {
            term: Some(Term::new(entry.term)),
            is_committed: position < committed,
            changes_members: matches!(entry.command, Command::Members(_)),
            value: log.digest(position as u64 + 1).and_then(|(_, value)| LogEntry::unpack(value)),
        })
    }

    fn write_path(view: &WorldView<'_, Raft>, _: &Invariants, node: ProcessId) -> Option<WritePath> {
        let raft = view.process(node).filter(|_| view.kernel.is_up(node))?;
        let Role::Leader(leader) = &raft.role else { return None };
        let ignores_terms = view.settings[0].switches.contains(Switch::AcceptStaleAppend);
        let acknowledgers = view.acknowledgers(node, [APPEND_ENTRIES, APPEND_ENTRIES_REPLY], |other| {
            let accepts_term = other.current_term <= raft.current_term || ignores_terms;
            let is_rival = other.is_leader() && other.current_term >= raft.current_term;
            accepts_term && !is_rival && !other.is_installing_snapshot()
        });
        let path = view.kernel.majority_path(node, acknowledgers);
        let is_behind =
            |&other: &ProcessId| view.process(other).is_some_and(|it| it.log.last_index() < raft.commit_index);
        Some(WritePath {
            joining: path.joining | acknowledgers.nodes().filter(is_behind).collect(),
            rule: leader.transfer_target.map_or(CommitRule::Majority, CommitRule::Handover),
            needs_own_disk: view.settings[view.topology.slot(node)].etcd_server,
            ..path
        })
    }

    fn legend(_: &Settings) -> Vec<LegendItem> {
        let [heartbeat, request, vote, timer] = VOTING;
        vec![
            heartbeat,
            REPLY,
            message(Shape::Entries, "entries"),
            request,
            vote,
            message(Shape::Reject, "vote_refused"),
            timer,
        ]
    }

    fn failover_rules(settings: &Settings) -> FailoverRules {
        FailoverRules::new(
            settings.minimum_election_timeout(),
            settings.heartbeat,
            &["election_timeout", "heartbeat_timeout", "leader_lease_timeout"],
            false,
        )
    }
}

/// A server's log, and how many of its entries the server knows to be committed.
fn known_log<'a>(raft: Option<&'a Raft>, disk: &'a Disk) -> (&'a Log, usize) {
    let (log, commit_index) = raft.map_or((&disk.log, 0), |raft| (&raft.log, raft.commit_index));
    (log, commit_index.max(log.snapshot_index()) as usize)
}

fn add_disk_rows(disk: &Disk, inspection: &mut Inspection) {
    inspection.add_durable_row("term", DisplayValue::Number(disk.term));
    inspection.add_durable_row("vote", disk.vote.map_or(DisplayValue::Empty, DisplayValue::Process));
    inspection.set_stored_log(entries_after_snapshot(&disk.log), |entry| entry.term);
    if disk.log.snapshot_index() > 0 {
        inspection.add_durable_row("snapshot", DisplayValue::Number(disk.log.snapshot_index()));
    }
}

fn deciding_state(term: u64, vote: Option<ProcessId>, terms: DisplayValue) -> Vec<(&'static str, DisplayValue)> {
    let vote = vote.map_or(DisplayValue::Empty, DisplayValue::Process);
    vec![("term", DisplayValue::Number(term)), ("vote", vote), ("log", terms)]
}

fn entries_after_snapshot(log: &Log) -> &[Entry] {
    log.entries_after(log.snapshot_index(), usize::MAX)
}

fn log_terms(log: &Log, inspection: &Inspection) -> DisplayValue {
    inspection.list_latest(entries_after_snapshot(log), |entry| entry.term)
}

/// The change that the log's latest configuration makes to the voters, until it is committed.
fn uncommitted_change(raft: &Raft) -> Option<VoterChange> {
    let index = Some(raft.log.config_index()).filter(|&index| index > raft.commit_index)?;
    let before = raft.configuration_up_to(index - 1);
    let old = if before.outgoing_voters.is_empty() { before.voters } else { before.outgoing_voters };
    let new = raft.configuration_up_to(index).voters;
    (old != new).then_some(VoterChange { old, new })
}

fn add_log(log: &Log, commit_index: u64, inspection: &mut Inspection) {
    let first = log.last_index().saturating_sub(MAX_VISIBLE_ENTRIES).max(log.snapshot_index()) + 1;
    inspection.log_start = first;
    let cell = |(entry, index): (&Entry, u64)| LogCell {
        number: entry.term,
        prefix: ' ',
        term: Term::new(entry.term),
        settled: index <= commit_index,
    };
    inspection.log = log.entries_after(first - 1, MAX_VISIBLE_ENTRIES as usize).iter().zip(first..).map(cell).collect();
}

fn add_vote_tally(kind: QuorumKind, binding: bool, votes: &Votes, raft: &Raft, inspection: &mut Inspection) {
    let (topology, members) = (raft.topology, raft.members());
    let granted = topology.nodes().filter(|&node| votes.granted.contains(node)).collect();
    let rejected = topology.nodes().filter(|&node| votes.rejected.contains(node)).collect();
    let vote_of = |node: ProcessId| match node {
        node if votes.granted.contains(node) => VoterStatus::Counted,
        node if votes.rejected.contains(node) => VoterStatus::Rejected,
        _ => VoterStatus::Pending,
    };
    let voters = topology.nodes().filter(|&node| members.may_vote(node)).map(|node| (node, vote_of(node))).collect();
    inspection.quorum = Some(QuorumCount { kind, voters, needed: members.quorum() as u8, binding });
    inspection.add_row(kind.id(), DisplayValue::Processes(granted));
    inspection.add_row("refused", DisplayValue::Processes(rejected));
}

/// Adds the leader's state to the inspector, with a tally of the voters that count toward its quorum: those that
/// replied within one election timeout or, during joint consensus, those that have persisted the joint configuration.
fn add_leader_state(leader: &Leader, raft: &Raft, inspection: &mut Inspection) {
    let (me, topology, members) = (raft.me, raft.topology, raft.members());
    let is_joint = !members.outgoing_voters.is_empty();
    let is_counted = |node: ProcessId| match is_joint {
        true => leader.progress[progress_index(node)].match_index >= raft.log.config_index(),
        false => node == me || leader.is_responsive(node),
    };
    let status = |node| if is_counted(node) { VoterStatus::Counted } else { VoterStatus::Pending };
    let voters = topology.nodes().filter(|&node| members.may_vote(node)).map(|node| (node, status(node))).collect();
    let kind = if is_joint { QuorumKind::Holds } else { QuorumKind::Heard };
    inspection.quorum = Some(QuorumCount { kind, voters, needed: members.quorum() as u8, binding: true });
    // The leader doesn't replicate to itself, so its own next index is one past its log.
    let next_index =
        |node| if node == me { raft.log.last_index() + 1 } else { leader.progress[progress_index(node)].next_index };
    inspection.add_row("next", DisplayValue::PerNode(topology.nodes().map(next_index).collect()));
    let match_indexes = leader.progress.iter().map(|progress| progress.match_index).collect();
    inspection.add_row("match", DisplayValue::PerNode(match_indexes));
    inspection.add_row("transfer", leader.transfer_target.map_or(DisplayValue::Empty, DisplayValue::Process));
    inspection.add_row("writes_pending", DisplayValue::Number(leader.pending_writes.len() as u64));
    inspection.add_row("reads_pending", DisplayValue::Number(leader.pending_reads.len() as u64));
}

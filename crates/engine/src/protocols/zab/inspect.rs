//! Inspector output for a Zab server.

use super::disk::{Disk, Txn};
use super::invariants::Invariants;
use super::message::{ACK, PROPOSAL};
use super::process::Zab;
use super::role::{Progress, ServerRole, ZabPhase};
use super::settings::ZabSettings;
use super::synchronization::SyncMode;
use super::timer::Timer;
use super::vote::{Ballot, Ballots, State, Vote, VoteField};
use crate::sim::cluster::term_and_role::Term;
use crate::sim::journal::FailoverRules;
use crate::sim::legend::{ELECTION_TIMER, HEARTBEAT, LegendItem, LegendSymbol, REPLY, message};
use crate::sim::network::message::Shape;
use crate::sim::protocol::Timer as _;
use crate::sim::{
    CastVote, CommitRule, DisplayValue, Inspect, Inspection, LogCell, LogEntry, LogExtent, LogKind, Members, NodeSet,
    ProcessId, QuorumCount, QuorumKind, ServerRank, SubtitleKind, Topology, VoterStatus, WorldView, WritePath,
};

/// Number of recent transactions that are listed for a server.
const MAX_LOG_CELLS: usize = 8;

impl Inspect for Zab {
    fn inspect(&self, disk: &Disk, inspection: &mut Inspection) {
        inspection.add_row("phase", DisplayValue::CatalogId(phase_id(self)));
        inspection.add_row("round", DisplayValue::Number(self.round.into()));
        let candidate = (self.vote.leader != 0).then_some(ProcessId::Node(self.vote.leader));
        inspection.add_row("vote", candidate.map_or(DisplayValue::Empty, DisplayValue::Process));
        inspection.add_row("vote_epoch", DisplayValue::Number(self.vote.epoch.into()));
        inspection.add_row("vote_zxid", DisplayValue::Text(self.vote.zxid.to_string()));
        add_disk_rows(disk, inspection);
        inspection.add_row("commit", DisplayValue::Number(self.delivered as u64));
        let members = self.membership();
        if members != Members::all_voters(Topology { nodes: self.server_count, servers: 0 }) || self.voters.version > 0
        {
            inspection.set_members(members);
        }
        add_election_state(self, inspection);
        match &self.role {
            ServerRole::Looking(looking) => {
                inspection.quorum = Some(quorum_tally(self));
                inspection.caption.push(match looking.finalizing {
                    true => ("settling", DisplayValue::Empty),
                    false => ("round", DisplayValue::Number(self.round.into())),
                });
                let timer = if looking.finalizing { Timer::FinalizeWait } else { Timer::Resend };
                inspection.displayed_timer = Some(timer.number());
                inspection.log = vote_cells(self, looking.decided_by);
                inspection.add_row("votes", format_ballots(&looking.received));
                inspection.add_row("settling", DisplayValue::Bool(looking.finalizing));
                inspection.add_row("settled_votes", format_ballots(&looking.out_of_election));
            }
            ServerRole::Following(following) => {
                if following.phase != ZabPhase::Broadcast {
                    inspection.caption.push(match following.sync_mode {
                        None => ("asks", DisplayValue::Process(ProcessId::Node(following.leader))),
                        Some(sync_mode) => ("takes", DisplayValue::CatalogId(sync_mode_id(sync_mode))),
                    });
                }
                inspection.displayed_timer = Some(Timer::Silence.number());
                inspection.add_row("leader", DisplayValue::Process(ProcessId::Node(following.leader)));
                let sync_mode = following.sync_mode.map(sync_mode_id);
                inspection.add_row("sync", sync_mode.map_or(DisplayValue::Empty, DisplayValue::CatalogId));
                add_cells(self, following.phase, inspection);
            }
            ServerRole::Leading(leading) => {
                inspection.quorum = Some(quorum_tally(self));
                if leading.phase != ZabPhase::Broadcast {
                    inspection.caption.push(match leading.epoch {
                        0 => ("wants_followers", DisplayValue::Empty),
                        epoch => ("new_epoch", DisplayValue::Number(epoch.into())),
                    });
                }
                let timer = if leading.phase == ZabPhase::Broadcast { Timer::HalfTick } else { Timer::InitLimit };
                inspection.displayed_timer = Some(timer.number());
                let learners_with = |progress: Progress| {
                    let reached = leading.learners.iter().filter(move |(_, learner)| learner.progress >= progress);
                    DisplayValue::Processes(reached.map(|(&id, _)| ProcessId::Node(id)).collect())
                };
                inspection.add_row("connected", learners_with(Progress::Connected));
                inspection.add_row("promised", learners_with(Progress::AckedKnownEpoch));
                inspection.add_row("synced", learners_with(Progress::Synced));
                let sync_modes = leading.learners.iter().filter_map(|(id, learner)| {
                    Some(format!("N{id}: {}", sync_mode_id(learner.sync_mode?).to_ascii_uppercase()))
                });
                inspection.add_row("sync_by", DisplayValue::Text(sync_modes.collect::<Vec<String>>().join(", ")));
                add_cells(self, leading.phase, inspection);
            }
        }
    }

    fn inspect_disk(disk: &Disk, inspection: &mut Inspection) {
        add_disk_rows(disk, inspection);
        add_disk_cells(disk, 0, inspection);
    }

    fn log_extent(server: Option<&Zab>, disk: &Disk) -> Option<LogExtent> {
        let (history, committed) = known_history(server, disk);
        Some(LogExtent { kind: LogKind::Transactions, length: history.len(), committed })
    }

    fn log_entry(server: Option<&Zab>, disk: &Disk, position: usize) -> Option<LogEntry> {
        let (history, committed) = known_history(server, disk);
        let txn = history.get(position)?;
        Some(LogEntry {
            term: Some(Term::new(txn.zxid.epoch.into())),
            is_committed: position < committed,
            changes_members: txn.voters().is_some(),
            value: LogEntry::unpack(txn.client_value()),
        })
    }

    fn proposed_leader(&self) -> Option<CastVote> {
        (self.vote.leader != 0 && phase_id(self) != "broadcast").then(|| CastVote {
            candidate: ProcessId::Node(self.vote.leader),
            term: Term::new(self.vote.epoch.into()),
            binding: !matches!(&self.role, ServerRole::Looking(looking) if !looking.finalizing),
        })
    }

    fn legend(_: &ZabSettings) -> Vec<LegendItem> {
        vec![
            HEARTBEAT,
            REPLY,
            (LegendSymbol::Nomination, "nomination"),
            (LegendSymbol::Minor, "minor"),
            message(Shape::Command, "instruction"),
            ELECTION_TIMER,
        ]
    }

    fn write_path(view: &WorldView<'_, Zab>, _: &Invariants, node: ProcessId) -> Option<WritePath> {
        let zab = view.process(node).filter(|it| view.kernel.is_up(node) && it.is_serving())?;
        let ServerRole::Leading(leading) = &zab.role else { return None };
        let acknowledgers = view.acknowledgers(node, [PROPOSAL, ACK], |other| {
            let ServerRole::Following(following) = &other.role else { return false };
            let learner = leading.learners.get(&other.me).filter(|it| it.progress == Progress::Synced);
            following.leader == zab.me && learner.is_some_and(|it| it.connection == following.connection)
        });
        Some(WritePath {
            rule: CommitRule::Majority,
            acknowledgers,
            joining: NodeSet::default(),
            needs_own_disk: false,
        })
    }

    fn failover_rules(settings: &ZabSettings) -> FailoverRules {
        FailoverRules::new(settings.sync_timeout(), settings.tick_time / 2, &["tick_time"], false)
    }
}

fn quorum_tally(server: &Zab) -> QuorumCount {
    let voters = (1..=server.server_count).filter(|&other| server.is_voter(other));
    let voters = voters.map(|other| (ProcessId::Node(other), voter_status(server, other))).collect();
    let kind = match &server.role {
        ServerRole::Looking(_) | ServerRole::Following(_) => QuorumKind::SameVotes,
        ServerRole::Leading(leading) if leading.phase == ZabPhase::Discovery => QuorumKind::Promised,
        ServerRole::Leading(_) => QuorumKind::Synced,
    };
    let binding = !matches!(server.role, ServerRole::Looking(_));
    QuorumCount { kind, voters, needed: server.membership().quorum() as u8, binding }
}

fn voter_status(server: &Zab, other: u8) -> VoterStatus {
    if other == server.me {
        return VoterStatus::Counted;
    }
    let agrees = match &server.role {
        ServerRole::Looking(looking) => match looking.received.get(&other) {
            Some(ballot) if ballot.vote == server.vote => true,
            Some(ballot) if ballot.state == State::Looking => return VoterStatus::Rejected,
            _ => false,
        },
        ServerRole::Following(_) => false,
        ServerRole::Leading(leading) => {
            let needed =
                if leading.phase == ZabPhase::Discovery { Progress::AckedKnownEpoch } else { Progress::Synced };
            leading.learners.get(&other).is_some_and(|learner| learner.progress >= needed)
        }
    };
    if agrees { VoterStatus::Counted } else { VoterStatus::Pending }
}

fn add_disk_rows(disk: &Disk, inspection: &mut Inspection) {
    inspection.add_durable_row("epoch", DisplayValue::Number(disk.current_epoch.into()));
    inspection.add_durable_row("accepted_epoch", DisplayValue::Number(disk.accepted_epoch.into()));
    inspection.add_durable_row("zxid", DisplayValue::Text(disk.last_zxid().to_string()));
    inspection.set_stored_log(&disk.history, |txn| txn.zxid.epoch.into());
    let (epoch, zxid) = (disk.current_epoch.into(), disk.last_zxid().to_string());
    inspection.deciding = vec![("epoch", DisplayValue::Number(epoch)), ("zxid", DisplayValue::Text(zxid))];
    inspection.add_durable_row("in_snapshot", DisplayValue::Number(disk.snapshot_len.into()));
}

fn phase_id(server: &Zab) -> &'static str {
    let phase = match &server.role {
        ServerRole::Looking(_) => return "looking",
        ServerRole::Following(following) => following.phase,
        ServerRole::Leading(leading) => leading.phase,
    };
    match phase {
        ZabPhase::Discovery => "discovery",
        ZabPhase::Synchronization => "synchronization",
        ZabPhase::Broadcast => "broadcast",
    }
}

/// Shows a server's vote and last zxid until it starts serving clients, and its epoch afterward.
fn add_election_state(server: &Zab, inspection: &mut Inspection) {
    let (epoch, zxid) = (server.disk.current_epoch.into(), server.disk.last_zxid());
    let id = ProcessId::Node(server.me);
    inspection.rank = Some(ServerRank { epoch, zxid: (zxid.epoch.into(), zxid.counter.into()), server: id });
    if phase_id(server) == "broadcast" {
        inspection.subtitle = Some(("epoch", DisplayValue::Number(epoch)));
        return;
    }
    inspection.subtitle = Some(("zxid", DisplayValue::Text(zxid.to_string())));
    inspection.subtitle_kind = SubtitleKind::Zxid;
    inspection.proposed_leader = server.proposed_leader();
}

fn sync_mode_id(sync_mode: SyncMode) -> &'static str {
    match sync_mode {
        SyncMode::Diff => "diff",
        SyncMode::Trunc(_) => "trunc",
        SyncMode::Snap => "snap",
    }
}

/// Formats each ballot as `N1: N3 e4 z12 r2`: voter, candidate, epoch, zxid counter and round.
fn format_ballots(ballots: &Ballots) -> DisplayValue {
    let row = |(server, ballot): (&u8, &Ballot)| {
        let (vote, round) = (ballot.vote, ballot.round);
        format!("N{server}: N{} e{} z{} r{round}", vote.leader, vote.epoch, vote.zxid.counter)
    };
    DisplayValue::Text(ballots.iter().map(row).collect::<Vec<String>>().join(", "))
}

/// Lists a server's cells: its vote until it starts serving, and its transactions afterward.
fn add_cells(server: &Zab, phase: ZabPhase, inspection: &mut Inspection) {
    match phase {
        ZabPhase::Discovery | ZabPhase::Synchronization => inspection.log = vote_cells(server, None),
        ZabPhase::Broadcast => add_disk_cells(&server.disk, server.delivered, inspection),
    }
}

/// The vote as three cells (epoch, zxid, server id). The field that decided the last comparison is drawn solid.
fn vote_cells(server: &Zab, decided_by: Option<VoteField>) -> Vec<LogCell> {
    let term = Term::new(server.vote.epoch.into());
    let decided = decided_by.map(|field| field as usize);
    let cell = |(index, (prefix, number))| LogCell { number, prefix, term, settled: decided == Some(index) };
    vote_parts(server.vote).into_iter().enumerate().map(cell).collect()
}

fn vote_parts(vote: Vote) -> [(char, u64); 3] {
    [('e', vote.epoch.into()), ('z', vote.zxid.counter.into()), ('s', vote.leader.into())]
}

fn add_disk_cells(disk: &Disk, delivered: usize, inspection: &mut Inspection) {
    let start = disk.history.len().saturating_sub(MAX_LOG_CELLS);
    inspection.log_start = start as u64 + 1;
    let cell = |(index, txn): (usize, &Txn)| LogCell {
        number: txn.zxid.counter.into(),
        prefix: ' ',
        term: Term::new(txn.zxid.epoch.into()),
        settled: index < delivered,
    };
    inspection.log = disk.history.iter().enumerate().skip(start).map(cell).collect();
}

/// A server's transactions, and how many of them it has delivered.
fn known_history<'a>(server: Option<&'a Zab>, disk: &'a Disk) -> (&'a [Txn], usize) {
    server.map_or((&disk.history, 0), |server| (&server.disk.history, server.delivered))
}

//! Voters and observers (Z-25), and dynamic reconfiguration (Z-26).
//!
//! In ZooKeeper, a leader that loses its vote designates a successor. Here the remaining voters hold an election.

use super::disk::{Record, Txn};
use super::message::Packet;
use super::process::{Fx, Zab, rule};
use super::role::{Progress, ServerRole, ZabPhase};
use super::rule_switches::Switch;
use super::settings::ZabSettings;
use crate::sim::{Members, MembershipChange, NodeSet, Note, ProcessId, Reason, Topology};

/// A voter set. `version` is the zxid of the reconfiguration that created it, or 0 for the initial set.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Voters {
    pub version: u64,
    pub servers: NodeSet,
}

impl Voters {
    pub(super) fn initial(settings: &ZabSettings, topology: Topology) -> Voters {
        let count =
            if settings.initial_voters == 0 { topology.nodes } else { settings.initial_voters.min(topology.nodes) };
        Voters { version: 0, servers: NodeSet::up_to(count) }
    }
}

/// Request id that marks a transaction as a reconfiguration.
const RECONFIG_REQUEST: u32 = u32::MAX;

impl Txn {
    /// The new voter set, if this transaction is a reconfiguration.
    pub fn voters(&self) -> Option<Voters> {
        let is_reconfig = self.origin == 0 && self.request == RECONFIG_REQUEST;
        is_reconfig.then(|| Voters { version: self.zxid.to_u64(), servers: NodeSet::from_bits(self.value as u32) })
    }

    /// The value that the client wrote, or 0 for a reconfiguration.
    pub(crate) fn client_value(&self) -> u64 {
        if self.voters().is_some() { 0 } else { self.value }
    }
}

impl Zab {
    /// The committed voter set and the newest one. A quorum needs a majority of both.
    pub(super) fn voter_sets(&self) -> [NodeSet; 2] {
        [self.voters.servers, self.next_voters.servers]
    }

    pub(super) fn is_voter(&self, server: u8) -> bool {
        let [current, next] = self.voter_sets();
        (current | next).contains(ProcessId::Node(server))
    }

    /// Whether the leader sends `server` transactions before they are committed. Normally true only for voters, since
    /// observers receive only committed transactions.
    pub(super) fn receives_proposals(&self, server: u8, settings: &ZabSettings) -> bool {
        self.is_voter(server) || settings.switches.contains(Switch::CountObservers)
    }

    pub(super) fn membership(&self) -> Members {
        let [current, next] = self.voter_sets();
        let outgoing_voters = if current == next { NodeSet::default() } else { current };
        Members { voters: next, outgoing_voters, learners: NodeSet::up_to(self.server_count) - (current | next) }
    }

    /// Recomputes the newest voter set, committed or not, from the history, which may have been truncated or replaced.
    pub(super) fn refresh_next_voters(&mut self) {
        let newest = self.disk.history.iter().rev().find_map(Txn::voters);
        self.next_voters = newest.filter(|voters| voters.version > self.voters.version).unwrap_or(self.voters);
    }

    /// Persists and adopts a committed voter set if it is newer than the current one.
    pub(super) fn adopt_voters(&mut self, voters: Voters, fx: &mut Fx<'_>) {
        if voters.version <= self.voters.version {
            return;
        }
        self.voters = voters;
        fx.persist(Record::Voters(voters));
        self.refresh_next_voters();
    }

    /// Restarts the election of a LOOKING server that learns of a newer voter set.
    pub(super) fn on_voters(&mut self, voters: Voters, fx: &mut Fx<'_>) {
        fx.because(rule(26));
        if voters.version <= self.voters.version || !matches!(self.role, ServerRole::Looking(_)) {
            return fx.ignore(Reason("knows_the_voters"));
        }
        self.adopt_voters(voters, fx);
        self.start_looking(fx);
    }

    pub(super) fn reconfigure(&mut self, step: MembershipChange, servers: NodeSet, fx: &mut Fx<'_>) {
        fx.because(rule(26));
        let current = self.voters.servers;
        let next = match step {
            MembershipChange::Add | MembershipChange::Promote => current | servers,
            MembershipChange::AddLearner | MembershipChange::Remove => current - servers,
            MembershipChange::Replace => servers,
            MembershipChange::ForceReplace => return fx.ignore(Reason("majority_decides")),
        };
        let ServerRole::Leading(leading) = &self.role else { return fx.ignore(Reason("not_the_leader")) };
        if leading.phase != ZabPhase::Broadcast {
            return fx.ignore(Reason("not_serving"));
        }
        if self.next_voters != self.voters {
            return fx.ignore(Reason("change_not_committed"));
        }
        if next == current {
            return fx.ignore(Reason("same_voters"));
        }
        // As in ZooKeeper (PrepRequestProcessor, reconfig), a quorum of the new voters must be synced.
        if !fx.settings.is_quorum([next; 2], leading.servers_with(Progress::Synced, self.me)) {
            return fx.ignore(Reason("new_voters_not_in_sync"));
        }
        fx.note(Note::VotersProposed { voters: next.len() as u64, quorum: next.len() as u64 / 2 + 1 });
        // Promoted observers haven't received the uncommitted transactions yet.
        let is_new = |server: u8| (next - current).contains(ProcessId::Node(server));
        let uncommitted = &self.disk.history[self.delivered..];
        for (&server, learner) in leading.learners.iter().filter(|(server, _)| is_new(**server)) {
            if learner.progress >= Progress::Synchronizing {
                uncommitted.iter().for_each(|&txn| self.send(server, learner.connection, Packet::Proposal(txn), fx));
            }
        }
        self.propose(0, RECONFIG_REQUEST, next.bits().into(), fx);
    }

    /// Logs and commits a transaction that an observer receives in INFORM (Z-25).
    pub(super) fn on_inform(&mut self, txn: Txn, fx: &mut Fx<'_>) {
        fx.because(rule(25));
        let last = self.disk.last_zxid();
        let ServerRole::Following(following) = &mut self.role else { return };
        if !following.got_new_leader {
            following.pending_txns.push(txn);
        } else if txn.zxid > last {
            if !txn.zxid.follows(last) {
                fx.ignore(Reason("gap_in_proposals"));
                return self.abandon_leader(fx);
            }
            self.append(txn, fx);
        }
        self.commit_up_to(txn.zxid, fx);
    }
}

//! The recipe's invariants, and one that it is often wrongly assumed to guarantee.

use super::data_tree::{DataTree, SessionId};
use super::process::Process;
use super::recipe::Step;
use crate::sim::{Invariant, InvariantChecker, Micros, ProcessId, Status, Verdicts, WorldView};
use std::collections::BTreeMap;

const SERVERS_AGREE: usize = 0;
const LEADERS_IN_ORDER: usize = 1;
const LOWEST_LEADS: usize = 2;
const OWN_SESSION: usize = 3;
const NO_ORPHANS: usize = 4;
const WATCHES_FIRE: usize = 5;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct ProcessSnapshot {
    is_leader: bool,
    zxid: u64,
    /// When the client was first seen watching a deleted znode.
    stale_watch_since: Option<Micros>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Invariants {
    /// The last observed state of each process: the clients first, then the servers.
    snapshots: Vec<ProcessSnapshot>,
    /// The most up-to-date data tree (sessions and znodes) that any server has reached so far.
    newest_tree: DataTree,
    /// Fingerprint of the tree after each recent zxid, for comparison with servers that reach it later.
    fingerprints: BTreeMap<u64, u64>,
    /// The highest creation zxid (czxid) that the lowest znode, which is the leader's, has had so far.
    leader_czxid: u64,
}

impl InvariantChecker<Process> for Invariants {
    const INVARIANTS: &'static [Invariant] = &[
        Invariant { id: "servers_agree", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "turns_in_order", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "lowest_leads", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "leads_by_its_own_session", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "one_znode_per_session", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "watches_fire", guaranteed: true, needs_durable_disks: true },
        Invariant { id: "one_believes_it_leads", guaranteed: false, needs_durable_disks: false },
    ];

    fn check(&mut self, view: &WorldView<'_, Process>, process: ProcessId, verdicts: &mut Verdicts) {
        let slot = view.topology.slot(process);
        self.snapshots.resize(view.processes.len(), ProcessSnapshot::default());
        match &view.processes[slot] {
            None => self.snapshots[slot] = ProcessSnapshot::default(),
            Some(Process::Server(server)) => self.check_server(&server.disk.tree, slot, process, verdicts),
            Some(Process::Client(_)) => self.check_client(view, process, verdicts),
        }
    }
}

impl Invariants {
    /// Checks that all servers pass through the same states and that the lowest znode's czxid never decreases.
    fn check_server(&mut self, tree: &DataTree, slot: usize, process: ProcessId, verdicts: &mut Verdicts) {
        if tree.zxid == self.snapshots[slot].zxid {
            return;
        }
        self.snapshots[slot].zxid = tree.zxid;
        verdicts.record_check(SERVERS_AGREE);
        let actual = fingerprint(tree);
        let expected = *self.fingerprints.entry(tree.zxid).or_insert(actual);
        if expected != actual {
            verdicts.record_violation(SERVERS_AGREE, [Some(process), None], [tree.zxid, 0, 0]);
        }
        while self.fingerprints.len() > 4096 {
            self.fingerprints.pop_first();
        }
        if tree.zxid <= self.newest_tree.zxid {
            return;
        }
        self.newest_tree.clone_from(tree);
        verdicts.record_check(LEADERS_IN_ORDER);
        if let Some(lowest) = tree.lowest() {
            if lowest.czxid < self.leader_czxid {
                let numbers = [lowest.czxid, self.leader_czxid, 0];
                verdicts.record_violation(LEADERS_IN_ORDER, [Some(ProcessId::Node(lowest.client)), None], numbers);
            }
            self.leader_czxid = self.leader_czxid.max(lowest.czxid);
        }
        self.check_orphans(tree, verdicts);
    }

    /// Checks that no session owns two znodes, since one of them would be an orphan that blocks the queue.
    fn check_orphans(&mut self, tree: &DataTree, verdicts: &mut Verdicts) {
        verdicts.record_check(NO_ORPHANS);
        let mut owners: Vec<SessionId> = tree.znodes.values().map(|znode| znode.owner).collect();
        owners.sort_unstable();
        if let Some(pair) = owners.windows(2).find(|pair| pair[0] == pair[1]) {
            let client = tree.sessions.get(&pair[0]).map(|session| ProcessId::Node(session.client));
            verdicts.record_violation(NO_ORPHANS, [client, None], [pair[0], 0, 0]);
        }
    }

    fn check_client(&mut self, view: &WorldView<'_, Process>, process: ProcessId, verdicts: &mut Verdicts) {
        let slot = view.topology.slot(process);
        let Some(Process::Client(client)) = &view.processes[slot] else { return };
        if client.is_leader && !self.snapshots[slot].is_leader {
            // A new leader saw that its znode was the lowest, and no lower one can be created later.
            verdicts.record_check(LOWEST_LEADS);
            verdicts.record_check(OWN_SESSION);
            let sequence = client.own_znode.map_or(0, |own| own.sequence);
            if let Some(lower) = self.newest_tree.znodes.values().find(|znode| znode.sequence < sequence) {
                let numbers = [sequence.into(), lower.sequence.into(), 0];
                verdicts.record_violation(LOWEST_LEADS, [Some(process), Some(ProcessId::Node(lower.client))], numbers);
            }
            if client.own_znode.is_none_or(|own| Some(own.owner) != client.session) {
                verdicts.record_violation(OWN_SESSION, [Some(process), None], [client.session.unwrap_or(0), 0, 0]);
            }
        }
        self.snapshots[slot].is_leader = client.is_leader;
        self.check_watch(view, slot, process, verdicts);
    }

    /// Checks that a connected client eventually learns that its watched znode was deleted.
    fn check_watch(&mut self, view: &WorldView<'_, Process>, slot: usize, process: ProcessId, verdicts: &mut Verdicts) {
        let Some(Process::Client(client)) = &view.processes[slot] else { return };
        let up = view.kernel.statuses[slot] == Status::Up;
        let is_stale = match client.step {
            Step::Waiting(sequence) if up && client.is_connected() => !self.newest_tree.znodes.contains_key(&sequence),
            _ => false,
        };
        let since = &mut self.snapshots[slot].stale_watch_since;
        if !is_stale {
            *since = None;
            return;
        }
        let since = *since.get_or_insert(view.now);
        verdicts.record_check(WATCHES_FIRE);
        // Allow time for a lagging server to drop out and for the client to leave that server.
        let time_limit = 4 * client.timeout + 4 * view.settings[slot].sync_timeout();
        if view.now > since + time_limit {
            verdicts.record_violation(WATCHES_FIRE, [Some(process), None], [(view.now - since) / 1_000, 0, 0]);
        }
    }
}

/// A hash of the tree, for comparing states across servers.
fn fingerprint(tree: &DataTree) -> u64 {
    let fold = |hash: u64, value: u64| (hash ^ value).wrapping_mul(0x0000_0100_0000_01b3).rotate_left(23);
    let mut hash = fold(0xcbf2_9ce4_8422_2325, u64::from(tree.next_sequence));
    for (&id, session) in &tree.sessions {
        hash = fold(fold(hash, id), u64::from(session.client));
    }
    for znode in tree.znodes.values() {
        hash = fold(fold(fold(hash, znode.czxid), u64::from(znode.sequence)), znode.owner ^ znode.guid << 20);
    }
    hash
}

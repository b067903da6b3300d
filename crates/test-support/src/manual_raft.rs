//! A Raft cluster that the test drives step by step. Timeouts last hours and links take 1 ms.

use crate::cluster::{TestCluster, n, target};
use conclave_engine::protocols::raft::{Disk, Raft, Settings};
use conclave_engine::sim::{Fault, HOUR, MILLISECOND, MessageSelector, ProcessId};

pub type ManualRaft = TestCluster<Raft>;

/// The Raft paper's settings, with timers that never expire during a test.
pub fn manual_settings() -> Settings {
    Settings { election_timeout: (HOUR, 2 * HOUR), heartbeat: HOUR, ..Settings::paper() }
}

pub fn manual_raft(nodes: u8, settings: Settings, disks: &[(u8, Disk)]) -> ManualRaft {
    TestCluster::with_config(nodes, settings, |config| {
        config.network.latency = (MILLISECOND, MILLISECOND);
        config.disks = disks.iter().map(|(node, disk)| (n(*node), disk.clone())).collect();
    })
}

/// Actions and queries on a Raft cluster, addressed by node number.
pub trait RaftOps {
    /// Runs for 50 ms, long enough to deliver all messages and their replies.
    fn deliver_all(&mut self) -> &mut Self;
    /// Expires the node's election timer, then delivers all messages.
    fn campaign(&mut self, node: u8) -> &mut Self;
    /// Sends a client write to the node, then delivers all messages.
    fn write(&mut self, node: u8, text: &str) -> &mut Self;
    /// Makes the leader contact all followers now, then delivers all messages.
    fn send_heartbeats(&mut self, node: u8) -> &mut Self;
    fn isolate_node(&mut self, node: u8) -> &mut Self;
    /// Connects `nodes` to each other and isolates every other node.
    fn connect_only(&mut self, nodes: &[u8]) -> &mut Self;
    fn heal_and_deliver(&mut self) -> &mut Self;
    fn crash_node(&mut self, node: u8) -> &mut Self;
    fn restart_node(&mut self, node: u8) -> &mut Self;
    fn transfer(&mut self, from: u8, to: u8) -> &mut Self;
    fn drop_messages(&mut self, kind: &str, from: Option<u8>, to: Option<u8>) -> &mut Self;
    fn raft(&self, node: u8) -> &Raft;
    fn title(&self, node: u8) -> &'static str;
    fn term(&self, node: u8) -> u64;
    fn log_terms(&self, node: u8) -> Vec<u64>;
    fn commit_index(&self, node: u8) -> u64;
    fn leader_of(&self, node: u8) -> Option<ProcessId>;
}

impl RaftOps for ManualRaft {
    fn deliver_all(&mut self) -> &mut Self {
        self.run_for(50 * MILLISECOND)
    }

    fn campaign(&mut self, node: u8) -> &mut Self {
        self.time_out(n(node)).deliver_all()
    }

    fn write(&mut self, node: u8, text: &str) -> &mut Self {
        self.request(n(node), text).deliver_all()
    }

    fn send_heartbeats(&mut self, node: u8) -> &mut Self {
        // A read makes the leader send to all followers immediately, like a heartbeat.
        self.read(n(node)).deliver_all()
    }

    fn isolate_node(&mut self, node: u8) -> &mut Self {
        self.isolate(n(node))
    }

    fn connect_only(&mut self, nodes: &[u8]) -> &mut Self {
        self.heal();
        for node in self.nodes().filter(|node| !nodes.contains(&node.number())) {
            self.isolate(node);
        }
        self
    }

    fn heal_and_deliver(&mut self) -> &mut Self {
        self.heal().deliver_all()
    }

    fn crash_node(&mut self, node: u8) -> &mut Self {
        self.crash(n(node))
    }

    fn restart_node(&mut self, node: u8) -> &mut Self {
        self.restart(n(node))
    }

    fn transfer(&mut self, from: u8, to: u8) -> &mut Self {
        self.inject(Fault::Transfer { from: target(from), to: Some(target(to)) }).deliver_all()
    }

    fn drop_messages(&mut self, kind: &str, from: Option<u8>, to: Option<u8>) -> &mut Self {
        let kind = Some(self.kind_index(kind));
        self.inject(Fault::Drop(MessageSelector::All { kind, from: from.map(target), to: to.map(target) }))
    }

    fn raft(&self, node: u8) -> &Raft {
        self.process(n(node))
    }

    fn title(&self, node: u8) -> &'static str {
        self.role_state(n(node)).label_id
    }

    fn term(&self, node: u8) -> u64 {
        self.raft(node).current_term
    }

    fn log_terms(&self, node: u8) -> Vec<u64> {
        self.raft(node).log.entries().iter().map(|entry| entry.term).collect()
    }

    fn commit_index(&self, node: u8) -> u64 {
        self.raft(node).commit_index
    }

    fn leader_of(&self, node: u8) -> Option<ProcessId> {
        self.role_state(n(node)).leader
    }
}

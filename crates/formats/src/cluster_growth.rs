//! Adds a node to a running cluster.
//!
//! A simulation has a fixed set of processes. To grow it, the run is replayed with one more process that starts outside
//! the voting membership, and the leader then adds that process with an ordinary membership change.

use crate::setup::{CLUSTER_SIZES, Setup};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, MembershipChange, ProcessId, Reason, Target, Value, field_by_id};
use conclave_text::{Words, t};

/// The largest cluster that adding nodes can produce.
const MAX_SIZE: u8 = CLUSTER_SIZES[CLUSTER_SIZES.len() - 1];

/// The way to give a cluster one more node.
pub enum ClusterGrowth {
    /// The cluster already has a node that is not a member. Holds the action that makes it one in the current run.
    Join(Fault),
    /// Holds a replacement for the current run, at the same time, with an extra node that the leader has just started
    /// to add.
    Extend(Box<Player>),
    /// The algorithm has no membership changes, so a new run must start with this larger setup.
    Restart(Box<Setup>),
}

/// The reason that no node can be added right now.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum GrowthError {
    #[error("{}", t!("add-node-limit", count = MAX_SIZE))]
    TooLarge,
    #[error("{}", t!("add-node-needs-leader"))]
    NoLeader,
    /// The leader refused the change, for the reason given in words.
    #[error("{}", t!("action-refused", reason = .0))]
    Refused(String),
    #[error("{}", t!("add-node-invalid-scenario"))]
    InvalidScenario,
}

/// Works out how to add a node to the run that `player` is showing, without changing that run.
///
/// # Errors
/// Fails if the cluster has its maximum size, or if there is no leader that accepts the membership change.
pub fn grow_cluster(player: &Player) -> Result<ClusterGrowth, GrowthError> {
    let scenario = &player.recording().scenario;
    let sim = player.sim();
    let algorithm = scenario.algorithm;
    let next_size = if scenario.nodes < MAX_SIZE { Ok(scenario.nodes + 1) } else { Err(GrowthError::TooLarge) };
    if !algorithm.supports_membership_changes() {
        let setup = Setup { scenario: scenario.clone(), builtin: None }.with_nodes(next_size?);
        return Ok(ClusterGrowth::Restart(Box::new(setup)));
    }
    sim.leader().ok_or(GrowthError::NoLeader)?;
    let add = |node| Fault::ChangeMember(MembershipChange::Add, Target::Process(node), Target::Leader);
    // In protocols that cannot remove a node entirely, every spare node is a learner.
    let members = if algorithm.supports_removal() { sim.members().all_nodes() } else { sim.members().voters };
    if let Some(spare) = sim.topology().nodes().find(|&node| !members.contains(node)) {
        return Ok(ClusterGrowth::Join(add(spare)));
    }
    let size = next_size?;
    let mut extended = Player::new(with_spare_node(player)).map_err(|_| GrowthError::InvalidScenario)?;
    extended.seek(player.now());
    match extended.apply_action(add(ProcessId::Node(size))).rejection {
        Some(Reason(id)) => Err(GrowthError::Refused(Words::for_algorithm(algorithm.id()).name("reason", id))),
        None => Ok(ClusterGrowth::Extend(Box::new(extended))),
    }
}

/// The recording up to the player's current time, with one more node that is not among the initial voters.
fn with_spare_node(player: &Player) -> Recording {
    let mut recording = player.recording().clone();
    recording.actions.retain(|action| action.at <= player.now());
    let scenario = &mut recording.scenario;
    let key_of = |id| field_by_id(player.sim().setting_fields(), id).map(|field| field.key);
    let count = |id| match key_of(id).and_then(|key| scenario.setting(key)) {
        Some(Value::Count(count)) => count,
        _ => 0,
    };
    let nodes = u64::from(scenario.nodes);
    // A `members` setting of 0 makes every node a voter except the learners.
    let voters = match count("members") {
        0 => nodes.saturating_sub(count("learners")),
        members => members.min(nodes),
    };
    if let Some(key) = key_of("members") {
        scenario.settings.retain(|&(other, _)| other != key);
        scenario.settings.push((key, Value::Count(voters)));
    }
    scenario.nodes += 1;
    recording
}

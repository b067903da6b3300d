//! Ranks the servers in a Zab election by epoch, zxid and server ID.

use conclave_engine::sim::{CompactSort, Inspection, NodeSet, ProcessId, ServerRank, Simulation, Value};
use conclave_text::headline::reachable_voters;

/// The field (epoch, zxid or server ID) that decides which of two Zab votes wins.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DecidingField {
    Epoch,
    Zxid,
    ServerId,
}

impl DecidingField {
    /// The first field in which two servers differ.
    pub fn between(one: &ServerRank, other: &ServerRank) -> DecidingField {
        if one.epoch != other.epoch {
            DecidingField::Epoch
        } else if one.zxid != other.zxid {
            DecidingField::Zxid
        } else {
            DecidingField::ServerId
        }
    }
}

/// The servers that can win the vote in progress, best first. `inspections` has one entry per server.
///
/// Empty outside the election phase, and if the order is unknown because a contender has crashed or a rule is disabled.
pub fn ranking(sim: &dyn Simulation, inspections: &[Inspection]) -> Vec<ServerRank> {
    if sim.facts().has_followed_leader() || sim.disabled_rules() != 0 {
        return Vec::new();
    }
    let is_in_state = |state| connected(sim, inspections).any(|(_, server)| server.role_state.label_id == state);
    if !is_in_state("looking") || is_in_state("leading") {
        return Vec::new();
    }
    // A vote stays in the election even if its server has since become unavailable.
    let backed = connected(sim, inspections).filter(|(_, server)| server.role_state.label_id == "looking");
    let backed = backed.filter_map(|(_, server)| Some(server.proposed_leader?.candidate));
    let contenders: NodeSet = connected(sim, inspections).map(|(node, _)| node).chain(backed).collect();
    let servers = sim.topology().nodes().zip(inspections);
    let eligible = servers.filter(|&(node, _)| contenders.contains(node) && has_weight(sim, node));
    let mut ranks = eligible.map(|(_, server)| server.rank).collect::<Option<Vec<_>>>().unwrap_or_default();
    ranks.sort_compactly_by_key(|rank| std::cmp::Reverse(*rank));
    ranks
}

/// The running voters that can reach a quorum.
fn connected<'a>(
    sim: &'a dyn Simulation,
    inspections: &'a [Inspection],
) -> impl Iterator<Item = (ProcessId, &'a Inspection)> {
    sim.topology().nodes().zip(inspections).filter(move |&(node, _)| {
        sim.node(node).is_up() && sim.members().may_vote(node) && reachable_voters(sim, node) >= sim.members().quorum()
    })
}

/// Whether the server has voting weight, without which it cannot be elected.
fn has_weight(sim: &dyn Simulation, node: ProcessId) -> bool {
    let field = sim.setting_fields().iter().find(|field| field.id == "weighted");
    match field.map(|field| sim.setting(node, field.key)) {
        Some(Value::Count(weighted)) if weighted > 0 => u64::from(node.number()) <= weighted,
        _ => true,
    }
}

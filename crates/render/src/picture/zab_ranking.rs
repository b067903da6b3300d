//! Ranks the servers in a Zab election by epoch, zxid and server ID.

use conclave_engine::sim::{Inspection, ProcessId, ServerRank, Simulation, Value, sort_by_key};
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
/// Empty outside the election phase, and if a rule has been disabled, because votes may then be compared differently.
pub fn ranking(sim: &dyn Simulation, inspections: &[Inspection]) -> Vec<ServerRank> {
    if sim.facts().has_followed_leader() || sim.disabled_rules() != 0 {
        return Vec::new();
    }
    let is_in_state = |state| connected(sim, inspections).any(|(_, server)| server.role_state.label_id == state);
    if !is_in_state("looking") || is_in_state("leading") {
        return Vec::new();
    }
    let eligible = connected(sim, inspections).filter(|&(node, _)| has_weight(sim, node));
    let mut ranks: Vec<ServerRank> = eligible.filter_map(|(_, server)| server.rank).collect();
    sort_by_key(&mut ranks, |rank| std::cmp::Reverse(*rank));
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

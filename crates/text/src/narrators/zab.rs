//! Describes a Zab election: its phase, and the comparison of (epoch, zxid, server ID) that decides it.

use super::{Narrator, Win};
use crate::connectivity::reachable_voters;
use crate::formatting::append_sentence;
use crate::headline_text::{Headline, normal_headline};
use crate::inspector::granted_votes;
use crate::{format_node_set, t};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Inspection, NodeSet, ProcessId, QuorumKind, ServerRank, Simulation, Value};
use std::collections::BTreeMap;

pub fn narrator() -> Narrator {
    Narrator { election, ..Narrator::new(win_reason) }
}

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

/// Formats a server's last zxid as `(epoch,counter)`.
pub fn format_zxid(rank: &ServerRank) -> String {
    format!("({},{})", rank.zxid.0, rank.zxid.1)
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
    ranks.sort_by_key(|rank| std::cmp::Reverse(*rank));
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

fn election(sim: &dyn Simulation) -> Option<Headline> {
    let inspections: Vec<Inspection> = sim.topology().nodes().map(|node| sim.inspect(node)).collect();
    let is_elected =
        |server: &Inspection| server.role_state.label_id == "leading" && server.role_state.role == Role::Candidate;
    if let Some((node, elected)) = connected(sim, &inspections).find(|(_, server)| is_elected(server)) {
        let tally = elected.quorum.as_ref()?;
        let (count, needed) = (granted_votes(tally), tally.needed);
        return Some(match tally.kind {
            QuorumKind::Synced => {
                normal_headline(t!("zab-phase-synchronization"), &t!("zab-syncing", node, count, needed))
            }
            _ => normal_headline(t!("zab-phase-discovery"), &t!("zab-discovering", node, count, needed)),
        });
    }
    if let Some(headline) = stalled_election(sim, &inspections) {
        return Some(headline);
    }
    let ranks = ranking(sim, &inspections);
    let best = ranks.first()?;
    if inspections[sim.topology().slot(best.server)].role_state.label_id != "looking" {
        return Some(normal_headline(t!("zab-phase-election"), &t!("zab-not-voting-yet", node = best.server)));
    }
    let mut details = describe_support(sim, &inspections, best.server).unwrap_or_else(|| t!("zab-voting").into());
    if let Some(runner_up) = ranks.get(1) {
        append_sentence(&mut details, &compare(best, runner_up, &ranks));
    }
    Some(normal_headline(t!("zab-phase-election"), &details))
}

/// The headline while all the servers that could win back a running server that can't.
fn stalled_election(sim: &dyn Simulation, inspections: &[Inspection]) -> Option<Headline> {
    let choice = |server: &Inspection| server.proposed_leader.map(|vote| vote.candidate);
    let node = choice(connected(sim, inspections).next()?.1)?;
    let voters: NodeSet = connected(sim, inspections).map(|(voter, _)| voter).collect();
    let is_unanimous = connected(sim, inspections).all(|(_, server)| choice(server) == Some(node));
    let is_heard = !(sim.node(node).connected_nodes() & voters).is_empty();
    let details = || t!("zab-stalled-details", nodes = format_node_set(voters), node);
    (is_unanimous && is_heard && sim.facts().acting_leaders().is_empty() && !voters.contains(node))
        .then(|| normal_headline(t!("zab-stalled"), &details()))
}

/// Says who has counted a quorum for `node`, if any server has. Each server counts only the votes that have reached it.
fn describe_support(sim: &dyn Simulation, inspections: &[Inspection], node: ProcessId) -> Option<String> {
    let backers = || {
        connected(sim, inspections).filter_map(|(id, server)| {
            Some((id, server, server.proposed_leader.filter(|vote| vote.candidate == node)?))
        })
    };
    let (_, candidate, own_vote) = backers().find(|&(id, ..)| id == node)?;
    if own_vote.binding {
        return Some(t!("zab-settling", node));
    }
    let (witness, ..) = backers().find(|(.., vote)| vote.binding)?;
    let tally = candidate.quorum.as_ref().filter(|tally| granted_votes(tally) < usize::from(tally.needed))?;
    Some(t!("zab-quorum-elsewhere", witness, node, count = granted_votes(tally), needed = tally.needed))
}

fn win_reason(win: &Win<'_>) -> Option<String> {
    // Every server opens an election by voting for itself, so its last such vote holds the rank that it ran with.
    let mut ranks: BTreeMap<ProcessId, ServerRank> = BTreeMap::new();
    let since = win.sim.facts().elections().latest_won()?.from;
    let events = win.earlier_events().filter(|event| event.at >= since || event.process == win.node);
    for vote in events.filter_map(|event| win.sent(event, "looking_vote")) {
        let [leader, epoch, zxid_epoch, zxid_counter, _] = vote.values;
        if leader == u64::from(vote.from.number()) && has_weight(win.sim, vote.from) {
            ranks.entry(vote.from).or_insert(ServerRank { epoch, zxid: (zxid_epoch, zxid_counter), server: vote.from });
        }
    }
    let winner = ranks.get(&win.node)?;
    let runner_up = ranks.values().filter(|rank| *rank < winner).max()?;
    let mut text = match ranks.values().max().filter(|best| *best > winner) {
        Some(best) => t!("zab-won-without-best", node = win.node, best = best.server),
        None => t!("zab-won", node = win.node),
    };
    append_sentence(&mut text, &compare(winner, runner_up, ranks.values()));
    Some(text)
}

/// Says by which field the vote `better` beats `worse`. If it is the server ID, names all of `ranks` that tied.
fn compare<'a>(better: &ServerRank, worse: &ServerRank, ranks: impl IntoIterator<Item = &'a ServerRank>) -> String {
    let (node, rival, epoch, zxid) = (better.server, worse.server, better.epoch, format_zxid(better));
    match DecidingField::between(better, worse) {
        DecidingField::Epoch => t!("zab-beats-by-epoch", node, rival, epoch, rival_epoch = worse.epoch),
        DecidingField::Zxid => t!("zab-beats-by-zxid", node, rival, epoch, zxid, rival_zxid = format_zxid(worse)),
        DecidingField::ServerId => {
            let is_tied = |rank: &&ServerRank| *rank <= better && (rank.epoch, rank.zxid) == (epoch, better.zxid);
            let tied: NodeSet = ranks.into_iter().filter(is_tied).map(|rank| rank.server).collect();
            t!("zab-beats-by-id", nodes = format_node_set(tied), two = tied.len() == 2)
        }
    }
}

//! Notes appended to a headline: disabled rules, membership, joint consensus, snapshot installation and read results.

use crate::client_reads::{describe_stale_read, read_value};
use crate::formatting::{append_sentence, format_node_set, format_nodes};
use crate::lookup::Words;
use crate::t;
use conclave_engine::sim::{
    DISABLED_RULES_KEY, EventKind, Inspection, Micros, NodeSet, ProcessId, Response, SECOND, Simulation, Value,
    VoterStatus, check_linearizability, disabled_rule_ids,
};

/// How long the result of a read stays in the headline.
const RECENT_READ_WINDOW: Micros = SECOND;

/// Above this many requests, the headline skips the linearizability check, which it would repeat on every update. The
/// timeline still runs the check, once.
const MAX_CHECKED_REQUESTS: u32 = 200;

/// A sentence with a node's vote counts in the old and the new configuration during a membership change (joint
/// consensus). `None` at other times.
pub fn joint_tally(inspection: &Inspection) -> Option<String> {
    let (tally, voters) = (inspection.quorum.as_ref()?, inspection.joint_voters()?);
    let [(old, old_needed), (new, new_needed)] = voters.map(|voters| {
        let needed = voters.len() / 2 + 1;
        let granted =
            tally.voters.iter().filter(|(voter, vote)| *vote == VoterStatus::Counted && voters.contains(*voter));
        (granted.count().min(needed), needed)
    });
    Some(t!("headline-joint-votes", old, old_needed, new, new_needed))
}

/// Describes the rules that are or were disabled. Empty if none ever was.
pub(crate) fn disabled_rules(words: &Words, sim: &dyn Simulation) -> String {
    if sim.disabled_rules() == 0 {
        return String::new();
    }
    let disabled_on = |node: ProcessId| match sim.setting(node, DISABLED_RULES_KEY) {
        Value::Count(bits) => bits,
        _ => 0,
    };
    let disabled = sim.topology().nodes().map(disabled_on).fold(0, |all, bits| all | bits);
    match disabled_rule_ids(sim.switches(), disabled).collect::<Vec<_>>().as_slice() {
        [] => t!("headline-rule-was-disabled").into(),
        [rule] => {
            let effect = words.find(&format!("without.{rule}")).unwrap_or_default();
            t!("headline-rule-disabled", effect).trim_end().into()
        }
        several => t!("headline-rules-disabled", count = several.len()),
    }
}

/// The headline's sentences on cluster membership and snapshot installation. Empty if there is nothing to report.
pub(crate) fn cluster_notes(sim: &dyn Simulation, inspections: &[Inspection]) -> String {
    let members = sim.members();
    let mut text = String::new();
    if sim.facts().acting_leaders().nodes().any(|leader| sim.members_of(leader) != members) {
        return text;
    }
    if !members.outgoing_voters.is_empty() {
        let [(old_quorum, old_nodes), (new_quorum, new_nodes)] =
            [members.outgoing_voters, members.voters].map(|all| (all.len() / 2 + 1, format_node_set(all)));
        append_sentence(&mut text, &t!("headline-joint-consensus", old_quorum, old_nodes, new_quorum, new_nodes));
    }
    let learners = members.learners;
    if !learners.is_empty() {
        append_sentence(
            &mut text,
            &t!("headline-non-voting", nodes = format_node_set(learners), count = learners.len()),
        );
    }
    let non_members = NodeSet::up_to(sim.topology().nodes) - members.all_nodes();
    if !non_members.is_empty() {
        append_sentence(
            &mut text,
            &t!("headline-non-members", nodes = format_node_set(non_members), count = non_members.len()),
        );
    }
    let is_loading = |node: &ProcessId| inspections[sim.topology().slot(*node)].is_installing_snapshot;
    let loading: Vec<ProcessId> = sim.topology().nodes().filter(is_loading).collect();
    if !loading.is_empty() {
        append_sentence(
            &mut text,
            &t!("headline-installing-snapshot", nodes = format_nodes(&loading), count = loading.len()),
        );
    }
    text
}

/// Whether the run has client reads, and few enough requests for the headline to check them for staleness.
fn has_checked_reads(sim: &dyn Simulation) -> bool {
    let clients = sim.clients();
    clients.count() <= MAX_CHECKED_REQUESTS && clients.all().any(|(_, request)| request.is_read)
}

/// Describes the first stale read, or else the result of a recent read.
pub fn read_note(words: &Words, sim: &dyn Simulation) -> Option<String> {
    let clients = Some(sim.clients()).filter(|_| has_checked_reads(sim))?;
    if let Some(stale) = check_linearizability(clients).stale_reads.first() {
        return Some(describe_stale_read(clients, stale));
    }
    let (_, read) = clients.all().filter(|(_, request)| request.is_read).last()?;
    let (_, event) = read.completed.filter(|(at, _)| at + RECENT_READ_WINDOW >= sim.now())?;
    if let Some(value) = read_value(read) {
        return Some(t!("headline-read-returned", node = read.process, value));
    }
    let EventKind::ClientResponse { response: Response::Rejected(reason), .. } = sim.history().event(event)?.kind
    else {
        return None;
    };
    Some(t!("headline-read-rejected", node = read.process, reason = words.name("reason", reason.0)))
}

//! Formats values for the node inspector.

use crate::formatting::{format_nodes, format_number};
use crate::lookup::Words;
use crate::t;
use conclave_engine::sim::{DisplayValue, Inspection, ProcessId, QuorumCount, VoterStatus};

/// Formats a node's quorum tally: `5 of 5 nodes responding, 3 needed`.
pub fn format_tally(words: &Words, tally: &QuorumCount) -> String {
    let (count, total) = (granted_votes(tally), tally.voters.len());
    t!("inspect-value-tally", count, total, unit = words.name("bench", tally.kind.id()), needed = tally.needed)
}

/// The number of votes that count toward the quorum.
pub(crate) fn granted_votes(tally: &QuorumCount) -> usize {
    tally.voters.iter().filter(|(_, vote)| *vote == VoterStatus::Counted).count()
}

pub fn format_value(words: &Words, value: &DisplayValue) -> String {
    match value {
        DisplayValue::Number(number) => format_number(*number),
        DisplayValue::Numbers(numbers) if numbers.is_empty() => t!("inspect-value-none").into(),
        DisplayValue::Numbers(numbers) => numbers.iter().map(|&n| format_number(n)).collect::<Vec<_>>().join(" "),
        DisplayValue::PerNode(numbers) => format_per_node(numbers),
        DisplayValue::Process(process) => process.to_string(),
        DisplayValue::Processes(processes) => format_nodes(processes),
        DisplayValue::Term(term) => term.to_string(),
        DisplayValue::Bool(flag) => (if *flag { t!("inspect-value-yes") } else { t!("inspect-value-no") }).into(),
        DisplayValue::CatalogId(id) => words.name("value", id),
        DisplayValue::Text(text) => text.clone(),
        DisplayValue::Empty => t!("inspect-value-none").into(),
    }
}

/// `N1: 3, N2: 2`, with no line break inside a pair.
fn format_per_node(numbers: &[u64]) -> String {
    let pair = |(node, &number)| format!("{}:\u{a0}{}", ProcessId::Node(node), format_number(number));
    (1..).zip(numbers).map(pair).collect::<Vec<_>>().join(", ")
}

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn per_node_values_name_their_nodes() {
        let text = format_value(&Words::for_algorithm("raft"), &DisplayValue::PerNode(vec![3, 0, 2]));
        assert_eq!(text.replace('\u{a0}', " "), "N1: 3, N2: 0, N3: 2");
    }

    #[test]
    fn tally_shows_count_total_and_quorum() {
        let votes = (1..=5)
            .map(|node| (ProcessId::Node(node), if node < 5 { VoterStatus::Counted } else { VoterStatus::Pending }))
            .collect();
        let tally =
            QuorumCount { kind: conclave_engine::sim::QuorumKind::Heard, voters: votes, needed: 3, binding: true };
        assert_eq!(format_tally(&Words::for_algorithm("raft"), &tally), "4 of 5 nodes responding, 3 needed");
    }
}

//! Checks captions that say that Kafka's ISR (in-sync replica set) shrinks.

use super::Checker;
use super::wording::{clauses, has_phrase};
use conclave_engine::sim::NodeSet;

const SHRINKS: &str = "isr shrinks,isr has shrunk,shrinks the isr,isr drops to,isr is down to,isr schrumpft";

impl Checker<'_> {
    /// The clause of `text` that is true of none of the `isrs`.
    pub(super) fn false_isr_claim(&self, text: &str, isrs: &[NodeSet]) -> Option<String> {
        let claim = clauses(text).into_iter().find(|clause| !isrs.is_empty() && has_phrase(clause, SHRINKS))?;
        let target = claim.find(" to ").or_else(|| claim.find(" auf "));
        let list = target.zip(text.find(&claim)).map_or("", |(target, start)| &text[start + target..]);
        let readings = self.listed_nodes(list);
        let fits = |isr: &NodeSet| {
            self.recording.scenario.topology().nodes().any(|node| !isr.contains(node))
                && (readings.is_empty() || readings.contains(isr))
        };
        (!isrs.iter().any(fits)).then_some(claim)
    }

    /// The readings of a list such as "to b1 and b2". If the sentence goes on, the later names may start a new clause.
    fn listed_nodes(&self, text: &str) -> Vec<NodeSet> {
        let (mut nodes, mut readings) = (Vec::new(), Vec::new());
        for word in text.split_whitespace().skip(1).filter(|it| !["and", "just", "only", "und"].contains(it)) {
            let named = self.named_nodes(word);
            if named.is_empty() {
                return readings;
            }
            nodes.extend(named);
            readings.push(nodes.iter().copied().collect());
            if word.ends_with(['.', ';', ':', '!']) {
                break;
            }
        }
        readings.pop().into_iter().collect()
    }
}

//! Finds the worst case of a membership change: an old and a new majority with as few nodes in common as possible.

use conclave_engine::sim::{NodeSet, ProcessId, VoterChange};

/// The voters that leave, then those that stay, then those that join.
pub(super) fn from_old_to_new(VoterChange { old, new }: VoterChange) -> Vec<ProcessId> {
    [old - new, old & new, new - old].into_iter().flat_map(NodeSet::nodes).collect()
}

/// The old majority at the start of `from_old_to_new`, and the new majority at its end.
pub(super) fn furthest_apart(change: VoterChange) -> [NodeSet; 2] {
    let voters = from_old_to_new(change).into_iter();
    [voters.clone().take(change.old.len() / 2 + 1).collect(), voters.rev().take(change.new.len() / 2 + 1).collect()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_change_of_several_voters_can_split_the_majorities() {
        let shared = |old: &[u8], new: &[u8]| {
            let [old, new] = [old, new].map(|numbers| numbers.iter().copied().map(ProcessId::Node).collect());
            let [old, new] = furthest_apart(VoterChange { old, new });
            (old & new).len()
        };
        assert_eq!(shared(&[1, 2, 3], &[1, 2, 3, 4]), 1);
        assert_eq!(shared(&[1, 2, 3, 4], &[1, 2, 4]), 1);
        assert_eq!(shared(&[1, 2, 3], &[1, 2, 3, 4, 5]), 0);
        assert_eq!(shared(&[1, 2, 4], &[1, 5, 6]), 0);
    }
}

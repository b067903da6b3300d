//! Finds the worst case of a membership change: an old and a new majority with as few nodes in common as possible.

use conclave_engine::sim::{NodeSet, VoterChange};

pub(super) fn furthest_apart(VoterChange { old, new }: VoterChange) -> [NodeSet; 2] {
    let majority_avoiding = |voters: NodeSet, others: NodeSet| -> NodeSet {
        (voters - others).nodes().chain((voters & others).nodes()).take(voters.len() / 2 + 1).collect()
    };
    let old_majority = majority_avoiding(old, new);
    [old_majority, majority_avoiding(new, old_majority)]
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::sim::ProcessId;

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

//! Published formulas to plot next to simulated results (docs/lab.md).

/// Formulas for the number of messages in an election among `n` nodes, each with its ID in experiment files.
pub const MESSAGE_COUNTS: &[(&str, fn(u64) -> u64)] = &[
    // Raft: one request and one response per peer.
    ("raft_votes", |n| 2 * (n - 1)),
    ("raft_votes_with_pre_vote", |n| 4 * (n - 1)),
    ("bully_best", |n| n - 1),
    ("bully_worst", |n| n * n - n - 1),
    // ZooKeeper's fast leader election.
    ("notifications_least", |n| (2 * n - 1) * (n - 1)),
    ("notifications_most", |n| n * (n + 1) * (n - 1) / 2),
    // ZooKeeper recipe: a watch notification and a list of children, for one waiting client or for all of them.
    ("recipe_chain", |_| 2),
    ("recipe_herd", |n| 2 * (n - 1)),
];

pub fn message_count(id: &str, nodes: u64) -> Option<u64> {
    MESSAGE_COUNTS.iter().find(|&&(candidate, _)| candidate == id).map(|(_, formula)| formula(nodes.max(1)))
}

/// Probability of a split vote in parts per million (Ongaro's thesis, 9.3), when `up` of `nodes` servers are running.
/// `latency_ppm` is the one-way latency relative to the width of the election timeout range.
pub fn split_vote_ppm(nodes: u64, up: u64, latency_ppm: u64) -> u64 {
    let l = latency_ppm as f64 / 1e6;
    let min_candidates = (up + 1).saturating_sub(nodes / 2);
    let mut probability = 0.0;
    for k in min_candidates.saturating_sub(1)..=up {
        probability += binomial(up, k) * power(l, k) * power(1.0 - l, up - k);
    }
    (probability * 1e6 + 0.5) as u64
}

fn power(base: f64, exponent: u64) -> f64 {
    (0..exponent).fold(1.0, |product, _| product * base)
}

fn binomial(n: u64, k: u64) -> f64 {
    (0..k).fold(1.0, |product, i| product * (n - i) as f64 / (i + 1) as f64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn split_vote_probability_matches_thesis() {
        for (n, s, l, tenths_of_a_percent) in
            [(3, 2, 50_000, 98), (5, 4, 100_000, 52), (5, 4, 200_000, 181), (5, 3, 200_000, 488), (9, 6, 200_000, 345)]
        {
            let actual = split_vote_ppm(n, s, l);
            assert!(actual.abs_diff(tenths_of_a_percent * 1_000) <= 500, "{s} of {n}: {actual}");
        }
    }

    #[test]
    fn message_counts_match_known_values() {
        assert_eq!((message_count("bully_worst", 5), message_count("bully_worst", 7)), (Some(19), Some(41)));
        let notifications = |n| (message_count("notifications_least", n), message_count("notifications_most", n));
        assert_eq!(notifications(3), (Some(10), Some(12)));
        assert_eq!(notifications(5), (Some(36), Some(60)));
        assert_eq!(message_count("no such", 5), None);
    }
}

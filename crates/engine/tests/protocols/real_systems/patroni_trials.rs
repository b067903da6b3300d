//! Runs a situation in Patroni with 20 seeds and its default timeouts.

use conclave_engine::sim::SECOND;
use conclave_test_support::run_summary::{SummaryJson, play};
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

pub const ASYNCHRONOUS: &str = "synchronous_mode: false";
pub const SYNCHRONOUS: &str = "synchronous_mode: true";
pub const FAILSAFE: &str = "failsafe_mode: true";

pub const PRIMARY_FROM_ETCD: &str = "0s, cut: { from: 1, to: S1 }";
pub const N2_FROM_ETCD: &str = "0s, cut: { from: 2, to: S1 }";
pub const ALL_FROM_ETCD: &str = "0s, isolate: S1";
pub const PRIMARY_FROM_N2: &str = "0s, cut: { from: 1, to: 2 }";
pub const PRIMARY_FROM_N3: &str = "0s, cut: { from: 1, to: 3 }";

/// The seeds spread the first fault over a cycle.
pub fn start_ms(seed: u64) -> u64 {
    39_750 + 500 * seed
}

/// N1 is the first primary, and N2 its first standby. Each of `faults` begins with the delay after the one before.
pub fn scenario(settings: &str, faults: &[&str], seed: u64) -> String {
    let faults: Vec<String> = faults.iter().map(|fault| format!("{{ after: {fault} }}")).collect();
    format!(
        "{{ algorithm: lease, nodes: 3, seed: {seed}, network: {{ latency: [1ms, 5ms], transport: tcp }},
        settings: {{ preset: patroni, {settings} }}, regions: {{ a: [1], b: [2], c: [3] }},
        initial: {{ 2: {{ down: true }}, 3: {{ down: true }} }},
        script: [{{ at: [11s, 20s], restart: 2 }}, {{ at: [11s, 20s], restart: 3 }}, {{ at: {}ms, heal: true }}, {}] }}",
        start_ms(seed),
        faults.join(", ")
    )
}

pub struct Trials(pub Vec<SummaryJson>);

/// For situations in which a paused or frozen primary overlaps with its successor.
pub fn overlapping_trials(settings: &str, faults: &[&str]) -> Trials {
    Trials((1..=20).map(|seed| play(&scenario(settings, faults, seed), 250_000)).collect())
}

pub fn trials(settings: &str, faults: &[&str]) -> Trials {
    let Trials(runs) = overlapping_trials(settings, faults);
    assert!(runs.iter().all(|run| run.assert_no_violations().number("multi_leader_us") == 0));
    Trials(runs)
}

impl Trials {
    #[track_caller]
    pub fn have(&self, path: &str, expected: &str) -> &Trials {
        for run in &self.0 {
            assert_eq!(run.get(path), expected, "{path}, seed {}", run.get("seed"));
        }
        self
    }

    /// Every run ends with one of `nodes` as its primary, and each of them does so in some run.
    #[track_caller]
    pub fn end_with(&self, nodes: &[u64]) -> &Trials {
        let primaries: BTreeSet<Vec<u64>> = self.0.iter().map(|run| run.nodes_with_role("leader")).collect();
        let nobody = nodes.is_empty().then(Vec::new);
        assert_eq!(primaries, nodes.iter().map(|&node| vec![node]).chain(nobody).collect());
        self
    }

    #[track_caller]
    pub fn lose_writes(&self, expected: bool) -> &Trials {
        for run in &self.0 {
            let has_loss = (0..5).any(|index| run.get(&format!("promotions.{index}.loses_writes")) == "true");
            assert_eq!(has_loss, expected, "seed {}", run.get("seed"));
        }
        self
    }

    /// The shortest and longest of the times, rounded to seconds, are the ends of `expected`.
    #[track_caller]
    pub fn span(&self, expected: RangeInclusive<u64>, time: impl Fn(&SummaryJson) -> u64) -> &Trials {
        let seconds = || self.0.iter().map(|run| (time(run) + SECOND / 2) / SECOND);
        assert_eq!((seconds().min(), seconds().max()), (Some(*expected.start()), Some(*expected.end())));
        self
    }

    #[track_caller]
    pub fn promote_after(&self, seconds: RangeInclusive<u64>) -> &Trials {
        self.span(seconds, |run| run.number("promotions.0.at_us") - 1_000 * start_ms(run.number("seed")))
    }

    #[track_caller]
    pub fn demote_after(&self, seconds: RangeInclusive<u64>) -> &Trials {
        self.span(seconds, |run| run.number("leaders.0.until_us") - 1_000 * start_ms(run.number("seed")))
    }

    #[track_caller]
    pub fn block_commits_for(&self, seconds: RangeInclusive<u64>) -> &Trials {
        self.span(seconds, |run| run.number("commits_blocked_us"))
    }

    #[track_caller]
    pub fn lose_writes_of(&self, seconds: RangeInclusive<u64>) -> &Trials {
        self.lose_writes(true).span(seconds, |run| run.number("promotions.0.unreplicated_us"))
    }
}

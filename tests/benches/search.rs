//! Measures the single-core CPU time of counterexample searches: `cargo bench --no-default-features --bench search`. It
//! disables each safety-critical rule in turn and searches for a violation, then searches with all rules enabled.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "a bench reads the clock and prints")]

use conclave_engine::scenarios::Scenario;
use conclave_engine::search::{Goal, Search};
use conclave_formats::document::{find_rule_mask, parse_scenario};
use std::time::{Duration, Instant};

/// Time limit for the search with one rule disabled.
const SEARCH_BUDGET: Duration = Duration::from_secs(60);
/// Search time per protocol with all rules enabled.
const ALL_RULES_BUDGET: Duration = Duration::from_secs(20);

/// Scenarios and the rules to disable in each, with the size of the matching test's schedule (its actions plus the
/// nodes with initial state). Rules that are unsafe only in combination share an entry.
const CASES: &[(&str, &[(&str, usize)])] = &[
    (
        "algorithm: raft",
        &[
            ("forget_vote", 9),
            ("vote_before_writing", 11),
            ("no_log_check", 13),
            ("compare_length_only", 18),
            ("count_old_terms", 14),
            ("plurality", 3),
            ("accept_stale_append", 16),
            ("truncate_always", 8),
            ("count_stale_votes", 9),
            ("count_duplicates", 10),
            ("no_noop", 5),
            ("lead_before_writing", 21),
        ],
    ),
    ("{ algorithm: raft, nodes: 5, settings: { members: 4 } }", &[("change_in_old_term", 14)]),
    (
        "{ algorithm: raft, nodes: 5, settings: { members: 3 } }",
        &[("changes_overlap", 9), ("new_majority_alone", 8), ("members_once_committed", 13)],
    ),
    ("{ algorithm: raft, settings: { snapshot_every: 1 } }", &[("cut_uncommitted", 12)]),
    ("{ algorithm: raft, settings: { follower_reads: true } }", &[("answer_before_applied", 4)]),
    ("{ algorithm: raft, nodes: 3 }", &[("count_the_removed", 4)]),
    (
        "algorithm: paxos",
        &[
            ("promises_forgotten", 7),
            ("accepted_forgotten", 7),
            ("nothing_adopted", 5),
            ("lowest_adopted", 5),
            ("any_ballot_accepted", 5),
            ("ballots_shared", 3),
            ("ballots_forgotten", 6),
            ("reported_from_own_end", 6),
            ("counted_by_value", 16),
        ],
    ),
    (
        "{ algorithm: paxos, nodes: 3, settings: { slack: 0ms }, initial: { 1: { window: 300ms } } }",
        &[("lease_from_receipt", 26)],
    ),
    (
        "{ algorithm: paxos, nodes: 3, settings: { lease: 3s, window: 3500ms, slack: 0ms, deference: 4s }, initial: { 1: { window: 300ms } } }",
        &[("lease_forgotten", 10)],
    ),
    ("{ algorithm: paxos, nodes: 5, settings: { members: 3 } }", &[("new_voters_alone", 3)]),
    ("{ algorithm: zab, nodes: 5, settings: { members: 3 } }", &[("observers_count", 2)]),
    (
        "algorithm: zab",
        &[
            ("server_id_only never_yields", 7),
            ("zxid_before_epoch never_yields", 9),
            ("epochs_not_durable", 6),
            ("epoch_before_history", 10),
            ("epoch_alone", 6),
            ("no_truncation", 7),
            ("serve_before_quorum", 3),
        ],
    ),
    ("algorithm: bully", &[("no_answer", 3), ("no_starting_over", 4), ("any_claim", 2), ("short_answer_timeout", 1)]),
    (
        "algorithm: zookeeper",
        &[
            ("lead_on_event", 5),
            ("no_recheck", 4),
            ("sort_by_name", 0),
            ("no_guid", 2),
            ("no_rearm", 4),
            ("suffix_token", 6),
            ("no_owner_test", 2),
        ],
    ),
    (
        "algorithm: lease",
        &[("last_writer_wins", 0), ("take_what_is_held", 0), ("never_give_up", 1), ("count_from_the_answer", 2)],
    ),
    (
        "algorithm: appointed",
        &[("same_epoch", 2), ("commit_alone", 5), ("no_truncation", 10), ("anybody_is_in_sync", 6)],
    ),
    (
        "algorithm: ring",
        &[
            ("no_replacing", 1),
            ("no_stopping", 5),
            ("no_skipping", 1),
            ("no_returning", 2),
            ("no_end", 2),
            ("no_starting_over", 2),
        ],
    ),
];

fn main() {
    println!(
        "| algorithm | disabled rule | search time | minimization time | entries | entries in the test schedule |"
    );
    println!("|---|---|---|---|---|---|");
    let (mut times, mut missed) = (Vec::new(), 0);
    for (document, rules) in CASES {
        let scenario = parse_scenario(document).expect("a scenario").scenario;
        for (rule_ids, test_entries) in *rules {
            let name = format!("| {} | `{}` |", scenario.algorithm.id(), rule_ids.replace(' ', "`, `"));
            match search_and_minimize(&scenario, rule_ids) {
                Some((search_time, minimize_time, entries)) => {
                    times.push(search_time + minimize_time);
                    println!("{name} {search_time:.2?} | {minimize_time:.2?} | {entries} | {test_entries} |");
                }
                None => {
                    missed += 1;
                    println!("{name} not found in {SEARCH_BUDGET:?} | | | {test_entries} |");
                }
            }
        }
    }
    times.sort();
    let (median, worst) = (times[times.len() / 2], times[times.len() - 1]);
    println!("\n{} found, {missed} not found; median {median:.2?}, worst {worst:.2?}, each on one core", times.len());
    for document in ["algorithm: raft", "algorithm: paxos", "algorithm: zab"] {
        let scenario = parse_scenario(document).expect("a scenario").scenario;
        let start = Stopwatch::start();
        let search = Search::new(scenario, Goal::Violation, Vec::new(), 1);
        let should_continue = || start.elapsed() < ALL_RULES_BUDGET;
        let rounds = (0..).take_while(|_| should_continue());
        let violations = rounds.filter_map(|round| search.round(round, &should_continue)).count();
        println!("{document}, all rules enabled: {violations} violations in {ALL_RULES_BUDGET:?}");
    }
}

/// Measures CPU time where the OS reports it, so that other load does not skew results. Falls back to wall-clock time.
struct Stopwatch {
    cpu_start: Option<Duration>,
    wall_start: Instant,
}

impl Stopwatch {
    fn start() -> Stopwatch {
        Stopwatch { cpu_start: cpu_time(), wall_start: Instant::now() }
    }

    fn elapsed(&self) -> Duration {
        match (self.cpu_start, cpu_time()) {
            (Some(then), Some(now)) => now - then,
            _ => self.wall_start.elapsed(),
        }
    }
}

fn cpu_time() -> Option<Duration> {
    let text = std::fs::read_to_string("/proc/self/schedstat").ok()?;
    text.split(' ').next()?.parse().ok().map(Duration::from_nanos)
}

/// Returns the search time, the minimization time and the number of script entries that remain.
fn search_and_minimize(scenario: &Scenario, rule_ids: &str) -> Option<(Duration, Duration, usize)> {
    let mut scenario = scenario.clone();
    let bits = rule_ids.split(' ').filter_map(|rule_id| find_rule_mask(rule_id, scenario.algorithm));
    scenario.set_disabled_rules(bits.fold(0, |all, bits| all | bits));
    let search = Search::new(scenario, Goal::Violation, Vec::new(), 1);
    let start = Stopwatch::start();
    let should_continue = || start.elapsed() < SEARCH_BUDGET;
    let found = (0..).take_while(|_| should_continue()).find_map(|round| search.round(round, &should_continue))?;
    let search_time = start.elapsed();
    let (minimized, _) = search.minimize(found);
    Some((search_time, start.elapsed() - search_time, minimized.script.len()))
}

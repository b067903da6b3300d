//! Lab experiments are reproducible, and the built-in ones reproduce published results.
#![allow(clippy::disallowed_methods, reason = "reads the built-in experiment files")]

use conclave_engine::lab::{
    Experiment, Metric, ReferencePoints, Samples, Summary, formulas, run_case, sorted_values, statistics, trade_off,
};
use conclave_engine::sim::SECOND;
use conclave_formats::document::parse_experiment;
use conclave_output::report::{csv_header, parse_csv, write_csv_rows};
use conclave_test_support::{repo, sweep};

fn load_experiment(name: &str) -> Experiment {
    let text = repo::read(&format!("assets/lab/{name}.json"));
    parse_experiment(&text).unwrap_or_else(|problems| panic!("{name}: {problems:?}"))
}

fn case_index(experiment: &Experiment, name: &str) -> usize {
    let index = (0..experiment.cases.len()).find(|&case| experiment.case_name(case) == name);
    index.unwrap_or_else(|| panic!("no case {name}"))
}

/// One metric's value in each trial of the named case.
fn metric_values(experiment: &Experiment, name: &str, metric: Metric, trials: u64) -> Vec<u64> {
    let case = case_index(experiment, name);
    let rows = run_case(experiment, case, experiment.first_seed, trials).expect("valid scenario");
    let index = experiment.metric(metric).expect("the metric is measured");
    rows.chunks(experiment.metrics.len()).map(|row| row[index]).collect()
}

fn summarize(experiment: &Experiment, name: &str, metric: Metric, trials: u64) -> Summary {
    Summary::new(metric, &metric_values(experiment, name, metric, trials))
}

fn mean_ms(summary: &Summary) -> f64 {
    summary.mean.expect("a mean") as f64 / 1e6
}

fn run_batch(experiment: &Experiment, first_seed: u64, trials: u64) -> Samples {
    let mut samples = Samples::empty(experiment, first_seed);
    for case in 0..experiment.cases.len() {
        let values = run_case(experiment, case, first_seed, trials).expect("valid scenario");
        values.chunks(experiment.metrics.len()).for_each(|trial| samples.push(case, trial));
    }
    samples
}

#[test]
fn results_do_not_depend_on_how_trials_are_batched() {
    for name in sweep::sample(["figure-16-range", "messages", "approaches"], 3) {
        let experiment = load_experiment(name);
        let whole = run_batch(&experiment, 3, 12);
        let mut merged = run_batch(&experiment, 3, 5);
        merged.append(&run_batch(&experiment, 8, 7)).expect("consecutive seeds");
        assert_eq!(whole, merged, "{name}");
    }
}

#[test]
fn mismatched_batches_cannot_be_merged() {
    let experiment = load_experiment("wide-area");
    let mut first = run_batch(&experiment, 1, 3);
    let gap = first.append(&run_batch(&experiment, 5, 2)).expect_err("seed 4 is missing");
    assert_eq!(gap.to_string(), "expected the rows to continue at seed 4, but they start at seed 5");
    let other = run_batch(&load_experiment("messages"), 4, 1);
    assert!(first.append(&other).is_err());
}

#[test]
fn csv_rows_round_trip() {
    let experiment = load_experiment("approaches");
    let whole = run_batch(&experiment, 1, 4);
    let mut text = String::new();
    for seed in 1..=4 {
        text.push_str(&csv_header(&experiment));
        text.push('\n');
        write_csv_rows(&experiment, &whole, seed, &mut text);
    }
    assert_eq!(parse_csv(&experiment, &text), Ok(whole));
    let truncated = text.rsplit_once("\n4,").expect("rows").0;
    let error = parse_csv(&experiment, truncated).expect_err("truncated input");
    assert_eq!(error.message, "some rows for the last seed are missing");
    let error = parse_csv(&experiment, "a,b\n").expect_err("no rows");
    assert!(error.message.starts_with("the row does not match this experiment") && error.line == 1);
}

#[test]
fn every_builtin_experiment_runs() {
    let mut count = 0;
    for file in repo::entries("assets/lab") {
        let name = file.file_name().to_string_lossy().trim_end_matches(".json").to_owned();
        let experiment = load_experiment(&name);
        let samples = run_batch(&experiment, 1, 2);
        assert_eq!(samples.trials(), 2, "{name}");
        let names: Vec<String> = (0..experiment.cases.len()).map(|case| experiment.case_name(case)).collect();
        let is_known = |case_name: &String| {
            names.contains(case_name) || experiment.series.iter().any(|series| series.name == *case_name)
        };
        for reference in &experiment.display.references {
            assert!(is_known(&reference.compared_to), "{name}: {} is not a case", reference.compared_to);
            assert!(!reference.source.is_empty(), "{name}: {} has no source", reference.name);
            if let ReferencePoints::Measured { file, run, .. } = &reference.points {
                let text = repo::read(&format!("assets/measured/{file}"));
                assert!(text.lines().any(|line| line.split(',').next() == Some(run)), "{file}: no {run}");
            }
        }
        let highlighted = &experiment.display.highlighted;
        let is_point = experiment.points.iter().any(|point| point.name == *highlighted);
        assert!(highlighted.is_empty() || is_known(highlighted) || is_point, "{name}: {highlighted}");
        count += 1;
    }
    assert!(count >= 11, "{count} experiments");
}

/// Checks the claims in the notes below the experiment's table.
#[test]
fn only_restarting_with_the_disk_recovers_from_quorum_loss_without_lost_writes() {
    let experiment = load_experiment("lost-majority");
    let max = |method: &str, metric| summarize(&experiment, method, metric, 12).max.expect("measured values");
    let median =
        |method: &str| summarize(&experiment, method, Metric::LostWrites, 12).median().expect("measured values");
    assert_eq!(max("No recovery", Metric::Leaderless) / SECOND, 29);
    assert_eq!(max("One node restarts with its disk", Metric::LostWrites), 0);
    let forced = median("Force a new cluster from the two survivors");
    assert!(forced > 0 && median("Force a new cluster, then restart the failed nodes") > forced);
    assert!(median("Restore a backup taken at 5 s") > 2 * forced);
    assert!(max("Empty nodes reuse the old IDs", Metric::LostWrites) > forced);
}

#[test]
fn censored_trials_are_distinguished_from_trials_that_never_start() {
    let text = r#"{ "base": { "algorithm": "raft", "script": [ { "at": "2s", "crash": "leader" }, { "when": "two leaders", "heal": true } ] },
        "points": [ { "name": "nobody left", "set": { "initial": { "2": { "down": true }, "3": { "down": true } } } }, { "name": "no cue" } ],
        "since": 0, "limit": "5s", "metrics": ["new_leader", "leaderless"] }"#;
    let experiment = parse_experiment(text).expect("valid experiment");
    let new_leader = summarize(&experiment, "nobody left", Metric::NewLeader, 20);
    assert_eq!((new_leader.runs, new_leader.censored, new_leader.median(), new_leader.mean), (20, 20, None, None));
    let leaderless = summarize(&experiment, "nobody left", Metric::Leaderless, 20);
    assert_eq!(leaderless.median(), Some(5_000_000), "the whole time until the limit");
    let never = text.replace("\"since\": 0", "\"since\": 1");
    let never = summarize(&parse_experiment(&never).expect("valid experiment"), "no cue", Metric::NewLeader, 3);
    assert_eq!((never.runs, never.not_started), (0, 3));
}

#[test]
fn reproduces_figure_16_of_the_raft_paper() {
    let randomness = load_experiment("figure-16");
    let range = load_experiment("figure-16-range");
    let recommended = summarize(&randomness, "150–300 ms", Metric::NewLeader, 1_000);
    assert!((mean_ms(&recommended) - 181.0).abs() <= 9.0, "mean {:.1}", mean_ms(&recommended));
    let shortest = mean_ms(&summarize(&range, "12–24 ms", Metric::NewLeader, 1_000));
    assert!((30.0..=40.0).contains(&shortest), "mean {shortest:.1}");
    let spread_50 = summarize(&randomness, "150–200 ms", Metric::NewLeader, 1_000);
    assert!(spread_50.max.expect("measured values") < 700_000);
    let spread_5 = summarize(&randomness, "150–155 ms", Metric::NewLeader, 1_000).median().expect("a median");
    assert!((150_000..=450_000).contains(&spread_5), "median {spread_5}");
    let no_spread = summarize(&randomness, "150–150 ms", Metric::NewLeader, 100);
    assert!(no_spread.censored >= 90, "{} of 100 took over ten seconds", no_spread.censored);
    let spread_1 = mean_ms(&summarize(&randomness, "150–151 ms", Metric::NewLeader, 300));
    let spread_25 = mean_ms(&summarize(&randomness, "150–175 ms", Metric::NewLeader, 300));
    assert!(spread_1 > spread_5 as f64 / 1_000.0 && spread_5 as f64 / 1_000.0 > spread_25);
}

#[test]
fn reproduces_published_wan_election_times() {
    let experiment = load_experiment("wide-area");
    for (name, mean, p99) in [("all up", 430.0, 834.0), ("one down", 469.0, 1_007.0), ("two down", 627.0, 1_930.0)] {
        let stats = summarize(&experiment, name, Metric::NewLeader, 10_000);
        assert!((mean_ms(&stats) / mean - 1.0).abs() <= 0.02, "{name}: mean {:.1}", mean_ms(&stats));
        let actual_p99 = stats.quantile(990).expect("p99") as f64 / 1_000.0;
        assert!((actual_p99 / p99 - 1.0).abs() <= 0.10, "{name}: p99 {actual_p99:.0}");
        let interval = stats.median_interval.expect("an interval");
        assert!(interval.low <= stats.median().expect("a median") && stats.median() <= interval.high);
    }
}

#[test]
fn split_vote_rate_matches_the_formula() {
    let experiment = load_experiment("split-votes");
    for (name, nodes, up) in [("5 servers, 4 up", 5, 4), ("5 servers, 3 up", 5, 3), ("9 servers, 6 up", 9, 6)] {
        for latency in [5, 10, 20] {
            let stats = summarize(&experiment, &format!("{name}, {latency}%"), Metric::SplitVote, 2_000);
            let expected = formulas::split_vote_ppm(nodes, up, latency * 10_000);
            let (low, high) = stats.proportion_interval.expect("a share");
            let tolerated = low.saturating_sub(10_000)..=high + 10_000;
            assert!(tolerated.contains(&expected), "{name}, {latency}%: {low} to {high}, formula {expected}");
        }
    }
}

#[test]
fn mean_election_time_matches_the_formula() {
    // In units of the minimum timeout: timeouts are in [1, 2], the crash time is uniform in [0, 0.5], latency is 0.05
    // and disks are instant. s = 4 of n = 5 servers vote.
    let text = r#"{ "base": { "algorithm": "raft", "settings": { "election_timeout": ["1s", "2s"], "heartbeat": "500ms" },
        "wires": { "latency": "50ms" }, "initial": { "5": { "election_timeout": ["1h", "1h"] } },
        "script": [ { "at": ["0ms", "500ms"], "crash": 5 } ] }, "metrics": ["new_leader"] }"#;
    let actual =
        mean_ms(&summarize(&parse_experiment(text).expect("valid experiment"), "", Metric::NewLeader, 4_000)) / 1_000.0;
    let split = formulas::split_vote_ppm(5, 4, 50_000) as f64 / 1e6;
    let expected = (1.0 + 1.0 / 5.0 + 0.05) / (1.0 - split) + 0.05 - 0.25;
    assert!((actual / expected - 1.0).abs() < 0.02, "{actual:.4} s, formula {expected:.4} s");
}

#[test]
fn message_counts_match_the_formulas() {
    let experiment = load_experiment("messages");
    let count = |series: &str, nodes: u64| summarize(&experiment, &format!("{series}, {nodes}"), Metric::Messages, 40);
    for nodes in [3, 5, 7, 9, 11] {
        let assert_count = |series: &str, expected: u64| {
            let stats = count(series, nodes);
            assert_eq!((stats.min, stats.max), (Some(expected), Some(expected)), "{series}, {nodes}");
        };
        assert_count("Bully, best case", nodes - 1);
        assert_count("Bully, worst case", nodes * nodes - nodes - 1);
        assert_count("ZooKeeper recipe, predecessor watch", 2);
        assert_count("ZooKeeper recipe, herd effect", 2 * (nodes - 1));
        let simultaneous = count("Zab, simultaneous start", nodes);
        let (min, max) = (simultaneous.min.expect("some"), simultaneous.max.expect("some"));
        let bound = |name| formulas::message_count(name, nodes).expect("known formula");
        assert!(min >= bound("notifications_least") && max <= bound("notifications_most"), "{nodes}: {min} to {max}");
        // The election is uncontested, and the crashed node does not reply.
        assert_eq!(count("Raft", nodes).median(), Some(2 * (nodes - 1) - 1));
        assert_eq!(count("Raft with PreVote", nodes).median(), Some(4 * (nodes - 1) - 2));
    }
}

#[test]
fn simulated_failover_times_are_close_to_real_etcd() {
    let experiment = load_experiment("etcd");
    let rows = repo::read("assets/measured/etcd_kill.csv");
    for (name, run) in [
        ("3 nodes, no PreVote", "etcd_kill_n3_hb100_el1000_pv0"),
        ("5 nodes, PreVote", "etcd_kill_n5_hb100_el1000_pv1"),
    ] {
        let run_rows = rows.lines().filter(|line| line.split(',').next() == Some(run));
        let measured: Vec<u64> = run_rows.filter_map(|line| line.split(',').nth(1)?.parse().ok()).collect();
        assert_eq!(measured.len(), 70);
        let simulated = sorted_values(&metric_values(&experiment, name, Metric::NewLeader, 1_000));
        let distance = statistics::ks_distance(&simulated, &sorted_values(&measured)).expect("measured values");
        assert!(distance.ppm < 280_000, "{name}: {distance:?}");
    }
}

#[test]
fn parse_errors_include_the_path_and_line() {
    for (text, expected) in [
        ("{ \"trails\": 5 }", "trails: unknown field \"trails\"; did you mean \"trials\"? (line 1)"),
        ("{}", "missing field \"base\" (the scenario to run) (line 1)"),
        (
            "{ \"base\": { \"algorithm\": \"rft\" } }",
            "base.algorithm: unknown algorithm \"rft\"; did you mean \"raft\"? (line 1)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" },\n\"vary\": { \"settings.hartbeat\": [\"75ms\"] } }",
            "base.settings.hartbeat: unknown field \"hartbeat\"; did you mean \"heartbeat\"? (line 2)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" },\n\"vary\": { \"script[2].at\":\n[\"75ms\"] } }",
            "script[2].at: \"base.script[2].at\" indexes a value that is not a list (line 3)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" }, \"metrics\": [\"new_leader\",\n\"spilt\"] }",
            "metrics[1]: unknown metric \"spilt\"; did you mean \"split\"? (line 2)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" }, \"since\": 0 }",
            "since: must be \"start\" because the scenario has no script (line 1)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" }, \"trials\": 0 }",
            "trials: must be an integer from 1 to 10000000 (line 1)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" }, \"series\": [ { \"set\": {} } ] }",
            "series[0]: missing field \"name\" (line 1)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" },\n\"messages\": [\"votes\"] }",
            "messages[0]: unknown message type \"votes\"; did you mean \"vote\"? (line 2)",
        ),
        (
            "{ \"base\": { \"algorithm\": \"raft\" },\n\"points\": [ { \"name\": \"x\", \"set\": { \"nodes\": 99 } } ] }",
            "base.nodes: must be an integer from 1 to 25 (line 2)",
        ),
    ] {
        let problems = parse_experiment(text).expect_err(text);
        let messages: Vec<String> = problems.iter().map(ToString::to_string).collect();
        assert!(messages.iter().any(|line| line == expected), "{messages:#?}\nexpected {expected}");
    }
}

#[test]
fn an_isolated_leader_is_unavailable_before_its_followers_notice() {
    let text = r#"{ "base": { "algorithm": "raft", "script": [ { "at": "2s", "isolate": "leader" } ] },
        "points": [ { "name": "isolated" } ], "since": 0, "limit": "50ms", "metrics": ["unavailable", "leaderless"] }"#;
    let experiment = parse_experiment(text).expect("valid experiment");
    assert_eq!(metric_values(&experiment, "isolated", Metric::Unavailable, 5), [50_000; 5]);
    assert_eq!(metric_values(&experiment, "isolated", Metric::Leaderless, 5), [0; 5]);
}

mod long {
    use super::*;

    #[test]
    fn longer_timeouts_slow_failover_and_reduce_false_positives() {
        let experiment = load_experiment("trade-off");
        let measure = |point: &str| {
            let failover = summarize(&experiment, &format!("failover, {point}"), Metric::NewLeader, 200);
            let no_faults = summarize(&experiment, &format!("no faults, {point}"), Metric::Terms, 200);
            assert_eq!(failover.not_started, 0);
            (failover.median().expect("a median") as f64, no_faults.mean.expect("a mean") as f64)
        };
        let points: Vec<(f64, f64)> = experiment.points.iter().map(|point| measure(&point.name)).collect();
        assert!(points.is_sorted_by(|a, b| a.0 < b.0), "recovery takes longer: {points:?}");
        assert!(points.is_sorted_by(|a, b| a.1 >= b.1), "false alarms get rarer: {points:?}");
        assert!(points[0].1 > 5.0 * points[points.len() - 2].1);
    }

    #[test]
    fn the_recommended_timeout_is_the_shortest_within_the_limit_on_spurious_elections() {
        let experiment = load_experiment("trade-off");
        let columns = |case| {
            let name = experiment.case_name(case);
            experiment.metrics.iter().map(|&metric| metric_values(&experiment, &name, metric, 100)).collect()
        };
        let values: Vec<Vec<Vec<u64>>> = (0..experiment.cases.len()).map(columns).collect();
        let points = trade_off::points(&experiment, |case, metric| &values[case][metric]);
        let recommended = |limit| points[trade_off::fastest_within(&points, limit).expect("a timeout")].name.as_str();
        assert_eq!([1.0, 5.0, 50.0].map(recommended), ["800 ms", "500 ms", "300 ms"]);
    }
}

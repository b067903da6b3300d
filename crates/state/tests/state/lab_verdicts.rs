//! The Lab's verdicts follow from the results.

use conclave_engine::lab::{Experiment, run_case};
use conclave_formats::document::{CustomExperiment, parse_experiment};
use conclave_state::lab::case_results::CaseResults;
use conclave_state::lab::readings::{Reading, Readings, caveat};
use conclave_state::lab::verdict::Verdict;
use conclave_test_support::repo;
use conclave_text::messages::lab_page::{experiment_groups, main_experiments, main_setting};

fn source(id: &str) -> String {
    repo::read(&format!("assets/lab/{id}.json"))
}

fn parse(source: &str) -> Experiment {
    parse_experiment(source).expect("a valid experiment")
}

fn run(experiment: &Experiment, trials: u64) -> Vec<CaseResults> {
    let mut results = vec![CaseResults::default(); experiment.cases.len()];
    for (case, results) in results.iter_mut().enumerate() {
        results.append(1, experiment.metrics.len(), &run_case(experiment, case, 1, trials).expect("a valid case"));
    }
    results
}

fn verdict(id: &str, source: &str, trials: u64, measured: &[Vec<u64>]) -> Verdict {
    let experiment = parse(source);
    Verdict::new(id, Readings::new(&experiment, &run(&experiment, trials)), measured).expect("a verdict")
}

#[test]
fn the_results_bear_out_the_claim_of_each_built_in_experiment() {
    for (id, trials, claim) in [
        ("safety", 100, "add fencing"),
        ("algorithms", 20, "every algorithm can sell a seat twice"),
        ("failover", 100, "The timeout matters"),
        ("figure-16", 50, "Randomize"),
        ("figure-16-range", 50, "speeds up failover"),
        ("wide-area", 500, "Each failed server"),
        ("split-votes", 100, "split votes more likely"),
        ("message-count", 20, "large cluster"),
        ("messages", 5, "fewer messages than Raft"),
        ("lost-majority", 20, "Bring back"),
        ("cheat-sheet", 9, "are similar"),
        ("approaches", 1, "timeouts differ"),
        ("one-page", 1, "timeouts differ"),
    ] {
        let mut experiment = parse(&source(id));
        let mut results = run(&experiment, trials);
        let verdict = Verdict::new(id, Readings::new(&experiment, &results), &[]).expect("a verdict");
        assert!(verdict.headline.contains(claim), "{id}: {}", verdict.headline);
        if !claim.contains("differ") {
            reverse(&mut experiment, &mut results);
            assert_eq!(Verdict::new(id, Readings::new(&experiment, &results), &[]), Some(verdict), "{id} in reverse");
        }
    }
}

/// Lists the series and the points in the opposite order.
fn reverse(experiment: &mut Experiment, results: &mut [CaseResults]) {
    for case in &mut experiment.cases {
        (case.series, case.point) =
            (experiment.series.len() - 1 - case.series, experiment.points.len() - 1 - case.point);
    }
    experiment.series.reverse();
    experiment.points.reverse();
    experiment.cases.reverse();
    results.reverse();
}

#[test]
fn a_claim_is_dropped_when_the_results_contradict_it() {
    let unfenced = source("algorithms").replace(r#""store.fencing": "on""#, r#""store.fencing": "off""#);
    assert_eq!(verdict("algorithms", &unfenced, 2, &[]).headline, "Duplicated work (share of runs): 0% to 100%");
    let unfenced = source("safety").replace(r#""fencing": "on""#, r#""fencing": "off""#);
    assert!(verdict("safety", &unfenced, 2, &[]).headline.starts_with("Duplicated work"));
}

#[test]
fn a_comparison_with_a_real_cluster_names_the_largest_gap() {
    let measured = [1_200_000, 2_000_000, 1_100_000, 1_100_000].map(|time| vec![time]);
    let Verdict { headline, details } = verdict("etcd", &source("etcd"), 50, &measured);
    assert!(headline.starts_with("The simulated medians are within "), "{headline}");
    assert!(details.contains("\"3 nodes, PreVote\"") && details.contains(" 2,000 ms measured."), "{details}");
}

#[test]
fn rare_damage_shows_as_a_share_of_runs() {
    let experiment = parse("{base: {algorithm: raft}, metrics: [corrupted_writes]}");
    let results = [CaseResults { seeds: vec![1, 2, 3, 4], metrics: vec![vec![0, 0, 7, 0]] }];
    let readings = Readings::new(&experiment, &results);
    assert_eq!(readings.of_case(0), Some(Reading { value: 250_000, example: 7, seed: 3 }));
    assert_eq!([250_000, 5].map(|share| readings.format(share)), ["25%", "< 0.1%"]);
}

#[test]
fn a_case_says_when_its_timeout_differs_or_nothing_fences_it() {
    let (unequal, equal) = (parse(&source("approaches")), parse(&source("algorithms")));
    assert_eq!(caveat(&unequal, unequal.case_at(3, 1).unwrap()), "310 ms timeout, no tokens, so not fenced");
    let caveats = (0..equal.cases.len()).map(|case| caveat(&equal, case)).filter(|caveat| !caveat.is_empty());
    assert_eq!(caveats.collect::<Vec<_>>(), ["store-issued tokens"; 2]);
}

#[test]
fn a_detection_timeout_that_cannot_apply_is_an_error() {
    for (base, timeout, message) in [
        ("bully, settings: {timeout: 2s}", "1s", "another timeout"),
        ("raft, settings: {preset: consul}", "1s", "another timeout"),
        ("zab", "0s", "too short"),
    ] {
        let errors = parse_experiment(&format!("{{base: {{algorithm: {base}}}, detection_timeout: {timeout}}}"));
        assert!(errors.expect_err(base)[0].message.contains(message), "{base}");
    }
}

#[test]
fn each_main_setting_is_one_of_its_experiment() {
    let listed = main_experiments().into_iter().chain(experiment_groups().into_iter().flat_map(|(_, list)| list));
    for (id, path) in listed.filter_map(|(id, _)| Some((id, main_setting(id)?))) {
        assert!(parse(&source(id)).display.adjustable.iter().any(|setting| setting.path == path), "{id}");
    }
}

#[test]
fn the_failover_verdict_names_the_slow_runs_that_a_median_hides() {
    let details = verdict("failover", &source("failover"), 100, &[]).details;
    assert!(details.contains("11% of Raft's runs") && details.contains("the slowest takes 2,233"), "{details}");
}

#[test]
fn a_custom_experiment_does_not_rank_two_algorithms() {
    let mut custom = CustomExperiment::default();
    let headline = |custom: &CustomExperiment| verdict("own", &custom.to_document().unwrap(), 3, &[]).headline;
    custom.apply_parameter("fault", "pause");
    custom.apply_parameter("metric", "duplicated_work");
    assert_eq!(headline(&custom), "Duplicated work (share of runs): 100%", "the pause comes before a write");
    custom.apply_parameter("b", "zookeeper.quick");
    assert!(headline(&custom).contains("don't rank the two algorithms"));
}

#[test]
fn a_custom_experiment_states_the_conditions_that_can_hide_damage() {
    for other in [None, Some("raft.etcd"), Some("bully.lan")] {
        for (preset, fault, metric, condition) in [
            ("raft.paper", "cut", "duplicated_work", "can't reach the store"),
            ("raft.paper", "cut", "corrupted_writes", "can't reach the store"),
            ("raft.paper", "pause", "corrupted_writes", "store rejects a stale leader's writes"),
            ("raft.paper", "pause", "duplicated_work", "Fencing is off"),
            ("raft.paper", "crash", "duplicated_work", "Pause the leader"),
            ("zab.zookeeper", "pause", "new_leader", "never replaced"),
        ] {
            let mut custom = CustomExperiment::default();
            let parameters = [("a", preset), ("fault", fault), ("metric", metric), ("vary", "nothing")];
            for (name, value) in parameters.into_iter().chain(other.map(|other| ("b", other))) {
                custom.apply_parameter(name, value);
            }
            let details = verdict("own", &custom.to_document().unwrap(), 1, &[]).details;
            assert!(details.contains(condition), "{preset} and {other:?}, {fault}, {metric}: {details}");
        }
    }
}

#[test]
fn a_sale_that_outlasts_the_measurement_gets_a_warning_instead_of_a_ranking() {
    let slow = source("algorithms").replace("\"takes\": \"200ms\"", "\"takes\": \"4s\"");
    let answer = verdict("algorithms", &slow, 2, &[]);
    assert!(answer.headline.contains("don't give a fair comparison"), "{answer:?}");
    assert!(answer.details.starts_with("Each run is measured for 5,000 ms"), "{answer:?}");
}

mod long {
    use super::*;

    #[test]
    fn the_failover_verdict_claims_no_more_than_the_chosen_timeout_shows() {
        for (timeout, claim) in [("100ms", "don't give a fair comparison"), ("1100ms", "about as long as the timeout")]
        {
            let headline =
                verdict("failover", &source("failover").replace("\"3s\"", &format!("\"{timeout}\"")), 20, &[]).headline;
            assert!(headline.contains(claim), "{timeout}: {headline}");
        }
    }
}

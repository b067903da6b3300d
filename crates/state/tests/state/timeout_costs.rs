//! The Timeout menu's estimate, and the Lab experiment that it links to.

use crate::open_run::paused_at;
use conclave_engine::lab::{Experiment, run_case, trade_off};
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{Fault, MINUTE, NetworkConfig, SECOND, SettingScope, Target, Value};
use conclave_formats::document::{experiment_from_json, field_path};
use conclave_formats::syntax::parser;
use conclave_formats::url::{AppRoute, Page};
use conclave_state::lab::cluster_timeouts;
use conclave_state::lab::setting_values::document_path;
use conclave_state::timeout_costs::{CostBatch, TimeoutCosts, healthy_cluster};
use conclave_state::timeout_tuning::Timeout;

const ROUTES: [&str; 9] =
    ["raft", "paxos", "zab", "bully", "ring", "zookeeper", "lease", "appointed", "lease?timing=patroni"];

fn cluster_of(route: &str) -> (Scenario, Timeout) {
    let run = paused_at(route, SECOND);
    (healthy_cluster(&run.recording().scenario, run.sim()), Timeout::of(run.sim()).unwrap())
}

fn measure(cluster: &Scenario, timeout: &Timeout) -> TimeoutCosts {
    let mut batch = CostBatch::new(cluster, timeout).unwrap();
    std::iter::repeat_with(|| batch.advance()).flatten().next().unwrap()
}

fn linked_experiment(cluster: &Scenario) -> Experiment {
    let Page::Lab(route) = AppRoute::parse(&cluster_timeouts::url(cluster)).page else { panic!("not the Lab") };
    let mut json = parser::parse(include_str!("../../../../assets/lab/trade-off.json")).unwrap();
    cluster_timeouts::clear_cluster(&mut json);
    for (path, value) in &route.overrides {
        field_path::set(&mut json, &document_path(path), &parser::parse(value).unwrap()).unwrap();
    }
    cluster_timeouts::fit_to_cluster(&mut json);
    experiment_from_json(&json).unwrap()
}

#[test]
fn a_longer_timeout_slows_the_failover_and_the_default_has_no_false_alarms() {
    for route in ROUTES {
        let (cluster, current) = cluster_of(route);
        let usual = measure(&cluster, &current);
        let slow = measure(&cluster, current.choices(&cluster).last().unwrap());
        let failover = usual.failover.unwrap();
        // Zab's followers notice a crash when their connections close, without waiting for a timeout.
        if route != "zab" {
            assert!((current.range.0 / 2..3 * current.range.1).contains(&failover), "{route}: {usual:?}");
            assert!(slow.failover.unwrap() > 2 * failover, "{route}: {slow:?}");
        }
        assert_eq!(usual.false_alarms_per_minute, Some(0.0), "{route}");
    }
}

#[test]
fn false_alarms_match_the_elections_of_a_long_run() {
    const MINUTES: u64 = 10;
    let lossy = ROUTES.map(|route| (route, 200_000));
    let mut noisy_clusters = 0;
    for (route, loss) in lossy.into_iter().chain(ROUTES.map(|route| (route, 0))) {
        let (mut cluster, current) = cluster_of(route);
        cluster.network.loss = loss;
        let shortest = current.choices(&cluster).remove(0);
        let costs = measure(&cluster, &shortest);
        let plain = Scenario { seed: 999, ..shortest.apply(&cluster) };
        let mut player = Player::without_timeline(Recording::new(plain)).unwrap();
        player.advance(MINUTE);
        let elections = |player: &Player| match player.sim() {
            sim if sim.elects_highest_id() => sim.facts().elections().all().count(),
            sim => sim.facts().tenures().len(),
        };
        let before = elections(&player);
        player.advance(MINUTES * MINUTE);
        let seen = (elections(&player) - before) as f64 / MINUTES as f64;
        let Some(estimate) = costs.false_alarms_per_minute else {
            assert!(!player.sim().facts().has_followed_leader(), "{route}");
            continue;
        };
        assert!((estimate - seen).abs() <= 0.5 + 0.25 * seen, "{route}: {estimate} estimated, {seen} seen");
        noisy_clusters += usize::from(seen > 1.0);
    }
    assert!(noisy_clusters >= 3);
}

#[test]
fn an_election_that_the_leader_wins_again_is_a_false_alarm() {
    let (cluster, current) = cluster_of("bully");
    let costs = measure(&cluster, &current.choices(&cluster)[0]);
    assert!(costs.false_alarms_per_minute > Some(10.0), "{costs:?}");
}

#[test]
fn the_lab_link_measures_the_same_cluster() {
    for route in ROUTES {
        let (mut cluster, current) = cluster_of(route);
        cluster.nodes = 3;
        cluster.network.loss = 100_000;
        let chosen = current.choices(&cluster).remove(1);
        let costs = measure(&cluster, &chosen);
        let experiment = linked_experiment(&chosen.apply(&cluster));
        let metric_values = |series: usize| {
            let values = run_case(&experiment, experiment.case_at(series, 1).unwrap(), 1, costs.runs as u64).unwrap();
            values.into_iter().skip(series).step_by(2).collect::<Vec<_>>()
        };
        let values = [0, 1].map(metric_values);
        let points = trade_off::points(&experiment, |case, metric| match experiment.cases[case].point {
            1 => &values[metric],
            _ => &[],
        });
        assert_eq!(Some(points[0].failover), costs.failover, "{route}");
        assert!((points[0].spurious_per_hour / 60.0 - costs.false_alarms_per_minute.unwrap()).abs() < 1e-6, "{route}");
    }
}

#[test]
fn the_lab_link_keeps_the_cluster_of_every_builtin_scenario() {
    for builtin in BuiltinScenario::all() {
        let scenario = builtin.scenario();
        if scenario.is_single_decree() {
            continue;
        }
        let sim = scenario.open().unwrap();
        let (cluster, timeout) = (healthy_cluster(&scenario, sim.as_ref()), Timeout::of(sim.as_ref()).unwrap());
        assert!(CostBatch::new(&cluster, &timeout).is_some(), "{}", scenario.title);
        let linked = linked_experiment(&timeout.apply(&cluster)).cases.remove(0).scenario;
        let setup = |it: &Scenario| (it.algorithm, it.nodes, it.labels.clone(), it.network, it.disabled_rule_mask());
        assert_eq!(setup(&linked), setup(&scenario), "{}", scenario.title);
    }
}

#[test]
fn changed_settings_count_but_faults_do_not() {
    let mut run = paused_at("raft", SECOND);
    let field = run.sim().setting_fields().iter().find(|field| field.id == "pre_vote").unwrap();
    run.apply_action(Fault::ChangeSetting(SettingScope::Protocol, field.key, Value::Bool(true)));
    run.apply_action(Fault::ChangeSetting(SettingScope::Network, NetworkConfig::LOSS_KEY, Value::Probability(7)));
    run.apply_action(Fault::Crash(Target::Leader));
    let cluster = healthy_cluster(&run.recording().scenario, run.sim());
    assert_eq!((cluster.setting(field.key), cluster.network.loss), (Some(Value::Bool(true)), 7));
    assert!(cluster.script.is_empty());
}

#[test]
fn a_cluster_that_cannot_elect_has_no_numbers() {
    let (mut cluster, timeout) = cluster_of("raft?n=2");
    let pair = measure(&cluster, &timeout);
    assert_eq!((pair.failover, pair.false_alarms_per_minute), (None, Some(0.0)));
    cluster.network.loss = 1_000_000;
    assert_eq!(measure(&cluster, &timeout).false_alarms_per_minute, None);
}

#[test]
fn a_large_cluster_gets_fewer_runs() {
    let [small, large] = ["raft", "raft?n=25"].map(|route| {
        let (cluster, current) = cluster_of(route);
        measure(&cluster, &current.choices(&cluster)[2]).runs
    });
    assert!((1..small).contains(&large), "{small}, {large}");
}

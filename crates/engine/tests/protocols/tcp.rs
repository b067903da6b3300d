//! Every algorithm runs over TCP.

use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_test_support::run_summary::{event_lines, play};
use conclave_test_support::{sweep, tcp};

#[test]
fn random_runs_are_safe_ordered_and_repeatable() {
    for algorithm in Algorithm::all() {
        for (seed, preset) in (1..=sweep::size(3, 120)).zip(algorithm.presets().iter().cycle()) {
            tcp::check_random_run(algorithm, preset, seed);
        }
    }
}

#[test]
fn only_zookeeper_learns_of_closed_connections() {
    for id in Algorithm::all().map(Algorithm::id) {
        let file =
            format!("{{ algorithm: {id}, network: {{ transport: tcp }}, script: [{{ at: 3s, crash: leader }}] }}");
        assert_eq!(event_lines(&file, 4_000).contains(r#""kind":"link""#), ["zab", "zookeeper"].contains(&id), "{id}");
    }
}

#[test]
fn transport_can_change_during_a_partition() {
    for id in Algorithm::all().map(Algorithm::id) {
        for (first, second) in [("tcp", "default"), ("default", "tcp")] {
            let script = format!(
                "{{ at: 3s, isolate: leader }}, {{ at: 5s, tune: {{ network.transport: {second} }} }}, {{ at: 7s, heal: true }}"
            );
            let run =
                play(&format!("{{ algorithm: {id}, network: {{ transport: {first} }}, script: [{script}] }}"), 20_000);
            assert_eq!(run.assert_no_violations().nodes_with_role("leader").len(), 1, "{id} from {first}");
        }
    }
}

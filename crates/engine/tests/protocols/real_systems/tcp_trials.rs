//! Over TCP, the presets match the trials with real etcd 3.5 and ZooKeeper 3.8 in docs/measured.md.

use conclave_engine::sim::facts::Fate;
use conclave_engine::sim::{EventKind, Micros, Response};
use conclave_formats::document::parse_scenario;
use conclave_test_support::scenario_run::{ScenarioRun, ms, n};

const FAULT_MS: u64 = 6_000;
const ALL_APART: &str = "{ at: 6s, partition: [[1], [2], [3]] }";

fn trials(fields: &str, script: &str, until_ms: u64) -> Vec<ScenarioRun> {
    let trial = |seed| {
        let network = "{ latency: [1ms, 5ms], transport: tcp }";
        let file = format!("{{ {fields}, nodes: 3, seed: {seed}, network: {network}, script: [{script}] }}");
        let mut run = ScenarioRun::new(&parse_scenario(&file).expect("a valid scenario").scenario);
        run.run_until(ms(until_ms)).assert_no_violations();
        run
    };
    (1..=20).map(trial).collect()
}

/// N1 leads at the first fault.
fn etcd(settings: &str, script: &str) -> Vec<ScenarioRun> {
    let fields = format!("algorithm: raft, settings: {{ preset: etcd, {settings} }}");
    trials(&fields, &format!("{{ at: [2s, 3s], transfer: 1 }}, {script}"), 25_000)
}

/// N3 leads at the first fault.
fn zookeeper(script: &str) -> Vec<ScenarioRun> {
    trials("algorithm: zab, settings: { preset: zookeeper }", script, 90_000)
}

fn next_leader(run: &ScenarioRun) -> Option<Micros> {
    run.tenures().iter().map(|tenure| tenure.from).find(|&from| from > ms(FAULT_MS))
}

fn acknowledgment(run: &ScenarioRun) -> Option<Micros> {
    let is_written = |kind| matches!(kind, EventKind::ClientResponse { response: Response::Written { .. }, .. });
    run.sim.history().events().find(|event| is_written(event.kind)).map(|event| event.at)
}

fn all_have(runs: &[ScenarioRun], fates: &[Fate]) -> bool {
    runs.iter().all(|run| run.sim.facts().writes().requests.iter().map(|write| &write.fate).eq(fates))
}

/// Asserts that the median `time` after `since_ms` is within a third of both ends of the real range.
#[track_caller]
#[allow(clippy::print_stdout, reason = "prints the figures for docs/measured.md")]
fn assert_near(runs: &[ScenarioRun], time: fn(&ScenarioRun) -> Option<Micros>, since_ms: u64, real_ms: [u64; 2]) {
    let mut times: Vec<u64> = runs.iter().map(|run| time(run).expect("the event") / 1_000 - since_ms).collect();
    times.sort_unstable();
    let median = times[9].midpoint(times[10]);
    println!("real {real_ms:?} ms, simulated median {median} ms");
    assert!(real_ms.iter().all(|&real| 3 * median.abs_diff(real) <= real), "{times:?}");
}

#[test]
fn etcd_has_no_leader_for_seconds_after_healing() {
    assert_near(&etcd("", &format!("{ALL_APART}, {{ at: 16s, heal: true }}")), next_leader, 16_000, [5_000, 5_400]);
}

#[test]
fn rejoining_etcd_member_serves_writes_seconds_after_healing() {
    let script = "{ at: 6s, isolate: 2 }, { at: 6.25s, request: x=1, to: 2 }, { at: 16s, heal: true },
        { at: 16s, request: y=1, to: 2 }";
    assert_near(&etcd("", script), acknowledgment, 16_000, [3_500, 4_700]);
}

#[test]
fn etcd_member_without_pre_vote_disrupts_the_leader_seconds_after_healing() {
    let idle = etcd("pre_vote: false", "{ at: 6s, cut: { from: 1, to: 2 } }, { at: 16s, heal: true }");
    assert_near(&idle, next_leader, 16_000, [4_400, 5_200]);
    let busy =
        etcd("pre_vote: false", "{ at: 6s, isolate: 2 }, { at: 6.25s, request: x=1, to: 2 }, { at: 16s, heal: true }");
    let step_down = |run: &ScenarioRun| run.tenures().iter().filter_map(|it| it.until).find(|&at| at > ms(FAULT_MS));
    assert_near(&busy, step_down, 16_000, [3_400, 3_800]);
}

#[test]
fn etcd_followers_stop_hearing_a_leader_that_cannot_receive() {
    let script =
        "{ at: 6s, cut: { from: 2, to: 1, one_way: true } }, { at: 6s, cut: { from: 3, to: 1, one_way: true } }";
    assert_near(&etcd("", script), next_leader, FAULT_MS, [1_600, 1_700]);
}

#[test]
fn write_forwarded_across_a_cut_commits_after_healing() {
    for (heal, is_acknowledged) in [("6.7s", true), ("16s", false)] {
        let runs = etcd(
            "",
            &format!(
                "{{ at: 6s, cut: {{ from: 1, to: 2 }} }}, {{ at: 6.25s, request: x=1, to: 2 }}, {{ at: {heal}, heal: true }}"
            ),
        );
        assert!(all_have(&runs, &[Fate::Committed]));
        assert!(runs.iter().all(|run| acknowledgment(run).is_some() == is_acknowledged && next_leader(run).is_none()));
    }
}

#[test]
fn etcd_holds_a_write_until_it_knows_a_leader() {
    let script = "{ at: 6s, isolate: 1 }, { at: 6.2s, request: x=1, to: 1 }, { at: 8.6s, request: y=1, to: 1 },
        { at: 10s, rejoin: 1 }";
    let runs = etcd("", script);
    assert!(all_have(&runs, &[Fate::Absent, Fate::Committed]));
    assert_near(&runs, acknowledgment, 10_000, [2_500, 2_700]);
    assert!(all_have(&etcd("hold_proposals: false", script), &[Fate::Absent, Fate::Rejected]));
    assert!(all_have(&etcd("", &script.replace("10s", "16s")), &[Fate::Absent; 2]), "it times out after 7 s");
}

#[test]
fn held_write_commits_whichever_member_wins() {
    let runs = trials("algorithm: raft, settings: { preset: etcd }", "{ at: 1ms, request: x=1, to: 1 }", 7_000);
    assert!(runs.iter().all(|run| acknowledgment(run).is_some()));
    assert!([1, 2].iter().all(|&node| runs.iter().any(|run| run.sim.leader() == Some(n(node)))));
}

#[test]
fn zookeeper_holds_an_election_after_a_partition_shorter_than_its_sync_limit() {
    let runs = zookeeper("{ at: [6s, 8s], isolate: 3 }, { after: 8s, heal: true }");
    assert!(runs.iter().all(|run| next_leader(run).is_some()));
}

#[test]
fn zookeeper_has_no_leader_for_seconds_after_healing() {
    assert_near(&zookeeper(&format!("{ALL_APART}, {{ at: 36s, heal: true }}")), next_leader, 36_000, [6_000, 9_000]);
}

#[test]
fn zookeeper_discards_the_write_of_a_leader_that_cannot_receive() {
    let script =
        "{ at: 6s, cut: { from: 1, to: 3, one_way: true } }, { at: 6s, cut: { from: 2, to: 3, one_way: true } },
        { at: 8s, request: x=1, to: 3 }, { at: 36s, heal: true }";
    assert!(all_have(&zookeeper(script), &[Fate::Absent]));
}

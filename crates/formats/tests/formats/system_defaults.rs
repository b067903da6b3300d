//! A file or URL that names a real system gets that system's behavior.

use conclave_engine::playback::Recording;
use conclave_engine::sim::{AppConfig, MILLISECOND, SECOND};
use conclave_formats::RunSource;
use conclave_formats::document::{format_scenario_json, parse_scenario};
use conclave_formats::link::ShareLink;
use conclave_test_support::run_summary::play;

/// Parses a scenario, and checks that a file and a link both keep it.
fn parse(fields: &str) -> Recording {
    let recording = parse_scenario(&format!("{{ {fields} }}")).expect(fields);
    assert_eq!(parse_scenario(&format_scenario_json(&recording)).as_ref(), Ok(&recording));
    let link = ShareLink::parse(&ShareLink::from_recording(recording.clone(), 0).encode()).unwrap();
    assert_eq!(link.recordings()[0], recording);
    recording
}

#[test]
fn url_that_names_a_system_selects_its_preset() {
    for (url, preset) in [
        ("?alg=etcd", "etcd"),
        ("#/play/etcd?n=3", "etcd"),
        ("#/embed/kubernetes", "kubernetes"),
        ("#/play/raft?alg=kubernetes", "kubernetes"),
        ("?alg=etcd&timing=paper", "paper"),
        ("?alg=raft", "wide"),
    ] {
        assert_eq!(RunSource::parse(url).unwrap().recordings[0].scenario.preset, preset, "{url}");
    }
}

#[test]
fn unset_transport_follows_the_preset() {
    for (preset, network, is_tcp) in [
        ("etcd", "", true),
        ("etcd", "transport: preset", true),
        ("etcd", "transport: datagram", false),
        ("etcd", "transport: default", false),
        ("paper", "", false),
        ("paper", "transport: tcp", true),
    ] {
        let run = parse(&format!("algorithm: raft, settings: {{ preset: {preset} }}, network: {{ {network} }}"));
        assert_eq!(run.scenario.open().unwrap().network().config.is_tcp(), is_tcp, "{preset}, {network}");
    }
}

#[test]
fn etcd_waits_for_tcp_after_a_partition() {
    let file = "{ algorithm: raft, nodes: 3, settings: { preset: etcd }, network: { latency: [1ms, 5ms] },
        script: [{ at: 6s, partition: [[1], [2], [3]] }, { at: 16s, heal: true }] }";
    assert!(play(file, 25_000).number("leaders.1.from_us") > 19 * SECOND);
}

#[test]
fn kafkas_app_is_its_producer() {
    let app = |app: &str| parse(&format!("algorithm: kafka, app: {app}")).scenario.app.unwrap();
    let producer = AppConfig::kafka_producer();
    assert_eq!(app("true"), producer);
    assert_eq!(app("{ pace: 1s }"), AppConfig { interval: SECOND, ..producer });
    assert_eq!(app("{ idempotence: false }"), AppConfig { is_idempotent: false, ..producer });
    assert_eq!(app("steady"), AppConfig::default());
    assert_eq!(app("{ pace: 1ms, timeout: 10ms }").interval, MILLISECOND);
    assert_eq!(parse("algorithm: raft, app: true").scenario.app, Some(AppConfig::default()));
}

//! The app, invoices and payments in files and links.

use conclave_formats::document::{first_message, format_scenario_yaml, parse_scenario};
use conclave_formats::link::ShareLink;
use conclave_formats::{ClusterForm, Setup};

const PATRONI: &str = "algorithm: lease\nsettings: { preset: patroni }";

#[test]
fn files_and_links_keep_the_whole_system() {
    for text in [
        "algorithm: raft\napp: true",
        "algorithm: kafka\napp: kafka",
        "algorithm: kafka\nsettings: { acks_all: false }\napp: { preset: kafka, pace: 1s }",
        "algorithm: kafka\napp: { idempotence: true, delivery_timeout: 5s }",
        "algorithm: kafka\napp: { preset: kafka, idempotence: false }\nscript: [{ at: 1s, power_off: leader }]",
        "algorithm: zab\napp: {}\nscript: [{ at: 1s, cut: { from: 1, to: app } }]",
        &format!(
            "{PATRONI}\napp: {{ pace: 2s, timeout: 3s, retries: 0, backoff: 0s, request_ids: true, health_check: 1s, rise: 1, fall: 9 }}"
        ),
        "algorithm: lease\nwork: { job: payments }",
        "algorithm: lease\nwork: { job: invoices, unique_key: true }\nscript: [{ when: run claimed, pause: 1 }, { when: invoice sent, crash: 2 }]",
    ] {
        let recording = parse_scenario(text).unwrap();
        assert!(recording.scenario.open().unwrap().has_system(), "{text}");
        assert_eq!(parse_scenario(&format_scenario_yaml(&recording)).unwrap(), recording);
        let link = ShareLink::from_recording(recording.clone(), 0).encode();
        assert_eq!(ShareLink::parse(&link).unwrap().recordings(), [recording]);
    }
    assert_eq!(parse_scenario("algorithm: bully\napp: false").unwrap().scenario.app, None);
}

#[test]
fn a_bad_value_is_an_error_that_names_its_cause() {
    for (text, cause) in [
        ("algorithm: bully\napp: true", "takes writes"),
        ("algorithm: lease\napp: true", "patroni"),
        ("algorithm: paxos\nsettings: { preset: single_decree }\napp: true", "single-decree"),
        ("algorithm: raft\napp: true\nwork: { job: database }", "not both"),
        ("algorithm: kafka\napp: { health_check: 1s }", "proxy"),
        ("algorithm: raft\napp: { pace: 0s }", "app.pace"),
        ("algorithm: raft\napp: { retries: 201 }", "200"),
        ("algorithm: raft\napp: kafka", "only Kafka"),
        ("algorithm: kafka\napp: kafak", "kafka"),
        ("algorithm: kafka\napp: { preset: 3 }", "app.preset"),
        ("algorithm: kafka\nsettings: { acks_all: false }\napp: { idempotence: true }", "acks=all"),
        ("algorithm: raft\napp: { retrys: 1 }", "retries"),
        ("algorithm: raft\nwork: { job: scheduler, unique_key: true }", "job: invoices"),
    ] {
        let message = first_message(&parse_scenario(text).unwrap_err());
        assert!(message.contains(cause), "{text}: {message}");
    }
}

#[test]
fn a_node_may_be_named_app() {
    let script = |target: &str| {
        let text = format!("algorithm: raft\nnodes: [app, b, c]\nscript: [{{ at: 1s, crash: {target} }}]");
        parse_scenario(&text).unwrap().scenario.script
    };
    assert_eq!(script("app"), script("1"));
}

#[test]
fn changing_the_cluster_keeps_the_app_only_where_it_can_run() {
    let setup = Setup { scenario: parse_scenario(PATRONI).unwrap().scenario, builtin: None }.with_app();
    let mut form = ClusterForm::new(&setup);
    form.set_node_count(3);
    assert!(form.build().unwrap().scenario.app.is_some());
    assert_eq!(setup.with_preset("kubernetes").scenario.app, None);
}

#[test]
fn play_gives_kafka_its_own_producer() {
    let app = |text| Setup { scenario: parse_scenario(text).unwrap().scenario, builtin: None }.with_app().scenario.app;
    let producer = app("algorithm: kafka\nsettings: { preset: kafka_4 }").unwrap();
    assert_eq!(
        Some(producer),
        parse_scenario("algorithm: kafka\napp: { preset: kafka, pace: 900ms }").unwrap().scenario.app
    );
    assert!(!app(PATRONI).unwrap().is_idempotent);
}

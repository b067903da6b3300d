//! Handwritten and pasted scenario files either parse like the canonical form, or get an error that suggests a fix.

use conclave_engine::playback::Recording;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_formats::document::{parse_experiment, parse_scenario, validate_scenario};

const CANONICAL: &str = r#"{ "algorithm": "raft", "nodes": 3, "title": "A split",
  "settings": { "preset": "etcd", "pre_vote": false }, "store": { "fencing": "off" }, "initial": { "2": { "term": 4 } },
  "script": [ { "at": ["1s", "1.5s"], "crash": "leader" }, { "after": "20ms", "drop": { "kind": "vote" } } ] }"#;

fn parse(text: &str) -> Recording {
    parse_scenario(text).unwrap_or_else(|errors| panic!("{text}\n{errors:?}"))
}

fn error_messages(text: &str) -> Vec<String> {
    parse_scenario(text).expect_err(text).iter().map(ToString::to_string).collect()
}

#[test]
fn all_syntax_variants_parse_to_the_same_run() {
    let yaml = "
# As people who run clusters write.
algorithm: raft
nodes: 3
title: A split
settings:
  preset: etcd
  pre_vote: false
store: { fencing: off }
initial:
  2: { term: 4 }
script:
  - at: [1s, 1.5s]   # by chance
    crash: leader
  - after: 20ms
    drop: { kind: vote }
";
    let commented = CANONICAL.replace("\"nodes\"", "// why\n /* three */ \"nodes\"").replace(" } ] }", " }, ], }");
    let curly_quotes = CANONICAL.replacen("\"raft\"", "“raft”", 1).replacen("\"title\"", "‘title’", 1);
    for text in [
        yaml.to_owned(),
        yaml.replace('\n', "\r\n"),
        format!("{yaml}wires:\n  # latency: 20ms\nlinks:\n"),
        yaml.replace(": ", ":\u{a0}"),
        format!("\u{feff}{yaml}"),
        format!("```yaml\n{yaml}```\n"),
        format!("~~~~\n{CANONICAL}\n~~~~"),
        format!("Here it is:\n\n```yaml\n{yaml}```\n\nIt shows a fail-over."),
        yaml.trim_start().lines().map(|line| format!("> {line}\n")).collect(),
        format!("---\n{yaml}---\n"),
        commented,
        curly_quotes,
        CANONICAL.replace('"', "'"),
        CANONICAL.replace("\"nodes\": 3", "\"nodes\": \"3\""),
        CANONICAL.replace("\"nodes\": 3", "\"nodes\": 3.0"),
        CANONICAL.replace(": false", ": \"false\""),
        CANONICAL.replace("\"off\"", "false"),
    ] {
        assert_eq!(parse(&text), parse(CANONICAL), "{text}");
    }
}

#[test]
fn system_names_suggest_an_algorithm_and_preset() {
    for (name, algorithm, preset) in [
        ("etcd", "raft", "etcd"),
        ("Kubernetes", "lease", "kubernetes"),
        ("hashicorp", "raft", "hashicorp_raft"),
        ("hashicorp/raft", "raft", "hashicorp_raft"),
        ("Vault", "raft", "vault"),
        ("nomad", "raft", "nomad"),
        ("Apache Kafka", "kafka", "kafka_4"),
        ("CockroachDB", "raft", "cockroachdb"),
        ("patroni", "lease", "patroni"),
    ] {
        let suggestion = format!("\"algorithm\": \"{algorithm}\", \"settings\": {{ \"preset\": \"{preset}\" }}");
        let messages = error_messages(&format!("algorithm: {name}"));
        assert!(messages.len() == 1 && messages[0].contains(&suggestion), "{messages:?}");
        parse(&format!("{{ {suggestion} }}"));
    }
    assert!(error_messages("{algorithm: raft, settings: {preset: patroni}}")[0].contains("\"lease\""));
    assert!(error_messages("algorithm: ring election")[0].contains("did you mean \"ring\"?"));
    assert!(
        error_messages("algorithm: Redis Sentinel")[0].contains("does not simulate leader election in Redis Sentinel")
    );
    assert!(error_messages("algorithm:raft")[0].contains("add a space after the colon"));
}

#[test]
fn real_system_settings_suggest_the_equivalent_setting() {
    for (algorithm, name, suggestion) in [
        ("raft", "--heartbeat-interval", "\"heartbeat\""),
        ("raft", "ETCD_ELECTION_TIMEOUT", "\"election_timeout\""),
        ("raft", "election-timeout", "\"election_timeout\""),
        ("lease", "lockTTL", "\"session_ttl\""),
        ("lease", "loopWait", "\"loop_wait\""),
        ("lease", "leaseDurationSeconds", "\"lease_duration\""),
        ("zab", "tickTime", "\"tick_time\""),
        ("zab", "syncLimit", "\"sync_limit\""),
        ("appointed", "min.insync.replicas", "\"min_insync\""),
        ("appointed", "unclean.leader.election.enable", "\"unclean\""),
        ("appointed", "replica.lag.time.max.ms", "\"lag_time\""),
        ("appointed", "session.timeout.ms", "\"session_timeout\""),
        ("raft", "ttl", "the setting \"ttl\" requires \"algorithm\": \"lease\""),
        ("raft", "latency", "\"network.latency\""),
        ("raft", "raftstore.raft-base-tick-interval", "\"tick\""),
        ("raft", "max_election_timeout", "\"election_timeout\""),
        ("raft", "broker.session.timeout.ms", "\"session_timeout\" requires \"algorithm\": \"kafka\""),
        ("zookeeper", "min-session-timeout", "\"min_session_timeout\""),
    ] {
        let messages = error_messages(&format!("algorithm: {algorithm}\nsettings:\n  {name}: 3"));
        assert!(
            messages.len() == 1 && messages[0].contains(suggestion) && messages[0].ends_with("(line 3)"),
            "{messages:?}"
        );
    }
    assert!(error_messages("algorithm: raft\nheartbeat-interval: 3")[0].contains("\"settings.heartbeat\""));
}

#[test]
fn malformed_values_suggest_the_correct_syntax() {
    for (fields, suggestion) in [
        ("wires: { latency: 10ms-20ms }", r#"["10ms", "20ms"]"#),
        ("wires: { latency: 10 to 20 ms }", r#"["10ms", "20ms"]"#),
        ("wires: { latency: 150–300 }", r#"["150ms", "300ms"]"#),
        ("wires: { latency: 10 }", "\"10ms\""),
        ("settings: { pre_vote: on }", "write true instead of \"on\""),
        ("title: 5", "write \"5\" in quotes"),
        ("script: [{ at: 1s, set: x }]", "did you mean \"request\"?"),
        ("script: [{ at: 1s, set: { pre_vote: true } }]", "did you mean \"tune\"?"),
        ("script: [{ at: 1s, reconnect: 1 }]", "did you mean \"rejoin\"?"),
        ("script: [{ at: 1s, pause: 1, for: 5s }]", "\"after\": \"5s\", \"resume\""),
        ("script: [at 1s crash leader]", "such as { \"at\": \"2s\", \"crash\": \"leader\" }"),
        ("script: [{ at: 1s, start: 1 }]", "did you mean \"restart\"?"),
        ("script: [{ at: 1s, kill_node: 1 }]", "did you mean \"crash\"?"),
        ("script: [{ at: 1s, sleep: 2s }]", "did you mean \"after\"?"),
        ("script: [{ at: 1s, crash: [1, 2] }]", "to target several nodes, add one entry for each"),
        ("script: [{ at: 1s, drift: 1, rate: 1.2 }]", "\"900%\""),
        ("script: [{ at: 1s, cut: 1-2 }]", "{ \"from\": 1, \"to\": 2 }"),
        ("script: [{ at: 1s, partition: [1, 2] }]", "[[1, 2], [3, 4, 5]]"),
        ("script: [{ on: elected, crash: 1 }]", "did you mean \"when\"?"),
        ("script: [{ when: split brain, crash: 1 }]", "did you mean \"two leaders\"?"),
        ("script: { at: 1s, crash: 1 }", "a list such as"),
        ("script: [{ at: 2 minutes, crash: 1 }]", "\"2min\""),
        ("script: [{ at: 1m30s, crash: 1 }]", "\"90s\""),
        ("script: [{ at: .5s, crash: 1 }]", "\"500ms\""),
        ("wires: { loss: 0.05 }", "\"5%\""),
        ("settings: etcd", "{ \"preset\": \"etcd\" }"),
        ("script: [{ at: 1s, type: kill, node: 1 }]", "use the action as the field name, as in \"crash\""),
        ("script: [{ at: 1s, crash: 1, 2 }]", "a separate entry for each node"),
        ("script: [{ at: 1s, cure: 1 }]", "did you mean \"heal\"?"),
        ("script: [{ at: 1s, evict: 1 }]", "did you mean \"remove\"?"),
        ("script: [{ every: 5s, crash: 1 }]", "add an entry for each occurrence"),
        ("script: [{ at: 1s, crash: 1, comment: why }]", "comments start with #"),
        ("script: [{ at: elected, crash: 1 }]", "\"when\": \"elected\""),
        ("settings: { election_timeout: { min: 150ms, max: 300ms } }", r#"["150ms", "300ms"]"#),
        ("settings: { ElectionRTT: 10 }", "\"election_timeout\""),
        ("zab: true", "\"algorithm\": \"zab\""),
        ("replicas: 3", "\"nodes\""),
        ("duration: 10s", "--until"),
    ] {
        let messages = error_messages(&format!("{{ algorithm: raft, {fields} }}"));
        assert!(messages.iter().any(|message| message.contains(suggestion)), "{fields}: {messages:?}");
    }
}

fn error_lines(text: &str) -> Vec<u32> {
    parse_scenario(text).expect_err(text).iter().map(|error| error.line).collect()
}

#[test]
fn only_the_first_syntax_error_is_reported() {
    for (text, line) in [
        ("{\n\"algorithm\": \"raft\"\n\"nods\": 3,\n\"seed\" 7,,\n\"title\": [] }", 2),
        ("{ algorithm: raft,\n script: [{ at: 1s, crash: 1 }\n { at: 2s, restart: 9 }] }", 3),
        ("algorithm: raft\nnodes:3\nseed: 1 // why\nseed: 2\nscript:\n\t- { at:1s, crash: 9 }", 2),
        ("algorithm: raft\nnodes: 3\n---\nalgorithm: zab", 3),
    ] {
        assert_eq!(error_lines(text), [line], "{text}: {:?}", error_messages(text));
    }
}

#[test]
fn other_files_get_a_single_error() {
    for (text, name) in [
        ("Dear all,\nplease see below.", "isn't a Conclave file"),
        ("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x", "isn't a Conclave file"),
        ("base: { algorithm: raft }", "a lab experiment"),
        ("", "empty"),
    ] {
        let messages = error_messages(text);
        assert!(messages.len() == 1 && messages[0].contains(name), "{text}: {messages:?}");
    }
    let errors =
        parse_experiment("base: { algorithm: raft }\nnodes: 3").expect_err("a scenario field at the top level");
    assert!(errors[0].message.contains("\"base.nodes\""), "{errors:?}");
    let errors = parse_experiment(CANONICAL).expect_err("a scenario");
    assert!(errors.len() == 1 && errors[0].message.contains("a scenario"), "{errors:?}");
}

#[test]
fn timings_that_prevent_stable_leadership_get_a_warning() {
    for (algorithm, settings, warning) in [
        ("paxos", "heartbeat: 600ms", "late_heartbeat"),
        ("ring", "heartbeat: 3s", "late_heartbeat"),
        ("appointed", "beat: 2s", "late_heartbeat"),
        ("lease", "retry_period: 2500ms", "late_renewal"),
    ] {
        let with =
            |settings: &str| parse(&format!("{{ algorithm: {algorithm}, settings: {{ {settings} }} }}")).scenario;
        assert_eq!((with(settings).config_warning(), with("").config_warning()), (Some(warning), None), "{algorithm}");
        for preset in with("").algorithm.presets() {
            assert_eq!(with(&format!("preset: {preset}")).config_warning(), None, "{algorithm}, {preset}");
        }
    }
    let warnings_for = |text: &str| -> Vec<String> {
        let (_, warnings) = validate_scenario(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"));
        warnings.iter().map(ToString::to_string).collect()
    };
    for text in [
        "algorithm: zab\nwires: { latency: 60s }",
        "algorithm: raft\nwires: { loss: 100% }",
        "algorithm: raft\nwires: { disk: 1s }",
    ] {
        assert!(warnings_for(text).iter().any(|warning| warning.contains("no leader is elected")), "{text}");
    }
    for algorithm in Algorithm::all() {
        for preset in algorithm.presets() {
            let text = format!("algorithm: {}\nsettings: {{ preset: {preset} }}", algorithm.id());
            assert_eq!(warnings_for(&text), Vec::<String>::new(), "{text}");
        }
    }
    let no_effect = warnings_for(
        "algorithm: raft\nscript:\n  - { at: 1s, timeout_now: 1 }\n  - { at: 2s, partition: [[leader], []] }",
    );
    assert!(no_effect.len() == 1 && no_effect[0].starts_with("script[1].partition: has no effect"), "{no_effect:?}");
    let slow_network_warning = |algorithm: &str| {
        parse(&format!("{{ algorithm: {algorithm}, wires: {{ latency: 200ms }} }}")).scenario.config_warning()
    };
    assert_eq!(
        (slow_network_warning("raft"), slow_network_warning("paxos"), slow_network_warning("zab")),
        (Some("slow_wires"), Some("slow_wires"), None)
    );
}

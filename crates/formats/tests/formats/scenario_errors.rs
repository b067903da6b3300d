//! Errors in scenario files give the path, the line and a suggested fix.

use conclave_formats::document::parse_scenario;

fn error_messages(text: &str) -> Vec<String> {
    parse_scenario(text).expect_err(text).iter().map(ToString::to_string).collect()
}

#[test]
fn errors_include_the_path_and_line() {
    let document = "{ \"algorithm\": \"raft\",\n  \"seeds\": 3,\n  \"wires\": { \"latency\": 10 },\n  \"script\": [ { \"at\": \"1s\", \"crash\": 1 },\n    { \"at\": \"1s\", \"cut\": { \"from\": 9, \"to\": 1 } },\n    { \"at\": 5, \"crash\": \"laeder\" } ] }";
    assert_eq!(
        error_messages(document),
        [
            "seeds: unknown field \"seeds\"; did you mean \"seed\"? (line 2)",
            "wires.latency: the duration needs a unit, as in \"10ms\" or \"10s\" (line 3)",
            "script[1].cut.from: this scenario has no node 9 (line 5)",
            "script[2].crash: unknown node or role \"laeder\"; did you mean \"leader\"? (line 6)",
        ]
    );
}

#[test]
fn a_disk_value_of_the_wrong_type_gets_the_fields_own_message() {
    for (field, expected) in [("vote: N7", "must be a node from 1 to 3"), ("snapshot: 5", "[index, term]")] {
        let messages = error_messages(&format!("algorithm: raft\nnodes: 3\ninitial: {{ 1: {{ {field} }} }}"));
        assert!(messages[0].contains(expected), "{messages:?}");
    }
}

#[test]
fn a_real_name_for_the_coordination_service_suggests_its_server() {
    let error = |algorithm: &str, name: &str| {
        error_messages(&format!("{{algorithm: {algorithm}, script: [{{at: 1s, crash: {name}}}]}}")).remove(0)
    };
    assert!(error("lease", "DCS").contains("did you mean \"S1\"?"));
    assert!(error("kafka", "controller").contains("did you mean \"S1\"?"));
    assert!(!error("raft", "dcs").contains("S1"));
}

#[test]
fn every_invalid_initial_state_field_is_reported() {
    let messages = error_messages(
        r#"{ "algorithm": "raft", "seeds": 3, "initial": {
            "1": { "vote": 9, "log": [2, 1], "colour": 3 }, "2": { "log": "none", "term": 4 }, "3": { "vote": 8 } } }"#,
    );
    let count_at = |path: &str| messages.iter().filter(|error| error.starts_with(&format!("{path}: "))).count();
    let paths = ["seeds", "initial.1.vote", "initial.1.log", "initial.1.colour", "initial.2.log", "initial.3.vote"];
    assert_eq!(paths.map(count_at), [1; 6], "{messages:?}");
    assert_eq!(messages.len(), 6, "{messages:?}");
}

#[test]
fn invalid_values_are_reported_at_their_path() {
    let assert_error = |fields: &str, path: &str| {
        let text = format!("{{ \"algorithm\": \"raft\", {fields} }}");
        let messages = error_messages(&text);
        assert!(messages.iter().any(|error| error.starts_with(&format!("{path}: "))), "{fields}: {messages:?}");
    };
    assert_error(r#""nodes": 0"#, "nodes");
    assert_error(r#""nodes": 26"#, "nodes");
    assert_error(r#""nodes": "five""#, "nodes");
    assert_error(r#""seed": -1"#, "seed");
    assert_error(r#""seed": 1.5"#, "seed");
    assert_error(r#""seed": 18446744073709551616"#, "seed");
    assert_error(r#""settings": []"#, "settings");
    assert_error(r#""settings": { "preset": "papre" }"#, "settings.preset");
    assert_error(r#""settings": { "pre_vote": 1 }"#, "settings.pre_vote");
    assert_error(r#""settings": { "prevote": true }"#, "settings.prevote");
    assert_error(r#""settings": { "election_timeout": ["300ms", "150ms"] }"#, "settings.election_timeout");
    assert_error(r#""settings": { "election_timeout": ["1us", "150ms"] }"#, "settings.election_timeout");
    assert_error(r#""settings": { "heartbeat": "75" }"#, "settings.heartbeat");
    assert_error(r#""wires": { "loss": 0.1 }"#, "wires.loss");
    assert_error(r#""wires": { "loss": "101%" }"#, "wires.loss");
    assert_error(r#""wires": { "latency": ["0ms", "1ms"] }"#, "wires.latency");
    assert_error(r#""wires": { "tail": { "chance": 1 } }"#, "wires.tail.chance");
    assert_error(r#""wires": { "tail": { "chances": "1%" } }"#, "wires.tail.chances");
    assert_error(r#""pauses": { "often": "1s" }"#, "pauses.often");
    assert_error(r#""work": { "job": "sleep" }"#, "work.job");
    assert_error(r#""store": { "fencing": "maybe" }"#, "store.fencing");
    assert_error(r#""links": [{ "from": 1 }]"#, "links[0]");
    assert_error(r#""links": [{ "from": "leader", "to": 1 }]"#, "links[0]");
    assert_error(r#""initial": { "6": {} }"#, "initial.6");
    assert_error(r#""initial": { "leader": {} }"#, "initial.leader");
    assert_error(r#""initial": { "1": {}, "N1": {} }"#, "initial.N1");
    assert_error(r#""initial": { "1": { "term": -1 } }"#, "initial.1.term");
    assert_error(r#""initial": { "1": { "vote": 9 } }"#, "initial.1.vote");
    assert_error(r#""initial": { "1": { "log": [2, 1] } }"#, "initial.1.log");
    assert_error(r#""initial": { "1": { "colour": 3 } }"#, "initial.1.colour");
    assert_error(r#""initial": { "1": { "down": "yes" } }"#, "initial.1.down");
    let assert_initial_error = |algorithm: &str, initial: &str, path: &str| {
        let messages = error_messages(&format!(r#"{{ "algorithm": "{algorithm}", "initial": {{ {initial} }} }}"#));
        assert!(messages[0].starts_with(&format!("{path}: ")), "{messages:?}");
    };
    assert_initial_error("lease", r#""1": { "transitions": 4 }"#, "initial.1.transitions");
    assert_initial_error("zab", r#""1": { "zxid": [1, 2], "log": [1] }"#, "initial.1.log");
    assert_initial_error("appointed", r#""S1": { "log": [1] }"#, "initial.S1.log");
    assert_initial_error("appointed", r#""1": { "log": [2, 1] }"#, "initial.1.log");
    assert_initial_error("appointed", r#""1": { "log": [0] }"#, "initial.1.log");
    let assert_script_error = |fields: &str, path: &str| assert_error(&format!("\"script\": [ {{ {fields} }} ]"), path);
    assert_script_error(r#""crash": 1"#, "script[0]");
    assert_script_error(r#""at": "1s""#, "script[0]");
    assert_script_error(r#""at": "1s", "after": "1s", "crash": 1"#, "script[0].after");
    assert_script_error(r#""at": "1s", "crash": 1, "restart": 2"#, "script[0].restart");
    assert_script_error(r#""at": "1s", "crsh": 1"#, "script[0].crsh");
    assert_script_error(r#""at": "1s", "crash": 1, "order": "inbox first""#, "script[0].order");
    assert_script_error(r#""at": "1s", "crash": 0"#, "script[0].crash");
    assert_script_error(r#""at": "1s", "crash": 300"#, "script[0].crash");
    assert_script_error(r#""at": "1s", "crash": [1]"#, "script[0].crash");
    assert_script_error(r#""at": "1s", "crash": "S1""#, "script[0].crash");
    assert_script_error(r#""at": "1s", "heal": false"#, "script[0].heal");
    assert_script_error(r#""at": "1s", "resume": 1, "order": "me first""#, "script[0].order");
    assert_script_error(r#""at": "1s", "cut": { "from": 1, "to": 1 }"#, "script[0].cut");
    assert_script_error(r#""at": "1s", "partition": [[1, 2]]"#, "script[0].partition");
    assert_script_error(r#""at": "1s", "partition": [[1], [1, 2]]"#, "script[0].partition[1][0]");
    assert_script_error(r#""at": "1s", "link": { "from": 1, "to": 2, "loss": "x" }"#, "script[0].link.loss");
    assert_script_error(r#""at": "1s", "drop": { "kind": "vot" }"#, "script[0].drop.kind");
    assert_script_error(r#""at": "1s", "drop": { "nth": 1 }"#, "script[0].drop");
    assert_script_error(r#""at": "1s", "delay": { "kind": "vote" }"#, "script[0].delay");
    assert_script_error(r#""at": "1s", "duplicate": { "every": true }"#, "script[0].duplicate.every");
    assert_script_error(r#""at": "1s", "drift": 1"#, "script[0]");
    assert_script_error(r#""at": "1s", "drift": 1, "rate": "-95%""#, "script[0].rate");
    assert_script_error(r#""at": "1s", "slow_disk": 1, "time": "2h""#, "script[0].time");
    assert_script_error(r#""at": "1s", "slow_disk": 1, "stall_time": "1s""#, "script[0].stall_time");
    assert_script_error(r#""at": "1s", "slow_disk": 1, "speed": "1s""#, "script[0].speed");
    assert_error(r#""initial": { "1": { "disk_time": 3 } }"#, "initial.1.disk_time");
    assert_script_error(r#""at": "1s", "request": "nine-byte""#, "script[0].request");
    assert_script_error(r#""at": "1s", "request": "ééééé""#, "script[0].request");
    assert_script_error(r#""at": "1s", "tune": { "speed": 3 }"#, "script[0].tune.speed");
    assert_script_error(r#""at": "1s", "tune": { "wires.loss": "1%" }, "of": 1"#, "script[0].tune.wires.loss");
    assert_script_error(r#""at": "1s", "tune": {}"#, "script[0].tune");
    assert_script_error(r#""when": "quiet", "heal": true"#, "script[0].when");
    assert_script_error(r#""when": "elcted", "heal": true"#, "script[0].when");
    assert_script_error(r#""at": ["2s", "1s"], "heal": true"#, "script[0].at");
    assert_error(r#""interventions": [{ "crash": 1 }]"#, "interventions[0]");
    assert_error(
        r#""interventions": [{ "at": "2s", "heal": true }, { "at": "1s", "heal": true }]"#,
        "interventions[1]",
    );
    assert!(error_messages("{}")[0].starts_with("missing field \"algorithm\"; expected one of: raft, "));
    assert_eq!(
        error_messages(r#"{"algorithm": "rafft"}"#),
        ["algorithm: unknown algorithm \"rafft\"; did you mean \"raft\"? (line 1)"]
    );
    assert_eq!(error_messages("[]"), ["must be an object, not a list (line 1)"]);
    assert_eq!(error_messages("{\n\"algorithm\": }")[0], "expected a value, found '}' (line 2)");
    assert_eq!(
        error_messages("{\"a\\\n\": 1}")[0],
        "incomplete escape sequence; write \\\\ for a literal backslash (line 1)"
    );
}

#[test]
fn action_synonyms_and_typos_get_a_suggestion() {
    for (input, suggestion) in [
        ("kill", "crash"),
        ("freeze", "pause"),
        ("disconnect", "isolate"),
        ("write", "request"),
        ("put", "request"),
        ("stop", "crash"),
        ("craash", "crash"),
        ("slow-disk", "slow_disk"),
    ] {
        let text = format!(r#"{{"algorithm": "raft", "script": [{{"at": "1s", "{input}": 1}}]}}"#);
        let expected = format!("did you mean \"{suggestion}\"?");
        assert!(error_messages(&text)[0].contains(&expected), "{:?}", error_messages(&text));
    }
    // A name with a different first letter is not treated as a typo.
    let messages = error_messages(r#"{"algorithm": "raft", "script": [{"at": "1s", "gut": {"from": 1, "to": 2}}]}"#);
    assert!(messages[0].contains("unknown action \"gut\"; expected one of: crash, restart, "), "{messages:?}");
}

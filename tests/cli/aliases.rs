//! Input accepts the standard term wherever a format's original name is unusual, and both mean the same.

use crate::run_check_link::{cli, stdout_lines};
use conclave_formats::document::{DocumentError, parse_experiment, parse_scenario};
use conclave_learn::exercise::parse_exercise;

/// Expands every `<standard|original>` in a template, and returns the standard and the original text.
fn spellings(template: &str) -> [String; 2] {
    [0, 1].map(|choice| {
        let mut parts = template.split('<');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (pair, rest) = part.split_once('>').expect("a closing bracket");
            text += pair.split('|').nth(choice).expect("two spellings");
            text += rest;
        }
        text
    })
}

fn parse_valid<T>(parse: fn(&str) -> Result<T, Vec<DocumentError>>, text: &str) -> T {
    parse(text).unwrap_or_else(|errors| panic!("{text}: {errors:?}"))
}

fn single_error<T>(result: Result<T, Vec<DocumentError>>) -> DocumentError {
    let mut errors = result.err().expect("an error");
    assert_eq!(errors.len(), 1, "{errors:?}");
    errors.remove(0)
}

fn assert_same_scenario(template: &str) {
    let [standard, original] = spellings(template).map(|text| parse_valid(parse_scenario, &text));
    assert_eq!(standard, original, "{template}");
}

#[test]
fn scenario_fields_accept_both_spellings() {
    for template in [
        "{ algorithm: raft, <network|wires>: { loss: 1%, tail: { <probability|chance>: 2% } } }",
        "{ algorithm: raft, <network|wires>: { <tail_probability|tail_chance>: 2% } }",
        "{ algorithm: raft, initial: { 1: { <disk_stall_probability|disk_stall_chance>: 1%, disk_stall_time: 1s } } }",
        "{ algorithm: raft, without: [<no_step_down|cling_to_office>], faults: [<heal_link|mend>, <step_down|resign>] }",
        "{ algorithm: <kafka|appointed>, settings: { <heartbeat|beat>: 200ms } }",
        "{ algorithm: paxos, settings: { <timeout|window>: 600ms, <jitter|slack>: 100ms } }",
        "{ algorithm: bully, settings: { <timeout|silence>: 600ms } }",
        "{ algorithm: ring, settings: { <timeout|patience>: 2s }, initial: { 2: { <timeout|patience>: 1s } } }",
    ] {
        assert_same_scenario(template);
    }
}

#[test]
fn script_entries_accept_both_spellings() {
    for (algorithm, entry) in [
        ("raft", "when: <violation|broken promise>, crash: 1"),
        ("raft", "at: 1s, <heal|mend>: { from: 1, to: 2, one_way: true }"),
        ("raft", "at: 1s, <heal_link|mend>: { from: 1, to: 2 }"),
        ("raft", "at: 1s, <step_down|resign>: leader"),
        ("raft", "at: 1s, slow_disk: 1, <stall_probability|stall_chance>: 5%"),
        ("raft", "at: 1s, tune: { <network.loss|wires.loss>: 5%, <network.tail_probability|wires.tail_chance>: 1% }"),
        ("ring", "at: 1s, tune: { <timeout|patience>: 2s }, of: 2"),
        ("raft", "at: 1s, drop: { kind: <RequestVote|vote_request> }"),
        ("raft", "at: 1s, drop: { kind: <RequestVoteReply|vote> }"),
        ("raft", "at: 1s, drop: { kind: <PreVote|pre_vote_request> }"),
        ("raft", "at: 1s, drop: { kind: <PreVoteReply|pre_vote> }"),
        ("raft", "at: 1s, drop: { kind: <AppendEntries|append> }"),
        ("raft", "at: 1s, drop: { kind: <TimeoutNow|timeout_now> }"),
        ("zab", "at: 1s, drop: { kind: <NEWLEADER|new_leader> }"),
        ("kafka", "at: 1s, drop: { kind: <AlterPartition|alter_isr> }"),
    ] {
        assert_same_scenario(&format!("{{ algorithm: {algorithm}, script: [{{ {entry} }}] }}"));
    }
}

#[test]
fn an_alias_applies_only_to_algorithms_that_have_the_setting() {
    assert_eq!(single_error(parse_scenario("{ algorithm: raft, settings: { timeout: 1s } }")).path, "settings.timeout");
    assert_eq!(single_error(parse_scenario("{ algorithm: raft, settings: { beat: 50ms } }")).path, "settings.beat");
}

#[test]
fn traces_keep_the_original_names() {
    let scenario =
        "{ algorithm: kafka, script: [{ at: 1s, tune: { network.loss: 1% } }, { at: 2s, step_down: leader }] }";
    let trace = stdout_lines(&cli(&["run", "-", "--events", "--until", "3s"], scenario)).concat();
    assert!(["\"appointed\"", "\"wires.loss\"", "\"resign\""].iter().all(|name| trace.contains(name)));
}

#[test]
fn errors_use_the_spelling_in_the_file() {
    let paths = spellings("{ algorithm: raft, <network|wires>: { tail: { <probability|chance>: 200% } } }")
        .map(|text| single_error(parse_scenario(&text)).path);
    assert_eq!(paths, ["network.tail.probability", "wires.tail.chance"]);
    assert!(single_error(parse_scenario("{ algorithm: raft, netwrok: {} }")).message.contains("\"network\""));
}

#[test]
fn giving_both_spellings_is_an_error_that_names_them() {
    let assert_conflict = |error: DocumentError, names: [&str; 2]| {
        assert!(names.iter().all(|name| error.message.contains(&format!("\"{name}\""))), "{error}");
    };
    for (fields, names) in [
        ("network: { loss: 1% }, wires: { loss: 2% }", ["network", "wires"]),
        ("network: { tail: { chance: 1%, probability: 2% } }", ["chance", "probability"]),
        ("settings: { timeout: 1s, patience: 2s }", ["timeout", "patience"]),
        ("initial: { 1: { timeout: 1s, patience: 2s } }", ["timeout", "patience"]),
        ("script: [{ at: 1s, tune: { network.loss: 1%, wires.loss: 2% } }]", ["network.loss", "wires.loss"]),
        (
            "script: [{ at: 1s, slow_disk: 1, stall_chance: 1%, stall_probability: 2% }]",
            ["stall_chance", "stall_probability"],
        ),
    ] {
        assert_conflict(single_error(parse_scenario(&format!("{{ algorithm: ring, {fields} }}"))), names);
    }
    let experiment = "{ base: { algorithm: raft }, points: [{ name: a, set: { network.loss: 1%, wires.loss: 2% } }] }";
    assert_conflict(single_error(parse_experiment(experiment)), ["network.loss", "wires.loss"]);
    let exercise = "{ base: { algorithm: raft }, goal: violation, allow: { step_down: 1, resign: 2 } }";
    assert_conflict(single_error(parse_exercise(exercise)), ["step_down", "resign"]);
}

#[test]
fn experiment_paths_work_with_either_spelling_in_the_base() {
    let mut outputs = Vec::new();
    for base in spellings("<network|wires>: { loss: 50% }") {
        let rest = "vary: { <network|wires>.loss: [0%, 10%] }, metrics: [<terms|reigns>, messages], \
                    messages: [<RequestVote|vote_request>], trials: 3";
        for rest in spellings(rest) {
            let experiment = format!("{{ base: {{ algorithm: raft, {base} }}, {rest} }}");
            outputs.push(stdout_lines(&cli(&["lab", "-", "--csv"], &experiment)));
        }
    }
    assert_eq!(outputs[0][0], "seed,series,point,reigns,messages");
    assert!(outputs.iter().all(|output| *output == outputs[0]), "{outputs:?}");
}

#[test]
fn exercises_accept_both_spellings() {
    let template = "{ base: { algorithm: ring }, \
        allow: [<heal_link|mend>, <step_down|resign>, <network.loss|wires.loss>, <timeout|patience>], \
        goal: [never <violation|broken promise>, <unnecessary leader change|deposed for nothing>, \
               <no unnecessary leader change|nobody deposed for nothing>] }";
    let [standard, original] = spellings(template).map(|text| parse_valid(parse_exercise, &text).to_json());
    assert_eq!(standard, original);
}

#[test]
fn goals_refer_to_summary_fields_by_their_standard_names() {
    for (goal, is_met) in [
        ("violations = 0", true),
        ("violations >= 1", false),
        ("nodes[0].term >= 1", true),
        ("nodes[0].term = 0", false),
    ] {
        let exercise = parse_valid(parse_exercise, &format!("{{ base: {{ algorithm: zab }}, goal: \"{goal}\" }}"));
        assert_eq!(exercise.evaluate(&exercise.baseline_run(1)).is_ok(), is_met, "{goal}");
    }
}

#[test]
fn search_accepts_violation() {
    let [standard, original] = spellings("<violation|broken promise>").map(|goal| {
        stdout_lines(&cli(&["search", "-", "--for", &goal, "--without", "plurality"], "{ title: t, algorithm: raft }"))
    });
    assert_eq!(standard, original);
}

#[test]
fn traces_accept_both_spellings() {
    let template = r#"{"at_us":0,"kind":<"voted"|"told","tale":"voted">,"node":2,"peer":"1","<term|reign>":7}
{"at_us":10,"kind":"became","node":1,"role":"leader","<term|reign>":7,"<own_term|own_reign>":true}
{"at_us":20,"kind":<"committed"|"told","tale":"committed">,"node":1,"numbers":[4,7,"x=1"]}
"#;
    let [standard, original] = spellings(template).map(|trace| {
        // Citations quote the lines as they are spelled.
        let unquote = |output: String| {
            trace
                .lines()
                .fold(output, |output, line| output.replace(&serde_json::Value::from(line).to_string(), "null"))
        };
        stdout_lines(&cli(&["log", "-", "--events"], &trace)).into_iter().map(unquote).collect::<Vec<_>>()
    });
    assert_eq!(standard, original);
    assert!(standard.iter().any(|line| line.contains("\"reign\":7")), "{standard:?}");
}

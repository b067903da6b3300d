//! Generates the JSON Schema for scenario files from the tables that the parser reads them with.
//!
//! The schema checks names and types. Checks that depend on several fields, such as whether a node exists, are left to
//! the parser. It uses draft 7, which editors support best. Like the command line, it is in English only.

mod actions;
mod algorithms;
mod figure;
mod labels;
mod messages;
mod values;

use super::from_json::field_names;
use super::scenario::network_links::{ENDPOINT_FIELDS, LINK_CONFIG_FIELDS};
use super::scenario::{MAX_SCRIPT_ENTRIES, TAIL_FIELDS, standard_name};
use super::schema::ScenarioDocument;
use super::{aliases, setting_scopes};
use conclave_engine::protocols::STANDBY_PRESET;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::faults::descriptions::ACTIONS;
use conclave_engine::sim::{AppConfig, MAX_NODE_ID, MAX_NODES, NetworkConfig, SettingScope, Settings, field_by_id};
use conclave_text::Words;
use serde_json::{Map, Value, json};
use values::{Object, described, names, nullable, reference, setting};

/// The JSON Schema for scenario files, as formatted JSON with a trailing newline.
pub fn scenario_schema() -> String {
    let mut definitions = Map::new();
    values::define_types(&mut definitions);
    labels::define_types(&mut definitions);
    define_environment(&mut definitions);
    actions::define_entries(&mut definitions);
    let mut conditions: Vec<Value> =
        all_algorithms().map(|algorithm| algorithms::define(algorithm, &mut definitions)).collect();
    conditions.push(labels::reject_undefined_names(&link(), &mut definitions));
    let mut root = Object::default();
    root.add(
        "$schema",
        json!({ "type": "string", "description": "The location of this schema. Conclave ignores it." }),
    );
    for &name in field_names::<ScenarioDocument>() {
        root.add(name, top_level_field(name));
    }
    let mut schema = root.require(&["algorithm"]);
    schema["$schema"] = "http://json-schema.org/draft-07/schema#".into();
    schema["title"] = "Conclave scenario".into();
    schema["description"] = "A cluster and the faults to inject into it.".into();
    schema["allOf"] = conditions.into();
    schema["definitions"] = definitions.into();
    format!("{schema:#}\n")
}

/// The built-in algorithms, and a placeholder for any custom one.
fn all_algorithms() -> impl Iterator<Item = Algorithm> + Clone {
    Algorithm::all().chain([Algorithm::with_code("")])
}

/// The schema of a top-level field, as far as it is the same for all algorithms. Optional fields may be left empty.
fn top_level_field(name: &str) -> Value {
    let list = |items: Value| json!({ "type": "array", "items": items });
    let (description, schema) = match name {
        "algorithm" => {
            let older = Algorithm::all().flat_map(algorithms::spellings);
            return described(
                "The algorithm (required): `raft`, `paxos`, `zab`, `bully`, `zookeeper` (the client recipe), `lease`, `kafka`, `ring` or `custom`. `standby` is short for `bully` with the naive standby's preset.",
                names(all_algorithms().map(standard_name).chain([STANDBY_PRESET]), older),
            );
        }
        "title" => ("The scenario's name.", json!({ "type": "string" })),
        "about" => ("A short description of the scenario.", json!({ "type": "string" })),
        "nodes" => (
            "The number of nodes, or a list of their names. The default is 5, 2 for the standby, or the number of `ids`.",
            labels::nodes_field(),
        ),
        "ids" => (
            "For `ring` and `bully`, a distinct ID for each node, in node order. The highest ID wins. The default is 1, 2, 3 and so on.",
            json!({
                "type": "array",
                "items": { "type": "integer", "minimum": 0, "maximum": MAX_NODE_ID },
                "minItems": 1,
                "maxItems": MAX_NODES,
                "uniqueItems": true,
            }),
        ),
        "names" => ("Names for the store, the coordination service and the app.", labels::names_field()),
        "regions" => ("The nodes in each region, such as a data center.", labels::regions_field()),
        "seed" => (
            "The random seed, 1 by default. The same scenario and seed always give the same run.",
            json!({ "type": "integer", "minimum": 0 }),
        ),
        "first_leader" => (
            "The node that wins the first election. Conclave picks the lowest seed that makes it win. Experiments don't support this field.",
            reference("process"),
        ),
        "until" => (
            "When figures, GIFs and `run` end (10 s by default for `run`). The CLI's links and still images show this moment.",
            reference("duration"),
        ),
        "settings" => (
            "A `preset`, and the settings that differ from it. The default is the algorithm's first preset.",
            json!({ "type": "object" }),
        ),
        "without" => (
            "The rules to disable, by name (`no_log_check`) or number (`R-5`).",
            json!({ "type": ["array", "string"] }),
        ),
        "wires" => (
            "`latency` (10 to 20 ms by default), `loss` and `duplicate` for all links, and the `disk` write latency. `tail` adds latency spikes, with a `probability` and a `latency`. `transport` is `tcp`, which resends lost packets, or `datagram`. By default, it follows the preset.",
            reference("network"),
        ),
        "pauses" => (
            "Random process pauses on every node, each of the given `length`. The interval between them is uniform between 0 and twice `every`.",
            reference("pauses"),
        ),
        "work" => (
            "The leader's workload on the store. `job` is `none`, `database`, `scheduler`, `partition`, `invoices` or `payments`. A job starts every `pace` (100 ms), and the leader works for `takes` (5 ms) before each write. `raise_fence` makes a new leader register its token before it reads.",
            reference("work"),
        ),
        "store" => (
            "How the store handles fencing tokens: `fencing` (`auto` by default) and `grants_tokens`.",
            reference("store"),
        ),
        "app" => (
            "A client that writes steadily, finds the leader, times out and retries. `true` uses the defaults, and `kafka` those of Kafka's producer.",
            app(),
        ),
        "links" => (
            "Links that differ from `network`. Each has `from` and `to`, and can have `latency`, `loss` and `one_way`.",
            list(link()),
        ),
        "initial" => ("The initial state of individual nodes, by number, name or region.", json!({ "type": "object" })),
        "faults" => {
            let ids = || ACTIONS.iter().map(|action| action.fault.id());
            (
                "The actions that a counterexample search may use. The default is all but `wipe`.",
                list(names(ids().map(aliases::standard), ids())),
            )
        }
        "script" => {
            let mut script = list(reference("entry"));
            script["maxItems"] = MAX_SCRIPT_ENTRIES.into();
            ("The actions to run and the captions to show. Each entry has one trigger.", script)
        }
        "figure" => ("Shows the run as a figure: the stage alone, with captions.", figure::figure_field()),
        "interventions" => (
            "The actions that a user took, each with its time (`at`). `after_steps` counts the simulation steps that had already run at that instant.",
            list(reference("intervention")),
        ),
        "code" => ("The JavaScript source of a custom algorithm.", json!({ "type": "string" })),
        "code_file" => (
            "The JavaScript file of a custom algorithm, relative to this file. Only the CLI reads it.",
            json!({ "type": "string" }),
        ),
        _ => unreachable!("the scenario field {name} needs a schema"),
    };
    described(description, nullable(schema))
}

fn app() -> Value {
    let descriptions = [
        "The time between new requests, 250 ms by default.",
        "How long an attempt waits for its response, 1 s by default.",
        "How often a request is sent again, 2 by default.",
        "The wait before a retry, 100 ms by default.",
        "Whether the cluster recognizes a retry by its ID, and applies it only once.",
        "The wait doubles with each retry up to this. By default, it stays the same.",
        "How long the app keeps trying a request in all. By default, only `retries` limits that.",
        "For Kafka with `acks_all`, whether the leader keeps a retry's second copy out of its log.",
        "For Kafka, how often the producer asks for the leader even without an error. By default, it never does.",
        "For Patroni, the time between the proxy's health checks, 3 s by default.",
        "For Patroni, how many checks in a row a node must pass to get traffic, 2 by default.",
        "For Patroni, how many checks in a row a node must fail to lose traffic, 3 by default.",
    ];
    let preset = json!({ "enum": AppConfig::PRESETS.iter().map(|(name, _)| name).collect::<Vec<_>>() });
    let mut group = Object::default();
    group.add(
        "preset",
        described(
            "The values to start from. `kafka` has those of Kafka's producer, and is the default in Kafka.",
            preset.clone(),
        ),
    );
    for (field, description) in AppConfig::FIELDS.iter().zip(descriptions) {
        let mut schema = setting(field, &Words::for_algorithm(""));
        schema["description"] = description.into();
        group.add(field.id, schema);
    }
    json!({ "anyOf": [group.finish(), { "type": "boolean" }, preset] })
}

/// The schema of an item of `links`.
fn link() -> Value {
    actions::nested_object(&[ENDPOINT_FIELDS, LINK_CONFIG_FIELDS].concat(), "process")
}

/// Defines the groups of settings that don't depend on the algorithm: `network`, `pauses`, `work` and `store`.
fn define_environment(definitions: &mut Map<String, Value>) {
    let words = Words::for_algorithm("");
    for (scope, prefix, fields) in setting_scopes(Algorithm::first()) {
        let Some(name) = prefix.strip_suffix('.') else { continue };
        let mut group = Object::default();
        fields.iter().for_each(|field| group.add(field.id, setting(field, &words)));
        if scope == SettingScope::Network {
            let mut tail = Object::default();
            for (name, id) in TAIL_FIELDS {
                field_by_id(NetworkConfig::FIELDS, id).inspect(|field| tail.add(name, setting(field, &words)));
            }
            group.add("tail", described("Occasional latency spikes.", tail.finish()));
        }
        definitions.insert(aliases::standard(name).into(), group.finish());
    }
}

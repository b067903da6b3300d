//! Prints a run's timing in full, so that a student can work through the run by hand.

use crate::figure::Figure;
use crate::prediction::NodeTable;
use conclave_engine::sim::{
    DISABLED_RULES_KEY, Field, NetworkConfig, NetworkTransport, ProcessId, Settings, Simulation, Value, field_by_id,
};
use conclave_formats::timeout_field;
use conclave_render::picture::{CustomTiming, Delay};
use conclave_text::{Names, Words, format_exact_range, format_list, format_setting, t};

/// The switches that change who can win an election, and are stated if they are on.
const ELECTION_SWITCHES: [&str; 2] = ["pre_vote", "check_quorum"];

/// A setting's value without rounding.
fn format_exactly(words: &Words, field: &Field, value: Value) -> String {
    match value {
        Value::Duration(time) => format_exact_range((time, time)),
        Value::Range(low, high) => format_exact_range((low, high)),
        _ => format_setting(words, Some(field), value),
    }
}

fn is_nonzero_time(value: Value) -> bool {
    matches!(value, Value::Duration(1..) | Value::Range(_, 1..))
}

fn node_values(sim: &dyn Simulation, field: &Field) -> Vec<Value> {
    sim.topology().nodes().map(|node| sim.setting(node, field.key)).collect()
}

/// The network settings other than the delay that affect this run.
fn network_settings(sim: &dyn Simulation) -> impl Iterator<Item = (&'static Field, Value)> {
    let mut config = sim.network().config;
    if config.is_tcp() {
        config.transport = NetworkTransport::Tcp;
    }
    NetworkConfig::FIELDS.iter().map(move |field| (field, config.value(field.key))).filter(move |&(field, value)| {
        match field.id {
            "latency" => false,
            "transport" => config.is_tcp(),
            "tail_latency" => config.tail_probability > 0,
            _ => is_nonzero_time(value) || matches!(value, Value::Probability(1..)),
        }
    })
}

/// The names of the settings whose values are drawn at random in this run.
pub(crate) fn random_settings(words: &Words, sim: &dyn Simulation) -> Vec<String> {
    let is_random = |value: &Value| matches!(*value, Value::Range(low, high) if low != high);
    let protocol = sim.setting_fields().iter().filter(|field| {
        // Paxos adds a random part of its `slack` to each timeout.
        let is_jitter = |value: &Value| field.id == "slack" && is_nonzero_time(*value);
        node_values(sim, field).iter().any(|value| is_random(value) || is_jitter(value))
    });
    let network = network_settings(sim).filter(|(_, value)| is_random(value) || matches!(value, Value::Probability(_)));
    let has_random_delay = link_delays(sim).iter().any(|&(.., (low, high))| low != high);
    let latency = field_by_id(NetworkConfig::FIELDS, "latency").filter(|_| has_random_delay);
    let fields = protocol.chain(latency).chain(network.map(|(field, _)| field));
    fields.map(|field| words.name("setting", field.id)).collect()
}

/// The delay of each directed link between the nodes and servers.
fn link_delays(sim: &dyn Simulation) -> Vec<(ProcessId, ProcessId, Delay)> {
    let mut links = Vec::new();
    for from in sim.topology().processes() {
        let others = sim.topology().processes().filter(|&to| to != from);
        links.extend(others.map(|to| (from, to, sim.network().latency(from, to))));
    }
    links
}

impl Figure {
    /// Adds every timeout, interval and delay of the run in `sim`.
    pub(crate) fn add_timing(&mut self, words: &Words, sim: &dyn Simulation) {
        let names = Names::from_sim(sim);
        let fact = |field: &Field, value| {
            t!(
                "predict-fact-value",
                name = words.name("setting", field.id),
                value = format_exactly(words, field, value)
            )
        };
        for field in sim.setting_fields().iter().filter(|field| field.key != DISABLED_RULES_KEY) {
            let values = node_values(sim, field);
            if values.iter().any(|value| *value != values[0]) {
                let cells = values.iter().map(|&value| format_exactly(words, field, value));
                self.table.add_column(words.name("setting", field.id), cells);
            } else if is_nonzero_time(values[0])
                || ELECTION_SWITCHES.contains(&field.id) && values[0] == Value::Bool(true)
                || timeout_field(sim.setting_fields()).is_some_and(|timeout| timeout.key == field.key)
            {
                self.facts.push(fact(field, values[0]));
            }
        }
        self.facts.extend(network_settings(sim).map(|(field, value)| fact(field, value)));
        for node in sim.topology().nodes() {
            let latency = sim.node(node).disk().config.latency;
            let fact = |range| t!("homework-fact-disk", node = names.of(node), time = format_exact_range(range));
            self.facts.extend(latency.map(fact));
        }
        for region in &sim.labels().regions {
            let nodes: Vec<String> = region.nodes.nodes().map(|node| names.of(node)).collect();
            self.facts.push(t!("predict-fact-value", name = region.name, value = format_list(&nodes)));
        }
        self.delays = delay_table(sim, &names);
    }
}

/// One row for each distinct delay, with the links that have it. `None` if there is no link.
fn delay_table(sim: &dyn Simulation, names: &Names) -> Option<NodeTable> {
    let regions = &sim.labels().regions;
    let all = link_delays(sim);
    let timing = CustomTiming::from_sim(sim);
    let region_of = |process| regions.iter().find(|region| region.nodes.contains(process));
    let mut groups: Vec<(Delay, Vec<String>)> = Vec::new();
    for &(from, to, delay) in &timing.delays {
        let is_one_way = timing.delay(to, from) != delay;
        // Two regions stand for their nodes if all the links between them are alike.
        let is_alike = |&(a, b, other): &(ProcessId, ProcessId, Delay)| {
            (region_of(a), region_of(b)) != (region_of(from), region_of(to))
                || other == delay && timing.delay(b, a) == timing.delay(to, from)
        };
        let ends = match region_of(from).zip(region_of(to)).filter(|_| all.iter().all(is_alike)) {
            Some((from, to)) => [from.name.clone(), to.name.clone()],
            None => [names.of(from), names.of(to)],
        };
        let describe = |from: &str, to: &str| match is_one_way {
            true => t!("homework-link-one-way", from, to),
            false if from == to => t!("homework-link-within", region = from),
            false => t!("homework-link", from, to),
        };
        let index = groups.iter().position(|group| group.0 == delay).unwrap_or_else(|| {
            groups.push((delay, Vec::new()));
            groups.len() - 1
        });
        let (link, links) = (describe(&ends[0], &ends[1]), &mut groups[index].1);
        if !links.contains(&link) && (is_one_way || !links.contains(&describe(&ends[1], &ends[0]))) {
            links.push(link);
        }
    }
    if timing.delays.len() < all.len() {
        let others = if groups.is_empty() { t!("homework-all-links") } else { t!("homework-other-links") };
        groups.push((timing.default_delay, vec![others.to_owned()]));
    }
    let rows: Vec<_> =
        groups.into_iter().map(|(delay, links)| vec![links.join(", "), format_exact_range(delay)]).collect();
    let headers = vec![t!("homework-column-link").to_owned(), t!("homework-column-delay").to_owned()];
    (!rows.is_empty()).then_some(NodeTable { headers, rows })
}

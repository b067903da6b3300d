//! The form in which a user describes a cluster: its names, IDs, logs, regions, link delays and timeouts.
//!
//! The form keeps what was typed, valid or not. `build` turns it into a setup, or lists its problems.

mod build;
mod delays;
mod ids;
mod logs;
mod patroni;
mod saved;
mod service;

use crate::timeout_setting::timeout_field;
use crate::{Setup, parse_setting_input};
use conclave_engine::scenarios::{Layout, Scenario};
use conclave_engine::sim::{
    Field, Job, MILLISECOND, Micros, NetworkConfig, NodeSet, ProcessId, Settings, Topology, Value, field_by_id,
};
use conclave_text::{Words, t};
use saved::{SavedProcess, read_setting_id};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

pub use build::FormProblem;
pub use patroni::{PATRONI_MODES, PATRONI_NODE_SETTINGS};

const HEARTBEAT_SETTINGS: [&str; 2] = ["heartbeat", "beat"];

type SettingId = &'static str;

/// A field of the form. Regions are identified by their index. Session storage holds the variants' names.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum FormInput {
    /// The name of a node or of the store.
    Name(#[serde(with = "SavedProcess")] ProcessId),
    Id(#[serde(with = "SavedProcess")] ProcessId),
    /// The terms of the entries that a node starts with.
    Log(#[serde(with = "SavedProcess")] ProcessId),
    ServiceName,
    RegionName(usize),
    /// The number of the service's members in a region.
    ServiceMembers(usize),
    /// The setting with this ID, for all nodes.
    Setting(#[serde(deserialize_with = "read_setting_id")] SettingId),
    NodeSetting(#[serde(with = "SavedProcess")] ProcessId, #[serde(deserialize_with = "read_setting_id")] SettingId),
    /// The timeout of every node that doesn't have its own.
    Timeout,
    NodeTimeout(#[serde(with = "SavedProcess")] ProcessId),
    Heartbeat,
    /// Whether messages travel over TCP.
    Tcp,
    /// The one-way delay of every link that no other field covers.
    DefaultDelay,
    /// The one-way delay between two nodes in the same region.
    LocalDelay,
    /// The one-way delay between two regions, lower index first.
    RegionDelay(usize, usize),
    /// Twice the `RegionDelay`. Typing in either field updates the other.
    RoundTrip(usize, usize),
    /// The one-way delay in both directions of a link, lower ID first.
    Link(#[serde(with = "SavedProcess")] ProcessId, #[serde(with = "SavedProcess")] ProcessId),
    /// The delay in one direction of a link whose directions differ.
    DirectedLink(#[serde(with = "SavedProcess")] ProcessId, #[serde(with = "SavedProcess")] ProcessId),
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
struct Entry {
    text: String,
    /// `None` for a name, an ID or a log, and for text that is empty or invalid.
    value: Option<Value>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClusterForm {
    /// Supplies everything that the form has no field for.
    base: Setup,
    entries: BTreeMap<FormInput, Entry>,
    /// The nodes of each region. Unlike in a scenario, a region may be empty.
    regions: Vec<NodeSet>,
}

impl ClusterForm {
    pub fn new(setup: &Setup) -> ClusterForm {
        let mut form = ClusterForm { base: setup.clone(), entries: BTreeMap::new(), regions: Vec::new() };
        let (scenario, labels) = (&setup.scenario, &setup.scenario.labels);
        for (node, name) in scenario.topology().nodes().zip(&labels.nodes) {
            form.set(FormInput::Name(node), if *name == node.to_string() { "" } else { name });
        }
        form.set(FormInput::Name(ProcessId::Store), labels.store.as_deref().unwrap_or_default());
        form.set(FormInput::ServiceName, labels.service.as_deref().unwrap_or_default());
        for input in [FormInput::Timeout, FormInput::Heartbeat, FormInput::DefaultDelay] {
            form.set_value(input, form.inherited(input));
        }
        for initial in &scenario.initial {
            let key = form.field(FormInput::Timeout).map(|field| field.key);
            let own = initial.settings.iter().rfind(|setting| Some(setting.0) == key);
            form.set_value(FormInput::NodeTimeout(initial.process), own.map(|setting| setting.1));
        }
        form.read_regions_and_delays(scenario);
        form.read_patroni_settings();
        form.read_ids(&labels.ids);
        form.read_logs();
        form
    }

    pub fn topology(&self) -> Topology {
        self.base.scenario.topology()
    }

    pub fn text(&self, input: FormInput) -> &str {
        self.entries.get(&input).map_or("", |entry| &entry.text)
    }

    /// What applies while a field is empty.
    pub fn placeholder(&self, input: FormInput) -> String {
        match input {
            FormInput::Name(process) if process.is_node() => process.to_string(),
            FormInput::Id(node) => node.number().to_string(),
            FormInput::Log(_) => t!("cluster-log-empty").into(),
            _ => self.inherited(input).map(format_input).unwrap_or_default(),
        }
    }

    /// Records what the user has typed.
    pub fn set(&mut self, input: FormInput, text: &str) {
        let value = self.parse(input, text);
        self.entries.insert(input, Entry { text: text.into(), value });
        match input {
            FormInput::RegionDelay(a, b) => self.set_value(FormInput::RoundTrip(a, b), value.map(delays::double)),
            FormInput::RoundTrip(a, b) => self.set_value(FormInput::RegionDelay(a, b), value.map(delays::halve)),
            _ => {}
        }
    }

    fn parse(&self, input: FormInput, text: &str) -> Option<Value> {
        let field = self.field(input)?;
        parse_setting_input(field.kind, text).filter(|&value| field.accepts_input(value))
    }

    /// The setting whose values a field takes. `None` for a name, or if the algorithm has no such setting.
    pub fn field(&self, input: FormInput) -> Option<&'static Field> {
        let find = |ids: &[&str]| ids.iter().find_map(|id| field_by_id(self.base.algorithm().fields(), id));
        match input {
            FormInput::Name(_)
            | FormInput::ServiceName
            | FormInput::RegionName(_)
            | FormInput::Id(_)
            | FormInput::Tcp
            | FormInput::Log(_) => None,
            FormInput::NodeTimeout(_) if self.shared_timeout_reason().is_some() || self.is_patroni() => None,
            FormInput::ServiceMembers(_) => (self.topology().servers > 0).then_some(&service::MEMBER_COUNT),
            FormInput::Setting(id) | FormInput::NodeSetting(_, id) => find(&[id]),
            FormInput::Timeout | FormInput::NodeTimeout(_) => timeout_field(self.base.algorithm().fields()),
            FormInput::Heartbeat => find(&HEARTBEAT_SETTINGS),
            _ => field_by_id(NetworkConfig::FIELDS, "latency"),
        }
    }

    /// Says why the nodes can't have timeouts of their own, if they can't.
    pub fn shared_timeout_reason(&self) -> Option<&'static str> {
        Words::for_algorithm(self.base.algorithm().id()).find("algorithm.shared_timeout")
    }

    /// The name to show for a process.
    pub fn name(&self, process: ProcessId) -> String {
        let (service, servers) = (self.text(FormInput::ServiceName).trim(), self.topology().servers);
        match (process, self.text(FormInput::Name(process)).trim()) {
            (ProcessId::Server(number), _) if !service.is_empty() && servers > 1 => format!("{service}-{number}"),
            (ProcessId::Server(_), _) if !service.is_empty() => service.into(),
            (ProcessId::Store, "") => t!("cluster-store").into(),
            (_, "") => process.to_string(),
            (_, name) => name.into(),
        }
    }

    /// The field of every link. The store's links count only if leaders write to it.
    pub fn link_inputs(&self) -> Vec<FormInput> {
        let has_store = self.base.scenario.workload.job != Job::None;
        let is_used = |&(a, b): &(ProcessId, ProcessId)| b != ProcessId::Store || has_store && a.is_node();
        let inputs = |(a, b)| match self.entries.contains_key(&FormInput::DirectedLink(a, b)) {
            true => vec![FormInput::DirectedLink(a, b), FormInput::DirectedLink(b, a)],
            false => vec![FormInput::Link(a, b)],
        };
        self.links().into_iter().filter(is_used).flat_map(inputs).collect()
    }

    pub fn region_count(&self) -> usize {
        self.regions.len()
    }

    pub fn has_nodes(&self, region: usize) -> bool {
        self.regions.get(region).is_some_and(|nodes| !nodes.is_empty())
    }

    pub fn region_of(&self, process: ProcessId) -> Option<usize> {
        self.regions.iter().position(|nodes| process.is_node() && nodes.contains(process))
    }

    pub fn move_node(&mut self, node: ProcessId, region: Option<usize>) {
        for (index, nodes) in self.regions.iter_mut().enumerate() {
            *nodes = if Some(index) == region { *nodes | node.into() } else { *nodes - node.into() };
        }
    }

    /// Adds an empty region. The first region gets all nodes instead.
    pub fn add_region(&mut self) {
        let index = self.regions.len();
        self.regions.push(NodeSet::up_to(if index == 0 { self.topology().nodes } else { 0 }));
        self.set(FormInput::RegionName(index), &format!("region-{}", index + 1));
        self.set_value(FormInput::ServiceMembers(index), None);
    }

    /// The layout that places the nodes as they are now, whatever the names and delays.
    pub fn layout(&self) -> Option<Layout> {
        let fit = |layout| {
            let placed = self.placed(layout).filter(|placed| members(placed) == self.regions)?;
            // Five nodes split the same way in two of the layouts, so the names decide.
            let names = placed.labels.regions.iter().enumerate();
            Some((
                names.filter(|(index, region)| region.name == self.text(FormInput::RegionName(*index))).count(),
                layout,
            ))
        };
        Layout::ALL.into_iter().filter_map(fit).max_by_key(|&(same_names, _)| same_names).map(|(_, layout)| layout)
    }

    /// Replaces the regions and link delays. Adds nodes if there are too few, and drops a script that acts on a region.
    pub fn set_layout(&mut self, layout: Layout) {
        let (scenario, nodes) = (&self.base.scenario, self.topology().nodes.max(layout.min_nodes(&self.base.scenario)));
        let without_regions = Scenario::new(scenario.algorithm);
        let pressed = scenario.button().into_iter().flat_map(|button| &button.actions);
        let mut actions = scenario.script.iter().map(|entry| &entry.action).chain(pressed);
        let acts_on_region = actions.any(|action| !without_regions.has_regions_of(action));
        if nodes > scenario.nodes || acts_on_region {
            self.resize(nodes);
        }
        if let Some(placed) = self.placed(layout) {
            self.read_regions_and_delays(&placed);
        }
    }

    /// Changes the number of nodes and drops the script. A layout keeps its proportions. Otherwise, each new node joins
    /// the smallest region.
    pub fn set_node_count(&mut self, count: u8) {
        let (layout, before) = (self.layout(), self.topology().nodes);
        self.resize(count);
        if let Some(placed) = layout.and_then(|layout| self.placed(layout)) {
            self.regions = members(&placed);
            return;
        }
        self.regions.iter_mut().for_each(|nodes| *nodes = *nodes & NodeSet::up_to(count));
        for node in self.topology().nodes().skip(before.into()) {
            let size =
                |&index: &usize| (!self.has_nodes(index) && self.member_count(index) > 0, self.regions[index].len());
            self.move_node(node, (0..self.regions.len()).min_by_key(size));
        }
    }

    fn resize(&mut self, count: u8) {
        let before = self.topology().nodes;
        self.clear_story_logs();
        self.base = self.base.clone().with_nodes(count);
        self.add_ids_after(before);
    }

    /// A plain cluster of this size in `layout`.
    fn placed(&self, layout: Layout) -> Option<Scenario> {
        layout.apply(&Scenario { nodes: self.topology().nodes, ..Scenario::new(self.base.algorithm()) })
    }

    fn value(&self, input: FormInput) -> Option<Value> {
        self.entries.get(&input)?.value
    }

    fn set_value(&mut self, input: FormInput, value: Option<Value>) {
        self.entries.insert(input, Entry { text: value.map(format_input).unwrap_or_default(), value });
    }

    fn effective(&self, input: FormInput) -> Option<Value> {
        self.value(input).or_else(|| self.inherited(input))
    }

    fn inherited(&self, input: FormInput) -> Option<Value> {
        let scenario = &self.base.scenario;
        match input {
            FormInput::Name(_)
            | FormInput::ServiceName
            | FormInput::RegionName(_)
            | FormInput::Id(_)
            | FormInput::Log(_) => None,
            FormInput::ServiceMembers(_) => Some(Value::Count(0)),
            FormInput::Timeout | FormInput::Heartbeat | FormInput::Setting(_) | FormInput::NodeSetting(..) => {
                scenario.setting(self.field(input)?.key)
            }
            FormInput::NodeTimeout(_) => self.effective(FormInput::Timeout),
            FormInput::Tcp => Some(Value::Bool(scenario.resolved_network().is_tcp())),
            FormInput::DefaultDelay => Some(Value::Range(scenario.network.latency.0, scenario.network.latency.1)),
            FormInput::LocalDelay | FormInput::RegionDelay(..) => self.effective(FormInput::DefaultDelay),
            FormInput::RoundTrip(..) => self.effective(FormInput::DefaultDelay).map(delays::double),
            FormInput::Link(a, b) | FormInput::DirectedLink(a, b) => {
                self.effective(self.region_input(a, b).unwrap_or(FormInput::DefaultDelay))
            }
        }
    }
}

fn members(scenario: &Scenario) -> Vec<NodeSet> {
    scenario.labels.regions.iter().map(|region| region.nodes).collect()
}

/// Formats a value without rounding, in a way that can be typed back in: `12.5 ms`, `150–300 ms`.
fn format_input(value: Value) -> String {
    let milliseconds = |time: Micros| {
        let text = format!("{}.{:03}", time / MILLISECOND, time % MILLISECOND);
        text.trim_end_matches('0').trim_end_matches('.').to_owned()
    };
    match value {
        Value::Range(low, high) if low < high => format!("{}–{} ms", milliseconds(low), milliseconds(high)),
        Value::Range(time, _) | Value::Duration(time) => format!("{} ms", milliseconds(time)),
        Value::Count(count) => count.to_string(),
        _ => String::new(),
    }
}

//! Checks the form and turns it into a setup.

use super::ids::id_warning;
use super::{ClusterForm, FormInput};
use crate::Setup;
use crate::initial_logs::log_matching_warnings;
use crate::name_rules::{LabelError, NameChecker, Owner};
use conclave_engine::scenarios::Scenario;
use conclave_engine::sim::{
    ClusterLabels, Fault, Field, FieldKind, NetworkTransport, ProcessId, Region, SettingScope, Target,
};
use conclave_text::{format_duration, t};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FormProblem {
    /// The field to correct.
    pub input: FormInput,
    pub message: String,
}

impl ClusterForm {
    /// The setup that the form describes. Empty regions are left out.
    ///
    /// # Errors
    /// Lists every field that is invalid.
    pub fn build(&self) -> Result<Setup, Vec<FormProblem>> {
        let (mut scenario, mut problems) = (self.base.scenario.clone(), self.invalid_values());
        scenario.labels = self.labels(&mut problems);
        self.write_delays(&mut scenario);
        if self.is_checked(FormInput::Tcp) != scenario.resolved_network().is_tcp() {
            scenario.network.transport = NetworkTransport::Preset;
        }
        match (self.is_checked(FormInput::Tcp), scenario.resolved_network().is_tcp()) {
            (true, false) => scenario.network.transport = NetworkTransport::Tcp,
            (false, true) => scenario.network.transport = NetworkTransport::Datagram,
            _ => {}
        }
        self.write_timeouts(&mut scenario);
        self.write_patroni_settings(&mut scenario);
        self.write_logs(&mut scenario, &mut problems);
        let button = scenario.figure.iter_mut().flat_map(|figure| &mut figure.button);
        let pressed = button.flat_map(|button| &mut button.actions);
        for action in scenario.script.iter_mut().map(|entry| &mut entry.action).chain(pressed) {
            self.follow_regions(action, &mut problems);
        }
        let builtin = self.base.builtin.filter(|_| scenario == self.base.scenario);
        if problems.is_empty() { Ok(Setup { scenario, builtin }) } else { Err(problems) }
    }

    /// The likely mistakes in `setup`, which `build` has returned, and what starting it would discard.
    pub fn warnings(&self, Setup { scenario, .. }: &Setup) -> Vec<String> {
        let loses_script = self.has_changed_logs() && !self.base.scenario.script.is_empty();
        let logs = log_matching_warnings(scenario).into_iter().map(|(_, warning)| format!("{warning}."));
        logs.chain(id_warning(scenario)).chain(loses_script.then(|| t!("cluster-log-removes-script").into())).collect()
    }

    fn invalid_values(&self) -> Vec<FormProblem> {
        let is_shown = |input| match input {
            FormInput::NodeTimeout(node) | FormInput::NodeSetting(node, _) => self.topology().contains(node),
            FormInput::ServiceMembers(region) => region < self.regions.len(),
            FormInput::Link(a, b) | FormInput::DirectedLink(a, b) => {
                self.topology().contains(a) && self.topology().contains(b)
            }
            FormInput::LocalDelay => !self.regions.is_empty(),
            _ => true,
        };
        let invalid = self.entries.iter().filter(|(_, entry)| entry.value.is_none() && !entry.text.trim().is_empty());
        let problem = |input| Some(FormProblem { input, message: describe_valid_values(self.field(input)?) });
        invalid.map(|(&input, _)| input).filter(|&input| is_shown(input)).filter_map(problem).collect()
    }

    fn labels(&self, problems: &mut Vec<FormProblem>) -> ClusterLabels {
        let members = self.service_members(problems);
        let used = (0..self.regions.len()).filter(|&index| self.has_nodes(index) || !members[index].is_empty());
        problems.extend(used.clone().filter(|&index| !self.has_nodes(index)).skip(1).map(|index| FormProblem {
            input: FormInput::ServiceMembers(index),
            message: sentence(&LabelError::SecondRegionWithoutNodes.to_string()),
        }));
        let mut checker = NameChecker::new(self.topology());
        let mut claim = |input: FormInput, owner: Owner| {
            let name = Some(self.text(input).trim()).filter(|name| !name.is_empty() || owner == Owner::Region)?;
            let error = checker.claim(name, owner).err();
            problems.extend(error.map(|error| FormProblem { input, message: sentence(&error.to_string()) }));
            Some(name.to_owned())
        };
        let nodes = || self.topology().nodes();
        let named = nodes().filter(|&node| {
            claim(FormInput::Name(node), Owner::Process(node)).is_some_and(|name| name != node.to_string())
        });
        let count = named.fold(0, |_, node| node.number());
        let store = claim(FormInput::Name(ProcessId::Store), Owner::Process(ProcessId::Store));
        let service = claim(FormInput::ServiceName, Owner::Service);
        let regions = used
            .filter_map(|index| {
                let name = claim(FormInput::RegionName(index), Owner::Region)?;
                Some(Region { name, nodes: self.regions[index], members: members[index] })
            })
            .collect();
        let nodes = nodes().take(count.into()).map(|node| self.name(node)).collect();
        ClusterLabels { nodes, ids: self.ids(problems), store, service, regions }
    }

    fn write_timeouts(&self, scenario: &mut Scenario) {
        for input in [FormInput::Timeout, FormInput::Heartbeat] {
            if let (Some(field), Some(value)) = (self.field(input), self.value(input))
                && scenario.setting(field.key) != Some(value)
            {
                scenario.apply_setting(SettingScope::Protocol, field.key, value);
            }
        }
        for node in self.topology().nodes() {
            let input = FormInput::NodeTimeout(node);
            if let Some(field) = self.field(input) {
                scenario.set_process_setting(node, field.key, self.value(input));
            }
        }
    }

    /// Keeps an action on a region aimed at that region, whichever nodes it now has.
    fn follow_regions(&self, action: &mut Fault, problems: &mut Vec<FormProblem>) {
        let mut follow = |target: Target| {
            let regions = &self.base.scenario.labels.regions;
            let Some(index) = regions.iter().position(|region| Target::Region(region.nodes) == target) else {
                return target;
            };
            let nodes = self.regions.get(index).copied().unwrap_or_default();
            let problem =
                FormProblem { input: FormInput::RegionName(index), message: t!("cluster-region-in-script").into() };
            problems.extend((nodes.is_empty() && self.member_count(index) == 0).then_some(problem));
            Target::Region(nodes)
        };
        if let Fault::CutLink { from, to, .. }
        | Fault::HealLink { from, to, .. }
        | Fault::ConfigureLink { from, to, .. } = action
        {
            (*from, *to) = (follow(*from), follow(*to));
        } else if let Fault::Partition(groups) = action {
            groups.iter_mut().flatten().for_each(|target| *target = follow(*target));
        } else if let Some(target @ Target::Region(_)) = action.target() {
            *action = action.with_target(follow(target));
        }
    }
}

/// Turns a message about a field of a file into a sentence.
fn sentence(message: &str) -> String {
    format!("{}.", conclave_text::sentence_case(message))
}

/// Says which values a field takes.
fn describe_valid_values(field: &Field) -> String {
    match field.kind {
        FieldKind::Range { low, high } => {
            t!("cluster-invalid-range", low = format_duration(low), high = format_duration(high))
        }
        FieldKind::Duration { low, high } => {
            t!("cluster-invalid-time", low = format_duration(low.max(field.min_nonzero)), high = format_duration(high))
        }
        FieldKind::Count { low, high } => t!("cluster-invalid-count", low, high),
        _ => String::new(),
    }
}

//! The headline's sentences about faults: cut links, restarts, step-downs and the duration of a failover.

use super::ClusterView;
use crate::formatting::{append_sentence, format_duration, format_list, format_nodes, printed_span};
use crate::step_down::describe_step_down;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Action, Fault, ProcessId, Status};

/// If more links than this are cut, the headline only counts them.
const MAX_NAMED_LINKS: usize = 3;

impl ClusterView<'_> {
    pub(super) fn fault_notes(&self) -> String {
        let mut text = self.describe_failover().unwrap_or_default();
        append_sentence(&mut text, &self.describe_restart().unwrap_or_default());
        append_sentence(&mut text, &self.network_notes());
        text
    }

    pub(super) fn network_notes(&self) -> String {
        let mut text = self.describe_cut_links().unwrap_or_default();
        append_sentence(&mut text, &self.describe_lost_service().unwrap_or_default());
        text
    }

    /// Why the last leader stepped down. This stays through the election that follows, until a fault after its result.
    pub(super) fn recent_step_down(&self) -> Option<String> {
        let step_down = self.sim.facts().step_downs().last()?;
        let (earlier, later) = self.sim.facts().tenures().split_at_checked(step_down.tenures)?;
        let has_successor = earlier.iter().any(|tenure| tenure.until.is_none_or(|until| until > step_down.at));
        if has_successor && self.sim.facts().last_fault_at() > step_down.at {
            return None;
        }
        let is_news = match later {
            [] => true,
            [next] => next.until.is_none() && self.sim.facts().last_fault_at() <= next.from,
            _ => false,
        };
        is_news.then(|| describe_step_down(self.words, self.sim, step_down))
    }

    /// The length of the outage in which the current leader replaced another. `None` after another fault.
    fn describe_failover(&self) -> Option<String> {
        let [.., old, new] = self.sim.facts().tenures()[..] else { return None };
        let [_, .., outage] = self.sim.facts().outage_periods().all() else { return None };
        let mut faults = self.sim.history().actions.iter().filter(|action| !action.fault.is_client_request());
        if old.process == new.process || new.until.is_some() || faults.any(|action| action.at >= new.from) {
            return None;
        }
        let until = outage.until.filter(|&until| (outage.from..=until).contains(&new.from))?;
        let time = format_duration(Some(printed_span(outage.from, until)).filter(|&time| time > 0)?);
        // A lease holder steps down some time after its fault, so the outage is only the last part of the failover.
        let began_late = self.sim.has_service() && self.sim.facts().last_fault_at() < outage.from;
        Some(if began_late { t!("headline-leaderless-gap", time) } else { t!("headline-failover", time) })
    }

    /// Names the servers and the store if they are down or paused.
    pub(super) fn describe_stopped_services(&self) -> String {
        let is_stopped = |&process: &ProcessId| !process.is_node() && self.status(process) != Status::Up;
        let names: Vec<String> = self.sim.topology().all().filter(is_stopped).map(name).collect();
        if names.is_empty() { String::new() } else { t!("headline-not-running", names = format_list(&names)) }
    }

    fn describe_restart(&self) -> Option<String> {
        let action = self.sim.history().actions.iter().rfind(|action| !action.fault.is_client_request())?;
        let node = action.target.filter(|_| matches!(action.fault, Fault::Restart(_)))?;
        let is_news = self.sim.facts().tenures().last().is_none_or(|tenure| tenure.from <= action.at);
        // The action has no effect on a node that isn't down.
        let has_started = self.sim.node(node).status_since() == action.at;
        (is_news && has_started && self.status(node) == Status::Up).then(|| t!("headline-restarted", node))
    }

    /// Names the cut links, apart from those around a partition, an isolated node or a region that is cut off.
    fn describe_cut_links(&self) -> Option<String> {
        let network = self.sim.network();
        if network.cut_count == 0 {
            return None;
        }
        let side = |process| network.groups.iter().position(|group| group.contains(&process));
        // A partition can be healed link by link, and the cuts that remain are then worth naming.
        let is_partitioned = |(a, b): (usize, usize)| {
            let is_cut_off =
                |&from: &ProcessId| network.groups[b].iter().all(|&to| !self.sim.network().is_linked(from, to));
            a != b && network.groups[a].iter().all(is_cut_off)
        };
        let is_isolated = |process: ProcessId| {
            let isolates = |action: &Action| matches!(action.fault, Fault::Isolate(_)) && action.applies_to(process);
            let is_cut = |&other: &ProcessId| network.is_cut(process, other);
            let last =
                self.sim.history().actions.iter().rfind(|action| isolates(action) || action.fault == Fault::Heal);
            let is_listed = network.isolated.iter().any(|&(other, _)| other == process);
            (is_listed || last.is_some_and(isolates)) && self.nodes.iter().any(is_cut)
        };
        let processes: Vec<ProcessId> = self.sim.topology().all().filter(|&process| !is_isolated(process)).collect();
        let mut links = Vec::new();
        for (index, &a) in processes.iter().enumerate() {
            let is_listed = |&&b: &&ProcessId| {
                let has_lost_service = self.sim.topology().servers == 1
                    && self.status(a) == Status::Up
                    && network.is_cut(a, b)
                    && network.is_cut(b, a);
                let is_implied = b == ProcessId::Server(1) && (has_lost_service || self.sim.node(a).is_stranded());
                !self.sim.network().is_linked(a, b) && !is_implied && !side(a).zip(side(b)).is_some_and(is_partitioned)
            };
            links.extend(processes[index + 1..].iter().filter(is_listed).map(|&b| (a, b)));
        }
        let (full, one_way): (Vec<_>, Vec<_>) =
            links.into_iter().partition(|&(a, b)| network.is_cut(a, b) && network.is_cut(b, a));
        let mut text = match full[..] {
            [] => String::new(),
            [(a, b)] => t!("headline-link-cut", a = name(a), b = name(b)),
            _ if full.len() > MAX_NAMED_LINKS => t!("headline-many-links-cut", count = full.len()),
            _ => {
                let names: Vec<String> = full.iter().map(|&(a, b)| format!("{}\u{2013}{}", name(a), name(b))).collect();
                t!("headline-links-cut", links = format_list(&names))
            }
        };
        let direction = |&(a, b): &(ProcessId, ProcessId)| {
            let (from, to) = if network.is_cut(a, b) { (a, b) } else { (b, a) };
            t!("headline-direction", from = name(from), to = name(to))
        };
        let count = one_way.len();
        if count > MAX_NAMED_LINKS {
            append_sentence(&mut text, &t!("headline-many-links-cut-one-way", count));
        } else if count > 0 {
            let directions = format_list(&one_way.iter().map(direction).collect::<Vec<_>>());
            append_sentence(&mut text, &t!("headline-link-cut-one-way", directions, count));
        }
        Some(text)
    }

    /// Names the running nodes that can reach no server of the coordination service.
    fn describe_lost_service(&self) -> Option<String> {
        let servers: Vec<ProcessId> = self.sim.topology().servers().collect();
        let is_cut_off = |&node: &ProcessId| {
            self.status(node) == Status::Up && servers.iter().all(|&server| !self.sim.network().is_linked(node, server))
        };
        let nodes: Vec<ProcessId> = self.nodes.iter().copied().filter(is_cut_off).collect();
        (!servers.is_empty() && !nodes.is_empty())
            .then(|| t!("headline-service-unreachable", nodes = format_nodes(&nodes), count = nodes.len()))
    }

    /// The running voters that still follow `leader` although its messages no longer reach them.
    pub(super) fn unreached_followers(&self, leader: ProcessId) -> Vec<ProcessId> {
        let is_unreached = |&node: &ProcessId| {
            let follows = self.status(node) == Status::Up && self.inspection(node).role_state.leader == Some(leader);
            // With a coordination service, the nodes don't talk to the leader.
            follows
                && !self.sim.has_service()
                && self.sim.members().may_vote(node)
                && self.sim.network().is_cut(leader, node)
        };
        self.live_nodes_with_role(Role::Follower).into_iter().filter(is_unreached).collect()
    }

    pub(super) fn describe_unreached_followers(&self, leader: ProcessId) -> String {
        match &self.unreached_followers(leader)[..] {
            [] => String::new(),
            // In a ring, only one node watches the leader.
            nodes if !self.sim.requires_majority() => {
                t!("headline-followers-cut-off", nodes = format_nodes(nodes), count = nodes.len())
            }
            nodes => t!("headline-followers-unreached", nodes = format_nodes(nodes), count = nodes.len()),
        }
    }
}

fn name(process: ProcessId) -> String {
    if process == ProcessId::Store { t!("headline-the-store").into() } else { process.to_string() }
}

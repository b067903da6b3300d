//! Remembers which fault stopped each process, cut each link and lost each message, whatever the history's capacity.

use super::Silence;
use super::injected_faults::{Faults, InjectedFault, injected};
use crate::sim::facts::Step;
use crate::sim::{
    Action, Fault, Flight, FlightState, LossReason, MessageSelector, Micros, NetworkConfig, Node, NodeSet, ProcessId,
    SettingScope, Simulation, Status, Target, Value,
};
use std::sync::Arc;

/// Past this many lost messages or recent faults, the older half is forgotten.
const MAX_REMEMBERED: usize = 128;

/// The latest time that a process was stopped or a link was cut.
#[derive(Clone, Debug)]
struct Break {
    from: Micros,
    until: Option<Micros>,
    is_pause: bool,
    /// `None` for a random pause.
    fault: Option<Arc<InjectedFault>>,
    repair: Option<Arc<InjectedFault>>,
}

/// Selects directed links. A process counts as the link to itself.
pub(super) type Links<'a> = &'a dyn Fn(ProcessId, ProcessId) -> bool;

/// Both directions of a link, and the processes at its ends.
pub(super) fn between(a: ProcessId, b: ProcessId) -> impl Fn(ProcessId, ProcessId) -> bool {
    move |from, to| [a, b].contains(&from) && [a, b].contains(&to)
}

/// Checkpoints share the lists until they change.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct FaultLog {
    /// One entry for each of the `pairs`.
    breaks: Arc<Vec<Option<Break>>>,
    /// The messages that were dropped or lost at random.
    losses: Arc<Vec<Flight>>,
    recent: Arc<Vec<Arc<InjectedFault>>>,
    /// The fault that the current step injected.
    pub(super) current: Option<Arc<InjectedFault>>,
}

fn pairs(sim: &dyn Simulation) -> impl Iterator<Item = (ProcessId, ProcessId)> + use<> {
    let topology = sim.topology();
    let count = topology.process_count();
    (0..count * count).map(move |index| (topology.process_at(index / count), topology.process_at(index % count)))
}

fn remember<T: Clone>(list: &mut Arc<Vec<T>>, item: T) {
    let list = Arc::make_mut(list);
    if list.len() == MAX_REMEMBERED {
        list.drain(..MAX_REMEMBERED / 2);
    }
    list.push(item);
}

impl FaultLog {
    pub(in crate::sim) fn record_loss(&mut self, flight: Flight) {
        remember(&mut self.losses, flight);
    }

    pub(super) fn update(&mut self, sim: &dyn Simulation, step: &Step) {
        self.current = injected(sim, step).map(Arc::new);
        match &self.current {
            Some(fault) if matches!(fault.action.fault, Fault::Deliver(_) | Fault::Hold(_) | Fault::Flush(_)) => return,
            Some(fault) => remember(&mut self.recent, fault.clone()),
            None if step.is_random_pause() || sim.network().config.tcp && sim.kernel().changes.role_states => {}
            None => return,
        }
        let breaks = Arc::make_mut(&mut self.breaks);
        breaks.resize(sim.topology().process_count().pow(2), None);
        for ((from, to), entry) in pairs(sim).zip(breaks) {
            let is_broken = if from == to { !sim.node(from).is_up() } else { sim.network().is_blocked(from, to) };
            let is_pause = from == to && sim.node(from).status() == Status::Paused;
            match entry.as_mut().filter(|known| known.until.is_none()) {
                Some(known) if !is_broken => {
                    known.until = Some(sim.now());
                    known.repair = known.repair.take().or(self.current.clone());
                }
                // The break outlasts its repair until TCP retransmits.
                Some(known) if from != to && !sim.network().is_severed(from, to) => {
                    known.repair = known.repair.take().or(self.current.clone());
                }
                Some(known) if known.is_pause == is_pause && known.repair.is_none() => {}
                _ if is_broken => {
                    *entry = Some(Break {
                        from: sim.now(),
                        until: None,
                        is_pause,
                        fault: self.current.clone(),
                        repair: None,
                    });
                }
                _ => {}
            }
        }
    }

    fn visit(&self, sim: &dyn Simulation, links: Links, visit: &mut dyn FnMut(&Break, Option<ProcessId>)) {
        for ((from, to), entry) in pairs(sim).zip(self.breaks.iter()) {
            if let Some(entry) = entry.as_ref().filter(|_| links(from, to)) {
                visit(entry, (from == to).then_some(from));
            }
        }
    }

    /// The faults that have broken any of the `links` at some time after `since`.
    pub(super) fn breaking(&self, sim: &dyn Simulation, links: Links, since: Micros) -> Faults {
        let mut faults = Faults::default();
        self.visit(sim, links, &mut |entry, _| {
            if entry.until.is_none_or(|until| until > since) {
                faults.add(entry.fault.as_ref());
            }
        });
        faults
    }

    /// The actions since the time `since` that have repaired any of the `links`.
    pub(super) fn repairing(&self, sim: &dyn Simulation, links: Links, since: Micros) -> Faults {
        let mut repairs = Faults::default();
        self.visit(sim, links, &mut |entry, _| {
            repairs.add(entry.repair.as_ref().filter(|_| entry.until.is_none_or(|until| until >= since)))
        });
        repairs
    }

    /// The faults that keep `process` from the `peers`. One fault stands for each peer.
    pub(super) fn separating(
        &self,
        sim: &dyn Simulation,
        process: ProcessId,
        peers: &dyn Fn(ProcessId) -> bool,
    ) -> Faults {
        let mut faults = Faults::default();
        // Start with the faults that have no alternative, because they may cover the other peers too.
        for is_first_pass in [true, false] {
            for peer in sim.topology().processes().filter(|&peer| peer != process && peers(peer)) {
                let stop = self.breaking(sim, &|from, to| from == peer && to == peer, sim.now());
                let cuts =
                    self.breaking(sim, &|from, to| [(process, peer), (peer, process)].contains(&(from, to)), sim.now());
                let is_covered = cuts.0.iter().any(|cut| faults.0.iter().any(|named| named.mark == cut.mark));
                if !is_covered && (!is_first_pass || stop.is_empty() || cuts.is_empty()) {
                    faults.add(stop.0.last().or(cuts.0.last()));
                }
            }
        }
        faults
    }

    /// The faults that keep any of the `nodes` from another node.
    pub(super) fn isolating(&self, sim: &dyn Simulation, nodes: NodeSet) -> Faults {
        let mut faults = Faults::default();
        for node in nodes.nodes() {
            faults.merge(&self.separating(sim, node, &ProcessId::is_node));
        }
        faults
    }

    /// The cut links between neighbors on a ring that have kept `leader`'s latest heartbeats from going around.
    pub(super) fn breaking_ring(&self, sim: &dyn Simulation, leader: ProcessId) -> Faults {
        if !sim.failover_rules().is_ring {
            return Faults::default();
        }
        // Each side of a partition forms a ring of its own.
        let near = sim.node(leader).connected_nodes();
        let own_side = sim.nodes_where(|node| !(node.connected_nodes() & near).is_empty());
        let rings = [sim.nodes_where(Node::is_up) | leader.into(), own_side];
        let follows = |from: ProcessId, to| {
            let next = |ring: &NodeSet| ring.nodes().find(|&node| node > from).or(ring.nodes().next());
            rings.iter().any(|ring| from.is_node() && ring.contains(from) && next(ring) == Some(to))
        };
        let since = sim.now().saturating_sub(sim.failover_rules().timeout);
        let mut faults = self.breaking(sim, &|from, to| follows(from, to) || follows(to, from), since);
        faults.0.retain(|fault| fault.cuts_one_link());
        faults
    }

    /// The latest fault that passes a test.
    pub(super) fn latest(&self, test: &dyn Fn(&Action) -> bool) -> Option<&Arc<InjectedFault>> {
        self.recent.iter().rfind(|fault| test(&fault.action))
    }

    /// The dropped or randomly lost messages that pass a test, and the faults that lost them.
    pub(super) fn losses(&self, sim: &dyn Simulation, test: &dyn Fn(&Flight) -> bool) -> (Vec<Flight>, Faults) {
        let lost: Vec<Flight> = self.losses.iter().copied().filter(test).collect();
        let mut faults = Faults::default();
        for flight in &lost {
            let message = flight.message;
            let is_dropped = flight.state == FlightState::Lost(LossReason::Dropped);
            let own_link = |from, to| (from, to) == (message.from, message.to);
            faults.add(self.latest(&|action| match action.fault {
                _ if action.at > flight.lost_at => false,
                Fault::Drop(MessageSelector::One(id)) => id == message.id(),
                Fault::Drop(MessageSelector::Matching { kind, from, to } | MessageSelector::All { kind, from, to }) => {
                    is_dropped && sim.kernel().matches(&message, kind, from, to)
                }
                _ => !is_dropped && sets_loss(sim, &action.fault, &own_link),
            }));
        }
        (lost, faults)
    }

    /// Why messages on the `links` failed to arrive after the time `since`. It ignores a break that began before
    /// `settled` and still lasts, which the cluster has already worked around.
    pub(super) fn silence(
        &self,
        sim: &dyn Simulation,
        links: Links,
        since: Micros,
        settled: Micros,
    ) -> (Silence, Faults) {
        // Prefer an ongoing fault to a repaired one, and then a stopped process to a cut link.
        let mut worst = None;
        let mut faults = Faults::default();
        self.visit(sim, links, &mut |entry, process| {
            if entry.until.map_or(entry.from >= settled, |until| until >= since) {
                worst = worst.max(Some((entry.until.is_none(), process)));
                faults.add(entry.fault.as_ref());
            }
        });
        if let Some((_, process)) = worst {
            return (process.map_or(Silence::Cut, Silence::Stopped), faults);
        }
        let (lost, faults) =
            self.losses(sim, &|flight| flight.arrives_at >= since && links(flight.message.from, flight.message.to));
        if !lost.is_empty() {
            return (Silence::Lost(lost.len()), faults);
        }
        let network = sim.network();
        let is_lossy =
            |(from, to)| links(from, to) && network.link(from, to).overrides.loss.unwrap_or(network.config.loss) > 0;
        if (network.config.tcp || sim.uses_connections()) && pairs(sim).any(is_lossy) {
            return (Silence::Retransmitted, Faults::of(self.latest(&|action| sets_loss(sim, &action.fault, links))));
        }
        (Silence::Late, Faults::of(self.latest(&|action| changes_timing(sim, action, links, since))))
    }
}

/// Whether any of the `links` leads from `from` to `to`, where `None` is any process.
fn covers(sim: &dyn Simulation, links: Links, from: Option<Target>, to: Option<Target>) -> bool {
    let fits = |end: Option<Target>, process| {
        end.is_none_or(|end| end == Target::Process(process) || end.is_region_of(process))
    };
    pairs(sim).any(|(sender, receiver)| {
        sender != receiver && links(sender, receiver) && fits(from, sender) && fits(to, receiver)
    })
}

fn configures(sim: &dyn Simulation, fault: &Fault, links: Links) -> bool {
    let &Fault::ConfigureLink { from, to, both, .. } = fault else { return false };
    covers(sim, links, Some(from), Some(to)) || both && covers(sim, links, Some(to), Some(from))
}

fn sets_loss(sim: &dyn Simulation, fault: &Fault, links: Links) -> bool {
    match *fault {
        Fault::ChangeSetting(SettingScope::Network, key, _) => key == NetworkConfig::LOSS_KEY,
        Fault::ConfigureLink { config, .. } => config.loss.is_some() && configures(sim, fault, links),
        _ => false,
    }
}

/// Whether the action has slowed the messages on the `links`, or changed the timers at their ends.
fn changes_timing(sim: &dyn Simulation, action: &Action, links: Links, since: Micros) -> bool {
    match action.fault {
        Fault::Delay(MessageSelector::One(id), by) => action.at + by >= since && links(id.from, id.to),
        Fault::Delay(MessageSelector::Matching { from, to, .. }, by) => {
            action.at + by >= since && covers(sim, links, from, to)
        }
        Fault::Delay(MessageSelector::All { from, to, .. }, _) => {
            sim.has_message_filters() && covers(sim, links, from, to)
        }
        Fault::ConfigureLink { config, .. } => config.latency.is_some() && configures(sim, &action.fault, links),
        Fault::Drift(..) | Fault::SlowDisk(..) => action.target.is_some_and(|process| links(process, process)),
        Fault::ChangeSetting(scope, _, Value::Duration(_) | Value::Range(..)) => match scope {
            SettingScope::Node(process) => links(process, process),
            _ => matches!(scope, SettingScope::Protocol | SettingScope::Network),
        },
        _ => false,
    }
}

//! Whole-run statistics that goals depend on: faults survived, failover times, leader changes and lost writes.

use super::allowance::is_fault;
use super::disruptions::Disruptions;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{EventId, EventKind, Fault, Micros, ProcessId, Simulation, Status, Target};

#[derive(Clone, Debug, Default)]
pub struct RunStats {
    /// The first event not yet processed. `next_action` is the equivalent for actions.
    next_event: EventId,
    next_action: usize,
    lost_writes: u64,
    /// Peak number of writes that had been lost and not yet recovered at any one time.
    pub max_lost_writes: u64,
    pub tenures_at_last_fault: usize,
    /// Time of the latest fault or setting change, or 0 if there has been none.
    pub last_fault_at: Micros,
    pub disruptions: Disruptions,
    /// Whether a majority follows a leader that is running and can reach a majority.
    pub is_available: bool,
    /// The latest healthy leader that a majority followed, and whether it has failed since then.
    established_leader: Option<(ProcessId, bool)>,
    /// Number of times that an established leader failed and a majority then followed a different node.
    pub leaders_replaced: u64,
    /// Whether a fault has been injected. Leader changes before that, as in Bully's first election, don't count.
    has_faults: bool,
    /// The leader at the time of the first fault, and after that the latest leader that a majority followed.
    previous_leader: Option<ProcessId>,
    /// Number of times since the first fault that a majority followed a different leader than before.
    pub leader_changes: u64,
    incumbent: Option<Incumbent>,
    /// Start of the current period without a healthy leader that a majority follows. The first election does not count.
    outage_since: Option<Micros>,
    longest_outage: Micros,
    failovers: u64,
    /// Number of leaders replaced although they were running and could reach a majority.
    pub unnecessary_changes: u64,
}

/// The most recent leader and its health.
#[derive(Clone, Copy, Debug)]
struct Incumbent {
    process: ProcessId,
    /// When the leader stopped running or lost contact with the majority.
    unhealthy_since: Option<Micros>,
    /// Whether replacing this leader is justified: it has been unhealthy or slowed down, or an admin asked for a
    /// change.
    may_be_replaced: bool,
}

impl RunStats {
    /// Updates the statistics from the simulation's current state. Must be called after every simulation step and
    /// action.
    pub(crate) fn update(&mut self, simulation: &dyn Simulation) {
        let now = simulation.now();
        let caused_events = simulation.history().end() > self.next_event + 1;
        let was_rejected = self.process_events(simulation);
        self.process_actions(simulation, was_rejected, caused_events);
        self.disruptions.observe_step(simulation.kernel());
        self.update_established_leader(simulation);
        self.update_incumbent(simulation, now);
        if simulation.kernel().metrics.has_quorum_leader()
            && self.incumbent.is_some_and(|incumbent| incumbent.unhealthy_since.is_none())
            && let Some(since) = self.outage_since.take()
        {
            self.longest_outage = self.longest_outage.max(now - since);
            self.failovers += 1;
        }
    }

    /// Updates the count of lost writes from the events since the last call. Returns whether any of those events
    /// reports a rejected action.
    fn process_events(&mut self, simulation: &dyn Simulation) -> bool {
        let history = simulation.history();
        let mut was_rejected = false;
        for event in (self.next_event..history.end()).filter_map(|id| history.event(id)) {
            match event.kind {
                EventKind::WriteLost { .. } => self.lost_writes += 1,
                EventKind::WriteRecovered { .. } => self.lost_writes = self.lost_writes.saturating_sub(1),
                EventKind::ActionFailed => was_rejected = true,
                _ => {}
            }
            self.max_lost_writes = self.max_lost_writes.max(self.lost_writes);
        }
        self.next_event = history.end();
        was_rejected
    }

    fn process_actions(&mut self, simulation: &dyn Simulation, was_rejected: bool, caused_events: bool) {
        let actions = &simulation.history().actions;
        let new_actions = actions.get(self.next_action..).unwrap_or_default();
        for action in new_actions.iter().filter(|_| !was_rejected) {
            self.disruptions.observe_action(simulation.kernel(), action, caused_events, self.is_available);
            if !is_fault(&action.fault) {
                continue;
            }
            if !self.has_faults {
                self.has_faults = true;
                let established = self.established_leader.map(|(leader, _)| leader);
                self.previous_leader = self.incumbent.map(|incumbent| incumbent.process).or(established);
            }
            self.last_fault_at = action.at;
            self.tenures_at_last_fault = simulation.kernel().metrics.tenures.len();
            let is_slowdown =
                matches!(action.fault, Fault::Drift(..) | Fault::SlowDisk(..) | Fault::ConfigureLink { .. });
            if let Some(incumbent) = &mut self.incumbent {
                incumbent.may_be_replaced |=
                    action.fault.is_admin_command() || is_slowdown && action.applies_to(incumbent.process);
            }
        }
        self.next_action = actions.len();
    }

    fn update_established_leader(&mut self, simulation: &dyn Simulation) {
        let kernel = simulation.kernel();
        let state = |process| kernel.role_states[kernel.topology.slot(process)];
        let leaders = kernel.topology.nodes().filter(|&node| state(node).role == Role::Leader);
        let healthy = leaders.filter(|&node| is_healthy(simulation, node)).max_by_key(|&node| state(node).term);
        self.is_available = !simulation.facts().availability.without_majority.is_ongoing();
        if let Some(leader) = healthy.filter(|_| self.is_available) {
            let is_successor = self
                .established_leader
                .is_some_and(|(old, has_failed)| old != leader && (has_failed || !is_healthy(simulation, old)));
            self.leaders_replaced += u64::from(is_successor);
            self.established_leader = Some((leader, false));
            if self.has_faults {
                self.leader_changes += u64::from(self.previous_leader.replace(leader).is_some_and(|old| old != leader));
            }
        } else if let Some((leader, has_failed)) = &mut self.established_leader {
            *has_failed |= !is_healthy(simulation, *leader);
        }
    }

    fn update_incumbent(&mut self, simulation: &dyn Simulation, now: Micros) {
        let kernel = simulation.kernel();
        let leader = kernel.resolve(Target::Leader);
        if let Some(incumbent) = &mut self.incumbent {
            if is_healthy(simulation, incumbent.process) {
                incumbent.unhealthy_since = None;
            } else {
                incumbent.unhealthy_since.get_or_insert(now);
                incumbent.may_be_replaced = true;
            }
            let slot = kernel.topology.slot(incumbent.process);
            let is_leader = kernel.statuses[slot] != Status::Down && kernel.role_states[slot].role == Role::Leader;
            if !is_leader || leader != Some(incumbent.process) {
                self.unnecessary_changes += u64::from(!incumbent.may_be_replaced);
                self.outage_since.get_or_insert(incumbent.unhealthy_since.unwrap_or(now));
                self.incumbent = None;
            }
        }
        if self.incumbent.is_none() {
            self.incumbent = leader.map(|process| {
                let unhealthy_since = (!is_healthy(simulation, process)).then_some(now);
                Incumbent { process, unhealthy_since, may_be_replaced: unhealthy_since.is_some() }
            });
        }
    }

    /// Number of faults that affected the cluster and that it recovered from.
    pub(crate) fn faults_survived(&self, now: Micros) -> u64 {
        self.disruptions.survived(now, self.is_available)
    }

    /// Duration of the longest failover, including one still in progress.
    pub(crate) fn longest_failover(&self, now: Micros) -> Micros {
        let outage_since = self.outage_since.or(self.incumbent.and_then(|incumbent| incumbent.unhealthy_since));
        outage_since.map_or(self.longest_outage, |since| self.longest_outage.max(now - since))
    }

    /// Whether at least one failover has completed and none is in progress.
    pub(crate) fn failed_over(&self) -> bool {
        self.failovers > 0 && self.outage_since.is_none()
    }
}

/// Whether a process is up and has two-way links to a majority of the voters, or of the coordination servers if any.
fn is_healthy(simulation: &dyn Simulation, process: ProcessId) -> bool {
    let kernel = simulation.kernel();
    let is_up = |process: ProcessId| kernel.statuses[kernel.topology.slot(process)] == Status::Up;
    if !is_up(process) {
        return false;
    }
    let network = &kernel.network;
    let is_cut =
        |peer: ProcessId| network.cut_count > 0 && (network.is_cut(process, peer) || network.is_cut(peer, process));
    let is_reachable = |&peer: &ProcessId| peer == process || is_up(peer) && !is_cut(peer);
    match kernel.topology.servers {
        0 => kernel.members.is_majority(kernel.topology.nodes().filter(is_reachable).collect()),
        servers => (1..=servers).map(ProcessId::Server).filter(is_reachable).count() > usize::from(servers / 2),
    }
}

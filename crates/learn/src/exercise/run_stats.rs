//! Whole-run statistics that goals depend on: faults survived, failover times, leader changes and lost writes.

use super::allowance::is_fault;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{EventId, EventKind, Fault, Micros, ProcessId, SECOND, Simulation, Status, Target};

/// Faults that are closer together than this count as one when counting the faults that a cluster survived.
const MIN_FAULT_GAP: Micros = 2 * SECOND;

#[derive(Clone, Debug, Default)]
pub struct RunStats {
    /// The first event not yet processed. `next_action` is the equivalent for actions.
    next_event: EventId,
    next_action: usize,
    lost_writes: u64,
    /// Peak number of writes that had been lost and not yet recovered at any one time.
    pub max_lost_writes: u64,
    pub tenures_at_last_fault: usize,
    /// Time of the latest fault, which is not yet counted in `survived`, the number of faults the cluster recovered
    /// from.
    last_fault_at: Option<Micros>,
    survived: u64,
    has_leader: bool,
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
        let was_rejected = self.process_events(simulation);
        self.process_actions(simulation, now, was_rejected);
        self.update_incumbent(simulation, now);
        self.has_leader = simulation.kernel().metrics.has_quorum_leader();
        if self.has_leader
            && self.incumbent.is_some_and(|incumbent| incumbent.unhealthy_since.is_none())
            && let Some(since) = self.outage_since.take()
        {
            self.longest_outage = self.longest_outage.max(now - since);
            self.failovers += 1;
        }
    }

    /// Processes new events and returns whether an action was rejected.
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

    fn process_actions(&mut self, simulation: &dyn Simulation, now: Micros, was_rejected: bool) {
        let actions = &simulation.history().actions;
        let new_actions = actions.get(self.next_action..).unwrap_or_default();
        for action in new_actions.iter().filter(|action| !was_rejected && is_fault(&action.fault)) {
            let is_new = self.last_fault_at.is_none_or(|last_fault_at| now - last_fault_at >= MIN_FAULT_GAP);
            self.survived += u64::from(is_new && self.last_fault_at.is_some() && self.has_leader);
            self.last_fault_at = Some(now);
            self.tenures_at_last_fault = simulation.kernel().metrics.tenures.len();
            let is_slowdown =
                matches!(action.fault, Fault::Drift(..) | Fault::SlowDisk(..) | Fault::ConfigureLink { .. });
            if let Some(incumbent) = &mut self.incumbent {
                incumbent.may_be_replaced |=
                    action.fault.is_admin_command() || is_slowdown && action.target == Some(incumbent.process);
            }
        }
        self.next_action = actions.len();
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

    /// Number of faults that the cluster recovered from. The latest one counts once `MIN_FAULT_GAP` has passed and a
    /// majority follows a leader.
    pub(crate) fn faults_survived(&self, now: Micros) -> u64 {
        let has_settled = |fault_at: Micros| now - fault_at >= MIN_FAULT_GAP;
        self.survived + u64::from(self.has_leader && self.last_fault_at.is_some_and(has_settled))
    }

    pub fn has_leader(&self) -> bool {
        self.has_leader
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

/// Whether a process is up and has two-way links to a majority of the nodes, or of the coordination servers if any.
fn is_healthy(simulation: &dyn Simulation, process: ProcessId) -> bool {
    let kernel = simulation.kernel();
    let is_up = |process: ProcessId| kernel.statuses[kernel.topology.slot(process)] == Status::Up;
    if !is_up(process) {
        return false;
    }
    let network = &kernel.network;
    let is_cut =
        |peer: ProcessId| network.cut_count > 0 && (network.is_cut(process, peer) || network.is_cut(peer, process));
    let peers: Vec<ProcessId> = match kernel.topology.servers {
        0 => kernel.topology.nodes().collect(),
        servers => (1..=servers).map(ProcessId::Server).collect(),
    };
    let reachable = peers.iter().filter(|&&peer| peer == process || is_up(peer) && !is_cut(peer)).count();
    reachable > peers.len() / 2
}

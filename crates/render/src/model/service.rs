//! The state of a coordination service: ZooKeeper's queue of sequential znodes, or a single server's record.

use super::leader_countdown::{LeaderCountdown, ProcessState, leader_deadline, recorded_leader};
use super::service_record::{self, ServiceRecord, service_record};
use conclave_engine::sim::cluster::term_and_role::Term;
use conclave_engine::sim::{CompactSort, CoordinationState, Inspection, ProcessId, Simulation, Status};
use conclave_text::t;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Znode {
    pub number: u64,
    pub term: Term,
    pub owner: ProcessId,
}

/// The state of the coordination service, according to its most up-to-date server.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ServiceModel {
    /// The znodes in the election queue, sorted by sequence number.
    pub znodes: Vec<Znode>,
    /// The client and the znode number of each watch, across all live servers.
    pub watches: Vec<(ProcessId, u64)>,
    pub leader: Option<ProcessId>,
    /// The displayed state of a service without a znode queue, such as a lease store or a controller.
    pub record: Option<ServiceRecord>,
    /// The leader named in `record`, its term, and whether it holds a lease.
    pub recorded_leader: Option<(ProcessId, Option<Term>, bool)>,
    /// The time left until the leader's lease or session expires. `None` if no process is tracking it.
    pub countdown: Option<LeaderCountdown>,
    /// Whether a single-server service is down or paused.
    pub is_unavailable: bool,
}

/// Collects the coordination service's state for display from `processes`, which holds its servers and clients.
pub fn service_model(sim: &dyn Simulation, processes: &[ProcessState<'_>]) -> ServiceModel {
    let servers: Vec<&ProcessState<'_>> = processes.iter().filter(|(process, ..)| !process.is_node()).collect();
    let zxid = |inspection: &Inspection| inspection.coordination.as_ref().and_then(CoordinationState::zxid);
    let is_up = |status: &Status| *status != Status::Down;
    // Break ties in favor of a live server, because a crashed server's disk lacks its in-memory state.
    let newest = servers.iter().max_by_key(|(_, status, inspection)| (zxid(inspection), is_up(status)));
    let Some((server, status, inspection)) = newest else { return ServiceModel::default() };
    let owners = match &inspection.coordination {
        Some(CoordinationState::Queue { owners, .. }) => owners.as_slice(),
        _ => &[],
    };
    let cells = inspection.log.iter().zip(owners);
    let mut watches: Vec<(ProcessId, u64)> =
        servers.iter().flat_map(|(_, _, inspection)| inspection.watched_cells.iter().copied()).collect();
    watches.sort_compactly();
    let znodes: Vec<Znode> =
        cells.map(|(cell, &owner)| Znode { number: cell.number, term: cell.term, owner }).collect();
    let is_leader = |(_, status, inspection): &&&ProcessState<'_>| *status == Status::Up && inspection.leads_service;
    let leader = servers.iter().find(is_leader).map(|(process, ..)| *process);
    let (record, on_record) = (service_record(inspection), recorded_leader(inspection));
    // A service that is down runs no timers and answers no requests.
    let service_leader = if record.is_some() { (*status == Status::Up).then_some(*server) } else { leader };
    let first = znodes.first().map(|znode| (znode.owner, Some(znode.term), false));
    let timer = inspection.timer_progress.filter(|_| record.is_some()).map(|ring| (ring.set_at, ring.due_at));
    let countdown = on_record.or(first).filter(|_| service_leader.is_some()).and_then(|(leader, term, is_lease)| {
        // A lease that no running standby has seen yet has all of its time left.
        let unseen = is_lease.then(|| (sim.now(), sim.now() + sim.failover_rules().timeout));
        let (renewed_at, expires_at) =
            timer.or_else(|| leader_deadline(processes, inspection, service_leader, sim.now())).or(unseen)?;
        Some(LeaderCountdown { leader, term, renewed_at, expires_at, is_lease })
    });
    ServiceModel {
        znodes,
        watches,
        leader,
        recorded_leader: on_record,
        countdown,
        is_unavailable: record.is_some() && *status != Status::Up,
        record,
    }
}

impl ServiceModel {
    /// For each watch, the queue positions of the watcher's znode and of the watched znode.
    pub(crate) fn watch_arrows(&self) -> Vec<(usize, usize)> {
        let arrow = |&(client, number): &(ProcessId, u64)| {
            let from = self.znodes.iter().rposition(|znode| znode.owner == client)?;
            let to = self.znodes.iter().position(|znode| znode.number == number)?;
            (from != to).then_some((from, to))
        };
        self.watches.iter().filter_map(arrow).collect()
    }

    /// Describes the service for screen readers.
    pub fn describe(&self) -> String {
        if let Some(record) = &self.record {
            return service_record::describe_record(record);
        }
        if self.znodes.is_empty() {
            return t!("stage-znodes-empty").to_owned();
        }
        let arrows = self.watch_arrows();
        let describe_znode = |(index, znode): (usize, &Znode)| {
            let watched = arrows.iter().find(|(from, _)| *from == index).and_then(|(_, to)| self.znodes.get(*to));
            let watches = watched.map(|to| t!("stage-znode-watch", node = to.owner)).unwrap_or_default();
            t!("stage-znode-owner", node = znode.owner, number = znode.number, watch = watches)
        };
        let list: Vec<String> = self.znodes.iter().enumerate().map(describe_znode).collect();
        t!("stage-znodes-list", znodes = list.join("; "))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use conclave_engine::scenarios::Scenario;
    use conclave_engine::scenarios::algorithm_registry::Algorithm;
    use conclave_engine::sim::{Fault, Initiator, SECOND, Target, Value};

    fn zookeeper_sim(herd: bool) -> Box<dyn Simulation> {
        let recipe = Algorithm::by_id("zookeeper").expect("a known protocol");
        let mut scenario = Scenario::new(recipe);
        let key = recipe.fields().iter().find(|field| field.id == "herd").expect("a switch").key;
        scenario.settings.push((key, Value::Bool(herd)));
        let mut sim = scenario.open_with_history(1_000).expect("opens");
        sim.run_until(5 * SECOND);
        sim
    }

    fn model_of(sim: &dyn Simulation) -> ServiceModel {
        let processes: Vec<ProcessId> = (1..=3).map(ProcessId::Server).collect();
        let inspections: Vec<Inspection> = processes.iter().map(|&process| sim.inspect(process)).collect();
        let status = |process: ProcessId| sim.node(process).status();
        let servers: Vec<_> = processes
            .iter()
            .zip(&inspections)
            .map(|(&process, inspection)| (process, status(process), inspection))
            .collect();
        service_model(sim, &servers)
    }

    #[test]
    fn each_znode_watches_its_predecessor() {
        let sim = zookeeper_sim(false);
        let service = model_of(sim.as_ref());
        let count = usize::from(sim.topology().nodes);
        assert_eq!(service.znodes.len(), count);
        assert!(service.znodes.is_sorted_by_key(|znode| znode.number));
        let mut arrows = service.watch_arrows();
        arrows.sort_compactly();
        assert_eq!(arrows, (1..count).map(|from| (from, from - 1)).collect::<Vec<_>>());
    }

    #[test]
    fn with_herd_effect_all_watch_the_first_znode() {
        let service = model_of(zookeeper_sim(true).as_ref());
        let arrows = service.watch_arrows();
        assert_eq!(arrows.len(), service.znodes.len() - 1);
        assert!(arrows.iter().all(|&(_, to)| to == 0));
    }

    #[test]
    fn service_recovers_after_its_leader_crashes() {
        let mut sim = zookeeper_sim(false);
        let before = model_of(sim.as_ref());
        let leader = before.leader.expect("a service leader");
        sim.inject(Initiator::User, &Fault::Crash(Target::Process(leader)));
        let after = model_of(sim.as_ref());
        assert_eq!(after.leader, None);
        assert_eq!(after.znodes, before.znodes, "committed znodes survive");
        sim.run_until(7 * SECOND);
        assert!(model_of(sim.as_ref()).leader.is_some_and(|next| next != leader));
    }
}

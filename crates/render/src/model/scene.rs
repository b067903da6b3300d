//! Captures what the stage shows of a simulation. A scene changes only when an event occurs. See `motion` for the parts
//! that change continuously.

use super::members::{LinkModel, Membership, NodeModel};
use super::service::{ServiceModel, service_model};
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::{Inspection, LinkConfig, ProcessId, Simulation, TimerProgress};
use conclave_text::inspector::joint_tally;

/// Everything on the stage at one instant, apart from messages.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Scene {
    pub nodes: Vec<NodeModel>,
    pub rings: Vec<Option<TimerProgress>>,
    pub links: Vec<LinkModel>,
    pub service: ServiceModel,
}

impl Scene {
    pub fn from_sim(sim: &dyn Simulation) -> Scene {
        let inspections: Vec<Inspection> = sim.topology().processes().map(|process| sim.inspect(process)).collect();
        Scene::from_inspections(sim, &inspections)
    }

    /// Builds the scene from one inspection for each process, in index order.
    pub fn from_inspections(sim: &dyn Simulation, inspections: &[Inspection]) -> Scene {
        let states: Vec<_> = sim
            .topology()
            .processes()
            .zip(inspections)
            .map(|(process, inspection)| (process, sim.node(process).status(), inspection))
            .collect();
        Scene {
            nodes: states.iter().map(|&(process, _, inspection)| node_model(sim, process, inspection)).collect(),
            service: service_model(sim, &states),
            rings: inspections.iter().map(|inspection| inspection.timer_progress).collect(),
            links: link_models(sim),
        }
    }
}

fn node_model(sim: &dyn Simulation, process: ProcessId, inspection: &Inspection) -> NodeModel {
    let slot = sim.topology().slot(process);
    let node = sim.node(process);
    let status = node.status();
    let is_down = node.is_down();
    let is_late_writer = !is_down && !node.is_leader() && node.work().has_open_write();
    NodeModel {
        process: Some(process),
        status,
        role_state: if is_down {
            RoleState { term: inspection.role_state.term, ..RoleState::default() }
        } else {
            inspection.role_state
        },
        subtitle: inspection.subtitle.clone(),
        subtitle_kind: inspection.subtitle_kind,
        caption: if is_down { Vec::new() } else { inspection.caption.clone() },
        slip: inspection.vote,
        proposed_leader: inspection.proposed_leader,
        is_proposer: inspection
            .acceptor
            .as_ref()
            .filter(|acceptor| acceptor.is_single_decree)
            .map(|acceptor| acceptor.wants.is_some() || inspection.role_state.role == Role::Candidate),
        acceptor: inspection.acceptor.as_ref().and_then(|acceptor| Some((acceptor.promised?, acceptor.accepted))),
        leads_service: inspection.leads_service,
        is_late_writer,
        task: node.work().task().filter(|_| node.is_paused()),
        waits_for: if is_down { Vec::new() } else { inspection.waits_for.clone() },
        replica: sim.replication().and_then(|state| state.replicas.get(slot).copied()),
        is_agent_frozen: node.is_agent_frozen(),
        is_powered_off: node.is_powered_off(),
        wiped: node.disk().was_wiped,
        isolated: sim.network().separates(process, sim.topology().processes()),
        drift_ppm: node.clock_drift_ppm(),
        inbox_len: node.queued_messages(),
        followers: partial_followers(sim, process),
        token: node.work().token().filter(|_| is_late_writer || sim.has_workload() && node.is_leader()),
        tally: inspection.quorum.as_ref().map(|tally| (super::tally::granted_votes(tally), tally.needed)),
        joint_tally: joint_tally(inspection),
        membership: match Membership::from_members(sim.members(), process) {
            Membership::Learner if lists_itself_as_voter(inspection, process) => Membership::Voter,
            membership => membership,
        },
        observed: None,
    }
}

/// A node goes by its own configuration, which the rest of the cluster may not have heard of.
fn lists_itself_as_voter(inspection: &Inspection, process: ProcessId) -> bool {
    inspection.members.is_some_and(|members| members.voters.contains(process))
}

/// The voters that follow `process`, if it is one of several leaders and not all voters follow it. `None` for a sole
/// leader, which the headline already describes.
fn partial_followers(sim: &dyn Simulation, process: ProcessId) -> Option<Vec<ProcessId>> {
    // Clients of a coordination service wait their turn and follow no leader.
    if sim.has_service() || !sim.node(process).is_leader() || !sim.facts().has_rival_claims() {
        return None;
    }
    let others = sim.nodes_where(|other| other.id() != process && sim.members().may_vote(other.id()));
    let followers = sim.facts().followers_of(process);
    (followers != others).then(|| followers.nodes().collect())
}

pub fn link_models(sim: &dyn Simulation) -> Vec<LinkModel> {
    let max_latency = sim.network().config.latency.1;
    let processes: Vec<ProcessId> = sim.topology().processes().collect();
    let mut links = Vec::new();
    for (index, &a) in processes.iter().enumerate() {
        for &b in &processes[index + 1..] {
            let a_to_b = sim.network().link(a, b);
            let b_to_a = sim.network().link(b, a);
            let is_slow = |link: LinkConfig| link.latency.is_some_and(|(_, max)| max > max_latency);
            let is_lossy = |link: LinkConfig| link.loss.is_some_and(|loss| loss > 0);
            links.push(LinkModel {
                a,
                b,
                cut_a_to_b: a_to_b.cut,
                cut_b_to_a: b_to_a.cut,
                slow: is_slow(a_to_b.overrides) || is_slow(b_to_a.overrides),
                lossy: is_lossy(a_to_b.overrides) || is_lossy(b_to_a.overrides),
                stalled: sim.network().is_backing_off(a, b),
            });
        }
    }
    links
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Tally, build_tally};
    use conclave_engine::scenarios::Scenario;
    use conclave_engine::scenarios::algorithm_registry::Algorithm;
    use conclave_engine::sim::{Fault, Initiator, SECOND, Status, Target};

    fn cluster_with_leader() -> (Box<dyn Simulation>, ProcessId) {
        let raft = Algorithm::by_id("raft").expect("raft");
        let mut sim = Scenario::new(raft).open_with_history(1_000).expect("opens");
        sim.run_until(3 * SECOND);
        let leader = sim.leader().expect("a leader");
        (sim, leader)
    }

    fn find_node(scene: &Scene, process: ProcessId) -> &NodeModel {
        scene.nodes.iter().find(|node| node.process == Some(process)).expect("that node")
    }

    fn tally_of(sim: &dyn Simulation, process: ProcessId) -> Option<Tally> {
        let inspection = sim.inspect(process);
        inspection.quorum.as_ref().map(|votes| build_tally(sim, process, &inspection, votes))
    }

    #[test]
    fn healthy_leader_has_a_quorum_and_no_follower_caption() {
        let (sim, leader) = cluster_with_leader();
        let scene = Scene::from_sim(sim.as_ref());
        assert_eq!(find_node(&scene, leader).role_state.role, Role::Leader);
        assert_eq!(find_node(&scene, leader).followers, None, "all nodes follow the leader");
        assert!(tally_of(sim.as_ref(), leader).expect("a tally").has_quorum());
    }

    #[test]
    fn crashed_leader_keeps_its_log_and_loses_its_role() {
        let (mut sim, leader) = cluster_with_leader();
        sim.inject(Initiator::User, &Fault::Crash(Target::Process(leader)));
        let scene = Scene::from_sim(sim.as_ref());
        let crashed = find_node(&scene, leader);
        assert_eq!((crashed.status, crashed.role_state.role), (Status::Down, Role::Follower));
        let log_length = |sim: &dyn Simulation| sim.node(leader).log().map(|log| log.len());
        assert_eq!(log_length(sim.as_ref()), Some(1), "the log is on disk");
        assert_eq!(scene.rings[sim.topology().slot(leader)], None);
        sim.inject(Initiator::User, &Fault::Wipe(Target::Process(leader)));
        let scene = Scene::from_sim(sim.as_ref());
        assert!(find_node(&scene, leader).wiped);
        assert_eq!(log_length(sim.as_ref()), Some(0));
    }

    #[test]
    fn a_healed_link_is_stalled_until_tcp_retransmits() {
        let mut scenario = Scenario::new(Algorithm::first());
        scenario.network.transport = conclave_engine::sim::NetworkTransport::Tcp;
        let mut sim = scenario.open().expect("opens");
        sim.inject(Initiator::User, &Fault::Isolate(Target::Process(ProcessId::Node(1))));
        sim.run_until(5 * SECOND);
        sim.inject(Initiator::User, &Fault::Heal);
        assert_eq!(link_models(sim.as_ref()).iter().filter(|link| link.stalled).count(), 4);
        sim.run_until(15 * SECOND);
        assert!(link_models(sim.as_ref()).iter().all(|link| !link.stalled));
    }

    #[test]
    fn distinguishes_one_way_cuts_slow_links_and_isolation() {
        let (mut sim, _) = cluster_with_leader();
        let [one, two, three] = [1, 2, 3].map(|number| Target::Process(ProcessId::Node(number)));
        sim.inject(Initiator::User, &Fault::CutLink { from: two, to: one, both: false });
        let network = LinkConfig { latency: Some((SECOND, SECOND)), loss: None };
        sim.inject(Initiator::User, &Fault::ConfigureLink { from: one, to: three, both: true, config: network });
        sim.inject(Initiator::User, &Fault::Isolate(Target::Process(ProcessId::Node(5))));
        let scene = Scene::from_sim(sim.as_ref());
        let link = |a, b| {
            let ends = (ProcessId::Node(a), ProcessId::Node(b));
            *scene.links.iter().find(|link| (link.a, link.b) == ends).expect("a link")
        };
        assert!(!link(1, 2).cut_a_to_b && link(1, 2).cut_b_to_a);
        assert!(link(1, 3).slow && !link(1, 4).slow);
        assert!(find_node(&scene, ProcessId::Node(5)).isolated && !find_node(&scene, ProcessId::Node(1)).isolated);
    }

    #[test]
    fn a_tally_counts_a_vote_only_once_it_has_arrived() {
        let (mut sim, leader) = cluster_with_leader();
        sim.inject(Initiator::User, &Fault::Crash(Target::Process(leader)));
        let mut counts = Vec::new();
        while sim.leader().is_none() {
            let tallies = sim.topology().processes().filter_map(|node| tally_of(sim.as_ref(), node));
            counts.extend(tallies.map(|tally| tally.granted()).max());
            sim.step();
        }
        counts.dedup();
        assert_eq!(counts, [1, 2]);
    }
}

//! Bounded model checks of the ZooKeeper recipe with 3 clients.
//!
//! The three servers run the real code, but messages between them are instant, so clients see a single service.

use super::checker::{ClusterModel, ClusterState, History, NetworkMode, explore};
use conclave_engine::protocols::zookeeper::{DataTree, Message, Process, RecipeSettings, Reply, Timer, Znode};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::protocol::{Protocol, Timer as _};
use conclave_engine::sim::{MILLISECOND, ProcessId};
use stateright::{Checker, Property};
use std::collections::BTreeSet;

/// Each fencing token, with the client that led under it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct TokenHistory(BTreeSet<(u64, ProcessId)>);

impl History<Process> for TokenHistory {
    fn on_step(&mut self, id: ProcessId, process: &Process) {
        self.0.extend(process.role_state().token.map(|token| (token.number, id)));
    }
}

type State = ClusterState<Process, TokenHistory>;
type ProtocolModel = ClusterModel<Process, TokenHistory>;

/// The server that leads the ensemble in every run, because its takeover timer fires first.
const LEAD_SERVER: ProcessId = ProcessId::Server(1);
const LEAD_SERVER_SLOT: usize = 3;

fn tree(state: &State) -> &DataTree {
    &state.disks[LEAD_SERVER_SLOT].tree
}

fn is_leader(process: &Process) -> bool {
    process.role_state().role == Role::Leader
}

/// The znodes of leaders that the service has not deleted.
fn valid_leader_znodes(state: &State) -> Vec<Znode> {
    let own_znode =
        |process: &Process| process.client().filter(|_| is_leader(process)).and_then(|client| client.own_znode());
    let znodes = state.processes.iter().filter_map(own_znode);
    znodes.filter(|znode| tree(state).znodes.get(&znode.sequence) == Some(znode)).collect()
}

fn lowest_znode_leads(state: &State) -> bool {
    valid_leader_znodes(state).iter().all(|znode| tree(state).lowest() == Some(znode))
}

fn one_leader_per_token(state: &State) -> bool {
    let tokens: BTreeSet<u64> = state.history.0.iter().map(|&(token, _)| token).collect();
    tokens.len() == state.history.0.len()
}

/// Whether every connected client that waits on a deleted znode has a message in flight to it.
fn no_lost_watch_events(state: &State) -> bool {
    let clients = state.processes.iter().enumerate().filter_map(|(slot, process)| Some((slot, process.client()?)));
    clients.filter(|(_, client)| client.is_connected()).all(|(slot, client)| {
        let has_pending_message = || {
            state.in_flight.iter().any(|envelope| {
                let is_relevant = !matches!(envelope.message, Message::Reply { reply: Reply::Pong, .. });
                envelope.to == ProcessId::Node(slot as u8 + 1) && envelope.from == client.server() && is_relevant
            })
        };
        let watched = client.watched_sequence();
        watched.is_none_or(|sequence| tree(state).znodes.contains_key(&sequence) || has_pending_message())
    })
}

fn led_by(state: &State, client: u8) -> bool {
    is_leader(&state.processes[usize::from(client) - 1])
}

fn has_two_leaders(state: &State) -> bool {
    (1..=3).filter(|&client| led_by(state, client)).count() >= 2
}

/// Starts the service before any client connects.
fn start_service(model: &ProtocolModel, state: &mut State) {
    model.deliver_all(state, &model.topology.all().collect::<Vec<ProcessId>>());
    model.fire_timer(state, LEAD_SERVER, Timer::Takeover.number());
    model.deliver_all(state, &model.topology.all().collect::<Vec<ProcessId>>());
}

/// Starts the service and lets the clients join the queue one at a time.
fn queue_all_clients(model: &ProtocolModel, state: &mut State) {
    start_service(model, state);
    for client in 1..=3 {
        model.fire_timer(state, ProcessId::Node(client), Timer::Connect.number());
        model.deliver_all(state, &model.topology.all().collect::<Vec<ProcessId>>());
    }
}

fn clients(settings: RecipeSettings, timer_budget: [u8; 6], timers: &[Timer]) -> ProtocolModel {
    ClusterModel {
        timers: timers.iter().map(|timer| timer.number()).collect(),
        timer_budget: timer_budget.to_vec(),
        network: NetworkMode::Ordered,
        is_instant: |envelope| !envelope.from.is_node() && !envelope.to.is_node(),
        properties: vec![
            Property::always("a leader with a live znode has the lowest one", |_, state| lowest_znode_leads(state)),
            Property::always("one leader per token", |_, state| one_leader_per_token(state)),
            Property::always("no watch event is lost", |_, state| no_lost_watch_events(state)),
            Property::sometimes("N1 becomes leader", |_, state| led_by(state, 1)),
            Property::sometimes("another client becomes leader", |_, state| led_by(state, 2) || led_by(state, 3)),
        ],
        ..ClusterModel::new(3, settings)
    }
}

#[test]
fn three_clients_queue_in_any_order() {
    let model = clients(RecipeSettings::quick(), [1, 1, 1, 0, 0, 0], &[Timer::Connect]);
    let bound = "Recipe, 3 clients that connect once each, 3 servers, ordered network";
    explore(bound, ClusterModel { setup: start_service, ..model }).assert_properties();
}

/// Starts from a queue of three clients. Time jumps forward so that idle sessions expire, connections time out and are
/// reopened, and clients crash.
fn queue_with_faults(settings: RecipeSettings, timer_budget: [u8; 6], crashes: u8, timers: &[Timer]) -> ProtocolModel {
    let mut model = clients(settings, timer_budget, timers);
    model.properties.push(Property::sometimes("two clients act as leader", |_, state| has_two_leaders(state)));
    ClusterModel {
        setup: queue_all_clients,
        times: vec![0, 700 * MILLISECOND, 1_400 * MILLISECOND],
        crashes,
        crashable: (1..=3).map(ProcessId::Node).collect(),
        ..model
    }
}

#[test]
fn queue_is_safe_when_sessions_expire() {
    let timers = [Timer::Ping, Timer::Expire, Timer::Heartbeat];
    let model = queue_with_faults(RecipeSettings::quick(), [1, 1, 1, 3, 0, 0], 0, &timers);
    explore("Recipe, 3 clients in a queue, one ping each, three server heartbeats or expiry checks", model)
        .assert_properties();
}

#[test]
fn queue_is_safe_when_a_client_changes_servers() {
    let timers = [Timer::Read, Timer::Connect, Timer::Expire];
    let model = queue_with_faults(RecipeSettings::quick(), [0, 2, 0, 1, 0, 0], 0, &timers);
    explore("Recipe, 3 clients in a queue, N2 reconnects to another server, one expiry check", model)
        .assert_properties();
}

#[test]
fn queue_is_safe_with_one_crash() {
    let timers = [Timer::Ping, Timer::Expire];
    let model = queue_with_faults(RecipeSettings::quick(), [0, 1, 1, 1, 0, 0], 1, &timers);
    explore("Recipe, 3 clients in a queue, one crash, one expiry check", model).assert_properties();
}

/// The model checker finds the violations that disabled rules cause.
mod disabled_rules {
    use super::*;
    use conclave_engine::protocols::zookeeper::Switch;

    fn without(rule: Switch) -> RecipeSettings {
        RecipeSettings::quick().without(rule)
    }

    #[test]
    fn detects_a_client_that_leads_on_a_watch_event() {
        let timers = [Timer::Ping, Timer::Expire, Timer::Heartbeat];
        let model = queue_with_faults(without(Switch::LeadOnWatchEvent), [1, 1, 1, 3, 0, 0], 0, &timers);
        let checker = explore("Recipe that assumes leadership on a watch event", model);
        assert!(checker.discovery("a leader with a live znode has the lowest one").is_some());
    }

    #[test]
    fn detects_a_watch_that_is_not_restored() {
        let timers = [Timer::Read, Timer::Connect, Timer::Expire];
        let model = queue_with_faults(without(Switch::SkipWatchRestore), [0, 2, 0, 1, 0, 0], 0, &timers);
        let checker = explore("Recipe that does not restore watches", model);
        assert!(checker.discovery("no watch event is lost").is_some());
    }
}

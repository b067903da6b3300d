//! Inspector output for ZooKeeper clients and servers.

use super::client::{Client, ConnectionState};
use super::data_tree::Znode;
use super::disk::Disk;
use super::ensemble_election::ServerState;
use super::process::Process;
use super::server::Server;
use super::settings::RecipeSettings;
use super::timer::Timer;
use crate::sim::cluster::term_and_role::Term;
use crate::sim::journal::FailoverRules;
use crate::sim::legend::{HEARTBEAT, LegendItem, LegendSymbol, REPLY, message};
use crate::sim::network::message::Shape;
use crate::sim::protocol::Timer as _;
use crate::sim::{
    CoordinationState, DisplayValue, Inspect, Inspection, LogCell, MILLISECOND, Micros, ProcessId, SubtitleKind,
};

impl Inspect for Process {
    fn inspect(&self, disk: &Disk, inspection: &mut Inspection) {
        match self {
            Process::Client(client) => inspect_client(client, inspection),
            Process::Server(server) => inspect_server(server, disk, inspection),
        }
    }

    fn inspect_disk(disk: &Disk, inspection: &mut Inspection) {
        inspection.add_durable_row("sessions", DisplayValue::Numbers(disk.tree.sessions.keys().copied().collect()));
        inspection.add_durable_row("epoch", DisplayValue::Number(disk.current_epoch.into()));
        add_znodes(disk, inspection);
    }

    fn leader_expiry(&self, _settings: &RecipeSettings) -> Option<(Micros, Micros)> {
        self.server()?.leader_session_window()
    }

    fn legend(_: &RecipeSettings) -> Vec<LegendItem> {
        vec![
            HEARTBEAT,
            REPLY,
            message(Shape::Request, "queue_read"),
            message(Shape::Command, "watch_event"),
            (LegendSymbol::Timer, "reconnect_timer"),
        ]
    }

    fn failover_rules(settings: &RecipeSettings) -> FailoverRules {
        super::detection::rules(settings)
    }
}

fn inspect_client(client: &Client, inspection: &mut Inspection) {
    inspection.subtitle = Some(match (client.own_znode, client.is_connected()) {
        (Some(own), _) if client.is_leader => ("czxid", DisplayValue::Number(own.czxid)),
        (Some(_), true) => ("session_state", DisplayValue::CatalogId("waits")),
        _ => ("session_state", DisplayValue::CatalogId(session_state(client))),
    });
    if client.is_leader && client.own_znode.is_some() {
        inspection.subtitle_kind = SubtitleKind::Token;
    }
    let sequence = client.own_znode.map(|own| own.sequence.into());
    inspection.coordination = Some(CoordinationState::Session { id: client.session, sequence });
    // A znode's GUID plays no part in the election.
    let short_name = |znode: Option<Znode>| {
        znode.map_or(DisplayValue::Empty, |znode| DisplayValue::Text(format!("n_{:010}", znode.sequence)))
    };
    inspection.deciding = vec![("znode", short_name(client.own_znode)), ("watches", short_name(client.watched_znode))];
    let timer = if client.is_connected() { Timer::Read } else { Timer::Connect };
    inspection.displayed_timer = Some(timer.number());
    inspection.add_row("session_state", DisplayValue::CatalogId(session_state(client)));
    inspection.add_row("session", client.session.map_or(DisplayValue::Empty, DisplayValue::Number));
    inspection.add_row("session_ms", DisplayValue::Number(client.timeout / MILLISECOND));
    inspection.add_row("server", DisplayValue::Process(ProcessId::Server(client.server)));
    inspection.add_row("znode", client.own_znode.map_or(DisplayValue::Empty, znode_name));
    inspection.add_row("czxid", client.own_znode.map_or(DisplayValue::Empty, |own| DisplayValue::Number(own.czxid)));
    inspection.add_row("watches", client.watched_znode.map_or(DisplayValue::Empty, znode_name));
    inspection.add_row("leader", client.known_leader().map_or(DisplayValue::Empty, DisplayValue::Process));
    inspection.add_row("zxid", DisplayValue::Number(client.last_seen.1));
    inspection.waits_for.extend(client.watched_znode.map(|watched| ProcessId::Node(watched.client)));
}

fn inspect_server(server: &Server, disk: &Disk, inspection: &mut Inspection) {
    let tree = &server.disk.tree;
    inspection.subtitle = Some(("zxid", DisplayValue::Number(tree.zxid)));
    let (timer, leader) = match server.state {
        ServerState::Leading(_) => (Timer::Expire, Some(server.me)),
        ServerState::Following { leader, .. } => (Timer::Silence, Some(leader)),
        ServerState::Looking { .. } | ServerState::Claiming { .. } => (Timer::Takeover, None),
    };
    inspection.displayed_timer = Some(timer.number());
    inspection.leads_service = matches!(&server.state, ServerState::Leading(leading) if leading.established);
    inspection.add_row("part", DisplayValue::CatalogId(server.label_id()));
    let leader = leader.map(ProcessId::Server);
    inspection.add_row("leading_server", leader.map_or(DisplayValue::Empty, DisplayValue::Process));
    let clients = server.connections.keys().map(|&client| ProcessId::Node(client)).collect();
    inspection.add_row("connections", DisplayValue::Processes(clients));
    let watches = server
        .connections
        .iter()
        .flat_map(|(&client, connection)| connection.watches.iter().map(move |&sequence| (client, sequence)));
    inspection.watched_cells = watches.clone().map(|(client, seq)| (ProcessId::Node(client), seq.into())).collect();
    let watches = watches.map(|(client, sequence)| format!("N{client}: {sequence:010}"));
    inspection.add_row("watches", DisplayValue::Text(watches.collect::<Vec<String>>().join(", ")));
    inspection.add_row("sessions", DisplayValue::Numbers(tree.sessions.keys().copied().collect()));
    add_znodes(&server.disk, inspection);
    inspection.add_durable_row("epoch", DisplayValue::Number(disk.current_epoch.into()));
}

/// Adds a server's last applied zxid and its queue of znodes to `inspection`. The lowest znode is drawn solid.
fn add_znodes(disk: &Disk, inspection: &mut Inspection) {
    let tree = &disk.tree;
    inspection.add_durable_row("zxid", DisplayValue::Number(tree.zxid));
    let sequences = tree.znodes.keys().map(|&sequence| sequence.into()).collect();
    inspection.add_durable_row("znodes", DisplayValue::Numbers(sequences));
    let owners: Vec<_> = tree.znodes.values().map(|znode| ProcessId::Node(znode.client)).collect();
    inspection.add_durable_row("queue", DisplayValue::Processes(owners.clone()));
    let sessions = tree.sessions.keys().copied().collect();
    let first_czxid = tree.lowest().map_or(0, |znode| znode.czxid);
    inspection.coordination = Some(CoordinationState::Queue { zxid: tree.zxid, owners, first_czxid, sessions });
    let lowest = tree.lowest().map(|znode| znode.sequence);
    inspection.log_start = u64::from(lowest.unwrap_or(0));
    inspection.log = tree.znodes.values().map(|znode| znode_cell(znode, lowest)).collect();
}

fn znode_cell(znode: &Znode, lowest: Option<u32>) -> LogCell {
    let settled = lowest == Some(znode.sequence);
    LogCell { number: znode.sequence.into(), prefix: ' ', term: Term::new(znode.czxid), settled }
}

/// A znode's name: its GUID followed by its ten-digit sequence number.
fn znode_name(znode: Znode) -> DisplayValue {
    DisplayValue::Text(format!("{:08x}-n_{:010}", znode.guid, znode.sequence))
}

fn session_state(client: &Client) -> &'static str {
    match (client.session, client.connection_state) {
        (None, _) => "no_session",
        (Some(_), ConnectionState::Connected) => "connected",
        (Some(_), _) => "disconnected",
    }
}

impl Server {
    pub(super) fn label_id(&self) -> &'static str {
        match &self.state {
            ServerState::Leading(leading) if leading.established => "server_leading",
            ServerState::Leading(_) | ServerState::Claiming { .. } => "server_claiming",
            ServerState::Following { .. } => "server_following",
            ServerState::Looking { .. } => "server_out",
        }
    }
}

//! Black-box election recipe tests ported from ZooKeeper, Curator and etcd.

use conclave_engine::protocols::zookeeper::RecipeSettings;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Event, EventKind, FIRST_STORE_KIND, Fault, Initiator, Micros, ProcessId, ResumeOrder, STORE_KINDS, Simulation,
    Target,
};
use conclave_formats::document::parse_scenario;
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::recipe_cluster::{Contenders, queued};
use conclave_test_support::scenario_run::ScenarioRun;

/// The IDs of the notes that `client` has recorded, in order.
fn notes(contenders: &Contenders, client: u8) -> Vec<&'static str> {
    let as_note = |event: &Event| match event.kind {
        EventKind::Note(note) if event.process == n(client) => Some(note.id()),
        _ => None,
    };
    contenders.events().filter_map(as_note).collect()
}

/// The time at which `client` first recorded the note `id`.
fn first_note_time(contenders: &Contenders, client: u8, id: &str) -> Micros {
    let is_match =
        |event: &&Event| matches!(event.kind, EventKind::Note(note) if note.id() == id) && event.process == n(client);
    contenders.events().find(is_match).unwrap_or_else(|| panic!("N{client} never recorded {id}")).at
}

fn isolate_from_ensemble(contenders: &mut Contenders, client: u8) {
    for server in 1..=3 {
        contenders.cut_link(n(client), ProcessId::Server(server));
    }
}

#[test]
fn old_leader_steps_down_before_successor_leads() {
    // Curator, TestLeaderLatch.testResettingOfLeadershipAfterConcurrentLeadershipChange:
    // the leader loses its znode while the other contender takes over, then reconnects.
    let mut contenders = queued(2, RecipeSettings::zookeeper());
    isolate_from_ensemble(&mut contenders, 1);
    contenders.run_for(ms(9_000));
    assert_eq!(contenders.leaders(), [n(2)]);
    contenders.heal().run_for(ms(4_000));
    assert_eq!(contenders.leaders(), [n(2)]);
    assert_eq!(contenders.role_state(n(1)).label_id, "waiting");
    assert!(first_note_time(&contenders, 1, "leads_no_more") < first_note_time(&contenders, 2, "leads"));
    contenders.assert_no_violations();
}

#[test]
fn client_expires_session_after_four_thirds_of_timeout() {
    // A client detects the expiry without the ensemble, even if it keeps leading until then.
    let local_expiry =
        RecipeSettings { session_timeout: ms(9_000), client_side_expiry: true, ..RecipeSettings::zookeeper() };
    let until_lost = RecipeSettings { lead_until_lost: true, ..local_expiry.clone() };
    for (settings, stays_leader) in [(local_expiry, false), (until_lost, true)] {
        let mut contenders = queued(1, settings);
        let pongs = contenders.sent_count("pong");
        contenders.step_until("a ping reply", |contenders| contenders.sent_count("pong") > pongs);
        let last_contact = contenders.now() + ms(10);
        contenders.run_for(ms(1_000));
        for server in 1..=3 {
            contenders.crash(ProcessId::Server(server));
        }
        contenders.run_for(ms(10_000));
        assert_eq!(contenders.role(n(1)) == Role::Leader, stays_leader);
        contenders
            .step_until("the client expires its session", |contenders| contenders.note_count("gave_up_session") == 1);
        assert_eq!(contenders.now() - last_contact, ms(12_000));
        assert_eq!(contenders.leaders(), []);
    }
}

#[test]
fn second_offer_waits_then_leads() {
    // LeaderElectionSupportTest.testReadyOffer: 1 leads, 2 waits; 1 stops as soon as 2 has determined its status.
    let settings = RecipeSettings { requeue: false, ..RecipeSettings::zookeeper() };
    let mut contenders = Contenders::with_config(2, settings, |config| config.down.push(n(2)));
    contenders.wait_for_leader();
    contenders.restart(n(2));
    contenders.step_until("N2 waits", |contenders| contenders.role_state(n(2)).label_id == "waiting");
    contenders.resign(n(1));
    contenders.step_until("N2 leads", |contenders| contenders.role(n(2)) == Role::Leader);
    assert_eq!(notes(&contenders, 2), ["session_opened", "entered", "watch_fired", "leads"]);
    assert_eq!(contenders.sent_count("children"), 3, "N1 lists the children once and N2 twice");
}

/// Starts all contenders at once and makes each leader resign in turn.
fn assert_all_lead_in_turn(nodes: u8) {
    let settings = RecipeSettings { requeue: false, ..RecipeSettings::zookeeper() };
    let mut contenders = Contenders::new(nodes, settings);
    let mut past_leaders: Vec<ProcessId> = Vec::new();
    while past_leaders.len() < usize::from(nodes) {
        contenders.step_until("a leader", |contenders| {
            assert!(contenders.leaders().len() <= 1, "two leaders");
            !contenders.leaders().is_empty()
        });
        let [leader] = contenders.leaders()[..] else { panic!("one leader") };
        assert!(!past_leaders.contains(&leader));
        past_leaders.push(leader);
        contenders.resign(leader);
    }
    contenders.run_for(ms(1_000));
    assert_eq!(contenders.leaders(), []);
    contenders.assert_no_violations();
}

#[test]
fn three_concurrent_contenders_lead_in_turn() {
    // LeaderElectionSupportTest.testNodes3.
    assert_all_lead_in_turn(3);
}

#[test]
fn maximum_number_of_concurrent_contenders_lead_in_turn() {
    // LeaderElectionSupportTest.testNodes3, scaled down from 100 offers to the simulator's node limit.
    assert_all_lead_in_turn(25);
}

#[test]
fn observer_sees_leaders_in_order() {
    // etcd, TestElectionFailover:
    // session 0 leads, session 1 campaigns, and session 0 closes. An observer sees both leaders in that order.
    let settings = RecipeSettings { requeue: false, ..RecipeSettings::herd() };
    let mut contenders = queued(3, settings);
    assert_eq!(contenders.role_state(n(3)).leader, Some(n(1)));
    contenders.resign(n(1));
    let mut seen = vec![n(1)];
    for _ in 0..2_000 {
        contenders.world.step();
        let follows = contenders.role_state(n(3)).leader;
        if follows != seen.last().copied() {
            seen.extend(follows);
        }
    }
    assert_eq!(seen, [n(1), n(2)]);
}

#[test]
fn earlier_children_do_not_block_election() {
    // etcd, TestElectionOnPrefixOfExistingKey:
    // other keys and past elections do not block the election. Only the sequence numbers carry over.
    let json = r#"{ "algorithm": "zookeeper", "nodes": 2,
        "initial": { "S1": { "created": 7, "zxid": 40 }, "S2": { "created": 7, "zxid": 40 }, "S3": { "created": 7, "zxid": 40 } } }"#;
    let recording = parse_scenario(json).expect("a valid scenario file");
    let mut world = recording.scenario.open().expect("a valid scenario");
    world.run_until(ms(5_000));
    let sim = world.as_ref();
    let mut role_states = sim.topology().nodes().map(|node| sim.node(node).role_state());
    let token = role_states.find(|state| state.role == Role::Leader).expect("a leader").token.expect("a token");
    assert!(token.number > 40);
    let queue = world.inspect(ProcessId::Server(1)).log;
    assert_eq!(queue.iter().map(|cell| cell.number).collect::<Vec<_>>(), [7, 8]);
}

/// Pauses the leader for 1.5 session timeouts while it and its successor write to the store.
fn run_stale_leader(fenced: bool) -> Box<dyn Simulation> {
    let fencing = if fenced { "on" } else { "off" };
    let json = format!(
        r#"{{ "algorithm": "zookeeper", "nodes": 3, "settings": {{ "preset": "zookeeper", "lead_until_lost": true }},
        "work": {{ "job": "database", "pace": "100ms" }}, "store": {{ "fencing": "{fencing}" }},
        "script": [ {{ "at": "6s", "pause": "leader" }} ] }}"#
    );
    let recording = parse_scenario(&json).unwrap_or_else(|errors| panic!("{errors:?}"));
    let mut run = ScenarioRun::new(&recording.scenario);
    run.run_until(ms(12_500));
    let mut world = run.sim;
    let sim = world.as_ref();
    let paused = sim.topology().nodes().find(|&node| sim.node(node).is_paused());
    let resume = Fault::Resume(Target::Process(paused.expect("a paused leader")), ResumeOrder::TimersFirst);
    world.inject(Initiator::Script, &resume);
    world.run_until(ms(16_000));
    world
}

#[test]
fn fencing_store_rejects_stale_leaders_write() {
    let world = run_stale_leader(true);
    assert!(world.message_counts(fenced_kind()).sent > 0);
    let world = run_stale_leader(false);
    assert_eq!(world.message_counts(fenced_kind()).sent, 0);
}

fn fenced_kind() -> u8 {
    FIRST_STORE_KIND + STORE_KINDS.iter().position(|kind| kind.id == "store_fenced").expect("a kind") as u8
}

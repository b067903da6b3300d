//! What particular actions do to the app, the client and the first timers. `action_matrix` checks that they do something.

use crate::app::count;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::facts::RequestFate;
use conclave_engine::sim::{EventKind, Fault, Micros, SECOND, SettingScope, Target, Value, field_by_id};
use conclave_test_support::scenario_run::{ms, n, open_document};

fn play(document: &str, until: Micros) -> Player {
    let mut player = open_document(document);
    player.advance(until);
    player
}

/// The app's only request leaves at 5 s and reaches N1 10 ms later. The response is on its way from 5,030 to 5,040 ms.
fn one_request(app: &str, script: &str) -> Player {
    let cluster = "algorithm: raft\nnodes: 3\nfirst_leader: 1\nnetwork: { latency: 10ms }";
    play(&format!("{cluster}\napp: {{ pace: 5s, retries: 0, {app} }}\nscript: [{script}]"), 9 * SECOND)
}

#[test]
fn message_actions_decide_the_fate_of_the_apps_request() {
    use RequestFate::{Confirmed, Duplicated, Unknown};
    for (script, fate, commits, finished_ms) in [
        ("", Confirmed, 1, 5_040),
        ("{ at: 4s, drop: { from: app } }", Unknown, 0, 6_000),
        ("{ at: 4s, drop: { to: app, every: true } }", Unknown, 1, 6_000),
        ("{ at: 4s, drop: { to: app, every: true } }, { at: 4500ms, heal: true }", Confirmed, 1, 5_040),
        ("{ at: 5005ms, drop: { from: app, to: 1, nth: 1 } }", Unknown, 0, 6_000),
        ("{ at: 5035ms, drop: { to: app } }", Unknown, 1, 6_000),
        ("{ at: 4s, delay: { from: app, every: true, by: 300ms } }", Confirmed, 1, 5_340),
        ("{ at: 5035ms, delay: { to: app, by: 300ms } }", Confirmed, 1, 5_340),
        ("{ at: 5035ms, delay: { to: app, by: 2s } }", Unknown, 1, 6_000),
        ("{ at: 5005ms, deliver: { from: app } }", Confirmed, 1, 5_035),
        ("{ at: 5005ms, duplicate: { from: app } }", Duplicated, 2, 5_040),
        ("{ at: 5035ms, duplicate: { to: app } }", Confirmed, 1, 5_040),
        ("{ at: 4s, link: { from: 1, to: app, latency: 100ms } }", Confirmed, 1, 5_220),
        ("{ at: 5035ms, crash: app }", Unknown, 1, 5_035),
    ] {
        let request = crate::app::requests(&one_request("", script))[0];
        assert_eq!(
            (request.fate, request.commits, request.finished_at),
            (fate, commits, Some(ms(finished_ms))),
            "{script}"
        );
    }
}

#[test]
fn a_crashed_app_sends_nothing_and_has_no_outage() {
    let script = "script: [{ at: 2010ms, crash: app }, { at: 4010ms, restart: app }]";
    let player = play(&format!("algorithm: raft\nnodes: 3\napp: true\n{script}"), 6 * SECOND);
    let requests = crate::app::requests(&player);
    let before_and_after = requests.windows(2).find(|pair| pair[0].issued_at == ms(2_000)).unwrap();
    assert_eq!((before_and_after[0].fate, before_and_after[1].issued_at), (RequestFate::Unknown, ms(4_250)));
    assert_eq!(before_and_after[1].fate, RequestFate::Confirmed);
    assert_eq!(player.sim().facts().app().unwrap().outages(), []);
}

#[test]
fn a_duplicated_request_is_applied_once_with_an_id_or_an_idempotent_producer() {
    let script = "{ at: 5001ms, duplicate: { from: app } }";
    let producer = format!("algorithm: kafka\nnodes: 3\napp: {{ preset: kafka, pace: 5s }}\nscript: [{script}]");
    for player in [one_request("request_ids: true", script), play(&producer, 9 * SECOND)] {
        let request = crate::app::requests(&player)[0];
        assert_eq!((request.fate, request.is_deduplicated), (RequestFate::Confirmed, true));
    }
}

#[test]
fn the_apps_links_have_the_networks_loss_spikes_and_duplicates() {
    let run = |fields: &str| {
        play(&format!("algorithm: raft\nnodes: 1\napp: {{ pace: 50ms, retries: 0 }}\n{fields}"), 21 * SECOND)
    };
    // Half of the 400 requests arrive, and half of their responses.
    for fields in ["network: { loss: 50% }", "script: [{ at: 0s, link: { from: 1, to: app, loss: 50% } }]"] {
        assert!((75..130).contains(&count(&run(fields), RequestFate::Confirmed)), "{fields}");
    }
    assert!((160..250).contains(&count(&run("network: { duplicate: 50% }"), RequestFate::Duplicated)));
    let spikes = run("network: { tail_chance: 100%, tail_latency: 300ms }");
    assert_eq!(spikes.sim().facts().app().unwrap().latency(), Some(ms(600)));
}

#[test]
fn only_an_action_that_names_the_client_keeps_it_from_a_node() {
    for (faults, refusal) in [
        (&["isolate: app"][..], Some("client_cut_off")),
        (&["cut: { from: 1, to: app }"], Some("client_cut_off")),
        (&["partition: [[1, 2], [3, app]]"], Some("client_cut_off")),
        (&["isolate: 1", "cut: { from: 1, to: app }"], Some("client_cut_off")),
        (&["crash: app"], Some("client_down")),
        (&["isolate: 1"], None),
        (&["cut: { from: 2, to: app }"], None),
        (&["partition: [[1, 2, app], [3]]"], None),
        (&["isolate: app", "heal: true", "isolate: 1"], None),
        (&["crash: app", "restart: app"], None),
    ] {
        let script: String = faults.iter().map(|fault| format!("{{ at: 1s, {fault} }}, ")).collect();
        let cluster = "algorithm: raft\nnodes: 3\nfirst_leader: 1";
        let player = play(&format!("{cluster}\nscript: [{script}{{ at: 1010ms, request: x=1, to: 1 }}]"), 2 * SECOND);
        let mut actions =
            player.sim().history().events().filter(|event| matches!(event.kind, EventKind::Action { .. }));
        assert_eq!(actions.next_back().unwrap().reason.map(|reason| reason.0), refusal, "{faults:?}");
    }
}

#[test]
fn a_time_that_is_tuned_at_0_ms_gives_the_same_run_as_the_setting() {
    for (algorithm, settings) in [
        ("raft", "election_timeout: [2s, 3s], heartbeat: 70ms"),
        ("raft", "heartbeat_timeout: 1s"),
        ("paxos", "window: 2s"),
        ("zab", "tick_time: 700ms"),
        ("bully", "answer: 300ms"),
        ("zookeeper", "session_timeout: 3s"),
        ("lease", "retry_period: 130ms"),
        ("kafka", "session_timeout: 3s"),
    ] {
        let run = |fields: String| {
            let player = play(&format!("algorithm: {algorithm}\nnodes: 3\n{fields}"), 16 * SECOND);
            let events =
                player.sim().history().events().filter(|event| !matches!(event.kind, EventKind::Action { .. }));
            events.map(|event| (event.at, event.process)).collect::<Vec<_>>()
        };
        let crash = "{ at: 8s, power_off: leader }";
        let tuned = run(format!("script: [{{ at: 0ms, tune: {{ {settings} }} }}, {crash}]"));
        assert!(tuned == run(format!("settings: {{ {settings} }}\nscript: [{crash}]")), "{algorithm}");
    }
}

#[test]
fn an_election_timeout_that_is_tuned_at_0_ms_decides_the_first_election() {
    let script =
        "[{ at: 0ms, tune: { election_timeout: [2s, 3s] } }, { after: 0ms, tune: { election_timeout: 1s }, of: 2 }]";
    let scripted = play(&format!("algorithm: raft\nnodes: 3\nscript: {script}"), 4 * SECOND);
    let first = scripted.sim().facts().tenures()[0];
    assert_eq!((first.process, first.from / ms(100)), (n(2), 10));

    let mut player = open_document("algorithm: raft\nnodes: 3");
    let key = field_by_id(player.sim().setting_fields(), "election_timeout").unwrap().key;
    player.apply_action(Fault::ChangeSetting(SettingScope::Protocol, key, Value::Range(2 * SECOND, 3 * SECOND)));
    player.advance(4 * SECOND);
    assert!(player.sim().facts().tenures()[0].from > 2 * SECOND);
}

#[test]
fn a_node_that_starts_out_down_can_be_restarted_at_0_ms() {
    let mut player = open_document("algorithm: raft\nnodes: 3\ninitial: { 1: { down: true } }");
    assert_eq!(player.apply_action(Fault::Restart(Target::Process(n(1)))).rejection, None);
}

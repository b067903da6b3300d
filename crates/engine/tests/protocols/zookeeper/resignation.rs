//! A contender that resigns permanently (K-7), in any state, never leads again and leaves no znode behind.

use conclave_engine::protocols::zookeeper::RecipeSettings;
use conclave_engine::sim::{Fault, MessageSelector, ProcessId, Simulation};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::recipe_cluster::Contenders;

const SERVERS: [ProcessId; 3] = [ProcessId::Server(1), ProcessId::Server(2), ProcessId::Server(3)];

fn no_requeue() -> RecipeSettings {
    RecipeSettings { requeue: false, ..RecipeSettings::zookeeper() }
}

/// Asserts that the only contender stays resigned and leaves no znode behind.
fn assert_stays_resigned(contenders: &mut Contenders) {
    let times_led = contenders.note_count("leads");
    contenders.run_for(ms(30_000));
    assert_eq!(contenders.role_state(n(1)).label_id, "resigned");
    assert_eq!(contenders.note_count("leads"), times_led, "the contender led after resigning");
    for server in SERVERS {
        assert!(contenders.world.inspect(server).log.is_empty(), "the contender left a znode");
    }
    contenders.assert_no_violations();
}

#[test]
fn resigns_before_session_is_created() {
    let mut contenders = Contenders::new(1, no_requeue());
    assert_stays_resigned(contenders.run_for(ms(100)).resign(n(1)));
}

#[test]
fn resigns_while_ensemble_is_down() {
    let mut contenders = Contenders::with_config(1, no_requeue(), |config| config.down.extend(SERVERS));
    contenders.run_for(ms(5_000)).resign(n(1));
    for server in SERVERS {
        contenders.restart(server);
    }
    assert_stays_resigned(&mut contenders);
}

#[test]
fn resigns_while_znode_is_being_created() {
    for wait_ms in [1, 15, 25] {
        let mut contenders = Contenders::new(1, no_requeue());
        contenders.step_until("a create request", |contenders| contenders.sent_count("create") == 1);
        assert_stays_resigned(contenders.run_for(ms(wait_ms)).resign(n(1)));
        assert_eq!(contenders.sent_count("delete"), 1);
    }
}

#[test]
fn resigns_after_create_request_or_reply_is_lost() {
    for lost in ["create", "created"] {
        let mut contenders = Contenders::new(1, no_requeue());
        let kind = Some(contenders.kind_index(lost));
        contenders.inject(Fault::Drop(MessageSelector::Matching { kind, from: None, to: None }));
        contenders
            .step_until("the client disconnects", |contenders| contenders.role_state(n(1)).label_id == "disconnected");
        assert_stays_resigned(contenders.resign(n(1)));
        assert_eq!(contenders.sent_count("delete"), u64::from(lost == "created"));
    }
}

#[test]
fn resigns_while_session_expires() {
    let mut contenders = Contenders::new(1, no_requeue());
    contenders.wait_for_leader();
    contenders.isolate(n(1)).run_for(ms(500));
    contenders.resign(n(1)).run_for(ms(10_000)).heal();
    contenders.step_until("the client learns of the expiry", |contenders| contenders.note_count("lost_session") == 1);
    assert_stays_resigned(&mut contenders);
}

#[test]
fn contender_with_requeue_leads_again() {
    let mut contenders = Contenders::new(1, RecipeSettings::zookeeper());
    contenders.run_for(ms(100)).resign(n(1));
    assert_eq!(contenders.wait_for_leader(), n(1));
}

//! Disables each rule of the ZooKeeper recipe to show why it is needed.

use conclave_engine::protocols::zookeeper::{RecipeSettings, Switch, Switches};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, Job, MessageSelector, ProcessId, Target, WriteOutcome};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::recipe_cluster::{Contenders, queued};

fn without(rules: &[Switch]) -> RecipeSettings {
    RecipeSettings { switches: Switches::from_slice(rules), ..RecipeSettings::zookeeper() }
}

/// Asserts that the schedule is safe with the rule, and returns the invariants violated without it.
fn violations_without(rule: Switch, schedule: impl Fn(RecipeSettings) -> Contenders) -> Vec<&'static str> {
    let baseline = schedule(without(&[]));
    assert_eq!(baseline.violations(), Vec::<&str>::new(), "with the rule");
    schedule(without(&[rule])).violations()
}

#[test]
fn leading_on_a_watch_event_elects_two_leaders() {
    let schedule = |settings| {
        let mut contenders = queued(3, settings);
        contenders.crash(n(2)).run_for(ms(8_000));
        contenders
    };
    assert_eq!(schedule(without(&[])).leaders(), [n(1)]);
    assert_eq!(schedule(without(&[Switch::LeadOnWatchEvent])).leaders(), [n(1), n(3)]);
    assert_eq!(violations_without(Switch::LeadOnWatchEvent, schedule), ["lowest_leads"]);
}

#[test]
fn skipping_the_predecessor_check_leaves_a_watch_that_never_fires() {
    let schedule = |settings: RecipeSettings| {
        let settings = RecipeSettings { requeue: false, ..settings };
        let mut contenders = Contenders::with_config(2, settings, |config| config.down.push(n(2)));
        contenders.wait_for_leader();
        contenders.restart(n(2));
        let watch_kind = contenders.kind_index("watch");
        contenders.step_until("N2 requests the watch", |contenders| contenders.sent_count("watch") == 1);
        // Delay the watch request until the predecessor is gone.
        let watch = MessageSelector::Matching { kind: Some(watch_kind), from: None, to: None };
        contenders.inject(Fault::Delay(watch, ms(300))).resign(n(1)).run_for(ms(300_000));
        contenders
    };
    assert_eq!(schedule(without(&[])).leaders(), [n(2)]);
    assert_eq!(violations_without(Switch::SkipExistsCheck, schedule), ["watches_fire"]);
}

#[test]
fn ignoring_a_disconnect_leaves_two_leaders() {
    let schedule = |settings| {
        let mut contenders = queued(2, settings);
        contenders.isolate(n(1)).run_for(ms(8_000));
        contenders
    };
    assert_eq!(schedule(without(&[])).leaders(), [n(2)]);
    let leaders = schedule(without(&[Switch::IgnoreDisconnect])).leaders();
    assert_eq!(leaders, [n(1), n(2)], "N1 still leads after its session expires");
}

#[test]
fn skipping_the_owner_check_leads_with_an_old_sessions_znode() {
    let mut violations = Vec::new();
    for phase in (0..2_000).step_by(200) {
        // The client expires its session before the service does, so its old znode is still listed.
        let schedule = |settings: RecipeSettings| {
            let mut contenders = queued(1, RecipeSettings { client_side_expiry: true, ..settings });
            contenders.run_for(ms(phase)).isolate(n(1));
            contenders.step_until("the client expires its session", |contenders| {
                contenders.note_count("gave_up_session") > 0
            });
            contenders.inject(Fault::Rejoin(Target::Process(n(1)))).run_for(ms(10_000));
            contenders
        };
        violations.extend(violations_without(Switch::SkipOwnerCheck, schedule));
    }
    assert!(violations.contains(&"leads_by_its_own_session"), "{violations:?}");
}

#[test]
fn sorting_by_full_name_elects_the_wrong_client() {
    let mut violations = Vec::new();
    for seed in 1..=5 {
        let schedule = |settings| {
            let mut contenders = Contenders::with_config(3, settings, |config| config.seed = seed);
            contenders.run_for(ms(5_000));
            contenders
        };
        violations.extend(violations_without(Switch::SortByName, schedule));
    }
    assert!(violations.contains(&"lowest_leads"), "{violations:?}");
}

#[test]
fn retrying_create_after_a_lost_reply_leaves_an_orphan_znode() {
    let schedule = |settings| {
        let mut contenders = Contenders::with_config(2, settings, |config| config.down.push(n(2)));
        let kind = Some(contenders.kind_index("created"));
        contenders.inject(Fault::Drop(MessageSelector::Matching { kind, from: None, to: Some(Target::Process(n(1))) }));
        contenders.run_for(ms(20_000));
        contenders
    };
    assert_eq!(schedule(without(&[])).leaders(), [n(1)]);
    let orphaned = schedule(without(&[Switch::SkipGuidLookup]));
    assert_eq!(orphaned.role(n(1)), Role::Follower, "N1 waits behind its own orphan znode");
    assert_eq!(violations_without(Switch::SkipGuidLookup, schedule), ["one_znode_per_session"]);
}

#[test]
fn watch_that_is_not_restored_after_reconnecting_never_fires() {
    let schedule = |settings: RecipeSettings| {
        let settings = RecipeSettings { requeue: false, ..settings };
        let mut contenders = queued(2, settings);
        let server: ProcessId = contenders.process(n(2)).client().expect("a client").server();
        contenders.cut_link(n(2), server);
        contenders.step_until("N2 reconnects", |contenders| contenders.note_count("reconnected") > 0);
        contenders.run_for(ms(500)).resign(n(1)).run_for(ms(300_000));
        contenders
    };
    assert_eq!(schedule(without(&[])).leaders(), [n(2)]);
    assert_eq!(violations_without(Switch::SkipWatchRestore, schedule), ["watches_fire"]);
}

// Values that don't work as fencing tokens (docs/protocols/fencing.md).

/// Clients that run a workload, so that the store sees their tokens.
fn with_workload(rules: &[Switch], nodes: u8) -> Contenders {
    let mut contenders = Contenders::with_config(nodes, without(rules), |config| {
        config.down.extend((2..=nodes).map(n));
        config.workload.job = Job::Scheduler;
    });
    contenders.wait_for_leader();
    contenders.run_for(ms(2_000));
    contenders
}

/// The number of writes from `node` that the store accepted.
fn accepted_from(contenders: &Contenders, node: u8) -> usize {
    let rows = contenders.world.sim().store().ledger.iter();
    rows.filter(|row| row.writer == n(node) && row.outcome == WriteOutcome::Accepted).count()
}

#[test]
fn znode_sequence_as_fencing_token_locks_out_the_new_leader() {
    // N1 and N2 lead in turn and crash. N3 then finds a re-created parent znode.
    let schedule = |rules: &[Switch]| {
        let mut contenders = with_workload(rules, 3);
        contenders.restart(n(2)).run_for(ms(3_000));
        contenders.crash(n(1)).run_for(ms(8_000));
        assert_eq!(contenders.leaders(), [n(2)]);
        contenders.crash(n(2)).run_for(ms(8_000));
        contenders.restart(n(3)).run_for(ms(3_000));
        contenders
    };
    assert!(accepted_from(&schedule(&[]), 3) > 0, "with the czxid the new leader writes");
    let contenders = schedule(&[Switch::UseSequenceAsToken]);
    assert!(accepted_from(&contenders, 2) > 0);
    assert_eq!(accepted_from(&contenders, 3), 0, "the sequence restarts at 0, which locks out the new leader");
}

#[test]
fn session_id_as_fencing_token_locks_out_an_older_session() {
    // N1's session is older than N2's, but N1 steps down and rejoins the queue behind N2.
    let schedule = |rules: &[Switch]| {
        let mut contenders = with_workload(rules, 2);
        contenders.restart(n(2)).run_for(ms(3_000));
        let before = accepted_from(&contenders, 1);
        contenders.resign(n(1)).run_for(ms(4_000));
        assert_eq!(contenders.leaders(), [n(2)]);
        contenders.resign(n(2)).run_for(ms(4_000));
        accepted_from(&contenders, 1) - before
    };
    assert!(schedule(&[]) > 0, "with the czxid N1 can write again");
    assert_eq!(schedule(&[Switch::UseSessionAsToken]), 0, "N1's older session is always rejected");
}

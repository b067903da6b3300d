//! Script entries run at the right time, and a world starts in the state that its scenario specifies.

use conclave_engine::playback::headless;
use conclave_engine::scenarios::{Condition, Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::cluster::term_and_role::RoleState;
use conclave_engine::sim::{
    DataValue, DisplayValue, Event, EventKind, Fault, Initiator, LinkConfig, ResumeOrder, SECOND, Status, Target, Value,
};
use conclave_test_support::cluster::{ms, n};
use conclave_test_support::scenario_run::{ScenarioRun, raft_scenario, with_setting};
use conclave_test_support::toy::toy;

#[test]
fn absolute_relative_and_random_triggers_fire_at_the_right_times() {
    let mut scenario = Scenario::new(toy());
    let at = |low, high, action| Entry { trigger: Trigger::At(low, high), action };
    scenario.script = vec![
        at(ms(700), ms(700), Fault::Crash(Target::Process(n(1)))),
        Entry::after(ms(50), Fault::Restart(Target::Process(n(1)))),
        at(ms(100), ms(300), Fault::Crash(Target::Process(n(2)))),
        Entry::after(ms(50), Fault::Restart(Target::Process(n(2)))),
    ];
    let times = |scenario: &Scenario| {
        let mut run = ScenarioRun::new(scenario);
        run.run_until(SECOND);
        run.sim.history().actions.iter().map(|action| (action.at, action.fault.clone())).collect::<Vec<_>>()
    };
    let first = times(&scenario);
    assert!((ms(100)..=ms(300)).contains(&first[0].0));
    assert_eq!(first[1].0, first[0].0 + ms(50));
    assert_eq!((first[2].0, first[3].0), (ms(700), ms(750)));
    // Appending an entry does not change the random times of the earlier entries.
    scenario.script.push(at(ms(10), ms(90), Fault::Heal));
    let second = times(&scenario);
    assert_eq!(second[1..], first[..]);
    scenario.seed += 1;
    assert_ne!(times(&scenario)[1].0, second[1].0);
}

#[test]
fn elected_counts_leaders_since_the_last_non_relative_entry() {
    // The next leader is elected long before the second entry runs, and still counts.
    let mut scenario = raft_scenario();
    scenario.script = vec![
        Entry::at(ms(1_000), Fault::Crash(Target::Leader)),
        Entry::after(ms(2_000), Fault::Write(Default::default(), Target::Leader)),
        Entry::when(Condition::Elected, Fault::Pause(Target::Leader)),
    ];
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(5 * SECOND);
    assert_eq!(run.action_time(2), Some(ms(3_000)));
}

#[test]
fn entry_runs_as_soon_as_its_condition_holds() {
    let mut scenario = raft_scenario();
    scenario.script = vec![
        Entry::when(Condition::Elected, Fault::Isolate(Target::Leader)),
        Entry::when(Condition::Elected, Fault::Heal),
        Entry::after(ms(1_000), Fault::Crash(Target::Leader)),
        Entry::when(Condition::Leaderless, Fault::Restart(Target::MostFollowed)),
    ];
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(10 * SECOND);
    assert_eq!(run.action_time(0), Some(run.tenures()[0].from));
    assert_eq!(run.action_time(1), Some(run.tenures()[1].from), "the isolated leader does not count as newly elected");
    assert!(run.action_time(2).is_some());
    assert_eq!(run.action_time(3), run.action_time(2), "there is no leader right after the crash");
}

#[test]
fn two_leaders_and_quiet_conditions_trigger_entries() {
    let mut scenario = raft_scenario();
    scenario.script = vec![
        Entry::when(Condition::Elected, Fault::Pause(Target::Leader)),
        Entry::when(Condition::TwoLeaders, Fault::Resume(Target::OldLeader, ResumeOrder::InboxFirst)),
        Entry::when(Condition::Quiet(ms(500)), Fault::Crash(Target::Leader)),
    ];
    let mut run = ScenarioRun::new(&scenario);
    let (mut before, mut changed_at, mut quiet_since) = (Vec::new(), 0, None);
    headless::run(run.sim.as_mut(), &mut run.scheduler, &[], 10 * SECOND, |sim| {
        if sim.history().actions.len() == 3 {
            quiet_since.get_or_insert(changed_at);
        }
        let processes = sim.topology().all().map(|process| sim.node(process));
        let state: Vec<_> = processes.map(|it| (RoleState { token: None, ..it.role_state() }, it.status())).collect();
        if before.last() != Some(&state) {
            changed_at = sim.now();
            before = vec![state];
        }
        true
    });
    assert_eq!(run.action_time(1), Some(run.tenures()[1].from));
    assert_eq!(run.action_time(2), quiet_since.map(|since| since + ms(500)));
}

#[test]
fn split_vote_condition_holds_only_when_no_candidate_can_win() {
    let mut seen = 0;
    for seed in 0..60 {
        let mut scenario = with_setting(raft_scenario(), "election_timeout", Value::Range(ms(150), ms(165)));
        scenario.seed = seed;
        scenario.script = vec![Entry::when(Condition::SplitVote, Fault::Heal)];
        let mut run = ScenarioRun::new(&scenario);
        run.run_until(2 * SECOND);
        let Some(at) = run.action_time(0) else { continue };
        seen += 1;
        let is_action = |event: &&Event| event.at == at && matches!(event.kind, EventKind::Action { .. });
        let action_id = run.sim.history().events().find(is_action).unwrap().id;
        let before = run.sim.history().events().take_while(|event| event.id < action_id);
        let terms = before.filter_map(|event| match event.kind {
            EventKind::RoleChanged(role_state) => role_state.term,
            _ => None,
        });
        let split_term = terms.max();
        let was_leaderless = run.tenures().iter().all(|tenure| tenure.term != split_term);
        assert!(was_leaderless, "seed {seed}: {split_term:?} had a leader");
    }
    assert!(seen > 10, "{seen}");
}

#[test]
fn script_entries_run_after_events_at_the_same_time() {
    let mut scenario = Scenario::new(toy());
    scenario.network.latency = (ms(10), ms(10));
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(SECOND);
    let is_delivery = |event: &&Event| event.at > ms(500) && matches!(event.kind, EventKind::Delivered { .. });
    let delivery = run.sim.history().events().find(is_delivery).unwrap().at;
    scenario.script = vec![Entry::at(delivery, Fault::Crash(Target::Leader)), Entry::at(delivery, Fault::Heal)];
    let mut run = ScenarioRun::new(&scenario);
    run.run_until(SECOND);
    let simultaneous: Vec<_> =
        run.sim.history().events().filter(|event| event.at == delivery && event.starts_step).collect();
    let actions = simultaneous.iter().rev().take_while(|event| matches!(event.kind, EventKind::Action { .. })).count();
    assert_eq!(actions, 2, "both actions run after all other events at that time");
    assert!(run.sim.history().actions.iter().all(|action| action.initiator == Initiator::Script));
}

#[test]
fn nodes_start_in_the_configured_state() {
    let mut scenario = raft_scenario();
    let mut first = InitialState::new(n(1));
    first.disk = vec![
        ("term".into(), DataValue::Number(4)),
        ("vote".into(), DataValue::Number(3)),
        ("log".into(), DataValue::List(vec![DataValue::Number(1), DataValue::Number(4)])),
    ];
    first.settings = vec![(0, Value::Range(ms(900), ms(900)))];
    scenario.initial = vec![first, InitialState { down: true, ..InitialState::new(n(2)) }];
    scenario.links = vec![(n(3), n(4), LinkConfig { latency: Some((ms(99), ms(99))), loss: None })];
    let run = ScenarioRun::new(&scenario);
    assert_eq!(run.log_terms(n(1)), [1, 4]);
    assert_eq!(run.inspect_value(n(1), "term"), DisplayValue::Number(4));
    assert_eq!(run.inspect_value(n(1), "vote"), DisplayValue::Process(n(3)));
    assert_eq!(run.sim.setting(n(1), 0), Value::Range(ms(900), ms(900)));
    assert_eq!(run.sim.setting(n(2), 0), Value::Range(ms(150), ms(300)));
    assert_eq!(run.sim.node(n(2)).status(), Status::Down);
    assert_eq!(run.sim.network().link(n(3), n(4)).overrides.latency, Some((ms(99), ms(99))));
}

#[test]
fn invalid_scenario_error_has_the_field_path() {
    let error_path = |configure: fn(&mut Scenario)| {
        let mut scenario = raft_scenario();
        configure(&mut scenario);
        scenario.open().map(|_| ()).unwrap_err().path
    };
    assert_eq!(error_path(|scenario| scenario.nodes = 0), "nodes");
    assert_eq!(error_path(|scenario| scenario.nodes = 26), "nodes");
    assert_eq!(error_path(|scenario| scenario.preset = "none"), "settings.preset");
    assert_eq!(error_path(|scenario| scenario.settings = vec![(0, Value::Bool(true))]), "settings.election_timeout");
    assert_eq!(error_path(|scenario| scenario.settings = vec![(99, Value::Bool(true))]), "settings");
    assert_eq!(error_path(|scenario| scenario.network.latency = (0, 0)), "wires.latency");
    assert_eq!(error_path(|scenario| scenario.initial = vec![InitialState::new(n(9))]), "initial.9");
    assert_eq!(error_path(|scenario| scenario.links = vec![(n(1), n(1), LinkConfig::default())]), "links[0]");
    let bad_disk = |scenario: &mut Scenario| {
        let mut first = InitialState::new(n(1));
        first.disk = vec![("log".into(), DataValue::Bool(true))];
        scenario.initial = vec![first];
    };
    assert_eq!(error_path(bad_disk), "initial.1.log");
}

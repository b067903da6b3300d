//! Files and links that name a retired setting open without it, and get one notice.

use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::protocols::RETIRED_SETTINGS;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::{Fault, ProcessId, SECOND, SettingScope, Value};
use conclave_formats::document::{
    format_scenario_json, parse_experiment, parse_scenario, retired_notice_in, validate_scenario,
};
use conclave_formats::link::ShareLink;
use conclave_formats::url::{AppRoute, Page};

fn notice_for(name: &str) -> String {
    format!("The setting {name} no longer exists and was ignored.")
}

#[test]
fn file_opens_as_if_it_did_not_name_the_setting() {
    for (algorithm, _, name) in RETIRED_SETTINGS {
        let file = |setting: &str, entries: &str| {
            format!(
                "algorithm: {algorithm}
settings: {{ {setting} }}
initial: {{ 2: {{ {setting} }} }}
script: [{entries} {{ at: 5s, tune: {{ network.loss: 1%, {setting} }} }}, {{ wait: 1s, crash: 2, caption: Down. }}]
interventions: [{entries}]
figure:
  choices:
    options: [{{ label: A }}, {{ label: B, seed: 2, settings: {{ {setting} }} }}]"
            )
        };
        let setting = format!("{name}: false");
        let old = file(&setting, &format!("{{ at: 1s, tune: {{ {setting} }} }},"));
        let (recording, warnings) = validate_scenario(&old).expect(name);
        assert_eq!(Ok(&recording), parse_scenario(&file("", "")).as_ref(), "{name}");
        let notices: Vec<_> = warnings.iter().filter(|it| it.message.contains(name)).collect();
        assert_eq!(notices.iter().map(|it| (it.line, &it.message)).collect::<Vec<_>>(), [(2, &notice_for(name))]);
    }
}

#[test]
fn link_opens_as_if_it_did_not_have_the_setting() {
    for (algorithm, key, name) in RETIRED_SETTINGS {
        let algorithm = Algorithm::by_id(algorithm).unwrap();
        assert!(algorithm.fields().iter().all(|field| field.key != key && field.id != name), "{name} is in use");
        let clean = Scenario { initial: vec![InitialState::new(ProcessId::Node(2))], ..Scenario::new(algorithm) };
        let change = Fault::ChangeSetting(SettingScope::Protocol, key, Value::Bool(false));
        let mut old = Recording::new(clean.clone());
        old.scenario.settings.push((key, Value::Bool(false)));
        old.scenario.initial[0].settings.push((key, Value::Bool(true)));
        old.scenario.script.push(Entry { trigger: Trigger::At(SECOND, SECOND), action: change.clone() });
        old.actions.push(UserAction { at: SECOND, after_steps: 0, fault: change });
        let link = ShareLink::parse(&ShareLink::from_recording(old, 0).encode()).expect(name);
        assert_eq!(link.recordings(), [Recording::new(clean)]);
        assert_eq!(link.notice(None), Some(notice_for(name)));
        assert_eq!(link.clone().without_notice().notice(None), None);
        assert_eq!(ShareLink::parse(&link.encode()).unwrap().notice(None), None);
    }
}

#[test]
fn the_other_lines_of_a_script_keep_their_times() {
    let script = |entries: &str| parse_scenario(&format!("{{ algorithm: lease, script: [{entries}] }}")).unwrap();
    let retired = "tune: { track_delays: false }";
    let old = script("{ at: 1s, tune: { track_delays: false, release: false } }");
    assert_eq!(old, script("{ at: 1s, tune: { release: false } }"));
    assert_eq!(script(&format!("{{ at: 4s, {retired}, caption: Now. }}")), script("{ at: 4s, caption: Now. }"));
    for next in ["when: elected, crash: 1", "after: 1s, crash: 1", "wait: 1s, caption: Later."] {
        let old = script(&format!("{{ at: 4s, {retired} }}, {{ {next} }}"));
        assert_eq!(old, script(&format!("{{ at: 4s, tune: {{ without: [] }} }}, {{ {next} }}")));
        assert_eq!(parse_scenario(&format_scenario_json(&old)), Ok(old));
    }
}

#[test]
fn experiment_keeps_its_cases_and_measures_from_the_same_entry() {
    let old = "base:
  algorithm: lease
  script: [{ at: 1s, tune: { track_delays: false } }, { at: 2s, crash: 1 }, { at: 3s, crash: 2 }]
since: 1
vary: { settings.track_replicas: [true, false] }
show: { knobs: [{ path: settings.accept_requests }] }";
    let experiment = parse_experiment(old).unwrap();
    let today = "{ base: { algorithm: lease, script: [{ at: 2s, crash: 1 }, { at: 3s, crash: 2 }] }, since: 0 }";
    let today = parse_experiment(today).unwrap().cases.remove(0);
    assert_eq!(experiment.cases.len(), 2);
    assert!(experiment.cases.iter().all(|case| case.scenario == today.scenario && case.plan == today.plan));
    assert!(experiment.display.adjustable.is_empty());
    assert_eq!(
        retired_notice_in(old).unwrap().message,
        "The settings accept_requests, track_delays and track_replicas no longer exist and were ignored."
    );
}

#[test]
fn lab_url_ignores_the_setting() {
    let route = AppRoute::parse("#/lab/etcd?set.settings.etcd_edge_cases=false&set.nodes=3");
    let Page::Lab(lab) = route.page else { panic!("not the Lab") };
    assert_eq!(lab.overrides, [("nodes".into(), "3".into())]);
    assert_eq!(route.errors.iter().map(ToString::to_string).collect::<Vec<_>>(), [notice_for("etcd_edge_cases")]);
}

#[test]
fn the_name_is_only_retired_as_a_setting_of_its_algorithm() {
    assert!(parse_scenario("{ algorithm: raft, settings: { track_delays: false } }").is_err());
    assert_eq!(retired_notice_in("{ algorithm: lease, title: track_delays }"), None);
}

//! Runs reconstructed from recorded logs: headlines, rendering, explanations and replay in the simulator.

use crate::recorded::{load_fixture, parse_logs};
use conclave_engine::playback::Recording;
use conclave_engine::sim::{Fault, ProcessId, Target};
use conclave_formats::document::parse_experiment;
use conclave_formats::embed::{Event, EventTracker};
use conclave_formats::url::{AppRoute, Page};
use conclave_logs::pipeline::render_trace;
use conclave_logs::replay::{LeaderlessStats, Liveness, ObservedRun, ObservedStatus, TimeRange, WhatIf};
use conclave_render::Theme;
use conclave_render::export::BUNDLED_STYLESHEETS;
use conclave_render::timeline::{Paint, Shape};
use conclave_text::why::Question;
use std::cmp::Ordering;

pub fn load_observed(directory: &str) -> ObservedRun {
    ObservedRun::parse(&render_trace(&parse_logs(&load_fixture(directory)))).expect("a run")
}

/// The headline at a time of day, such as `23:35:41`.
fn headline_at(run: &ObservedRun, time: &str) -> String {
    let moment =
        (0..=run.length).step_by(1000).find(|&at| run.format_time(at).as_str() >= time).expect("within the logs");
    run.headline(&run.member_states(run.events_until(moment)), moment).title
}

#[test]
fn cluster_description_omits_an_assumed_year_and_zone() {
    let describe = |timestamp: &str| {
        let line = format!("{timestamp} 1 leaderelection.go:258] successfully acquired lease ops/widgets\n");
        let run = ObservedRun::parse(&render_trace(&parse_logs(&vec![("a.log".into(), line)]))).expect("a run");
        run.describe_cluster().split_once(" to ").expect("a time range").1.to_owned()
    };
    assert_eq!(describe("I0312 10:00:00.000000"), "10:00:00 on March 12");
    assert_eq!(describe("2024-03-12T10:00:00Z stderr F I0312 10:00:00.000000"), "10:00:00 UTC on March 12, 2024");
}

#[test]
fn a_leaderless_moment_names_its_diagnosis_and_the_next_leader() {
    let text = conclave_test_support::repo::path("tests/golden/reported/etcd35-slow-disk.log");
    #[allow(clippy::disallowed_methods, reason = "reads a fixture")]
    let logs = vec![("n1.log".into(), std::fs::read_to_string(text).expect("a fixture"))];
    let run = ObservedRun::parse(&render_trace(&parse_logs(&logs))).expect("a run");
    let (at, events) = (600_000, run.events_until(600_000));
    let details = run.headline(&run.member_states(events), at).details;
    assert!(details.ends_with("stepped down. b2b2b2b2b2b2b2b2 becomes leader at 10:00:03.020."), "{details}");
    let last_step = |events| run.explain(Question::Headline, events).steps.pop().expect("a step").text();
    assert!(last_step(events).contains("Likely cause: a slow disk."), "{}", last_step(events));
    assert_eq!(last_step(1), "The logs don't show what caused this event.");
}

#[test]
fn headline_follows_the_logs() {
    let run = load_observed("etcd");
    assert_eq!(run.describe_cluster(), "etcd 3.5.1, 3 known members, 23:35:40 to 23:35:50 UTC on December 18, 2026");
    assert_eq!(headline_at(&run, "23:35:41"), "n1 is leader in term 2");
    assert_eq!(headline_at(&run, "23:35:45.500"), "These logs show no leader at this point");
    assert_eq!(headline_at(&run, "23:35:47"), "n3 is leader in term 3");
    let run = load_observed("redis-sentinel");
    assert_eq!(headline_at(&run, "23:39:15"), "2 masters at once: redis1 and redis2");
}

#[test]
fn state_missing_from_the_logs_is_unknown() {
    let run = load_observed("etcd");
    let states = run.member_states(0);
    assert!(
        states
            .iter()
            .all(|member| member.liveness == Liveness::Unknown && member.role.is_none() && member.term.is_none())
    );
    let scene = run.scene(&run.member_states(run.events.len()));
    assert!(scene.links.is_empty() && scene.rings.is_empty());
    let kubernetes = load_observed("kubernetes-two-leaders");
    let states = kubernetes.member_states(kubernetes.events.len());
    assert!(states.iter().all(|member| member.term.is_none()), "there are no terms");
}

/// n2 is removed from the cluster after it stopped, which must not mark it as up.
#[test]
fn being_mentioned_by_others_does_not_mark_a_member_as_up() {
    let run = load_observed("etcd-member-replaced");
    let states = run.member_states(run.events.len());
    assert_eq!(run.members[1], "n2");
    assert_eq!((states[1].liveness, states[3].liveness), (Liveness::Down, Liveness::Up));
}

#[test]
fn cluster_view_and_timeline_show_member_names() {
    let run = load_observed("etcd");
    let scene = run.scene(&run.member_states(run.events.len()));
    let names: Vec<&str> =
        scene.nodes.iter().flat_map(|node| &node.observed).map(|member| member.name.as_str()).collect();
    assert_eq!(names, ["n1", "n2", "n3"]);
    let timeline =
        run.render_timeline(&run.lanes(), &run.timeline_layout(900.0, 16.0, TimeRange { from: 0, length: run.length }));
    let has_text = |expected: &str| {
        timeline.shapes.iter().any(|shape| matches!(shape, Shape::Text(text) if text.text == expected))
    };
    assert!(["n2", "leader, term 2", "23:35:46"].into_iter().all(has_text), "{timeline:?}");
    let is_dotted = |shape: &Shape| matches!(shape, Shape::Path(path) if path.paint == Paint::Stroke(1.5, (1.0, 5.0)));
    assert_eq!(timeline.shapes.iter().filter(|shape| is_dotted(shape)).count(), 1, "n1 is down");
}

#[test]
fn markup_in_member_names_is_escaped() {
    let trace = r#"{"at_us":0,"kind":"became","node":1,"member":"<img src=x>","role":"leader","reign":1}
{"at_us":9000,"kind":"crashed","node":1,"member":"<img src=x>"}
"#;
    let log = parse_logs(&vec![("trace.jsonl".into(), trace.into())]);
    let run = ObservedRun::parse(&render_trace(&log)).expect("a run");
    let svg =
        run.export_snapshot((0, 1), TimeRange { from: 0, length: run.length }, &BUNDLED_STYLESHEETS, Theme::Light);
    assert!(svg.contains("&lt;img") && !svg.contains("<img"));
}

#[test]
fn simulator_continues_with_the_same_leader_and_term() {
    for (directory, term) in [
        ("etcd", Some(2)),
        ("hashicorp-raft", Some(2)),
        ("nats", Some(1)),
        ("zookeeper", None),
        ("patroni", None),
        ("kubernetes-two-leaders", None),
    ] {
        let run = load_observed(directory);
        let (recording, moment) = run.to_recording().expect("a matching algorithm");
        let Recording { scenario, actions: interventions } = &recording;
        let mut sim = scenario.open_with_history(100_000).expect("a valid scenario");
        let mut actions = interventions.iter().peekable();
        while let Some(action) = actions.next_if(|action| action.at <= moment) {
            sim.run_until(action.at);
            sim.inject(conclave_engine::sim::Initiator::User, &action.fault);
        }
        sim.run_until(moment);
        let leader = sim.leader();
        let first_election = run
            .events
            .iter()
            .find(|event| matches!(event.kind, conclave_logs::replay::ObservedKind::BecameLeader { .. }));
        let expected = ProcessId::Node(first_election.expect("a leader").node as u8 + 1);
        let actual_term = sim.node(expected).term().map(|actual_term| actual_term.number);
        assert_eq!(leader, Some(expected), "{directory}");
        assert!(term.is_none() || actual_term == term, "{directory}: {actual_term:?}");
        assert!(actions.next().is_some(), "{directory}: no faults left to replay");
    }
}

/// n3 and the others lost contact while all of them kept starting elections, which rules out a pause.
#[test]
fn unreachable_member_is_isolated_in_the_replay() {
    for (directory, process) in [
        ("hashicorp-raft-cut-off", ProcessId::Node(3)),
        // Here the member kept looking for peers, or stepped down, while the others had a leader.
        ("zookeeper-cut-off", ProcessId::Node(3)),
        ("nats-cut-off", ProcessId::Node(3)),
        // Requests from both the lease holder and another candidate went unanswered.
        ("kubernetes-api-silent", ProcessId::Server(1)),
    ] {
        let (recording, moment) = load_observed(directory).to_recording().expect("a matching algorithm");
        let faults = recording.actions.iter().filter(|action| action.at > moment).map(|action| action.fault.clone());
        let expected = [Fault::Isolate(Target::Process(process)), Fault::Rejoin(Target::Process(process))];
        assert_eq!(faults.collect::<Vec<Fault>>(), expected, "{directory}");
    }
}

fn outcome(run: &ObservedRun, what_if: WhatIf) -> LeaderlessStats {
    let mut replay = run.what_if_runner(what_if).expect("a replayable run");
    (0..60).for_each(|_| replay.run_once());
    replay.stats().expect("an outcome")
}

/// With PreVote, the rejoining member doesn't start an election in a higher term.
#[test]
fn pre_vote_keeps_the_leader_when_a_partitioned_member_rejoins() {
    let run = load_observed("hashicorp-raft-cut-off");
    let baseline = outcome(&run, WhatIf::Baseline);
    let difference = outcome(&run, WhatIf::PreVote(true)).significant_difference(baseline);
    assert!(difference.is_some_and(|delta| delta < 0), "{baseline:?} {difference:?}");
}

/// The simulated outage lasts about as long as the real one, and each change moves it in the expected direction.
#[test]
fn what_if_outcomes_are_compared_with_the_real_outage() {
    for (directory, what_if, expected) in [
        ("etcd", WhatIf::HalfTimeouts, Some(Ordering::Less)),
        ("etcd", WhatIf::PreVote(false), None),
        ("etcd-majority-lost", WhatIf::PreVote(true), None),
        ("etcd-majority-lost", WhatIf::Members(5), Some(Ordering::Less)),
        ("etcd-deposed-by-a-returning-follower", WhatIf::PreVote(true), Some(Ordering::Less)),
    ] {
        let run = load_observed(directory);
        let real = run.observed_leaderless().expect("an outage");
        let baseline = outcome(&run, WhatIf::Baseline);
        assert!(baseline.is_consistent_with(real), "{directory}: {real} {baseline:?}");
        let difference = outcome(&run, what_if).significant_difference(baseline);
        assert_eq!(difference.map(|delta| delta.cmp(&0)), expected, "{directory}: {difference:?}");
    }
}

/// The followers' timeout and the leader lease scale together (Vault, physical/raft/raft.go, `applyConfigSettings`).
#[test]
fn hashicorp_outage_is_simulated_with_the_timeouts_of_its_library() {
    let mut run = load_observed("hashicorp-raft");
    let real = run.observed_leaderless().expect("an outage");
    let baseline = outcome(&run, WhatIf::Baseline);
    assert!(baseline.is_consistent_with(real), "{real} {baseline:?}");
    run.timeout = Some(5_000_000);
    let (recording, _) = run.to_recording().expect("a simulated system");
    let setting = |id| {
        let field = conclave_engine::sim::field_by_id(recording.scenario.algorithm.fields(), id);
        recording.scenario.setting(field.expect("a setting").key)
    };
    let expected = [5_000_000, 2_500_000].map(|micros| Some(conclave_engine::sim::Value::Duration(micros)));
    assert_eq!(["heartbeat_timeout", "leader_lease_timeout"].map(setting), expected);
}

#[test]
fn what_if_links_open_valid_lab_experiments() {
    for directory in ["etcd", "hashicorp-raft", "nats", "zookeeper", "patroni", "kubernetes-two-leaders"] {
        let links = load_observed(directory).what_if_options();
        assert!(links.len() >= 2, "{directory}");
        for (_, url) in links {
            let route = AppRoute::parse(&url);
            assert!(route.errors.is_empty(), "{url}");
            let Page::Lab(lab) = route.page else { panic!("{url}") };
            let document = lab.custom.to_document().unwrap_or_else(|error| panic!("{url}: {error}"));
            assert!(parse_experiment(&document).is_ok(), "{directory}: {document}");
        }
    }
}

#[test]
fn explanations_go_back_as_far_as_the_logs_allow() {
    let run = load_observed("etcd-majority-lost");
    let last = run.events.len();
    let explanation = run.explain(Question::Headline, last);
    assert_eq!(explanation.question, "Why? n3 is leader in term 8");
    let steps: Vec<String> = explanation.steps.iter().map(|step| step.text()).collect();
    assert_eq!(steps.first().unwrap(), "n3 becomes leader in term 8");
    assert_eq!(steps.last().unwrap(), "The logs don't show what caused this event.");
    let holds = run.explain(Question::Invariant(0), last);
    assert_eq!(holds.question, "Does “Election Safety (at most one leader per term)” hold?");
    assert!(holds.steps[0].text().contains("held"), "{holds:?}");
    // Before the first event there is no leader and no known cause.
    let first = run.explain(Question::Headline, 0);
    assert_eq!(first.steps.len(), 1, "{first:?}");
    assert_eq!(run.explain(Question::Event(u64::MAX), last).steps.len(), 1);
}

#[test]
fn causal_chain_leads_back_to_the_lost_leader() {
    use conclave_logs::replay::ObservedKind;
    for (directory, expected) in [
        (
            "redis-cluster",
            " < redis4 starts an election in epoch 7 < redis4 loses its leader, redis1 < redis1 goes down (inferred)",
        ),
        ("hashicorp-raft", " < n2 starts an election in term 3 < n2 starts"),
        (
            "etcd-told-to-stop",
            "n2 becomes leader in term 3 < n3 starts a leadership transfer to n2 < n3 receives a shutdown request",
        ),
        ("patroni", " < pg1 goes down (inferred)"),
        ("kubernetes-two-leaders", " < pod-3 stops responding (inferred)"),
    ] {
        let run = load_observed(directory);
        let is_election = |kind: &ObservedKind| matches!(kind, ObservedKind::BecameLeader { already: false, .. });
        let last = run
            .events
            .iter()
            .rposition(|event| is_election(&event.kind) && event.term != Some(1))
            .expect("an election");
        let chain: Vec<String> =
            run.cause_chain(last).into_iter().map(|event| run.describe_event(&run.events[event])).collect();
        assert!(chain.join(" < ").contains(expected), "{directory}: {chain:?}");
    }
}

#[test]
fn time_range_exports_as_an_animation_or_sequence_diagram() {
    let run = load_observed("etcd");
    let window = TimeRange { from: 0, length: run.length };
    let animation = run.export_animation(window, &BUNDLED_STYLESHEETS, Theme::Light);
    for expected in [
        "n1 is leader in term 2",
        "These logs show no leader at this point",
        "n3 is leader in term 3",
        "@keyframes",
        "prefers-reduced-motion",
    ] {
        assert!(animation.contains(expected), "{expected}: {animation}");
    }
    // The animation stops at the end of the range.
    let early = run.export_animation(TimeRange { from: 0, length: 1_000_000 }, &BUNDLED_STYLESHEETS, Theme::Light);
    assert!(early.contains("n1 is leader in term 2") && !early.contains("n3 is leader in term 3"));
    let diagram = run.export_sequence_diagram(window, &BUNDLED_STYLESHEETS, Theme::Light);
    for expected in ["n3 votes for n1 in term 2", ">23:35:45.119<", "note lead", ">n2</text>"] {
        assert!(diagram.contains(expected), "{expected}: {diagram}");
    }
    let text = run.export_mermaid(window);
    assert!(text.contains("participant N3 as n3"), "{text}");
    assert!(text.contains("N3->>N1: n3 votes for n1 in term 2 [23:35:40.576]"), "{text}");
}

#[test]
fn embed_notifies_its_host_page_of_leaders_and_split_brain() {
    let messages_for = |directory: &str| {
        let run = load_observed(directory);
        let mut notifier = EventTracker::default();
        let mut notifications = Vec::new();
        for (index, event) in run.events.iter().enumerate() {
            let states = run.member_states(index + 1);
            notifications.extend(notifier.poll(&ObservedStatus { run: &run, states: &states, now: event.at }));
        }
        notifications.iter().map(Event::to_json).collect::<Vec<String>>().join("\n")
    };
    let etcd = messages_for("etcd");
    assert!(etcd.contains(r#""event":"leader","node":"n1","reign":"2","ms":"#), "{etcd}");
    assert!(etcd.contains(r#""event":"leader","node":"n3","reign":"3","ms":"#), "{etcd}");
    assert!(!etcd.contains("splitbrain"), "{etcd}");
    let two_leaders = messages_for("kubernetes-two-leaders");
    assert!(two_leaders.contains(r#""event":"splitbrain","leaders":["#), "{two_leaders}");
    // The logs don't show whether a silent leader still considers itself the leader.
    assert!(!messages_for("hashicorp-raft-frozen").contains("splitbrain"));
}

#[test]
fn snapshot_is_a_standalone_svg() {
    let run = load_observed("etcd");
    let window = TimeRange { from: 0, length: run.length };
    let svg = run.export_snapshot((run.length, run.events.len()), window, &BUNDLED_STYLESHEETS, Theme::Light);
    for expected in
        ["n3 is leader in term 3", ">n2</text>", "from logs: etcd 3.5.1, 3 known members", ".fill-term{fill:#"]
    {
        assert!(svg.contains(expected), "{expected}: {svg}");
    }
    assert!(!svg.contains("var(--"));
}

#[test]
fn a_takeover_on_the_last_line_has_a_bar() {
    let text = "2024-03-12 10:00:01.1 I | raft: a1a1a1a1 became candidate at term 8
2024-03-12 10:00:02.1 I | raft: a1a1a1a1 became leader at term 8\n";
    let run = ObservedRun::parse(&render_trace(&parse_logs(&vec![("n1.log".into(), text.into())]))).expect("a run");
    let timeline = run.render_timeline(&run.lanes(), &run.timeline_layout(2000.0, 16.0, run.initial_range()));
    let is_label = |shape: &Shape| matches!(shape, Shape::Text(text) if text.text.ends_with("term 8"));
    assert!(timeline.shapes.iter().any(is_label), "{timeline:?}");
}

#[test]
fn a_leader_without_a_logged_election_is_shown_from_its_first_line_until_another_appears() {
    let log = |name: &str, seconds: &[u32]| {
        let line = |second| {
            format!("2024-03-12 10:00:{second},100 INFO: no action. I am ({name}), the leader with the lock\n")
        };
        (format!("{name}.log"), seconds.iter().map(line).collect::<Vec<_>>().concat())
    };
    let observe = |seconds| {
        ObservedRun::parse(&render_trace(&parse_logs(&vec![log("pg1", seconds), log("pg2", &[30, 50])])))
            .expect("a run")
    };
    let run = observe(&[10, 25]);
    assert_eq!(headline_at(&run, "10:00:20"), "pg1 is the primary");
    assert_eq!(headline_at(&run, "10:00:35"), "pg2 is the primary");
    // Lines from both leaders do show an overlap.
    let run = observe(&[10, 40]);
    assert!(headline_at(&run, "10:00:35").ends_with("at once: pg1 and pg2"));
    assert_eq!(headline_at(&run, "10:00:45"), "pg2 is the primary");
}

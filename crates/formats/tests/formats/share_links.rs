//! Share links reproduce the run, and damaged links are rejected.

use crate::link_compatibility::older_engine_notice;
use conclave_engine::playback::player::{Moment, Player};
use conclave_engine::playback::{DigestSample, Recording, SeekTarget, UserAction};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::{Condition, Entry, InitialState, Scenario, Trigger};
use conclave_engine::sim::{
    DiskConfig, Fault, LinkConfig, MILLISECOND, MembershipChange, MessageId, MessageSelector, Pcg, ProcessId,
    ResumeOrder, SECOND, SettingScope, ShortText, Target, Value,
};
use conclave_formats::document::parse_scenario;
use conclave_formats::link::base64_checksum::MAX_LINK_CHARS;
use conclave_formats::link::{LinkError, ShareLink, SharedRun, SharedSelection, link_payload};
use conclave_formats::url::Url;
use conclave_text::localized_scenario;

const FULL_EXAMPLE: &str = include_str!("../../../../docs/examples/everything.json");

pub fn raft() -> Algorithm {
    Algorithm::by_id("raft").expect("raft")
}

fn node(number: u8) -> Target {
    Target::Process(ProcessId::Node(number))
}

/// A user session of about 30 s on a lossy network, with 20 actions at random times.
fn session() -> Player {
    let mut scenario = Scenario::default_view(raft());
    scenario.seed = 4_127;
    scenario.network.loss = 20_000;
    let mut player = Player::new(Recording::new(scenario)).expect("a valid scenario");
    let actions = [
        Fault::Crash(Target::Leader),
        Fault::Restart(node(1)),
        Fault::Pause(node(2)),
        Fault::Write(ShortText::new("x").expect("within the size limit"), Target::Leader),
        Fault::Resume(node(2), ResumeOrder::Random),
        Fault::Partition(vec![vec![node(1), node(2)], vec![node(3), node(4), node(5)]]),
        Fault::Write(ShortText::new("y").expect("within the size limit"), Target::Leader),
        Fault::Heal,
        Fault::Isolate(Target::Leader),
        Fault::TimeoutNow(node(4)),
        Fault::Rejoin(node(3)),
        Fault::CutLink { from: node(1), to: node(3), both: false },
        Fault::Drift(node(5), 200_000),
        Fault::Drop(MessageSelector::Matching { kind: Some(1), from: Some(node(2)), to: None }),
        Fault::ChangeSetting(SettingScope::Network, 3, Value::Probability(50_000)),
        Fault::ChangeSetting(SettingScope::Protocol, 0, Value::Range(300_000, 600_000)),
        Fault::Crash(node(5)),
        Fault::Heal,
        Fault::Restart(node(5)),
        Fault::Transfer { from: Target::Leader, to: None },
    ];
    let mut rng = Pcg::new(7, 7);
    let mut applied = 0;
    for action in actions.iter().cycle() {
        player.advance(rng.between(700_003, 2_100_001));
        if player.apply_action(action.clone()).rejection.is_none() {
            applied += 1;
        }
        if applied == actions.len() {
            break;
        }
    }
    player.advance(1_234_567);
    player
}

pub fn open_link(text: &str) -> (Player, ShareLink) {
    let link = ShareLink::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
    let SharedRun::Single(recording) = link.shared.clone() else { panic!("one run") };
    let mut player = Player::new(recording).expect("a valid scenario");
    assert!(
        player.seek_bounded(SeekTarget::Moment(link.furthest)) && player.seek_bounded(SeekTarget::Moment(link.moment))
    );
    (player, link)
}

#[test]
fn session_with_20_actions_fits_in_600_characters_and_replays() {
    let player = session();
    let text = ShareLink::from_player(&player, Some(SharedSelection::Process(ProcessId::Node(3)))).encode();
    assert_eq!(player.recording().actions.len(), 20);
    assert!(text.len() < 600 - "https://conclave.example.org/#s=".len(), "{} characters: {text}", text.len());
    let (reopened, link) = open_link(&format!("https://conclave.example.org/some/path/#s={text}"));
    assert_eq!(reopened.recording(), player.recording());
    assert_eq!(reopened.moment(), player.moment());
    assert_eq!(reopened.sim().history().digest(), player.sim().history().digest());
    assert_eq!(link.selection, Some(SharedSelection::Process(ProcessId::Node(3))));
    assert_eq!(link.divergence_message(0, reopened.recording(), reopened.sim()), None);
}

#[test]
fn link_to_a_past_moment_includes_the_rest_of_the_run() {
    let mut player = session();
    let newest = player.furthest_moment();
    player.seek(9 * SECOND);
    player.step();
    let (reopened, _) = open_link(&ShareLink::from_player(&player, None).encode());
    assert_eq!((reopened.moment(), reopened.furthest_moment()), (player.moment(), newest));
    assert_eq!(reopened.sim().history().digest(), player.sim().history().digest());
    assert!(!reopened.is_live());
}

#[test]
fn builtin_default_and_example_scenarios_round_trip() {
    let documents = [FULL_EXAMPLE].map(|text| parse_scenario(text).expect("the example"));
    let builtins = BuiltinScenario::all().map(|builtin| Recording::new(localized_scenario(builtin)));
    let defaults = Algorithm::all().map(|algorithm| Recording::new(Scenario::default_view(algorithm)));
    for recording in documents.into_iter().chain(builtins).chain(defaults) {
        let text = ShareLink::from_recording(recording.clone(), SECOND).encode();
        assert!(text.len() < 600, "{} characters: {}", text.len(), recording.scenario.title);
        let link = ShareLink::parse(&text).expect("valid input");
        assert_eq!(link.shared, SharedRun::Single(recording));
        assert_eq!(link.moment, Moment { at: SECOND, steps: u64::MAX });
        assert_eq!(link.encode(), text);
    }
}

fn slow_disk() -> DiskConfig {
    DiskConfig { latency: Some((2_000, 9_000)), stall_probability: 10_000, stall_latency: Some((SECOND, 2 * SECOND)) }
}

/// Actions that cover every branch of the link encoding.
fn every_action() -> Vec<Fault> {
    let x = ShortText::new("x").expect("within the size limit");
    let link_config = LinkConfig { latency: Some((1_000, 2_000)), loss: Some(500_000) };
    let name = MessageId { from: ProcessId::Node(1), to: ProcessId::Store, nth: 70_000 };
    let selector = MessageSelector::Matching { kind: None, from: Some(Target::MostFollowed), to: Some(node(2)) };
    vec![
        Fault::Crash(Target::OldLeader),
        Fault::Restart(Target::Process(ProcessId::Store)),
        Fault::Wipe(node(25)),
        Fault::Pause(Target::Process(ProcessId::Server(3))),
        Fault::Resume(Target::Candidate, ResumeOrder::TimersFirst),
        Fault::Resume(Target::Follower, ResumeOrder::InboxFirst),
        Fault::CutLink { from: node(1), to: node(2), both: true },
        Fault::HealLink { from: node(1), to: node(2), both: false },
        Fault::Isolate(node(1)),
        Fault::Rejoin(node(1)),
        Fault::Partition(vec![vec![node(1)], vec![Target::Leader, node(2)]]),
        Fault::Heal,
        Fault::ConfigureLink { from: node(1), to: node(2), both: true, config: link_config },
        Fault::ConfigureLink { from: node(1), to: node(2), both: false, config: LinkConfig::default() },
        Fault::Drop(MessageSelector::One(name)),
        Fault::Drop(MessageSelector::All { kind: Some(200), from: None, to: None }),
        Fault::Duplicate(selector),
        Fault::Delay(selector, 90 * SECOND),
        Fault::Deliver(MessageSelector::One(name)),
        Fault::Hold(3 * SECOND),
        Fault::Expire(node(2)),
        Fault::Flush(node(2)),
        Fault::Drift(node(1), -900_000),
        Fault::SlowDisk(node(1), DiskConfig::default()),
        Fault::SlowDisk(node(1), slow_disk()),
        Fault::Write(x, Target::Leader),
        Fault::Read(x, node(3)),
        Fault::TimeoutNow(node(1)),
        Fault::Transfer { from: Target::Leader, to: Some(node(2)) },
        Fault::Resign(Target::Leader),
        Fault::ForgetLeader(node(1)),
        Fault::ChangeSetting(SettingScope::Protocol, 1, Value::Duration(5)),
        Fault::ChangeSetting(SettingScope::Node(ProcessId::Node(2)), 1, Value::Count(u64::MAX)),
        Fault::ChangeSetting(SettingScope::Network, 1, Value::Probability(1)),
        Fault::ChangeSetting(SettingScope::Pauses, 0, Value::Duration(0)),
        Fault::ChangeSetting(SettingScope::Workload, 0, Value::Choice(2)),
        Fault::ChangeSetting(SettingScope::Store, 1, Value::Bool(true)),
        Fault::ChangeMember(MembershipChange::Add, node(4), Target::Leader),
        Fault::ChangeMember(MembershipChange::AddLearner, node(4), node(1)),
        Fault::ChangeMember(MembershipChange::Promote, node(25), Target::Leader),
        Fault::ChangeMember(MembershipChange::Remove, Target::Leader, Target::Leader),
        Fault::SetVoters(
            MembershipChange::Replace,
            [1, 4, 25].map(ProcessId::Node).into_iter().collect(),
            Target::Leader,
        ),
        Fault::SetVoters(MembershipChange::ForceReplace, [2].map(ProcessId::Node).into_iter().collect(), node(2)),
    ]
}

fn recording_with_every_action() -> Recording {
    let mut recording = Recording::new(Scenario::default_view(raft()));
    let action =
        |(index, fault)| UserAction { at: SECOND + index as u64 * 123_457, after_steps: index as u32 % 3, fault };
    recording.actions = every_action().into_iter().enumerate().map(action).collect();
    recording.scenario.title = "A title".into();
    recording.scenario.description = "A remark".into();
    recording
}

#[test]
fn every_trigger_round_trips() {
    let conditions = [
        Condition::Elected,
        Condition::Leader,
        Condition::Leaderless,
        Condition::TwoLeaders,
        Condition::QuorumFollows,
        Condition::SplitVote,
        Condition::Violation,
        Condition::WriteRejected,
        Condition::StoreCorrupted,
    ];
    let mut recording = Recording::new(Scenario::new(raft()));
    let conditions = conditions.into_iter().chain([Condition::Quiet(SECOND), Condition::Working(7)]);
    recording.scenario.script = conditions.map(|condition| Entry::when(condition, Fault::Heal)).collect();
    recording.scenario.script.push(Entry { trigger: Trigger::At(5, 9), action: Fault::Heal });
    recording.scenario.script.push(Entry { trigger: Trigger::After(0, 70_000), action: Fault::Heal });
    let link = ShareLink::parse(&ShareLink::from_recording(recording.clone(), 0).encode()).expect("valid input");
    assert_eq!(link.shared, SharedRun::Single(recording));
}

#[test]
fn every_action_round_trips() {
    let recording = recording_with_every_action();
    let link = ShareLink::parse(&ShareLink::from_recording(recording.clone(), 0).encode()).expect("valid input");
    assert_eq!(link.shared, SharedRun::Single(recording));
}

#[test]
fn initial_disk_timing_round_trips() {
    let mut recording = Recording::new(Scenario::new(raft()));
    for (number, down) in [(1, false), (2, true)] {
        let process = ProcessId::Node(number);
        recording.scenario.initial.push(InitialState {
            down,
            disk_override: slow_disk(),
            ..InitialState::new(process)
        });
    }
    let link = ShareLink::parse(&ShareLink::from_recording(recording.clone(), 0).encode()).expect("valid input");
    assert_eq!(link.shared, SharedRun::Single(recording));
}

#[test]
fn scenario_pair_round_trips_with_its_shared_actions() {
    let sides = ["bully", "zab"].map(|id| Scenario::default_view(Algorithm::by_id(id).expect("a known algorithm")));
    let actions = vec![UserAction { at: SECOND, after_steps: 2, fault: Fault::Crash(Target::Leader) }];
    let pair = SharedRun::Pair(Box::new(sides), actions);
    let link = ShareLink {
        shared: pair.clone(),
        ..ShareLink::from_recording(Recording::new(Scenario::new(raft())), 2 * SECOND)
    };
    let parsed = ShareLink::parse(&link.encode()).expect("valid input");
    assert_eq!((parsed.shared, parsed.moment), (pair, link.moment));
}

#[test]
fn comparison_link_replays_both_runs() {
    let side = |id: &str| {
        let scenario = Scenario::default_view(Algorithm::by_id(id).expect("a known algorithm"));
        Player::new(Recording::new(scenario)).expect("a valid scenario")
    };
    let mut sides = [side("raft"), side("bully")];
    for (index, player) in sides.iter_mut().enumerate() {
        player.advance(SECOND);
        player.apply_action(Fault::Crash(Target::Leader));
        player.advance(SECOND);
        // Only the left side gets this action.
        if index == 0 {
            player.apply_action(Fault::Pause(Target::Leader));
        }
        player.advance(SECOND);
    }
    let [left, right] = sides.each_ref().map(|player| ShareLink::from_player(player, None));
    let link = ShareLink::from_pair(left, right, true).expect("two runs");
    let link = ShareLink::parse(&link.encode()).expect("valid input");
    let [left, right] = <[Recording; 2]>::try_from(link.recordings()).expect("two");
    let timed_faults = |recording: &Recording| -> Vec<_> {
        recording.actions.iter().map(|action| (action.at, action.fault.clone())).collect()
    };
    assert_eq!(
        (&left.scenario, timed_faults(&left)),
        (&sides[0].recording().scenario, timed_faults(sides[0].recording()))
    );
    assert_eq!(left.actions.len(), 2);
    assert_eq!(left.actions, right.actions, "both sides share one action list");
    assert!(link.replay_checks.is_empty(), "one side skipped an action, so its replay would differ");
    // If both sides have the same actions, the link has a replay check for each.
    let same =
        ShareLink::from_pair(ShareLink::from_player(&sides[0], None), ShareLink::from_player(&sides[0], None), true)
            .expect("two runs");
    assert_eq!(same.replay_checks.len(), 2);
    for (index, recording) in same.recordings().into_iter().enumerate() {
        let mut player = Player::new(recording.clone()).expect("a valid scenario");
        player.seek(same.moment.at);
        assert_eq!(same.divergence_message(index, &recording, player.sim()), None);
    }
}

#[test]
fn comparison_link_omits_actions_on_a_single_message() {
    let mut player = Player::new(Recording::new(Scenario::new(raft()))).expect("a valid scenario");
    while player.sim().messages_in_flight().next().is_none() {
        player.step();
    }
    let flight = player.sim().messages_in_flight().next().expect("a message").message;
    let message_id = MessageId { from: flight.from, to: flight.to, nth: flight.nth };
    player.apply_action(Fault::Drop(MessageSelector::One(message_id)));
    let other = Player::new(Recording::new(Scenario::new(raft()))).expect("a valid scenario");
    let link = ShareLink::from_pair(ShareLink::from_player(&player, None), ShareLink::from_player(&other, None), true)
        .expect("two runs");
    assert!(matches!(link.shared, SharedRun::Pair(_, actions) if actions.is_empty()));
}

#[test]
fn damaged_and_oversized_links_are_rejected() {
    let text = ShareLink::from_player(&session(), None).encode();
    assert_eq!(ShareLink::parse(&text[..text.len() - 1]), Err(LinkError::Corrupted));
    assert_eq!(ShareLink::parse(""), Err(LinkError::Corrupted));
    assert_eq!(ShareLink::parse(&"x".repeat(MAX_LINK_CHARS + 1)), Err(LinkError::TooLong));
    let payload = |text: &str| link_payload(&Url::parse(text));
    assert_eq!(payload("https://a/b?x=1#/play/raft?theme=dark&s=1.A.B&t=3").as_deref(), Some("1.A.B"));
    assert_eq!(payload("#s=1.A.B").as_deref(), Some("1.A.B"));
    assert_eq!(payload("#/play/raft?scene=x"), None);
}

#[test]
fn diverging_replay_reports_when_it_diverged() {
    let player = session();
    let mut link = ShareLink::from_player(&player, None);
    let replay_check = &mut link.replay_checks[0];
    assert!(replay_check.marks.len() >= 8, "too few digest samples");
    replay_check.digest ^= 1;
    let half = replay_check.marks.len() / 2;
    for DigestSample { digest, .. } in &mut replay_check.marks[half..] {
        *digest ^= 0x55;
    }
    link.engine_revision = 0;
    let (reopened, link) = open_link(&link.encode());
    let notice = link.divergence_message(0, reopened.recording(), reopened.sim()).expect("the replay diverges");
    let prefix = older_engine_notice(0);
    assert!(notice.starts_with(&prefix), "{notice}");
    let digits: String = notice.split("from ").nth(1).unwrap_or("").chars().filter(char::is_ascii_digit).collect();
    let diverged_ms: u64 = digits.parse().expect("a time");
    let event_count_at = |at_ms: u64| {
        let mut player = Player::new(session().recording().clone()).expect("a valid scenario");
        player.seek(at_ms * MILLISECOND);
        player.sim().event_count()
    };
    assert!(event_count_at(diverged_ms) <= link.replay_checks[0].marks[half].events);
    assert!(event_count_at(diverged_ms + 1) >= link.replay_checks[0].marks[half - 1].events);
}

//! The player produces the same run from a recording, regardless of step sizes, seeking and undo.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{
    MilestoneFilter, MilestoneKind, Recording, Scheduler, SeekTarget, UserAction, headless,
};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Condition, Entry, Scenario, Trigger};
use conclave_engine::sim::{
    ELECTION_ONLY_REASONS, Event, EventKind, Fault, InvariantStatus, MILLISECOND, MINUTE, MembershipChange, Micros,
    ProcessId, Reason, Response, ResumeOrder, SECOND, ShortText, Target, Value, Verdict,
};
use conclave_test_support::cluster::{ms, target};
use conclave_test_support::playback::{seek_next, seek_previous, switch_branch};
use conclave_test_support::scenario_run::{builtin_scenario, role_states};
use conclave_test_support::toy::toy;
use conclave_text::Words;
use proptest::prelude::*;

/// A scenario with every kind of script trigger, an unreliable network and random pauses.
fn busy_scenario() -> Scenario {
    let mut scenario = Scenario::new(toy());
    scenario.seed = 7;
    scenario.network.loss = 20_000;
    scenario.network.duplicate = 20_000;
    scenario.network.disk_latency = (0, ms(3));
    scenario.pauses.interval = 700 * MILLISECOND;
    scenario.script = vec![
        Entry::when(Condition::Elected, Fault::Crash(Target::Leader)),
        Entry::after(ms(900), Fault::Restart(Target::MostFollowed)),
        Entry { trigger: Trigger::At(ms(800), ms(1_600)), action: Fault::Isolate(Target::Leader) },
        Entry::when(Condition::Elected, Fault::Heal),
        Entry::when(Condition::Quiet(ms(120)), Fault::Pause(Target::Leader)),
        Entry::after(ms(250), Fault::Resume(target(2), ResumeOrder::Random)),
    ];
    scenario
}

fn user_actions() -> Vec<UserAction> {
    let action = |at_ms, fault| UserAction { at: ms(at_ms), after_steps: 0, fault };
    vec![
        action(700, Fault::CutLink { from: target(1), to: target(2), both: false }),
        action(1_900, Fault::Crash(target(4))),
        action(1_900, Fault::Restart(target(4))),
        action(2_200, Fault::Heal),
    ]
}

fn recording() -> Recording {
    Recording { scenario: busy_scenario(), actions: user_actions() }
}

fn events_of(player: &Player) -> Vec<Event> {
    player.sim().history().events().copied().collect()
}

/// Plays a recording in a single `advance` call.
fn play_to(recording: &Recording, until: Micros) -> Player {
    let mut player = Player::new(recording.clone()).unwrap();
    player.advance(until);
    player
}

fn assert_same(a: &Player, b: &Player) {
    assert_eq!(a.now(), b.now());
    assert_eq!(a.sim().event_count(), b.sim().event_count());
    assert_eq!(a.sim().history().digest(), b.sim().history().digest());
    assert_eq!(a.sim().history().actions, b.sim().history().actions);
    // After a rewind, the retained history may start later.
    let (a, b) = (events_of(a), events_of(b));
    let shared = a.len().min(b.len());
    assert_eq!(a[a.len() - shared..], b[b.len() - shared..]);
    assert!(shared > 0);
}

/// A lease guarantees a single leader only while the clocks agree, so two leaders under drift are no violation.
#[test]
fn suspended_invariant_creates_no_violation_milestone() {
    let scenario = builtin_scenario("lease-slow-clock");
    let player = play_to(&Recording::new(scenario), ms(4_400));
    let failed_while_suspended =
        |status: &InvariantStatus| matches!(status.verdict, Verdict::Suspended { violation: Some(_), .. });
    assert!(player.sim().invariants().iter().any(failed_while_suspended), "two nodes hold the lease");
    assert!(!player.milestones().iter().any(|milestone| matches!(milestone.kind, MilestoneKind::Violation(_))));
}

#[test]
fn a_write_with_an_unknown_outcome_is_not_marked_as_rejected() {
    let mut player = play_to(&Recording::new(Scenario::new(Algorithm::first())), 2 * SECOND);
    let leader = Target::Process(player.sim().leader().expect("a leader"));
    player.apply_action(Fault::Partition(vec![Vec::new(), vec![leader]]));
    player.apply_action(Fault::Write(ShortText::new("x").expect("short text"), leader));
    player.advance(2 * SECOND);
    player.apply_action(Fault::Heal);
    player.advance(SECOND);
    let count = |kind| player.milestones().iter().filter(|milestone| milestone.kind == kind).count();
    assert_eq!([MilestoneKind::UnknownOutcome, MilestoneKind::Rejection].map(count), [1, 0]);
}

/// Bully, the ZooKeeper recipe and the lease replicate no data, so they are expected to reject writes.
#[test]
fn election_only_protocols_create_no_milestone_for_rejected_writes() {
    for (protocol, expects_milestone) in [("bully", false), ("zookeeper", false), ("lease", false), ("raft", true)] {
        let scenario = Scenario::new(Algorithm::by_id(protocol).expect("known algorithm"));
        let mut player = play_to(&Recording::new(scenario), 6 * SECOND);
        // The Raft follower also rejects the write, because it is not the leader.
        player.apply_action(Fault::Write(ShortText::new("x").expect("short text"), Target::Follower));
        player.advance(SECOND);
        let is_rejection =
            |event: &Event| matches!(event.kind, EventKind::ClientResponse { response: Response::Rejected(_), .. });
        assert!(player.sim().history().events().any(is_rejection), "{protocol}");
        let has_milestone = player.milestones().iter().any(|milestone| milestone.kind == MilestoneKind::Rejection);
        assert_eq!(has_milestone, expects_milestone, "{protocol}");
        let words = Words::for_algorithm(protocol);
        let has_reason =
            ELECTION_ONLY_REASONS.iter().any(|reason| words.find(&format!("reason.{}", reason.0)).is_some());
        assert_eq!(has_reason, !expects_milestone, "{protocol}: the UI needs a reason for disabling the action");
    }
}

#[test]
fn history_starts_with_a_boot_event() {
    let player = Player::new(Recording::new(Scenario::new(toy()))).unwrap();
    let first = player.sim().history().event(0).unwrap();
    assert_eq!(first.kind, EventKind::Started { incarnation: 1 });
}

#[test]
fn step_back_restores_the_exact_previous_state() {
    let mut player = play_to(&recording(), ms(650));
    let snapshot = |player: &Player| {
        let sim = player.sim();
        (sim.event_count(), sim.history().digest(), role_states(sim))
    };
    let mut snapshots = Vec::new();
    for _ in 0..200 {
        snapshots.push(snapshot(&player));
        player.step();
    }
    for expected in snapshots.into_iter().rev() {
        player.step_back();
        assert_eq!(snapshot(&player), expected);
    }
    assert!(!player.is_live());
}

#[test]
fn step_then_step_back_restores_the_exact_time() {
    let mut player = play_to(&recording(), 1_234_567);
    player.step();
    assert_ne!(player.now(), 1_234_567);
    player.step_back();
    assert_eq!(player.now(), 1_234_567);
}

#[test]
fn step_back_stops_at_the_start() {
    let mut player = Player::new(recording()).unwrap();
    for _ in 0..5 {
        player.step();
    }
    for _ in 0..8 {
        player.step_back();
    }
    assert_eq!(player.now(), 0);
    player.seek(ms(3_000));
    assert_same(&player, &play_to(&recording(), ms(3_000)));
}

#[test]
fn long_rewind_retains_part_of_the_history() {
    let mut player = play_to(&Recording::new(Scenario::new(toy())), 20 * MINUTE);
    assert!(player.sim().history().first() > 0, "the history is bounded");
    player.seek(10 * MINUTE);
    let history = player.sim().history();
    assert!(history.end() - history.first() >= 4_096);
    assert_eq!(history.end(), player.sim().event_count());
    assert!(player.checkpoint_count() <= 64);
    player.seek(19 * MINUTE);
    assert_same(&player, &play_to(&Recording::new(Scenario::new(toy())), 19 * MINUTE));
}

#[test]
fn user_action_is_replayed_at_the_same_step() {
    let mut player = play_to(&Recording::new(busy_scenario()), ms(640));
    for _ in 0..7 {
        player.step();
    }
    assert!(player.apply_action(Fault::Isolate(target(3))).rejection.is_none());
    player.step();
    player.apply_action(Fault::Write(ShortText::new("x").unwrap(), Target::Leader));
    player.advance(ms(900));
    let replay = play_to(player.recording(), player.now());
    assert_same(&player, &replay);
}

#[test]
fn action_in_the_past_keeps_the_old_future_as_a_branch() {
    let mut player = play_to(&recording(), ms(3_000));
    let old = player.sim().history().digest();
    player.seek(ms(1_000));
    assert!(!player.is_live());
    assert_eq!(player.furthest_time(), ms(3_000));
    let outcome = player.apply_action(Fault::Crash(target(5)));
    assert_eq!((outcome.rejection, outcome.previous_branch), (None, Some(0)));
    assert!(player.is_live());
    assert_eq!(player.recording().actions.len(), 2, "the later actions are in the other branch");
    assert_eq!(player.branches()[0].number, 0);
    assert_eq!(player.branch_number(), 1);
    player.advance(ms(2_000));
    assert_ne!(player.sim().history().digest(), old);
    let new = player.sim().history().digest();

    switch_branch(&mut player, 0);
    assert_eq!((player.now(), player.furthest_time()), (ms(3_000), ms(3_000)));
    assert_same(&player, &play_to(&recording(), ms(3_000)));
    assert_eq!(player.branches().iter().map(|branch| branch.number).collect::<Vec<_>>(), [1]);
    switch_branch(&mut player, 1);
    assert_eq!(player.sim().history().digest(), new);
}

#[test]
fn rejected_membership_change_is_not_recorded() {
    let raft = Algorithm::by_id("raft").expect("raft");
    let mut player = Player::new(Recording::new(Scenario::new(raft))).expect("valid scenario");
    player.seek_bounded(SeekTarget::At(2 * SECOND));
    let change = |step, number| Fault::ChangeMember(step, target(number), Target::Leader);
    assert_eq!(player.apply_action(change(MembershipChange::Remove, 5)).rejection, None);
    // The removal is not committed yet.
    let rejection = player.apply_action(change(MembershipChange::AddLearner, 5)).rejection;
    assert_eq!(rejection, Some(Reason("change_not_committed")));
    assert_eq!(player.recording().actions.len(), 1);
    player.seek_bounded(SeekTarget::At(3 * SECOND));
    assert_eq!(player.apply_action(change(MembershipChange::AddLearner, 5)).rejection, None);
}

#[test]
fn rejected_admin_command_is_not_recorded() {
    let raft = Algorithm::by_id("raft").expect("raft");
    let learners = raft.fields().iter().find(|field| field.id == "learners").expect("known setting").key;
    let scenario = Scenario { settings: vec![(learners, Value::Count(1))], ..Scenario::new(raft) };
    let mut player = Player::new(Recording::new(scenario)).expect("valid scenario");
    player.seek_bounded(SeekTarget::At(2 * SECOND));
    let leader = player.sim().leader().expect("a leader");
    let other = (1..=4).map(ProcessId::Node).find(|&process| process != leader).expect("a follower that votes");
    let mut rejection = |fault: Fault| player.apply_action(fault).rejection.map(|reason| reason.0);
    assert_eq!(rejection(Fault::TimeoutNow(target(5))), Some("not_a_voter"), "a learner");
    assert_eq!(rejection(Fault::TimeoutNow(Target::Process(leader))), Some("leads_already"));
    assert_eq!(rejection(Fault::Transfer { from: Target::Process(other), to: None }), Some("not_the_leader"));
    assert_eq!(rejection(Fault::Transfer { from: Target::Leader, to: Some(Target::Process(other)) }), None);
    assert_eq!(player.recording().actions.len(), 1);
    player.seek_bounded(SeekTarget::At(3 * SECOND));
    assert_eq!(player.sim().leader(), Some(other));
}

#[test]
fn rejected_action_leaves_the_run_unchanged() {
    let mut player = play_to(&recording(), ms(400));
    let outcome = player.apply_action(Fault::Restart(target(1)));
    assert_eq!(outcome.rejection, Some(Reason("already_up")));
    assert_same(&player, &play_to(&recording(), ms(400)));
    assert_eq!(player.recording().actions.len(), 4);
}

#[test]
fn undo_and_redo_step_through_actions() {
    let mut player = play_to(&Recording::new(Scenario::new(toy())), ms(500));
    assert!(player.apply_action(Fault::Crash(target(1))).rejection.is_none());
    assert!(player.apply_action(Fault::Crash(target(2))).rejection.is_none());
    player.advance(ms(500));
    player.apply_action(Fault::Restart(target(1)));
    player.advance(ms(500));
    let original = player.recording().clone();

    player.undo().unwrap();
    assert_eq!(player.now(), ms(1_000));
    player.undo().unwrap();
    assert_eq!(player.now(), ms(500));
    let actions = &player.sim().history().actions;
    assert_eq!(actions.iter().filter(|action| action.fault == Fault::Crash(target(1))).count(), 1);
    assert_eq!(player.recording().actions.len(), 1);
    player.undo().unwrap();
    assert!(player.undo().is_none());
    assert_same(&player, &play_to(&Recording::new(Scenario::new(toy())), ms(500)));
    while player.redo().is_some() {}
    assert_eq!(player.recording(), &original);
    player.seek(ms(1_500));
    assert_same(&player, &play_to(&original, ms(1_500)));
}

#[test]
fn forced_split_vote_is_undone_in_one_step() {
    let mut player = play_to(&Recording::new(Scenario::new(toy())), ms(500));
    player.apply_action(Fault::Crash(target(3)));
    for number in [1, 2, 4] {
        player.apply_action(Fault::TimeoutNow(target(number)));
    }
    let all = player.recording().actions.clone();
    player.undo().expect("the split vote");
    assert_eq!(player.last_action(), Some(&Fault::Crash(target(3))));
    player.redo().expect("the split vote");
    assert_eq!((&player.recording().actions, player.can_redo()), (&all, false));
    player.undo().expect("the split vote");
    player.undo().expect("the crash");
    assert!(!player.can_undo());
}

#[test]
fn two_hundred_actions_can_be_undone_and_redone() {
    let mut player = Player::new(Recording::new(Scenario::new(toy()))).unwrap();
    for round in 0..100 {
        player.advance(ms(20));
        let other = target(1 + round % 5);
        assert!(player.apply_action(Fault::Crash(other)).rejection.is_none());
        player.advance(ms(20));
        assert!(player.apply_action(Fault::Restart(other)).rejection.is_none());
    }
    let digest = player.sim().history().digest();
    for _ in 0..200 {
        player.undo().unwrap();
    }
    assert!(!player.can_undo());
    for _ in 0..200 {
        player.redo().unwrap();
    }
    assert_eq!(player.sim().history().digest(), digest);
}

#[test]
fn milestones_can_be_navigated_in_both_directions() {
    let mut player = Player::new(recording()).unwrap();
    let mut visited = Vec::new();
    while player.now() < 2 * SECOND {
        assert!(seek_next(&mut player, None));
        visited.push((player.now(), player.sim().event_count()));
    }
    assert!(player.milestones().iter().any(|milestone| milestone.kind == MilestoneKind::Leader));
    assert!(player.milestones().iter().any(|milestone| matches!(milestone.kind, MilestoneKind::Action(_))));
    visited.pop();
    while let Some(stop) = visited.pop() {
        assert!(seek_previous(&mut player, None));
        assert_eq!((player.now(), player.sim().event_count()), stop);
    }
    assert!(!seek_previous(&mut player, None));
}

#[test]
fn store_corruption_is_a_milestone() {
    for id in ["lease-paused-scheduler", "appointed-paused-leader"] {
        let scenario = builtin_scenario(id);
        let mut player = Player::new(Recording::new(scenario)).unwrap();
        while player.milestones().last().is_none_or(|milestone| milestone.kind != MilestoneKind::Corruption) {
            assert!(seek_next(&mut player, None), "{id}");
        }
        let corrupted = player.sim().store().stats.corrupted;
        assert_eq!(corrupted, 1, "{id}: stops right after the first corrupting write");
    }
}

#[test]
fn headless_run_matches_the_player() {
    let recording = recording();
    let player = play_to(&recording, ms(4_000));
    let mut headless = recording.scenario.open_with_history(1 << 20).unwrap();
    let mut scheduler = Scheduler::new(&recording);
    headless::run(headless.as_mut(), &mut scheduler, &recording.actions, ms(4_000), |_| true);
    assert_eq!(headless.history().digest(), player.sim().history().digest());
    let mut fast = recording.scenario.open_with_history(1 << 20).unwrap();
    let mut scheduler = Scheduler::new(&recording);
    headless::run_fast(fast.as_mut(), &mut scheduler, &recording.actions, ms(4_000));
    assert_eq!(fast.history().digest(), player.sim().history().digest());
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn any_slicing_and_seeking_gives_the_same_history(
        seed in 0u64..1_000,
        moves in prop::collection::vec((0u8..5, 0u64..900_000), 1..24),
    ) {
        let mut recording = recording();
        recording.scenario.seed = seed;
        let mut player = Player::new(recording.clone()).unwrap();
        for (op, amount) in moves {
            match op {
                0 => { player.advance(amount); }
                1 => { player.seek(amount * 4); }
                2 => { for _ in 0..amount % 40 { player.step(); } }
                3 => { for _ in 0..amount % 6 { player.step_back(); } }
                _ => { seek_previous(&mut player, None); }
            }
        }
        player.seek(ms(3_500));
        assert_same(&player, &play_to(&recording, ms(3_500)));
    }
}

#[test]
fn filtered_milestones_can_be_navigated_in_both_directions() {
    for filter in [MilestoneFilter::Election, MilestoneFilter::LeaderChange, MilestoneFilter::Fault] {
        let mut player = Player::new(recording()).unwrap();
        let mut moments = Vec::new();
        for _ in 0..3 {
            assert!(seek_next(&mut player, filter), "{filter:?}");
            let newest = player.sim().event_count() - 1;
            let is_reached =
                player.milestones().iter().any(|milestone| filter.matches(milestone.kind) && milestone.event <= newest);
            assert!(is_reached, "{filter:?}");
            moments.push((player.now(), player.sim().event_count()));
        }
        assert!(moments.is_sorted());
        moments.pop();
        for moment in moments.into_iter().rev() {
            assert!(seek_previous(&mut player, filter), "{filter:?}");
            assert_eq!((player.now(), player.sim().event_count()), moment, "{filter:?}");
        }
        assert!(!seek_previous(&mut player, filter), "{filter:?}: none before the first");
    }
}

#[test]
fn failed_milestone_search_leaves_the_player_unchanged() {
    let mut player = play_to(&recording(), ms(650));
    let expected = play_to(&recording(), ms(650));
    assert!(!seek_next(&mut player, MilestoneFilter::Commit));
    assert!(player.is_live());
    assert_eq!(player.furthest_time(), ms(650));
    assert_eq!(player.milestones(), expected.milestones());
    assert_eq!(player.timeline().messages.list(), expected.timeline().messages.list());
    assert_same(&player, &expected);
}

#[test]
fn next_milestone_stays_put_if_there_is_none() {
    let mut player = play_to(&Recording::new(Scenario::new(Algorithm::by_id("raft").unwrap())), 5 * SECOND);
    let before = player.moment();
    assert!(!seek_next(&mut player, None), "a healthy cluster has no further milestones");
    assert_eq!((player.moment(), player.furthest_moment()), (before, before));
}

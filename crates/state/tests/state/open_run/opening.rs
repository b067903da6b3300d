//! Starting and replacing runs.

use super::*;
use conclave_engine::playback::SeekTarget;
use conclave_render::story::default_speed;
use conclave_state::open_run::Update;

#[test]
fn a_run_plays_from_the_start_or_opens_paused_with_a_leader() {
    let playing = OpenRun::new(setup("raft"), true);
    assert_eq!((playing.is_playing(), playing.now()), (true, 0));
    let paused = OpenRun::new(setup("raft"), false);
    assert_eq!((paused.is_playing(), paused.leader()), (false, Some(ProcessId::Node(1))));
}

#[test]
fn a_paper_figure_always_opens_paused_at_its_start() {
    let mut replaced = OpenRun::new(setup("raft"), true);
    replaced.start_run(setup(FIGURE_8));
    for run in [OpenRun::new(setup(FIGURE_8), true), OpenRun::new(setup(FIGURE_8), false), replaced] {
        assert_eq!((run.is_playing(), run.now()), (false, 0));
    }
}

#[test]
fn a_chosen_speed_lasts_until_the_algorithm_changes() {
    let mut run = raft();
    run.set_speed(2);
    run.start_run(setup("raft?n=3"));
    assert_eq!(run.fixed_speed(), Some(2));
    run.start_run(setup("lease"));
    assert_eq!((run.fixed_speed(), run.speed()), (None, default_speed(&setup("lease"))));
}

#[test]
fn reset_discards_actions_and_branches() {
    let mut run = branched();
    run.reset();
    assert_eq!((run.now(), run.action_count(), run.runs().len(), run.generation()), (0, 0, 1, 1));
    assert_told(&mut run, "Started a new run.");
}

#[test]
fn a_variant_is_a_new_run_but_a_restarted_recording_is_not() {
    let (mut run, recording) = (raft(), branched().recording().clone());
    run.restart_recording(recording.clone(), 2 * SECOND);
    assert_eq!((run.now(), run.action_count(), run.take_update().replaces_run), (2 * SECOND, 1, false));
    run.replay_variant(recording, SECOND);
    assert_eq!((run.now(), run.action_count(), run.take_update().replaces_run), (SECOND, 1, true));
}

#[test]
fn editing_captions_changes_the_setup_and_nothing_else() {
    let (mut run, captions) = (raft(), setup(FIGURE_8).scenario.captions);
    run.set_figure(captions.clone(), None);
    assert_eq!(run.setup().scenario.captions, captions);
    assert_eq!(run.take_update(), Update { sets_setup: true, ..Update::default() });
}

#[test]
fn a_link_opens_paused_at_its_position_or_at_the_given_one() {
    let mut sender = branched();
    sender.seek(3 * SECOND);
    sender.seek(2 * SECOND);
    let mut run = OpenRun::new(setup("bully"), true);
    assert!(run.open_link(&sender.link(), 0, None).unwrap().is_empty());
    assert_eq!(run.recording(), sender.recording());
    assert_eq!((run.is_playing(), run.now(), run.latest_time()), (false, 2 * SECOND, 3 * SECOND));
    run.open_link(&sender.link(), 0, Some(SeekTarget::At(SECOND))).unwrap();
    assert_eq!(run.now(), SECOND);
}

#[test]
fn a_link_that_replays_differently_gives_a_warning() {
    let mut link = raft().link();
    link.shared = paused_at("raft?seed=99", SECOND).link().shared;
    assert_eq!(raft().open_link(&link, 0, None).unwrap().len(), 1);
}

#[test]
fn an_invalid_scenario_changes_nothing() {
    let mut run = raft();
    let mut invalid = run.recording().clone();
    invalid.scenario.nodes = 0;
    assert!(run.open_recording(invalid.clone(), SeekTarget::End).is_err());
    assert!(run.apply_edit(&invalid, "").is_err());
    run.replay_variant(invalid.clone(), 0);
    run.restart_recording(invalid, 0);
    assert_eq!(run.take_update(), Update::default());
    assert_eq!(run.serialize(""), raft().serialize(""));
}

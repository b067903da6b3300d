//! The text formats in which a run survives a reload.

use super::*;
use conclave_engine::sim::ShortText;
use conclave_state::open_run::Update;

const URL: &str = "#/play/raft";

fn reloaded(text: &str) -> OpenRun {
    let mut run = paused_at("bully", 0);
    assert!(run.restore(text, URL, true));
    run
}

#[test]
fn the_format_is_a_fragment_a_playback_line_and_one_line_per_run() {
    let mut run = raft();
    assert_eq!(run.serialize(URL), format!("{URL}\nauto\n0\t{}\t", run.link().encode()));
    run.apply_action(crash(2));
    run.rename_run(0, "My run");
    assert_eq!(run.serialize(URL), format!("{URL}\nown\n0\t{}\tMy run", run.link().encode()));
    run.set_speed(8);
    run.play();
    assert_eq!(run.serialize(URL).lines().nth(1), Some("8 playing"));
}

#[test]
fn a_reload_keeps_the_time_the_actions_the_speed_and_the_other_runs() {
    let mut run = branched();
    run.rename_run(0, "First try");
    run.set_speed(3);
    run.play();
    let mut restored = reloaded(&run.serialize(URL));
    assert_eq!((restored.now(), restored.fixed_speed(), restored.is_playing()), (SECOND, Some(3), true));
    assert_eq!((restored.runs(), faults(&restored)), (run.runs(), vec![crash(3)]));
    restored.switch_to_run(0);
    assert_eq!(faults(&restored), [crash(2)]);
}

#[test]
fn undone_actions_can_be_redone_in_order_after_a_reload() {
    let mut run = raft();
    run.apply_action(crash(2));
    run.seek(2 * SECOND);
    run.apply_action(crash(3));
    run.undo();
    run.undo();
    let mut restored = reloaded(&run.serialize(URL));
    restored.redo();
    restored.redo();
    assert_eq!(faults(&restored), [crash(2), crash(3)]);
}

#[test]
fn with_reduced_motion_a_playing_run_is_restored_paused() {
    let mut run = OpenRun::new(setup("raft"), true);
    assert!(run.restore(&run.serialize(URL), URL, false));
    assert!(!run.is_playing());
}

#[test]
fn text_that_is_damaged_or_from_another_url_changes_nothing() {
    let mut run = raft();
    for text in ["", URL, "#/play/raft\nauto", "#/play/raft\nauto\n0\t1.damaged\t", &branched().serialize("#/play")] {
        assert!(!run.restore(text, URL, true), "{text}");
        assert_eq!(run.take_update(), Update::default());
    }
}

#[test]
fn branches_that_are_damaged_or_from_another_scenario_are_skipped() {
    let foreign = paused_at("bully", 0).link().encode();
    let text = format!("{}\n7\tdamaged\t\n8\t{foreign}\t", branched().serialize(URL));
    assert_eq!(reloaded(&text).runs(), branched().runs());
}

#[test]
fn a_session_from_an_earlier_release_is_restored() {
    let mut run = reloaded(
        "#/play/raft\n8\n0\t1.CgABAgAFCwEBAAKw6gGQTgHAjbcBAAAIkJbJAaUBAAEBCAHYAmfHikgUENIT8RFuEH0QURHAEbIR2hGJEUER_BF7\
         EY4R7xHhEQcRRxHKEQUQow.2FTUo\t\nundone\t1.CgABAgAFCwEBAAKw6gGQTgGQlskBAQEIAAAAAAAA.rCNNk",
    );
    assert_eq!((run.fixed_speed(), run.action_count()), (Some(8), 1));
    run.redo();
    assert_eq!(run.action_count(), 2);
}

#[test]
fn early_actions_are_numbers() {
    let text = "1500000 1000000 0 0 2";
    let (mut run, mut restored) = (raft(), raft());
    assert_eq!(run.serialize_early_actions(), None);
    run.apply_action(crash(2));
    run.seek(1500 * MILLISECOND);
    assert_eq!(run.serialize_early_actions().as_deref(), Some(text));
    restored.restore_early_actions(text, true);
    assert_eq!((restored.recording(), restored.now(), restored.is_playing()), (run.recording(), run.now(), true));
}

#[test]
fn early_writes_get_their_values_back() {
    let (mut run, mut restored) = (raft(), raft());
    for value in ["x=1", "x=2"] {
        run.apply_action(Fault::Write(ShortText::new(value).unwrap(), Target::Process(ProcessId::Node(1))));
    }
    restored.restore_early_actions(&run.serialize_early_actions().unwrap(), false);
    assert_eq!(faults(&restored), faults(&run));
}

#[test]
fn early_actions_never_replace_or_describe_a_later_run() {
    let mut run = raft();
    run.start_run(setup("bully"));
    run.apply_action(crash(3));
    assert_eq!(run.serialize_early_actions(), None);
    run.restore_early_actions("1500000 1000000 0 0 2", true);
    assert_eq!(faults(&run), [crash(3)]);
}

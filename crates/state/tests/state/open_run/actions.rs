//! Actions, their undo history, and the branches that they start.

use super::*;
use conclave_formats::grow_cluster;
use conclave_state::open_run::Update;

#[test]
fn an_action_names_its_target_and_leaves_a_paused_run_paused() {
    let mut run = raft();
    run.apply_action(Fault::Crash(Target::Leader));
    assert_eq!(told(&mut run), "You crashed leader N1. N1's heartbeats stopped.");
    assert_eq!((run.headline().title.as_str(), run.is_playing()), ("Leader N1 crashed", false));
}

#[test]
fn a_rejected_action_is_explained_and_not_recorded() {
    let mut run = raft();
    run.apply_action(crash(2));
    run.apply_action(crash(2));
    assert_told(&mut run, "notice: The action had no effect");
    assert_eq!(faults(&run), [crash(2)]);
}

#[test]
fn undo_rewinds_to_the_action_and_redo_repeats_it() {
    let mut run = raft();
    run.apply_action(crash(1));
    run.seek(3 * SECOND);
    assert_told(&mut run, "won term 2");
    run.undo();
    assert_eq!((run.now(), run.leader()), (SECOND, Some(ProcessId::Node(1))));
    run.redo();
    assert_eq!(told(&mut run), "Action undone.\nYou crashed leader N1. N1's heartbeats stopped.\nAction redone.");
    run.seek(3 * SECOND);
    assert_told(&mut run, "won term 2");
}

#[test]
fn undo_and_redo_do_nothing_without_a_history() {
    let mut run = raft();
    run.undo();
    run.redo();
    assert_eq!(run.take_update(), Update::default());
}

#[test]
fn acting_in_the_past_keeps_the_original_run_as_a_branch() {
    let mut run = branched();
    let original = run.runs().remove(1);
    assert_told(&mut run, &format!("The original is under More, as {}.", original.name));
    assert_eq!((original.branched_at, original.latest_time, original.action_count), (Some(SECOND), 2 * SECOND, 1));
    run.rename_run(original.number, "First try");
    run.switch_to_run(original.number);
    assert_eq!(told(&mut run), "notice: Switched to First try.");
    assert_eq!(faults(&run), [crash(2)]);
    run.rename_run(original.number, "");
    assert_eq!(run.runs()[0].name, original.name);
}

#[test]
fn a_timed_pause_waits_for_the_leaders_next_write() {
    let mut run = paused_at("raft?job=database", 2 * SECOND);
    let leader = run.leader().unwrap();
    run.pause_before_write(leader);
    assert_eq!(faults(&run), [Fault::Pause(Target::Process(leader))]);
    assert_told(&mut run, "just before its next write");
}

#[test]
fn a_node_joins_the_run_if_the_algorithm_has_membership_changes() {
    for (path, now, notice) in
        [("raft", SECOND, "The leader is adding N6"), ("bully", 0, "a new run started with 6 nodes")]
    {
        let mut run = paused_at(path, SECOND);
        run.add_node(grow_cluster(run.player()).unwrap());
        assert_eq!((run.setup().scenario.nodes, run.now()), (6, now));
        assert_told(&mut run, notice);
    }
}

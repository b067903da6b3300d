//! Undo and redo of edits to the scenario text.

use super::*;
use conclave_formats::document::format_scenario_yaml;
use conclave_state::open_run::EditHistory;

fn edit_title(run: &mut OpenRun, title: &str) {
    let mut edited = run.recording().clone();
    edited.scenario.title = title.into();
    assert!(run.apply_edit(&edited, &format_scenario_yaml(&edited)).unwrap());
}

#[test]
fn an_edit_pauses_and_keeps_the_time_and_the_speed() {
    let mut run = raft();
    run.set_speed(2);
    run.play();
    run.apply_edit(&setup("bully").recording(), "algorithm: bully").unwrap();
    assert_eq!((run.now(), run.fixed_speed(), run.is_playing()), (SECOND, Some(2), false));
}

#[test]
fn a_new_title_keeps_the_exact_step() {
    let mut run = raft();
    run.apply_action(crash(2));
    run.apply_action(crash(3));
    run.step_back();
    let moment = run.player().moment();
    edit_title(&mut run, "Edited");
    assert_eq!(run.player().moment(), moment);
}

#[test]
fn edits_and_actions_are_undone_and_redone_in_order() {
    let mut run = raft();
    let changes: [fn(&mut OpenRun); 4] = [
        |run| run.apply_action(crash(2)),
        |run| edit_title(run, "First"),
        |run| run.apply_action(crash(3)),
        |run| edit_title(run, "Second"),
    ];
    let mut history = vec![run.recording().clone()];
    for change in changes {
        change(&mut run);
        history.push(run.recording().clone());
    }
    for step in (0..4).rev() {
        assert_eq!(run.can_undo_edit(), step % 2 == 1);
        run.undo();
        assert_eq!(run.recording(), &history[step]);
    }
    for step in 0..4 {
        assert_eq!(run.can_redo_edit(), step % 2 == 1);
        run.redo();
        assert_eq!(run.recording(), &history[step + 1]);
    }
}

#[test]
fn undoing_an_edit_restores_the_branches_and_keeps_the_playback_state() {
    let mut run = branched();
    edit_title(&mut run, "Edited");
    run.set_speed(2);
    run.play();
    run.undo();
    assert_told(&mut run, "Restored the previous run.");
    assert_eq!((run.runs(), run.fixed_speed(), run.is_playing()), (branched().runs(), Some(2), true));
}

#[test]
fn unchanged_text_is_not_an_edit() {
    let mut run = raft();
    edit_title(&mut run, "");
    assert!(!run.can_undo_edit());
}

#[test]
fn a_new_action_ends_the_chance_to_redo_an_edit() {
    let mut run = raft();
    edit_title(&mut run, "Edited");
    run.undo();
    run.apply_action(crash(2));
    assert!(!run.can_redo_edit());
}

#[test]
fn the_last_fifty_edits_can_be_undone() {
    let mut run = paused_at("raft", 0);
    for number in 1..=52 {
        edit_title(&mut run, &number.to_string());
    }
    for _ in 0..52 {
        run.undo();
    }
    assert_eq!(run.setup().scenario.title, "2");
}

#[test]
fn a_later_page_can_undo_an_edit_once_it_shows_the_edited_run() {
    let (mut first, mut later, history) = (raft(), raft(), EditHistory::default());
    first.use_edit_history(history.clone());
    edit_title(&mut first, "Edited");
    later.use_edit_history(history);
    assert!(!later.can_undo_edit());
    later.open_link(&first.link(), 0, None).unwrap();
    later.undo();
    assert_eq!(later.recording(), raft().recording());
}

//! What screen readers hear about an action, and how its account survives a replay.

use super::{crash, play_until, raft, told};
use conclave_engine::playback::Allowance;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Fault, MILLISECOND, SECOND, ShortText, Target};

#[test]
fn screen_readers_hear_each_row_of_an_answer_once() {
    let mut run = raft();
    run.answer_actions();
    run.apply_action(crash(3));
    let heard = told(&mut run);
    for row in &run.headline().account.as_ref().unwrap().rows {
        assert_eq!(heard.matches(&row.title).count(), 1, "{heard}");
    }
    assert!(heard.contains("N1 carries on with 4 of 5"), "{heard}");

    run.apply_action(Fault::Write(ShortText::new("x=1").unwrap(), Target::Leader));
    play_until(&mut run, None, 2 * SECOND);
    let heard = told(&mut run);
    for part in ["You sent x=1 to N1", "The client got a confirmation", "x=1 committed"] {
        assert_eq!(heard.matches(part).count(), 1, "{heard}");
    }
}

#[test]
fn only_a_run_that_asks_for_answers_gets_them() {
    let mut run = raft();
    run.apply_action(crash(3));
    assert_eq!(run.headline().account, None);
    run.answer_actions();
    assert_eq!(run.headline().story_title(), "N1 carries on with 4 of 5");
    run.undo_action();
    assert_eq!(run.headline().account, None);
}

#[test]
fn next_change_stops_where_the_answer_changes() {
    let mut run = raft();
    run.answer_actions();
    run.apply_action(Fault::Write(ShortText::new("x=1").unwrap(), Target::Leader));
    let mut titles = Vec::new();
    while run.now() < SECOND + 200 * MILLISECOND && run.step_to_change_now(true).is_some() {
        titles.push(run.headline().story_title().to_owned());
    }
    assert_eq!(titles.first().unwrap(), "x=1 isn't confirmed yet");
    assert_eq!(titles.last().unwrap(), "x=1 committed");
}

#[test]
fn a_replay_returns_to_the_same_moment_with_the_same_accounts() {
    let mut player = Player::new(raft().recording().clone()).unwrap();
    player.advance(SECOND);
    player.apply_action(crash(3));
    player.advance(90 * SECOND + MILLISECOND);
    let state = |player: &Player| {
        let sim = player.sim();
        (player.moment(), sim.history().digest(), format!("{:?}", sim.accounts().entries()))
    };
    let before = state(&player);
    let replay = player.begin_replay();
    assert!(player.continue_seek(replay, &mut { Allowance::UNLIMITED }).is_break());
    assert_eq!(state(&player), before);
}

//! The moments at which playback stops by itself.

use super::*;
use conclave_engine::sim::ResumeOrder;
use conclave_formats::counterexample::builtin_example;
use conclave_render::story::Hold;
use conclave_text::headline::{Headline, Severity};

/// A run in which the user has just cut off a leader that writes to a store without fencing.
fn before_damage() -> OpenRun {
    let mut run = paused_at("raft?job=database&fencing=off", 2 * SECOND);
    run.apply_action(Fault::Partition(vec![vec![], vec![Target::Leader]]));
    run
}

fn play_with_holds(run: &mut OpenRun) -> Option<Hold> {
    let mut pacer = run.election_pacer(false, true);
    play_until(run, Some(&mut pacer), 5 * SECOND);
    run.hold()
}

fn held() -> OpenRun {
    let mut run = before_damage();
    assert_eq!(play_with_holds(&mut run), Some(Hold::Damage));
    run
}

#[test]
fn the_users_own_run_stops_once_at_the_damage() {
    let mut run = held();
    assert!(!run.is_playing());
    assert_told(&mut run, "Paused. Seat");
    assert_eq!(play_with_holds(&mut run), None);
}

#[test]
fn a_link_and_a_fixed_speed_play_through_the_damage() {
    let (mut shared, mut fixed) = (raft(), before_damage());
    shared.open_link(&fixed.link(), 0, None).unwrap();
    fixed.set_speed(fixed.speed());
    for mut run in [shared, fixed] {
        assert_eq!(play_with_holds(&mut run), None);
        assert_told(&mut run, "alert: Warning:");
        assert!(run.is_playing() && run.sim().store().stats.conflicts() > 0);
    }
}

#[test]
fn a_page_without_holds_plays_through_the_damage() {
    let mut run = before_damage();
    let mut pacer = run.election_pacer(false, false);
    play_until(&mut run, Some(&mut pacer), 5 * SECOND);
    assert!(run.is_playing());
}

#[test]
fn the_users_own_run_still_stops_after_a_reload() {
    let mut run = raft();
    assert!(run.restore(&before_damage().serialize("#"), "#", true));
    assert_eq!(play_with_holds(&mut run), Some(Hold::Damage));
}

#[test]
fn an_action_continues_a_held_run_unless_it_is_rejected() {
    let mut run = held();
    run.apply_action(crash(9));
    assert_eq!((run.hold(), run.is_playing()), (Some(Hold::Damage), false));
    run.apply_action(Fault::Heal);
    assert_eq!((run.hold(), run.is_playing()), (None, true));
}

#[test]
fn moving_away_ends_a_hold_and_stays_paused() {
    for leave in [OpenRun::step, OpenRun::step_back, OpenRun::undo, OpenRun::reset, |run: &mut OpenRun| run.seek(0)] {
        let mut run = held();
        leave(&mut run);
        assert_eq!((run.hold(), run.is_playing()), (None, false));
    }
}

#[test]
fn a_paper_figure_stops_after_its_first_panel() {
    let mut run = OpenRun::new(setup(FIGURE_8), true);
    assert_eq!(play_with_holds(&mut run), Some(Hold::Planned));
    assert_eq!(run.now(), run.setup().panel_ends()[0]);
}

#[test]
fn a_violation_pauses_playback_unless_captions_tell_the_story() {
    let counterexample = builtin_example(setup("raft").algorithm(), 1).unwrap();
    let [mut plain, mut captioned] = [false, true].map(|is_captioned| {
        let mut run = raft();
        run.start_run(Setup::from_scenario(counterexample.scenario.clone()));
        run.set_captioned(is_captioned);
        run.set_speed(REAL_TIME);
        run.set_playing(true);
        play_until(&mut run, None, 20 * SECOND);
        run
    });
    assert_eq!((plain.is_playing(), plain.headline().severity), (false, Severity::Violation));
    assert_told(&mut plain, "alert: Warning:");
    assert_eq!((captioned.is_playing(), captioned.headline()), (true, &Headline::default()));
    assert_eq!(told(&mut captioned), "");
}

#[test]
fn playback_waits_for_a_paused_leader_before_the_store_forgets_its_seat() {
    let mut run = paused_at("raft?job=database&fencing=off", 2 * SECOND);
    let leader = run.leader().unwrap();
    run.pause_before_write(leader);
    let mut pacer = run.election_pacer(false, true);
    play_until(&mut run, Some(&mut pacer), 90 * SECOND);
    assert_eq!((run.is_playing(), run.hold()), (false, None));
    run.apply_action(Fault::Resume(Target::Process(leader), ResumeOrder::TimersFirst));
    assert!(run.is_playing());
    play_until(&mut run, Some(&mut pacer), 90 * SECOND);
    assert!(run.headline().title.ends_with("was sold twice"));
}

#[test]
fn the_users_own_failover_leaves_time_to_read_who_noticed() {
    let mut run = paused_at("appointed", 2 * SECOND);
    run.apply_action(Fault::Crash(Target::Leader));
    let mut pacer = run.election_pacer(false, true);
    let mut shown = 0;
    while let Some(failover) = run.sim().accounts().latest_failover().filter(|failover| failover.win.is_none()) {
        shown += if failover.detection.is_some() { SECOND / 60 } else { 0 };
        run.advance(SECOND / 60, 1, Some(&mut pacer));
    }
    assert!((2 * SECOND..5 * SECOND).contains(&shown), "{shown}");
}

#[test]
fn another_algorithm_plays_after_a_hold() {
    let mut run = held();
    run.change_setup(setup("bully"));
    assert!(run.is_playing());
}

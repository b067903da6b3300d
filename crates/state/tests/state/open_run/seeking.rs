//! Moving by event, milestone and change of the headline.

use super::*;
use conclave_engine::playback::MilestoneFilter;

#[test]
fn a_step_pauses_and_a_step_back_reverses_it() {
    let mut run = raft();
    let start = run.player().moment();
    run.set_playing(true);
    run.step();
    assert_eq!((run.is_playing(), run.player().moment().steps), (false, start.steps + 1));
    assert_eq!(told(&mut run), "event");
    assert!(run.describe_last_event().unwrap().contains("ms: N"));
    run.step_back();
    assert_eq!(run.player().moment(), start);
}

#[test]
fn going_to_an_event_pauses_there() {
    let mut run = raft();
    let (event, at) = run.player().milestones().last().map(|milestone| (milestone.event, milestone.at)).unwrap();
    run.play();
    run.go_to_event(event);
    assert_eq!((run.is_playing(), run.now()), (false, at));
}

#[test]
fn rewinding_keeps_playing_and_remembers_the_latest_time() {
    let mut run = raft();
    run.play();
    run.seek(0);
    assert_eq!((run.is_playing(), run.is_live(), run.latest_time()), (true, false, SECOND));
    run.seek_to_latest();
    assert_eq!((run.is_live(), run.now()), (true, SECOND));
}

#[test]
fn milestones_can_be_filtered_by_type() {
    let mut run = raft();
    run.set_milestone_filter(Some(MilestoneFilter::Election));
    run.seek_milestone(false);
    assert!(run.now() > 0 && run.leader().is_none());
    run.set_milestone_filter(Some(MilestoneFilter::LeaderChange));
    run.seek_milestone(true);
    assert!(run.now() < SECOND && run.leader().is_some());
    assert_eq!(told(&mut run), "event\nevent");
}

#[test]
fn a_stable_leader_has_no_next_milestone() {
    let mut run = raft();
    run.seek_milestone(true);
    assert_eq!(run.now(), SECOND);
    assert_told(&mut run, "notice: No matching milestone");
}

#[test]
fn each_story_step_through_a_failover_has_a_new_headline() {
    let mut run = raft();
    run.apply_action(crash(1));
    for (is_forward, end) in [(true, "is the leader in term 2"), (false, "Leader N1 crashed")] {
        let mut stories = Vec::new();
        while !run.headline().title.contains(end) {
            let story = run.step_to_change_now(is_forward).expect("a change");
            assert!(stories.len() < 12 && stories.last() != Some(&story), "{stories:#?}");
            stories.push(story);
        }
        assert!(stories.iter().any(|story| story.contains("to lead in term 2")), "{stories:#?}");
    }
}

#[test]
fn without_a_change_a_story_step_moves_by_one_event() {
    let mut run = paused_at("raft", 10 * SECOND);
    let steps = run.player().moment().steps;
    assert_eq!(run.step_to_change_now(true), None);
    assert_eq!(run.player().moment().steps, steps + 1);
}

#[test]
fn a_paper_figure_steps_by_panel_until_the_user_acts() {
    let mut run = OpenRun::new(setup(FIGURE_8), true);
    let ends = run.setup().panel_ends();
    for (is_forward, at) in [(true, ends[0]), (true, ends[1]), (false, ends[0]), (false, 0)] {
        run.step_to_change_now(is_forward);
        assert_eq!(run.now(), at);
    }
    run.apply_action(crash(4));
    run.step_to_change_now(true);
    assert_ne!(run.now(), ends[0]);
}

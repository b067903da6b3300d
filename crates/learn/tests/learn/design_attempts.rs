//! A candidate's place in a walkthrough, their choices and their checklists.

use crate::designs::{design, designs};
use crate::saved_progress::reread;
use conclave_learn::TrainerProgress;
use conclave_learn::design::Design;
use conclave_learn::mock_attempt::{Mark, MockAttempt, MockPhase, Screen};
use conclave_learn::review::DesignPoint;

fn pick(attempt: &mut MockAttempt, design: &Design, part: usize, option: &str) {
    attempt.pick(&design.parts[part], design.parts[part].option_index(option).unwrap(), 0);
}

fn choices(attempt: &MockAttempt, design: &Design) -> String {
    let ids = attempt.choice_ids(design);
    ids.iter().map(|(switch, value)| format!("{switch}={value}")).collect::<Vec<_>>().join(" ")
}

pub fn point(design_id: &str, part: usize, point: usize) -> DesignPoint {
    DesignPoint { design_id: design_id.into(), part, point }
}

#[test]
fn going_through_a_design_finishes_it_and_schedules_nothing() {
    let design = design("scheduler");
    let (mut attempt, mut progress) = (MockAttempt::default(), TrainerProgress::default());
    let mut visited = vec![attempt.phase(5)];
    while attempt.phase(5) != MockPhase::Summary {
        assert!(!progress.is_finished("mock/scheduler"));
        attempt.go_to(attempt.phase(5).next(5), &design, &mut progress, 1_000);
        visited.push(attempt.phase(5));
    }
    assert_eq!(visited.len(), 2 + 3 * 5);
    assert!(visited.windows(2).all(|pair| pair[1].previous(5) == pair[0]));
    assert!(progress.is_finished("mock/scheduler"));
    assert_eq!(progress.scheduled().count(), 0);
}

#[test]
fn only_a_point_that_is_marked_as_missed_comes_back() {
    let design = design("scheduler");
    let (mut attempt, mut progress) = (MockAttempt::default(), TrainerProgress::default());
    attempt.set_mark(&point("scheduler", 2, 0), Some(Mark::Missed), &mut progress, 0);
    attempt.set_mark(&point("scheduler", 2, 1), Some(Mark::Covered), &mut progress, 0);
    assert_eq!(progress.scheduled().map(|(_, key)| key).collect::<Vec<_>>(), ["point/scheduler/2/0"]);
    assert!(matches!(attempt.missed_points(&design, &progress)[..], [(_, Some("gc-pause"))]));
    assert_eq!(attempt.phase(5), MockPhase::Intro);
    for mark in [None, Some(Mark::Covered)] {
        attempt.set_mark(&point("scheduler", 2, 0), Some(Mark::Missed), &mut progress, 0);
        attempt.set_mark(&point("scheduler", 2, 0), mark, &mut progress, 0);
        assert_eq!((attempt.mark(&point("scheduler", 2, 0), &progress), progress.scheduled().count()), (mark, 0));
    }
}

#[test]
fn picks_reach_the_scorecard_and_the_latest_change_wins() {
    let design = design("fail-over");
    let mut attempt = MockAttempt::default();
    pick(&mut attempt, &design, 0, "async");
    pick(&mut attempt, &design, 1, "long");
    assert_eq!(choices(&attempt, &design), "replication=async ttl=60s");
    attempt.set_switches(&design, &design.scorecard.recommended(), 0);
    pick(&mut attempt, &design, 1, "long");
    assert_eq!(choices(&attempt, &design), "demotion=on replication=strict retries=id sites=three ttl=60s");

    let mut progress = TrainerProgress::default();
    attempt.go_to(MockPhase::Part(1, Screen::Watch), &design, &mut progress, 5);
    progress.record_mock_attempt("fail-over", attempt);
    assert_eq!(reread(&progress.to_json()), progress);
}

#[test]
fn a_new_pick_undoes_everything_that_the_old_one_set() {
    let design = design("lock-service");
    let mut attempt = MockAttempt::default();
    pick(&mut attempt, &design, 1, "alone");
    pick(&mut attempt, &design, 2, "token");
    pick(&mut attempt, &design, 3, "claim");
    pick(&mut attempt, &design, 3, "key");
    assert_eq!(choices(&attempt, &design), "idempotency_key=on lock_ttl=10s service=etcd token=on");
}

#[test]
fn the_answers_add_up_to_the_recommended_design() {
    for design in designs() {
        let mut attempt = MockAttempt::default();
        for (index, part) in design.parts.iter().enumerate() {
            for option in 0..part.options.len() {
                assert_eq!(attempt.describe_departures(&design, index, option), None, "{} {index} {option}", design.id);
            }
            attempt.pick(part, part.answer(), 0);
        }
        let ids = attempt.choice_ids(&design);
        assert_eq!(ids.len(), design.scorecard.switches.len(), "{}", design.id);
        assert_eq!(design.scorecard.resolve(&ids), (design.scorecard.recommended(), Vec::new()), "{}", design.id);
    }
}

#[test]
fn each_run_has_a_known_value_for_every_earlier_choice() {
    for design in designs() {
        for (index, part) in design.parts.iter().enumerate() {
            for (number, option) in part.options.iter().enumerate() {
                let earlier = design.parts[..index].iter().flat_map(|part| &part.options).flat_map(|it| it.sets.keys());
                for id in earlier.filter(|id| !option.sets.contains_key(*id)) {
                    let switch = design.scorecard.switch_index(id).unwrap();
                    assert!(design.value_in_option(switch, index, number).is_some(), "{} {index} {id}", design.id);
                }
            }
        }
    }
}

#[test]
fn a_line_says_where_a_run_departs_from_the_picks() {
    let design = design("fail-over");
    let mut attempt = MockAttempt::default();
    pick(&mut attempt, &design, 0, "async");
    pick(&mut attempt, &design, 1, "long");
    assert_eq!(attempt.describe_departures(&design, 0, 0), None);
    let line = attempt.describe_departures(&design, 2, 0).unwrap();
    assert!(line.contains("this run uses strict synchronous replication and a 20 s TTL."), "{line}");
}

#[test]
fn the_saved_place_is_the_furthest_one_and_only_its_answer_is_timed() {
    let design = design("kafka");
    let mut progress = TrainerProgress::default();
    let mut attempt = MockAttempt::default();
    attempt.is_timed = true;
    attempt.go_to(MockPhase::Part(2, Screen::Say), &design, &mut progress, 1_000);
    attempt.go_to(MockPhase::Part(0, Screen::Say), &design, &mut progress, 1_010);
    assert_eq!(attempt.phase(4), MockPhase::Part(2, Screen::Say));
    assert_eq!(attempt.seconds_left(&design, 0, 1_020), None);
    assert_eq!(attempt.seconds_left(&design, 2, 1_020), Some(design.parts[2].seconds - 20));
    attempt.stop_clock(2);
    assert_eq!(attempt.seconds_left(&design, 2, 1_020), None);
}

#[test]
fn a_design_from_a_link_keeps_the_one_that_it_replaces() {
    let design = design("fail-over");
    let linked = design.scorecard.recommended();
    let mut attempt = MockAttempt::default();
    assert!(!attempt.has_other_design(&design, &linked));
    pick(&mut attempt, &design, 0, "async");
    assert!(attempt.has_other_design(&design, &linked));
    let own = attempt.current_version();
    attempt.add_version(attempt.with_switches(&design, &linked), 0);
    assert!(!attempt.has_other_design(&design, &linked));
    attempt.set_switches(&design, &linked.with(1, 0), 0);
    assert_eq!(attempt.other_versions(), std::slice::from_ref(&own));
    attempt.add_version(own.clone(), 0);
    assert_eq!((attempt.current_version(), attempt.other_versions().len()), (own, 1));
}

#[test]
fn free_play_has_the_system_of_the_run_that_was_watched() {
    for design in designs() {
        for (index, part) in design.parts.iter().enumerate() {
            for (number, option) in part.options.iter().enumerate() {
                let choices = design.choices_in_option(index, number);
                let ids = design.scorecard.ids(&choices);
                let place = format!("{} {} {}: {ids:?}", design.id, part.id, option.id);
                assert!(option.sets.clone().into_iter().all(|set| ids.contains(&set)), "{place}");
                for (switch, _) in ids.iter().enumerate().filter(|(_, (id, _))| !option.sets.contains_key(id)) {
                    let watched = design.value_in_option(switch, index, number);
                    assert!(watched.is_none_or(|value| value == choices.value(switch)), "{place}");
                }
            }
        }
    }
    let design = design("fail-over");
    let ids = design.scorecard.ids(&design.choices_in_option(0, design.parts[0].answer()));
    assert_eq!(ids.iter().map(|(_, value)| value).collect::<Vec<_>>(), ["strict", "20s", "on", "never", "three"]);
}

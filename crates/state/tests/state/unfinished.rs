//! Keeping a student's answer, a teacher's new exercise and the presenter's clock.

use crate::open_run::{crash, raft};
use conclave_engine::sim::{Pcg, SECOND};
use conclave_learn::exercise::{Exercise, Progress};
use conclave_state::talk_clock::TalkClock;
use conclave_state::unfinished::{Answer, ExerciseForm, TabVersion, Versions, Work};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
struct Edit(u64);

impl Work for Edit {}

fn save<T: Work>(tab: &mut TabVersion<T>, stored: &mut String, work: Option<T>) {
    let mut versions = Versions::parse([stored.clone()]);
    tab.save(&mut versions, work);
    *stored = versions.serialize();
}

fn open<T: Work>(session: Option<&str>, stored: &str) -> TabVersion<T> {
    TabVersion::open(session, &Versions::parse([stored.to_owned()]))
}

fn listed(stored: &str) -> Vec<Edit> {
    Versions::parse([stored.to_owned()]).newest_first().copied().collect()
}

#[test]
fn a_version_is_replaced_only_by_the_next_edit_in_its_own_tab() {
    for seed in 0..300 {
        let mut rng = Pcg::new(seed, 0);
        let mut stored = String::new();
        let mut tabs: Vec<TabVersion<Edit>> = vec![open(None, ""); 3];
        // The latest edit of each tab, and the edits of tabs that closed or started over.
        let mut latest = [None; 3];
        let mut left = Vec::new();
        for edit in (1..=40).map(Edit) {
            let index = rng.between(0, 2) as usize;
            let tab = &mut tabs[index];
            match rng.between(0, 6) {
                0 => {
                    let before = tab.clone();
                    *tab = open(Some(&tab.to_json()), &stored);
                    assert_eq!(*tab, before, "seed {seed}: a reload");
                    save(tab, &mut stored, before.work().copied().filter(|_| latest[index].is_some()));
                }
                1 => {
                    left.extend(latest[index].take());
                    *tab = open(None, &stored);
                    assert_eq!(tab.work(), listed(&stored).first(), "seed {seed}: a new tab");
                }
                2 => {
                    left.extend(latest[index].take());
                    tab.set_aside();
                    save(tab, &mut stored, None);
                }
                _ => {
                    latest[index] = Some(edit);
                    save(tab, &mut stored, Some(edit));
                }
            }
            let mut expected: Vec<Edit> = left.iter().copied().chain(latest.into_iter().flatten()).collect();
            expected.sort_by_key(|edit| std::cmp::Reverse(edit.0));
            assert_eq!(listed(&stored), expected, "seed {seed}");
        }
    }
}

#[test]
fn a_long_list_keeps_every_version_and_unreadable_lines() {
    let mut stored = "{from a newer release".to_owned();
    for number in 0..120 {
        save(&mut open(None, &stored), &mut stored, Some(Edit(number)));
    }
    assert_eq!(listed(&stored), (0..120).rev().map(Edit).collect::<Vec<_>>());
    assert!(stored.starts_with("{from a newer release\n"));
}

#[test]
fn an_answer_returns_where_it_was_and_playing_it_adds_no_version() {
    let mut run = raft();
    run.apply_action(crash(1));
    let mut stored = String::new();
    save(&mut open(None, ""), &mut stored, Some(Answer::new(&run, &Progress::default())));
    run.seek(3 * SECOND);
    save(&mut open(None, &stored), &mut stored, Some(Answer::new(&run, &Progress::default())));
    assert_eq!(stored.lines().count(), 1);
    let mut reopened = raft();
    assert!(open::<Answer>(None, &stored).work().unwrap().restore(&mut reopened));
    assert_eq!((reopened.recording(), reopened.now()), (run.recording(), 3 * SECOND));
}

#[test]
fn the_form_keeps_a_goal_while_the_run_misses_it() {
    let mut run = raft();
    run.apply_action(crash(1));
    let draft = Exercise::from_run(run.recording());
    let suggested = ["1 failover", "unavailable"];
    let mut form = ExerciseForm { limit: "0".into(), ..ExerciseForm::default() };
    assert_eq!(form.chosen_goals(&suggested), ["1 failover"]);
    assert!(!form.has_valid_limit(&draft));
    form.toggle_goal("unavailable", &suggested);
    assert_eq!(form.chosen_goals(&suggested[1..]), ["unavailable"]);
    form.limit = " 2".into();
    assert_eq!(form.to_exercise(&draft, &suggested).goal.0.len(), 3);
}

#[test]
fn the_presenters_clock_restarts_only_on_the_first_scene_after_a_long_break() {
    let minute = 60_000;
    let clock = TalkClock { start_ms: 0, shown_ms: Some(23 * minute) };
    assert!(clock.continues(24 * minute, 0));
    assert!(clock.continues(50 * minute, 7));
    assert!(!clock.continues(50 * minute, 0));
}

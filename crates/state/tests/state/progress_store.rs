//! Stored progress survives other tabs, deletion and damage.

use crate::tab::Tab;
use conclave_learn::TrainerProgress;
use conclave_learn::interview::parse_index;
use conclave_learn::mock_attempt::DesignVersion;
use conclave_state::code_drafts::{Draft, backup};
use conclave_state::progress_store::{Deletion, can_undo, delete, forget_deleted, load, undo, update};
use conclave_state::work_storage::Storage;
use conclave_state::{solved_tasks, unreadable_work};
use conclave_test_support::repo;
use std::collections::BTreeMap;
use std::mem::take;

fn miss(tab: &Tab, key: &str, now: u64) {
    update(tab, now, |progress| progress.record_answer(key, false, now));
}

fn missed_count(tab: &Tab) -> u64 {
    load(tab, 0).totals("").2
}

#[test]
fn two_tabs_add_up_even_while_one_can_not_save() {
    let (first, second) = Tab::pair();
    miss(&first, "interview/isr", 1);
    first.is_full.set(true);
    miss(&first, "interview/isr", 2);
    miss(&second, "interview/isr", 3);
    solved_tasks::add(&first, &["bug-1".into()]);
    solved_tasks::add(&second, &["write-1".into()]);
    first.is_full.set(false);
    miss(&first, "interview/isr", 4);
    solved_tasks::add(&first, &["bug-1".into()]);
    assert_eq!(missed_count(&second), 4);
    assert_eq!(solved_tasks::ids(&second), ["write-1", "bug-1"]);
}

#[test]
fn every_deletion_can_be_undone_in_another_tab_and_keeps_later_work() {
    let index = parse_index(&repo::read("assets/interview/index.en.json")).unwrap();
    let plan = index.plan("60-minutes").unwrap();
    type Delete<'a> = &'a dyn Fn(&mut TrainerProgress) -> TrainerProgress;
    let deletions: [(Deletion, Delete<'_>); 4] = [
        (Deletion::All, &take),
        (Deletion::PracticeScore, &TrainerProgress::reset_practice_score),
        (Deletion::Plan(plan.id.clone()), &|progress| plan.start_over(progress)),
        (Deletion::Design("kafka".into()), &|progress| progress.remove_mock_attempt("kafka")),
    ];
    for (deletion, remove) in deletions {
        let (tab, other) = Tab::pair();
        miss(&tab, "practice/a/b", 1);
        update(&tab, 1, |progress| {
            plan.steps.iter().for_each(|step| progress.record_finished(&step.key(), 1));
            for mock in &index.mocks {
                let mut attempt = progress.mock_attempt(&mock.id);
                attempt
                    .add_version(DesignVersion { picks: [("a".into(), "b".into())].into(), ..Default::default() }, 1);
                progress.record_mock_attempt(&mock.id, attempt);
            }
        });
        let mut expected = load(&tab, 1);
        delete(&tab, 2, &deletion, remove);
        assert_ne!(load(&tab, 2), expected, "{deletion:?}");
        miss(&tab, "practice/a/b", 3);
        delete(&tab, 4, &deletion, remove);
        miss(&tab, "practice/a/b", 5);
        undo(&other, 6, &deletion);
        expected.record_answer("practice/a/b", false, 3);
        expected.record_answer("practice/a/b", false, 5);
        assert_eq!((load(&tab, 6), can_undo(&tab, &deletion)), (expected, false), "{deletion:?}");
    }
}

#[test]
fn a_permanent_deletion_leaves_nothing_behind() {
    let tab = Tab::default();
    miss(&tab, "practice/a/b", 1);
    delete(&tab, 2, &Deletion::PracticeScore, TrainerProgress::reset_practice_score);
    delete(&tab, 2, &Deletion::All, take);
    forget_deleted(&tab);
    assert_eq!(tab.keys_after(""), Vec::<String>::new());
}

#[test]
fn no_change_overwrites_an_unreadable_value() {
    for key in ["trainer", "trainer.deleted.all", "practice", "code-course", "draft.bug-2", "draft-versions.bug-2"] {
        let tab = Tab::default();
        for (count, damaged) in [(1, "{\"text\":\"mine"), (2, "[\"again")] {
            tab.write(key, damaged);
            assert_eq!(unreadable_work::texts(&tab).len(), count, "{key}");
            miss(&tab, "interview/isr", count as u64);
            delete(&tab, 3, &Deletion::All, take);
            undo(&tab, 3, &Deletion::All);
            forget_deleted(&tab);
            solved_tasks::add(&tab, &["bug-2".into()]);
            Draft::saved_or_new(&tab, "bug-2", "starter").set_text(&tab, "new".into());
            backup::import(&tab, &BTreeMap::from([("bug-2".into(), vec![count.to_string()])]));
            let texts = unreadable_work::texts(&tab);
            assert_eq!((texts.len(), texts.last().unwrap().as_str()), (count, damaged), "{key}");
        }
        unreadable_work::discard(&tab, 4);
        assert_eq!(unreadable_work::texts(&tab), Vec::<String>::new(), "{key}");
        assert!(missed_count(&tab) > 0 && solved_tasks::ids(&tab) == ["bug-2"], "{key}");
    }
}

#[test]
fn the_readable_part_of_damaged_progress_stays_in_use() {
    let tab = Tab::default();
    miss(&tab, "interview/cap", 1);
    miss(&tab, "interview/isr", 2);
    let damaged = tab.saved("trainer").unwrap().replacen("\"missed\":1", "\"missed\":-1", 1);
    tab.write("trainer", &damaged);
    assert_eq!((missed_count(&tab), unreadable_work::texts(&tab)), (1, vec![damaged]));
    unreadable_work::discard(&tab, 3);
    assert_eq!((missed_count(&tab), unreadable_work::texts(&tab)), (1, Vec::new()));
}

#[test]
fn the_storage_of_earlier_releases_is_readable() {
    for release in ["", "f00c62f/", "bab8b34/", "de7134c9/", "0fa1ffc3/", "9b97be6b/"] {
        let json = repo::read(&format!("tests/compat/fixtures/{release}browser/local-storage.json"));
        let tab = Tab::default();
        for (key, value) in serde_json::from_str::<BTreeMap<String, String>>(&json).unwrap() {
            tab.write(&key.replacen("conclave.", "", 1), &value);
        }
        assert_eq!(unreadable_work::texts(&tab), Vec::<String>::new(), "{release}");
    }
}

#[test]
fn answers_and_new_exercises_move_with_the_progress_and_only_answers_are_deleted_with_it() {
    use conclave_state::unfinished::backup::{export, import};
    let ((first, _), (second, _)) = (Tab::pair(), Tab::pair());
    first.write("exercise.answer.a", "1\n2");
    first.write("exercise.new.b", "3");
    second.write("exercise.answer.a", "2\n4");
    let file = TrainerProgress::default().export(Default::default(), export(&first));
    for _ in 0..2 {
        import(&second, &TrainerProgress::read(&file).unwrap().exercises);
    }
    let merged = export(&second);
    assert_eq!([&merged["answer.a"][..], &merged["new.b"]].concat(), ["1", "2", "4", "3"]);

    delete(&second, 1, &Deletion::All, take);
    assert_eq!(Vec::from_iter(export(&second).into_keys()), ["new.b"]);
    assert!(can_undo(&second, &Deletion::All));
    undo(&second, 2, &Deletion::All);
    assert_eq!(export(&second), merged);
    delete(&second, 3, &Deletion::All, take);
    forget_deleted(&second);
    assert_eq!(second.keys_after(""), ["exercise.new.b"]);
}

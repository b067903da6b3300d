//! Edits in two tabs, and the versions that a conflict leaves.

use super::Tab;
use conclave_state::code_drafts::Draft;
use conclave_state::work_storage::Storage;

/// Saves `theirs` in another tab, and then "mine" in a tab that hasn't noticed.
fn conflict_with(theirs: &str) -> (Tab, Draft) {
    let (tab, other) = Tab::pair();
    let mut draft = tab.edit_task("common");
    other.edit_task(theirs);
    draft.set_text(&tab, "mine".into());
    (tab, draft)
}

#[test]
fn tabs_that_take_turns_follow_each_other() {
    let (tab, other) = Tab::pair();
    let mut draft = tab.edit_task("first");
    assert!(!draft.follow_other_tabs(&tab));
    other.edit_task("second");
    assert!(draft.follow_other_tabs(&tab));
    assert_eq!(draft.text(), "second");
    draft.set_text(&tab, "third".into());
    assert!(draft.other_versions(&tab).is_empty());
}

#[test]
fn running_a_stale_draft_does_not_overwrite_newer_text() {
    let (tab, other) = Tab::pair();
    let mut stale = tab.edit_task("old");
    other.edit_task("new");
    stale.attach_to_run(&tab, "old");
    assert_eq!(other.open_task().text(), "new");
}

#[test]
fn a_conflict_keeps_the_other_text_if_it_holds_any_work() {
    for (theirs, versions) in [("theirs", Some(r#"["theirs"]"#)), ("mine", None), ("starter", None)] {
        let (tab, _) = conflict_with(theirs);
        assert_eq!(tab.open_task().text(), "mine");
        assert_eq!(tab.saved("draft-versions.bug-2").as_deref(), versions);
    }
}

#[test]
fn unsaved_edits_survive_a_reload_and_a_save_in_another_tab() {
    let (tab, other) = Tab::pair();
    tab.is_full.set(true);
    tab.edit_task("unsaved");
    other.edit_task("theirs");
    tab.is_full.set(false);
    tab.open_task().attach_to_run(&tab, "unsaved");
    assert_eq!(other.open_task().text(), "unsaved");
    assert_eq!(other.open_task().other_versions(&other), ["theirs"]);
}

#[test]
fn switching_keeps_the_current_version_and_discarding_drops_it() {
    let (tab, mut draft) = conflict_with("theirs");
    draft.switch_version(&tab);
    assert_eq!(tab.open_task().text(), "theirs");
    assert_eq!(draft.other_versions(&tab), ["mine"]);
    draft.discard_version(&tab);
    assert_eq!(tab.open_task().text(), "mine");
    assert_eq!(tab.saved("draft-versions.bug-2"), None);
}

#[test]
fn a_version_stays_stored_while_the_draft_cannot_be_saved() {
    let (tab, mut draft) = conflict_with("theirs");
    tab.is_full.set(true);
    draft.discard_version(&tab);
    assert_eq!(draft.text(), "theirs");
    assert_eq!(tab.saved("draft-versions.bug-2").as_deref(), Some(r#"["theirs"]"#));
}

//! Exporting drafts and importing them on another device.

use super::Tab;
use conclave_state::code_drafts::Draft;
use conclave_state::code_drafts::backup::{export, import};

#[test]
fn unchanged_code_is_not_exported_but_unsaved_edits_are() {
    let tab = Tab::default();
    tab.edit_task("starter");
    assert!(export(&tab).is_empty());
    tab.is_full.set(true);
    tab.edit_task("unsaved");
    assert_eq!(export(&tab)["bug-2"], ["unsaved"]);
}

#[test]
fn an_import_adds_versions_once_and_replaces_nothing() {
    let (file, tab) = (export(&Tab::from_release()), Tab::default());
    tab.edit_task("new device");
    assert!(import(&tab, &file));
    assert!(!import(&tab, &file));
    assert_eq!(tab.open_task().text(), "new device");
    assert_eq!(tab.open_task().other_versions(&tab), file["bug-2"]);
}

#[test]
fn edited_copies_of_shared_scripts_join_the_free_draft() {
    let tab = Tab::default();
    import(&tab, &export(&Tab::from_release()));
    let mut draft = Draft::free(&tab);
    assert!(!draft.is_edited());
    for first_line in ["// My unfinished draft", "// My copy of a shared script", "// My unfinished draft"] {
        draft.switch_version(&tab);
        assert_eq!(draft.text().lines().next(), Some(first_line));
    }
}

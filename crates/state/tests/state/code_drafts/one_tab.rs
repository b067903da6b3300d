//! Saving drafts, and finding the one that belongs to a run.

use super::Tab;
use conclave_custom::samples::RAFT;
use conclave_state::code_drafts::Draft;
use conclave_state::work_storage::Storage;

#[test]
fn each_draft_keeps_its_own_edits() {
    let tab = Tab::default();
    assert!(!tab.open_task().is_edited());
    tab.edit_task("unfinished(");
    assert_eq!((tab.open_task().text(), tab.open_task().starter()), ("unfinished(", "starter"));
    assert_eq!(Draft::free(&tab).text(), RAFT);
}

#[test]
fn a_damaged_draft_gives_way_to_the_starter() {
    let tab = Tab::default();
    tab.write("draft.bug-2", "{");
    tab.write("draft-versions.bug-2", "7");
    assert_eq!(tab.open_task().text(), "starter");
    assert!(tab.open_task().other_versions(&tab).is_empty());
}

#[test]
fn code_from_a_link_gets_a_draft_of_its_own() {
    let tab = Tab::default();
    Draft::free(&tab).set_text(&tab, "mine".into());
    Draft::for_run(&tab, "foreign").set_text(&tab, "changed".into());
    let reloaded = Draft::for_run(&tab, "foreign");
    assert!(reloaded.is_opened());
    assert_eq!((reloaded.text(), Draft::free(&tab).text()), ("changed", "mine"));
}

#[test]
fn opening_a_file_again_keeps_the_edited_copy_and_prefers_the_new_one() {
    let tab = Tab::default();
    let mut first = Draft::with_text(&tab, "file");
    first.set_text(&tab, "changed".into());
    Draft::with_text(&tab, "file").attach_to_run(&tab, "file");
    assert_eq!(Draft::for_run(&tab, "file").text(), "file");
    assert_eq!(Draft::with_text(&tab, "changed").key(), first.key());
}

#[test]
fn a_run_finds_its_draft_after_further_edits_unless_that_belongs_to_a_task() {
    let tab = Tab::default();
    let mut draft = Draft::free(&tab);
    draft.attach_to_run(&tab, "running");
    draft.set_text(&tab, "edited".into());
    tab.edit_task("solution").attach_to_run(&tab, "solution");
    assert_eq!(Draft::for_run(&tab, "running").text(), "edited");
    assert!(Draft::for_run(&tab, "solution").is_opened());
    assert!(Draft::with_text(&tab, "solution").is_opened());
}

#[test]
fn switching_to_the_same_draft_keeps_the_text() {
    let tab = Tab::default();
    let (stale, mut shown) = (tab.open_task(), tab.edit_task("typed"));
    assert!(!shown.switch_to(stale));
    assert_eq!(shown.text(), "typed");
    assert!(shown.switch_to(Draft::free(&tab)));
    assert_eq!(shown.text(), RAFT);
}

#[test]
fn only_edits_that_storage_rejected_are_at_risk() {
    let tab = Tab::default();
    let mut draft = tab.edit_task("saved");
    tab.is_full.set(true);
    draft.attach_to_run(&tab, "saved");
    Draft::free(&tab).attach_to_run(&tab, RAFT);
    assert!(Draft::unsaved_texts(&tab).is_empty());
    assert!(tab.edit_task("rejected").is_unsaved(&tab));
    assert_eq!(Draft::unsaved_texts(&tab), ["rejected"]);
    tab.is_full.set(false);
    assert!(!tab.edit_task("saved again").is_unsaved(&tab));
    assert!(Draft::unsaved_texts(&tab).is_empty());
}

#[test]
fn keys_and_values_keep_their_released_format() {
    const KEY: &str = "opened.7fe72bcc5d707478.0";
    let released = Draft::saved(&Tab::from_release(), KEY).expect("the released draft");
    let tab = Tab::default();
    let mut draft = Draft::with_text(&tab, released.starter());
    draft.attach_to_run(&tab, "run");
    draft.set_text(&tab, "text".into());
    let (starter, base) = (serde_json::json!(released.starter()), 0x7fe7_2bcc_5d70_7478_u64);
    let expected = format!(r#"{{"text":"text","starter":{starter},"run_code":"run","base":{base}}}"#);
    assert_eq!(tab.saved(&format!("draft.{KEY}")), Some(expected));
    assert_eq!(tab.saved("last-draft").as_deref(), Some(KEY));
}

#[test]
fn reset_keeps_the_edited_code_as_another_version() {
    let tab = Tab::default();
    tab.edit_task("mine");
    for _ in 0..2 {
        tab.open_task().replace_text(&tab, "starter".into());
    }
    let mut reloaded = tab.open_task();
    assert_eq!((reloaded.text(), reloaded.other_versions(&tab)), ("starter", vec!["mine".to_owned()]));
    reloaded.switch_version(&tab);
    assert_eq!(reloaded.text(), "mine");
}

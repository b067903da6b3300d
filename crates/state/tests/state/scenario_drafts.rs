//! The drafts that "Edit as text" keeps.

use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{Fault, Target};
use conclave_formats::Setup;
use conclave_formats::link::ShareLink;
use conclave_state::scenario_drafts::{ScenarioDrafts, add_applied_text};

fn run(seed: u64) -> Recording {
    Recording::new(Scenario { seed, ..Scenario::new(Algorithm::first()) })
}

fn typed(run: &Recording, text: &str) -> ScenarioDrafts {
    let mut drafts = ScenarioDrafts::default();
    drafts.set(run, Some(text.into()));
    drafts
}

fn reloaded(drafts: &ScenarioDrafts) -> ScenarioDrafts {
    ScenarioDrafts::restore(&drafts.serialize().expect("a draft"))
}

#[test]
fn each_run_keeps_its_own_draft() {
    let mut drafts = typed(&run(1), "");
    drafts.set(&run(2), Some("second".into()));
    let drafts = reloaded(&drafts);
    assert_eq!([1, 2, 3].map(|seed| drafts.of(&run(seed))), [Some(""), Some("second"), None]);
}

#[test]
fn a_draft_recognizes_a_run_that_was_restored_from_a_link() {
    let defaults = Algorithm::all().map(Setup::default_for);
    let crash = UserAction { at: 1_234_567, after_steps: 1, fault: Fault::Crash(Target::Leader) };
    for setup in defaults.chain(BuiltinScenario::all().map(Setup::from_builtin)) {
        for actions in [vec![], vec![crash.clone()]] {
            let run = Recording { actions, ..setup.recording() };
            let drafts = reloaded(&typed(&run, "# Größe\n"));
            let link = ShareLink::parse(&ShareLink::from_recording(run, 0).encode()).expect("a valid link");
            assert_eq!(drafts.of(&link.recordings()[0]), Some("# Größe\n"));
        }
    }
}

#[test]
fn discarded_drafts_and_those_of_other_runs_come_back_in_turn() {
    let mut drafts = typed(&run(1), "of another run");
    drafts.set(&run(2), Some("discarded".into()));
    drafts.set_aside(&run(2));
    assert_eq!(drafts.of(&run(2)), None);
    drafts.set(&run(2), Some("latest".into()));
    let mut drafts = reloaded(&drafts);
    let mut shown = "latest".to_owned();
    for expected in ["discarded", "of another run", "latest", "discarded"] {
        assert!(drafts.has_other_than(&shown));
        drafts.bring_back(&run(2), &shown);
        shown = drafts.of(&run(2)).expect("a draft").into();
        assert_eq!(shown, expected);
    }
}

#[test]
fn a_damaged_draft_is_ignored() {
    for stored in ["", "{", r#"["text"]"#] {
        assert_eq!(ScenarioDrafts::restore(stored).serialize(), None);
    }
}

#[test]
fn reverting_the_text_ends_the_draft() {
    let mut drafts = typed(&run(1), "draft");
    assert!(!drafts.has_other_than("draft"));
    drafts.set(&run(1), None);
    assert_eq!(drafts.serialize(), None);
}

#[test]
fn no_discarded_draft_is_dropped_or_pending() {
    let run = run(1);
    let mut drafts = ScenarioDrafts::default();
    for number in 0..120 {
        drafts.set(&run, Some(format!("draft {number}")));
        assert!(drafts.has_pending());
        drafts.set_aside(&run);
        assert!(!drafts.has_pending());
    }
    assert_eq!(drafts.serialize().unwrap().matches("draft ").count(), 120);
}

#[test]
fn a_new_tab_reaches_the_last_applied_texts_after_its_own_drafts() {
    let applied = (1..=25).chain([24]).fold(String::new(), |list, number| add_applied_text(&list, &number.to_string()));
    let mut drafts = typed(&run(1), "own").with_applied(&applied);
    let mut shown = vec![String::new()];
    for _ in 0..21 {
        drafts.bring_back(&run(2), shown.last().unwrap());
        shown.push(drafts.of(&run(2)).unwrap().into());
    }
    assert_eq!(shown[1..5], ["own", "24", "25", "23"]);
    assert_eq!(shown[21], "6");
    assert!(!ScenarioDrafts::default().with_applied(&applied).has_pending());
}

//! The texts that "Edit as text" remembers.

use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::sim::{Fault, Target};
use conclave_formats::Setup;
use conclave_formats::document::format_scenario_yaml;
use conclave_formats::link::{ShareLink, SharedRun};
use conclave_state::scenario_texts::{MAX_APPLIED_TEXTS, ScenarioTexts};

fn run(seed: u64) -> Recording {
    Recording::new(Scenario { seed, ..Scenario::new(Algorithm::first()) })
}

fn typed(run: &Recording, text: &str) -> ScenarioTexts {
    let mut texts = ScenarioTexts::default();
    texts.record_typed(run, text.into());
    texts
}

#[test]
fn a_draft_shows_only_for_its_own_run() {
    let stored = typed(&run(1), "").serialize_draft(None).expect("a draft");
    let texts = ScenarioTexts::restore(&stored, None, &run(2));
    assert_eq!(texts.latest_text(&run(1)), "");
    assert_eq!(texts.latest_text(&run(2)), format_scenario_yaml(&run(2)));
    assert_eq!(texts.applied_text(&run(1)), format_scenario_yaml(&run(1)));
}

#[test]
fn a_draft_recognizes_a_run_that_was_restored_from_a_link() {
    let defaults = Algorithm::all().map(Setup::default_for);
    let crash = UserAction { at: 1_234_567, after_steps: 1, fault: Fault::Crash(Target::Leader) };
    for setup in defaults.chain(BuiltinScenario::all().map(Setup::from_builtin)) {
        for actions in [vec![], vec![crash.clone()]] {
            let run = Recording { actions, ..setup.recording() };
            let stored = typed(&run, "# Größe\n").serialize_draft(None).expect("a draft");
            let link = ShareLink::parse(&ShareLink::from_recording(run, 0).encode()).expect("a valid link");
            let SharedRun::Single(restored) = link.shared else { panic!("expected a single run") };
            assert_eq!(ScenarioTexts::restore(&stored, None, &restored).latest_text(&restored), "# Größe\n");
        }
    }
}

#[test]
fn a_draft_follows_a_lesson_that_restarts() {
    let stored = typed(&run(1), "draft").serialize_draft(Some("#/learn/a")).expect("a draft");
    let text_at = |url| ScenarioTexts::restore(&stored, Some(url), &run(2)).latest_text(&run(2));
    assert_eq!(text_at("#/learn/a"), "draft");
    assert_eq!(text_at("#/learn/b"), format_scenario_yaml(&run(2)));
}

#[test]
fn a_damaged_draft_is_ignored() {
    for stored in ["", "{", r#"["text"]"#] {
        assert_eq!(ScenarioTexts::restore(stored, None, &run(1)).serialize_draft(None), None);
    }
}

#[test]
fn applying_or_reverting_the_text_ends_the_draft() {
    let (mut applied, mut reverted) = (typed(&run(1), "draft"), typed(&run(1), "draft"));
    applied.record_applied(run(2), "draft".into());
    reverted.record_typed(&run(1), format_scenario_yaml(&run(1)));
    assert_eq!([applied.serialize_draft(None), reverted.serialize_draft(None)], [None, None]);
}

#[test]
fn the_most_recently_applied_texts_keep_their_comments() {
    let mut texts = ScenarioTexts::default();
    for seed in 0..=MAX_APPLIED_TEXTS as u64 {
        texts.record_applied(run(seed), format!("# {seed}"));
    }
    texts.record_applied(run(2), "# again".into());
    assert_eq!(texts.latest_text(&run(0)), format_scenario_yaml(&run(0)));
    assert_eq!([texts.latest_text(&run(1)), texts.latest_text(&run(2))], ["# 1", "# again"]);
}

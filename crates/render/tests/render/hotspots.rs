//! A figure's clickable places are the nodes and links that its button or its choices act on.

use crate::picture::{laptop, picture};
use conclave_engine::playback::Recording;
use conclave_engine::sim::SECOND;
use conclave_formats::document::parse_scenario;
use conclave_formats::replay::player_at;
use conclave_render::picture::FaultSubject::{Cuts, Link, Process};
use conclave_render::recorded::{ClickTargets, click_targets};
use conclave_render::story::FigureStory;
use conclave_test_support::scenario_run::n;

/// A Bully cluster, whose first leader is N3.
fn story(script: &str, figure: &str) -> FigureStory {
    let text = format!("{{algorithm: bully, nodes: 3, script: [{script}], figure: {{{figure}}}}}");
    let recording = Recording::new(parse_scenario(&text).expect("a valid scenario").scenario);
    FigureStory::plan(&recording, Some(SECOND), Some(3 * SECOND), true).expect("a story")
}

#[test]
fn a_button_has_a_large_hotspot_on_its_subject() {
    for (script, action, subject) in [
        ("", "crash: leader", Process(n(3))),
        ("", "link: {from: leader, to: N1, latency: 30ms}", Link(n(1), n(3))),
        ("", "partition: [[N1, N3], [N2]]", Process(n(2))),
        ("{at: 2s, crash: leader}", "restart: leader", Process(n(3))),
        ("{at: 2s, isolate: N1}", "heal: true", Cuts),
    ] {
        let story = story(script, &format!("button: {{label: Go, {action}}}"));
        assert_eq!(click_targets(&[&story]), Ok(vec![ClickTargets::from([(subject, 0)])]), "{action}");
        let before = player_at(&story.recording, 3 * SECOND - 1).expect("a run");
        assert!(picture(before.sim(), &laptop()).hotspot(subject).is_some_and(|it| it.width >= 44), "{action}");
    }
}

#[test]
fn a_click_picks_the_next_choice_that_differs_on_its_subject() {
    let stories = ["crash: N1", "pause: N1", "cut: {from: N1, to: N2}"]
        .map(|action| story(&format!("{{at: 2s, crash: N3}}, {{at: 2s, {action}}}"), ""));
    let expected = [1, 0, 0].map(|run| ClickTargets::from([(Process(n(1)), run), (Link(n(1), n(2)), 2)]));
    assert_eq!(click_targets(&stories.each_ref()), Ok(expected.into()));
    assert_eq!(click_targets(&[&stories[0]]), Ok(vec![ClickTargets::new()]), "a script alone isn't clickable");
}

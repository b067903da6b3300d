//! Animations and figures of a run that was made step by step.

use super::steps::{random_step, stepping};
use super::{crash, paused_at};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{Pcg, SECOND};
use conclave_formats::figure_draft::{actions_as_script, as_figure, figure_text};
use conclave_formats::replay::player_at;
use conclave_output::embed::Block;
use conclave_render::Theme;
use conclave_render::export::{BUNDLED_STYLESHEETS, ExportContext, export_animation};
use conclave_render::story::Story;
use conclave_state::open_run::OpenRun;

/// Runs of every algorithm with a crash and twelve random steps, from the start and from a time that isn't a whole millisecond.
fn stepped_runs() -> Vec<(String, OpenRun)> {
    let starts = Algorithm::all().flat_map(|algorithm| [0, 3 * SECOND + 999].map(|at| (algorithm.id(), at)));
    let runs = starts.map(|(algorithm, at)| {
        let (mut run, mut rng) = (stepping(paused_at(&format!("{algorithm}?n=3"), at)), Pcg::new(at, 7));
        run.apply_action(crash(3));
        (0..12).for_each(|_| _ = random_step(&mut run, &mut rng));
        (format!("{algorithm} from {at}"), run)
    });
    // Nothing follows the crash of a follower in some algorithms.
    let runs: Vec<_> = runs.filter(|(_, run)| run.action_count() > 1).collect();
    assert!(runs.len() >= 12);
    runs
}

#[test]
fn a_story_shows_the_state_after_each_step_and_ends_with_the_last() {
    for (name, run) in stepped_runs() {
        let story = Story::plan_animation(run.recording(), None, None, 90 * SECOND).unwrap();
        assert!(story.frames().is_sorted_by(|a, b| a.at < b.at), "{name}");
        let (mut player, mut shown) = (player_at(run.recording(), story.span().from).unwrap(), Vec::new());
        for frame in story.frames() {
            story.slides().seek(&mut player, frame.at);
            if let Some(caption) = story.captions().at(frame.at) {
                shown.push(player.played_steps().len());
                assert!(caption.starts_with(&format!("Step {}: ", shown.len())) && frame.duration > SECOND, "{name}");
            }
        }
        assert_eq!(shown, (1..=run.player().played_steps().len()).collect::<Vec<_>>(), "{name}");
        assert_eq!(player.sim().history().digest(), run.sim().history().digest(), "{name}");
    }
}

#[test]
fn the_animated_svg_and_the_figure_have_every_step() {
    for (name, run) in stepped_runs() {
        let recording = run.recording();
        let span = Story::plan_animation(recording, None, None, 90 * SECOND).unwrap().span();
        let context = ExportContext::new(recording, "", BUNDLED_STYLESHEETS, Theme::Light);
        let svg = export_animation(recording, span, &context).unwrap_or_else(|error| panic!("{name}: {error}"));
        let text = figure_text(&as_figure(recording, actions_as_script(recording).as_deref()), None).text;
        let (html, warnings) = Block { text: &text, options: "" }.html("/").unwrap();
        assert!(html.contains(" recording=\""), "{name}: {warnings:?}");
        for caption in (1..=run.player().played_steps().len()).map(|number| format!(">Step {number}: ")) {
            assert!(svg.contains(&caption) && html.contains(&caption), "{name}: {caption}");
        }
    }
}

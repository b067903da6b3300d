//! The captions of the guide's figures are true for every choice, and its translation shows the same runs.

use crate::caption_claims::{check, parse, press_button};
use crate::guide_claims::FIGURES;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::StageLayer;
use conclave_formats::RunSource;
use conclave_output::with_authoring_warnings;
use conclave_test_support::repo;

struct Figure {
    /// The text since the previous figure.
    prose: String,
    /// The code block, with the options on its first line.
    block: String,
}

impl Figure {
    fn scenario(&self) -> &str {
        self.block.split_once('\n').expect("a code block").1
    }

    /// Each run that a reader can see, under the label of its option or button. A button is pressed where the recorded
    /// figure waits for it, which is at the scenario's `until`.
    fn runs(&self) -> Vec<(String, Recording)> {
        let source =
            with_authoring_warnings(RunSource::parse(self.scenario()).expect("a valid scenario"), self.scenario());
        assert!(source.warnings.is_empty(), "{:#?}\nin\n{}", source.warnings, self.scenario());
        let recording = &source.recordings[0];
        if let Some(choices) = source.choices() {
            return choices.options.into_iter().map(|(label, option)| (label, option.recordings[0].clone())).collect();
        }
        match recording.scenario.button() {
            Some(button) => vec![(button.label.clone(), press_button(recording, source.until.expect("an end")))],
            None => vec![(String::new(), recording.clone())],
        }
    }

    fn has_control(&self) -> bool {
        let scenario = parse(self.scenario()).scenario;
        scenario.button().is_some() || scenario.choices().is_some()
    }
}

fn read_guide(language: &str) -> String {
    repo::read(&format!("guide/{language}.md"))
}

fn figures(language: &str) -> Vec<Figure> {
    let guide = read_guide(language);
    let parts: Vec<&str> = guide.split("```").collect();
    parts
        .as_chunks::<2>()
        .0
        .iter()
        .map(|pair| Figure { prose: pair[0].to_owned(), block: pair[1].to_owned() })
        .collect()
}

#[test]
fn every_caption_is_true_when_it_appears() {
    let figures = figures("en");
    assert_eq!(figures.len(), FIGURES.len());
    let mut problems = Vec::new();
    for (figure, expected) in figures.iter().zip(FIGURES) {
        let runs = figure.runs();
        assert!(runs.iter().map(|(label, _)| label).eq(expected.iter().map(|(label, _)| label)), "{}", figure.block);
        for ((label, run), (_, claims)) in runs.iter().zip(expected) {
            problems.extend(check(run, 0, claims).iter().map(|problem| format!("[{label}] {problem}")));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn most_figures_have_a_control_and_a_question_leads_to_each() {
    for language in ["en", "de"] {
        let figures = figures(language);
        let interactive: Vec<&Figure> = figures.iter().filter(|figure| figure.has_control()).collect();
        assert!(figures.len() <= 15 && interactive.len() >= 8);
        for Figure { prose, .. } in interactive {
            assert!(prose.trim_end().ends_with('?'), "{prose}");
        }
    }
}

#[test]
fn the_text_has_at_most_2000_words() {
    let guide = read_guide("en");
    let words = guide.split("```").step_by(2).flat_map(str::split_whitespace);
    let count = words.filter(|word| !word.starts_with("![")).count();
    assert!(count <= 2_000, "{count} words");
}

#[test]
fn no_figure_shows_a_layer_before_the_text_explains_it() {
    let explanations = [
        (StageLayer::Store, "database"),
        (StageLayer::Timers, "timer"),
        (StageLayer::Votes, "**quorum**"),
        (StageLayer::Terms, "**term**"),
        (StageLayer::Tokens, "**fencing token**"),
        (StageLayer::Service, "**ZooKeeper**"),
        (StageLayer::Log, "**log**"),
    ];
    let mut text = String::new();
    for figure in figures("en") {
        text += &figure.prose;
        let layers: Vec<StageLayer> = figure.runs().iter().flat_map(|(_, run)| run.scenario.figure_layers()).collect();
        for (layer, words) in explanations {
            let is_explained = !layers.contains(&layer) || text.contains(words);
            assert!(is_explained, "{layer:?} is not explained before\n{}", figure.block);
        }
    }
}

/// Splits a line of a scenario into what defines the run, and the text that a translation replaces.
fn split_at_text(line: &str) -> (&str, &str) {
    let start = ["caption: ", "label: ", "names: "].into_iter().find_map(|key| line.find(key));
    line.split_at(start.unwrap_or(line.len()))
}

fn marks(prose: &str) -> Vec<&str> {
    prose.split("/marks/").skip(1).filter_map(|rest| rest.split(')').next()).collect()
}

#[test]
fn the_translation_has_the_same_runs_and_marks_with_its_own_captions() {
    let (english, german) = (figures("en"), figures("de"));
    assert_eq!(english.len(), german.len());
    for (english, german) in english.iter().zip(&german) {
        assert_eq!(marks(&english.prose), marks(&german.prose));
        assert_eq!(english.block.lines().count(), german.block.lines().count(), "{}", german.block);
        for (english, german) in english.block.lines().map(split_at_text).zip(german.block.lines().map(split_at_text)) {
            assert_eq!(english.0, german.0);
            assert!(!english.1.starts_with("caption") || english.1 != german.1, "{} is not translated", german.1);
        }
        for ((_, english), (_, german)) in english.runs().iter().zip(&german.runs()) {
            assert_eq!(english.scenario.script, german.scenario.script);
        }
    }
}

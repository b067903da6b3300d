//! The first unit introduces at most two terms per step, and the stage shows no term before the text does.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "prints each step's terms when SHOW is set")]

use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Scheduler, headless};
use conclave_engine::sim::Simulation;
use conclave_learn::course::Course;
use conclave_learn::lesson::parse_lesson;
use conclave_learn::lesson::walkthrough::{Stop, Walkthrough};
use conclave_render::model::motion::collect_visible_messages;
use conclave_render::picture::{Boxes, Layers, Picture, StageOptions, StageState};
use conclave_test_support::repo;
use conclave_text::{Entry, Glossary};
use std::collections::BTreeSet;

const MAX_NEW_TERMS: usize = 2;
/// Words that are new to a beginner, although they are too common or too specific to have a glossary entry.
const OTHER_TERMS: [&str; 12] = [
    "AppendEntries",
    "Candidate",
    "Cluster",
    "Election",
    "Follower",
    "Log",
    "Node",
    "Raft",
    "RequestVote",
    "Store",
    "Replica",
    "RPC",
];

type Terms = BTreeSet<&'static str>;

/// The glossary and `OTHER_TERMS`. An entry without forms is matched by its name.
fn vocabulary() -> Glossary {
    let mut glossary = Glossary::load();
    assert!(glossary.entries.len() > 40);
    glossary.entries.extend(OTHER_TERMS.map(|name| Entry { name, definition: "", forms: vec![], equivalents: None }));
    for entry in glossary.entries.iter_mut().filter(|entry| entry.forms.is_empty()) {
        entry.forms = vec![entry.name.to_lowercase(), format!("{}s", entry.name.to_lowercase())];
    }
    glossary
}

fn terms_in(vocabulary: &Glossary, text: &str) -> Terms {
    vocabulary.mentions(text).into_iter().map(|(_, entry)| entry.name).collect()
}

/// A step's own texts, and everything that its question can show.
fn step_text(walkthrough: &Walkthrough, index: usize, stop: &Stop) -> String {
    let mut texts = vec![stop.title.clone(), stop.watch.clone(), stop.caption.clone()];
    if let Some(question) = walkthrough.question(index, stop, None) {
        let question = question.unwrap_or_else(|error| panic!("{}: {error}", stop.title));
        texts.extend([question.prompt, question.event_text]);
        texts.extend(question.choices.into_iter().flat_map(|choice| [choice.label, choice.detail, choice.feedback]));
        texts.extend(question.rule.map(|rule| rule.text.to_owned()));
        texts.extend(question.causes.into_iter().map(|(_, cause)| cause));
    }
    texts.join("\n")
}

/// The texts of the picture and its legend, and the nodes' descriptions for screen readers.
fn stage_texts(sim: &dyn Simulation, layers: Layers) -> Vec<String> {
    let options = StageOptions { layers, boxes: Boxes::ALL, ..StageOptions::sized(936.0, 488.0) };
    let picture = Picture::new(StageState::from_sim(sim), &options);
    let mut messages = Vec::new();
    collect_visible_messages(sim, sim.now(), &mut messages);
    let sprites = picture.sprites(&messages);
    let markup = picture.render(&sprites, sim.now());
    let drawn = markup.split('<').filter_map(|tag| Some(tag.split_once('>')?.1.to_owned()));
    let spoken = picture.targets().into_iter().map(|target| target.description);
    drawn.chain(picture.legend().entries.into_iter().map(|entry| entry.name)).chain(spoken).collect()
}

/// For each step, the texts that the stage shows on the way to it and while the run is paused there.
fn stage_texts_by_step(walkthrough: &Walkthrough, stops: &[Stop]) -> Vec<BTreeSet<String>> {
    let recording = &walkthrough.recording;
    let mut sim = recording.scenario.open_with_history(0).expect("a valid scenario");
    let mut scheduler = Scheduler::new(recording);
    let layers = |index: usize| walkthrough.steps[index].layers.expect("a list of layers");
    let play_to = |(index, stop): (usize, &Stop)| {
        let (mut texts, moment) = (BTreeSet::new(), Moment { at: stop.at, steps: stop.done });
        headless::run_to(sim.as_mut(), &mut scheduler, &recording.actions, moment, |sim| {
            texts.extend(stage_texts(sim, layers(index)));
            true
        });
        texts.extend(stage_texts(sim.as_ref(), layers(index)));
        texts
    };
    stops.iter().enumerate().map(play_to).collect()
}

#[test]
fn each_step_introduces_at_most_two_terms_and_the_stage_shows_no_others() {
    let read = |id: &str| repo::read(&format!("assets/lessons/{id}.en.json"));
    let (course, vocabulary) = (Course::parse(&read("index")).expect("a course"), vocabulary());
    let (mut taught, mut problems) = (Terms::new(), Vec::new());
    for summary in course.lessons.iter().filter(|lesson| lesson.unit == course.units[0].id) {
        let walkthrough = parse_lesson(&read(&summary.id)).expect("a lesson").walkthrough;
        let stops = walkthrough.resolve_stops().expect("a playable lesson");
        for (index, (stop, stage)) in stops.iter().zip(stage_texts_by_step(&walkthrough, &stops)).enumerate() {
            let name = format!("{} step {}", summary.id, index + 1);
            let new = &terms_in(&vocabulary, &step_text(&walkthrough, index, stop)) - &taught;
            if std::env::var("SHOW").is_ok() {
                println!("{name}: {new:?}");
            }
            if new.len() > MAX_NEW_TERMS {
                problems.push(format!("{name} introduces {new:?}"));
            }
            taught.extend(new);
            let leaks = stage.iter().filter(|text| !terms_in(&vocabulary, text).is_subset(&taught));
            problems.extend(leaks.map(|text| format!("{name}: the stage shows \"{text}\" too early")));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    for term in ["Leader", "Heartbeat", "Term", "Quorum", "Split vote", "Split brain", "Fencing token"] {
        assert!(taught.contains(term), "the first unit never mentions {term}");
    }
}

#[test]
fn an_unknown_layer_is_an_error() {
    let lesson = repo::read("assets/lessons/heartbeats.en.json").replace("\"timers\"", "\"timer\"");
    let error = parse_lesson(&lesson).expect_err("a misspelled layer").to_string();
    assert!(error.contains("\"timer\" is not a layer"), "{error}");
}

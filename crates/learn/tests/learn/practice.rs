//! Practice mode generates valid questions for every protocol and difficulty, and the predicted answer matches the run.

use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::Scenario;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::MILLISECOND;
use conclave_learn::TrainerProgress;
use conclave_learn::course::GUIDE_KEY;
use conclave_learn::practice::{Situation, generate, parse_situations, studied};
use conclave_learn::practice_round::{Round, Topic};
use conclave_learn::prediction::{self, KINDS, Moment};
use conclave_test_support::{repo, sweep};

fn load_situations() -> Vec<Situation> {
    parse_situations(&repo::read("assets/lessons/practice.en.json")).expect("situations")
}

#[test]
fn every_situation_generates_each_of_its_question_kinds() {
    for situation in load_situations() {
        for kind in &situation.kinds {
            assert!(KINDS.contains(&kind.split(' ').next().unwrap_or("")), "{}: {kind}", situation.id);
            let mut single_kind = situation.clone();
            single_kind.kinds = vec![kind.clone()];
            for seed in 0..sweep::size(1, 5) {
                let generated = generate(std::slice::from_ref(&single_kind), "", 0, seed)
                    .unwrap_or_else(|message| panic!("{} {kind}: {message}", situation.id));
                assert!(
                    !generated.intro.contains('{') && !generated.question.prompt.contains('{'),
                    "{}",
                    generated.intro
                );
                assert!(
                    generated
                        .question
                        .choices
                        .iter()
                        .all(|choice| !choice.label.is_empty() && !choice.feedback.is_empty())
                );
            }
        }
    }
}

#[test]
fn questions_cover_protocols_and_levels_and_answers_vary() {
    let situations = load_situations();
    for protocol in ["raft", "paxos", "zab", "bully", "zookeeper", "lease"] {
        assert!(generate(&situations, protocol, 0, 1).is_ok(), "{protocol}");
    }
    for level in 1..=3 {
        assert!(generate(&situations, "", level, 1).is_ok());
    }
    assert!(generate(&situations, "raft", 9, 1).is_err());
    let correct_indexes: std::collections::BTreeSet<usize> = (0..40)
        .filter_map(|seed| generate(&situations, "", 0, seed).ok())
        .map(|generated| generated.question.correct)
        .collect();
    assert!(correct_indexes.len() >= 3, "the correct answer is always at {correct_indexes:?}");
    assert_eq!(generate(&situations, "", 0, 7), generate(&situations, "", 0, 7));
}

#[test]
fn predicted_winner_matches_the_played_run() {
    let mut checked = 0;
    for seed in 0..sweep::size(20, 60) {
        let Ok(generated) = generate(&load_situations(), "", 0, seed) else { continue };
        if !generated.question.prompt.starts_with("Which node becomes") {
            continue;
        }
        let mut player = Player::new(generated.recording.clone()).expect("valid scenario");
        let exact = conclave_engine::playback::player::Moment { at: generated.moment.at, steps: generated.done };
        assert!(player.seek_bounded(SeekTarget::Moment(exact)));
        assert_eq!(player.sim().event_count(), generated.moment.events);
        let before = player.sim().facts().tenures().len();
        player.seek(generated.question.resolved_at);
        let tenure = player.sim().facts().tenures().get(before).map(|tenure| tenure.process.to_string());
        let correct = &generated.question.choices[generated.question.correct].label;
        assert_eq!(tenure.unwrap_or("None".into()), *correct, "seed {seed}: {}", generated.intro);
        checked += 1;
    }
    assert!(checked >= sweep::size(1, 5), "only {checked}");
}

#[test]
fn inapplicable_question_returns_a_one_line_error() {
    let recording = Recording::new(Scenario::new(Algorithm::by_id("raft").expect("raft")));
    let moment = Moment { at: 10 * MILLISECOND, events: 0 };
    for kind in ["votes", "next", "store", "write", "what is this"] {
        let error = prediction::build_question(&recording, moment, kind).expect_err(kind).to_string();
        assert!(error.len() > 10 && !error.contains('\n'), "{error}");
    }
}

#[test]
fn situation_text_has_no_unresolved_node_names() {
    for situation in load_situations() {
        for seed in 0..sweep::size(1, 60) {
            let text = generate(std::slice::from_ref(&situation), "", 0, seed).expect("a question").intro;
            assert!(!text.contains("no node"), "{}, seed {seed}: {text}", situation.id);
        }
    }
}

#[test]
fn a_restarted_node_with_the_highest_id_becomes_the_coordinator() {
    let mut bully: Vec<Situation> =
        load_situations().into_iter().filter(|situation| situation.id == "bully-return").collect();
    bully[0].kinds = vec!["winner".into()];
    for seed in 0..20 {
        let generated = generate(&bully, "", 0, seed).expect("a question");
        assert_eq!(generated.intro, "N4 is the coordinator. N5 is down but is about to restart.");
        assert_eq!(generated.question.choices[generated.question.correct].label, "N5");
    }
}

#[test]
fn practice_asks_about_what_the_learner_has_studied() {
    let situations = load_situations();
    let algorithms_after = |keys: &[&str]| {
        let mut progress = TrainerProgress::default();
        keys.iter().for_each(|key| progress.record_finished(key, 1));
        let mut algorithms: Vec<String> = studied(&situations, &progress).into_iter().map(|it| it.algorithm).collect();
        algorithms.dedup();
        algorithms
    };
    assert_eq!(algorithms_after(&[]), ["raft"]);
    assert_eq!(algorithms_after(&["lesson/bully"]), ["bully"]);
    assert_eq!(algorithms_after(&[GUIDE_KEY, "lesson/kafka"]), ["raft", "appointed"]);
    assert_eq!(algorithms_after(&["interview/coordination-service", "interview/split-brain"]), ["raft"]);
    assert!(situations.iter().all(|situation| !situation.taught_in.is_empty()));
    for key in situations.iter().flat_map(|situation| &situation.taught_in).filter(|key| *key != GUIDE_KEY) {
        assert!(
            repo::read(&format!("assets/{}.en.json", key.replace("lesson/", "lessons/"))).contains("steps"),
            "{key}"
        );
    }
}

#[test]
fn default_practice_never_asks_for_a_duration() {
    let situations = load_situations();
    for key in situations.iter().flat_map(|situation| &situation.taught_in) {
        let mut progress = TrainerProgress::default();
        progress.record_finished(key, 1);
        let ids: Vec<String> = studied(&situations, &progress).iter().flat_map(Situation::question_ids).collect();
        assert!(!ids.is_empty() && ids.iter().all(|id| !id.ends_with("how_long")), "{key}: {ids:?}");
    }
}

#[test]
fn every_topic_has_a_question_at_each_difficulty_that_it_offers() {
    let situations = load_situations();
    let progress = TrainerProgress::default();
    let algorithms = situations.iter().map(|situation| situation.algorithm.as_str());
    let mut round = Round::start(&situations, &progress, 1);
    for id in algorithms.chain([Topic::STUDIED, ""]).collect::<std::collections::BTreeSet<_>>() {
        let topic = Topic(id.into());
        for level in 1..=3 {
            round.deal(&situations, &progress, topic.clone(), level);
            let question = round.question(&situations).unwrap();
            let asked = situations.iter().find(|it| it.question_ids().any(|id| id == question.id)).unwrap();
            let is_offered = topic.levels(&situations, &progress).contains(&level);
            assert_eq!((round.level == level, asked.level == level), (is_offered, is_offered), "{id} {level}");
        }
    }
}

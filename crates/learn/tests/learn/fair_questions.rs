//! Practice questions explain their answers, and none is decided by something that the student can't see.
#![allow(clippy::disallowed_methods, clippy::print_stdout, reason = "prints the questions when SHOW is set")]

use conclave_learn::lesson::{parse_index, parse_lesson};
use conclave_learn::practice::{
    PracticeError, PracticeQuestion, Situation, generate, generate_unseen, parse_situations, regenerate,
};
use conclave_learn::prediction::{self, Choice, build_fair_question, build_question_reseeded};
use conclave_learn::{RETIRED_QUESTIONS, TrainerProgress};
use conclave_test_support::{repo, sweep};
use std::collections::BTreeSet;
use std::sync::LazyLock;

const ALL_SEEDS: usize = 12;

fn seed_count() -> usize {
    sweep::size(1, ALL_SEEDS)
}

fn situations() -> Vec<Situation> {
    parse_situations(&repo::read("assets/lessons/practice.en.json")).expect("situations")
}

/// Every practice question, each with several seeds.
static QUESTIONS: LazyLock<Vec<PracticeQuestion>> = LazyLock::new(|| {
    let situations = situations();
    let (mut questions, mut missing) = (Vec::new(), Vec::new());
    for id in situations.iter().flat_map(Situation::question_ids) {
        match (0..seed_count() as u64).map(|n| regenerate(&situations, &id, n)).collect::<Option<Vec<_>>>() {
            Some(generated) => questions.extend(generated),
            None => missing.push(id),
        }
    }
    if std::env::var("SHOW").is_ok() {
        for same in questions.chunks(seed_count()) {
            let answers: BTreeSet<&String> = same.iter().map(|each| &each.question.answer().label).collect();
            let question = &same[0].question;
            println!("{} {answers:?} {:?} {:?}", same[0].id, question.facts, question.answer());
        }
    }
    assert!(missing.is_empty(), "no seed gives a fair question for {missing:?}");
    questions
});

/// The first number in a choice's detail line, such as its timeout or its znode.
fn printed_number(choice: &Choice) -> Option<u64> {
    choice.detail.split(|ch: char| !ch.is_ascii_digit()).find_map(|digits| digits.parse().ok())
}

#[test]
fn every_answer_comes_with_the_reason() {
    let situations = situations();
    for situation in &situations {
        assert_eq!(situation.reasons.keys().collect::<BTreeSet<_>>(), situation.kinds.iter().collect());
    }
    for each in QUESTIONS.iter() {
        let (id, kind) = each.id.split_once('/').expect("a kind");
        let reason = &situations.iter().find(|situation| situation.id == id).expect("a situation").reasons[kind];
        // The page shows the correct choice's feedback whichever choice was picked.
        assert!(reason.len() > 60 && each.question.answer().feedback.ends_with(reason), "{}", each.id);
    }
}

/// A reason explains one outcome, so that outcome must not depend on the seed.
#[test]
fn answers_are_the_ones_that_their_reasons_explain() {
    let expected = [
        ("raft-write/write", "It's committed"),
        ("raft-votes/votes", "3 or more"),
        ("raft-minority/write", "The outcome is unknown"),
        ("raft-read/read", "red"),
        ("raft-read-index/read", "The read fails"),
        ("raft-majority/write", "The outcome is unknown"),
        ("raft-majority/leaders 1s", "1"),
        ("raft-cut/leaders 600ms", "2"),
        ("raft-even/leaders 1500ms", "0"),
        ("raft-even/winner", "None"),
        ("bully-crash/winner", "N4"),
        ("bully-return/leaders 400ms", "1"),
        ("bully-cut/leaders 1500ms", "2"),
        ("paxos-write/write", "It's committed"),
        ("paxos-second/write", "It's rejected"),
        ("zab-start/winner", "N3"),
        ("recipe-middle/leaders 3s", "1"),
        ("lease-freeze/leaders 5s", "2"),
        ("ring-start/winner", "N5"),
        ("ring-crash/winner", "N4"),
        ("kafka-behind/leaders 4s", "0"),
    ];
    for (id, answer) in expected {
        let answers = QUESTIONS.iter().filter(|each| each.id == id).map(|each| each.question.answer().label.as_str());
        assert_eq!(answers.collect::<BTreeSet<_>>(), BTreeSet::from([answer]), "{id}");
    }
}

#[test]
fn a_timeout_is_not_offered_beside_the_outcome_that_it_implies() {
    let labels = |id: &str| {
        let question = regenerate(&situations(), id, 1).expect("a question").question;
        question.choices.into_iter().map(|choice| choice.label).collect::<Vec<_>>()
    };
    assert_eq!(labels("raft-minority/write"), ["It's committed", "It's rejected", "The outcome is unknown"]);
    assert_eq!(labels("raft-read-index/read"), ["red", "blue", "The read fails"]);
}

#[test]
fn retired_questions_never_come_up_for_review() {
    let mut progress = TrainerProgress::default();
    for id in RETIRED_QUESTIONS.into_iter().chain(["raft-write/write"]) {
        assert_eq!(regenerate(&situations(), id, 1).is_none(), RETIRED_QUESTIONS.contains(&id));
        progress.record_answer(&format!("practice/{id}"), false, 0);
    }
    assert_eq!(progress.scheduled().map(|(_, key)| key).collect::<Vec<_>>(), ["practice/raft-write/write"]);
}

#[test]
fn practice_gives_the_state_of_every_node_that_could_win() {
    let expected = [("raft-even/winner", "times out in", 3), ("zab-start/winner", "Last zxid", 5)];
    for (id, fact, running) in expected {
        let question = regenerate(&situations(), id, 1).expect("a question").with_node_facts();
        let shown = question.facts.iter().chain(question.choices.iter().map(|choice| &choice.detail));
        assert_eq!(shown.filter(|text| text.contains(fact)).count(), running, "{id}");
    }
}

#[test]
fn choices_are_distinct_and_the_deciding_facts_are_shown() {
    let needs = [
        ("zab-start/winner", "Last zxid"),
        ("recipe-crash/how_long", "session expires in"),
        ("lease-crash/how_long", "lease can expire in"),
        ("paxos-crash/how_long", "first node times out in"),
        ("bully-return/winner", "N5 restarts"),
        ("raft-even/leaders 1500ms", "CheckQuorum: on"),
        ("kafka-behind/leaders 4s", "Unclean leader election: off"),
        ("raft-store/store", "highest token"),
    ];
    for each in QUESTIONS.iter() {
        let question = &each.question;
        let labels: BTreeSet<&String> = question.choices.iter().map(|choice| &choice.label).collect();
        assert_eq!(labels.len(), question.choices.len(), "{}: {labels:?}", each.id);
        let shown = format!("{} {}", question.facts.join(" "), question.answer().detail);
        assert!(needs.iter().all(|(id, fact)| *id != each.id || shown.contains(fact)), "{}: {shown}", each.id);
    }
    assert!(needs.iter().all(|(id, _)| QUESTIONS.iter().any(|each| each.id == *id)));
}

#[test]
fn questions_in_lessons_meet_the_same_standard() {
    let read = |id: &str| repo::read(&format!("assets/lessons/{id}.en.json"));
    let mut guesses = Vec::new();
    for summary in parse_index(&read("index")).expect("an index") {
        let walkthrough = parse_lesson(&read(&summary.id)).expect("a lesson").walkthrough;
        let stops = walkthrough.resolve_stops().expect("a playable lesson");
        for (number, (step, stop)) in (1..).zip(walkthrough.steps.iter().zip(stops)) {
            let (Some(kind), at, events) = (&step.question_kind, stop.at, stop.events) else { continue };
            if build_fair_question(walkthrough.recording_at(number - 1), prediction::Moment { at, events }, kind)
                .is_none()
            {
                guesses.push(format!("{} step {number} ({kind})", summary.id));
            }
        }
    }
    assert!(guesses.is_empty(), "a student can only guess the answers to {guesses:?}");
}

#[test]
fn questions_that_only_chance_decides_are_never_asked() {
    let coin_flips = [
        r#"{ "algorithm": "lease", "nodes": 3, "settings": { "preset": "quick" }, "script": [{ "at": "3s", "crash": "leader" }] }"#,
        r#"{ "algorithm": "paxos", "settings": { "preset": "lan", "slack": "20ms" }, "script": [{ "at": "3s", "crash": "leader" }] }"#,
    ];
    for run in coin_flips {
        let situation = format!(
            r#"{{ "id": "a", "level": 1, "story": "A crash.", "once": {{ "acts": 1 }}, "kinds": ["winner"], "run": {run} }}"#
        );
        let situations = parse_situations(&format!(r#"{{ "situations": [{situation}] }}"#)).expect("a situation");
        assert_eq!(generate(&situations, "", 0, 1), Err(PracticeError::NoQuestion), "{run}");
    }
}

#[test]
fn a_situation_without_question_kinds_is_skipped() {
    let mut situations = situations();
    situations.truncate(2);
    situations[0].kinds.clear();
    assert_eq!(generate(&situations[..1], "", 0, 1), Err(PracticeError::NoQuestion));
    assert_eq!(generate_unseen(&situations[..1], "", 0, 1, &[]), Err(PracticeError::NoQuestion));
    assert!((0..8).all(|n| generate(&situations, "", 0, n).is_ok_and(|each| each.id.starts_with(&situations[1].id))));
}

mod long {
    use super::*;

    #[test]
    fn answers_hold_with_seeds_that_the_generator_never_tried() {
        let (mut total, mut changed) = (0, Vec::new());
        for each in QUESTIONS.iter() {
            let (_, kind) = each.id.split_once('/').expect("a kind");
            for seed in 7_000..7_005 {
                let other = build_question_reseeded(&each.recording, each.moment, kind, seed).expect("a question");
                total += 1;
                if other.answer().label != each.question.answer().label {
                    changed.push((&each.id, each.recording.scenario.seed));
                }
            }
        }
        // The generator samples the future, so it can miss a rare outcome.
        assert!(changed.len() * 200 < total, "{} of {total}: {changed:?}", changed.len());
    }

    #[test]
    fn no_question_only_asks_for_the_smallest_printed_number() {
        let is_smallest = |each: &PracticeQuestion| {
            let (choices, answer) = (&each.question.choices, each.question.answer());
            let others = choices.iter().filter(|choice| *choice != answer && choice.label != "None");
            let smallest_other = others.filter_map(printed_number).min();
            printed_number(answer).zip(smallest_other).is_some_and(|(own, other)| own < other)
        };
        let situations = situations();
        for id in situations.iter().flat_map(Situation::question_ids) {
            // With a sample of one seed, the answer may be the smallest number by chance.
            let mut variants = (0..ALL_SEEDS as u64).filter_map(|seed| regenerate(&situations, &id, seed));
            assert!(variants.any(|each| !is_smallest(&each)), "{id}");
        }
    }
}

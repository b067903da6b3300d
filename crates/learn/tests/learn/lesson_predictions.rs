//! A lesson's predictions have one answer, which follows from what the lesson teaches.

use conclave_learn::lesson::walkthrough::Walkthrough;
use conclave_learn::lesson::{parse_index, parse_lesson};
use conclave_learn::prediction::{Choice, Question};
use conclave_test_support::repo;

fn read(id: &str) -> String {
    repo::read(&format!("assets/lessons/{id}.en.json"))
}

fn walkthroughs() -> impl Iterator<Item = (String, Walkthrough)> {
    let lessons = parse_index(&read("index")).expect("an index").into_iter();
    lessons.map(|summary| (summary.id.clone(), parse_lesson(&read(&summary.id)).expect(&summary.id).walkthrough))
}

/// Whether several choices have a number printed below them, and the answer is the one with the smallest.
fn asks_for_smallest_number(question: &Question) -> bool {
    let number = |choice: &Choice| {
        let digits = choice.detail.replace(',', "");
        digits.split(|ch: char| !ch.is_ascii_digit()).find_map(|digits| digits.parse::<u64>().ok())
    };
    let others = question.choices.iter().filter(|choice| *choice != question.answer() && choice.label != "None");
    number(question.answer()).zip(others.filter_map(number).min()).is_some_and(|(own, rival)| own < rival)
}

#[test]
fn no_answer_is_just_the_smallest_printed_number() {
    let mut trivial = Vec::new();
    for (id, walkthrough) in walkthroughs() {
        for (index, stop) in walkthrough.resolve_stops().expect(&id).iter().enumerate() {
            let question = walkthrough.question(index, stop, None).and_then(Result::ok);
            if question.is_some_and(|question| asks_for_smallest_number(&question)) {
                trivial.push(format!("{id} step {}", index + 1));
            }
        }
    }
    assert!(trivial.is_empty(), "{trivial:?}");
}

#[test]
fn a_race_between_printed_timeouts_is_detected() {
    let mut walkthrough = parse_lesson(&read("raft-election")).expect("a lesson").walkthrough;
    walkthrough.steps[0].question_kind = Some("first".into());
    let stop = &walkthrough.resolve_stops().expect("stops")[0];
    assert!(asks_for_smallest_number(&walkthrough.question(0, stop, None).expect("a question").expect("an answer")));
}

#[test]
fn an_authored_question_is_answered_at_the_next_step_whatever_the_seed() {
    let (mut problems, mut positions) = (Vec::new(), Vec::new());
    for (id, walkthrough) in walkthroughs() {
        let stops = walkthrough.resolve_stops().expect(&id);
        for index in (0..stops.len()).filter(|&index| walkthrough.steps[index].authored_question.is_some()) {
            let build = |seed| walkthrough.question(index, &stops[index], seed).expect("a next step");
            let answer = |seed| build(seed).map(|question| question.correct).map_err(|error| error.to_string());
            let answers: Vec<_> = [None].into_iter().chain((1..=8).map(Some)).map(answer).collect();
            if answers.iter().any(|other| other.is_err() || *other != answers[0]) {
                problems.push(format!("{id} step {}: {answers:?}", index + 1));
                continue;
            }
            let question = build(None).expect("a question");
            assert_eq!(question.resolved_at, stops[index + 1].at, "{id} step {}", index + 1);
            assert!((2..=4).contains(&question.choices.len()), "{id} step {}", index + 1);
            positions.push(question.correct);
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    let count = |position: usize| positions.iter().filter(|&&other| other == position).count();
    assert!((0..3).all(|position| count(position) * 5 >= positions.len()), "vary the answers' places: {positions:?}");
}

#[test]
fn the_run_picks_the_answer_that_the_author_marked() {
    for (id, walkthrough) in walkthroughs() {
        let source: serde_json::Value = serde_json::from_str(&read(&id)).expect(&id);
        for (index, stop) in walkthrough.resolve_stops().expect(&id).iter().enumerate() {
            let Some(choices) = source["steps"][index]["predict"]["choices"].as_array() else { continue };
            let marked: Vec<usize> = (0..choices.len()).filter(|&choice| choices[choice]["correct"] == true).collect();
            let question = walkthrough.question(index, stop, None).expect("a question").expect("an answer");
            assert_eq!(marked, [question.correct], "{id} step {}", index + 1);
        }
    }
}

#[test]
fn an_authored_question_needs_exactly_one_true_choice() {
    let answer = |first: u8, second: u8| {
        let lesson = format!(
            r#"{{ "title": "", "teacher": {{ "minutes": 1, "questions": [] }}, "run": {{ "algorithm": "raft" }}, "steps": [
                {{ "at": "0ms", "caption": "", "predict": {{ "prompt": "", "explanation": "", "choices": [
                    {{ "label": "a", "claims": {{ "leaders": {first} }} }}, {{ "label": "b", "claims": {{ "leaders": {second} }} }}] }} }},
                {{ "next": {{ "tenures": 1 }}, "caption": "" }}] }}"#
        );
        let walkthrough = parse_lesson(&lesson).expect("a lesson").walkthrough;
        let stop = &walkthrough.resolve_stops().expect("stops")[0];
        walkthrough.question(0, stop, None).expect("a question").ok().map(|question| question.correct)
    };
    assert_eq!([answer(0, 1), answer(1, 0), answer(1, 1), answer(0, 2)], [Some(1), Some(0), None, None]);
}

//! Merging the progress of several devices loses nothing, in any order.

use crate::design_attempts::point;
use crate::designs::design;
use crate::saved_progress::reread;
use conclave_engine::sim::Pcg;
use conclave_learn::TrainerProgress;
use conclave_learn::design::Design;
use conclave_learn::mock_attempt::{Mark, MockAttempt, MockPhase};
use conclave_learn::study_plan::finish_card;
use std::collections::BTreeSet;

const SEEDS: u64 = 200;
const DAY_S: u64 = 86_400;
const CARDS: [&str; 3] = ["interview/isr", "interview/cap", "practice/bully-crash/winner"];
const LESSON: &str = "lesson/bully";
const POINTS: [&str; 2] = ["point/kafka/0/0", "point/kafka/0/1"];

fn merged(first: &TrainerProgress, second: &TrainerProgress) -> TrainerProgress {
    let mut progress = first.clone();
    progress.merge(reread(&second.to_json()));
    progress
}

/// A learner who works on three devices, and sometimes imports one into another.
struct Learner<'a> {
    design: &'a Design,
    rng: Pcg,
    devices: [TrainerProgress; 3],
    now: u64,
    /// The numbers of correct and of missed answers that they gave on all devices.
    answers: (u64, u64),
}

impl Learner<'_> {
    fn after_random_work(design: &Design, seed: u64) -> Learner<'_> {
        let mut learner =
            Learner { design, rng: Pcg::new(seed, 0), devices: Default::default(), now: 0, answers: (0, 0) };
        for _ in 0..seed % 60 {
            learner.now += [1, 60, 8 * DAY_S][learner.below(3)];
            let device = learner.below(3);
            let mut progress = learner.devices[device].clone();
            learner.act(&mut progress);
            learner.devices[device] = progress;
        }
        learner
    }

    fn below(&mut self, limit: usize) -> usize {
        self.rng.next_u32() as usize % limit
    }

    fn answer(&mut self) -> bool {
        let is_correct = self.below(3) > 0;
        self.answers.0 += u64::from(is_correct);
        self.answers.1 += u64::from(!is_correct);
        is_correct
    }

    fn act(&mut self, progress: &mut TrainerProgress) {
        let now = self.now;
        let card = CARDS[self.below(CARDS.len())];
        match self.below(12) {
            0 | 1 => progress.record_answer(card, self.answer(), now),
            2 => progress.record_review(card, self.answer(), now),
            3 => progress.count_answer(LESSON, self.answer(), now),
            4 => progress.record_position(LESSON, 1 + self.below(6), now),
            5 => finish_card(progress, "isr", self.below(2) == 0, now),
            6 => progress.merge(self.devices[self.below(3)].clone()),
            _ => {
                let mut attempt = progress.mock_attempt("kafka");
                self.work_on_design(&mut attempt, progress);
                progress.record_mock_attempt("kafka", attempt);
            }
        }
    }

    fn work_on_design(&mut self, attempt: &mut MockAttempt, progress: &mut TrainerProgress) {
        let design = self.design;
        let part = &design.parts[self.below(design.parts.len())];
        let combinations = design.scorecard.combinations();
        let choices = &combinations[self.below(combinations.len())];
        let point = point("kafka", 0, self.below(POINTS.len()));
        match self.below(8) {
            0 | 1 => attempt.pick(part, self.below(part.options.len()), self.now),
            2 => attempt.set_switches(design, choices, self.now),
            3 => attempt.add_version(attempt.with_switches(design, choices), self.now),
            4 => attempt.go_to(attempt.phase(4).next(4), design, progress, self.now),
            5 => attempt.is_timed = !attempt.is_timed,
            6 => attempt.set_mark(&point, Some(Mark::Covered), progress, self.now),
            _ => {
                self.answers.1 += 1;
                attempt.set_mark(&point, Some(Mark::Missed), progress, self.now);
            }
        }
    }
}

#[test]
fn neither_the_order_of_merges_nor_a_repetition_matters() {
    let design = design("kafka");
    for seed in 0..SEEDS {
        let [a, b, c] = &Learner::after_random_work(&design, seed).devices;
        assert_eq!(merged(a, b), merged(b, a), "seed {seed}");
        assert_eq!(merged(&merged(a, b), c), merged(a, &merged(b, c)), "seed {seed}");
        assert_eq!(merged(a, a), *a, "seed {seed}");
        assert_eq!(merged(&merged(a, b), b), merged(a, b), "seed {seed}");
    }
}

#[test]
fn a_merge_counts_every_answer_once() {
    let design = design("kafka");
    for seed in 0..SEEDS {
        let Learner { devices: [a, b, c], answers, .. } = Learner::after_random_work(&design, seed);
        let (_, correct, missed) = merged(&merged(&a, &b), &c).totals("");
        assert_eq!((correct, missed), answers, "seed {seed}");
    }
}

#[test]
fn a_merge_keeps_what_either_device_has() {
    let design = design("kafka");
    for seed in 0..SEEDS {
        let [own, other, _] = &Learner::after_random_work(&design, seed).devices;
        let both = merged(own, other);
        for key in CARDS.into_iter().chain(POINTS).chain([LESSON, "answered/isr", "mock/kafka"]) {
            let Some(item) = own.get(key) else { continue };
            let kept = both.get(key).unwrap();
            assert!(
                kept.finished >= item.finished && kept.positions.is_superset(&item.positions),
                "seed {seed}: {key}"
            );
            // Only a device that missed the card too can have learned it since.
            let has_learned = !other.needs_review(key) && other.get(key).is_some_and(|it| it.missed.count() > 0);
            assert!(!own.needs_review(key) || both.needs_review(key) || has_learned, "seed {seed}: {key}");
        }
        assert_keeps_design(&own.mock_attempt("kafka"), &both.mock_attempt("kafka"), seed);
    }
}

fn assert_keeps_design(own: &MockAttempt, kept: &MockAttempt, seed: u64) {
    let versions = |attempt: &MockAttempt| [vec![attempt.current_version()], attempt.other_versions()].concat();
    let picks = |attempt| versions(attempt).into_iter().flat_map(|version| version.picks).collect::<BTreeSet<_>>();
    assert!(picks(own).is_subset(&picks(kept)), "seed {seed}");
    for version in versions(own).iter().filter(|version| !version.switches.is_empty()) {
        assert!(versions(kept).iter().any(|other| other.switches == version.switches), "seed {seed}");
    }
    let onward: Vec<MockPhase> =
        std::iter::successors(Some(own.phase(4)), |phase| Some(phase.next(4))).take(14).collect();
    assert!(onward.contains(&kept.phase(4)) && kept.is_timed >= own.is_timed, "seed {seed}");
    let is_covered =
        |attempt: &MockAttempt, index| attempt.mark(&point("kafka", 0, index), &TrainerProgress::default()).is_some();
    assert!((0..POINTS.len()).all(|index| is_covered(kept, index) >= is_covered(own, index)), "seed {seed}");
}

#[test]
fn a_card_is_learned_only_by_a_device_that_knows_of_its_latest_miss() {
    let mut phone = TrainerProgress::default();
    phone.record_answer(CARDS[0], false, 0);
    let mut laptop = phone.clone();
    for week in 1..=4 {
        laptop.record_review(CARDS[0], true, week * 7 * DAY_S);
    }
    assert!(!merged(&phone, &laptop).needs_review(CARDS[0]));
    phone.record_answer(CARDS[0], false, DAY_S);
    assert!(merged(&phone, &laptop).needs_review(CARDS[0]));
}

#[test]
fn a_file_from_an_earlier_release_adds_to_the_answers_since() {
    let old = reread(
        r#"{"kind":"conclave-trainer","entries":{"interview/isr":{"right":1,"missed":2,"last_s":5,"step":0,"due_s":605}}}"#,
    );
    let mut other = TrainerProgress::default();
    other.record_answer("interview/isr", true, 100);
    let both = merged(&merged(&other, &old), &old);
    assert_eq!((both.totals(""), both.needs_review("interview/isr")), ((1, 2, 2), true));
}

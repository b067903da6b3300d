//! Answers a question from what happened in its two runs.

use super::note::Note;
use super::{Elector, Side, StepDownTrigger};
use crate::formatting::format_duration;
use crate::t;
use conclave_engine::scenarios::Question;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Answer {
    /// One sentence.
    pub verdict: String,
    /// What a fair reading of the verdict must take into account.
    pub notes: Vec<String>,
    /// The question to ask next.
    pub next: Option<Question>,
}

/// Which of the two runs had some outcome.
enum Affected<'a> {
    Both,
    /// The run that did, and the other.
    Only(&'a Side, &'a Side),
    Neither,
}

fn affected([left, right]: &[Side; 2], outcome: impl Fn(&Side) -> bool) -> Affected<'_> {
    match (outcome(left), outcome(right)) {
        (true, true) => Affected::Both,
        (true, false) => Affected::Only(left, right),
        (false, true) => Affected::Only(right, left),
        (false, false) => Affected::Neither,
    }
}

/// `sides` are the runs at the question's end.
pub fn answer(question: Question, sides: &[Side; 2]) -> Answer {
    let has_stepped_down = sides.iter().any(|side| side.stats.is_undisturbed());
    let (verdict, next) = match question {
        Question::FollowersCut => (split_brain_verdict(sides), Some(Question::LeaderCrashes)),
        Question::LeaderCrashes => (crash_verdict(sides), Some(Question::LeaderCut { is_fenced: false })),
        Question::LeaderCut { .. } if has_stepped_down => {
            (step_down_verdict(sides), Some(Question::LeaderPaused { is_fenced: false }))
        }
        Question::LeaderCut { is_fenced } => {
            (store_verdict(sides), (!is_fenced).then_some(Question::LeaderCut { is_fenced: true }))
        }
        Question::LeaderPaused { is_fenced } => {
            (store_verdict(sides), (!is_fenced).then_some(Question::LeaderPaused { is_fenced: true }))
        }
    };
    let mut facts: Vec<Note> = sides.iter().filter_map(|side| note(question, side)).collect();
    if matches!(question, Question::LeaderPaused { .. }) {
        facts.extend(sides.iter().filter_map(further_damage_note));
    }
    facts.dedup();
    let times = failover_note(sides).filter(|_| question == Question::LeaderCrashes);
    let mut notes: Vec<String> = times.into_iter().chain(facts.into_iter().map(Note::describe)).collect();
    let lacks_timer = |Side { stats, .. }: &&Side| {
        stats.elector == Elector::Majority
            && stats.seats_sold_twice > 0
            && stats.step_down_trigger != Some(StepDownTrigger::Timer)
    };
    if matches!(question, Question::LeaderCut { .. })
        && let Some(side) = sides.iter().find(lacks_timer)
    {
        notes.push(t!("compare-note-step-down-timer", name = side.name));
    }
    Answer { verdict, notes, next }
}

fn split_brain_verdict(sides: &[Side; 2]) -> String {
    match affected(sides, |side| side.stats.two_leaders > 0) {
        Affected::Both => t!("compare-answer-both-split").into(),
        Affected::Only(split, safe) if safe.stats.elector == Elector::Service => {
            t!("compare-answer-service-prevents", split = split.name, safe = safe.name)
        }
        Affected::Only(split, safe) => t!("compare-answer-majority-prevents", split = split.name, safe = safe.name),
        Affected::Neither => match affected(sides, |side| side.stats.elector == Elector::Service) {
            Affected::Both => t!("compare-answer-services-prevent").into(),
            Affected::Only(service, other) => {
                t!("compare-answer-each-prevents", service = service.name, other = other.name)
            }
            Affected::Neither => t!("compare-answer-majorities-prevent").into(),
        },
    }
}

fn crash_verdict(sides: &[Side; 2]) -> String {
    match affected(sides, |side| !side.stats.leaders.is_empty()) {
        Affected::Both => t!("compare-answer-both-continue").into(),
        Affected::Only(side, _) if side.stats.elector == Elector::Service => {
            t!("compare-answer-service-continues", name = side.name)
        }
        Affected::Only(side, _) => t!("compare-answer-one-continues", name = side.name),
        Affected::Neither => t!("compare-answer-both-stop").into(),
    }
}

fn failover_note([left, right]: &[Side; 2]) -> Option<String> {
    let [left_time, right_time, timeout] =
        [left.stats.failover?, right.stats.failover?, Question::TIMEOUT].map(format_duration);
    Some(t!("compare-note-failover", left = left.name, left_time, right = right.name, right_time, timeout))
}

/// Why a paused leader resold more than the one seat that it was about to sell.
fn further_damage_note(Side { name, stats }: &Side) -> Option<Note<'_>> {
    (stats.seats_sold_twice > 1).then(|| match stats.leaders.contains(Question::FIRST_LEADER) {
        true => Note::KeepsLeading(name),
        false => Note::LearnsLate(name),
    })
}

/// For a leader that was cut off, and stepped down in time in at least one of the runs.
fn step_down_verdict(sides: &[Side; 2]) -> String {
    match affected(sides, |side| side.stats.is_undisturbed()) {
        Affected::Only(safe, other) if other.stats.seats_sold_twice > 0 => {
            t!("compare-answer-one-steps-down", safe = safe.name, other = other.name)
        }
        Affected::Only(safe, other) => t!("compare-answer-one-is-fenced", safe = safe.name, other = other.name),
        Affected::Both | Affected::Neither => t!("compare-answer-both-step-down").into(),
    }
}

fn store_verdict(sides: &[Side; 2]) -> String {
    match affected(sides, |side| side.stats.seats_sold_twice > 0) {
        Affected::Both => t!("compare-answer-both-sell-twice").into(),
        Affected::Only(side, _) => t!("compare-answer-one-sells-twice", name = side.name),
        Affected::Neither => t!("compare-answer-fencing-protects").into(),
    }
}

fn note(question: Question, Side { name, stats }: &Side) -> Option<Note<'_>> {
    let has_damage = stats.seats_sold_twice > 0;
    Some(match (question, stats.elector) {
        (Question::FollowersCut, _) if has_damage => Note::SplitBrain(name, stats.seats_sold_twice),
        (Question::FollowersCut | Question::LeaderCrashes, Elector::Service) => Note::Service,
        (Question::LeaderCut { .. }, Elector::Majority) if has_damage => Note::OwnLog(name),
        (Question::LeaderCut { .. }, Elector::Service) if has_damage => Note::ServiceLog(name),
        (Question::LeaderCut { .. }, _) if stats.is_undisturbed() => Note::Timing,
        (Question::LeaderPaused { .. }, _) if has_damage => Note::Pause,
        _ if stats.store_issues_tokens && stats.fenced_nodes.len() > 1 && stats.leaders.len() > 1 => {
            Note::SplitBrainGoesOn(name)
        }
        _ if stats.store_issues_tokens => Note::StoreTokens(name),
        _ if stats.is_fenced => Note::OwnToken(stats.algorithm),
        _ => return None,
    })
}

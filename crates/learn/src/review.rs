//! The cards of a review: interview questions, points of a system design and practice questions that the learner missed.

use crate::TrainerProgress;
use crate::study_plan::card_key;

/// Cards that come due this soon after the first one are announced as one review.
const BATCH_WINDOW_S: u64 = 3_600;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ReviewCard {
    /// The ID of an interview question.
    Question(String),
    Point(DesignPoint),
    /// The ID of a practice question, such as `bully-crash/winner`.
    Practice(String),
}

/// One point on the checklist of a system design. Both positions are counted from 0.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct DesignPoint {
    pub design_id: String,
    pub part: usize,
    pub point: usize,
}

impl ReviewCard {
    /// The ID under which `TrainerProgress` stores this card.
    pub fn key(&self) -> String {
        match self {
            ReviewCard::Question(id) => card_key(id),
            ReviewCard::Point(DesignPoint { design_id, part, point }) => format!("point/{design_id}/{part}/{point}"),
            ReviewCard::Practice(id) => format!("practice/{id}"),
        }
    }

    pub fn from_key(key: &str) -> Option<ReviewCard> {
        // A key may come from an imported file, and its ID becomes a file name.
        let is_id = |id: &str| id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        match key.split('/').collect::<Vec<_>>()[..] {
            ["interview", id] if is_id(id) => Some(ReviewCard::Question(id.into())),
            ["point", id, part, point] if is_id(id) => Some(ReviewCard::Point(DesignPoint {
                design_id: id.into(),
                part: part.parse().ok()?,
                point: point.parse().ok()?,
            })),
            ["practice", situation, kind] => Some(ReviewCard::Practice(format!("{situation}/{kind}"))),
            _ => None,
        }
    }
}

/// The cards that are due, or else those that come due next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Review {
    /// The most overdue card comes first.
    pub cards: Vec<ReviewCard>,
    /// The time until the first card is due, or 0 if it already is.
    pub wait_s: u64,
}

impl Review {
    /// Returns `None` if no card is scheduled.
    pub fn next(progress: &TrainerProgress, now_s: u64) -> Option<Review> {
        let mut scheduled: Vec<_> =
            progress.scheduled().filter_map(|(due_s, key)| Some((due_s, ReviewCard::from_key(key)?))).collect();
        scheduled.sort_by_key(|&(due_s, _)| due_s);
        let first_due_s = scheduled.first()?.0;
        let wait_s = first_due_s.saturating_sub(now_s);
        let last_due_s = if wait_s == 0 { now_s } else { first_due_s.saturating_add(BATCH_WINDOW_S) };
        let cards = scheduled.into_iter().filter(|&(due_s, _)| due_s <= last_due_s).map(|(_, card)| card).collect();
        Some(Review { cards, wait_s })
    }
}

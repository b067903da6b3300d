//! A candidate's way through one system design. It is saved after every change, so that it survives a reload.

pub use crate::trainer_progress::{DesignVersion, MockAttempt, Screen};

use crate::TrainerProgress;
use crate::design::scorecard::{ChoiceIds, Choices};
use crate::design::{Design, DesignView, Part};
use crate::review::{DesignPoint, ReviewCard};
use crate::study_plan::mock_key;
use crate::trainer_progress::Place;
use conclave_render::picture::SystemPart;
use conclave_text::{format_list, t};

/// What a walkthrough shows. Parts are identified by their zero-based index.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MockPhase {
    Intro,
    Part(usize, Screen),
    Summary,
}

/// How a candidate rates their own answer on one point of a checklist.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    Covered,
    /// The point comes back for review.
    Missed,
}

impl MockPhase {
    /// The screen that `view` names. `None` if it names none of the walkthrough's.
    pub fn from_view(view: &DesignView, part_count: usize) -> Option<MockPhase> {
        match *view {
            DesignView::Intro => Some(MockPhase::Intro),
            DesignView::Part(index, screen) if index < part_count => Some(MockPhase::Part(index, screen)),
            DesignView::Summary => Some(MockPhase::Summary),
            _ => None,
        }
    }

    pub fn view(self) -> DesignView {
        match self {
            MockPhase::Intro => DesignView::Intro,
            MockPhase::Part(index, screen) => DesignView::Part(index, screen),
            MockPhase::Summary => DesignView::Summary,
        }
    }

    pub fn part(self) -> Option<usize> {
        if let MockPhase::Part(index, _) = self { Some(index) } else { None }
    }

    /// The latest part whose boxes are in the drawing. A part adds its own only after the choice.
    pub fn drawn_part(self, design: &Design) -> Option<usize> {
        match self {
            MockPhase::Intro => None,
            MockPhase::Part(index, Screen::Choose) => index.checked_sub(1),
            MockPhase::Part(index, _) => Some(index),
            MockPhase::Summary => Some(design.parts.len() - 1),
        }
    }

    /// The boxes that the drawing has so far.
    pub fn boxes(self, design: &Design) -> Vec<SystemPart> {
        self.drawn_part(design).map_or(&design.given, |index| &design.parts[index].boxes).clone()
    }

    /// The part and the option whose system the drawing shows while none is playing.
    pub fn resting_option(self, design: &Design) -> (usize, usize) {
        self.drawn_part(design).map_or((0, 0), |index| (index, design.parts[index].answer()))
    }

    /// The summary is the last.
    pub fn next(self, part_count: usize) -> MockPhase {
        match self {
            MockPhase::Intro => MockPhase::Part(0, Screen::Choose),
            MockPhase::Part(index, Screen::Choose) => MockPhase::Part(index, Screen::Watch),
            MockPhase::Part(index, Screen::Watch) => MockPhase::Part(index, Screen::Say),
            MockPhase::Part(index, Screen::Say) if index + 1 < part_count => MockPhase::Part(index + 1, Screen::Choose),
            MockPhase::Part(_, Screen::Say) | MockPhase::Summary => MockPhase::Summary,
        }
    }

    /// The introduction is the first.
    pub fn previous(self, part_count: usize) -> MockPhase {
        match self {
            MockPhase::Intro | MockPhase::Part(0, Screen::Choose) => MockPhase::Intro,
            MockPhase::Part(index, Screen::Choose) => MockPhase::Part(index - 1, Screen::Say),
            MockPhase::Part(index, Screen::Watch) => MockPhase::Part(index, Screen::Choose),
            MockPhase::Part(index, Screen::Say) => MockPhase::Part(index, Screen::Watch),
            MockPhase::Summary => MockPhase::Part(part_count - 1, Screen::Say),
        }
    }
}

/// # The place in the walkthrough
impl MockAttempt {
    /// The furthest screen that the candidate has reached.
    pub fn phase(&self, part_count: usize) -> MockPhase {
        match self.place.part.checked_sub(1) {
            None => MockPhase::Intro,
            Some(index) if index >= part_count => MockPhase::Summary,
            Some(index) => MockPhase::Part(index, self.place.screen),
        }
    }

    /// Whether there is anything to start over from.
    pub fn has_begun(&self) -> bool {
        self.place.part > 0 || self.has_design()
    }

    /// Records that the candidate went to a screen. Going back doesn't change the saved place, and reaching the summary
    /// finishes the design. `now` is the wall-clock time in seconds.
    pub fn go_to(&mut self, phase: MockPhase, design: &Design, progress: &mut TrainerProgress, now: u64) {
        let (part, screen) = match phase {
            MockPhase::Intro => return,
            MockPhase::Part(index, screen) => (index + 1, screen),
            MockPhase::Summary => (design.parts.len() + 1, Screen::default()),
        };
        if (part, screen) > (self.place.part, self.place.screen) {
            self.place = Place { part, screen, is_answered: false, started_s: now };
        }
        if phase == MockPhase::Summary {
            progress.record_finished(&mock_key(&design.id), now);
        }
    }

    /// The seconds left to answer a part aloud. `None` unless the attempt is timed and waits for this answer. `now` is
    /// the wall-clock time in seconds.
    pub fn seconds_left(&self, design: &Design, part: usize, now: u64) -> Option<u64> {
        if !self.is_timed || self.place.is_answered || !self.is_at_answer(part) {
            return None;
        }
        Some(design.parts[part].seconds.saturating_sub(now.saturating_sub(self.place.started_s)))
    }

    pub fn stop_clock(&mut self, part: usize) {
        self.place.is_answered |= self.is_at_answer(part);
    }

    fn is_at_answer(&self, part: usize) -> bool {
        self.place.part == part + 1 && self.place.screen == Screen::Say
    }
}

impl DesignVersion {
    /// What the candidate picked in the walkthrough, and then changed on the scorecard.
    pub fn choice_ids(&self, design: &Design) -> ChoiceIds {
        let mut ids = self.picked_ids(&design.parts);
        ids.extend(self.switches.clone());
        ids
    }

    fn picked(&self, part: &Part) -> Option<usize> {
        part.option_index(self.picks.get(&part.id)?)
    }

    fn picked_ids(&self, parts: &[Part]) -> ChoiceIds {
        parts.iter().filter_map(|part| Some(part.options[self.picked(part)?].sets.clone())).flatten().collect()
    }
}

/// # Choices
///
/// `now` is the wall-clock time in seconds.
impl MockAttempt {
    /// The index of the option that the candidate picked in `part`.
    pub fn picked(&self, part: &Part) -> Option<usize> {
        self.current_version().picked(part)
    }

    /// A pick takes precedence over what the candidate has done to the same switches on the scorecard.
    pub fn pick(&mut self, part: &Part, option: usize, now: u64) {
        let mut version = self.current_version();
        let affected = self.picked(part).into_iter().chain([option]).flat_map(|index| part.options[index].sets.keys());
        for switch in affected {
            version.switches.remove(switch);
        }
        version.picks.insert(part.id.clone(), part.options[option].id.clone());
        self.replace_current_version(version, now);
    }

    pub fn set_switches(&mut self, design: &Design, choices: &Choices, now: u64) {
        self.replace_current_version(self.with_switches(design, choices), now);
    }

    /// The current version, with other choices on the scorecard.
    pub fn with_switches(&self, design: &Design, choices: &Choices) -> DesignVersion {
        DesignVersion { switches: design.scorecard.ids(choices).into_iter().collect(), ..self.current_version() }
    }

    pub fn choice_ids(&self, design: &Design) -> ChoiceIds {
        self.current_version().choice_ids(design)
    }

    /// Whether saving `choices` would replace a design of the candidate's.
    pub fn has_other_design(&self, design: &Design, choices: &Choices) -> bool {
        self.has_design() && design.scorecard.resolve(&self.choice_ids(design)).0 != *choices
    }

    fn has_design(&self) -> bool {
        self.current_version() != DesignVersion::default()
    }

    /// Says where the run of an option differs from what the candidate picked in earlier parts, if it does.
    pub fn describe_departures(&self, design: &Design, part: usize, option: usize) -> Option<String> {
        let picked = self.current_version().picked_ids(&design.parts[..part]);
        let at_issue = &design.parts[part].options[option].sets;
        let mut used = Vec::new();
        for (index, switch) in design.scorecard.switches.iter().enumerate() {
            let Some(own) = picked.get(&switch.id).filter(|_| !at_issue.contains_key(&switch.id)) else { continue };
            let running = design.value_in_option(index, part, option).map(|value| &switch.values[value]);
            used.extend(running.filter(|value| value.id != *own).map(|value| value.phrase.clone()));
        }
        (!used.is_empty()).then(|| t!("design-departure", used = format_list(&used)))
    }
}

/// # Checklists
impl MockAttempt {
    pub fn mark(&self, point: &DesignPoint, progress: &TrainerProgress) -> Option<Mark> {
        if self.covered.contains(&(point.part, point.point)) {
            return Some(Mark::Covered);
        }
        progress.needs_review(&ReviewCard::Point(point.clone()).key()).then_some(Mark::Missed)
    }

    /// Only a missed point is scheduled for review. `now` is the wall-clock time in seconds.
    pub fn set_mark(&mut self, point: &DesignPoint, mark: Option<Mark>, progress: &mut TrainerProgress, now: u64) {
        if mark == Some(Mark::Covered) {
            self.covered.insert((point.part, point.point));
        } else {
            self.covered.remove(&(point.part, point.point));
        }
        let key = ReviewCard::Point(point.clone()).key();
        if mark == Some(Mark::Missed) {
            progress.record_answer(&key, false, now);
        } else {
            progress.cancel_review(&key, now);
        }
    }

    /// The points that are marked as missed, each with the ID of the interview question that covers it, if any.
    pub fn missed_points<'a>(&self, design: &'a Design, progress: &TrainerProgress) -> Vec<(&'a str, Option<&'a str>)> {
        let mut missed = Vec::new();
        for (index, part) in design.parts.iter().enumerate() {
            for (point, text) in part.rubric.iter().enumerate() {
                if self.mark(&DesignPoint { design_id: design.id.clone(), part: index, point }, progress)
                    == Some(Mark::Missed)
                {
                    missed.push((text.as_str(), part.card_for_point(point)));
                }
            }
        }
        missed
    }
}

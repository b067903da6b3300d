//! The state of an open walkthrough, which keeps the stage in step with the screen and the option.

use crate::ui::browser::history;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::pages::learn::design::page::OpenDesign;
use crate::ui::pages::learn::design::playback::Playback;
use crate::ui::pages::learn::entry_state;
use conclave_learn::design::DesignView;
use conclave_learn::mock_attempt::{MockPhase, Screen};
use conclave_render::picture::{SystemPart, SystemView};
use leptos::prelude::*;

const COMPARED_STATE_NAME: &str = "compared";

#[derive(Clone, Copy)]
pub struct Walk {
    pub open: OpenDesign,
    pub phase: Memo<MockPhase>,
    /// The option that the user picked in the open part.
    pub picked: Memo<Option<usize>>,
    /// The part and the option on the stage.
    pub staged: Memo<(usize, usize)>,
    pub playback: Playback,
    /// The seconds to answer aloud, while the clock takes the answer's place.
    pub countdown: RwSignal<Option<u64>>,
    /// A part, and another option of it that the user has asked to watch. It doesn't change their pick.
    compared: RwSignal<Option<(usize, usize)>>,
}

impl Walk {
    pub fn new(open: OpenDesign) -> Walk {
        let design = open.design;
        let part_count = design.read_value().parts.len();
        let attempt = Memo::new(move |_| open.attempt());
        let linked = Memo::new(move |_| MockPhase::from_view(&open.view.read(), part_count));
        let pick_in = move |index: usize| attempt.read().picked(&design.read_value().parts[index]);
        let phase = Memo::new(move |_| match linked.get().unwrap_or_else(|| attempt.read().phase(part_count)) {
            MockPhase::Part(index, Screen::Watch) if pick_in(index).is_none() => MockPhase::Part(index, Screen::Choose),
            phase => phase,
        });
        let picked = Memo::new(move |_| pick_in(phase.get().part()?));
        let compared = RwSignal::new(None);
        let is_watching = Memo::new(move |_| matches!(phase.get(), MockPhase::Part(_, Screen::Watch)));
        let staged = Memo::new(move |_| {
            let part = phase.get().part();
            let is_offered = |&(shown, option): &(usize, usize)| {
                Some(shown) == part && option < design.read_value().parts[shown].options.len()
            };
            let other = compared.get().or_else(|| entry_state::load(COMPARED_STATE_NAME)).filter(is_offered);
            let playing = other.or(part.zip(picked.get())).filter(|_| is_watching.get());
            playing.unwrap_or_else(|| phase.get().resting_option(&design.read_value()))
        });
        let trial = Memo::new(move |_| {
            let (part, option) = staged.get();
            design.read_value().trial(part, option).ok()
        });
        let playback = Playback::new(open.player, trial, is_watching);
        let walk = Walk { open, phase, picked, staged, playback, countdown: RwSignal::new(None), compared };
        Effect::new(move |_| open.last_screen.set_value(phase.get().view()));
        Effect::new(move |_| open.drawing.set_if_changed(walk.drawing(is_watching.get())));
        walk
    }

    fn drawing(self, shows_results: bool) -> SystemView {
        let design = self.open.design.read_value();
        let (part, option) = self.staged.get();
        let drawn = self.phase.get().drawn_part(&design);
        let mut parts = self.phase.get().boxes(&design);
        if shows_results {
            parts.push(SystemPart::Results);
        }
        SystemView {
            parts: Some(parts),
            result_count: self.playback.trial.with(|trial| Some(trial.as_ref()?.item_count)),
            service: drawn.map(|_| design.parts[part].service_interior(option)).unwrap_or_default(),
            ..SystemView::responsive()
        }
    }

    /// Shows a screen, and saves it as the user's place if they haven't been further.
    pub fn go_to(self, phase: MockPhase) {
        self.show(phase);
        self.open.save(&|attempt, design, progress, now| attempt.go_to(phase, design, progress, now));
    }

    /// Shows a screen in a history entry of its own.
    pub fn show(self, phase: MockPhase) {
        self.compared.set(None);
        let current = self.phase.get_untracked();
        if phase == current {
            return;
        }
        // Back must return to the open screen, even if its URL only led to the saved place.
        let state = history::history_state().unwrap_or_default();
        history::replace_with_state(&self.open.url(current.view(), Vec::new()), &state);
        history::push(&self.open.url(phase.view(), Vec::new()));
        self.open.route.update(|route| route.design = route.design.leading_to(phase.view(), Vec::new()));
    }

    /// A link to free play with the system on the stage.
    pub fn free_play_url(self) -> String {
        let design = self.open.design.read_value();
        let (part, option) = self.staged.get();
        self.open.url(DesignView::FreePlay, design.scorecard.ids(&design.choices_in_option(part, option)))
    }

    pub fn advance(self) {
        let part_count = self.open.design.read_value().parts.len();
        self.go_to(self.phase.get_untracked().next(part_count));
    }

    pub fn go_back(self) {
        let part_count = self.open.design.read_value().parts.len();
        self.go_to(match self.phase.get_untracked().previous(part_count) {
            MockPhase::Part(index, Screen::Watch) if self.picked.get_untracked().is_none() => {
                MockPhase::Part(index, Screen::Choose)
            }
            previous => previous,
        });
    }

    pub fn pick(self, part: usize, option: usize) {
        self.go_to(MockPhase::Part(part, Screen::Watch));
        self.open.save(&|attempt, design, _, now| attempt.pick(&design.parts[part], option, now));
    }

    pub fn compare(self, option: usize) {
        let (part, staged) = self.staged.get_untracked();
        if staged == option {
            self.playback.replay();
        } else {
            entry_state::save(COMPARED_STATE_NAME, &(part, option));
            self.compared.set(Some((part, option)));
        }
    }
}

//! When a figure plays, rests and starts over, and what its button does.

use crate::open_run::FRAME;
use conclave_engine::sim::SECOND;
use conclave_formats::Setup;
use conclave_formats::document::validate_scenario;
use conclave_state::figure_playback::{ButtonState, FigureOptions, FigureRange, FigureState};
use conclave_state::open_run::{OpenRun, Pacer};
use std::cell::RefCell;
use std::rc::Rc;

const CRASH_BUTTON: &str = "algorithm: raft
nodes: 3
script: [{ at: 1s, caption: Heartbeats arrive. }]
figure:
  button: { label: Crash it, crash: leader, caption: They stop. }";
const LATE_CRASH: &str = "algorithm: raft
nodes: 3
script:
  - { at: 1s, caption: Calm. }
  - { at: 60s, crash: leader, caption: Gone. }
figure: {}";

struct Figure {
    state: Rc<RefCell<FigureState>>,
    run: OpenRun,
}

impl Figure {
    fn open(scenario: &str, options: FigureOptions) -> Figure {
        let (recording, _) = validate_scenario(scenario).unwrap();
        let mut run = OpenRun::new(Setup::from_scenario(recording.scenario), true);
        run.set_captioned(true);
        let state = Rc::new(RefCell::new(FigureState::start(&mut run, options)));
        Figure { state, run }
    }

    fn button(&self) -> ButtonState {
        self.state.borrow().button_state(&self.run)
    }

    fn press(&mut self) -> bool {
        let mut state = self.state.borrow_mut();
        let has_acted = state.press(&mut self.run);
        state.follow_playback(&mut self.run);
        has_acted
    }

    /// Plays for 30 seconds of real time, or until the figure rests. Returns whether it looped.
    fn watch(&mut self) -> bool {
        let state = Rc::clone(&self.state);
        let mut pacer: Pacer = Box::new(move |player, frame| state.borrow_mut().play_frame(player, frame));
        let mut has_looped = false;
        for _ in 0..30 * SECOND / FRAME {
            if !self.run.is_playing() {
                break;
            }
            let before = self.run.now();
            self.run.advance(FRAME, 1, Some(&mut pacer));
            self.state.borrow_mut().follow_playback(&mut self.run);
            has_looped |= self.run.now() < before;
        }
        has_looped
    }
}

fn autoplay() -> FigureOptions {
    FigureOptions { autoplays: true, ..FigureOptions::default() }
}

#[test]
fn a_figure_skips_idle_time_rests_at_its_end_and_replays() {
    let mut figure = Figure::open(LATE_CRASH, autoplay());
    let start = figure.run.now();
    assert!(!figure.watch());
    assert!(figure.run.now() > 60 * SECOND);
    assert_eq!(figure.button(), ButtonState::Replay);
    figure.press();
    assert_eq!((figure.button(), figure.run.now()), (ButtonState::Pause, start));
    figure.press();
    assert_eq!(figure.button(), ButtonState::Play);
}

#[test]
fn a_looping_figure_starts_over() {
    let mut figure = Figure::open(LATE_CRASH, FigureOptions { loops: true, ..autoplay() });
    let restarts = figure.run.restart_count();
    assert!(figure.watch());
    assert!(figure.run.restart_count() > restarts);
    assert_eq!(figure.button(), ButtonState::Pause);
}

#[test]
fn with_reduced_motion_a_figure_rests_on_its_key_moment_and_plays_once() {
    let mut figure = Figure::open(LATE_CRASH, FigureOptions { reduces_motion: true, loops: true, ..autoplay() });
    assert_eq!(figure.button(), ButtonState::Play);
    assert!(figure.run.now() >= 60 * SECOND);
    figure.press();
    assert!(figure.run.now() <= SECOND);
    assert!(!figure.watch());
}

#[test]
fn seeking_away_from_a_rest_plays_on_from_there() {
    let mut figure = Figure::open(LATE_CRASH, FigureOptions::default());
    figure.run.seek(5 * SECOND);
    figure.press();
    assert_eq!((figure.button(), figure.run.now()), (ButtonState::Pause, 5 * SECOND));
}

#[test]
fn a_fixed_speed_stops_exactly_at_the_authors_end() {
    let range = FigureRange { start: Some(SECOND), end: Some(2 * SECOND + FRAME / 2) };
    let mut figure = Figure::open(LATE_CRASH, FigureOptions { range, ..autoplay() });
    figure.run.set_nearest_speed((1, 1));
    figure.watch();
    assert_eq!((figure.button(), Some(figure.run.now())), (ButtonState::Replay, range.end));
}

#[test]
fn a_figure_waits_for_its_button_and_replay_takes_the_press_back() {
    let mut figure = Figure::open(CRASH_BUTTON, autoplay());
    figure.watch();
    assert!(figure.run.is_playing());
    assert_eq!(figure.state.borrow().button_subjects(figure.run.sim()).len(), 1);
    assert!(figure.press());
    assert!(!figure.press());
    assert_eq!((figure.button(), figure.run.action_count()), (ButtonState::Busy("Crash it".into()), 1));
    figure.watch();
    assert_eq!(figure.button(), ButtonState::Replay);
    assert!(figure.state.borrow().button_subjects(figure.run.sim()).is_empty());
    figure.press();
    assert_eq!((figure.button(), figure.run.action_count()), (ButtonState::Action("Crash it".into()), 0));
}

#[test]
fn a_press_without_effect_leaves_the_button_available() {
    let mut figure = Figure::open(CRASH_BUTTON, autoplay());
    figure.run.seek(0);
    assert!(!figure.press());
    assert_eq!(figure.button(), ButtonState::Action("Crash it".into()));
}

#[test]
fn a_locked_figure_offers_no_action() {
    let figure = Figure::open(CRASH_BUTTON, FigureOptions { is_locked: true, ..autoplay() });
    assert_eq!(figure.button(), ButtonState::Pause);
}

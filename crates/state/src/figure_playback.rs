//! Decides when a figure plays, rests and starts over, and what its one button does.

use crate::open_run::{Frame, OpenRun, PacedFrame};
use crate::story_pacer::StoryPacer;
use conclave_engine::playback::Recording;
use conclave_engine::playback::player::Player;
use conclave_engine::scenarios::FigureButton;
use conclave_engine::sim::{Fault, Micros, Simulation, Target};
use conclave_render::picture::FaultSubject;
use conclave_render::story::key_moment;

/// The start and the end that the author chose. The story supplies the defaults.
#[derive(Clone, Copy, Default)]
pub struct FigureRange {
    pub start: Option<Micros>,
    pub end: Option<Micros>,
}

#[derive(Clone, Copy, Default)]
pub struct FigureOptions {
    pub range: FigureRange,
    /// Leaves out the author's button.
    pub is_locked: bool,
    pub autoplays: bool,
    pub loops: bool,
    /// Overrides `autoplays` and `loops`.
    pub reduces_motion: bool,
}

/// Why a figure stands still.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rest {
    /// It doesn't play by itself, so it shows its key moment.
    Poster,
    End,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ButtonState {
    /// The author's action, with its label.
    Action(String),
    /// The author's action is playing out.
    Busy(String),
    Play,
    Pause,
    Replay,
}

pub struct FigureState {
    pacer: StoryPacer,
    /// The run as it was opened.
    recording: Recording,
    range: FigureRange,
    button: Option<FigureButton>,
    is_pressed: bool,
    /// Where the planned story ends.
    end: Option<Micros>,
    /// The last rest and its time. It no longer applies once the host page seeks elsewhere.
    rest: Option<(Rest, Micros)>,
    autoplays: bool,
    loops: bool,
}

impl FigureState {
    pub fn start(run: &mut OpenRun, options: FigureOptions) -> FigureState {
        let recording = run.recording().clone();
        // A link may already contain the press.
        let has_button = !options.is_locked && recording.button_presses().is_empty();
        let mut figure = FigureState {
            pacer: StoryPacer::default(),
            button: recording.scenario.button().filter(|_| has_button).cloned(),
            recording,
            range: options.range,
            is_pressed: false,
            end: None,
            rest: None,
            autoplays: options.autoplays && !options.reduces_motion,
            loops: options.loops && !options.reduces_motion,
        };
        figure.begin(run);
        figure
    }

    pub fn pacer(&self) -> &StoryPacer {
        &self.pacer
    }

    /// Serves as the run's [`Pacer`](crate::open_run::Pacer).
    pub fn play_frame(&mut self, player: &mut Player, frame: Frame) -> PacedFrame {
        self.pacer.play_frame(player, frame)
    }

    /// Goes to the state in which the reader first saw the figure.
    fn begin(&mut self, run: &mut OpenRun) {
        self.rewind(run);
        run.set_playing(self.autoplays);
        let is_poster = !self.autoplays && self.range.start.is_none();
        if is_poster && let Ok(moment) = key_moment(&self.recording) {
            let at = self.range.end.map_or(moment, |end| moment.min(end));
            run.restart_recording(self.recording.clone(), at);
            self.rest = Some((Rest::Poster, at));
        }
    }

    /// Takes back the press, and goes to the beginning of the story.
    fn rewind(&mut self, run: &mut OpenRun) {
        run.restart_recording(self.recording.clone(), 0);
        self.pacer = StoryPacer::plan(run.recording(), self.range.start, self.range.end);
        let span = self.pacer.span();
        run.seek(span.map(|(from, _)| from).or(self.range.start).unwrap_or(0));
        self.end = span.map(|(_, to)| to).or(self.range.end);
        self.is_pressed = false;
        self.rest = None;
    }

    fn current_rest(&self, run: &OpenRun) -> Option<Rest> {
        self.rest.filter(|&(_, at)| at == run.now()).map(|(rest, _)| rest)
    }

    fn unpressed_button(&self) -> Option<&FigureButton> {
        self.button.as_ref().filter(|_| !self.is_pressed)
    }

    /// Stops or loops at the end of the story. Playing from a rest starts over. Call this whenever playback changes.
    pub fn follow_playback(&mut self, run: &mut OpenRun) {
        if !run.is_playing() {
            return;
        }
        if self.current_rest(run).is_some() {
            return self.rewind(run);
        }
        let is_fixed = run.fixed_speed().is_some() || !self.pacer.has_story();
        let end = self.end.filter(|&end| run.now() >= end);
        let Some(end) = end.filter(|_| is_fixed || self.pacer.is_over()) else { return };
        if self.unpressed_button().is_some() && self.range.end.is_none() {
            return;
        }
        if self.loops {
            return self.rewind(run);
        }
        run.set_playing(false);
        if is_fixed {
            run.seek(end);
        }
        self.rest = Some((Rest::End, run.now()));
    }

    pub fn button_state(&self, run: &OpenRun) -> ButtonState {
        match &self.button {
            Some(button) if !self.is_pressed => ButtonState::Action(button.label.clone()),
            _ if self.current_rest(run) == Some(Rest::End) => ButtonState::Replay,
            _ if !run.is_playing() => ButtonState::Play,
            Some(button) => ButtonState::Busy(button.label.clone()),
            None => ButtonState::Pause,
        }
    }

    /// What the author's button would act on now. Empty once it has been pressed.
    pub fn button_subjects(&self, sim: &dyn Simulation) -> Vec<FaultSubject> {
        let Some(button) = self.unpressed_button() else { return Vec::new() };
        let subjects = |fault: &Fault| {
            // For a recovery, a role means the node that had it when it failed.
            let is_recovery = matches!(fault, Fault::Restart(_) | Fault::Resume(..) | Fault::Rejoin(_));
            FaultSubject::of(fault, &|target| match target {
                Target::Process(process) => Some(process),
                _ if is_recovery => {
                    sim.history().actions.iter().rfind(|action| !action.fault.is_client_request())?.target
                }
                _ => sim.resolve(target),
            })
        };
        button.actions.iter().flat_map(subjects).collect()
    }

    /// Presses the button. Returns whether that carried out the author's action.
    pub fn press(&mut self, run: &mut OpenRun) -> bool {
        match self.button_state(run) {
            ButtonState::Action(_) => return self.perform_action(run),
            ButtonState::Busy(_) => {}
            ButtonState::Replay if self.button.is_some() => self.begin(run),
            ButtonState::Play | ButtonState::Replay => run.set_playing(true),
            ButtonState::Pause => run.pause(),
        }
        false
    }

    fn perform_action(&mut self, run: &mut OpenRun) -> bool {
        let before = run.recording().actions.clone();
        for fault in self.button.iter().flat_map(|button| &button.actions) {
            run.apply_action(fault.clone());
        }
        // An action may have no effect yet, for example before there is a leader. The run's notice says why.
        self.is_pressed = run.recording().actions != before;
        if self.is_pressed {
            // The reader chose the moment, so the author's end time no longer applies.
            self.pacer = StoryPacer::plan(run.recording(), Some(run.now()), None);
            self.end = self.pacer.span().map(|(_, to)| to);
            self.rest = None;
        }
        run.set_playing(true);
        self.is_pressed
    }
}

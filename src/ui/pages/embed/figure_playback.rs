//! Decides when a figure plays, rests and starts over, and what its one button does.

use super::figure::FigureRange;
use super::pacing::Pacing;
use super::state::Embed;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::reactive::render_effect;
use crate::ui::session::Session;
use conclave_engine::playback::Recording;
use conclave_engine::scenarios::FigureButton;
use conclave_engine::sim::{Fault, Micros, Target};
use conclave_render::picture::FaultSubject;
use conclave_render::story::{Pace, key_moment};
use conclave_text::t;
use leptos::prelude::*;

/// Why a figure stands still.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Rest {
    /// It doesn't play by itself, so it shows its key moment.
    Poster,
    End,
}

#[derive(Clone, PartialEq, Eq)]
pub enum ButtonState {
    /// The author's action, with its label.
    Action(String),
    /// The author's action is playing out.
    Busy(String),
    Play,
    Pause,
    Replay,
}

#[derive(Clone, Copy)]
pub struct FigurePlayback {
    session: Session,
    pub pacing: Pacing,
    /// The run as it was opened.
    recording: StoredValue<Recording>,
    range: FigureRange,
    button: StoredValue<Option<FigureButton>>,
    is_pressed: RwSignal<bool>,
    /// Where the planned story ends.
    end: StoredValue<Option<Micros>>,
    /// The last rest and its time. It no longer applies once the host page seeks elsewhere.
    rest: RwSignal<Option<(Rest, Micros)>>,
    autoplays: bool,
}

impl FigurePlayback {
    pub fn start(embed: Embed, range: FigureRange) -> FigurePlayback {
        let (session, view) = (embed.session(), embed.view());
        let recording = session.recording();
        // A link may already contain the press.
        let has_button = !view.locked && recording.button_presses().is_empty();
        let playback = FigurePlayback {
            session,
            pacing: Pacing::start(session, RwSignal::new(Pace::Normal)),
            button: StoredValue::new(recording.scenario.button().filter(|_| has_button).cloned()),
            recording: StoredValue::new(recording),
            range,
            is_pressed: RwSignal::new(false),
            end: StoredValue::new(None),
            rest: RwSignal::new(None),
            autoplays: !view.no_autoplay && !prefers_reduced_motion(),
        };
        playback.begin();
        if !playback.pacing.has_story() {
            embed.warn(t!("embed-figure-too-long").into());
        }
        let loops = embed.asks_for_loop() && !prefers_reduced_motion();
        render_effect(move || playback.follow(loops));
        playback
    }

    /// Goes to the state in which the reader first saw the figure.
    fn begin(self) {
        let is_poster = !self.autoplays && self.range.start.is_none();
        let poster = self.recording.with_value(|recording| is_poster.then(|| key_moment(recording).ok()).flatten());
        self.rewind();
        self.session.set_playing(self.autoplays);
        if let Some(at) = poster.map(|at| self.range.end.map_or(at, |end| at.min(end))) {
            self.session.restart_recording(self.recording.get_value(), at);
            self.rest.set(Some((Rest::Poster, at)));
        }
    }

    /// Takes back the press, and goes to the beginning of the story.
    fn rewind(self) {
        self.session.restart_recording(self.recording.get_value(), 0);
        let span = self.pacing.plan(self.range.start, self.range.end);
        self.session.seek(span.map(|(from, _)| from).or(self.range.start).unwrap_or(0));
        self.end.set_value(span.map(|(_, to)| to).or(self.range.end));
        self.is_pressed.set(false);
        self.rest.set(None);
    }

    fn current_rest(self) -> Option<Rest> {
        self.rest.get().filter(|&(_, at)| at == self.session.now().get()).map(|(rest, _)| rest)
    }

    /// Stops or loops at the end of the story. Playing from a rest starts over.
    fn follow(self, loops: bool) {
        let session = self.session;
        if !session.playing().get() {
            return;
        }
        if self.current_rest().is_some() {
            return self.rewind();
        }
        let is_fixed = session.is_speed_fixed().get() || !self.pacing.has_story();
        let now = session.now().get();
        let end = self.end.get_value().filter(|&end| now >= end);
        let Some(end) = end.filter(|_| is_fixed || self.pacing.is_over.get()) else { return };
        let awaits_press = self.button.with_value(Option::is_some) && !self.is_pressed.get();
        if awaits_press && self.range.end.is_none() {
            return;
        }
        if loops {
            return self.rewind();
        }
        session.set_playing(false);
        if is_fixed {
            session.seek(end);
        }
        self.rest.set(Some((Rest::End, session.now().get_untracked())));
    }

    pub fn button_state(self) -> ButtonState {
        let label = self.button.with_value(|button| button.as_ref().map(|button| button.label.clone()));
        match label {
            Some(label) if !self.is_pressed.get() => ButtonState::Action(label),
            _ if self.current_rest() == Some(Rest::End) => ButtonState::Replay,
            _ if !self.session.playing().get() => ButtonState::Play,
            Some(label) => ButtonState::Busy(label),
            None => ButtonState::Pause,
        }
    }

    /// What the author's button would act on now. Empty once it has been pressed.
    pub fn button_subjects(self) -> Vec<FaultSubject> {
        let Some(button) = self.button.get_value().filter(|_| !self.is_pressed.get()) else { return Vec::new() };
        self.session.with_sim_tracked(|sim| {
            let subjects = |fault: &Fault| {
                // For a recovery, a role means the node that had it when it failed.
                let is_recovery = matches!(fault, Fault::Restart(_) | Fault::Resume(..) | Fault::Rejoin(_));
                FaultSubject::of(fault, &|target| match target {
                    Target::Process(process) => Some(process),
                    _ if is_recovery => {
                        sim.history().actions.iter().rfind(|action| !action.fault.is_client_request())?.target
                    }
                    _ => sim.kernel().resolve(target),
                })
            };
            button.actions.iter().flat_map(subjects).collect()
        })
    }

    pub fn press(self) {
        match untrack(|| self.button_state()) {
            ButtonState::Action(_) => self.perform_action(),
            ButtonState::Busy(_) => {}
            ButtonState::Replay if self.button.with_value(Option::is_some) => self.begin(),
            ButtonState::Play | ButtonState::Replay => self.session.set_playing(true),
            ButtonState::Pause => self.session.pause(),
        }
    }

    fn perform_action(self) {
        let session = self.session;
        let actions = self.button.get_value().map(|button| button.actions).unwrap_or_default();
        let before = session.recording().actions;
        actions.into_iter().for_each(|fault| session.apply_action(fault));
        // An action may have no effect yet, for example before there is a leader. The session's notice says why.
        if session.with_recording(|recording, _| recording.actions != before) {
            session.dismiss_notice();
            // The reader chose the moment, so the author's end time no longer applies.
            let span = self.pacing.plan(Some(session.now().get_untracked()), None);
            self.end.set_value(span.map(|(_, to)| to));
            self.is_pressed.set(true);
            self.rest.set(None);
        }
        session.set_playing(true);
    }
}

//! The reactive handle to a figure's playback. `conclave_state::figure_playback` makes the decisions.

use super::state::Embed;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::session::Session;
use conclave_render::picture::FaultSubject;
use conclave_render::story::Pace;
use conclave_state::figure_playback::{ButtonState, FigureOptions, FigureRange, FigureState};
use conclave_state::open_run::OpenRun;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct FigurePlayback {
    session: Session,
    state: StoredValue<FigureState, LocalStorage>,
    button: RwSignal<ButtonState>,
    pace: RwSignal<Pace>,
    is_over: RwSignal<bool>,
}

impl FigurePlayback {
    pub fn start(embed: Embed, range: FigureRange) -> FigurePlayback {
        let session = embed.session();
        let view = embed.view();
        let options = FigureOptions {
            range,
            is_locked: view.locked,
            autoplays: !view.no_autoplay,
            loops: embed.asks_for_loop(),
            reduces_motion: prefers_reduced_motion(),
        };
        let state = session.change(|run| FigureState::start(run, options));
        if !state.pacer().has_story() {
            embed.warn(t!("embed-figure-too-long").into());
        }
        let playback = FigurePlayback {
            session,
            button: RwSignal::new(session.with_run(|run| state.button_state(run))),
            state: StoredValue::new_local(state),
            pace: RwSignal::new(Pace::Normal),
            is_over: RwSignal::new(false),
        };
        session.set_pacer(Box::new(move |player, frame| {
            let played = playback.state.write_value().play_frame(player, frame);
            playback.publish_pace();
            played
        }));
        render_effect(move || {
            session.playing().track();
            session.now().track();
            session.is_speed_fixed().track();
            playback.is_over.track();
            playback.change(FigureState::follow_playback);
        });
        playback
    }

    pub fn pace(self) -> Pace {
        self.pace.get()
    }

    pub fn button_state(self) -> ButtonState {
        self.button.get()
    }

    pub fn button_subjects(self) -> Vec<FaultSubject> {
        self.button.track();
        self.session.with_sim_tracked(|sim| self.state.read_value().button_subjects(sim))
    }

    pub fn press(self) {
        if self.change(FigureState::press) {
            self.session.dismiss_notice();
        }
    }

    /// Runs a command and publishes its effects.
    fn change<R>(self, command: impl FnOnce(&mut FigureState, &mut OpenRun) -> R) -> R {
        let result = self.session.change(|run| command(&mut self.state.write_value(), run));
        self.button.set_if_changed(self.session.with_run(|run| self.state.read_value().button_state(run)));
        self.publish_pace();
        result
    }

    fn publish_pace(self) {
        let state = self.state.read_value();
        self.pace.set_if_changed(state.pacer().pace());
        self.is_over.set_if_changed(state.pacer().is_over());
    }
}

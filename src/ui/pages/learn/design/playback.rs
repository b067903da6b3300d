//! Plays a design's run on the stage from beat to beat, and stops at its end.

use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::pages::learn::lesson::free_play;
use crate::ui::pages::learn::lesson::player::LessonPlayer;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::Micros;
use conclave_learn::design::Trial;
use conclave_state::trial_pacer::TrialPacer;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Playback {
    player: LessonPlayer,
    /// The run on the stage.
    pub trial: Memo<Option<Trial>>,
    pub is_finished: Memo<bool>,
}

impl Playback {
    /// The run starts whenever it changes. While `is_playable` is false, it rests before its fault instead.
    pub fn new(player: LessonPlayer, trial: Memo<Option<Trial>>, is_playable: Memo<bool>) -> Playback {
        let session = player.session();
        // Until the stage has opened the latest run, its time is that of another.
        let opened = RwSignal::new(None::<Trial>);
        let is_open = Memo::new(move |_| is_playable.get() && *opened.read() == *trial.read());
        let is_finished = Memo::new(move |_| {
            is_open.get() && trial.read().as_ref().is_some_and(|trial| session.now().get() >= trial.end.at)
        });
        let playback = Playback { player, trial, is_finished };
        Effect::new(move |_| {
            let (latest, plays) = (trial.get(), is_playable.get());
            untrack(|| if plays { playback.start() } else { playback.rewind() });
            opened.set(latest.filter(|_| plays));
        });
        free_play::keep(player);
        Effect::new(move |_| {
            if let Some(mut pacer) = trial.read().as_ref().map(TrialPacer::new) {
                session.set_pacer(Box::new(move |run, frame| {
                    run.advance(pacer.advance(run.now(), frame.wall_time)).into()
                }));
            }
        });
        Effect::new(move |_| {
            if session.playing().get() && (!is_playable.get() || is_finished.get()) {
                session.set_playing(false);
            }
        });
        playback
    }

    pub fn now(self) -> Micros {
        self.player.session().now().get()
    }

    /// Plays the run, or returns to the faults that the user injected into it.
    fn start(self) {
        self.replay();
        free_play::restore(self.player);
    }

    pub fn replay(self) {
        self.rewind();
        if prefers_reduced_motion() {
            self.skip_to_end();
        } else {
            self.player.session().set_playing(true);
        }
    }

    fn rewind(self) {
        if let Some(trial) = self.trial.get_untracked() {
            self.player.open_directed(trial.recording, SeekTarget::At(trial.from));
            self.player.session().use_default_speed();
        }
    }

    pub fn show(self, at: Micros) {
        let session = self.player.session();
        session.set_playing(false);
        session.seek_bounded(SeekTarget::At(at));
    }

    pub fn skip_to_end(self) {
        if let Some(end) = self.trial.with_untracked(|trial| Some(trial.as_ref()?.end.at)) {
            self.show(end);
        }
    }
}

#[component]
pub fn PlaybackButton(playback: Playback) -> impl IntoView {
    let session = playback.player.session();
    let label = move || match (playback.is_finished.get(), session.playing().get()) {
        (true, _) => t!("design-replay"),
        (false, true) => t!("design-pause"),
        (false, false) => t!("design-play"),
    };
    let on_click = move |_| {
        if playback.is_finished.get() {
            playback.rewind();
        }
        session.set_playing(!session.playing().get());
    };
    view! { <button class="btn" data-act="Replay" on:click=on_click>{label}</button> }
}

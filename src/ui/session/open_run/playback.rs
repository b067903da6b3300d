//! Playback: playing, pausing, stepping and seeking.

use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::session::Session;
use crate::ui::session::frame_clock::FrameThrottle;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Changes, EventId, MILLISECOND, Micros};
use conclave_formats::Setup;
use conclave_render::story::{ElectionPacer, SPEEDS};
use conclave_text::messages::run_status;
use conclave_text::{describe_event, t};
use leptos::prelude::*;

impl Session {
    pub fn play(&self) {
        if !self.playing().get_untracked() {
            self.playing().set(true);
            let (numerator, denominator) = SPEEDS[self.speed().get_untracked()];
            self.announcer().announce(&t!("announce-playing", speed = run_status::speed(numerator, denominator)));
        }
    }

    pub fn pause(&self) {
        if self.playing().get_untracked() {
            self.playing().set(false);
            self.publish(Changes::default());
            self.announcer().announce(&t!("announce-paused", ms = self.now().get_untracked() / MILLISECOND));
        }
    }

    pub fn toggle_playback(&self) {
        if self.playing().get_untracked() { self.pause() } else { self.play() }
    }

    /// Advances the run by this much wall-clock time at the current speed. Only the frame loop calls this.
    pub fn advance(&self, wall_time: Micros) {
        let (numerator, denominator) = SPEEDS[self.speed().get_untracked()];
        let factor = self.fast_forward().get_untracked();
        let play = |player: &mut Player| {
            let paced = self.pacer().try_update_value(|pacer| {
                let pacer = pacer.as_mut().filter(|_| !self.is_speed_fixed().get_untracked())?;
                Some(pacer(player, wall_time, (numerator * factor, denominator)))
            });
            paced.flatten().unwrap_or_else(|| {
                let scale = |throttle: &mut FrameThrottle| throttle.scale(wall_time, numerator * factor, denominator);
                player.advance(self.throttle().try_update_value(scale).unwrap_or(0))
            })
        };
        self.hold().set_if_changed(None);
        let changes = self.player().try_update_value(play).unwrap_or_default();
        let hold = self.hold().get_untracked();
        if hold.is_some() {
            self.playing().set(false);
        }
        self.publish(changes);
        if hold.is_some() {
            let text = self.headline().with_untracked(|it| t!("announce-held", title = it.title, detail = it.details));
            self.announcer().announce(&text);
        }
    }

    pub fn step(&self) {
        self.playing().set(false);
        self.update_player(|player| {
            player.step();
        });
        self.announce_last_event();
    }

    pub fn step_back(&self) {
        self.playing().set(false);
        self.update_player(|player| {
            player.step_back();
        });
        self.announce_last_event();
    }

    /// Seeks to the next milestone (a key event, such as an election) that matches `milestone_filter`.
    pub fn next_milestone(&self) {
        self.seek_milestone(true);
    }

    pub fn previous_milestone(&self) {
        self.seek_milestone(false);
    }

    fn seek_milestone(self, forward: bool) {
        self.playing().set(false);
        self.spawn(async move { drop(seek_milestone(self, forward).await) });
    }

    pub fn seek(&self, to: Micros) {
        self.update_player(|player| {
            player.seek(to);
        });
    }

    /// Seeks to just after the given event and pauses playback.
    pub fn go_to_event(&self, event: EventId) {
        self.playing().set(false);
        self.update_player(|player| {
            player.seek_event(event);
        });
        self.announce_last_event();
    }

    pub fn seek_to_latest(&self) {
        let latest = self.latest_time().get_untracked();
        self.seek(latest);
        self.announcer().announce(t!("announce-live"));
    }

    /// Moves to time `to`, to keep in step with the other side of a comparison.
    pub fn sync_to(&self, to: Micros) {
        let now = self.now().get_untracked();
        if to > now {
            let changes = self.player().try_update_value(|player| player.advance(to - now)).unwrap_or_default();
            self.publish(changes);
        } else if to < now {
            self.seek(to);
        }
    }

    /// Plays at the constant speed `SPEEDS[index]`, during elections too.
    pub fn set_speed(&self, index: usize) {
        self.speed().set(index.min(SPEEDS.len() - 1));
        self.is_speed_fixed().set(true);
    }

    /// Plays at the speed that suits `setup`, and lets elections slow down.
    pub fn use_default_speed(&self, setup: &Setup) {
        self.speed().set(setup.default_speed());
        self.is_speed_fixed().set(false);
    }

    /// The index in `SPEEDS` of the explicitly chosen speed, if there is one.
    pub fn fixed_speed(&self) -> Option<usize> {
        self.is_speed_fixed().get_untracked().then(|| self.speed().get_untracked())
    }

    /// Slows playback of the current run during elections, unless the user fixed the speed. Keeps `is_slowed` true
    /// while playback is slowed. With `holds`, the user's own run also stops at its key moments.
    pub fn pace_elections(self, is_slowed: RwSignal<bool>, includes_first: bool, holds: bool) {
        let panel_ends = self.setup().with_untracked(Setup::panel_ends);
        let has_panels = !panel_ends.is_empty();
        let mut pacer = self.setup().with_untracked(|setup| ElectionPacer::new(&setup.scenario)).pausing_at(panel_ends);
        if includes_first {
            pacer = pacer.slowing_first_election();
        }
        self.pacer().set_value(Some(Box::new(move |player, wall_time, speed| {
            let (changes, hold) = match holds && (has_panels || self.is_own_run().get_value()) {
                true => pacer.advance_to_hold(player, wall_time, speed),
                false => (pacer.advance(player, wall_time, speed), None),
            };
            self.hold().set_if_changed(hold);
            is_slowed.set_if_changed(pacer.is_slowed());
            changes
        })));
    }

    /// Seeks to the moment shown when a run opens paused: shortly after the first election, or just before the first
    /// scripted fault if that is earlier.
    pub(super) fn seek_to_preview(&self) {
        let at = self.setup().with_untracked(Setup::preview_time);
        self.seek(at);
    }

    /// Announces the latest event. If its chunk fails to load, the announcement is silently skipped.
    fn announce_last_event(&self) {
        let session = *self;
        self.spawn(async move { drop(announce_last_event(session).await) });
    }
}

chunk! { controls:
    /// Seeks to the next or previous milestone (a key event, such as an election).
    fn seek_milestone(session: Session, forward: bool) -> () {
        let stop = session.milestone_filter().get_untracked();
        let mut found = false;
        session.update_player(|player| {
            found = match (stop, forward) {
                (Some(stop), true) => player.seek_next(stop),
                (Some(stop), false) => player.seek_previous(stop),
                (None, true) => player.next_milestone(),
                (None, false) => player.previous_milestone(),
            }
        });
        if found {
            session.announce_last_event();
        } else {
            session.show_notice(t!("notice-no-milestone").into());
        }
    }
}

chunk! { keeping:
    /// Announces the latest event to screen readers.
    fn announce_last_event(session: Session) -> () {
        session.with_sim(|sim| {
            let last = sim.history().events().rev().find(|event| event.starts_step);
            if let Some(event) = last {
                let line = describe_event(&session.words(), sim, event);
                session.announcer().announce(&t!("announce-event", ms = sim.now() / MILLISECOND, event = line.text));
            }
        });
    }
}

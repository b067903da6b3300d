//! The commands for playing, pacing, stepping and seeking.

use super::Session;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::reactive::render_effect;
use crate::ui::session::frame_clock::frame_tenth;
use conclave_engine::playback::{MilestoneFilter, SeekTarget};
use conclave_engine::sim::{EventId, Micros};
use conclave_state::open_run::{IdleSkipper, OpenRun, Pacer};
use leptos::prelude::*;

impl Session {
    pub fn play(&self) {
        self.change(OpenRun::play);
    }

    pub fn pause(&self) {
        self.change(OpenRun::pause);
    }

    pub fn toggle_playback(&self) {
        self.change(OpenRun::toggle_playback);
    }

    /// Plays or pauses without announcing it.
    pub fn set_playing(&self, is_playing: bool) {
        self.change(|run| run.set_playing(is_playing));
    }

    pub fn set_speed(&self, index: usize) {
        self.change(|run| run.set_speed(index));
    }

    pub fn set_nearest_speed(&self, ratio: (u64, u64)) {
        self.change(|run| run.set_nearest_speed(ratio));
    }

    pub fn use_default_speed(&self) {
        self.change(OpenRun::use_default_speed);
    }

    pub fn limit_speed(&self, fastest: usize) {
        self.change(|run| run.limit_speed(fastest));
    }

    pub fn step(&self) {
        if !self.try_whole_step(true) {
            self.change(OpenRun::step);
        }
    }

    pub fn step_back(&self) {
        if !self.try_whole_step(false) {
            self.change(OpenRun::step_back);
        }
    }

    pub fn go_to_event(&self, event: EventId) {
        self.change(|run| run.go_to_event(event));
    }

    pub fn seek(&self, to: Micros) {
        self.change(|run| run.seek(to));
    }

    pub fn seek_bounded(&self, at: SeekTarget) -> bool {
        self.change(|run| run.seek_bounded(at))
    }

    pub fn seek_to_latest(&self) {
        self.change(OpenRun::seek_to_latest);
    }

    pub fn set_milestone_filter(&self, filter: Option<MilestoneFilter>) {
        self.change(|run| run.set_milestone_filter(filter));
    }

    pub fn next_milestone(&self) {
        self.seek_milestone(true);
    }

    pub fn previous_milestone(&self) {
        self.seek_milestone(false);
    }

    fn seek_milestone(self, is_forward: bool) {
        self.set_playing(false);
        self.spawn(async move { drop(seek_milestone(self, is_forward).await) });
    }

    /// Plays a frame that lasts `wall_time`. Only the frame loop calls this.
    pub fn advance(&self, wall_time: Micros) {
        let mut pacer = self.state().pacer.get().and_then(|pacer| pacer.try_write_value());
        self.change(|run| run.advance(wall_time, frame_tenth(), pacer.as_deref_mut()));
    }

    /// Keeps this run in step with `other`, the other side of a comparison, until the current owner ends.
    pub fn follow(self, other: Session) {
        let catch_up = move || {
            // Each side follows the other, so the side that is publishing its own move gets an echo of it.
            let is_echo = self.state().run.try_borrow_mut().is_err();
            if !is_echo {
                let to = other.with_run(OpenRun::destination_time);
                self.change(|run| run.follow(to, frame_tenth()));
            }
        };
        other.subscribe(move |_, _| catch_up());
        // Long work publishes no changes until it ends.
        render_effect(move || {
            if other.work_progress().read().is_some() {
                untrack(catch_up);
            }
        });
    }

    /// Lets `pacer` decide how far each frame plays, until the current owner ends or another pacer is set.
    pub fn set_pacer(&self, pacer: Pacer) {
        self.state().pacer.set(Some(StoredValue::new_local(pacer)));
    }

    /// Sets a pacer that slows the current run's elections and, with `holds`, stops at its key moments.
    pub fn pace_elections(&self, includes_first: bool, holds: bool) {
        self.set_pacer(self.with_run(|run| run.election_pacer(includes_first, holds)));
    }

    /// Fast-forwards through idle time until the current owner ends. All `sessions` follow the first one's clock.
    pub fn skip_idle_time(sessions: Vec<Session>) {
        let (first, skipper) = (sessions[0], StoredValue::new(IdleSkipper::default()));
        render_effect(move || {
            first.panel_tick().track();
            Session::change_all(&sessions, |runs| skipper.write_value().look_ahead(runs));
        });
        render_effect(move || {
            // Return before tracking `now`, so that this effect does not run on normal frames.
            if first.fast_forward().get() == 1 {
                return;
            }
            first.now().track();
            first.playing().track();
            first.speed().track();
            first.change(|run| skipper.read_value().stop_if_due(run));
        });
        on_cleanup(move || first.change(OpenRun::stop_fast_forward));
    }
}

chunk! { controls:
    fn seek_milestone(session: Session, is_forward: bool) -> () {
        session.change(|run| run.seek_milestone(is_forward));
    }
}

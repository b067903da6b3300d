//! Playing, pausing and the playback speed.

use super::frame_throttle::BETWEEN_FRAMES;
use super::{Frame, OpenRun, PacedFrame, Pacer};
use conclave_engine::sim::{Changes, MILLISECOND, Micros, SECOND};
use conclave_formats::url::playback_parameters::nearest_speed;
use conclave_render::story::{SPEEDS, default_speed};
use conclave_text::messages::run_status;
use conclave_text::t;

impl OpenRun {
    pub fn is_playing(&self) -> bool {
        self.is_playing
    }

    /// Plays or pauses without announcing it.
    pub fn set_playing(&mut self, is_playing: bool) {
        self.is_playing = is_playing;
        self.step_mode.time_left = 0;
        self.update.sets_playing = true;
    }

    pub fn play(&mut self) {
        if !self.is_playing {
            self.set_playing(true);
            let (numerator, denominator) = SPEEDS[self.speed];
            self.announce(t!("announce-playing", speed = run_status::speed(numerator, denominator)));
        }
    }

    pub fn pause(&mut self) {
        if self.is_playing {
            self.set_playing(false);
            self.refresh(Changes::default());
            self.announce(t!("announce-paused", ms = self.now() / MILLISECOND));
        }
    }

    pub fn toggle_playback(&mut self) {
        if self.is_playing { self.pause() } else { self.play() }
    }

    /// Plays one frame, which lasts `wall_time` and falls in the given `tenth` of a second, counted from 1. The `pacer`
    /// decides how far it plays, unless the speed is fixed.
    pub fn advance(&mut self, wall_time: Micros, tenth: u64, pacer: Option<&mut Pacer>) {
        if self.work_progress().is_some() || self.play_steps(wall_time) {
            return;
        }
        let next_step = self.player.next_step();
        let (numerator, denominator) = SPEEDS[self.speed];
        let speed = (numerator * self.fast_forward, denominator);
        let played = match pacer {
            Some(pacer) if !self.is_speed_fixed => {
                pacer(&mut self.player, Frame { wall_time, speed, is_own_run: self.is_own_run })
            }
            _ => PacedFrame::from(self.player.advance(self.throttle.scale(wall_time, speed))),
        };
        if let Some((index, _)) = next_step.filter(|&(index, _)| self.player.played_actions() > index) {
            // The frame has run past steps that must be shown one by one.
            self.player.seek_action(index);
            return self.finish_jump();
        }
        self.hold = played.hold;
        self.is_slowed = played.is_slowed;
        if self.hold.is_some() {
            self.set_playing(false);
        }
        self.refresh_in_frame(played.changes, tenth);
        if self.hold.is_some() {
            self.announce(t!("announce-held", title = self.headline.title, detail = self.headline.details));
        }
    }

    /// Heads for time `to`, to keep in step with the other side of a comparison. Outside a frame, a long way is long work.
    pub fn follow(&mut self, to: Micros, tenth: u64) {
        if to == self.destination_time() {
            return;
        }
        if self.work_progress().is_some() || tenth == BETWEEN_FRAMES && to > self.now() + SECOND {
            self.seek(to);
            self.show_unfinished_work();
        } else {
            self.sync_to(to, tenth);
        }
    }

    /// Moves to time `to` as playback would. `tenth` is as for `advance`, or 0 between frames.
    pub fn sync_to(&mut self, to: Micros, tenth: u64) {
        let now = self.now();
        if to > now {
            let changes = self.player.advance(to - now);
            self.refresh_in_frame(changes, tenth);
        } else if to < now {
            self.seek(to);
        }
    }

    /// The playback speed, as an index into the `SPEEDS` table of simulated-to-real-time ratios.
    pub fn speed(&self) -> usize {
        self.speed
    }

    /// The speed, if the user, a link or an embedding page chose it.
    pub fn fixed_speed(&self) -> Option<usize> {
        self.is_speed_fixed.then_some(self.speed)
    }

    /// Plays at the constant speed `SPEEDS[index]`, during elections too.
    pub fn set_speed(&mut self, index: usize) {
        self.choose_speed(index.min(SPEEDS.len() - 1), true);
    }

    /// Fixes the speed that is closest to this ratio of simulated time to real time.
    pub fn set_nearest_speed(&mut self, ratio: (u64, u64)) {
        self.set_speed(nearest_speed(ratio, &SPEEDS));
    }

    /// Plays at the speed that suits the scenario, and lets elections slow down.
    pub fn use_default_speed(&mut self) {
        self.choose_speed(default_speed(&self.setup), false);
    }

    /// Slows down to `SPEEDS[fastest]` if playback is faster. An automatic speed stays automatic.
    pub fn limit_speed(&mut self, fastest: usize) {
        self.choose_speed(self.speed.min(fastest), self.is_speed_fixed);
    }

    fn choose_speed(&mut self, index: usize, is_fixed: bool) {
        self.speed = index;
        self.is_speed_fixed = is_fixed;
        self.update.sets_speed = true;
    }
}

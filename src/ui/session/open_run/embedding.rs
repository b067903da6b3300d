//! The operations that embeds need to tell an author's story.

use super::Pacer;
use crate::ui::session::Session;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::sim::{Changes, Micros};
use leptos::prelude::*;

impl Session {
    /// Lets `pacer` decide how far each frame plays, unless the speed is fixed.
    pub fn set_pacer(&self, pacer: Pacer) {
        self.pacer().set_value(Some(pacer));
    }

    /// Chooses whether an author's captions describe the run. If they do, there is no headline, elections aren't
    /// announced, and a violation doesn't pause playback.
    pub fn set_captioned(&self, is_captioned: bool) {
        if self.is_captioned().get_value() != is_captioned {
            self.is_captioned().set_value(is_captioned);
            self.publish(Changes::default());
        }
    }

    /// Starts the current scenario over at `at`, with the actions in `recording`. It still counts as the same run.
    pub fn restart_recording(&self, recording: Recording, at: Micros) {
        let Ok(mut player) = Player::new(recording) else { return };
        player.seek_bounded(SeekTarget::At(at));
        self.update_player(|old| *old = player);
    }
}

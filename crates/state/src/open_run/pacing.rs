//! Slow motion during elections, and holds: the key moments at which playback stops by itself.

use super::OpenRun;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::{Changes, Micros};
use conclave_render::story::{ElectionPacer, Hold};

/// Plays one frame, and decides how much simulated time passes in it.
pub type Pacer = Box<dyn FnMut(&mut Player, Frame) -> PacedFrame>;

/// The frame that a [`Pacer`] is asked to play.
#[derive(Clone, Copy)]
pub struct Frame {
    pub wall_time: Micros,
    /// The normal ratio of simulated time to real time.
    pub speed: (u32, u32),
    /// Whether the user has started or changed the run.
    pub is_own_run: bool,
}

/// The result of playing a frame.
pub struct PacedFrame {
    pub changes: Changes,
    pub hold: Option<Hold>,
    pub is_slowed: bool,
}

impl From<Changes> for PacedFrame {
    fn from(changes: Changes) -> PacedFrame {
        PacedFrame { changes, hold: None, is_slowed: false }
    }
}

impl OpenRun {
    /// The key moment at which playback has stopped by itself, if it is still there. An overdue write doesn't count,
    /// because the way on is to resume its leader.
    pub fn hold(&self) -> Option<Hold> {
        self.hold.filter(|&hold| hold != Hold::OverdueWrite)
    }

    /// Whether the latest frame ended in slow motion.
    pub fn is_slowed(&self) -> bool {
        self.is_slowed
    }

    /// Lets the run play as its author made it, without holds, until the user changes it.
    pub fn treat_as_shared(&mut self) {
        self.is_own_run = false;
    }

    /// A pacer that slows this run's elections. With `holds`, it also stops at the key moments of the user's own run,
    /// and after each panel of a paper figure.
    pub fn election_pacer(&self, includes_first: bool, holds: bool) -> Pacer {
        let panel_ends = self.setup.panel_ends();
        let has_panels = !panel_ends.is_empty();
        let mut pacer = ElectionPacer::new(&self.setup.scenario).pausing_at(panel_ends);
        if includes_first {
            pacer = pacer.slowing_first_election();
        }
        Box::new(move |player, frame| {
            let (changes, hold) = if holds && (has_panels || frame.is_own_run) {
                pacer.advance_to_hold(player, frame.wall_time, frame.speed)
            } else {
                (pacer.advance(player, frame.wall_time, frame.speed), None)
            };
            PacedFrame { changes, hold, is_slowed: pacer.is_slowed() }
        })
    }
}

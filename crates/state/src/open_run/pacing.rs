//! Slow motion during elections, and holds: the key moments at which playback stops by itself.

use super::OpenRun;
use conclave_engine::playback::player::Player;
use conclave_engine::sim::journal::Mark;
use conclave_engine::sim::{Changes, Micros, SECOND, Simulation};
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

/// After a failover gets a new row, slow motion is this many times slower for `READING_TIME`.
const READING_SLOWDOWN: u64 = 3;
const READING_TIME: Micros = 3 * SECOND;

/// The user's time to read the newest row of a failover, before the next one replaces it.
#[derive(Default)]
struct Reading {
    row: Option<Mark>,
    time_left: Micros,
}

impl Reading {
    fn continues(&mut self, sim: &dyn Simulation, wall_time: Micros) -> bool {
        let failover = sim.accounts().latest_failover().filter(|it| it.previous.is_some() && it.win.is_none());
        let row = failover.and_then(|it| it.detection.map(|detection| detection.mark).max(it.first_setback()));
        let is_new = std::mem::replace(&mut self.row, row) != row;
        self.time_left = if is_new { READING_TIME } else { self.time_left.saturating_sub(wall_time) };
        row.is_some() && self.time_left > 0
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

    /// A pacer that slows this run's elections. With `holds`, it also slows the user's writes, and stops at the key
    /// moments of the user's own run and after each panel of a paper figure.
    pub fn election_pacer(&self, includes_first: bool, holds: bool) -> Pacer {
        let panel_ends = self.setup.panel_ends();
        let has_panels = !panel_ends.is_empty();
        let mut pacer = ElectionPacer::new(&self.setup.scenario).pausing_at(panel_ends);
        if includes_first {
            pacer = pacer.slowing_first_election();
        }
        if holds {
            pacer = pacer.slowing_writes();
        }
        let mut reading = Reading::default();
        Box::new(move |player, frame| {
            let (changes, hold) = if holds && (has_panels || frame.is_own_run) {
                let is_reading = reading.continues(player.sim(), frame.wall_time) && pacer.is_slowed();
                let wall_time = if is_reading { frame.wall_time / READING_SLOWDOWN } else { frame.wall_time };
                pacer.advance_to_hold(player, wall_time, frame.speed)
            } else {
                (pacer.advance(player, frame.wall_time, frame.speed), None)
            };
            PacedFrame { changes, hold, is_slowed: pacer.is_slowed() }
        })
    }
}

//! The run that a page shows, and every change to it.
//!
//! A command changes the [`OpenRun`] at once. [`OpenRun::take_update`] then says what to redraw and what to tell the
//! user.

mod actions;
mod announcements;
mod branches;
mod candidates;
mod early_actions;
mod elections;
mod fast_forward;
mod frame_throttle;
mod gestures;
mod links;
mod mode_changes;
mod pacing;
mod playback;
mod saving;
mod seeking;
mod sliced_work;
mod source;
mod step_commands;
mod step_mode;
mod story;
mod text_edits;
mod undo_groups;
mod update;

pub use branches::RunSummary;
pub use fast_forward::IdleSkipper;
pub use gestures::GestureCheck;
pub use pacing::{Frame, PacedFrame, Pacer};
pub use text_edits::EditHistory;
pub use update::{Outcome, Refresh, Update};

use crate::selection::Selection;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{MilestoneFilter, Recording, SeekTarget};
use conclave_engine::scenarios::{Caption, Figure};
use conclave_engine::sim::{Changes, EventId, Micros, ProcessId, Simulation};
use conclave_formats::document::Source;
use conclave_formats::{FIGURE_8_OUTCOMES, Setup};
use conclave_render::story::{Hold, default_speed};
use conclave_text::headline::{Describe, Headline, headline};
use conclave_text::{Words, t};
use frame_throttle::FrameThrottle;
use sliced_work::LongWork;
use std::rc::Rc;
use step_mode::StepMode;
use undo_groups::UndoGroups;

pub struct OpenRun {
    player: Player,
    setup: Setup,
    /// The scenario file that the run came from, as the user wrote it.
    source: Option<Rc<Source>>,
    generation: u32,
    restart_count: u32,
    is_own_run: bool,
    prefers_settled_start: bool,
    is_playing: bool,
    speed: usize,
    is_speed_fixed: bool,
    fast_forward: u32,
    is_slowed: bool,
    hold: Option<Hold>,
    step_mode: StepMode,
    selected: Option<Selection>,
    milestone_filter: Option<MilestoneFilter>,
    is_captioned: bool,
    headline: Headline,
    /// Describes the run. Play replaces it with a function that answers each action.
    describe: Describe,
    edits: EditHistory,
    undo_groups: UndoGroups,
    /// Screen readers have already been told about the elections and new leaders before this event.
    announced_until: EventId,
    throttle: FrameThrottle,
    work: LongWork,
    update: Update,
}

impl OpenRun {
    /// Opens a run. If not `is_playing`, as with reduced motion, it opens paused at a representative moment.
    pub fn new(setup: Setup, is_playing: bool) -> OpenRun {
        let opens_paused = setup.is_paper_figure();
        let mut run = OpenRun {
            player: new_player(&setup),
            speed: default_speed(&setup),
            setup,
            source: None,
            generation: 0,
            restart_count: 0,
            is_own_run: false,
            prefers_settled_start: false,
            is_playing: is_playing && !opens_paused,
            is_speed_fixed: false,
            fast_forward: 1,
            is_slowed: false,
            hold: None,
            step_mode: StepMode::default(),
            selected: None,
            milestone_filter: None,
            is_captioned: false,
            headline: Headline::default(),
            describe: headline,
            edits: EditHistory::default(),
            undo_groups: UndoGroups::default(),
            announced_until: 0,
            throttle: FrameThrottle::default(),
            work: LongWork::default(),
            update: Update::default(),
        };
        if is_playing || opens_paused {
            run.refresh(Changes::all());
        } else {
            run.seek(run.setup.preview_time());
        }
        run
    }

    pub fn player(&self) -> &Player {
        &self.player
    }

    pub fn sim(&self) -> &dyn Simulation {
        self.player.sim()
    }

    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The scenario and the user's actions, which together reproduce the run exactly.
    pub fn recording(&self) -> &Recording {
        self.player.recording()
    }

    pub fn words(&self) -> Words {
        Words::for_scenario(&self.setup.scenario)
    }

    /// The number of times that the run has been replaced.
    pub fn generation(&self) -> u32 {
        self.generation
    }

    /// The number of times that the run has started over with [`Self::restart_recording`].
    pub fn restart_count(&self) -> u32 {
        self.restart_count
    }

    pub fn selected(&self) -> Option<Selection> {
        self.selected
    }

    pub fn select(&mut self, selection: Option<Selection>) {
        self.selected = selection;
    }

    /// The leader with the highest term, if any.
    pub fn leader(&self) -> Option<ProcessId> {
        self.sim().leader()
    }

    /// The target of the action buttons: the selected process, or else the leader.
    pub fn target(&self) -> Option<ProcessId> {
        match self.selected {
            Some(Selection::Process(process)) if process != ProcessId::Store => Some(process),
            _ => self.leader(),
        }
    }

    /// Starts a new run. It keeps the speed if its algorithm and preset are the same.
    pub fn start_run(&mut self, mut setup: Setup) {
        setup.scenario = self.retime_waits(setup.scenario);
        let resets_speed = self.setup.algorithm() != setup.algorithm()
            || self.setup.scenario.preset != setup.scenario.preset
            || setup.is_paper_figure();
        if setup.is_paper_figure() {
            self.set_playing(false);
        }
        // Outcome (e) of Figure 8 shares its first three panels with outcome (d).
        let fork = setup.figure_8_fork().filter(|_| setup.builtin == Some(FIGURE_8_OUTCOMES[1]));
        self.replace_run(new_player(&setup), setup);
        if resets_speed {
            self.use_default_speed();
        }
        if let Some(fork) = fork {
            self.seek(fork);
        }
    }

    /// Restarts the run from the same scenario and seed, without the user's actions.
    pub fn reset(&mut self) {
        self.start_own_run(self.setup.clone());
        self.announce(t!("announce-new-run").into());
    }

    /// Replaces the run with a variant of it, and seeks to the time `from`.
    pub fn replay_variant(&mut self, recording: Recording, from: Micros) {
        let setup = Setup { scenario: recording.scenario.clone(), builtin: self.setup.builtin };
        let Ok(player) = Player::new(recording) else { return };
        let source = self.source.take();
        self.replace_run(player, setup);
        self.source = source;
        self.seek(from);
    }

    /// Starts the current scenario over at `at`, with the actions in `recording`. It still counts as the same run.
    pub fn restart_recording(&mut self, recording: Recording, at: Micros) {
        let Ok(player) = Player::new(recording) else { return };
        self.player = player;
        self.restart_count += 1;
        self.player.seek_bounded(SeekTarget::At(at));
        self.finish_jump();
    }

    /// Replaces the scenario's captions and figure. They don't affect the simulation, so the run stays where it is.
    pub fn set_figure(&mut self, captions: Vec<Caption>, figure: Option<Figure>) {
        self.player.set_figure(captions, figure);
        self.setup = Setup::from_scenario(self.recording().scenario.clone());
        self.update.sets_setup = true;
    }

    fn replace_run(&mut self, player: Player, setup: Setup) {
        self.keep_source_for(&setup.scenario);
        self.player = player;
        self.step_mode.is_on |= self.is_at_steps();
        self.setup = setup;
        self.generation += 1;
        self.is_own_run = true;
        self.announced_until = 0;
        self.selected = None;
        self.update.sets_setup = true;
        self.update.replaces_run = true;
        self.finish_jump();
    }
}

/// Creates a player. Setups from the app's own controls are always valid, but this falls back to the default just in
/// case.
fn new_player(setup: &Setup) -> Player {
    let fallback = || Player::new(Setup::default_for(setup.algorithm()).recording());
    let Ok(player) = Player::new(setup.recording()).or_else(|_| fallback()) else {
        panic!("the default setup is invalid")
    };
    player
}

//! The session's signals. Only this file can write to them.

use super::Session;
use conclave_engine::playback::Percent;
use conclave_engine::sim::{Fault, Micros};
use conclave_formats::Setup;
use conclave_render::story::Hold;
use conclave_state::open_run::{OpenRun, Refresh, Update};
use conclave_state::selection::Selection;
use conclave_text::headline::Headline;
use leptos::prelude::*;

struct Published<T> {
    reader: ReadSignal<T>,
    writer: ArcWriteSignal<T>,
}

impl<T: Send + Sync + 'static> Published<T> {
    fn new(value: T) -> Published<T> {
        let (reader, writer) = arc_signal(value);
        Published { reader: reader.into(), writer }
    }

    fn set(&self, value: T) {
        self.writer.set(value);
    }

    fn set_if_changed(&self, value: T)
    where
        T: PartialEq,
    {
        if self.reader.with_untracked(|old| *old != value) {
            self.set(value);
        }
    }
}

pub struct Signals {
    setup: Published<Setup>,
    generation: Published<u32>,
    playing: Published<bool>,
    hold: Published<Option<Hold>>,
    stepping: Published<bool>,
    steps_offered: Published<bool>,
    speed: Published<usize>,
    is_speed_fixed: Published<bool>,
    is_slowed: Published<bool>,
    fast_forward: Published<u32>,
    work_progress: Published<Option<Percent>>,
    selected: Published<Option<Selection>>,
    now: Published<Micros>,
    coarse_now: Published<Micros>,
    panel_tick: Published<Micros>,
    latest_time: Published<Micros>,
    headline: Published<Headline>,
    undoable_action: Published<Option<Fault>>,
    can_undo_edit: Published<bool>,
    can_redo: Published<bool>,
    notice: Published<Option<String>>,
}

impl Signals {
    pub fn new(run: &OpenRun) -> Signals {
        Signals {
            setup: Published::new(run.setup().clone()),
            generation: Published::new(0),
            playing: Published::new(run.is_playing()),
            hold: Published::new(None),
            stepping: Published::new(false),
            steps_offered: Published::new(false),
            speed: Published::new(run.speed()),
            is_speed_fixed: Published::new(false),
            is_slowed: Published::new(false),
            fast_forward: Published::new(1),
            work_progress: Published::new(None),
            selected: Published::new(None),
            now: Published::new(0),
            coarse_now: Published::new(0),
            panel_tick: Published::new(0),
            latest_time: Published::new(0),
            headline: Published::new(Headline::default()),
            undoable_action: Published::new(None),
            can_undo_edit: Published::new(false),
            can_redo: Published::new(false),
            notice: Published::new(None),
        }
    }

    /// Updates the signals that are never throttled.
    pub fn publish_playback(&self, run: &OpenRun, update: &Update) {
        self.hold.set_if_changed(run.hold());
        self.stepping.set_if_changed(run.is_stepping());
        self.steps_offered.set_if_changed(run.offers_steps());
        self.is_slowed.set_if_changed(run.is_slowed());
        self.fast_forward.set_if_changed(run.fast_forward());
        self.work_progress.set_if_changed(run.work_progress());
        if update.sets_playing {
            self.playing.set(run.is_playing());
        }
        if update.sets_speed {
            self.speed.set(run.speed());
            self.is_speed_fixed.set(run.fixed_speed().is_some());
        }
        if update.replaces_run {
            self.selected.set(run.selected());
        } else {
            self.selected.set_if_changed(run.selected());
        }
        if update.sets_setup {
            self.setup.set(run.setup().clone());
        }
        self.generation.set_if_changed(run.generation());
        self.now.set_if_changed(run.now());
    }

    /// Updates the throttled signals that are due.
    pub fn publish_panels(&self, run: &OpenRun, update: &Update) {
        if update.refresh == Refresh::All {
            self.headline.set_if_changed(run.headline().clone());
            self.latest_time.set_if_changed(run.latest_time());
            self.undoable_action.set_if_changed(run.player().last_action().cloned());
            self.panel_tick.set(run.now());
        }
        if update.refresh == Refresh::All || update.sets_setup {
            self.can_undo_edit.set_if_changed(run.can_undo_edit());
            self.can_redo.set_if_changed(run.player().can_redo() || run.can_redo_edit());
        }
        if update.refresh >= Refresh::Readouts {
            self.coarse_now.set_if_changed(run.now());
        }
    }
}

impl Session {
    pub fn setup(self) -> ReadSignal<Setup> {
        self.state().signals.setup.reader
    }

    /// Incremented whenever the run is replaced.
    pub fn generation(self) -> ReadSignal<u32> {
        self.state().signals.generation.reader
    }

    pub fn playing(self) -> ReadSignal<bool> {
        self.state().signals.playing.reader
    }

    /// The key moment at which playback has stopped by itself, if it is still there.
    pub fn hold(self) -> ReadSignal<Option<Hold>> {
        self.state().signals.hold.reader
    }

    /// Whether the user is going step by step, or playback is showing such steps.
    pub fn stepping(self) -> ReadSignal<bool> {
        self.state().signals.stepping.reader
    }

    pub fn steps_offered(self) -> ReadSignal<bool> {
        self.state().signals.steps_offered.reader
    }

    /// The playback speed, as an index into the `SPEEDS` table of simulated-to-real-time ratios.
    pub fn speed(self) -> ReadSignal<usize> {
        self.state().signals.speed.reader
    }

    /// Whether the user, a link or an embedding page chose the speed. Elections are not slowed then.
    pub fn is_speed_fixed(self) -> ReadSignal<bool> {
        self.state().signals.is_speed_fixed.reader
    }

    /// Whether the latest frame ended in slow motion.
    pub fn is_slowed(self) -> ReadSignal<bool> {
        self.state().signals.is_slowed.reader
    }

    /// A multiplier on the playback speed, raised to skip the idle time after an action.
    pub fn fast_forward(self) -> ReadSignal<u32> {
        self.state().signals.fast_forward.reader
    }

    /// How far unfinished long work has come.
    pub fn work_progress(self) -> ReadSignal<Option<Percent>> {
        self.state().signals.work_progress.reader
    }

    pub fn selected(self) -> ReadSignal<Option<Selection>> {
        self.state().signals.selected.reader
    }

    /// The simulated time, updated on every frame during playback.
    pub fn now(self) -> ReadSignal<Micros> {
        self.state().signals.now.reader
    }

    /// The simulated time, updated ten times a second for the timeline and the clock.
    pub fn coarse_now(self) -> ReadSignal<Micros> {
        self.state().signals.coarse_now.reader
    }

    /// The simulated time, updated for panels twice a second and after important changes.
    pub fn panel_tick(self) -> ReadSignal<Micros> {
        self.state().signals.panel_tick.reader
    }

    /// The furthest simulated time that playback has reached.
    pub fn latest_time(self) -> ReadSignal<Micros> {
        self.state().signals.latest_time.reader
    }

    pub fn headline(self) -> ReadSignal<Headline> {
        self.state().signals.headline.reader
    }

    /// The user's latest action.
    pub fn undoable_action(self) -> ReadSignal<Option<Fault>> {
        self.state().signals.undoable_action.reader
    }

    /// Whether undo would take back an edit of the scenario text rather than an action.
    pub fn can_undo_edit(self) -> ReadSignal<bool> {
        self.state().signals.can_undo_edit.reader
    }

    /// Whether there is an undone action or text edit.
    pub fn can_redo(self) -> ReadSignal<bool> {
        self.state().signals.can_redo.reader
    }

    /// The temporary message that is shown to the user, if any.
    pub fn notice(self) -> ReadSignal<Option<String>> {
        self.state().signals.notice.reader
    }

    /// Shows a temporary message and announces it to screen readers.
    pub fn show_notice(&self, text: String) {
        self.announcer().announce(&text);
        self.state().signals.notice.set(Some(text));
    }

    pub fn dismiss_notice(&self) {
        self.state().signals.notice.set(None);
    }
}

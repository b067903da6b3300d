//! Owns the current run and every operation on it. This is the only module that uses the `Player`.
//!
//! Components copy the `Session` handle, read its signals and call its methods.

mod embedding;
mod playback;
mod runs;
pub mod story;

pub use runs::{RunSummary, SavedRun, SavedSession};

use super::announcer::Announcer;
use super::frame_clock::{FrameThrottle, Refresh};
use super::selection::Selection;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::browser::scope::Scope;
use conclave_engine::playback::player::Player;
use conclave_engine::playback::{Milestone, MilestoneFilter, Recording};
use conclave_engine::sim::{Changes, EventId, Fault, Micros, ProcessId, Simulation, Target};
use conclave_formats::Setup;
use conclave_render::story::Hold;
use conclave_render::timeline::TimelineScene;
use conclave_render::timeline::layout::TimelineLayout;
use conclave_text::headline::{Headline, Severity, headline};
use conclave_text::messages::run_status;
use conclave_text::{Words, describe_fault, t, with_names};
use leptos::prelude::*;

/// A callback that replaces the default undo or redo, to swap the whole run after a scenario text edit.
type UndoHook = fn(Session);

/// Called after every update with the simulation and what changed.
type Subscriber = Box<dyn Fn(&dyn Simulation, Changes)>;

/// A function that advances playback by one frame and may slow it down. It receives the frame's real duration and the
/// normal speed as (numerator, denominator).
type Pacer = Box<dyn FnMut(&mut Player, Micros, (u32, u32)) -> Changes>;

/// A handle to the current run, which is valid as long as the owner that created it.
#[derive(Clone, Copy)]
pub struct Session(StoredValue<SessionState, LocalStorage>);

struct SessionState {
    scope: Scope,
    player: StoredValue<Player, LocalStorage>,
    subscribers: StoredValue<Vec<Subscriber>, LocalStorage>,
    announced_until: StoredValue<EventId>,
    throttle: StoredValue<FrameThrottle, LocalStorage>,
    pacer: StoredValue<Option<Pacer>, LocalStorage>,
    is_captioned: StoredValue<bool>,
    is_own_run: StoredValue<bool>,
    hold: RwSignal<Option<Hold>>,
    announcer: Announcer,
    setup: RwSignal<Setup>,
    playing: RwSignal<bool>,
    now: RwSignal<Micros>,
    coarse_now: RwSignal<Micros>,
    panel_tick: RwSignal<Micros>,
    generation: RwSignal<u32>,
    latest_time: RwSignal<Micros>,
    speed: RwSignal<usize>,
    is_speed_fixed: RwSignal<bool>,
    fast_forward: RwSignal<u32>,
    selected: RwSignal<Option<Selection>>,
    milestone_filter: RwSignal<Option<MilestoneFilter>>,
    is_proposing: RwSignal<bool>,
    headline: RwSignal<Headline>,
    undoable_action: RwSignal<Option<Fault>>,
    can_redo: RwSignal<bool>,
    undo_hooks: RwSignal<[Option<UndoHook>; 2]>,
    notice: RwSignal<Option<String>>,
}

impl Session {
    pub(super) fn player(self) -> StoredValue<Player, LocalStorage> {
        self.0.with_value(|state| state.player)
    }

    pub(super) fn subscribers(self) -> StoredValue<Vec<Subscriber>, LocalStorage> {
        self.0.with_value(|state| state.subscribers)
    }

    /// Screen readers have already been told about the elections and new leaders before this event.
    pub(super) fn announced_until(self) -> StoredValue<EventId> {
        self.0.with_value(|state| state.announced_until)
    }

    pub(super) fn throttle(self) -> StoredValue<FrameThrottle, LocalStorage> {
        self.0.with_value(|state| state.throttle)
    }

    /// Slows playback during elections. `None` on pages that play at a constant speed.
    pub(super) fn pacer(self) -> StoredValue<Option<Pacer>, LocalStorage> {
        self.0.with_value(|state| state.pacer)
    }

    /// See `set_captioned`.
    pub(super) fn is_captioned(self) -> StoredValue<bool> {
        self.0.with_value(|state| state.is_captioned)
    }

    /// Whether the user has started or changed this run. Only then does Play stop at its key moments, so that a link plays
    /// as its author made it.
    pub fn is_own_run(self) -> StoredValue<bool> {
        self.0.with_value(|state| state.is_own_run)
    }

    /// The key moment at which playback has stopped by itself, if it is still there.
    pub fn hold(self) -> RwSignal<Option<Hold>> {
        self.0.with_value(|state| state.hold)
    }

    pub fn announcer(self) -> Announcer {
        self.0.with_value(|state| state.announcer)
    }

    pub fn setup(self) -> RwSignal<Setup> {
        self.0.with_value(|state| state.setup)
    }

    pub fn playing(self) -> RwSignal<bool> {
        self.0.with_value(|state| state.playing)
    }

    /// The simulated time, updated on every frame during playback.
    pub fn now(self) -> RwSignal<Micros> {
        self.0.with_value(|state| state.now)
    }

    /// The simulated time, updated ten times a second for the timeline and the clock.
    pub fn coarse_now(self) -> RwSignal<Micros> {
        self.0.with_value(|state| state.coarse_now)
    }

    /// The simulated time, updated for panels twice a second and after important changes.
    pub fn panel_tick(self) -> RwSignal<Micros> {
        self.0.with_value(|state| state.panel_tick)
    }

    /// Incremented whenever the run is replaced.
    pub fn generation(self) -> RwSignal<u32> {
        self.0.with_value(|state| state.generation)
    }

    /// The furthest simulated time that playback has reached.
    pub fn latest_time(self) -> RwSignal<Micros> {
        self.0.with_value(|state| state.latest_time)
    }

    /// The playback speed, as an index into the `SPEEDS` table of simulated-to-real-time ratios.
    pub fn speed(self) -> RwSignal<usize> {
        self.0.with_value(|state| state.speed)
    }

    /// Whether the speed was chosen explicitly, by the user, a link or an embedding page. Elections are not slowed then.
    pub fn is_speed_fixed(self) -> RwSignal<bool> {
        self.0.with_value(|state| state.is_speed_fixed)
    }

    /// A multiplier on the playback speed, raised to skip the idle time after an action.
    pub fn fast_forward(self) -> RwSignal<u32> {
        self.0.with_value(|state| state.fast_forward)
    }

    pub fn selected(self) -> RwSignal<Option<Selection>> {
        self.0.with_value(|state| state.selected)
    }

    /// Which milestones (key events, such as elections) the previous and next buttons stop at. `None` means all of
    /// them.
    pub fn milestone_filter(self) -> RwSignal<Option<MilestoneFilter>> {
        self.0.with_value(|state| state.milestone_filter)
    }

    /// Whether the user is being asked for a value to propose, in single-decree Paxos.
    pub fn is_proposing(self) -> RwSignal<bool> {
        self.0.with_value(|state| state.is_proposing)
    }

    pub fn headline(self) -> RwSignal<Headline> {
        self.0.with_value(|state| state.headline)
    }

    /// The action that undo would remove.
    pub fn undoable_action(self) -> RwSignal<Option<Fault>> {
        self.0.with_value(|state| state.undoable_action)
    }

    pub fn can_redo(self) -> RwSignal<bool> {
        self.0.with_value(|state| state.can_redo)
    }

    /// Callbacks that replace the default undo and redo, in that order. They are set when the latest change was an edit
    /// of the scenario text rather than an action.
    pub fn undo_hooks(self) -> RwSignal<[Option<UndoHook>; 2]> {
        self.0.with_value(|state| state.undo_hooks)
    }

    /// The notification currently shown to the user, if any. It disappears automatically.
    pub fn notice(self) -> RwSignal<Option<String>> {
        self.0.with_value(|state| state.notice)
    }

    /// The scope for work that lasts as long as the session.
    pub fn scope(self) -> Scope {
        self.0.with_value(|state| state.scope)
    }

    /// Starts a task that ends with the session, so that a command outlasts the menu or button that gave it.
    pub fn spawn(self, task: impl Future<Output = ()> + 'static) {
        self.scope().spawn(task);
    }

    /// Starts a session. If not `playing`, as with reduced motion, it opens paused at a representative moment.
    pub fn new(setup: Setup, playing: bool) -> Session {
        let (player, opens_paused) = (new_player(&setup), setup.is_paper_figure());
        let state = StoredValue::new_local(SessionState {
            scope: Scope::current(),
            player: StoredValue::new_local(player),
            subscribers: StoredValue::new_local(Vec::new()),
            announced_until: StoredValue::new(0),
            throttle: StoredValue::new_local(FrameThrottle::default()),
            pacer: StoredValue::new_local(None),
            is_captioned: StoredValue::new(false),
            is_own_run: StoredValue::new(false),
            hold: RwSignal::new(None),
            announcer: Announcer::new(),
            speed: RwSignal::new(setup.default_speed()),
            is_speed_fixed: RwSignal::new(false),
            setup: RwSignal::new(setup),
            playing: RwSignal::new(playing && !opens_paused),
            now: RwSignal::new(0),
            coarse_now: RwSignal::new(0),
            panel_tick: RwSignal::new(0),
            generation: RwSignal::new(0),
            latest_time: RwSignal::new(0),
            fast_forward: RwSignal::new(1),
            selected: RwSignal::new(None),
            milestone_filter: RwSignal::new(None),
            is_proposing: RwSignal::new(false),
            headline: RwSignal::new(Headline::default()),
            undoable_action: RwSignal::new(None),
            can_redo: RwSignal::new(false),
            undo_hooks: RwSignal::new([None; 2]),
            notice: RwSignal::new(None),
        });
        let session = Session(state);

        if playing || opens_paused {
            session.publish(Changes::all());
        } else {
            session.seek_to_preview();
        }
        session
    }

    /// Reads the simulation without subscribing to changes.
    pub fn with_sim<R>(&self, f: impl FnOnce(&dyn Simulation) -> R) -> R {
        self.player().with_value(|player| f(player.sim()))
    }

    /// Reads the simulation and subscribes the caller to `panel_tick`.
    pub fn with_sim_tracked<R>(&self, f: impl FnOnce(&dyn Simulation) -> R) -> R {
        self.panel_tick().track();
        self.with_sim(f)
    }

    pub fn words(&self) -> Words {
        self.setup().with_untracked(|setup| Words::for_scenario(&setup.scenario))
    }

    /// False in single-decree Paxos. Subscribes the caller to changes of the setup.
    pub fn elects_leader(&self) -> bool {
        self.setup().with(|setup| !setup.scenario.is_single_decree())
    }

    /// `text` with the run's own names in place of N1, S1 and so on.
    pub fn with_names(&self, text: String) -> String {
        self.with_sim(|sim| with_names(sim, text))
    }

    /// Whether the run uses a custom algorithm. Subscribes the caller to changes of the setup.
    pub fn has_code(&self) -> bool {
        self.setup().with(|setup| setup.algorithm().code().is_some())
    }

    /// Calls `f` with the data needed to draw the timeline in the layout `frame`.
    pub fn with_timeline_scene<R>(&self, frame: &TimelineLayout, f: impl FnOnce(&TimelineScene<'_>) -> R) -> R {
        let (words, selected) = (self.words(), self.target());
        self.player().with_value(|player| {
            let (sim, now) = (player.sim(), player.now());
            let (index, marks) = (player.timeline(), player.milestones());
            f(&TimelineScene {
                words: &words,
                sim,
                index,
                milestones: marks,
                layout: frame,
                now,
                latest: player.furthest_time().max(now),
                selected,
            })
        })
    }

    pub fn has_client_requests(&self) -> bool {
        self.player().with_value(|player| player.timeline().clients.count() > 0)
    }

    /// Calls `subscriber` after every update, and once now with everything marked as changed.
    pub fn subscribe(&self, subscriber: impl Fn(&dyn Simulation, Changes) + 'static) {
        self.with_sim(|sim| subscriber(sim, Changes::all()));
        self.subscribers().update_value(|subscribers| subscribers.push(Box::new(subscriber)));
    }

    /// The leader with the highest term, if any.
    pub fn leader(&self) -> Option<ProcessId> {
        self.with_sim(|sim| sim.kernel().resolve(Target::Leader))
    }

    /// The target of the action buttons: the selected process, or else the leader.
    pub fn target(&self) -> Option<ProcessId> {
        match self.selected().get_untracked() {
            Some(Selection::Process(process)) if process != ProcessId::Store => Some(process),
            _ => self.leader(),
        }
    }

    /// Whether the recording has user actions after the current moment.
    pub fn has_future_actions(&self) -> bool {
        self.player().with_value(Player::has_pending_actions)
    }

    pub fn is_live(&self) -> bool {
        self.now().get_untracked() >= self.latest_time().get_untracked()
    }

    /// Applies a user action now. Acting in the past starts a new branch.
    pub fn apply_action(&self, fault: Fault) {
        let words = self.words();
        let announcement = self.with_sim(|sim| {
            let target = fault.target().and_then(|target| sim.kernel().resolve(target)).map(Target::Process);
            t!("announce-user-action", action = describe_fault(&words, sim, &fault, target))
        });
        self.rewind_announcements();
        let outcome = self.player().try_update_value(|player| player.apply_action(fault));
        if outcome.is_some_and(|outcome| outcome.rejection.is_none()) {
            self.is_own_run().set_value(true);
            // The user didn't pause the run, so acting on it continues it.
            if self.hold().get_untracked().is_some() {
                self.hold().set(None);
                self.playing().set(true);
            }
        }
        self.publish(Changes::all());
        let Some(outcome) = outcome else { return };
        match outcome.rejection {
            Some(reason) => self.show_notice(t!("notice-no-effect", reason = words.name("reason", reason.0))),
            None => self.announcer().announce(&announcement),
        }
        if outcome.previous_branch.is_some() {
            // Name the branch that was just left.
            let name = self
                .player()
                .with_value(|player| player.branches().last().map(|fork| run_status::run_name(&fork.name, fork.number)))
                .unwrap_or_default();
            self.show_notice(t!("notice-run-branched", name));
        }
    }

    pub fn undo(&self) {
        if let [Some(hook), _] = self.undo_hooks().get_untracked() {
            return hook(*self);
        }
        if self.undoable_action().get_untracked().is_none() {
            return;
        }
        self.update_player(|player| {
            player.undo();
        });
        self.rewind_announcements();
        self.announcer().announce(t!("announce-undone"));
    }

    pub fn redo(&self) {
        if let [_, Some(hook)] = self.undo_hooks().get_untracked() {
            return hook(*self);
        }
        if !self.can_redo().get_untracked() {
            return;
        }
        self.update_player(|player| {
            player.redo();
        });
        self.rewind_announcements();
        self.announcer().announce(t!("announce-redone"));
    }

    /// Shows a temporary message and announces it to screen readers.
    pub fn show_notice(&self, text: String) {
        self.announcer().announce(&text);
        self.notice().set(Some(text));
    }

    pub fn select(&self, selection: Option<Selection>) {
        self.selected().set_if_changed(selection);
    }

    pub fn start_run(&self, setup: Setup) {
        let reset_speed = self
            .setup()
            .with_untracked(|old| old.algorithm() != setup.algorithm() || old.scenario.preset != setup.scenario.preset);
        if reset_speed || setup.is_paper_figure() {
            self.use_default_speed(&setup);
        }
        if setup.is_paper_figure() {
            self.playing().set(false);
        }
        self.replace_run(new_player(&setup), setup);
    }

    pub(super) fn replace_run(&self, player: Player, setup: Setup) {
        self.player().set_value(player);
        self.is_own_run().set_value(true);
        self.hold().set_if_changed(None);
        self.announced_until().set_value(0);
        self.selected().set(None);
        self.setup().set(setup);
        self.generation().update(|generation| *generation += 1);
        self.publish(Changes::all());
    }

    /// Replaces the run with a variant of it, and seeks to the time `from`.
    pub fn replay_variant(&self, recording: Recording, from: Micros) {
        let builtin = self.setup().with_untracked(|setup| setup.builtin);
        let setup = Setup { scenario: recording.scenario.clone(), builtin };
        let Ok(player) = Player::new(recording) else { return };
        self.replace_run(player, setup);
        self.seek(from);
    }

    /// Restarts the run from the same scenario and seed, without the user's actions.
    pub fn reset(&self) {
        self.start_run(self.setup().get_untracked());
        self.announcer().announce(t!("announce-new-run"));
    }

    pub(super) fn update_player(&self, f: impl FnOnce(&mut Player)) {
        self.hold().set_if_changed(None);
        self.player().update_value(f);
        self.publish(Changes::all());
    }

    /// Notifies subscribers and updates the signals that are due.
    fn publish(&self, changes: Changes) {
        self.player().with_value(|player| {
            let sim = player.sim();
            self.now().set_if_changed(sim.now());
            self.subscribers()
                .with_value(|subscribers| subscribers.iter().for_each(|subscriber| subscriber(sim, changes)));
            if changes.steps > 0 || changes.role_states {
                self.announce_milestones(player);
            }
            let urgent = changes.role_states || changes.verdicts || !self.playing().get_untracked();
            let refresh =
                self.throttle().try_update_value(|throttle| throttle.next_refresh(urgent)).unwrap_or(Refresh::All);
            if refresh == Refresh::All {
                self.update_panels(player);
            }
            if refresh >= Refresh::Readouts {
                self.coarse_now().set_if_changed(sim.now());
            }
        });
    }

    fn update_panels(&self, player: &Player) {
        let sim = player.sim();
        let before = self.headline().with_untracked(|before| before.severity);
        let next = if self.is_captioned().get_value() { Headline::default() } else { headline(&self.words(), sim) };
        if next.severity > before {
            self.announcer().alert(&t!("announce-warning", title = next.title, detail = next.details));
            if next.severity == Severity::Violation {
                self.playing().set(false);
            }
        }
        self.headline().set_if_changed(next);
        self.latest_time().set_if_changed(player.furthest_time().max(sim.now()));
        self.undoable_action().set_if_changed(player.last_action().cloned());
        self.can_redo().set_if_changed(player.can_redo());
        self.panel_tick().set(sim.now());
    }

    /// Announces each new election and leader to screen readers once.
    fn announce_milestones(&self, player: &Player) {
        let (announced_until, events) = (self.announced_until().get_value(), player.sim().event_count());
        if events <= announced_until {
            return;
        }
        self.announced_until().set_value(events);
        if self.is_captioned().get_value() {
            return;
        }
        let marks = player.milestones();
        let range = marks.partition_point(|mark| mark.event < announced_until)
            ..marks.partition_point(|mark| mark.event < events);
        let unannounced: &[Milestone] = marks.get(range).unwrap_or_default();
        self.announcer().announce_milestones(&self.words(), player.sim(), unannounced);
    }

    /// Lets screen readers be told again about events after the current one, because the run diverges here.
    fn rewind_announcements(&self) {
        let events = self.with_sim(|sim| sim.event_count());
        self.announced_until().update_value(|announced_until| *announced_until = events.min(*announced_until));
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

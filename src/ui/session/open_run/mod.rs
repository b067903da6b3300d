//! The reactive handle to the open run. Components copy a `Session`, read its signals and call its commands.
//!
//! `conclave_state::open_run` makes the decisions, and documents the commands that are only passed on here.

mod commands;
mod gestures;
mod playback;
mod queries;
mod signals;
mod sliced_work;
mod steps;
pub mod story;

use super::announcer::Announcer;
use crate::ui::browser::loading::chunk_macro::chunk;
use crate::ui::browser::scope::Scope;
use crate::ui::browser::timers::Timer;
use crate::ui::widgets::alert_bar::Alerts;
use conclave_engine::sim::{Changes, Simulation};
use conclave_formats::Setup;
use conclave_state::open_run::{OpenRun, Outcome, Pacer};
use gestures::GestureState;
use leptos::prelude::*;
use signals::Signals;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

type Subscriber = Box<dyn Fn(&dyn Simulation, Changes)>;

/// A handle to the open run, which is valid as long as the owner that created it.
#[derive(Clone, Copy)]
pub struct Session(StoredValue<Rc<SessionState>, LocalStorage>);

pub(super) struct SessionState {
    run: RefCell<OpenRun>,
    signals: Signals,
    scope: Scope,
    announcer: Announcer,
    /// The subscribers and the pacer belong to the owners that installed them, and are disposed with those.
    subscribers: RefCell<Vec<StoredValue<Subscriber, LocalStorage>>>,
    pacer: Cell<Option<StoredValue<Pacer, LocalStorage>>>,
    /// Whether the page suggests what the user should do next.
    pub is_guiding: Cell<bool>,
    gestures: GestureState,
    /// What Back and Next do while the user goes step by step. It receives `true` for Next.
    on_step: Cell<Option<Callback<bool>>>,
    next_slice: Timer,
    /// Where long work reports its warnings.
    alerts: Cell<Option<Alerts>>,
    /// The parameters, such as `&theme=dark`, that autosave appends to every URL fragment.
    pub kept_query: RefCell<String>,
}

impl Session {
    /// Starts a session. If not `playing`, as with reduced motion, it opens paused at a representative moment.
    pub fn new(setup: Setup, playing: bool) -> Session {
        let run = OpenRun::new(setup, playing);
        let session = Session(StoredValue::new_local(Rc::new(SessionState {
            signals: Signals::new(&run),
            run: RefCell::new(run),
            scope: Scope::current(),
            announcer: Announcer::new(),
            subscribers: RefCell::default(),
            pacer: Cell::new(None),
            is_guiding: Cell::new(false),
            gestures: GestureState::default(),
            on_step: Cell::new(None),
            next_slice: Timer::default(),
            alerts: Cell::new(None),
            kept_query: RefCell::default(),
        })));
        session.publish();
        session
    }

    pub fn announcer(self) -> Announcer {
        self.state().announcer
    }

    /// The scope for work that lasts as long as the session.
    pub fn scope(self) -> Scope {
        self.state().scope
    }

    /// Starts a task that ends with the session, so that a command outlasts the menu or button that gave it.
    pub fn spawn(self, task: impl Future<Output = ()> + 'static) {
        self.scope().spawn(task);
    }

    /// Calls `subscriber` now with everything marked as changed, and then after every update until the current owner
    /// ends. It may read this session, but not change its run.
    pub fn subscribe(&self, subscriber: impl Fn(&dyn Simulation, Changes) + 'static) {
        self.with_sim(|sim| subscriber(sim, Changes::all()));
        let state = self.state();
        let mut subscribers = state.subscribers.borrow_mut();
        subscribers.retain(|subscriber| !subscriber.is_disposed());
        subscribers.push(StoredValue::new_local(Box::new(subscriber)));
    }

    pub(super) fn state(self) -> Rc<SessionState> {
        self.0.get_value()
    }

    /// Reads the run without subscribing the caller.
    pub fn with_run<R>(self, read: impl FnOnce(&OpenRun) -> R) -> R {
        read(&self.state().run.borrow())
    }

    /// Runs a command and publishes its effects.
    pub fn change<R>(self, command: impl FnOnce(&mut OpenRun) -> R) -> R {
        let result = command(&mut self.state().run.borrow_mut());
        self.publish();
        result
    }

    /// Like `change`, for a command on several sessions that share a clock.
    fn change_all<R>(sessions: &[Session], command: impl FnOnce(&mut [&mut OpenRun]) -> R) -> R {
        let states: Vec<_> = sessions.iter().map(|session| session.state()).collect();
        let mut runs: Vec<_> = states.iter().map(|state| state.run.borrow_mut()).collect();
        let result = command(&mut runs.iter_mut().map(|run| &mut **run).collect::<Vec<_>>());
        drop(runs);
        for session in sessions {
            session.publish();
        }
        result
    }

    /// Passes the run's latest changes on to the signals, the subscribers and the user.
    fn publish(self) {
        let state = self.state();
        let update = state.run.borrow_mut().take_update();
        let run = state.run.borrow();
        state.signals.publish_playback(&run, &update);
        if let Some(changes) = update.changes {
            for subscriber in state.subscribers.borrow().iter() {
                subscriber.try_with_value(|subscriber| subscriber(run.sim(), changes));
            }
        }
        state.signals.publish_panels(&run, &update);
        if update.replaces_run {
            state.announcer.clear_alerts();
        }
        self.follow_work(update.warnings);
        for outcome in update.outcomes {
            match outcome {
                Outcome::Notice(text) => self.show_notice(text),
                Outcome::Announcement(text) => state.announcer.announce(&text),
                Outcome::Alert(text) => state.announcer.alert(&text),
                Outcome::ReachedEvent => self.spawn(async move { drop(announce_last_event(self).await) }),
            }
        }
    }
}

chunk! { keeping:
    fn announce_last_event(session: Session) -> () {
        if let Some(text) = session.with_run(OpenRun::describe_last_event) {
            session.announcer().announce(&text);
        }
    }
}

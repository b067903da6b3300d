//! Follows playback in a private replay of the recording, to see each process's state before and after every step.
//!
//! Events don't include the state that a decision was based on, and the player runs many steps per frame.

use super::activity::Activity;
use super::listing::Listing;
use super::requirement::Configuration;
use super::row::Row;
use super::step::{State, Step};
use conclave_engine::playback::player::Moment;
use conclave_engine::playback::{Recording, Scheduler, UserAction, headless, is_overloaded};
use conclave_engine::sim::{Event, EventId, EventKind, Fault, MINUTE, Micros, ProcessId, Simulation};
use std::rc::Rc;

/// Number of events that the tracer's replay keeps in its history. It must cover the largest single simulation step.
const HISTORY_CAPACITY: usize = 8_192;
/// The initial number of steps between checkpoints. It doubles whenever there are more than `MAX_CHECKPOINTS`.
const CHECKPOINT_INTERVAL: u64 = 500;
const MAX_CHECKPOINTS: usize = 48;
/// After a long jump, only this many steps before the destination are traced.
const MAX_TRACED_STEPS: u64 = 50_000;
/// How far ahead, in simulated time, to search for a pseudocode line's next execution. The search also stops after
/// `MAX_LOOKAHEAD_STEPS` steps.
const MAX_LOOKAHEAD: Micros = 2 * MINUTE;
const MAX_LOOKAHEAD_STEPS: u64 = 50_000;

/// The result of looking ahead for a line's next execution.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextExecution {
    /// `process` runs the line in the step that ends at `moment`.
    Found { moment: Moment, process: ProcessId },
    /// The line doesn't run within this much simulated time, unless the user intervenes.
    NotWithin(Micros),
}

pub struct Tracer {
    recording: Recording,
    replay: Replay,
    /// Earlier states of `replay`, oldest first. The first is the start of the run.
    checkpoints: Vec<Replay>,
    checkpoint_interval: u64,
}

impl Tracer {
    /// Creates a tracer at the start of the recording. Returns `None` if the scenario is invalid.
    pub fn new(recording: &Recording) -> Option<Tracer> {
        let mut replay = Replay::start(recording)?;
        let checkpoints = vec![replay.fork()];
        Some(Tracer { recording: recording.clone(), replay, checkpoints, checkpoint_interval: CHECKPOINT_INTERVAL })
    }

    /// Moves forward or backward to `moment` of `recording`, which may have changed since the last call. Returns false
    /// if the tracer was there already.
    pub fn seek(&mut self, recording: &Recording, moment: Moment) -> bool {
        let has_changed = self.recording != *recording;
        if has_changed {
            self.adopt(recording);
        } else if self.replay.steps() == moment.steps {
            return false;
        }
        let nearest = self.checkpoints.iter().rposition(|checkpoint| checkpoint.steps() <= moment.steps).unwrap_or(0);
        if !(self.checkpoints[nearest].steps()..=moment.steps).contains(&self.replay.steps()) {
            self.replay = self.checkpoints[nearest].fork();
        }
        if moment.steps - self.replay.steps() > MAX_TRACED_STEPS {
            self.replay.skip_to(&self.recording.actions, Moment { steps: moment.steps - MAX_TRACED_STEPS, ..moment });
        }
        while self.replay.steps() < moment.steps && self.replay.step(&self.recording.actions, moment.at) {
            self.save_checkpoint_if_due();
        }
        true
    }

    /// Switches to another recording, keeping the part of the replay that both have in common.
    fn adopt(&mut self, recording: &Recording) {
        if self.recording.scenario != recording.scenario {
            if let Some(tracer) = Tracer::new(recording) {
                *self = tracer;
            }
            return;
        }
        let (old, new) = (&self.recording.actions, &recording.actions);
        let shared = old.iter().zip(new).take_while(|(old, new)| old == new).count();
        let diverges_at = old.get(shared).into_iter().chain(new.get(shared)).map(|action| action.at).min();
        self.checkpoints.retain(|checkpoint| checkpoint.steps() == 0 || Some(checkpoint.sim.now()) < diverges_at);
        if let Some(latest) = self.checkpoints.last_mut() {
            self.replay = latest.fork();
        }
        self.recording = recording.clone();
    }

    fn save_checkpoint_if_due(&mut self) {
        if self.replay.steps() < self.checkpoints.last().map_or(0, Replay::steps) + self.checkpoint_interval {
            return;
        }
        self.checkpoints.push(self.replay.fork());
        if self.checkpoints.len() > MAX_CHECKPOINTS {
            self.checkpoints = std::mem::take(&mut self.checkpoints).into_iter().step_by(2).collect();
            self.checkpoint_interval *= 2;
        }
    }

    /// The listing as `process` is configured at the current moment. Without a process of this run, it is the first
    /// node's listing.
    pub fn rows(&self, process: Option<ProcessId>) -> Vec<Row> {
        let sim = self.replay.sim.as_ref();
        let process = process.filter(|&process| sim.topology().contains(process)).unwrap_or(ProcessId::Node(1));
        let scripted = self.recording.scenario.script.iter().map(|entry| &entry.action);
        let mut actions = scripted.chain(self.recording.actions.iter().map(|action| &action.fault));
        let has_transfers = actions.any(|action| matches!(action, Fault::Transfer { .. }));
        self.replay.listing.rows(&Configuration { sim, process, has_transfers, preset: self.recording.scenario.preset })
    }

    /// The pseudocode lines that `process` has run recently, or `None` if it isn't a node or server of this run.
    pub fn activity(&self, process: ProcessId) -> Option<&Activity> {
        let topology = self.replay.sim.topology();
        let slot = topology.contains(process).then(|| topology.slot(process))?;
        self.replay.processes.get(slot).map(|traced| &traced.activity)
    }

    /// The process that most recently ran a pseudocode line that is a decision, as opposed to routine work such as a
    /// heartbeat.
    pub fn last_decider(&self) -> Option<ProcessId> {
        self.replay.last_decider
    }

    /// Looks ahead for the next step in which `process`, or any process if it is `None`, runs the line with this index.
    /// The tracer stays where it is.
    pub fn find_next(&mut self, line: usize, process: Option<ProcessId>, now: Micros) -> NextExecution {
        let mut ahead = self.replay.fork();
        let last_step = ahead.steps() + MAX_LOOKAHEAD_STEPS;
        while ahead.step(&self.recording.actions, now.saturating_add(MAX_LOOKAHEAD)) {
            if let Some((runner, lines)) = &ahead.last_run
                && lines.contains(&line)
                && process.is_none_or(|process| process == *runner)
            {
                let moment = Moment { at: ahead.sim.now(), steps: ahead.steps() };
                return NextExecution::Found { moment, process: *runner };
            }
            if ahead.steps() >= last_step || is_overloaded(ahead.sim.as_ref()) {
                break;
            }
        }
        NextExecution::NotWithin(ahead.sim.now().saturating_sub(now))
    }
}

#[derive(Clone, Default)]
struct TracedProcess {
    state: Rc<State>,
    at_election_start: Option<Rc<State>>,
    activity: Activity,
}

/// A simulation, with everything that has been traced up to its current step.
struct Replay {
    listing: &'static Listing,
    sim: Box<dyn Simulation>,
    scheduler: Scheduler,
    /// Indexed by the process's slot in the topology.
    processes: Vec<TracedProcess>,
    last_decider: Option<ProcessId>,
    /// The process that handled the latest step and the indexes of the pseudocode lines that it ran, if it ran any.
    last_run: Option<(ProcessId, Vec<usize>)>,
}

impl Replay {
    fn start(recording: &Recording) -> Option<Replay> {
        let listing = Listing::for_algorithm(recording.scenario.algorithm)?;
        let sim = recording.scenario.open_with_history(HISTORY_CAPACITY).ok()?;
        let processes = vec![TracedProcess::default(); sim.topology().process_count()];
        let scheduler = Scheduler::new(recording);
        let mut replay = Replay { listing, sim, scheduler, processes, last_decider: None, last_run: None };
        replay.trace_events_since(0);
        replay.capture_states();
        Some(replay)
    }

    fn fork(&mut self) -> Replay {
        let mut sim = self.sim.checkpoint();
        sim.enable_history(HISTORY_CAPACITY);
        Replay { sim, scheduler: self.scheduler.clone(), processes: self.processes.clone(), last_run: None, ..*self }
    }

    fn steps(&self) -> u64 {
        self.scheduler.steps
    }

    /// Runs and traces the next step. Returns false if none is due by `until`.
    fn step(&mut self, actions: &[UserAction], until: Micros) -> bool {
        let (steps, first_event) = (self.steps(), self.sim.event_count());
        headless::run(self.sim.as_mut(), &mut self.scheduler, actions, until, |_| false);
        self.trace_events_since(first_event);
        self.steps() > steps
    }

    /// Runs to `moment` without tracing, and forgets the activity so far.
    fn skip_to(&mut self, actions: &[UserAction], moment: Moment) {
        headless::run_to(self.sim.as_mut(), &mut self.scheduler, actions, moment, |_| true);
        self.processes.fill(TracedProcess::default());
        self.last_decider = None;
        self.capture_states();
    }

    fn capture_states(&mut self) {
        let topology = self.sim.topology();
        for (traced, process) in self.processes.iter_mut().zip(topology.all()) {
            traced.state = Rc::new(State::capture(self.sim.as_ref(), process));
        }
    }

    fn trace_events_since(&mut self, first_event: EventId) {
        let sim = self.sim.as_ref();
        let events: Vec<&Event> = (first_event..sim.event_count()).filter_map(|id| sim.history().event(id)).collect();
        let mut may_affect_others = false;
        self.last_run = None;
        // An action on a region is recorded at the store, and then starts or resumes each of its nodes.
        let is_cluster_wide = events.first().is_some_and(|first| first.process == ProcessId::Store);
        let wakes_node = |event: &Event| matches!(event.kind, EventKind::Started { .. } | EventKind::Resumed { .. });
        for events in events.chunk_by(|_, next| !(next.starts_step || is_cluster_wide && wakes_node(next))) {
            let me = events[0].process;
            let Some(traced) = self.processes.get_mut(sim.topology().slot(me)) else {
                // An action without a target, such as a setting change, is recorded at the store.
                may_affect_others |= matches!(events[0].kind, EventKind::Action { .. });
                continue;
            };
            let after = Rc::new(State::capture(sim, me));
            let before = std::mem::replace(&mut traced.state, after.clone());
            let at_election_start = traced.at_election_start.as_deref();
            let step = Step { sim, me, events, before: &before, after: &after, at_election_start };
            may_affect_others |= step.action().is_some();
            if step.has_crashed() && !step.has_started() {
                continue;
            }
            if step.has_started() {
                traced.activity = Activity::default();
            }
            let lines = self.listing.lines_run(&step);
            if lines.is_empty() {
                continue;
            }
            if traced.activity.record(self.listing, &step, &lines) {
                self.last_decider = Some(me);
            }
            if lines.iter().any(|&line| self.listing.lines[line].begins_election) {
                traced.at_election_start = Some(after);
            }
            self.last_run = Some((me, lines));
        }
        if may_affect_others {
            self.capture_states();
        }
    }
}

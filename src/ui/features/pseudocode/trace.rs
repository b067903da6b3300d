//! Keeps a `Tracer` in step with the session, and carries out the panel's two commands.

use super::PseudocodeAccess;
use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::session::Session;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{DISABLED_RULES_KEY, Fault, ProcessId, SettingScope, Value};
use conclave_learn::pseudocode::{Activity, NextExecution, Row, Tracer};
use conclave_state::selection::Selection;
use conclave_text::{format_duration, format_instant, t};
use leptos::prelude::*;

/// Records a seek to the next execution of a pseudocode line that the user clicked.
#[derive(Clone, Copy)]
struct Jump {
    /// The number of simulation steps that the run had executed at the jump's destination.
    steps: u64,
    process: ProcessId,
    line: usize,
}

/// The panel's state. Its signals change only when a simulation step changes what is shown.
#[derive(Clone, Copy)]
pub struct Trace {
    session: Session,
    pub access: PseudocodeAccess,
    tracer: StoredValue<Option<Tracer>, LocalStorage>,
    last_jump: RwSignal<Option<Jump>>,
    /// The line that the user clicked, for as long as the run stays at the step that ran it.
    pub clicked_line: RwSignal<Option<usize>>,
    /// The process on display: the selected one, or else the one that made the latest decision.
    pub process: RwSignal<Option<ProcessId>>,
    pub activity: RwSignal<Activity>,
    /// The lines that apply under the settings of the process on display.
    pub rows: RwSignal<Vec<Row>>,
    /// One bit per disabled rule, in the order of `Simulation::switches`.
    pub disabled_rules: RwSignal<u64>,
    /// The index of the pseudocode line that the user last clicked, and a message that explains why playback couldn't
    /// jump to it.
    pub not_found: RwSignal<Option<(usize, String)>>,
}

impl Trace {
    pub fn start(session: Session, access: PseudocodeAccess) -> Trace {
        let trace = Trace {
            session,
            access,
            tracer: StoredValue::new_local(session.with_recording(|recording, _| Tracer::new(recording))),
            last_jump: RwSignal::new(None),
            clicked_line: RwSignal::new(None),
            process: RwSignal::new(None),
            activity: RwSignal::new(Activity::default()),
            rows: RwSignal::new(Vec::new()),
            disabled_rules: RwSignal::new(0),
            not_found: RwSignal::new(None),
        };
        render_effect(move || {
            session.now().track();
            // A step may leave the time unchanged.
            session.panel_tick().track();
            trace.refresh(trace.selected(), trace.last_jump.get());
        });
        // A new action, run or selection may change whether a line will run.
        render_effect(move || {
            session.undoable_action().track();
            session.generation().track();
            session.selected().track();
            trace.not_found.set_if_changed(None);
        });
        trace
    }

    /// The node or server that is selected on the stage or in the panel.
    pub fn selected(&self) -> Option<ProcessId> {
        match self.session.selected().get() {
            Some(Selection::Process(process)) if process != ProcessId::Store => Some(process),
            _ => None,
        }
    }

    /// The number that the panel shows for the line with this index, or `None` if the line is folded away.
    pub fn line_number(&self, index: usize) -> Option<usize> {
        self.rows.with(|rows| rows.iter().position(|row| row.index == index)).map(|position| position + 1)
    }

    fn refresh(&self, selected: Option<ProcessId>, last_jump: Option<Jump>) {
        self.tracer.update_value(|tracer| {
            let Some(tracer) = tracer else { return };
            let has_moved = self.session.with_recording(|recording, moment| tracer.seek(recording, moment));
            if has_moved && !self.session.playing().get_untracked() {
                self.not_found.set_if_changed(None);
            }
            let jump = last_jump.filter(|jump| jump.steps == self.session.moment().steps);
            self.clicked_line.set_if_changed(jump.map(|jump| jump.line));
            let process = selected.or(jump.map(|jump| jump.process)).or(tracer.last_decider());
            self.rows.set_if_changed(tracer.rows(process));
            if has_moved || process != self.process.get_untracked() {
                self.process.set_if_changed(process);
                self.activity
                    .set_if_changed(process.and_then(|process| tracer.activity(process)).cloned().unwrap_or_default());
            }
        });
        if let Value::Count(mask) = self.session.with_sim(|sim| sim.setting(ProcessId::Node(1), DISABLED_RULES_KEY)) {
            self.disabled_rules.set_if_changed(mask);
        }
    }

    /// Seeks to the next execution of the pseudocode line at `index`, or tells the user why it can't. `is_removed`
    /// means that a disabled rule has removed the whole line, so it never runs.
    pub fn run_to(&self, index: usize, is_removed: bool) {
        let session = self.session;
        let Some(line) = untrack(|| self.line_number(index)) else { return };
        if is_removed {
            return self.report_not_found(index, t!("pseudocode-not-found-disabled", line));
        }
        let selected = untrack(|| self.selected());
        self.refresh(selected, self.last_jump.get_untracked());
        let search =
            |tracer: &mut Option<Tracer>| Some(tracer.as_mut()?.find_next(index, selected, session.moment().at));
        match self.tracer.try_update_value(search).flatten() {
            Some(NextExecution::Found { moment, process }) => {
                self.take_control();
                self.not_found.set(None);
                self.last_jump.set(Some(Jump { steps: moment.steps, process, line: index }));
                session.seek_bounded(SeekTarget::Moment(moment));
                let (node, time) = (session.with_names(process.to_string()), format_instant(moment.at));
                session.announcer().announce(&t!("pseudocode-found", node, line, time));
            }
            Some(NextExecution::NotWithin(duration)) => {
                let duration = format_duration(duration);
                let text = match selected {
                    Some(node) => {
                        t!("pseudocode-not-found-node", node = session.with_names(node.to_string()), line, duration)
                    }
                    None => t!("pseudocode-not-found", line, duration),
                };
                self.report_not_found(index, text);
            }
            None => {}
        }
    }

    fn report_not_found(&self, index: usize, text: String) {
        self.session.announcer().announce(&text);
        self.not_found.set(Some((index, text)));
    }

    /// Disables or enables the rule at this position in `Simulation::switches`, as an action that can be undone.
    pub fn toggle_rule(&self, position: usize) {
        self.take_control();
        let mask = Value::Count(self.disabled_rules.get_untracked() ^ 1 << position);
        self.session.apply_action(Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, mask));
    }

    fn take_control(&self) {
        if let Some(on_take_control) = self.access.on_take_control {
            on_take_control.run(());
        }
    }
}

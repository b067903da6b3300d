//! Describes the latest handler call while the run is paused, and steps from call to call.

use super::workspace::CodeWorkspace;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_custom::{CallTrace, calls_handler, last_call};
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::{EventId, ProcessId};
use conclave_state::selection::Selection;
use conclave_text::t;
use leptos::prelude::*;

/// How many simulation steps the search for the next call takes at most.
const MAX_STEPS: usize = 200;

fn selected_node(selection: Option<Selection>) -> Option<ProcessId> {
    match selection {
        Some(Selection::Process(process)) if process.is_node() => Some(process),
        _ => None,
    }
}

/// Traces the latest handler call while the run is paused.
#[derive(Clone, Copy)]
pub struct CallTracer {
    /// The latest call, on the selected node if there is one. `None` during playback and while the code isn't running.
    pub call: Memo<Option<CallTrace>>,
    /// The session's generation, if the next change of position in it is a step by the user.
    stepping_in: StoredValue<Option<u32>>,
    /// Whether the user stepped to `call`. It is false for the call at which playback stopped or a new run opened.
    pub is_step: StoredValue<bool>,
}

impl CallTracer {
    pub fn new(workspace: CodeWorkspace) -> CallTracer {
        let session = workspace.session();
        // Tracing repeats the call, so do it only when the position changes.
        let position = Memo::new(move |_| {
            (!session.playing().get() && workspace.is_running()).then(|| {
                let events = session.with_sim_tracked(|sim| sim.event_count());
                (selected_node(session.selected().get()), events, session.run_number(), session.generation().get())
            })
        });
        let (stepping_in, is_step) = (StoredValue::new(None), StoredValue::new(false));
        let call = Memo::new(move |_| {
            let position = position.get();
            let paused_in = position.map(|(.., generation)| generation);
            is_step.set_value(paused_in.is_some() && paused_in == stepping_in.get_value());
            stepping_in.set_value(paused_in);
            position.and_then(|(node, ..)| session.with_sim(|sim| last_call(sim, node)))
        });
        CallTracer { call, stepping_in, is_step }
    }
}

/// The event of the latest call (0) or an earlier one, on the selected node if there is one.
fn recent_call(session: Session, index: usize) -> Option<EventId> {
    let node = selected_node(session.selected().get_untracked());
    session.with_sim(|sim| {
        let events = sim.history().events().rev().filter(|event| node.is_none_or(|node| node == event.process));
        events.filter(|event| calls_handler(sim, event)).nth(index).map(|event| event.id)
    })
}

fn go_to_previous_call(session: Session) {
    match recent_call(session, 1) {
        Some(event) => session.go_to_event(event),
        None => session.show_notice(t!("code-call-not-found").into()),
    }
}

fn go_to_next_call(session: Session) {
    let (start, current) = (session.moment(), recent_call(session, 0));
    for _ in 0..MAX_STEPS {
        session.step();
        if recent_call(session, 0) > current {
            return;
        }
    }
    session.seek_bounded(SeekTarget::Moment(start));
    session.show_notice(t!("code-call-not-found").into());
}

fn describe(call: &CallTrace) -> (String, String) {
    let CallTrace { node, handler, subject, .. } = *call;
    let title = match call.sender {
        Some(sender) => t!("code-call-message", node, handler, message = subject, sender),
        None if subject.is_empty() => t!("code-call", node, handler),
        None => t!("code-call-timer", node, handler, timer = subject),
    };
    let lines: Vec<String> = call.acting_lines.iter().map(u32::to_string).collect();
    match lines.is_empty() {
        true => (title, t!("code-call-no-effect").into()),
        false => (title, t!("code-call-lines", lines = lines.join(", "))),
    }
}

#[component]
pub fn HandlerCall(tracer: CallTracer) -> impl IntoView {
    let workspace = CodeWorkspace::from_context();
    let session = workspace.session();
    let caption = Memo::new(move |_| {
        let hint = match (workspace.is_running(), session.playing().get()) {
            (false, _) => t!("code-call-edited"),
            (true, true) => t!("code-call-playing"),
            (true, false) => t!("code-call-none"),
        };
        tracer.call.with(|call| call.as_ref().map_or_else(|| (String::new(), hint.into()), describe))
    });
    let button = move |action_id: &'static str, label: &'static str, glyph: Glyph, go: fn(Session)| {
        let on_click = move |_| {
            // This counts as a step even if the run is playing.
            tracer.stepping_in.set_value(Some(session.generation().get_untracked()));
            go(session);
        };
        view! {
            <button class="btn icon quiet" data-act=action_id aria-label=label title=label on:click=on_click>
                <Icon glyph/>
            </button>
        }
    };
    view! {
        <div class="code-call">
            <p><strong>{move || session.with_names(caption.get().0)}</strong><span>{move || caption.get().1}</span></p>
            {button("PreviousCall", t!("code-call-previous"), Glyph::StepBack, go_to_previous_call)}
            {button("NextCall", t!("code-call-next"), Glyph::StepForward, go_to_next_call)}
        </div>
    }
}

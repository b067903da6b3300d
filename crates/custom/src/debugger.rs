//! Relates a run to the script's lines, for the editor.

use crate::call::Trigger;
use crate::failure::script_lines;
use crate::protocol::{CODE_DOES_NOT_FAIL, CustomNode};
use crate::script::Script;
use conclave_engine::sim::{Event, EventId, EventKind, Fault, Micros, ProcessId, Simulation, Verdict, World};
use std::any::Any;
use std::collections::BTreeSet;

/// One handler call, and the lines that had an effect in it. Lines start at 1.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CallTrace {
    pub node: ProcessId,
    /// `onStart`, `onMessage` or `onTimer`.
    pub handler: &'static str,
    /// The message's type or the timer's name. Empty for `onStart`.
    pub subject: &'static str,
    pub sender: Option<ProcessId>,
    /// The lines that sent a message, set or cleared a timer, logged, or assigned to the disk or the memory.
    pub acting_lines: BTreeSet<u32>,
    /// The other lines on the stack at those moments.
    pub calling_lines: BTreeSet<u32>,
}

/// An exception, a misuse of the API or an exceeded limit.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RuntimeFailure {
    pub node: ProcessId,
    pub at: Micros,
    pub event: EventId,
    pub line: Option<u32>,
    /// A localized description, which starts with the line if there is one.
    pub text: String,
    /// Whether the watchdog stopped the script.
    pub is_too_slow: bool,
}

/// The latest handler call on `node`, or else on any running node, which needs the run's history. This repeats the call
/// in the sandbox, so don't use it on every frame.
pub fn last_call(sim: &dyn Simulation, node: Option<ProcessId>) -> Option<CallTrace> {
    let world = (sim as &dyn Any).downcast_ref::<World<CustomNode>>()?;
    let latest = || sim.history().events().rev().find(|event| calls_handler(sim, event)).map(|event| event.process);
    let node = node.or_else(latest).filter(|&node| node.is_node() && sim.topology().contains(node))?;
    let process = world.process(node)?;
    let (call, script) = (process.last_call.as_ref()?, Script::find(process.script_code?)?);
    let (subject, sender) = match call.trigger {
        Trigger::Start => ("", None),
        Trigger::Message { from, kind, .. } => (sim.message_kinds()[usize::from(kind)].id, Some(ProcessId::Node(from))),
        Trigger::Timer(timer) => (sim.timer_names()[usize::from(timer)], None),
    };
    // A call that failed had no effect, and repeating it could take as long again.
    let reply = call.run(script).is_ok().then(|| script.request(&call.request("trace", script)).ok()).flatten();
    let stacks: Vec<String> = reply.and_then(|reply| serde_json::from_str(&reply).ok()).unwrap_or_default();
    let acting_lines: BTreeSet<u32> = stacks.iter().filter_map(|stack| script_lines(stack).next()).collect();
    let calling_lines = stacks.iter().flat_map(|stack| script_lines(stack)).filter(|line| !acting_lines.contains(line));
    let calling_lines = calling_lines.collect();
    Some(CallTrace { node, handler: call.handler(), subject, sender, acting_lines, calling_lines })
}

/// Whether a handler was called for this event.
pub fn calls_handler(sim: &dyn Simulation, event: &Event) -> bool {
    let is_call = match event.kind {
        EventKind::Started { .. } | EventKind::Delivered { .. } | EventKind::TimerFired { .. } => true,
        EventKind::Action { index } => {
            sim.history().actions.get(index as usize).is_some_and(|action| matches!(action.fault, Fault::TimeoutNow(_)))
        }
        _ => false,
    };
    is_call && event.reason.is_none() && event.process.is_node()
}

/// The first error in the run so far.
pub fn first_failure(sim: &dyn Simulation) -> Option<RuntimeFailure> {
    let status = sim.invariants().iter().find(|status| status.invariant.id == CODE_DOES_NOT_FAIL)?;
    let Verdict::Violated(violation) = status.verdict else { return None };
    let [line, is_too_slow, text] = violation.numbers;
    Some(RuntimeFailure {
        node: violation.processes[0]?,
        at: violation.at,
        event: violation.event,
        line: u32::try_from(line).ok().filter(|&line| line > 0),
        is_too_slow: is_too_slow != 0,
        text: sim.text(text).unwrap_or_default(),
    })
}

//! Explains why the condition of a script line is never met.

use super::{Checker, action_name, format_time, max_steps};
use crate::document::scenario::first_leader::process_name;
use crate::document::scenario::script::standard_condition_name;
use conclave_engine::playback::ScriptTrace;
use conclave_engine::scenarios::{Condition, ScriptLine, Trigger};
use conclave_engine::sim::facts::TransitionKind;
use conclave_engine::sim::{Fault, FencingMode, Job, Micros, NodeSet, ProcessId, Status, WriteOutcome};
use conclave_text::{format_node_set, t, with_names};

impl Checker<'_> {
    /// The warning for a line that never comes. `None` if it only waits for another such line.
    pub(super) fn why_it_never_comes(&mut self, index: usize) -> Option<String> {
        let Trigger::When(condition) = self.lines[index].trigger() else { return None };
        let previous = if self.is_action(index) { self.previous_action(index) } else { index.checked_sub(1) };
        let from = previous.map_or(Some(0), |previous| self.time(previous))?;
        if self.is_action(index) && self.trace.is_cut_short {
            return None;
        }
        let name = standard_condition_name(condition);
        let cause = self.cause_in_settings(condition).or_else(|| self.preventing_action(index));
        let cause =
            cause.or_else(|| self.cause_in_run(condition, self.trace.lines[index].since)).unwrap_or_else(|| {
                if let Condition::Transition(kind, nodes) = condition
                    && let Some(cause) = self.missed_transition(kind, nodes, from)
                {
                    return cause;
                }
                let [from, to] =
                    [from.max(self.trace.lines[index].since.unwrap_or(0)), self.trace.sim.now()].map(format_time);
                t!("error-cause-never-true", from, to)
            });
        Some(match self.lines[index] {
            ScriptLine::Action(entry) => {
                t!("error-action-never-runs", action = action_name(&entry.action), condition = name, cause)
            }
            ScriptLine::Caption(_) => t!("error-caption-never-appears", condition = name, cause),
        })
    }

    fn cause_in_settings(&self, condition: Condition) -> Option<String> {
        let scenario = &self.recording.scenario;
        let sim = self.trace.sim.as_ref();
        if condition.needs_workload() && !sim.has_workload() {
            return Some(t!("error-cause-no-work").into());
        }
        if matches!(condition, Condition::RunClaimed | Condition::InvoiceSent) && sim.workload().job != Job::Invoices {
            return Some(t!("error-cause-no-invoices").into());
        }
        if condition != Condition::WriteRejected || sim.store().stats.rejected > 0 {
            return None;
        }
        if sim.store().config.fencing == FencingMode::Off {
            return Some(t!("error-cause-fencing-off").into());
        }
        let has_tokens = scenario.has_tokens() || sim.leaders_have_tokens() || !sim.store().tokens.is_empty();
        (!has_tokens).then(|| t!("error-cause-no-tokens").into())
    }

    /// Runs the script again without the lines that follow the caption `index`.
    fn rerun_through(&mut self, index: usize) -> Option<ScriptTrace> {
        let ScriptLine::Caption(caption) = self.lines[index] else { return None };
        self.reruns_left = self.reruns_left.checked_sub(1)?;
        let mut shortened = self.recording.clone();
        shortened.scenario.script.truncate(caption.position);
        shortened.scenario.captions.truncate(index + 1 - caption.position);
        ScriptTrace::of_script(&shortened, max_steps(&shortened))
    }

    /// The explanation if the caption `index` only appears because of the actions below it, which start at `action_at`.
    pub(super) fn needs_later_action(&mut self, index: usize, action_at: Micros) -> Option<String> {
        let trace = self.rerun_through(index)?;
        let unmet = (0..=index).find(|&line| trace.lines[line].at.is_none() && self.time(line) >= Some(action_at))?;
        let Trigger::When(condition) = self.lines[unmet].trigger() else { return None };
        let cause = t!("error-cause-needs-action", condition = standard_condition_name(condition));
        Some(self.with_service_note(cause, &trace))
    }

    /// Adds the nodes that a partition has cut off from the service at the end of `trace`, which is easy to overlook.
    fn with_service_note(&self, cause: String, trace: &ScriptTrace) -> String {
        let sim = trace.sim.as_ref();
        let service = ProcessId::Server(1);
        let has_partition = self.recording.scenario.script.iter().any(|it| matches!(it.action, Fault::Partition(_)));
        if !has_partition || sim.topology().servers != 1 {
            return cause;
        }
        let nodes: NodeSet = sim.topology().nodes().filter(|&node| sim.network().is_cut(node, service)).collect();
        if nodes.is_empty() {
            return cause;
        }
        let nodes = with_names(trace.sim.as_ref(), format_node_set(nodes));
        t!("error-cause-cut-from-service", cause, nodes, service = self.name(service))
    }

    /// The explanation if the actions that follow the caption `index` come too soon.
    fn preventing_action(&mut self, index: usize) -> Option<String> {
        let next = (index..self.lines.len()).find(|&later| self.is_action(later))?;
        let (ScriptLine::Action(entry), Some(at)) = (self.lines[next], self.time(next)) else { return None };
        let caption_at = self.rerun_through(index)?.lines.get(index)?.at?;
        let advice = match entry.trigger {
            Trigger::After(..) => self.explain_after(next),
            _ => t!("error-cause-move-action", time = format_time(caption_at)),
        };
        let action = action_name(&entry.action);
        Some(t!("error-cause-action-too-soon", action, time = format_time(at), advice))
    }

    /// `since` is the time up to which the condition ignores elections and writes.
    fn cause_in_run(&self, condition: Condition, since: Option<Micros>) -> Option<String> {
        let sim = self.trace.sim.as_ref();
        let name = |process| process_name(process, &self.recording.scenario);
        let stats = sim.store().stats;
        let Some(latest) = sim.facts().tenures().last() else {
            return (!matches!(condition, Condition::SplitVote | Condition::Transition(..)))
                .then(|| t!("error-cause-never-a-leader").into());
        };
        let earlier_leaders = || sim.facts().tenures().iter().map(|it| it.process).filter(|&it| it != latest.process);
        let has_status = |status| move |node: &ProcessId| sim.node(*node).status() == status;
        match condition {
            Condition::Elected
                if Some(latest.from) == since
                    && sim.node(latest.process).status_since() == latest.from
                    && has_status(Status::Up)(&latest.process) =>
            {
                Some(t!("error-cause-elected-at-once", node = name(latest.process)))
            }
            Condition::Elected if latest.until.is_none() && has_status(Status::Up)(&latest.process) => {
                let cause =
                    t!("error-cause-still-leader", node = name(latest.process), time = format_time(latest.from));
                Some(self.with_service_note(cause, &self.trace))
            }
            Condition::Elected => {
                Some(self.with_service_note(t!("error-cause-no-new-leader", time = format_time(since?)), &self.trace))
            }
            Condition::Transition(TransitionKind::CaughtUp, _) => {
                let diverged = sim.replication()?.databases.into_iter().find(|database| database.is_diverged)?;
                Some(t!("error-cause-diverged", node = name(diverged.node)))
            }
            Condition::WriteRejected if stats.rejected > 0 => self.too_early(&[WriteOutcome::Rejected], since?),
            Condition::StoreCorrupted if stats.corrupted > 0 => {
                self.too_early(&[WriteOutcome::Stale, WriteOutcome::Overwrote], since?)
            }
            Condition::StoreCorrupted if stats.rejected > 0 => Some(t!("error-cause-fencing-on").into()),
            Condition::WriteRejected | Condition::StoreCorrupted => {
                Some(if let Some(node) = earlier_leaders().find(has_status(Status::Paused)) {
                    t!("error-cause-still-paused", node = name(node))
                } else if let Some(node) = earlier_leaders().find(|&it| sim.network().is_cut(it, ProcessId::Store)) {
                    t!("error-cause-cut-from-store", node = name(node))
                } else if earlier_leaders().next().is_none() {
                    t!("error-cause-only-one-leader", node = name(latest.process))
                } else {
                    t!("error-cause-no-stale-write").into()
                })
            }
            _ => None,
        }
    }

    /// The explanation if the transition came before the wait began at the time `from`, or happened to other `nodes`.
    fn missed_transition(&self, kind: TransitionKind, nodes: NodeSet, from: Micros) -> Option<String> {
        let facts = self.trace.sim.facts();
        let of_kind = || facts.transitions().iter().filter(|it| it.kind == kind);
        if let Some(missed) = of_kind()
            .rfind(|it| it.mark.at <= from && (nodes.contains(it.process) || nodes.is_empty() && it.is_decisive))
            && facts.tenures().first().is_none_or(|first| missed.mark.at > first.from)
        {
            let [time, from] = [missed.mark.at, from].map(format_time);
            return Some(t!("error-cause-transition-passed", node = self.name(missed.process), time, from));
        }
        let others: NodeSet =
            of_kind().filter(|it| it.mark.at >= from && it.process.is_node()).map(|it| it.process).collect();
        let nodes = with_names(self.trace.sim.as_ref(), format_node_set(others));
        (!others.is_empty()).then(|| t!("error-cause-transition-elsewhere", nodes, from = format_time(from)))
    }

    fn too_early(&self, outcomes: &[WriteOutcome], since: Micros) -> Option<String> {
        let has_later = self.trace.sim.store().ledger.iter().any(|it| it.at > since && outcomes.contains(&it.outcome));
        (!has_later).then(|| t!("error-cause-already-happened", time = format_time(since)))
    }
}

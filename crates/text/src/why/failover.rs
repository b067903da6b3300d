//! Expands each row of a failover or a stall into the events and the rules behind it.

use super::Explanation;
use super::explainer::{Explainer, Section, message_of};
use super::state_rules::RuleTopic;
use crate::failover::{Account, Row, RowKind, tell, tell_stall};
use crate::headline::cluster_notes;
use crate::lookup::Words;
use crate::names::Names;
use crate::t;
use conclave_engine::accounts::failover::{Choice, Failover, Faults, Mark};
use conclave_engine::accounts::stall::WriteStall;
use conclave_engine::sim::facts::StepDown;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{CompactSort, Event, EventId, EventKind, LossReason, Role, Simulation};

pub(super) fn sections(words: &Words, sim: &dyn Simulation, failover: &Failover) -> Vec<Section> {
    let is_latest = sim.accounts().latest_failover().is_some_and(|latest| latest.began == failover.began);
    let account = tell(words, sim, failover).with_meanwhile(words, sim, failover);
    expand_rows(words, sim, &account, is_latest, &|explainer, row| explainer.expand(failover, row))
}

pub(super) fn stall_sections(words: &Words, sim: &dyn Simulation, stall: &WriteStall) -> Vec<Section> {
    expand_rows(words, sim, &tell_stall(words, sim, stall), true, &|explainer, row| match (row.kind, &stall.end) {
        (RowKind::Cause, _) => explainer.add_faults(&stall.faults),
        (RowKind::Lack, _) => row.mark.into_iter().for_each(|mark| explainer.add_step(mark)),
        (RowKind::End, Some(end)) => {
            explainer.add_faults(&end.repairs);
            explainer.add_step(end.mark);
        }
        _ => {}
    })
}

/// Explains the `account` that answers an action, with the step behind each of its rows.
pub fn explain_answer(words: &Words, sim: &dyn Simulation, account: &Account) -> Explanation {
    let mut sections = expand_rows(words, sim, account, true, &|explainer, row| {
        let Some(mark) = row.mark.filter(|_| !matches!(row.kind, RowKind::Result | RowKind::Margin)) else { return };
        explainer.add_step(mark);
        if !matches!(row.kind, RowKind::Action | RowKind::Data) {
            explainer.trace_causes(Some(mark.event));
        }
    });
    let names = Names::from_sim(sim);
    let began = account.rows.first().and_then(|row| row.mark).unwrap_or_default();
    for section in &mut sections {
        section.text = names.apply(std::mem::take(&mut section.text));
        section.steps.retain(|step| step.event.is_none_or(|event| event >= began.event));
        for text in section.steps.iter_mut().flat_map(|step| &mut step.statements) {
            *text = names.apply(std::mem::take(text));
        }
    }
    Explanation { question: t!("why-question-generic").into(), summary: Vec::new(), steps: Vec::new(), sections }
}

fn expand_rows(
    words: &Words,
    sim: &dyn Simulation,
    account: &Account,
    is_latest: bool,
    expand: &dyn Fn(&mut Explainer, &Row),
) -> Vec<Section> {
    let mut explainer = Explainer::new(words, sim);
    let mut sections = Vec::new();
    for row in &account.rows {
        expand(&mut explainer, row);
        let mut steps = std::mem::take(&mut explainer.steps);
        // An event belongs to the first row that it explains.
        steps.retain(|step| {
            !sections.iter().any(|earlier: &Section| {
                earlier.steps.iter().any(|other| other.statements == step.statements && other.event == step.event)
            })
        });
        steps.sort_compactly_by_key(|step| step.event);
        sections.push(Section { label: row.kind.label(), text: row.with_details(), steps });
    }
    let notes = if is_latest { cluster_notes(words, sim) } else { Vec::new() };
    for (label, text) in
        [(t!("failover-label-phases"), account.describe_phases()), (t!("why-current-state"), notes.join(" "))]
    {
        if !text.is_empty() {
            sections.push(Section { label, text, steps: Vec::new() });
        }
    }
    sections
}

impl Explainer<'_> {
    fn expand(&mut self, failover: &Failover, row: &Row) {
        match (row.kind, row.mark) {
            (RowKind::Cause, _) => {
                self.add_faults(&failover.cause.faults);
                let cost = self.sim.accounts().cost(failover);
                self.add_step_down(cost.step_down.filter(|_| cost.gave_up));
            }
            (RowKind::Meanwhile, _) => self.add_faults(&self.sim.accounts().faults_during(failover)),
            (RowKind::Detection, Some(mark)) => {
                self.add_step(mark);
                self.trace_causes(Some(mark.event));
            }
            (RowKind::Setbacks | RowKind::Missing, _) => self.expand_setbacks(failover, row.kind),
            (RowKind::Win, Some(mark)) => self.expand_win(failover, mark),
            (RowKind::Win, None) => {
                failover.leading_attempt().into_iter().for_each(|attempt| self.add_step(attempt.began))
            }
            (RowKind::Cost, _) => self.expand_cost(failover),
            _ => {}
        }
    }

    fn add_faults(&mut self, faults: &Faults) {
        faults.all().iter().for_each(|fault| self.add_event(fault.mark.event));
    }

    /// Adds the event that began a step, and what the process concluded from it.
    fn add_step(&mut self, mark: Mark) {
        self.add_event(mark.event);
        let rest =
            self.events_between(mark.event, EventId::MAX).take_while(|event| !event.starts_step && event.at == mark.at);
        rest.filter(|event| matches!(event.kind, EventKind::Note(_) | EventKind::RoleChanged(_)))
            .for_each(|event| self.add_event(event.id));
    }

    fn add_step_down(&mut self, step_down: Option<StepDown>) {
        let Some(step_down) = step_down else { return };
        let mut step = self.events_between(step_down.step, EventId::MAX).take_while(|event| event.at == step_down.at);
        self.add_if_found(step.find(|event| matches!(event.kind, EventKind::RoleChanged(_))));
    }

    fn expand_setbacks(&mut self, failover: &Failover, kind: RowKind) {
        for stall in failover.stalls.iter().filter(|stall| stall.ended.is_none() == (kind == RowKind::Missing)) {
            self.add_faults(&stall.faults);
            self.add_faults(&stall.repairs);
        }
        if kind == RowKind::Missing {
            self.nodes().for_each(|node| self.explain_ineligibility(node));
            return self.add_note_citing(RuleTopic::Winning, t!("why-stalled"));
        }
        for (attempt, mark, _) in failover.defeats() {
            self.add_faults(&attempt.faults);
            self.add_step(attempt.began);
            for event in self.events_between(attempt.began.event, EventId::MAX).take_while(|event| event.at <= mark.at)
            {
                let is_own = message_of(event).is_some_and(|it| {
                    [it.from, it.to].contains(&attempt.node) && self.has_purpose(&it, Purpose::Election)
                });
                if is_own && (is_unlucky(event) || self.is_rejected_request(event) && event.process != attempt.node) {
                    self.add_event(event.id);
                }
            }
            self.add_event(mark.event);
        }
    }

    fn expand_win(&mut self, failover: &Failover, mark: Mark) {
        let is_win = |event: &&Event| matches!(event.kind, EventKind::RoleChanged(state) if state.role == Role::Leader);
        let win = self.events_between(mark.event, EventId::MAX).take_while(|event| !event.starts_step).find(is_win);
        match (win, failover.win.as_ref().map(|win| &win.choice)) {
            (Some(win), _) => self.explain_event(win.id),
            (None, Some(Choice::Recovered(repairs))) if !repairs.is_empty() => self.add_faults(repairs),
            (None, _) => self.add_step(mark),
        }
        if let Some(chosen) = failover.chosen {
            self.add_event_with_rule(chosen.event, self.rule_for(RuleTopic::Ranking));
            self.add_step(chosen);
        }
        let since = failover.detection.map_or(failover.began, |detection| detection.mark);
        self.steps.retain(|step| step.event.is_none_or(|event| event >= since.event));
    }

    fn expand_cost(&mut self, failover: &Failover) {
        let cost = self.sim.accounts().cost(failover);
        for write in cost.corruption.iter().chain(&cost.rejection) {
            self.trace_causes(Some(write.event));
            let is_resume =
                |event: &Event| event.process == write.writer && matches!(event.kind, EventKind::Resumed { .. });
            self.add_if_found(
                self.find_last_before(write.event, is_resume).filter(|event| event.at >= failover.began.at),
            );
        }
        if cost.lost_writes > 0 {
            self.add_if_found(
                self.events_between(failover.began.event, EventId::MAX)
                    .find(|event| matches!(event.kind, EventKind::WriteLost { .. })),
            );
        }
        self.add_step_down(cost.step_down);
        if let Some((old, leader)) = cost.lingering.filter(|old| old.until.is_none()).zip(failover.winner()) {
            self.add_note_citing(RuleTopic::StayingLeader, t!("why-unaware-of-new-leader", node = old.process, leader));
        }
    }
}

/// Whether the event is the loss of a message that could have arrived.
fn is_unlucky(event: &Event) -> bool {
    let (EventKind::Lost { reason, .. } | EventKind::Sent { loss: Some(reason), .. }) = event.kind else {
        return false;
    };
    matches!(reason, LossReason::Random | LossReason::Dropped)
}

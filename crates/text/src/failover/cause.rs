//! The row that says what broke.

use super::{Row, RowKind, Teller};
use crate::formatting::format_node_set;
use crate::lookup::sentence_case;
use crate::t;
use conclave_engine::accounts::failover::{Mark, Means, Problem, Silence};
use conclave_engine::sim::Fault;

impl Teller<'_> {
    pub(super) fn cause(&self) -> Row {
        let title = self.name_faults(&self.failover.cause.faults).unwrap_or_else(|| self.title_without_faults());
        let problem = sentence_case(&self.describe_problem());
        Row::new(
            RowKind::Cause,
            Some(self.failover.since),
            title,
            vec![self.with_step_down(&problem).unwrap_or(problem)],
        )
    }

    /// Continues the sentence about the `problem`, if that made the leader give up.
    fn with_step_down(&self, problem: &str) -> Option<String> {
        let cost = self.sim.accounts().cost(self.failover);
        let step_down = cost.step_down.filter(|_| cost.gave_up && !self.has_noticed_itself())?;
        let mark = Mark { at: step_down.at, event: step_down.step };
        let after =
            if self.origin().is_some() { self.after(mark) } else { t!("failover-later", time = self.time_until(mark)) };
        Some(t!("failover-gave-up", service = self.service, problem = problem.trim_end_matches('.'), after))
    }

    fn title_without_faults(&self) -> String {
        let leader = self.old_leader();
        match self.failover.cause.problem {
            Problem::Startup => t!("failover-started").into(),
            Problem::Paused => t!("failover-random-pause", node = leader),
            Problem::Unheard(_, silence)
            | Problem::Unanswered(silence)
            | Problem::Skipped(_, silence)
            | Problem::Unannounced(_, silence)
            | Problem::RivalUnheard { silence, .. } => match silence {
                Silence::Stopped(node) => t!("failover-random-pause", node),
                Silence::Lost(_) | Silence::Retransmitted => t!("failover-packet-loss").into(),
                Silence::Late => t!("failover-false-alarm").into(),
                _ => t!("failover-lost-place", leader),
            },
            _ => t!("failover-lost-place", leader),
        }
    }

    fn describe_problem(&self) -> String {
        let leader = self.old_leader();
        let service = self.service;
        let has_closed = |process| {
            self.failover
                .detection
                .is_some_and(|it| it.process == process && matches!(it.means, Means::ConnectionClosed(_)))
        };
        let has_fault =
            |fits: fn(&Fault) -> bool| self.failover.cause.faults.all().iter().any(|it| fits(&it.action.fault));
        match self.failover.cause.problem {
            Problem::Startup => t!("failover-problem-startup").into(),
            Problem::Crashed => t!("failover-problem-stopped", service, leader),
            Problem::Paused => t!("failover-problem-paused", service, leader),
            Problem::Frozen => t!("failover-problem-frozen").into(),
            Problem::NoQuorum { reached, total } => t!("failover-problem-no-quorum", leader, reached, total),
            Problem::CutOff(nodes) => t!("failover-problem-cut-off", leader, nodes = format_node_set(nodes)),
            Problem::NoService => t!("failover-problem-no-service", leader, service),
            Problem::Rival(rival) => {
                t!("failover-problem-rival", leader, rival, is_repair = self.failover.counts_from_fault())
            }
            Problem::FormerRival(rival) => t!("failover-problem-former-rival", leader, rival),
            Problem::Handover if !has_fault(|it| matches!(it, Fault::TimeoutNow(_))) => {
                let is_arranged = self.sim.has_service() || has_fault(|it| matches!(it, Fault::Transfer { .. }));
                t!("failover-problem-handover", has_successor = is_arranged && self.failover.stalls.is_empty())
            }
            Problem::Reconfigured => t!("failover-problem-reconfigured", leader),
            Problem::Forced(_) | Problem::Handover => t!("failover-problem-forced", leader),
            Problem::Joined(node) => t!("failover-problem-joined", leader, node),
            Problem::Returned(node) => t!("failover-problem-returned", leader, node),
            Problem::Unheard(process, silence) => with_reason(
                t!("failover-problem-unheard", leader, node = self.name(process), has_closed = has_closed(process)),
                silence,
            ),
            Problem::RivalUnheard { node, rival, silence } => {
                with_reason(t!("failover-problem-unheard", leader = rival, node, has_closed = false), silence)
            }
            Problem::Unannounced(node, silence) => with_reason(t!("failover-problem-unannounced", node), silence),
            Problem::Removed(node) => t!("failover-problem-removed", node),
            Problem::Skipped(node, silence) => with_reason(t!("failover-problem-skipped", node, leader), silence),
            Problem::Unanswered(silence) => with_reason(t!("failover-problem-unanswered", leader, service), silence),
            Problem::Outdated(node) => t!("failover-problem-outdated", node),
            Problem::NotPreferred => t!("failover-problem-not-preferred", leader),
            Problem::SteppedDown(_) | Problem::Displaced => t!("failover-problem-unknown", leader),
        }
    }
}

/// Ends the sentence about a timeout, with its reason if that is known.
fn with_reason(clause: String, silence: Silence) -> String {
    let why: String = match silence {
        Silence::Cut => t!("failover-silence-cut").into(),
        Silence::Stopped(node) => t!("failover-silence-stopped", node),
        Silence::Lost(count) => t!("failover-silence-lost", count),
        Silence::Retransmitted => t!("failover-silence-retransmitted").into(),
        Silence::Delayed => t!("failover-silence-delayed").into(),
        Silence::Disk(node) => t!("failover-silence-disk", node),
        Silence::Clock(node) => t!("failover-silence-clock", node),
        Silence::Late => t!("failover-silence-late").into(),
        Silence::Unknown => return clause + ".",
    };
    t!("failover-because", clause, why)
}

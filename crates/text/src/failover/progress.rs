//! The last row of a failover that has no winner yet. It says what the nodes are doing or waiting for.

use super::{Row, RowKind, Teller, phase_name};
use crate::formatting::format_duration;
use crate::inspector::joint_tally;
use crate::t;
use conclave_engine::sim::facts::failovers::{Activity, Attempt, PhaseKind, Problem};

impl Teller<'_> {
    pub(super) fn progress(&self) -> Option<Row> {
        let failover = self.failover;
        let activity = self.sim.facts().activity(failover)?;
        let mut title = t!("failover-undecided").into();
        let text = match activity {
            Activity::Blocked(_) => return None,
            Activity::Vacancy | Activity::Idle if failover.detection.is_none() && failover.attempts.is_empty() => {
                let title = phase_name(self.sim, failover, PhaseKind::Detection);
                return Some(Row::new(RowKind::Detection, None, title, vec![self.describe_detector()]));
            }
            Activity::Turn(node) => {
                let is_available = self.sim.node(node).is_up() && self.sim.node(node).reaches_service();
                let text = t!("failover-progress-turn", node, is_available);
                let row = Row::new(RowKind::Win, None, t!("failover-chosen", node), vec![text]);
                return Some(Row { is_routine: is_available, ..row });
            }
            Activity::Vacancy => t!("failover-progress-service", service = self.service),
            Activity::Campaign(attempt) => self.describe_tally(attempt),
            Activity::SharedElection => self.words.name("failover", "progress"),
            Activity::Synchronization(node) => {
                title = phase_name(self.sim, failover, PhaseKind::Synchronization);
                t!("failover-progress-synchronizing", node)
            }
            Activity::WithoutQuorum(_) | Activity::Defeated(..) | Activity::Idle => self.next_timeout(),
        };
        // The previous row stays current for one message delay, until the next attempt, or until a service decides.
        let is_routine = self.sim.has_service()
            || activity.is_setback()
            || self.sim.now() <= failover.last_change().at + self.sim.network().config.latency.1;
        Some(Row { is_routine, ..Row::new(RowKind::Win, None, title, vec![text]) })
    }

    fn describe_tally(&self, attempt: &Attempt) -> String {
        let node = attempt.node;
        match joint_tally(&self.sim.inspect(node)) {
            Some(counts) => t!("headline-joint-vote-count", node, counts),
            None => t!(
                "headline-votes-to-lead",
                in_term = self.words.in_term(attempt.term),
                node,
                count = attempt.votes.len(),
                needed = attempt.needed,
                unit = self.unit(attempt.asks_for)
            ),
        }
    }

    /// Says how the failure will be noticed.
    fn describe_detector(&self) -> String {
        let timeout = format_duration(self.sim.failover_rules().timeout);
        match self.failover.cause.problem {
            Problem::Rival(_) => t!("failover-awaits-heartbeat").into(),
            Problem::Startup => self.next_timeout(),
            _ if self.sim.nodes().any(|node| self.sim.inspect(node.id()).leader_expiry.is_some()) => {
                t!("failover-awaits-lapse", timeout)
            }
            _ if self.sim.has_service() => {
                t!("failover-awaits-expiry", service = self.service, leader = self.old_leader(), timeout)
            }
            _ if self.sim.facts().has_late_heartbeats(self.failover) => {
                t!("failover-awaits-silence", leader = self.old_leader())
            }
            _ => self.next_timeout(),
        }
    }

    /// Says whose timer runs out next.
    fn next_timeout(&self) -> String {
        if self.sim.now() < self.words.last_scripted_timeout {
            return t!("headline-scripted-timeout").into();
        }
        let Some((due_at, node)) = self.sim.facts().next_timeout() else { return t!("headline-no-timers").into() };
        let id = if self.failover.previous.is_some() { "runs" } else { "waits" };
        self.words.sentence("headline", id, |key| {
            Some(if key == "node" { node.to_string() } else { format_duration(due_at - self.sim.now()) })
        })
    }
}

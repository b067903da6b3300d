//! The last row of a failover that has no winner yet. It says what the nodes are doing or waiting for.

use super::phases::may_avert_expiry;
use super::{Counter, Row, RowKind, Teller, phase_name};
use crate::formatting::format_duration;
use crate::inspector::joint_tally;
use crate::t;
use conclave_engine::accounts::failover::{Activity, Attempt, PhaseKind, Problem};

impl Teller<'_> {
    pub(super) fn progress(&self) -> Option<Row> {
        let failover = self.failover;
        let activity = self.sim.accounts().activity(failover)?;
        let title = t!("failover-undecided", is_reunion = failover.is_reunion());
        let undecided = |text| Row::new(RowKind::Win, None, title, vec![text]);
        let row = match activity {
            Activity::Blocked(_) => return None,
            Activity::Vacancy | Activity::Idle if failover.detection.is_none() && failover.attempts.is_empty() => {
                return Some(self.awaited_detection());
            }
            Activity::Turn(node) => {
                let is_available = self.sim.node(node).is_up() && self.sim.node(node).reaches_service();
                let text = t!("failover-progress-turn", node, is_available);
                let row = Row::new(RowKind::Win, None, t!("failover-chosen", node), vec![text]);
                return Some(Row { is_routine: is_available, ..row });
            }
            Activity::Vacancy => undecided(t!("failover-progress-service", service = self.service)),
            Activity::Campaign(attempt) => {
                Row { counter: Some(Counter::Tally), ..undecided(self.describe_tally(attempt)) }
            }
            Activity::SharedElection => undecided(self.words.name("failover", "progress")),
            Activity::Synchronization(node) => {
                let title = phase_name(self.sim, failover, PhaseKind::Synchronization);
                Row::new(RowKind::Win, None, title, vec![t!("failover-progress-synchronizing", node)])
            }
            Activity::WithoutQuorum(_) | Activity::Defeated(..) | Activity::Idle => self.next_timeout(undecided),
        };
        // The previous row stays current for one message delay, until the next attempt, or until a service decides.
        let is_routine = self.sim.has_service()
            || activity.is_setback()
            || self.sim.now() <= failover.last_change().at + self.sim.network().config.latency.1;
        Some(Row { is_routine, ..row })
    }

    fn describe_tally(&self, attempt: &Attempt) -> String {
        let node = attempt.node;
        match joint_tally(&self.sim.inspect(node)) {
            Some(counts) => t!("headline-joint-vote-count", node, counts),
            None if attempt.votes.len() >= attempt.needed && self.sim.node(node).disk().busy_until > self.sim.now() => {
                t!("failover-progress-persisting", node)
            }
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
    fn awaited_detection(&self) -> Row {
        let title = phase_name(self.sim, self.failover, PhaseKind::Detection);
        let row = |text| Row::new(RowKind::Detection, None, title, vec![text]);
        let timeout = format_duration(self.sim.failover_rules().timeout);
        match self.failover.cause.problem {
            Problem::Rival(_) => row(t!("failover-awaits-heartbeat").into()),
            Problem::Startup => self.next_timeout(row),
            _ if may_avert_expiry(self.sim, self.failover) => row(String::new()),
            _ if self.sim.nodes().any(|node| self.sim.inspect(node.id()).leader_expiry.is_some()) => {
                row(t!("failover-awaits-lapse", timeout))
            }
            _ if self.sim.has_service() => {
                row(t!("failover-awaits-expiry", service = self.service, leader = self.old_leader(), timeout))
            }
            _ if self.sim.accounts().has_late_heartbeats(self.failover) => {
                row(t!("failover-awaits-silence", leader = self.old_leader()))
            }
            _ => self.next_timeout(row),
        }
    }

    /// Says whose timer runs out next. `row` turns that sentence into a row.
    fn next_timeout(&self, row: impl FnOnce(String) -> Row) -> Row {
        if self.sim.now() < self.words.last_scripted_timeout {
            return row(t!("headline-scripted-timeout").into());
        }
        let Some((due_at, node)) = self.sim.accounts().next_timeout() else {
            return row(t!("headline-no-timers").into());
        };
        let id = if self.failover.previous.is_some() { "runs" } else { "waits" };
        let text = self.words.sentence("headline", id, |key| {
            Some(if key == "node" { node.to_string() } else { format_duration(due_at - self.sim.now()) })
        });
        Row { counter: Some(Counter::Countdown), ..row(text) }
    }
}

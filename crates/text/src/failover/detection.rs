//! The row that says who noticed, or which countdown the cluster is waiting for.

use super::{Row, RowKind, Teller, phase_name};
use crate::formatting::{format_duration, printed_span};
use crate::lookup::sentence_case;
use crate::step_down::describe_cause;
use crate::t;
use conclave_engine::sim::Role;
use conclave_engine::sim::facts::failovers::{Detection, Failover, Means, PhaseKind, Problem};

impl Teller<'_> {
    pub(super) fn detection(&self) -> Option<Row> {
        let Some(detection) = self.failover.detection else { return self.awaited_detection() };
        let node = self.name(detection.process);
        let title = match detection.means {
            Means::Ordered | Means::AlreadyElecting | Means::Started | Means::Rebalance => t!("failover-acted", node),
            _ if detection.mark.at <= self.failover.began.at => t!("failover-reacted", node),
            _ if self.failover.previous.is_none() => {
                t!("failover-went-first", node, time = self.time_until(detection.mark))
            }
            _ => t!("failover-noticed", node, time = self.time_until(detection.mark)),
        };
        Some(Row::new(
            RowKind::Detection,
            Some(detection.mark),
            sentence_case(&title),
            vec![self.describe_means(detection), self.describe_countdown(detection).unwrap_or_default()],
        ))
    }

    /// Accounts for the difference between the timeout and the wait.
    fn describe_countdown(&self, detection: Detection) -> Option<String> {
        let Failover { countdown, began, .. } = self.failover;
        let from = countdown.from.filter(|_| detection.means.timeout().is_some() && detection.mark.at > began.at)?;
        let gap = Some(printed_span(from.min(began.at), from.max(began.at))).filter(|&gap| gap > 0)?;
        let start = match from < began.at {
            true => "before",
            false if countdown.has_restarted => "restart",
            false => "after",
        };
        Some(t!("failover-countdown", start, node = self.name(detection.process), time = format_duration(gap)))
    }

    fn describe_means(&self, detection: Detection) -> String {
        let leader = self.old_leader();
        let service = self.service;
        let timeout = format_duration(detection.means.timeout().unwrap_or(0));
        match detection.means {
            Means::Leaderless(_) => t!("failover-means-first-timeout").into(),
            Means::Timeout(_) => t!("failover-means-timeout", has_connection = self.sim.uses_connections()),
            Means::ConnectionClosed(peer) => t!("failover-means-connection", peer),
            Means::Message(peer) => t!("failover-means-message", peer),
            Means::Rival(rival) => t!("failover-means-yielded", rival),
            Means::LowerRival(rival) => t!("failover-means-challenged", rival),
            Means::Started => t!("failover-means-started").into(),
            Means::AlreadyElecting => t!("failover-means-electing").into(),
            Means::Ordered => t!("failover-means-ordered").into(),
            Means::SteppedDown(cause) => {
                t!("failover-means-stepped-down", reason = describe_cause(self.words, self.sim, cause))
            }
            Means::Expired(_) => t!("failover-means-expired", service, leader, timeout),
            Means::OldSessionExpired(_) => t!("failover-means-old-session", service, leader, timeout),
            Means::LeaseLapsed(_) => t!("failover-means-lapsed", timeout),
            Means::Vacant => t!("failover-means-vacant", service, leader),
            Means::OwnLease => t!("failover-means-own-lease").into(),
            Means::Rebalance => t!("failover-means-rebalance").into(),
        }
    }

    fn awaited_detection(&self) -> Option<Row> {
        let failover = self.failover;
        if failover.win.is_some() || failover.current_stall().is_some() || !failover.attempts.is_empty() {
            return None;
        }
        let timeout = format_duration(self.sim.failover_rules().timeout);
        let text = match failover.cause.problem {
            Problem::Rival(_) => t!("failover-awaits-heartbeat").into(),
            Problem::Startup => self.next_timeout(),
            _ if self.sim.nodes().any(|node| self.sim.inspect(node.id()).leader_expiry.is_some()) => {
                t!("failover-awaits-lapse", timeout)
            }
            _ if self.sim.has_service() => {
                t!("failover-awaits-expiry", service = self.service, leader = self.old_leader(), timeout)
            }
            _ if self.sim.nodes().any(|node| node.is_up() && node.role() == Role::Candidate)
                && !self.sim.has_node_quorums()
                && let Some(progress) = self.words.find("failover.progress") =>
            {
                progress.into()
            }
            _ if self.sim.facts().has_late_heartbeats(failover) => {
                t!("failover-awaits-silence", leader = self.old_leader())
            }
            _ => self.next_timeout(),
        };
        Some(Row::new(RowKind::Detection, None, phase_name(self.sim, failover, PhaseKind::Detection), vec![text]))
    }

    /// Says whose timer runs out next.
    pub(super) fn next_timeout(&self) -> String {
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

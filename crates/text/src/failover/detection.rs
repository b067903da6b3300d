//! The row that says who noticed, and how.

use super::{Row, RowKind, Teller, service_name};
use crate::formatting::{format_duration, format_instant, format_node_set, printed_span};
use crate::lookup::sentence_case;
use crate::step_down::describe_cause;
use crate::t;
use conclave_engine::accounts::failover::{Detection, Failover, Faults, Mark, Means};
use conclave_engine::sim::{Fault, NodeSet};
use std::mem::discriminant;

impl Teller<'_> {
    pub(super) fn detection(&self) -> Option<Row> {
        let detection = self.failover.detection?;
        let node = self.name(detection.process);
        let starters = self.starters(detection);
        let title = match detection.means {
            Means::Ordered if starters.len() > 1 => t!("failover-ordered-together", count = starters.len()),
            Means::AlreadyElecting => t!("failover-continued").into(),
            Means::Ordered => t!("failover-ordered", node),
            Means::OwnLease => t!("failover-reached-service", node, after = self.after(detection.mark)),
            Means::Started | Means::Rebalance => t!("failover-acted", node),
            Means::Rival(_) => t!("failover-gave-way", node, after = self.after(detection.mark)),
            Means::SteppedDown(_) if self.failover.is_reunion() => {
                t!("failover-gave-way", node, after = self.after(detection.mark))
            }
            _ if detection.mark.at < self.failover.since.at && detection.means.timeout().is_some() => {
                t!("failover-timed-out-earlier", node, time = format_instant(detection.mark.at))
            }
            _ if detection.mark.at <= self.failover.since.at => t!("failover-reacted", node),
            _ if self.failover.previous.is_none() => {
                t!("failover-went-first", node, time = self.time_until(detection.mark))
            }
            _ if detection.timer_set == Some(self.failover.since) && !self.failover.counts_from_fault() => {
                t!("failover-waited", node, time = self.time_until(detection.mark))
            }
            _ if detection.mark <= self.failover.began
                && !self.failover.counts_from_fault()
                && self.origin().is_none() =>
            {
                t!("failover-reacted", node)
            }
            Means::SteppedDown(_) => t!("failover-stopped-leading", node, after = self.after(detection.mark)),
            Means::Leaderless(_) => t!("failover-timed-out", node, after = self.after(detection.mark)),
            _ => t!("failover-noticed", node, after = self.after(detection.mark)),
        };
        Some(Row::new(
            RowKind::Detection,
            Some(detection.mark),
            sentence_case(&title),
            vec![
                self.describe_head_start(detection).unwrap_or_default(),
                self.describe_other_starters(detection, starters).unwrap_or_else(|| self.describe_means(detection)),
                self.describe_timeout(detection).unwrap_or_default(),
                self.describe_countdown(detection).unwrap_or_default(),
                self.describe_skew(&self.failover.countdown.skewed_by).unwrap_or_default(),
            ],
        ))
    }

    /// The nodes that were told to begin an election. Where the highest ID wins, timeouts count too, because they decide
    /// how many messages it takes.
    fn starters(&self, detection: Detection) -> NodeSet {
        let Failover { win, since, .. } = self.failover;
        let is_during =
            |mark: Mark| mark.at >= detection.mark.at.min(since.at) && win.as_ref().is_none_or(|win| mark < win.mark);
        let is_alike = |it: &Detection| discriminant(&it.means) == discriminant(&detection.means) && is_during(it.mark);
        let is_counted = |it: &Detection| match it.means {
            Means::Ordered => it.mark.at == detection.mark.at,
            _ => self.sim.elects_highest_id(),
        };
        let suspicions = self.sim.journal().reactions().filter(|it| !it.is_resend).filter_map(|it| it.suspicion);
        suspicions.filter(is_alike).filter(is_counted).map(|it| it.process).collect()
    }

    fn describe_other_starters(&self, detection: Detection, starters: NodeSet) -> Option<String> {
        let others = starters - detection.process.into();
        let is_told = matches!(detection.means, Means::Timeout(_) | Means::Leaderless(_)) && !others.is_empty();
        is_told.then(|| t!("failover-others-timed-out", nodes = format_node_set(others), count = others.len()))
    }

    fn describe_head_start(&self, detection: Detection) -> Option<String> {
        let faults = self.name_later_faults(&self.failover.hastened_by)?;
        let node = if self.sim.has_service() { service_name(self.sim) } else { detection.process.to_string() };
        let clause = match detection.means {
            Means::Ordered => return None,
            Means::Leaderless(_) | Means::AlreadyElecting => t!("failover-already-looking", node),
            _ => t!("failover-missed-earlier", node, leader = self.old_leader()),
        };
        Some(t!("failover-result-of", faults, clause))
    }

    /// The length of the lease or session, which the row's own sentence leaves out.
    fn describe_timeout(&self, detection: Detection) -> Option<String> {
        let timeout = detection.means.timeout().filter(|_| self.sim.has_service())?;
        Some(t!("failover-timeout-length", service = self.service, timeout = format_duration(timeout)))
    }

    /// Accounts for the difference between the timeout and the wait.
    fn describe_countdown(&self, detection: Detection) -> Option<String> {
        let Failover { countdown, since, .. } = self.failover;
        let from = match detection.means {
            Means::Timeout(_) => detection.last_heard?,
            // A renewal that came too late to count doesn't explain the wait.
            means => {
                countdown.from.filter(|from| means.timeout().is_some_and(|it| from + it / 2 <= detection.mark.at))?
            }
        };
        let gap = Some(printed_span(from.min(since.at), from.max(since.at))).filter(|&gap| gap > 0)?;
        let time = format_duration(gap);
        if let Some(faults) = countdown.restarted_by.as_ref().filter(|_| from > since.at) {
            return Some(self.because_of(faults, &t!("failover-countdown-restarted", time)));
        }
        let node = self.name(detection.process);
        let is_earlier = from < since.at;
        let origin = self.origin().unwrap_or_else(|| t!("failover-origin-fault").into());
        (self.failover.counts_from_fault() && detection.mark.at > since.at).then(|| match self.service {
            // ZooKeeper's own leader hears of a heartbeat later than the server that got it.
            "queue" => t!("failover-countdown-session", is_earlier, origin, time),
            service => t!("failover-countdown", service, is_earlier, origin, node, time),
        })
    }

    pub(super) fn describe_skew(&self, drifts: &Faults) -> Option<String> {
        let is_fast = matches!(drifts.all().last()?.action.fault, Fault::Drift(_, 1..));
        let faults = self.name_later_faults(drifts)?;
        Some(t!("failover-result-of", faults, clause = t!("failover-countdown-skewed", is_fast)))
    }

    fn describe_means(&self, detection: Detection) -> String {
        let leader = self.old_leader();
        let service = self.service;
        match detection.means {
            _ if self.failover.countdown.was_shortest => t!("failover-means-shortest").into(),
            Means::Leaderless(_) => t!("failover-means-first-timeout").into(),
            Means::Timeout(_) if let Some(own) = self.words.find("failover.timeout") => own.into(),
            Means::Timeout(_) => t!("failover-means-timeout", has_connection = self.sim.notices_crashes()),
            Means::ConnectionClosed(peer) => t!("failover-means-connection", peer),
            Means::Message(peer) => t!("failover-means-message", peer),
            Means::Rival(rival) => t!("failover-means-yielded", rival),
            Means::LowerRival(rival) => t!("failover-means-challenged", rival),
            Means::Started => t!("failover-means-started").into(),
            Means::AlreadyElecting => t!("failover-means-electing").into(),
            Means::Ordered if let Some(order) = self.name_later_faults(&self.failover.hastened_by) => order + ".",
            Means::Ordered => t!("failover-means-ordered").into(),
            Means::SteppedDown(cause) => {
                t!("failover-means-stepped-down", reason = describe_cause(self.words, self.sim, cause))
            }
            Means::Expired(_) => t!("failover-means-expired", service, leader),
            Means::OldSessionExpired(_) => t!("failover-means-old-session", service, leader),
            Means::LeaseLapsed(_) => t!("failover-means-lapsed", node = detection.process),
            Means::Vacant => t!("failover-means-vacant", service, leader),
            Means::OwnLease => t!("failover-means-own-lease").into(),
            Means::Rebalance => t!("failover-means-rebalance").into(),
        }
    }
}

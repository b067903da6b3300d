//! Where the time of a failover went.

use super::activity::synchronizing_node;
use super::{Failover, Mark, Means, Obstacle};
use crate::accounts::Accounts;
use crate::sim::facts::Period;
use crate::sim::{CompactSort, Micros, NodeSet};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Phase {
    pub kind: PhaseKind,
    pub from: Micros,
    pub until: Micros,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PhaseKind {
    /// An old leader still worked, so this isn't part of the outage.
    StillLeading,
    /// No process had noticed yet.
    Detection,
    /// No node could take over.
    Blocked,
    /// The network had healed, but TCP had yet to retransmit.
    Backoff,
    FailedAttempt,
    /// Failed attempts, together with the waits between them.
    Retries,
    /// The wait for the next attempt.
    Retry,
    /// The attempt that won or is in progress.
    Election,
    /// A candidate or the service waited for these nodes, which didn't answer.
    Unanswered(NodeSet),
    /// The leader had stepped down, but the service had yet to confirm or replace it.
    Service,
    /// The lease or session had run out, but the process that noticed had yet to check it and act.
    Poll,
    /// The watch notification was on its way to the next client.
    Notification,
    /// A quorum agreed, and waited in case a better vote arrived.
    Finalization,
    /// The chosen node brought its followers up to date.
    Synchronization,
    /// The winner's first messages were on their way to a quorum.
    Announcement,
}

impl PhaseKind {
    /// Its ID in the JSON summary and in the catalogs.
    pub fn id(self) -> &'static str {
        match self {
            PhaseKind::StillLeading => "still_leading",
            PhaseKind::Detection => "detection",
            PhaseKind::Blocked => "blocked",
            PhaseKind::FailedAttempt | PhaseKind::Retries => "failed_attempt",
            PhaseKind::Backoff => "tcp_backoff",
            PhaseKind::Retry => "retry",
            PhaseKind::Election => "election",
            PhaseKind::Unanswered(_) => "unanswered",
            PhaseKind::Service => "service",
            PhaseKind::Poll => "poll",
            PhaseKind::Notification => "notification",
            PhaseKind::Finalization => "finalization",
            PhaseKind::Synchronization => "synchronization",
            PhaseKind::Announcement => "announcement",
        }
    }
}

/// With more phases than this, the failed attempts include the waits between them, and waits for replies merge.
const MAX_PHASES: usize = 7;
/// Later waits count toward the phase around them.
const MAX_WAITS: usize = 16;

impl Failover {
    pub(crate) fn add_wait(&mut self, wait: Phase) {
        if self.waits.len() < MAX_WAITS {
            self.waits.push(wait);
        }
    }

    /// When the election that the candidates share began, or began again.
    pub(crate) fn election_start(&self) -> Option<Mark> {
        let last_defeat = self.attempts.iter().filter_map(|attempt| Some(attempt.defeat?.0)).max();
        Some(self.detection?.mark).max(last_defeat).max(self.stalls.last().and_then(|stall| stall.ended))
    }
}

impl Accounts<'_> {
    /// Divides a failover's period into phases without gaps, up to now if it hasn't ended.
    pub fn phases(self, failover: &Failover) -> Vec<Phase> {
        self.phases_from(failover, failover.since.at)
    }

    /// From `began` on, the phases other than [`PhaseKind::StillLeading`] add up to the outage, if there is one.
    pub fn phases_from(self, failover: &Failover, from: Micros) -> Vec<Phase> {
        let until = failover.period().until.unwrap_or(self.sim.now());
        let spans = self.spans(failover, until);
        let mut times = vec![from, failover.began.at.clamp(from, until), until];
        times.extend(spans.iter().flat_map(|span| [span.from, span.until]).map(|time| time.clamp(from, until)));
        times.sort_compactly();
        times.dedup();
        let kind_at = |time| match spans.iter().find(|span| (span.from..span.until).contains(&time)) {
            Some(span) => span.kind,
            // A service needs no further timeout.
            None if self.sim.has_service() => PhaseKind::Election,
            None if time < failover.began.at => PhaseKind::StillLeading,
            None => PhaseKind::Retry,
        };
        let mut phases: Vec<Phase> =
            times.windows(2).map(|pair| Phase { kind: kind_at(pair[0]), from: pair[0], until: pair[1] }).collect();
        join_equal(&mut phases);
        if phases.len() > MAX_PHASES {
            for index in 1..phases.len() - 1 {
                let kinds = [index - 1, index, index + 1].map(|it| phases[it].kind);
                if let [PhaseKind::Unanswered(_), PhaseKind::Election, wait @ PhaseKind::Unanswered(_)] = kinds {
                    phases[index].kind = wait;
                }
            }
            phases.dedup_by(|next, phase| {
                let (PhaseKind::Unanswered(first), PhaseKind::Unanswered(second)) = (phase.kind, next.kind) else {
                    return false;
                };
                *phase = Phase { kind: PhaseKind::Unanswered(first | second), until: next.until, ..*phase };
                true
            });
            for index in 1..phases.len() - 1 {
                if (phases[index].kind, phases[index + 1].kind) == (PhaseKind::Retry, PhaseKind::FailedAttempt) {
                    phases[index].kind = PhaseKind::Retries;
                }
            }
        }
        join_equal(&mut phases);
        phases
    }

    /// When no leader worked, in order. A leader that a service appointed doesn't work while it can't commit.
    fn outages_between(self, from: Micros, until: Micros) -> Vec<Period> {
        let facts = self.sim.facts();
        let all = facts.outage_periods().all();
        let later = &all[all.partition_point(|outage| outage.until.is_some_and(|end| end <= from))..];
        let mut outages: Vec<Period> = later.iter().copied().take_while(|outage| outage.from < until).collect();
        if self.sim.has_service() {
            for blocked in facts.write_outages_during(from, until).iter().map(|it| it.period) {
                outages.insert(outages.partition_point(|it| it.from <= blocked.from), blocked);
            }
        }
        outages.retain(|outage| outage.from < until && outage.until != Some(outage.from));
        outages
    }

    /// The parts of a failover that ends at `end`. Where they overlap, the first one counts.
    fn spans(self, failover: &Failover, end: Micros) -> Vec<Phase> {
        let mut spans = Vec::new();
        let mut add = |kind, from, until| spans.push(Phase { kind, from, until });
        // Without a service, the time before a healthy leader's loss is its challenger's timeout and election.
        let start = if self.sim.has_service() { 0 } else { failover.began.at };
        let mut working_since = None;
        for outage in self.outages_between(failover.began.at, end) {
            let from = working_since.unwrap_or(start);
            add(PhaseKind::StillLeading, from, outage.from.max(from));
            working_since = working_since.max(Some(outage.until.unwrap_or(end)));
        }
        add(PhaseKind::StillLeading, working_since.unwrap_or(end), end);
        for stall in &failover.stalls {
            let kind = match stall.obstacle {
                Obstacle::AbsentWinner { winner, .. } => PhaseKind::Unanswered(winner.into()),
                Obstacle::Backoff => PhaseKind::Backoff,
                _ => PhaseKind::Blocked,
            };
            add(kind, stall.began.at, stall.ended.map_or(end, |mark| mark.at));
        }
        // A wait in an attempt that failed is part of that attempt.
        let last_defeat = failover.defeats().map(|(_, mark, _)| mark.at).max().unwrap_or(0);
        for wait in &failover.waits {
            let is_outside_attempts = matches!(wait.kind, PhaseKind::Retry | PhaseKind::Backoff)
                || failover.detection.is_some_and(|it| wait.until <= it.mark.at);
            add(wait.kind, if is_outside_attempts { wait.from } else { wait.from.max(last_defeat) }, wait.until);
        }
        if let (Some(from), Some(detection)) = (failover.countdown.from, failover.detection)
            && let Some(timeout) = detection.means.timeout().filter(|_| self.sim.failover_rules().expires_on_ticks)
        {
            add(PhaseKind::Poll, from + timeout, detection.mark.at);
        }
        let counts_votes = failover.attempts.iter().any(|attempt| attempt.asks_for.is_some());
        let start = if counts_votes {
            failover.leading_attempt().map(|attempt| attempt.began)
        } else {
            failover.election_start()
        };
        let was_electing = failover.detection.is_some_and(|it| it.means == Means::AlreadyElecting);
        let noticed = failover.detection.map(|it| it.mark).into_iter().chain(start).min();
        add(if was_electing { PhaseKind::Election } else { PhaseKind::Detection }, 0, noticed.map_or(end, |it| it.at));
        if self.sim.has_service() && failover.detection.is_some_and(|it| matches!(it.means, Means::SteppedDown(_))) {
            add(PhaseKind::Service, 0, failover.attempts.first().map_or(end, |attempt| attempt.began.at));
        }
        if let Some(chosen) =
            failover.chosen.filter(|_| failover.win.is_some() || synchronizing_node(self.sim).is_some())
        {
            add(PhaseKind::Synchronization, chosen.at, end);
        }
        add(PhaseKind::Announcement, failover.win.as_ref().map_or(end, |win| win.mark.at), end);
        if let Some(start) = start.or(failover.win.as_ref().map(|win| win.mark)).filter(|_| !failover.is_recovery()) {
            add(PhaseKind::Election, start.at, end);
        }
        for attempt in &failover.attempts {
            match attempt.defeat {
                Some(_) if failover.is_stalled(attempt) => {}
                Some((mark, _)) if self.sim.has_service() => {
                    add(PhaseKind::Unanswered(attempt.node.into()), attempt.began.at, mark.at)
                }
                Some((mark, _)) if mark <= failover.began => add(PhaseKind::Retries, attempt.began.at, mark.at),
                Some((mark, _)) => add(PhaseKind::FailedAttempt, attempt.began.at, mark.at),
                None => add(PhaseKind::Election, attempt.began.at, end),
            }
        }
        if let Some(stall) = failover.stalls.first().filter(|_| !counts_votes && !self.sim.has_service()) {
            add(PhaseKind::Election, 0, stall.began.at);
        }
        spans
    }
}

/// Merges adjacent phases of the same kind.
pub fn join_equal(phases: &mut Vec<Phase>) {
    phases.dedup_by(|next, phase| {
        if [PhaseKind::FailedAttempt, PhaseKind::Retries].iter().all(|it| [next.kind, phase.kind].contains(it)) {
            next.kind = PhaseKind::Retries;
            phase.kind = PhaseKind::Retries;
        }
        if next.kind == phase.kind {
            phase.until = next.until;
        }
        next.kind == phase.kind
    });
}

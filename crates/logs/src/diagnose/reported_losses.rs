//! Keeps one member's evidence against a leader or a peer if the other logs neither confirm nor contradict it.

use super::Evidence;
use super::finding::{Cause, Finding, Incident};
use super::notices::Stated;
use super::warnings::MAX_EXCERPT_SPAN;
use crate::analyze::SLACK;
use crate::parse::{LogEvent, LogEventKind as Kind, MemberId, Notice, SymptomKind};
use crate::time::LogTime;

impl Evidence<'_> {
    /// A finding for the first member that lost its leader at a time at which no tenure is known to end.
    pub(super) fn explain_reported_loss(&self) -> Option<Finding> {
        let log = self.log;
        let loss = log.events.iter().find_map(|event| Some((event, self.unaccounted_loss(event)?)));
        let mut agreements = self
            .symptoms(log.first, log.last)
            .filter(|(_, symptom)| matches!(symptom.kind, SymptomKind::MasterDownAgreed(_)));
        let (loss, leader) = loss.or_else(|| agreements.find_map(|(event, symptom)| Some((event, symptom.peer?))))?;
        let refusal = log.losses_between(leader, loss.at, loss.at + SLACK).iter().find(|loss| loss.closed);
        let (cause, lines) = match (self.master_down(leader, loss.at), refusal) {
            (Some(agreed @ (Cause::MasterDown { is_agreed: true, .. }, _)), _) => agreed,
            (_, Some(refusal)) if self.is_redis() && log.line_after(leader, refusal.at).is_none() => {
                (Cause::LeaderDown, vec![refusal.line])
            }
            _ => (Cause::LostContact, Vec::new()),
        };
        let (incident, lines) = (Incident::ReportedLoss { leader }, [vec![loss.line], lines].concat());
        Some(Finding { incident, member: loss.member, at: loss.at, cause, lines, leaderless: 0 })
    }

    fn is_demoted_after(&self, master: MemberId, at: LogTime) -> bool {
        self.tenures.iter().any(|tenure| tenure.leader == master && tenure.from < Some(at) && tenure.until > Some(at))
    }

    fn is_redis(&self) -> bool {
        self.log.system.has_sentinels || self.log.system.is_sharded
    }

    /// The leader that `event` reports as lost, unless that is part of a known change, a startup or a shutdown.
    fn unaccounted_loss(&self, event: &LogEvent) -> Option<MemberId> {
        let (log, at) = (self.log, event.at);
        let leader = match event.kind {
            // A replica also loses its connection when it's told to follow another master.
            Kind::LostLeader { leader, .. } if !self.is_redis() => leader?,
            Kind::LostLeader { leader, .. }
                if self.symptoms(at, at).any(|(_, symptom)| symptom.kind == SymptomKind::MasterDown) =>
            {
                leader?
            }
            Kind::LostPeer { peer, closed: true } if self.is_redis() => peer,
            // After a failover, sentinels list a master that is still cut off as a replica.
            Kind::LostPeer { peer, .. } if log.system.has_sentinels && self.is_demoted_after(peer, at) => peer,
            _ => return None,
        };
        let is_routine = log.events_between(at - SLACK, at + SLACK).iter().any(|other| match other.kind {
            Kind::Started | Kind::ShutdownRequested => other.member == event.member,
            Kind::BecameLeader { .. } | Kind::LeaderChanged { .. } | Kind::SawLeader { .. } => {
                !self.is_redis() && other.at >= at
            }
            kind => matches!(kind, Kind::Handover { .. }),
        });
        let is_known = || {
            let mut ends = self.tenures.iter().filter(|tenure| tenure.is_end_dated).filter_map(|tenure| tenure.until);
            !self.is_redis() && ends.any(|end| (at - self.lead_time()..at + SLACK).contains(&end))
        };
        let is_logged = leader != event.member && log.line_at(event.member, at).is_some();
        (is_logged && !is_routine && !log.system.uses_lock && !is_known()).then_some(leader)
    }

    /// A finding for a Redis node or sentinel that a short excerpt shows as failed, even if it came back.
    pub(super) fn explain_reported_failure(&self) -> Option<Finding> {
        let log = self.log;
        if log.last - log.first > MAX_EXCERPT_SPAN {
            return None;
        }
        let nodes = self.stated(log.first, log.last, |_, notice| notice == Notice::NodeFailed);
        let node = nodes.into_iter().find(|stated| !self.has_election_since(stated.first));
        node.or_else(|| self.failed_sentinel()).map(Stated::into_finding)
    }

    fn failed_sentinel(&self) -> Option<Stated> {
        let mut symptoms = self.symptoms(self.log.first, self.log.last);
        let (down, about) = symptoms.find(|(_, symptom)| symptom.kind == SymptomKind::SentinelDown)?;
        let back = symptoms.find(|(event, symptom)| {
            (event.member, symptom.kind, symptom.peer) == (down.member, SymptomKind::PeerRecovered, about.peer)
        });
        let lines = [down.line].into_iter().chain(back.map(|(event, _)| event.line)).collect();
        let stated = Stated::lasting(Notice::SentinelDown, down.member, about.peer, down.at..=down.at, lines);
        Some(Stated { recovered_at: back.map(|(event, _)| event.at), ..stated })
    }
}

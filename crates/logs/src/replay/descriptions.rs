//! The headlines and event descriptions of an observed run.

use super::member_state::{Liveness, MemberState};
use super::observed_run::{ObservedEvent, ObservedKind, ObservedRun, Reason};
use crate::report::{format_clock, format_date, format_month_and_day, has_date, same_day};
use crate::split::KnownDate;
use conclave_engine::sim::Micros;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_text::headline::{Headline, Severity};
use conclave_text::messages::{log_page, log_report};
use conclave_text::{EventLine, Topic, t};

impl ObservedRun {
    /// The name by which the report refers to `member`.
    pub(super) fn name(&self, member: usize) -> &str {
        let label = self.member_details.get(member).map(|details| &details.label);
        label.or(self.members.get(member)).map_or("", String::as_str)
    }

    /// The name of `member` in drawings, which truncate long names.
    pub(super) fn short_name(&self, member: usize) -> &str {
        let is_unnamed = self.member_details.get(member).is_some_and(|details| details.is_unnamed);
        if is_unnamed { t!("logs-member-unnamed") } else { self.name(member) }
    }

    /// Whether each shard has its own leader.
    pub(crate) fn is_sharded(&self) -> bool {
        self.known_system().is_some_and(|system| system.is_sharded)
    }

    /// Whether separate monitoring processes, such as Redis Sentinel, choose the leader without ever leading.
    pub(crate) fn has_sentinels(&self) -> bool {
        self.known_system().is_some_and(|system| system.has_sentinels)
    }

    /// Formats a time in the run as a time of day, such as `23:35:45.119`.
    pub fn format_time(&self, at: Micros) -> String {
        format_clock(self.to_unix(at))
    }

    /// The text that follows a time of day: ` UTC`, or nothing if the logs state no time zone.
    pub fn zone_suffix(&self) -> &'static str {
        if self.zone_assumed { "" } else { " UTC" }
    }

    /// A description such as `etcd, 3 known members, 23:35:40 to 23:35:50 UTC on December 18, 2026`. It omits an assumed year or zone.
    pub fn describe_cluster(&self) -> String {
        let (first, last) = (self.start_time, self.to_unix(self.length));
        let date = |at| match self.known_date {
            KnownDate::Full if has_date(at) => format_date(at),
            KnownDate::MonthAndDay => format_month_and_day(at),
            _ => String::new(),
        };
        let time = |at| format_clock(at)[..8].to_owned();
        let system = format!("{} {}", log_report::vocabulary(&self.system).system, self.version);
        let system = system.trim_end();
        let zone = self.zone_suffix();
        if same_day(first, last) {
            let until = time(last) + zone;
            return log_page::cluster_summary(self.members.len(), system, &time(first), &until, &date(first));
        }
        let date_time = |at| format!("{} {}", date(at), time(at)).trim_start().to_owned();
        log_page::multi_day_cluster_summary(self.members.len(), system, &date_time(first), &(date_time(last) + zone))
    }

    pub fn describe_missing_data(&self) -> String {
        let vocab = log_report::vocabulary(&self.system);
        let has_terms = self.events.iter().any(|event| event.term.is_some());
        let uses_terms = self.known_system().is_some_and(|system| system.uses_terms);
        log_report::limitations(&vocab, uses_terms && !has_terms)
    }

    pub fn headline(&self, states: &[MemberState], at: Micros) -> Headline {
        let vocab = log_report::vocabulary(&self.system);
        let leaders: Vec<usize> = (0..states.len()).filter(|&index| states[index].is_leader()).collect();
        let names: Vec<&str> = leaders.iter().map(|&index| self.name(index)).collect();
        let is_unresponsive_leader =
            |member: &MemberState| member.liveness == Liveness::Unresponsive && member.role == Some(Role::Leader);
        let title = match leaders.as_slice() {
            [] => match states.iter().position(is_unresponsive_leader) {
                Some(index) if states[index].inferred => t!("logs-headline-leader-unreachable", who = self.name(index)),
                Some(index) => t!("logs-headline-leader-paused", who = self.name(index)),
                None if !self.has_had_leader(at) => t!("logs-headline-leader-unknown", role = vocab.leader),
                None if self.excerpt => t!("logs-headline-no-known-leader", role = vocab.leader),
                None => t!("logs-headline-no-leader", role = vocab.leader),
            },
            [one] => log_page::leader_headline(names[0], vocab.leader, vocab.term, states[*one].term),
            _ => log_page::multiple_leaders(&names, vocab.leader, self.is_sharded()),
        };
        // The diagnosis covers a whole incident, including what happens after `at`.
        let is_diagnosis = |text: &String| self.diagnosis.as_ref().is_some_and(|diagnosis| diagnosis.text == *text);
        let in_effect =
            self.causes.iter().filter(|(since, text)| since.is_some_and(|since| since <= at) && !is_diagnosis(text));
        let general_cause = || self.causes.iter().find(|(since, _)| since.is_none());
        let cause = in_effect.max_by_key(|(since, _)| *since).or_else(general_cause).map(|(_, text)| text.clone());
        // Several leaders are a problem only if the system is not sharded.
        let severity = if leaders.len() > 1 && !self.is_sharded() { Severity::SplitBrain } else { Severity::Normal };
        let next_leader = leaders.is_empty().then(|| self.describe_next_leader(at)).flatten();
        Headline::new(severity, title, cause.into_iter().chain(next_leader).collect::<Vec<_>>().join(" "))
    }

    /// Names the next leader after `at`, so that a leaderless moment isn't mistaken for the outcome.
    fn describe_next_leader(&self, at: Micros) -> Option<String> {
        let mut later = self.events[self.events_until(at)..].iter();
        let next = later.find(|event| matches!(event.kind, ObservedKind::BecameLeader { .. }))?;
        let (who, role) = (self.name(next.node), log_report::vocabulary(&self.system).leader);
        let is_election = matches!(next.kind, ObservedKind::BecameLeader { already: false, .. });
        is_election.then(|| t!("logs-headline-next-leader", who, role, at = self.format_time(next.at)))
    }

    fn has_had_leader(&self, at: Micros) -> bool {
        self.events[..self.events_until(at)].iter().any(|event| matches!(event.kind, ObservedKind::BecameLeader { .. }))
    }

    pub fn describe_event(&self, event: &ObservedEvent) -> String {
        let vocab = log_report::vocabulary(&self.system);
        let who = self.name(event.node);
        let peer = event.peer.map(|peer| self.name(peer));
        let in_term = event.term.map_or(String::new(), |term| t!("logs-in-term", term = vocab.term, number = term));
        let reason_text = |reason: Option<Reason>| match reason {
            Some(Reason::LostQuorum) => t!("logs-reason-quorum-lost"),
            Some(Reason::HigherTerm) => t!("logs-reason-higher-term"),
            Some(Reason::StoreFailed) => t!("logs-reason-renewal-failed"),
            Some(Reason::Stopped) => t!("logs-reason-shutdown"),
            Some(Reason::HasLeader) => t!("logs-reason-has-leader"),
            Some(Reason::VotedOrBehind) => t!("logs-reason-voted-or-ahead"),
            Some(Reason::DiskFull) => t!("logs-reason-disk-full"),
            None => "",
        };
        let text = match (event.kind, peer) {
            (ObservedKind::Started, _) => t!("logs-event-starts", who),
            (ObservedKind::Down, _) if self.is_only_unreachable(event.node, Liveness::Down, event.inferred) => {
                t!("logs-event-unreachable", who)
            }
            (ObservedKind::Down, _) => t!("logs-event-down", who),
            (ObservedKind::Unresponsive, _) if event.inferred => t!("logs-event-unresponsive", who),
            (ObservedKind::Unresponsive, _) => t!("logs-event-paused", who),
            (ObservedKind::SteppedDown(_), _) if event.inferred => {
                t!("logs-event-no-longer-leader", who, role = vocab.leader)
            }
            (ObservedKind::BecameLeader { already: true, .. }, _) => {
                t!("logs-event-already-leader", who, role = vocab.leader, in_term)
            }
            (ObservedKind::BecameLeader { .. }, _) => {
                t!("logs-event-becomes-leader", who, role = vocab.leader, in_term)
            }
            (ObservedKind::BecameFollower, Some(leader)) => t!("logs-event-follows", who, leader, in_term),
            (ObservedKind::BecameFollower, None) => t!("logs-event-becomes-follower", who, in_term),
            (ObservedKind::SteppedDown(reason), _) => log_page::stepped_down(who, reason_text(reason)),
            (ObservedKind::BecameCandidate { pre_vote: true }, _) => t!("logs-event-pre-vote", who, in_term),
            (ObservedKind::BecameCandidate { .. }, _) => t!("logs-event-election", who, in_term),
            (ObservedKind::Voted { pre_vote: true }, Some(peer)) => log_page::pre_votes(who, peer, &in_term),
            (ObservedKind::Voted { .. }, Some(peer)) => log_page::votes(who, peer, &in_term),
            (ObservedKind::RefusedVote(reason), Some(peer)) => log_page::denies_vote(who, peer, reason_text(reason)),
            (ObservedKind::SawLeader, Some(peer)) => t!("logs-event-sees-leader", who, peer, role = vocab.leader),
            (ObservedKind::LostLeader, Some(peer)) => t!("logs-event-loses-named-leader", who, peer),
            (ObservedKind::LostPeer, Some(peer)) => t!("logs-event-loses-peer", who, peer),
            (ObservedKind::FoundPeer, Some(peer)) => t!("logs-event-finds-peer", who, peer),
            (ObservedKind::Handover, Some(peer)) => t!("logs-event-transfer-to", who, peer),
            (ObservedKind::Handover, None) => t!("logs-event-transfer", who),
            (ObservedKind::Committed { index, .. }, _) => t!("logs-event-commits", who, index, in_term),
            (ObservedKind::ShutdownRequested, _) => t!("logs-event-shutdown", who),
            (ObservedKind::FatalError(reason), _) => log_page::fatal_error(who, reason_text(reason)),
            (ObservedKind::Joined { is_learner: false }, _) => t!("logs-event-joins", who),
            (ObservedKind::Joined { .. }, _) => t!("logs-event-joins-learner", who),
            (ObservedKind::Left, _) => t!("logs-event-leaves", who),
            (ObservedKind::RoleUnknown, _) => t!("logs-event-role-unknown", who, role = vocab.leader),
            (ObservedKind::StoreFailed, _) => t!("logs-event-store-fails", who),
            (ObservedKind::LostLeader, None) => t!("logs-event-loses-leader", who),
            (_, None) => who.to_owned(),
        };
        if event.inferred { text + t!("logs-event-inferred") } else { text }
    }

    /// The text, time and topic that the event list shows for the event with this index.
    pub fn event_line(&self, event: usize) -> Option<EventLine> {
        let observed = self.events.get(event)?;
        let (topic, routine) = (observed.topic(), observed.is_routine());
        Some(EventLine { event: event as u64, at: observed.at, topic, routine, text: self.describe_event(observed) })
    }
}

impl ObservedEvent {
    pub fn topic(&self) -> Topic {
        use ObservedKind::*;
        match self.kind {
            Started | Down | Unresponsive | ShutdownRequested | FatalError(_) | Joined { .. } | Left => Topic::Actions,
            BecameLeader { .. } | BecameFollower | SteppedDown(_) | RoleUnknown | BecameCandidate { .. } => {
                Topic::Leadership
            }
            LostLeader | Handover => Topic::Leadership,
            Voted { .. } | RefusedVote(_) => Topic::Messages,
            FoundPeer | LostPeer | SawLeader | StoreFailed | Committed { .. } => Topic::Internal,
        }
    }

    /// Whether the event is frequent background activity, such as a connection change or a commit.
    pub fn is_routine(&self) -> bool {
        self.topic() == Topic::Internal
    }
}

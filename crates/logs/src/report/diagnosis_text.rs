//! The sentences of a diagnosis: the cause, its evidence, what to check and which log is missing.

use super::cause_labels::{cause_label, describe_ineligibility};
use super::diagnosis::is_about_end;
use super::reporter::Reporter;
use super::sentinel_failovers::is_agreed_mark;
use super::time_format::format_duration;
use crate::analyze::{EndCause, SLACK, StartEvidence, Tenure, TenureEnd, end_cause};
use crate::diagnose::{Attempts, Cause, Finding, Incident, Stall, Takeover};
use crate::line_ref::LineRef;
use crate::parse::{
    Epochs, Failure, LeaderKind, LogEvent, LogEventKind, MemberId, Notice, Quirk, StallKind, SymptomKind,
};
use crate::time::{LogTime, SECOND};
use conclave_text::messages::log_report::format_names;
use conclave_text::t;

/// The diagnosis says when a longer stall began.
const LONG_STALL: LogTime = 15 * SECOND;

/// The sentence about an incident, followed by the one about its likely cause.
pub(super) fn with_cause(incident: &str, cause: &str) -> String {
    format!("{incident} {}", t!("diagnosis-likely-cause", cause))
}

impl Reporter<'_> {
    /// Describes a finding: first the lead, which names the incident and its cause, and then the evidence.
    pub(super) fn describe_finding(&self, finding: &Finding) -> Vec<String> {
        let (who, role) = (self.name(finding.member), self.vocab.leader);
        let at = self.format_incident_time(finding.at, false);
        let cause = match &finding.cause {
            Cause::Stated(stated) if stated.notice == Notice::LeaderUnreachable(Failure::Local) => {
                t!("diagnosis-cause-local-error")
            }
            _ => cause_label(finding.id()),
        };
        let evidence = self.describe_evidence(finding);
        let is_planned = matches!(finding.cause, Cause::PlannedTransfer { .. });
        let is_unknown = finding.cause == Cause::Unknown;
        let ended = self.tenures.iter().find(|tenure| is_about_end(finding, tenure));
        let dated = ended.is_none_or(|tenure| tenure.is_end_dated);
        let mut sentences = match &finding.incident {
            Incident::LeaderChange if let Some(text) = self.describe_early_failover(finding) => vec![text],
            Incident::LeaderChange if let Some(silence) = self.describe_silent_leader(finding) => {
                return [with_cause(&silence, cause), evidence].into_iter().filter(|text| !text.is_empty()).collect();
            }
            Incident::LeaderChange
                if let Some(witness) = ended.and_then(|tenure| self.sole_witness(tenure))
                    && !matches!(finding.cause, Cause::MasterDown { .. }) =>
            {
                let witness = self.name(witness);
                let headline = t!("diagnosis-contact-lost", witness, role, who, at);
                match finding.cause {
                    Cause::LostContact => {
                        vec![headline, t!("diagnosis-contact-lost-unconfirmed", witness, who)]
                    }
                    _ => vec![with_cause(&headline, cause), evidence],
                }
            }
            Incident::LeaderChange if is_unknown && !dated && self.log.system.has_sentinels => {
                vec![t!("report-replaced-undated", who)]
            }
            Incident::LeaderChange
                if is_unknown && let Some(text) = self.describe_reacquisition(finding.member, finding.at) =>
            {
                vec![text]
            }
            Incident::LeaderChange if let Cause::PlannedTransfer { to } = finding.cause => {
                let next = self.successor_in(finding);
                let is_inferred = next.is_none_or(|next| !is_start_dated(next));
                let at = self.format_incident_time(next.and_then(|next| next.from).unwrap_or(finding.at), is_inferred);
                let end = ended.and_then(|tenure| end_cause(self.log, &self.outages, tenure, next));
                let shutdown = matches!(end, Some(EndCause::HandedOver { for_shutdown: true, .. }));
                let shutdown = if shutdown { t!("diagnosis-shutting-down", who) } else { String::new() };
                vec![t!("diagnosis-takeover", to = self.name(to), who, at, cause), shutdown]
            }
            Incident::LeaderChange
                if matches!(finding.cause, Cause::MasterDown { .. })
                    && let Some(mark) =
                        self.down_marks(finding).into_iter().max_by_key(|mark| is_agreed_mark(mark)) =>
            {
                let at = self.format_incident_time(mark.at, false);
                vec![t!("diagnosis-marked-down", cause, who, at), evidence, self.describe_possible_faults(finding)]
            }
            Incident::LeaderChange if let Cause::LockVacant(takeover) = finding.cause => {
                let (to, at) = (self.name(takeover.by), self.format_incident_time(takeover.at, false));
                vec![t!("diagnosis-takeover", to, who, at, cause), evidence]
            }
            Incident::LeaderChange => {
                let at = ended.map_or(at, |tenure| self.format_end_time(tenure, finding.at));
                let headline =
                    if dated { t!("diagnosis-leader-change", who, at) } else { t!("report-end-undated", who) };
                if is_unknown {
                    vec![headline, t!("diagnosis-unknown").into(), evidence]
                } else {
                    vec![with_cause(&headline, cause), evidence]
                }
            }
            Incident::ContactLoss { .. } => {
                let [lost, restored] = self.describe_contact_loss(finding).unwrap_or_default();
                if finding.cause == Cause::LostContact {
                    vec![lost, restored]
                } else {
                    vec![with_cause(&lost, cause), evidence, restored]
                }
            }
            Incident::Election => vec![t!("diagnosis-election", cause, who, role, at), evidence],
            Incident::FailoverRequest => vec![t!("diagnosis-manual-failover", at), evidence],
            &Incident::ReportedLoss { leader } => {
                let headline = t!("diagnosis-contact-lost", witness = who, role, who = self.name(leader), at);
                let evidence = self.describe_evidence(&Finding { member: leader, ..finding.clone() });
                match finding.cause {
                    Cause::LostContact => {
                        vec![headline, t!("diagnosis-contact-lost-unconfirmed", witness = who, who = self.name(leader))]
                    }
                    _ => vec![with_cause(&headline, cause), evidence],
                }
            }
            Incident::SharedLoss(loss) => self.describe_shared_loss(loss, &at, cause),
            Incident::Circumstance if matches!(finding.cause, Cause::Trigger(_)) => {
                vec![t!("diagnosis-candidate-cause", text = evidence)]
            }
            Incident::Circumstance => {
                vec![format!("{} {evidence}", t!("diagnosis-circumstance", at = self.format_time(finding.at)))]
            }
            Incident::FailedJoin => {
                vec![with_cause(&t!("diagnosis-failed-join", who, at), cause), evidence]
            }
            Incident::Stated(stated) if is_unknown => vec![self.describe_stated(stated)],
            Incident::Stated(stated) => {
                vec![with_cause(&self.describe_stated(stated), cause), evidence]
            }
            Incident::Warning if self.is_cut_off(finding) => vec![t!("diagnosis-cut-off", who), evidence],
            Incident::Warning => {
                let has_change = self.findings.iter().any(|other| other.incident == Incident::LeaderChange);
                let outcome =
                    if has_change || self.contact_loss().is_some() || self.describe_unplaced_change().is_some() {
                        ""
                    } else {
                        t!("diagnosis-warning-outcome")
                    };
                vec![t!("diagnosis-warning", cause, at), evidence, outcome.into()]
            }
            // The sentinel had won its election by the time it gave up.
            Incident::FailedElections { .. }
                if self.log.system.has_sentinels
                    && matches!(finding.cause, Cause::IneligibleReplicas(_) | Cause::PromotionTimedOut) =>
            {
                vec![with_cause(t!("diagnosis-failover-aborted"), cause), evidence]
            }
            Incident::FailedElections { attempts, until } => {
                let [headline, cause, doubt] = self.describe_election_failure(finding, attempts, *until, cause);
                let lead = if cause.is_empty() { headline } else { format!("{headline} {cause}") };
                vec![lead, self.describe_attempts(finding, attempts), evidence, doubt]
            }
        };
        // These causes name the successor already.
        if finding.incident == Incident::LeaderChange && !is_planned && !matches!(finding.cause, Cause::LockVacant(_)) {
            sentences.extend(self.describe_successor(finding));
            let rejoining = self.rejoining(finding);
            sentences.extend(rejoining.map(|event| t!("diagnosis-rejoined", who, at = self.format_time(event.at))));
        }
        sentences.retain(|sentence| !sentence.is_empty());
        sentences
    }

    /// The sentences on when a member lost contact with the leader and when it regained it, if `finding` is about that.
    pub(super) fn describe_contact_loss(&self, finding: &Finding) -> Option<[String; 2]> {
        let Incident::ContactLoss { leader, until } = finding.incident else { return None };
        let (who, leader, at) =
            (self.name(finding.member), self.name(leader), self.format_incident_time(finding.at, false));
        Some([
            t!("diagnosis-contact-lost", witness = who, role = self.vocab.leader, who = leader, at),
            t!("diagnosis-contact-restored", who, leader, until = self.format_time(until)),
        ])
    }

    /// Formats the time `at` at which `tenure` ended. Only the leader's own log gives the exact time.
    pub(super) fn format_end_time(&self, tenure: &Tenure, at: LogTime) -> String {
        self.format_incident_time(at, matches!(tenure.end, Some(TenureEnd::Lost | TenureEnd::Restarted)))
    }

    /// Says who led after the leader change that `finding` is about, and since when.
    fn describe_successor(&self, finding: &Finding) -> Option<String> {
        let next = self.successor_in(finding)?;
        let at = self.format_incident_time(next.from.unwrap_or(next.first_seen.at), false);
        let (to, is_dated) = (self.name(next.leader), is_start_dated(next));
        Some(match next.leader == finding.member {
            true => t!("diagnosis-regained", to, at, is_dated),
            false => t!("diagnosis-successor", to, at, is_dated),
        })
    }

    /// The tenure that follows the leader change that `finding` is about.
    pub(super) fn successor_in(&self, finding: &Finding) -> Option<&Tenure> {
        let next = self.successor(self.tenures.iter().position(|tenure| is_about_end(finding, tenure))?)?;
        // In a manual Redis failover, the old master is demoted several seconds after the promotion.
        let is_target = finding.cause == Cause::PlannedTransfer { to: next.leader } && next.from.is_some();
        let is_new =
            (is_target || next.from.unwrap_or(next.first_seen.at) >= finding.at - SLACK) && !next.may_predate_logs;
        (is_new && next.leader_kind == LeaderKind::Elected).then_some(next)
    }

    /// Describes a finding that ranks below the `main` one.
    pub(super) fn describe_further_finding(&self, finding: &Finding, main: &Finding) -> String {
        let text = self.describe_finding(finding).join(" ");
        match finding.incident {
            Incident::LeaderChange => t!("diagnosis-further-change", text, is_earlier = finding.at < main.at),
            _ => text,
        }
    }

    /// The timeline entry for a leader change whose cause only the symptoms show.
    pub(super) fn describe_explained_end(&self, finding: &Finding, at: &str) -> String {
        let who = self.name(finding.member);
        match finding.cause {
            Cause::MasterDown { .. } if let Some(mark) = self.down_marks(finding).first() => {
                self.describe_mark(mark, who)
            }
            Cause::LockVacant(takeover) => t!("diagnosis-lock-vacant-by", at = self.format_time(takeover.at), who),
            _ => t!("diagnosis-explained-end", at, who, cause = cause_label(finding.id())),
        }
    }

    pub(super) fn list(&self, members: impl IntoIterator<Item = MemberId>) -> String {
        let mut names = self.names(members);
        names.sort_unstable();
        format_names(&names)
    }

    fn describe_attempts(&self, finding: &Finding, attempts: &Attempts) -> String {
        let who = self.name(finding.member);
        let text = match *attempts {
            Attempts::Terms(first, last) if first == last => {
                t!("diagnosis-attempt", who, term = self.vocab.term, number = first)
            }
            Attempts::Terms(first, last) => t!("diagnosis-attempts", who, terms = self.vocab.term_plural, first, last),
            Attempts::PreVotes => t!("diagnosis-pre-votes", who),
            Attempts::RivalLeaders(ref rivals) => t!("diagnosis-rival-leaders", names = self.list(rivals.clone())),
            Attempts::Witnessed { first, last, ref rejected } => {
                let seen = t!("diagnosis-witnessed", who, terms = self.vocab.term_plural, first, last);
                match self.list(rejected.iter().copied()) {
                    names if names.is_empty() => seen,
                    names => format!("{seen} {}", t!("diagnosis-rejected-candidates", names)),
                }
            }
            Attempts::Unspecified if self.log.system.uses_quorum => t!("diagnosis-no-majority", who),
            Attempts::Unspecified => String::new(),
        };
        let is_described = |event: &&LogEvent| match (attempts, event.kind) {
            (&Attempts::Terms(first, last), LogEventKind::BecameCandidate { term: Some(term), pre_vote: false }) => {
                (first..=last).contains(&term)
            }
            (Attempts::PreVotes | Attempts::Unspecified, LogEventKind::BecameCandidate { .. }) => {
                event.at >= finding.at
            }
            _ => false,
        };
        if text.is_empty() || matches!(finding.incident, Incident::FailedElections { until: Some(_), .. }) {
            return text;
        }
        let candidacies: Vec<_> = self.log.events_of(finding.member, LogTime::MIN).filter(is_described).collect();
        self.qualify_attempts(text, &candidacies)
    }

    /// The sentences that support the cause. Empty if the cause says it all.
    fn describe_evidence(&self, finding: &Finding) -> String {
        let (who, store) = (self.name(finding.member), self.vocab.store);
        match &finding.cause {
            Cause::Stall(stall) => self.describe_stall(stall),
            Cause::Trigger(trigger) => self.describe_trigger(trigger, finding.member),
            Cause::Connections { member, failures } => self.describe_failures(*member, failures, &finding.lines),
            &Cause::BrokenLink { follower, leader, outbound, inbound } => {
                let describe =
                    |(from, failure, to)| self.describe_failures(from, &[(failure, Some(to))], &finding.lines);
                [(follower, outbound, leader), (leader, inbound, follower)].map(describe).join(" ")
            }
            &Cause::ManualFailover(Some((promoted, at))) => {
                t!("diagnosis-failover-completed", who = self.name(promoted), at = self.format_time(at))
            }
            Cause::ManualFailover(None) => t!("diagnosis-failover-incomplete").into(),
            Cause::LostQuorum { down } if down.is_empty() => match t!("diagnosis-quorum-silent", who) {
                silence if self.rules_out_pause(finding) => silence,
                silence => format!("{silence} {}", t!("diagnosis-quorum-pause")),
            },
            Cause::LostQuorum { down } if 2 * down.len() < self.log.voter_count(finding.at) => {
                t!("diagnosis-members-down-partial", who, names = self.list(down.clone()))
            }
            Cause::LostQuorum { down } => {
                t!("diagnosis-members-down", names = self.list(down.clone()), count = down.len())
            }
            Cause::VotesUnanswered { voters } => {
                t!("diagnosis-votes-unanswered", who, names = self.list(voters.clone()))
            }
            Cause::Unknown if let Some(text) = self.describe_lost_sentinel_election(finding) => text,
            Cause::Unknown if let Some(at) = self.stale_message_time(finding) => {
                t!("diagnosis-stale-message", who, at = self.format_time(at))
            }
            &Cause::MissedRenewal { from, until, is_lock_gone } => {
                let (at, duration) = (self.format_time(from), format_duration(until - from));
                t!("diagnosis-missed-renewal", who, at, duration, is_lock_gone)
            }
            Cause::SentinelsDown { down, votes } => {
                let (names, count) = (self.list(down.clone()), down.len());
                t!("diagnosis-sentinels-down", names, count, total = count + votes, votes)
            }
            Cause::LeaseRenewal(Some(Failure::Throttled)) | Cause::StoreUnreachable(Failure::Throttled) => {
                t!("diagnosis-throttled").into()
            }
            Cause::LeaseRenewal(failure) => {
                let renewal = (self.log.system.has(Quirk::PromotesAfterLocking) && failure.is_none())
                    .then(|| t!("diagnosis-renewal", who));
                let error = failure.map(|failure| {
                    t!("diagnosis-store-error", who, store, error = self.describe_error(failure, &finding.lines))
                });
                renewal.into_iter().chain(error).collect::<Vec<_>>().join(" ")
            }
            Cause::StoreUnreachable(failure) => {
                t!("diagnosis-store-error", who, store, error = self.describe_error(*failure, &finding.lines))
            }
            Cause::SessionExpired => t!("diagnosis-session-expired", who),
            Cause::SessionTimeout(silence) => {
                let silence = match silence.map(format_duration) {
                    Some(duration) => t!("diagnosis-session-silent-for", who, duration),
                    None => t!("diagnosis-session-silent", who),
                };
                format!("{silence} {}", t!("diagnosis-session-at-risk"))
            }
            Cause::LockVacant(takeover) => self.describe_takeover(takeover, &finding.lines),
            Cause::HigherTerm { peer, rejoined } => {
                t!("diagnosis-higher-term", who, peer = self.name(*peer), rejoined, term = self.vocab.term)
            }
            &Cause::FollowerTimedOut { follower, at } => {
                let (witness, at) = (self.name(follower), self.format_time(at));
                let loss = t!("diagnosis-contact-lost", witness, role = self.vocab.leader, who, at);
                format!("{loss} {}", t!("diagnosis-contact-lost-unconfirmed", witness, who))
            }
            Cause::SawHigherTerm => t!("diagnosis-saw-higher-term", who, term = self.vocab.term),
            Cause::IsolatedFollower { leader, voters, attempts, is_mutual } => {
                let has_log = self.log.has_log(*leader);
                let (leader, names) = (self.name(*leader), self.list(voters.clone()));
                let attempts = attempts.as_ref().map(|attempts| self.describe_attempts(finding, attempts));
                let rejection = match has_log {
                    true => t!("diagnosis-rejected-for-leader", names, who, leader),
                    false => t!("diagnosis-rejected-repeatedly", names, who),
                };
                let silence = is_mutual.then(|| t!("diagnosis-leader-no-contact", leader, who));
                attempts.into_iter().chain([rejection]).chain(silence).collect::<Vec<_>>().join(" ")
            }
            Cause::Stated(stated) => self.describe_stated(stated),
            Cause::IneligibleReplicas(replicas) => {
                let groups = replicas.chunk_by(|one, other| one.0 == other.0);
                let sentences =
                    groups.map(|group| describe_ineligibility(group[0].0, &self.list(group.iter().map(|&(_, id)| id))));
                sentences.collect::<Vec<_>>().join(" ")
            }
            Cause::ZxidRollover => t!("diagnosis-zxid-rollover").into(),
            Cause::Unresponsive => self.describe_possible_faults(finding),
            Cause::FellSilent(silence) => self.explain_silence(finding, silence),
            Cause::LostContact => String::new(),
            Cause::StillRunning { at } => t!("diagnosis-still-running", who, at = self.format_time(*at)),
            Cause::MasterDown { is_agreed: false, .. } => t!("diagnosis-sdown", who),
            Cause::MasterDown { votes: None, .. } => t!("diagnosis-odown", who),
            &Cause::MasterDown { votes: Some((count, quorum)), .. } => t!("diagnosis-odown-votes", who, count, quorum),
            Cause::PromotionTimedOut => t!("diagnosis-promotion-timeout").into(),
            Cause::EpochMismatch(None) => t!("diagnosis-epoch-lower").into(),
            &Cause::EpochMismatch(Some(Epochs { leader, own, is_hex })) => {
                let [leader, own] =
                    [leader, own].map(|epoch| if is_hex { format!("{epoch:#x}") } else { epoch.to_string() });
                t!("diagnosis-epochs", who, leader, own)
            }
            Cause::LeaderDown => self.describe_downtime(finding),
            Cause::OutOfMemory
            | Cause::DiskFull
            | Cause::FatalError
            | Cause::Shutdown
            | Cause::LeaderRemoved
            | Cause::PlannedTransfer { .. }
            | Cause::Partition
            | Cause::Unknown => String::new(),
        }
    }

    /// When a peer ignored a late message from the leader that `finding` is about, if nothing else shows that leader.
    pub(super) fn stale_message_time(&self, finding: &Finding) -> Option<LogTime> {
        let seen = self.tenures.iter().find(|tenure| is_about_end(finding, tenure))?.first_seen;
        let mut symptoms = self.symptoms_since(seen.at).take_while(|(event, _)| event.at == seen.at);
        symptoms
            .any(|(event, symptom)| event.line == seen.line && matches!(symptom.kind, SymptomKind::StaleLeader(_)))
            .then_some(seen.at)
    }

    /// What the replica that acquired the lock found.
    fn describe_takeover(&self, takeover: &Takeover, lines: &[LineRef]) -> String {
        let to = self.name(takeover.by);
        let probe = takeover.failed_probe.map(|(peer, failure)| {
            t!("diagnosis-probe-failed", who = self.name(peer), error = self.describe_error(failure, lines))
        });
        let request = takeover.was_requested.then(|| t!("diagnosis-failover-requested").into());
        [t!("diagnosis-lock-vacant", to)].into_iter().chain(probe).chain(request).collect::<Vec<_>>().join(" ")
    }

    fn describe_stall(&self, stall: &Stall) -> String {
        let who = self.name(stall.member);
        let sentence = match (stall.kind, stall.duration.map(format_duration)) {
            (StallKind::SlowDisk, Some(duration)) => t!("diagnosis-slow-sync", who, duration),
            (StallKind::SlowDisk, None) => t!("diagnosis-slow-disk", who),
            (StallKind::Pause, Some(duration)) => t!("diagnosis-paused-for", who, duration),
            (StallKind::Pause, None) => t!("diagnosis-paused", who),
            (StallKind::LateHeartbeat, Some(duration)) => t!("diagnosis-late-heartbeats", who, duration),
            (StallKind::SlowProcessing, Some(duration)) => t!("diagnosis-slow-processing", who, duration),
            (StallKind::LateHeartbeat | StallKind::SlowProcessing, None) => t!("diagnosis-overloaded", who),
        };
        // The cited line may be from long after the incident.
        let sentence = match stall.duration.filter(|&duration| duration > LONG_STALL) {
            Some(duration) => {
                format!("{sentence} {}", t!("diagnosis-stall-start", at = self.format_time(stall.at - duration)))
            }
            None => sentence,
        };
        match stall.heartbeat_delay.map(format_duration) {
            Some(duration) => format!("{sentence} {}", t!("diagnosis-late-heartbeats", who, duration)),
            None => sentence,
        }
    }

    /// One sentence for each error, which names the peers that it affected.
    pub(super) fn describe_failures(
        &self,
        member: MemberId,
        failures: &[(Failure, Option<MemberId>)],
        lines: &[LineRef],
    ) -> String {
        let mut failures = failures.to_vec();
        failures.sort_unstable();
        let mut errors: Vec<(String, Vec<MemberId>)> = Vec::new();
        for (failure, peer) in failures {
            let error = self.describe_peer_error(failure, peer, lines);
            match errors.iter_mut().find(|(other, _)| *other == error) {
                Some((_, peers)) => peers.extend(peer),
                None => errors.push((error, Vec::from_iter(peer))),
            }
        }
        let who = self.name(member);
        let describe = |(error, peers): (String, Vec<MemberId>)| match self.list(peers) {
            names if names.is_empty() => t!("diagnosis-connections-failed", who, error),
            names => t!("diagnosis-cannot-connect", who, names, error),
        };
        errors.into_iter().map(describe).collect::<Vec<_>>().join(" ")
    }
}

/// Whether the leader of `tenure` logged its own takeover.
pub(super) fn is_start_dated(tenure: &Tenure) -> bool {
    tenure.from.is_some() && tenure.start_evidence == StartEvidence::Logged && !tenure.reported_by_peers
}

//! What a Patroni agent decides: whether to take over, and whether it may remain the primary without the service
//! (L-10 to L-14; patroni/ha.py).

use super::candidate::Candidate;
use super::databases::LocalState;
use super::demotion::Demotion;
use super::disk::Lease;
use super::eligibility::Lsn;
use super::message::Message;
use super::process::{Fx, Timer, rule};
use super::settings::LeaseSettings;
use super::standby::StandbyChoice;
use crate::sim::{Exclusion, Micros, NodeSet, Note, ProcessId, Reason};

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Agent {
    survey: Option<Survey>,
    pub standby: StandbyChoice,
    /// With `compare_wal`, the local time of the first request that the service has yet to answer.
    pub unanswered_since: Option<Micros>,
    /// When a replica's next cycle is due if the service answers its latest request.
    pub next_cycle_at: Micros,
    /// With `compare_wal`, this is refreshed before each event.
    pub local: LocalState,
    /// The current members and, while the key is free, all those seen since it was last held.
    pub members: NodeSet,
    /// Whether this node's last demotion was a fast shutdown instead of an immediate one.
    pub stopped_cleanly: bool,
    pub demotion: Option<Demotion>,
    /// The node that this one's latest switchover named.
    pub successor: Option<ProcessId>,
    /// Whether this primary passed a failsafe check after its last renewal.
    pub is_in_failsafe: bool,
    /// The local time until which a primary's failsafe request keeps this replica out of the race.
    pub failsafe_until: Micros,
    /// The record that this node last tried to replace with its own.
    pub replaced: Lease,
    /// The replicas that answered in this node's latest race.
    pub answered: NodeSet,
    /// The nodes that it left out of that race, because their member keys had expired.
    pub unregistered: NodeSet,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Question {
    /// Whether this node should replace the record.
    Race(Lease),
    Failsafe,
    /// Whether the replicas have the WAL of a primary whose shutdown hangs.
    CatchUp,
}

/// One round of status requests.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Survey {
    question: Question,
    sent_at: Micros,
    unanswered: NodeSet,
    answers: Vec<Answer>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct Answer {
    pub node: ProcessId,
    pub lag: u64,
    pub stopped_at: Option<Lsn>,
    pub priority: u64,
    pub is_primary: bool,
}

impl Candidate {
    /// Takes the member keys from a response, unless a later response overtook it (L-14, `load_cluster_from_dcs`).
    pub(super) fn observe_members(&mut self, lease: &Lease, members: NodeSet) {
        // Two responses with one version may be out of order, and the holder must not forget a member that it has listed.
        let is_repeated =
            lease.holder == self.me && self.observed.is_some_and(|(latest, _)| lease.version == latest.version);
        if lease.holder == 0 || is_repeated {
            self.agent.members = self.agent.members | members;
        } else if self.observed.is_none_or(|(latest, _)| lease.version >= latest.version) {
            self.agent.members = members;
        }
    }

    /// The other nodes that this agent knows of.
    fn known_peers(&self, lease: &Lease, settings: &LeaseSettings) -> NodeSet {
        let listed = if settings.failsafe_mode { lease.members } else { NodeSet::default() };
        (self.agent.members | listed) - ProcessId::Node(self.me).into()
    }

    /// The nodes that this one would yield to if they had more WAL.
    pub(super) fn rivals(&self, lease: &Lease, settings: &LeaseSettings) -> NodeSet {
        let competes = |node: &ProcessId| match lease.standby {
            Some(standby) => node.number() == standby,
            // A switchover leaves out the old primary (`manual_failover_process_no_leader`).
            None => !lease.is_switchover || node.number() != lease.last_holder,
        };
        self.known_peers(lease, settings).nodes().filter(competes).collect()
    }

    /// Tries to acquire a lease that is free or has expired, unless this node isn't eligible or another is a better
    /// choice (`is_healthiest_node`).
    pub(super) fn enter_race(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        let me = fx.settings.replica(fx.me, &lease, &self.agent.local.wal);
        let refusal = match me.exclusion {
            Some(Exclusion::NoFailover) => Some((11, Reason("has_nofailover"))),
            Some(Exclusion::NotSynchronous) => Some((12, Reason("not_synchronous"))),
            Some(Exclusion::Lag) => Some((10, Reason("lags_too_far"))),
            Some(Exclusion::NotInFailsafeList) => Some((13, Reason("not_in_failsafe_list"))),
            Some(Exclusion::NoData) => Some((15, Reason("has_no_data"))),
            None => (fx.now < self.agent.failsafe_until).then_some((13, Reason("primary_is_alive"))),
        };
        if let Some((number, reason)) = refusal {
            fx.because(rule(number));
            return fx.ignore(reason);
        }
        // A new cluster has no positions to compare, but a node with a lag is meant to become a replica.
        let is_founder = lease.last_holder == 0 && me.lag == 0;
        if !fx.settings.compare_wal || self.is_leader() || is_founder || lease.successor == Some(fx.me) {
            return self.acquire(lease, fx);
        }
        let (known, rivals) = (self.known_peers(&lease, fx.settings), self.rivals(&lease, fx.settings));
        self.agent.unregistered = fx.peers().filter(|&node| !known.contains(node)).collect();
        let is_asked = |&node: &ProcessId| rivals.contains(node) || node.number() == lease.last_holder;
        let asked = (known - self.agent.local.refusing).nodes().filter(is_asked).collect();
        fx.because(rule(11));
        self.start_survey(Question::Race(lease), asked, fx);
    }

    /// Whether this node is still the primary and no other has held the key since it expired.
    pub(super) fn may_retake(&self, lease: &Lease, fx: &Fx<'_>) -> bool {
        fx.settings.compare_wal && self.is_leader() && lease.holder == 0 && lease.last_holder == self.me
    }

    /// Ends failsafe operation, and updates the synchronous standby (L-12) and the failsafe list (L-14).
    pub(super) fn on_renewed(&mut self, lease: &Lease, fx: &mut Fx<'_>) {
        self.agent.is_in_failsafe = false;
        self.cancel_survey(fx);
        if self.update_standby(lease, fx) {
            return self.poll(fx);
        }
        if fx.settings.is_failsafe() && lease.members != self.agent.members {
            self.poll(fx);
        }
    }

    /// Asks every other member whether this one may remain the primary (L-13, `check_failsafe_topology`).
    pub(super) fn check_failsafe(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(13));
        let asked = self.known_peers(&self.observed.unwrap_or_default().0, fx.settings);
        self.start_survey(Question::Failsafe, asked, fx);
    }

    /// Asks the candidates of a switchover for their positions (L-17, `is_failover_possible`).
    pub(super) fn check_catch_up(&mut self, candidates: NodeSet, fx: &mut Fx<'_>) {
        fx.because(rule(17));
        self.start_survey(Question::CatchUp, candidates - self.agent.local.refusing, fx);
    }

    fn start_survey(&mut self, question: Question, asked: NodeSet, fx: &mut Fx<'_>) {
        if self.agent.survey.as_ref().is_some_and(|survey| survey.question == question) {
            return;
        }
        self.agent.survey = Some(Survey { question, sent_at: fx.now, unanswered: asked, answers: Vec::new() });
        if asked.is_empty() {
            return self.finish_survey(fx);
        }
        fx.set_timer(Timer::Status, fx.settings.status_timeout());
        for node in asked.nodes() {
            fx.send(node, Message::GetStatus { sent_at: fx.now, is_failsafe: question == Question::Failsafe });
        }
    }

    pub(super) fn cancel_survey(&mut self, fx: &mut Fx<'_>) {
        self.agent.survey = None;
        fx.cancel_timer(Timer::Status);
    }

    pub(super) fn on_get_status(&mut self, from: ProcessId, sent_at: Micros, is_failsafe: bool, fx: &mut Fx<'_>) {
        // The REST server starts only after `ensure_dcs_access` (patroni/__main__.py).
        if fx.settings.compare_wal && self.observed.is_none() {
            fx.because(rule(18));
            return fx.ignore(Reason("has_not_reached_service"));
        }
        if is_failsafe {
            fx.because(rule(13));
            self.agent.failsafe_until = fx.now + fx.settings.timing().lease_duration;
        }
        let wal = self.agent.local.wal;
        let me = fx.settings.replica(fx.me, &self.observed.unwrap_or_default().0, &wal);
        // An agent starts its database only after it has reached the service.
        let position = if wal.is_empty || self.observed.is_none() { Lsn::MIN } else { wal.position() };
        let stopped_at = (fx.settings.compare_wal && !wal.is_streaming).then_some(position);
        let is_primary = self.is_writable();
        fx.send(
            from,
            Message::Status { sent_at, lag: me.apparent_lag(), stopped_at, priority: me.priority, is_primary },
        );
    }

    pub(super) fn on_status(&mut self, sent_at: Micros, answer: Answer, fx: &mut Fx<'_>) {
        let is_awaited = |survey: &&mut Survey| survey.sent_at == sent_at && survey.unanswered.contains(answer.node);
        let Some(survey) = self.agent.survey.as_mut().filter(is_awaited) else {
            return fx.ignore(Reason("old_answer"));
        };
        survey.unanswered = survey.unanswered - answer.node.into();
        survey.answers.push(answer);
        if survey.unanswered.is_empty() {
            self.finish_survey(fx);
        }
    }

    /// Decides with the answers that have arrived.
    pub(super) fn finish_survey(&mut self, fx: &mut Fx<'_>) {
        let Some(Survey { question, sent_at, unanswered, answers }) = self.agent.survey.take() else { return };
        fx.cancel_timer(Timer::Status);
        let has_primary = answers.iter().any(|answer| answer.is_primary);
        match question {
            Question::Race(lease) => self.finish_race(lease, &answers, has_primary, fx),
            Question::CatchUp => self.finish_demotion(fx),
            Question::Failsafe => {
                fx.because(rule(13));
                if has_primary || !unanswered.is_empty() {
                    return self.step_down(Reason("failsafe_failed"), fx);
                }
                if !std::mem::replace(&mut self.agent.is_in_failsafe, true) {
                    fx.note(Note::InFailsafe);
                }
                self.set_deadline(fx.settings.failsafe_interval().saturating_sub(fx.now - sent_at).max(1), fx);
            }
        }
    }

    /// Withdraws in favor of a replica with more WAL, or with as much and a higher priority (`_is_healthiest_node`).
    fn finish_race(&mut self, lease: Lease, answers: &[Answer], has_primary: bool, fx: &mut Fx<'_>) {
        let me = fx.settings.replica(fx.me, &lease, &self.agent.local.wal);
        let (wal, competing) = (self.agent.local.wal, self.rivals(&lease, fx.settings));
        let rivals = || answers.iter().filter(|answer| answer.priority > 0 && competing.contains(answer.node));
        let compare =
            |rival: &Answer| rival.stopped_at.map_or(me.apparent_lag().cmp(&rival.lag), |lsn| lsn.cmp(&wal.position()));
        let has_priority = |rival: &Answer| rival.priority > me.priority && rival.node.number() != lease.last_holder;
        fx.because(rule(11));
        if self.observed.is_none_or(|(latest, _)| latest != lease) {
            fx.ignore(Reason("older_record"));
        } else if has_primary || fx.now < self.agent.failsafe_until {
            fx.ignore(Reason("primary_is_alive"));
        } else if rivals().any(|rival| lease.successor == Some(rival.node)) {
            fx.ignore(Reason("another_was_named"));
        } else if rivals().any(|rival| compare(rival).is_gt()) {
            fx.ignore(Reason("another_is_ahead"));
        } else if rivals().any(|rival| compare(rival).is_eq() && has_priority(rival)) {
            fx.ignore(Reason("another_has_priority"));
        } else {
            self.agent.answered = answers.iter().map(|answer| answer.node).collect();
            self.acquire(lease, fx);
        }
    }
}

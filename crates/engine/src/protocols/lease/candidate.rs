//! A candidate: polls, acquires and renews the lease (L-1 to L-7).

use super::disk::Lease;
use super::message::{Message, WATCH_ID};
use super::patroni::{Agent, Answer};
use super::pending_requests::PendingRequests;
use super::process::{Fx, Timer, rule};
use super::rule_switches::Switch;
use super::timing::time_to_next_attempt;
use crate::sim::{Micros, NodeSet, Note, ProcessId, Reason};

pub(super) const SERVICE: ProcessId = ProcessId::Server(1);

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Candidate {
    pub(super) me: u8,
    /// Identifies this process in the lease record. It changes on restart, so that the new process doesn't inherit the
    /// lease. Always 0 with `stable_identity`.
    identity: Micros,
    /// Id of the latest request. Without a request timeout, responses to earlier requests are stale.
    pub(super) request_id: u64,
    /// With a request timeout, the requests whose responses still count.
    pending: PendingRequests,
    /// How long the last successful write took, if the time until the holder steps down counts from its response.
    pub(super) renewal_delay: Micros,
    /// The newest lease record seen, and the local time at which it was first seen.
    pub(super) observed: Option<(Lease, Micros)>,
    /// When this candidate sent its unanswered `Put` (a write of the lease record), if there is one.
    pub(super) put_sent_at: Option<Micros>,
    /// While this candidate is the leader, its term: the number of times that the lease has been acquired.
    pub(super) leader_term: Option<u64>,
    /// Whether this leader's lease may have expired, so that it leads only until the grace period ends.
    pub(super) in_jeopardy: bool,
    /// Whether this leader is in jeopardy and has stopped working.
    pub(super) suspends_work: bool,
    pub(super) resigning: bool,
    /// Whether writes to the store carry a fencing token: the number of times that the lease has been acquired.
    pub(super) uses_sequencer: bool,
    /// Whether the timer for the renewal deadline is set. With `renews_in_rounds`, it is set only while a renewal is
    /// being attempted.
    pub(super) deadline_running: bool,
    pub(super) agent: Agent,
}

impl Candidate {
    pub(super) fn boot(fx: &mut Fx<'_>) -> Candidate {
        let mut candidate = Candidate {
            me: fx.me.number(),
            identity: 0,
            request_id: fx.now,
            pending: PendingRequests::default(),
            renewal_delay: 0,
            observed: None,
            put_sent_at: None,
            leader_term: None,
            in_jeopardy: false,
            suspends_work: false,
            resigning: false,
            uses_sequencer: fx.settings.sequencer,
            deadline_running: false,
            agent: Agent::default(),
        };
        candidate.reset_identity(fx);
        candidate.poll(fx);
        candidate
    }

    /// Sets the ID that this process writes to the lease: the current time (unique per boot), or 0 if IDs are stable.
    pub(super) fn reset_identity(&mut self, fx: &Fx<'_>) {
        self.identity = if fx.settings.stable_identity { 0 } else { fx.now };
    }

    pub(super) fn is_leader(&self) -> bool {
        self.leader_term.is_some()
    }

    pub(super) fn is_own(&self, lease: &Lease) -> bool {
        lease.holder == self.me && lease.identity == self.identity
    }

    /// The local times at which this candidate saw another holder's last renewal and at which that lease expires (L-2).
    /// `None` if no other node holds the lease.
    pub(super) fn expiry_window(&self) -> Option<(Micros, Micros)> {
        let (lease, observed_at) = self.observed.filter(|(lease, _)| lease.holder != 0 && !self.is_own(lease))?;
        Some((observed_at, observed_at + lease.duration))
    }

    /// Renews the lease as the holder, or otherwise reads the record (L-1).
    pub(super) fn poll(&mut self, fx: &mut Fx<'_>) {
        fx.because(rule(1));
        match fx.settings.request_timeout() {
            Some(timeout) if !self.resigning => self.pending.drop_timed_out(fx.now, timeout),
            _ => self.pending.clear(),
        }
        self.request_id += 1;
        self.pending.add(self.request_id, fx.now);
        self.resigning = false;
        let timing = fx.settings.timing();
        let wait = match self.is_leader() {
            true => fx.settings.renewal_retry_interval(),
            false => fx.random_between(timing.retry_period, fx.settings.max_poll_interval()),
        };
        let wait = self.wait_for_response(wait, fx);
        fx.set_timer(Timer::Poll, wait);
        if self.is_leader() && fx.settings.renews_in_rounds && !self.deadline_running {
            self.set_deadline(timing.renew_deadline, fx);
        }
        match self.observed {
            Some((lease, _)) if self.is_leader() && self.is_own(&lease) => self.renew(lease, fx),
            _ => fx.send(SERVICE, Message::Get { request_id: self.request_id }),
        }
    }

    /// How long to wait after a request. A Patroni replica retries until the service answers, and only then waits for
    /// the rest of its `cycle` (L-4).
    fn wait_for_response(&mut self, cycle: Micros, fx: &Fx<'_>) -> Micros {
        if !fx.settings.compare_wal {
            return cycle;
        }
        let since = *self.agent.unanswered_since.get_or_insert(fx.now);
        self.agent.next_cycle_at = fx.now + cycle;
        if self.is_leader() { cycle } else { cycle.min(time_to_next_attempt(fx.now - since)) }
    }

    /// Takes a new request ID and makes the responses to all earlier requests stale.
    pub(super) fn start_request(&mut self, fx: &Fx<'_>) {
        self.request_id += 1;
        self.pending.clear();
        self.pending.add(self.request_id, fx.now);
    }

    /// Whether this candidate is still waiting for the response to `request_id`.
    fn accept_response(&mut self, request_id: u64, fx: &Fx<'_>) -> bool {
        let Some(timeout) = fx.settings.request_timeout() else { return request_id == self.request_id };
        self.pending.drop_timed_out(fx.now, timeout);
        let sent_at = self.pending.complete(request_id);
        self.put_sent_at = sent_at.or(self.put_sent_at);
        sent_at.is_some()
    }

    pub(super) fn set_deadline(&mut self, duration: Micros, fx: &mut Fx<'_>) {
        self.deadline_running = true;
        fx.set_timer(Timer::Deadline, duration);
    }

    /// Builds the lease record that follows `previous`, with this candidate as the holder. `transitions` is the number
    /// of times that the lease has been acquired.
    fn next_record(&self, previous: Lease, transitions: u64, fx: &Fx<'_>) -> Lease {
        let duration = fx.settings.timing().lease_duration;
        let (version, holder, identity) = (previous.version + 1, self.me, self.identity);
        let standby = fx.settings.is_synchronous().then_some(self.agent.standby.confirmed());
        let position = self.agent.local.wal.position();
        let members = if fx.settings.compare_wal { self.agent.members | fx.me.into() } else { NodeSet::default() };
        Lease {
            version,
            holder,
            transitions,
            duration,
            identity,
            last_holder: holder,
            standby,
            position,
            members,
            is_switchover: false,
            successor: None,
        }
    }

    /// Extends the lease before other candidates can consider it expired (L-4).
    fn renew(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        fx.because(rule(4));
        self.put_sent_at = Some(fx.now);
        let renewed = self.next_record(lease, lease.transitions, fx);
        fx.send(SERVICE, Message::Put { request_id: self.request_id, lease: renewed });
    }

    pub(super) fn on_message(&mut self, from: ProcessId, message: Message, fx: &mut Fx<'_>) {
        if let Message::Record { lease, members, .. }
        | Message::Done { lease, members, .. }
        | Message::Conflict { lease, members, .. } = &message
        {
            self.observe_members(lease, *members);
            self.agent.unanswered_since = None;
        }
        match message {
            Message::Record { request_id, lease, .. } => self.on_record(request_id, lease, fx),
            Message::Done { request_id, lease, .. } => self.on_done(request_id, lease, fx),
            Message::Conflict { request_id, lease, .. } => self.on_conflict(request_id, lease, fx),
            Message::GetStatus { sent_at, is_failsafe } => self.on_get_status(from, sent_at, is_failsafe, fx),
            Message::Status { sent_at, lag, stopped_at, priority, is_primary } => {
                self.on_status(sent_at, Answer { node: from, lag, stopped_at, priority, is_primary }, fx)
            }
            _ => fx.ignore(Reason("not_asked_for")),
        }
    }

    fn on_record(&mut self, request_id: u64, lease: Lease, fx: &mut Fx<'_>) {
        let is_awaited = self.accept_response(request_id, fx);
        if is_awaited {
            // A lower version means that the service lost its disk, so discard the earlier observation.
            self.observed = self.observed.filter(|(latest, _)| lease.version >= latest.version);
            if fx.settings.compare_wal && !self.is_leader() {
                fx.set_timer(Timer::Poll, self.agent.next_cycle_at.saturating_sub(fx.now).max(1));
            }
        }
        let is_newer = self.observe(lease, fx);
        let is_relevant = is_awaited || request_id == WATCH_ID && is_newer;
        if !is_relevant || self.resigning {
            return;
        }
        if !self.is_leader() || fx.settings.renews_in_rounds || self.may_retake(&lease, fx) {
            return self.try_acquire(lease, fx);
        }
        if !self.is_own(&lease) {
            fx.because(rule(5));
            self.step_down(Reason("another_holds_it"), fx);
        }
    }

    /// Stores `lease` if it is the newest version seen, and returns whether it was. Its expiry counts from now (L-2).
    fn observe(&mut self, lease: Lease, fx: &mut Fx<'_>) -> bool {
        fx.because(rule(2));
        let is_newer = self.observed.is_none_or(|(latest, _)| lease.version > latest.version);
        if is_newer {
            self.observed = Some((lease, fx.now));
        }
        is_newer
    }

    /// Tries to acquire the lease if it is free or has gone unrenewed for its whole duration (L-3, L-7).
    fn try_acquire(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        let Some((latest, observed_at)) = self.observed else { return };
        let held = latest.holder != 0 && !self.is_own(&latest);
        // If the service expires leases, candidates must wait for it to do so.
        let expires_at = observed_at + latest.duration;
        let is_blocked = fx.settings.server_side_expiry || fx.now < expires_at + fx.settings.lock_delay;
        if held && is_blocked && !fx.settings.switches.contains(Switch::StealHeldLease) {
            let in_lock_delay = fx.now >= expires_at && !fx.settings.server_side_expiry;
            fx.because(if in_lock_delay { rule(7) } else { rule(2) });
            return fx.ignore(Reason(if in_lock_delay { "lock_delay" } else { "lease_is_held" }));
        }
        if latest.version != lease.version {
            return fx.ignore(Reason("older_record"));
        }
        if self.agent.demotion.is_some() {
            fx.because(rule(17));
            return fx.ignore(Reason("is_demoting"));
        }
        if self.is_own(&latest) && self.agent.local.wal.is_empty {
            fx.because(rule(15));
            fx.ignore(Reason("has_no_data"));
            return self.release(lease, fx);
        }
        if self.is_own(&latest) || self.may_retake(&latest, fx) {
            return self.acquire(lease, fx);
        }
        self.enter_race(lease, fx);
    }

    pub(super) fn acquire(&mut self, lease: Lease, fx: &mut Fx<'_>) {
        fx.because(rule(3));
        self.agent.replaced = lease;
        self.inherit_standby(&lease, fx);
        self.start_request(fx);
        self.put_sent_at = Some(fx.now);
        let acquired = self.next_record(lease, lease.transitions + 1, fx);
        fx.send(SERVICE, Message::Put { request_id: self.request_id, lease: acquired });
    }

    fn on_done(&mut self, request_id: u64, lease: Lease, fx: &mut Fx<'_>) {
        self.observe(lease, fx);
        if !self.accept_response(request_id, fx) {
            return fx.ignore(Reason("old_answer"));
        }
        let sent_at = self.put_sent_at.take();
        let sent_at = if fx.settings.switches.contains(Switch::DeadlineFromResponse) { Some(fx.now) } else { sent_at };
        if !self.is_own(&lease) {
            self.resigning = false;
            return;
        }
        // Count from the send time, because the service may have applied the write at any point since.
        let timing = fx.settings.timing();
        let Some(elapsed) = sent_at.map(|at| fx.now.saturating_sub(at)).filter(|&elapsed| elapsed <= timing.validity)
        else {
            return fx.ignore(Reason("answered_too_late"));
        };
        fx.because(if self.is_leader() { rule(4) } else { rule(3) });
        (self.in_jeopardy, self.suspends_work) = (false, false);
        self.renewal_delay = if fx.settings.renews_in_rounds { elapsed } else { 0 };
        if fx.settings.renews_in_rounds {
            // This round succeeded. The next round sets its own deadline.
            self.deadline_running = false;
            fx.cancel_timer(Timer::Deadline);
            fx.set_timer(Timer::Poll, timing.retry_period);
        } else {
            self.set_deadline((timing.validity - elapsed).max(1), fx);
        }
        let is_new_holder = self.leader_term.replace(lease.transitions).is_none();
        if fx.settings.retries_quickly() && !fx.settings.renews_in_rounds {
            // Replace the pending retry with the next regular renewal.
            fx.set_timer(Timer::Poll, timing.retry_period.saturating_sub(elapsed).max(1));
        } else if is_new_holder {
            fx.set_timer(Timer::Poll, timing.retry_period);
        }
        if is_new_holder {
            // The response to a renewal can arrive just after the deadline.
            if self.agent.demotion.take().is_some() {
                fx.cancel_timer(Timer::Demotion);
            }
            fx.note(Note::LeaseAcquired { transitions: lease.transitions });
        }
        self.on_renewed(&lease, fx);
    }

    fn on_conflict(&mut self, request_id: u64, lease: Lease, fx: &mut Fx<'_>) {
        self.observe(lease, fx);
        let earlier_attempts = self.pending.before(request_id);
        if !self.accept_response(request_id, fx) {
            return fx.ignore(Reason("old_answer"));
        }
        self.put_sent_at = None;
        let resigning = std::mem::take(&mut self.resigning);
        if self.may_retake(&lease, fx) {
            return self.acquire(lease, fx);
        }
        if !self.is_own(&lease) {
            if self.is_leader() && fx.settings.renews_in_rounds {
                // client-go keeps retrying until the round ends (tools/leaderelection/leaderelection.go, renew).
                return fx.ignore(Reason("tries_until_its_deadline"));
            }
            if self.is_leader() {
                fx.because(rule(5));
                self.step_down(Reason("another_holds_it"), fx);
            } else if lease.holder == 0 && !resigning && fx.settings.lock_retry_time > 0 {
                // The lease is free but in its lock delay, whose end the service doesn't announce (Consul, api/lock.go).
                fx.set_timer(Timer::Poll, fx.settings.lock_retry_time);
            }
            return;
        }
        // The conflict is with this candidate's own write, whose response is lost or late. Retry now with that version.
        if resigning {
            return self.release(lease, fx);
        }
        if self.is_leader() {
            // The response to that write still counts if it arrives in time.
            self.pending = earlier_attempts;
            self.request_id += 1;
            self.pending.add(self.request_id, fx.now);
            self.renew(lease, fx);
        }
    }

    /// Steps down after failing to renew, before another candidate can acquire the lease (L-5). A Chubby client first
    /// stays leader for a grace period, in case only the service was unavailable (L-8).
    pub(super) fn on_deadline(&mut self, fx: &mut Fx<'_>) {
        self.deadline_running = false;
        if fx.settings.switches.contains(Switch::IgnoreRenewDeadline) {
            return;
        }
        if fx.settings.is_failsafe() {
            return self.check_failsafe(fx);
        }
        if fx.settings.grace_period > 0 && !self.in_jeopardy {
            fx.because(rule(8));
            (self.in_jeopardy, self.suspends_work) = (true, fx.settings.pause_in_jeopardy);
            fx.note(Note::InJeopardy);
            return self.set_deadline(fx.settings.grace_period, fx);
        }
        fx.because(rule(5));
        self.step_down(Reason("not_renewed_in_time"), fx);
    }
}

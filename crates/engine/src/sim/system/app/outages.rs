//! The app's outages, and where their time went.

use super::Attempt;
use super::router::{Router, reaches};
use crate::sim::facts::{Missing, Period};
use crate::sim::{MILLISECOND, Micros, ProcessId, Simulation};
use std::collections::VecDeque;

/// An attempt is overdue after this many times the usual response time, but no sooner than `MIN_OVERDUE_WAIT`.
const OVERDUE_FACTOR: Micros = 10;
const MIN_OVERDUE_WAIT: Micros = 500 * MILLISECOND;
/// A wait of up to this many times the usual response time is an ordinary response, and not a stall.
const ORDINARY_FACTOR: Micros = 3;
/// The usual response time is the median of this many of the latest confirmations.
const RESPONSE_SAMPLES: usize = 20;

/// The gap between two confirmations, if an attempt that the app sent in it failed or became overdue before it ended.
/// The four durations add up to its length.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AppOutage {
    pub period: Period,
    /// A node acted as leader, but it couldn't commit, was slow, or was out of the app's reach.
    pub stalled: Micros,
    /// Whether writes could commit throughout, but had to wait for a slow disk or link.
    pub was_slow: bool,
    /// The cluster's own [outage](crate::sim::facts::Facts::outages).
    pub leaderless: Micros,
    /// Whether a majority was all that the cluster lacked in that time.
    pub lacked_majority: bool,
    /// The cluster worked again, but the app or its proxy didn't know the leader yet.
    pub discovery: Micros,
    /// The cluster worked, and the app waited to send its next attempt or for that attempt's response.
    pub retry: Micros,
}

/// How many outages, confirmations and failed attempts the app has had so far.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OutageCount {
    pub begun: usize,
    pub ended: usize,
    pub confirmations: usize,
    pub refusals: Failures,
    pub timeouts: Failures,
    /// During an outage, the node that has failed the app or keeps it waiting. Otherwise, the node that sent the latest confirmation.
    pub node: Option<ProcessId>,
}

/// The attempts that have failed in one way.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Failures {
    pub count: usize,
    /// The node that the latest one went to. `None` if the app had no node to send it to.
    pub node: Option<ProcessId>,
}

impl Failures {
    pub(super) fn record(&mut self, node: Option<ProcessId>) {
        *self = Failures { count: self.count + 1, node };
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Outages {
    pub finished: Vec<AppOutage>,
    response_times: VecDeque<Micros>,
    /// `None` until the first request.
    gap: Option<Gap>,
    last_confirmer: Option<ProcessId>,
    confirmations: usize,
    pub(super) refusals: Failures,
    pub(super) timeouts: Failures,
}

/// The time since the latest confirmation, and the attempts that were sent in it.
#[derive(Clone, Copy, Debug, Default)]
struct Gap {
    from: Micros,
    first_sent: Option<Micros>,
    has_failure: bool,
    /// Whether an attempt failed while commits were waiting for a slow disk or link.
    has_slow_failure: bool,
    /// When the latest attempt that a node failed was sent, and to which node.
    last_failure: Option<(ProcessId, Micros)>,
    /// The leader on which an attempt failed, and when the app first tried it.
    leader_tried: Option<(ProcessId, Micros)>,
}

impl Outages {
    pub(super) fn record_attempt(&mut self, now: Micros) {
        self.gap.get_or_insert(Gap { from: now, ..Gap::default() }).first_sent.get_or_insert(now);
    }

    /// The app had no node to send its latest attempt to.
    pub(super) fn record_unrouted(&mut self) {
        self.refusals.record(None);
        if let Some(gap) = &mut self.gap {
            gap.has_failure = true;
        }
    }

    pub(super) fn record_failure(&mut self, sim: &dyn Simulation, router: &Router, attempt: &Attempt) {
        let Attempt { node, sent_at, .. } = *attempt;
        let Some(gap) = self.gap.as_mut().filter(|gap| gap.first_sent.is_some_and(|it| it <= sent_at)) else { return };
        gap.has_failure = true;
        gap.has_slow_failure |= has_slow_commits(sim);
        gap.last_failure = Some((node, sent_at));
        if sim.leader() == Some(node) && reaches(sim.kernel(), node) {
            let restored = gap.restored_at(sim).unwrap_or(0);
            let found = gap.tried_at(sim).unwrap_or(router.target_since(node).max(restored)).min(sent_at);
            gap.leader_tried = (found >= restored).then_some((node, found)).or(gap.leader_tried);
        }
    }

    /// `unanswered` are the other attempts that the app is waiting for.
    pub(super) fn record_confirmation<'a>(
        &mut self,
        sim: &dyn Simulation,
        router: &Router,
        attempt: &Attempt,
        unanswered: impl Iterator<Item = &'a Attempt>,
    ) {
        let now = sim.now();
        if let Some(gap) = self.interrupted_gap(sim) {
            let recovered = gap.recovered_at(sim);
            let found = gap.tried_at(sim).unwrap_or(router.target_since(attempt.node)).clamp(recovered, now);
            let last_failure = gap.last_failure.filter(|&(node, _)| node == attempt.node);
            let resumed = found.max(router.target_since(attempt.node)).max(last_failure.map_or(0, |(_, at)| at));
            let earlier = unanswered.filter(|it| it.node == attempt.node && it.sent_at >= resumed);
            let asked = earlier.map(|it| it.sent_at).fold(resumed.max(attempt.sent_at), Micros::min);
            let is_stalled = self.usual_response().is_some_and(|usual| now - asked > ORDINARY_FACTOR * usual);
            let retry = if is_stalled { asked } else { now } - resumed;
            self.finished.push(gap.divide(sim, Some(now), found - recovered, retry));
        }
        // A response that had to wait for the cluster isn't a usual one, and would hide the next outage.
        if sim.facts().write_outages_during(attempt.sent_at, now).is_empty() {
            if self.response_times.len() == RESPONSE_SAMPLES {
                self.response_times.pop_front();
            }
            self.response_times.push_back(now - attempt.sent_at);
        }
        self.confirmations += 1;
        self.gap = Some(Gap { from: now, ..Gap::default() });
        self.last_confirmer = Some(attempt.node);
    }

    /// Ends any outage without a confirmation, because the app has stopped.
    pub(super) fn end_gap(&mut self, sim: &dyn Simulation, router: &Router) {
        if let Some(mut outage) = self.ongoing(sim, router) {
            outage.period.until = Some(sim.now());
            self.finished.push(outage);
        }
        self.gap = None;
    }

    /// `is_sending` is false once the app has made its last request, after which a gap is no outage.
    pub(crate) fn count(&self, sim: &dyn Simulation, router: &Router, is_sending: bool) -> OutageCount {
        let ended = self.finished.len();
        let Outages { confirmations, refusals, timeouts, .. } = *self;
        let Some(gap) = self.interrupted_gap(sim).filter(|_| is_sending) else {
            return OutageCount { begun: ended, ended, confirmations, refusals, timeouts, node: self.last_confirmer };
        };
        let node = gap.last_failure.map(|(node, _)| node).or(router.targets.nodes().next());
        OutageCount { begun: ended + 1, ended, confirmations, refusals, timeouts, node }
    }

    pub(crate) fn ongoing(&self, sim: &dyn Simulation, router: &Router) -> Option<AppOutage> {
        let gap = self.interrupted_gap(sim)?;
        let recovered = gap.recovered_at(sim);
        let leader = sim.leader().filter(|&leader| reaches(sim.kernel(), leader));
        let found = match leader {
            Some(_) if let Some(at) = gap.tried_at(sim) => at.max(recovered),
            Some(leader) if router.targets.contains(leader) => router.target_since(leader).max(recovered),
            Some(_) => sim.now(),
            None => recovered,
        };
        let is_stalled = leader.is_none() || gap.last_failure.is_none_or(|(_, sent_at)| sent_at >= found);
        let retry = if is_stalled { 0 } else { sim.now() - found };
        Some(gap.divide(sim, None, found - recovered, retry))
    }

    /// `None` until the first confirmation.
    fn usual_response(&self) -> Option<Micros> {
        let mut times = Vec::from_iter(self.response_times.iter().copied());
        times.sort_unstable();
        times.get(times.len() / 2).copied()
    }

    /// The current gap, if it is an outage.
    fn interrupted_gap(&self, sim: &dyn Simulation) -> Option<Gap> {
        let gap = self.gap?;
        let (from, now) = (gap.first_sent?, sim.now());
        let is_overdue = || match self.usual_response() {
            Some(usual) => now - from > OVERDUE_FACTOR * usual,
            None => {
                let outages = sim.facts().write_outages_during(from, now).iter();
                outages.map(|it| it.period.share_of(from, now)).sum::<Micros>() > MIN_OVERDUE_WAIT
            }
        };
        (gap.has_failure || now - from > MIN_OVERDUE_WAIT && is_overdue()).then_some(gap)
    }
}

impl Gap {
    /// When the app first tried the current leader, if an attempt failed there. Trying other nodes after that failure
    /// doesn't count as discovery.
    fn tried_at(self, sim: &dyn Simulation) -> Option<Micros> {
        let (node, at) = self.leader_tried?;
        (sim.leader() == Some(node) && self.restored_at(sim) <= Some(at)).then_some(at)
    }

    /// The times in this gap at which the cluster had no leader or couldn't commit. They may overlap.
    fn cluster_outages(self, sim: &dyn Simulation) -> impl Iterator<Item = Period> {
        let facts = sim.facts();
        let leaderless = facts.outage_periods().all().iter().rev().copied();
        let blocked = facts.write_outages_during(self.from, sim.now()).iter().map(|it| it.period);
        leaderless.take_while(move |it| it.until.is_none_or(|until| until > self.from)).chain(blocked)
    }

    /// Until when the app had nothing to send, and the cluster worked.
    fn idle_until(self, sim: &dyn Simulation) -> Micros {
        let starts = self.cluster_outages(sim).map(|it| it.from).chain(self.first_sent);
        starts.min().unwrap_or(self.from).max(self.from)
    }

    /// Since when the cluster has worked under its present leader, or now if it doesn't. `None` if it did throughout.
    fn restored_at(self, sim: &dyn Simulation) -> Option<Micros> {
        let ends = self.cluster_outages(sim).map(|it| it.until.unwrap_or(sim.now()));
        let elected = sim.facts().tenures().last().map(|tenure| tenure.from).filter(|&at| at > self.from);
        ends.chain(elected).max()
    }

    /// If the cluster worked throughout, only a repair can have helped.
    fn recovered_at(self, sim: &dyn Simulation) -> Micros {
        self.restored_at(sim).unwrap_or(sim.facts().last_fault_at()).max(self.idle_until(sim))
    }

    fn divide(self, sim: &dyn Simulation, until: Option<Micros>, discovery: Micros, retry: Micros) -> AppOutage {
        let period = Period { from: self.from, until };
        let leaderless = sim.facts().outage_periods().total_between(self.from, sim.now());
        let retry = retry + self.idle_until(sim) - self.from;
        let stalled = period.length(sim.now()) - leaderless - discovery - retry;
        let blocked = sim.facts().write_outages_during(self.from, sim.now());
        let lacked_majority =
            !blocked.is_empty() && blocked.iter().flat_map(|it| &it.stages).all(|&(_, it)| it == Missing::Majority);
        let was_slow = blocked.is_empty() && (self.has_slow_failure || has_slow_commits(sim));
        AppOutage { period, stalled, was_slow, leaderless, lacked_majority, discovery, retry }
    }
}

fn has_slow_commits(sim: &dyn Simulation) -> bool {
    sim.facts().writability().is_some_and(|fact| !sim.facts().slow_acknowledgers(fact).is_empty())
}

//! Blames a timeout on the faults that kept the awaited messages away.
//!
//! Only the two processes and the links between them count. What one fault did to them during the wait is a [`Contribution`].
//!
//! 1. A contribution is ignored if it cost at most a tenth of the wait, or of the protocol's timeout if that is shorter.
//! 2. If some contributions would have caused the timeout on their own, only one of those is named: one from before the timeout,
//!    then the costliest up to a whole timeout, then one that still lasts, then the earliest.
//! 3. Otherwise, all contributions are named. The evidence can't tell which of them were needed.

use super::{Faults, tenure_start};
use crate::accounts::failover::Silence;
use crate::sim::facts::has_purpose;
use crate::sim::journal::{Culprit, Detection, Effect, Impairment, Loss};
use crate::sim::network::message::Purpose;
use crate::sim::protocol::Transport;
use crate::sim::{Fault, Micros, ProcessId, SettingScope, Simulation};
use std::cmp::Reverse;

const MILLION: u64 = 1_000_000;
/// Packet loss, in parts per million, that soon causes a timeout even where that takes ten lost heartbeats in a row.
const HEAVY_LOSS: u32 = 800_000;

/// A process's wait for messages, from the time `since` until now.
#[derive(Clone, Copy)]
pub struct Wait<'a> {
    pub sim: &'a dyn Simulation,
    pub waiter: ProcessId,
    pub since: Micros,
    /// When it gave up.
    pub timed_out_at: Micros,
}

/// Why messages didn't arrive in time.
#[derive(Clone, Debug, Default)]
pub struct Blame {
    pub silence: Silence,
    pub faults: Faults,
    /// Whether `faults` together would cause the timeout again. Otherwise, they had help from chance or from their timing.
    pub is_certain: bool,
    /// Each single fault that would have caused it, whether or not it is named. A certain blame can have none.
    pub sufficient: Faults,
}

impl Blame {
    /// Whether these `faults` include all that it names, or another one that suffices.
    pub fn follows_from(&self, faults: &Faults) -> bool {
        self.faults.is_subset(faults) || self.sufficient.intersects(faults)
    }

    /// For a message that crosses several links, any of which can stop it. The first certain blame stands alone.
    pub fn along(legs: impl IntoIterator<Item = Option<Blame>>) -> Option<Blame> {
        let legs: Vec<Blame> = legs.into_iter().flatten().collect();
        legs.iter().find(|it| it.is_certain).cloned().or_else(|| Blame::together(&legs))
    }

    /// Names the faults of all `parts`, unless one fault would have caused them all. A setting of the whole cluster,
    /// such as its latency, counts as that fault if it suffices for any part. Of several such faults, the latest that a
    /// part names is chosen. The last part whose faults are named gives the `silence`.
    pub fn together(parts: &[Blame]) -> Option<Blame> {
        let candidates = Faults::of(parts.iter().flat_map(|it| it.sufficient.all()));
        let sufficient = candidates.filter(|fault| {
            matches!(fault.action.fault, Fault::ChangeSetting(SettingScope::Network | SettingScope::Protocol, ..))
                || parts.iter().all(|it| it.sufficient.contains(fault))
        });
        let mut faults = Faults::of(parts.iter().flat_map(|it| it.faults.all()));
        if let Some(common) = sufficient.all().iter().max_by_key(|it| faults.contains(it)) {
            faults = Faults::of([common]);
        }
        let silence = parts.iter().max_by_key(|it| it.faults.is_subset(&faults))?.silence;
        Some(Blame { silence, faults, is_certain: parts.iter().all(|it| it.is_certain), sufficient })
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Awaited {
    Heartbeat,
    Renewal,
    Reply,
    /// The reply to an election message.
    Vote,
}

struct Contribution<'a> {
    fault: &'a Culprit,
    silence: Silence,
    /// How much of the wait it took.
    cost: Micros,
    /// Whether it would have caused the timeout without any other fault.
    suffices: bool,
    is_repaired: bool,
}

impl<'a> Wait<'a> {
    pub fn new(sim: &'a dyn Simulation, waiter: ProcessId, since: Micros) -> Wait<'a> {
        Wait { sim, waiter, since, timed_out_at: sim.now() }
    }

    /// The wait that led to `detection`. Unless a timer says otherwise, it had then lasted for the protocol's timeout.
    /// It extends until now, because a later fault can also keep the next heartbeat from arriving.
    pub fn before(sim: &'a dyn Simulation, detection: Detection) -> Wait<'a> {
        // A service's client steps down on a deadline of its own. A quorum's leader does so in a periodic check.
        let until_deadline = detection.timer_set.filter(|_| sim.has_service()).map(|it| detection.mark.at - it.at);
        let waited = detection.means.timeout().or(until_deadline).unwrap_or(sim.failover_rules().timeout);
        Wait {
            sim,
            waiter: detection.process,
            since: detection.mark.at.saturating_sub(waited),
            timed_out_at: detection.mark.at,
        }
    }

    /// What kept the heartbeats of `sender` away. A connection, as in Zab or over TCP, needs both directions.
    pub fn for_heartbeats(self, sender: ProcessId) -> Option<Blame> {
        self.choose(self.contributions(sender, Awaited::Heartbeat))
    }

    /// The same for a `sender` that needs the answer to each message before it sends the next.
    pub fn for_renewals(self, sender: ProcessId) -> Option<Blame> {
        self.choose(self.contributions(sender, Awaited::Renewal))
    }

    /// What kept `peer` from answering.
    pub fn for_replies(self, peer: ProcessId) -> Option<Blame> {
        self.for_answers(peer, Awaited::Reply)
    }

    /// The same for an election message, whose answer doesn't depend on any heartbeat.
    pub fn for_votes(self, peer: ProcessId) -> Option<Blame> {
        self.for_answers(peer, Awaited::Vote)
    }

    /// An answer doesn't wait for its sender's clock.
    fn for_answers(self, peer: ProcessId, awaited: Awaited) -> Option<Blame> {
        let mut contributions = self.contributions(peer, awaited);
        contributions.retain(|contribution| contribution.silence != Silence::Clock(peer));
        // A fast clock or a shorter timeout suffices only if the wait was shorter than a normal round trip.
        for contribution in contributions
            .iter_mut()
            .filter(|contribution| matches!(contribution.silence, Silence::Clock(_) | Silence::Late))
        {
            contribution.suffices = self.length() < 2 * self.sim.kernel().usual_latency;
        }
        self.choose(contributions)
    }

    /// For a timeout that no contribution explains. It was too short if a healthy network can take as long, or if no fault was
    /// injected after the start.
    pub fn unexplained(self) -> Blame {
        let rules = self.sim.failover_rules();
        let usual_gap = rules.heartbeat + 2 * self.sim.kernel().usual_latency;
        let is_too_short = rules.timeout <= usual_gap || self.sim.facts().last_fault_at() == 0;
        Blame { silence: if is_too_short { Silence::Late } else { Silence::Unknown }, ..Blame::default() }
    }

    fn length(self) -> Micros {
        self.sim.now() - self.since
    }

    fn choose(self, mut contributions: Vec<Contribution>) -> Option<Blame> {
        let length = self.length().min(self.sim.failover_rules().timeout);
        contributions.retain(|contribution| contribution.cost > length / 10);
        let best = contributions.iter().max_by_key(|contribution| {
            let injected = contribution.fault.as_ref().map(|it| it.mark);
            let is_prior = injected.is_none_or(|it| it.at <= self.timed_out_at);
            (
                contribution.suffices,
                is_prior,
                contribution.cost.min(length),
                !contribution.is_repaired,
                Reverse(injected),
            )
        })?;
        let is_named = |contribution: &&Contribution| !best.suffices || contribution.fault == best.fault;
        Some(Blame {
            silence: best.silence,
            faults: Faults::of(contributions.iter().filter(is_named).flat_map(|contribution| contribution.fault)),
            is_certain: best.suffices,
            sufficient: Faults::of(
                contributions
                    .iter()
                    .filter(|contribution| contribution.suffices)
                    .flat_map(|contribution| contribution.fault),
            ),
        })
    }

    /// One contribution for each effect that a fault has had, on either process or on the way from `peer`.
    fn contributions(self, peer: ProcessId, awaited: Awaited) -> Vec<Contribution<'a>> {
        let is_reply = matches!(awaited, Awaited::Reply | Awaited::Vote);
        let is_two_way = awaited != Awaited::Heartbeat || self.sim.uses_connections();
        let links = [(peer, peer), (self.waiter, self.waiter), (peer, self.waiter), (self.waiter, peer)];
        let links = if is_two_way { &links[..] } else { &links[..3] };
        let journal = self.sim.journal();
        let is_awaited = |kind| match awaited {
            _ if self.sim.uses_connections() => true,
            Awaited::Vote => !has_purpose(self.sim, kind, Purpose::Heartbeat),
            Awaited::Heartbeat => !has_purpose(self.sim, kind, Purpose::Candidacy),
            Awaited::Renewal | Awaited::Reply => true,
        };
        let is_missed = |it: &&Loss| {
            links.contains(&(it.flight.message.from, it.flight.message.to)) && is_awaited(it.flight.message.kind)
        };
        let lost: Vec<&Loss> = journal.losses_since(self.since).filter(is_missed).collect();
        let missed = lost.iter().filter(|it| it.flight.arrives_at <= self.timed_out_at).count().max(1);
        let impaired = links.iter().flat_map(|&(from, to)| {
            journal.impairments(from, to).iter().filter_map(move |it| self.judge_impairment(from, it, is_reply))
        });
        let mut contributions: Vec<Contribution> = Vec::new();
        for contribution in lost.iter().map(|it| self.judge_loss(it, missed)).chain(impaired) {
            match contributions
                .iter_mut()
                .find(|it| (it.fault, it.silence) == (contribution.fault, contribution.silence))
            {
                Some(known) => {
                    known.cost += contribution.cost;
                    known.suffices |= contribution.suffices;
                }
                None => contributions.push(contribution),
            }
        }
        contributions
    }

    /// A lost message costs the time until the next heartbeat, but on a connection it also closes that connection.
    /// `count` messages were lost that would have come in time.
    fn judge_loss(self, Loss { flight, fault, rate }: &'a Loss, count: usize) -> Contribution<'a> {
        let closes = flight.transport == Transport::Connection && self.sim.uses_connections();
        let length = self.length();
        let cost = if closes { length } else { self.sim.failover_rules().heartbeat.min(length / count as u64) };
        let lasted = fault.as_ref().and_then(|it| Some(self.sim.journal().reversal_of(it)?.mark.at - it.mark.at));
        let suffices = closes || *rate >= HEAVY_LOSS && lasted.is_none_or(|it| it >= self.sim.failover_rules().timeout);
        Contribution { fault, silence: Silence::Lost(count), cost, suffices, is_repaired: lasted.is_some() }
    }

    /// Judges an impairment of `process`, or of its link to the other one. `None` if it can't have contributed.
    fn judge_impairment(
        self,
        process: ProcessId,
        impairment: &'a Impairment,
        is_reply: bool,
    ) -> Option<Contribution<'a>> {
        let Impairment { effect, ref fault, began, until, delay, .. } = *impairment;
        let sim = self.sim;
        let rules = sim.failover_rules();
        let overlap = until.min(sim.now()).checked_sub(began.at.max(self.since))?;
        // Without the other faults, the timeout would have had its original length.
        let timeout = rules.timeout + self.shortening();
        let has_crashed = matches!(action_of(fault), Some(Fault::Crash(_) | Fault::Wipe(_)));
        let (silence, cost, suffices) = match effect {
            // A crash closes a connection at once.
            Effect::Stopped if has_crashed && sim.notices_crashes() => (Silence::Stopped(process), self.length(), true),
            Effect::Stopped => (Silence::Stopped(process), overlap, until - began.at >= timeout),
            Effect::Cut | Effect::Backoff => (Silence::Cut, overlap, until - began.at >= timeout),
            Effect::Resent => (Silence::Retransmitted, overlap.min(delay), delay >= timeout),
            Effect::Delayed if is_reply => {
                let is_two_way = matches!(
                    action_of(fault),
                    Some(Fault::ConfigureLink { both: true, .. } | Fault::ChangeSetting(..))
                );
                let round_trip = if is_two_way { 2 * delay } else { delay };
                (Silence::Delayed, overlap.min(round_trip), round_trip >= timeout.min(self.intended_length()))
            }
            // A steady delay opens one gap between heartbeats, when the first of them meets it.
            Effect::Delayed => {
                let gap_end = began.at.max(tenure_start(sim, process)) + delay;
                (Silence::Delayed, overlap.min(delay), delay >= timeout && self.since < gap_end)
            }
            Effect::SlowDisk => (Silence::Disk(process), overlap.min(delay), delay >= timeout),
            Effect::Retimed(_) => (Silence::Late, overlap.min(delay), rules.heartbeat >= rules.timeout),
            // A fast waiter or a slow sender stretches the gap between two heartbeats, as the waiter measures it.
            Effect::Drift(ppm) if (ppm > 0) == (process == self.waiter) => {
                let rate = MILLION.saturating_add_signed(ppm.into()).max(1);
                let gap = rules.heartbeat * rate.max(MILLION) / rate.min(MILLION);
                (Silence::Clock(process), overlap.min(gap - rules.heartbeat), gap >= timeout)
            }
            Effect::Drift(_) => return None,
        };
        Some(Contribution { fault, silence, cost, suffices, is_repaired: until <= sim.now() })
    }

    /// How long the wait would have been with a true clock and the original settings.
    fn intended_length(self) -> Micros {
        let fast_by = self.sim.kernel().drift(self.sim.topology().slot(self.waiter)).max(0) as u64;
        self.length() + self.length() * fast_by / MILLION + self.shortening()
    }

    /// By how much an action has last changed one of the waiter's timers. This assumes that it shortened the timeout.
    fn shortening(self) -> Micros {
        let own = self.sim.journal().impairments(self.waiter, self.waiter);
        own.iter().rfind(|it| matches!(it.effect, Effect::Retimed(_))).map_or(0, |it| it.delay)
    }
}

fn action_of(culprit: &Culprit) -> Option<&Fault> {
    culprit.as_ref().map(|it| &it.action.fault)
}

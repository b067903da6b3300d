//! Blames a timeout on the faults that used up the wait.
//!
//! Only the two processes and the links between them count. What a fault did to one of them during the wait is a [`Clue`].
//!
//! 1. A clue that took less than a tenth of the timeout is ignored. On a round trip, a delay counts twice toward that.
//! 2. A clue is decisive if it could outlast the protocol's timeout by itself, and took at least a third of it.
//!    Only the strongest decisive clue is named: the one that took the most time, then one that still lasts, then the earliest.
//! 3. Without a decisive clue, the clues added up, and all are named.

use super::Faults;
use crate::accounts::failover::Silence;
use crate::sim::journal::{Culprit, Detection, Harm, Hindrance, Loss};
use crate::sim::protocol::Transport;
use crate::sim::{Fault, Micros, ProcessId, Simulation};
use std::cmp::Reverse;

/// A process's wait for messages, from the time `since` until now.
#[derive(Clone, Copy)]
pub struct Wait<'a> {
    pub sim: &'a dyn Simulation,
    pub waiter: ProcessId,
    pub since: Micros,
    /// How long it was willing to wait, which is at most the protocol's timeout.
    pub timeout: Micros,
}

/// Why messages didn't arrive in time.
#[derive(Clone, Default)]
pub struct Blame {
    pub silence: Silence,
    pub faults: Faults,
    /// The faults of all decisive clues, including those that a stronger one hides.
    pub decisive: Faults,
    /// How much of the wait the clues took between them.
    pub weight: Micros,
}

impl Blame {
    /// For a message that needs each of several legs. The first decisive blame stands alone.
    pub fn either(legs: impl IntoIterator<Item = Option<Blame>>) -> Option<Blame> {
        let legs: Vec<Blame> = legs.into_iter().flatten().collect();
        legs.iter().find(|it| !it.decisive.is_empty()).cloned().or_else(|| Blame::together(&legs))
    }

    /// For silences that were all needed. A decisive change to the whole network causes all of them by itself.
    /// The last part stands for the others in everything but the faults.
    pub fn together(parts: &[Blame]) -> Option<Blame> {
        let faults =
            Blame::network_wide(parts).unwrap_or_else(|| Faults::of(parts.iter().flat_map(|it| it.faults.all())));
        Some(Blame { faults, ..parts.last()?.clone() })
    }

    pub fn network_wide<'a>(parts: impl IntoIterator<Item = &'a Blame>) -> Option<Faults> {
        let mut decisive = parts.into_iter().flat_map(|it| it.decisive.all());
        decisive.find(|it| matches!(it.action.fault, Fault::ChangeSetting(..))).map(|it| Faults::of([it]))
    }
}

struct Clue<'a> {
    silence: Silence,
    fault: &'a Culprit,
    /// When it was in effect.
    from: Micros,
    until: Micros,
    /// The longest silence that it can cause by itself.
    power: Micros,
}

impl<'a> Wait<'a> {
    /// The wait that ended in `detection`. Unless a timer says otherwise, it lasted as long as the protocol's timeout.
    pub fn before(sim: &'a dyn Simulation, detection: Detection) -> Wait<'a> {
        let fast_by = sim.kernel().drift(sim.topology().slot(detection.process)).max(0) as u64;
        let usual = sim.failover_rules().timeout * 1_000_000 / (1_000_000 + fast_by);
        let waited = detection.means.timeout().unwrap_or(usual);
        Wait {
            sim,
            waiter: detection.process,
            since: detection.mark.at.saturating_sub(waited),
            timeout: waited.min(usual),
        }
    }

    /// What kept the heartbeats of `sender` away. Connections and renewals need both directions.
    pub fn for_heartbeats(self, sender: ProcessId) -> Option<Blame> {
        self.weigh(sender, false)
    }

    /// What kept `peer` from answering.
    pub fn for_replies(self, peer: ProcessId) -> Option<Blame> {
        self.weigh(peer, true)
    }

    fn weigh(self, peer: ProcessId, is_reply: bool) -> Option<Blame> {
        let links = [(peer, peer), (self.waiter, self.waiter), (peer, self.waiter), (self.waiter, peer)];
        let is_round_trip = is_reply || self.sim.uses_connections() || self.sim.has_service();
        let links = if is_round_trip { &links[..] } else { &links[..3] };
        let mut clues = self.losses(links);
        for &(from, to) in links {
            clues.extend(self.sim.journal().hindrances(from, to).iter().map(|it| self.clue(from, it)));
        }
        // A reply doesn't wait for its sender's clock.
        clues.retain(|clue| !is_reply || clue.silence != Silence::Clock(peer));
        let legs = |clue: &Clue| if is_round_trip && clue.silence == Silence::Delayed { 2 } else { 1 };
        clues.retain(|clue| legs(clue) * self.time_taken(clue) >= (self.timeout / 10).max(1));
        let retimed = self
            .sim
            .journal()
            .hindrances(self.waiter, self.waiter)
            .iter()
            .rfind(|it| matches!(it.harm, Harm::Retimed(_)));
        let original_timeout = self.sim.failover_rules().timeout + retimed.map_or(0, |it| it.delay);
        let is_decisive = |clue: &Clue| clue.power >= original_timeout && self.time_taken(clue) >= self.timeout / 3;
        let strength = |it: &&Clue| (is_decisive(it), self.time_taken(it), it.until > self.sim.now(), Reverse(it.from));
        let strongest = clues.iter().max_by_key(strength)?;
        let named = if is_decisive(strongest) { std::slice::from_ref(strongest) } else { &clues };
        let faults = Faults::of(named.iter().flat_map(|clue| clue.fault));
        let decisive = Faults::of(clues.iter().filter(|clue| is_decisive(clue)).flat_map(|clue| clue.fault));
        Some(Blame {
            silence: strongest.silence,
            faults,
            decisive,
            weight: clues.iter().map(|it| self.time_taken(it)).sum(),
        })
    }

    fn time_taken(self, clue: &Clue) -> Micros {
        let overlap = clue.until.min(self.sim.now()).saturating_sub(clue.from.max(self.since));
        overlap.min(clue.power).min(self.timeout)
    }

    /// Judges a hindrance of `process`, or of its link to the other one.
    fn clue(self, process: ProcessId, hindrance: &'a Hindrance) -> Clue<'a> {
        let Hindrance { harm, ref fault, began, until, delay, .. } = *hindrance;
        // Clocks, disks and timer settings stop no message, so they stay below the timeout and are never decisive.
        let almost = self.timeout * 9 / 10;
        // A crash closes a connection at once.
        let has_crashed = self.sim.node(process).is_down() || self.sim.node(process).started_at() == until;
        if harm == Harm::Stopped && has_crashed && self.sim.uses_connections() && until > self.since {
            return Clue {
                silence: Silence::Stopped(process),
                fault,
                from: began.at.min(self.since),
                until,
                power: Micros::MAX,
            };
        }
        let (silence, power) = match harm {
            Harm::Stopped => (Silence::Stopped(process), until - began.at),
            Harm::Cut | Harm::Backoff => (Silence::Cut, until - began.at),
            Harm::Resent => (Silence::Retransmitted, delay),
            Harm::Delayed => (Silence::Delayed, delay),
            Harm::SlowDisk if process != self.waiter => (Silence::Disk(process), delay.min(almost)),
            Harm::Retimed(_) => (Silence::Late, delay.min(self.timeout / 2)),
            // A fast clock ends the wait early, and a slow one sends the message late. Other messages still arrive.
            Harm::Drift(ppm) if (ppm > 0) == (process == self.waiter) => {
                // The gap between two heartbeats is taken to be half a timeout.
                let stretch = self.timeout * u64::from(ppm.unsigned_abs()) / (1_000_000 + ppm.min(0)) as u64;
                (Silence::Clock(process), (stretch / 2).min(almost))
            }
            Harm::Drift(_) | Harm::SlowDisk => (Silence::Late, 0),
        };
        Clue { silence, fault, from: began.at, until, power }
    }

    /// One clue for each fault that lost messages which were due during the wait. Up to three losses count as a quarter
    /// of the timeout each, and a fault that lost far fewer than another counts for almost nothing.
    fn losses(self, links: &[(ProcessId, ProcessId)]) -> Vec<Clue<'a>> {
        let is_missed = |it: &&Loss| {
            it.flight.arrives_at >= self.since && links.contains(&(it.flight.message.from, it.flight.message.to))
        };
        let lost: Vec<&Loss> = self.sim.journal().losses().filter(is_missed).collect();
        let count = |fault| lost.iter().filter(|it| &it.fault == fault).count() as u64;
        let most = lost.iter().map(|it| count(&it.fault)).max().unwrap_or(1);
        let clue = |&Loss { flight, fault }: &&'a Loss| {
            // A connection closes at its first gap.
            let closes = flight.transport == Transport::Connection && self.sim.uses_connections();
            let (from, to) = (flight.message.from, flight.message.to);
            let is_total = self.sim.network().drops_everything(from, to) || self.sim.filters_out(from, to);
            let power = if closes || is_total {
                Micros::MAX
            } else {
                self.timeout * most.min(3) / 4 * count(fault).pow(2) / most.pow(2)
            };
            Clue {
                silence: Silence::Lost(lost.len()),
                fault,
                from: if closes { self.since } else { flight.sent_at },
                until: Micros::MAX,
                power,
            }
        };
        let mut clues: Vec<Clue> = lost.iter().map(clue).collect();
        clues.sort_by_key(|clue| clue.fault.as_ref().map(|it| it.mark));
        clues.dedup_by_key(|clue| clue.fault);
        clues
    }
}

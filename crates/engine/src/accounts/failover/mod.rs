//! One account of each change of leader: its cause, its detection, the failed attempts, the win and the cost.

mod activity;
mod attempts;
mod cause;
mod choice;
mod cost;
mod obstacle;
mod phases;

pub use super::blame::Faults;
pub use crate::sim::journal::{Detection, Mark, Means};
pub use activity::Activity;
pub use attempts::{Attempt, Defeat};
pub use cause::{Cause, Problem, Silence};
pub use choice::{Absence, Appointment, Choice, Head, OtherWinner, Win};
pub(super) use choice::{higher_ids, highest_id};
pub use cost::{Cost, Overwritten};
pub use obstacle::{Obstacle, Stall};
pub use phases::{Phase, PhaseKind, join_equal};

use super::Accounts;
use super::strategies::challenger;
use crate::sim::facts::{Candidacy, Period};
use crate::sim::{CoordinationState, Micros, ProcessId, Simulation};
use std::sync::Arc;

/// The time from the loss of a leader until the cluster has one again. The first election is one too.
///
/// Where nodes form quorums, it lasts as long as the outage. Elsewhere it begins as soon as the leader
/// is cut off, even if that node keeps working. Its parts are filled in as they happen.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Failover {
    /// The leader that was lost. `None` in the first election.
    pub previous: Option<ProcessId>,
    /// The moment from which its times count: the fault that completed the cause. If that fault is older than the
    /// tenure, or if there is none, it is the start of the silence that a node noticed.
    pub since: Mark,
    /// When the leader was lost. That is after `since` if the leader was healthy. If a rival won before the leader
    /// stepped down, it is the start of that rival's election.
    pub began: Mark,
    pub cause: Cause,
    pub detection: Option<Detection>,
    /// The actions that brought the detection forward.
    pub hastened_by: Faults,
    pub countdown: Countdown,
    /// The periods in which no node could take over.
    pub stalls: Vec<Stall>,
    /// The attempts to take over, oldest first. Of very many, the middle ones are dropped.
    pub attempts: Vec<Attempt>,
    /// The number of failed attempts that were dropped from the list.
    pub dropped_attempts: usize,
    /// When the winner was chosen, if it then had to bring its followers up to date before it could lead.
    pub chosen: Option<Mark>,
    /// The waits that the protocol prescribed, which may overlap.
    pub waits: Vec<Phase>,
    pub win: Option<Win>,
    /// The other nodes that won the same election, in an algorithm without quorums.
    pub other_winners: Vec<OtherWinner>,
    pub ended: Option<Mark>,
    /// Whether it has amounted to a [stall](super::stall::WriteStall), whose account is told instead.
    pub is_stall: bool,
    pub(super) damage: cost::Damage,
    /// The order of ZooKeeper's queue when it began.
    queue: Vec<ProcessId>,
}

/// The countdown to a timeout, or to the end of the old leader's lease or session.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Countdown {
    /// When it was last reset.
    pub from: Option<Micros>,
    /// If no renewal reset it, the faults that stopped or cut off the process that was counting.
    pub restarted_by: Option<Faults>,
    /// The drift of the clock that measured it.
    pub skewed_by: Faults,
    /// The drift of the old leader's own clock, if it outlasted the win until its own deadline.
    pub deadline_skewed_by: Faults,
    /// Whether the node that noticed had drawn a shorter random timeout than every other follower.
    pub was_shortest: bool,
}

impl Failover {
    pub(super) fn new(
        sim: &dyn Simulation,
        previous: Option<ProcessId>,
        cause: Cause,
        detection: Option<Detection>,
    ) -> Failover {
        let queue =
            if let Some(CoordinationState::Queue { owners, .. }) = sim.service_record() { owners } else { Vec::new() };
        let began = Mark::now(sim);
        Failover {
            previous,
            since: began,
            began,
            cause,
            detection,
            queue,
            damage: cost::Damage::new(sim),
            ..Failover::default()
        }
    }

    /// Sets `since`, given the end of the previous failover.
    pub(super) fn start_clock(&mut self, sim: &dyn Simulation, last_end: Mark) {
        let noticed = self.detection.map_or(self.began, |it| it.mark);
        let fault = self
            .cause
            .faults
            .all()
            .iter()
            .map(|it| it.mark)
            .rfind(|mark| (last_end.at..=noticed.at).contains(&mark.at));
        let silence = self.detection.and_then(|it| it.silence_start(sim));
        self.since = fault.or(silence).unwrap_or(noticed).max(last_end).min(self.began);
    }

    /// Whether its times count from a fault.
    pub fn counts_from_fault(&self) -> bool {
        self.cause.problem == Problem::Paused || self.cause.faults.all().iter().any(|it| it.mark == self.since)
    }

    /// Records who noticed, unless a process already has. A `winner` that never had to notice was in an earlier election.
    pub(super) fn notice_first(
        &mut self,
        sim: &dyn Simulation,
        detection: Option<Detection>,
        winner: Option<ProcessId>,
    ) {
        if self.detection.is_none() {
            self.detection = detection.or(winner.map(|node| Detection::already_electing(self.began, node)));
            detection.inspect(|&it| self.discount_stalls(sim, it));
        }
    }

    /// From `since` to its end.
    pub fn period(&self) -> Period {
        Period { from: self.since.at, until: self.ended.map(|mark| mark.at) }
    }

    pub fn winner(&self) -> Option<ProcessId> {
        self.win.as_ref().map(|win| win.node)
    }

    /// What keeps every node from taking over now.
    pub fn current_stall(&self) -> Option<&Stall> {
        self.stalls.last().filter(|stall| stall.ended.is_none())
    }

    /// Whether Patroni's failsafe mode let the old primary carry on throughout.
    pub fn was_averted_by_failsafe(&self) -> bool {
        self.is_recovery() && self.stalls.iter().any(|stall| stall.obstacle == Obstacle::Failsafe)
    }

    /// The attempts that failed for a reason of their own, each with its defeat.
    pub fn defeats(&self) -> impl DoubleEndedIterator<Item = (&Attempt, Mark, Defeat)> + Clone {
        self.attempts
            .iter()
            .filter(|attempt| !self.is_stalled(attempt))
            .filter_map(|attempt| attempt.defeat.map(|(mark, defeat)| (attempt, mark, defeat)))
    }

    /// When the first attempt failed, or the first stall that has ended began.
    pub fn first_setback(&self) -> Option<Mark> {
        let has_delayed = !self.is_recovery() && (self.detection.is_some() || self.win.is_some());
        let stalls = self.stalls.iter().filter(|stall| stall.ended.is_some() && has_delayed);
        // A stall that outlasts the detection didn't delay it.
        let start = |stall: &Stall| {
            let detection = self.detection.map(|it| it.mark).filter(|&mark| Some(mark) < stall.ended);
            stall.began.max(detection.unwrap_or_default())
        };
        stalls.map(start).chain(self.defeats().map(|(_, mark, _)| mark)).min()
    }

    /// Whether an obstacle delayed the detection, so that it is told first.
    pub fn is_detected_late(&self) -> bool {
        self.first_setback().zip(self.detection).is_some_and(|(setback, detection)| setback < detection.mark)
    }

    /// The latest step that added a part to the account.
    pub fn last_change(&self) -> Mark {
        let parts = [
            self.detection.map(|it| it.mark),
            self.first_setback(),
            self.current_stall().map(|it| it.began),
            self.win.as_ref().map(|it| it.mark),
            self.ended,
        ];
        parts.into_iter().flatten().fold(self.began, Mark::max)
    }

    /// False for a first election in which nothing went wrong.
    pub fn is_eventful(&self) -> bool {
        self.previous.is_some() || !self.stalls.is_empty() || self.defeats().any(|(_, _, defeat)| !defeat.is_routine())
    }

    /// Whether the old leader carried on without an election.
    pub fn is_recovery(&self) -> bool {
        self.win.as_ref().is_some_and(|win| matches!(win.choice, Choice::Recovered(_)))
    }

    /// Whether the leader was only disconnected, no process has noticed, and no data was harmed.
    pub(super) fn keeps_leader(&self, sim: &dyn Simulation) -> bool {
        let stays = |leader| match self.winner() {
            Some(winner) => winner == leader && self.is_recovery(),
            None => sim.node(leader).is_leader() && sim.node(leader).is_working(),
        };
        matches!(self.cause.problem, Problem::NoQuorum { .. } | Problem::NoService)
            && self.detection.is_none()
            && !self.damage.has_harm()
            && self.previous.is_some_and(stays)
    }

    pub(super) fn has_led_throughout(&self, sim: &dyn Simulation, node: ProcessId) -> bool {
        sim.facts().open_tenures().any(|it| it.process == node && it.from <= self.began.at)
    }

    /// Whether it ended without a win, so that a late timeout can still reopen it.
    pub(super) fn has_survivor(&self) -> bool {
        self.win.as_ref().is_some_and(|win| win.is_survivor)
    }

    /// Whether it decides between two leaders that have met again.
    pub fn is_reunion(&self) -> bool {
        matches!(self.cause.problem, Problem::Rival(_))
    }

    /// The attempt that has won, or the one with the most votes among those that still can.
    pub fn leading_attempt(&self) -> Option<&Attempt> {
        let open = self.attempts.iter().rev().filter(|attempt| attempt.defeat.is_none());
        open.max_by_key(|attempt| (attempt.term, attempt.votes.len()))
    }
}

impl<'a> Accounts<'a> {
    /// Every failover in order, starting with the first election. Empty without a history, and in single-decree Paxos.
    pub fn failovers(self) -> &'a [Arc<Failover>] {
        self.failovers
    }

    /// The failover in progress, or else the last one.
    pub fn latest_failover(self) -> Option<&'a Failover> {
        self.failovers().last().map(Arc::as_ref)
    }

    /// The latest failover, until something else happens: a stall, a fault after its last consequence, or a new challenger.
    pub fn current_failover(self) -> Option<&'a Failover> {
        let failover = self.latest_failover().filter(|it| !it.is_stall)?;
        let Some(ended) = failover.ended else { return Some(failover) };
        if self.stalls().next_back().is_some_and(|stall| ended <= stall.began) {
            return None;
        }
        let cost = self.cost(failover);
        let writes = cost.corruption.iter().chain(&cost.rejection).map(|write| write.at);
        let ends = cost
            .lingering
            .map(|old| old.until)
            .into_iter()
            .chain(self.stall_after(failover).map(|it| it.period().until));
        let last_act = writes.chain(ends.map(|until| until.unwrap_or(Micros::MAX))).fold(ended.at, Micros::max);
        (self.sim.facts().last_fault_at() <= last_act && self.challenger().is_none()).then_some(failover)
    }

    /// The first candidate whose requests are on their way to depose a working leader.
    pub fn challenger(self) -> Option<&'a Candidacy> {
        challenger(self.sim, self.latest_failover()?.win.as_ref()?.term)
    }
}

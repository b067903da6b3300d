//! One account of each change of leader: its cause, its detection, the failed attempts, the win and the cost.
//!
//! The account has the same form in every algorithm. Each protocol supplies only its [`FailoverRules`].

mod activity;
mod attempts;
mod campaigns;
mod cause;
mod choice;
mod cost;
mod countdown;
mod detection;
mod fault_log;
mod injected_faults;
mod obstacle;
mod phases;
mod rules;
mod suspicions;
mod tracker;

pub use activity::Activity;
pub use attempts::{Attempt, Defeat};
pub use cause::{Cause, Problem, Silence};
pub use choice::{Absence, Appointment, Choice, Head, OtherWinner, Win};
pub(crate) use choice::{higher_ids, highest_id};
pub(super) use cost::harmful_write;
pub use cost::{Cost, Overwritten};
pub use countdown::Countdown;
pub use detection::{Detection, Means};
pub use injected_faults::{Faults, InjectedFault};
pub use obstacle::{Obstacle, Stall};
pub use phases::{Phase, PhaseKind};
pub use rules::FailoverRules;
pub(crate) use rules::{Signal, Wait};
pub(in crate::sim) use tracker::FailoverTracker;

use super::{Candidacy, Facts, Period};
use crate::sim::network::message::Shape;
use crate::sim::{EventId, MessageRef, Micros, Node, ProcessId, Simulation};
use std::sync::Arc;

/// The step in which something happened.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct Mark {
    pub at: Micros,
    /// The step's first event.
    pub event: EventId,
}

impl Mark {
    pub(super) fn now(sim: &dyn Simulation) -> Mark {
        Mark { at: sim.now(), event: sim.last_step().first_event }
    }
}

/// The time from the loss of a leader until the cluster has one again. The first election is one too.
///
/// Where nodes form quorums, it lasts as long as the [outage](Facts::outages). Elsewhere it begins as soon as the leader
/// is cut off, even if that node keeps working. Its parts are filled in as they happen.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failover {
    /// The leader that was lost. `None` in the first election.
    pub previous: Option<ProcessId>,
    pub began: Mark,
    pub cause: Cause,
    pub detection: Option<Detection>,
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
    damage: cost::Damage,
}

impl Failover {
    fn new(sim: &dyn Simulation, previous: Option<ProcessId>, cause: Cause) -> Failover {
        Failover {
            previous,
            began: Mark::now(sim),
            cause,
            detection: None,
            countdown: Countdown::default(),
            stalls: Vec::new(),
            attempts: Vec::new(),
            dropped_attempts: 0,
            chosen: None,
            waits: Vec::new(),
            win: None,
            other_winners: Vec::new(),
            ended: None,
            damage: cost::Damage::new(sim),
        }
    }

    pub fn period(&self) -> Period {
        Period { from: self.began.at, until: self.ended.map(|mark| mark.at) }
    }

    pub fn winner(&self) -> Option<ProcessId> {
        self.win.as_ref().map(|win| win.node)
    }

    /// What keeps every node from taking over now.
    pub fn current_stall(&self) -> Option<&Stall> {
        self.stalls.last().filter(|stall| stall.ended.is_none())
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

    /// The rival that had a higher term or ballot when `attempt` failed, if there was exactly one.
    pub fn overtaker(&self, attempt: &Attempt) -> Option<ProcessId> {
        let (failed, _) = attempt.defeat?;
        let mut rivals =
            self.attempts.iter().filter(|it| it.node != attempt.node && it.term > attempt.term && it.began < failed);
        rivals.next().map(|rival| rival.node).filter(|&first| rivals.all(|other| other.node == first))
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

/// # Failovers
impl<'a> Facts<'a> {
    /// Every failover in order, starting with the first election. Empty without a history, and in single-decree Paxos.
    pub fn failovers(self) -> &'a [Arc<Failover>] {
        self.kernel.facts.failovers.as_ref().map_or(&[], |tracker| &tracker.list)
    }

    /// The failover in progress, or else the last one.
    pub fn latest_failover(self) -> Option<&'a Failover> {
        self.failovers().last().map(Arc::as_ref)
    }

    /// The latest failover, until something else happens: a fault after the old leader's last act, or a new challenger.
    pub fn current_failover(self) -> Option<&'a Failover> {
        let failover = self.latest_failover()?;
        let Some(ended) = failover.ended else { return Some(failover) };
        let cost = self.cost(failover);
        let writes = cost.corruption.iter().chain(&cost.rejection).map(|write| write.at);
        let last_act =
            writes.chain(cost.lingering.map(|old| old.until.unwrap_or(Micros::MAX))).fold(ended.at, Micros::max);
        (self.last_fault_at() <= last_act && self.challenger().is_none()).then_some(failover)
    }

    /// A candidate whose requests are on their way to depose a working leader.
    pub fn challenger(self) -> Option<&'a Candidacy> {
        let win = self.latest_failover()?.win.as_ref()?;
        let candidacy =
            self.candidacies().recent().last().filter(|one| one.asks_for.is_some() && one.term > win.term)?;
        campaigns::can_still_win(self.sim, candidacy).then_some(candidacy)
    }

    /// Whether messages that the lost leader sent before the failover will still reset the timers of its followers.
    pub fn has_late_heartbeats(self, failover: &Failover) -> bool {
        let sim = self.sim;
        let Some(leader) = failover.previous else { return false };
        // In a ring, a follower resends a heartbeat that its successor hasn't acknowledged.
        let rules = sim.failover_rules();
        let will_resend = |node: Node| {
            node.is_up()
                && node.known_leader() == Some(leader)
                && !node.connected_nodes().contains(leader)
                && (rules.is_active)(node)
        };
        if rules.is_ring && sim.nodes().any(will_resend) {
            return true;
        }
        sim.messages_in_flight().any(|flight| {
            let MessageRef { from, to, .. } = flight.message;
            let is_late = if from == leader {
                flight.sent_event < failover.began.event
            } else {
                // In a ring, the followers pass a heartbeat on.
                !sim.has_terms()
                    && flight.shape == Shape::Heartbeat
                    && !sim.node(leader).connected_nodes().contains(from)
            };
            is_late && to.is_node() && obstacle::takes_part(sim, to) && sim.node(to).known_leader() == Some(leader)
        })
    }

    /// When the next timer runs out on a node that could take over, and on which node.
    pub fn next_timeout(self) -> Option<(Micros, ProcessId)> {
        let sim = self.sim;
        let hears_leader = |node: Node| {
            node.known_leader().is_some_and(|it| sim.node(it).is_up() && sim.node(it).is_leader() && node.hears(it))
        };
        // A node without a quorum can be the first to notice, but it can't end the failover.
        let is_detected = self.latest_failover().is_some_and(|failover| failover.detection.is_some());
        let matters = if is_detected { obstacle::can_compete } else { obstacle::takes_part };
        let waiting = sim.nodes().filter(|&node| matters(sim, node.id()) && !node.is_leader());
        let deadlines = waiting.filter_map(|node| {
            Some((hears_leader(node), sim.inspect(node.id()).timer_progress?.due_at.max(sim.now()), node.id()))
        });
        deadlines.min().map(|(_, due_at, node)| (due_at, node))
    }
}

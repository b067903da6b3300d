//! Follows the attempts of an algorithm in which each candidate collects its own votes.

use super::defeats::{find_defeat, find_past_defeat, reconsider};
use crate::accounts::failover::{Attempt, Choice, Defeat, Failover, Head};
use crate::sim::facts::{Candidacy, Motive, Step, has_purpose};
use crate::sim::journal::Mark;
use crate::sim::network::message::{Purpose, Shape};
use crate::sim::{Flight, FlightState, NodeSet, Note, ProcessId, QuorumKind, Simulation, Term};

/// In a busier network, searching the messages would slow every step, so any voter that has not refused may yet agree.
const MAX_SEARCHED_FLIGHTS: usize = 1_024;

impl Failover {
    /// Follows the candidacies of an algorithm that counts votes. A failover that `is_new` takes on those in progress,
    /// and an untracked candidacy is added when a repair makes a quorum reachable.
    pub(super) fn update_campaigns(&mut self, sim: &dyn Simulation, step: &Step, is_new: bool) {
        let candidacies = sim.facts().candidacies();
        let may_repair = step.is_action() || matches!(step.notes[..], [Note::Retransmitted { .. }]);
        for node in sim.topology().nodes().filter(|&node| is_new || may_repair || step.process == Some(node)) {
            let has_deposed = step
                .delivery
                .is_some_and(|it| it.message.from == node && has_purpose(sim, it.message.kind, Purpose::Candidacy));
            let is_current = |one: &&Candidacy| {
                let is_revived =
                    may_repair && self.attempts.iter().all(|it| (it.node, it.candidacy) != (node, one.step));
                one.step == Mark::now(sim).event
                    || is_new && has_deposed
                    || (is_new || is_revived) && can_still_win(sim, one)
            };
            if let Some(candidacy) = candidacies.latest_of(node).filter(is_current) {
                self.add_campaign(sim, step, candidacy);
            }
        }
        if is_new && self.began == Mark::now(sim) {
            self.add_past_campaigns(sim);
        }
        for index in 0..self.attempts.len() {
            let attempt = &mut self.attempts[index];
            let is_unrelated =
                step.timer().is_some() || step.delivery.is_some_and(|it| it.message.from != attempt.node);
            let is_answered =
                step.delivery.is_some_and(|it| it.message.from == attempt.node && it.term == attempt.term);
            if (attempt.defeat.is_some() && !is_answered || is_unrelated && !is_new)
                && step.process != Some(attempt.node)
            {
                continue;
            }
            let is_own = |one: &&Candidacy| (one.node, one.step) == (attempt.node, attempt.candidacy);
            let Some(candidacy) = candidacies.recent().iter().rfind(is_own) else { continue };
            attempt.votes = candidacy.votes;
            if sim.node(attempt.node).is_leader() && sim.node(attempt.node).term() == attempt.term {
                attempt.defeat.take_if(|(_, defeat)| {
                    *defeat != Defeat::Unseated && candidacies.latest_of(attempt.node) == Some(candidacy)
                });
            } else if attempt.defeat.is_none() && is_over(sim, candidacy) {
                let (defeat, faults) = find_defeat(sim, candidacy);
                attempt.defeat = Some((Mark::now(sim), defeat));
                attempt.faults = faults;
                self.mark_split_vote(sim, candidacy.proposed_term());
            } else if is_answered {
                reconsider(sim, attempt, candidacy);
            }
        }
    }

    fn add_campaign(&mut self, sim: &dyn Simulation, step: &Step, candidacy: &Candidacy) {
        let node = candidacy.node;
        let is_pre_vote =
            |it: &&mut Attempt| it.node == node && it.defeat.is_none() && it.asks_for == Some(QuorumKind::PreVotes);
        if let Some(attempt) = self.attempts.iter_mut().rfind(is_pre_vote).filter(|_| step.delivery.is_some()) {
            attempt.candidacy = candidacy.step;
            attempt.asks_for = candidacy.asks_for;
        } else if candidacy.asks_for.is_some() && sim.facts().takes_part(node) {
            self.add_attempt(attempt_of(sim, candidacy));
        }
    }

    /// Adds the campaigns that failed between the detection and the loss of a healthy leader. Each counts until the next.
    fn add_past_campaigns(&mut self, sim: &dyn Simulation) {
        let Some(noticed) = self.detection.map(|it| it.mark.max(self.since)) else { return };
        let recent = sim.facts().candidacies().recent();
        let past = &recent[recent.partition_point(|it| it.step < noticed.event)..];
        let mut current = std::mem::take(&mut self.attempts);
        for (index, candidacy) in past.iter().enumerate() {
            let node = candidacy.node;
            // A successful PreVote round is the start of the campaign that follows it.
            let is_sequel = |it: &&mut Attempt| (it.node, it.term) == (node, candidacy.proposed_term());
            if let Some(attempt) = current.iter_mut().find(is_sequel).filter(|_| sim.is_quorum(node, candidacy.votes)) {
                attempt.began = attempt.began.min(start_of(candidacy));
            }
            let has_failed = candidacy.asks_for.is_some() && !sim.is_quorum(node, candidacy.votes);
            let matters = sim.facts().takes_part(node) || self.detection.is_some_and(|it| it.process == node);
            if has_failed && matters && current.iter().all(|it| it.candidacy != candidacy.step) {
                let end = past.get(index + 1).map_or(self.began, start_of);
                let (defeat, faults) = find_past_defeat(sim, candidacy);
                self.add_attempt(Attempt { defeat: Some((end, defeat)), faults, ..attempt_of(sim, candidacy) });
            }
        }
        current.into_iter().for_each(|attempt| self.add_attempt(attempt));
    }

    fn mark_split_vote(&mut self, sim: &dyn Simulation, term: Option<Term>) {
        let rivals = || self.attempts.iter().filter(|attempt| attempt.term == term);
        let candidates: NodeSet = rivals().map(|attempt| attempt.node).filter(|&node| could_win(sim, node)).collect();
        let fell_short = |it: &Attempt| {
            matches!(it.defeat, Some((_, Defeat::Outvoted | Defeat::StaleLog { .. } | Defeat::Refused(..))))
        };
        if candidates.len() < 2 || !rivals().all(fell_short) {
            return;
        }
        for attempt in self.attempts.iter_mut().filter(|it| it.term == term && candidates.contains(it.node)) {
            attempt.defeat = Some((Mark::now(sim), Defeat::SplitVote(candidates)));
        }
    }

    /// Ends every open attempt but the winner's. One for a later term hasn't failed, and may begin the next failover.
    pub(super) fn close_attempts(&mut self, sim: &dyn Simulation, winner: ProcessId) {
        let term = sim.node(winner).term();
        self.attempts.retain(|it| it.defeat.is_some() || it.node == winner || it.asks_for.is_some() && it.term <= term);
        for attempt in self.attempts.iter_mut().filter(|attempt| attempt.node != winner) {
            let defeat = if attempt.term == term { Defeat::Outvoted } else { Defeat::Preempted };
            attempt.defeat.get_or_insert((Mark::now(sim), defeat));
        }
    }

    /// The votes with which `node` has just won. `None` unless they are a quorum.
    pub(super) fn count_votes(&self, sim: &dyn Simulation, node: ProcessId) -> Option<Choice> {
        let members = sim.members_of(node);
        let electorate = members.voters | members.outgoing_voters;
        let candidacy = sim.facts().candidacies().latest_of(node)?;
        let own = self.leading_attempt();
        let began = own.map_or(candidacy.from, |attempt| attempt.began.at);
        let rival = self.defeats().rfind(|(other, mark, _)| other.node != node && mark.at > began);
        let round = |term: Option<Term>| term.map(|term| term.number);
        let is_ordered = own.is_some_and(|attempt| attempt.is_ordered);
        // A candidate that is cut off has no attempt, though it may have asked earlier.
        let is_unheard = |other: &Candidacy| {
            let is_earlier = other.from < began && (self.since.at <= other.from || other.term == candidacy.term);
            is_earlier && self.attempts.iter().all(|it| it.node != other.node)
        };
        let head = match rival {
            _ if !is_ordered
                && electorate.len() > 1
                && electorate.nodes().all(|other| (other == node) == sim.facts().can_compete(other)) =>
            {
                Head::Only
            }
            Some((rival, ..)) if rival.term == candidacy.term => Head::Faster,
            Some((rival, _, Defeat::Preempted | Defeat::Unseated)) if round(rival.term) == round(candidacy.term) => {
                Head::HigherId
            }
            Some((_, _, Defeat::Preempted | Defeat::Unseated)) => Head::Higher,
            _ if is_ordered => Head::Ordered,
            _ if sim.facts().candidacies().recent().iter().any(is_unheard) => Head::Faster,
            _ if !self.stalls.is_empty() || self.defeats().any(|(other, ..)| other.began.at < began) => Head::Next,
            _ => Head::First,
        };
        let voters = candidacy.votes & electorate;
        members.is_majority(voters).then_some(Choice::Votes { voters, total: electorate.len(), head })
    }
}

fn start_of(candidacy: &Candidacy) -> Mark {
    Mark { at: candidacy.from, event: candidacy.step }
}

fn attempt_of(sim: &dyn Simulation, candidacy: &Candidacy) -> Attempt {
    Attempt {
        asks_for: candidacy.asks_for,
        needed: sim.members_of(candidacy.node).quorum(),
        is_ordered: matches!(candidacy.motive, Some(Motive::Ordered | Motive::Prompted(_))),
        ..Attempt::new(candidacy.node, candidacy.proposed_term(), start_of(candidacy))
    }
}

/// The voter that a message concerns, if it is a request of the `candidacy` or a vote for it.
pub(super) fn voter_of(sim: &dyn Simulation, candidacy: &Candidacy, flight: &Flight) -> Option<ProcessId> {
    let message = flight.message;
    // Custom code can use any message for either.
    let fits = |is_of_kind: bool| sim.is_custom() || is_of_kind && flight.term == candidacy.proposed_term();
    if flight.sent_event < candidacy.step {
        None
    } else if message.from == candidacy.node {
        fits(has_purpose(sim, message.kind, Purpose::Candidacy)).then_some(message.to)
    } else {
        (message.to == candidacy.node && fits(flight.shape == Shape::Grant)).then_some(message.from)
    }
}

/// The voters whose votes have arrived or may yet arrive.
pub(super) fn possible_votes(sim: &dyn Simulation, candidacy: &Candidacy) -> NodeSet {
    if sim.kernel().flights.len() > MAX_SEARCHED_FLIGHTS {
        return candidacy.votes | (sim.node(candidacy.node).connected_nodes() - candidacy.refusers());
    }
    let is_under_way = |flight: &Flight| {
        flight.state == FlightState::InFlight
            || flight.state == FlightState::Stalled && !sim.network().is_severed(flight.message.from, flight.message.to)
    };
    let arriving =
        sim.undelivered_messages().filter(|flight| is_under_way(flight) && !sim.node(flight.message.to).is_down());
    let pending: NodeSet = arriving.filter_map(|flight| voter_of(sim, candidacy, flight)).collect();
    candidacy.votes | pending | candidacy.granted.nodes().filter(|&voter| is_writing(sim, voter)).collect()
}

/// Whether a node's messages may be waiting for its disk.
pub(super) fn is_writing(sim: &dyn Simulation, node: ProcessId) -> bool {
    sim.node(node).is_up() && sim.node(node).disk().busy_until >= sim.now().max(1)
}

/// The first candidate whose requests are on their way to depose the leader of `term`.
pub fn challenger(sim: &dyn Simulation, term: Option<Term>) -> Option<&Candidacy> {
    let mut recent = sim.facts().candidacies().recent().iter();
    recent.find(|it| it.asks_for.is_some() && it.term > term && can_still_win(sim, it))
}

fn can_still_win(sim: &dyn Simulation, candidacy: &Candidacy) -> bool {
    let node = candidacy.node;
    candidacy.is_open
        && sim.node(node).is_up()
        && (is_writing(sim, node) || sim.is_quorum(node, possible_votes(sim, candidacy)))
}

/// Whether `node` reaches a quorum of voters whose logs aren't more up to date than its own.
fn could_win(sim: &dyn Simulation, node: ProcessId) -> bool {
    let log_end = |node| sim.inspect(node).log_end.map(|end| (end.term, sim.node(node).log().map(|log| log.len())));
    let own = log_end(node);
    sim.is_quorum(node, sim.node(node).connected_nodes().nodes().filter(|&voter| log_end(voter) <= own).collect())
}

/// The attempt of a candidate that was never going to win lasts until the last answer, which may give the reason.
fn is_over(sim: &dyn Simulation, candidacy: &Candidacy) -> bool {
    let is_hopeless = || candidacy.is_open && sim.node(candidacy.node).is_up() && !could_win(sim, candidacy.node);
    !can_still_win(sim, candidacy) && (!is_hopeless() || possible_votes(sim, candidacy) == candidacy.votes)
}

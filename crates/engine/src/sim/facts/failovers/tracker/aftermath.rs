//! Decides whether the loss of a healthy leader still belongs to the last failover.

use super::{FailoverTracker, News, has_no_ranking};
use crate::sim::facts::Step;
use crate::sim::facts::failovers::{Failover, OtherWinner, Problem};
use crate::sim::{ProcessId, Simulation};
use std::sync::Arc;

enum Aftermath {
    /// One of several leaders has yielded to the winner.
    Yielded,
    /// This node has won the same election.
    OtherWinner(ProcessId),
    /// The result didn't last.
    Reopened,
}

impl FailoverTracker {
    /// Adds the loss of a healthy `leader` to the last failover if it belongs there, and returns whether it does.
    pub(super) fn continues_last(&mut self, sim: &dyn Simulation, step: &Step, news: &News, leader: ProcessId) -> bool {
        let aftermath = self.find_aftermath(sim, step, news, leader);
        let Some((aftermath, last)) = aftermath.zip(self.list.last_mut()) else { return false };
        match aftermath {
            Aftermath::Yielded => self.incumbents.retain(|&(other, _)| other != leader),
            Aftermath::OtherWinner(node) => {
                let faults = self.log.separating(sim, node, &|peer| peer == leader);
                Arc::make_mut(last).other_winners.push(OtherWinner { node, faults });
                self.incumbents.insert(0, (node, Problem::of(sim, node)));
            }
            Aftermath::Reopened => {
                let last = Arc::make_mut(last);
                last.reopen(sim);
                // The first node to time out may have done so while the leader seemed to have recovered.
                let suspicion = step.delivery.and_then(|it| self.suspicions.held(it.message.from, it.sent_at));
                last.detection = last.detection.or(suspicion.map(|it| it.detection).filter(|it| it.mark > last.began));
            }
        }
        true
    }

    fn find_aftermath(&self, sim: &dyn Simulation, step: &Step, news: &News, leader: ProcessId) -> Option<Aftermath> {
        let last = self.list.last()?;
        let ended = last.ended?;
        if has_no_ranking(sim) && last.winner() != Some(leader) && sim.node(leader).known_leader() == last.winner() {
            return Some(Aftermath::Yielded);
        }
        let is_straggler = step.delivery.is_some_and(|flight| flight.sent_at <= ended.at) && news.winner.is_none();
        if has_no_ranking(sim) && is_straggler && last.is_reunion() {
            return Some(Aftermath::Reopened);
        }
        // A node that timed out before a repair or a rival's win can depose the leader just after it.
        if !is_recent(sim, last) {
            return None;
        }
        let suspicion = step.process.and_then(|node| self.suspicions.held(node, sim.now()));
        let is_same_race = ended.at == sim.now() || suspicion.is_some_and(|it| it.detection.mark <= ended);
        if last.is_recovery() || news.is_outage && is_same_race {
            return Some(Aftermath::Reopened);
        }
        if !has_no_ranking(sim) {
            return None;
        }
        let is_cut_off = |node| sim.network().is_blocked(leader, node);
        if let Some(node) = news.winner.filter(|&node| node != leader && (is_same_race || is_cut_off(node))) {
            return Some(Aftermath::OtherWinner(node));
        }
        // The announcement was still on its way when another node gave up on the previous leader.
        let late = suspicion.filter(|it| it.leader != leader && Some(it.leader) == last.previous)?;
        let is_skipped = is_cut_off(late.detection.process) || !self.log.breaking_ring(sim, leader).is_empty();
        (!is_skipped).then_some(Aftermath::Reopened)
    }
}

/// Whether the failover ended within the last two timeouts, with no fault since.
fn is_recent(sim: &dyn Simulation, failover: &Failover) -> bool {
    let since = sim.now().saturating_sub(2 * sim.failover_rules().timeout).max(sim.facts().last_fault_at());
    failover.ended.is_some_and(|ended| ended.at >= since)
}

//! Headlines for a cluster with neither a leader nor an election, and what it is waiting for.

use super::{ClusterView, Headline, reachable_voters};
use crate::formatting::{format_duration, format_nodes, spell_count};
use crate::headline_text::normal_headline;
use crate::lookup::Words;
use crate::narrators::Narrator;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Micros, ProcessId, Simulation, Status, Target};

impl ClusterView<'_> {
    pub(super) fn all_nodes_down(&self) -> Option<Headline> {
        let all_down = self.nodes.iter().all(|&node| self.status(node) == Status::Down);
        all_down.then(|| normal_headline(t!("headline-all-down"), t!("headline-all-down-hint")))
    }

    pub(super) fn no_quorum(&self) -> Option<Headline> {
        if !self.sim.requires_majority() || self.nodes.iter().any(|&node| self.reaches_quorum(node)) {
            return None;
        }
        let (total, quorum, up) = (self.voter_count(), self.quorum(), self.running_voters());
        if up < quorum {
            let details = t!("headline-too-few-up", up, total, members = self.voter_noun(total), quorum);
            return Some(normal_headline(t!("headline-no-quorum"), &details));
        }
        let best = self.nodes.iter().map(|&node| reachable_voters(self.sim, node)).max().unwrap_or(0);
        let details =
            || t!("headline-too-few-connected", count = best, total, members = self.voter_noun(total), quorum);
        (best < quorum).then(|| normal_headline(t!("headline-no-quorum"), &details()))
    }

    pub(super) fn no_leader(&self) -> Headline {
        let followed = self.sim.resolve(Target::MostFollowed);
        // Followers wait for a crashed leader only if no other leader has replaced it since.
        let last = self.sim.facts().last_elected();
        if let Some(crashed) = followed.filter(|&crashed| self.status(crashed) == Status::Down && last == Some(crashed))
        {
            let has_noticed = |&node: &ProcessId| {
                self.status(node) == Status::Up && self.inspection(node).role_state.leader != Some(crashed)
            };
            let details = self.handover().unwrap_or_else(|| match self.nodes.iter().any(has_noticed) {
                true => self.next_timeout(),
                false => t!("headline-crash-undetected", next = self.next_timeout()),
            });
            return normal_headline(&t!("headline-leader-crashed", leader = crashed), details.trim_end());
        }
        let had_leader = self.sim.facts().has_had_leader();
        let title = match had_leader {
            true => t!("headline-no-leader").into(),
            false => t!("headline-no-leader-yet", count = spell_count(self.nodes.len())),
        };
        let details = self.handover().unwrap_or_else(|| self.next_timeout());
        normal_headline(&title, if details.is_empty() { t!("headline-no-timers") } else { &details })
    }

    /// Describes the current step of a handover through a service, if one is in progress.
    pub(super) fn handover(&self) -> Option<String> {
        (Narrator::of(self.words)?.handover)(self.sim)
    }

    /// Describes the next timeout among the running nodes, or why no timeout can help. Empty if no timer is pending.
    pub(super) fn next_timeout(&self) -> String {
        let servers = self.sim.topology().servers;
        let stopped: Vec<ProcessId> =
            (1..=servers).map(ProcessId::Server).filter(|&server| self.status(server) != Status::Up).collect();
        if servers > 0 && 2 * stopped.len() >= servers.into() {
            return t!("headline-service-stopped", servers = format_nodes(&stopped), count = stopped.len());
        }
        let now = self.sim.now();
        let waiting = self.nodes.iter().copied().filter(|&node| self.is_running_voter(node));
        // A candidate's timer may end its election instead of starting one.
        let mut candidates = self.live_nodes_with_role(Role::Candidate);
        candidates.retain(|&node| servers == 0 && self.is_running_voter(node));
        if !candidates.is_empty() {
            return t!("headline-candidates", nodes = format_nodes(&candidates), count = candidates.len());
        }
        let deadlines =
            waiting.filter_map(|node| self.inspection(node).timer_progress.map(|timer| (timer.due_at, node)));
        match deadlines.filter(|&(due, _)| due >= now).min() {
            Some((due, node)) => describe_next_timeout(self.words, self.sim, node, due - now),
            None => String::new(),
        }
    }
}

/// Says that `node` times out in `remaining`. Once a leader has been elected, the wording is conditional, because a
/// heartbeat may be in flight.
pub(crate) fn describe_next_timeout(words: &Words, sim: &dyn Simulation, node: ProcessId, remaining: Micros) -> String {
    if sim.now() < words.last_scripted_timeout {
        return t!("headline-scripted-timeout").into();
    }
    let id = if !sim.facts().has_had_leader() { "waits" } else { "runs" };
    words.sentence("headline", id, |key| match key {
        "node" => Some(node.to_string()),
        "span" => Some(format_duration(remaining)),
        _ => None,
    })
}

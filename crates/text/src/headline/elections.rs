//! Headlines for an election in progress: vote counts and split votes.

use super::{ClusterView, Headline, is_isolated_candidate, notes};
use crate::formatting::{append_sentence, format_nodes};
use crate::headline_text::normal_headline;
use crate::inspector::granted_votes;
use crate::narrators::Narrator;
use crate::t;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::network::message::Shape;
use conclave_engine::sim::{ProcessId, QuorumKind, Status, VoterStatus};

impl ClusterView<'_> {
    pub(super) fn election(&self) -> Option<Headline> {
        let mut candidates = self.live_nodes_with_role(Role::Candidate);
        candidates.retain(|&node| !is_isolated_candidate(self.sim, node) && !self.is_ignored_candidate(node));
        let newest_term = candidates.iter().map(|&node| self.term(node)).max()?;
        let leader = self.sim.facts().claimed_leaders().nodes().next().map(|leader| self.term(leader));
        let has_newer_leader = leader.is_some_and(|leader| leader >= newest_term);
        let all_paused = candidates.iter().all(|&node| self.status(node) == Status::Paused);
        if has_newer_leader || all_paused {
            return None;
        }
        candidates.retain(|&node| self.term(node) == newest_term);
        self.no_quorum()
            .or_else(|| self.split_vote(newest_term, &candidates))
            .or_else(|| self.lost_election(&candidates))
            .or_else(|| self.vote_progress(newest_term, &candidates))
    }

    /// Whether a candidate that can't hear the leader is campaigning without effect: the leader still has its quorum,
    /// although the candidate's requests for this term or an earlier one have arrived.
    fn is_ignored_candidate(&self, candidate: ProcessId) -> bool {
        let Some(leader) = self.sim.facts().claimed_leaders().nodes().next() else { return false };
        let (Some(leader_term), Some(term)) = (self.term(leader), self.term(candidate)) else { return false };
        let is_sending = self.sim.messages_in_flight().any(|flight| flight.message.from == candidate);
        self.sim.facts().has_followed_leader()
            && self.sim.network().is_cut(leader, candidate)
            && (term.number > leader_term.number + 1 || !is_sending)
    }

    /// The headline for a split vote among the candidates `contenders` in `term`. `None` unless there are at least two
    /// and none of them can still win enough votes.
    fn split_vote(&self, term: Option<Term>, contenders: &[ProcessId]) -> Option<Headline> {
        let term = term?;
        if contenders.len() < 2 {
            return None;
        }
        let mut counts = Vec::new();
        for &node in contenders {
            let tally = self.inspection(node).quorum.as_ref().filter(|tally| tally.binding)?;
            if self.may_still_win(node, Some(term)) {
                return None;
            }
            counts.push((granted_votes(tally), tally.needed));
        }
        let is_tied = counts.iter().all(|count| count.0 == counts[0].0);
        let summary = match is_tied {
            true => t!("headline-split-vote-tied", nodes = format_nodes(contenders), count = counts[0].0),
            false => {
                let share =
                    |(node, &(count, _)): (&ProcessId, &(usize, u8))| t!("headline-split-vote-share", node, count);
                contenders.iter().zip(&counts).map(share).collect::<Vec<_>>().join(", ")
            }
        };
        let details = t!("headline-split-vote-details", counts = summary, needed = counts[0].1);
        Some(normal_headline(&t!("headline-split-vote", in_term = self.in_term(Some(term))), &details))
    }

    /// False if too many voters have refused `node`, have voted for a rival, or are down or cut off.
    fn may_still_win(&self, node: ProcessId, term: Option<Term>) -> bool {
        let tally = self.inspection(node).quorum.as_ref().filter(|tally| tally.binding);
        let (Some(tally), Some(term)) = (tally, term) else { return true };
        let possible = tally.voters.iter().filter(|&&(voter, vote)| self.may_still_vote(voter, vote, node, term));
        possible.count() >= usize::from(tally.needed)
    }

    fn may_still_vote(&self, voter: ProcessId, vote: VoterStatus, candidate: ProcessId, term: Term) -> bool {
        match vote {
            VoterStatus::Counted => true,
            VoterStatus::Rejected => false,
            VoterStatus::Pending => {
                let cast = self.inspection(voter).vote.filter(|cast| cast.binding && cast.term >= term);
                let network = self.sim.network();
                let is_willing = match cast {
                    Some(cast) => cast.candidate == candidate && cast.term == term,
                    None => !network.is_cut(candidate, voter),
                };
                let can_reply = self.status(voter) != Status::Down && !network.is_cut(voter, candidate);
                is_willing && (can_reply || self.grants_in_flight(candidate).contains(&voter))
            }
        }
    }

    fn vote_progress(&self, term: Option<Term>, contenders: &[ProcessId]) -> Option<Headline> {
        let votes = |node: ProcessId| self.inspection(node).quorum.as_ref().map_or(0, granted_votes);
        let front_runner = contenders
            .iter()
            .copied()
            .max_by_key(|&node| (self.may_still_win(node, term), votes(node), std::cmp::Reverse(node)))?;
        let inspection = self.inspection(front_runner);
        let title = match &inspection.quorum {
            Some(tally) if tally.kind == QuorumKind::PreVotes => t!("headline-pre-vote", node = front_runner),
            Some(tally) if matches!(tally.kind, QuorumKind::Votes | QuorumKind::Promises) => {
                t!("headline-asking", node = front_runner, unit = self.words.name("bench", tally.kind.id()))
            }
            // A Zab candidate gets a new epoch only after it is elected.
            _ if self.sim.facts().tenures().iter().any(|tenure| tenure.term == term) => t!("headline-election").into(),
            _ => t!("headline-election-in-term", in_term = self.in_term(term)),
        };
        let how_it_works = self.words.find("headline.during").unwrap_or_default();
        let Some(tally) = &inspection.quorum else {
            let described = Narrator::of(self.words).and_then(|narrator| (narrator.candidates)(self.sim, contenders));
            let mut details = described.unwrap_or_else(|| {
                t!("headline-candidates", nodes = format_nodes(contenders), count = contenders.len())
            });
            append_sentence(&mut details, how_it_works);
            return Some(normal_headline(&title, &details));
        };
        let (count, needed, unit) = (granted_votes(tally), tally.needed, self.words.name("bench", tally.kind.id()));
        let mut details = match notes::joint_tally(inspection) {
            Some(joint) => t!("headline-joint-vote-count", node = front_runner, counts = joint),
            None if matches!(tally.kind, QuorumKind::Votes | QuorumKind::Promises) => {
                t!("headline-votes-to-lead", node = front_runner, count, needed, unit, in_term = self.in_term(term))
            }
            None if tally.kind == QuorumKind::SameVotes => {
                t!("headline-matching-votes", node = front_runner, count, needed)
            }
            None => t!("headline-vote-count", node = front_runner, count, needed, unit),
        };
        append_sentence(&mut details, how_it_works);
        append_sentence(&mut details, &self.describe_refusals(front_runner));
        for &rival in contenders.iter().filter(|&&rival| rival != front_runner) {
            append_sentence(&mut details, &self.describe_defeat(rival).unwrap_or_default());
        }
        let voters = self.grants_in_flight(front_runner);
        if !voters.is_empty() {
            let nodes = format_nodes(&voters);
            append_sentence(&mut details, &t!("headline-reply-in-flight", nodes, count = voters.len()));
        }
        Some(normal_headline(&title, &details))
    }

    /// The nodes whose votes are on their way to the candidate `to`. The stage already shows that they have voted.
    fn grants_in_flight(&self, to: ProcessId) -> Vec<ProcessId> {
        let is_sending = |&voter: &ProcessId| {
            self.sim.messages_in_flight().any(|flight| {
                let is_grant = flight.shape == Shape::Grant;
                is_grant && (flight.message.from, flight.message.to) == (voter, to)
            })
        };
        self.nodes.iter().copied().filter(is_sending).collect()
    }
}

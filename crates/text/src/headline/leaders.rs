//! Headlines for one leader and its followers, or for several leaders.

use super::{ClusterView, Headline, Severity};
use crate::connectivity::{count_connected, is_isolated_candidate};
use crate::formatting::{append_sentence, format_nodes, spell_count};
use crate::headline_text::normal_headline;
use crate::narrators::{Narrator, win_reason};
use crate::t;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{ProcessId, QuorumKind, Status};

impl ClusterView<'_> {
    pub(super) fn multiple_leaders(&self) -> Option<Headline> {
        let leaders: Vec<ProcessId> = self.sim.facts().acting_leaders().nodes().collect();
        if leaders.len() < 2 {
            return None;
        }
        let title =
            t!("headline-multiple-leaders", count = spell_count(leaders.len()), leaders = format_nodes(&leaders));
        let cause = Narrator::of(self.words).and_then(|narrator| (narrator.split_brain)(self.sim, &leaders));
        let mut details = cause.unwrap_or_else(|| self.describe_quorums(&leaders));
        append_sentence(&mut details, &self.describe_store_risk(&leaders));
        Some(Headline { severity: Severity::SplitBrain, title, details })
    }

    fn describe_quorums(&self, leaders: &[ProcessId]) -> String {
        let terms: Vec<Option<Term>> = leaders.iter().map(|&node| self.term(node)).collect();
        let term_word = self.words.term_word();
        let two = leaders.len() == 2;
        let mut text = match terms.first() {
            Some(Some(term)) if terms.iter().all(|other| *other == Some(*term)) => {
                t!("headline-same-term", two, term_word, term = *term)
            }
            _ => String::new(),
        };
        if !self.sim.requires_majority() {
            match leaders.iter().find(|&&node| two && !self.sim.node(node).is_working()) {
                Some(node) => append_sentence(&mut text, &t!("headline-rival-paused", node)),
                None => append_sentence(&mut text, t!("headline-no-quorum-required")),
            }
            return text;
        }
        let with_quorum: Vec<ProcessId> =
            leaders.iter().copied().filter(|&node| self.sim.node(node).reaches_quorum()).collect();
        let quorum_note = match with_quorum.as_slice() {
            [] if two => t!("headline-neither-has-quorum").into(),
            [] => t!("headline-none-has-quorum").into(),
            [one] => t!("headline-only-one-has-quorum", node = one),
            _ => {
                // Several leaders can reach a quorum, but the highest term wins as soon as its messages arrive.
                let newest = self.sim.leader().filter(|_| text.is_empty());
                newest.map_or_else(String::new, |node| t!("headline-highest-term-wins", node, term_word))
            }
        };
        append_sentence(&mut text, &quorum_note);
        text
    }

    pub(super) fn single_leader(&self) -> Option<Headline> {
        let leader = self.sim.facts().acting_leaders().nodes().next()?;
        let role_state = self.inspection(leader).role_state;
        let default_title = self.words.describe_leader(leader, role_state.term);
        if self.status(leader) == Status::Paused {
            let details = t!("headline-leader-paused", next = self.handover().unwrap_or_else(|| self.next_timeout()));
            return Some(normal_headline(&default_title, details.trim_end()));
        }
        let own = self.sim.members_of(leader);
        let count = |directions| count_connected(self.sim, leader, own.voters, directions);
        let (reachable, outbound_count, inbound_count) =
            (count([true, true]), count([true, false]), count([false, true]));
        // During joint consensus, a separate note explains both quorums.
        if self.sim.requires_majority()
            && own.outgoing_voters.is_empty()
            && !self.reaches_quorum(leader)
            && reachable < own.quorum()
        {
            let (total, quorum) = (own.voters.len(), own.quorum());
            let members = self.voter_noun(total);
            let inbound = outbound_count > inbound_count && inbound_count == reachable;
            let details = t!("headline-leader-lacks-quorum", inbound, count = reachable, total, members, quorum);
            let title = match (outbound_count, inbound_count) {
                _ if !own.voters.contains(leader) => default_title,
                (1, _) => t!("headline-leader-unreachable", leader, all_vote = total == self.nodes.len()),
                (_, 1) => t!("headline-leader-receives-nothing", leader),
                _ => default_title,
            };
            return Some(normal_headline(&title, &details));
        }
        let mut details = self
            .describe_late_write(leader)
            .or_else(|| win_reason(self.words, self.sim, leader))
            .unwrap_or_else(|| self.describe_followers(leader));
        if self.lists_stopped_services {
            append_sentence(&mut details, &self.describe_stopped_services());
        }
        append_sentence(&mut details, &self.describe_unreached_followers(leader));
        // A failed PreVote round changes nothing else that the headline reports.
        let is_in_pre_vote = |&node: &ProcessId| {
            self.inspection(node).quorum.as_ref().is_some_and(|tally| tally.kind == QuorumKind::PreVotes)
        };
        for node in self.live_nodes_with_role(Role::Candidate).into_iter().filter(is_in_pre_vote) {
            let refusals = self.describe_refusals(node);
            let is_ignored = refusals.is_empty() && self.sim.node(node).reaches_quorum();
            append_sentence(&mut details, &if is_ignored { t!("headline-pre-vote-pending", node) } else { refusals });
        }
        // An isolated candidate with a higher term will depose the leader once it reconnects.
        let is_disruptive = |&node: &ProcessId| {
            let is_isolated = self.status(node) == Status::Up && is_isolated_candidate(self.sim, node);
            is_isolated && self.term(node) > role_state.term
        };
        if let Some(node) = self.live_nodes_with_role(Role::Candidate).into_iter().find(is_disruptive) {
            let in_term = self.in_term(self.term(node));
            append_sentence(&mut details, &t!("headline-isolated-candidate", node, in_term));
        }
        Some(normal_headline(&default_title, &details))
    }

    /// Lists the nodes that follow `leader` or are queued behind it.
    fn describe_followers(&self, leader: ProcessId) -> String {
        // The stage still shows these nodes as followers, so a list without them would contradict it.
        if !self.unreached_followers(leader).is_empty() {
            return String::new();
        }
        let has_service = self.sim.has_service();
        // Learners get a note of their own.
        let own = self.sim.members_of(leader);
        let others =
            self.nodes.iter().filter(|&&node| node != leader && self.status(node) == Status::Up && own.may_vote(node));
        let (following, pending): (Vec<ProcessId>, Vec<ProcessId>) =
            others.partition(|&&node| self.inspection(node).role_state.leader == Some(leader));
        // Without quorums, a node leads before the others know of it.
        if !has_service && !self.sim.requires_majority() && !pending.is_empty() {
            return t!("headline-not-following", nodes = format_nodes(&pending));
        }
        let queue = Narrator::of(self.words).and_then(|narrator| (narrator.queue)(self.sim, leader));
        let followers = queue.unwrap_or(following);
        if followers.is_empty() {
            // A new leader has no followers until its first messages arrive, which is not worth reporting.
            let is_alone = count_connected(self.sim, leader, self.sim.members_of(leader).voters, [true, false]) <= 1;
            let common = if is_alone { t!("headline-no-followers") } else { "" };
            return self.words.find("algorithm.no_followers").unwrap_or(common).into();
        }
        match self.words.message("algorithm.followers") {
            Some(message) => message.format(|_| Some(format_nodes(&followers))),
            None => {
                let mut text = t!("headline-followers", nodes = format_nodes(&followers), count = followers.len());
                append_sentence(&mut text, &self.describe_uninformed(leader, pending));
                text
            }
        }
    }

    /// Names those of the `pending` nodes that won't learn of `leader`, because all of its messages to them are dropped.
    fn describe_uninformed(&self, leader: ProcessId, mut pending: Vec<ProcessId>) -> String {
        pending.retain(|&node| self.sim.filters_out(leader, node));
        match pending.len() {
            0 => String::new(),
            count => t!("headline-uninformed", nodes = format_nodes(&pending), count),
        }
    }
}

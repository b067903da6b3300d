//! Works out whether a Raft entry can still be overwritten, which is the subject of Figure 8 in the Raft paper.

use super::text_block::Phrase;
use super::{Node, name_list};
use crate::picture::{Context, Prospects};
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{LogKind, NodeSet};
use conclave_text::t;
use std::collections::BTreeSet;

/// The prospects of the latest entry that a majority stores.
pub(super) struct Outlook {
    pub index: usize,
    pub holders: NodeSet,
    /// The voters that lack the entry, but whose logs are up to date enough to win an election.
    pub rivals: NodeSet,
    voters: NodeSet,
    is_committed: bool,
}

impl Outlook {
    /// `None` if no entry is on a majority, or if the usual reasoning doesn't apply.
    pub fn of(context: Context, kind: LogKind, nodes: &[Node]) -> Option<Outlook> {
        let voters = context.state.members.voters;
        // The answer to who can be elected leaves out crashed nodes, so it could contradict the outlook.
        let has_other_voters =
            context.options.prospects == Prospects::Answered && nodes.iter().any(|node| node.is_down());
        if !compares_logs(context, kind, nodes) || has_other_voters {
            return None;
        }
        let voting = || nodes.iter().filter(|node| voters.contains(node.process));
        let is_majority = |nodes: NodeSet| 2 * nodes.len() > voters.len();
        let holders_of = |index: usize, holder: &Node| -> NodeSet {
            let term = holder.term_at(index);
            voting().filter(|node| term.is_some() && node.term_at(index) == term).map(|node| node.process).collect()
        };
        // The holders only change where a stretch of one of the logs ends.
        let ends: BTreeSet<usize> =
            voting().flat_map(|node| node.log().stretches()).map(|it| it.positions.end).collect();
        let (index, holders) = ends.into_iter().rev().find_map(|index| {
            Some((index, voting().map(|node| holders_of(index, node)).find(|&holders| is_majority(holders))?))
        })?;
        let could_win =
            |node: &&Node| !holders.contains(node.process) && is_majority(supporters(nodes, voters, **node));
        let is_committed = voting().any(|node| holders.contains(node.process) && node.facts.committed >= index);
        let rivals: NodeSet = voting().filter(could_win).map(|node| node.process).collect();
        // A committed entry has rivals only after a disk was wiped, which is another story.
        (rivals.is_empty() || !is_committed).then_some(Outlook { index, holders, rivals, voters, is_committed })
    }

    pub fn is_unsafe(&self) -> bool {
        !self.rivals.is_empty()
    }

    pub fn sentences(&self, context: Context, nodes: &[Node]) -> Vec<Phrase> {
        let (index, count, total) = (self.index, self.holders.len(), self.voters.len());
        let Some(&holder) = nodes.iter().find(|node| self.holders.contains(node.process)) else { return Vec::new() };
        let rivals = nodes.iter().filter(|node| self.rivals.contains(node.process));
        if let Some(&rival) = rivals.max_by_key(|node| (node.role(), node.log_end())) {
            let (term, node) = (holder.term_at(index).unwrap_or_default().number, context.name(rival.process));
            let danger =
                Phrase::strong([&t!("board-unsafe", index, count, total, term), &t!("board-unsafe-short", index)]);
            let possible = supporters(nodes, self.voters, rival) - rival.process.into();
            let running = possible - nodes.iter().filter(|node| node.is_down()).map(|node| node.process).collect();
            let others = if 2 * (running.len() + 1) > total { running } else { possible };
            let (voters, last_term) = (name_list(context, others.nodes()), rival.log_end().0);
            let threat = match rival.role() {
                Role::Leader => Phrase::plain([&t!("board-rival-won", node)]),
                _ => Phrase::plain([&t!("board-rival", node, voters, last_term), &t!("board-rival-short", node)]),
            };
            return vec![danger, threat];
        }
        let conflicts = |node: &&Node| {
            node.log().first_difference(holder.log(), |a, b| a.term != b.term).is_some_and(|at| at < index)
        };
        let losers: NodeSet = nodes.iter().filter(conflicts).map(|node| node.process).collect();
        let (count, nodes) = (losers.len(), name_list(context, losers.nodes()));
        match (self.is_committed, losers.is_empty()) {
            (true, true) => Vec::new(),
            (true, false) => {
                vec![Phrase::strong([&t!("board-committed", index, count, nodes), &t!("board-committed-short", index)])]
            }
            (false, _) => vec![Phrase::plain([&t!("board-on-majority", index)])],
        }
    }
}

/// Whether the logs alone decide who can win, and the board may say so.
fn compares_logs(context: Context, kind: LogKind, nodes: &[Node]) -> bool {
    let is_changing = nodes.iter().any(|node| node.facts.voter_change.is_some());
    let is_hidden = context.options.hides_outcome || context.options.prospects == Prospects::Asked;
    kind == LogKind::Entries && !is_changing && !context.state.has_disabled_rules && !is_hidden
}

/// Whether `node` could win the next election, and with how many votes. `None` while one is under way or settled.
pub(super) fn chances(context: Context, kind: LogKind, nodes: &[Node], node: Node) -> Option<Phrase> {
    let (voters, is_answer) = (context.state.members.voters, context.options.prospects == Prospects::Answered);
    let is_idle = nodes.iter().all(|other| other.role() == Role::Follower);
    let is_obvious = !is_answer && nodes.iter().all(|other| other.log_end() == node.log_end());
    if !compares_logs(context, kind, nodes) || !is_idle || is_obvious || !voters.contains(node.process) {
        return None;
    }
    let absent: NodeSet =
        nodes.iter().filter(|other| is_answer && other.is_down()).map(|other| other.process).collect();
    let (count, total) = ((supporters(nodes, voters, node) - absent).len(), voters.len());
    let with_count = |verdict: &str| format!("{verdict}: {count}/{total}");
    Some(match (2 * count > total, t!("board-can-win-short"), t!("board-cannot-win-short")) {
        (true, short, _) => Phrase::strong([&t!("board-can-win", count, total), &with_count(short), short]),
        (false, _, short) => Phrase::plain([&t!("board-cannot-win", count, total), &with_count(short), short]),
    })
}

/// The voters whose logs are no more up to date than the candidate's, including the candidate.
fn supporters(nodes: &[Node], voters: NodeSet, candidate: Node) -> NodeSet {
    nodes.iter().filter(|node| node.log_end() <= candidate.log_end()).map(|node| node.process).collect::<NodeSet>()
        & voters
}

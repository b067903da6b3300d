//! The note at the end of a node's log: its role or, around an election, how it voted and why.

use super::safety::{Outlook, chances};
use super::text_block::Phrase;
use super::{Node, format_ballot};
use crate::model::{Membership, role_label};
use crate::picture::state::ServiceKind;
use crate::picture::{Context, Prospects};
use conclave_engine::scenarios::StageLayer;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::facts::CandidacyAnswer;
use conclave_engine::sim::facts::Standing;
use conclave_engine::sim::{LogKind, ProcessId, Reason, Status};
use conclave_text::t;

const LOG_NOT_UP_TO_DATE: Reason = Reason("log_not_up_to_date");

/// "term 8", in the protocol's own word.
pub(super) fn term_phrase(kind: LogKind, value: &str) -> String {
    match kind {
        LogKind::Entries => t!("stage-line-term", value),
        LogKind::Slots => t!("stage-line-ballot", value),
        LogKind::Transactions | LogKind::Records => t!("stage-line-epoch", value),
    }
}

/// The role that the node's circle shows. Without the votes, a figure draws a candidate as a follower.
pub(super) fn shown_role(context: Context, node: Node) -> Role {
    if node.role() == Role::Candidate && !context.options.shows_candidates() { Role::Follower } else { node.role() }
}

pub(super) fn status(context: Context, kind: LogKind, nodes: &[Node], node: Node, outlook: Option<&Outlook>) -> Phrase {
    let is_rival = outlook.is_some_and(|outlook| outlook.rivals.contains(node.process));
    let vote = || match kind {
        _ if !context.options.explains(StageLayer::Votes) => None,
        LogKind::Entries => raft_vote(context, nodes, node),
        LogKind::Slots => paxos_promise(context, nodes, node),
        LogKind::Transactions => zab_vote(context, nodes, node),
        LogKind::Records => None,
    };
    let has_chances = outlook.is_some() || context.options.prospects == Prospects::Answered;
    let chances = || chances(context, kind, nodes, node).filter(|_| has_chances);
    match (node.model.status, shown_role(context, node)) {
        (Status::Down, _) if is_rival => Phrase::strong([t!("board-crashed-could-win"), t!("board-could-win")]),
        (Status::Down, _) => Phrase::plain([t!("stage-node-crashed"), t!("stage-note-crashed-short")]),
        (Status::Paused, Role::Follower) => Phrase::plain([t!("stage-note-paused")]),
        (_, Role::Candidate) if kind == LogKind::Transactions => vote().unwrap_or_default(),
        (_, Role::Leader) if kind == LogKind::Entries && cites_voting_rule(nodes) => winner(context, nodes, node),
        (_, Role::Leader | Role::Candidate) => role(context, kind, node),
        _ => vote().or_else(chances).unwrap_or_else(|| match is_rival {
            true => Phrase::strong([&t!("board-could-win-with", term = node.log_end().0), t!("board-could-win")]),
            false => standing(context, node),
        }),
    }
}

/// The term in which a candidate asks for votes. A pre-candidate asks for the next one.
fn contested_term(node: Node) -> Option<Term> {
    node.model.slip.filter(|vote| vote.candidate == node.process).map(|vote| vote.term).or(node.model.role_state.term)
}

fn role(context: Context, kind: LogKind, node: Node) -> Phrase {
    let is_stale =
        context.state.find(node.process).is_some_and(|(_, facts)| facts.standing == Standing::ReplacedLeader);
    let role = match () {
        () if is_stale => t!("board-old-leader"),
        () if node.role() == Role::Leader => role_label(node.model),
        () if node.model.slip.is_some_and(|vote| !vote.binding) => t!("board-pre-candidate"),
        () => role_label(node.model),
    };
    let Some(term) = contested_term(node) else { return Phrase::strong([role]) };
    let term = term_phrase(kind, &format_ballot(context, term));
    Phrase::strong([&t!("board-role-in-term", role, term), &format!("{role}, {term}"), role])
}

/// A new leader has appended an entry that the voters didn't see, so its note says which log they judged.
fn winner(context: Context, nodes: &[Node], leader: Node) -> Phrase {
    let mut phrase = role(context, LogKind::Entries, leader);
    let mut answers = nodes.iter().filter_map(|&voter| current_answer(nodes, voter));
    if let Some(answer) = answers.find(|answer| answer.candidate == leader.process) {
        let (term, (_, length)) = (answer.term.unwrap_or_default().number, offered_end(answer));
        if leader.log_end().1 == length + 1 {
            phrase.versions.insert(0, t!("board-won-then-added", term, index = length + 1));
        }
    }
    phrase
}

/// What sets a follower apart from the others, if anything does.
fn standing(context: Context, node: Node) -> Phrase {
    match &context.state.service {
        Some(ServiceKind::Controller(in_sync, _)) if in_sync.contains(&node.process) => {
            Phrase::plain([t!("board-in-isr")])
        }
        Some(ServiceKind::Controller(_, eligible)) if eligible.contains(&node.process) => {
            Phrase::strong([t!("stage-note-eligible"), t!("stage-controller-elr")])
        }
        Some(ServiceKind::Controller(..)) => {
            Phrase::strong([t!("stage-note-out-of-sync"), t!("stage-note-out-of-sync-short")])
        }
        _ if node.facts.voter_change.is_some() => {
            Phrase::plain([t!("board-knows-change"), t!("board-knows-change-short")])
        }
        _ if node.model.membership != Membership::Voter => Phrase::plain([role_label(node.model)]),
        _ => Phrase::default(),
    }
}

/// Whether the election of `candidate` in `term` is open, or has only just been won.
fn is_current(nodes: &[Node], voter: Node, candidate: ProcessId, term: Option<Term>) -> bool {
    let has_committed =
        |leader: Node| leader.log().entries().rev().any(|entry| entry.term == term && entry.is_committed);
    // A Raft leader's first entries change the logs that the votes were based on.
    let is_followed = |node: &Node| node.process != candidate && node.model.role_state.leader == Some(candidate);
    let has_replicated = |leader: &Node| leader.model.slip.is_some() && nodes.iter().any(is_followed);
    let is_running = |node: &Node| match node.role() {
        Role::Candidate => true,
        Role::Leader => voter.facts.is_answer_recent && !has_committed(*node) && !has_replicated(node),
        Role::Follower => false,
    };
    nodes.iter().any(|node| node.process == candidate && contested_term(*node) == term && is_running(node))
}

fn current_answer(nodes: &[Node], voter: Node) -> Option<CandidacyAnswer> {
    voter.facts.answer.filter(|answer| is_current(nodes, voter, answer.candidate, answer.term))
}

/// Whether a voter has refused a candidate in the current election because of its log.
pub(super) fn cites_voting_rule(nodes: &[Node]) -> bool {
    nodes
        .iter()
        .filter_map(|&node| current_answer(nodes, node))
        .any(|answer| answer.refusal == Some(LOG_NOT_UP_TO_DATE))
}

/// The end of the candidate's log, as (term, index), according to its RequestVote.
fn offered_end(answer: CandidacyAnswer) -> (u64, u64) {
    let [_, last_index, last_term, ..] = answer.fields;
    (last_term, last_index)
}

fn raft_vote(context: Context, nodes: &[Node], voter: Node) -> Option<Phrase> {
    let answer = current_answer(nodes, voter);
    if let Some(vote) = voter.model.slip.filter(|vote| is_current(nodes, voter, vote.candidate, Some(vote.term))) {
        let node = context.name(vote.candidate);
        // The new leader may already have changed this log.
        let answer =
            answer.filter(|answer| answer.candidate == vote.candidate && voter.model.role_state.leader.is_none());
        let own = voter.log_end();
        let reason = answer.map(offered_end).and_then(|offered| match () {
            () if own == offered => Some(t!("board-same-log").to_owned()),
            () if own.0 < offered.0 => Some(t!("board-earlier-last-term", own = own.0, other = offered.0)),
            () => (own < offered).then(|| t!("board-shorter-log").to_owned()),
        });
        return Some(vote_for(&node, reason.as_deref()));
    }
    let answer = answer?;
    let Some(refusal) = answer.refusal else {
        let node = context.name(answer.candidate);
        return Some(Phrase::plain([&t!("board-would-vote-for", node), &t!("stage-vote-for", node)]));
    };
    Some(match refusal {
        LOG_NOT_UP_TO_DATE => log_refusal(voter, answer),
        Reason("voted_already" | "term_not_higher") => refuses([t!("board-already-voted")]),
        Reason("hears_a_leader") => refuses([t!("board-has-leader")]),
        Reason("old_term") => refuses([t!("board-higher-term")]),
        _ => refuses([]),
    })
}

fn log_refusal(voter: Node, answer: CandidacyAnswer) -> Phrase {
    let ((own_term, own_length), (term, length)) = (voter.log_end(), offered_end(answer));
    match () {
        () if answer.term.is_some_and(|election| own_term >= election.number) => Phrase::strong([t!("board-refused")]),
        () if own_term > term => refuses([
            &t!("board-later-last-term", own = own_term, other = term),
            &t!("board-later-last-term-short", own = own_term, other = term),
        ]),
        () if own_length > length => {
            refuses([&t!("board-longer-log", own = own_length, other = length), t!("board-longer-log-short")])
        }
        () => Phrase::strong([t!("board-refused")]),
    }
}

fn paxos_promise(context: Context, nodes: &[Node], acceptor: Node) -> Option<Phrase> {
    let promised = acceptor.facts.acceptor.as_ref()?.promised;
    let owner = promised.map(|ballot| ProcessId::Node(ballot.node));
    if let Some(owner) = owner.filter(|&owner| is_current(nodes, acceptor, owner, promised)) {
        let node = context.name(owner);
        return Some(Phrase::plain([&t!("board-promised-highest", node), &t!("stage-note-promised", node)]));
    }
    Some(match current_answer(nodes, acceptor)?.refusal? {
        Reason("lease_granted") => refuses([t!("board-granted-lease")]),
        _ => refuses([t!("board-promised-higher"), t!("board-promised-higher-short")]),
    })
}

fn zab_vote(context: Context, nodes: &[Node], voter: Node) -> Option<Phrase> {
    let candidate = voter.model.proposed_leader?.candidate;
    if candidate == voter.process {
        return Some(Phrase::strong([t!("stage-note-votes-for-itself")]));
    }
    let rank = nodes.iter().find(|node| node.process == candidate).and_then(|node| node.facts.rank);
    // A server that has stopped looking may already have copied the winner's history.
    let ranks = rank.zip(voter.facts.rank).filter(|(best, own)| best > own && voter.role() == Role::Candidate);
    let reason = ranks.map(|(best, own)| match () {
        () if best.epoch > own.epoch => t!("board-higher-epoch"),
        () if best.zxid > own.zxid => t!("board-higher-zxid"),
        () => t!("board-higher-id"),
    });
    Some(vote_for(&context.name(candidate), reason))
}

fn vote_for(node: &str, reason: Option<&str>) -> Phrase {
    let (vote, short) = (t!("stage-note-votes-for", node), t!("stage-vote-for", node));
    match reason {
        Some(reason) => Phrase::plain([&format!("{vote}: {reason}"), &format!("{short}: {reason}"), &vote, &short]),
        None => Phrase::plain([&vote, &short]),
    }
}

/// A refusal with the versions of its reason, longest first.
fn refuses<const N: usize>(reasons: [&str; N]) -> Phrase {
    let mut versions: Vec<String> = reasons.iter().map(|reason| t!("board-refuses-because", reason)).collect();
    versions.extend(reasons.last().map(|reason| t!("board-no-because", reason)));
    versions.push(t!("board-refuses").to_owned());
    Phrase { versions, is_strong: true }
}

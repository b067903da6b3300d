//! The timeline's lines about candidates: who campaigned, how the voters answered, and whom the losers went on to follow.

use super::has_participants;
use super::lines::Lines;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::facts::Candidacy;
use conclave_engine::sim::network::message::Purpose;
use conclave_engine::sim::{
    Event, EventId, EventKind, MessageRef, Micros, NodeSet, ProcessId, QuorumKind, Reason, Simulation,
};
use conclave_text::{Words, format_instant, format_node_set};
use std::collections::BTreeMap;

/// After this many candidacies without a win or a fault, further ones share a line.
const MAX_DETAILED: usize = 4;

#[derive(Default)]
pub(super) struct ElectionLines {
    has_participants: bool,
    /// The open candidacies that have their own line, by node. Answers are added until the candidacy ends.
    detailed: BTreeMap<ProcessId, CandidacyLine>,
    /// The number of tenures and the time of the last fault, and the number of candidacies since either changed.
    streak: ((usize, Micros), usize),
    group: Option<Group>,
    /// The nodes that were last mentioned without a leader.
    unsettled: NodeSet,
    /// The nodes whose latest candidacy was a PreVote round.
    pre_candidates: NodeSet,
}

struct CandidacyLine {
    line: u64,
    /// The candidacy's first event.
    step: EventId,
    /// For each voter that has replied, the number of its replies that weren't lost.
    replies: BTreeMap<ProcessId, u32>,
}

impl CandidacyLine {
    /// The voters whose replies were all lost.
    fn unheard(&self) -> NodeSet {
        self.replies.iter().filter(|&(_, &count)| count == 0).map(|(&voter, _)| voter).collect()
    }
}

/// A line about several nodes that do the same, one after another.
struct Group {
    line: u64,
    from: Micros,
    /// The leader that they follow. `None` if they campaign.
    leader: Option<ProcessId>,
    nodes: NodeSet,
    repeaters: NodeSet,
}

impl ElectionLines {
    pub fn new(words: &Words) -> ElectionLines {
        ElectionLines { has_participants: has_participants(words), ..ElectionLines::default() }
    }

    /// Updates the answers to the open candidacies, and lists those that began in the step of `last_event`.
    pub fn record_step(&mut self, words: &Words, simulation: &dyn Simulation, last_event: &Event, lines: &mut Lines) {
        let newest_first = || simulation.facts().candidacies().recent().iter().rev();
        self.detailed.retain(|&node, detail| {
            let Some(one) = newest_first().find(|one| (one.node, one.step) == (node, detail.step)) else {
                return false;
            };
            lines.rewrite(detail.line, describe_candidacy(words, simulation, one, detail.unheard()));
            one.is_open
        });
        let step = if last_event.starts_step { Some(last_event.id) } else { last_event.cause };
        let newest = newest_first().take_while(|one| Some(one.step) >= step);
        for candidacy in newest.filter(|one| Some(one.step) == step && one.is_open) {
            self.record_candidacy(words, simulation, candidacy, lines);
        }
    }

    fn record_candidacy(
        &mut self,
        words: &Words,
        simulation: &dyn Simulation,
        candidacy: &Candidacy,
        lines: &mut Lines,
    ) {
        let situation = (simulation.facts().tenures().len(), simulation.facts().last_fault_at());
        self.streak = (situation, if self.streak.0 == situation { self.streak.1 + 1 } else { 1 });
        self.unsettled = self.unsettled | candidacy.node.into();
        let node = NodeSet::from(candidacy.node);
        // The vote that follows a PreVote round is part of the same campaign.
        let is_new_campaign = candidacy.is_pre_vote() || !self.pre_candidates.contains(candidacy.node);
        self.pre_candidates =
            if candidacy.is_pre_vote() { self.pre_candidates | node } else { self.pre_candidates - node };
        if candidacy.asks_for.is_some() && self.streak.1 <= MAX_DETAILED {
            lines.push(candidacy.from, &describe_candidacy(words, simulation, candidacy, NodeSet::default()));
            let line = CandidacyLine { line: lines.count(), step: candidacy.step, replies: BTreeMap::new() };
            self.detailed.insert(candidacy.node, line);
        } else {
            self.add_to_group(candidacy.from, (candidacy.node, is_new_campaign), None, lines);
        }
    }

    /// Says when a node that campaigned, restarted or stepped down has found a leader. Without a quorum to name the
    /// supporters, this lists every follower.
    pub fn record_event(&mut self, simulation: &dyn Simulation, event: &Event, lines: &mut Lines) {
        match event.kind {
            EventKind::Sent { message, loss, .. } => {
                return self.count_reply(simulation, message, loss.is_none().into());
            }
            EventKind::Lost { message, .. } => return self.count_reply(simulation, message, -1),
            _ => {}
        }
        let node = event.process;
        if !node.is_node() || simulation.has_service() {
            return;
        }
        match event.kind {
            EventKind::Started { .. } if event.at > 0 => self.unsettled = self.unsettled | node.into(),
            EventKind::RoleChanged(state) => match (state.role, state.leader) {
                (Role::Leader, _) => self.unsettled = self.unsettled - node.into(),
                (Role::Follower, Some(_)) if self.unsettled.contains(node) || !simulation.has_node_quorums() => {
                    self.unsettled = self.unsettled - node.into();
                    self.add_to_group(event.at, (node, false), state.leader, lines);
                }
                (_, None) if simulation.facts().step_down_in(event).is_some() => {
                    self.unsettled = self.unsettled | node.into()
                }
                _ => {}
            },
            _ => {}
        }
    }

    fn count_reply(&mut self, simulation: &dyn Simulation, message: MessageRef, change: i32) {
        let Some(kind) = simulation.message_kinds().get(usize::from(message.kind)) else { return };
        let is_reply = (kind.has_purpose(Purpose::Election) || kind.has_purpose(Purpose::Rejection))
            && !kind.has_purpose(Purpose::Candidacy);
        if is_reply
            && let Some(detail) = self.detailed.get_mut(&message.to)
            && let Some(candidacy) = simulation.facts().candidacies().latest_of(message.to)
            && (candidacy.granted | candidacy.refusers()).contains(message.from)
        {
            let count = detail.replies.entry(message.from).or_default();
            *count = count.saturating_add_signed(change);
        }
    }

    fn add_to_group(
        &mut self,
        at: Micros,
        (node, is_new_campaign): (ProcessId, bool),
        leader: Option<ProcessId>,
        lines: &mut Lines,
    ) {
        self.group.take_if(|group| (group.line, group.leader) != (lines.count(), leader));
        let group = self.group.get_or_insert_with(|| {
            lines.push(at, "");
            Group { line: lines.count(), from: at, leader, nodes: NodeSet::default(), repeaters: NodeSet::default() }
        });
        if is_new_campaign {
            group.repeaters = group.repeaters | group.nodes & node.into();
        }
        group.nodes = group.nodes | node.into();
        lines.rewrite(group.line, group.describe(at, self.has_participants));
    }
}

impl Group {
    fn describe(&self, until: Micros, has_participants: bool) -> String {
        let ending = if self.nodes.len() == 1 { "s" } else { "" };
        let action = match self.leader {
            Some(leader) => format!("start{ending} following {leader}"),
            None if has_participants && self.repeaters.is_empty() => format!("take{ending} part in an election"),
            None if has_participants => format!("take{ending} part in several rounds of an election"),
            None if self.repeaters.is_empty() => format!("campaign{ending} for leadership"),
            None if self.repeaters == self.nodes => format!("campaign{ending} for leadership repeatedly"),
            None => format!("campaign for leadership ({} more than once)", format_node_set(self.repeaters)),
        };
        let (nodes, until) = (format_node_set(self.nodes), format_instant(until));
        match until == format_instant(self.from) {
            true => format!("{nodes} {action}."),
            false => format!("Between now and {until} ms, {nodes} {action}."),
        }
    }
}

/// Lists the answers so far. Without a quorum, only the counted votes are listed, because the others could look like one.
fn describe_candidacy(words: &Words, simulation: &dyn Simulation, candidacy: &Candidacy, unheard: NodeSet) -> String {
    let unit = words.name("bench", candidacy.asks_for.unwrap_or(QuorumKind::Votes).id());
    let mut text = format!("{} asks for {unit} to lead{}.", candidacy.node, words.in_term(candidacy.proposed_term()));
    let unheard = unheard - candidacy.votes;
    let agreed = match simulation.is_quorum(candidacy.node, candidacy.votes) {
        true => candidacy.granted - unheard,
        false => candidacy.granted & candidacy.votes,
    };
    if !agreed.is_empty() {
        text += &format!(" {} will agree.", format_node_set(agreed));
    }
    let mut refusers: BTreeMap<Reason, NodeSet> = BTreeMap::new();
    for &(voter, reason) in candidacy.refusals.iter().filter(|(voter, _)| !unheard.contains(*voter)) {
        let voters = refusers.entry(reason).or_default();
        *voters = *voters | voter.into();
    }
    for (reason, voters) in refusers {
        let each = if voters.len() > 1 { ", each" } else { "" };
        text += &format!(" {} will refuse{each} because {}.", format_node_set(voters), words.name("reason", reason.0));
    }
    if !unheard.is_empty() {
        let replies = if unheard.len() == 1 { "reply" } else { "replies" };
        text += &format!(" The {replies} from {} will be lost.", format_node_set(unheard));
    }
    text
}

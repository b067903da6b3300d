//! Each attempt of a node to become the leader: why it began, and how the voters answered.

use super::MessageCounts;
use super::step::{Step, has_purpose};
use crate::sim::cluster::term_and_role::{Role, RoleState, Term};
use crate::sim::network::message::{FieldValues, Purpose, Shape};
use crate::sim::{EventId, Micros, NodeSet, ProcessId, QuorumKind, Reason, Simulation, Status, VoterStatus};

/// A cluster without a quorum campaigns forever, so the older half is dropped once there are this many candidacies.
const MAX_CANDIDACIES: usize = 256;

/// Why a node started an election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Motive {
    Started,
    /// An operator told it to.
    Ordered,
    /// A message from this process prompted it.
    Prompted(ProcessId),
    /// It timed out waiting for `leader`. `is_cut` tells whether the link from that leader was cut.
    MissedLeader {
        leader: ProcessId,
        is_cut: bool,
    },
    /// It timed out while it knew of no leader.
    TimedOut,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidacy {
    pub node: ProcessId,
    /// The node's term. A PreVote round asks about the next one.
    pub term: Option<Term>,
    pub from: Micros,
    /// The first event of the step in which it began.
    pub step: EventId,
    /// The timer whose expiry began it.
    pub timer: Option<u8>,
    pub motive: Option<Motive>,
    /// What the node asks each voter for. `None` in an algorithm without vote requests.
    pub asks_for: Option<QuorumKind>,
    /// The other nodes that granted the request, whether or not their replies arrived.
    pub granted: NodeSet,
    /// The grants that reached the node while it was a candidate, and its own vote.
    pub votes: NodeSet,
    pub refusals: Vec<(ProcessId, Reason)>,
    /// Whether the node is still waiting for the result.
    pub is_open: bool,
    /// The position of its election among all elections.
    pub(super) election: Option<usize>,
    /// Its vote requests and the replies to them.
    pub(super) messages: MessageCounts,
}

impl Candidacy {
    pub fn is_pre_vote(&self) -> bool {
        self.asks_for == Some(QuorumKind::PreVotes)
    }

    pub fn refusers(&self) -> NodeSet {
        self.refusals.iter().map(|&(voter, _)| voter).collect()
    }

    /// The term that the node wants to lead.
    pub fn proposed_term(&self) -> Option<Term> {
        self.term.map(|term| Term { number: term.number + u64::from(self.is_pre_vote()), ..term })
    }
}

/// How a node answered a request to accept the sender as leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CandidacyAnswer {
    pub candidate: ProcessId,
    pub term: Option<Term>,
    /// The fields of the request.
    pub fields: FieldValues,
    pub at: Micros,
    /// Why the node refused, if it did.
    pub refusal: Option<Reason>,
}

#[derive(Clone, Copy, Debug, Default)]
struct NodeRecord {
    /// Why the node has been without a leader. Its later attempts have the same motive.
    motive: Option<Motive>,
    last_answer: Option<CandidacyAnswer>,
}

#[derive(Clone, Debug, Default)]
pub struct Candidacies {
    list: Vec<Candidacy>,
    nodes: Vec<NodeRecord>,
}

impl Candidacies {
    /// The latest candidacies, oldest first.
    pub fn recent(&self) -> &[Candidacy] {
        &self.list
    }

    pub fn latest_of(&self, node: ProcessId) -> Option<&Candidacy> {
        self.list.iter().rfind(|candidacy| candidacy.node == node)
    }

    /// How `node` answered the latest candidate that asked it.
    pub fn last_answer(&self, node: ProcessId) -> Option<CandidacyAnswer> {
        let ProcessId::Node(number) = node else { return None };
        self.nodes.get(usize::from(number) - 1)?.last_answer
    }

    pub(super) fn latest_mut(&mut self, node: ProcessId) -> Option<&mut Candidacy> {
        self.list.iter_mut().rfind(|candidacy| candidacy.node == node)
    }

    /// The candidacy, begun no later than the event `sent`, that a vote request or a reply to one belongs to.
    pub(super) fn owner_of(
        &mut self,
        sim: &dyn Simulation,
        (kind, from, to): (u8, ProcessId, ProcessId),
        sent: EventId,
    ) -> Option<&mut Candidacy> {
        let is_request = has_purpose(sim, kind, Purpose::Candidacy);
        let owns = |one: &Candidacy| match is_request {
            true => one.node == from,
            false => one.node == to && (one.granted | one.refusers()).contains(from),
        };
        self.list.iter_mut().rfind(|one| one.step <= sent && owns(one)).filter(|one| one.asks_for.is_some())
    }

    fn record_of(&mut self, sim: &dyn Simulation, node: ProcessId) -> &mut NodeRecord {
        let topology = sim.kernel().topology;
        self.nodes.resize(topology.nodes.into(), NodeRecord::default());
        &mut self.nodes[topology.slot(node)]
    }

    /// Records the answer to a vote request, or the arrival of a vote.
    pub(super) fn record_delivery(&mut self, sim: &dyn Simulation, step: &Step) {
        let Some(flight) = &step.delivery else { return };
        let (from, to, kind) = (flight.message.from, flight.message.to, flight.message.kind);
        let is_about = |one: &Candidacy, node| {
            one.node == node
                && one.asks_for.is_some()
                && one.step <= flight.sent_event
                && one.proposed_term() == flight.term
        };
        if sim.is_custom() {
            self.count_reported_vote(sim, from, to);
        }
        if flight.shape == Shape::Grant {
            if let Some(one) = self.list.iter_mut().rfind(|one| is_about(one, to))
                && one.is_open
                && one.is_pre_vote() != has_purpose(sim, kind, Purpose::DurableVote)
            {
                one.votes.insert(from);
            }
        } else if has_purpose(sim, kind, Purpose::Candidacy) {
            let (term, fields, refusal) = (flight.term, flight.message.values, step.reason);
            self.record_of(sim, to).last_answer =
                Some(CandidacyAnswer { candidate: from, term, fields, at: sim.now(), refusal });
            let Some(one) = self.list.iter_mut().rfind(|one| is_about(one, from)) else { return };
            // A duplicated request can get another answer, but a vote stays granted.
            one.refusals.retain(|&(voter, _)| voter != to);
            match refusal {
                Some(reason) if !one.granted.contains(to) => one.refusals.push((to, reason)),
                _ => one.granted = one.granted | to.into(),
            }
        }
    }

    /// Custom messages don't say which of them are votes, but the candidate reports its tally until it wins.
    fn count_reported_vote(&mut self, sim: &dyn Simulation, voter: ProcessId, node: ProcessId) {
        let Some(candidacy) = self.latest_mut(node).filter(|one| one.is_open && one.asks_for.is_some()) else { return };
        let tally = sim.inspect(node).quorum;
        if sim.node(node).is_leader() || tally.is_some_and(|it| it.voters.contains(&(voter, VoterStatus::Counted))) {
            candidacy.votes.insert(voter);
        }
    }

    pub(super) fn record_role(
        &mut self,
        sim: &dyn Simulation,
        step: &Step,
        node: ProcessId,
        before: RoleState,
        after: RoleState,
    ) {
        let kernel = sim.kernel();
        if kernel.topology.servers > 0 {
            return;
        }
        let is_retry = (step.timer().is_some() || step.is_command(sim))
            && sim.has_node_quorums()
            && (before != after || step.asks_for_votes(sim));
        let begins = match (before.role, after.role) {
            (Role::Candidate, Role::Candidate) => after.leader.is_none() && (before.term != after.term || is_retry),
            (_, Role::Candidate) | (Role::Follower, Role::Leader) => true,
            // A sole voter wins a new term within one step.
            (Role::Leader, Role::Leader) => before.term != after.term,
            _ => false,
        };
        let record = self.record_of(sim, node);
        let motive = find_motive(sim, step, node, before, begins, record.motive);
        let is_settled = after.leader.is_some() || kernel.statuses[kernel.topology.slot(node)] == Status::Down;
        record.motive = motive.filter(|_| !is_settled);
        if let Some(previous) = self.list.iter_mut().rfind(|one| one.node == node) {
            previous.is_open &= !begins && after.role == Role::Candidate;
        }
        if !begins {
            return;
        }
        if self.list.len() == MAX_CANDIDACIES {
            self.list.drain(..MAX_CANDIDACIES / 2);
        }
        self.list.push(Candidacy {
            node,
            term: after.term,
            from: kernel.now,
            step: kernel.step_event(),
            timer: step.timer(),
            motive,
            asks_for: requested_votes(sim, node),
            granted: NodeSet::default(),
            votes: node.into(),
            refusals: Vec::new(),
            is_open: after.role == Role::Candidate,
            election: None,
            messages: MessageCounts::default(),
        });
    }
}

fn requested_votes(sim: &dyn Simulation, node: ProcessId) -> Option<QuorumKind> {
    if !sim.has_node_quorums() || !sim.message_kinds().iter().any(|kind| kind.has_purpose(Purpose::Candidacy)) {
        return None;
    }
    let kind = sim.inspect(node).quorum?.kind;
    matches!(kind, QuorumKind::Votes | QuorumKind::PreVotes | QuorumKind::Promises).then_some(kind)
}

/// Why `node` wants an election after this step, given its `earlier` motive and whether it `begins` one now.
fn find_motive(
    sim: &dyn Simulation,
    step: &Step,
    node: ProcessId,
    before: RoleState,
    begins: bool,
    earlier: Option<Motive>,
) -> Option<Motive> {
    if step.started.contains(node) {
        return Some(Motive::Started);
    }
    if step.is_command(sim) {
        return Some(Motive::Ordered);
    }
    if step.timer().is_none() {
        // The replies to a PreVote round or a probe only continue what a timeout began.
        let continues =
            before.role == Role::Candidate || matches!(earlier, Some(Motive::MissedLeader { .. } | Motive::TimedOut));
        let prompt = step.delivery.filter(|_| begins && !continues);
        return prompt.map(|flight| Motive::Prompted(flight.message.from)).or(earlier);
    }
    match (before.leader.filter(|&leader| leader != node), earlier) {
        _ if before.role == Role::Leader => None,
        (Some(leader), _) => {
            Some(Motive::MissedLeader { leader, is_cut: sim.kernel().network.is_blocked(leader, node) })
        }
        (None, Some(Motive::MissedLeader { .. })) => earlier,
        (None, _) => Some(Motive::TimedOut),
    }
}

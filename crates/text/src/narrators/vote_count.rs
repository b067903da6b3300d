//! Reconstructs an election that a majority decided, as in Raft and Paxos.

use super::win::Win;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Event, EventKind, NodeSet, ProcessId};

pub(super) struct VoteCount {
    /// The first node to start an election since the winner last had a leader.
    pub first_candidate: ProcessId,
    /// How the winner's election began, as a catalog selector: `timeout` if it timed out before any other node, `later`
    /// if another node was a candidate first, and otherwise `other`.
    pub start: &'static str,
    /// The number of votes that the winner had when it won, including its own.
    pub count: usize,
    /// The number of nodes that may vote.
    pub total: usize,
}

impl VoteCount {
    /// Counts the votes that won the election `win`: the replies of kind `reply` whose first two fields equal `fields`,
    /// such as the winning Paxos ballot. `timer` is the election timer's id.
    pub fn of(win: &Win<'_>, reply: &str, fields: [u64; 2], timer: &str) -> Option<VoteCount> {
        let members = win.sim.kernel().members;
        let mut voters = NodeSet::from(win.node);
        let (mut first_candidacy, mut first_timeout): (Option<&Event>, _) = (None, None);
        for event in win.earlier_events() {
            let is_own = event.process == win.node;
            match event.kind {
                EventKind::RoleChanged(state) if state.role == Role::Candidate => first_candidacy = Some(event),
                EventKind::RoleChanged(state) if state.role == Role::Leader || is_own && state.leader.is_some() => {
                    break;
                }
                _ if win.is_timeout(event, timer) && members.may_vote(event.process) => first_timeout = Some(event.id),
                _ => {}
            }
            if let Some(vote) = win.delivered(event, reply).filter(|vote| is_own && vote.values[..2] == fields) {
                voters = voters | NodeSet::from(vote.from);
            }
        }
        let first = first_candidacy.unwrap_or(win.event);
        let start = match win.cause_of(first)? {
            _ if first.process != win.node => "later",
            trigger if Some(trigger.id) == first_timeout => "timeout",
            _ => "other",
        };
        // The count would mislead if the membership has changed since.
        let electorate = members.voters | members.outgoing_voters;
        (members.is_majority(voters) && (voters - electorate).is_empty()).then(|| VoteCount {
            first_candidate: first.process,
            start,
            count: voters.len(),
            total: electorate.len(),
        })
    }
}

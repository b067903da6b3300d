//! The headline of single-decree Paxos: what each proposer wants, who blocks whom, and which value is chosen.
//!
//! Values are the user's text and may look like node names, so names are applied to each node and never to a sentence.

use super::{Headline, Severity};
use crate::connectivity::reachable_voters;
use crate::formatting::format_nodes;
use crate::inspector::granted_votes;
use crate::names::Names;
use crate::t;
use crate::user_text::printable;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{AcceptorState, ProcessId, QuorumCount, QuorumKind, ShortText, Simulation};
use std::sync::OnceLock;

/// The headline describes at most this many proposers.
const MAX_DESCRIBED: usize = 3;

struct Node {
    id: ProcessId,
    name: String,
    state: AcceptorState,
    /// The ballot that the node is proposing in, and its replies so far.
    round: Option<(Term, QuorumCount)>,
}

type Describe = fn(&dyn Simulation) -> Option<Headline>;

static REGISTERED: OnceLock<Describe> = OnceLock::new();

/// With the `on-demand` feature, this links the headline's code into the calling chunk and enables it.
pub fn register() {
    REGISTERED.get_or_init(|| describe);
}

/// `None` if the run elects a leader.
pub(super) fn headline(sim: &dyn Simulation) -> Option<Headline> {
    if sim.elects_leader() {
        return None;
    }
    #[cfg(not(feature = "on-demand"))]
    register();
    let describe = REGISTERED.get().expect("the `paxos` chunk should have registered its headline");
    describe(sim)
}

fn describe(sim: &dyn Simulation) -> Option<Headline> {
    let names = Names::from_sim(sim);
    let nodes: Vec<Node> = sim.topology().nodes().map(|id| Node::new(sim, &names, id)).collect();
    if let Some((ballot, value)) = &nodes.first()?.state.truly_chosen {
        return Some(chosen(sim, &names, &nodes, *ballot, &printable(value)));
    }
    let is_up = |node: &&Node| sim.node(node.id).is_up();
    let count = nodes.iter().filter(is_up).map(|node| reachable_voters(sim, node.id)).max().unwrap_or(0);
    let quorum = sim.members().quorum();
    if count < quorum {
        return Some(Headline::new(
            Severity::Normal,
            t!("headline-no-quorum"),
            t!("paxos-decree-no-quorum", count, quorum),
        ));
    }
    let proposers: Vec<&Node> = nodes.iter().filter(|node| node.round.is_some() || node.wants().is_some()).collect();
    let Some(highest) = proposers.iter().max_by_key(|node| node.ballot()) else {
        return Some(Headline::new(Severity::Normal, t!("paxos-decree-none"), t!("paxos-decree-none-details", quorum)));
    };
    // The proposer whose ballot is outdated, or who has already given it up.
    let is_blocked = |node: &&&Node| {
        let has_promised_more =
            |acceptor: &Node| acceptor.id != highest.id && acceptor.state.promised == highest.ballot();
        node.ballot() < highest.ballot() && nodes.iter().any(has_promised_more)
    };
    let title = match proposers.iter().find(is_blocked) {
        Some(blocked) if highest.proposing().is_none() => {
            t!("paxos-decree-blocks", node = highest.name, other = blocked.name)
        }
        _ => highest.title(),
    };
    let others = proposers.iter().filter(|node| node.id != highest.id);
    let details: Vec<String> =
        [highest].into_iter().chain(others).take(MAX_DESCRIBED).map(|node| node.describe(&names)).collect();
    Some(Headline::new(Severity::Normal, title, details.join(" ")))
}

fn chosen(sim: &dyn Simulation, names: &Names, nodes: &[Node], ballot: Term, value: &str) -> Headline {
    let mut details = vec![t!("paxos-decree-chosen-details", ballot = names.apply(ballot.to_string()))];
    let requests = sim.clients().all().map(|(_, request)| request).filter(|request| !request.is_read);
    let wishes = requests.map(|request| (request.process, printable(&ShortText::from_u64(request.value).to_string())));
    if let Some((node, wanted)) = wishes.filter(|(_, wanted)| wanted != value).last() {
        // A node's second request may have come after its own value was chosen.
        let request_count = sim.clients().all().filter(|(_, request)| request.process == node).count();
        let sentence = if node == ProcessId::Node(ballot.node) && request_count == 1 {
            t!("paxos-decree-had-to-adopt", node = names.of(node), wanted, value)
        } else {
            t!("paxos-decree-overruled", node = names.of(node), wanted, value)
        };
        details.push(sentence);
    }
    let is_unaware = |node: &&Node| node.state.first_chosen.is_none() && !sim.node(node.id).is_down();
    let unaware: Vec<ProcessId> = nodes.iter().filter(is_unaware).map(|node| node.id).collect();
    if nodes.iter().all(|node| node.state.first_chosen.is_none()) {
        details.push(t!("paxos-decree-unknown").into());
    } else if !unaware.is_empty() {
        let (nodes, count) = (names.apply(format_nodes(&unaware)), unaware.len());
        details.push(t!("paxos-decree-unaware", nodes, count));
    }
    Headline::new(Severity::Normal, t!("paxos-decree-chosen", value), details.join(" "))
}

impl Node {
    fn new(sim: &dyn Simulation, names: &Names, id: ProcessId) -> Node {
        let inspection = sim.inspect(id);
        let ballot = inspection.role_state.term.filter(|_| inspection.role_state.role == Role::Candidate);
        let (state, round) = (inspection.acceptor.unwrap_or_default(), ballot.zip(inspection.quorum));
        Node { id, name: names.of(id), state, round }
    }

    fn ballot(&self) -> Option<Term> {
        self.round.as_ref().map(|&(ballot, _)| ballot)
    }

    fn wants(&self) -> Option<String> {
        self.state.wants.as_deref().map(printable)
    }

    fn proposing(&self) -> Option<String> {
        self.state.proposing.as_deref().map(printable)
    }

    fn title(&self) -> String {
        let node = &self.name;
        match (&self.round, self.proposing()) {
            (None, _) => t!("paxos-decree-backs-off", node),
            (_, Some(value)) if self.wants() == self.proposing() => t!("paxos-decree-proposes", node, value),
            (_, Some(value)) => t!("paxos-decree-adopts", node, value),
            (Some((_, tally)), None) if tally.kind == QuorumKind::Promises => t!("paxos-decree-prepares", node),
            _ => t!("paxos-decree-none").into(),
        }
    }

    fn describe(&self, names: &Names) -> String {
        let node = &self.name;
        let Some((ballot, tally)) = &self.round else {
            return t!("paxos-decree-waiting", node, wanted = self.wants().unwrap_or_default());
        };
        let (ballot, count, needed) = (names.apply(ballot.to_string()), granted_votes(tally), tally.needed);
        match (self.wants(), self.proposing()) {
            (Some(wanted), Some(value)) if wanted == value => t!("paxos-decree-accepting", node, value, ballot),
            (_, Some(value)) => t!("paxos-decree-adopting", node, value, ballot),
            (Some(wanted), None) => t!("paxos-decree-preparing", node, wanted, count, needed, ballot),
            (None, None) => t!("paxos-decree-no-value", node, ballot),
        }
    }
}

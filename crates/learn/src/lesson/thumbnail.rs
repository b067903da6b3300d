//! A compact description of a cluster's state, drawn as the thumbnail on a lesson's card.

use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{ProcessId, Simulation, Status};
use conclave_render::model::scene;
use serde::Deserialize;
use std::fmt;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeState {
    Follower,
    Candidate,
    Leader,
    Paused,
    Down,
}

const STATE_CODES: [(char, NodeState); 5] = [
    ('F', NodeState::Follower),
    ('C', NodeState::Candidate),
    ('L', NodeState::Leader),
    ('P', NodeState::Paused),
    ('X', NodeState::Down),
];

/// A lesson's preview of the cluster. Serialized as `L2 F2 F1 C3 X 1-2`: each node's state and term, followed by the
/// links that are down.
#[derive(Clone, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(try_from = "String")]
pub struct Thumbnail {
    pub nodes: Vec<(NodeState, Option<Term>)>,
    /// The network links that are down, as pairs of 1-based node numbers.
    pub cut_links: Vec<(u8, u8)>,
}

#[derive(Debug, thiserror::Error)]
#[error("invalid picture description")]
pub struct ThumbnailError;

impl TryFrom<String> for Thumbnail {
    type Error = ThumbnailError;

    fn try_from(text: String) -> Result<Thumbnail, ThumbnailError> {
        Thumbnail::parse(&text).ok_or(ThumbnailError)
    }
}

impl Thumbnail {
    pub fn from_sim(sim: &dyn Simulation) -> Thumbnail {
        let node_state = |process: ProcessId| {
            let role_state = sim.node(process).role_state();
            let state = match (sim.node(process).status(), role_state.role) {
                (Status::Down, _) => NodeState::Down,
                (Status::Paused, _) => NodeState::Paused,
                (Status::Up, Role::Leader) => NodeState::Leader,
                (Status::Up, Role::Candidate) => NodeState::Candidate,
                (Status::Up, Role::Follower) => NodeState::Follower,
            };
            (state, role_state.term.filter(|_| state != NodeState::Down).map(|term| Term::new(term.number)))
        };
        let links = scene::link_models(sim);
        let node_links = links.iter().filter(|link| link.a.is_node() && link.b.is_node());
        let cut_links =
            node_links.filter(|link| link.cut_a_to_b || link.cut_b_to_a).map(|link| (link.a.number(), link.b.number()));
        Thumbnail { nodes: sim.topology().nodes().map(node_state).collect(), cut_links: cut_links.collect() }
    }

    /// Parses a thumbnail from its text form, such as `L2 F2 F1 C3 X 1-2`.
    pub fn parse(text: &str) -> Option<Thumbnail> {
        let mut thumbnail = Thumbnail::default();
        for token in text.split_whitespace() {
            if let Some((a, b)) = token.split_once('-') {
                thumbnail.cut_links.push((a.parse().ok()?, b.parse().ok()?));
                continue;
            }
            let mut chars = token.chars();
            let first = chars.next()?;
            let &(_, state) = STATE_CODES.iter().find(|&&(code, _)| code == first)?;
            let term = match chars.as_str() {
                "" => None,
                number => Some(Term::new(number.parse().ok()?)),
            };
            thumbnail.nodes.push((state, term));
        }
        (!thumbnail.nodes.is_empty()).then_some(thumbnail)
    }
}

impl fmt::Display for Thumbnail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, (state, term)) in self.nodes.iter().enumerate() {
            let code = STATE_CODES.iter().find(|(_, other)| other == state).map_or('F', |&(code, _)| code);
            let term = term.map(|term| term.number.to_string()).unwrap_or_default();
            write!(f, "{}{code}{term}", if index > 0 { " " } else { "" })?;
        }
        self.cut_links.iter().try_for_each(|(a, b)| write!(f, " {a}-{b}"))
    }
}

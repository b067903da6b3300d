//! Determines which stage elements a protocol uses.

use conclave_engine::protocols::LEGEND_MESSAGES;
use conclave_engine::sim::Simulation;
use conclave_engine::sim::network::message::{Purpose, Shape};

/// The visual elements that a protocol uses in the cluster drawing, which determine the legend's entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StageFeatures {
    /// Nodes cast votes, which are drawn as small paper ballots ("slips").
    pub votes: bool,
    /// Nodes persist promises and accepted values, which are shown in a small box ("card") next to each node.
    pub cards: bool,
    /// The protocol numbers its terms (or epochs, or ballots), so each term is drawn in its own color.
    pub terms: bool,
    /// The cluster has non-voting members.
    pub learners: bool,
    /// Non-voting members are called observers, as in ZooKeeper.
    pub observers: bool,
    /// Some nodes are not members of the cluster.
    pub non_members: bool,
    /// The two message kinds that the legend names, with their shapes.
    pub messages: Option<&'static [(&'static str, Shape); 2]>,
}

impl Default for StageFeatures {
    fn default() -> StageFeatures {
        StageFeatures {
            votes: true,
            cards: false,
            terms: true,
            learners: false,
            observers: false,
            non_members: false,
            messages: None,
        }
    }
}

impl StageFeatures {
    pub fn from_sim(sim: &dyn Simulation) -> StageFeatures {
        let has = |purpose: Purpose| sim.message_kinds().iter().any(|kind| kind.has_purpose(purpose));
        let has_kind = |id: &str| sim.message_kinds().iter().any(|kind| kind.id == id);
        let kernel = sim.kernel();
        StageFeatures {
            votes: has(Purpose::Vote),
            cards: has(Purpose::DurableVote) && !has(Purpose::Vote),
            terms: kernel.has_fencing_tokens || kernel.topology.servers > 0,
            learners: !kernel.members.learners.is_empty(),
            observers: kernel.role_states.iter().any(|role_state| role_state.label_id == "observing"),
            non_members: kernel.members.all_nodes().len() < usize::from(kernel.topology.nodes),
            messages: LEGEND_MESSAGES.iter().find(|pair| pair.iter().all(|(id, _)| has_kind(id))),
        }
    }
}

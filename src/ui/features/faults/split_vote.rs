//! Forces a split vote.

use crate::ui::session::Session;
use conclave_engine::sim::{Fault, Node, Target};
use conclave_render::picture::Gesture;
use conclave_text::t;

/// Expires the election timeout of every running non-leader voter at once, so that each votes for itself.
pub fn force_split_vote(session: Session) {
    let candidates = session.with_sim(|sim| {
        let can_campaign = |node: &Node| node.is_up() && !node.is_leader() && sim.members().may_vote(node.id());
        sim.nodes().filter(can_campaign).map(Node::id).collect::<Vec<_>>()
    });
    if candidates.is_empty() {
        return session.show_notice(t!("faults-no-candidates").into());
    }
    let timeouts = candidates.into_iter().map(|process| Fault::TimeoutNow(Target::Process(process)));
    session.apply_own_gesture(&Gesture::Apply(timeouts.collect()));
}

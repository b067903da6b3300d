//! The legend, which explains the shapes on the stage.

use super::features::StageFeatures;
use super::geometry::{Point, Rect};
use super::glyphs::render_glyph;
use super::labels::stage_message;
use super::model::{Membership, NodeModel};
use super::node_badge::render_badge;
use super::vote_slip::render_slip;
use conclave_engine::sim::cluster::term_and_role::{Role, Term};
use conclave_engine::sim::{ProcessId, Status};
use conclave_text::t;

/// The legend's entries, each an SVG icon centered on (17, 15) and its label.
pub fn legend_entries(features: StageFeatures) -> Vec<(String, &'static str)> {
    let at = Point::new(17.0, 15.0);
    let badge = |role: Role, status: Status, term: Option<u64>| {
        let mut node = NodeModel { status, ..NodeModel::default() };
        node.role_state.role = role;
        node.role_state.term = term.filter(|_| features.terms).map(Term::new);
        render_badge(&node, at)
    };
    let slip = render_slip(Rect::from_center(at, 30.0, 19.0), "N4", Some(Term::new(8)), "full");
    let ring = "<g transform=\"translate(17 15) rotate(-90)\"><circle class=\"ring-t\" r=\"9\"/><circle class=\"ring\" r=\"9\" pathLength=\"100\" stroke-dasharray=\"62 200\"/></g>";
    let card = "<rect class=\"card\" x=\"2\" y=\"4\" width=\"30\" height=\"22\" rx=\"3\" fill=\"none\" stroke=\"currentColor\"/><path d=\"M2 15h30\" stroke=\"currentColor\" stroke-opacity=\".5\"/>";
    let protocol_entry = match features {
        StageFeatures { votes: true, .. } => Some((slip, t!("legend-vote"))),
        StageFeatures { cards: true, .. } => Some((card.to_owned(), t!("legend-on-disk"))),
        _ => None,
    };
    let mut entries = vec![
        (badge(Role::Follower, Status::Up, None), t!("stage-role-follower")),
        (badge(Role::Follower, Status::Down, None), t!("stage-node-crashed")),
        (badge(Role::Candidate, Status::Up, Some(8)), t!("stage-role-candidate")),
        (badge(Role::Leader, Status::Up, Some(7)), t!("stage-role-leader")),
        (ring.to_owned(), t!("legend-timeout")),
    ];
    entries.splice(3..3, protocol_entry);
    let membership_entry = |membership: Membership, label: &'static str| {
        (render_badge(&NodeModel { membership, ..NodeModel::default() }, at), label)
    };
    let learner = features.learners.then(|| {
        let label = if features.observers { t!("stage-role-observer") } else { t!("stage-role-learner") };
        membership_entry(Membership::Learner, label)
    });
    let non_member = features.non_members.then(|| membership_entry(Membership::NonMember, t!("stage-role-non-member")));
    let non_voters: Vec<_> = learner.into_iter().chain(non_member).collect();
    // Only six node symbols fit, so drop the most obvious ones.
    let droppable = [t!("legend-vote"), t!("stage-node-crashed")];
    entries.retain(|(_, label)| !droppable[..non_voters.len()].contains(label));
    entries.splice(1..1, non_voters);
    // The last two entries are message kinds.
    for &(kind, shape) in features.messages.into_iter().flatten() {
        let glyph = render_glyph(shape, None, ProcessId::Node(1), ProcessId::Node(2));
        let icon = format!("<g transform=\"translate(17 15)\">{glyph}</g>");
        entries.extend(stage_message("message", kind).map(|name| (icon, name.text())));
    }
    entries
}

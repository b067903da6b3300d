//! Forces a split vote.

use crate::ui::session::Session;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{Fault, Status, Target};
use conclave_text::t;

/// Expires the election timeout of every running non-leader voter at once, so that each votes for itself.
pub fn force_split_vote(session: Session) {
    let candidates = session.with_sim(|sim| {
        let kernel = sim.kernel();
        let can_campaign = |process| {
            let slot = kernel.topology.slot(process);
            let is_live_voter = kernel.statuses[slot] == Status::Up && kernel.members.may_vote(process);
            is_live_voter && kernel.role_states[slot].role != Role::Leader
        };
        kernel.topology.nodes().filter(|&process| can_campaign(process)).collect::<Vec<_>>()
    });
    if candidates.is_empty() {
        return session.show_notice(t!("faults-no-candidates").into());
    }
    candidates.into_iter().for_each(|process| session.apply_action(Fault::TimeoutNow(Target::Process(process))));
}

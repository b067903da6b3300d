//! Membership changes offered in a node's context menu.

use crate::ui::features::counterexamples::dialog_state::RulesDialogState;
use crate::ui::session::Session;
use conclave_engine::sim::{Fault, MembershipChange, NodeSet, ProcessId, Simulation, Target};
use conclave_text::messages::fault_controls;
use conclave_text::t;
use leptos::prelude::*;

/// The membership changes available for a node, with their labels. Empty if the protocol has static membership.
pub fn membership_changes(session: Session, process: ProcessId) -> Vec<(String, Fault)> {
    let protocol = session.setup().with_untracked(|setup| setup.algorithm());
    match process {
        _ if !session.elects_leader() => Vec::new(),
        ProcessId::Node(_) if RulesDialogState::from_context().is_some() && protocol.supports_membership_changes() => {
            session.with_sim(|sim| available_changes(sim, process, protocol.supports_removal()))
        }
        _ => Vec::new(),
    }
}

/// The membership changes that apply to `process`, as (label, fault) pairs. With `may_leave`, nodes can be removed
/// entirely, and survivors can force a reconfiguration after losing quorum.
fn available_changes(sim: &dyn Simulation, process: ProcessId, may_leave: bool) -> Vec<(String, Fault)> {
    let members = sim.members();
    let is_up = |node: &ProcessId| sim.node(*node).is_up();
    let steps: &[MembershipChange] = match process {
        _ if members.may_vote(process) => &[MembershipChange::Remove],
        _ if members.learners.contains(process) && may_leave => &[MembershipChange::Promote, MembershipChange::Remove],
        _ if members.learners.contains(process) => &[MembershipChange::Promote],
        _ => &[MembershipChange::Add, MembershipChange::AddLearner],
    };
    let label = |step| match step {
        MembershipChange::Remove if !may_leave => t!("faults-demote"),
        _ => fault_controls::membership_change(step),
    };
    let to_change = |&step| (label(step).into(), Fault::ChangeMember(step, Target::Process(process), Target::Leader));
    let mut changes: Vec<(String, Fault)> = steps.iter().map(to_change).collect();
    // Offer to replace a voter through joint consensus: one that is not up, or else the last non-leader.
    let leader = sim.leader();
    let others = || members.voters.nodes().filter(|&node| Some(node) != leader);
    if !members.may_vote(process)
        && let Some(replaced) = others().find(|node| !is_up(node)).or_else(|| others().last())
    {
        let voters = (members.voters - replaced.into()) | process.into();
        let fault = Fault::SetVoters(MembershipChange::Replace, voters, Target::Leader);
        changes.push((t!("faults-replace-member", node = replaced), fault));
    }
    let survivors: NodeSet = members.voters.nodes().filter(is_up).collect();
    if may_leave && !members.is_majority(survivors) && survivors.contains(process) {
        let fault = Fault::SetVoters(MembershipChange::ForceReplace, survivors, Target::Process(process));
        changes.push((t!("faults-force-reconfigure").into(), fault));
    }
    changes
}

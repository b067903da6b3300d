//! Finds the action that cut a link, ignoring partitions that were elsewhere or had already healed.

use super::explainer::Explainer;
use conclave_engine::sim::cluster::term_and_role::{Role, RoleState};
use conclave_engine::sim::{Action, Event, EventId, EventKind, Fault, ProcessId, Target};

impl<'a> Explainer<'a> {
    /// The action that cut the link from `from` to `to`, if the link was still cut just before event `end`.
    pub(super) fn last_partition(&self, from: ProcessId, to: ProcessId, end: EventId) -> Option<&'a Event> {
        let change = self.find_last_before(end, |event| self.cuts_link(event, from, to).is_some())?;
        (self.cuts_link(change, from, to) == Some(true)).then_some(change)
    }

    /// The latest action that cut a link to or from `process`, among the links that were still cut just before event
    /// `end`.
    pub(super) fn last_partition_around(&self, process: ProcessId, end: EventId) -> Option<&'a Event> {
        let topology = self.sim.topology();
        let others = topology.processes();
        let links = others.filter(|&other| other != process).flat_map(|other| [(process, other), (other, process)]);
        links.filter_map(|(from, to)| self.last_partition(from, to, end)).max_by_key(|event| event.id)
    }

    /// Whether `event` is an action that cuts (true) or restores (false) the link. `None` if it does neither.
    fn cuts_link(&self, event: &Event, from: ProcessId, to: ProcessId) -> Option<bool> {
        let action = self.action(event)?;
        if self.event(event.id + 1).is_some_and(|next| next.kind == EventKind::ActionFailed) {
            return None;
        }
        let names = |target: Target, process| self.refers_to(action, target, process);
        let names_link = |a, b, both| names(a, from) && names(b, to) || both && names(a, to) && names(b, from);
        // Isolating a region leaves the links inside it alone.
        let targets_an_end = action.applies_to(from) != action.applies_to(to);
        match action.fault {
            Fault::Heal => Some(false),
            Fault::Isolate(_) => targets_an_end.then_some(true),
            Fault::Rejoin(_) => targets_an_end.then_some(false),
            Fault::CutLink { from: a, to: b, both } => names_link(a, b, both).then_some(true),
            Fault::HealLink { from: a, to: b, both } => names_link(a, b, both).then_some(false),
            Fault::Partition(ref groups) => {
                // Unlisted processes join the first group, except for the store, which keeps its links.
                let group_of = |process| {
                    let listed = groups.iter().position(|group| group.iter().any(|&target| names(target, process)));
                    listed.or((process != ProcessId::Store).then_some(0))
                };
                (group_of(from)? != group_of(to)?).then_some(true)
            }
            _ => None,
        }
    }

    /// Whether `target`, which may be a role such as the leader, meant `process` when `action` was applied.
    fn refers_to(&self, action: &Action, target: Target, process: ProcessId) -> bool {
        if let Target::Process(_) | Target::Region(_) = target {
            return target == Target::Process(process) || target.is_region_of(process);
        }
        let roles = self.roles_at(action);
        let leaders = || roles.iter().filter(|(_, state)| state.role == Role::Leader);
        let first_with = |role| roles.iter().find(|(_, state)| state.role == role);
        let holder = match target {
            Target::Candidate => first_with(Role::Candidate),
            Target::Follower => first_with(Role::Follower),
            Target::OldLeader => leaders().min_by_key(|(_, state)| state.term),
            _ => leaders().rev().max_by_key(|(_, state)| state.term),
        };
        holder.is_some_and(|&(node, _)| node == process)
    }

    /// Each live node's role when `action` was applied.
    fn roles_at(&self, action: &Action) -> Vec<(ProcessId, RoleState)> {
        let applied = self.find_last(|event| self.action(event).is_some_and(|other| std::ptr::eq(other, action)));
        let role_of = |node| {
            let is_change = |event: &Event| matches!(event.kind, EventKind::RoleChanged(_) | EventKind::Crashed);
            match self.find_last_before(applied?.id, |event| event.process == node && is_change(event)) {
                Some(Event { kind: EventKind::RoleChanged(state), .. }) => Some((node, *state)),
                Some(_) => None,
                None => Some((node, self.role_before_history(node, action))),
            }
        };
        self.nodes().filter_map(role_of).collect()
    }

    /// The role of a node whose last change before `action` is no longer in the retained history.
    fn role_before_history(&self, node: ProcessId, action: &Action) -> RoleState {
        let mut tenures = self.sim.facts().tenures().iter().filter(|tenure| tenure.process == node);
        let led = tenures.find(|tenure| tenure.from <= action.at && tenure.until.is_none_or(|until| until > action.at));
        led.map_or_else(RoleState::default, |led| RoleState {
            role: Role::Leader,
            term: led.term,
            ..RoleState::default()
        })
    }
}

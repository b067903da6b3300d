//! Counts and times the changes of leader by the standard of exercises.

use crate::sim::{Action, Fault, Micros, ProcessId, Simulation};

/// Counts and times a run's changes of leader. A leader is healthy while it runs and can reach a majority of the
/// voters, or of the coordination service if there is one.
///
/// These numbers depend on which actions count as faults, so the caller keeps this tracker and feeds it. The run must
/// have a history.
#[derive(Clone, Debug, Default)]
pub struct LeaderChanges {
    /// How often a leader that a majority followed became unhealthy, and a majority then followed another node.
    pub after_failure: u64,
    /// How often a majority has followed a different leader since the first fault.
    pub since_first_fault: u64,
    /// How many leaders lost their role although they were healthy and weren't asked to give it up.
    pub unnecessary: u64,
    /// The latest healthy leader that a majority followed, and whether it has failed since then.
    established: Option<(ProcessId, bool)>,
    has_faults: bool,
    /// The leader at the time of the first fault, and after that the latest leader that a majority followed.
    previous: Option<ProcessId>,
    incumbent: Option<Incumbent>,
    /// When the failover that is in progress began. The first election isn't one.
    failover_since: Option<Micros>,
    longest_finished_failover: Option<Micros>,
}

/// The leader with the highest term.
#[derive(Clone, Copy, Debug)]
struct Incumbent {
    node: ProcessId,
    unhealthy_since: Option<Micros>,
    /// Whether it has been unhealthy or slowed down, or an operator asked for a change.
    may_be_replaced: bool,
}

impl LeaderChanges {
    /// Accounts for a fault that has just been injected. Call it before [`update`](Self::update).
    pub fn record_fault(&mut self, action: &Action) {
        if !self.has_faults {
            self.has_faults = true;
            let established = self.established.map(|(leader, _)| leader);
            self.previous = self.incumbent.map(|incumbent| incumbent.node).or(established);
        }
        let is_slowdown = matches!(action.fault, Fault::Drift(..) | Fault::SlowDisk(..) | Fault::ConfigureLink { .. });
        if let Some(incumbent) = &mut self.incumbent {
            incumbent.may_be_replaced |=
                action.fault.is_admin_command() || is_slowdown && action.applies_to(incumbent.node);
        }
    }

    /// Call this after every step and action.
    pub fn update(&mut self, sim: &dyn Simulation) {
        self.update_established(sim);
        self.update_incumbent(sim);
        if sim.facts().has_followed_leader()
            && self.incumbent.is_some_and(|incumbent| incumbent.unhealthy_since.is_none())
            && let Some(since) = self.failover_since.take()
        {
            self.longest_finished_failover = self.longest_finished_failover.max(Some(sim.now() - since));
        }
    }

    /// The longest time from a leader's failure until a majority followed a healthy one, including a failover in
    /// progress. It starts as soon as the leader is unhealthy, even if that node keeps working under its lease.
    pub fn longest_failover(&self, now: Micros) -> Micros {
        let since = self.failover_since.or(self.incumbent.and_then(|incumbent| incumbent.unhealthy_since));
        self.longest_finished_failover.max(since.map(|since| now - since)).unwrap_or(0)
    }

    /// Whether at least one failover has finished and none is in progress.
    pub fn has_failed_over(&self) -> bool {
        self.longest_finished_failover.is_some() && self.failover_since.is_none()
    }

    fn update_established(&mut self, sim: &dyn Simulation) {
        let facts = sim.facts();
        let healthy = facts.running_leaders().nodes().filter(|&node| is_healthy(sim, node));
        if !facts.periods_without_majority().is_ongoing()
            && let Some(leader) = healthy.max_by_key(|&node| sim.node(node).term())
        {
            let is_replaced = |(old, has_failed)| old != leader && (has_failed || !is_healthy(sim, old));
            self.after_failure += u64::from(self.established.is_some_and(is_replaced));
            self.established = Some((leader, false));
            if self.has_faults {
                self.since_first_fault += u64::from(self.previous.replace(leader).is_some_and(|old| old != leader));
            }
        } else if let Some((leader, has_failed)) = &mut self.established {
            *has_failed |= !is_healthy(sim, *leader);
        }
    }

    fn update_incumbent(&mut self, sim: &dyn Simulation) {
        let now = sim.now();
        let leader = sim.leader();
        if let Some(incumbent) = &mut self.incumbent {
            if is_healthy(sim, incumbent.node) {
                incumbent.unhealthy_since = None;
            } else {
                incumbent.unhealthy_since.get_or_insert(now);
                incumbent.may_be_replaced = true;
            }
            if leader == Some(incumbent.node) {
                return;
            }
            self.unnecessary += u64::from(!incumbent.may_be_replaced);
            self.failover_since.get_or_insert(incumbent.unhealthy_since.unwrap_or(now));
        }
        self.incumbent = leader.map(|node| {
            let unhealthy_since = (!is_healthy(sim, node)).then_some(now);
            Incumbent { node, unhealthy_since, may_be_replaced: unhealthy_since.is_some() }
        });
    }
}

fn is_healthy(sim: &dyn Simulation, leader: ProcessId) -> bool {
    let node = sim.node(leader);
    if sim.has_service() {
        node.is_up() && node.reaches_service()
    } else {
        sim.members().is_majority(node.connected_nodes())
    }
}

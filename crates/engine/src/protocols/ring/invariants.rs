//! Ring invariants: there is one leader and it has the highest id, provided that no message is late or lost.

use super::process::{Ring, State};
use crate::sim::{Invariant, InvariantChecker, Micros, ProcessId, Verdicts, WorldView};

const ONE_LEADER: usize = 0;
const HIGHEST_WINS: usize = 1;

/// One node's state as the invariant checker last saw it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct NodeSnapshot {
    incarnation: u32,
    up: bool,
    up_since: Micros,
    is_leader: bool,
    is_participant: bool,
    participant_since: Micros,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Invariants {
    /// The last observed state of each node, indexed by node number minus 1.
    snapshots: Vec<NodeSnapshot>,
    /// Time of the last boot, crash or injected action. The deadline to agree on a leader counts from here.
    changed_at: Micros,
    /// The last time that the synchrony assumption (bounded delays, no partitions or pauses) did not hold.
    asynchronous_at: Option<Micros>,
    /// Whether the check that all nodes follow one leader has run since the last boot, crash or injected action.
    converged: bool,
}

impl InvariantChecker<Ring> for Invariants {
    const INVARIANTS: &'static [Invariant] = &[
        Invariant { id: "one_leader", guaranteed: true, needs_durable_disks: false },
        Invariant { id: "highest_wins", guaranteed: true, needs_durable_disks: false },
        Invariant { id: "partition_or_pause", guaranteed: false, needs_durable_disks: false },
    ];

    fn check(&mut self, view: &WorldView<'_, Ring>, process: ProcessId, verdicts: &mut Verdicts) {
        self.check_synchrony(view, verdicts);
        if view.kernel.disruption.from_action {
            self.mark_changed(view.now);
        }
        let slot = view.topology.slot(process);
        if self.observe(view, slot) {
            self.check_winner(view, slot, verdicts);
        }
        self.check_cluster(view, verdicts);
    }

    fn on_action(&mut self, view: &WorldView<'_, Ring>, verdicts: &mut Verdicts) {
        // An idle ring produces no events, so use the action to check for a missed convergence deadline.
        self.check_cluster(view, verdicts);
        self.mark_changed(view.now);
        self.check_synchrony(view, verdicts);
    }
}

impl Invariants {
    /// Suspends the invariants while the system is not synchronous, and resumes them once the ring has converged.
    fn check_synchrony(&mut self, view: &WorldView<'_, Ring>, verdicts: &mut Verdicts) {
        if let Some(reason) = asynchrony_reason(view) {
            self.asynchronous_at = Some(view.now);
            self.mark_changed(view.now);
            verdicts.suspend(ONE_LEADER, reason);
            return verdicts.suspend(HIGHEST_WINS, reason);
        }
        if self.asynchronous_at.is_some_and(|at| view.now > at + convergence_time(view))
            && find_disagreement(view).is_none()
        {
            self.asynchronous_at = None;
            verdicts.resume(ONE_LEADER);
            verdicts.resume(HIGHEST_WINS);
        }
    }

    fn mark_changed(&mut self, now: Micros) {
        self.changed_at = now;
        self.converged = false;
    }

    /// Updates the checker's snapshot of the node at process index `slot`, and returns whether it has just become
    /// leader.
    fn observe(&mut self, view: &WorldView<'_, Ring>, slot: usize) -> bool {
        self.snapshots.resize(view.processes.len(), NodeSnapshot::default());
        let previous = self.snapshots[slot];
        let process = view.processes[slot].as_ref();
        let snapshot = &mut self.snapshots[slot];
        snapshot.up = process.is_some();
        snapshot.incarnation = view.incarnations[slot];
        snapshot.is_leader = process.is_some_and(|process| process.state == State::Leader);
        snapshot.is_participant = process.is_some_and(|process| process.state == State::Participant);
        if snapshot.is_participant && !previous.is_participant {
            snapshot.participant_since = view.now;
        }
        if snapshot.up != previous.up || snapshot.incarnation != previous.incarnation {
            snapshot.up_since = view.now;
            self.mark_changed(view.now);
        }
        self.snapshots[slot].is_leader && !previous.is_leader
    }

    /// Checks that the highest id won: no node with a higher id had rejoined the ring before the winner entered the
    /// election.
    fn check_winner(&mut self, view: &WorldView<'_, Ring>, winner: usize, verdicts: &mut Verdicts) {
        verdicts.record_check(HIGHEST_WINS);
        let started_at = self.snapshots[winner].participant_since;
        let had_joined =
            |snapshot: &NodeSnapshot| snapshot.up && snapshot.up_since + convergence_time(view) < started_at;
        let (ids, winner) = (&view.settings[winner].ids, view.topology.process_at(winner));
        let mut higher_nodes = view.topology.nodes().filter(|&node| ids.is_higher(node, winner));
        if let Some(higher) = higher_nodes.find(|&node| had_joined(&self.snapshots[view.topology.slot(node)])) {
            report_violation(HIGHEST_WINS, view, verdicts, [winner, higher]);
        }
    }

    fn check_cluster(&mut self, view: &WorldView<'_, Ring>, verdicts: &mut Verdicts) {
        let mut leaders = (0..self.snapshots.len()).filter(|&slot| self.snapshots[slot].is_leader);
        if let (Some(first), Some(second)) = (leaders.next(), leaders.next()) {
            report_violation(ONE_LEADER, view, verdicts, [first, second].map(|slot| view.topology.process_at(slot)));
        }
        if view.now <= self.changed_at + convergence_time(view) {
            return;
        }
        if !self.converged {
            verdicts.record_check(ONE_LEADER);
        }
        if let Some(pair) = find_disagreement(view) {
            report_violation(ONE_LEADER, view, verdicts, pair);
        }
        self.converged = true;
    }
}

/// Finds a live node that doesn't follow the common leader. Returns that node and the disputed leader (the node itself
/// if it knows of none), or `None` if all live nodes agree.
fn find_disagreement(view: &WorldView<'_, Ring>) -> Option<[ProcessId; 2]> {
    let mut live = view.processes.iter().flatten();
    let first = live.next()?;
    let is_leader = |node: ProcessId| view.process(node).is_some_and(|process| process.state == State::Leader);
    match first.leader() {
        Some(leader) if is_leader(leader) => {
            live.find(|process| process.leader() != Some(leader)).map(|process| [process.me, leader])
        }
        other => Some([first.me, other.unwrap_or(first.me)]),
    }
}

fn report_violation(invariant: usize, view: &WorldView<'_, Ring>, verdicts: &mut Verdicts, nodes: [ProcessId; 2]) {
    // Inconsistent timeouts also break the algorithm's assumptions.
    if view.settings.iter().any(|settings| !settings.has_consistent_timeouts(view.topology.nodes)) {
        verdicts.suspend(invariant, "timeouts_do_not_fit");
    }
    verdicts.record_violation(invariant, nodes.map(Some), [0; 3]);
}

/// The time allowed for all nodes to agree on a leader after a fault: the maximum over all nodes' settings.
fn convergence_time(view: &WorldView<'_, Ring>) -> Micros {
    view.settings.iter().map(|settings| settings.convergence_time()).max().unwrap_or(0)
}

/// The reason why the ring's timing assumptions (synchrony) don't hold right now, or `None` if they do.
fn asynchrony_reason(view: &WorldView<'_, Ring>) -> Option<&'static str> {
    view.why_not_synchronous(view.settings.iter().map(|settings| settings.ack_timeout).min().unwrap_or(0))
}

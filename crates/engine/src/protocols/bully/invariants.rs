//! Bully's invariant: the highest live node wins, provided that no message is late or lost.

use super::message::Attempt;
use super::process::{Bully, State};
use crate::sim::{Invariant, InvariantChecker, Micros, ProcessId, Verdicts, WorldView};

type View<'a> = WorldView<'a, Bully>;

const HIGHEST_LIVE_WINS: usize = 0;

/// Violation code for a node that won although a higher node was alive. This code and those below are reported as the
/// first number of a `Violation`.
const BEAT_HIGHER_NODE: u64 = 1;
const FOLLOWS_LOWER_NODE: u64 = 2;
const TWO_COORDINATORS: u64 = 3;
const NOT_CONVERGED: u64 = 4;

/// One node's state as the invariant checker last saw it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct NodeSnapshot {
    incarnation: u32,
    up: bool,
    up_since: Micros,
    attempt: Attempt,
    attempt_since: Micros,
    is_coordinator: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Invariants {
    /// The last observed state of each node, by process index.
    snapshots: Vec<NodeSnapshot>,
    /// Time of the last boot, crash or injected action. The deadline to agree on a leader counts from here.
    changed_at: Micros,
    /// Last time that Bully's synchrony assumption was broken, such as by a lost or late message, a pause or clock
    /// drift.
    asynchronous_at: Option<Micros>,
    /// Start of the current period with more than one coordinator.
    split_brain_since: Option<Micros>,
    /// Whether the check that all live nodes follow the highest one has run since the last boot, crash or fault.
    converged: bool,
}

impl InvariantChecker<Bully> for Invariants {
    const INVARIANTS: &'static [Invariant] = &[
        Invariant { id: "highest_live_wins", guaranteed: true, needs_durable_disks: false },
        Invariant { id: "partition_or_pause", guaranteed: false, needs_durable_disks: false },
    ];

    fn check(&mut self, view: &View<'_>, process: ProcessId, verdicts: &mut Verdicts) {
        self.check_synchrony(view, verdicts);
        if view.kernel.disruption.from_action {
            self.mark_changed(view.now);
        }
        let slot = view.topology.slot(process);
        let previous = self.observe(view, slot);
        self.check_node(view, slot, previous, verdicts);
        self.check_cluster(view, slot, verdicts);
    }

    fn on_action(&mut self, view: &View<'_>, verdicts: &mut Verdicts) {
        // An idle cluster produces no events, so use the action to check for a missed convergence deadline.
        self.check_cluster(view, 0, verdicts);
        self.mark_changed(view.now);
        self.check_synchrony(view, verdicts);
    }
}

impl Invariants {
    /// Suspends the invariant that the highest live node wins while the system is not synchronous, and resumes it once
    /// the nodes agree on the coordinator again.
    fn check_synchrony(&mut self, view: &View<'_>, verdicts: &mut Verdicts) {
        if let Some(reason) = asynchrony_reason(view) {
            self.asynchronous_at = Some(view.now);
            self.mark_changed(view.now);
            return verdicts.suspend(HIGHEST_LIVE_WINS, reason);
        }
        if self.asynchronous_at.is_some_and(|at| view.now > at + convergence_time(view))
            && self.find_dissenter(view).is_none()
        {
            self.asynchronous_at = None;
            verdicts.resume(HIGHEST_LIVE_WINS);
        }
    }

    fn mark_changed(&mut self, now: Micros) {
        self.changed_at = now;
        self.converged = false;
    }

    /// Updates the checker's snapshot of the node at process index `slot`, and returns the previous snapshot.
    fn observe(&mut self, view: &View<'_>, slot: usize) -> NodeSnapshot {
        self.snapshots.resize(view.processes.len(), NodeSnapshot::default());
        let previous = self.snapshots[slot];
        let snapshot = &mut self.snapshots[slot];
        let process = view.processes[slot].as_ref();
        if process.is_some() && (!previous.up || previous.incarnation != view.incarnations[slot]) {
            snapshot.up_since = view.now;
        }
        let unchanged = previous.up == process.is_some() && previous.incarnation == view.incarnations[slot];
        snapshot.up = process.is_some();
        snapshot.incarnation = view.incarnations[slot];
        snapshot.is_coordinator = process.is_some_and(|process| process.state == State::Coordinator);
        let attempt = process.map_or(Attempt::default(), Bully::attempt);
        if attempt != previous.attempt {
            (snapshot.attempt, snapshot.attempt_since) = (attempt, view.now);
        }
        if !unchanged {
            self.mark_changed(view.now);
        }
        previous
    }

    fn check_node(&mut self, view: &View<'_>, slot: usize, previous: NodeSnapshot, verdicts: &mut Verdicts) {
        let Some(process) = &view.processes[slot] else { return };
        let me = view.topology.process_at(slot);
        if let State::Follower { coordinator: Some(lower) } = process.state
            && view.settings[slot].ids.is_higher(me, lower)
            && !view.settings[slot].zen_discovery
        {
            self.report_violation(view, verdicts, [Some(me), Some(lower)], FOLLOWS_LOWER_NODE);
        }
        let snapshot = self.snapshots[slot];
        if !snapshot.is_coordinator || previous.is_coordinator {
            return;
        }
        verdicts.record_check(HIGHEST_LIVE_WINS);
        // A higher node that was up for the whole attempt must have replied OK.
        let higher = view.topology.nodes().find(|&node| {
            let other = self.snapshots[view.topology.slot(node)];
            view.settings[slot].ids.is_higher(node, me) && other.up && other.up_since <= snapshot.attempt_since
        });
        if let Some(higher) = higher {
            self.report_violation(view, verdicts, [Some(me), Some(higher)], BEAT_HIGHER_NODE);
        }
    }

    fn check_cluster(&mut self, view: &View<'_>, slot: usize, verdicts: &mut Verdicts) {
        let mut coordinators = (0..self.snapshots.len()).filter(|&slot| self.snapshots[slot].is_coordinator);
        if let (Some(first), Some(second)) = (coordinators.next(), coordinators.next()) {
            let since = *self.split_brain_since.get_or_insert(view.now);
            // A recovered node's announcement arrives everywhere within one message delay, which is less than T.
            if view.now > since + view.settings[slot].answer_timeout || self.asynchronous_at.is_some() {
                let nodes = [first, second].map(|slot| Some(view.topology.process_at(slot)));
                self.report_violation(view, verdicts, nodes, TWO_COORDINATORS);
            }
        } else {
            self.split_brain_since = None;
        }
        if view.now <= self.changed_at + convergence_time(view) {
            return;
        }
        if !self.converged {
            verdicts.record_check(HIGHEST_LIVE_WINS);
        }
        if let Some(node) = self.find_dissenter(view) {
            self.report_violation(view, verdicts, [Some(node), None], NOT_CONVERGED);
        }
        self.converged = true;
    }

    /// The first live node with the wrong coordinator. Each should follow the highest live node, or no node if too few
    /// are alive for a quorum (B-10). With Zen discovery, a sitting coordinator stays, whatever its ID (B-11).
    fn find_dissenter(&self, view: &View<'_>) -> Option<ProcessId> {
        let live = view.processes.iter().flatten().count() as u64;
        let has_quorum = view.settings.iter().all(|settings| live >= settings.quorum);
        let rank = |process: &&Bully| {
            let settings = &view.settings[view.topology.slot(process.me)];
            (settings.zen_discovery && process.state == State::Coordinator, settings.ids.of(process.me))
        };
        let highest = view.processes.iter().flatten().max_by_key(rank).map(|process| process.me).filter(|_| has_quorum);
        let disagrees = |process: &&Bully| process.coordinator() != highest;
        view.processes.iter().flatten().find(disagrees).map(|process| process.me)
    }

    fn report_violation(&mut self, view: &View<'_>, verdicts: &mut Verdicts, nodes: [Option<ProcessId>; 2], kind: u64) {
        if has_standby(view) {
            return;
        }
        // Inconsistent settings also break the algorithm's assumptions.
        if let Some(reason) = bad_settings_reason(view) {
            self.asynchronous_at = Some(view.now);
            verdicts.suspend(HIGHEST_LIVE_WINS, reason);
        }
        verdicts.record_violation(HIGHEST_LIVE_WINS, nodes, [kind, 0, 0]);
    }
}

/// Time allowed for all live nodes to agree on a coordinator after a fault: the maximum over all nodes' settings.
fn convergence_time(view: &View<'_>) -> Micros {
    view.settings.iter().map(|settings| settings.convergence_time()).max().unwrap_or(0)
}

/// Why Bully's timing assumptions don't hold right now, or `None` if they do (docs/protocols/bully.md).
fn asynchrony_reason(view: &View<'_>) -> Option<&'static str> {
    if has_standby(view) {
        return Some("standby_in_use");
    }
    view.why_not_synchronous(view.settings.iter().map(|settings| settings.answer_timeout).min().unwrap_or(0))
}

/// The naive standby doesn't try to elect the highest node (B-12).
fn has_standby(view: &View<'_>) -> bool {
    view.settings.iter().any(|settings| settings.standby)
}

fn bad_settings_reason(view: &View<'_>) -> Option<&'static str> {
    if view.settings.iter().any(|settings| settings.zen_discovery != view.settings[0].zen_discovery) {
        return Some("elections_differ");
    }
    let consistent = view.settings.iter().all(|settings| settings.has_consistent_timeouts());
    (!consistent).then_some("timeouts_do_not_fit")
}

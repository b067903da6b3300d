//! Suggests what the user should try next in a run. The web app offers the suggestion as its primary button.

use crate::stale_write::holds_stale_write;
use conclave_engine::sim::cluster::term_and_role::Role;
use conclave_engine::sim::{
    Fault, FencingMode, Flight, FlightState, Job, ProcessId, ResumeOrder, Simulation, Status, Target, WorkerStage,
    WriteOutcome,
};
use conclave_text::headline::{is_isolated_candidate, reachable_voters};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Suggestion {
    Crash,
    Partition,
    SplitVote,
    Heal,
    Restart,
    /// Suggest restarting a region, because the coordination service has lost its majority.
    RestartRegion,
    /// Suggest a new run with a third site, because the service lost its majority along with one of only two.
    AddTiebreaker,
    /// Suggest that the user have the leader write to the store, so that split brain has visible consequences.
    StartWorkload,
    /// Suggest pausing the leader. Call `stale_write::advance_to_next_write` before the pause, so that it holds back a
    /// write.
    Pause,
    /// Suggest resuming the paused old leader, whose pending write will corrupt the store or be rejected.
    Resume,
    /// Suggest resuming the paused old leader and trying again, because it has no pending write that would corrupt the
    /// store or be rejected.
    ResumeAndRetry,
    /// Suggest that the user repeat the split-brain demonstration with fencing enabled.
    EnableFencing,
    /// Suggest a duel between two proposers, in single-decree Paxos.
    Duel,
    /// Suggest that the user just watch, because an election is in progress or about to start.
    Watch,
}

/// Adjusts a fault so that its effect shows at the store. An isolated leader can still reach the store, and a resumed
/// leader continues its work before it reads its messages.
pub fn adapt_for_store(fault: Fault) -> Fault {
    match fault {
        Fault::Isolate(target) => Fault::Partition(vec![Vec::new(), vec![target]]),
        Fault::Resume(target, _) => Fault::Resume(target, ResumeOrder::TimersFirst),
        fault => fault,
    }
}

/// Key of the translated hint that suggests pausing the leader. It exists for algorithms whose leader steps down in
/// time when partitioned, so that only a pause causes stale writes.
pub const PAUSE_ONLY_HINT: &str = "algorithm.only_a_pause";

pub fn suggest_next(sim: &dyn Simulation) -> Suggestion {
    let uses_quorum = sim.requires_majority();
    let kernel = sim.kernel();
    let nodes = || kernel.topology.nodes();
    let voters = kernel.members.voters;
    let is_up = |node: &ProcessId| kernel.statuses[kernel.topology.slot(*node)] == Status::Up;
    let voters_up = nodes().filter(|node| is_up(node) && voters.contains(*node)).count();
    let needs_connectivity = uses_quorum || kernel.topology.servers > 0;
    let is_candidate = |node: ProcessId| kernel.role_states[kernel.topology.slot(node)].role == Role::Candidate;
    let has_cut_link = kernel.network.cut_count > 0;
    let leader = kernel.resolve(Target::Leader);
    let was_tried =
        |predicate: fn(&Fault) -> bool| kernel.history.actions.iter().any(|action| predicate(&action.fault));
    let has_workload = kernel.workload.job != Job::None;
    let is_recovering = kernel.history.actions.last().is_some_and(|action| matches!(action.fault, Fault::Restart(_)))
        && voters_up < voters.len()
        && !leader.as_ref().is_some_and(is_up);
    let regions = &kernel.labels.regions;
    let has_lost_service =
        kernel.service_quorum().is_some_and(|quorum| !quorum.has_majority()) && crashed_service_region(sim).is_some();
    match leader {
        _ if has_lost_service && regions.len() == 2 && voters_up > 0 => Suggestion::AddTiebreaker,
        _ if has_lost_service => Suggestion::RestartRegion,
        // Without a quorum, no candidate can win and no leader can commit.
        _ if voters_up == 0 || uses_quorum && 2 * voters_up <= voters.len() => Suggestion::Restart,
        _ if has_cut_link && needs_connectivity && !nodes().any(|node| is_up(&node) && is_connected(sim, node)) => {
            Suggestion::Heal
        }
        _ if !sim.elects_leader() => {
            let is_proposing = |node| sim.inspect(node).acceptor.is_some_and(|acceptor| acceptor.wants.is_some());
            if nodes().any(is_proposing) { Suggestion::Watch } else { Suggestion::Duel }
        }
        // Nothing in this run can undo the damage, not even turning fencing on.
        _ if kernel.store.stats.corrupted > 0 => Suggestion::EnableFencing,
        // A service may have to wait for a particular node, such as Kafka's last in-sync replica.
        _ if kernel.topology.servers > 0 && is_recovering => Suggestion::Restart,
        _ if nodes().any(|node| is_up(&node) && is_candidate(node) && !is_isolated_candidate(sim, node)) => {
            Suggestion::Watch
        }
        Some(_) if has_workload && let Some(next) = suggest_for_store(sim) => next,
        // Suggest healing only after the nodes that lost their leader have elected a new one.
        Some(leader) if has_cut_link => {
            match kernel.metrics.has_multiple_leaders() || !is_losing_leadership(sim, leader) {
                true => Suggestion::Heal,
                false => Suggestion::Watch,
            }
        }
        None => Suggestion::Watch,
        Some(_) if !has_workload && !was_tried(|fault| matches!(fault, Fault::Crash(_))) => Suggestion::Crash,
        Some(_) if !has_workload && !was_partitioned(sim) => Suggestion::Partition,
        Some(_) if !has_workload => Suggestion::StartWorkload,
        Some(_) if uses_quorum && !was_tried(|fault| matches!(fault, Fault::TimeoutNow(_))) => Suggestion::SplitVote,
        Some(_) => Suggestion::Watch,
    }
}

/// The first region that is down and contains a member of the coordination service.
pub fn crashed_service_region(sim: &dyn Simulation) -> Option<Target> {
    let kernel = sim.kernel();
    let mut regions = kernel.labels.regions.iter();
    let region = regions.find(|region| region.servers().next().is_some() && kernel.is_region_down(region))?;
    Some(Target::Region(region.nodes))
}

/// Whether the node can reach the coordination service or, if there is none, a quorum of voters.
fn is_connected(sim: &dyn Simulation, node: ProcessId) -> bool {
    let kernel = sim.kernel();
    let nodes = usize::from(kernel.topology.nodes);
    let mut servers = (nodes..kernel.topology.process_count()).map(|slot| kernel.topology.process_at(slot)).peekable();
    match servers.peek() {
        Some(_) => servers.any(|server| !kernel.network.is_cut(node, server) && !kernel.network.is_cut(server, node)),
        None => 2 * reachable_voters(sim, node) > kernel.members.voters.len(),
    }
}

/// Whether cut links will make other nodes replace `leader`. Followers that still hear it start no election.
fn is_losing_leadership(sim: &dyn Simulation, leader: ProcessId) -> bool {
    let kernel = sim.kernel();
    let misses_leader =
        |node| kernel.statuses[kernel.topology.slot(node)] == Status::Up && kernel.network.is_cut(leader, node);
    if kernel.topology.servers > 0 {
        return !is_connected(sim, leader);
    }
    // Without quorums, even a minority elects its own leader.
    let can_be_replaced = !is_connected(sim, leader) || !sim.requires_majority() && is_partitioned(sim);
    can_be_replaced && kernel.topology.nodes().any(misses_leader)
}

/// The earliest of several nodes that act as leader. Unlike `Target::OldLeader`, this doesn't depend on terms.
pub fn replaced_leader(sim: &dyn Simulation) -> Option<ProcessId> {
    let mut leaders = sim.kernel().metrics.tenures.iter().filter(|tenure| tenure.until.is_none());
    leaders.next_back()?;
    leaders.next().map(|tenure| tenure.process)
}

/// Whether a former leader still has a write in progress.
fn has_pending_stale_write(sim: &dyn Simulation, leader: ProcessId) -> bool {
    let kernel = sim.kernel();
    let mut others = kernel.topology.nodes().filter(|&node| node != leader);
    let is_stale_write = |flight: &Flight| {
        let message = &flight.message;
        flight.state == FlightState::InFlight && message.to == ProcessId::Store && message.from != leader
    };
    others.any(|node| matches!(kernel.workers[kernel.topology.slot(node)].stage, WorkerStage::Processing { .. }))
        || kernel.flights.iter().any(is_stale_write)
}

/// Guides the fencing demonstration: a stale leader corrupts the store, then fencing rejects its writes. `None` once
/// it is complete.
///
/// The fault is always a pause. A leader that is only cut off keeps writing, so fencing rejects it before its successor
/// has sold anything.
fn suggest_for_store(sim: &dyn Simulation) -> Option<Suggestion> {
    let kernel = sim.kernel();
    let store = &kernel.store;
    let has_tokens = kernel.has_fencing_tokens || store.config.grants_tokens;
    let (fencing, stats) = (store.config.fencing, store.stats);
    if has_tokens && fencing != FencingMode::Off && stats.rejected > 0 {
        return None;
    }
    let is_paused = |process: ProcessId| kernel.statuses[kernel.topology.slot(process)] == Status::Paused;
    let can_write = |process: ProcessId| {
        let is_working =
            !matches!(kernel.workers[kernel.topology.slot(process)].stage, WorkerStage::Idle | WorkerStage::Fenced);
        is_working && !kernel.network.is_cut(process, ProcessId::Store)
    };
    let tenures = &kernel.metrics.tenures;
    let leader = tenures.iter().rfind(|tenure| tenure.until.is_none())?.process;
    // A resumed Bully leader takes over again without a new tenure.
    let changed_at = tenures.iter().map(|tenure| tenure.until.unwrap_or(tenure.from)).max()?;
    let mut recent_rows = store.ledger.iter().rev().take_while(|row| row.at >= changed_at);
    let has_written = recent_rows.any(|row| row.writer == leader && row.outcome == WriteOutcome::Accepted);
    match replaced_leader(sim) {
        _ if kernel.network.is_cut(leader, ProcessId::Store) || kernel.network.is_cut(ProcessId::Store, leader) => {
            Some(Suggestion::Heal)
        }
        // Wait for the new leader's first write. Until then, the old leader's write would not be stale.
        Some(old) if is_paused(old) && !has_written => Some(Suggestion::Watch),
        Some(old) if is_paused(old) && holds_stale_write(sim, old) => Some(Suggestion::Resume),
        Some(old) if is_paused(old) => Some(Suggestion::ResumeAndRetry),
        // The old leader cannot reach the store or never started working, so it will not write.
        Some(old) if kernel.network.is_cut(leader, old) && !can_write(old) => Some(Suggestion::Heal),
        Some(_) => Some(Suggestion::Watch),
        None if is_paused(leader) || is_losing_leadership(sim, leader) => Some(Suggestion::Watch),
        None if !has_written || has_pending_stale_write(sim, leader) => Some(Suggestion::Watch),
        None if kernel.network.cut_count > 0 => Some(Suggestion::Heal),
        None => Some(Suggestion::Pause),
    }
}

/// Whether the network has been cut in any way during the run.
fn was_partitioned(sim: &dyn Simulation) -> bool {
    let mut faults = sim.history().actions.iter().map(|action| &action.fault);
    faults.any(|fault| matches!(fault, Fault::Partition(_) | Fault::Isolate(_) | Fault::CutLink { .. }))
}

/// Whether the cut links divide the cluster into groups with no link between them.
pub fn is_partitioned(sim: &dyn Simulation) -> bool {
    let (topology, network) = (sim.kernel().topology, &sim.kernel().network);
    let mut unreached: Vec<ProcessId> = (0..topology.process_count()).map(|slot| topology.process_at(slot)).collect();
    let mut reached = Vec::from_iter(unreached.pop());
    while let Some(from) = reached.pop() {
        reached.extend(unreached.extract_if(.., |&mut to| !network.is_cut(from, to) || !network.is_cut(to, from)));
    }
    !unreached.is_empty()
}

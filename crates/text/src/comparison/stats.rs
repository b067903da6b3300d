//! What Compare measures in one run. Times count from the first fault, so that startup favors no algorithm.

use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{Question, Scenario};
use conclave_engine::sim::facts::StepDownCause;
use conclave_engine::sim::{Fault, FencingMode, Micros, NodeSet, Simulation, WriteOutcome};

/// Whose consent a node needs to become the leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Elector {
    Majority,
    Service,
    /// Only that of the nodes that it can reach, as in Bully.
    Neighbors,
}

impl Elector {
    pub fn of(sim: &dyn Simulation) -> Elector {
        match sim.topology().servers {
            0 if sim.has_node_quorums() => Elector::Majority,
            0 => Elector::Neighbors,
            _ => Elector::Service,
        }
    }
}

/// What made the leader at the time of the fault step down.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepDownTrigger {
    /// It noticed by itself that it had lost its quorum, lease or session.
    Timer,
    Store,
    /// Another node or the service told it.
    Message,
}

impl StepDownTrigger {
    fn of(cause: StepDownCause) -> StepDownTrigger {
        match cause {
            StepDownCause::LostQuorum { .. } | StepDownCause::Stated(_) | StepDownCause::Unstated => {
                StepDownTrigger::Timer
            }
            StepDownCause::Fenced => StepDownTrigger::Store,
            _ => StepDownTrigger::Message,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ComparisonStats {
    pub algorithm: Algorithm,
    pub elector: Elector,
    pub timeout: Option<Micros>,
    pub now: Micros,
    pub leaders: NodeSet,
    /// The time until a node that didn't lead at the fault took over.
    pub failover: Option<Micros>,
    pub unavailable: Micros,
    pub two_leaders: Micros,
    pub step_down_trigger: Option<StepDownTrigger>,
    /// Whether a process was paused, which no timer of its own can notice.
    pub has_pause: bool,
    pub election_messages: u64,
    pub seats_sold_twice: u64,
    /// The number of writes that the store rejected.
    pub rejected: u64,
    /// The nodes that sent those writes.
    pub fenced_nodes: NodeSet,
    /// Whether the store checks tokens, and the leaders have some.
    pub is_fenced: bool,
    pub store_issues_tokens: bool,
    /// Whether the store would check tokens, but the leaders send none.
    pub lacks_tokens: bool,
}

impl ComparisonStats {
    /// Measures `sim`, a run of `scenario`, which may belong to a `question`.
    pub fn new(sim: &dyn Simulation, scenario: &Scenario, question: Option<Question>) -> ComparisonStats {
        let facts = sim.facts();
        let store = sim.store();
        let start = question.map_or(0, |_| Question::START + 1);
        let mut faults = sim.history().actions.iter().filter(|action| !action.fault.is_client_request());
        let fault = faults.find(|action| action.at >= start).map_or(sim.now(), |action| action.at);
        let tenures = facts.tenures();
        let (before, after) = tenures.split_at(tenures.partition_point(|tenure| tenure.from <= fault));
        let successor = after.iter().find(|next| before.last().is_none_or(|last| last.process != next.process));
        let old_leader = before.last().map(|tenure| tenure.process);
        let step_down = facts.step_downs().iter().find(|one| one.at >= fault && Some(one.node) == old_leader);
        let elections = facts.elections().all().filter(|election| election.from >= fault);
        let rejections = store.ledger.iter().filter(|write| write.outcome == WriteOutcome::Rejected);
        ComparisonStats {
            algorithm: scenario.algorithm,
            elector: Elector::of(sim),
            timeout: scenario.detection_timeout(),
            now: sim.now(),
            leaders: facts.acting_leaders(),
            failover: successor.map(|tenure| tenure.from - fault),
            unavailable: facts.outage_periods().total_between(fault, sim.now()),
            two_leaders: facts.overlaps().total_between(fault, sim.now()),
            step_down_trigger: step_down.map(|one| StepDownTrigger::of(one.cause)),
            has_pause: sim.history().actions.iter().any(|action| matches!(action.fault, Fault::Pause(_))),
            election_messages: elections.map(|election| election.messages.total()).sum(),
            seats_sold_twice: store.stats.lost_updates,
            rejected: store.stats.rejected,
            fenced_nodes: rejections.map(|write| write.writer).collect(),
            is_fenced: sim.is_store_fenced() && sim.has_workload(),
            store_issues_tokens: sim.store_issues_tokens(),
            lacks_tokens: store.config.fencing != FencingMode::Off && !sim.leaders_have_tokens(),
        }
    }

    /// Whether no write of a stale leader has sold a seat twice or been rejected.
    pub(super) fn is_undisturbed(&self) -> bool {
        self.seats_sold_twice + self.rejected == 0
    }
}

/// One of the two runs, with its name in sentences.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Side {
    pub name: String,
    pub stats: ComparisonStats,
}

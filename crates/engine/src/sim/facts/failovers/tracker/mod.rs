//! Decides after each step whether a failover begins, advances or ends.

mod aftermath;
mod onset;
mod progress;
mod waits;

use super::fault_log::FaultLog;
use super::injected_faults::Faults;
use super::suspicions::Suspicions;
use super::{Cause, Choice, Detection, Failover, Mark, Problem, Signal, harmful_write};
use crate::sim::cluster::term_and_role::RoleState;
use crate::sim::facts::{Candidacies, Step, StepDownCause};
use crate::sim::{CoordinationState, Fault, Micros, NodeSet, Note, ProcessId, Simulation, Term};
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct FailoverTracker {
    pub(super) list: Vec<Arc<Failover>>,
    pub(in crate::sim) log: FaultLog,
    suspicions: Suspicions,
    /// The leaders whose loss begins a failover, each with the problem that it already had. Only an algorithm without
    /// terms or a service has several.
    incumbents: Vec<(ProcessId, Option<Problem>)>,
    /// The leader on the service's record.
    holder: Option<(ProcessId, Term)>,
    /// The order of ZooKeeper's queue when the latest failover began.
    queue: Vec<ProcessId>,
    /// A request to hand over or to change the voters, which takes some steps to depose the leader.
    order: Option<Cause>,
    /// Why a node that doesn't lead yet was chosen.
    choice: Option<(ProcessId, Choice)>,
    /// The nodes that have given up on the same round of a shared election.
    restarted: NodeSet,
    /// The latest attempt to take a healthy leader's lease. It begins a failover only if it succeeds.
    early_detection: Option<Detection>,
    /// For each node, the nodes that haven't answered its latest request.
    awaited: Vec<NodeSet>,
    /// When an election message last arrived.
    last_election_delivery: Micros,
    tenure_count: usize,
    /// Whether followers don't report their leader, as custom code may choose. Its outages then never end.
    has_silent_followers: bool,
}

/// What the current step contributes.
#[derive(Clone, Copy)]
struct News {
    detection: Option<Detection>,
    winner: Option<ProcessId>,
    passes_turn: bool,
    chooses: bool,
    restarts: bool,
    /// Whether no failover was open before.
    begins: bool,
    is_outage: bool,
}

impl FailoverTracker {
    #[inline]
    pub fn is_open(&self) -> bool {
        self.list.last().is_some_and(|failover| failover.ended.is_none())
    }

    pub fn latest(&self) -> Option<&Failover> {
        self.list.last().map(Arc::as_ref)
    }

    /// The latest time that any process suspected its leader, whether or not a failover followed.
    pub fn latest_observation(&self) -> Option<Detection> {
        self.early_detection
    }

    /// Call this first in each step, then `record_role` for each node that it affected, and then `update`.
    pub fn begin_step(&mut self, sim: &dyn Simulation, step: &Step) {
        self.log.update(sim, step);
        self.suspicions.observed = None;
        let is_refused = step.reason.is_some() && step.notes.is_empty() && step.sent.is_empty();
        let problem = match self.log.current.as_ref().filter(|_| !is_refused).map(|it| &it.action.fault) {
            Some(Fault::Transfer { .. }) => Some(Problem::Handover),
            Some(Fault::Resign(_) | Fault::TimeoutNow(_)) if step.process == sim.facts().last_elected() => {
                Some(Problem::Handover)
            }
            Some(Fault::ChangeMember(..) | Fault::SetVoters(..)) => Some(Problem::Reconfigured),
            _ => None,
        };
        if let Some(problem) = problem {
            self.order = Some(Cause { problem, faults: Faults::of(self.log.current.as_ref()) });
        } else if step.notes.iter().any(|note| matches!(note, Note::TransferFailed { .. })) {
            self.order = None;
        }
    }

    pub fn record_role(
        &mut self,
        sim: &dyn Simulation,
        step: &Step,
        node: ProcessId,
        before: RoleState,
        step_down: Option<StepDownCause>,
    ) {
        self.suspicions.record(sim, &self.log, step, node, before, step_down);
    }

    pub fn update(&mut self, sim: &dyn Simulation, step: &Step, candidacies: &Candidacies, is_outage: bool) {
        if !sim.elects_leader() {
            return;
        }
        if self.list.is_empty() {
            self.list.push(Arc::new(Failover::new(
                sim,
                None,
                Cause { problem: Problem::Startup, faults: Faults::default() },
            )));
        }
        let mut news = self.read_step(sim, step, is_outage);
        self.end_if_established(sim, step, &news);
        news.is_outage &= !self.has_silent_followers;
        self.begin_or_advance(sim, step, candidacies, news);
        // Votes that were already on their way can elect a node that has lost its quorum, so the outage goes on.
        if news.is_outage && news.winner.is_some() && !self.is_open() {
            self.begin_or_advance(sim, step, candidacies, News { winner: None, detection: None, ..news });
        }
        let may_damage = step.lost_writes != 0 || step.has_failover_note() || harmful_write(sim.kernel()).is_some();
        if let Some(failover) = self.list.last_mut().filter(|_| may_damage) {
            Arc::make_mut(failover).damage.record(sim, step);
        }
    }

    fn begin_or_advance(&mut self, sim: &dyn Simulation, step: &Step, candidacies: &Candidacies, mut news: News) {
        if !self.is_open() {
            self.begin_if_lost(sim, step, &news);
            news.begins = true;
        }
        if let Some(mut failover) = self.list.pop_if(|failover| failover.win.is_none()) {
            self.advance(Arc::make_mut(&mut failover), sim, step, candidacies, &news);
            self.list.push(failover);
            self.end_if_established(sim, step, &News { winner: None, ..news });
        }
    }

    fn read_step(&mut self, sim: &dyn Simulation, step: &Step, is_outage: bool) -> News {
        let tenures = sim.facts().tenures();
        let has_winner = std::mem::replace(&mut self.tenure_count, tenures.len()) < tenures.len();
        let mut news = News {
            detection: self.suspicions.observed,
            winner: sim.facts().last_elected().filter(|_| has_winner),
            passes_turn: false,
            chooses: false,
            restarts: false,
            begins: false,
            is_outage: is_outage && sim.has_node_quorums() && !self.has_silent_followers,
        };
        let Some(process) = step.process else { return news };
        let mut means = None;
        if matches!(process, ProcessId::Server(_))
            && (self.is_open() || !step.notes.is_empty())
            && !step.is_routine(sim)
        {
            let previous = std::mem::replace(&mut self.holder, find_holder(sim));
            news.passes_turn = previous != self.holder && !matches!(step.notes[..], [Note::EpochRaised { .. }]);
            means = previous
                .filter(|_| news.passes_turn)
                .and_then(|(node, _)| (sim.failover_rules().dismissal)(sim, step, node));
        }
        match (sim.failover_rules().signal)(sim, step) {
            Some(Signal::Detected(own)) => means = Some(own),
            Some(Signal::Chose(node, choice, own)) => {
                self.choice = Some((node, choice));
                news.chooses = true;
                means = own;
            }
            Some(Signal::Restarted) => news.restarts = true,
            None => {}
        }
        news.detection = means.map(|means| Detection { mark: Mark::now(sim), process, means }).or(news.detection);
        self.early_detection = news.detection.or(self.early_detection);
        news
    }
}

/// Whether neither a quorum nor a service says which of two leaders counts.
fn has_no_ranking(sim: &dyn Simulation) -> bool {
    !sim.has_service() && !sim.has_node_quorums()
}

fn find_holder(sim: &dyn Simulation) -> Option<(ProcessId, Term)> {
    let (node, number) = match sim.service_record()? {
        CoordinationState::Lease { holder, transitions, .. } => (holder?, transitions),
        CoordinationState::Partition { leader, epoch, .. } => (leader?, epoch),
        CoordinationState::Queue { owners, first_czxid, .. } => (*owners.first()?, first_czxid),
        CoordinationState::Session { .. } => return None,
    };
    Some((node, Term::new(number)))
}

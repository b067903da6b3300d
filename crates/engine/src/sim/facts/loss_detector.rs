//! Decides when the trigger `detected` fires: once for each lost leader, when a process that matters first notices.
//!
//! Links store that trigger, so a change here changes shared runs, and needs a new `ENGINE_REVISION`.

use super::{Step, StepDownCause};
use crate::sim::journal::{Detection, Mark, Means};
use crate::sim::{Micros, NodeSet, ProcessId, Role, Simulation};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum State {
    /// A node has won, and no quorum follows it yet.
    Elected,
    Led,
    #[default]
    Unnoticed,
    /// Only the leader has noticed. The service has yet to free its place.
    SteppedDown,
    Noticed,
}

#[derive(Clone, Debug, Default)]
pub(super) struct LossDetector {
    state: State,
    /// The latest leader comes last. Each has the `trouble` that it is already known to have.
    leaders: Vec<(ProcessId, Option<NodeSet>)>,
    lost: Mark,
    /// When the latest loss ended.
    regained_at: Micros,
    /// How far that loss had been noticed, if the leader then carried on without an election.
    before_recovery: Option<State>,
}

impl LossDetector {
    pub fn awaits_winner(&self) -> bool {
        !matches!(self.state, State::Elected | State::Led)
    }

    /// The detection that fires the trigger in this step. An earlier suspicion about a healthy leader fires once it deposes that leader.
    pub fn update(&mut self, sim: &dyn Simulation, step: &Step, winner: Option<ProcessId>) -> Option<Detection> {
        let seen = sim.journal().latest_detection().filter(|it| it.mark == Mark::now(sim));
        let mut fired = if self.awaits_winner() { None } else { self.watch(sim, step, seen, winner) };
        if !self.awaits_winner() {
            return None;
        }
        fired = fired.or(seen.filter(|&it| self.is_first(sim, it)));
        if let Some(detection) = fired {
            let is_step_down = sim.has_service() && matches!(detection.means, Means::SteppedDown(_));
            self.state = if is_step_down { State::SteppedDown } else { State::Noticed };
        } else if let Some(node) = winner.filter(|_| self.state == State::Unnoticed && !sim.has_service()) {
            fired = Some(Detection::already_electing(self.lost, node));
        }
        if let Some(leader) = winner.or_else(|| self.survivor(sim)) {
            let others = self
                .leaders
                .iter()
                .map(|it| it.0)
                .filter(|&it| is_ranked(sim) && it != leader && sim.node(it).is_leader());
            self.leaders = others.chain([leader]).map(|it| (it, trouble(sim, it))).collect();
            self.before_recovery = winner.is_none().then_some(self.state);
            self.regained_at = sim.now();
            self.state = State::Elected;
        } else if is_ranked(sim)
            && sim.facts().all_follow(self.leaders.iter().map(|it| it.0).collect())
            && !sim.facts().has_candidacy_in_flight()
            && fired.is_none()
        {
            // The lost leader's last messages have ended the election.
            self.state = State::Unnoticed;
        }
        fired
    }

    /// Checks whether the step has lost a leader. If that node was healthy, returns the suspicion that deposed it.
    fn watch(
        &mut self,
        sim: &dyn Simulation,
        step: &Step,
        seen: Option<Detection>,
        winner: Option<ProcessId>,
    ) -> Option<Detection> {
        let mut has_failed = false;
        if step.is_action() || step.is_random_pause() || !is_ranked(sim) {
            for (leader, known) in &mut self.leaders {
                let before = std::mem::replace(known, trouble(sim, *leader));
                has_failed |= known.is_some() && (before != *known || !is_ranked(sim));
            }
        }
        let (leader, _) = *self.leaders.last()?;
        let is_outage = sim.has_node_quorums() && sim.facts().outage_periods().is_ongoing();
        let is_replaced = winner.is_some_and(|it| it != leader) || seen.is_some_and(|it| !it.process.is_node());
        let is_deposed = is_replaced || !sim.node(leader).is_leader() || is_outage && self.state == State::Led;
        if !has_failed && !is_deposed {
            self.state = if is_outage { State::Elected } else { State::Led };
            self.leaders.retain(|it| sim.node(it.0).is_leader());
            return None;
        }
        self.state = State::Unnoticed;
        self.lost = Mark::now(sim);
        let resigns = seen.is_some_and(|it| it.means == Means::SteppedDown(StepDownCause::Ordered));
        if has_failed || resigns && sim.node(leader).role() != Role::Candidate {
            return None;
        }
        // What undoes a result at once, without a new fault, still belongs to the same loss.
        let is_aftermath = self.regained_at
            >= sim.now().saturating_sub(2 * sim.failover_rules().timeout).max(sim.facts().last_fault_at());
        let resumed = self.before_recovery.filter(|_| is_aftermath);
        if sim.has_service() {
            let claim = sim.journal().latest_detection().filter(|it| Some(it.process) == winner);
            return seen.or(claim).filter(|_| resumed.is_none());
        }
        self.state = State::Noticed;
        let elected_at = sim.facts().tenures().iter().rfind(|it| it.process == leader && it.from < sim.now())?.from;
        let mut nodes = step
            .process
            .into_iter()
            .chain(sim.topology().nodes())
            .filter(|&it| sim.node(it).is_up() && sim.node(it).known_leader() != Some(leader));
        let first = nodes.find_map(|node| sim.journal().first_suspicion_behind(node, elected_at))?;
        let mut breaks = sim.journal().all_impairments().filter(|&(from, _, it)| from == first.node && it.is_break());
        let has_returned = breaks.any(|(.., it)| it.repair.is_some() && it.until > first.mark.at);
        let is_same_race = first.mark.at <= self.regained_at
            || is_ranked(sim)
                && (first.old_leader != Some(leader) || winner.is_some_and(|it| sim.network().is_blocked(leader, it)));
        let is_news = resumed.map_or(!is_aftermath || !is_same_race, |state| state == State::Unnoticed);
        (if has_returned { seen } else { first.suspicion }).filter(|_| is_news)
    }

    fn is_first(&self, sim: &dyn Simulation, detection: Detection) -> bool {
        let facts = sim.facts();
        let is_blocked = || {
            !sim.topology().nodes().any(|node| facts.can_compete(node))
                || sim.replication().is_some_and(|it| it.is_in_failsafe || !it.can_promote(sim))
        };
        let is_leader = self.leaders.iter().any(|it| it.0 == detection.process);
        match (self.state, detection.means) {
            (State::Noticed, _) | (_, Means::SteppedDown(StepDownCause::Ordered)) => false,
            (State::SteppedDown, means) => !matches!(means, Means::SteppedDown(_)),
            (_, Means::SteppedDown(_)) if sim.has_service() => is_leader && is_blocked(),
            _ => facts.takes_part(detection.process) || is_blocked(),
        }
    }

    /// The leader that carries on without an election.
    fn survivor(&self, sim: &dyn Simulation) -> Option<ProcessId> {
        let facts = sim.facts();
        let running = facts.running_leaders();
        let sound = running.nodes().filter(|&node| trouble(sim, node).is_none());
        let leader = sound.max_by_key(|&node| facts.followers_of(node).len())?;
        let is_back = if sim.has_service() {
            self.state == State::Unnoticed && facts.leader_on_record() == Some(leader)
        } else if sim.has_node_quorums() {
            !facts.outage_periods().is_ongoing() || sim.is_custom() && self.state == State::Unnoticed
        } else {
            facts.all_follow(running) && running.nodes().all(|node| trouble(sim, node).is_none())
        };
        is_back.then_some(leader)
    }
}

/// Whether neither a quorum nor a service says which of two leaders counts.
fn is_ranked(sim: &dyn Simulation) -> bool {
    !sim.has_service() && !sim.has_node_quorums()
}

/// `None` for a sound leader. Otherwise, the followers that it has lost and the rivals that it has met, if any.
fn trouble(sim: &dyn Simulation, leader: ProcessId) -> Option<NodeSet> {
    let facts = sim.facts();
    if is_ranked(sim) && sim.node(leader).is_up() {
        return Some(facts.cut_off_from(leader) | facts.connected_rivals(leader)).filter(|nodes| !nodes.is_empty());
    }
    let is_sound = if sim.has_node_quorums() { sim.node(leader).reaches_quorum() } else { facts.can_compete(leader) };
    (!is_sound).then(NodeSet::default)
}

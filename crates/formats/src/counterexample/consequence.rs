//! Continues a counterexample past its violation, to a consequence that a client or an operator would notice.

use super::replay::Replay;
use super::{Counterexample, Harm};
use conclave_engine::search::{Goal, reported_violation};
use conclave_engine::sim::{
    EventKind, MILLISECOND, Micros, Note, ProcessId, RequestOutcome, SECOND, ShortText, Simulation, Verdict,
    check_linearizability,
};
use conclave_text::{Words, describe_stale_read, format_duration, format_node_set, format_nodes, t, with_names};

/// How long a run continues after its violation.
const WINDOW: Micros = 2 * SECOND;
/// Simulated time between checks of the cluster's state.
const CHECK_INTERVAL: Micros = 10 * MILLISECOND;
/// A shorter period without a leader looks like an ordinary election.
const MIN_OUTAGE: Micros = 500 * MILLISECOND;

/// The visible damage that follows a violation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Consequence {
    pub damage: Damage,
    /// When the damage is visible. Never before the violation.
    pub at: Micros,
    pub description: String,
}

/// A kind of visible damage. The most serious kinds come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Damage {
    LostWrite,
    StaleRead,
    /// Two clients were told that their writes were committed at the same index.
    ConflictingWrites,
    /// Two Paxos learners decided on different values for the same slot.
    ConflictingDecisions,
    /// Two Raft servers applied different entries at the same index.
    DivergedReplicas,
    LeadersInOneTerm,
    TwoLeaders,
    /// In an algorithm that elects the highest ID, the leader doesn't have it.
    WrongLeader,
    Outage,
}

impl Counterexample {
    /// The most serious damage that follows the violation soon, and that the same run doesn't show with the rules
    /// enabled. `None` if there is none, if no rule is disabled, or if the harm isn't a violation.
    pub fn consequence(&self) -> Option<Consequence> {
        if self.rules == 0 || !matches!(self.harm, Harm::Goal(Goal::Violation | Goal::Property { .. })) {
            return None;
        }
        let words = Words::for_algorithm(self.scenario.algorithm.id());
        let (mut disabled, mut enabled) = (Replay::new(&self.scenario)?, Replay::new(&self.with_rules_enabled())?);
        let mut worst: Option<Consequence> = None;
        for at in (self.end..=self.end + WINDOW).step_by(CHECK_INTERVAL as usize) {
            (disabled, enabled) = (disabled.at_time(at), enabled.at_time(at));
            let is_worse = |damage: &Damage| worst.as_ref().is_none_or(|worst| *damage < worst.damage);
            let found = Damage::ALL.into_iter().take_while(is_worse).find_map(|damage| {
                let description = damage.describe(&words, disabled.sim.as_ref())?;
                let is_caused_by_rules = damage.describe(&words, enabled.sim.as_ref()).is_none();
                is_caused_by_rules.then_some(Consequence { damage, at, description })
            });
            worst = found.or(worst);
        }
        worst
    }
}

impl Damage {
    const ALL: [Damage; 9] = [
        Damage::LostWrite,
        Damage::StaleRead,
        Damage::ConflictingWrites,
        Damage::ConflictingDecisions,
        Damage::DivergedReplicas,
        Damage::LeadersInOneTerm,
        Damage::TwoLeaders,
        Damage::WrongLeader,
        Damage::Outage,
    ];

    /// A sentence that describes this damage in the simulation's current state, or `None` if the state doesn't show it.
    pub fn describe(self, words: &Words, sim: &dyn Simulation) -> Option<String> {
        let text = match self {
            Damage::LostWrite => {
                let mut requests = sim.clients().all().map(|(_, request)| request);
                let lost =
                    requests.find(|write| matches!(write.outcome, RequestOutcome::Written { is_lost: true, .. }));
                Some(t!("consequence-lost-write", value = ShortText::from_u64(lost?.value)))
            }
            Damage::StaleRead => {
                let report = check_linearizability(sim.clients());
                Some(describe_stale_read(sim.clients(), report.stale_reads.first()?))
            }
            Damage::ConflictingWrites => conflicting_writes(sim),
            Damage::ConflictingDecisions => conflicting_decisions(sim),
            Damage::DivergedReplicas => {
                let status = sim.invariants().iter().find(|status| status.invariant.id == "same_applied")?;
                let Verdict::Violated(violation) = status.verdict else { return None };
                let (first, second) = (violation.processes[0]?, violation.processes[1]?);
                (first != second).then(|| t!("consequence-diverged", first, second, index = violation.numbers[0]))
            }
            Damage::LeadersInOneTerm => leaders_in_one_term(words, sim),
            Damage::TwoLeaders => {
                let leaders = sim.facts().running_leaders();
                (leaders.len() > 1).then(|| t!("consequence-two-leaders", nodes = format_node_set(leaders)))
            }
            Damage::WrongLeader => wrong_leader(sim),
            Damage::Outage => {
                let duration = sim.now() - sim.facts().vacant_since()?;
                (duration >= MIN_OUTAGE).then(|| t!("consequence-outage", duration = format_duration(duration)))
            }
        };
        text.map(|text| with_names(sim, text))
    }

    /// Whether the nodes' logs show this damage better than their roles do.
    pub fn is_about_data(self) -> bool {
        self <= Damage::DivergedReplicas
    }
}

/// The first two items for which `conflict` is true, in their original order.
fn find_pair<T: Copy>(items: &[T], conflict: impl Fn(T, T) -> bool) -> Option<(T, T)> {
    items.iter().enumerate().find_map(|(index, &second)| {
        items[..index].iter().find(|&&first| conflict(first, second)).map(|&first| (first, second))
    })
}

fn conflicting_writes(sim: &dyn Simulation) -> Option<String> {
    let writes = sim.clients().all().filter_map(|(_, request)| match request.outcome {
        RequestOutcome::Written { index, .. } => Some((index, request.value)),
        _ => None,
    });
    let ((index, first), (_, second)) = find_pair(&writes.collect::<Vec<_>>(), |a, b| a.0 == b.0 && a.1 != b.1)?;
    let (first, second) = (ShortText::from_u64(first), ShortText::from_u64(second));
    Some(t!("consequence-conflicting-writes", first, second, index))
}

fn conflicting_decisions(sim: &dyn Simulation) -> Option<String> {
    // The numbers of a "chosen" note are the slot, the ballot and the value, which is 0 for a no-op.
    let decisions = sim.history().events().filter_map(|event| match event.kind {
        EventKind::Note(Note::Chosen { slot, value, .. }) if value != 0 => Some((slot, value, event.process)),
        _ => None,
    });
    let ((slot, first_value, first), (_, second_value, second)) =
        find_pair(&decisions.collect::<Vec<_>>(), |a, b| a.0 == b.0 && a.1 != b.1)?;
    let (first_value, second_value) = (ShortText::from_u64(first_value), ShortText::from_u64(second_value));
    Some(t!("consequence-conflicting-decisions", first, first_value, second, second_value, slot))
}

fn leaders_in_one_term(words: &Words, sim: &dyn Simulation) -> Option<String> {
    let term_of = |node: ProcessId| sim.node(node).term();
    let mut leaders: Vec<ProcessId> = sim.facts().running_leaders().nodes().collect();
    let term = term_of(find_pair(&leaders, |a, b| term_of(a) == term_of(b))?.0)?;
    leaders.retain(|&node| term_of(node) == Some(term));
    Some(t!("consequence-leaders-in-one-term", nodes = format_nodes(&leaders), term_word = words.term_word(), term))
}

fn wrong_leader(sim: &dyn Simulation) -> Option<String> {
    reported_violation(sim)
        .filter(|(status, _)| ["highest_wins", "highest_live_wins"].contains(&status.invariant.id))?;
    let leader = sim.facts().running_leaders().nodes().next()?;
    let highest = sim.nodes().filter(|node| node.is_up()).last()?.id();
    (highest != leader).then(|| t!("consequence-wrong-leader", leader, node = highest))
}

//! Converts an observed run to a simulated one with the same members and faults, which the user can continue.

use super::inferred_faults::FaultSchedule;
use super::observed_run::{ObservedKind, ObservedRun};
use super::scene::{MAX_DRAWN_MEMBERS, process_id};
use crate::parse::{DurableState, SimulationProfile};
use conclave_engine::playback::{Recording, UserAction};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::{InitialState, Scenario};
use conclave_engine::sim::{
    DataValue, Fault, MILLISECOND, MINUTE, Micros, ProcessId, SECOND, Target, Value, field_by_id,
};

/// Simulated time allowed for the first leader to be elected before the faults from the logs are injected.
pub const WARM_UP: Micros = 4 * SECOND;

impl ObservedRun {
    /// The algorithm that simulates this system, if any.
    pub fn algorithm(&self) -> Option<Algorithm> {
        Algorithm::by_id(self.simulation_profile()?.algorithm_id)
    }

    pub(super) fn simulation_profile(&self) -> Option<SimulationProfile> {
        self.known_system()?.simulation
    }

    /// Recreates the observed run as a simulation, and returns it with a time just before its first fault. In the web
    /// app, the algorithm's code must already be loaded.
    pub fn to_recording(&self) -> Option<(Recording, Micros)> {
        let nodes = self.members.len().min(MAX_DRAWN_MEMBERS);
        let (mut recording, schedule) = self.warm_up_recording(nodes as u8)?;
        let processes: Vec<ProcessId> = (0..nodes).map(process_id).collect();
        let actions =
            schedule.faults.iter().map(|inferred| action_at(WARM_UP + inferred.at, inferred.to_fault(&processes)));
        recording.actions.extend(actions);
        Some((recording, WARM_UP - SECOND / 2))
    }

    /// A recording in which `nodes` nodes reach the observed initial state, and the faults to inject afterward.
    pub(super) fn warm_up_recording(&self, nodes: u8) -> Option<(Recording, FaultSchedule)> {
        let profile = self.simulation_profile()?;
        let member_count = self.members.len().min(usize::from(nodes));
        let mut wins = self.events.iter().filter(|event| matches!(event.kind, ObservedKind::BecameLeader { .. }));
        let first = wins.find(|event| event.node < member_count)?;
        let mut scenario = Scenario::new(self.algorithm()?);
        (scenario.preset, scenario.nodes) = (profile.preset, nodes);
        for (name, value) in profile.overrides {
            update_setting(&mut scenario, name, |_| *value);
        }
        if let Some(timeout) = self.timeout {
            scale_timeouts(&mut scenario, &profile, (timeout, profile.timeout));
        }
        if let (Some(name), Some(enabled)) = (profile.pre_vote_setting, self.uses_pre_vote()) {
            update_setting(&mut scenario, name, |_| Value::Bool(enabled));
        }
        // The first leader starts an election immediately, so it wins the observed term.
        let previous_term = first.term.unwrap_or(1).saturating_sub(1);
        let nodes = 0..usize::from(nodes);
        let initial = |node: usize| {
            let field = initial_field(profile.durable_state, previous_term, node == first.node)?;
            Some(InitialState { disk: vec![field], ..InitialState::new(process_id(node)) })
        };
        scenario.initial = nodes.clone().filter_map(initial).collect();
        let mut actions = vec![action_at(MILLISECOND, Fault::TimeoutNow(Target::Process(process_id(first.node))))];
        // Without durable state, the first node to start becomes leader.
        if matches!(profile.durable_state, DurableState::Nothing) {
            for other in nodes.filter(|&node| node != first.node) {
                scenario.initial.push(InitialState { down: true, ..InitialState::new(process_id(other)) });
                actions.push(action_at(SECOND, Fault::Restart(Target::Process(process_id(other)))));
            }
        }
        Some((Recording { scenario, actions }, self.inferred_faults(member_count, first.at)))
    }

    /// Whether the members use pre-vote, or `None` if the logs show no election.
    pub(super) fn uses_pre_vote(&self) -> Option<bool> {
        let pre_votes = self.events.iter().filter_map(|event| match event.kind {
            ObservedKind::BecameCandidate { pre_vote } => Some(pre_vote),
            _ => None,
        });
        pre_votes.max()
    }
}

fn action_at(at: Micros, fault: Fault) -> UserAction {
    UserAction { at, after_steps: 0, fault }
}

/// The name and value of the on-disk field (term or last zxid) that starts a simulated node at `previous_term`.
fn initial_field(state: DurableState, previous_term: u64, is_next_leader: bool) -> Option<(String, DataValue)> {
    match state {
        DurableState::Term(name) if previous_term > 0 => Some((name.into(), DataValue::Number(previous_term))),
        DurableState::History(name) => {
            let zxid = [previous_term.max(1), if is_next_leader { 2 } else { 1 }].map(DataValue::Number);
            Some((name.into(), DataValue::List(zxid.into())))
        }
        _ => None,
    }
}

/// Applies `change` to the setting that scenario files call `name`. Ignores unknown names and invalid values.
pub(super) fn update_setting(scenario: &mut Scenario, name: &str, change: impl Fn(Value) -> Value) {
    let Some(field) = field_by_id(scenario.algorithm.fields(), name) else { return };
    let value = scenario.setting(field.key).map(change);
    let Some(value) = value.filter(|&value| field.accepts_input(value)) else { return };
    scenario.settings.retain(|(key, _)| *key != field.key);
    scenario.settings.push((field.key, value));
}

/// Scales all timeout settings by `numerator / denominator`. Does nothing if `numerator` exceeds 10 minutes.
pub(super) fn scale_timeouts(
    scenario: &mut Scenario,
    profile: &SimulationProfile,
    (numerator, denominator): (Micros, Micros),
) {
    let scale = |time: Micros| (u128::from(time) * u128::from(numerator) / u128::from(denominator.max(1))) as Micros;
    if numerator > 10 * MINUTE {
        return;
    }
    for name in profile.timeout_settings {
        update_setting(scenario, name, |value| match value {
            Value::Duration(duration) => Value::Duration(scale(duration)),
            Value::Range(low, high) => Value::Range(scale(low), scale(high)),
            other => other,
        });
    }
}

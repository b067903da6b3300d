//! A recording fully determines a run: it holds the scenario and the user's timestamped actions.

use crate::scenarios::{Scenario, ScenarioError};
use crate::sim::{
    DISABLED_RULES_KEY, Fault, Micros, SettingScope, Settings, ValidationError, Value, disabled_rule_ids,
};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UserAction {
    pub at: Micros,
    /// Number of simulation steps at time `at` that precede this action, which orders it among simultaneous events. See
    /// `sim.steps_this_instant()`.
    pub after_steps: u32,
    pub fault: Fault,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Recording {
    pub scenario: Scenario,
    /// User actions in execution order.
    pub actions: Vec<UserAction>,
}

impl Recording {
    /// A recording without user actions.
    pub fn new(scenario: Scenario) -> Recording {
        Recording { scenario, actions: Vec::new() }
    }

    /// The scenario's `until`, unless the user has continued the story by acting after that time.
    pub fn story_end(&self) -> Option<Micros> {
        self.scenario.until.filter(|&until| self.actions.iter().all(|action| action.at < until))
    }

    /// The scenario with the user's setting changes applied, and without its script, texts and figure.
    pub fn tuned_scenario(&self) -> Scenario {
        let mut scenario =
            Scenario { title: String::new(), description: String::new(), script: Vec::new(), ..self.scenario.clone() };
        scenario.clear_figure();
        for action in &self.actions {
            match action.fault {
                Fault::ChangeSetting(SettingScope::Protocol, DISABLED_RULES_KEY, Value::Count(mask)) => {
                    scenario.set_disabled_rules(mask)
                }
                Fault::ChangeSetting(SettingScope::Protocol, key, value) => {
                    scenario.settings.retain(|&(existing, _)| existing != key);
                    scenario.settings.push((key, value));
                }
                Fault::ChangeSetting(SettingScope::Network, key, value) => scenario.network.set(key, value),
                Fault::ChangeSetting(SettingScope::Pauses, key, value) => scenario.pauses.set(key, value),
                Fault::ChangeSetting(SettingScope::Workload, key, value) => scenario.workload.set(key, value),
                Fault::ChangeSetting(SettingScope::Store, key, value) => scenario.store.set(key, value),
                _ => {}
            }
        }
        scenario
    }

    /// Enables all rules for the whole run. Clears the texts and the figure, which describe the original run.
    #[must_use]
    pub fn with_all_rules(mut self) -> Recording {
        self.scenario.set_disabled_rules(0);
        (self.scenario.title, self.scenario.description) = (String::new(), String::new());
        self.scenario.clear_figure();
        self.actions.retain(|action| !matches!(action.fault, Fault::ChangeSetting(_, DISABLED_RULES_KEY, _)));
        self
    }

    /// IDs of the rules that are disabled at any point in the run.
    pub fn disabled_rules(&self) -> Vec<&'static str> {
        disabled_rule_ids(self.scenario.algorithm.switches(), self.disabled_rule_mask(&mut self.faults())).collect()
    }

    /// Checks that the loaded protocol supports the recording.
    ///
    /// # Errors
    /// Fails if the recording disables unknown rules, uses unsupported membership changes, targets a region that
    /// doesn't exist or needs code that the web app hasn't loaded yet.
    pub fn validate(&self) -> Result<(), ScenarioError> {
        let algorithm = self.scenario.algorithm;
        let faults = || self.faults().chain(self.scenario.button_actions());
        if !algorithm.supports_membership_changes() && faults().any(Fault::changes_members) {
            return Err(ScenarioError::new("script", ValidationError::ScriptChangesMembership));
        }
        if !faults().all(|fault| self.scenario.has_regions_of(fault)) {
            return Err(ScenarioError::new("script", ValidationError::NoSuchRegion));
        }
        algorithm.check_disabled_rules(self.disabled_rule_mask(&mut faults()))
    }

    /// The faults in the scenario's script, followed by the faults that the user injected.
    fn faults(&self) -> impl Iterator<Item = &Fault> {
        let script = self.scenario.script.iter().map(|entry| &entry.action);
        script.chain(self.actions.iter().map(|action| &action.fault))
    }

    /// The rules that are disabled from the start or by one of `faults`.
    fn disabled_rule_mask(&self, faults: &mut dyn Iterator<Item = &Fault>) -> u64 {
        let masks = faults.filter_map(|action| match *action {
            Fault::ChangeSetting(_, DISABLED_RULES_KEY, Value::Count(mask)) => Some(mask),
            _ => None,
        });
        masks.fold(self.scenario.disabled_rule_mask(), |combined, mask| combined | mask)
    }
}

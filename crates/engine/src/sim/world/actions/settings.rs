//! Changes settings during a run.

use super::ActionResult;
use super::refusals::{ALREADY_SET, BAD_VALUE, FIXED_SETTING, UNUSED_SETTING, require};
use crate::sim::journal::{ConfigKey, Effect};
use crate::sim::protocol::{Protocol, ProtocolSettings};
use crate::sim::world::World;
use crate::sim::{
    AdminCommand, DISABLED_RULES_KEY, Micros, NetworkConfig, PauseConfig, SettingScope, Settings, Status, StoreConfig,
    Target, Value, WorkloadConfig,
};

impl<P: Protocol> World<P> {
    pub(super) fn change_setting(&mut self, scope: SettingScope, key: u8, value: Value) -> ActionResult {
        let fields = match scope {
            SettingScope::Protocol | SettingScope::Node(_) => P::Settings::FIELDS,
            SettingScope::Network => NetworkConfig::FIELDS,
            SettingScope::Pauses => PauseConfig::FIELDS,
            SettingScope::Workload => WorkloadConfig::FIELDS,
            SettingScope::Store => StoreConfig::FIELDS,
        };
        let field = fields.iter().find(|field| field.key == key);
        let is_rule_mask = key == DISABLED_RULES_KEY && matches!(scope, SettingScope::Protocol | SettingScope::Node(_));
        if !is_rule_mask && field.is_none_or(|field| !field.kind.accepts(value))
            || is_rule_mask && !P::Settings::is_valid_rule_mask(value)
        {
            return Err(BAD_VALUE);
        }
        match scope {
            SettingScope::Network => {
                self.kernel.network.config.set(key, value);
                self.kernel.journal_config_change(ConfigKey::Network(key));
            }
            SettingScope::Pauses => {
                self.kernel.pauses.set(key, value);
                self.schedule_pauses();
            }
            SettingScope::Workload => {
                let mut workload = self.kernel.workload;
                workload.set(key, value);
                if !self.kernel.workload.can_become(&workload) || self.kernel.app.is_some() {
                    return Err(FIXED_SETTING);
                }
                self.kernel.workload = workload;
                self.kernel.change_job();
            }
            SettingScope::Store => self.change_store_setting(key, value),
            SettingScope::Protocol => {
                require(!is_rule_mask || self.settings.iter().any(|it| it.value(key) != value), ALREADY_SET)?;
                for slot in 0..self.settings.len() {
                    self.change_process_setting(slot, key, value, P::Settings::set);
                }
                self.choose_token_source(&self.settings[0].clone());
            }
            SettingScope::Node(process) => {
                let slot = self.process_slot(Target::Process(process))?;
                require(field.is_none_or(|field| P::Settings::is_read_by(field.id, process)), UNUSED_SETTING)?;
                self.change_process_setting(slot, key, value, P::Settings::set_for_node);
            }
        }
        Ok(())
    }

    fn change_process_setting(&mut self, slot: usize, key: u8, value: Value, set: fn(&mut P::Settings, u8, Value)) {
        let previous = self.settings[slot].value(key);
        if let (Value::Duration(old) | Value::Range(old, _), Value::Duration(new) | Value::Range(new, _)) =
            (previous, value)
            && old != new
        {
            let process = self.kernel.topology.process_at(slot);
            let action = self.kernel.current_action();
            self.kernel.set_impaired((process, process), Effect::Retimed(key), false);
            self.kernel.impair((process, process), Effect::Retimed(key), action, old.abs_diff(new), Micros::MAX);
        }
        set(&mut self.settings[slot], key, value);
        self.record_disabled_rules(slot);
        if self.kernel.now == 0 && value.is_time() {
            // A script's value has been in force since before the process started, unlike a user's.
            if self.settings[slot].value(key) == previous {
                return;
            }
            let timeouts = P::failover_rules(&self.settings[slot]).timeout_settings;
            if P::Settings::FIELDS.iter().any(|field| field.key == key && timeouts.contains(&field.id)) {
                self.dispatch(slot, P::on_first_timeout_changed);
            }
        }
        if self.kernel.statuses[slot] == Status::Up {
            self.dispatch(slot, |instance, fx| instance.on_admin_command(AdminCommand::SettingsChanged, fx));
            self.after_event(slot);
        }
    }
}

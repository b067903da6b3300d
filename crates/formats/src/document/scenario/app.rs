//! Reads and writes a scenario's `app`: `true`, the name of a preset, or settings that may start from one.

use super::writer::settings_changed_from;
use crate::document::did_you_mean::unknown_name_message;
use crate::document::error::{ErrorList, Located};
use crate::document::fields::expect_str;
use crate::document::setting_values::parse_setting_group;
use crate::syntax::parser::{Json, Member, Value};
use conclave_engine::scenarios::{Scenario, normalize_name};
use conclave_engine::sim::{self, AppConfig, Routing, Settings, field_by_id};
use conclave_text::t;

/// Call this after the algorithm's settings have been parsed.
pub(super) fn parse_app(input: &Located<'_>, scenario: &mut Scenario, errors: &mut ErrorList) {
    scenario.app = match input.json.value {
        Value::Bool(has_app) => has_app.then(|| default_app(scenario)),
        Value::String(_) => parse_preset(input, errors),
        _ => {
            let preset = input.child("preset").and_then(|name| parse_preset(&name, errors));
            let mut app = preset.unwrap_or_else(|| default_app(scenario));
            parse_setting_group(&mut app, input, &["preset"], errors);
            if preset.is_none() && input.child("retries").is_none() {
                app.limit_retries();
            }
            // Kafka refuses this too, whereas its default gives way to `acks=1` (ProducerConfig.java).
            if let Some(idempotence) = input.child("idempotence")
                && app.is_idempotent
                && has_acks_1(scenario)
            {
                errors.report::<()>(&idempotence, t!("error-idempotence-needs-acks"));
            }
            Some(app)
        }
    };
}

/// Kafka's app is its own producer.
fn default_app(scenario: &Scenario) -> AppConfig {
    if scenario.app_routing() == Some(Routing::Metadata) { AppConfig::kafka_producer() } else { AppConfig::default() }
}

fn parse_preset(input: &Located<'_>, errors: &mut ErrorList) -> Option<AppConfig> {
    let name = expect_str(input, errors)?;
    match AppConfig::PRESETS.iter().find(|(known, _)| normalize_name(known) == normalize_name(name)) {
        Some((_, preset)) => Some(preset()),
        None => {
            let known = AppConfig::PRESETS.iter().map(|&(known, _)| known);
            errors.report(input, unknown_name_message(t!("error-kind-preset"), name, known))
        }
    }
}

fn has_acks_1(scenario: &Scenario) -> bool {
    let field = field_by_id(scenario.algorithm.fields(), "acks_all");
    field.and_then(|field| scenario.setting(field.key)) == Some(sim::Value::Bool(false))
}

pub(super) fn app_to_json(app: AppConfig, scenario: &Scenario) -> Json {
    if app == default_app(scenario) {
        return true.into();
    }
    let (name, preset) = AppConfig::PRESETS[usize::from(app.is_idempotent)];
    let changes = settings_changed_from(&preset(), &app).collect::<Vec<_>>();
    if default_app(scenario) == AppConfig::default() {
        return changes.into();
    }
    [vec![Member::new("preset", name)], changes].concat().into()
}

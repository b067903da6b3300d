//! Parses and writes a network link: its endpoints, latency and packet loss.

use super::targets::expect_target;
use crate::document::fields::expect_optional_bool;
use crate::document::setting_values::{self, range_to_json};
use crate::document::{ErrorList, Located, probability_to_string};
use crate::syntax::parser::Member;
use conclave_engine::sim::{FieldKind, LinkConfig, NetworkConfig, Settings, Target, Topology, Value};
use conclave_text::t;

/// The two ends of a network link in a scenario file, as (source, destination, whether both directions are meant).
pub type Endpoints = (Target, Target, bool);

pub const ENDPOINT_FIELDS: &[&str] = &["from", "to", "one_way"];
pub const LINK_CONFIG_FIELDS: &[&str] = &["latency", "loss"];

/// Parses a network link's endpoints and direction, such as `{ "from": 1, "to": 3, "one_way": true }`.
pub fn parse_endpoints(input: &Located<'_>, topology: Topology, errors: &mut ErrorList) -> Option<Endpoints> {
    let mut endpoint = |name: &str| match input.child(name) {
        Some(endpoint) => expect_target(&endpoint, topology, errors),
        None => errors.report(input, t!("error-link-missing-field", field = name)),
    };
    let (from, to) = (endpoint("from"), endpoint("to"));
    let one_way = expect_optional_bool(input, "one_way", errors);
    let (from, to) = (from?, to?);
    if from == to && matches!(from, Target::Process(_)) {
        return errors.report(input, t!("error-link-same-ends"));
    }
    Some((from, to, !one_way?))
}

/// Parses a network link's optional `latency` and `loss` overrides. `None` if either is invalid.
pub fn parse_link_config(input: &Located<'_>, errors: &mut ErrorList) -> Option<LinkConfig> {
    let mut config = LinkConfig::default();
    let mut is_valid = true;
    for field in NetworkConfig::FIELDS {
        let Some(value) = input.child(field.id) else { continue };
        match setting_values::expect_setting_value(field.kind, &value, errors) {
            Some(Value::Range(low, high)) if field.id == "latency" => config.latency = Some((low, high)),
            Some(Value::Probability(loss)) if field.kind == FieldKind::Probability => config.loss = Some(loss),
            _ => is_valid = false,
        }
    }
    is_valid.then_some(config)
}

pub fn endpoints_to_json((from, to, bidirectional): Endpoints) -> Vec<Member> {
    let mut members = vec![Member::new("from", from), Member::new("to", to)];
    members.extend((!bidirectional).then(|| Member::new("one_way", true)));
    members
}

pub fn link_config_to_json(config: LinkConfig) -> Vec<Member> {
    let latency = config.latency.map(|latency| Member::new("latency", range_to_json(latency)));
    let loss = config.loss.map(|loss| Member::new("loss", probability_to_string(loss)));
    latency.into_iter().chain(loss).collect()
}

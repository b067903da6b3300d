//! Parses and writes a network link: its endpoints, latency and packet loss.

use super::action_parser::ActionContext;
use super::targets::{expect_target_or_region, processes_of, target_to_json};
use crate::document::fields::{expect_fields, expect_optional_bool};
use crate::document::setting_values::{self, range_to_json};
use crate::document::{ErrorList, Located, expect_list, probability_to_string};
use crate::syntax::parser::Member;
use conclave_engine::sim::{
    ClusterLabels, FieldKind, LinkConfig, NetworkConfig, ProcessId, Settings, Target, Value, links_between,
};
use conclave_text::t;

/// The two ends of a network link in a scenario file, as (source, destination, whether both directions are meant).
pub type Endpoints = (Target, Target, bool);

/// A directed link with its own latency or packet loss.
type Link = (ProcessId, ProcessId, LinkConfig);

pub const ENDPOINT_FIELDS: &[&str] = &["from", "to", "one_way"];
pub const LINK_CONFIG_FIELDS: &[&str] = &["latency", "loss"];

/// The most directed links that the entries for regions may expand to.
const MAX_LINKS: usize = 10_000;

/// Parses the links that start with their own latency or packet loss. An entry for a region stands for all its links.
pub fn parse_links(input: &Located<'_>, context: ActionContext<'_>, errors: &mut ErrorList) -> Vec<Link> {
    let mut links = Vec::new();
    for input in expect_list(input, errors).unwrap_or_default() {
        if !expect_fields(&input, &[ENDPOINT_FIELDS, LINK_CONFIG_FIELDS].concat(), errors) {
            continue;
        }
        let endpoints = parse_endpoints(&input, context, errors);
        let (Some(endpoints), Some(config)) = (endpoints, parse_link_config(&input, errors)) else { continue };
        let Some(expanded) = expand(endpoints, config) else {
            errors.report::<()>(&input, t!("error-role-before-start"));
            continue;
        };
        links.extend(expanded);
        if links.len() > MAX_LINKS && !context.labels.regions.is_empty() {
            errors.report::<()>(&input, t!("error-too-many-links", limit = MAX_LINKS));
            break;
        }
    }
    links
}

/// The directed links that one entry stands for. `None` if an end is a role.
fn expand((from, to, both): Endpoints, config: LinkConfig) -> Option<Vec<Link>> {
    let links = links_between(&processes_of(from)?, &processes_of(to)?, both);
    Some(links.into_iter().map(|(from, to)| (from, to, config)).collect())
}

/// The entries of the `links` field. A series of links that an entry for two regions expands to becomes that entry.
pub fn links_to_json(mut links: &[Link], labels: &ClusterLabels) -> Vec<Vec<Member>> {
    let mut entries = Vec::new();
    while let Some(&(from, to, config)) = links.first() {
        let region_of = |process| {
            labels.regions.iter().map(|region| Target::Region(region.nodes)).find(|region| region.is_region_of(process))
        };
        let regions = region_of(from).zip(region_of(to));
        let mut candidates = regions.into_iter().flat_map(|(from, to)| [(from, to, true), (from, to, false)]);
        let merged = candidates.find_map(|endpoints| {
            let expanded = expand(endpoints, config).filter(|expanded| !expanded.is_empty())?;
            links.starts_with(&expanded).then_some((endpoints, expanded.len()))
        });
        let (endpoints, count) = merged.unwrap_or(((Target::Process(from), Target::Process(to), false), 1));
        entries.push([endpoints_to_json(endpoints, labels), link_config_to_json(config)].concat());
        links = &links[count..];
    }
    entries
}

/// Parses a network link's endpoints and direction, such as `{ "from": 1, "to": 3, "one_way": true }`.
pub fn parse_endpoints(input: &Located<'_>, context: ActionContext<'_>, errors: &mut ErrorList) -> Option<Endpoints> {
    let mut endpoint = |name: &str| match input.child(name) {
        Some(endpoint) => expect_target_or_region(&endpoint, context, errors),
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
        match setting_values::expect_setting_value(field, &value, errors) {
            Some(Value::Range(low, high)) if field.id == "latency" => config.latency = Some((low, high)),
            Some(Value::Probability(loss)) if field.kind == FieldKind::Probability => config.loss = Some(loss),
            _ => is_valid = false,
        }
    }
    is_valid.then_some(config)
}

pub fn endpoints_to_json((from, to, bidirectional): Endpoints, labels: &ClusterLabels) -> Vec<Member> {
    let mut members =
        vec![Member::new("from", target_to_json(from, labels)), Member::new("to", target_to_json(to, labels))];
    members.extend((!bidirectional).then(|| Member::new("one_way", true)));
    members
}

pub fn link_config_to_json(config: LinkConfig) -> Vec<Member> {
    let latency = config.latency.map(|latency| Member::new("latency", range_to_json(latency)));
    let loss = config.loss.map(|loss| Member::new("loss", probability_to_string(loss)));
    latency.into_iter().chain(loss).collect()
}

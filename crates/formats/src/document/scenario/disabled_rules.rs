//! Parses and writes the list of disabled rules, by name or rule id: `"without": ["no_log_check", "R-5"]`.

use crate::document::{ErrorList, Located, aliases, expect_list, expect_str, unknown_name_message};
use crate::syntax::parser::{Json, Value};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::normalize_name;
use conclave_engine::sim::{DisableableRule, disabled_rule_ids};
use conclave_text::t;

pub const DISABLED_RULES_FIELD: &str = "without";

/// Parses one rule name or a list of them into a bitmask over `Algorithm::switches`, the rules that can be disabled.
pub fn parse_disabled_rules(input: &Located<'_>, algorithm: Algorithm, errors: &mut ErrorList) -> Option<u64> {
    if algorithm.switches().is_empty() {
        return errors.report(input, t!("error-rules-cannot-be-disabled"));
    }
    let names = match &input.json.value {
        Value::String(_) => vec![input.clone()],
        _ => expect_list(input, errors)?,
    };
    let masks: Vec<Option<u64>> = names.iter().map(|name| expect_rule_mask(name, algorithm, errors)).collect();
    masks.into_iter().try_fold(0, |all, bits| Some(all | bits?))
}

fn expect_rule_mask(input: &Located<'_>, algorithm: Algorithm, errors: &mut ErrorList) -> Option<u64> {
    let name = expect_str(input, errors)?;
    find_rule_mask(name, algorithm).or_else(|| errors.report(input, unknown_rule_message(name, algorithm)))
}

/// The bitmask over `Algorithm::switches` that disables `name`: one bit for a switch id, or the bits of all switches
/// for a rule id such as `R-5`.
pub fn find_rule_mask(name: &str, algorithm: Algorithm) -> Option<u64> {
    let normalized = normalize_name(name);
    let is_match = |switch: &DisableableRule| {
        aliases::means_loosely(name, switch.id) || normalize_name(&switch.rule.to_string()) == normalized
    };
    let switches = algorithm.switches().iter().enumerate();
    let bits = switches.filter(|(_, switch)| is_match(switch)).fold(0, |all, (index, _)| all | 1 << index);
    (bits != 0).then_some(bits)
}

pub fn unknown_rule_message(name: &str, algorithm: Algorithm) -> String {
    let known = algorithm.switches().iter().map(|switch| aliases::standard(switch.id));
    match Algorithm::all().find(|&other| other != algorithm && find_rule_mask(name, other).is_some()) {
        Some(other) => t!("error-rule-of-other-algorithm", name, algorithm = super::standard_name(other)),
        None => unknown_name_message(t!("error-kind-rule"), name, known),
    }
}

pub fn disabled_rules_to_json(bits: u64, algorithm: Algorithm) -> Json {
    Json::list(disabled_rule_ids(algorithm.switches(), bits).map(aliases::standard))
}

//! Self-describing settings, shared by scenario files, links, sliders and `Fault::ChangeSetting`.

use crate::sim::{Micros, Rule};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Value {
    Bool(bool),
    Duration(Micros),
    /// A setting value for a random duration, drawn uniformly between the inclusive bounds (min, max).
    Range(Micros, Micros),
    Count(u64),
    /// A probability in parts per million.
    Probability(u32),
    /// The selected option of a multiple-choice setting, as an index into its `FieldKind::Choice` list.
    Choice(u8),
}

impl Value {
    /// Whether this is a duration, or a range of durations.
    pub(crate) fn is_time(self) -> bool {
        matches!(self, Value::Duration(_) | Value::Range(..))
    }
}

impl Value {
    /// The value of a key that a group of settings doesn't have. As a mask of disabled rules, it is empty.
    pub const UNSET: Value = Value::Count(0);
}

/// A setting's type and valid range.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FieldKind {
    Bool,
    Duration { low: Micros, high: Micros },
    Range { low: Micros, high: Micros },
    Count { low: u64, high: u64 },
    Probability,
    Choice(&'static [&'static str]),
}

impl FieldKind {
    /// Whether a value has this type and is within bounds. A range must not be empty.
    pub fn accepts(self, value: Value) -> bool {
        match (self, value) {
            (FieldKind::Bool, Value::Bool(_)) => true,
            (FieldKind::Duration { low, high }, Value::Duration(duration)) => (low..=high).contains(&duration),
            (FieldKind::Range { low, high }, Value::Range(from, to)) => low <= from && from <= to && to <= high,
            (FieldKind::Count { low, high }, Value::Count(count)) => (low..=high).contains(&count),
            (FieldKind::Probability, Value::Probability(probability)) => probability <= 1_000_000,
            (FieldKind::Choice(choices), Value::Choice(choice)) => usize::from(choice) < choices.len(),
            _ => false,
        }
    }
}

/// Describes one configurable setting: its numeric key, name, type and valid range.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Field {
    /// The setting's stable number, used in shareable URLs. Never reuse a number.
    pub key: u8,
    /// The setting's stable name, used in scenario files and in translation catalog keys.
    pub id: &'static str,
    pub kind: FieldKind,
    /// For a duration that 0 turns off, the shortest other value that a file or form may give. Shorter ones flood the
    /// run with events. Links are checked only against `kind`, because released ones may hold such a value.
    pub min_nonzero: Micros,
}

impl Field {
    /// Whether a file or form may give this value.
    pub fn accepts_input(&self, value: Value) -> bool {
        let is_too_short = matches!(value, Value::Duration(duration) if (1..self.min_nonzero).contains(&duration));
        self.kind.accepts(value) && !is_too_short
    }

    /// Returns `fields`. In a constant, it fails to compile if a key is used twice or is `DISABLED_RULES_KEY`.
    pub const fn with_unique_keys(fields: &'static [Field]) -> &'static [Field] {
        let mut is_used = [false; 256];
        is_used[DISABLED_RULES_KEY as usize] = true;
        let mut index = 0;
        while index < fields.len() {
            let key = fields[index].key as usize;
            assert!(!is_used[key], "two settings have the same key");
            is_used[key] = true;
            index += 1;
        }
        fields
    }
}

/// The setting key for the disabled rules. Its value has one bit per entry of `Settings::SWITCHES`.
pub const DISABLED_RULES_KEY: u8 = 255;

/// A protocol rule that can be disabled to show why it is needed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DisableableRule {
    /// Stable ID that names the behavior without the rule. Used in scenario files and catalog keys.
    pub id: &'static str,
    pub rule: Rule,
    pub relevance: Relevance,
}

impl DisableableRule {
    /// Creates a rule whose removal can affect any run, regardless of settings or membership changes.
    pub const fn new(id: &'static str, rule: Rule) -> DisableableRule {
        DisableableRule { id, rule, relevance: Relevance::Always }
    }
}

/// The conditions under which disabling a rule can affect a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Relevance {
    Always,
    WithMembershipChanges,
    /// Disabling the rule matters only if the setting with this key has this value or a similar one.
    WithSetting(u8, Value),
}

/// A group of settings that can be read and written by numeric key. `settings_table!` generates `FIELDS`, `value` and
/// `set`.
pub trait Settings: Clone + PartialEq + Eq + std::fmt::Debug + Default + 'static {
    /// The rules that can be disabled. Shareable URLs refer to them by index.
    const SWITCHES: &'static [DisableableRule] = &[];
    const FIELDS: &'static [Field];
    /// Ready-made configurations, as (name, constructor) pairs. The first is the default.
    const PRESETS: &'static [(&'static str, fn() -> Self)];

    /// The value of a setting, or `Value::UNSET` for an unknown key.
    fn value(&self, key: u8) -> Value;
    /// Sets a value that has already been validated against its `FieldKind`. Unknown keys are ignored.
    fn set(&mut self, key: u8, value: Value);

    /// Whether `value` is a bitmask that refers only to entries of `SWITCHES`.
    fn is_valid_rule_mask(value: Value) -> bool {
        matches!(value, Value::Count(bits) if bits >> Self::SWITCHES.len() == 0)
    }

    /// Overrides a setting for a single node.
    fn set_for_node(&mut self, key: u8, value: Value) {
        self.set(key, value);
    }
}

/// The IDs of the disabled protocol rules: each `switches[i]` for which bit `i` of `bits` is set.
pub fn disabled_rule_ids(switches: &'static [DisableableRule], bits: u64) -> impl Iterator<Item = &'static str> {
    switches.iter().enumerate().filter(move |(index, _)| bits >> index & 1 == 1).map(|(_, switch)| switch.id)
}

pub fn field_by_id(fields: &'static [Field], id: &str) -> Option<&'static Field> {
    fields.iter().find(|field| field.id == id)
}

//! Hints for names that are valid elsewhere: in a real system's config, at another level or in another algorithm.

use super::synonyms;
use crate::document::scenario::{algorithm_by_name, standard_name};
use crate::document::{aliases, setting_scopes};
use conclave_engine::protocols::{
    SETTING_ALIASES, SETTING_PREFIXES, SYSTEMS, SYSTEMS_WITHOUT_PRESET, UNSUPPORTED_SYSTEMS,
};
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::SettingScope;
use conclave_text::t;

/// Keeps only letters and digits, in lowercase: `--Heartbeat-Interval` becomes `heartbeatinterval`.
pub fn to_lookup_key(name: &str) -> String {
    name.chars().filter(|c| c.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// The forms to look a setting name up by: normalized, and without a unit, system or group prefix, `min` or `max`.
fn name_variants(name: &str) -> Vec<String> {
    const UNITS: [&str; 7] = ["milliseconds", "millis", "seconds", "secs", "ticks", "ms", "s"];
    let mut variants = vec![to_lookup_key(name)];
    // Try the last segment of `raftstore.raft-base-tick-interval`, unless it is a single word, which is too ambiguous.
    let last = name.rsplit_once('.').map(|(_, last)| last);
    variants.extend(last.filter(|last| last.contains(|c: char| !c.is_lowercase())).map(to_lookup_key));
    let mut add_stripped = |affixes: &[&str], strip: fn(&str, &str) -> Option<String>| {
        let stripped: Vec<String> =
            variants.iter().filter_map(|name| affixes.iter().find_map(|affix| strip(name, affix))).collect();
        variants.extend(stripped.into_iter().filter(|name| !name.is_empty()));
    };
    add_stripped(&UNITS, |name, unit| name.strip_suffix(unit).map(str::to_owned));
    add_stripped(SETTING_PREFIXES, |name, owner| name.strip_prefix(owner).map(str::to_owned));
    add_stripped(&["min", "max"], |name, affix| {
        name.strip_prefix(affix).or(name.strip_suffix(affix)).map(str::to_owned)
    });
    variants
}

/// Suggests a fix for the unknown top-level field `name` in a scenario file, for use in an error message.
pub fn top_level_field_hint(name: &str, algorithm: Option<Algorithm>) -> Option<String> {
    match to_lookup_key(name).as_str() {
        "preset" => return Some(t!("error-field-renamed", name, field = "settings.preset")),
        "caption" | "captions" => return Some(t!("error-caption-misplaced").into()),
        field @ ("show" | "button") => return Some(t!("error-field-renamed", name, field = format!("figure.{field}"))),
        "duration" | "length" | "runtime" => return Some(t!("error-run-length").into()),
        _ => {}
    }
    if let Some(named) = Algorithm::by_id(&name.to_ascii_lowercase()) {
        return Some(t!("error-algorithm-as-field", algorithm = standard_name(named)));
    }
    let in_settings = || find_hint(name, algorithm.or_else(|| algorithm_with_setting(name))?, "settings.");
    synonyms::suggest_top_level_field(name).map(|field| t!("error-field-renamed", name, field)).or_else(in_settings)
}

/// Whether `name` matches a setting of any algorithm, by its id or by its name in a real system.
pub fn is_known_setting(name: &str) -> bool {
    algorithm_with_setting(name).is_some()
}

/// Suggests a fix for the unknown field `name` under a scenario's `settings`, for use in an error message.
pub fn setting_hint(name: &str, algorithm: Algorithm) -> Option<String> {
    find_hint(name, algorithm, "")
}

fn find_hint(name: &str, algorithm: Algorithm, settings_prefix: &str) -> Option<String> {
    let spellings = name_variants(name);
    if let Some(setting) = find_setting(&spellings, algorithm) {
        return Some(t!("error-field-renamed", name, field = format!("{settings_prefix}{setting}")));
    }
    if is_raft_multiplier(&spellings) {
        return Some(t!("error-raft-multiplier", name));
    }
    let top_level = synonyms::suggest_top_level_field(name);
    if let Some(field) = top_level.filter(|field| settings_prefix.is_empty() && *field == "nodes") {
        return Some(t!("error-field-outside-settings", name, field));
    }
    for (scope, prefix, fields) in setting_scopes(algorithm) {
        if scope != SettingScope::Protocol
            && let Some(field) = fields.iter().find(|field| spellings.contains(&to_lookup_key(field.id)))
        {
            let field = aliases::standard_path(&format!("{prefix}{}", field.id));
            return Some(t!("error-field-renamed", name, field));
        }
    }
    let others = Algorithm::all().filter(|&other| other != algorithm);
    let mut known = others.filter_map(|other| Some((other, find_setting(&spellings, other)?)));
    known
        .next()
        .map(|(other, setting)| t!("error-setting-of-other-algorithm", name, setting, algorithm = standard_name(other)))
}

/// Whether a name is Consul's and Nomad's `raft_multiplier` or Vault's `performance_multiplier`.
fn is_raft_multiplier(spellings: &[String]) -> bool {
    spellings.iter().any(|spelling| ["raftmultiplier", "performancemultiplier"].contains(&spelling.as_str()))
}

fn find_setting(spellings: &[String], algorithm: Algorithm) -> Option<&'static str> {
    spellings.iter().find_map(|spelling| {
        let own = algorithm.fields().iter().find(|field| to_lookup_key(field.id) == *spelling).map(|field| field.id);
        let is_match =
            |(name, algorithm_id, _): &&(&str, &str, &str)| *algorithm_id == algorithm.id() && name == spelling;
        own.or_else(|| SETTING_ALIASES.iter().find(is_match).map(|&(_, _, setting)| setting)).map(aliases::standard)
    })
}

fn algorithm_with_setting(name: &str) -> Option<Algorithm> {
    let mut spellings = name_variants(name);
    if is_raft_multiplier(&spellings) {
        // The multiplier is no setting, but it belongs to the same algorithm as the timeouts that it scales.
        spellings = name_variants("leader_lease_timeout");
    }
    Algorithm::all().find(|&algorithm| find_setting(&spellings, algorithm).is_some())
}

/// A hint that maps the name of a real system to the preset that models it, or says that there is none.
pub fn system_hint(name: &str) -> Option<String> {
    let normalized = to_lookup_key(name);
    if UNSUPPORTED_SYSTEMS.contains(&normalized.as_str()) {
        return Some(t!("error-system-not-simulated", system = name));
    }
    if let Some(&(_, algorithm)) = SYSTEMS_WITHOUT_PRESET.iter().find(|(system, _)| *system == normalized) {
        return Some(t!("error-system-without-preset", name, algorithm));
    }
    if normalized == "consul" {
        return Some(t!("error-system-consul").into());
    }
    let listed = SYSTEMS.iter().find(|(system, ..)| *system == normalized).map(|&(_, id, preset)| (id, preset));
    let matching_preset = |algorithm: Algorithm| {
        let preset = algorithm.presets().into_iter().find(|preset| to_lookup_key(preset) == normalized)?;
        Some((algorithm.id(), preset))
    };
    let mut presets = Algorithm::all().filter_map(matching_preset);
    let (algorithm_id, preset) = match (listed, presets.next(), presets.next()) {
        (Some(listed), ..) => listed,
        (None, Some(only), None) => only,
        // A preset that several algorithms share isn't a system. Look for an algorithm name, as in `ring election`.
        _ => {
            let mut words = name.split(|c: char| !c.is_alphanumeric()).filter(|word| word.len() < name.len());
            let suggestion = standard_name(words.find_map(algorithm_by_name)?);
            return Some(t!("error-unknown-name-suggestion", kind = t!("error-kind-algorithm"), name, suggestion));
        }
    };
    let algorithm = standard_name(Algorithm::by_id(algorithm_id)?);
    Some(match preset {
        "kraft" => t!("error-system-kraft", algorithm, preset),
        "elasticsearch" => t!("error-system-elasticsearch", algorithm, preset),
        "patroni" => t!("error-system-patroni", algorithm, preset),
        _ => t!("error-system-is-preset", name, algorithm, preset),
    })
}

//! The route of the Lab page: an experiment, its overrides and a range of seeds. The same URL gives the same results.

use super::error::{RouteError, truncate_value};
use crate::document::RetiredNames;
use crate::document::{CustomExperiment, aliases};
use crate::syntax::parser::{Json, Member, Value};
use crate::syntax::to_json_line;
use crate::syntax::url_tokenizer::{Parameter, Url, percent_encode};

/// The id of the custom lab experiment, which the user configures in a form instead of an experiment file.
pub const CUSTOM_EXPERIMENT_ID: &str = "own";
/// The experiment that the Lab opens on.
const DEFAULT_EXPERIMENT_ID: &str = "trade-off";
/// The experiment of a URL that has seeds, overrides or a trial, but names no experiment. Existing links depend on it.
const IMPLIED_EXPERIMENT_ID: &str = "figure-16";
/// Maximum number of seeds for a lab experiment in the web app. More would keep a browser busy for hours.
pub const MAX_WEB_TRIALS: u64 = 200_000;
/// The limits on spurious elections per hour that the user can choose from.
pub const SPURIOUS_LIMITS: [u32; 5] = [1, 5, 10, 50, 100];
const DEFAULT_SPURIOUS_LIMIT: u32 = 5;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LabRoute {
    pub experiment: String,
    /// The first and last seed. If they are given, the experiment starts immediately.
    pub seeds: Option<(u64, u64)>,
    /// The number of seeds that every case had finished when the user stopped the experiment.
    pub stopped: Option<u64>,
    /// The acceptable number of spurious elections per hour, which the trade-off plot recommends a timeout for.
    pub spurious_limit: u32,
    /// Overrides for the experiment file, as pairs of a field path and a JSON value.
    pub overrides: Vec<(String, String)>,
    pub custom: CustomExperiment,
    /// Whether the Lab page shows the experiment's results as a table instead of a plot.
    pub show_table: bool,
}

/// Identifies one run of a lab experiment by its case (the configuration's index) and seed. The Play page can open it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TrialId {
    pub case: usize,
    pub seed: u64,
}

impl LabRoute {
    /// The route of an experiment with its original settings.
    pub fn new(experiment: &str) -> LabRoute {
        LabRoute {
            experiment: experiment.into(),
            seeds: None,
            stopped: None,
            spurious_limit: DEFAULT_SPURIOUS_LIMIT,
            overrides: Vec::new(),
            custom: CustomExperiment::default(),
            show_table: false,
        }
    }

    pub(super) fn parse(url: &Url, errors: &mut Vec<RouteError>) -> LabRoute {
        LabRoute::parse_with_id(url.path.get(1).map_or("", String::as_str), url, errors)
    }

    /// Parses a reference to one trial, such as `lab=figure-16&case=0&run=17`.
    pub(super) fn parse_trial(url: &Url, errors: &mut Vec<RouteError>) -> Option<(LabRoute, TrialId)> {
        let experiment = url.parameter("lab")?.trimmed_value();
        let number = |key: &str| url.parameter(key)?.trimmed_value().parse::<u64>().ok();
        let Some((case, seed)) = number("case").zip(number("run")) else {
            errors.push(RouteError::IncompleteTrial);
            return None;
        };
        Some((LabRoute::parse_with_id(&experiment, url, errors), TrialId { case: case as usize, seed }))
    }

    fn parse_with_id(experiment: &str, url: &Url, errors: &mut Vec<RouteError>) -> LabRoute {
        let selects_results = |key: &str| ["lab", "seeds", "table"].contains(&key) || key.starts_with("set.");
        let id = match experiment {
            "" if url.parameters.iter().any(|parameter| selects_results(&parameter.key)) => IMPLIED_EXPERIMENT_ID,
            "" => DEFAULT_EXPERIMENT_ID,
            id => id,
        };
        let id: String = id.chars().filter(|c| c.is_ascii_alphanumeric() || *c == '-').take(40).collect();
        let mut route = LabRoute::new(&id);
        for parameter in &url.parameters {
            if let Err(error) = route.apply_parameter(parameter) {
                errors.push(error);
            }
        }
        let mut retired = RetiredNames::default();
        route.overrides.retain(|(path, _)| !retired.add_path(path));
        if retired.add_path(&route.custom.vary) {
            route.custom.vary = "nothing".into();
        }
        if retired != RetiredNames::default() {
            errors.push(RouteError::Retired(retired));
        }
        route
    }

    fn apply_parameter(&mut self, parameter: &Parameter) -> Result<(), RouteError> {
        let key = parameter.key.as_str();
        if let Some(path) = key.strip_prefix("set.") {
            self.overrides.push((path.into(), parameter.value()));
            return Ok(());
        }
        let value = parameter.trimmed_value();
        let invalid = |fallback: &str| RouteError::invalid_parameter(key, &value, fallback);
        match key {
            "seeds" => {
                let seeds = parse_seed_range(&value);
                self.seeds = Some(seeds.ok_or_else(|| RouteError::InvalidSeedRange(truncate_value(&value)))?);
            }
            "stopped" => self.stopped = Some(value.parse().map_err(|_| invalid("0"))?),
            "limit" => {
                let limit = value.parse().ok().filter(|limit| SPURIOUS_LIMITS.contains(limit));
                self.spurious_limit = limit.ok_or_else(|| invalid(&DEFAULT_SPURIOUS_LIMIT.to_string()))?;
            }
            "table" => self.show_table = value == "1",
            _ if self.experiment != CUSTOM_EXPERIMENT_ID => {}
            // A bound is typed freely, and may end in punctuation such as a percent sign.
            "from" | "to" => _ = self.custom.apply_parameter(key, &parameter.value()),
            _ if self.custom.apply_parameter(key, &value) => {}
            _ => return Err(invalid(&self.custom.parameter(key))),
        }
        Ok(())
    }

    pub(super) fn to_query(&self) -> String {
        let mut pairs = Vec::new();
        if let Some((first, last)) = self.seeds {
            pairs.push(format!("seeds={first}..{last}"));
        }
        if let Some(stopped) = self.stopped {
            pairs.push(format!("stopped={stopped}"));
        }
        if self.spurious_limit != DEFAULT_SPURIOUS_LIMIT {
            pairs.push(format!("limit={}", self.spurious_limit));
        }
        if self.show_table {
            pairs.push("table=1".into());
        }
        pairs.extend(self.experiment_parameters());
        pairs.join("&")
    }

    /// The `key=value` URL parameters that define the experiment: the custom experiment's form choices and any
    /// overrides.
    fn experiment_parameters(&self) -> Vec<String> {
        let mut pairs = if self.experiment == CUSTOM_EXPERIMENT_ID { self.custom.parameters() } else { Vec::new() };
        for (path, value) in &self.overrides {
            pairs.push(format!("set.{}={}", percent_encode(path), percent_encode(value)));
        }
        pairs
    }

    /// The query string that identifies one trial of this experiment.
    pub fn trial_query(&self, trial: TrialId) -> String {
        let mut pairs = vec![format!("lab={}&case={}&run={}", self.experiment, trial.case, trial.seed)];
        pairs.extend(self.experiment_parameters());
        pairs.join("&")
    }

    /// The route that opens the experiment file `json`, given the built-in experiment `id` and its file. `None` if the two
    /// files differ outside `base`, because a URL can override only the base scenario.
    pub fn for_edited_builtin(id: &str, builtin: &Json, json: &Json) -> Option<LabRoute> {
        if changed_fields(builtin, json).iter().any(|(name, _)| name != "base") {
            return None;
        }
        let overrides = changed_fields(&builtin.member("base")?.json, &json.member("base")?.json);
        Some(LabRoute { overrides, ..LabRoute::new(id) })
    }

    /// The JSON value that the URL gives the setting at `path`.
    pub fn override_of(&self, path: &str) -> Option<&str> {
        self.overrides.iter().rfind(|(known, _)| is_same_path(known, path)).map(|(_, value)| value.as_str())
    }

    pub fn set_override(&mut self, path: &str, value: Option<String>) {
        self.overrides.retain(|(known, _)| !is_same_path(known, path));
        self.overrides.extend(value.map(|value| (path.into(), value)));
    }
}

fn is_same_path(one: &str, other: &str) -> bool {
    aliases::original_path(one) == aliases::original_path(other)
}

/// The fields whose values differ between two objects, each with its value in `new` as JSON. A missing field is null.
fn changed_fields(old: &Json, new: &Json) -> Vec<(String, String)> {
    let (Value::Map(old_members), Value::Map(new_members)) = (&old.value, &new.value) else { return Vec::new() };
    let null = Json::default();
    let added = new_members.iter().filter(|member| aliases::member(old, &member.name).is_none());
    let change = |member: &Member| {
        let [before, after] = [old, new].map(|json| aliases::member(json, &member.name).map_or(&null, |it| &it.json));
        (!is_same(before, after)).then(|| (member.name.clone(), to_json_line(after)))
    };
    old_members.iter().chain(added).filter_map(change).collect()
}

/// Whether two values are equal, apart from their line numbers and the order of their fields.
fn is_same(a: &Json, b: &Json) -> bool {
    match (&a.value, &b.value) {
        (Value::Map(_), Value::Map(_)) => changed_fields(a, b).is_empty(),
        (Value::List(a), Value::List(b)) => a.len() == b.len() && a.iter().zip(b).all(|(a, b)| is_same(a, b)),
        (a, b) => a == b,
    }
}

fn parse_seed_range(text: &str) -> Option<(u64, u64)> {
    let (first, last) = text.split_once("..")?;
    let (first, last) = (first.parse::<u64>().ok()?, last.parse::<u64>().ok()?);
    // Seeds are sent to workers as JavaScript numbers, which are exact only below 2^53.
    (first <= last && last - first < MAX_WEB_TRIALS && last < 1 << 53).then_some((first, last))
}

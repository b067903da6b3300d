//! The Lab's custom experiment: the user's choices in the form, and the experiment file generated from them.

use super::Overrides;
use crate::document::aliases::{original_path, standard};
use crate::document::schema::{ExperimentDocument, VariantDocument};
use crate::document::{BoundedInt, ValueError, duration_to_string, parse_duration, parse_probability, setting_to_json};
use crate::syntax::parser::{Json, Member};
use crate::syntax::to_json_line;
use crate::syntax::url_tokenizer::percent_encode;
use conclave_engine::lab::Metric;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::sim::{
    Field, FieldKind, MAX_NODES, MILLISECOND, NetworkConfig, PauseConfig, Settings, Value, WorkloadConfig,
};
use conclave_text::messages::lab_page;
use conclave_text::{Words, fallback_name, sentence_case, t};

/// An algorithm id and a preset id.
pub type AlgorithmPreset = (String, String);

/// Number of client writes in each trial of a custom lab experiment: four per second, from one second before the fault
/// until about the end.
const CLIENT_WRITES: u64 = 60;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CustomExperiment {
    pub a: AlgorithmPreset,
    /// An optional second algorithm and preset, which the experiment compares with the first one (`a`).
    pub b: Option<AlgorithmPreset>,
    pub nodes: u8,
    pub fault: String,
    /// The parameter that the experiment varies along the x-axis: `nothing`, `nodes` (the cluster size), `fault` (when
    /// the fault is injected) or the path of a setting.
    pub vary: String,
    pub from: String,
    pub to: String,
    pub steps: u64,
    pub metric: Metric,
}

/// The `from` or `to` value of the range that a custom experiment varies is invalid.
#[derive(Clone, PartialEq, Eq, Debug, thiserror::Error)]
pub enum BoundError {
    #[error("{}: {}", t!("lab-custom-from"), .0)]
    From(ValueError),
    #[error("{}: {}", t!("lab-custom-to"), .0)]
    To(ValueError),
}

impl Default for CustomExperiment {
    fn default() -> CustomExperiment {
        CustomExperiment {
            a: (Algorithm::first().id().into(), "paper".into()),
            b: None,
            nodes: 5,
            fault: "crash".into(),
            vary: "nodes".into(),
            from: "3".into(),
            to: "9".into(),
            steps: 4,
            metric: Metric::NewLeader,
        }
    }
}

impl CustomExperiment {
    /// The most values of the varied parameter.
    pub const MAX_STEPS: u64 = 20;

    /// Sets the experiment's field for one URL parameter, such as `n=5`. Returns false, and changes nothing, if the
    /// value is invalid. Unknown keys are ignored.
    pub fn apply_parameter(&mut self, key: &str, value: &str) -> bool {
        self.try_apply_parameter(key, value).is_some()
    }

    fn try_apply_parameter(&mut self, key: &str, value: &str) -> Option<()> {
        match key {
            "a" => self.a = parse_algorithm_preset(value)?,
            "b" if value.is_empty() => self.b = None,
            "b" => self.b = Some(parse_algorithm_preset(value)?),
            "n" => self.nodes = value.parse().ok().filter(|nodes| (1..=MAX_NODES).contains(nodes))?,
            "fault" => self.fault = lab_page::fault_options().iter().find(|(id, _)| *id == value)?.0.into(),
            "vary" => self.vary = original_path(value),
            "from" => self.from = value.into(),
            "to" => self.to = value.into(),
            "steps" => self.steps = value.parse().ok().filter(|steps| (1..=Self::MAX_STEPS).contains(steps))?,
            "metric" => self.metric = Metric::by_id(value)?,
            _ => {}
        }
        Some(())
    }

    /// The value of the URL parameter `key`.
    pub(crate) fn parameter(&self, key: &str) -> String {
        let preset_id = |(algorithm, preset): &AlgorithmPreset| format!("{algorithm}.{preset}");
        match key {
            "a" => preset_id(&self.a),
            "b" => self.b.as_ref().map_or_else(|| "none".into(), preset_id),
            "n" => self.nodes.to_string(),
            "fault" => self.fault.clone(),
            "vary" => self.vary.clone(),
            "from" => self.from.clone(),
            "to" => self.to.clone(),
            "steps" => self.steps.to_string(),
            "metric" => self.metric.id().into(),
            _ => String::new(),
        }
    }

    pub(crate) fn parameters(&self) -> Vec<String> {
        let keys = ["a", "b", "n", "fault", "vary", "from", "to", "steps", "metric"];
        let used = keys.into_iter().filter(|&key| key != "b" || self.b.is_some());
        used.map(|key| format!("{key}={}", percent_encode(&self.parameter(key)))).collect()
    }

    /// Stops varying a parameter that the chosen algorithms lack, and returns its path.
    pub fn drop_unknown_parameter(&mut self) -> Option<String> {
        let is_unknown = self.vary != "nothing" && self.varied_kind().is_none();
        is_unknown.then(|| std::mem::replace(&mut self.vary, "nothing".into()))
    }

    /// The parameters that can be varied, each with its path, label and type.
    pub fn variable_parameters(&self) -> Vec<(String, String, FieldKind)> {
        let fault_time = FieldKind::Duration { low: 0, high: 60_000 * MILLISECOND };
        let mut parameters = vec![
            ("nodes".into(), t!("lab-custom-nodes").into(), FieldKind::Count { low: 1, high: MAX_NODES.into() }),
            ("fault".into(), t!("lab-custom-fault-time").into(), fault_time),
        ];
        let words = Words::for_algorithm(&self.a.0);
        let mut add = |prefix: &str, fields: &'static [Field]| {
            for field in fields {
                let name = match prefix {
                    "settings" => words.name("setting", field.id).to_string(),
                    _ => format!("{}: {}", fallback_name(standard(prefix)), fallback_name(standard(field.id))),
                };
                parameters.push((setting_path(prefix, field.id), sentence_case(&name), field.kind));
            }
        };
        let protocol_fields = Algorithm::by_id(&self.a.0).map_or(&[][..], |algorithm| algorithm.fields());
        add("settings", protocol_fields);
        add("wires", NetworkConfig::FIELDS);
        add("pauses", PauseConfig::FIELDS);
        add("work", &WorkloadConfig::FIELDS[..WorkloadConfig::FIRST_INVOICE_FIELD]);
        if let Some(other) = self.b.as_ref().and_then(|(algorithm, _)| Algorithm::by_id(algorithm)) {
            // Keep only the settings that both algorithms have.
            let has_setting = |id: &str| other.fields().iter().any(|field| field.id == id);
            parameters.retain(|(path, ..)| path.strip_prefix("settings.").is_none_or(has_setting));
        }
        parameters
    }

    pub fn varied_kind(&self) -> Option<FieldKind> {
        self.variable_parameters().into_iter().find(|(path, ..)| *path == self.vary).map(|(.., kind)| kind)
    }

    /// Resets `from` and `to`, the ends of the experiment's x-axis, to a sensible range for the parameter being varied.
    pub fn reset_range(&mut self) {
        let owned = |text: &str| text.to_owned();
        (self.from, self.to) = match self.varied_kind() {
            Some(FieldKind::Count { .. }) if self.vary == "nodes" => (owned("3"), owned("9")),
            Some(FieldKind::Count { low, .. }) => (low.to_string(), (low + 6).to_string()),
            Some(FieldKind::Probability) => (owned("0%"), owned("10%")),
            Some(FieldKind::Duration { .. }) if self.vary == "fault" => (owned("5s"), owned("8s")),
            Some(FieldKind::Duration { low, .. } | FieldKind::Range { low, .. }) => match self.base_value() {
                Some(Value::Duration(base) | Value::Range(base, _)) if base > 0 => {
                    (duration_to_string((base / 2).max(low)), duration_to_string(base * 2))
                }
                _ => (owned("10ms"), owned("100ms")),
            },
            _ => (String::new(), String::new()),
        };
    }

    /// The varied setting's normal value: from preset `a` for a protocol setting, and otherwise the default.
    fn base_value(&self) -> Option<Value> {
        let (prefix, id) = self.vary.split_once('.')?;
        match prefix {
            "settings" => {
                let algorithm = Algorithm::by_id(&self.a.0)?;
                let field = algorithm.fields().iter().find(|field| field.id == id)?;
                algorithm.preset_value(&self.a.1, field.key)
            }
            "wires" => field_value(&NetworkConfig::default(), &id.replace("tail.", "tail_")),
            "pauses" => field_value(&PauseConfig::default(), id),
            "work" => field_value(&WorkloadConfig::default(), id),
            _ => None,
        }
    }

    /// Generates the JSON experiment file that runs this custom experiment in the lab.
    ///
    /// # Errors
    /// Fails if `from` or `to`, the bounds of the varied parameter, is invalid.
    pub fn to_document(&self) -> Result<String, BoundError> {
        let needs_workload = matches!(
            self.metric,
            Metric::FirstWrite
                | Metric::AcceptedWrites
                | Metric::RejectedWrites
                | Metric::CorruptedWrites
                | Metric::DuplicatedWork
        );
        let mut base = vec![Member::new("algorithm", self.a.0.as_str()), Member::new("nodes", u64::from(self.nodes))];
        base.extend(needs_workload.then(|| Member::new("work", vec![Member::new("job", "database")])));
        // If the store checked tokens, this metric would only show which presets have tokens.
        let tests_election = self.metric == Metric::DuplicatedWork;
        base.extend(tests_election.then(|| Member::new("store", vec![Member::new("fencing", "off")])));
        base.push(Member::new("script", self.script()));
        let (vary, is_curve) = self.points()?;
        let end = if self.fault == "none" { "end" } else { self.stop_condition() };
        let settle = if end == "elected" && self.metric == Metric::Messages { "100ms" } else { "0ms" };
        Ok(to_json_line(&ExperimentDocument {
            title: t!("lab-custom").into(),
            about: t!("lab-custom-about").into(),
            base: base.into(),
            series: Some(std::iter::once(&self.a).chain(&self.b).map(series).collect()),
            vary,
            since: 0.into(),
            until: end.into(),
            settle: settle.into(),
            limit: if end == "end" { "20s" } else { "60s" }.into(),
            metrics: Json::list([self.metric.id()]),
            trials: Some(BoundedInt(500)),
            show: self.plot_options(is_curve).into(),
            ..ExperimentDocument::default()
        }))
    }

    fn plot_options(&self, is_curve: bool) -> Vec<Member> {
        let is_distribution = !is_curve && self.metric.can_be_censored();
        let plot = match is_curve {
            true => "curve",
            false if is_distribution => "share",
            false => "table",
        };
        let varied = self.variable_parameters().into_iter().find(|(path, ..)| *path == self.vary);
        let x_label = varied.map(|(_, label, _)| label);
        vec![
            Member::new("plot", plot),
            Member::new("ours", series_name(&self.a.0, &self.a.1)),
            Member::new("x", if is_distribution { "time".to_owned() } else { x_label.unwrap_or_default() }),
            Member::new("y", conclave_text::messages::metric_name(self.metric)),
        ]
    }

    fn stop_condition(&self) -> &'static str {
        match self.metric {
            Metric::Detected | Metric::NewLeader | Metric::Terms | Metric::SplitVote | Metric::Messages => "elected",
            Metric::QuorumFollows => "followed",
            Metric::FirstWrite => "written",
            _ => "end",
        }
    }

    fn script(&self) -> Json {
        let entries: &[(&str, &str, Option<&str>)] = match self.fault.as_str() {
            "pause" if self.metric == Metric::DuplicatedWork => {
                &[("at", "heal", None), ("when", "pause", Some("leader")), ("after", "resume", Some("old leader"))]
            }
            "pause" => &[("at", "pause", Some("leader")), ("after", "resume", Some("old leader"))],
            "cut" => &[("at", "isolate", Some("leader")), ("after", "heal", None)],
            "none" => &[("at", "heal", None)],
            _ => &[("at", "crash", Some("leader"))],
        };
        let faults = entries.iter().map(|&(when, action, target)| {
            let trigger = match when {
                "when" => "at work".into(),
                "at" => Json::list(["5s", "6s"]),
                _ => Json::list(["5s", "5s"]),
            };
            vec![Member::new(when, trigger), Member::new(action, target.map_or_else(|| true.into(), Json::from))]
        });
        let writes = if self.metric.is_client_metric() { CLIENT_WRITES } else { 0 };
        let write = |nth| vec![Member::new("at", format!("{}ms", 4_000 + 250 * nth)), Member::new("request", "x")];
        Json::list(faults.chain((0..writes).map(write)))
    }

    /// The experiment file's `vary` section, which lists the values to try, and whether they are numeric and can be
    /// plotted as a curve.
    fn points(&self) -> Result<(Json, bool), BoundError> {
        let Some(kind) = self.varied_kind() else { return Ok((Json::default(), false)) };
        let path = if self.vary == "fault" { "script[0].at" } else { &self.vary };
        let values = self.values(kind)?.into_iter().map(|value| setting_to_json(value, kind));
        let vary = vec![Member::new(path, Json::list(values))];
        Ok((vary.into(), !matches!(kind, FieldKind::Bool | FieldKind::Choice(_))))
    }

    fn values(&self, kind: FieldKind) -> Result<Vec<Value>, BoundError> {
        let durations = || self.parse_bounds(parse_duration).map(|bounds| self.spaced_values(bounds, MILLISECOND));
        Ok(match kind {
            FieldKind::Bool => vec![Value::Bool(false), Value::Bool(true)],
            FieldKind::Choice(choices) => (0..choices.len() as u8).map(Value::Choice).collect(),
            FieldKind::Count { low, high } => {
                let parse = |text: &str| {
                    let count = text.trim().parse().ok().filter(|count| (low..=high).contains(count));
                    count.ok_or(ValueError::InvalidInteger { min: low, max: high })
                };
                self.spaced_values(self.parse_bounds(parse)?, 1).map(Value::Count).collect()
            }
            FieldKind::Duration { .. } => durations()?.map(Value::Duration).collect(),
            FieldKind::Range { .. } => {
                // Scale the upper bound in proportion to the lower one.
                let (low, high) = match self.base_value() {
                    Some(Value::Range(low, high)) if low > 0 => (low, high),
                    _ => (1, 1),
                };
                durations()?.map(|from| Value::Range(from, from * high / low)).collect()
            }
            FieldKind::Probability => {
                let bounds = self.parse_bounds(|text| parse_probability(text).map(u64::from))?;
                self.spaced_values(bounds, 100).map(|ppm| Value::Probability(ppm as u32)).collect()
            }
        })
    }

    /// The lower and the higher bound, in whichever order they were entered.
    fn parse_bounds(&self, parse: impl Fn(&str) -> Result<u64, ValueError>) -> Result<(u64, u64), BoundError> {
        let from = parse(&self.from).map_err(BoundError::From)?;
        let to = parse(&self.to).map_err(BoundError::To)?;
        Ok((from.min(to), from.max(to)))
    }

    /// Up to `self.steps` evenly spaced x-axis values for the experiment, from `from` to `to`. Those between the bounds
    /// are rounded down to a multiple of `granularity`.
    fn spaced_values(&self, (from, to): (u64, u64), granularity: u64) -> impl Iterator<Item = u64> + use<> {
        let steps = self.steps.max(1);
        let mut values: Vec<u64> = (0..steps)
            .map(|step| {
                let offset = u128::from(to - from) * u128::from(step) / u128::from((steps - 1).max(1));
                let exact = from + offset as u64;
                if step == 0 || step == steps - 1 { exact } else { (exact / granularity * granularity).max(from) }
            })
            .collect();
        values.dedup();
        values.into_iter()
    }
}

fn parse_algorithm_preset(text: &str) -> Option<AlgorithmPreset> {
    let (algorithm, preset) = text.split_once('.')?;
    let known = Algorithm::by_id(algorithm)?;
    // A link to one run is parsed before the other algorithm has loaded. The experiment file checks its preset later.
    (!known.is_loaded() || known.presets().contains(&preset)).then(|| (algorithm.into(), preset.into()))
}

/// The legend label for an algorithm and preset, such as `Raft, paper`.
pub fn series_name(algorithm_id: &str, preset: &str) -> String {
    let words = Words::for_algorithm(algorithm_id);
    format!("{}, {}", words.algorithm_name(algorithm_id), words.name("preset", preset))
}

fn series((algorithm, preset): &AlgorithmPreset) -> VariantDocument {
    let set = vec![Member::new("algorithm", algorithm.as_str()), Member::new("settings.preset", preset.as_str())];
    VariantDocument { name: series_name(algorithm, preset), formerly: None, x: None, set: Overrides(set) }
}

fn field_value<S: Settings>(settings: &S, id: &str) -> Option<Value> {
    S::FIELDS.iter().find(|field| field.id == id).map(|field| settings.value(field.key))
}

/// The field path of a setting. Scenario files nest the tail latency settings under `wires.tail`.
fn setting_path(prefix: &str, id: &str) -> String {
    match id.strip_prefix("tail_") {
        Some(rest) if prefix == "wires" => format!("wires.tail.{rest}"),
        _ => format!("{prefix}.{id}"),
    }
}

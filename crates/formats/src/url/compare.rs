//! The route of the Compare page: `#/compare/raft+bully/minority?fencing=on,off`.

use super::error::RouteError;
use super::find_algorithm;
use crate::link::ShareLink;
use crate::setup::Setup;
use crate::syntax::url_tokenizer::Url;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::DEFAULT_COMPARISON;
use conclave_engine::scenarios::{
    FAULT_SCHEDULES, FaultSchedule, MAX_NODES, NO_FAULTS, Question, Scenario, Trigger, comparison_scenario,
    synchronize_faults, with_faults_at,
};
use conclave_engine::sim::{FencingMode, StoreConfig};
use conclave_text::t;

/// Two algorithms that face the same faults, each with fencing on, off or `Auto`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Comparison {
    pub sides: [(Algorithm, FencingMode); 2],
    /// The built-in sequence of faults that both runs face. `None` if they come from a share link that matches none.
    pub schedule: Option<FaultSchedule>,
    /// Overrides the default cluster size on both sides.
    pub nodes: Option<u8>,
    pub seed: Option<u64>,
    /// Whether both runs get each fault at the same time. Otherwise, each gets it as soon as its own leader is ready.
    pub is_synchronized: bool,
}

impl Comparison {
    /// A question fixes everything but the two algorithms.
    pub fn for_question(question: Question, algorithms: [Algorithm; 2]) -> Comparison {
        let fencing = if question.is_fenced() { FencingMode::On } else { FencingMode::Off };
        let sides = algorithms.map(|algorithm| (algorithm, fencing));
        Comparison { sides, schedule: Some(question.into()), nodes: None, seed: None, is_synchronized: true }
    }

    pub fn question(&self) -> Option<Question> {
        self.schedule?.question()
    }

    pub fn algorithms(&self) -> [Algorithm; 2] {
        self.sides.map(|(algorithm, _)| algorithm)
    }

    /// Parses a Compare page URL. Missing or invalid values default to Raft, Bully and a leader cut off in a minority.
    pub(super) fn parse(url: &Url, errors: &mut Vec<RouteError>) -> Comparison {
        let segment = |index: usize| url.path.get(index).map(String::as_str).filter(|segment| !segment.is_empty());
        let mut ids = segment(1).unwrap_or("").split(['+', ' ']);
        let [left, right] = DEFAULT_COMPARISON.map(|default| {
            let id = ids.next().filter(|id| !id.is_empty()).unwrap_or(default);
            find_algorithm(id).unwrap_or_else(|| {
                errors.push(RouteError::invalid_parameter("algorithm", id, default));
                Algorithm::by_id(default).unwrap_or(Algorithm::first())
            })
        });
        let default = FAULT_SCHEDULES[0];
        let id = segment(2).unwrap_or(default.id);
        let schedule = FaultSchedule::by_id(id).unwrap_or_else(|| {
            errors.push(RouteError::invalid_parameter("faults", id, default.id));
            default
        });
        if let Some(question) = schedule.question() {
            for key in ["fencing", "n", "seed", "sync", "tokens"] {
                let reject = |value: String| RouteError::invalid_parameter(key, &value, t!("url-fallback-question"));
                errors.extend(url.parameter(key).map(|parameter| reject(parameter.trimmed_value())));
            }
            return Comparison::for_question(question, [left, right]);
        }
        let [left_fencing, right_fencing] = parse_fencing(url, errors);
        let mut parse_number = |key: &str, max: u64, default: &str| {
            let value = url.parameter(key)?.trimmed_value();
            let number = value.parse::<u64>().ok().filter(|&number| number > 0 && number <= max);
            if number.is_none() {
                errors.push(RouteError::invalid_parameter(key, &value, default));
            }
            number
        };
        let nodes = parse_number("n", u64::from(MAX_NODES), "5").map(|nodes| nodes as u8);
        let seed = parse_number("seed", u64::MAX, "1");
        let sides = [(left, left_fencing), (right, right_fencing)];
        let is_synchronized = parse_flag(url, "sync", true, errors);
        Comparison { sides, schedule: Some(schedule), nodes, seed, is_synchronized }
    }

    /// Recovers the comparison from a share link. `None` unless the link holds two runs.
    pub(crate) fn from_link(link: &ShareLink) -> Option<Comparison> {
        let [left, right] = link.scenarios() else { return None };
        let is_asked =
            |question: &Question| [left, right].iter().all(|run| is_same_run(&question.scenario(run.algorithm), run));
        if let Some(question) = Question::all().find(is_asked) {
            return Some(Comparison::for_question(question, [left.algorithm, right.algorithm]));
        }
        let side = |scenario: &Scenario| (scenario.algorithm, fencing_of(scenario));
        let fault_time = match left.script.first().map(|entry| &entry.trigger) {
            Some(&Trigger::At(at, _)) => Some(at),
            _ => None,
        };
        let (sides, is_synchronized) = ([side(left), side(right)], fault_time.is_some());
        let mut comparison = Comparison { sides, schedule: None, nodes: None, seed: None, is_synchronized };
        let default = comparison.setup(0).scenario;
        comparison.nodes = (left.nodes != default.nodes).then_some(left.nodes);
        comparison.seed = (left.seed != default.seed).then_some(left.seed);
        comparison.schedule = FAULT_SCHEDULES.into_iter().find(|&schedule| {
            let candidate = Comparison { schedule: Some(schedule), ..comparison };
            [0, 1].into_iter().all(|side| {
                let scenario = fault_time.into_iter().fold(candidate.setup(side).scenario, with_faults_at);
                is_same_run(&scenario, &link.scenarios()[side])
            })
        });
        Some(comparison)
    }

    /// The two runs. Both algorithms must be loaded, because synchronizing the faults simulates them.
    pub fn setups(&self) -> [Setup; 2] {
        let scenarios = [0, 1].map(|side| self.setup(side).scenario);
        let scenarios =
            if self.is_synchronized && self.question().is_none() { synchronize_faults(scenarios) } else { scenarios };
        scenarios.map(|scenario| Setup { scenario, builtin: None })
    }

    /// One of the runs, before its faults are synchronized with the other's.
    pub fn setup(&self, side: usize) -> Setup {
        let (algorithm, fencing) = self.sides[side];
        let mut scenario = comparison_scenario(algorithm, fencing, self.schedule.unwrap_or(NO_FAULTS));
        scenario.nodes = self.nodes.unwrap_or(scenario.nodes);
        scenario.seed = self.seed.unwrap_or(scenario.seed);
        Setup { scenario, builtin: None }
    }

    /// The URL path, such as `compare/raft+bully/minority`.
    pub fn path(&self) -> String {
        let [(left, _), (right, _)] = self.sides;
        format!("compare/{}+{}/{}", left.id(), right.id(), self.schedule.unwrap_or(NO_FAULTS).id)
    }

    pub(super) fn to_query(self) -> String {
        if self.question().is_some() {
            return String::new();
        }
        let [left, right] = self.sides.map(|(_, fencing)| fencing.id());
        let number =
            |key: &str, number: Option<u64>| number.map_or_else(String::new, |number| format!("&{key}={number}"));
        let (nodes, seed) = (number("n", self.nodes.map(u64::from)), number("seed", self.seed));
        format!("sync={}&fencing={left},{right}{nodes}{seed}", u8::from(self.is_synchronized))
    }
}

fn parse_flag(url: &Url, key: &str, default: bool, errors: &mut Vec<RouteError>) -> bool {
    match url.parameter(key).map(|parameter| parameter.trimmed_value()).as_deref() {
        Some("1") => true,
        Some("0") => false,
        Some(value) => {
            errors.push(RouteError::invalid_parameter(key, value, if default { "1" } else { "0" }));
            default
        }
        None => default,
    }
}

/// Parses `fencing=on,off`. A single value applies to both sides, and `tokens=1` makes `on` the default.
fn parse_fencing(url: &Url, errors: &mut Vec<RouteError>) -> [FencingMode; 2] {
    let default = if parse_flag(url, "tokens", false, errors) { FencingMode::On } else { FencingMode::Auto };
    let Some(value) = url.parameter("fencing").map(|parameter| parameter.trimmed_value()) else { return [default; 2] };
    let (left, right) = value.split_once(',').unwrap_or((&value, &value));
    let modes = [left, right].map(|id| FencingMode::by_id(id).filter(|mode| !mode.is_faulty()));
    let used = modes.map(|mode| mode.unwrap_or(default));
    if modes.contains(&None) {
        errors.push(RouteError::invalid_parameter("fencing", &value, &format!("{},{}", used[0].id(), used[1].id())));
    }
    used
}

/// The choice in Compare that gives a run's fencing. A link may get its tokens from `sequencer` or `grants_tokens`.
fn fencing_of(scenario: &Scenario) -> FencingMode {
    let has_added_tokens = scenario.is_store_fenced() && !Scenario::new(scenario.algorithm).has_tokens();
    match scenario.store.fencing {
        FencingMode::Off => FencingMode::Off,
        FencingMode::Auto if !has_added_tokens => FencingMode::Auto,
        _ => FencingMode::On,
    }
}

/// Whether two scenarios are equal, apart from which settings make them send and check tokens.
fn is_same_run(one: &Scenario, other: &Scenario) -> bool {
    let normalize = |scenario: &Scenario| {
        let mut normalized = scenario.clone();
        if scenario.is_store_fenced() && !scenario.store.fencing.is_faulty() {
            normalized.store = StoreConfig { fencing: FencingMode::On, grants_tokens: scenario.store_issues_tokens() };
            normalized.settings.retain(|&(key, _)| scenario.sequencer_key() != Some(key));
        }
        normalized
    };
    normalize(one) == normalize(other)
}

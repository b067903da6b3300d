//! How a URL specifies a run: with short parameters, as a share link or as a lab trial.

use super::error::RouteError;
use super::find_algorithm;
use super::lab::{LabRoute, TrialId};
use crate::document::aliases;
use crate::link::ShareLink;
use crate::setup::Setup;
use crate::syntax::url_tokenizer::Url;
use conclave_engine::scenarios::algorithm_registry::Algorithm;
use conclave_engine::scenarios::builtin::BuiltinScenario;
use conclave_engine::scenarios::custom_code::CUSTOM_ID;
use conclave_engine::scenarios::{MAX_NODES, Scenario};
use conclave_engine::sim::{FencingMode, JOB_IDS, Job, StoreConfig};
use conclave_text::t;

#[derive(Clone, PartialEq, Debug)]
#[allow(clippy::large_enum_variant, reason = "only one value exists at a time")]
pub enum RunSpec {
    /// A fresh run of the scenario in the given `Setup`, without user actions.
    New(Setup),
    /// A recorded run decoded from a share link, including its user actions.
    Shared(ShareLink),
    /// One run of a lab experiment: (scenario shown until it loads, the experiment, its configuration and seed).
    Trial(Setup, LabRoute, TrialId),
}

impl RunSpec {
    /// Determines the run to open: `link` (the URL's valid share link, if any), else a lab trial, else a fresh run.
    pub(super) fn parse(url: &Url, link: Option<ShareLink>, errors: &mut Vec<RouteError>) -> RunSpec {
        if let Some(link) = link {
            return RunSpec::Shared(link);
        }
        let setup = parse_setup(url, errors);
        match LabRoute::parse_trial(url, errors) {
            Some((lab, trial)) => RunSpec::Trial(setup, lab, trial),
            None => RunSpec::New(setup),
        }
    }

    /// The scenario to show when the page opens, with its id if it is a built-in one.
    pub fn setup(&self) -> Setup {
        match self {
            RunSpec::New(setup) | RunSpec::Trial(setup, ..) => setup.clone(),
            RunSpec::Shared(link) => Setup::from_scenario(link.scenarios()[0].clone()),
        }
    }

    pub fn algorithm(&self) -> Algorithm {
        match self {
            RunSpec::New(setup) | RunSpec::Trial(setup, ..) => setup.algorithm(),
            RunSpec::Shared(link) => link.scenarios()[0].algorithm,
        }
    }

    pub(super) fn to_query(&self) -> String {
        match self {
            RunSpec::New(setup) if fits_short_url(setup) => short_query(setup),
            RunSpec::New(setup) => format!("s={}", ShareLink::from_recording(setup.recording(), 0).encode()),
            RunSpec::Shared(link) => format!("s={}", link.encode()),
            RunSpec::Trial(_, lab, trial) => lab.trial_query(*trial),
        }
    }
}

fn parse_setup(url: &Url, errors: &mut Vec<RouteError>) -> Setup {
    let first = Algorithm::first();
    let segment = |index: usize| url.path.get(index).map(String::as_str).filter(|segment| !segment.is_empty());
    // The path may name a built-in scenario: `play/raft/split-vote` or `play/raft-split-vote`.
    let bare_builtin_id =
        segment(1).filter(|name| find_algorithm(name).is_none() && aliases::find_scenario(name).is_some());
    let algorithm_id = if bare_builtin_id.is_some() { None } else { segment(1) };
    let mut resolve = |key: &str, id: &str, fallback: Algorithm| {
        find_algorithm(id).unwrap_or_else(|| {
            match id {
                // The link failed to open, and its own error says why.
                CUSTOM_ID if url.parameter("s").is_some() => {}
                CUSTOM_ID => errors.push(RouteError::MissingCode),
                _ => errors.push(RouteError::invalid_parameter(key, id, aliases::standard_algorithm(fallback.id()))),
            }
            fallback
        })
    };
    let algorithm = algorithm_id.map_or(first, |id| resolve("algorithm", id, first));
    let parameter = url.parameter("alg").map(|parameter| parameter.trimmed_value());
    let algorithm = parameter.as_ref().map_or(algorithm, |id| resolve("alg", id, algorithm));
    let system = parameter.as_deref().or(algorithm_id).filter(|&name| name != algorithm.id());
    let preset = algorithm.presets().into_iter().find(|&preset| Some(preset) == system);
    let requested = url.parameters.iter().find(|parameter| matches!(parameter.key.as_str(), "scene" | "scenario"));
    let requested = requested.map(|parameter| (parameter.key.as_str(), parameter.trimmed_value()));
    let requested = requested.or_else(|| Some(("scenario", bare_builtin_id.or(segment(2))?.to_owned())));
    let builtin = requested.and_then(|(key, id)| {
        let found = BuiltinScenario::by_id(&format!("{}-{id}", algorithm.id())).or_else(|| aliases::find_scenario(&id));
        if found.is_none() {
            errors.push(RouteError::invalid_parameter(key, &id, t!("url-fallback-none")));
        }
        found
    });
    let mut setup = match (builtin, preset) {
        (Some(builtin), _) => Setup::from_builtin(builtin),
        (None, Some(preset)) => Setup::default_with_preset(algorithm, preset),
        (None, None) => Setup::default_for(algorithm),
    };
    for key in ["n", "timing", "seed", "job", "writes", "fencing"] {
        let Some(parameter) = url.parameter(key) else { continue };
        let value = parameter.trimmed_value();
        let default = match key {
            "n" => setup.scenario.nodes.to_string(),
            "timing" => setup.scenario.preset.to_owned(),
            "seed" => setup.scenario.seed.to_string(),
            "job" => t!("url-fallback-none").to_owned(),
            "writes" => "off".to_owned(),
            _ => setup.scenario.store.fencing.id().to_owned(),
        };
        setup = with_parameter(setup.clone(), key, &value).unwrap_or_else(|| {
            errors.push(RouteError::invalid_parameter(key, &value, &default));
            setup
        });
    }
    setup
}

/// Applies one URL parameter, such as `n=5`, to the scenario in `setup`. Returns `None` if the value is invalid.
fn with_parameter(mut setup: Setup, key: &str, value: &str) -> Option<Setup> {
    Some(match key {
        "n" => match value.parse().ok().filter(|nodes| (1..=MAX_NODES).contains(nodes))? {
            // Changing the size drops a built-in scenario's script, so skip it if the size is the same.
            nodes if nodes == setup.scenario.nodes => setup,
            nodes => setup.with_nodes(nodes),
        },
        "timing" => {
            let preset = setup.algorithm().presets().into_iter().find(|&preset| preset == value)?;
            setup.with_preset(preset)
        }
        "seed" => setup.with_seed(value.parse().ok()?),
        "job" => setup.with_job(*Job::BASIC.get(JOB_IDS.iter().position(|job| *job == value)?)?),
        "writes" => match value {
            "on" => setup.with_leader_writes(),
            "off" => setup,
            _ => return None,
        },
        _ => {
            match FencingMode::by_id(value)? {
                FencingMode::On => setup.scenario = setup.scenario.with_correct_fencing(),
                mode => setup.scenario.store.fencing = mode,
            }
            setup
        }
    })
}

/// Whether the readable URL from `short_url` captures the whole scenario, so that no share link is needed.
pub fn fits_short_url(setup: &Setup) -> bool {
    if setup.algorithm().code().is_some() {
        return false;
    }
    let seed = setup.scenario.seed;
    let rebuilt = match setup.builtin.and_then(BuiltinScenario::by_id) {
        Some(builtin) => Setup::from_builtin(builtin),
        None => Setup { scenario: Scenario::new(setup.algorithm()), builtin: None }
            .with_preset(setup.scenario.preset)
            .with_nodes(setup.scenario.nodes),
    };
    let rebuilt = if setup.has_leader_writes() { rebuilt.with_leader_writes() } else { rebuilt };
    rebuilt.with_seed(seed) == *setup
}

/// A readable URL fragment such as `#/play/raft?n=5&seed=17&timing=wide`. Built-in scenarios appear by id.
pub fn short_url(setup: &Setup) -> String {
    format!("#/play/{}?{}", setup.algorithm().id(), short_query(setup))
}

fn short_query(setup: &Setup) -> String {
    let scenario = &setup.scenario;
    if let Some(builtin) = setup.builtin {
        let store = BuiltinScenario::by_id(builtin).map(|builtin| builtin.scenario().store);
        let fencing = fencing_parameter(setup, store.unwrap_or_default());
        return format!("scene={builtin}&seed={}{fencing}", scenario.seed);
    }
    let writes = if setup.has_leader_writes() { "&writes=on" } else { "" };
    let query = format!("n={}&seed={}&timing={}{writes}", scenario.nodes, scenario.seed, scenario.preset);
    match scenario.workload.job {
        Job::None => query,
        job => format!("{query}&job={}{}", JOB_IDS[job as usize], fencing_parameter(setup, StoreConfig::default())),
    }
}

/// The `&fencing=` parameter, or an empty string if the store has its default settings.
fn fencing_parameter(setup: &Setup, default: StoreConfig) -> String {
    let store = setup.scenario.store;
    if store == default { String::new() } else { format!("&fencing={}", store.fencing.id()) }
}

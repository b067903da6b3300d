//! Opens one trial of an experiment on the Play page.

use super::loader::load_experiment;
use crate::ui::routing::browser_url;
use crate::ui::session::Session;
use conclave_engine::playback::bounded_seek::SeekTarget;
use conclave_engine::playback::recording::Recording;
use conclave_engine::scenarios::script::Trigger;
use conclave_engine::sim::time::{MILLISECOND, Micros};
use conclave_formats::url::{LabRoute, TrialId};
use conclave_text::messages::validation_errors::describe_scenario_error;
use conclave_text::t;
use leptos::task::spawn_local;

/// How long before the last timed script entry the trial opens, paused.
const LEAD_TIME: Micros = 50 * MILLISECOND;

/// Loads and opens a trial, or shows an error. Does nothing if the URL changes while the experiment is loading.
pub fn open_trial(session: Session, route: LabRoute, trial: TrialId) {
    session.pause();
    let initial_hash = browser_url::hash();
    spawn_local(async move {
        let load_result = load_experiment(&route).await;
        if browser_url::hash() != initial_hash {
            return;
        }
        browser_url::mark_active();
        let outcome = match load_result {
            Ok(loaded) => match loaded.experiment.cases.get(trial.case) {
                Some(case) => {
                    let mut scenario = case.scenario.clone();
                    scenario.seed = trial.seed;
                    let name = loaded.experiment.case_name(trial.case);
                    scenario.title =
                        t!("lab-run-title", title = loaded.experiment.title, case = name, run = trial.seed);
                    open_before_fault(session, Recording::new(scenario))
                }
                None => Err(t!("lab-error-no-case").to_owned()),
            },
            Err(errors) => Err(errors.first().cloned().unwrap_or_default()),
        };
        if let Err(message) = outcome {
            session.show_notice(message);
        }
    });
}

fn open_before_fault(session: Session, recording: Recording) -> Result<(), String> {
    let times = recording.scenario.script.iter().filter_map(|entry| match entry.trigger {
        Trigger::At(low, _) => Some(low),
        _ => None,
    });
    let at = times.max().unwrap_or(0).saturating_sub(LEAD_TIME);
    session.open_recording(recording, SeekTarget::At(at)).map(|_| ()).map_err(|error| describe_scenario_error(&error))
}

//! Opens one trial of an experiment on the Play page.

use super::loader::load_experiment;
use crate::ui::browser::history;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::session::Session;
use conclave_engine::lab::{Case, Experiment, MeasureUntil, Metric, WatchedTrial};
use conclave_engine::playback::{Recording, SeekTarget};
use conclave_engine::scenarios::ScenarioError;
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_formats::url::{LabRoute, TrialId};
use conclave_state::lab::readings::Readings;
use conclave_text::messages::{describe_scenario_error, format_metric};
use conclave_text::t;

/// An opened trial starts this long before its measurement starts, which is usually at a fault.
const LEAD_TIME: Micros = 50 * MILLISECOND;

/// Loads and opens a trial, or shows an error. Does nothing if the URL changes while the experiment is loading.
pub fn open_trial(session: Session, route: LabRoute, trial: TrialId) {
    session.pause();
    let initial_hash = history::hash();
    session.spawn(async move {
        let load_result = load_experiment(&route).await;
        if history::hash() != initial_hash {
            return;
        }
        history::mark_active();
        let experiment = match load_result {
            Ok(loaded) => loaded.experiment,
            Err(error) => return session.show_notice(error.to_string()),
        };
        let Some(case) = experiment.cases.get(trial.case) else {
            return session.show_notice(t!("lab-error-no-case").into());
        };
        if let Err(error) = open_before_fault(session, &experiment, case, trial) {
            return session.show_notice(describe_scenario_error(&error));
        }
        session.set_playing(!prefers_reduced_motion());
    });
}

fn open_before_fault(
    session: Session,
    experiment: &Experiment,
    case: &Case,
    trial: TrialId,
) -> Result<(), ScenarioError> {
    let WatchedTrial { mut scenario, result } = WatchedTrial::new(case, trial.seed)?;
    let name = experiment.case_name(trial.case);
    scenario.title = t!("lab-run-title", title = experiment.title, case = name, run = trial.seed);
    let plots_election = Readings::new(experiment, &[]).metric() == Metric::NewLeader;
    // A description takes the place of the hints, which would suggest other faults.
    scenario.description = match result.new_leader {
        Some(time) if plots_election && case.plan.until != MeasureUntil::End => {
            t!("lab-run-measured", title = scenario.title, time = format_metric(Metric::NewLeader, time))
        }
        _ => scenario.title.clone(),
    };
    let at = result.started_at.saturating_sub(LEAD_TIME);
    session.open_recording(Recording::new(scenario), SeekTarget::At(at)).map(drop)
}

//! Exports an experiment as CSV, PNG, an experiment file or a link.

use super::state::LabState;
use crate::ui::browser::downloads::{download, download_url};
use conclave_engine::lab::job_scheduler::Phase;
use conclave_output::report::{csv_header, write_csv_rows};
use conclave_state::lab::document::with_seeds;
use conclave_state::lab::experiment_run::ExperimentRun;
use leptos::prelude::*;

/// Downloads all results in the same CSV format that the CLI prints.
pub fn download_csv(lab: LabState) {
    let Some(loaded) = lab.loaded() else { return };
    let samples = lab.with_run(|run| run.samples(&loaded.experiment));
    let mut text = csv_header(&loaded.experiment) + "\n";
    for seed in samples.first_seed..samples.first_seed + samples.trials() {
        write_csv_rows(&loaded.experiment, &samples, seed, &mut text);
    }
    let _ = download(&format!("{}.csv", file_stem(lab)), &text, "");
}

/// Downloads the experiment as a file for `conclave-cli lab`, with the seeds of the plotted runs.
pub fn download_experiment(lab: LabState) {
    if let Some(loaded) = lab.loaded() {
        let document = with_seeds(loaded.json.clone(), lab.with_run(ExperimentRun::plan));
        let _ = download(&format!("{}.json", file_stem(lab)), &document, "");
    }
}

pub fn download_png(lab: LabState, canvas: &web_sys::HtmlCanvasElement) {
    if let Ok(url) = canvas.to_data_url() {
        download_url(&url, &format!("{}.png", file_stem(lab)));
    }
}

fn file_stem(lab: LabState) -> String {
    format!("conclave-{}", lab.with_route(|route| route.experiment.clone()))
}

/// A link that reproduces the results.
pub fn link(lab: LabState) -> String {
    let mut route = lab.with_route(Clone::clone);
    if lab.progress().phase != Phase::Idle {
        lab.with_run(ExperimentRun::plan).write_to(&mut route);
    }
    let page_url = window().location().href().unwrap_or_default();
    let page_url = page_url.split('#').next().unwrap_or_default();
    format!("{page_url}{}", lab.fragment(route))
}

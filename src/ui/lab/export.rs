//! Exports an experiment as CSV, PNG, an experiment file or a link.

use super::state::LabState;
use conclave_formats::report::lab_csv::{csv_header, write_csv_rows};
use conclave_text::t;
use leptos::prelude::*;
use wasm_bindgen::JsCast;

fn download_url(name: &str, url: &str) {
    let link =
        document().create_element("a").ok().and_then(|element| element.dyn_into::<web_sys::HtmlAnchorElement>().ok());
    if let Some(link) = link {
        link.set_href(url);
        link.set_download(name);
        link.click();
    }
}

fn download_text(name: &str, text: &str) {
    let parts = js_sys::Array::of1(&text.into());
    let Ok(blob) = web_sys::Blob::new_with_str_sequence(&parts) else { return };
    if let Ok(url) = web_sys::Url::create_object_url_with_blob(&blob) {
        download_url(name, &url);
        // The browser will have started the download by then.
        set_timeout(move || drop(web_sys::Url::revoke_object_url(&url)), std::time::Duration::from_secs(20));
    }
}

/// Downloads all results in the same CSV format that the CLI prints.
pub fn download_csv(lab: LabState) {
    let Some(loaded) = lab.loaded.get_untracked() else { return };
    let samples = lab.samples(&loaded.experiment);
    let mut text = csv_header(&loaded.experiment) + "\n";
    for seed in samples.first_seed..samples.first_seed + samples.trials() {
        write_csv_rows(&loaded.experiment, &samples, seed, &mut text);
    }
    download_text(&format!("{}.csv", file_stem(lab)), &text);
}

/// Downloads the experiment as a file for `conclave-cli lab`.
pub fn download_experiment(lab: LabState) {
    if let Some(loaded) = lab.loaded.get_untracked() {
        download_text(&format!("{}.json", file_stem(lab)), &loaded.document);
    }
}

pub fn download_png(lab: LabState, canvas: &web_sys::HtmlCanvasElement) {
    if let Ok(url) = canvas.to_data_url() {
        download_url(&format!("{}.png", file_stem(lab)), &url);
    }
}

fn file_stem(lab: LabState) -> String {
    format!("conclave-{}", lab.route.with_untracked(|route| route.experiment.clone()))
}

/// Copies a link that reproduces the results, and returns a confirmation message.
pub fn copy_link(lab: LabState) -> String {
    let last_seed = |first_seed: u64| first_seed + lab.trials.get_untracked().max(1) - 1;
    let mut route = lab.route.get_untracked();
    let first_seed = lab.first_seed.get_untracked();
    route.seeds = Some((first_seed, last_seed(first_seed)));
    let location = window().location();
    let page_url = location.href().unwrap_or_default();
    let page_url = page_url.split('#').next().unwrap_or_default();
    let link = format!("{page_url}{}", lab.fragment(route));
    let _ = window().navigator().clipboard().write_text(&link);
    t!("lab-copied").into()
}

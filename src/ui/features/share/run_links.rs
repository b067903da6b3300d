//! The URL parameters and the file name that identify the current run.

use crate::ui::browser::history::app_base_url;
use crate::ui::session::Session;
use conclave_engine::sim::MILLISECOND;
use conclave_formats::embed::EmbedConfig;
use conclave_formats::url::playback_parameters::format_url_time;
use conclave_formats::url::{fits_short_url, short_url};
use conclave_text::messages::share_dialog;
use leptos::prelude::*;

/// The name for exported files, without an extension, such as `conclave-raft-seed-7`.
pub fn file_stem(session: Session) -> String {
    session.setup().with_untracked(|setup| format!("conclave-{}-seed-{}", setup.algorithm().id(), setup.scenario.seed))
}

/// The URL query that reproduces the current run: readable parameters such as `n=5&seed=17` if they describe it fully,
/// and otherwise `s=` followed by the encoded run.
pub fn run_query(session: Session) -> String {
    let has_no_actions = session.action_count() == 0;
    let short_query = session.setup().with_untracked(|setup| {
        let fragment = (has_no_actions && fits_short_url(setup)).then(|| short_url(setup))?;
        let query = fragment.split_once('?')?.1.to_owned();
        // A built-in scenario's ID is enough only if the seed is unchanged.
        let builtin = setup.builtin.map(|builtin| format!("scene={builtin}"));
        let definition = setup.builtin.and_then(conclave_engine::scenarios::builtin::BuiltinScenario::by_id);
        let has_default_seed = definition.is_some_and(|builtin| builtin.scenario().seed == setup.scenario.seed);
        Some(builtin.filter(|_| has_default_seed).unwrap_or(query))
    });
    short_query.unwrap_or_else(|| format!("s={}", session.link().encode()))
}

/// An embed of the current run with the default size and options.
pub fn default_embed(session: Session) -> EmbedConfig {
    let words = session.words();
    session.setup().with_untracked(|setup| {
        let (protocol, scenario) = (setup.algorithm().id(), &setup.scenario);
        EmbedConfig {
            base_url: app_base_url(),
            algorithm_id: protocol.to_owned(),
            run_query: run_query(session),
            options: Vec::new(),
            width: 640,
            height: 400,
            title: share_dialog::frame_title(&scenario.title, &words.algorithm_name(protocol), scenario.nodes),
            image_file: file_stem(session) + ".svg",
        }
    })
}

/// The current position as a `t` parameter: a time, or an event number if more events are due at the same instant.
pub fn time_parameter(session: Session) -> String {
    let now = session.now().get_untracked();
    match session.with_sim(|sim| (sim.next_event_at(), sim.event_count())) {
        (Some(due), events) if due <= now && events > 0 => format!("e{}", events - 1),
        _ => format_url_time(now),
    }
}

/// The current simulated time in whole milliseconds.
pub fn now_ms(session: Session) -> u64 {
    session.now().get_untracked() / MILLISECOND
}

/// The link back to the run that every exported image includes. `base` is the app's URL.
pub fn image_link(session: Session, base: String) -> String {
    let mut frame = EmbedConfig { base_url: base, ..default_embed(session) };
    if !frame.run_query.starts_with("s=") {
        frame.options.push(("t", time_parameter(session)));
    }
    frame.play_url()
}

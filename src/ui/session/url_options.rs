//! Applies a URL's run and playback options to the session.

use super::Session;
use crate::ui::browser::reactive::render_effect;
use conclave_engine::playback::SeekTarget;
use conclave_engine::sim::Micros;
use conclave_formats::url::{AppRoute, Page, RouteError, RunSpec, ViewOptions};
use conclave_state::open_run::OpenRun;
use conclave_text::messages::describe_scenario_error;
use conclave_text::t;
use leptos::prelude::*;

/// Applies the URL's shared run, start time, speed and stop time to a session that already has the URL's scenario.
/// Returns error messages for the user.
pub fn apply_route(session: Session, route: &AppRoute) -> Vec<String> {
    let mut errors: Vec<String> = route.errors.iter().map(RouteError::message_with_fallback).collect();
    let view = &route.view;
    let (Page::Play(run) | Page::Embed(run)) = &route.page else {
        // The Compare page positions both of its sides.
        return errors;
    };
    session.change(OpenRun::treat_as_shared);
    match (run, view.start) {
        (RunSpec::Shared(link), at) => match session.open_link(link, at) {
            Ok(warnings) => errors.extend(warnings),
            Err(error) => {
                let problem = t!("url-invalid-run", reason = describe_scenario_error(&error));
                errors.push(format!("{problem} {}", t!("url-showing-default")));
            }
        },
        (_, Some(at)) if !session.seek_bounded(at) => errors.push(t!("url-seek-too-far").into()),
        (RunSpec::New(_), None) if view.stop.is_none() && matches!(route.page, Page::Play(_)) => {
            session.change(OpenRun::skip_first_election);
        }
        _ => {}
    }
    if let Some(speed) = view.speed {
        session.set_nearest_speed(speed);
    }
    // Embeds enforce their stop time separately, on every playback.
    if let Some(stop) = view.stop.filter(|_| matches!(route.page, Page::Play(_))) {
        pause_at(session, stop);
    }
    errors
}

/// The appearance parameters that autosave keeps in the URL, such as `&theme=dark`.
pub fn appearance_query(view: &ViewOptions) -> String {
    ViewOptions { theme: view.theme, presentation: view.presentation, ..ViewOptions::default() }.query_suffix()
}

/// Pauses the first time that playback passes `stop`.
pub fn pause_at(session: Session, stop: Micros) {
    let generation = session.generation().get_untracked();
    let is_done = StoredValue::new(session.with_run(OpenRun::destination_time) >= stop);
    render_effect(move || {
        let now = session.now().get();
        let is_playing_same_run =
            session.playing().get_untracked() && session.generation().get_untracked() == generation;
        if is_playing_same_run && now >= stop && !is_done.get_value() {
            is_done.set_value(true);
            session.pause();
            session.seek_bounded(SeekTarget::At(stop));
        }
    });
}

//! The embedded Logs page. The host page supplies a saved trace and uses the same `postMessage` protocol as for
//! simulated runs.

use super::import::load_text;
use super::state::{LoadState, LogViewer};
use crate::ui::browser::history;
use crate::ui::browser::host_messages::{host_window, listen_for_commands, post_event};
use crate::ui::browser::host_style::apply_style;
use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::timers::wall_clock_ms;
use conclave_formats::embed::{Command, Event, EventTracker};
use conclave_formats::url::Url;
use conclave_logs::replay::{ObservedRun, ObservedStatus};
use conclave_render::Theme;
use conclave_text::t;
use leptos::prelude::*;
use std::cell::{Cell, RefCell};

/// Interval between the `time` events that report the playback position to the host page.
const TIME_EVENT_INTERVAL_MS: f64 = 250.0;

pub fn is_embedded() -> bool {
    Url::parse(&history::hash()).parameters.iter().any(|parameter| parameter.key == "frame")
}

/// Connects the viewer to the host page for the lifetime of the iframe.
pub fn connect(viewer: LogViewer, preferences: Preferences) {
    let Some(host) = host_window() else { return };
    listen_for_commands(host, move |command, _| execute(command, viewer, preferences));
    // `ready` is posted twice: when the embed can accept a trace, and when it has loaded one.
    Effect::new(move |_| {
        let ready = |title| Event::Ready { title, at: viewer.position_untracked().now, is_figure: false };
        let event = viewer.with_state(|state| match state {
            LoadState::Empty => Some(ready(document().title())),
            LoadState::Parsing(..) => None,
            LoadState::Failed(message) => Some(Event::Error { message: t!("embed-load-failed", reason = message) }),
            LoadState::Loaded(incident) => Some(ready(incident.run.describe_cluster())),
        });
        event.iter().for_each(post_event);
    });
    Effect::new(move |_| {
        post_event(&Event::StateChange {
            playing: viewer.is_playing(),
            at: viewer.position_untracked().now,
            speed: None,
        });
    });
    let last_posted = Cell::new(0.0);
    Effect::new(move |_| {
        let (at, wall_ms) = (viewer.now(), wall_clock_ms());
        if !viewer.is_playing() || wall_ms - last_posted.get() >= TIME_EVENT_INTERVAL_MS {
            last_posted.set(wall_ms);
            post_event(&Event::Time { at });
        }
    });
    let tracker = RefCell::new(EventTracker::default());
    Effect::new(move |_| {
        let states = viewer.member_states();
        if let Some(incident) = viewer.incident() {
            let moment = ObservedStatus { run: &incident.run, states: &states, now: viewer.position_untracked().now };
            tracker.borrow_mut().poll(&moment).iter().for_each(post_event);
        }
    });
}

/// Why a well-formed command from the host page can't be applied to the embedded log viewer.
#[derive(Debug, thiserror::Error)]
enum ExecuteError {
    #[error("{}", t!("embed-speed-in-trace"))]
    SpeedUnsupported,
    #[error("{}", t!("embed-load-failed", reason = t!("embed-traces-only")))]
    NotATrace,
}

fn execute(command: Command, viewer: LogViewer, preferences: Preferences) -> Result<(), ExecuteError> {
    match command {
        Command::LoadTrace(text) if ObservedRun::parse(&text).is_some() => viewer.load_trace(text),
        Command::LoadTrace(text) => load_text(viewer, &text),
        Command::Play => viewer.play(),
        Command::Pause => viewer.pause(),
        Command::StepForward => viewer.step(true),
        Command::StepBackward => viewer.step(false),
        Command::Seek(to) => viewer.seek(to),
        Command::SeekEvent(event) => seek_event(viewer, event),
        Command::SetTheme(name) => {
            if let Some(theme) = Theme::from_name(name) {
                preferences.override_theme(theme);
            }
        }
        Command::SetStyle(style) => apply_style(&style, preferences),
        Command::SetSpeed(_) => return Err(ExecuteError::SpeedUnsupported),
        Command::LoadScenario(_) | Command::LoadLink(_) | Command::LoadDocument(_) => {
            return Err(ExecuteError::NotATrace);
        }
    }
    Ok(())
}

/// Seeks to just after the event with this 1-based number, or after the last event.
fn seek_event(viewer: LogViewer, number: u64) {
    let last = viewer.incident_untracked().map_or(0, |incident| incident.run.events.len());
    match usize::try_from(number).unwrap_or(last).min(last).checked_sub(1) {
        Some(event) => viewer.go_to_event(event),
        None => viewer.seek(0),
    }
}

//! Carries out the host page's commands, and reports the run's events to it.

use super::incremental_seek::SeekGoal;
use super::opening::{load_document, load_url};
use super::state::Embed;
use crate::ui::browser::host_messages::{host_window, listen_for_commands, post_event};
use crate::ui::browser::host_style::apply_style;
use crate::ui::browser::preferences::Preferences;
use conclave_formats::embed::{Command, Event, EventTracker, MAX_SEEK_TIME};
use conclave_render::Theme;
use conclave_render::story::SPEEDS;
use conclave_state::open_run::OpenRun;
use conclave_text::t;
use leptos::prelude::*;
use std::cell::{Cell, RefCell};

/// Connects the embed to the host page for the lifetime of the iframe.
pub fn connect(embed: Embed, preferences: Preferences) {
    let Some(host) = host_window() else { return };
    let session = embed.session();
    listen_for_commands(host, move |command, immediate| execute(command, embed, preferences, immediate));
    Effect::new(move |_| {
        let (playing, speed) = (session.playing().get(), SPEEDS[session.speed().get()]);
        if embed.has_run() {
            post_event(&Event::StateChange { playing, at: session.now().get_untracked(), speed: Some(speed) });
        }
    });
    let time = Memo::new(move |_| embed.has_run().then(|| session.panel_tick().get()));
    Effect::new(move |_| time.get().map(|at| post_event(&Event::Time { at })));
    let tracker = RefCell::new(EventTracker::default());
    let seen_restarts = Cell::new(0);
    session.subscribe(move |sim, changes| {
        // A figure that starts over reports its leader again.
        let restarts = session.with_run(OpenRun::restart_count);
        if seen_restarts.replace(restarts) != restarts {
            tracker.take();
        }
        if changes.role_states || changes.slots == u64::MAX || changes.network {
            tracker.borrow_mut().poll(sim).iter().for_each(post_event);
        }
    });
}

/// Why a well-formed command from the host page can't be applied to a simulated run.
#[derive(Debug, thiserror::Error)]
enum ExecuteError {
    #[error("{}", t!("embed-seek-invalid"))]
    SeekOutOfRange,
    #[error("{}", t!("embed-no-run"))]
    NoRun,
    #[error("{}", t!("embed-load-needs-trace-element"))]
    TraceUnsupported,
    #[error("{}", t!("embed-speed-unsupported"))]
    SpeedUnsupported,
}

fn execute(command: Command, embed: Embed, preferences: Preferences, immediate: bool) -> Result<(), ExecuteError> {
    let session = embed.session();
    if !matches!(command, Command::Seek(_) | Command::SeekEvent(_)) {
        // A short seek finishes before the next command.
        embed.seek().run_batch();
    }
    match command {
        Command::LoadScenario(id) => load_url(embed, format!("/play/?scene={id}")),
        Command::LoadLink(fragment) => load_url(embed, fragment),
        Command::LoadDocument(text) => load_document(embed, text),
        Command::LoadTrace(_) => return Err(ExecuteError::TraceUnsupported),
        Command::SetTheme(name) => {
            if let Some(theme) = Theme::from_name(name) {
                preferences.override_theme(theme);
            }
        }
        Command::SetStyle(style) => apply_style(&style, preferences),
        _ if !untrack(|| embed.has_run()) => return Err(ExecuteError::NoRun),
        Command::Play => session.play(),
        Command::Pause => session.pause(),
        Command::StepForward => session.step(),
        Command::StepBackward => session.step_back(),
        Command::Seek(to) if to > MAX_SEEK_TIME => return Err(ExecuteError::SeekOutOfRange),
        Command::Seek(to) => embed.seek().start(SeekGoal::Time(to), immediate),
        Command::SeekEvent(event) => embed.seek().start(SeekGoal::Event(event), immediate),
        Command::SetSpeed((numerator, denominator)) => {
            let is_match = |&(a, b): &(u32, u32)| numerator * u64::from(b) == denominator * u64::from(a);
            let index = SPEEDS.iter().position(is_match);
            session.set_speed(index.ok_or(ExecuteError::SpeedUnsupported)?);
        }
    }
    Ok(())
}

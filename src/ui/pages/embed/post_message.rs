//! Receives the host page's commands, and reports the run's events to it.

use super::commands::Commands;
use super::state::Embed;
use crate::ui::browser::host_messages::{host_window, listen_for_commands, post_event};
use conclave_formats::embed::{Event, EventTracker};
use conclave_render::story::SPEEDS;
use conclave_state::open_run::OpenRun;
use leptos::prelude::*;
use std::cell::{Cell, RefCell};

/// Connects the embed to the host page for the lifetime of the iframe.
pub fn connect(embed: Embed, commands: Commands) {
    let Some(host) = host_window() else { return };
    let session = embed.session();
    listen_for_commands(host, move |command, immediate| commands.execute(command, immediate));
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

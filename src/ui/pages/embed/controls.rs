//! Controls and input handling that only embeds use.

use crate::ui::browser::listeners::{add_capturing_listener, add_listener};
use crate::ui::browser::preferences::Preferences;
use crate::ui::features::presentation::full_screen;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_text::{Topic, describe_event, format_instant, t};
use leptos::prelude::*;

/// Pauses playback at the stop time, or rewinds if the run loops. Pressing Play there also rewinds.
pub fn enforce_stop_time(session: Session, stop: Option<Micros>, looping: bool) {
    let Some(stop) = stop else { return };
    let now = session.now().get_untracked();
    let start = if now < stop { now } else { 0 };
    Effect::new(move |was_playing: Option<bool>| {
        let playing = session.playing().get();
        if playing && session.now().get() >= stop {
            match was_playing == Some(true) && !looping {
                true => {
                    session.pause();
                    session.seek(stop);
                    return false;
                }
                false => session.seek(start),
            }
        }
        playing
    });
}

/// Enables single-key shortcuts after the first click in the iframe. Until then, those keys belong to the host page.
pub fn enable_shortcuts_on_click(preferences: Preferences) {
    add_listener(&document(), "pointerdown", move |_: web_sys::Event| preferences.enable_shortcuts());
}

/// Lets wheel events scroll the host page. The embed handles only Ctrl+wheel, which zooms.
pub fn pass_wheel_to_host() {
    add_capturing_listener(&window(), "wheel", |event: web_sys::WheelEvent| {
        if !event.ctrl_key() {
            event.stop_propagation();
        }
    });
}

/// The latest fault, leadership and client events.
#[component]
pub fn RecentEvents(session: Session) -> impl IntoView {
    const MAX_LINES: usize = 3;
    let lines = move || {
        let words = session.words();
        session.with_sim_tracked(|sim| {
            let is_relevant = |topic: Topic| matches!(topic, Topic::Actions | Topic::Leadership | Topic::Clients);
            let lines = sim.history().events().rev().map(|event| describe_event(&words, sim, event));
            let mut lines: Vec<_> =
                lines.filter(|line| !line.routine && is_relevant(line.topic)).take(MAX_LINES).collect();
            lines.reverse();
            lines
        })
    };
    view! {
        <ol class="embed-log" aria-label=t!("menu-events")>
            {move || lines().into_iter().map(|line| view! { <li><b>{format_instant(line.at / MILLISECOND * MILLISECOND)}</b>{line.text}</li> }).collect_view()}
        </ol>
    }
}

/// A full-screen toggle, shown only if the host page allows full screen.
#[component]
pub fn FullScreenButton(session: Session) -> impl IntoView {
    let toggle = move |_| match full_screen::is_active() {
        true => full_screen::exit(),
        false => full_screen::enter(session),
    };
    document().fullscreen_enabled().then(|| {
        view! {
            <button class="btn icon quiet embed-full" data-act="FullScreen" aria-label=t!("embed-full-screen") title=t!("embed-full-screen") on:click=toggle>
                <Icon glyph=Glyph::FullScreen/>
            </button>
        }
    })
}

#[component]
pub fn PlayButton(session: Session) -> impl IntoView {
    let name = move || if session.playing().get() { t!("playback-pause") } else { t!("playback-play") };
    let glyph = Signal::derive(move || if session.playing().get() { Glyph::PauseBars } else { Glyph::Play });
    view! {
        <button class="btn play-button" data-act="Play" aria-label=name aria-keyshortcuts="Space" on:click=move |_| session.toggle_playback()>
            <Icon glyph/>
            {name}
        </button>
    }
}

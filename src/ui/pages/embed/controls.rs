//! Controls and input handling that only embeds use.

use crate::ui::browser::preferences::Preferences;
use crate::ui::browser::reactive::SetIfChanged;
use crate::ui::features::presentation::full_screen;
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::sim::{MILLISECOND, Micros};
use conclave_text::{Topic, describe_event, format_instant, t};
use leptos::prelude::*;
use wasm_bindgen::prelude::*;

/// A signal with the iframe's width and height.
pub fn frame_size() -> RwSignal<(f64, f64)> {
    let measure = || {
        let dimension = |value: Result<JsValue, JsValue>| value.ok().and_then(|value| value.as_f64()).unwrap_or(0.0);
        (dimension(window().inner_width()), dimension(window().inner_height()))
    };
    let size = RwSignal::new(measure());
    let on_resize = Closure::<dyn FnMut()>::new(move || size.set_if_changed(measure()));
    let _ = window().add_event_listener_with_callback("resize", on_resize.as_ref().unchecked_ref());
    on_resize.forget();
    size
}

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
    let on_click = Closure::<dyn FnMut()>::new(move || preferences.enable_shortcuts());
    let _ = document().add_event_listener_with_callback("pointerdown", on_click.as_ref().unchecked_ref());
    on_click.forget();
}

/// Lets wheel events scroll the host page. The embed handles only Ctrl+wheel, which zooms.
pub fn pass_wheel_to_host() {
    let on_wheel = Closure::<dyn FnMut(web_sys::WheelEvent)>::new(|event: web_sys::WheelEvent| {
        if !event.ctrl_key() {
            event.stop_propagation();
        }
    });
    let _ = window().add_event_listener_with_callback_and_bool("wheel", on_wheel.as_ref().unchecked_ref(), true);
    on_wheel.forget();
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

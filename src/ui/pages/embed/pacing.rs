//! Plays an embed on the schedule that GIFs use, and times the author's captions.

use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::playback::{CaptionTrack, UserAction};
use conclave_engine::sim::Micros;
use conclave_render::story::Pace;
use conclave_state::story_pacer::StoryPacer;
use conclave_text::t;
use leptos::prelude::*;

/// A value that changes whenever the run is replaced or its user actions change.
pub fn run_version(session: Session) -> Memo<(u32, Vec<UserAction>)> {
    Memo::new(move |_| {
        session.panel_tick().track();
        (session.generation().get(), session.with_recording(|recording, _| recording.actions.clone()))
    })
}

/// The author's caption for the current moment, which may be empty. `None` before the first one.
pub fn current_caption(session: Session) -> Memo<Option<String>> {
    let version = run_version(session);
    let track =
        Memo::new(move |_| version.with(|_| session.with_recording(|recording, _| CaptionTrack::resolve(recording))));
    Memo::new(move |_| {
        let now = session.now().get();
        track.with(|track| (track.cues().first()?.at <= now).then(|| track.at(now).unwrap_or_default().to_owned()))
    })
}

/// Paces the player from wherever it is, up to `stop`, and says when it isn't at its normal speed.
#[component]
pub fn PaceIndicator(session: Session, pace: RwSignal<Pace>, stop: Option<Micros>) -> impl IntoView {
    let pacer = StoredValue::new_local(StoryPacer::default());
    session.set_pacer(Box::new(move |player, frame| {
        let mut pacer = pacer.write_value();
        let played = pacer.play_frame(player, frame);
        pace.set_if_changed(pacer.pace());
        played
    }));
    let version = run_version(session);
    let is_paced = move || session.playing().get() && !session.is_speed_fixed().get();
    let mut planned = None;
    render_effect(move || {
        session.panel_tick().track();
        let (now, version) = (session.now().get_untracked(), version.get());
        if is_paced() && planned.as_ref().is_none_or(|(old, from)| *old != version || now < *from) {
            let until = stop.filter(|&stop| now < stop);
            pacer.set_value(session.with_recording(|recording, _| StoryPacer::plan(recording, Some(now), until)));
            pace.set_if_changed(Pace::Normal);
            planned = Some((version, now));
        }
    });
    let is = move |wanted: Pace| is_paced() && pace.get() == wanted;
    view! {
        <p class="slow-motion" class:on=move || is(Pace::SlowMotion)><Icon glyph=Glyph::Slow/>{t!("playback-slowed")}</p>
        <p class="slow-motion" class:on=move || is(Pace::FastForward)>{t!("embed-skipping-idle-time")}</p>
    }
}

/// Whether time is passing too fast for messages to be drawn.
pub fn is_skipping(session: Session, pace: Pace) -> bool {
    pace == Pace::FastForward && session.playing().get() && !session.is_speed_fixed().get()
}

//! Plays an embed on the schedule that GIFs use, and times the author's captions.

use crate::ui::browser::reactive::{SetIfChanged, render_effect};
use crate::ui::session::Session;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::playback::{CaptionTrack, UserAction, to_sim_time};
use conclave_engine::sim::Micros;
use conclave_render::story::{Pace, Story};
use conclave_state::open_run::Frame;
use conclave_text::t;
use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct Pacing {
    session: Session,
    /// Without a story, the run plays at its normal speed.
    story: StoredValue<Option<Story>, LocalStorage>,
    pub pace: RwSignal<Pace>,
    /// Whether the story's last caption has had its time.
    pub is_over: RwSignal<bool>,
}

impl Pacing {
    /// Takes over the session's pace.
    pub fn start(session: Session, pace: RwSignal<Pace>) -> Pacing {
        let (story, is_over) = (StoredValue::new_local(None::<Story>), RwSignal::new(false));
        session.set_pacer(Box::new(move |player, Frame { wall_time, speed, .. }| {
            let now = player.now();
            let planned = story.try_update_value(|story| {
                let story = story.as_mut()?;
                let to = story.advance(now, wall_time);
                pace.set_if_changed(story.pace());
                is_over.set_if_changed(story.is_over());
                Some(to.saturating_sub(now))
            });
            player.advance(planned.flatten().unwrap_or_else(|| to_sim_time(wall_time, speed))).into()
        }));
        Pacing { session, story, pace, is_over }
    }

    /// Plans the session's run as it is now. Returns where the story begins and ends, unless it is too long to plan.
    pub fn plan(&self, from: Option<Micros>, to: Option<Micros>) -> Option<(Micros, Micros)> {
        let story = self.session.with_recording(|recording, _| Story::plan(recording, from, to)).ok();
        let span = story.as_ref().map(|story| (story.span().from, story.span().to));
        self.story.set_value(story);
        self.pace.set_if_changed(Pace::Normal);
        self.is_over.set_if_changed(false);
        span
    }

    pub fn has_story(&self) -> bool {
        self.story.with_value(Option::is_some)
    }
}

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
    let pacing = Pacing::start(session, pace);
    let version = run_version(session);
    let is_paced = move || session.playing().get() && !session.is_speed_fixed().get();
    let mut planned = None;
    render_effect(move || {
        session.panel_tick().track();
        let (now, version) = (session.now().get_untracked(), version.get());
        if is_paced() && planned.as_ref().is_none_or(|(old, from)| *old != version || now < *from) {
            pacing.plan(Some(now), stop.filter(|&stop| now < stop));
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
pub fn is_skipping(session: Session, pace: RwSignal<Pace>) -> bool {
    pace.get() == Pace::FastForward && session.playing().get() && !session.is_speed_fixed().get()
}

//! The controls that move through the run, to find the moment for a caption.

use super::draft::{Draft, format_time};
use super::preview::Preview;
use crate::ui::session::open_run::story;
use crate::ui::widgets::icon::{Glyph, Icon};
use conclave_engine::playback::last_action_time;
use conclave_engine::sim::{MILLISECOND, MINUTE, Micros, SECOND};
use conclave_formats::figure_draft::nearest_app_change;
use conclave_render::story::Story;
use conclave_text::t;
use leptos::prelude::*;

/// How far **Next event** looks for the app's news once the cluster has none left.
const APP_LOOKAHEAD: Micros = MINUTE;

#[component]
pub fn MomentPicker(draft: Draft, preview: Preview) -> impl IntoView {
    let session = draft.session();
    let story_end = Memo::new(move |_| {
        draft.figure().with(|figure| match Story::plan(figure, None, None) {
            Ok(story) => story.span().to,
            Err(_) => last_action_time(figure) + SECOND,
        })
    });
    let open_end = move || story_end.get().max(session.latest_time().get());
    let end_ms = move || draft.until().unwrap_or_else(open_end).div_ceil(MILLISECOND);
    let on_slide = move |event| {
        if let Ok(ms) = event_target_value(&event).parse::<f64>() {
            preview.go_to(ms.round() as Micros * MILLISECOND);
        }
    };
    let step = move |is_forward: bool| {
        // Several changes can share a millisecond, which is as precise as a caption gets.
        let from = untrack(|| draft.moment());
        if is_forward && untrack(|| draft.until()) == Some(from) {
            return;
        }
        if session.now().get_untracked() > from {
            preview.go_to(from);
        }
        let (at, is_change) = loop {
            let before = session.moment();
            let is_change = story::step_now(session, is_forward);
            let at = untrack(|| draft.moment());
            if at != from || session.moment() == before {
                break (at, is_change);
            }
        };
        // The headline is about the cluster, so its changes miss the app's.
        let limit = match (is_change, is_forward) {
            (true, _) => at,
            (false, true) => at + APP_LOOKAHEAD,
            (false, false) => 0,
        };
        preview.go_to(nearest_app_change(&session.recording(), from, limit).unwrap_or(at));
    };
    let is_in_figure = move || session.now().get() <= draft.moment();
    let has_steps = move || draft.ends_in_steps();
    view! {
        <div class="author-time" class:gone=has_steps>
            <button class="btn icon" aria-label=t!("authoring-previous") title=t!("authoring-previous") on:click=move |_| step(false)>
                <Icon glyph=Glyph::StepBack/>
            </button>
            <input
                type="range"
                min="0"
                max=end_ms
                step="any"
                aria-label=t!("authoring-moment")
                aria-valuetext=move || format_time(draft.moment())
                prop:value=move || (draft.moment() / MILLISECOND).min(end_ms()).to_string()
                on:input=on_slide
            />
            <button class="btn icon" aria-label=t!("authoring-next") title=t!("authoring-next") on:click=move |_| step(true)>
                <Icon glyph=Glyph::StepForward/>
            </button>
            {Preview::is_available().then(|| view! {
                <button class="btn" on:click=move |_| if untrack(|| preview.is_moving()) { preview.pause() } else { preview.play_from_start() }>
                    {move || {
                        let (glyph, label) = if preview.is_moving() { (Glyph::PauseBars, t!("playback-pause")) } else { (Glyph::Play, t!("authoring-play")) };
                        view! { <Icon glyph/>{label} }
                    }}
                </button>
            })}
        </div>
        <p class="hint author-now" class:gone=has_steps>
            <b>{move || format_time(draft.moment())}</b> " "
            {move || is_in_figure().then(|| session.headline().with(|headline| headline.title.clone()))}
        </p>
    }
}

//! The text that goes with the picture: what to watch while a step plays, and then its caption.

use super::player::LessonPlayer;
use crate::ui::features::failover::PhaseBar;
use conclave_render::model::escape_xml;
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use leptos::prelude::*;

/// The name of the lesson or of the list of scenes, and the position in it.
#[component]
pub fn LessonHeading(player: LessonPlayer, title: String) -> impl IntoView {
    let position = move || {
        let (number, total) = (player.step() + 1, player.step_count());
        let disabled_rules = player.session().disabled_rules_suffix();
        match player.has_scenes() {
            true => t!("scenes-position", number, total) + &disabled_rules,
            false if disabled_rules.is_empty() => t!("learn-step-of", number, total),
            // The rule's effect is what the lesson asks about.
            false => t!("learn-step-without-rule", number, total),
        }
    };
    // Each step starts at the top of its text.
    let place = Memo::new(move |_| (player.step(), player.answer().is_some()));
    Effect::new(move |_| {
        place.track();
        if let Some(column) = document().get_element_by_id("learn-text") {
            column.set_scroll_top(0);
        }
    });
    view! { <header class="lesson-heading"><h1>{title}</h1><p>{position}</p></header> }
}

/// The current step's title and text. During free play, the run's headline takes their place.
#[component]
pub fn StepText(player: LessonPlayer) -> impl IntoView {
    let texts = Memo::new(move |_| {
        if player.mode() == LessonMode::Free && !player.is_caption_current() {
            return player.session().headline().with(|headline| (headline.title.clone(), headline.details.clone()));
        }
        let step = player.step();
        let stop = player.with_stops(|stops| stops.get(step).cloned()).unwrap_or_default();
        match player.is_approaching() {
            true if stop.watch.is_empty() => (stop.title, t!("learn-watch-step").to_owned()),
            true => (stop.title, stop.watch),
            false => (stop.title, stop.caption),
        }
    });
    let shows_phases = move || {
        !player.is_approaching()
            && player.directing_step().is_some_and(|step| step.highlights.iter().any(|it| *it == "phases"))
    };
    // An answer moves the run past the moment that the caption describes.
    let is_outdated = move || player.answer().is_some() && player.mode() != LessonMode::Free;
    view! {
        <div class="step" data-mode=move || format!("{:?}", player.mode()) hidden=is_outdated>
            <h2 class="step-title">{move || texts.get().0}</h2>
            <p
                class="caption"
                class:watch-cue=move || player.is_approaching()
                data-words="2"
                inner_html=move || escape_xml(&texts.get().1)
            ></p>
            <Show when=shows_phases><PhaseBar session=player.session()/></Show>
        </div>
    }
}

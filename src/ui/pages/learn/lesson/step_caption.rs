//! Shows the current step's caption beside the stage, or the run's headline during free play.
//!
//! It is hidden from screen readers, which get the same text from the text column.

use super::player::{LessonMode, LessonPlayer};
use conclave_learn::lesson::walkthrough::Stop;
use conclave_render::model::escape_xml;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn StepCaption(player: LessonPlayer) -> impl IntoView {
    let headline = player.session().headline();
    let show_headline = move || player.mode() == LessonMode::Free && !player.is_caption_current();
    let step = move || player.approaching_step().unwrap_or_else(|| player.step());
    let stop_text = move |field: fn(&Stop) -> &String| {
        let step = step();
        player.with_stops(|stops| stops.get(step).map(field).cloned().unwrap_or_default())
    };
    let title = move || match show_headline() {
        true => headline.with(|headline| headline.title.clone()),
        false => stop_text(|stop| &stop.title),
    };
    let caption = move || match show_headline() {
        true => headline.with(|headline| headline.details.clone()),
        // A caption describes its own moment, which the picture hasn't reached yet.
        false if player.approaching_step().is_some() => String::new(),
        false => stop_text(|stop| &stop.caption),
    };
    let position = move || {
        let (lesson, number, total) = (player.title(), step() + 1, player.last_step() + 1);
        let position = match player.has_scenes() {
            true => t!("scenes-position", lesson, number, total),
            false => t!("learn-lesson-step", lesson, number, total),
        };
        position + &player.session().disabled_rules_suffix()
    };
    view! {
        <div class="headline" aria-hidden="true">
            <p class="step-of">{position}</p>
            <p class="headline-title">{title}</p>
            <p class="headline-why" data-words="2" inner_html=move || escape_xml(&caption())></p>
        </div>
    }
}

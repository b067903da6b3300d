//! The screens before the first part and after the last.

use super::checklist::render_missed_points;
use super::say::render_details;
use super::walk::Walk;
use crate::ui::pages::learn::design::page::Simplifications;
use crate::ui::pages::learn::interview::plan_navigation::NextStepButton;
use crate::ui::pages::learn::review::notice::ReviewNotice;
use crate::ui::pages::learn::trainer::storage;
use crate::ui::pages::learn::trainer::undo::UndoButton;
use conclave_learn::design::Part;
use conclave_learn::mock_attempt::MockPhase;
use conclave_state::progress_store::Deletion;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn Introduction(walk: Walk) -> impl IntoView {
    let open = walk.open;
    let design = open.design.read_value();
    let set_timed = move |event| open.save(&|attempt, _, _, _| attempt.is_timed = event_target_checked(&event));
    view! {
        <h2 class="design-question">{design.about.clone()}</h2>
        <p>{t!("design-how", parts = design.parts.len())}</p>
        <label class="point">
            <input type="checkbox" prop:checked=move || open.attempt().is_timed on:change=set_timed/>
            <span>{t!("design-timed", minutes = design.speaking_minutes())}</span>
        </label>
        <Exits walk/>
    }
}

#[component]
pub fn Summary(walk: Walk) -> impl IntoView {
    let design = walk.open.design.read_value();
    let answer = |part: &Part| {
        view! {
            <h3>{part.question.clone()}</h3>
            <blockquote class="design-answer">{part.short_answer.clone()}</blockquote>
            {render_details(part)}
        }
    };
    view! {
        <h2 class="design-question">{t!("design-recommended-design")}</h2>
        <ul class="bullets">{design.recap.iter().map(|line| view! { <li>{line.clone()}</li> }).collect_view()}</ul>
        <h3>{t!("design-narrate")}</h3>
        <blockquote class="design-answer">{design.story.clone()}</blockquote>
        <NextStepButton/>
        <ReviewNotice/>
        {render_missed_points(&design)}
        <h2>{t!("design-answers")}</h2>
        {design.parts.iter().map(answer).collect_view()}
        <Simplifications open=walk.open/>
        <Exits walk/>
    }
}

#[component]
fn Exits(walk: Walk) -> impl IntoView {
    let open = walk.open;
    let deletion = Deletion::Design(open.design.read_value().id.clone());
    let restart = move |_| {
        let id = open.design.read_value().id.clone();
        walk.show(MockPhase::Intro);
        storage::delete(&Deletion::Design(id.clone()), |progress| progress.remove_mock_attempt(&id));
    };
    let on_undo = Callback::new(move |()| walk.show(open.attempt().phase(open.design.read_value().parts.len())));
    view! {
        <p class="go">
            <a href="#/learn/interview">{t!("learn-interview-prep")}</a>
            <button class="linkish" data-act="Begin" hidden=move || !open.attempt().has_begun() on:click=restart>
                {t!("design-restart")}
            </button>
            <UndoButton deletion on_undo/>
        </p>
    }
}

//! The lesson page: the current step's text and question, and the navigation bar.

use super::content_loader::{fetch, render_loaded};
use super::course::lesson_end::LessonEnd;
use super::lesson_player::{Guide, GuideMode};
use super::route::{self, LearnRoute};
use super::stage_pane::FreePlayButton;
use super::step_navigation::{Pager, StepDots, StepQuestion, StepText};
use super::trainer::storage;
use crate::ui::browser::media::prefers_reduced_motion;
use crate::ui::features::overlays::Overlays;
use crate::ui::widgets::linked_text::render_linked;
use conclave_formats::url::LearnPage;
use conclave_learn::course::lesson_key;
use conclave_learn::lesson::{Lesson, parse_lesson};
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn LessonPage(id: String, guide: Guide, route: RwSignal<LearnRoute>, locked: bool) -> impl IntoView {
    let lesson = fetch(format!("lessons/{id}.json"), parse_lesson);
    render_loaded(lesson, move |lesson| view! { <LessonView id=id.clone() lesson guide route locked/> }.into_any())
}

#[component]
fn LessonView(id: String, lesson: Lesson, guide: Guide, route: RwSignal<LearnRoute>, locked: bool) -> impl IntoView {
    guide.title.set(lesson.title.clone());
    let offers_duel = !locked && lesson.walkthrough.recording.scenario.is_single_decree();
    let start_step = lesson.walkthrough.step_numbers().index(route.with_untracked(|route| route.step));
    let error = guide.start(lesson.walkthrough, start_step).err().map(|error| error.to_string());
    let show_questions = route.with_untracked(|route| !route.view.skip_questions);
    sync_step_with_url(guide, route, LearnPage::Lesson(id.clone()));
    save_progress(guide, route, &id);
    offer_scenes(guide);
    let at_end = move || guide.step.get() >= guide.last_step();
    let notes_url = format!("#/learn/teach/{id}");
    let sources = StoredValue::new(lesson.teacher.sources);
    view! {
        <article class="lesson">
            <div class="sr">
                <h1>{lesson.title.clone()}</h1>
                <StepText guide/>
            </div>
            {error.map(|error| view! { <p role="alert">{t!("learn-lesson-failed")}{error}"."</p> })}
            {show_questions.then(|| view! { <StepQuestion guide/> })}
            {move || at_end().then(|| view! { <LessonEnd id=id.clone() offers_duel=offers_duel/> })}
            {move || at_end().then(|| view! { <p class="src">{t!("learn-sources-label")}{sources.with_value(|sources| render_linked(sources))}</p> })}
        </article>
        <Pager guide show_questions>
            {(!prefers_reduced_motion()).then(|| view! { <button class="btn" data-act="Again" on:click=move |_| guide.replay()>{t!("learn-replay")}</button> })}
            <StepDots guide/>
            <a class="btn quiet" href=notes_url>{t!("learn-teacher-notes")}</a>
            <FreePlayButton guide locked/>
        </Pager>
    }
}

/// Keeps the walkthrough's current step and the step number in the URL in sync while `page` is open.
pub fn sync_step_with_url(guide: Guide, route: RwSignal<LearnRoute>, page: LearnPage) {
    Effect::new(move |_| {
        let step = guide.step.get();
        if guide.mode.get() != GuideMode::Idle && route.with_untracked(|route| route.page == page) && guide.is_at_step()
        {
            route::push_step(route, guide.step_numbers().number(step));
        }
    });
    let url_step = Memo::new(move |_| route.with(|route| route.step));
    Effect::new(move |_| {
        let url_step = guide.step_numbers().index(url_step.get());
        if url_step != guide.step.get_untracked() && guide.mode.get_untracked() != GuideMode::Idle {
            guide.jump(url_step);
        }
    });
}

/// Lets the menu add the lesson's current moment to My scenes.
fn offer_scenes(guide: Guide) {
    let slot = Overlays::from_context().lesson_caption;
    slot.set_value(Some(Callback::new(move |()| {
        let stop = guide.stop(guide.step.get_untracked())?;
        let is_there = guide.session.now().get_untracked() == stop.at && !untrack(|| guide.is_modified());
        is_there.then(|| format!("{}\n{}", stop.title, stop.caption))
    })));
    on_cleanup(move || {
        slot.try_set_value(None);
    });
}

/// Saves the step that the learner is at, and marks the lesson as finished at its last step.
fn save_progress(guide: Guide, route: RwSignal<LearnRoute>, id: &str) {
    let (page, key) = (LearnPage::Lesson(id.to_owned()), lesson_key(id));
    Effect::new(move |_| {
        let step = guide.step.get();
        let step_count = guide.stops.with(Vec::len);
        // The guide is reset or belongs to another page while the learner navigates away.
        if step_count == 0 || route.with_untracked(|route| route.page != page) {
            return;
        }
        storage::update(|progress, now| {
            progress.record_position(&key, guide.step_numbers().number(step), now);
            if step + 1 == step_count {
                progress.record_finished(&key, now);
            }
        });
    });
}

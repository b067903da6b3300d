//! The lesson page: the current step's text and question, and the navigation bar.

use super::free_play;
use super::player::LessonPlayer;
use super::step_navigation::{FreePlayButton, Pager, StepDots, StepQuestion};
use super::step_text::{LessonHeading, StepText};
use crate::ui::features::header::menus::LessonMoment;
use crate::ui::pages::learn::content_loader::{fetch, render_loaded};
use crate::ui::pages::learn::course::lesson_end::{LessonEnd, next_in_course};
use crate::ui::pages::learn::route::{self, LearnRoute};
use crate::ui::pages::learn::trainer::storage;
use conclave_formats::url::LearnPage;
use conclave_learn::course::{Course, lesson_key};
use conclave_learn::lesson::{Lesson, parse_lesson};
use conclave_state::lesson::LessonMode;
use conclave_text::t;
use leptos::prelude::*;

#[component]
pub fn LessonPage(id: String, player: LessonPlayer, route: RwSignal<LearnRoute>, locked: bool) -> impl IntoView {
    let lesson = fetch(format!("lessons/{id}.json"), parse_lesson);
    render_loaded(lesson, move |lesson| view! { <LessonView id=id.clone() lesson player route locked/> }.into_any())
}

#[component]
fn LessonView(
    id: String,
    lesson: Lesson,
    player: LessonPlayer,
    route: RwSignal<LearnRoute>,
    locked: bool,
) -> impl IntoView {
    let offers_duel = !locked && lesson.walkthrough.recording.scenario.is_single_decree();
    let start_step = lesson.walkthrough.step_numbers().index(route.with_untracked(|route| route.step));
    let error = player.start(lesson.walkthrough, start_step).err().map(|error| error.to_string());
    untrack(|| free_play::restore(player));
    free_play::keep(player);
    let show_questions = route.with_untracked(|route| !route.view.skip_questions);
    sync_step_with_url(player, route, LearnPage::Lesson(id.clone()));
    save_progress(player, route, &id);
    let at_end = Memo::new(move |_| player.step() >= player.last_step() && player.mode() == LessonMode::Held);
    let course = fetch("lessons/index.json".into(), Course::parse);
    let exit = next_in_course(course, id.clone());
    let key = lesson_key(&id);
    let on_answer =
        Callback::new(move |is_correct| storage::update(|progress, now| progress.count_answer(&key, is_correct, now)));
    let sources = lesson.teacher.sources;
    view! {
        <article class="learn-column lesson">
            <LessonHeading player title=lesson.title/>
            <StepDots player/>
            <StepText player/>
            {error.map(|error| view! { <p role="alert">{t!("learn-lesson-failed")}{error}"."</p> })}
            {show_questions.then(|| view! { <StepQuestion player on_answer/> })}
            {move || at_end.get().then(|| view! { <LessonEnd course id=id.clone() sources=sources.clone() offers_duel/> })}
            <p class="go"><FreePlayButton player locked/></p>
        </article>
        <Pager player show_questions exit/>
    }
}

/// Keeps the walkthrough's current step and the step number in the URL in sync while `page` is open.
pub fn sync_step_with_url(player: LessonPlayer, route: RwSignal<LearnRoute>, page: LearnPage) {
    Effect::new(move |_| {
        let step = player.step();
        if player.mode() != LessonMode::Idle && route.with_untracked(|route| route.page == page) {
            route::push_step(route, player.step_numbers().number(step));
        }
    });
    let url_step = Memo::new(move |_| route.with(|route| route.step));
    Effect::new(move |_| {
        let url_step = player.step_numbers().index(url_step.get());
        if url_step != untrack(|| player.step()) && untrack(|| player.mode()) != LessonMode::Idle {
            player.jump(url_step);
        }
    });
}

/// Lets the menu add the current moment to My scenes while `location` is a lesson. A menu can stay open after the
/// lesson is gone, so call this from the Learn page.
pub fn lesson_moment(player: LessonPlayer, location: Memo<LearnPage>) -> LessonMoment {
    let is_lesson = move || location.with(|page| matches!(page, LearnPage::Lesson(_)));
    LessonMoment {
        is_offered: Signal::derive(move || is_lesson() && player.has_steps()),
        caption: Callback::new(move |()| player.text_of_moment()),
    }
}

/// Saves the step that the learner is at. Going on to the last step finishes the lesson, but jumping there doesn't.
fn save_progress(player: LessonPlayer, route: RwSignal<LearnRoute>, id: &str) {
    let (page, key) = (LearnPage::Lesson(id.to_owned()), lesson_key(id));
    Effect::new(move |previous_step: Option<usize>| {
        let step = player.step();
        let is_last = step == player.last_step();
        // The player is reset or belongs to another page while the learner navigates away.
        let is_open = player.has_steps() && route.with_untracked(|route| route.page == page);
        if !is_open || (is_last && previous_step != step.checked_sub(1)) {
            return step;
        }
        storage::update(|progress, now| {
            progress.record_position(&key, player.step_numbers().number(step), now);
            if is_last {
                progress.record_finished(&key, now);
            }
        });
        step
    });
}
